#include "topologies/language/unit_spelling.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <initializer_list>
#include <tuple>
#include <vector>

#include <fmt/format.h>

#include "topologies/language/csv_times.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

/// Returns 1 if `number` does not parse, e.g. on overflow, so that the hint still shows the unit.
double parse_number_or_one(const std::string& number) {
  return parse_number(number).value.value_or(1.0);
}

struct UnitSymbolAliases {
  std::string_view aliases;  ///< other spellings, each with a space on both sides
  std::string_view symbol;
};

constexpr std::array kSizeSpellings{
    UnitSymbolAliases{" b byte bytes ", "B"}, UnitSymbolAliases{" k kb ", "kB"},
    UnitSymbolAliases{" m mb ", "MB"},        UnitSymbolAliases{" g gb ", "GB"},
    UnitSymbolAliases{" t tb ", "TB"},        UnitSymbolAliases{" p pb ", "PB"},
};
constexpr std::array kBinarySizeSpellings{
    UnitSymbolAliases{" ki kib ", "kB"}, UnitSymbolAliases{" mi mib ", "MB"},
    UnitSymbolAliases{" gi gib ", "GB"}, UnitSymbolAliases{" ti tib ", "TB"},
    UnitSymbolAliases{" pi pib ", "PB"},
};
constexpr std::array kCurrencySpellings{
    UnitSymbolAliases{" $ us$ usd dollar dollars ", "USD"},
    UnitSymbolAliases{" € eur euro euros ", "EUR"},
    UnitSymbolAliases{" £ gbp pound pounds ", "GBP"},
    UnitSymbolAliases{" ₩ krw won ", "KRW"},
    UnitSymbolAliases{" jpy yen ", "JPY"},
    UnitSymbolAliases{" cny rmb yuan ", "CNY"},
    UnitSymbolAliases{" chf franken francs ", "CHF"},
    UnitSymbolAliases{" ₹ inr rupee rupees ", "INR"},
};

template <std::size_t N>
std::string_view find_unit_symbol(const std::array<UnitSymbolAliases, N>& spellings,
                                  const std::string& word) {
  if (word.empty() || word.contains(' ')) return {};
  for (const UnitSymbolAliases& spelling : spellings) {
    if (spelling.aliases.contains(" " + word + " ")) return spelling.symbol;
  }
  return {};
}

std::string to_lower_copy(std::string_view text) {
  std::string out(text);
  for (char& c : out) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return out;
}

std::string remove_spaces(std::string_view text) {
  std::string out(text);
  std::erase(out, ' ');
  return out;
}

/// Maps a word such as "minutes" to "min". Returns "" if the language has no such unit.
std::string_view time_unit_symbol(const std::string& word) {
  if (word == "m") return "min";
  if (word == "a") return "y";
  const std::optional<double> unit_s = seconds_per_unit(fold_text(word));
  for (const char* symbol : {"us", "ms", "s", "min", "h", "d", "week", "month", "y"}) {
    if (unit_s && unit_s == seconds_per_unit(symbol)) return symbol;
  }
  return {};
}

/// Recognises durations such as "4 years", "1h 30m", "01:30" and "PT1H30M".
std::string respell_duration(const std::string& text) {
  const std::size_t digits = number_prefix_length(text);
  if (digits > 0) {
    const std::string_view symbol = time_unit_symbol(remove_spaces(text.substr(digits)));
    if (!symbol.empty()) return text.substr(0, digits) + std::string(symbol);
  }
  const auto time = parse_cell_duration(text, DecimalMark::point, 0.0);
  const bool is_duration =
      time && time->has_unit && !time->is_censored && time->seconds_or_bare_number >= 0;
  return is_duration ? format_exact_duration(time->seconds_or_bare_number) : std::string();
}

/// Returns the time unit of a rate: "min" for "per minute", "rpm" or "requests/min".
std::string time_unit_of_rate(const std::string& unit) {
  const std::string word = remove_spaces(unit);
  for (const char* alias : {"rps", "qps", "tps", "iops", "hz"}) {
    if (word == alias) return "s";
  }
  if (word == "rpm") return "min";
  const std::size_t per = unit.find("per ");
  const std::size_t slash = unit.find('/');
  if (per == std::string::npos && slash == std::string::npos) return {};
  const std::size_t begin = slash == std::string::npos ? per + 4 : slash + 1;
  return std::string(time_unit_symbol(remove_spaces(unit.substr(begin))));
}

/// Converts to a period that the language supports (s, min, h, d, month, y): "5/ms" becomes
/// "5000/s".
std::string respell_rate(const std::string& number, const std::string& unit) {
  const std::string period = time_unit_of_rate(unit);
  if (period.empty()) return {};
  for (const auto& [symbol, target_symbol, factor] :
       std::initializer_list<std::tuple<const char*, const char*, double>>{
           {"ms", "s", 1e3}, {"us", "s", 1e6}, {"week", "d", 1.0 / 7.0}}) {
    if (period == symbol)
      return fmt::format("{:.6g}/{}", parse_number_or_one(number) * factor, target_symbol);
  }
  return fmt::format("{}/{}", number, period);
}

