// Assigns components to the rows of the table layout, and orders the rows.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

struct DiagramRowContents {
  /// The direct members of the row's group, or of a group nested in it.
  struct MemberSection {
    std::optional<std::size_t> nested_group;
    std::vector<std::size_t> components;
  };
  std::string collapse_key;
  std::optional<std::size_t> group;
  std::vector<MemberSection> member_sections;
  std::vector<std::size_t> components() const;
};

/// Puts each component in one row. Clients come first, then groups in request order, then the rest.
/// Network devices go above the groups behind them, and hosts below their guests.
std::vector<DiagramRowContents> assign_rows(const Topology& topology);

/// Returns the top-level group that contains `group`. All shards map to their first shard.
std::size_t outermost_group(const Topology& topology, std::size_t group);

/// Returns a name without its numbering: "web" for "web-12", "rack" for "rack-a".
std::string name_without_numbering(const std::string& name);

}  // namespace nines
