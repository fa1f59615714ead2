// Narrows the blame for a data loss in a RAID 10, 50 or 60 group to one mirror or parity set.
#pragma once

#include "models/measures/cut_finder.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

/// Of the members of each striped group in `elements`, keeps only those of the set that has the
/// most. Disks of other sets are down by coincidence. Blaming them too would turn every pair of
/// disks into a failure set, and spread the forced failures over pairs that cause no loss.
void keep_most_impaired_set(const System& system, CutSet& elements);

}  // namespace nines
