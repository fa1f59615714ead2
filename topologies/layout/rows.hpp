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
  std::vector<std::size_t> guests = {};  ///< members that are drawn inside their hosts
  std::size_t call_depth = 0;            ///< the longest chain of calls that leads to the group

  /// True if all members are drawn in their hosts, so that the group is only a small box.
  bool is_box() const { return group && member_sections.empty() && !guests.empty(); }
  /// Returns the components that have cards in this row, which excludes `guests`.
  std::vector<std::size_t> components() const;
};

/// Puts each component in one row. Clients come first, then groups in request order, then the rest.
/// Network devices go above the groups behind them. A guest that `is_embedded` is drawn inside its
/// host. Hosts have rows of their own, below their guests.
/// `is_embedded` is by component; if it is empty, no guest is embedded.
std::vector<DiagramRowContents> assign_rows(const Topology& topology,
                                            std::vector<bool> is_embedded = {});

/// Returns the top-level group that contains `group`. All shards map to their first shard.
std::size_t outermost_group(const Topology& topology, std::size_t group);

}  // namespace nines
