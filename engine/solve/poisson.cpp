#include "engine/solve/poisson.hpp"

#include <algorithm>
#include <cmath>

namespace nines {

PoissonWeights::PoissonWeights(double mean) {
  const auto mode = static_cast<std::size_t>(mean);
  const double at_mode = std::exp(static_cast<double>(mode) * std::log(std::max(mean, 1e-300)) -
                                  mean - std::lgamma(static_cast<double>(mode) + 1.0));
  Vector below_mode;  // weights of mode - 1, mode - 2, ...
  double w = mode == 0 ? std::exp(-mean) : at_mode;
  const double peak = w;
  std::size_t k = mode;
  while (k > 0 && w > peak * kTruncationError * 1e-3) {
    w *= static_cast<double>(k) / mean;
    below_mode.push_back(w);
    --k;
  }
  left_truncation_point = k;
  probability.assign(below_mode.rbegin(), below_mode.rend());
  w = peak;
  for (std::size_t n = mode; w > peak * kTruncationError * 1e-3; ++n) {
    probability.push_back(w);
    w *= mean / static_cast<double>(n + 1);
  }
  double sum = 0.0;
  for (const double x : probability) sum += x;
  for (double& x : probability) x /= sum;
  tail_probability.assign(probability.size(), 0.0);
  for (std::size_t i = probability.size(); i-- > 1;)
    tail_probability[i - 1] = tail_probability[i] + probability[i];
}

}  // namespace nines
