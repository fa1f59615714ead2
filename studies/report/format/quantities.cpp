#include "studies/report/format/quantities.hpp"

#include <algorithm>
#include <cmath>

#include "models/declarations/units.hpp"
#include "studies/report/format/text.hpp"

namespace nines::report {

std::string format_value(const Localiser& i18n, double value, DisplayUnit unit) {
  if (std::isnan(value)) return "–";
  if (value < 0) return (value > -1e-9 ? "" : "−") + format_value(i18n, -value, unit);
  if (unit == DisplayUnit::number) return format_number(value);
  if (unit == DisplayUnit::percent) return i18n("{} %", format_number(100.0 * value));
  std::string text = i18n.duration(value);
  // Countdowns, settings and ticks are whole seconds, which need no decimal.
  if (value >= 0.5 && text.find(".0") == 1) text.erase(1, 2);
  return with_non_breaking_spaces(text);
}

std::string format_tick(const Localiser& i18n, double value, DisplayUnit unit) {
  // Three digits would not tell the ticks of an availability apart.
  if (unit == DisplayUnit::percent && value > 0.1) return i18n.exact_percent(value);
  if (unit != DisplayUnit::duration) return format_value(i18n, value, unit);
  if (value == 0) return "0";
  if (value < 0) return "−" + format_tick(i18n, -value, unit);
  for (const double unit_s : {kYear_s, 86400.0, 3600.0, 60.0, 1.0}) {
    const double halves = 2.0 * value / unit_s;
    if (halves > 1.99 && std::abs(halves - std::round(halves)) < 1e-6)
      return format_number(0.5 * halves) + format_value(i18n, unit_s, unit).substr(1);
  }
  return format_value(i18n, value, unit);
}

std::string format_percent(const Localiser& i18n, double fraction) {
  const double distance_to_limit = std::min(fraction, 1.0 - fraction);
  if (distance_to_limit <= 0) return i18n.rounded_percent(fraction);
  return i18n("{} %", format_percent_digits(fraction, 0.01 * distance_to_limit));
}

std::string format_percent(const Localiser& i18n, const Estimate& fraction) {
  const double half_width = 0.5 * (fraction.high - fraction.low);
  if (!std::isfinite(half_width) || half_width <= 0) return format_percent(i18n, fraction.value);
  const auto digits = [&](double x) { return format_percent_digits(std::min(1.0, x), half_width); };
  const std::string value = i18n("{} %", digits(fraction.value));
  if (fraction.value + half_width < 1.0) return value + " ± " + digits(half_width);
  // A confidence interval that reaches 100 % is asymmetric.
  return value + " (" + format_range(i18n, digits(fraction.low), digits(fraction.high)) + ")";
}

std::string format_range(const Localiser& i18n, const std::string& low, const std::string& high) {
  return low == high ? low : i18n("{} to {}", low, high);
}

}  // namespace nines::report
