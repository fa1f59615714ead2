#include "topologies/layout/relation_routing.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>

#include "engine/base/lists.hpp"
#include "topologies/layout/cable_routing.hpp"
#include "topologies/layout/rows.hpp"

namespace nines {
namespace {

constexpr double kPortSpacing = 24.0;
constexpr double kPortStubLength = 12.0;  ///< an arrow meets a box at a right angle
constexpr double kCostOfBend = 20.0;      ///< in pixels of length
constexpr std::size_t kMaxAvoidedBoxes = 12;
constexpr std::size_t kMaxArrowsWithDetours = 200;

double distance_between(Point a, Point b) { return std::hypot(a.x - b.x, a.y - b.y); }

/// Returns the shortest path from `from` to `to` over the corners of `boxes` (Dijkstra on their
/// visibility graph), or the straight line if there is none.
Polyline shortest_detour(Point from, Point to, const std::vector<Box>& boxes, double margin) {
  Polyline points{from, to};
  for (const Box& box : boxes) {
    const Box b = grown_by(box, margin);
    append(points,
           Polyline{{b.x, b.y}, {b.right(), b.y}, {b.x, b.bottom()}, {b.right(), b.bottom()}});
  }
  std::vector<double> costs(points.size(), HUGE_VAL);
  std::vector<std::size_t> previous(points.size(), 0);
  costs[0] = 0.0;
  for (std::set<std::pair<double, std::size_t>> open{{0.0, 0}}; !open.empty();) {
    const std::size_t at = open.extract(open.begin()).value().second;
    if (at == 1) break;
    for (std::size_t next = 1; next < points.size(); ++next) {
      const double cost = costs[at] + distance_between(points[at], points[next]) + kCostOfBend;
      const auto blocks = [&](const Box& box) {
        return segment_crosses_box(grown_by(box, 3), points[at], points[next]);
      };
      if (cost >= costs[next] || std::ranges::any_of(boxes, blocks)) continue;
      open.erase({costs[next], next});
      open.emplace(costs[next] = cost, next);
      previous[next] = at;
    }
  }
  Polyline route{to};
  for (std::size_t at = 1; at != 0;) route.insert(route.begin(), points[at = previous[at]]);
  return route;
}

/// Replaces a relation that every member of a group has by one of the group.
std::set<DrawnRelation> summarised_dependencies(const TableLayout& layout,
                                                const Topology& topology) {
  const std::vector<DrawnRelation> listed = list_dependencies(topology);
  std::set<DrawnRelation> all(listed.begin(), listed.end());
  for (const TableLayout::Row& row : layout.rows) {
    if (!row.group || row.components.empty()) continue;
    for (const DrawnRelation& relation : listed) {
      const std::size_t min_members = row.is_box                                   ? 1
                                      : relation.kind == DrawnRelation::Kind::data ? 2
                                                                                   : 3;
      if (row.components.size() < min_members) continue;
      const auto of_member = [&](std::size_t c) {
        return DrawnRelation{relation.kind, {false, c}, relation.to};
      };
      if (relation != of_member(row.components.front()) ||
          !std::ranges::all_of(row.components,
                               [&](std::size_t c) { return all.contains(of_member(c)); }))
        continue;
      for (const std::size_t c : row.components) all.erase(of_member(c));
      all.insert({relation.kind, {true, *row.group}, relation.to});
    }
  }
  return all;
}

class RelationRouter {
 public:
  RelationRouter(TableLayout& layout, const Topology& topology)
      : layout_(layout), topology_(topology), solids_(solid_boxes(layout)) {
    for (const TableLayout::Edge& edge : layout.edges) {
      if (edge.is_routed_around)
        append(taken_ports_, Polyline{edge.route.front(), edge.route.back()});
    }
    for (const Polyline& arrow : layout.request_arrows)
      append(taken_ports_, Polyline{arrow.front(), arrow.back()});
  }

