// Playback: steps through one run event by event, forwards and backwards, and lets the user inject
// faults. It is what Break it and the lessons show. tracer.hpp describes the events in sentences,
// traffic.hpp follows the requests, and situation.hpp explains a state.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/run/simulator.hpp"
#include "studies/teaching/playback/service_history.hpp"
#include "studies/teaching/playback/tracer.hpp"
#include "studies/teaching/playback/traffic.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

enum class ComponentStatus : unsigned char {
  up,
  not_provisioned,  ///< for example, removed by autoscaling
  degraded,         ///< up, with reduced capacity
  dependency_down,  ///< up, but unusable because a dependency is unavailable
  restarting,
  host_or_domain_down,
  failed,
};

/// If off, a component fails only when something else makes it fail.
enum class RandomFailures : unsigned char { off, on };

/// One run under interactive control. Events and manual faults are recorded, so the run can be
/// rewound. Injecting a fault in the past starts a new future, in which the other components keep
/// their random numbers.
class Playback {
 public:
  /// The effects of a failure count as over after this long without a notable event.
  static constexpr double kQuietPeriodAfterFailure_s = 3600.0;
  static constexpr double kUsualHorizon_s = 10 * kYear_s;

  struct MemberView {
    bool is_serving = true;       ///< active and usable
    bool is_active = true;        ///< has a role or is in rotation, even if unusable
    double missing_writes = 0.0;  ///< acknowledged writes that this replica does not have
    bool is_replica = false;      ///< if false, `missing_writes` has no meaning
    double lag_s = 0.0;           ///< mean replication lag while in sync
    bool is_behind = false;       ///< it misses more writes than its normal lag explains
    double lost_writes = 0.0;  ///< writes that it acknowledged as the primary, and that were lost
  };
  struct GroupView {
    double lost_writes = 0.0;        ///< total since the start of the run
    bool has_lost_all_data = false;  ///< at some time, and no backup was left
    double queued_writes = 0.0;
    double queue_delay_s = 0.0;  ///< of the requests that wait at overloaded members
    DowntimePhase recovery_phase = DowntimePhase::none;
    bool has_split_brain = false;
    std::size_t primary = 0;  ///< the member that most recently took the active role
    std::vector<MemberView> members;
  };
  struct SystemView {
    double t_s = 0.0;
    std::vector<ComponentStatus> components;  ///< parallel to `Topology::components`
    std::vector<GroupView> groups;            ///< parallel to `Topology::groups`
    /// By component: the component that it runs on now, if any.
    std::vector<std::optional<std::size_t>> hosts;
  };
  /// What the user did. A `component` has failed until it is repaired, an `event` is one of its
  /// failure modes, and a `phase` is a bad deployment.
  struct Injection {
    double t_s = 0.0;
    Cause cause;
    bool is_repair = false;
    std::size_t action_index = 0;  ///< it is still to come while `performed_action_count` <= this
  };
  /// What follows from the current state, without another injection.
  struct Forecast {
    std::optional<double> next_event_s = {};  ///< nullopt: nothing is worth waiting for
    Message next_sentence = {};
    std::vector<std::optional<double>> phase_end_s = {};  ///< by group; nullopt: not in sight
    double lost_writes = 0.0;  ///< in addition, until the groups have recovered
  };

  /// `run` is numbered as in `nines run` and `nines trace`. Throws as `compile` does.
  Playback(const Topology& topology, std::uint64_t seed, std::uint32_t run, double horizon_s,
           RandomFailures random_failures = RandomFailures::on);
  ~Playback();
  Playback(const Playback&) = delete;
  Playback& operator=(const Playback&) = delete;

  const Topology& topology() const { return topology_; }
  const System& system() const { return *system_; }
  double horizon_s() const { return horizon_s_; }
  double now_s() const { return now_s_; }
  /// Returns the time of the next event, or the horizon if that comes first.
  double next_event_s() const;

  /// Advances to the next event time. If there is none, moves to the horizon and returns false.
  bool step();
  /// Advances to the next notable event: one with a trace line, status change or manual fault.
  bool step_to_notable_event();
  /// Looks ahead, and returns to the current state. An event is worth waiting for if it is notable,
  /// and comes within the quiet period or before the effects of a failure are over.
  Forecast forecast();
  /// Advances until no event is worth waiting for.
  void settle();
  /// Moves back to the previous event time. Returns false at the start of the run.
  bool step_back();
  bool step_back_to_notable_event();
  /// Moves to `t_s`, with all events up to and including that time applied.
  void seek(double t_s);

