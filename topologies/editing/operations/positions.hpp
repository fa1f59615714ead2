// Positions of components that the user has placed by hand, stored under the YAML key `layout`.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "topologies/document/topology.hpp"

namespace nines {

/// The centre of a component's box in the diagram, in pixels at zoom 1. y grows downwards.
struct Position {
  double x = 0.0;
  double y = 0.0;
  bool operator==(const Position&) const = default;
};

/// Returns the positions under `layout`, by component name.
std::map<std::string, Position> read_layout_positions(const YamlValue& root);

/// Returns a position for each network node: the one in `layout`, or else one in rows below those.
/// Returns an empty map if `layout` has none, which selects the table layout.
std::map<std::string, Position> compute_free_layout_positions(const Topology& topology,
                                                              const YamlValue& root);

/// Returns positions that imitate the table layout, as the starting point for placing by hand.
std::map<std::string, Position> positions_from_table_layout(const Topology& topology);

struct DiagramContent {
  std::shared_ptr<const Topology> topology = std::make_shared<const Topology>();
  std::map<std::string, Position> positions = {};      ///< empty: use the table layout
  std::vector<std::size_t> unreachable_replicas = {};  ///< replicas that no write can reach
};

/// Returns the position as rounded YAML text, such as "[120, 80]".
std::string format_position(const Position& position);

}  // namespace nines
