#include "engine/random/conditional.hpp"

#include <algorithm>
#include <cmath>

namespace nines {
namespace {

/// If a - b is below this fraction of a, the subtraction has lost half of its significant digits.
constexpr double kMinRelativeDifference = 1e-8;

/// P(age < X <= age + window), and the larger of the two probabilities subtracted to get it.
struct WindowProbability {
  double value;
  double larger_subtraction_operand;
};

WindowProbability window_probability(const Distribution& distribution, double age_s,
                                     double window_s) {
  const double cdf_at_age = distribution.cdf(age_s);
  if (cdf_at_age < 0.5) {
    const double cdf_at_end = distribution.cdf(age_s + window_s);
    return {cdf_at_end - cdf_at_age, cdf_at_end};
  }
  const double survival_at_age = distribution.survival(age_s);
  return {survival_at_age - distribution.survival(age_s + window_s), survival_at_age};
}

bool is_numerically_accurate(const WindowProbability& d) {
  return d.value > kMinRelativeDifference * d.larger_subtraction_operand || d.value <= 0;
}

}  // namespace

double probability_of_ending_within(const Distribution& distribution, double age_s,
                                    double window_s) {
  if (const auto rate = distribution.memoryless_rate()) return -std::expm1(-*rate * window_s);
  const double survival_at_age = distribution.survival(age_s);
  if (!(survival_at_age > 0)) return 1.0;
  // If P(end in window) is lost to rounding when its two bounding probabilities are subtracted, the
  // density is nearly constant there. Compute it for a wider window, and scale the result down.
  double widening = 1.0;
  WindowProbability d = window_probability(distribution, age_s, window_s);
  while (!is_numerically_accurate(d)) {
    widening *= 16.0;
    d = window_probability(distribution, age_s, widening * window_s);
  }
  return std::clamp(d.value / widening / survival_at_age, 0.0, 1.0);
}

double draw_residual_within(const Distribution& distribution, double age_s, double window_s,
                            double u) {
  if (const auto rate = distribution.memoryless_rate()) {
    return -std::log1p(std::expm1(-*rate * window_s) * u) / *rate;
  }
  const WindowProbability d = window_probability(distribution, age_s, window_s);
  if (!is_numerically_accurate(d)) return window_s * u;
  const double cdf_at_age = distribution.cdf(age_s);
  const double end_s =
      cdf_at_age < 0.5 ? distribution.quantile(cdf_at_age + d.value * u)
                       : distribution.inverse_survival(distribution.survival(age_s) - d.value * u);
  return std::clamp(end_s - age_s, 0.0, window_s);
}

}  // namespace nines
