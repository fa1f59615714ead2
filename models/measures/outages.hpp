// Outage statistics: turns the states of services into downtime, outages, their causes and violated
// objectives. The observers in this folder all add to a `RunsSummary`, which is defined here, so
// start here. tallies.hpp covers failovers and data loss, and state_measures.hpp time averages.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/run/blocks.hpp"
#include "engine/statistics/censored_times.hpp"
#include "engine/statistics/confidence_interval.hpp"
#include "engine/statistics/observer.hpp"
#include "engine/statistics/quantile_sketch.hpp"
#include "models/measures/causes.hpp"
#include "models/measures/costs.hpp"
#include "models/measures/cut_finder.hpp"
#include "models/measures/cut_set_tracker.hpp"
#include "models/measures/failed_share.hpp"
#include "models/measures/objectives.hpp"
#include "models/measures/open_outages.hpp"
#include "models/measures/service_hours.hpp"
#include "models/measures/slo_windows.hpp"
#include "models/measures/years.hpp"

namespace nines {

/// What to measure in every run, and the objectives to check.
struct MeasureOptions {
  std::vector<double> point_availability_times_s;  ///< times at which point availability is sampled
  Objectives objectives = {};
  bool until_first_outage = false;  ///< a run ends when every service has had an outage
  bool record_each_run = false;     ///< fill `RunsSummary::outcomes`
  Years years = {};                 ///< set by the workers, from the campaign
  /// If true, leave out what only explains the totals and objectives: causes, cut sets, state
  /// measures, and the distributions of outage durations and of the times between outages.
  bool only_totals = false;
};

/// The totals of one service in one run.
struct ServiceRunTotals {
  std::uint32_t run_index = 0;
  std::uint32_t service_index = 0;
  double downtime_s = 0.0;
  std::uint64_t outage_count = 0;
  double longest_outage_s = 0.0;
  double failed_requests = 0.0;
  double service_hours_downtime_s = 0.0;  ///< the part of `downtime_s` in service hours, if set
};

/// Number of requests for each response-time distribution, keyed by its id in the
/// `ResponseDistributionRegistry`. Counts are kept per batch of runs, for confidence intervals.
using ResponseWeights =
    std::map<double, std::array<double, DurationsWithCensoring::kRunGroupCount>>;

/// Key in `extra_measure_sums`: failed requests, by root fault.
inline constexpr const char* kFailedRequestsByCause = "failed_requests_by_cause";
/// Key in `extra_measure_sums`: downtime, by the category of its cause.
inline constexpr const char* kDowntimeByCategory = "downtime_by_origin";
/// Key in `extra_measure_sums`: downtime within a service's `downtime_cost_hours`, if it has any.
inline constexpr const char* kPricedDowntime = "priced_downtime";

/// Key in `extra_measure_sums`, for a service that counts partial outages. x: the downtime in full
/// outages; y: their number.
inline constexpr const char* kFullOutages = "full_outages";
/// Key in `extra_measure_sums`. x: the whole length of the outages that began in the run; y: their
/// number.
inline constexpr const char* kOutageLengths = "outage_lengths";

/// Key in `extra_measure_sums`: downtime spent waiting for an on-call crew, by incident phase.
inline constexpr const char* kDowntimeByCrewPhase = "downtime_by_work";
/// Returns the `IncidentPhase` of the crew job that an outage with `cause` is waiting for, or 0 if
/// the outage does not depend on an on-call crew.
std::uint32_t awaited_incident_phase(const Model& model, const CompiledService& service,
                                     const RootCauseFinder& causes, std::uint32_t cause,
                                     const StateView& state);

/// The totals of one service over many runs. Most sums skip the runs with no outage and no failed
/// request; those runs contribute 0, and are counted only in `RunsSummary::runs`.
struct ServiceSummary {
  BivariateRunSums downtime_and_outage_sums;  ///< x: downtime in seconds; y: outages started
  std::uint64_t runs_with_downtime = 0;
  std::uint64_t runs_with_outage = 0;
  BivariateRunSums outage_counts;  ///< x and y: outages started
  QuantileSketch downtime_per_run_s;
  /// Of the SLO windows with downtime in service hours. Only charts need it, so it is not stored.
  QuantileSketch downtime_per_window_s;
  std::map<std::uint64_t, std::uint64_t> runs_by_outage_count;
  DurationsWithCensoring outage_durations_s;  ///< see open_outages.hpp
  DurationsWithCensoring between_outages_s;  ///< from the end of an outage to the start of the next
  DurationsWithCensoring times_to_first_outage_s;  ///< measured from the start of the run
  BivariateRunSums
      time_to_first_outage_sums;   ///< x: seconds to the first outage, in runs that had one
  BivariateRunSums degraded_time;  ///< x: seconds spent available but failing some requests
  BivariateRunSums failed_requests;
  BivariateRunSums stale_responses;  ///< x: requests answered by a replica with missing writes
  double offered_requests = 0.0;     ///< total of all runs
  BivariateRunSums response_time;   ///< x: sum of response times in seconds; y: number of responses
  BivariateRunSums saturated_time;  ///< x: seconds with a saturated queue; y: those while down
  ResponseWeights requests_by_response_distribution;
  std::vector<std::uint64_t> runs_down_at_sample_time;  ///< by `point_availability_times_s`
  /// By root fault. x: downtime from that fault; y: total downtime of the run.
  std::map<std::uint32_t, BivariateRunSums> downtime_by_cause;
  std::map<CutSet, BivariateRunSums> downtime_by_cut_set;

