// The state that `PlanScheduler` keeps for each design, and helpers that evaluate its objectives.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "studies/planning/plan/plan.hpp"
#include "studies/planning/plan/sequential_test.hpp"
#include "studies/sweeps/definition/bounds.hpp"

namespace nines {

struct PlanScheduler::DesignState {
  std::size_t design_index = 0;
  std::shared_ptr<DesignDriver> result;  ///< null if the design is invalid
  Message invalid_reason;                ///< empty if the design is valid
  DesignStatus status = DesignStatus::undecided;
  double fixed_cost_per_year = 0.0;            ///< the yearly cost that is not random
  double yearly_fixed_cost_at_max_size = 0.0;  ///< yearly, if autoscaling buys every member it may
  double mean_cost_per_year = 0.0;  ///< fixed plus mean random cost, as of the last round
  std::map<double, Estimate> cached_cost_intervals;  ///< by error probability
  double unavailability = 0.0;   ///< the worst service's mean over the blocks so far
  std::string missed_objective;  ///< key of the objective that made the design infeasible
  bool plain_monte_carlo_suffices = false;  ///< the design needs no rare-event sampling
  bool uses_rare_event_sampling = false;    ///< it gets as many such blocks as plain ones
  bool is_precision_requested = false;
  double max_cpu_s = kNever;  ///< after this, it counts as having reached its limit on runs
  std::uint32_t requested_block_count = 0;
  bool is_confirmed = false;  ///< its whole assessment meets the objectives
  int doublings_to_confirm = 0;
  bool is_assessed = false;  ///< its blocks for the report have been requested
  bool are_events_judged = false;

  /// True if it must meet the RTO and RPO on single events, and is not yet known to.
  bool awaits_event_verdict() const {
    return !are_events_judged &&
           result->design().campaign.measure_options.objectives.has_rto_or_rpo();
  }
  bool is_valid() const { return result != nullptr; }
  void mark_infeasible(const std::string& measure) {
    status = DesignStatus::infeasible, missed_objective = measure;
  }
  bool is_contender() const { return status == DesignStatus::undecided || is_feasible(); }
  bool is_feasible() const { return status == DesignStatus::feasible; }
  std::uint32_t block_count() const {
    return static_cast<std::uint32_t>(result->summary().runs / kRunsPerBlock);
  }
  bool is_below_run_limit() const;
  void request_blocks_up_to(std::uint32_t total);
  /// Requests enough rare-event blocks to tell whether rare failures affect the estimates.
  void request_rare_event_check(std::uint32_t min_blocks = 1);
  void use_rare_event_sampling();
  /// Requests plain runs while fewer could be repeated with typical values than a default run
  /// repeats. Returns true if it did.
  bool request_runs_to_pair();
  /// Returns the confidence interval of the yearly cost, with this error probability on each side.
  Estimate cost_interval(double error_probability);
  /// Returns each block's mean random cost per year, which is recorded under service 0.
  const std::vector<double>& random_costs_by_block() const {
    return result->block_means().rare_event_or_plain_means(0, ComparedMeasure::cost_per_year);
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

/// A figure that must not exceed a limit. A lower limit and its figure are negated.
struct LimitedFigure {
  std::string objective;  ///< its key, to report a miss
  Estimate figure;
  double limit = 0.0;
  double tolerance = 0.0;

  Verdict verdict() const { return verdict_on_limit(figure, limit); }
};
/// Returns what the study's bounds and the topology's objectives limit, for every service.
/// `error_probability` applies to each side of a confidence interval.
std::vector<LimitedFigure> find_limited_figures(const PlanSettings& settings,
                                                const DesignDriver& design,
                                                double error_probability);
/// Returns the estimates that `bound` limits. Of a measure that is recorded for each block, only
/// those of top-level services count.
std::vector<EstimateWithBound> bounded_estimates(const MeasureBound& bound, const System& system,
                                                 const Estimates& estimates);

/// Returns the yearly lost writes of all groups. The upper limit is finite even with no losses.
Estimate estimate_total_lost_writes(const System& system, const Estimates& estimates,
                                    const RunsSummary& summary, double confidence);

/// The key reported as the missed objective if failed requests break the availability objective.
inline constexpr const char* kRequestAvailabilityKey = "request_availability";
/// Returns the key under which a plan reports a miss of `objective`.
std::string missed_objective_key(const ObjectiveEstimate& objective);

/// Returns the share of all simulated years in which each service meets its availability objective.
Estimate share_of_years_meeting_slos(const Campaign& campaign, const RunsSummary& summary);

/// Returns a design's results: for the study's bounds in order, then for each required share.
std::vector<ObjectiveResult> evaluate_objectives(const PlanSettings& settings,
                                                 const CompiledDesign& design,
                                                 const RunsSummary& summary,
                                                 const Estimates& estimates);

/// Sets the verdict from the estimates and the results of the objectives.
void update_verdict(DesignAssessment& design);

}  // namespace nines
