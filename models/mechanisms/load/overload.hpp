// Self-sustaining overload (metastable failure): requests queue until clients time out, and retries
// add more load. The service can stay down after the original load has returned to normal.
#pragma once

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"
#include "models/specs/scaling_spec.hpp"

namespace nines {

Parameter overload_key();

/// Creates the group's overload signals, which services read. Call before `compile_overload`.
void prepare_overload(CompiledGroup& group, const OverloadSpec& spec, ModelBuilder& model);

/// Adds the reaction that tracks the queueing delay of the group's members.
void compile_overload(CompiledGroup& group, const PolicyInputs& inputs, const OverloadSpec& spec,
                      ModelBuilder& model);

}  // namespace nines
