// One instant of a playback on the drawing: states, roles, lags, traffic, and what groups are
// doing.
#pragma once

#include "gui/diagram/diagram.hpp"
#include "studies/playback/playback.hpp"

namespace nines::gui {

class PlaybackMarks {
 public:
  void show(Diagram& diagram, Playback& playback, const Playback::View& now);
  /// The future is another.
  void forget_phases() { phases_.clear(); }

 private:
  /// What a group is doing about a failure, and until when, if that is soon.
  struct Phase {
    std::string what;
    std::optional<double> ends_s;
  };
  Mark mark_of_phase(Playback& playback, const Playback::View& now, std::size_t group);

  std::vector<Phase> phases_;  ///< by group
};

}  // namespace nines::gui
