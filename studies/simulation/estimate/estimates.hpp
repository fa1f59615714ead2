// The results of a campaign: estimates, with confidence intervals, for services, groups and costs.
#pragma once

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <vector>

#include "models/compiled/cause.hpp"
#include "models/mechanisms/operators/queueing_crew.hpp"
#include "studies/simulation/estimate/campaign.hpp"
#include "studies/simulation/estimate/incident.hpp"
#include "studies/simulation/estimate/rate_basis.hpp"
#include "studies/simulation/estimate/single_failures.hpp"

namespace nines {

/// Quantiles with their confidence intervals. A limit that too few samples support is infinite.
struct Quantiles {
  Estimate p50, p95, p99;
};

/// The mean and quantiles of a duration that was observed many times, such as a failover time.
struct DurationEstimate {
  Estimate mean_s;
  Quantiles quantiles_s;
  /// The share of durations above the mean, and their own mean. Set only if `has_long_tail`.
  double share_above_mean = 0.0;
  double mean_of_tail_s = 0.0;
  /// The same for those above `kOutlierFactor` times the median.
  double share_of_outliers = 0.0;
  double mean_of_outliers_s = 0.0;
};
inline constexpr double kOutlierFactor = 10.0;

/// True if a few long durations dominate the mean.
inline bool has_long_tail(const DurationEstimate& duration) {
  const Quantiles& q = duration.quantiles_s;
  return duration.mean_s.value > std::min(1.01 * q.p95.value, 3.0 * q.p50.value);
}

/// Warns that a cause contributes much to an estimate but has not been sampled well enough.
struct SamplingWarning {
  enum class Reason : unsigned char {
    undersampled,  ///< plain runs saw too few such events; the confidence interval is too narrow
    /// No sampling method covered the cause well; the upper limit includes its worst case.
    not_sampled,
    disagreement,  ///< plain runs and rare-event sampling disagree; the interval spans both
    cut_short,     ///< a lasting state outlived its branch; the upper limit includes its further
                   ///< impact
    /// The check of plain runs was too slow; the cause's worst case exceeds the upper limit.
    not_checked,
    /// No check was made, and some worst case exceeds the upper limit. It names no cause, and gives
    /// no margin: most such worst cases never happen.
    check_skipped,
    not_estimated,  ///< rare-event sampling would have taken too long for a default run
  };
  std::vector<Cause> causes;  ///< one cause, or overlapping failures
  double mean_time_between_occurrences_s = 0.0;
  double cause_share_of_estimate = 0.0;  ///< the cause's approximate share of the estimate
  Reason reason = Reason::undersampled;
  std::string measure_key = "unavailability";  ///< key of the measure whose estimate is unreliable
  /// The impact of the cause, if it was measured, as a multiple of the upper confidence limit.
  std::optional<double> impact_per_upper_limit = {};
};

const char* name_of(SamplingWarning::Reason reason);

/// What rare-event sampling adds to the mean of the plain runs, found in two ways.
struct MissedByPlainRuns {
  double beyond_worst_run = 0.0;  ///< from events that are larger than any that the runs saw
  double standard_error = 0.0;    ///< of `beyond_worst_run`
  double of_rare_causes = 0.0;    ///< negative if the runs happened to see too much of them
  /// What one more run like the worst would add to the mean.
  double of_another_worst_run = 0.0;
};

/// Losses of acknowledged writes in a group. Without a write rate, only their frequency and their
/// recovery point are known.
struct LossEstimates {
  bool tracks_write_losses = true;  ///< false: only losses of all data are tracked
  bool has_write_rate = false;      ///< if false, lost writes cannot be counted
  Estimate lost_writes_per_year;
  Quantiles lost_writes_quantiles;  ///< quantiles of a run's lost writes, scaled to a year
  double max_writes_per_loss = 0.0;
  double max_recovery_point_s = 0.0;
  Estimate write_loss_events_per_year;
  /// The plain runs' count of these events divided by the above, if it is the more precise one.
  double plain_event_count_ratio = 1.0;
  /// Distribution of the writes lost per loss event. The unit is writes, despite the `_s` fields.
  std::optional<DurationEstimate> writes_per_loss;
  std::optional<DurationEstimate> recovery_point_s;  ///< age of the oldest write in a loss
  bool can_lose_all_data = false;
  Estimate data_losses_per_year;  ///< events that destroy all replicas
  bool from_rare_events = false;
  /// Lost writes that plain Monte Carlo probably missed.
  double unsampled_lost_writes_per_year = 0.0;
  double unsampled_data_losses_per_year = 0.0;
  MissedByPlainRuns missed_lost_writes, missed_data_losses;
  std::vector<SamplingWarning> warnings;
};

struct QueueEstimates {
  Estimate mean_backlog;  ///< queued writes, averaged over time
  Estimate mean_wait_s;
  double max_backlog = 0.0;
};

struct GroupEstimates {
  std::string name;
  bool has_failover = false;  ///< false: failures are detected, but no role moves to another member
  Estimate failovers_per_year;
  Estimate failed_failovers_per_year;
  Estimate false_alarms_per_year;  ///< a healthy member was declared failed
  Estimate failbacks_per_year;
  Estimate split_brain_per_year_s;
  std::optional<DurationEstimate> detection_time;
  std::optional<DurationEstimate> failover_time;  ///< from detection until another member serves
  std::optional<DurationEstimate> recovery_time;  ///< from failure until another member serves

