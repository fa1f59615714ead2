#include "topologies/language/spelled.hpp"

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
#include "topologies/language/words.hpp"

namespace nines {
namespace {

/// Of a number that is too large for a double, 1: the hint then shows the unit alone.
double value_of(const std::string& number) { return parse_number(number).value.value_or(1.0); }

struct Spelling {
  std::string_view words;  ///< with a blank before and behind each
  std::string_view symbol;
};

constexpr std::array kSizes{
    Spelling{" b byte bytes ", "B"}, Spelling{" k kb ", "kB"}, Spelling{" m mb ", "MB"},
    Spelling{" g gb ", "GB"},        Spelling{" t tb ", "TB"}, Spelling{" p pb ", "PB"},
};
constexpr std::array kBinary{
    Spelling{" ki kib ", "kB"}, Spelling{" mi mib ", "MB"}, Spelling{" gi gib ", "GB"},
    Spelling{" ti tib ", "TB"}, Spelling{" pi pib ", "PB"},
};
constexpr std::array kMoney{
    Spelling{" $ us$ usd dollar dollars ", "USD"},
    Spelling{" € eur euro euros ", "EUR"},
    Spelling{" £ gbp pound pounds ", "GBP"},
    Spelling{" ₩ krw won ", "KRW"},
    Spelling{" jpy yen ", "JPY"},
    Spelling{" cny rmb yuan ", "CNY"},
    Spelling{" chf franken francs ", "CHF"},
    Spelling{" ₹ inr rupee rupees ", "INR"},
};

template <std::size_t N>
std::string_view symbol_of(const std::array<Spelling, N>& spellings, const std::string& word) {
  if (word.empty() || word.find(' ') != std::string::npos) return {};
  for (const Spelling& each : spellings) {
    if (each.words.find(" " + word + " ") != std::string_view::npos) return each.symbol;
  }
  return {};
}

std::string lower(std::string_view text) {
  std::string out(text);
  for (char& c : out) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return out;
}

std::string without_blanks(std::string_view text) {
  std::string out(text);
  std::erase(out, ' ');
  return out;
}

/// "min" of "minutes"; empty: no unit of the language is as long.
std::string_view symbol_of_time(const std::string& word) {
  if (word == "m") return "min";
  if (word == "a") return "y";
  const std::optional<double> size_s = seconds_of_unit(folded(word));
  for (const char* symbol : {"us", "ms", "s", "min", "h", "d", "week", "month", "y"}) {
    if (size_s && size_s == seconds_of_unit(symbol)) return symbol;
  }
  return {};
}

/// 4 years, 1h 30m, 01:30, PT1H30M.
std::string of_duration(const std::string& text) {
  const std::size_t digits = number_length(text);
  if (digits > 0) {
    const std::string_view symbol = symbol_of_time(without_blanks(text.substr(digits)));
    if (!symbol.empty()) return text.substr(0, digits) + std::string(symbol);
  }
  const auto time = time_of_cell(text, DecimalMark::point, 0.0);
  const bool is_one = time && time->has_unit && !time->and_more && time->amount >= 0;
  return is_one ? written_duration(time->amount) : std::string();
}

/// "min" of "per minute", "rpm", "requests/min".
std::string period_of(const std::string& unit) {
  const std::string word = without_blanks(unit);
  for (const char* each : {"rps", "qps", "tps", "iops", "hz"}) {
    if (word == each) return "s";
  }
  if (word == "rpm") return "min";
  const std::size_t per = unit.find("per ");
  const std::size_t slash = unit.find('/');
  if (per == std::string::npos && slash == std::string::npos) return {};
  const std::size_t begin = slash == std::string::npos ? per + 4 : slash + 1;
  return std::string(symbol_of_time(without_blanks(unit.substr(begin))));
}

/// 5/ms is 5000/s: the language has rates by s, min, h, d and y.
std::string of_rate(const std::string& number, const std::string& unit) {
  const std::string period = period_of(unit);
  if (period.empty()) return {};
  for (const auto& [symbol, as, factor] :
       std::initializer_list<std::tuple<const char*, const char*, double>>{
           {"ms", "s", 1e3}, {"us", "s", 1e6}, {"week", "d", 1.0 / 7.0}, {"month", "y", 12.0}}) {
    if (period == symbol) return fmt::format("{:.6g}/{}", value_of(number) * factor, as);
  }
  return fmt::format("{}/{}", number, period);
}

std::string of_size(const std::string& number, const std::string& unit) {
  if (const std::string_view symbol = symbol_of(kSizes, unit); !symbol.empty()) {
    return number + std::string(symbol);
  }
  for (std::size_t i = 0; i < kBinary.size(); ++i) {
    if (kBinary[i].words.find(" " + unit + " ") == std::string_view::npos || unit.empty()) continue;
    const double more = std::pow(1.024, static_cast<double>(i + 1));
    return fmt::format("{:.4g}{}", value_of(number) * more, kBinary[i].symbol);
  }
  return {};
}

/// Mbps and Mb/s are bits, MBps and MB/s bytes.
std::string of_throughput(const std::string& number, std::string unit) {
  unit = without_blanks(unit);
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
  if (rest == "iB") return of_size(number, lower(unit)) + "/s";
  if (rest == "B") return number + letter + "B/s";
  const bool bits = rest == "b" || lower(rest) == "bit" || lower(rest) == "bits";
  return bits ? number + letter + "bit/s" : std::string();
}

/// $4000, 4000 dollars, USD 4000; and these per month.
std::string of_money(std::string_view text, bool rate) {
  std::string all = lower(text);
  const auto digit = std::ranges::find_if(all, is_digit);
  const auto begin = static_cast<std::size_t>(digit - all.begin());
  if (const auto plain = without_separators(all.substr(begin), false)) {
    all = all.substr(0, begin) + *plain;
  }
  const std::size_t length = number_length(std::string_view(all).substr(begin));
  if (length == 0) return {};
  const std::string behind = all.substr(begin + length);
  const std::size_t per = std::min(behind.find('/'), behind.find("per "));
  std::string currency = without_blanks(all.substr(0, begin) + behind.substr(0, per));
  const std::string_view symbol = symbol_of(kMoney, currency);
  if (symbol.empty()) return {};
  std::string amount = fmt::format("{} {}", all.substr(begin, length), symbol);
  if (!rate) return amount;
  const std::string period = per == std::string::npos ? "" : period_of(behind.substr(per));
  return period.empty() ? period : amount + "/" + period;
}

/// 4k USD is 4000 USD, and 1.5M/d 1500000/d.
std::string with_all_digits(const std::string& text) {
  const auto begin = static_cast<std::size_t>(std::ranges::find_if(text, is_digit) - text.begin());
  const std::size_t end = begin + number_length(std::string_view(text).substr(begin));
  if (end == begin || end >= text.size()) return text;
  const double factor = text[end] == 'k' || text[end] == 'K' ? 1e3 : text[end] == 'M' ? 1e6 : 0.0;
  const bool alone =
      end + 1 == text.size() || std::isalpha(static_cast<unsigned char>(text[end + 1])) == 0;
  if (factor == 0.0 || !alone) return text;
  return fmt::format("{}{:.15g}{}", text.substr(0, begin),
                     value_of(text.substr(begin, end - begin)) * factor, text.substr(end + 1));
}

/// 12 000, 12'000 and 12_000 are 12000.
std::string without_groups(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto digit = [&](std::size_t at) { return at < text.size() && is_digit(text[at]); };
    const bool parts = i > 0 && digit(i - 1) && digit(i + 1) && digit(i + 2) && digit(i + 3) &&
                       !digit(i + 4) && std::string_view(" '_").find(text[i]) != text.npos;
    if (!parts) out += text[i];
  }
  return out;
}

}  // namespace

