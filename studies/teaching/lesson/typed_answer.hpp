// Reads the values that students type, in English or Korean. Each function returns nullopt if the
// text is no value of its kind.
#pragma once

#include <optional>
#include <string>

namespace nines {

/// Reads "99.9 %", "99,9 percent", "0.999" or "three nines".
std::optional<double> parse_typed_availability(const std::string& typed);
/// Reads "2 h 37 min", "about 2,6 hours", "half an hour" or "2시간 37분", in seconds.
std::optional<double> parse_typed_duration(const std::string& typed);
/// Also reads "26.8 hours per year" and "한 달에 2시간", in seconds per year.
std::optional<double> parse_typed_yearly_time(const std::string& typed);

}  // namespace nines