  std::optional<LossEstimates> losses;  ///< nullopt: the group has no replication
  std::optional<QueueEstimates> queue;
  /// Commits with an unknown result: in flight when a primary or leader failed. Needs a write rate.
  std::optional<Estimate> unknown_commits_per_year;
  std::vector<MeasureEstimate> extra_measures;
};

struct CauseShare {
  std::vector<Cause> causes;    ///< one trigger, or the elements of a cut set; never empty
  Estimate share;               ///< fraction of the downtime, or of the failed requests
  CauseCategory category = {};  ///< of a trigger
};

struct CategoryShare {
  CauseCategory category;
  Estimate share;
};

struct IncidentPhaseShare {
  IncidentPhase phase;
  Estimate share;
};

/// The means of one year of a run.
struct YearEstimates {
  Estimate downtime_s;
  Estimate unavailability_for_slo;  ///< within the service hours
  Estimate failed_request_share = {0.0, 0.0, 0.0};
};

struct ServiceEstimates {
  std::string name;
  /// Set only if this is a request class with its own path, within a service.
  std::optional<std::size_t> parent_service_index;
  bool until_first_outage = false;  ///< runs end at the first outage, so most fields are unset
  /// No part of it is ever repaired, so its reliability and mean life say more than its downtime.
  bool is_never_repaired = false;
  bool measures_write_latency = false;  ///< `response_time_s` is that of writes
  bool no_downtime_seen = false;        ///< if true, the downtime has only an upper limit
  /// The `effective_sample_size` of the downtime. If it is small, a few long outages dominate the
  /// estimate, and longer ones may have been missed.
  double effective_runs = 0.0;
  double plain_runs = 0.0;
  /// Number of rare-event runs behind the downtime, outages and causes; 0 if plain runs gave them.
  std::uint64_t rare_event_runs = 0;
  /// Share of the downtime from cut sets that the search before rare-event sampling did not find.
  Estimate unforeseen_cut_set_downtime_share{0.0, 0.0, 0.0};
  Estimate unavailability;
  Estimate availability;
  Estimate nines;  ///< infinite if no downtime was observed
  Estimate downtime_per_year_s;
  /// The part of the downtime in which the service is down; nullopt if it has no partial outages.
  std::optional<Estimate> full_outage_per_year_s = {};
  std::vector<YearEstimates> years;  ///< empty unless a run has several years, and they differ
  std::optional<Estimate> downtime_in_worst_year_s = {};  ///< that with the highest mean
  /// Downtime in the hours that have a price; nullopt if all hours cost the same.
  std::optional<Estimate> priced_downtime_per_year_s = {};
  Quantiles downtime_quantiles_s;  ///< quantiles of a run's downtime, scaled to a year
  double worst_run_downtime_per_year_s = 0.0;
  Estimate outages_per_year;  ///< this and the other figures of outages count full ones only
  std::optional<Estimate> outage_duration_s;
  std::optional<Quantiles> outage_duration_quantiles_s;
  double longest_outage_s = 0.0;
  std::optional<Estimate> time_between_outages_s;  ///< mean uptime between two outages
  std::optional<Quantiles> between_outages_quantiles_s;
  Estimate no_outage_probability;  ///< probability that a run has no outage
  /// 1 - `no_outage_probability`, accurate even if tiny. Set only by rare-event sampling.
  double outage_probability = 0.0;
  std::vector<std::pair<std::uint64_t, Estimate>> outage_count_distribution;  ///< n, P(n outages)
  std::optional<Estimate> time_to_first_outage_s;  ///< mean; nullopt unless every run had an outage
  std::optional<Quantiles> first_outage_quantiles_s;
  std::vector<std::pair<double, Estimate>> point_availability;  ///< time, probability of being up
  std::optional<Estimate> degraded_per_year_s;  ///< time up but failing some requests
  std::optional<Estimate> request_availability;
  std::optional<Estimate> response_time_s;  ///< mean, excluding times with a saturated queue
  std::optional<Quantiles> response_quantiles_s;
  std::optional<Estimate> saturated_per_year_s;
  std::optional<Estimate> failed_requests_per_year;
  std::optional<Estimate> stale_reads_per_year;  ///< reads from replicas with missing writes
  std::optional<Estimate> lost_sessions_per_year;
  std::optional<Estimate> session_loss_probability;  ///< nullopt without a session length
  double max_sessions_lost_at_once = 0.0;
  std::vector<MeasureEstimate> extra_measures;
  /// The service goes through a fleet. Outage lengths are then those of the guest hit worst.
  bool is_of_average_guest = false;
  std::vector<CauseShare> downtime_by_cause;  ///< largest share first
  std::vector<CategoryShare> downtime_by_category;
  /// By phase of incident response, in chronological order.
  std::vector<IncidentPhaseShare> downtime_by_crew_phase;
  std::vector<CauseShare> failed_requests_by_cause;
  std::vector<CauseShare> downtime_by_cut_set;
  /// Causes too small to be listed one by one, without confidence intervals. Reports may sum them.
  struct MinorCauseShares {
    std::vector<CauseShare> downtime_by_cause, failed_requests_by_cause, downtime_by_cut_set;
  } minor_shares;
  /// The SPOFs and self-recovering outages. Set for top-level services only.
  std::optional<SingleFailureEffects> single_failures;
  /// Always per year. Set for top-level services only, if single events were tried.
  std::optional<IncidentTable> incidents;
  /// These two are set for a top-level service whose groups can lose all replicas.
  std::optional<Estimate> permanent_losses_per_year;
  std::optional<Estimate> durability_nines;
  double groups_per_permanent_loss = 1.0;  ///< on average, in the plain runs
  /// Groups that the service uses, as indices in `Estimates::groups`.
  std::vector<std::size_t> group_indices;
  bool can_fail_requests_in_flight = false;  ///< maintenance cuts off requests, in no time
  std::vector<SamplingWarning> warnings;
  /// True if cut sets or rare-event sampling show that the runs missed no cause.
  bool are_all_causes_sampled = false;
  /// Unavailability and failed requests that plain Monte Carlo probably missed, as measured by
  /// rare-event sampling. Zero unless the estimate comes from the plain runs.
  double unsampled_unavailability = 0.0;
  double unsampled_failed_requests_per_year = 0.0;
  MissedByPlainRuns missed_unavailability, missed_failed_requests;
};

/// Returns the index of the year with the highest mean downtime. `years` must not be empty.
inline std::size_t worst_year_of(const ServiceEstimates& s) {
  const auto mean_s = [](const YearEstimates& year) { return year.downtime_s.value; };
  return static_cast<std::size_t>(std::ranges::max_element(s.years, {}, mean_s) - s.years.begin());
}
inline const Estimate& full_outage_time_s(const ServiceEstimates& s) {
  return s.full_outage_per_year_s ? *s.full_outage_per_year_s : s.downtime_per_year_s;
}
/// Returns the share of the downtime that is in partial outages.
inline double partial_share_of(const ServiceEstimates& s) {
  const double down_s = s.downtime_per_year_s.value;
  return down_s > 0 ? std::max(0.0, 1.0 - full_outage_time_s(s).value / down_s) : 0.0;
}

/// Returns the yearly downtime to which `downtime_cost` applies.
inline Estimate priced_downtime_s(const ServiceEstimates& service) {
  return service.priced_downtime_per_year_s.value_or(service.downtime_per_year_s);
}

/// True if the effective sample size of the downtime is below both 100 and half the runs, so that
/// rarer, longer outages may be missing and the confidence interval too narrow. For plain runs,
/// true only if most have an outage; otherwise the interval already allows for another long one.
inline bool is_dominated_by_few_runs(const ServiceEstimates& s) {
  constexpr double kFewRuns = 100.0;
  if (s.rare_event_runs > 0) {
    return s.effective_runs < std::min(kFewRuns, 0.5 * static_cast<double>(s.rare_event_runs));
  }
  const double threshold = s.plain_runs < 2.0 ? kFewRuns : std::min(kFewRuns, 0.5 * s.plain_runs);
  return !s.no_downtime_seen && !s.are_all_causes_sampled && s.warnings.empty() &&
         s.no_outage_probability.value < 0.5 && s.effective_runs < threshold;
}

/// True if over 1 % of the downtime came from cut sets that the search missed; more may exist.
inline bool has_unforeseen_cut_sets(const ServiceEstimates& s) {
  return s.unforeseen_cut_set_downtime_share.value > 0.01;
}

/// Returns N, to three digits, such that one run in N has an outage. Returns nullopt if N < 100, or
/// if rare-event sampling has not estimated `outage_probability`.
std::optional<double> runs_per_outage(const ServiceEstimates& s);

/// True if the confidence interval of the downtime may be too narrow for its confidence level.
inline bool may_underestimate_downtime(const ServiceEstimates& s) {
  return !s.warnings.empty() || is_dominated_by_few_runs(s) || has_unforeseen_cut_sets(s);
}
/// Returns how far the true value may lie above an estimate, given the warnings of its service or
/// group; 0 without warnings. A comparison or verdict must hold by more than this margin.
double undersampling_margin(const std::vector<SamplingWarning>& warnings, const Estimate& value);
double undersampling_margin(const ServiceEstimates& s, const Estimate& value);
std::vector<std::string> spof_names(const ServiceEstimates& s);
/// Returns the share of requests that fail, or nullopt if the service has no workload.
inline std::optional<Estimate> failed_request_share(const ServiceEstimates& s) {
  if (!s.request_availability) return std::nullopt;
  return map_decreasing(*s.request_availability, [](double served) { return 1.0 - served; });
}
/// True if some requests failed while the service counted as up.
inline bool fails_requests_while_up(const ServiceEstimates& s) {
  if (!s.request_availability || !s.degraded_per_year_s) return false;
  return s.degraded_per_year_s->value > 0 ||
         (s.can_fail_requests_in_flight && s.request_availability->value < 1.0);
}
/// True if over 1.5 times as many requests fail as the downtime suggests: at the peaks of the load,
/// or while `serves_at_least` calls the service up.
inline bool failed_requests_exceed_downtime(const ServiceEstimates& s) {
  return fails_requests_while_up(s) &&
         failed_request_share(s).value_or(Estimate{}).value > 1.5 * s.unavailability.value;
}
/// Returns the length of a full outage that would fail as many requests in a year, at the mean
/// load.
inline Estimate failed_request_time_per_year_s(const ServiceEstimates& s) {
  return scaled(failed_request_share(s).value_or(s.unavailability), kYear_s);
}
/// Reports show at most nine nines: a higher estimate says nothing about a real system.
inline constexpr double kMaxNines = 9.0;
inline bool is_negligible_unavailability(double unavailability) { return unavailability < 1e-9; }
/// Returns roughly how many runs the service needs for a reliable interval; 0 if it has one now.
double runs_to_clear_warnings(const ServiceEstimates& s, double horizon_s);

/// The failure that an availability or request SLO allows.
struct ErrorBudget {
  double window_s = 0.0;  ///< the SLO window; the length of a run if the topology sets none
  /// The downtime that an availability SLO allows per window, within the service hours.
  std::optional<double> allowed_downtime_s;
};

struct ObjectiveEstimate : Objective {
  /// Probability that a run, a year or an SLO window meets it; if the years differ, in the worst.
  Estimate met_probability;
  /// For an SLO or a durability objective: the mean, as a share of what the target allows. Of
  /// several services or years, the highest.
  std::optional<Estimate> share_used = {};
  /// Set if `required_share` is one of years. Otherwise it is one of runs or windows.
  std::optional<double> years_per_run = {};
  /// If the years differ: the first, from 1, whose mean or share is beyond the limit.
  std::optional<std::size_t> first_missed_year = {};
  bool is_of_worst_year = false;
  std::optional<ErrorBudget> error_budget = {};  ///< for availability and request objectives
  /// The runs were too few, or may lack outages or losses that would miss the objective.
  bool has_too_few_runs = false;

