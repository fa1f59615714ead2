// Sorts components into classes that play the same part in every structure function.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

enum class CompareDomains : std::uint8_t { no, yes };

/// Returns `TopologyStructureIndex::symmetry_class_by_component`. With `CompareDomains::no`, the
/// components of a class may be in different domains, and domains form classes too.
std::vector<std::size_t> compute_symmetry_classes(const Topology& topology,
                                                  CompareDomains compare_domains);

}  // namespace nines
