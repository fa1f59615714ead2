#include "gui/break_it/lanes.hpp"

#include <algorithm>
#include <cmath>
#include <deque>

#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

constexpr double kNegligibleShare = 1e-9;
constexpr double kFailurePointOffset = 13.0;  ///< above the card
constexpr std::size_t kMaxStraightLanes = 24;

QRectF scene_box_of(const ComponentItem& item) { return item.box().translated(item.pos()); }

QPointF border_towards(const ComponentItem& item, QPointF other) {
  const Point point =
      border_point(box_around({item.x(), item.y()}, item.box().width(), item.box().height()),
                   {other.x(), other.y()});
  return {point.x, point.y};
}

QPolygonF first_half_of(const QPolygonF& route) {
  qsizetype longest = 1;  // a cut is drawn in the middle of the longest segment
  const auto length = [&](qsizetype i) { return QLineF(route[i - 1], route[i]).length(); };
  for (qsizetype i = 2; i < route.size(); ++i) longest = length(i) > length(longest) ? i : longest;
  return QPolygonF(route.first(longest)) << (route[longest - 1] + route[longest]) / 2;
}

class LaneBuilder {
 public:
  LaneBuilder(const Diagram& diagram, const Playback::SystemView& view, const Traffic& traffic)
      : diagram_(diagram), view_(view), traffic_(traffic), cables_(components_.size()) {
    for (std::size_t c = 0; c < components_.size(); ++c) {
      const std::vector<std::size_t>& ends = components_[c].link_end_components;
      if (ends.size() != 2) continue;
      cables_[ends[0]].push_back({c, ends[1]});
      cables_[ends[1]].push_back({c, ends[0]});
    }
    for (const Traffic::Part& part : traffic.parts) failed_.push_back(part.failed);
  }

  TrafficLanes build() {
    for (const Traffic::Hop& hop : traffic_.hops) add_hop(hop);
    for (const auto& [rows, junction] : junctions_) add_junction(junction);
    for (const auto& [way, share] : share_by_way_) add_cable_lane(way.first, way.second, share);
    std::map<const ComponentItem*, double> failed_by_card;
    for (std::size_t c = 0; c < components_.size(); ++c) {
      if (failed_[c] > kNegligibleShare && card_of(c) != nullptr)
        failed_by_card[card_of(c)] += failed_[c];
    }
    for (const auto& [card, share] : failed_by_card) {
      out_.failures.push_back(
          {{card->x(), scene_box_of(*card).top() - kFailurePointOffset}, share});
    }
    std::ranges::sort(out_.failures, {},
                      [](const auto& f) { return std::pair(f.position.y(), f.position.x()); });
    return std::move(out_);
  }

 private:
  struct Cable {
    std::size_t link = 0;
    std::size_t other_end = 0;
  };
  /// By component: the cable back towards the source, if there is a path.
  using PathTree = std::vector<std::optional<Cable>>;
  /// Direct lanes that join: all that start in one row and end in another.
  struct Junction {
    std::map<const ComponentItem*, double> from;
    std::map<const ComponentItem*, double> to;
  };

  bool works(std::size_t c) const { return view_.components[c] <= ComponentStatus::degraded; }

  const ComponentItem* card_of(std::size_t c) const {
    const ComponentItem* const item = diagram_.item_of_component(c);
    if (const auto host = view_.hosts[c]; host && item != nullptr && item->is_chip())
      return card_of(*host);
    return item == nullptr ? nullptr : item->visible_item_of_stack();
  }

  /// Returns a route down to `y`, which goes around any cards in between.
  QPolygonF route_down(const ComponentItem& card, double y) const {
    constexpr double kClearance = 16.0;
    const QPointF start(card.x(), scene_box_of(card).bottom());
    bool is_blocked = false;
    double right = start.x();
    for (const auto& [name, other] : diagram_.component_items()) {
      const QRectF box = scene_box_of(*other);
      if (!other->isVisible() || box.top() < start.y() || box.top() > y) continue;
      is_blocked = is_blocked || (box.left() <= start.x() && start.x() <= box.right());
      right = std::max(right, box.right() + 2 * kClearance);
    }
    if (!is_blocked) return {start, {start.x(), y}};
    const double top = start.y() + kClearance;
    return {start, {start.x(), top}, {right, top}, {right, y}};
  }