std::string respell_size(const std::string& number, const std::string& unit) {
  if (const std::string_view symbol = find_unit_symbol(kSizeSpellings, unit); !symbol.empty()) {
    return number + std::string(symbol);
  }
  for (std::size_t i = 0; i < kBinarySizeSpellings.size(); ++i) {
    if (!kBinarySizeSpellings[i].aliases.contains(" " + unit + " ") || unit.empty()) continue;
    const double binary_factor = std::pow(1.024, static_cast<double>(i + 1));
    return fmt::format("{:.5g}{}", parse_number_or_one(number) * binary_factor,
                       kBinarySizeSpellings[i].symbol);
  }
  return {};
}

/// Reads Mbps and Mb/s as bits per second, and MBps and MB/s as bytes per second.
std::string respell_throughput(const std::string& number, std::string unit) {
  unit = remove_spaces(unit);
  for (const char* end : {"/second", "/sec", "ps", "/s"}) {
    const std::string_view tail = end;
    if (!unit.ends_with(tail)) continue;
    unit.resize(unit.size() - tail.size());
    break;
  }
  if (unit.empty()) return {};
  const char scale = static_cast<char>(std::toupper(static_cast<unsigned char>(unit[0])));
  if (scale != 'K' && scale != 'M' && scale != 'G') return {};
  const std::string rest = unit.substr(1);
  const std::string letter(1, scale == 'K' ? 'k' : scale);
  if (rest == "iB") return respell_size(number, to_lower_copy(unit)) + "/s";
  if (rest == "B") return number + letter + "B/s";
  const bool is_bits = rest == "b" || to_lower_copy(rest) == "bit" || to_lower_copy(rest) == "bits";
  return is_bits ? number + letter + "bit/s" : std::string();
}

/// Recognises "$4000", "4000 dollars" and "USD 4000", followed by a period if `is_rate`.
std::string respell_money(std::string_view text, bool is_rate) {
  std::string lowered = to_lower_copy(text);
  const auto first_digit = std::ranges::find_if(lowered, is_digit);
  const auto begin = static_cast<std::size_t>(first_digit - lowered.begin());
  if (const auto plain = normalise_digit_separators(lowered.substr(begin), false)) {
    lowered = lowered.substr(0, begin) + *plain;
  }
  const std::size_t length = number_prefix_length(std::string_view(lowered).substr(begin));
  if (length == 0) return {};
  const std::string suffix = lowered.substr(begin + length);
  const std::size_t per = std::min(suffix.find('/'), suffix.find("per "));
  std::string currency = remove_spaces(lowered.substr(0, begin) + suffix.substr(0, per));
  const std::string_view symbol = find_unit_symbol(kCurrencySpellings, currency);
  if (symbol.empty()) return {};
  std::string amount = fmt::format("{} {}", lowered.substr(begin, length), symbol);
  if (!is_rate) return amount;
  const std::string period = per == std::string::npos ? "" : time_unit_of_rate(suffix.substr(per));
  return period.empty() ? period : amount + "/" + period;
}

/// Expands k and M: "4k USD" becomes "4000 USD", and "1.5M/d" becomes "1500000/d".
std::string expand_magnitude_suffix(const std::string& text) {
  const auto begin = static_cast<std::size_t>(std::ranges::find_if(text, is_digit) - text.begin());
  const std::size_t end = begin + number_prefix_length(std::string_view(text).substr(begin));
  if (end == begin || end >= text.size()) return text;
  const double factor = text[end] == 'k' || text[end] == 'K' ? 1e3 : text[end] == 'M' ? 1e6 : 0.0;
  const bool is_standalone =
      end + 1 == text.size() || std::isalpha(static_cast<unsigned char>(text[end + 1])) == 0;
  if (factor == 0.0 || !is_standalone) return text;
  return fmt::format("{}{:.15g}{}", text.substr(0, begin),
                     parse_number_or_one(text.substr(begin, end - begin)) * factor,
                     text.substr(end + 1));
}

/// Turns "12 000", "12'000" and "12_000" into "12000".
std::string remove_digit_grouping(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto has_digit_at = [&](std::size_t pos) {
      return pos < text.size() && is_digit(text[pos]);
    };
    const bool is_separator = i > 0 && has_digit_at(i - 1) && has_digit_at(i + 1) &&
                              has_digit_at(i + 2) && has_digit_at(i + 3) && !has_digit_at(i + 4) &&
                              std::string_view(" '_").find(text[i]) != text.npos;
    if (!is_separator) out += text[i];
  }
  return out;
}

}  // namespace

