#include "models/declarations/count_or_share.hpp"

#include <charconv>
#include <cmath>

namespace nines {

int CountOrShare::to_count(std::size_t members, Rounding rounding) const {
  if (!is_share) return static_cast<int>(value);
  constexpr double kTolerance = 1e-9;  // so that 7 % of 100 is 7 despite floating-point error
  const double exact = value * static_cast<double>(members);
  const double rounded = rounding == Rounding::up     ? std::ceil(exact - kTolerance)
                         : rounding == Rounding::down ? std::floor(exact + kTolerance)
                                                      : std::floor(exact + 0.5 + kTolerance);
  return static_cast<int>(rounded);
}

double CountOrShare::to_share(std::size_t members) const {
  return is_share ? value : value / static_cast<double>(members);
}

std::optional<CountOrShare> parse_count_or_share(std::string text) {
  if (text == "all") return CountOrShare{1.0, true};
  CountOrShare result;
  result.is_max_of_random_share = text.starts_with("up to ");
  text.erase(0, result.is_max_of_random_share ? 6 : text.starts_with('+') ? 1 : 0);
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, result.value);
  std::string unit(rest, end);
  std::erase(unit, ' ');
  result.is_share = unit == "%";
  if (result.is_share) result.value /= 100.0;
  const bool is_integer =
      unit.empty() && !result.is_max_of_random_share && result.value == std::floor(result.value);
  const bool in_range = result.value >= 0 && result.value <= (result.is_share ? 1.0 : 1e6);
  if (error != std::errc() || !in_range || !(is_integer || result.is_share)) return std::nullopt;
  return result;
}

}  // namespace nines
