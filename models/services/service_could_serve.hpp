// Compiles the signals that tell whether a member could serve on a route if it were made active.
#pragma once

#include "models/services/evaluation_plan.hpp"
#include "models/services/service.hpp"

namespace nines {

/// Appends to `signals[group]` one or more lists with a signal per member. A member could serve if
/// any of its signals is true. The functions behind them read only the inputs of one of the parts.
void compile_could_serve(const EvaluationPlan& plan, ModelBuilder& model,
                         CouldServeSignals& signals);

}  // namespace nines
