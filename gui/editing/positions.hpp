// Where the front end draws the components of a document that gives them positions.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "topologies/document/topology.hpp"

namespace nines {

/// In units of a screen's pixel at a zoom of 1; y grows downwards. The middle of what is drawn.
struct Position {
  double x = 0.0;
  double y = 0.0;
  bool operator==(const Position&) const = default;
};

/// By component, what stands under `layout`.
std::map<std::string, Position> written_positions(const Node& root);

/// Positions for all components but links, streams and domains: those written, and the others in
/// rows below. None if none is written: the drawing is a table then.
std::map<std::string, Position> positions_of(const Topology& topology, const Node& root);

/// Positions that look like the table, to begin a free drawing with.
std::map<std::string, Position> positions_in_table(const Topology& topology);

/// What a diagram is made from.
struct Drawn {
  std::shared_ptr<const Topology> topology = std::make_shared<const Topology>();
  std::map<std::string, Position> positions = {};  ///< none: a table
  std::vector<std::size_t> never_reached = {};     ///< copies that no write gets to
};

/// "[120, 80]"
std::string written(const Position& position);

}  // namespace nines
