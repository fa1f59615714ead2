#include "studies/plan/walk.hpp"

#include <algorithm>
#include <cmath>

namespace nines {

Walk walk_of(const std::vector<double>& values, std::size_t count, double less) {
  Walk walk;
  walk.count = static_cast<double>(count);
  double mean = 0.0;
  for (std::size_t i = 0; i < count; ++i) mean += values[i] / walk.count;
  for (std::size_t i = 0; i < count; ++i) {
    walk.variance += (values[i] - mean) * (values[i] - mean) / std::max(1.0, walk.count - 1.0);
  }
  walk.sum = (mean - less) * walk.count;
  return walk;
}

double region(const Walk& walk, double zone, double beta) {
  const double degrees = walk.count - 1.0;
  const double h2 = (std::pow(2.0 * beta, -2.0 / degrees) - 1.0) * degrees;
  return std::max(0.0, 0.5 * (h2 * walk.variance / zone - zone * walk.count));
}

}  // namespace nines
