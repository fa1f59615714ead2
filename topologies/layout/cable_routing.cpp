#include "topologies/layout/cable_routing.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

constexpr double kCableBendCost = 32.0;  ///< in pixels of length
constexpr double kCostOfSharedPixel = 0.25;
constexpr double kCableClearance = 4.0;
/// A cable that runs along a box seems to end there.
constexpr double kCostOfPixelAlongBox = 5.0;
constexpr double kFirstBusMargin = 12.0;
constexpr double kBusSpacing = 6.0;

/// The point on a side of a box where a cable ends, and the point where it may first turn.
struct Port {
  Point end;
  Point stub;
  bool is_vertical() const { return end.x == stub.x; }
};

std::array<Port, 4> ports_of(const Box& box, double margin) {
  const double shift = 2 * (margin - kFirstBusMargin);
  const double x = box.centre().x + shift;
  const double y = box.centre().y + shift / 2;
  return {Port{{x, box.y}, {x, box.y - margin}},
          {{x, box.bottom()}, {x, box.bottom() + margin}},
          {{box.x, y}, {box.x - margin, y}},
          {{box.right(), y}, {box.right() + margin, y}}};
}

/// The crossings of the lines along some boxes and through their ports. A state of the search is a
/// crossing and the direction in which the route arrived.
class RoutingGrid {
 public:
  RoutingGrid(const std::vector<Box>& boxes, double margin) {
    std::set<double> xs, ys;
    for (const Box& box : boxes) {
      for (const Port& port : ports_of(box, margin)) xs.insert(port.stub.x), ys.insert(port.stub.y);
    }
    xs_.assign(xs.begin(), xs.end());
    ys_.assign(ys.begin(), ys.end());
  }

  std::size_t state_count() const { return 2 * xs_.size() * ys_.size(); }
  std::size_t state_at(const Port& port) const {
    const auto index = [](const std::vector<double>& lines, double at) {
      return static_cast<std::size_t>(std::ranges::lower_bound(lines, at) - lines.begin());
    };
    return state(index(xs_, port.stub.x), index(ys_, port.stub.y), port.is_vertical());
  }
  Point point(std::size_t at) const { return {xs_[at / 2 % xs_.size()], ys_[at / 2 / xs_.size()]}; }
  /// Returns the states one step ahead and behind, and the same crossing after a turn.
  std::vector<std::size_t> successors(std::size_t at) const {
    const bool is_vertical = at % 2 == 1;
    const std::size_t line = is_vertical ? at / 2 / xs_.size() : at / 2 % xs_.size();
    const std::size_t step = is_vertical ? 2 * xs_.size() : 2;
    std::vector<std::size_t> next{at ^ 1U};
    if (line > 0) next.push_back(at - step);
    if (line + 1 < (is_vertical ? ys_ : xs_).size()) next.push_back(at + step);
    return next;
  }

 private:
  std::size_t state(std::size_t x, std::size_t y, bool is_vertical) const {
    return 2 * (y * xs_.size() + x) + (is_vertical ? 1 : 0);
  }

  std::vector<double> xs_, ys_;
};

bool crosses_any(const std::vector<Box>& boxes, Point a, Point b, double clearance) {
  return std::ranges::any_of(
      boxes, [&](const Box& box) { return segment_crosses_box(grown_by(box, clearance), a, b); });
}

Polyline without_collinear_points(const Polyline& route) {
  Polyline corners;
  for (const Point& point : route) {
    const std::size_t count = corners.size();
    if (count >= 2 && ((corners[count - 2].x == point.x && corners.back().x == point.x) ||
                       (corners[count - 2].y == point.y && corners.back().y == point.y)))
      corners.pop_back();
    corners.push_back(point);
  }
  return corners;
}

}  // namespace

std::vector<Box> solid_boxes(const TableLayout& layout) {
  std::vector<Box> solids;
  for (const TableLayout::ComponentCard& card : layout.cards) solids.push_back(card.box);
  for (const StreamArrow& stream : layout.streams) solids.push_back(stream.label);
  for (const TableLayout::Row& row : layout.rows) {
    if (row.is_box) solids.push_back(row.box);
    if (row.group && !row.is_box)
      solids.push_back({0.0, row.box.centre().y - 20, layout.row_title_width - 24, 40.0});
  }
  for (const TableLayout::Column& column : layout.columns) {
    solids.push_back(
        {column.box.x + 12, column.box.y + 10, estimate_text_width(column.name, 8.4), 20.0});
  }
  return solids;
}