  BivariateRunSums lost_sessions;  ///< x: sessions lost; y: loss events
  double max_sessions_lost_at_once = 0.0;
  double time_accepting_sessions_s = 0.0;  ///< time in which sessions could start, over all runs
  KeyedSums extra_measure_sums;            ///< measures that have no field of their own
  /// Assumed length of an outage that no run observed; nullopt: the longest repair time.
  std::optional<double> assumed_unobserved_outage_s;

  /// Returns the sums under `kFullOutages` or `kOutageLengths`.
  BivariateRunSums outage_sums(const char* key) const {
    return extra_measure_sums.contains(key) ? sums_for_key(extra_measure_sums, key)
                                            : downtime_and_outage_sums;
  }

  /// Lists the fields, for merging and serialisation. A new field needs a new
  /// `kSummaryFormatVersion`, and a step in the migration of stores.
  static void visit_fields(const auto& visit, auto&... s) {
    visit(s.downtime_and_outage_sums...), visit(s.runs_with_downtime...),
        visit(s.runs_with_outage...), visit(s.outage_counts...);
    visit(s.downtime_per_run_s...), visit(s.runs_by_outage_count...),
        visit(s.outage_durations_s...), visit(s.between_outages_s...);
    visit(s.times_to_first_outage_s...), visit(s.time_to_first_outage_sums...),
        visit(s.degraded_time...), visit(s.failed_requests...), visit(s.stale_responses...);
    visit(s.offered_requests...), visit(s.response_time...), visit(s.saturated_time...),
        visit(s.requests_by_response_distribution...), visit(s.runs_down_at_sample_time...);
    visit(s.downtime_by_cause...), visit(s.downtime_by_cut_set...), visit(s.lost_sessions...);
    visit.maximum(s.max_sessions_lost_at_once...), visit(s.time_accepting_sessions_s...);
    visit.unstored(s.downtime_per_window_s...);
    visit(s.extra_measure_sums...);
  }
};

/// The failover, data-loss and queue totals of one group. Runs without such events add nothing.
struct GroupSummary {
  DurationsWithCensoring detection_s;  ///< from a failure to its detection
  DurationsWithCensoring failover_s;   ///< from the start to the end of each completed failover
  DurationsWithCensoring recovery_s;   ///< detection plus failover: the achieved recovery time
  BivariateRunSums detection_time_sums, failover_time_sums,
      recovery_time_sums;  ///< x: sum of the times in seconds; y: their count
  BivariateRunSums failovers_started, failovers_completed, failovers_failed, false_alarms,
      failbacks;
  BivariateRunSums split_brain_s;  ///< time with too many active members

  BivariateRunSums lost_writes;  ///< x: acknowledged writes lost; y: loss events
  BivariateRunSums write_loss_events;
  QuantileSketch lost_writes_per_run;        ///< only runs that lost writes
  DurationsWithCensoring writes_per_loss;    ///< writes lost in each loss event
  DurationsWithCensoring recovery_points_s;  ///< age of the oldest write in each loss event
  BivariateRunSums recovery_point_sums;      ///< x: sum of `recovery_points_s`; y: loss events
  BivariateRunSums total_data_losses;        ///< x: events that destroyed all replicas
  BivariateRunSums in_doubt_commits;  ///< x: commits in flight when a primary or leader failed
  BivariateRunSums
      queue_wait_sums;       ///< x: total seconds that writes were queued; y: writes accepted
  double max_backlog = 0.0;  ///< largest queue length in any run
  KeyedSums extra_measure_sums;

