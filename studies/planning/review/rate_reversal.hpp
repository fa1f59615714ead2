// Checks whether the first advice of a review depends on a guessed failure rate. The savings at the
// ends of the rate's uncertainty range are predicted from their causes (cause_scaling.hpp).
#pragma once

#include <optional>
#include <vector>

#include "studies/planning/review/change_trials.hpp"

namespace nines {

struct ComparedAdvice {
  const CandidateChange* change = nullptr;
  VariantPair variants;
};

/// Returns the clearest case in which another of `advice` saves `entry` more than the first does.
std::optional<RateReversal> find_rate_reversal(const ChangeTrials& trials,
                                               const std::vector<ComparedAdvice>& advice,
                                               std::size_t entry);

}  // namespace nines
