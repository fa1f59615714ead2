#include "topologies/layout/edge_routing.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>

#include "engine/base/lists.hpp"
#include "topologies/layout/rows.hpp"

namespace nines {
namespace {

constexpr double kBypassLaneSpacing = 16.0;  // pixels between arrows that bypass rows
constexpr double kCardClearance = 8.0;  // pixels between a component's box and an edge around it
constexpr double kOffsetFromStream = 14.0;  // pixels between a stream and a parallel edge

/// Routes the arrows between rows. An arrow that skips rows runs in a lane left of the table.
/// relation_routing.hpp has the arrows from and to boxes.
class ArrowRouter {
 public:
  explicit ArrowRouter(TableLayout& layout) : layout_(layout) {}

  void add_arrow_from_row(std::size_t from_row, std::size_t to_row) {
    if (from_row == to_row || layout_.rows[from_row].is_box || layout_.rows[to_row].is_box) return;
    const Box& a = layout_.rows[from_row].box;
    const Box& b = layout_.rows[to_row].box;
    if (to_row == from_row + 1)
      return add({{layout_.arrow_channel_x, a.bottom()}, {layout_.arrow_channel_x, b.y}});
    const double start_y = a.centre().y + kCardClearance;
    add_via_bypass_lane({{a.x, start_y}}, from_row, to_row);
  }

  void add_arrow_from_card(std::size_t card, std::size_t to_row) {
    if (layout_.rows[to_row].is_box) return;
    const TableLayout::ComponentCard& from = layout_.cards[card];
    const double x = from.box.centre().x;
    const Box& b = layout_.rows[to_row].box;
    if (to_row + 1 == from.row) return add({{x, from.box.y}, {x, b.bottom()}});
    const double below = layout_.rows[from.row].box.bottom() + kCardClearance + 4;
    const Point start{x, from.box.bottom()};
    if (to_row != from.row + 1) return add_via_bypass_lane({start, {x, below}}, from.row, to_row);
    // The arrows of a row merge in the arrow channel. An arrow straight down would cross a column
    // header, or seem to lead only to the member below it.
    if (x == layout_.arrow_channel_x) return add({start, {x, b.y}});
    add({start, {x, below}, {layout_.arrow_channel_x, below}, {layout_.arrow_channel_x, b.y}});
  }

 private:
  void add(const Polyline& route) { add_unique(layout_.request_arrows, route); }

  void add_via_bypass_lane(Polyline route, std::size_t from_row, std::size_t to_row) {
    // Arrows from the same row share a lane.
    const auto lane =
        bypass_lane_by_source_row_.try_emplace(from_row, bypass_lane_by_source_row_.size())
            .first->second;
    const double x = -kBypassLaneSpacing * static_cast<double>(lane + 1);
    const Box& target = layout_.rows[to_row].box;
    const double end_y = target.centre().y - kCardClearance;
    append(route, Polyline{{x, route.back().y}, {x, end_y}, {target.x, end_y}});
    add(route);
  }

