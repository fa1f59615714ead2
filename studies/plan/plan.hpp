// Plan: finds the cheapest design that meets the objectives, by constrained ranking and selection.
//
// Start at `PlanScheduler`. sequential_test.hpp has the test statistic, and plan_store.hpp lets an
// interrupted plan resume.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "studies/estimate/objectives.hpp"
#include "studies/study/block_scheduler.hpp"
#include "studies/study/bottleneck.hpp"
#include "studies/study/results.hpp"

namespace nines {

enum class DesignVerdict : unsigned char {
  undecided,   ///< the runs ended before a decision
  feasible,    ///< meets all objectives
  infeasible,  ///< misses an objective, or is invalid
  costs_more,  ///< eliminated because a feasible design is cheaper
};

/// A design's estimated performance against one objective.
struct ObjectiveResult {
  std::string measure;  ///< the measure's key, such as "unavailability" or "rto_s"
  double limit = 0.0;
  bool is_minimum = false;       ///< true: `limit` is a lower limit; false: an upper limit
  std::optional<Estimate> mean;  ///< the worst service's mean; nullopt for an RTO or RPO
  std::optional<Estimate> share_of_years_met;
  /// Probability that the asset lifetime has no violation. Set only for an RTO or RPO in a plan.
  std::optional<Estimate> share_of_lifetimes_met = {};
  double required_share = kDefaultRequiredShare;  ///< the minimum `share_met()` that passes

  std::optional<Estimate> share_met() const {
    return share_of_lifetimes_met ? share_of_lifetimes_met : share_of_years_met;
  }
};

struct OverloadCause {
  std::optional<Bottleneck> bottleneck;  ///< the overloaded group with all components up, if known
  std::size_t components_down = 0;       ///< number of failed components that it takes to overload
};

struct DesignAssessment {
  std::size_t index = 0;
  std::string invalid_reason;  ///< empty if the design is valid
  std::uint64_t runs = 0;
  DesignVerdict verdict = DesignVerdict::undecided;
  Estimates estimates;
  double cost_per_year = 0.0;
  double unavailability = 0.0;  ///< the worst service's value; overload counts as downtime
  std::vector<ObjectiveResult> objectives;  ///< in the study's order, then RTO and RPO
  /// Share of runs that meet the availability objective. It can be high though the mean misses.
  std::optional<double> share_of_runs_met;
  /// For a `costs_more` design: the paired cost difference from the chosen design, over their
  /// common blocks. `cost_per_year` is then the chosen design's cost plus this difference.
  std::optional<double> extra_cost_per_year;
  std::optional<OverloadCause> overload_cause;  ///< set if overload causes most of the downtime
  std::string missed_objective;                 ///< a key such as "rto_s"; empty if none is known
  bool is_pareto_optimal = false;  ///< no other design is estimated cheaper and more available
};

struct PlanResult {
  std::vector<DesignAssessment> designs;
  std::optional<std::size_t> chosen;  ///< index into `designs`; nullopt if none is feasible
  bool is_conclusive = false;         ///< the choice holds at the requested confidence level
  std::uint64_t runs = 0;
  double effort_s = 0.0;  ///< estimated CPU time of all runs; see cpu_time.hpp
  PlanHorizon horizon;
  double cost_tolerance = 0.0;  ///< yearly costs that differ by less count as equal
};

/// Selects the cheapest feasible design in two stages. Screening gives every design a few blocks,
/// and decides the designs whose confidence intervals exclude the bounds [1]. A fully sequential
/// stage then samples the cheapest remaining design until it is decided, then the next cheapest.
///
/// A sequential test ends when a partial sum over blocks leaves a triangular continuation region.
/// For feasibility the terms are a measure minus its bound (procedure F of [2]); for cost they are
/// differences of two designs under common random numbers [3]. Variances are updated from all
/// blocks (KN++ [4]), so the confidence level holds asymptotically. Rare outages are far from
/// normal, so a partial sum decides alone only after 100 runs with a non-zero value (for cost, 20
/// blocks that differ). Until then, confidence intervals that allow for unobserved events must
/// agree. The error probability is split evenly over the tests (Bonferroni).
///
/// `rto` and `rpo` are tested by the confidence interval of the share of asset lifetimes without a
/// violation. Failed requests count against availability. An overloaded service is down, unless it
/// sets `serves_at_least`. Ties in cost go to the lower downtime. Invalid designs are infeasible.
///
/// [1] Nelson, Swann, Goldsman and Song, "Simple procedures for selecting the best simulated system
///     when the number of alternatives is large", Operations Research 49, 2001.
/// [2] Andradóttir and Kim, "Fully sequential procedures for comparing constrained systems via
///     simulation", Naval Research Logistics 57, 2010.
/// [3] Kim and Nelson, "A fully sequential procedure for indifference-zone selection in
///     simulation", ACM TOMACS 11, 2001.
/// [4] Goldsman, Kim, Marshall and Nelson, "Ranking and selection for steady-state simulation",
///     INFORMS Journal on Computing 14, 2002.
class PlanScheduler final : public BlockScheduler {
 public:
  struct PlanProgress {
    std::uint64_t runs = 0;
    std::size_t contenders = 0;  ///< designs that have not been eliminated
    std::size_t total_designs = 0;
  };
  /// Throws std::invalid_argument if no design is valid, nothing has a price, or there is neither
  /// an objective nor a price on downtime, failed requests or lost writes.
  PlanScheduler(DesignCache& designs, std::function<void(const PlanProgress&)> on_progress);
  ~PlanScheduler() override;

  std::optional<Assignment> next_assignment(std::uint32_t max_blocks) override;
  void add_blocks(std::vector<StoredBlock> blocks) override;
  bool is_done() const override { return is_done_; }

  PlanResult result() const;
  /// Returns the per-run variance of the first service's unavailability, from the blocks so far.
  double unavailability_variance(std::size_t design) const;

 private:
  struct DesignState;
  double count_constraints(const DesignResult& result) const;
  /// Adds the state of design `d`, and returns its number of constraints (0 if it is invalid).
  double add_design(std::size_t d, std::string& currency);
  void evaluate_round();
  bool start_rare_cause_check(DesignState& design);
  bool switch_to_branches_if_needed(DesignState& design);
  void test_feasibility(DesignState& design);
  bool test_recovery_objectives(DesignState& design) const;
  void eliminate_by_cost();
  void schedule_next_round();
  std::optional<std::size_t> best_guess() const;
  bool may_be_cheaper(DesignState& a, DesignState& b);
  double yearly_cost_difference(const DesignState& a, const DesignState& b) const;
  DesignAssessment assess_design(const DesignState& design) const;
  const Estimate& cost_interval(DesignState& design) const;

  DesignCache& designs_;
  std::function<void(const PlanProgress&)> on_progress_;
  PlanSettings settings_;
  std::vector<std::unique_ptr<DesignState>> states_;
  std::string first_invalid_reason_;  ///< full error message of the first invalid design
  std::uint32_t screening_blocks_ = 0;
  double screening_error_rate_ = 0.0;  ///< this and the next two apply to a single test
  double feasibility_error_rate_ = 0.0;
  double comparison_error_rate_ = 0.0;
  bool has_random_costs_ = false;
  double cost_tolerance_ = 0.0;  ///< the indifference zone of yearly costs
  bool is_done_ = false;
  bool hit_run_limit_ = false;
  std::optional<std::size_t> chosen_;
};

}  // namespace nines
