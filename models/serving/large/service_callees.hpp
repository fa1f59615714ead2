// Finds the dependencies that a route calls, if every request calls each of them. Their errors then
// multiply, whichever members serve, so each can be evaluated on its own.
#pragma once

#include <optional>
#include <set>
#include <utility>

#include "models/serving/serving.hpp"

namespace nines {

/// (vertex, group), as in `ServingGraph::DependencyTarget`.
using Callees = std::set<std::pair<int, int>>;

/// Returns the direct and indirect callees that are not on the route itself. Returns nullopt if
/// some requests may avoid a callee, or if only a part of a callee is on the route.
std::optional<Callees> callees_of_every_request(const ServingGraph& graph,
                                                const ServingGraph::Route& route);

}  // namespace nines