  /// The topology has ideal defaults, and was not simulated with typical values in their place.
  bool has_unchecked_assumptions = false;
  std::shared_ptr<const ObjectiveEstimate> with_typical_values = {};
  /// No run misses the objective, and an assumption without a typical value may be the reason.
  bool has_unsimulated_violations = false;
  /// For an RTO: the service needs a part of which only the availability is known.
  bool has_assumed_outage_length = false;
  bool is_computed = true;  ///< false: the method cannot estimate all that the verdict needs

  std::optional<EventVerdict> event_verdict = {};  ///< for an RTO or RPO, if events were tried

  /// Returns the figure to which `required_share` applies. The years of a run count as independent.
  Estimate share_met() const {
    return map_increasing(met_probability,
                          [&](double p) { return std::pow(p, 1.0 / years_per_run.value_or(1.0)); });
  }
  Estimate share_missed() const {
    return map_decreasing(share_met(), [](double met) { return 1.0 - met; });
  }
};

/// The mean costs of one autoscaled member.
struct OnDemandMemberCosts {
  std::size_t component_index = 0;
  double running_cost_per_year = 0.0;
  AssetCashFlow cash_flow = {};  ///< over the planning horizon
};

/// Costs per year, in `currency`.
struct CostEstimates {
  std::string currency;
  double capital = 0.0;  ///< purchases minus residual value, spread over the planning horizon
  double operating = 0.0;
  Estimate repairs;
  Estimate repair_visits_per_year;  ///< counts only repairs that have a price
  Estimate downtime;
  Estimate lost_writes;
  std::optional<Estimate> data_losses;  ///< nullopt: a data loss has no price
  Estimate total;
  std::vector<OnDemandMemberCosts> on_demand_members;  ///< included in `capital` and `operating`
};

struct Estimates {
  RateReportingPeriod
      rate_basis;  ///< how reports show rates; the estimates here are always per year
  std::vector<ServiceEstimates> services;
  std::vector<GroupEstimates> groups;  ///< only groups that have measures, such as failovers
  std::vector<ObjectiveEstimate> objectives;
  std::optional<CostEstimates> costs;
  /// Outage duration that upper limits assume if no outage was observed: the longest mean repair
  /// time in the topology, capped at the horizon.
  double assumed_unobserved_outage_length_s = 0.0;
  bool loses_every_write = false;   ///< in some group; see `limit_lost_writes_to_all_writes`
  bool has_missed_impacts = false;  ///< every `MissedByPlainRuns` has been measured
};

/// Makes all designs report per run if any of them does, so that they can be shown side by side.
template <class Designs>
void use_same_rate_basis(Designs& designs) {
  for (const auto& candidate : designs) {
    if (!candidate.estimates.rate_basis.is_per_run) continue;
    const RateReportingPeriod rate_basis = candidate.estimates.rate_basis;
    for (auto& design : designs) design.estimates.rate_basis = rate_basis;
    return;
  }
}

/// How much `estimate` computes. Each level includes the previous one and takes longer.
enum class EstimateDetail : unsigned char {
  means,        ///< means and probabilities
  with_causes,  ///< adds the breakdown of downtime by cause and by cut set
  all,          ///< adds quantiles
};

/// Computes estimates from plain runs only. rare_events/combine.hpp adds rare-event sampling.
Estimates estimate(const System& system, const Campaign& campaign, const RunsSummary& summary,
                   EstimateDetail detail = EstimateDetail::all);

/// Returns the half-width of the confidence interval divided by the value; infinite if value is 0.
inline double relative_half_width(const Estimate& e) {
  return e.value > 0 ? 0.5 * (e.high - e.low) / e.value : kNever;
}
/// Returns sum² / sum of squares: the number of equal runs that would carry as much information
/// (Kish, "Survey Sampling", 1965).
inline double effective_sample_size(const BivariateRunSums& sums) {
  return sums.xx > 0 ? sums.x * sums.x / sums.xx : 0.0;
}

/// Returns the sampling warnings about the group's data loss.
const std::vector<SamplingWarning>& sampling_warnings_of(const GroupEstimates& group);

bool uses_rare_event_sampling(const Estimates& estimates);

/// Stores the result of `simulate_single_failures` with the top-level services.
void set_single_failure_effects(std::vector<SingleFailureEffects> effects, Estimates& estimates);
/// Finds the SPOFs and self-recovering outages of every top-level service, by simulating each
/// single failure. Leaves `single_failures` unset if interrupted.
void add_single_failure_analysis(const LazilyCompiledTopology& topology, Estimates& estimates,
                                 const std::atomic<bool>* interrupted = nullptr);

/// Returns the lost writes per year of all groups, or nullopt if no group has a write rate.
std::optional<Estimate> total_lost_writes(const Estimates& estimates);

/// Quickly estimates `campaign.precision_measure` for one service: the outage duration, the outages
/// per run or, for any other measure, the downtime per run.
Estimate estimate_precision_measure(const System& system, const Campaign& campaign,
                                    const RunsSummary& summary, const ServiceSummary& service);

}  // namespace nines
