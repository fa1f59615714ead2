#include "studies/planning/plan/sequential_test.hpp"

#include <algorithm>
#include <cmath>

namespace nines {

SequentialTestStatistic compute_sequential_test_statistic(const std::vector<double>& values,
                                                          std::size_t count, double offset) {
  SequentialTestStatistic partial;
  partial.term_count = static_cast<double>(count);
  double mean = 0.0;
  for (std::size_t i = 0; i < count; ++i) mean += values[i] / partial.term_count;
  for (std::size_t i = 0; i < count; ++i) {
    partial.term_variance +=
        (values[i] - mean) * (values[i] - mean) / std::max(1.0, partial.term_count - 1.0);
  }
  partial.sum = (mean - offset) * partial.term_count;
  return partial;
}

double continuation_half_width(const SequentialTestStatistic& partial, double indifference_zone,
                               double error_rate) {
  const double degrees_of_freedom = partial.term_count - 1.0;
  const double h2 =
      (std::pow(2.0 * error_rate, -2.0 / degrees_of_freedom) - 1.0) * degrees_of_freedom;
  return std::max(0.0, 0.5 * (h2 * partial.term_variance / indifference_zone -
                              indifference_zone * partial.term_count));
}

}  // namespace nines
