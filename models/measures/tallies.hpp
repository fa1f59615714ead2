// Counts failovers, lost writes, queue backlogs and lost sessions: how often, how long and how
// many.
#pragma once

#include <deque>
#include <set>
#include <vector>

#include "engine/statistics/observer.hpp"
#include "models/measures/outages.hpp"
#include "models/measures/write_history.hpp"
#include "models/measures/write_losses.hpp"

namespace nines {

/// Records the failovers, data losses and queues of all groups, and the sessions of all services.
class TallyObserver final : public Observer {
 public:
  TallyObserver(const Model& model, const std::deque<CompiledGroup>& groups,
                const std::vector<CompiledService>& services, const MeasureOptions& options);

  /// True if the model has nothing to count, so the observer need not be attached.
  bool is_idle() const {
    return failovers_.empty() && write_tallies_.empty() && sessions_.empty() && queues_.empty() &&
           commits_.empty() && extras_.empty();
  }
  void start_counting(const Snapshot& snapshot, std::uint32_t run);
  /// Adds the totals of this run to `summary`.
  void stop_counting(const Snapshot& snapshot, RunsSummary& summary);
  /// Returns the acknowledged writes lost in the last finished run.
  double lost_writes() const { return lost_writes_; }

  void on_run_begin(const Snapshot&) override;
  void on_signal_change(const Snapshot&, SignalId, bool value, SlotId origin) override;
  void on_numbers_change(const Snapshot&, EvaluationId, std::span<const double> numbers) override;
  void on_reward(const Snapshot&, MeasureId, double amount) override;

 private:
  static constexpr double kNoTime = -1.0;
  /// The event that a signal or a reward measure stands for, and the tally that records it.
  struct EventBinding {
    enum class Event : std::uint8_t {
      none,
      undetected,
      detected,
      started,
      completed,
      failed,
      false_alarm,
      failback,
      split_brain,
      lost_sessions,
      sessions_open,
      lost_writes,
      data_loss,
      leader_failed,
      extra_measure
    };
    Event event = Event::none;
    std::size_t row = 0;              ///< index into the list of tallies for this kind of event
    std::size_t monitored_index = 0;  ///< index into `FailoverMeasures::monitored`
  };
  /// The durations of one phase of failovers, such as detection, in this run.
  struct DelayStats {
    CensoredTimes delays_s;
    double sum_s = 0.0;
    double count = 0.0;
    void add(std::uint32_t run, double delay_s) {
      delays_s.add(run, delay_s, false);
      sum_s += delay_s;
      count += 1.0;
    }
  };
  struct FailoverTally {
    std::size_t group_index = 0;
    std::vector<double> failed_since_s;  ///< by monitored member; kNoTime: healthy or detected
    double fault_s = kNoTime;            ///< start of the failure that was detected last
    double detected_s = kNoTime;
    struct Failover {
      double fault_s;
      double started_s;
    };
    std::deque<Failover> in_progress;  ///< matched to their outcomes by order alone
    double split_since_s = kNoTime;
    double started = 0.0, completed = 0.0, failed = 0.0, false_alarms = 0.0, failbacks = 0.0,
           split_s = 0.0;
    DelayStats detection, failover, recovery;
  };
  struct SessionTally {
    std::size_t service_index = 0;
    double open_since_s = kNoTime;
    double open_s = 0.0;
    double lost = 0.0;
    double largest_loss = 0.0;
    double last_loss_s = kNoTime;  ///< time of the most recent loss
    double current_loss = 0.0;     ///< sessions lost at `last_loss_s`
    std::uint64_t loss_events = 0;
  };

