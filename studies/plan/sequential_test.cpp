#include "studies/plan/sequential_test.hpp"

#include <algorithm>
#include <cmath>

namespace nines {

PartialSum compute_partial_sum(const std::vector<double>& values, std::size_t count,
                               double offset) {
  PartialSum partial;
  partial.count = static_cast<double>(count);
  double mean = 0.0;
  for (std::size_t i = 0; i < count; ++i) mean += values[i] / partial.count;
  for (std::size_t i = 0; i < count; ++i) {
    partial.variance +=
        (values[i] - mean) * (values[i] - mean) / std::max(1.0, partial.count - 1.0);
  }
  partial.sum = (mean - offset) * partial.count;
  return partial;
}

double continuation_half_width(const PartialSum& partial, double indifference_zone,
                               double error_rate) {
  const double degrees_of_freedom = partial.count - 1.0;
  const double h2 =
      (std::pow(2.0 * error_rate, -2.0 / degrees_of_freedom) - 1.0) * degrees_of_freedom;
  return std::max(
      0.0, 0.5 * (h2 * partial.variance / indifference_zone - indifference_zone * partial.count));
}

}  // namespace nines
