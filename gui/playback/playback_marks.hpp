// Shows a played-back run's state on the diagram: statuses, roles, lag, traffic and failovers.
// A group shows its recovery step and the time left, a stream the writes that its replica is
// missing, and a former primary the writes that it lost.
#pragma once

#include "gui/diagram/diagram.hpp"
#include "studies/teaching/playback/playback.hpp"

namespace nines::gui {

class PlaybackStatusMarker {
 public:
  void mark_diagram(Diagram& diagram, Playback& playback, const Playback::SystemView& view);
  /// Call this when predicted phase end times become invalid, such as after an injected failure.
  void clear_recovery_phase_cache() { recovery_phase_by_group_.clear(); }

 private:
  /// A group's current recovery phase, and its end time if within a day.
  struct CachedRecoveryPhase {
    DowntimePhase phase = DowntimePhase::none;
    std::optional<double> end_s;
  };
  StatusMark recovery_phase_mark(Playback& playback, const Playback::SystemView& view,
                                 std::size_t group);

  std::vector<CachedRecoveryPhase> recovery_phase_by_group_;
};

}  // namespace nines::gui
