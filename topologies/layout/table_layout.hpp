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
inline constexpr double kNestedGroupTitleHeight = 24.0;
inline constexpr std::size_t kMaxUncollapsedComponents = 24;  ///< above it, cards are stacked

struct TableLayout {
  /// The box of one component, or of a collapsed stack of similar components.
  struct ComponentCard {
    std::vector<std::size_t> components;
    std::string name;
    Box box;
    std::size_t row = 0;
  };
  struct Row {
    std::string collapse_key;             ///< identifies the row when the user expands it
    std::optional<std::size_t> group;     ///< nullopt: the row is drawn without a frame
    std::vector<std::size_t> components;  ///< empty if the group's members are all in other rows
    Box box;
    bool is_collapsible = false;  ///< unless expanded, similar components share one card
  };
  /// The frame of a group that is a member of the row's group.
  struct NestedGroupFrame {
    std::size_t group = 0;
    Box box;
  };
  /// The column of one failure domain, or of many similar ones. Empty domains go below the table.
  struct Column {
    std::vector<std::size_t> domains;
    std::string name;
    std::string collapse_key;  ///< identifies the column to expand; empty: not collapsible
    Box box;
    std::size_t nesting_depth = 0;
  };
  struct Edge {
    DiagramConnection connection;
    Polyline route;          ///< empty if both ends are drawn as one stacked card
    bool is_hidden = false;  ///< an arrow or another edge already shows this connection
  };

  std::vector<ComponentCard> cards;
  std::vector<Row> rows;
  std::vector<NestedGroupFrame> nested_groups;
  std::vector<Column> columns;  ///< outer columns precede those they contain
  std::vector<Edge> edges;
  std::vector<Polyline> request_arrows;  ///< show the flow of requests from row to row
  /// nullopt for links, streams and domains, which have no card.
  std::vector<std::optional<std::size_t>> card_by_component;
  double row_title_width = 0.0;  ///< space for the group name at the left of each row
  double arrow_channel_x = 0.0;  ///< x of the vertical channel for arrows between rows
  Box bounds;
};

/// Lays out `topology`, which may be unfinished. The listed rows and columns are not collapsed.
TableLayout compute_table_layout(const Topology& topology,
                                 const std::set<std::string>& expanded_row_column_keys = {});

/// Returns a polyline between the borders of two cards that avoids other cards where possible.
Polyline route_edge(const TableLayout& layout, std::size_t from_card, std::size_t to_card);

}  // namespace nines
