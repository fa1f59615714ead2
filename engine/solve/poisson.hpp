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
  std::size_t first_count = 0;
  Vector weight;  ///< P(N = first_count + i)
  Vector tail;    ///< P(N > first_count + i)

  explicit PoissonWeights(double mean);
  std::size_t end_count() const { return first_count + weight.size(); }
};

}  // namespace nines
