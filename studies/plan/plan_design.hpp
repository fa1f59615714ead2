// The state that `PlanScheduler` keeps for each design, and helpers that evaluate its objectives.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "studies/plan/plan.hpp"
#include "studies/plan/sequential_test.hpp"

namespace nines {

struct PlanScheduler::DesignState {
  std::size_t design_index = 0;
  std::unique_ptr<DesignResultAccumulator> result;  ///< null if the design is invalid
  Message invalid_reason;                           ///< empty if the design is valid
  DesignVerdict verdict = DesignVerdict::undecided;
  double fixed_cost_per_year = 0.0;            ///< the yearly cost that is not random
  double yearly_fixed_cost_at_max_size = 0.0;  ///< yearly, if autoscaling buys every member it may
  double mean_cost_per_year = 0.0;  ///< fixed plus mean random cost, as of the last round
  std::map<double, Estimate> cached_cost_intervals;  ///< by error probability
  double unavailability = 0.0;   ///< the worst service's mean over the blocks so far
  std::string missed_objective;  ///< key of the objective that made the design infeasible
  bool plain_monte_carlo_suffices = false;  ///< the design needs no rare-event sampling
  bool is_set_aside = false;  ///< it may be chosen only if no other design is feasible
  bool is_assessed = false;   ///< its blocks for the report have been requested
  bool are_events_judged = false;

  /// True if it must meet the RTO and RPO on single events, and is not yet known to.
  bool awaits_event_verdict() const {
    return !are_events_judged &&
           result->compiled_design().campaign.measure_options.objectives.covers;
  }
  bool is_valid() const { return result != nullptr; }
  void mark_infeasible(const std::string& measure) {
    verdict = DesignVerdict::infeasible, missed_objective = measure;
  }
  bool is_contender() const {
    return !is_set_aside &&
           (verdict == DesignVerdict::undecided || verdict == DesignVerdict::feasible);
  }
  bool may_eliminate_others() const { return !is_set_aside && verdict == DesignVerdict::feasible; }
  bool is_below_run_limit() const { return result->merged_block_count() < result->max_blocks(); }
  /// Returns the confidence interval of the yearly cost, with this error probability on each side.
  Estimate cost_interval(double error_probability);
  /// Returns each block's mean random cost per year, which is recorded under service 0.
  const std::vector<double>& random_costs_by_block() const {
    return result->per_block_means().rare_event_or_plain_means(0, ComparedMeasure::cost_per_year);
  }
  /// Returns the yearly fixed cost plus the mean random cost of the blocks so far.
  double estimate_cost_per_year() const {
    const std::vector<double>& block_costs = random_costs_by_block();
    const auto blocks = static_cast<double>(std::max<std::size_t>(1, block_costs.size()));
    return fixed_cost_per_year +
           compute_sequential_test_statistic(block_costs, block_costs.size(), 0.0).sum / blocks;
  }
};

/// Returns the measure called `name` if its values are recorded for each block, else nullopt.
std::optional<ComparedMeasure> find_per_block_measure(const std::string& name);

bool has_measure(const System& system, const CompiledService& service, ComparedMeasure measure);

/// Returns the RTO and the RPOs: limits on each single outage or loss, not on a mean.
std::vector<Objective> recovery_objectives(const MeasureOptions& options);

/// Returns the probability that the asset lifetime passes with no violation of an RTO or RPO. Runs
/// of another length are scaled to the lifetime, assuming that violations are independent.
Estimate estimate_share_of_lifetimes_met(const CompiledDesign& design, const RunsSummary& summary,
                                         ObjectiveKind objective, double confidence);

/// Converts a service's bound on unavailability into a bound on its failed requests per year.
/// Returns nullopt if failed requests do not count, or if none failed while the service was up.
std::optional<MeasureBound> bound_on_failed_requests(const DesignResultAccumulator& design,
                                                     std::size_t service,
                                                     const MeasureBound& bound);
/// The key reported as the missed objective if failed requests break the availability objective.
inline constexpr const char* kRequestAvailabilityKey = "request_availability";

/// Returns how many runs violated `objective`. Violating it in 1 of a run's 5 years counts as 0.2.
double count_violating_runs(const Campaign& campaign, const RunsSummary& summary,
                            ObjectiveKind objective);

/// Returns the share of windows that meet the availability SLO, and likewise the request SLO. The
/// list is empty without a window.
std::vector<ObjectiveResult> evaluate_slo_windows(const PlanSettings& settings,
                                                  const Estimates& estimates);

/// Returns a design's results: for the study's bounds in order, RTO and RPO, and SLO windows.
std::vector<ObjectiveResult> evaluate_objectives(const PlanSettings& settings,
                                                 const CompiledDesign& design,
                                                 const RunsSummary& summary,
                                                 const Estimates& estimates);

}  // namespace nines
