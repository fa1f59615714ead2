#include "engine/random/within.hpp"

#include <algorithm>
#include <cmath>

namespace nines {
namespace {

/// A difference of two probabilities keeps half of its digits down to this share of the larger one.
constexpr double kFewDigits = 1e-8;

/// P(age < X <= age + span), taken where the distribution is small, and that probability itself.
struct Difference {
  double value;
  double of;
};

Difference difference(const Law& law, double age_s, double span_s) {
  const double before = law.cdf(age_s);
  if (before < 0.5) {
    const double until = law.cdf(age_s + span_s);
    return {until - before, until};
  }
  const double alive = law.complement(age_s);
  return {alive - law.complement(age_s + span_s), alive};
}

bool is_sharp(const Difference& d) { return d.value > kFewDigits * d.of || d.value <= 0; }

}  // namespace

double ends_within(const Law& law, double age_s, double span_s) {
  if (const auto rate = law.memoryless_rate()) return -std::expm1(-*rate * span_s);
  const double alive = law.complement(age_s);
  if (!(alive > 0)) return 1.0;
  // Over so short a span the density is even: that of a longer one is known better.
  double wider = 1.0;
  Difference d = difference(law, age_s, span_s);
  while (!is_sharp(d)) {
    wider *= 16.0;
    d = difference(law, age_s, wider * span_s);
  }
  return std::clamp(d.value / wider / alive, 0.0, 1.0);
}

double end_within(const Law& law, double age_s, double span_s, double u) {
  if (const auto rate = law.memoryless_rate()) {
    return -std::log1p(std::expm1(-*rate * span_s) * u) / *rate;
  }
  const Difference d = difference(law, age_s, span_s);
  if (!is_sharp(d)) return span_s * u;
  const double before = law.cdf(age_s);
  const double end_s = before < 0.5
                           ? law.quantile(before + d.value * u)
                           : law.quantile_of_complement(law.complement(age_s) - d.value * u);
  return std::clamp(end_s - age_s, 0.0, span_s);
}

}  // namespace nines
