// Measures what the ideal defaults of a topology hide, by simulating it with typical values.
#pragma once

#include "studies/assessment/assessment.hpp"

namespace nines {

/// Measures `estimates.assumption_effects`, and the objectives with typical values. `estimates`
/// must come from `plain_runs` runs of `campaign`, with or without rare-event sampling.
///
/// A quarter of those runs is repeated with and without the typical values, on the same random
/// failures. Their difference is added to `estimates`, so that rare causes stay in both figures.
/// Further runs find the assumptions behind a notable growth, and the figures with their typical
/// values alone. All this ends within the campaign's time limit.
void check_assumptions(const Topology& topology, Campaign campaign, std::uint64_t plain_runs,
                       Assessment& estimates);

}  // namespace nines
