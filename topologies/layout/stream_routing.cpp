#include "topologies/layout/stream_routing.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <tuple>

#include "engine/base/lists.hpp"
#include "topologies/layout/table_layout.hpp"

namespace nines {
namespace {

constexpr double kStreamLabelHeight = 2 * kStreamLabelLineHeight;
constexpr double kArrowheadRoom = 12.0;  // between a card and the label below it
constexpr double kFirstLaneDepth = kArrowheadRoom + kStreamLabelHeight + 6.0;
constexpr double kStreamLaneSpacing = 10.0;

Box label_above(Point on_line) {
  return {on_line.x - kStreamLabelWidth / 2, on_line.y - kStreamLabelHeight - 4, kStreamLabelWidth,
          kStreamLabelHeight};
}

class StreamRouter {
 public:
  StreamRouter(const TableLayout& layout, const Topology& topology)
      : layout_(layout), topology_(topology) {}

  std::vector<StreamArrow> route() {
    for (const ReplicatedGroup& group : layout_.replicated_groups) {
      if (!group.shares_members) route_group(group);
    }
    for (const KeyEntry& entry : layout_.key) {
      if (!entry.stream) continue;
      const Point middle{(entry.line.front().x + entry.line.back().x) / 2, entry.line.front().y};
      arrows_.push_back({*entry.stream, entry.line, label_above(middle), true, true});
    }
    return std::move(arrows_);
  }

 private:
  /// The streams from one box in one line style, which share their lanes.
  struct Bundle {
    Box source;
    std::vector<std::pair<std::size_t, Box>> arrows_and_targets = {};
    double span = 0.0;
  };
  struct UsedLane {
    double y = 0.0;
    double left = 0.0;
    double right = 0.0;
  };

  /// Returns the card of a component, or the frame of a nested group.
  std::optional<Box> box_of(ComponentOrGroupRef member) const {
    for (const TableLayout::NestedGroupFrame& frame : layout_.nested_groups) {
      if (member == ComponentOrGroupRef{true, frame.group}) return frame.box;
    }
    std::optional<Box> box;
    for (const std::size_t c : topology_.leaf_components(member)) {
      const auto card = layout_.card_by_component[c];
      if (!card) return std::nullopt;
      box = enclosing_box(box.value_or(layout_.cards[*card].box), layout_.cards[*card].box);
    }
    return box;
  }

  bool is_free_of_cards_and_labels(const Box& label) const {
    return std::ranges::none_of(layout_.cards,
                                [&](const auto& card) { return card.box.overlaps(label); }) &&
           std::ranges::none_of(
               arrows_, [&](const StreamArrow& other) { return other.label.overlaps(label); });
  }

  /// Routes `arrow` straight if no card is in the way and the label has room.
  bool try_direct_route(StreamArrow& arrow, const Box& from, const Box& to) const {
    const bool is_horizontal = from.centre().y == to.centre().y;
    if (!is_horizontal && !layout_.is_free) return false;
    const Point start = border_point(from, to.centre());
    const Point end = border_point(to, from.centre());
    const Point middle{(start.x + end.x) / 2, (start.y + end.y) / 2};
    const Box label = is_horizontal ? label_above(middle)
                                    : box_around(middle, kStreamLabelWidth, kStreamLabelHeight);
    const auto is_in_the_way = [&](const TableLayout::ComponentCard& card) {
      return !card.box.overlaps(from) && !card.box.overlaps(to) &&
             segment_crosses_box(card.box, start, end);
    };
    // No route is legible between cards that the user has put on top of each other.
    if (!from.overlaps(to) &&
        (!is_free_of_cards_and_labels(label) || std::ranges::any_of(layout_.cards, is_in_the_way)))
      return false;
    arrow.route = {start, end};
    arrow.label = label;
    arrow.is_label_above = is_horizontal;
    return true;
  }

  void route_group(const ReplicatedGroup& group) {
    const std::vector<ComponentOrGroupRef>& members = topology_.groups[group.group].members;
    std::map<std::tuple<double, double, bool, bool>, Bundle> bundles;
    std::vector<Box> targets;
    for (ReplicationStream& stream :
         list_streams(topology_, group, layout_.state.groups[group.group].primary)) {
      const std::optional<Box> from = box_of(members[stream.from]);
      const std::optional<Box> to = box_of(members[stream.to]);
      if (!from || !to) continue;
      StreamArrow arrow{std::move(stream)};
      const bool needs_route = *from != *to && drawn_targets_.emplace(to->x, to->y).second;
      const bool may_be_direct = group.is_pair() || layout_.is_free;
      if (needs_route && !(may_be_direct && try_direct_route(arrow, *from, *to))) {
        arrow.is_direct = false;
        arrow.label = {to->centre().x - kStreamLabelWidth / 2, to->bottom() + kArrowheadRoom,
                       kStreamLabelWidth, kStreamLabelHeight};
        Bundle& bundle = bundles
                             .try_emplace({from->x, from->y, arrow.stream.label.is_synchronous(),
                                           arrow.stream.is_idle},
                                          Bundle{*from})
                             .first->second;
        bundle.arrows_and_targets.emplace_back(arrows_.size(), *to);
        bundle.span = std::max(bundle.span, std::abs(to->x - from->x));
        targets.push_back(*to);
      }
      arrows_.push_back(std::move(arrow));
    }
    // Short bundles take the upper lanes, so that few lines cross.
    std::vector<Bundle> by_span;
    for (auto& entry : bundles) by_span.push_back(std::move(entry.second));
    std::ranges::stable_sort(by_span, {}, &Bundle::span);
    std::map<std::pair<double, double>, int> exit_counts;
    for (const Bundle& bundle : by_span) {
      const Box& source = bundle.source;
      const double exit_number = exit_counts[{source.x, source.y}]++;
      const double direction = bundle.arrows_and_targets.back().second.x > source.x ? 1.0 : -1.0;
      // A relay has a label below it, so its arrows leave near the corner.
      const double offset =
          contains(targets, source) ? source.width / 2 - 11 - 7 * exit_number : -14 * exit_number;
      route_bundle(bundle, source.centre().x + direction * offset);
    }
  }

