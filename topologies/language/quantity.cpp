#include "topologies/language/quantity.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <span>
#include <vector>

#include <fmt/format.h>

#include "topologies/language/diagnostic.hpp"
#include "topologies/language/unit_spelling.hpp"

namespace nines {
namespace {

std::string_view trim_spaces(std::string_view text) {
  while (!text.empty() && text.front() == ' ') text.remove_prefix(1);
  while (!text.empty() && text.back() == ' ') text.remove_suffix(1);
  return text;
}

bool has_leading_zero(std::string_view number) {
  if (!number.empty() && (number[0] == '-' || number[0] == '+')) number.remove_prefix(1);
  return number.size() > 1 && number[0] == '0' && is_digit(number[1]);
}

std::optional<double> to_double(std::string_view text) {
  if (!text.empty() && text[0] == '+') text.remove_prefix(1);
  double value = 0.0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size() || !std::isfinite(value)) {
    return std::nullopt;
  }
  return value;
}

/// Returns `value * factor`. For a factor of 10^-n it moves the decimal point in the text instead,
/// so that 99.9 % becomes the double nearest to 0.999.
double to_si_units(std::string_view number, double value, double factor) {
  for (int digits = 1; digits <= 9; ++digits) {
    const std::string exponent = fmt::format("e-{}", digits);
    if (to_double("1" + exponent) != factor) continue;
    if (number.find_first_of("eE") != std::string_view::npos) break;
    return to_double(std::string(number) + exponent).value_or(value * factor);
  }
  return value * factor;
}

Hint digit_separator_hint(std::string_view written, const std::string& plain) {
  const bool has_comma = written.contains(',');
  return hint_to_write({has_comma, "write {}; a comma separates values", "write {}"}, plain);
}

std::string strip_leading_zeros(std::string_view number) {
  std::string out(number);
  while (has_leading_zero(out)) out.erase(out.find('0'), 1);
  return out;
}

const char* space_before_unit(Dimension dimension) {
  const bool needs_space = dimension == Dimension::fraction || dimension == Dimension::money ||
                           dimension == Dimension::money_rate || dimension == Dimension::writes;
  return needs_space ? " " : "";
}

/// Suggests `number` with each unit symbol: "write 90s, 90h, 90d or 90y".
Hint unit_choices_hint(std::string_view number, std::vector<std::string> symbols,
                       std::string_view space) {
  for (std::string& symbol : symbols) symbol = fmt::format("{}{}{}", number, space, symbol);
  return examples_hint(symbols);
}

/// Suggests up to four symbols for an unknown `unit`: by prefix, else the closest, else any.
std::vector<std::string> similar_unit_symbols(std::string_view unit, Dimension dimension) {
  constexpr std::size_t kMaxSymbols = 4;
  std::vector<std::string> symbols;
  std::vector<std::string> similar;
  for (const UnitDefinition& row : units_of(dimension)) {
    // Skip the singular of a unit that is already listed, such as "write" after "writes".
    if (!symbols.empty() && symbols.back().starts_with(row.symbol)) continue;
    symbols.emplace_back(row.symbol);
    if (unit.starts_with(row.symbol) || row.symbol.starts_with(unit))
      similar.push_back(symbols.back());
  }
  if (unit.size() < 2) similar.clear();
  if (similar.empty() && dimension == Dimension::money_rate && unit.contains('/')) {
    // For "USD/s", list every supported period: the closest spelling, "USD/y", would mislead.
    const std::string_view currency = unit.substr(0, unit.find('/'));
    std::ranges::copy_if(symbols, std::back_inserter(similar),
                         [&](const std::string& symbol) { return symbol.starts_with(currency); });
  }
  if (similar.empty()) {
    const std::string closest = closest_name(unit, symbols);
    similar = closest.empty() ? symbols : std::vector<std::string>{closest};
  }
  similar.resize(std::min(similar.size(), kMaxSymbols));
  return similar;
}

/// Returns the hint for "60d..120d", which lacks a nominal value: "write 90d (60d..120d)".
Hint range_midpoint_hint(std::string_view low, std::string_view high, Dimension dimension) {
  const ParseResult<double> from = parse_quantity(low, dimension);
  const ParseResult<double> to = parse_quantity(high, dimension);
  const std::string_view unit = trim_spaces(low.substr(number_prefix_length(low)));
  const ParseResult<double> unit_value = parse_quantity(fmt::format("1{}", unit), dimension);
  if (!from.value || !to.value || !unit_value.value) return write_hint("90d (60d..150d)");
  return write_hint("{:.4g}{} ({}..{})", (*from.value + *to.value) / 2.0 / *unit_value.value, unit,
                    low, high);
}

/// Reads a growth or a rate such as "5 %/y". Returns nullopt for any other unit.
std::optional<ParseResult<double>> parse_percent_per_period(std::string_view number,
                                                            std::string_view unit,
                                                            Dimension dimension) {
  if (dimension == Dimension::fraction && (unit == "%/month" || unit == "%/y")) {
    ParseResult<double> growth = parse_quantity(fmt::format("{} %", number), dimension);
    if (growth.value && unit == "%/y")  // as the monthly growth that compounds to it
      growth.value = std::pow(1.0 + std::max(*growth.value, -1.0), 1.0 / 12) - 1.0;
    return growth;
  }
  if (dimension != Dimension::rate || !unit.starts_with("%/")) return std::nullopt;
  ParseResult<double> rate = parse_quantity(fmt::format("{}{}", number, unit.substr(1)), dimension);
  if (rate.value) *rate.value /= 100.0;
  return rate;
}

}  // namespace