  const EdgeItem* drawn_edge_of(std::size_t link) {
    const auto [cached, is_new] = edge_by_link_.try_emplace(link, nullptr);
    if (!is_new) return cached->second;
    const auto found = diagram_.edges().find(to_qstring(components_[link].name));
    if (found != diagram_.edges().end() && !found->second->is_hidden_as_duplicate() &&
        found->second->route().size() > 1)
      cached->second = found->second;
    return cached->second;
  }

  PathTree shortest_paths_from(std::size_t source, bool avoids_failures) const {
    PathTree tree(components_.size());
    for (std::deque<std::size_t> queue{source}; !queue.empty(); queue.pop_front()) {
      const std::size_t at = queue.front();
      if (at != source && (!components_[at].forwards_traffic || (avoids_failures && !works(at))))
        continue;
      for (const auto& [link, next] : cables_[at]) {
        if (next == source || tree[next] || (avoids_failures && !works(link))) continue;
        tree[next] = Cable{link, at};
        queue.push_back(next);
      }
    }
    return tree;
  }

  void add_hop(const Traffic::Hop& hop) {
    double total = 0.0;
    for (const auto& [target, share] : hop.to) total += share;
    std::map<std::size_t, double> direct;
    double direct_share = 0.0;
    for (const auto& [source, share] : hop.from) {
      if (std::ranges::none_of(cables_[source], [&](Cable c) { return drawn_edge_of(c.link); })) {
        direct[source] = share;
        direct_share += share / total;
        continue;
      }
      const PathTree working = shortest_paths_from(source, true);
      const PathTree intact = shortest_paths_from(source, false);
      for (const auto& [target, target_share] : hop.to) {
        // A target that other sources reach gets its requests from them.
        if (working[target] || traffic_.parts[target].failed > 0) {
          follow_cables(working[target] ? working : intact, source, target,
                        share * target_share / total);
        }
      }
    }
    if (direct.empty()) return;
    Junction& junction = junction_between(direct.begin()->first, hop.to.begin()->first);
    for (const auto& [source, share] : direct) junction.from[card_of(source)] += share;
    for (const auto& [target, share] : hop.to) junction.to[card_of(target)] += share * direct_share;
  }

  Junction& junction_between(std::size_t source, std::size_t target) {
    const auto row_of = [&](std::size_t c) {
      const TableLayout& layout = diagram_.table_layout();
      return layout.card_by_component[c] ? layout.cards[*layout.card_by_component[c]].row : 0;
    };
    return junctions_[{row_of(source), row_of(target)}];
  }

  /// Requests stop at the first cable or device on their path that has failed.
  void follow_cables(const PathTree& tree, std::size_t source, std::size_t target, double share) {
    std::vector<Cable> path;  // backwards
    for (std::size_t at = target; tree[at]; at = tree[at]->other_end)
      path.push_back({tree[at]->link, at});
    std::size_t at = source;
    for (; !path.empty() && drawn_edge_of(path.back().link) != nullptr; path.pop_back()) {
      const auto [link, next] = path.back();
      share_by_way_[{link, at}] += share;
      at = next;
      if (works(link) && (works(next) || next == target)) continue;
      failed_[target] -= share;
      if (works(link)) failed_[next] += share;
      return;
    }
    if (at == target) return;
    Junction& junction = junction_between(at, target);
    junction.from[card_of(at)] += share;
    junction.to[card_of(target)] += share;
  }