  /// The acknowledged and the lost writes of one group.
  struct WriteTally {
    std::size_t group_index = 0;
    const CompiledGroup::ReplicationMeasures* compiled = nullptr;
    std::vector<double> rates_per_s;        ///< by write source
    std::vector<double> old_primary_per_s;  ///< by source: reaches only former primaries
    WriteHistory history;
    double lost = 0.0;
    double data_losses = 0.0;
    double loss_events = 0.0;
    double current_loss = 0.0;           ///< writes lost at `current_loss_at_s`
    double current_loss_at_s = kNoTime;  ///< kNoTime: the loss has been flushed
    SlotId origin = kNone<SlotId>;       ///< root fault of the current loss
    using Loss = WriteLoss;
    std::vector<Loss> losses;               ///< all losses of this run
    std::vector<double> total_losses_at_s;  ///< for an array, whose writes are not tracked
    /// Start and end of each split brain. All losses within one interval form a single incident.
    std::vector<std::pair<double, double>> split_intervals;
    CensoredTimes loss_sizes, recovery_points_s;
    double recovery_point_sum_s = 0.0;
  };
  /// The backlog of a queue, tracked in step with its fluid.
  struct QueueTally {
    std::size_t group_index = 0;
    const CompiledGroup::QueueMeasures* compiled = nullptr;
    double backlog = 0.0;
    double slope_per_s = 0.0;
    double inflow_per_s = 0.0;      ///< acknowledged writes
    double since_s = 0.0;           ///< time of the last update
    double backlog_integral = 0.0;  ///< in writes times seconds
    double accepted = 0.0;
    double max_backlog = 0.0;
    void advance(double t_s);
  };
  /// The commits in flight at a primary or leader, whose outcome is unknown if it fails.
  struct CommitTally {
    std::size_t group_index = 0;
    struct Source {
      WriteSource writes;
      double in_flight = 0.0;           ///< write rate times response time
      double previous_in_flight = 0.0;  ///< the value before `since_s`
      double since_s = 0.0;
    };
    std::vector<Source> sources;
    double unknown_commits = 0.0;
  };
  /// The total of one of a group's `extra_measures`.
  struct ExtraTally {
    std::size_t group_index = 0;
    const Measure* measure = nullptr;
    double sum = 0.0;
  };
  // Each creates a tally for the group with that index, and binds its signals and measures.
  void subscribe(const CompiledGroup::ReplicationMeasures& replication, std::size_t group);
  void subscribe(const CompiledGroup::InFlightWrites& in_flight, std::size_t group);
  void subscribe(const CompiledGroup::QueueMeasures& queue, std::size_t group);
  void subscribe(const CompiledGroup::FailoverMeasures& failovers, std::size_t group);
  // Handlers for rewards.
  void record_write_loss(WriteTally& tally, bool is_total, const Snapshot& snapshot, double amount);
  void record_session_loss(SessionTally& sessions, double t_s, double amount) const;
  void record_leader_failure(CommitTally& commits, double t_s) const;
  void record_failover_event(FailoverTally& group, const EventBinding& binding, double t_s);
  void finish_failovers(double t_s, RunsSummary& summary);
  void finish_write_losses(double t_s, RunsSummary& summary);
  void check_rpo(RunsSummary& summary);
  void update_write_rates(WriteTally& tally, double t_s) const;
  void flush_current_loss(WriteTally& tally);
  WriteTally* find_write_tally(std::size_t group);
  /// Returns the losses of the run, with all losses of one split brain merged into one.
  static std::vector<WriteTally::Loss> merge_incidents(const WriteTally& tally);

  std::vector<EventBinding> by_signal_;
  std::vector<EventBinding> by_measure_;
  std::vector<FailoverTally> failovers_;
  std::vector<WriteTally> write_tallies_;
  /// For each service that uses several groups with write tallies: the indices of those tallies.
  std::set<std::vector<std::size_t>> tallies_by_service_;
  std::vector<CommitTally> commits_;
  std::vector<ExtraTally> extras_;
  /// (tally, source).
  std::vector<std::vector<std::pair<std::size_t, std::size_t>>> commits_by_evaluation_;
  std::vector<QueueTally> queues_;
  std::vector<std::vector<std::size_t>> queues_by_evaluation_;  ///< indices into `queues_`
  /// Lists of (index into `write_tallies_`, index of the write source).
  using SourceIndex = std::vector<std::vector<std::pair<std::size_t, std::size_t>>>;
  SourceIndex sources_by_evaluation_;
  SourceIndex sources_by_signal_;  ///< for services without a workload
  MeasureOptions options_;
  std::vector<SessionTally> sessions_;
  std::vector<SignalId> session_open_signals_;  ///< parallel to `sessions_`
  std::vector<SignalId> split_signals_;         ///< parallel to `failovers_`; may hold kNone
  bool counting_ = false;
  /// Periods with a loss beyond the RPO.
  PeriodViolations rpo_writes_violations_, rpo_time_violations_;
  double lost_writes_ = 0.0;  ///< in the last run, by groups with a workload
  std::uint32_t run_ = 0;
};

}  // namespace nines
