// Words patterns, messages and durations in one language. Patterns are written in English where
// they are used, and korean.po holds their translations.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "engine/base/message.hpp"

namespace nines::report {

enum class Language : unsigned char { english, korean };

class Localiser {
 public:
  explicit Localiser(Language language) : is_korean_(language == Language::korean) {}

  /// Works like `fmt::format`. A pattern that the catalogue lacks stays in English.
  template <class... Args>
  std::string operator()(const char* pattern, const Args&... args) const {
    if constexpr (sizeof...(args) == 0) return std::string(translate(pattern, context_));
    return fill(pattern, fmt::make_format_args(args...));
  }

  using FormatFigure = std::function<std::string(Message::Figure)>;
  std::string operator()(const Message& message, FormatFigure format_figure = {}) const;

  /// Returns a localiser for a pattern that has several translations, one for each `context`.
  Localiser in_context(const char* context) const {
    Localiser result = *this;
    result.context_ = context;
    return result;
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
  std::string_view translate(std::string_view pattern, std::string_view context) const;
  std::string fill(const char* pattern, fmt::format_args arguments) const;
  std::string translate_units(const std::string& english) const;

  bool is_korean_;
  const char* context_ = "";
};

/// Returns the English texts, for the outputs that are never translated.
std::vector<std::string> in_english(const std::vector<Message>& messages);

/// Formats a value to two significant digits, with thousands separators.
std::string format_two_significant_digits(double value);

}  // namespace nines::report