  static void visit_fields(const auto& visit, auto&... s) {
    visit(s.detection_s...), visit(s.failover_s...), visit(s.recovery_s...),
        visit(s.detection_time_sums...);
    visit(s.failover_time_sums...), visit(s.recovery_time_sums...), visit(s.failovers_started...),
        visit(s.failovers_completed...), visit(s.failovers_failed...);
    visit(s.false_alarms...), visit(s.failbacks...), visit(s.split_brain_s...),
        visit(s.lost_writes...), visit(s.write_loss_events...);
    visit(s.lost_writes_per_run...), visit(s.writes_per_loss...), visit(s.recovery_points_s...),
        visit(s.recovery_point_sums...);
    visit(s.total_data_losses...), visit(s.in_doubt_commits...), visit(s.queue_wait_sums...),
        visit.maximum(s.max_backlog...);
    visit(s.extra_measure_sums...);
  }
};

/// Returns the first service that has the same results as service `i` in every run.
std::uint32_t representative_of(std::size_t i, const std::vector<CompiledService>& services);

/// The totals of one or more blocks of runs.
struct RunsSummary final : BlockSummary {
  std::uint64_t runs = 0;
  std::array<std::uint64_t, DurationsWithCensoring::kRunGroupCount> runs_by_statistical_batch{};
  double total_simulated_s = 0.0;  ///< sum over all runs
  std::uint64_t runs_missing_availability_slo = 0;
  std::uint64_t runs_missing_rto = 0;
  std::uint64_t runs_missing_rpo_writes = 0;
  std::uint64_t runs_missing_rpo_time = 0;
  std::uint64_t event_count = 0;
  std::uint64_t runs_with_state_measures = 0;
  std::vector<ServiceSummary> services;
  /// If not empty: by service, the entry of `services` that holds its totals. Of equal shards, only
  /// the first is then filled in. Read them with `service`. A store cannot hold this form.
  std::vector<std::uint32_t> representatives;
  std::vector<GroupSummary> groups;
  VariableCostSummary costs;
  std::vector<ServiceRunTotals> outcomes;  ///< by run and service; only with `record_each_run`

  static void visit_fields(const auto& visit, auto&... s) {
    visit(s.runs...), visit(s.runs_by_statistical_batch...), visit(s.total_simulated_s...),
        visit(s.runs_missing_availability_slo...);
    visit(s.runs_missing_rto...), visit(s.runs_missing_rpo_writes...),
        visit(s.runs_missing_rpo_time...), visit(s.event_count...);
    visit(s.services...), visit(s.groups...), visit(s.costs...);
    visit(s.runs_with_state_measures...);
  }
  const ServiceSummary& service(std::size_t i) const {
    return services[representatives.empty() ? i : representatives[i]];
  }
  /// Gives each service its own entry, and empties `representatives`.
  void copy_equal_services();
  void merge(const RunsSummary& other);
};

/// Key in `extra_measure_sums`. `x` counts the instants at which a service lost data for good, and
/// `y` the groups that lost it.
inline constexpr const char* kPermanentLossInstants = "permanent_loss_instants";

/// Records the outages and failed requests of all services, over many runs.
class OutageObserver final : public Observer {
 public:
  OutageObserver(const Model& model, const std::vector<CompiledService>& services,
                 MeasureOptions options, CoveredEvents covered_events = {});

  /// Call at the start of a run, or at the end of its warm-up.
  void start_counting(const ObserverRunView& snapshot, std::uint32_t run);
  /// Call at the horizon. The run may continue afterwards, but only to find out how long the
  /// `open_outages` last.
  void stop_counting(const ObserverRunView& snapshot);
  std::span<OpenOutage> open_outages() { return open_outages_; }
  /// Returns the downtime that has a cost in the last finished run, by service.
  const std::vector<double>& last_run_costed_downtime_s() const {
    return last_run_costed_downtime_s_;
  }
  /// Returns the number of failed requests in the last finished run, by service.
  const std::vector<double>& last_run_failed_requests() const { return last_run_failed_requests_; }
  /// Returns the totals since the previous call, and resets them. They may have `representatives`.
  std::unique_ptr<RunsSummary> take_summary();
  const RunsSummary& summary() const { return *summary_; }