  void add(const DrawnRelation& relation) {
    const std::optional<Box> from = drawn_box(layout_, topology_, relation.from);
    const std::optional<Box> to = drawn_box(layout_, topology_, relation.to);
    // The members of a stack share their arrows.
    if (!from || !to || from == to ||
        !drawn_.emplace(relation.kind, from->x, from->y, to->x, to->y).second)
      return;
    // The calls of a box fan out from one point, so that they do not cross each other.
    const Point foot{from->centre().x, from->bottom()};
    const Polyline start = relation.kind == DrawnRelation::Kind::calls && to->y > foot.y
                               ? Polyline{foot, {foot.x, foot.y + kPortStubLength}}
                               : port(*from, *to);
    taken_ports_.push_back(start[0]);
    const Polyline end = port(*to, to->overlaps(*from) || !is_beside(*to, *from)
                                       ? Box{start[0].x, start[0].y, 0.0, 0.0}
                                       : *from);
    // The arrows of one source may merge, but not those of two.
    const std::size_t lane = lanes_.try_emplace(relation.from, lanes_.size()).first->second;
    Polyline route = detour(start[1], end[1], 6.0 + 4.0 * static_cast<double>(lane % 3));
    route.insert(route.begin(), start[0]);
    route.push_back(end[0]);
    route.erase(std::unique(route.begin(), route.end()), route.end());
    layout_.relation_arrows.push_back({relation, route, place_label(relation.kind, route)});
  }

 private:
  static bool is_beside(const Box& a, const Box& b) {
    return a.y < b.bottom() && b.y < a.bottom() && !a.overlaps(b);
  }

  /// Returns a free point on the side of `box` that faces `other`, and the end of its stub.
  Polyline port(const Box& box, const Box& other) {
    const Point aim = other.centre();
    if (is_beside(box, other)) {
      const double sign = aim.x > box.centre().x ? 1.0 : -1.0;
      const Point at{box.centre().x + sign * box.width / 2,
                     std::clamp(aim.y + 14, box.y, box.bottom() - 8)};
      return {at, {at.x + sign * kPortStubLength, at.y}};
    }
    const double sign = aim.y > box.centre().y ? 1.0 : -1.0;
    const double y = box.centre().y + sign * box.height / 2;
    const double reach = std::max(0.0, box.width / 2 - kPortSpacing / 2);
    // Ports fan out in the order of their targets, so that the arrows of one box do not cross.
    const double offset = aim.x - box.centre().x;
    const bool is_straight =
        std::abs(offset) <= reach && (other.width == 0 || box.width > 2 * other.width);
    const bool is_under_other = other.x <= box.x && box.right() <= other.right();
    const double wanted = is_straight      ? offset
                          : is_under_other ? 0.0
                                           : reach * offset / (std::abs(offset) + box.width);
    Point at{box.centre().x + wanted, y};
    for (const double shift : {0.0, 1.0, -1.0, 2.0, -2.0, 3.0, -3.0}) {
      const Point tried{at.x + std::copysign(kPortSpacing, offset) * shift, y};
      const auto is_near = [&](Point taken) {
        return distance_between(taken, tried) < kPortSpacing / 2;
      };
      if (std::abs(tried.x - box.centre().x) > reach || std::ranges::any_of(taken_ports_, is_near))
        continue;
      at = tried;
      break;
    }
    taken_ports_.push_back(at);
    return {at, {at.x, y + sign * kPortStubLength}};
  }

  /// Considers only the boxes that a shorter route has hit, which are few.
  Polyline detour(Point from, Point to, double margin) const {
    std::vector<Box> avoided;
    Polyline route{from, to};
    while (layout_.relation_arrows.size() < kMaxArrowsWithDetours) {
      const std::size_t known = avoided.size();
      for (const Box& box : solids_) {
        const Box solid = grown_by(box, 3);
        if (solid.overlaps(box_around(from, 1, 1)) || solid.overlaps(box_around(to, 1, 1)))
          continue;
        for (std::size_t i = 1; i < route.size(); ++i) {
          if (segment_crosses_box(solid, route[i - 1], route[i])) add_unique(avoided, box);
        }
      }
      if (avoided.size() == known || avoided.size() > kMaxAvoidedBoxes) break;
      route = shortest_detour(from, to, avoided, margin);
    }
    return route;
  }

