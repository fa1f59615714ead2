// A design that is ready to be simulated. It fixes the content of every block, so that a block is
// the same whichever thread or rank simulates it, and whenever.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>
#include <stdexcept>
#include <string>

#include "engine/base/message.hpp"
#include "studies/simulation/estimate/work_budgets.hpp"
#include "studies/simulation/incidents/single_events.hpp"
#include "topologies/loading/lazily_compiled.hpp"

namespace nines {

/// A value that the first thread to need it computes. A copy is empty, because its owner may
/// change.
template <class Value>
class Cached {
 public:
  Cached() = default;
  Cached(const Cached&) {}
  Cached& operator=(const Cached&) = delete;

  /// `compute` may return nullopt, as when it is cancelled. The next call then tries again.
  template <class Compute>
  std::optional<Value> get(const Compute& compute) const {
    const std::lock_guard lock(mutex_);
    if (!value_) value_ = compute();
    is_known_ = value_.has_value();
    return value_;
  }
  /// Returns the value if it is known, and does not wait for a thread that computes it.
  std::optional<Value> peek() const { return is_known_ ? value_ : std::nullopt; }

 private:
  mutable std::mutex mutex_;
  mutable std::optional<Value> value_;  ///< never changes once it is known
  mutable std::atomic<bool> is_known_ = false;
};

/// Which runs each plain block holds. Block b starts at run b × `runs_per_block`, except that the
/// runs after the planned ones start at the next multiple of `kRunsPerBlock`.
struct RunLayout {
  std::uint64_t planned_runs = 0;
  /// Divides `kRunsPerBlock`, unless only totals are measured. It is less for a slow model, so that
  /// threads share its few runs.
  std::uint32_t runs_per_block = kRunsPerBlock;
  std::uint32_t runs_per_rare_event_block = 0;  ///< 0: as the plan of the sampling says

  std::uint64_t first_run_of(std::uint32_t block) const;
  std::uint32_t run_count_of(std::uint32_t block) const;
  /// Returns how many blocks start before the run with this number.
  std::uint32_t blocks_before(std::uint64_t run) const;
};

/// The first plain runs are repeated with typical values, up to the first of these limits.
struct PairingLimit {
  std::uint64_t runs = 2'500;
  double cpu_s = kStageCpuBudget_s / 4;
};

struct CompiledDesign;
using DesignPtr = std::shared_ptr<const CompiledDesign>;

struct CompiledDesign {
  LazilyCompiledTopologyPtr topology;    ///< null: its assumptions and cut sets are not known
  std::shared_ptr<const System> system;  ///< the compiled model of `topology`
  Campaign campaign;
  WarmUp warm_up;
  RunLayout layout = {campaign.runs};
  double cpu_per_run_s = 0.0;  ///< from the start of one run; 0 unless the effort limits the time
  PairingLimit pairing = {};
  EventTrialEffort event_trials = EventTrialEffort::for_verdicts;
  std::optional<DistributionForm> solved_form = {};  ///< if set, it is solved, and has no runs
  /// Differs only in its times to failure and repair, so one search for failure sets serves both.
  DesignPtr similar_design = {};
  /// What `planned_branches` would compute, if an earlier simulation has done so.
  std::shared_ptr<const BranchPlan> known_branch_plan = {};

  struct PlannedBranches {
    std::shared_ptr<const BranchPlan> plan;  ///< null: nothing can be forced, or it is too costly
    bool is_too_costly = false;
  };
  Cached<PlannedBranches> branches = {};
  Cached<std::shared_ptr<const BranchPlan>> failure_sets = {};
  Cached<DesignPtr> typical = {};
  Cached<std::string> description = {};    ///< see design_description.hpp
  Cached<std::uint64_t> fingerprint = {};  ///< see rank_jobs.hpp
};

/// Finds the warm-up, and lays out the runs. Throws as `check_campaign_and_find_warm_up` does.
CompiledDesign compile_design(LazilyCompiledTopologyPtr topology, const Campaign& campaign);
/// The same for a system that outlives the result. `topology` may be null.
CompiledDesign compile_design(const System& system, const Topology* topology,
                              const Campaign& campaign);

/// Returns `design` with typical values in place of its ideal defaults.
DesignPtr with_typical_values(const CompiledDesign& design);

/// Plans the rare-event sampling on first use. Returns nullopt if cancelled.
std::optional<CompiledDesign::PlannedBranches> planned_branches(const CompiledDesign& design,
                                                                const std::atomic<bool>& cancelled);
/// True if rare-event sampling ends at a pilot or a block that is too slow.
bool may_give_up_rare_events(const Campaign& campaign);

/// Thrown for a design that is not a valid topology, or that cannot be simulated.
class InvalidDesignError : public std::invalid_argument {
 public:
  InvalidDesignError(Message reason, const std::string& full_message,
                     bool is_never_available = false)
      : std::invalid_argument(full_message),
        reason_(std::move(reason)),
        is_never_available_(is_never_available) {}
  /// Returns the reason in one line, without the name of the design.
  const Message& reason() const { return reason_; }
  /// True if the only error is that a service is down even with all components up.
  bool is_never_available() const { return is_never_available_; }

 private:
  Message reason_;
  bool is_never_available_;
};

}  // namespace nines
