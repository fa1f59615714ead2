// Simulates a campaign for its sums alone, without typical values, events or an assessment.
#pragma once

#include <functional>

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

/// Throws as `check_campaign_and_find_warm_up` does, and `EndlessEventLoop` from the simulator.
/// `topology` supplies cut sets for the stopping rules. Without it, this process simulates.
CampaignOutcome run_campaign(const System& system, const Campaign& campaign,
                             const std::function<void(const Progress&)>& progress = {},
                             const Topology* topology = nullptr);

}  // namespace nines
