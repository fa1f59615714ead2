// Outage statistics: turns the states of services into downtime, outages, their causes and violated
// objectives. The observers in this folder all add to a `RunsSummary`, which is defined here, so
// start here. tallies.hpp covers failovers and data loss, and state_measures.hpp time averages.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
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
#include "models/measures/objectives.hpp"
#include "models/measures/period_violations.hpp"
#include "models/measures/service_hours.hpp"

namespace nines {

/// What to measure in every run, and the objectives to check.
struct MeasureOptions {
  std::vector<double> sample_times_s;            ///< times at which point availability is sampled
  std::optional<double> availability_objective;  ///< a run meets it if all services do
  /// The hours that count for `availability_objective`; null: all hours.
  std::shared_ptr<const ServiceHours> service_hours;
  std::optional<double> rto_s;       ///< a run meets it if no outage lasts longer
  std::optional<double> rpo_writes;  ///< a run meets it if no single loss is larger
  std::optional<double> rpo_s;       ///< a run meets it if no loss reaches further back
  bool until_first_outage = false;   ///< a run ends when every service has had an outage
  bool record_each_run = false;      ///< fill `RunsSummary::outcomes`
  /// If above 0, also count the periods of this length in which each objective is violated.
  double period_s = 0.0;
  std::optional<double> requests_objective = {};  ///< minimum share of requests served
  /// By service name: objectives that override the general ones above.
  std::map<std::string, ServiceObjectives> service_objectives = {};

  ServiceObjectives objectives_for(const std::string& service) const;
};

/// The totals of one service in one run.
struct RunOutcome {
  std::uint32_t run = 0;
  std::uint32_t service = 0;
  double downtime_s = 0.0;
  std::uint64_t outages = 0;
  double longest_outage_s = 0.0;
  double failed_requests = 0.0;
};

/// Number of requests for each response-time distribution, keyed by its id in the
/// `ResponseRegistry`. Counts are kept per group of runs, for confidence intervals.
using ResponseWeights = std::map<double, std::array<double, CensoredTimes::kRunGroups>>;

/// `keyed_sums` key: failed requests, by the slot of their root cause.
inline constexpr const char* kFailedRequestsByCause = "failed_requests_by_cause";
/// `keyed_sums` key: downtime, by the category of its cause.
inline constexpr const char* kDowntimeByCategory = "downtime_by_origin";
/// `keyed_sums` key: downtime within the `priced_hours` of a service that has them.
inline constexpr const char* kPricedDowntime = "priced_downtime";

/// `keyed_sums` key: downtime spent waiting for a crew, by the phase of the crew's work.
inline constexpr const char* kDowntimeByCrewPhase = "downtime_by_work";
/// Returns the phase of the crew's work that an outage with `cause` is waiting for, or 0 if the
/// outage does not depend on a crew.
std::uint32_t awaited_crew_phase(const Model& model, const CompiledService& service,
                                 const CauseFinder& causes, std::uint32_t cause,
                                 const StateView& state);

/// The totals of one service over many runs. Most sums skip the runs with no outage and no failed
/// request; those runs contribute 0, and are counted only in `RunsSummary::runs`.
struct ServiceSummary {
  PairSums downtime;  ///< x: downtime in seconds; y: outages started
  std::uint64_t runs_with_downtime = 0;
  std::uint64_t runs_with_outage = 0;
  PairSums outage_counts;  ///< x and y: outages started
  QuantileSketch downtime_per_run_s;
  std::map<std::uint64_t, std::uint64_t> runs_by_outage_count;
  CensoredTimes outage_durations_s;  ///< censored at the horizon
  CensoredTimes between_outages_s;   ///< from the end of an outage to the start of the next
  CensoredTimes first_outage_s;      ///< measured from the start of the run
  PairSums first_outage_time;        ///< x: seconds to the first outage, in runs that had one
  PairSums degraded_time;            ///< x: seconds spent available but failing some requests
  PairSums failed_requests;
  PairSums stale_responses;       ///< x: requests answered by a replica with missing writes
  double offered_requests = 0.0;  ///< total of all runs
  PairSums response_time;         ///< x: sum of response times in seconds; y: number of responses
  PairSums saturated_time;        ///< x: seconds with a saturated queue; y: the part while down
  ResponseWeights response_distributions;
  std::vector<std::uint64_t> runs_down_at;  ///< one count for each of `sample_times_s`
  /// By slot of the root cause. x: downtime from that cause; y: total downtime of the run.
  std::map<std::uint32_t, PairSums> downtime_by_cause;
  std::map<CutSet, PairSums> downtime_by_cut_set;

