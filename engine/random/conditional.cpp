#include "engine/random/conditional.hpp"

#include <algorithm>
#include <cmath>

namespace nines {
namespace {

/// A difference of two probabilities below this share of the larger has lost half of its digits.
constexpr double kMinRelativeDifference = 1e-8;

/// P(age < X <= age + window), and the larger of the two probabilities subtracted to get it.
struct WindowMass {
  double value;
  double minuend;
};

WindowMass window_mass(const Distribution& distribution, double age_s, double window_s) {
  const double cdf_at_age = distribution.cdf(age_s);
  if (cdf_at_age < 0.5) {
    const double cdf_at_end = distribution.cdf(age_s + window_s);
    return {cdf_at_end - cdf_at_age, cdf_at_end};
  }
  const double survival_at_age = distribution.survival(age_s);
  return {survival_at_age - distribution.survival(age_s + window_s), survival_at_age};
}

bool is_accurate(const WindowMass& d) {
  return d.value > kMinRelativeDifference * d.minuend || d.value <= 0;
}

}  // namespace

double probability_within(const Distribution& distribution, double age_s, double window_s) {
  if (const auto rate = distribution.memoryless_rate()) return -std::expm1(-*rate * window_s);
  const double survival_at_age = distribution.survival(age_s);
  if (!(survival_at_age > 0)) return 1.0;
  // If the difference cancels, the density is nearly constant: use a wider window and scale down.
  double widening = 1.0;
  WindowMass d = window_mass(distribution, age_s, window_s);
  while (!is_accurate(d)) {
    widening *= 16.0;
    d = window_mass(distribution, age_s, widening * window_s);
  }
  return std::clamp(d.value / widening / survival_at_age, 0.0, 1.0);
}

double draw_within(const Distribution& distribution, double age_s, double window_s, double u) {
  if (const auto rate = distribution.memoryless_rate()) {
    return -std::log1p(std::expm1(-*rate * window_s) * u) / *rate;
  }
  const WindowMass d = window_mass(distribution, age_s, window_s);
  if (!is_accurate(d)) return window_s * u;
  const double cdf_at_age = distribution.cdf(age_s);
  const double end_s =
      cdf_at_age < 0.5 ? distribution.quantile(cdf_at_age + d.value * u)
                       : distribution.inverse_survival(distribution.survival(age_s) - d.value * u);
  return std::clamp(end_s - age_s, 0.0, window_s);
}

}  // namespace nines