  TableLayout& layout_;
  std::map<std::size_t, std::size_t> bypass_lane_by_source_row_;
};

using LinksByEndpoints =
    std::map<std::pair<std::size_t, std::size_t>, std::vector<TableLayout::Edge*>>;

/// Returns the links from `side_a` to `side_b` if they form a full mesh of two or more, else none.
std::vector<TableLayout::Edge*> full_mesh_links(const LinksByEndpoints& links,
                                                const std::vector<std::size_t>& side_a,
                                                const std::vector<std::size_t>& side_b) {
  std::vector<TableLayout::Edge*> mesh;
  for (const std::size_t a : side_a) {
    for (const std::size_t b : side_b) {
      const auto it = links.find(std::minmax(a, b));
      if (it == links.end()) return {};
      append(mesh, it->second);
    }
  }
  return mesh.size() > 1 ? mesh : std::vector<TableLayout::Edge*>{};
}

bool hide_edges(const std::vector<TableLayout::Edge*>& edges) {
  for (TableLayout::Edge* const edge : edges) edge->is_hidden = true;
  return !edges.empty();
}

/// Hides the links of each switch that connects exactly its domain's servers. True if it hid any.
bool hide_links_within_domains(const Topology& topology, const LinksByEndpoints& links) {
  std::map<std::size_t, std::vector<std::size_t>> servers;
  const std::vector<TopologyComponent>& components = topology.components;
  for (std::size_t c = 0; c < components.size(); ++c) {
    if (components[c].is_network_node() &&
        !components[c].has_network_role(NetworkRole::forwarder) &&
        !components[c].failure_domains.empty())
      servers[components[c].failure_domains.front()].push_back(c);
  }
  bool any_hidden = false;
  for (std::size_t c = 0; c < components.size(); ++c) {
    if (!components[c].has_network_role(NetworkRole::forwarder) ||
        components[c].failure_domains.empty())
      continue;
    const std::vector<std::size_t>& domain_servers = servers[components[c].failure_domains.front()];
    const auto leaves_domain = [&](const auto& link) {
      const auto [a, b] = link.first;
      const TopologyComponent& other = components[a == c ? b : a];
      return (a == c || b == c) && other.has_network_role(NetworkRole::end_point) &&
             !contains(domain_servers, a == c ? b : a);
    };
    if (std::ranges::none_of(links, leaves_domain))
      any_hidden = hide_edges(full_mesh_links(links, {c}, domain_servers)) || any_hidden;
  }
  return any_hidden;
}

/// Edge bundling: one arrow replaces a full mesh of links from a row or component to a group.
void replace_full_meshes_with_arrows(TableLayout& layout, const LinksByEndpoints& links,
                                     ArrowRouter& arrows) {
  std::vector<std::vector<std::size_t>> on_cards(layout.rows.size());
  for (const TableLayout::ComponentCard& card : layout.cards)
    append(on_cards[card.row], card.components);
  for (std::size_t to = 0; to < layout.rows.size(); ++to) {
    if (!layout.rows[to].group) continue;
    for (std::size_t from = 0; from < to; ++from) {
      if (layout.rows[from].group &&
          hide_edges(full_mesh_links(links, on_cards[from], on_cards[to])))
        arrows.add_arrow_from_row(from, to);
    }
    for (std::size_t card = 0; card < layout.cards.size(); ++card) {
      const TableLayout::ComponentCard& from = layout.cards[card];
      if (!layout.rows[from.row].group &&
          hide_edges(full_mesh_links(links, from.components, on_cards[to])))
        arrows.add_arrow_from_card(card, to);
    }
  }
}

enum class RequestHopFilter : unsigned char { all, between_groups };

void add_request_arrows(const TableLayout& layout, const Topology& topology,
                        RequestHopFilter filter, ArrowRouter& arrows) {
  std::map<std::size_t, std::size_t> row_by_group;
  for (std::size_t r = 0; r < layout.rows.size(); ++r) {
    if (const auto group = layout.rows[r].group) row_by_group[*group] = r;
  }
  for (const RequestHop& hop : list_request_hops(topology, kMaxDrawnHopsBetweenSteps)) {
    const std::size_t to = row_by_group.at(outermost_group(topology, hop.to_group));
    if (hop.from.is_group) {
      arrows.add_arrow_from_row(row_by_group.at(outermost_group(topology, hop.from.index)), to);
    } else if (const auto card = layout.card_by_component[hop.from.index];
               card && filter == RequestHopFilter::all) {
      arrows.add_arrow_from_card(*card, to);
    }
  }
}

/// Returns the point at which an edge leaves the bottom of `card`, clear of any stream label.
Point bottom_exit(const TableLayout::ComponentCard& card) {
  return {card.stream_band_height > 0 ? card.box.x + 4 : card.box.centre().x, card.box.bottom()};
}

/// Returns a straight edge between two cards on one line. It runs below a stream between them.
Polyline horizontal_route(const TableLayout& layout, const Box& left, const Box& right) {
  const Box gap{left.right(), left.y, right.x - left.right(), left.height};
  const bool has_stream = std::ranges::any_of(
      layout.streams, [&](const StreamArrow& arrow) { return arrow.label.overlaps(gap); });
  const double y = left.centre().y + (has_stream ? kOffsetFromStream : 0.0);
  return {{left.right(), y}, {right.x, y}};
}

}  // namespace

Polyline route_edge(const TableLayout& layout, std::size_t from_card, std::size_t to_card) {
  if (from_card == to_card) return {};
  const Box& a = layout.cards[from_card].box;
  const Box& b = layout.cards[to_card].box;
  const auto is_unobstructed = [&](const Polyline& route) {
    for (std::size_t c = 0; c < layout.cards.size(); ++c) {
      if (c != from_card && c != to_card &&
          segment_crosses_box(layout.cards[c].box, route[0], route[1]))
        return false;
    }
    return std::ranges::none_of(layout.streams, [&](const StreamArrow& arrow) {
      return segment_crosses_box(arrow.label, route[0], route[1]);
    });
  };
  if (a.y > b.y || (a.y == b.y && a.x > b.x)) {
    Polyline route = route_edge(layout, to_card, from_card);
    std::ranges::reverse(route);
    return route;
  }
  const double band_height = layout.cards[from_card].stream_band_height;
  const double below = a.bottom() + (band_height > 0 ? band_height + 2 : kCardClearance);
  const Point start = bottom_exit(layout.cards[from_card]);
  if (b.y < a.bottom()) {
    Polyline horizontal = horizontal_route(layout, a, b);
    if (is_unobstructed(horizontal)) return horizontal;
    const Point end = bottom_exit(layout.cards[to_card]);
    return {start, {start.x, below}, {end.x, below}, end};
  }
  Polyline route{start};
  if (band_height > 0) route.push_back({start.x, below});
  // Column names are on the left, so an edge from above crosses the header on the right.
  const double header_y = layout.columns.empty() ? 0.0 : layout.columns.front().box.y;
  const bool crosses_headers = a.bottom() < header_y && header_y < b.y;
  const double right = b.right() - 2 * kCardClearance;
  if (crosses_headers && b.y - header_y < 4 * kColumnHeaderHeight &&
      is_unobstructed({{right, header_y}, {right, b.y}})) {
    append(route, Polyline{{right, header_y}, {right, b.y}});
    return route;
  }
  if (is_unobstructed({route.back(), {b.centre().x, b.y}})) {
    route.push_back({b.centre().x, b.y});
    return route;
  }
  const double detour_x = b.right() + kCardClearance;
  return {start,
          {start.x, below},
          {detour_x, below},
          {detour_x, b.centre().y},
          {b.right(), b.centre().y}};
}

void route_edges_and_arrows(TableLayout& layout, const Topology& topology,
                            std::vector<DiagramConnection> connections) {
  for (DiagramConnection& connection : connections) {
    if (connection.kind == DiagramConnection::Kind::link)
      layout.edges.push_back({std::move(connection), {}});
  }
  LinksByEndpoints links;
  for (TableLayout::Edge& edge : layout.edges) {
    links[std::minmax(edge.connection.from_component, edge.connection.to_component)].push_back(
        &edge);
  }
  ArrowRouter arrows(layout);
  if (links.empty()) add_request_arrows(layout, topology, RequestHopFilter::all, arrows);
  if (hide_links_within_domains(topology, links))
    add_request_arrows(layout, topology, RequestHopFilter::between_groups, arrows);
  replace_full_meshes_with_arrows(layout, links, arrows);
  std::map<std::pair<std::size_t, std::size_t>, Polyline> routes;
  std::set<std::tuple<DiagramConnection::Kind, std::size_t, std::size_t>> drawn;
  for (TableLayout::Edge& edge : layout.edges) {
    const std::size_t from = layout.card_by_component[edge.connection.from_component].value_or(0);
    const std::size_t to = layout.card_by_component[edge.connection.to_component].value_or(0);
    const auto [entry, is_new] = routes.try_emplace({from, to});
    if (is_new) entry->second = route_edge(layout, from, to);
    edge.route = entry->second;
    edge.is_hidden = edge.is_hidden || !drawn.emplace(edge.connection.kind, from, to).second;
  }
}

}  // namespace nines
