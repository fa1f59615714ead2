// Describes the events of a run in sentences, for `nines trace` and Break it.
#pragma once

#include <functional>
#include <map>

#include <string>
#include <utility>
#include <vector>

#include "engine/statistics/observer.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

/// One sentence of a trace.
struct TraceLine {
  enum class Tone : unsigned char { plain, good, warning, bad };

  double t_s = 0.0;
  std::string event_type;  ///< machine-readable type, such as "fails" or "service_down"
  std::string subject;     ///< name of the component, group or service
  std::string detail;      ///< for example the mode of a failure, or the group of a role
  Tone tone = Tone::plain;
  bool is_effect_of_previous_event = false;  ///< shown indented in the trace
  Message sentence;  ///< durations and counts are `Message::Figure`s; empty: not shown to users
  std::string whole_service = {};  ///< if `subject` is a request class, the name of its service
  bool is_routine = false;         ///< of a timer that `is_routine`
};

/// True for the timers that go on firing in a healthy system: those of its load and its backups.
bool is_routine(const Timer& timer);

/// Reports each event of a run to a listener. Copy the tracer together with the state of the run to
/// resume from a checkpoint.
class Tracer final : public EventObserver, public Observer {
 public:
  using Listener = std::function<void(const TraceLine&)>;
  Tracer(const System& system, Listener listener);

  void on_run_begin(const ObserverRunView& snapshot) override;
  void on_event(double t_s, EventSourceId event, const StateView& after) override;
  void on_signal_change(const ObserverRunView& snapshot, SignalId signal, bool up,
                        EventSourceId) override;
  void on_reward(const ObserverRunView&, MeasureId measure, double amount) override;

 private:
  struct MemberState {
    const CompiledGroup* group = nullptr;
    const CompiledGroup::Member* member = nullptr;
    bool is_active = false;
    bool is_usable = true;
    bool is_scaled_in = false;
    double usability_changed_at_s = 0.0;  ///< time of the last change of `is_usable`
    bool is_awaiting_fence = false;       ///< its failure is detected, but it is not yet fenced
  };
  struct GuestState {
    const CompiledComponent* guest = nullptr;
    const CompiledComponent* host = nullptr;       ///< null while it is not placed
    const CompiledComponent* last_host = nullptr;  ///< null if it was scaled in since
  };
  enum class FailureOrigin : unsigned char { spontaneous, induced };

  void trace_failure_or_repair(double t_s, std::size_t mode, const StateView& after,
                               FailureOrigin origin);
  void trace_member_role_change(double t_s, MemberState& m, const StateView& state);
  /// Describes the change that made `m.is_active` what it is now.
  Message describe_role_change(double t_s, MemberState& m, bool was_awaiting_fence,
                               const StateView& state);
  void trace_host_change(double t_s, GuestState& g, const StateView& state) const;
  void emit_line(const TraceLine& line) const { listener_(line); }

  bool has_power(ComponentId id, const StateView& state) const;

  const System* system_;
  Listener listener_;
  std::vector<MemberState> members_;
  std::vector<GuestState> guests_;
  /// By group: the member that failed in a role that is still vacant, and the time of the failure.
  std::map<const CompiledGroup*, std::pair<std::string, double>> failed_role_holder_by_group_;
  /// Amounts lost in the current event and not yet traced. The key is (true, group name) for lost
  /// writes, and (false, service name) for lost sessions.
  std::map<std::pair<bool, std::string>, double> untraced_lost_writes_and_sessions_;
  /// Whether each failure mode is failed now. Holds only the modes that a mechanism can make fail.
  std::map<std::size_t, bool> mode_failed_;
  std::vector<double> service_down_since_s_;
};

}  // namespace nines
