// Reruns a topology with different input values, using a fraction of the original number of runs.
#pragma once

#include <map>
#include <string>

#include "studies/estimate/campaign.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

/// Reloads the topology with some values replaced. Each key is the offset of a value in the source.
LoadResult with_input_values(const LoadResult& loaded,
                             const std::map<std::uint32_t, std::string>& text_by_offset);

/// Returns a campaign with `fraction` of the plain runs and rare-event sampling of `outcome`,
/// rounded up to whole blocks, and with no stopping rule.
Campaign scaled_down_campaign(const System& system, Campaign campaign,
                              const CampaignOutcome& outcome, double fraction);

/// Runs a campaign from `scaled_down_campaign`: plain runs, then rare-event sampling.
CampaignOutcome run_scaled_campaign(const LazilyCompiledTopology& topology,
                                    const Campaign& campaign,
                                    const std::function<void(const Progress&)>& progress = {});

/// Includes the CPU time of the rare-event sampling in `outcome`.
double estimated_cpu_s(const System& system, const CampaignOutcome& outcome);

}  // namespace nines
