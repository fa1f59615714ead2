// Narrows the blame for a data loss to one mirror, parity set or placement group.
#pragma once

#include "models/measures/cut_finder.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

/// Of the members of each striped group or pool in `elements`, keeps only those of the set that has
/// the most. Disks of other sets are down by coincidence. Blaming them too would turn every pair of
/// disks into a failure set, and spread the forced failures over pairs that cause no loss.
/// Without `state`, no piece of a pool is taken to have moved.
void keep_most_impaired_set(const System& system, const StateView* state, CutSet& elements);

}  // namespace nines
