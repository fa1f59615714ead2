#include "studies/report/summary/wording.hpp"

#include <array>
#include <cmath>
#include <map>
#include <sstream>

#include "engine/base/lists.hpp"
#include "studies/report/text.hpp"

namespace nines::cli {

std::string rough(double value) {
  if (!(value > 0) || std::isinf(value)) return number(value);
  const double digit = std::pow(10.0, std::floor(std::log10(value)) - 1.0);
  return number(std::round(value / digit) * digit);
}

std::string Wording::in_units(const std::string& english) const {
  static const std::map<std::string, std::string> kUnits{
      {"y", "년"}, {"d", "일"}, {"h", "시간"}, {"min", "분"}, {"s", "초"}};
  if (!korean_) return english;
  std::istringstream words(english);
  std::string out;
  for (std::string amount, unit; words >> amount; unit.clear()) {
    words >> unit;
    out.append(out.empty() ? "" : " ")
        .append(amount)
        .append(kUnits.contains(unit) ? kUnits.at(unit) : unit);
  }
  return out;
}

std::string Wording::time(double seconds) const { return in_units(duration(seconds)); }

std::string Wording::rough_time(double seconds) const {
  using Unit = std::pair<double, const char*>;
  for (const auto& [size_s, unit] :
       std::array{Unit{86400.0, " d"}, Unit{3600.0, " h"}, Unit{60.0, " min"}, Unit{1.0, " s"},
                  Unit{1e-3, " ms"}, Unit{1e-6, " µs"}}) {
    if (seconds >= (size_s > 1.0 ? 1.5 : 1.0) * size_s)
      return in_units(rough(seconds / size_s) + unit);
  }
  return time(seconds);
}

std::string Wording::share(double share) const {
  const double percent = 100.0 * share;
  const std::string amount = percent > 0 && percent < 0.5       ? "<1"
                             : percent < 100 && percent >= 99.5 ? ">99"
                                                                : fmt::format("{:.0f}", percent);
  return (*this)("{} %", "{}%", amount);
}

std::string Wording::target(double share) const {
  return (*this)("{:.10g} %", "{:.10g}%", 100.0 * share);
}

std::string Wording::names(const std::vector<std::string>& names, std::size_t most) const {
  if (names.size() > most + 1) {
    return (*this)("{} and {} more", "{} 외 {}개", joined(first_of(names, most), ", "),
                   grouped(names.size() - most));
  }
  if (names.size() < 2) return joined(names, "");
  return (*this)("{} and {}", "{}, {}", joined(first_of(names, names.size() - 1), ", "),
                 names.back());
}

}  // namespace nines::cli
