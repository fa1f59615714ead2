// Updates the reachability of pairs of vertices after a failure or repair, without a new search.
//
// After each update, the working switches and routers form a spanning forest:
//  - Each is a root, or has a working link to a shallower parent with the same root.
//  - Two that are joined by a working link have the same root.
#pragma once

#include <memory>
#include <utility>
#include <vector>

#include "engine/contract/model.hpp"
#include "models/serving/serving.hpp"

namespace nines {

/// Returns evaluators for `ServingGraph::evaluate_reachability`. They search the whole network only
/// if it may have been split or joined. Otherwise they visit the neighbours of what has changed.
SignalFunction::EvaluatorFactory reachability_evaluator_factory(
    std::shared_ptr<const ServingGraph> network, std::vector<std::pair<int, int>> pairs);

}  // namespace nines
