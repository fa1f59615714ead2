// Assigns failure domains to the nested columns of the table layout.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// The diagram's columns. Each has one vertical strip for the components directly in its domain.
struct DomainColumnAssignment {
  struct Column {
    std::vector<std::size_t> domains;  ///< several if similar domains are collapsed into one column
    std::string collapse_key;
    std::size_t nesting_depth = 0;
    std::size_t first_strip = 0;
    std::size_t end_strip = 0;
  };
  std::vector<Column> columns;  ///< outer columns precede the columns they contain
  std::size_t vertical_strip_count = 0;
  /// Index of each component's strip; nullopt if the component is in no failure domain.
  std::vector<std::optional<std::size_t>> vertical_strip_by_component;
  std::vector<std::size_t> empty_domains;  ///< outermost domains with no component to draw
};

/// Puts each component in the column of its first domain. If `can_collapse`, more than four domains
/// whose names differ only in numbering become one column, unless that column is expanded.
DomainColumnAssignment assign_columns(const Topology& topology, bool can_collapse,
                                      const std::set<std::string>& expanded_row_column_keys);

}  // namespace nines