  PairSums lost_sessions;  ///< x: sessions lost; y: loss events
  double max_session_loss = 0.0;
  double sessions_open_s = 0.0;  ///< time in which sessions could start, over all runs
  KeyedSums keyed_sums;          ///< measures that have no field of their own
  /// Assumed length of an outage that no run observed; nullopt: the longest repair time.
  std::optional<double> unobserved_outage_s;

  /// Lists the fields, for merging and serialisation. Append a new field at the end, guarded by a
  /// new `kSummaryLayout`.
  static void fields(const auto& visit, auto&... s) {
    visit(s.downtime...), visit(s.runs_with_downtime...), visit(s.runs_with_outage...),
        visit(s.outage_counts...);
    visit(s.downtime_per_run_s...), visit(s.runs_by_outage_count...),
        visit(s.outage_durations_s...), visit(s.between_outages_s...);
    visit(s.first_outage_s...), visit(s.first_outage_time...), visit(s.degraded_time...),
        visit(s.failed_requests...), visit(s.stale_responses...);
    visit(s.offered_requests...), visit(s.response_time...), visit(s.saturated_time...),
        visit(s.response_distributions...), visit(s.runs_down_at...);
    visit(s.downtime_by_cause...), visit(s.downtime_by_cut_set...), visit(s.lost_sessions...);
    visit.maximum(s.max_session_loss...), visit(s.sessions_open_s...);
    if (visit.layout > 2) visit(s.keyed_sums...);
  }
};

/// The failover, data-loss and queue totals of one group. Runs without such events add nothing.
struct GroupSummary {
  CensoredTimes detection_s;               ///< from a failure to its detection
  CensoredTimes failover_s;                ///< from the start to the end of each completed failover
  CensoredTimes recovery_s;                ///< detection plus failover: the achieved recovery time
  PairSums detection, failover, recovery;  ///< x: sum of the times in seconds; y: their count
  PairSums started, completed, failed, false_alarms, failbacks;
  PairSums split_brain_s;  ///< time with too many active members

  PairSums lost_writes;  ///< x: acknowledged writes lost; y: loss events
  PairSums write_loss_events;
  QuantileSketch lost_writes_per_run;  ///< only runs that lost writes
  CensoredTimes loss_sizes;            ///< writes lost in each loss event
  CensoredTimes recovery_points_s;     ///< age of the oldest write in each loss event
  PairSums recovery_point;             ///< x: sum of `recovery_points_s`; y: loss events
  PairSums data_losses;                ///< x: events that destroyed all replicas
  PairSums unknown_commits;            ///< x: commits in flight when a primary or leader failed
  PairSums queue_wait;       ///< x: total seconds that writes were queued; y: writes accepted
  double max_backlog = 0.0;  ///< largest queue length in any run
  KeyedSums keyed_sums;

