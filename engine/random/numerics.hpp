// Root finding and integration for distributions without a closed form.
#pragma once

#include <boost/math/quadrature/gauss.hpp>
#include <boost/math/tools/toms748_solve.hpp>

namespace nines {

/// Stops Boost.Math from promoting to long double, whose precision differs between machines.
using BoostPolicy = boost::math::policies::policy<boost::math::policies::promote_double<false>>;

/// Below this value of P(X > age), a ratio of survival probabilities is no longer accurate.
inline constexpr double kMinSurvival = 1e-290;

/// Returns the root of a decreasing `f` to nearly full precision. Doubles `high` until f <= 0.
template <class Function>
double find_root_of_decreasing(Function f, double low, double high) {
  if (f(low) <= 0) return low;
  while (f(high) > 0) {
    low = high;
    high *= 2;
    if (high > 1e300) return high;
  }
  boost::uintmax_t steps = 200;
  const auto bracket = boost::math::tools::toms748_solve(
      f, low, high, boost::math::tools::eps_tolerance<double>(50), steps, BoostPolicy());
  return 0.5 * (bracket.first + bracket.second);
}

/// Integrates `f` from 0 to `end` in short pieces, because survival functions may have kinks.
template <class Function>
double integrate_piecewise(Function f, double end) {
  using Rule = boost::math::quadrature::gauss<double, 7, BoostPolicy>;
  constexpr int kPieces = 24;
  double sum = 0.0;
  for (int i = 0; i < kPieces; ++i) {
    sum += Rule::integrate(f, end * i / kPieces, end * (i + 1) / kPieces);
  }
  return sum;
}

}  // namespace nines