std::string written_duration(double seconds) {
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

std::optional<std::string> without_separators(std::string_view text, bool is_share) {
  const auto digit = [&](std::size_t at) { return at < text.size() && is_digit(text[at]); };
  std::vector<std::size_t> at;  // of the separators
  std::size_t end = !text.empty() && (text[0] == '-' || text[0] == '+') ? 1 : 0;
  const std::size_t begin = end;
  while (digit(end) || (end > begin && end < text.size() && digit(end + 1) &&
                        (text[end] == ',' || text[end] == '.'))) {
    if (!digit(end)) at.push_back(end);
    ++end;
  }
  if (at.empty() || (at.size() == 1 && text[at[0]] == '.')) return std::nullopt;
  const char last = text[at.back()];
  const bool once = std::ranges::count_if(at, [&](std::size_t i) { return text[i] == last; }) == 1;
  const bool groups =
      at.size() == 1 && end - at[0] == 4 && at[0] - begin <= 3 && text[begin] != '0' && !is_share;
  std::string out(text);
  for (std::size_t i = at.size(); i-- > 0;) {
    if (i + 1 == at.size() && once && !groups) {
      out[at[i]] = '.';
    } else {
      out.erase(at[i], 1);
    }
  }
  return out;
}

std::string respelled(std::string_view given, Dimension dimension) {
  const bool counts = dimension == Dimension::money || dimension == Dimension::money_rate ||
                      dimension == Dimension::rate || dimension == Dimension::writes;
  const std::string text = counts ? with_all_digits(without_groups(given)) : without_groups(given);
  const std::size_t length = number_length(text);
  const std::string number = text.substr(0, length);
  const std::string unit = text.substr(std::min(text.find_first_not_of(' ', length), text.size()));
  std::string meant;
  if (dimension == Dimension::money || dimension == Dimension::money_rate) {
    meant = of_money(text, dimension == Dimension::money_rate);
  } else if (dimension == Dimension::duration) {
    meant = of_duration(text);
  } else if (length == 0) {
    return {};
  } else if (dimension == Dimension::rate) {
    meant = of_rate(number, lower(unit));
  } else if (dimension == Dimension::size) {
    meant = of_size(number, lower(unit));
  } else if (dimension == Dimension::throughput) {
    meant = of_throughput(number, unit);
  } else if (dimension == Dimension::fraction) {
    const std::string word = lower(unit);
    if (word == "percent" || word == "pct" || word == "per cent") meant = number + " %";
    if (word == "‰") meant = fmt::format("{:.10g} %", value_of(number) / 10.0);
  }
  if (meant.empty() && text != given) meant = text;
  // A text that is spelled rightly already has another fault, and parsing it would lead back here.
  return !meant.empty() && meant != given && parse_quantity(meant, dimension).value ? meant
                                                                                    : std::string();
}

}  // namespace nines
