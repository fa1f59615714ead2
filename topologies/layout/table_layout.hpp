// Layout: draws a topology as a table, with domains as columns, groups as rows, and requests
// flowing downwards. Start here; rows.hpp and columns.hpp assign the components, and
// edge_routing.hpp adds the edges. Lengths are pixels at zoom 1, and y grows downwards.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "topologies/layout/connections.hpp"

namespace nines {

struct Point {
  double x = 0.0;
  double y = 0.0;
  bool operator==(const Point&) const = default;
};
using Polyline = std::vector<Point>;

struct Box {
  double x = 0.0;
  double y = 0.0;
  double width = 0.0;
  double height = 0.0;
  double right() const { return x + width; }
  double bottom() const { return y + height; }
  Point centre() const { return {x + width / 2, y + height / 2}; }
};

inline constexpr double kMinCardWidth = 112.0;
inline constexpr double kCardHeight = 56.0;
inline constexpr double kColumnHeaderHeight = 40.0;
inline constexpr double kNestedTitleHeight = 24.0;
inline constexpr std::size_t kMaxUncollapsedComponents = 24;  ///< larger drawings use stacks

struct TableLayout {
  /// The box of one component, or of a collapsed stack of similar components.
  struct Card {
    std::vector<std::size_t> components;
    std::string name;
    Box box;
    std::size_t row = 0;
  };
  struct Row {
    std::string key;                      ///< put it in `expanded_keys` to expand the row's stacks
    std::optional<std::size_t> group;     ///< nullopt: the row is drawn without a frame
    std::vector<std::size_t> components;  ///< empty if the group's members are all in other rows
    Box box;
    bool is_collapsible = false;  ///< the row has stacks when it is not expanded
  };
  /// The frame of a group that is a member of the row's group.
  struct NestedGroup {
    std::size_t group = 0;
    Box box;
  };
  /// One domain, or many similar ones. An empty domain is a small box below the table.
  struct Column {
    std::vector<std::size_t> domains;
    std::string name;
    std::string collapse_key;  ///< for `expanded_keys`; empty: cannot be collapsed
    Box box;
    std::size_t depth = 0;
  };
  struct Edge {
    Connection connection;
    Polyline route;           ///< empty if both ends are in the same stack
    bool is_implied = false;  ///< not drawn, as an arrow or another edge represents it
  };

  std::vector<Card> cards;
  std::vector<Row> rows;
  std::vector<NestedGroup> nested_groups;
  std::vector<Column> columns;  ///< outer columns precede those they contain
  std::vector<Edge> edges;
  std::vector<Polyline> flow_arrows;  ///< show the requests from row to row
  /// nullopt for links, streams and domains, which have no card.
  std::vector<std::optional<std::size_t>> card_by_component;
  double title_width = 0.0;  ///< space for the group name at the left of each row
  double aisle_x = 0.0;      ///< x of the vertical channel for arrows between rows
  Box bounds;
};

/// Lays out `topology`, which may be unfinished. Rows and columns in `expanded_keys` are expanded.
TableLayout compute_table_layout(const Topology& topology,
                                 const std::set<std::string>& expanded_keys = {});

/// Returns a polyline between the borders of two cards that avoids other cards where possible.
Polyline route_edge(const TableLayout& layout, std::size_t from_card, std::size_t to_card);

}  // namespace nines