CableRouter::CableRouter(const TableLayout& layout) : solids_(solid_boxes(layout)) {
  for (const TableLayout::Row& row : layout.rows) {
    if (row.group && !row.is_box) frames_.push_back(row.box);
  }
  for (const TableLayout::NestedGroupFrame& nested : layout.nested_groups)
    frames_.push_back(nested.box);
}

std::vector<Box> CableRouter::obstacles_between(const Box& from, const Box& to) const {
  std::vector<Box> obstacles = solids_;
  append(obstacles, frames_);
  std::erase_if(obstacles, [&](const Box& box) { return box.overlaps(from) || box.overlaps(to); });
  return obstacles;
}

bool CableRouter::is_obstructed(const Polyline& route, const Box& from, const Box& to) const {
  const std::vector<Box> obstacles = obstacles_between(from, to);
  return std::ranges::adjacent_find(route, [&](Point a, Point b) {
           return crosses_any(obstacles, a, b, 1.0);
         }) != route.end();
}

Polyline CableRouter::route(const Box& from, const Box& to) {
  const double next_margin = kFirstBusMargin + kBusSpacing * static_cast<double>(buses_.size() % 3);
  Bus& bus = buses_.try_emplace({from.x, from.y}, Bus{next_margin}).first->second;
  std::vector<Box> obstacles = obstacles_between(from, to);
  const auto is_free = [obstacles](const Port& port) {
    return !crosses_any(obstacles, port.end, port.stub, 0.0);
  };
  append(obstacles, std::array{from, to});
  std::vector<Box> all_boxes = solids_;
  append(all_boxes, frames_);
  append(all_boxes, std::array{from, to});
  const RoutingGrid grid(all_boxes, bus.margin);
  std::vector<double> costs(grid.state_count(), HUGE_VAL);
  std::vector<std::size_t> previous(grid.state_count());
  std::set<std::pair<double, std::size_t>> open;
  std::map<std::size_t, Point> starts, ends;
  for (const Port& port : ports_of(from, bus.margin)) {
    if (!is_free(port)) continue;
    const std::size_t at = grid.state_at(port);
    starts[at] = port.end;
    open.emplace(costs[at] = 0.0, at);
  }
  for (const Port& port : ports_of(to, bus.margin)) {
    if (is_free(port)) ends[grid.state_at(port)] = port.end;
  }
  while (!open.empty() && !ends.contains(open.begin()->second)) {
    const std::size_t at = open.extract(open.begin()).value().second;
    const Point a = grid.point(at);
    for (const std::size_t next : grid.successors(at)) {
      const Point b = grid.point(next);
      const double length = std::abs(b.x - a.x) + std::abs(b.y - a.y);
      const double share = bus.segments.contains({a.x, a.y, b.x, b.y}) ? kCostOfSharedPixel : 1.0;
      const double step = share * (a == b ? kCableBendCost : length);
      if (costs[at] + step >= costs[next]) continue;
      const bool is_close = crosses_any(obstacles, a, b, kFirstBusMargin - 1);
      const double cost = costs[at] + (is_close ? kCostOfPixelAlongBox : 1.0) * step;
      if (cost >= costs[next] || (is_close && crosses_any(obstacles, a, b, kCableClearance)))
        continue;
      open.erase({costs[next], next});
      open.emplace(costs[next] = cost, next);
      previous[next] = at;
    }
  }
  if (open.empty()) return {};
  std::size_t at = open.begin()->second;
  Polyline route{ends.at(at), grid.point(at)};
  for (; !starts.contains(at); at = previous[at]) {
    const Point a = grid.point(previous[at]);
    bus.segments.emplace(a.x, a.y, route.back().x, route.back().y);
    if (a != route.back()) route.push_back(a);
  }
  route.push_back(starts.at(at));
  std::ranges::reverse(route);
  return without_collinear_points(route);
}

}  // namespace nines
