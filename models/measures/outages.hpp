// Observers that turn service states into measures: outages, downtime, blame, objectives.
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
#include "engine/statistics/interval.hpp"
#include "engine/statistics/observer.hpp"
#include "engine/statistics/sketch.hpp"
#include "engine/statistics/spans.hpp"
#include "models/measures/causes.hpp"
#include "models/measures/costs.hpp"
#include "models/measures/cuts.hpp"
#include "models/measures/kept_down.hpp"
#include "models/measures/objectives.hpp"
#include "models/measures/run_parts.hpp"
#include "models/measures/service_hours.hpp"

namespace nines {

/// What is asked of every run.
struct Questions {
  std::vector<double> at_s;                      ///< point availability at these times
  std::optional<double> availability_objective;  ///< met in a run if every service reaches it
  std::shared_ptr<const ServiceHours> hours;     ///< in which that counts; none: always
  std::optional<double> rto_s;                   ///< met in a run if no outage lasts longer
  std::optional<double> rpo_writes;              ///< met in a run if no single loss is larger
  std::optional<double> rpo_s;                   ///< met in a run if none reaches further back
  bool until_first_outage = false;  ///< a run ends when every service has had an outage
  bool each_run = false;            ///< tell the outcome of each run
  /// Tell in how many parts of this length a run misses each objective; 0: nobody asks.
  double part_s = 0.0;
  std::optional<double> requests_objective = {};  ///< met if every service serves that share
  /// By the name of a service: objectives that replace those above.
  std::map<std::string, ServiceObjectives> own = {};

  ServiceObjectives of(const std::string& service) const;
};

/// What one run has been for one service.
struct RunOutcome {
  std::uint32_t run = 0;
  std::uint32_t service = 0;
  double downtime_s = 0.0;
  std::uint64_t outages = 0;
  double longest_s = 0.0;
  double failed_requests = 0.0;
};

/// How many requests had a response time of some law, by the law's number in the ResponseBook; by
/// group of runs, for intervals.
using ResponseWeights = std::map<double, std::array<double, Spans::kGroups>>;

/// Key of the failed requests, by the slot at the root of what began to fail them.
inline constexpr const char* kFailedByCause = "failed_requests_by_cause";
/// Key of the downtime, by the origin of what began it: see Model::origins.
inline constexpr const char* kDownByOrigin = "downtime_by_origin";
/// Key of the downtime in the `priced_hours` of a service that has such hours.
inline constexpr const char* kPricedDowntime = "priced_downtime";

/// Key of the part of the downtime in which a crew is waited for, by how far it is: `WorkState`.
inline constexpr const char* kDownByWork = "downtime_by_work";
/// Returns the `WorkState` of the crew that an outage with that cause waits for, or 0 if it waits
/// for no crew.
std::uint32_t awaited_work(const Model& model, const CompiledService& service, const Causes& causes,
                           std::uint32_t cause, const Reading& reading);

/// What the runs say of one service. Sums are over the runs in which it had an outage or served
/// less than offered; the other runs earned 0 everywhere and are only counted, in RunsSummary.
struct ServiceSummary {
  PairSums down;  ///< x: downtime, s; y: outages begun
  std::uint64_t runs_with_downtime = 0;
  std::uint64_t runs_with_outage = 0;
  PairSums counts;    ///< x: outages begun; y: the same
  Sketch downtime_s;  ///< per run
  std::map<std::uint64_t, std::uint64_t> runs_by_outages;
  Spans lengths_s;       ///< of outages; cut off where the horizon ended them
  Spans between_s;       ///< from the end of an outage to the beginning of the next
  Spans first_outage_s;  ///< from the start
  PairSums first;        ///< x: time to the first outage, s; of runs that had one
  PairSums degraded;     ///< x: degraded time, s
  PairSums unserved;     ///< x: requests not served
  PairSums stale;        ///< x: requests that a copy answered which lacked writes
  double offered = 0.0;  ///< requests, over all runs
  PairSums response;     ///< of every run; x: sum of response times, s; y: requests that had one
  PairSums saturated;    ///< x: time in which a queue was full, s; y: the service being down
  ResponseWeights response_laws;
  std::vector<std::uint64_t> down_at;  ///< by Questions::at_s: runs
  std::map<std::uint32_t, PairSums>
      by_cause;  ///< slot of the root event; x: downtime, y: all of it
  std::map<CutSet, PairSums> by_set;

  PairSums lost_sessions;  ///< x: sessions; y: losses
  double largest_loss_of_sessions = 0.0;
  double sessions_open_s = 0.0;  ///< in which sessions could begin, over all runs
  FigureSums figures;            ///< of the runs that were followed closely
  /// How long an outage may be that was not seen; none: as long as the longest repair.
  std::optional<double> unseen_s;

