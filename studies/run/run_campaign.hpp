// Runs a campaign: plain runs, then rare-event sampling to account for rare causes.
#pragma once

#include <functional>

#include "studies/estimate/estimates.hpp"

namespace nines {

/// Runs the campaign. Throws as `check_campaign_and_find_warm_up` does, and `EndlessEventLoop` from
/// the simulator. `topology` supplies cut sets for the stopping rules, and may be null.
CampaignOutcome run_campaign(const System& system, const Campaign& campaign,
                             const std::function<void(const Progress&)>& progress = {},
                             const Topology* topology = nullptr);

/// Adds rare-event sampling to the plain runs in `outcome`, unless no failure can be forced. Stops
/// after `campaign.rare_event_blocks` blocks or, if that is 0, by the stopping rules.
void add_rare_event_sampling(const System& system, const Campaign& campaign,
                             const Topology* topology, CampaignOutcome& outcome,
                             const std::function<void(const Progress&)>& progress = {});

/// False if the campaign samples rare events itself, has a time limit or was interrupted, or if its
/// runs were few and quick.
bool should_check_for_rare_causes(const System& system, const Campaign& campaign,
                                  const CampaignOutcome& outcome);

/// Returns `outcome` with a short round of rare-event sampling, which shows what its plain runs
/// missed; nullopt unless `should_check_for_rare_causes`.
std::optional<CampaignOutcome> check_for_rare_causes(const Topology& topology, const System& system,
                                                     const Campaign& campaign,
                                                     const CampaignOutcome& outcome);

}  // namespace nines