  /// Returns the first lane below `cards_bottom` that is free from `left` to `right`.
  std::size_t claim_lane(double cards_bottom, double left, double right) {
    for (std::size_t lane = 0;; ++lane) {
      const double y = lane_y(cards_bottom, lane);
      const auto is_in_the_way = [&](const UsedLane& used) {
        return std::abs(used.y - y) < kStreamLaneSpacing - 1 && used.left <= right &&
               left <= used.right;
      };
      if (std::ranges::any_of(used_lanes_, is_in_the_way)) continue;
      used_lanes_.push_back({y, left, right});
      return lane;
    }
  }

  static double lane_y(double cards_bottom, std::size_t lane) {
    return cards_bottom + kFirstLaneDepth + kStreamLaneSpacing * static_cast<double>(lane);
  }

  /// Returns the x of a vertical line from `top` to `bottom` that passes left of everything.
  double gutter_x(const Bundle& bundle, double top, double bottom) const {
    double left = bundle.source.x;
    for (const auto& entry : bundle.arrows_and_targets) left = std::min(left, entry.second.x);
    for (const TableLayout::ComponentCard& card : layout_.cards) {
      if (card.box.bottom() > top && card.box.y < bottom) left = std::min(left, card.box.x);
    }
    const bool is_synchronous =
        arrows_[bundle.arrows_and_targets.front().first].stream.label.is_synchronous();
    return left - (is_synchronous ? 7.0 : 12.0);
  }

  void route_bundle(const Bundle& bundle, double exit_x) {
    // A line of cards is identified by its bottom edge. Cards at nearly the same height share one.
    double own_line = bundle.source.bottom();
    const auto is_on_own_line = [&](const Box& box) {
      return box.y < bundle.source.bottom() + kFirstLaneDepth / 4 && bundle.source.y < box.bottom();
    };
    for (const auto& entry : bundle.arrows_and_targets) {
      if (is_on_own_line(entry.second)) own_line = std::max(own_line, entry.second.bottom());
    }
    const auto line_of = [&](const Box& box) {
      return is_on_own_line(box) ? own_line : box.bottom();
    };
    std::map<double, std::vector<double>> stops_by_line{{own_line, {exit_x}}};
    for (const auto& entry : bundle.arrows_and_targets)
      stops_by_line[line_of(entry.second)].push_back(entry.second.centre().x);
    const double gutter =
        gutter_x(bundle, stops_by_line.begin()->first, stops_by_line.rbegin()->first);
    std::map<double, std::size_t> lane_by_line;
    for (auto& [line, stops] : stops_by_line) {
      if (stops_by_line.size() > 1) stops.push_back(gutter);
      lane_by_line[line] = claim_lane(line, std::ranges::min(stops), std::ranges::max(stops));
    }
    const double exit_y = lane_y(own_line, lane_by_line[own_line]);
    for (const auto& [index, target] : bundle.arrows_and_targets) {
      StreamArrow& arrow = arrows_[index];
      const double line = line_of(target);
      const double y = lane_y(line, lane_by_line[line]);
      arrow.lane = std::max(lane_by_line[line], lane_by_line[own_line]);
      arrow.route = {{exit_x, bundle.source.bottom()}, {exit_x, exit_y}};
      if (line != own_line) append(arrow.route, Polyline{{gutter, exit_y}, {gutter, y}});
      append(arrow.route, Polyline{{target.centre().x, y}, {target.centre().x, target.bottom()}});
    }
  }

  const TableLayout& layout_;
  const Topology& topology_;
  std::vector<StreamArrow> arrows_;
  std::set<std::pair<double, double>> drawn_targets_;  ///< a stack gets one arrow for all in it
  std::vector<UsedLane> used_lanes_;
};

}  // namespace

std::vector<StreamArrow> route_streams(const TableLayout& layout, const Topology& topology) {
  return StreamRouter(layout, topology).route();
}

double stream_band_height(std::size_t lane_count) {
  return kFirstLaneDepth + kStreamLaneSpacing * static_cast<double>(lane_count) - 6.0;
}

double min_stream_end_width(const ReplicatedGroup& group) {
  return kStreamLabelWidth + (group.has_relay() ? 48.0 : group.is_pair() ? 0.0 : 16.0);
}

}  // namespace nines