  /// Returns the free place nearest the middle of the route: on the line, or else beside it.
  Box place_label(DrawnRelation::Kind kind, const Polyline& route) {
    if (kind == DrawnRelation::Kind::calls) return {};
    const double width = 8 + estimate_text_width(relation_label(kind), 6.4);
    for (const double aside : {0.0, width / 2 + 6, -width / 2 - 6}) {
      for (const double share : {0.5, 0.3, 0.7, 0.1, 0.9}) {
        for (std::size_t i = 2; i < std::max<std::size_t>(3, route.size() - 1) && i < route.size();
             ++i) {
          const Box label = box_around({std::lerp(route[i - 1].x, route[i].x, share) + aside,
                                        std::lerp(route[i - 1].y, route[i].y, share)},
                                       width, kRoleBadgeHeight);
          const auto is_hit = [&](const Box& box) { return box.overlaps(label); };
          if (std::ranges::any_of(solids_, is_hit) || std::ranges::any_of(labels_, is_hit) ||
              (aside == 0 && is_hit(box_around(route.back(), 20, 20))))
            continue;
          return labels_.emplace_back(label);
        }
      }
    }
    return {};
  }

  TableLayout& layout_;
  const Topology& topology_;
  std::vector<Box> solids_;  ///< cards and texts
  std::vector<Box> labels_;
  Polyline taken_ports_;
  std::map<ComponentOrGroupRef, std::size_t> lanes_;
  std::set<std::tuple<DrawnRelation::Kind, double, double, double, double>> drawn_;
};

}  // namespace

std::optional<Box> drawn_box(const TableLayout& layout, const Topology& topology,
                             ComponentOrGroupRef ref) {
  if (ref.is_group) {
    const auto nested =
        std::ranges::find(layout.nested_groups, ref.index, &TableLayout::NestedGroupFrame::group);
    if (nested != layout.nested_groups.end()) return nested->box;
    const auto row = std::ranges::find(
        layout.rows, std::optional(outermost_group(topology, ref.index)), &TableLayout::Row::group);
    return row == layout.rows.end() ? std::nullopt : std::optional(row->box);
  }
  for (std::size_t c = 0; layout.is_embedded[ref.index] && c < layout.chips.size(); ++c) {
    if (contains(layout.chips[c].guests, ref.index)) return layout.chips[c].box;
  }
  if (const auto card = layout.card_by_component[ref.index]) return layout.cards[*card].box;
  for (const TableLayout::Column& column : layout.columns) {
    if (contains(column.domains, ref.index)) return column.box;
  }
  return std::nullopt;
}

const char* relation_label(DrawnRelation::Kind kind) {
  constexpr std::array kLabels{"",           "needs",       "needs one of",   "covers for",
                               "fails with", "fenced by",   "failover needs", "check needs",
                               "witness",    "sessions in", "backed up by",   "data on"};
  return kLabels.at(static_cast<std::size_t>(kind));
}

void route_relations(TableLayout& layout, const Topology& topology) {
  RelationRouter router(layout, topology);
  std::set<std::size_t> boxes;
  for (const TableLayout::Row& row : layout.rows) {
    if (row.is_box) boxes.insert(*row.group);
  }
  const auto is_box = [&](ComponentOrGroupRef ref) {
    return ref.is_group && !boxes.empty() && boxes.contains(outermost_group(topology, ref.index));
  };
  for (const RequestHop& hop : list_request_hops(topology, kMaxDrawnHopsBetweenSteps)) {
    const DrawnRelation call{DrawnRelation::Kind::calls, hop.from, {true, hop.to_group}};
    if ((is_box(call.from) || is_box(call.to)) &&
        !layout.hops_along_cables.contains({call.from, hop.to_group}))
      router.add(call);
  }
  for (const DrawnRelation& relation : summarised_dependencies(layout, topology))
    router.add(relation);
}

}  // namespace nines
