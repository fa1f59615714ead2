// Lays out the lines along which the requests of a `Traffic` move over a diagram.
//
// The simulation knows which parts reach each other, but not by which way. So a lane follows a
// shortest path of working cables as far as they are drawn, and goes on directly from there.
#pragma once

#include "gui/diagram/diagram.hpp"
#include "studies/teaching/playback/playback.hpp"

namespace nines::gui {

/// Rates are shares of the service's requests, as in `Traffic`.
struct TrafficLanes {
  struct Lane {
    QPolygonF route;
    double share = 0.0;
    QString cable = {};  ///< empty if the lane follows none
  };
  struct FailurePoint {
    QPointF position;
    double share = 0.0;
  };
  std::vector<Lane> lanes;
  std::vector<FailurePoint> failures;  ///< in reading order
};

TrafficLanes lay_out_lanes(const Diagram& diagram, const Playback::SystemView& view,
                           const Traffic& traffic);

}  // namespace nines::gui
