#include "studies/study/factor.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include <fmt/format.h>

#include "topologies/language/quantity.hpp"

namespace nines {
namespace {

constexpr std::array kDimensions{Dimension::duration, Dimension::rate,       Dimension::fraction,
                                 Dimension::size,     Dimension::throughput, Dimension::writes,
                                 Dimension::money,    Dimension::money_rate};

struct Number {
  double value = 0.0;
  std::optional<Dimension> dimension;
};

std::optional<Number> parse_any(const std::string& text, std::optional<Dimension> wanted = {}) {
  if (!wanted) {
    if (const auto plain = parse_number(text); plain.value) return Number{*plain.value, {}};
  }
  for (const Dimension dimension : kDimensions) {
    if (wanted && dimension != *wanted) continue;
    if (const auto parsed = parse_quantity(text, dimension); parsed.value) {
      return Number{*parsed.value, dimension};
    }
  }
  return std::nullopt;
}

/// The unit as it stands behind the number: "30 d" has " d".
std::string unit_of(const std::string& text) {
  const std::size_t begin = text.find_first_not_of(' ');
  return text.substr(begin + number_length(std::string_view(text).substr(begin)));
}

}  // namespace

std::optional<double> number_of(const std::string& text) {
  const auto number = parse_any(text);
  return number ? std::optional(number->value) : std::nullopt;
}

std::string value_at(const RangeText& range, double share) {
  const Number from = *parse_any(range.from);
  const Number to = *parse_any(range.to, from.dimension);
  const double value =
      range.logarithmic
          ? std::exp(std::log(from.value) + share * (std::log(to.value) - std::log(from.value)))
          : from.value + share * (to.value - from.value);
  if (range.whole) return fmt::format("{}", std::lround(value));
  if (share == 0.0) return range.from;
  if (share == 1.0) return range.to;
  if (from.dimension == Dimension::fraction && value > 0.5 && value < 1.0) {
    // What is left to 100 % to six digits: nines are not to be rounded away.
    const double left = 100.0 * (1.0 - value);
    const int decimals = std::clamp(5 - static_cast<int>(std::floor(std::log10(left))), 0, 15);
    std::string text = fmt::format("{:.{}f}", 100.0 * value, decimals);
    while (text.find('.') != std::string::npos && text.ends_with('0')) text.pop_back();
    if (text.ends_with('.')) text.pop_back();
    return text + unit_of(range.from);
  }
  // In the unit of the first, to six digits, which is what a person would write.
  const double written =
      *parse_number(range.from.substr(0, range.from.size() - unit_of(range.from).size())).value;
  const double factor = from.value == 0.0 ? 0.0 : written / from.value;
  if (factor == 0.0) {
    const double other =
        *parse_number(range.to.substr(0, range.to.size() - unit_of(range.to).size())).value;
    return fmt::format("{:.6g}{}", value * other / to.value, unit_of(range.to));
  }
  return fmt::format("{:.6g}{}", value * factor, unit_of(range.from));
}

std::vector<std::string> values_of(const RangeText& range, std::string& problem,
                                   std::string& hint) {
  const auto from = parse_any(range.from);
  const auto to = from ? parse_any(range.to, from->dimension) : std::nullopt;
  if (!from || !to || from->dimension != to->dimension) {
    problem = fmt::format("a range from \"{}\" to \"{}\"; expected two numbers of one dimension",
                          range.from, range.to);
    hint = "write {from: 30d, to: 1y, steps: 5}";
    return {};
  }
  if (!(from->value < to->value)) {
    problem = fmt::format("an empty range: {} is not less than {}", range.from, range.to);
    return {};
  }
  if (range.logarithmic && !(from->value > 0)) {
    problem = fmt::format("a logarithmic range from {}; expected more than 0", range.from);
    return {};
  }
  std::vector<std::string> values;
  for (std::size_t i = 0; i < range.steps; ++i) {
    std::string value =
        value_at(range, static_cast<double>(i) / static_cast<double>(range.steps - 1));
    if (values.empty() || values.back() != value) values.push_back(std::move(value));
  }
  return values;
}

Level level_of_count(const std::vector<std::string>& range, const std::string& end, double count) {
  const std::string& name = range.back();
  const std::size_t open = name.find("[1..");
  return {end,
          {{range, {}, name.substr(0, open + 4) + end + name.substr(name.find(']', open))}},
          count};
}

}  // namespace nines
