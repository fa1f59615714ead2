// Layout: draws a topology as a table, with domains as columns, groups as rows, and requests
// flowing downwards. Start here; rows.hpp and columns.hpp assign the components, chips.hpp
// fills the cards, stream_routing.hpp and edge_routing.hpp add the lines, and key.hpp explains
// them.
//
// A component is drawn only in its first domain and group. A hidden link appears when it is cut or
// selected.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "topologies/layout/chips.hpp"
#include "topologies/layout/connections.hpp"
#include "topologies/layout/geometry.hpp"
#include "topologies/layout/key.hpp"
#include "topologies/layout/replication.hpp"
#include "topologies/layout/stream_routing.hpp"

namespace nines {

inline constexpr double kMinCardWidth = 112.0;
inline constexpr double kCardHeight = 56.0;
inline constexpr double kChipCardHeaderHeight = 48.0;  ///< the part of a card above its chips
inline constexpr double kRoleBadgeHeight = 18.0;  ///< the badge is centred on the card's top edge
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
    ChipSpace chip_space = {};
    double stream_band_height = 0.0;  ///< space below the card for streams and their labels
  };
  struct Row {
    std::string collapse_key;             ///< identifies the row when the user expands it
    std::optional<std::size_t> group;     ///< nullopt: the row is drawn without a frame
    std::vector<std::size_t> components;  ///< includes the guests that are drawn inside hosts
    Box box;
    bool is_collapsible = false;   ///< unless expanded, similar components share one card
    bool has_cards = false;        ///< false if the group's members are all drawn in other rows
    Box unplaced_guests_box = {};  ///< for the row's guests while they have no host
    bool is_box = false;  ///< see `DiagramRowContents::is_box`; such rows stand side by side
    bool is_beside_table = false;  ///< see `NetworkPlace`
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
    Polyline route;                 ///< empty if both ends are drawn as one stacked card
    bool is_hidden = false;         ///< an arrow or another edge already shows this connection
    bool is_routed_around = false;  ///< by cable_routing.hpp, for want of a straight way
  };

  /// An arrow from a group stands for the same relation of each of its members.
  struct RelationArrow {
    DrawnRelation relation;
    Polyline route;
    Box label = {};  ///< empty for a call, and if there is no room
  };

  std::vector<RelationArrow> relation_arrows;  ///< dependencies, and the calls from and to boxes
  std::vector<ComponentCard> cards;
  std::vector<Row> rows;
  std::vector<NestedGroupFrame> nested_groups;
  std::vector<Column> columns;  ///< outer columns precede those they contain
  std::vector<Edge> edges;
  std::vector<Polyline> request_arrows;  ///< show the flow of requests from row to row
  /// The calls from a client to a group that `request_arrows` follow through the network.
  std::set<std::pair<ComponentOrGroupRef, std::size_t>> hops_along_cables;
  /// nullopt for links, streams and domains. An embedded guest has the card of its first host.
  std::vector<std::optional<std::size_t>> card_by_component;
  double row_title_width = 0.0;   ///< space for the group name at the left of each row
  double arrow_channel_x = 0.0;   ///< x of the vertical channel for arrows between rows
  std::vector<bool> is_embedded;  ///< by component: it is a chip in its host, and has no card
  std::vector<ReplicatedGroup> replicated_groups;
  /// The streams and chips show `state`. All other geometry is the same in every state.
  DiagramState state;
  std::vector<StreamArrow> streams;
  std::vector<Chip> chips;
  Gauges gauges;
  std::vector<KeyEntry> key;
  bool is_free = false;  ///< the user placed the cards; there are no rows, columns or edges
  Box bounds;            ///< excludes the key
  Box bounds_with_key() const;
};

/// Where the clients and network devices go if the topology has hosts. With the rows of guests,
/// hosts and storage below them, they make a drawing that is too tall for a window.
enum class NetworkPlace : unsigned char { above_table, beside_table };

/// Lays out `topology`, which may be unfinished. The listed rows and columns are not collapsed.
/// `start` defaults to `declared_diagram_state`.
TableLayout compute_table_layout(const Topology& topology,
                                 const std::set<std::string>& expanded_row_column_keys = {},
                                 std::optional<DiagramState> start = {},
                                 NetworkPlace network_place = NetworkPlace::above_table);

/// Lays out `topology` with a card centred on each of the `positions`, which are by name.
TableLayout compute_free_layout(const Topology& topology,
                                const std::map<std::string, Point>& positions, DiagramState start);

/// Turns the streams and moves the chips of `layout` so that they show `state`.
void show_state(TableLayout& layout, const Topology& topology, DiagramState state);

/// Returns a polyline between the borders of two cards that avoids other cards where possible.
Polyline route_edge(const TableLayout& layout, std::size_t from_card, std::size_t to_card);

}  // namespace nines
