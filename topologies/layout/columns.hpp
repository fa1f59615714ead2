// Assigns failure domains to the nested columns of the table layout.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// The columns and their slots. A slot is a vertical strip for the components directly in a column.
struct ColumnPlan {
  struct Column {
    std::vector<std::size_t> domains;  ///< several if similar domains are collapsed into one column
    std::string collapse_key;
    std::size_t depth = 0;
    std::size_t first_slot = 0;
    std::size_t end_slot = 0;
  };
  std::vector<Column> columns;  ///< outer columns precede the columns they contain
  std::size_t slot_count = 0;
  /// nullopt for a component that is in no domain.
  std::vector<std::optional<std::size_t>> slot_by_component;
  std::vector<std::size_t> empty_domains;  ///< domains with no component to draw
};

/// Puts each component in the column of its first domain. If `can_collapse`, more than four domains
/// with the same name stem become one column, unless its key is in `expanded_keys`.
ColumnPlan plan_columns(const Topology& topology, bool can_collapse,
                        const std::set<std::string>& expanded_keys);

}  // namespace nines
