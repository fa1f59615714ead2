// Runs a campaign: plain runs, then rare-event sampling to account for the rare causes.
#pragma once

#include <functional>

#include "studies/estimate/estimates.hpp"

namespace nines {

/// Throws std::invalid_argument if a service can never go down and the runs were to last until it
/// does, and EndlessLoop from the simulator. `topology`: see stopping.hpp.
Outcome run_campaign(const System& system, const Campaign& campaign,
                     const std::function<void(const Progress&)>& progress = {},
                     const Topology* topology = nullptr);

/// Adds rare-event sampling to the plain runs of an outcome, unless it has nothing to force. It
/// stops after `campaign.branch_blocks`, or else as `next_runs` says.
void add_branches(const System& system, const Campaign& campaign, const Topology* topology,
                  Outcome& outcome, const std::function<void(const Progress&)>& progress = {});

/// Calls `note_seldom_seen`. If the campaign has no rare-event sampling, then runs a short one to
/// check the rare causes, and warns of them without changing a figure. A few quick runs get no
/// check.
void warn_of_rare_causes(const Topology& topology, const System& system, const Campaign& campaign,
                         const Outcome& outcome, Estimates& estimates);

}  // namespace nines
