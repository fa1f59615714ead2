// Builds the BDD of a topology with a network by the frontier method.
#pragma once

#include <functional>
#include <vector>

#include "topologies/structure/bdd.hpp"

namespace nines {

/// Implements `evaluate_bdd` for topologies that have links.
BddResult evaluate_frontier_bdd(const StructureFunction& function,
                                const std::vector<std::size_t>& elements,
                                const std::vector<double>& down_probability,
                                const BddLimits& limits,
                                const std::function<void(double)>& progress);

}  // namespace nines
