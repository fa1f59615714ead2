// Incremental evaluators of a `ServingGraph` that has pools (see serving_pools.hpp). Their cost per
// changed input does not depend on the size of the pools.
#pragma once

#include <memory>
#include <vector>

#include "engine/contract/model.hpp"
#include "models/serving/serving.hpp"

namespace nines {

/// Returns evaluators for `ServingGraph::evaluate`. The factory is empty if `graph` has no pools.
SignalFunction::EvaluatorFactory serving_evaluator_factory(
    std::shared_ptr<const ServingGraph> graph,
    std::shared_ptr<ResponseDistributionRegistry> registry);

/// Does the same for `ServingGraph::evaluate_could_serve`.
SignalFunction::EvaluatorFactory could_serve_evaluator_factory(
    std::shared_ptr<const ServingGraph> graph, std::vector<ServingGraph::CouldServeQuery> queries);

}  // namespace nines
