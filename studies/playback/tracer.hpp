// Describes the events of a run in sentences, for `nines trace` and the playback.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/statistics/observer.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

/// One sentence of a trace. The arguments are kept apart, so that the sentence can be translated.
struct TraceLine {
  enum class Tone : unsigned char { plain, good, warning, bad };
  struct Argument {
    std::string text;  ///< a name; used if neither optional is set
    std::optional<double> duration_s;
    std::optional<double> count;
  };
  double t_s = 0.0;
  std::string event;    ///< machine-readable type, such as "fails" or "service_down"
  std::string subject;  ///< name of the component, group or service
  std::string detail;   ///< for example the mode of a failure, or the group of a role
  Tone tone = Tone::plain;
  bool is_consequence = false;  ///< an effect of the preceding event; shown indented
  std::string format_string;    ///< English, with a {} per argument; empty: not shown to users
  std::vector<Argument> arguments;
};

/// Reports each event of a run to a listener. Copy the tracer together with the state of the run to
/// resume from a checkpoint.
class Tracer final : public EventObserver, public Observer {
 public:
  using Listener = std::function<void(const TraceLine&)>;
  Tracer(const System& system, Listener listener);

  void on_run_begin(const Snapshot& snapshot) override;
  void on_event(double t_s, SlotId slot, const StateView& after) override;
  void on_signal_change(const Snapshot& snapshot, SignalId signal, bool up, SlotId) override;
  void on_reward(const Snapshot&, MeasureId measure, double amount) override;

 private:
  struct MemberState {
    const CompiledGroup* group = nullptr;
    const CompiledGroup::Member* member = nullptr;
    bool is_active = false;
    bool is_usable = true;
    bool is_scaled_in = false;
    double usable_changed_s = 0.0;  ///< time of the last change of `is_usable`
  };
  enum class Trigger : unsigned char { spontaneous, induced };

  void trace_mode(double t_s, std::size_t mode, const StateView& after, Trigger trigger);
  void trace_member(double t_s, MemberState& m, const StateView& state);
  void emit_line(const TraceLine& line) const { listener_(line); }

  bool has_power(ComponentId id, const StateView& state) const;

  const System* system_;
  Listener listener_;
  std::vector<MemberState> members_;
  /// By group: the member that failed in a role that is still vacant, and the time of the failure.
  std::map<const CompiledGroup*, std::pair<std::string, double>> vacant_roles_;
  /// Amounts lost in the current event. Key: true for writes or false for sessions, and the owner.
  std::map<std::pair<bool, std::string>, double> pending_losses_;
  std::map<std::size_t, bool> mode_failed_;  ///< only for modes that reactions can fail
  std::vector<double> down_since_s_;
};

}  // namespace nines
