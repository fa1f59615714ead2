#include "studies/simulation/uncertainty/input_draws.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <string>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "engine/random/random.hpp"
#include "studies/simulation/uncertainty/perturbed_inputs.hpp"
#include "topologies/language/quantity.hpp"

namespace nines {
namespace {

/// Returns the u-quantile of the triangular distribution with a <= mode <= b.
double triangular_quantile(double a, double mode, double b, double u) {
  return u * (b - a) < mode - a ? a + std::sqrt(u * (b - a) * (mode - a))
                                : b - std::sqrt((1.0 - u) * (b - a) * (b - mode));
}

/// Returns the u-quantile of an input divided by its nominal value. The scale is logarithmic, or
/// log-odds for a fraction, so that 99.9 % lies midway between 99 % and 99.99 %. A range that
/// reaches 100 % has no log-odds, and uses a linear scale.
double input_factor_quantile(const UncertaintyRange& range, double u) {
  const auto logit = [](double x) { return std::log(x) - std::log1p(-x); };
  const bool is_fraction = range.dimension == Dimension::fraction;
  double drawn = 0.0;
  if (is_fraction && range.high < 1.0) {
    const double x =
        triangular_quantile(logit(range.low), logit(range.nominal), logit(range.high), u);
    drawn = 1.0 / (1.0 + std::exp(-x));
  } else if (is_fraction && range.high == 1.0) {
    drawn = triangular_quantile(range.low, range.nominal, range.high, u);
  } else {
    drawn = std::exp(
        triangular_quantile(std::log(range.low), std::log(range.nominal), std::log(range.high), u));
  }
  return drawn / range.nominal;
}

}  // namespace

InputFactors latin_hypercube_factors(const std::vector<UncertaintyRange>& ranges,
                                     std::uint64_t seed, std::size_t samples) {
  InputFactors factors;
  for (const UncertaintyRange& range : ranges) {
    const std::uint64_t stream = stable_hash(fmt::format("input doubt/{}", factors.size()));
    std::vector<double>& drawn = factors.emplace_back();
    for (std::size_t i = 0; i < samples; ++i) {
      const auto [offset, shuffle_draw] =
          draw_uniforms(seed, {stream, static_cast<std::uint32_t>(i), 0});
      drawn.push_back(input_factor_quantile(
          range, (static_cast<double>(i) + offset) / static_cast<double>(samples)));
      std::swap(
          drawn[i],
          drawn[std::min(i, static_cast<std::size_t>(shuffle_draw * static_cast<double>(i + 1)))]);
    }
  }
  return factors;
}

std::string scaled_input_text(const UncertaintyRange& range, double factor) {
  const std::size_t digits = number_prefix_length(range.nominal_text);
  const double value = parse_number(range.nominal_text.substr(0, digits)).value.value_or(0.0);
  return fmt::format("{}{:.17g}{}{}", range.text_before_value, value * factor,
                     range.nominal_text.substr(digits), range.text_after_value);
}

LoadResult with_scaled_inputs(const LoadResult& loaded, const InputFactors& factors,
                              std::size_t sample) {
  std::map<std::uint32_t, std::string> texts;
  for (std::size_t d = 0; d < factors.size(); ++d) {
    const UncertaintyRange& range = loaded.topology->uncertainty_ranges[d];
    texts[range.span.begin] = scaled_input_text(range, factors[d][sample]);
  }
  return with_input_values(loaded, texts);
}

}  // namespace nines
