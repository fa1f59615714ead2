// Estimates CPU time from event counts. Limits on work use this estimate instead of the clock, so
// that results are the same on every machine.
#pragma once

#include "models/measures/outages.hpp"
#include "studies/simulation/estimate/campaign.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

/// Estimates the CPU time of one event, within a factor of 2 for most library topologies.
double cpu_per_event_us(const System& system);
double estimated_cpu_s(const System& system, const RunsSummary& summary);

inline double rare_event_cpu_s(const CampaignOutcome& outcome) {
  const std::optional<RunsSummary>& branches = outcome.rare_event_summary;
  return branches ? 1e-6 * static_cast<double>(branches->event_count) : 0.0;  // in microseconds
}

inline double estimated_cpu_s(const System& system, const CampaignOutcome& outcome) {
  return estimated_cpu_s(system, outcome.summary) + rare_event_cpu_s(outcome);
}

inline constexpr double kCpuToPlanRareEvents_s = 0.1;  ///< for a small model

}  // namespace nines
