// Routes cables and request arrows at right angles around everything that is drawn.
#pragma once

#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "topologies/layout/table_layout.hpp"

namespace nines {

/// Returns the cards, boxes and texts of `layout`, which no line should cross.
std::vector<Box> solid_boxes(const TableLayout& layout);

/// Finds shortest routes on the grid of lines along the obstacles (Wybrow, Marriott and Stuckey,
/// "Orthogonal Connector Routing", Graph Drawing 2009). Routes from one box merge into a bus.
class CableRouter {
 public:
  explicit CableRouter(const TableLayout& layout);

  /// True if `route` crosses a solid box, or the frame of a group that holds neither end.
  bool is_obstructed(const Polyline& route, const Box& from, const Box& to) const;
  /// Returns an empty route if there is no way.
  Polyline route(const Box& from, const Box& to);

 private:
  /// The routes from one box. Each bus keeps its own distance from the obstacles.
  struct Bus {
    double margin = 0.0;
    std::set<std::tuple<double, double, double, double>> segments = {};
  };
  std::vector<Box> obstacles_between(const Box& from, const Box& to) const;

  std::vector<Box> solids_;
  std::vector<Box> frames_;
  std::map<std::pair<double, double>, Bus> buses_;  ///< by the corner of the box
};

}  // namespace nines
