// Poisson probabilities for uniformisation.
#pragma once

#include <cstddef>

#include "engine/solve/chain.hpp"

namespace nines {

/// The probability mass that uniformisation may ignore.
inline constexpr double kTruncationError = 1e-17;

/// Truncated Poisson probabilities, computed outwards from the mode so that no significant term
/// underflows (Fox and Glynn, "Computing Poisson probabilities", CACM 31, 1988).
struct PoissonWeights {
  std::size_t left_truncation_point = 0;
  Vector probability;       ///< P(N = left_truncation_point + i)
  Vector tail_probability;  ///< P(N > left_truncation_point + i)

  explicit PoissonWeights(double mean);
  std::size_t right_truncation_end() const { return left_truncation_point + probability.size(); }
};

}  // namespace nines
