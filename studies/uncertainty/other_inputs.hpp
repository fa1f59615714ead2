// Other inputs: the same topology with other figures, simulated with a part of the work of a
// result.
#pragma once

#include <map>
#include <string>

#include "studies/estimate/campaign.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

/// The topology with other texts for some values, by the beginning of their places.
Loaded with_inputs(const Loaded& loaded, const std::map<std::uint32_t, std::string>& texts);

/// A share of the plain runs of an outcome and of its rare-event sampling, in whole blocks, and no
/// rule that stops them.
Campaign share_of(const System& system, Campaign campaign, const Outcome& outcome, double share);

/// The plain runs of such a campaign, then its rare-event sampling.
Outcome run_share(const Prepared& topology, const Campaign& campaign,
                  const std::function<void(const Progress&)>& progress = {});

/// About how long an outcome has taken on one core: see effort.hpp.
double effort_s(const System& system, const Outcome& outcome);

}  // namespace nines
