// Finds interchangeable components: swapping two of them leaves the structure function unchanged.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "engine/solve/minimal_sets.hpp"
#include "topologies/structure/structure_function.hpp"

namespace nines {

/// Maps each component that can fail to the index of its basic event.
using ElementByComponent = std::map<std::size_t, std::uint32_t>;

/// Returns classes of interchangeable blocks, each a component or a domain with its links.
std::vector<SymmetricBlocks> find_interchangeable_blocks(
    const StructureFunction& function, const ElementByComponent& element_by_component);

}  // namespace nines
