// Runs a campaign: plain runs, then rare-event sampling to account for rare causes.
#pragma once

#include <functional>

#include "studies/estimate/estimates.hpp"

namespace nines {

/// Runs the campaign. Throws as `prepare_campaign` does, and `EndlessLoop` from the simulator.
/// `topology` supplies cut sets for the stopping rules, and may be null.
CampaignOutcome run_campaign(const System& system, const Campaign& campaign,
                             const std::function<void(const Progress&)>& progress = {},
                             const Topology* topology = nullptr);

/// Adds rare-event sampling to the plain runs in `outcome`, unless no failure can be forced. Stops
/// after `campaign.branch_blocks` blocks or, if that is 0, by the stopping rules.
void add_branches(const System& system, const Campaign& campaign, const Topology* topology,
                  CampaignOutcome& outcome,
                  const std::function<void(const Progress&)>& progress = {});

/// Calls `warn_from_cut_sets`. If the campaign has no rare-event sampling, also runs a short one
/// that adds warnings but changes no estimate. Small, quick campaigns skip that second check.
void warn_of_rare_causes(const Topology& topology, const System& system, const Campaign& campaign,
                         const CampaignOutcome& outcome, Estimates& estimates);

}  // namespace nines
