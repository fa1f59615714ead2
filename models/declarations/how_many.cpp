#include "models/declarations/how_many.hpp"

#include <charconv>
#include <cmath>

namespace nines {

int HowMany::of(std::size_t members, Rounding rounding) const {
  if (!is_share) return static_cast<int>(number);
  constexpr double kError = 1e-9;  // 7 % of 100 are 7
  const double part = number * static_cast<double>(members);
  const double whole = rounding == Rounding::up     ? std::ceil(part - kError)
                       : rounding == Rounding::down ? std::floor(part + kError)
                                                    : std::floor(part + 0.5 + kError);
  return static_cast<int>(whole);
}

double HowMany::share_of(std::size_t members) const {
  return is_share ? number : number / static_cast<double>(members);
}

std::optional<HowMany> how_many_of(std::string text) {
  if (text == "all") return HowMany{1.0, true};
  HowMany part;
  part.at_most = text.starts_with("up to ");
  text.erase(0, part.at_most ? 6 : text.starts_with('+') ? 1 : 0);
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, part.number);
  std::string unit(rest, end);
  std::erase(unit, ' ');
  part.is_share = unit == "%";
  if (part.is_share) part.number /= 100.0;
  const bool whole = unit.empty() && !part.at_most && part.number == std::floor(part.number);
  const bool fits = part.number >= 0 && part.number <= (part.is_share ? 1.0 : 1e6);
  if (error != std::errc() || !fits || !(whole || part.is_share)) return std::nullopt;
  return part;
}

}  // namespace nines
