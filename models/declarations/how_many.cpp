#include "models/declarations/how_many.hpp"

#include <charconv>
#include <cmath>

namespace nines {

int HowMany::count_of(std::size_t members, Rounding rounding) const {
  if (!is_share) return static_cast<int>(number);
  constexpr double kTolerance = 1e-9;  // so that 7 % of 100 is 7 despite floating-point error
  const double exact = number * static_cast<double>(members);
  const double rounded = rounding == Rounding::up     ? std::ceil(exact - kTolerance)
                         : rounding == Rounding::down ? std::floor(exact + kTolerance)
                                                      : std::floor(exact + 0.5 + kTolerance);
  return static_cast<int>(rounded);
}

double HowMany::share_of(std::size_t members) const {
  return is_share ? number : number / static_cast<double>(members);
}

std::optional<HowMany> parse_how_many(std::string text) {
  if (text == "all") return HowMany{1.0, true};
  HowMany result;
  result.is_upper_bound = text.starts_with("up to ");
  text.erase(0, result.is_upper_bound ? 6 : text.starts_with('+') ? 1 : 0);
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, result.number);
  std::string unit(rest, end);
  std::erase(unit, ' ');
  result.is_share = unit == "%";
  if (result.is_share) result.number /= 100.0;
  const bool is_integer =
      unit.empty() && !result.is_upper_bound && result.number == std::floor(result.number);
  const bool in_range = result.number >= 0 && result.number <= (result.is_share ? 1.0 : 1e6);
  if (error != std::errc() || !in_range || !(is_integer || result.is_share)) return std::nullopt;
  return result;
}

}  // namespace nines