  /// Each field once: summaries are merged, written and read by such lists. A new field goes at the
  /// end, behind a new `kSummaryLayout`.
  static void fields(const auto& a, auto&... s) {
    a(s.down...), a(s.runs_with_downtime...), a(s.runs_with_outage...), a(s.counts...);
    a(s.downtime_s...), a(s.runs_by_outages...), a(s.lengths_s...), a(s.between_s...);
    a(s.first_outage_s...), a(s.first...), a(s.degraded...), a(s.unserved...), a(s.stale...);
    a(s.offered...), a(s.response...), a(s.saturated...), a(s.response_laws...), a(s.down_at...);
    a(s.by_cause...), a(s.by_set...), a(s.lost_sessions...);
    a.largest(s.largest_loss_of_sessions...), a(s.sessions_open_s...);
    if (a.layout > 2) a(s.figures...);
  }
};

/// What the runs say of the failovers of one group. Runs without any are only counted.
struct GroupSummary {
  Spans detection_s;  ///< from a failure until it was noticed, of those that were
  Spans takeover_s;   ///< from there until another served, of takeovers that came to their end
  Spans recovery_s;   ///< both together: the recovery time that was reached
  PairSums detection, takeover, recovery;  ///< x: sum of those times, s; y: how many
  PairSums begun, done, failed, unfounded, returned;
  PairSums split_s;  ///< time in which more were active than should be

  PairSums lost_writes;         ///< x: acknowledged writes that were lost; y: losses
  PairSums losses;              ///< x: how many
  Sketch lost_writes_of_a_run;  ///< of runs that lost any
  Spans loss_writes;            ///< of a single loss
  Spans loss_reach_s;           ///< how long ago the oldest of its writes was acknowledged
  PairSums loss_reach;          ///< x: sum of that, s; y: losses
  PairSums data_losses;         ///< x: of all copies
  PairSums unknown;             ///< x: commits that were under way when a primary or leader failed
  PairSums waited;              ///< in a queue; x: writes times seconds; y: writes that it took
  double most_waiting = 0.0;    ///< at any time, in any run
  FigureSums figures;

  static void fields(const auto& a, auto&... s) {
    a(s.detection_s...), a(s.takeover_s...), a(s.recovery_s...), a(s.detection...);
    a(s.takeover...), a(s.recovery...), a(s.begun...), a(s.done...), a(s.failed...);
    a(s.unfounded...), a(s.returned...), a(s.split_s...), a(s.lost_writes...), a(s.losses...);
    a(s.lost_writes_of_a_run...), a(s.loss_writes...), a(s.loss_reach_s...), a(s.loss_reach...);
    a(s.data_losses...), a(s.unknown...), a(s.waited...), a.largest(s.most_waiting...);
    if (a.layout > 2) a(s.figures...);
  }
};

/// What the runs of one or more blocks say.
struct RunsSummary final : Summary {
  std::uint64_t runs = 0;
  std::array<std::uint64_t, Spans::kGroups> runs_by_group{};
  double observed_s = 0.0;  ///< over all runs
  std::uint64_t missed_availability = 0;
  std::uint64_t missed_rto = 0;
  std::uint64_t missed_rpo_writes = 0;
  std::uint64_t missed_rpo_s = 0;
  std::uint64_t events = 0;
  std::uint64_t followed = 0;  ///< runs that were followed closely
  std::vector<ServiceSummary> services;
  std::vector<GroupSummary> groups;
  CostSummary costs;
  std::vector<RunOutcome> outcomes;  ///< where they were asked for, by run and service

  static void fields(const auto& a, auto&... s) {
    a(s.runs...), a(s.runs_by_group...), a(s.observed_s...), a(s.missed_availability...);
    a(s.missed_rto...), a(s.missed_rpo_writes...), a(s.missed_rpo_s...), a(s.events...);
    a(s.services...), a(s.groups...), a(s.costs...);
    if (a.layout > 2) a(s.followed...);
  }
  void merge(const RunsSummary& other);
};

/// Watches all services of a model through many runs.
class OutageObserver final : public Observer {
 public:
  OutageObserver(const Model& model, const std::vector<CompiledService>& services,
                 Questions questions);

  /// Starts to count: at the start of a run or at the end of its warm-up.
  void open(const Moment& moment, std::uint32_t run);
  /// Stops to count: at the horizon. A run may go on after that only to decide whether an outage
  /// that is under way keeps to the recovery time objective.
  void close(const Moment& moment);
  /// When that will be decided; 0 if nothing is open.
  double decided_by_s() const;
  /// Downtime that has a price, in the run that was closed last, by service.
  const std::vector<double>& priced_down_s() const { return priced_down_s_; }
  /// Requests that were not served in that run, by service.
  const std::vector<double>& failed_requests() const { return failed_requests_; }
  /// What was seen since the last call.
  std::unique_ptr<RunsSummary> take();
  /// The same, while more is to come.
  const RunsSummary& so_far() const { return *summary_; }