std::size_t number_prefix_length(std::string_view text) {
  std::size_t i = 0;
  if (i < text.size() && (text[i] == '-' || text[i] == '+')) ++i;
  const std::size_t digits_from = i;
  while (i < text.size() && is_digit(text[i])) ++i;
  if (i < text.size() && text[i] == '.') {
    ++i;
    while (i < text.size() && is_digit(text[i])) ++i;
  }
  if (i == digits_from || (i == digits_from + 1 && text[digits_from] == '.')) return 0;
  if (i < text.size() && (text[i] == 'e' || text[i] == 'E')) {
    std::size_t k = i + 1;
    if (k < text.size() && (text[k] == '-' || text[k] == '+')) ++k;
    if (k < text.size() && is_digit(text[k])) {
      while (k < text.size() && is_digit(text[k])) ++k;
      i = k;
    }
  }
  return i;
}

ParseResult<double> parse_number(std::string_view text) {
  const std::string_view number = trim_spaces(text);
  if (number.empty() || number_prefix_length(number) != number.size()) {
    const auto plain = normalise_digit_separators(number, false);
    const bool is_number = plain && number_prefix_length(*plain) == plain->size();
    return {{}, "a number", is_number ? digit_separator_hint(number, *plain) : Message()};
  }
  if (has_leading_zero(number)) {
    return {{}, "a number without leading zeros", write_hint(strip_leading_zeros(number))};
  }
  const auto value = to_double(number);
  if (!value) return {{}, "a number within floating-point range", {}};
  return {value, {}, {}};
}

ParseResult<double> parse_count(std::string_view text) {
  ParseResult<double> parsed = parse_number(text);
  if (parsed.value && *parsed.value == std::floor(*parsed.value)) return parsed;
  if (parsed.value) return {{}, "a whole number", {}};
  const std::string_view number = trim_spaces(text);
  if (number.empty() || number_prefix_length(number) != number.size())
    return {{}, "a whole number", parsed.hint};
  return parsed;
}

std::optional<UncertaintyRangeText> split_uncertainty_range(std::string_view text) {
  const std::string_view input = trim_spaces(text);
  const std::size_t open = input.find('(');
  const std::size_t dots = input.find("..", open == std::string_view::npos ? input.size() : open);
  if (open == std::string_view::npos || dots == std::string_view::npos || input.back() != ')') {
    return std::nullopt;
  }
  return UncertaintyRangeText{trim_spaces(input.substr(0, open)),
                              trim_spaces(input.substr(open + 1, dots - open - 1)),
                              trim_spaces(input.substr(dots + 2, input.size() - dots - 3))};
}

ParseResult<double> parse_quantity(std::string_view text, Dimension dimension) {
  const auto noun = [&] { return Message(describe_dimension(dimension)); };
  const std::string_view input = trim_spaces(text);
  const std::size_t length = number_prefix_length(input);
  const auto failure = [&](Hint hint) { return ParseResult<double>{{}, noun(), std::move(hint)}; };
  const std::string_view number = input.substr(0, length);
  const std::string_view unit = trim_spaces(input.substr(length));
  if (const auto plain = normalise_digit_separators(input, dimension == Dimension::fraction)) {
    ParseResult<double> corrected = parse_quantity(*plain, dimension);
    if (!corrected.value) return corrected;
    return failure(digit_separator_hint(input, *plain));
  }
  if (auto parsed = parse_percent_per_period(number, unit, dimension)) return *parsed;
  const std::span<const UnitDefinition> units = units_of(dimension);
  const auto row = std::ranges::find(units, unit, &UnitDefinition::symbol);
  if (length == 0 || (row == units.end() && !unit.empty())) {
    if (const std::string symbols = with_time_symbols(input); symbols != input)
      return parse_quantity(symbols, dimension);
    const std::string corrected = respell_quantity(input, dimension);
    if (!corrected.empty()) return failure(write_hint(corrected));
    if (length == 0) return failure(examples_hint(example_values(dimension)));
  }
  if (has_leading_zero(number)) {
    return {{},
            Message("{} without leading zeros", noun()),
            write_hint("{}{}", strip_leading_zeros(number), input.substr(length))};
  }
  if (unit.empty()) {
    const auto plain = to_double(number);
    if (dimension == Dimension::fraction && plain && *plain > 0 && *plain <= 1) {
      // The user who writes 0.9995 means 99.95 %, not 0.9995 %.
      return {{}, Message("{} with a unit", noun()), write_hint("{:.10g} %", *plain * 100.0)};
    }
    if (dimension == Dimension::duration) {
      return {{},
              Message("{} with a unit", noun()),
              unit_choices_hint(number, {"s", "h", "d", "y"}, "")};
    }
    return {{},
            Message("{} with a unit", noun()),
            hint_to_write(
                "write {}, if that is the unit",
                fmt::format("{}{}{}", number, space_before_unit(dimension), units.front().symbol))};
  }
  if (row != units.end()) {
    const auto value = to_double(number);
    if (!value || !std::isfinite(*value * row->si_factor)) {
      return {{}, Message("{} within floating-point range", noun()), {}};
    }
    return {to_si_units(number, *value, row->si_factor), {}, {}};
  }
  if (const std::size_t dots = input.find(".."); dots != std::string_view::npos) {
    return failure(range_midpoint_hint(trim_spaces(input.substr(0, dots)),
                                       trim_spaces(input.substr(dots + 2)), dimension));
  }
  const bool is_word =
      std::ranges::none_of(unit, [](char c) { return is_digit(c) || c == ' ' || c == ':'; });
  if (!is_word || number[0] == '-') return failure(examples_hint(example_values(dimension)));
  return failure(unit_choices_hint(number, similar_unit_symbols(unit, dimension),
                                   space_before_unit(dimension)));
}

}  // namespace nines
