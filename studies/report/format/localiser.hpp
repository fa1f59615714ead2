// Localisation of reports. Each phrase is written where it is used, in English and in Korean.
#pragma once

#include <string>
#include <vector>

#include <fmt/format.h>

#include "topologies/importing/common/bilingual_text.hpp"

namespace nines::report {

enum class Language : unsigned char { english, korean };

class Localiser {
 public:
  explicit Localiser(Language language) : is_korean_(language == Language::korean) {}

  /// Formats `args` with the selected language's format string. In the Korean one, never put a
  /// particle after a name, because its form depends on how the name is pronounced.
  template <class... Args>
  std::string operator()(const char* english, const char* korean, const Args&... args) const {
    return fmt::vformat(is_korean_ ? korean : english, fmt::make_format_args(args...));
  }

  const std::string& operator()(const BilingualText& text) const {
    return is_korean_ ? text.korean : text.english;
  }

  /// Formats a duration with up to two units: "1 h 45 min", "1시간 45분".
  std::string duration(double seconds) const;
  /// Formats an imprecise duration to two significant digits: "19 h", "9.7 h".
  std::string rough_duration(double seconds) const;
  /// Formats two durations in one unit, to the digits that tell them apart: "43 to 49 min".
  std::string duration_range(double low_s, double high_s) const;
  /// Formats a duration in the unit and to the digits of `duration_range(low_s, high_s)`.
  std::string duration_within(double seconds, double low_s, double high_s) const;
  /// Formats a whole percentage: "35 %". Uses "<1 %" and ">99 %" rather than rounding to 0 or 100.
  std::string rounded_percent(double share) const;
  /// Formats a percentage with all its digits, as for an objective: "99.99 %".
  std::string exact_percent(double share) const;
  /// Joins names as "a, b and c" or, with over `max_names` + 1 of them, as "a, b, c and 4 more".
  std::string join_names(const std::vector<std::string>& names, std::size_t max_names = 3) const;

 private:
  std::string translate_units(const std::string& english) const;
  bool is_korean_;
};

/// Formats a value to two significant digits, with thousands separators.
std::string format_two_significant_digits(double value);

}  // namespace nines::report
