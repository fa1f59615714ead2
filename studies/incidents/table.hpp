// Builds each service's table of incidents. Trials describe the single events. Rare-event sampling
// adds the combinations, and divides the yearly figures among all rows.
#pragma once

#include "studies/estimate/estimates.hpp"
#include "studies/incidents/single_events.hpp"

namespace nines {

/// Rows without trials are left out, smallest first, up to this share of a yearly figure.
inline constexpr double kMaxOmittedIncidentShare = 0.01;

/// Sets the `incidents` of each top-level service, and the `event_verdict` of each RTO and RPO.
void add_incidents(const System& system, const Campaign& campaign, const CampaignOutcome& outcome,
                   const SingleEvents& single_events, Estimates& estimates);

}  // namespace nines
