// The reaction of a storage pool to its disks: evictions, rebuilds, losses of data and restores.
#pragma once

#include "models/compiled/compiled.hpp"
#include "models/specs/group_spec.hpp"

namespace nines {

void add_pool_reaction(CompiledGroup& group, const PolicyInputs& inputs, const GroupSpec& spec,
                       ModelBuilder& model);

}  // namespace nines