  void on_run_begin(const ObserverRunView&) override;
  bool wants_signal(SignalId signal) const override {
    return service_of_signal_[index(signal)] != kNoService;
  }
  void on_signal_change(const ObserverRunView&, SignalId, bool value,
                        EventSourceId origin) override;
  void on_numeric_outputs_change(const ObserverRunView&, SignalFunctionId,
                                 std::span<const double> numbers) override;
  void on_reward(const ObserverRunView& snapshot, MeasureId measure, double amount) override;
  void on_instant_end(const ObserverRunView&) override;
  void on_run_end(const ObserverRunView&) override;

 private:
  static constexpr std::int32_t kNoService = -1;
  static constexpr auto kNoCause = static_cast<std::uint32_t>(kNone<EventSourceId>);
  struct OutageState {
    bool up = true;
    bool had_downtime = false;
    bool outage_counted = false;  ///< false: the outage began before counting started
    double since_s = 0.0;         ///< time of the last change of `up`
    double share_down = 1.0;      ///< below 1 only for a fleet: of its guests
    double share_since_s = 0.0;
    double average_outages = 0.0;  ///< `outages`, or for a fleet those of the average guest
    double downtime_s = 0.0;
    double full_downtime_s = 0.0;           ///< the part of `downtime_s` in which `up` was false
    double outage_lengths_s = 0.0;          ///< see `kOutageLengths`
    double service_hours_downtime_s = 0.0;  ///< the part of `downtime_s` in service hours
    double priced_down_s = 0.0;  ///< the part of `downtime_s` in hours in which it has a cost
    double longest_outage_s = 0.0;
    std::uint64_t outages = 0;
    std::size_t down_position = 0;  ///< in `down_services_`, unless `up`
    std::uint32_t cause = 0;        ///< a cause id from `RootCauseFinder`
    double first_outage_s = -1.0;
    std::uint32_t crew_phase = 0;  ///< an `IncidentPhase`; 0: not waiting for a crew
    double crew_phase_since_s = 0.0;
  };
  /// The lists of one service in this run. They are cleared, not freed, between runs.
  struct RunBreakdown {
    CutSetTracker cut_sets;
    CutSetTracker::DowntimeByCutSet downtime_by_cut_set;
    AmountsById downtime_by_crew_phase;
    AmountsById downtime_by_cause;
    AmountsById failed_requests_by_cause;
    AmountsById partial_downtime_by_root_fault;
    YearlyTotals by_year;
    FailedShare failed_share;  ///< not kept with `only_totals`, unless there is an RTO
    std::vector<bool> was_down_at;
  };
  /// The current request rates of a service, and its request totals in this run.
  struct RequestRatesAndTotals {
    ServiceStateMetrics rates;
    double since_s = 0.0;
    ImpairmentClock impairment;  ///< runs only if there is an RTO
    bool is_impairment_covered = false;
    double offered = 0.0;
    double failed = 0.0;
    bool has_in_flight_failures = false;
    double stale = 0.0;
    double degraded_s = 0.0;
    double responses = 0.0;  ///< requests that have a response time
    double response_sum_s = 0.0;
    double saturated_s = 0.0;
    double saturated_down_s = 0.0;  ///< the part of `saturated_s` with the service down
    /// Cached entry of `requests_by_response_distribution` for the current distribution.
    std::array<double, DurationsWithCensoring::kRunGroupCount>* weights = nullptr;
  };

