#include "topologies/layout/edge_routing.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <tuple>

#include "engine/base/lists.hpp"
#include "topologies/layout/cable_routing.hpp"
#include "topologies/layout/network_path.hpp"
#include "topologies/layout/relation_routing.hpp"
#include "topologies/layout/rows.hpp"

namespace nines {
namespace {

constexpr double kBypassLaneSpacing = 16.0;  // pixels between arrows that bypass rows
constexpr double kCardClearance = 8.0;  // pixels between a component's box and an edge around it
constexpr double kOffsetFromStream = 14.0;            // pixels between a stream and a parallel edge
constexpr std::size_t kMaxCardsForCableRouting = 40;  // the time grows with their cube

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
      if (!layout.rows[from.row].group && !layout.rows[from.row].is_beside_table &&
          hide_edges(full_mesh_links(links, from.components, on_cards[to])))
        arrows.add_arrow_from_card(card, to);
    }
  }
}

/// Returns the frame of a row that is one group of devices, or the card of a row of one.
std::optional<Box> single_box_of_row(const TableLayout& layout, const TableLayout::Row& row) {
  if (row.group || row.components.empty()) return std::nullopt;
  const auto card_of = [&](std::size_t c) {
    return layout.cards[*layout.card_by_component[c]].box;
  };
  if (row.components.size() == 1) return card_of(row.components.front());
  for (const TableLayout::NestedGroupFrame& frame : layout.nested_groups) {
    if (std::ranges::all_of(row.components,
                            [&](std::size_t c) { return frame.box.overlaps(card_of(c)); }))
      return frame.box;
  }
  return std::nullopt;
}

/// Replaces the full meshes into and out of groups of devices, which would cross their titles.
void bundle_links_of_device_groups(TableLayout& layout, const LinksByEndpoints& links,
                                   CableRouter& router) {
  for (std::size_t r = 1; r < layout.rows.size(); ++r) {
    const std::optional<Box> from = single_box_of_row(layout, layout.rows[r - 1]);
    const std::optional<Box> to = single_box_of_row(layout, layout.rows[r]);
    if (!from || !to) continue;
    const std::vector<TableLayout::Edge*> mesh =
        full_mesh_links(links, layout.rows[r - 1].components, layout.rows[r].components);
    if (mesh.empty()) continue;
    Polyline route{{from->centre().x, from->bottom()}, {to->centre().x, to->y}};
    if (route[0].x != route[1].x) route = router.route(*from, *to);
    if (!route.empty() && hide_edges(mesh)) layout.request_arrows.push_back(route);
  }
}

/// Routes the cables that cross a box, or that join the table to the rows beside it.
void reroute_obstructed_links(TableLayout& layout, const Topology& topology, CableRouter& router) {
  for (TableLayout::Edge& edge : layout.edges) {
    if (edge.is_hidden || edge.route.empty()) continue;
    std::array ends{edge.connection.from_component, edge.connection.to_component};
    const auto card_of = [&](std::size_t c) -> const TableLayout::ComponentCard& {
      return layout.cards[layout.card_by_component[c].value_or(0)];
    };
    // The cables of a device form a bus, so they start there.
    const auto rank = [&](std::size_t c) {
      return std::pair(!topology.components[c].forwards_traffic, card_of(c).row);
    };
    const bool is_reversed = rank(ends[1]) < rank(ends[0]);
    const TableLayout::ComponentCard& from = card_of(ends[is_reversed ? 1 : 0]);
    const TableLayout::ComponentCard& to = card_of(ends[is_reversed ? 0 : 1]);
    if (layout.rows[from.row].is_beside_table == layout.rows[to.row].is_beside_table &&
        !router.is_obstructed(edge.route, from.box, to.box))
      continue;
    Polyline route = router.route(from.box, to.box);
    if (route.empty()) continue;
    if (is_reversed) std::ranges::reverse(route);
    edge.route = std::move(route);
    edge.is_routed_around = true;
  }
}

/// Draws the requests to guests along the cables, and from the last devices to the guests' group.
void add_arrows_along_cables(TableLayout& layout, const Topology& topology, CableRouter& router) {
  std::set<std::pair<std::size_t, std::size_t>> last_hops;  // from a device to a group
  for (const RequestHop& hop : list_request_hops(topology, kMaxDrawnHopsBetweenSteps)) {
    const NetworkPath path = find_network_path(topology, hop);
    if (path.hops.empty()) continue;
    layout.hops_along_cables.emplace(hop.from, hop.to_group);
    for (const std::size_t device : path.last_devices) last_hops.emplace(device, hop.to_group);
    for (const TableLayout::Edge& edge : layout.edges) {
      const std::size_t a = edge.connection.from_component;
      const std::size_t b = edge.connection.to_component;
      if (edge.is_hidden || edge.route.empty()) continue;
      if (path.hops.contains({a, b})) add_unique(layout.request_arrows, edge.route);
      if (path.hops.contains({b, a}))
        add_unique(layout.request_arrows, Polyline(edge.route.rbegin(), edge.route.rend()));
    }
  }
  for (const auto& [device, group] : last_hops) {
    const std::optional<Box> from = drawn_box(layout, topology, {false, device});
    const std::optional<Box> to = drawn_box(layout, topology, {true, group});
    const Polyline route = from && to ? router.route(*from, *to) : Polyline{};
    if (!route.empty()) add_unique(layout.request_arrows, route);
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
  const bool has_hosts = has_hosts_on_network(topology);
  // A switch beside the table is not at the head of its rack, so its links must be drawn.
  const bool has_side = std::ranges::any_of(layout.rows, &TableLayout::Row::is_beside_table);
  if ((!has_side && hide_links_within_domains(topology, links)) || has_hosts)
    add_request_arrows(layout, topology, RequestHopFilter::between_groups, arrows);
  replace_full_meshes_with_arrows(layout, links, arrows);
  CableRouter router(layout);
  const bool can_route = layout.cards.size() <= kMaxCardsForCableRouting;
  if (can_route) bundle_links_of_device_groups(layout, links, router);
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
  if (!can_route || !has_hosts) return;
  reroute_obstructed_links(layout, topology, router);
  add_arrows_along_cables(layout, topology, router);
}

}  // namespace nines
