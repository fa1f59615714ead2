// Computes the outputs of `ServingGraph::evaluate` from `ServiceParts`, equal up to rounding.
#pragma once

#include <memory>

#include "engine/contract/builder.hpp"
#include "models/serving/large/service_parts.hpp"

namespace nines {

/// Makes `function`, which evaluates `parts.graph` as a whole, use the parts instead. It still
/// evaluates the whole graph in states that parts cannot express: during a backlog, while responses
/// are late, while least connections sends requests to a failed member, and while attachment does
/// not decide reachability.
void evaluate_by_parts(ServiceParts parts, std::shared_ptr<ResponseDistributionRegistry> responses,
                       SignalFunctionSpec& function);

}  // namespace nines
