// Prepares the sampling of lasting states (attribution/excursions.hpp): finds the states that are
// usual, and the combinations of failures that leave any other.
#pragma once

#include <atomic>

#include "studies/simulation/rare_events/attribution/excursions.hpp"
#include "studies/simulation/rare_events/sampling/failure_sets.hpp"

namespace nines {

/// Simulates pilot runs, and takes as usual the deviations that a tenth of them keep after a
/// repair.
UsualStates find_usual_states(const System& system, const RareEventSourceList& sources,
                              const RarityAndBlameRules& rules, const FailureSets& sets,
                              const Campaign& campaign, const WarmUp& warm_up,
                              const std::atomic<bool>& cancelled);

/// Fails components one after another, repairs them, and adds the sets that leave a state which is
/// not usual. Such a set need not be a cut set.
void add_sets_with_lasting_states(const System& system, const UsualStates& usual,
                                  std::uint64_t seed, const std::atomic<bool>& cancelled,
                                  FailureSets& sets);

}  // namespace nines