  static void fields(const auto& visit, auto&... s) {
    visit(s.detection_s...), visit(s.failover_s...), visit(s.recovery_s...), visit(s.detection...);
    visit(s.failover...), visit(s.recovery...), visit(s.started...), visit(s.completed...),
        visit(s.failed...);
    visit(s.false_alarms...), visit(s.failbacks...), visit(s.split_brain_s...),
        visit(s.lost_writes...), visit(s.write_loss_events...);
    visit(s.lost_writes_per_run...), visit(s.loss_sizes...), visit(s.recovery_points_s...),
        visit(s.recovery_point...);
    visit(s.data_losses...), visit(s.unknown_commits...), visit(s.queue_wait...),
        visit.maximum(s.max_backlog...);
    if (visit.layout > 2) visit(s.keyed_sums...);
  }
};

/// The totals of one or more blocks of runs.
struct RunsSummary final : BlockSummary {
  std::uint64_t runs = 0;
  std::array<std::uint64_t, CensoredTimes::kRunGroups> runs_by_group{};
  double observed_s = 0.0;  ///< total simulated time of all runs
  std::uint64_t missed_availability = 0;
  std::uint64_t missed_rto = 0;
  std::uint64_t missed_rpo_writes = 0;
  std::uint64_t missed_rpo_s = 0;
  std::uint64_t events = 0;
  std::uint64_t sampled_runs = 0;  ///< runs in which the state measures were computed
  std::vector<ServiceSummary> services;
  std::vector<GroupSummary> groups;
  CostSummary costs;
  std::vector<RunOutcome> outcomes;  ///< by run and service; only with `record_each_run`

  static void fields(const auto& visit, auto&... s) {
    visit(s.runs...), visit(s.runs_by_group...), visit(s.observed_s...),
        visit(s.missed_availability...);
    visit(s.missed_rto...), visit(s.missed_rpo_writes...), visit(s.missed_rpo_s...),
        visit(s.events...);
    visit(s.services...), visit(s.groups...), visit(s.costs...);
    if (visit.layout > 2) visit(s.sampled_runs...);
  }
  void merge(const RunsSummary& other);
};

/// Records the outages and failed requests of all services, over many runs.
class OutageObserver final : public Observer {
 public:
  OutageObserver(const Model& model, const std::vector<CompiledService>& services,
                 MeasureOptions options);

  /// Call at the start of a run, or at the end of its warm-up.
  void start_counting(const Snapshot& snapshot, std::uint32_t run);
  /// Call at the horizon. The run may continue afterwards, but only to decide whether an outage in
  /// progress meets the recovery time objective (RTO).
  void stop_counting(const Snapshot& snapshot);
  /// Returns the time by which all outages open at the horizon exceed their RTO; 0 if there are
  /// none.
  double rto_deadline_s() const;
  /// Returns the downtime that has a cost in the last finished run, by service.
  const std::vector<double>& priced_downtime_s() const { return priced_downtime_s_; }
  /// Returns the number of failed requests in the last finished run, by service.
  const std::vector<double>& failed_requests() const { return failed_requests_; }
  /// Returns the totals since the previous call, and resets them.
  std::unique_ptr<RunsSummary> take_summary();
  /// Returns the totals so far, without resetting them.
  const RunsSummary& summary() const { return *summary_; }

  void on_run_begin(const Snapshot&) override;
  void on_signal_change(const Snapshot&, SignalId, bool value, SlotId origin) override;
  void on_numbers_change(const Snapshot&, EvaluationId, std::span<const double> numbers) override;
  void on_reward(const Snapshot& snapshot, MeasureId measure, double) override {
    causes_.on_reward(snapshot, measure);
  }
  void on_instant(const Snapshot&) override;
  void on_run_end(const Snapshot&) override;

