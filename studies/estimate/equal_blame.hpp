// Parts that can change places have the same share of the blame, whatever luck each had in the
// runs.
#pragma once

#include "studies/estimate/estimates.hpp"

namespace nines {

/// Causes and sets that differ only in such parts each get the mean of their shares, and of their
/// bounds. They are left as they are unless all of them were seen, with shares that chance
/// explains.
void share_blame_among_equals(const Topology& topology, const System& system, Estimates& estimates);

}  // namespace nines
