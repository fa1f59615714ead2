// The statistic and the continuation region of a fully sequential test.
#pragma once

#include <cstddef>
#include <vector>

namespace nines {

struct SequentialTestStatistic {
  double sum = 0.0;
  double term_variance = 0.0;  ///< sample variance of one term
  double term_count = 0.0;
};
/// Returns the sum of `values[i] - offset` over the first `count` values.
SequentialTestStatistic compute_sequential_test_statistic(const std::vector<double>& values,
                                                          std::size_t count, double offset);

/// Returns the half-width of the triangular continuation region after the terms of `partial` (Kim
/// and Nelson 2001, with c = 1). The test ends when |`partial.sum`| reaches it.
double continuation_half_width(const SequentialTestStatistic& partial, double indifference_zone,
                               double error_rate);

}  // namespace nines
