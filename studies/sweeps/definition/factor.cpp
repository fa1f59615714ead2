#include "studies/sweeps/definition/factor.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "topologies/language/quantity.hpp"
#include "topologies/language/unit_spelling.hpp"
#include "topologies/loading/load.hpp"

namespace nines {
namespace {

constexpr std::array kDimensions{Dimension::duration, Dimension::rate,       Dimension::fraction,
                                 Dimension::size,     Dimension::throughput, Dimension::writes,
                                 Dimension::money,    Dimension::money_rate};

struct ParsedQuantity {
  double value = 0.0;
  std::optional<Dimension> dimension;
  std::string text;  ///< begins with its number
};

std::optional<ParsedQuantity> parse_any_quantity(const std::string& text,
                                                 std::optional<Dimension> required_dimension = {}) {
  if (!required_dimension) {
    if (const auto plain = parse_number(text); plain.value)
      return ParsedQuantity{*plain.value, {}, text};
  }
  for (const Dimension dimension : kDimensions) {
    if (required_dimension && dimension != *required_dimension) continue;
    if (const auto parsed = parse_quantity(text, dimension); parsed.value) {
      return ParsedQuantity{*parsed.value, dimension, respell_quantity(text, dimension)};
    }
  }
  return std::nullopt;
}

/// Returns the text after the number: " d" for "30 d".
std::string unit_suffix(const std::string& text) {
  const std::size_t begin = text.find_first_not_of(' ');
  return text.substr(begin + number_prefix_length(std::string_view(text).substr(begin)));
}

}  // namespace

bool is_reserved_factor_name(const std::string& name) {
  static const std::set<std::string> reserved_names{
      "",     "design",  "runs",   "subject",  "measure",       "value",         "low",
      "high", "verdict", "chosen", "on_front", "cost_per_year", "unavailability"};
  return reserved_names.contains(name);
}

std::optional<double> parse_si_value(const std::string& text) {
  const auto number = parse_any_quantity(text);
  return number ? std::optional(number->value) : std::nullopt;
}

std::string with_unit(const std::string& text, std::string_view unit, const Parameter* key) {
  const std::optional<double> number = parse_number(text).value;
  if (!number) return text;
  // A digit must not join the number: "5" in "1/s" is not "51/s".
  if (unit != kSiUnit)
    return text + (number_prefix_length(unit) > 0 ? " " : "") + std::string(unit);
  if (key == nullptr) return text;
  if (key->type == ValueType::distribution || key->type == ValueType::mean_time) return text + "s";
  if (key->type != ValueType::quantity) return text;
  if (key->dimension == Dimension::fraction) return fmt::format("{:.15g}%", 100.0 * *number);
  const auto units = units_of(key->dimension);
  const auto base = std::ranges::find(units, 1.0, &UnitDefinition::si_factor);
  return base == units.end() ? text : text + std::string(base->symbol);
}

std::string unit_or_currency(std::string_view unit, const Parameter* key,
                             const LoadResult& topology) {
  const bool is_price = unit == kSiUnit && key != nullptr && key->dimension == Dimension::money &&
                        topology.topology && !topology.topology->costs.currency.empty();
  return is_price ? " " + topology.topology->costs.currency : std::string(unit);
}

std::string interpolate_value(const LevelRange& range, double position) {
  const ParsedQuantity from = *parse_any_quantity(range.from);
  const ParsedQuantity to = *parse_any_quantity(range.to, from.dimension);
  const double value =
      range.is_logarithmic
          ? std::exp(std::log(from.value) + position * (std::log(to.value) - std::log(from.value)))
          : from.value + position * (to.value - from.value);
  if (range.is_integer) return fmt::format("{}", std::llround(value));
  if (position == 0.0) return range.from;
  if (position == 1.0) return range.to;
  if (from.dimension == Dimension::fraction && value > 0.5 && value < 1.0) {
    // Keep six digits of the distance to 100 %, so that an availability keeps all its nines.
    const double percent_left = 100.0 * (1.0 - value);
    const int decimals =
        std::clamp(5 - static_cast<int>(std::floor(std::log10(percent_left))), 0, 15);
    std::string text = fmt::format("{:.{}f}", 100.0 * value, decimals);
    while (text.contains('.') && text.ends_with('0')) text.pop_back();
    if (text.ends_with('.')) text.pop_back();
    return text + unit_suffix(from.text);
  }
  // For a readable label, print the value in the unit of `from`, to six significant digits.
  const double written_from =
      *parse_number(from.text.substr(0, from.text.size() - unit_suffix(from.text).size())).value;
  const double unit_scale = from.value == 0.0 ? 0.0 : written_from / from.value;
  if (unit_scale == 0.0) {
    const double written_to =
        *parse_number(to.text.substr(0, to.text.size() - unit_suffix(to.text).size())).value;
    return fmt::format("{:.6g}{}", value * written_to / to.value, unit_suffix(to.text));
  }
  return fmt::format("{:.6g}{}", value * unit_scale, unit_suffix(from.text));
}

std::vector<std::string> expand_range(const LevelRange& range, std::string& problem,
                                      std::string& hint) {
  const auto from = parse_any_quantity(range.from);
  const auto to = from ? parse_any_quantity(range.to, from->dimension) : std::nullopt;
  if (!from || !to || from->dimension != to->dimension) {
    problem = fmt::format(
        "the range is from \"{}\" to \"{}\"; expected two numbers with compatible units",
        range.from, range.to);
    hint = "write {from: 30d, to: 1y, steps: 5}";
    return {};
  }
  if (!(from->value < to->value)) {
    problem = fmt::format("the range is empty: {} is not less than {}", range.from, range.to);
    return {};
  }
  if (range.is_logarithmic && !(from->value > 0)) {
    problem = fmt::format("the logarithmic range starts at {}; expected more than 0", range.from);
    return {};
  }
  std::vector<std::string> values;
  for (std::size_t i = 0; i < range.value_count; ++i) {
    std::string value = interpolate_value(
        range, static_cast<double>(i) / static_cast<double>(range.value_count - 1));
    if (values.empty() || values.back() != value) values.push_back(std::move(value));
  }
  return values;
}

FactorLevel make_component_count_level(const std::vector<std::string>& range_path,
                                       const std::string& range_end, double count) {
  const std::string& name = range_path.back();
  const std::size_t bracket = name.find("[1..");
  return {range_end,
          {{range_path,
            {},
            name.substr(0, bracket + 4) + range_end + name.substr(name.find(']', bracket))}},
          count};
}

}  // namespace nines
