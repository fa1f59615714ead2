// Counts failovers, lost writes, queue backlogs and lost sessions, with their sizes and durations.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "engine/statistics/observer.hpp"
#include "models/measures/outages.hpp"
#include "models/measures/write_history.hpp"
#include "models/measures/write_losses.hpp"

namespace nines {

/// Records the failovers, data losses and queues of all groups, and the sessions of all services.
class GroupAndSessionObserver final : public Observer {
 public:
  GroupAndSessionObserver(const Model& model, const std::deque<CompiledGroup>& groups,
                          const std::vector<CompiledService>& services,
                          const MeasureOptions& options, CoveredEvents covered_events = {});

  /// True if the model has nothing to count, so the observer need not be attached.
  bool has_nothing_to_count() const {
    return failover_tallies_.empty() && write_tallies_.empty() && session_tallies_.empty() &&
           queue_tallies_.empty() && commit_tallies_.empty() && policy_measure_tallies_.empty() &&
           stockout_counts_.empty();
  }
  void start_counting(const ObserverRunView& snapshot, std::uint32_t run);
  /// Counts the losses that are still in the making at the horizon. Call it before
  /// `stop_counting`, but not in steady state, where a run counts those of its warm-up instead.
  void count_doomed_writes(const ObserverRunView& snapshot);
  /// Adds the totals of this run to `summary`.
  void stop_counting(const ObserverRunView& snapshot, RunsSummary& summary);
  /// Returns the acknowledged writes lost in the last finished run.
  double last_run_lost_writes() const { return last_run_lost_writes_; }

  void on_run_begin(const ObserverRunView&) override;
  bool wants_signal(SignalId signal) const override {
    return binding_index_by_signal_[index(signal)] != 0 ||
           write_sources_by_signal_.contains(signal);
  }
  void on_signal_change(const ObserverRunView&, SignalId, bool value,
                        EventSourceId origin) override;
  void on_numeric_outputs_change(const ObserverRunView&, SignalFunctionId,
                                 std::span<const double> numbers) override;
  void on_reward(const ObserverRunView&, MeasureId, double amount) override;