  bool meets_availability(std::size_t service, double until_s) const;
  bool exceeds_rto(std::size_t service, double outage_s) const;
  void count_violation(std::size_t service, ViolationKind violation);
  void check_served_share_objectives();
  void record_breached_windows(double horizon_s);
  double time_in_service_hours_s(double from_s, double to_s) const;
  void count_permanent_loss(const ObserverRunView& snapshot, std::uint32_t service);
  void check_years(std::size_t service);
  void add_downtime(std::size_t service, double from_s, double to_s, double share);
  void add_in_flight_failures(double t_s, std::uint32_t service, std::uint32_t cause, double count);
  CutSetTracker::Account account_of(std::size_t service);
  void update_impairment(const ObserverRunView&, std::size_t service);
  void note_open_outages(double t_s);
  void record_outage_length(std::size_t service, double since_s, double until_s, bool censored);
  void begin_attribution(const ObserverRunView&, std::size_t service);
  void accumulate_attribution(double t_s, std::size_t service);
  void accumulate_downtime(double t_s, std::size_t service);
  void follow_instants(const ObserverRunView&);
  void update_share_down(const ObserverRunView&, std::size_t service);
  void forget_down_services(const ObserverRunView&);
  void mark_had_downtime(std::size_t service);
  void begin_outage(const ObserverRunView&, std::size_t service, std::uint32_t cause, bool is_new);
  void end_outage(double t_s, std::size_t service);
  void accumulate_requests(double t_s, std::size_t service);
  void add_downtime_breakdown(std::size_t service);
  void update_request_rates(const ObserverRunView&, std::uint32_t service,
                            std::span<const double> numbers);
  void mark_over_rto(std::size_t service, double outage_start_s);
  void append_run_outcomes(RunsSummary& summary) const;
  void flush_request_totals(double t_s, std::uint32_t service);
  void update_outage_cause(const ObserverRunView&, std::size_t service);
  void update_crew_phase(const ObserverRunView&, std::size_t service);

  const Model& model_;
  const std::vector<CompiledService>& services_;
  MeasureOptions options_;
  std::vector<ServiceObjectives> objectives_;  ///< by service; empty for a sub-service
  bool counts_violations_per_service_ = false;
  std::vector<std::int32_t> service_of_signal_;
  std::vector<OutageState> outage_states_;
  std::vector<RunBreakdown> breakdowns_;               ///< by service
  AmountsById by_root_fault_, by_category_;            ///< buffers for the end of a run
  std::vector<RequestRatesAndTotals> request_states_;  ///< by service
  std::vector<std::uint32_t> representatives_;         ///< as in `RunsSummary`
  std::vector<std::uint32_t> recorded_services_;       ///< those that represent themselves
  std::vector<std::uint32_t> services_with_load_;
  std::vector<std::uint32_t> services_with_in_flight_failures_;
  std::vector<std::vector<std::uint32_t>> services_by_metrics_source_;
  /// By signal function, then by numeric output: the service that it describes, or kNoService.
  std::vector<std::vector<std::int32_t>> service_of_numeric_output_;
  /// By service: another recorded service that the same outputs describe, or kNoService.
  std::vector<std::int32_t> next_with_same_numbers_;
  std::vector<std::uint32_t> services_with_downtime_;
  std::vector<std::uint32_t> last_outage_cause_;  ///< by service; updated during warm-up too
  CutFinder cut_finder_;
  RootCauseFinder cause_finder_;
  std::vector<std::size_t> down_services_;
  std::vector<std::size_t> down_services_with_crew_;
  bool has_fleets_ = false;
  bool is_following_instants_ = false;  ///< counted in `instant_end_subscriber_count`
  std::vector<std::size_t> services_with_new_cut_sets_;  ///< a buffer
  std::size_t top_level_service_count_ = 0;  ///< number of services that are not sub-services
  std::size_t outage_free_service_count_ = 0;
  bool in_measurement_window_ = false;
  ViolatedYears violated_years_;
  std::optional<SloWindows> slo_windows_;
  std::vector<std::size_t> services_over_rto_;
  std::multimap<MeasureId, std::uint32_t> services_by_permanent_loss_;
  struct PermanentLosses {
    double latest_s = -1.0, instants = 0.0, groups = 0.0;
  };
  std::map<std::uint32_t, PermanentLosses> permanent_losses_;  ///< by service, in this run
  CoveredEvents covered_events_;
  std::vector<bool> is_outage_covered_;  ///< by service, for its latest outage
  std::vector<OpenOutage> open_outages_;
  std::uint32_t run_index_ = 0;
  double measurement_start_s_ = 0.0;
  std::vector<double> last_run_costed_downtime_s_;  ///< by service
  std::vector<double> last_run_failed_requests_ = std::vector<double>(services_.size());
  std::unique_ptr<RunsSummary> summary_;
};

}  // namespace nines