 private:
  static constexpr auto kNoCause = static_cast<std::uint32_t>(kNone<SlotId>);
  struct OutageState {
    bool up = true;
    bool is_dirty = false;
    bool outage_counted = false;  ///< false: the outage began before counting started
    double since_s = 0.0;         ///< time of the last change of `up`
    double downtime_s = 0.0;
    double service_hours_downtime_s = 0.0;  ///< the part of `downtime_s` in service hours
    double priced_down_s = 0.0;  ///< the part of `downtime_s` in the service's priced hours
    double longest_outage_s = 0.0;
    std::vector<double> downtime_by_period_s;  ///< empty if `period_s` is 0
    std::uint64_t outages = 0;
    std::uint32_t cause = 0;  ///< a cause id from `CauseFinder`
    double cause_since_s = 0.0;
    CutSetTracker cut_sets;
    double first_outage_s = -1.0;
    std::uint32_t crew_phase = 0;  ///< see `awaited_crew_phase`; 0: not waiting for a crew
    double crew_phase_since_s = 0.0;
    std::map<std::uint32_t, double> downtime_by_crew_phase;
    std::map<std::uint32_t, double> downtime_by_cause;
    CutSetTracker::DowntimeByCutSet downtime_by_cut_set;
    std::vector<bool> was_down_at;
  };
  /// The current request rates of a service, and its request totals in this run.
  struct RequestState {
    ServiceNumbers rates;
    double since_s = 0.0;
    std::uint32_t cause = kNoCause;  ///< why requests are failing
    double offered = 0.0;
    double failed = 0.0;
    double offered_in_hours = 0.0;  ///< within service hours, if the objective has any
    double failed_in_hours = 0.0;
    double stale = 0.0;
    double degraded_s = 0.0;
    double responses = 0.0;  ///< requests that have a response time
    double response_sum_s = 0.0;
    double saturated_s = 0.0;
    double saturated_down_s = 0.0;  ///< the part of `saturated_s` with the service down
    std::map<std::uint32_t, double> failed_by_cause;
    /// Cached entry of `response_distributions` for the current distribution.
    std::array<double, CensoredTimes::kRunGroups>* weights = nullptr;
  };

  bool meets_availability(std::size_t service, double until_s) const;
  bool exceeds_rto(std::size_t service, double outage_s) const;
  void count_violation(std::size_t service, Violation violation);
  void check_request_objectives();
  bool check_availability_by_requests(double until_s);
  double service_time_s(double from_s, double to_s) const;
  void add_downtime_to_periods(OutageState& outage, double until_s) const;
  void check_periods(std::size_t service, double until_s);
  void mark_dirty(std::size_t service);
  void begin_outage(const Snapshot&, std::size_t service, std::uint32_t cause, bool is_new);
  void end_outage(double t_s, std::size_t service, bool censored);
  void accumulate_requests(double t_s, std::size_t service);
  void add_attribution(const OutageState& outage, ServiceSummary& sums) const;
  void add_outcomes(RunsSummary& summary) const;
  void finish_requests(double t_s, std::uint32_t service);
  void update_cause(const Snapshot&, std::size_t service);
  void update_crew_phase(const Snapshot&, std::size_t service);

  const Model& model_;
  const std::vector<CompiledService>& services_;
  MeasureOptions options_;
  std::vector<ServiceObjectives> objectives_;  ///< by service; empty for a sub-service
  bool count_per_service_ = false;             ///< violations are also counted for each service
  std::vector<std::int32_t> service_of_signal_;
  std::vector<OutageState> outages_;
  std::vector<RequestState> requests_;  ///< by service
  std::vector<std::uint32_t> services_with_load_;
  std::vector<std::vector<std::uint32_t>> services_of_evaluation_;
  std::vector<std::uint32_t> dirty_services_;
  std::vector<std::uint32_t> last_cause_;  ///< by service; updated during warm-up too
  CutFinder cut_finder_;
  CauseFinder causes_;
  std::vector<std::size_t> down_services_;
  std::size_t top_level_count_ = 0;  ///< number of services that are not sub-services
  std::size_t services_without_outage_ = 0;
  bool counting_ = false;
  /// Periods with more downtime than the objective allows.
  PeriodViolations availability_violations_;
  PeriodViolations rto_violations_;  ///< periods in which an outage longer than the RTO began
  std::set<std::size_t> services_over_rto_;
  /// Start times of outages open at the horizon, by service.
  std::map<std::size_t, double> open_outages_;
  std::uint32_t run_ = 0;
  double start_s_ = 0.0;
  std::vector<double> priced_downtime_s_;  ///< by service, for the last run
  std::vector<double> failed_requests_ = std::vector<double>(services_.size());
  std::unique_ptr<RunsSummary> summary_;
};

}  // namespace nines
