// Playback: steps through one run event by event, forwards and backwards, and lets the user inject
// faults. tracer.hpp describes the events in sentences.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/run/simulator.hpp"
#include "studies/teaching/playback/tracer.hpp"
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

/// Returns the first of `max_runs` runs, starting at `first_run`, in which a service goes down.
/// Returns nullopt if there is none, or if interrupted.
std::optional<std::uint32_t> find_run_with_outage(const System& system, std::uint64_t seed,
                                                  std::uint32_t first_run, double horizon_s,
                                                  std::uint32_t max_runs,
                                                  const std::atomic<bool>& interrupted);

/// One run under interactive control. Events and manual faults are recorded, so the run can be
/// rewound. Injecting a fault in the past starts a new future, in which the other components keep
/// their random numbers.
class Playback {
 public:
  /// The effects of a failure count as over after this long without a notable event.
  static constexpr double kQuietPeriodAfterFailure_s = 3600.0;

  struct ServiceView {
    bool available = true;
    bool has_load = false;
    double offered_per_s = 0.0;
    double served_per_s = 0.0;
    double response_time_s = 0.0;  ///< mean; infinite while a queue is saturated; 0 if undefined
  };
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
    double lost_writes = 0.0;  ///< total since the start of the run
    double queued_writes = 0.0;
    DowntimePhase recovery_phase = DowntimePhase::none;
    bool has_split_brain = false;
    std::size_t primary = 0;  ///< the member that most recently took the active role
    std::vector<MemberView> members;
  };
  struct SystemView {
    double t_s = 0.0;
    std::vector<ComponentStatus> components;  ///< parallel to `Topology::components`
    std::vector<ServiceView> services;        ///< parallel to `System::services`
    std::vector<GroupView> groups;            ///< parallel to `Topology::groups`
    /// By component: the component that it runs on now, if any.
    std::vector<std::optional<std::size_t>> hosts;
    /// Requests per second on each link, indexed by component, both directions together. Assumes
    /// that every served request takes a shortest path.
    std::vector<double> link_requests_per_s;
  };
  /// A change in the status of a component or a service, for the timeline.
  struct StatusChange {
    double t_s = 0.0;
    bool is_service = false;
    std::size_t component_or_service = 0;
    ComponentStatus new_status = ComponentStatus::up;
  };

  /// `run` is numbered as in `nines run` and `nines trace`. Throws as `compile` does.
  Playback(const Topology& topology, std::uint64_t seed, std::uint32_t run, double horizon_s);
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
  /// Returns the time of the next notable event up to `until_s`, or nullopt. Does not advance.
  std::optional<double> next_notable_event_s(double until_s);
  /// Returns when the group's recovery phase ends; nullopt if after `until_s`. Does not advance.
  std::optional<double> recovery_phase_end_s(std::size_t group, double until_s);
  /// Moves back to the previous event time. Returns false at the start of the run.
  bool step_back();
  bool step_back_to_notable_event();
  /// Moves to `t_s`, with all events up to and including that time applied.
  void seek(double t_s);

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
  const std::vector<StatusChange>& status_changes() const { return status_changes_; }
  /// Returns the latest time that has been played, which is where the timeline ends.
  double furthest_played_time_s() const;
  std::size_t performed_action_count() const { return performed_action_count_; }

 private:
  struct Action {
    enum class Kind : unsigned char { event, failure, repair };
    Kind kind = Kind::event;
    double t_s = 0.0;
    FailureModeId mode{};
    std::size_t trace_size_before = 0;
    std::size_t status_change_count_before = 0;
    bool is_notable = false;
  };
  /// Which member of a group acknowledges the writes, and whose writes were lost.
  struct PrimaryHistory {
    std::size_t primary = 0;
    std::optional<std::size_t> rival = {};  ///< a former primary that is still active
    double lost_writes = 0.0;
    double attributed_lost_writes = 0.0;  ///< the sum of `lost_writes_by_member`
    std::vector<double> lost_writes_by_member = {};
  };
  struct Checkpoint {
    std::size_t action_count = 0;
    State state;
    Tracer tracer;
    std::vector<ComponentStatus> statuses;
    std::vector<bool> service_up;
    std::vector<PrimaryHistory> primary_histories;
  };
  class LostWritesObserver;

  void perform_action(const Action& action);
  void perform_next_action();
  void rewind_to(std::size_t action_count);
  void discard_future();
  void add_manual_action(Action::Kind kind, FailureModeId mode);
  ComponentStatus compute_status(std::size_t component) const;
  /// Returns the first time up to `until_s` at which `condition` holds. Restores the position.
  std::optional<double> next_time_when(double until_s, const std::function<bool()>& condition);
  DowntimePhase current_recovery_phase(std::size_t group) const;
  void record_status_changes();
  void record_primaries_and_losses();
  std::optional<std::size_t> current_host(std::size_t component) const;
  void save_checkpoint();
  std::vector<std::size_t> serving_components(const SystemView& view, std::size_t group) const;
  void compute_traffic(SystemView& view) const;

  const Topology topology_;
  std::unique_ptr<System> system_;
  std::uint64_t seed_;
  std::uint32_t run_number_;
  double horizon_s_;
  std::vector<TraceLine> trace_;
  std::unique_ptr<Tracer> tracer_;
  std::unique_ptr<LostWritesObserver> loss_observer_;
  std::unique_ptr<Simulator> simulator_;
  std::vector<Action> actions_;
  std::vector<Checkpoint> checkpoints_;
  std::size_t performed_action_count_ = 0;
  double now_s_ = 0.0;
  std::vector<StatusChange> status_changes_;
  std::vector<ComponentStatus> component_statuses_;
  std::vector<bool> service_up_;
  std::vector<PrimaryHistory> primary_history_by_group_;
};

}  // namespace nines
