#include "studies/report/summary/localiser.hpp"

#include <array>
#include <cmath>
#include <map>
#include <sstream>

#include "engine/base/lists.hpp"
#include "studies/report/text.hpp"

namespace nines::report {

std::string format_two_significant_digits(double value) {
  if (!(value > 0) || std::isinf(value)) return format_number(value);
  const double last_digit = std::pow(10.0, std::floor(std::log10(value)) - 1.0);
  return format_number(std::round(value / last_digit) * last_digit);
}

std::string Localiser::translate_units(const std::string& english) const {
  static const std::map<std::string, std::string> kKoreanUnits{
      {"y", "년"}, {"d", "일"}, {"h", "시간"}, {"min", "분"}, {"s", "초"}};
  if (!is_korean_) return english;
  std::istringstream words(english);
  std::string out;
  for (std::string amount, unit; words >> amount; unit.clear()) {
    words >> unit;
    out.append(out.empty() ? "" : " ")
        .append(amount)
        .append(kKoreanUnits.contains(unit) ? kKoreanUnits.at(unit) : unit);
  }
  return out;
}

std::string Localiser::duration(double seconds) const {
  return translate_units(format_duration(seconds));
}

std::string Localiser::rough_duration(double seconds) const {
  using Unit = std::pair<double, const char*>;
  for (const auto& [unit_s, unit] :
       std::array{Unit{86400.0, " d"}, Unit{3600.0, " h"}, Unit{60.0, " min"}, Unit{1.0, " s"},
                  Unit{1e-3, " ms"}, Unit{1e-6, " µs"}}) {
    if (seconds >= (unit_s > 1.0 ? 1.5 : 1.0) * unit_s)
      return translate_units(format_two_significant_digits(seconds / unit_s) + unit);
  }
  return duration(seconds);
}

std::string Localiser::rounded_percent(double share) const {
  const double percent = 100.0 * share;
  const std::string amount = percent > 0 && percent < 0.5       ? "<1"
                             : percent < 100 && percent >= 99.5 ? ">99"
                                                                : fmt::format("{:.0f}", percent);
  return (*this)("{} %", "{}%", amount);
}

std::string Localiser::exact_percent(double share) const {
  return (*this)("{:.10g} %", "{:.10g}%", 100.0 * share);
}

std::string Localiser::join_names(const std::vector<std::string>& names,
                                  std::size_t max_names) const {
  if (names.size() > max_names + 1) {
    return (*this)("{} and {} more", "{} 외 {}개", join(first_n(names, max_names), ", "),
                   format_integer(names.size() - max_names));
  }
  if (names.size() < 2) return join(names, "");
  return (*this)("{} and {}", "{}, {}", join(first_n(names, names.size() - 1), ", "), names.back());
}

}  // namespace nines::report