 private:
  static constexpr double kNoTime = -1.0;
  /// The event that a signal or a reported measure stands for, and the tally that records it.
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
      unrecoverable_loss,
      lost_key_share,
      leader_failed,
      stockout,
      extra_measure
    };
    Event event = Event::none;
    std::size_t tally_index = 0;      ///< index into the list of tallies for this kind of event
    std::size_t monitored_index = 0;  ///< index into `FailoverMeasures::monitored`
  };
  /// The durations of one phase of failovers, such as detection, in this run.
  struct FailoverDelayStats {
    QuantileSketch delays_s;
    double sum_s = 0.0;
    void add(double delay_s) {
      delays_s.add(delay_s);
      sum_s += delay_s;
    }
  };
  struct FailoverTally {
    std::size_t group_index = 0;
    std::vector<double> failed_since_s;  ///< by monitored member; kNoTime: healthy or detected
    double fault_s = kNoTime;            ///< start of the failure that was detected last
    double detected_s = kNoTime;
    struct PendingFailover {
      double fault_s;
      double started_s;
    };
    std::vector<PendingFailover>
        in_progress;  ///< failovers, matched to their outcomes by order alone
    double split_brain_since_s = kNoTime;
    double started = 0.0, completed = 0.0, failed = 0.0, false_alarms = 0.0, failbacks = 0.0,
           split_s = 0.0;
    FailoverDelayStats detection, failover, recovery;
  };
  struct SessionTally {
    std::size_t service_index = 0;
    double accepting_since_s = kNoTime;
    double accepting_time_s = 0.0;
    double lost = 0.0;
    double largest_loss = 0.0;
    double last_loss_s = kNoTime;  ///< time of the most recent loss
    double current_loss = 0.0;     ///< sessions lost at `last_loss_s`
    std::uint64_t loss_events = 0;
  };

  /// The acknowledged and the lost writes of one group.
  struct WriteLossTally {
    std::size_t group_index = 0;
    const CompiledGroup::ReplicationMeasures* compiled = nullptr;
    std::vector<double> rates_per_s;        ///< by write source
    std::vector<double> old_primary_per_s;  ///< by source: reaches only former primaries
    bool has_new_rates = false;             ///< listed in `tallies_with_new_rates_`
    WriteRateHistory history;
    double lost = 0.0;
    double data_losses = 0.0;
    double loss_events = 0.0;
    double current_loss = 0.0;                    ///< writes lost at `current_loss_at_s`
    double current_loss_at_s = kNoTime;           ///< kNoTime: the loss has been flushed
    EventSourceId origin = kNone<EventSourceId>;  ///< root fault of the current loss
    using Loss = WriteLoss;
    std::vector<Loss> losses;                       ///< all losses of this run
    std::vector<double> unrecoverable_losses_at_s;  ///< by events that the RPO covers
    /// Start and end of each split brain. All losses within one interval form a single incident.
    std::vector<std::pair<double, double>> split_intervals;
    QuantileSketch loss_sizes, recovery_points_s;
    double recovery_point_sum_s = 0.0;
  };
  /// The backlog of a queue, mirroring the model's continuous level so that it can be integrated.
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
  /// The commits in flight at a primary or leader, whose outcome is in doubt if it fails.
  struct InDoubtCommitTally {
    std::size_t group_index = 0;
    struct InFlightSource {
      WriteSource writes;
      double in_flight = 0.0;           ///< write rate times response time
      double previous_in_flight = 0.0;  ///< `in_flight` as it was before `since_s`
      double since_s = 0.0;
    };
    std::vector<InFlightSource> sources;
    double unknown_commits = 0.0;
  };
  /// The total of one of a group's `policy_measures`.
  struct PolicyMeasureTally {
    std::size_t group_index = 0;
    std::string measure_key;
    double sum = 0.0;
  };
  /// A write source of a tally, which reads a numeric output of a signal function.
  struct RateReader {
    enum class Tally : std::uint8_t { write_loss, in_doubt_commits };
    Tally tally;
    std::size_t row;
    std::size_t source;
  };
  void bind_signal(SignalId signal, const EventBinding& binding);
  void add_rate_reader(SignalFunctionId function, std::size_t output, const RateReader& reader);
  void read_rates(const RateReader& reader, double t_s, std::span<const double> numbers);
  // Each overload creates a tally for the given group, and binds its signals and measures.
  void add_tally(const CompiledGroup::ReplicationMeasures& replication, std::size_t group);
  void add_tally(const CompiledGroup::InFlightWrites& in_flight, std::size_t group);
  void add_tally(const CompiledGroup::QueueMeasures& queue, std::size_t group);
  void add_tally(const CompiledGroup::FailoverMeasures& failovers, std::size_t group);
  // Handlers for the events that the model reports to observers, such as a loss of writes.
  void record_write_loss(WriteLossTally& tally, bool is_total_data_loss,
                         const ObserverRunView& snapshot, double amount);
  void record_session_loss(SessionTally& sessions, double t_s, double amount) const;
  void record_leader_failure(InDoubtCommitTally& commits, double t_s) const;
  void record_failover_event(FailoverTally& group, const EventBinding& binding, double t_s);
  void flush_failover_totals(double t_s, RunsSummary& summary);
  void flush_write_loss_totals(double t_s, RunsSummary& summary);
  void flush_stockouts(RunsSummary& summary);
  void check_rpo(RunsSummary& summary);
  void update_write_rates(WriteLossTally& tally, double t_s) const;
  void flush_current_loss(WriteLossTally& tally);
  WriteLossTally* find_write_tally(std::size_t group);
  /// Returns the losses of the run, with all losses of one split brain merged into one.
  static std::vector<WriteLossTally::Loss> merge_split_brain_losses(const WriteLossTally& tally);

  /// By signal: an index into `signal_bindings_`, whose first entry stands for no event.
  std::vector<std::uint32_t> binding_index_by_signal_;
  std::vector<EventBinding> signal_bindings_{1};
  std::vector<EventBinding> binding_by_measure_;
  std::vector<FailoverTally> failover_tallies_;
  std::vector<double> stockout_counts_;                                ///< by stock of spares
  std::map<std::size_t, std::vector<std::size_t>> stocks_by_service_;  ///< indices into the above
  std::vector<WriteLossTally> write_tallies_;
  std::vector<std::size_t> write_tally_by_group_;    ///< past the end: the group has none
  std::vector<std::size_t> tallies_with_new_rates_;  ///< indices into `write_tallies_`
  /// For each service that uses several groups with write tallies: the indices of those tallies.
  std::set<std::vector<std::size_t>> write_tally_indices_per_service_;
  std::vector<InDoubtCommitTally> commit_tallies_;
  std::vector<PolicyMeasureTally> policy_measure_tallies_;
  /// By signal function, then by numeric output.
  std::vector<std::vector<std::vector<RateReader>>> rate_readers_;
  std::vector<QueueTally> queue_tallies_;
  std::vector<std::vector<std::size_t>>
      queue_tallies_by_rate_source_;  ///< indices into `queue_tallies_`
  /// For services without a workload: pairs of an index into `write_tallies_` and a write source.
  std::map<SignalId, std::vector<std::pair<std::size_t, std::size_t>>> write_sources_by_signal_;
  MeasureOptions options_;
  std::vector<SessionTally> session_tallies_;
  std::vector<SignalId> can_start_session_signals_;  ///< parallel to `session_tallies_`
  std::vector<SignalId>
      no_split_brain_signals_;  ///< parallel to `failover_tallies_`; may hold kNone
  bool in_measurement_window_ = false;
  ViolatedYears violated_years_;
  CoveredEvents covered_events_;
  double last_run_lost_writes_ = 0.0;  ///< only of groups with a workload
  std::uint32_t run_index_ = 0;
};

}  // namespace nines