  /// Of the two directions of a cable, only the busier one is shown.
  void add_cable_lane(std::size_t link, std::size_t from, double share) {
    const std::vector<std::size_t>& ends = components_[link].link_end_components;
    const std::size_t to = ends[0] == from ? ends[1] : ends[0];
    const auto back = share_by_way_.find({link, to});
    if (card_of(from) == nullptr || card_of(to) == nullptr) return;
    const bool goes_down = std::pair(card_of(from)->y(), from) < std::pair(card_of(to)->y(), to);
    if (back != share_by_way_.end() && works(link) &&
        back->second > share + (goes_down ? kNegligibleShare : -kNegligibleShare))
      return;
    QPolygonF route = drawn_edge_of(link)->route();
    const auto distance = [&](QPointF end) { return QLineF(end, card_of(from)->pos()).length(); };
    if (distance(route.front()) > distance(route.back())) std::ranges::reverse(route);
    if (!works(link)) {
      route = first_half_of(route);
      out_.failures.push_back({route.back(), share});
    }
    out_.lanes.push_back({route, share, to_qstring(components_[link].name)});
  }

  void add_junction(Junction junction) {
    junction.from.erase(nullptr);
    junction.to.erase(nullptr);
    if (junction.from.empty() || junction.to.empty()) return;
    double lowest_source = -HUGE_VAL;
    double highest_target = HUGE_VAL;
    for (const auto& [card, share] : junction.from)
      lowest_source = std::max(lowest_source, scene_box_of(*card).bottom());
    for (const auto& [card, share] : junction.to)
      highest_target = std::min(highest_target, scene_box_of(*card).top());
    if (highest_target - lowest_source < 16) return add_straight_lanes(junction);
    const double y = std::max((lowest_source + highest_target) / 2 - 4, highest_target - 32);
    std::map<double, double> inflow_by_x;
    for (const auto& [card, share] : junction.from) {
      out_.lanes.push_back({route_down(*card, y), share});
      inflow_by_x[out_.lanes.back().route.back().x()] += share;
    }
    for (const auto& [card, share] : junction.to) {
      out_.lanes.push_back({{{card->x(), y}, {card->x(), scene_box_of(*card).top()}}, share});
      inflow_by_x[card->x()] -= share;
    }
    double rightwards = 0.0;
    for (auto it = inflow_by_x.begin(); std::next(it) != inflow_by_x.end(); ++it) {
      rightwards += it->second;
      QPolygonF route{{it->first, y}, {std::next(it)->first, y}};
      if (rightwards < 0) std::ranges::reverse(route);
      out_.lanes.push_back({route, std::abs(rightwards)});
    }
  }

  void add_straight_lanes(const Junction& junction) {
    double total = 0.0;
    for (const auto& [card, share] : junction.to) total += share;
    const bool is_crowded = junction.from.size() * junction.to.size() > kMaxStraightLanes;
    for (const auto& [from, from_share] : junction.from) {
      for (const auto& [to, to_share] : junction.to) {
        if (from == to || (is_crowded && from != junction.from.begin()->first &&
                           to != junction.to.begin()->first))
          continue;
        out_.lanes.push_back({{border_towards(*from, to->pos()), border_towards(*to, from->pos())},
                              from_share * to_share / total});
      }
    }
  }

  const Diagram& diagram_;
  const std::vector<TopologyComponent>& components_ = diagram_.topology().components;
  const Playback::SystemView& view_;
  const Traffic& traffic_;
  std::vector<std::vector<Cable>> cables_;  ///< by component
  std::vector<double> failed_;              ///< by component, where the drawing shows them failing
  std::map<std::size_t, const EdgeItem*> edge_by_link_;
  std::map<std::pair<std::size_t, std::size_t>, double> share_by_way_;  ///< by link and start
  std::map<std::pair<std::size_t, std::size_t>, Junction> junctions_;
  TrafficLanes out_;
};

}  // namespace

TrafficLanes lay_out_lanes(const Diagram& diagram, const Playback::SystemView& view,
                           const Traffic& traffic) {
  return LaneBuilder(diagram, view, traffic).build();
}

}  // namespace nines::gui
