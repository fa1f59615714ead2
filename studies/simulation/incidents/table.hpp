// Builds each service's table of incidents. Trials describe the single events. Rare-event sampling
// adds the combinations, and divides the yearly figures among all rows.
//
// Invariants:
//  - The yearly figures come from the estimates, and the table only divides them: for each figure,
//    the rows never exceed the total, and the remainder is what they leave.
//  - A row with trials is always shown.
#pragma once

#include "studies/simulation/estimate/estimates.hpp"
#include "studies/simulation/incidents/single_events.hpp"

namespace nines {

/// Rows without trials are left out, smallest first, up to this share of a yearly figure.
inline constexpr double kMaxOmittedIncidentShare = 0.01;

/// Sets the `incidents` of each top-level service, and the `event_verdict` of each RTO and RPO.
void add_incidents(const System& system, const Campaign& campaign, const CampaignOutcome& outcome,
                   const SingleEvents& single_events, Estimates& estimates);

}  // namespace nines
