// Updates the reachability of pairs of vertices after a failure or repair, without a new search.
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
