// Takes frequent impact from the plain runs, and only rare impact from the branches.
//
// With m the total of a typical run, and t a size that few events of all plain runs exceed,
//
//   E[run total] = E[min(run total, m + t)] + sum over events of rate * max(0, size - t).
//
// Plain runs give the first term (a winsorised mean), and branches the second. The equation holds
// if a run far above m has one large event, so t is at least 2 m and about eight standard
// deviations.
#pragma once

#include <optional>

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

/// Merges a block of plain runs into `outcome`, and notes its worst runs.
void merge_plain_block(CampaignOutcome& outcome, const RunsSummary& block);

struct SplicedEstimate {
  Estimate per_run;
  double tail_share = 0.0;  ///< the part of the estimate that comes from the branches
};

/// Returns nullopt if the plain runs have no frequent impact of this kind. Like the next function,
/// it needs an outcome with both plain runs and rare-event sampling.
std::optional<SplicedEstimate> splice_tail(const CampaignOutcome& outcome, std::size_t impact_index,
                                           double confidence);

/// Returns the amounts per run, multiplied by `scale`.
MissedByPlainRuns measure_missed_impact(const CampaignOutcome& outcome, std::size_t impact_index,
                                        double scale);

}  // namespace nines