  void run_begins(const Moment&) override;
  void signal_changed(const Moment&, SignalId, bool value, SlotId origin) override;
  void evaluated(const Moment&, EvaluationId, std::span<const double> numbers) override;
  void earned(const Moment& moment, MeasureId measure, double) override {
    causes_.earned(moment, measure);
  }
  void instant(const Moment&) override;
  void run_ends(const Moment&) override;

 private:
  static constexpr auto kNoCause = static_cast<std::uint32_t>(kNone<SlotId>);
  struct Watch {
    bool up = true;
    bool touched = false;
    bool outage_counted = false;  ///< false: it had begun before the count did
    double since_s = 0.0;         ///< of the state
    double downtime_s = 0.0;
    double counted_s = 0.0;  ///< of that, in service hours
    double priced_s = 0.0;   ///< of that, in the priced hours of the service
    double longest_s = 0.0;
    std::vector<double> counted_by_part_s;  ///< where parts of runs are asked for
    std::uint64_t outages = 0;
    std::uint32_t cause = 0;  ///< see Causes
    double cause_since_s = 0.0;
    KeptDown kept;
    double first_s = -1.0;
    std::uint32_t work = 0;  ///< how far the crew is that is waited for; 0: none is
    double work_since_s = 0.0;
    std::map<std::uint32_t, double> by_work;
    std::map<std::uint32_t, double> by_cause;
    KeptDown::Times by_set;
    std::vector<bool> down_at;
  };
  /// The load of a service, and what a run has seen of it.
  struct Load {
    ServiceNumbers now;
    double since_s = 0.0;
    std::uint32_t cause = kNoCause;  ///< that requests fail
    double offered = 0.0;
    double unserved = 0.0;
    double offered_in_hours = 0.0;  ///< in the service hours, if the objective has any
    double unserved_in_hours = 0.0;
    double stale = 0.0;
    double degraded_s = 0.0;
    double responded = 0.0;   ///< requests
    double response_s = 0.0;  ///< sum of their response times
    double saturated_s = 0.0;
    double saturated_down_s = 0.0;  ///< of that, while the service was down
    std::map<std::uint32_t, double> unserved_by_cause;
    std::array<double, Spans::kGroups>* weights = nullptr;  ///< of the law of the moment
  };

  bool keeps_to_objective(std::size_t service, double until_s) const;
  bool too_long(std::size_t service, double outage_s) const;
  void count_miss(std::size_t service, Miss objective);
  void judge_requests();
  bool judge_availability_by_requests(double until_s);
  double counted_s(double from_s, double to_s) const;
  void add_to_parts(Watch& watch, double until_s) const;
  void judge_parts(std::size_t service, double until_s);
  void touch(std::size_t service);
  void goes_down(const Moment&, std::size_t service, std::uint32_t cause, bool begins);
  void comes_up(double t_s, std::size_t service, bool cut_off);
  void settle_load(double t_s, std::size_t service);
  void add_blame(const Watch& watch, ServiceSummary& sums) const;
  void add_outcomes(RunsSummary& all) const;
  void close_load(double t_s, std::uint32_t service);
  void look_at_cause(const Moment&, std::size_t service);
  void look_at_work(const Moment&, std::size_t service);

  const Model& model_;
  const std::vector<CompiledService>& services_;
  Questions questions_;
  std::vector<ServiceObjectives> objectives_;  ///< by service; of a part of one none
  bool by_service_ = false;                    ///< misses are counted for each service
  std::vector<std::int32_t> service_of_signal_;
  std::vector<Watch> watches_;
  std::vector<Load> loads_;  ///< by service
  std::vector<std::uint32_t> with_load_;
  std::vector<std::vector<std::uint32_t>> services_of_evaluation_;
  std::vector<std::uint32_t> touched_;
  std::vector<std::uint32_t> last_cause_;  ///< by service, also while not counting
  Cuts cuts_;
  Causes causes_;
  std::vector<std::size_t> down_now_;
  std::size_t wholes_ = 0;  ///< services that are no part of another
  std::size_t without_outage_ = 0;
  bool counting_ = false;
  RunParts unavailable_;  ///< parts of the run with more downtime than the objective allows
  RunParts slow_;         ///< parts in which an outage began that was longer than its objective
  std::set<std::size_t> too_slow_;  ///< services with an outage longer than their objective
  std::map<std::size_t, double> undecided_;  ///< services down at the horizon, and since when
  std::uint32_t run_ = 0;
  double opened_s_ = 0.0;
  std::vector<double> priced_down_s_;  ///< by service, of the last run
  std::vector<double> failed_requests_ = std::vector<double>(services_.size());  ///< likewise
  std::unique_ptr<RunsSummary> summary_;
};

}  // namespace nines
