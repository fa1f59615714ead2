// Marks the diagram with a playback's current statuses, roles, replication lag, traffic and phases.
#pragma once

#include "gui/diagram/diagram.hpp"
#include "studies/playback/playback.hpp"

namespace nines::gui {

class PlaybackMarks {
 public:
  void apply(Diagram& diagram, Playback& playback, const Playback::SystemView& view);
  /// Call this when the run's future changes, for example after an injected failure.
  void clear_phase_cache() { phase_cache_.clear(); }

 private:
  /// A group's current phase (such as failover), and its end time if that is within a day.
  struct CachedPhase {
    std::string name;
    std::optional<double> end_s;
  };
  Mark phase_mark(Playback& playback, const Playback::SystemView& view, std::size_t group);

  std::vector<CachedPhase> phase_cache_;  ///< indexed by group
};

}  // namespace nines::gui
