// Finds minimal cut sets gate by gate, from the leaves of a `ConditionCircuit` up to the service.
// Each subtree is analysed once and by itself, so the time grows with the number of cut sets.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "engine/solve/minimal_sets.hpp"
#include "topologies/structure/condition_circuit.hpp"

namespace nines {

/// Returns the minimal cut sets of at most `max_order` basic events, sorted by `is_smaller_set`.
/// Returns nullopt if the topology has links or spreads keys over its nodes, if there are
/// `max_sets` or more, or if a gate has too many combinations of inputs.
std::optional<std::vector<ElementSet>> find_cuts_of_circuit(const StructureFunction& function,
                                                            const ComponentsByElement& elements,
                                                            std::size_t max_order,
                                                            std::size_t max_sets);

}  // namespace nines