std::string with_time_symbols(std::string_view text) {
  constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyz";
  std::string out;
  while (!text.empty()) {
    const std::size_t begin = std::min(text.find_first_of(kLetters), text.size());
    const std::size_t end = std::min(text.find_first_not_of(kLetters, begin), text.size());
    const std::string_view word = text.substr(begin, end - begin);
    out += text.substr(0, begin);
    text.remove_prefix(end);
    const std::span<const TimeUnitWord> words = time_unit_words();
    const auto unit = std::ranges::find(
        words, word.ends_with('s') ? word.substr(0, word.size() - 1) : word, &TimeUnitWord::word);
    const std::size_t length = out.find_last_not_of(' ') + 1;
    const bool follows_number = length > 0 && (is_digit(out[length - 1]) || out[length - 1] == '/');
    if (unit != words.end() && out.ends_with(" per ")) {
      out.replace(out.size() - 5, 5, "/").append(unit->symbol);
    } else if (unit != words.end() && follows_number && word != unit->symbol) {
      out.erase(length).append(unit->symbol);
    } else {
      out += word;
    }
  }
  return out;
}

std::string format_exact_duration(double seconds) {
  static constexpr std::array<std::pair<double, const char*>, 5> kUnits{
      {{86400.0, "d"}, {3600.0, "h"}, {60.0, "min"}, {1.0, "s"}, {0.001, "ms"}}};
  for (const auto& [size, unit] : kUnits) {
    const double count = std::round(seconds / size);
    if (count >= 1 && std::fabs(count * size - seconds) < 1e-9 * seconds) {
      return fmt::format("{:.0f}{}", count, unit);
    }
  }
  return fmt::format("{}ms", seconds * 1000.0);
}

std::optional<std::string> normalise_digit_separators(std::string_view text, bool is_fraction) {
  const auto has_digit_at = [&](std::size_t pos) {
    return pos < text.size() && is_digit(text[pos]);
  };
  std::vector<std::size_t> separators;  // offsets of the points and commas in `text`
  std::size_t end = !text.empty() && (text[0] == '-' || text[0] == '+') ? 1 : 0;
  const std::size_t begin = end;
  while (has_digit_at(end) || (end > begin && end < text.size() && has_digit_at(end + 1) &&
                               (text[end] == ',' || text[end] == '.'))) {
    if (!has_digit_at(end)) separators.push_back(end);
    ++end;
  }
  if (separators.empty() || (separators.size() == 1 && text[separators[0]] == '.'))
    return std::nullopt;
  const char last = text[separators.back()];
  const bool is_unique =
      std::ranges::count_if(separators, [&](std::size_t i) { return text[i] == last; }) == 1;
  const bool is_thousands = separators.size() == 1 && end - separators[0] == 4 &&
                            separators[0] - begin <= 3 && text[begin] != '0' && !is_fraction;
  std::string out(text);
  for (std::size_t i = separators.size(); i-- > 0;) {
    if (i + 1 == separators.size() && is_unique && !is_thousands) {
      out[separators[i]] = '.';
    } else {
      out.erase(separators[i], 1);
    }
  }
  return out;
}

std::string respell_quantity(std::string_view given, Dimension dimension) {
  const bool allows_suffix = dimension == Dimension::money || dimension == Dimension::money_rate ||
                             dimension == Dimension::rate || dimension == Dimension::writes;
  const std::string text = allows_suffix ? expand_magnitude_suffix(remove_digit_grouping(given))
                                         : remove_digit_grouping(given);
  const std::size_t length = number_prefix_length(text);
  const std::string number = text.substr(0, length);
  const std::string unit = text.substr(std::min(text.find_first_not_of(' ', length), text.size()));
  std::string corrected;
  if (dimension == Dimension::money || dimension == Dimension::money_rate) {
    corrected = respell_money(text, dimension == Dimension::money_rate);
  } else if (dimension == Dimension::duration) {
    corrected = respell_duration(text);
  } else if (length == 0) {
    return {};
  } else if (dimension == Dimension::rate) {
    corrected = respell_rate(number, to_lower_copy(unit));
  } else if (dimension == Dimension::size) {
    corrected = respell_size(number, to_lower_copy(unit));
  } else if (dimension == Dimension::throughput) {
    corrected = respell_throughput(number, unit);
  } else if (dimension == Dimension::fraction) {
    const std::string word = to_lower_copy(unit);
    if (word == "percent" || word == "pct" || word == "per cent") corrected = number + " %";
    if (word == "‰") corrected = fmt::format("{:.10g} %", parse_number_or_one(number) / 10.0);
  }
  if (corrected.empty() && text != given) corrected = text;
  // If respelling changed nothing, the error lies elsewhere, and parsing would recurse forever.
  return !corrected.empty() && corrected != given && parse_quantity(corrected, dimension).value
             ? corrected
             : std::string();
}

}  // namespace nines
