// Which parts share a row of the table, and the order of the rows.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

struct RowPlan {
  /// The members of the row's own group, or of a group in it.
  struct Section {
    std::optional<std::size_t> inner;
    std::vector<std::size_t> parts;
  };
  std::string key;
  std::optional<std::size_t> group;
  std::vector<Section> sections;
  std::vector<std::size_t> parts() const;
};

/// Clients first; then groups in the order in which requests pass them, each network device before
/// the groups behind it and hosts below their guests; then all else. Each part is in one row.
std::vector<RowPlan> rows_of(const Topology& topology);

/// The outermost group that has this one; of a shard, that of the first shard.
std::size_t outermost(const Topology& topology, std::size_t group);

/// "web" of "web-12", "rack" of "rack-a".
std::string stem_of(const std::string& name);

}  // namespace nines
