// Which parts share a column of the table, and which columns stand within others.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// A slot is a strip of the table for the parts that are directly in one column.
struct ColumnPlan {
  struct Column {
    std::vector<std::size_t> domains;  ///< several: they are alike, and folded into one
    std::string key;
    std::size_t depth = 0;
    std::size_t first_slot = 0;
    std::size_t end_slot = 0;
  };
  std::vector<Column> columns;  ///< each before those within it
  std::size_t slots = 0;
  /// By component; none: it is in no domain.
  std::vector<std::optional<std::size_t>> slot_of;
  std::vector<std::size_t> without_parts;  ///< domains
};

/// A part stands in the column of its first domain. `folds`: many domains that are called alike
/// become one column, unless its key is in `open`.
ColumnPlan columns_of(const Topology& topology, bool folds, const std::set<std::string>& open);

}  // namespace nines
