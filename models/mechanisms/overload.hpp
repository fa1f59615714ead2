// Overload that feeds itself: requests wait for so long that nobody waits for them any more, and
// clients that try again bring more. The load may be back while the service is not.
#pragma once

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// The key `overload` of a group.
Parameter overload_key();

/// Sets what a group needs so that its answers may come too late.
void prepare_overload(CompiledGroup& group, const Settings& settings, ModelBuilder& model);

/// Adds what follows the queues of its members.
void compile_overload(const CompiledGroup& group, const GroupView& view, const Settings& settings,
                      ModelBuilder& model);

}  // namespace nines
