// The statistic and the continuation region of a fully sequential test.
#pragma once

#include <cstddef>
#include <vector>

namespace nines {

struct PartialSum {
  double sum = 0.0;
  double variance = 0.0;  ///< sample variance of one term
  double count = 0.0;
};
/// Returns the sum of `values[i] - offset` over the first `count` values.
PartialSum compute_partial_sum(const std::vector<double>& values, std::size_t count, double offset);

/// Returns the half-width of the triangular continuation region after `partial.count` terms (Kim
/// and Nelson 2001, with c = 1). The test ends when |`partial.sum`| reaches it.
double continuation_half_width(const PartialSum& partial, double indifference_zone,
                               double error_rate);

}  // namespace nines
