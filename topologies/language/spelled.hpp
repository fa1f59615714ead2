// Quantities as people, clocks and other programs spell them, in the words of the language.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "models/declarations/units.hpp"

namespace nines {

inline bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// "2h" of "02:00:00", "90min" of "1h 30m", "4y" of "4 years", "12000/min" of "12,000 per minute",
/// "4000 USD" of "$4,000". Empty: it is not known what is meant.
std::string respelled(std::string_view text, Dimension dimension);

/// Seconds in the largest unit of which they are a whole number: "90min".
std::string written_duration(double seconds);

/// A text that begins with a number whose thousands or decimals a comma parts, or whose thousands
/// points do: with that number as the language writes it. "1.234,5 GB" becomes "1234.5 GB". A
/// single comma with three digits behind it parts thousands: "12,000 EUR" becomes "12000 EUR".
/// Shares seldom have thousands: "99,950 %" becomes "99.950 %". Nothing if there is no such number.
std::optional<std::string> without_separators(std::string_view text, bool is_share);

}  // namespace nines