  /// Makes `cause` happen now: see `Injection`. It may also be a maintenance or a surge. Returns
  /// false if the topology has no such cause, or if it is already in effect.
  bool inject(const Cause& cause);
  /// Returns when the maintenance or surge `cause` starts by itself; infinity if it does not.
  double scheduled_start_s(const Cause& cause) const;
  /// Injects a failure now and discards later events. Returns false if invalid or already failed.
  bool inject_failure(std::size_t component, std::size_t mode);
  bool repair_mode(std::size_t component, std::size_t mode);
  bool fail_component(std::size_t component);
  /// Repairs all failed modes. Returns false if none had failed, or if one is waiting for a crew.
  bool repair_component(std::size_t component);

  SystemView view() const;
  const State& state() const { return simulator_->current_state(); }
  /// Returns the trace lines up to the current time.
  const std::vector<TraceLine>& trace() const { return trace_; }
  /// These two include the future that has been played or forecast.
  const std::vector<Injection>& injections() const { return injections_; }
  /// `service` is an index into `Topology::services`, as it is below.
  const ServiceHistory& history(std::size_t service) const { return histories_[service]; }
  const CompiledService& compiled_service(std::size_t service) const { return *services_[service]; }
  Traffic traffic(std::size_t service) const;
  std::size_t performed_action_count() const { return performed_action_count_; }

 private:
  struct Action {
    enum class Kind : unsigned char { event, failure, repair, start };
    Kind kind = Kind::event;
    double t_s = 0.0;
    EventSourceId source{};                        ///< the failure mode or the timer
    std::optional<double> bad_release_share = {};  ///< for a release that is forced to be bad
    std::size_t trace_size_before = 0;
    bool is_notable = false;
  };
  /// Which member of a group acknowledges the writes, and whose writes were lost.
  struct PrimaryHistory {
    std::size_t primary = 0;
    std::optional<std::size_t> rival = {};  ///< a former primary that is still active
    double lost_writes = 0.0;
    bool has_lost_all_data = false;
    double attributed_lost_writes = 0.0;  ///< the sum of `lost_writes_by_member`
    std::vector<double> lost_writes_by_member = {};
  };
  struct Checkpoint {
    std::size_t action_count = 0;
    State state;
    Tracer tracer;
    std::vector<ComponentStatus> statuses;
    std::vector<double> interrupted_requests;
    std::vector<PrimaryHistory> primary_histories;
  };
  class LossObserver;

  void perform_action(const Action& action);
  void perform_next_action();
  void rewind_to(std::size_t action_count);
  void discard_future();
  void add_manual_action(Action action, Cause cause);
  std::optional<EventSourceId> start_timer_of(const Cause& cause) const;
  bool has_pending_effects() const;
  ComponentStatus compute_status(std::size_t component) const;
  DowntimePhase current_recovery_phase(std::size_t group) const;
  /// Returns true if any status has changed.
  bool update_statuses();
  /// Returns true if the share of failed requests or the availability of any service has changed.
  bool record_periods();
  DowntimePhase current_phase_of_service(const CompiledService& service) const;
  void record_primaries_and_losses();
  std::optional<std::size_t> current_host(std::size_t component) const;
  void save_checkpoint();

  const Topology topology_;
  std::unique_ptr<System> system_;
  double horizon_s_;
  RandomFailures random_failures_;
  std::vector<const CompiledService*> services_;  ///< parallel to `Topology::services`
  std::vector<TraceLine> trace_;
  std::unique_ptr<Tracer> tracer_;
  std::unique_ptr<LossObserver> loss_observer_;
  std::unique_ptr<Simulator> simulator_;
  std::vector<Action> actions_;
  std::vector<Checkpoint> checkpoints_;
  std::size_t performed_action_count_ = 0;
  double now_s_ = 0.0;
  std::size_t recorded_action_count_ = 0;  ///< the actions that `histories_` reflect
  std::vector<ServiceHistory> histories_;
  std::vector<Injection> injections_;  ///< one for each of `actions_` that is not an event
  std::vector<ComponentStatus> component_statuses_;
  std::vector<double> interrupted_requests_;  ///< by service
  std::vector<PrimaryHistory> primary_history_by_group_;
};

}  // namespace nines
