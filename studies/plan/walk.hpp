// The walk of a sequential procedure: sums of a series, and the region that it must leave.
#pragma once

#include <cstddef>
#include <vector>

namespace nines {

/// Sums of a series, for the walk and its variance.
struct Walk {
  double sum = 0.0;
  double variance = 0.0;  ///< of one value
  double count = 0.0;
};
/// Of the first `count` values, each less `less`.
Walk walk_of(const std::vector<double>& values, std::size_t count, double less);

/// Half the height of the triangular region at so many values, for a zone of indifference and an
/// error: Kim and Nelson 2001, with c = 1.
double region(const Walk& walk, double zone, double beta);

}  // namespace nines
