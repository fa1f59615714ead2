// The disks of a RAID group at run time: a failed disk is replaced and rebuilt from the others. If
// a mirror or parity set loses more disks than it tolerates, the array is restored from a backup.
#pragma once

#include "models/compiled/compiled.hpp"
#include "models/policies/raid_layout.hpp"

namespace nines {

/// Returns the time to rebuild one disk.
DistributionPtr raid_rebuild_time(const CompiledGroup& group, const GroupSpec& spec);

void add_raid_reaction(CompiledGroup& group, const PolicyInputs& inputs, const GroupSpec& spec,
                       ModelBuilder& model);

}  // namespace nines
