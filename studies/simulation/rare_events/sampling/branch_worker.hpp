// Simulates trunks and their branches as a `BranchPlan` says. branches.hpp is the public interface.
#pragma once

#include "studies/simulation/rare_events/attribution/excursions.hpp"
#include "studies/simulation/rare_events/estimates/equal_parts.hpp"
#include "studies/simulation/rare_events/sampling/allocation.hpp"
#include "studies/simulation/rare_events/sampling/branches.hpp"
#include "studies/simulation/rare_events/sampling/excursion_budget.hpp"

namespace nines {

struct BranchPlan {
  RareEventSourceList sources;
  FailureSets failure_sets;
  RarityAndBlameRules rules = {};
  BranchAllocation allocation = {};
  EqualParts equal_parts = {};
  std::shared_ptr<const UsualStates> usual_states = {};
  ExcursionBudget excursion_budget = {0, 0.0};  ///< every block starts with a copy
  std::uint32_t runs_per_block = kRunsPerBlock;
  /// A pilot keeps a quarter as many branches each time its branches use this much CPU time.
  double pilot_cpu_per_thinning_us = 0.0;
  /// What each update of an outage took in the pilot, where cut sets are unusually slow to find.
  std::uint64_t cut_set_ns_per_step = 0;
  /// By service: the estimated share of multi-failure outages whose cut sets the search missed.
  std::vector<double> undiscovered_outage_share = {};
};

inline double run_setup_cpu_us(const Model& model) {
  return 1.5 + 0.1 * static_cast<double>(model.failure_modes.size());
}

inline constexpr std::uint32_t kMaxPilotRuns = 1'000;  ///< for each phase of the pilot
struct PilotPhase {
  std::uint32_t first_run = 0;
  double cpu_budget_us = 0.0;  ///< no run begins after this
  double max_cpu_us = kNever;  ///< see `plan_branches_within`
  std::uint32_t max_runs = kMaxPilotRuns;
};

/// Simulates pilot runs for `allocator`. Adds the failure sets and excursions that occur to `plan`.
/// Returns false if a run was abandoned.
bool run_branch_pilot(const System& system, const Campaign& campaign, const WarmUp& warm_up,
                      PilotPhase phase, BranchBudgetAllocator& allocator, BranchPlan& plan,
                      const std::atomic<bool>& cancelled);

}  // namespace nines
