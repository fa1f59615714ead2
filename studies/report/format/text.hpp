// Text formatting for all reports: numbers, durations, confidence intervals and terminal colours.
#pragma once

#include <cmath>
#include <cstdio>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "models/declarations/measure.hpp"
#include "studies/report/format/output_options.hpp"

namespace nines::report {

/// True if the upper confidence limit is infinite, or over a million times the estimate.
inline bool lacks_upper_limit(const Estimate& e) {
  return std::isinf(e.high) || (e.value > 0 && e.high > 1e6 * e.value);
}

/// True if the confidence interval of a share reaches from 0 to 100 %, and so says nothing.
inline bool spans_all_shares(const Estimate& share) { return share.low <= 0 && share.high >= 1; }

/// Formats a confidence interval as "1.2 … 3.4" or "1.2 … no bound", applying `format` to each
/// limit.
template <class Format>
std::string format_interval(const Estimate& e, Format format) {
  return fmt::format("{} … {}", format(e.low), lacks_upper_limit(e) ? "no bound" : format(e.high));
}

/// Styles terminal text with ANSI escape codes, or leaves it plain if colour is disabled.
class AnsiStyle {
 public:
  explicit AnsiStyle(bool enabled) : enabled_(enabled) {}
  explicit AnsiStyle(const OutputOptions& options);  ///< enables colour if stdout should have it
  std::string bold(const std::string& text) const { return with_escape_code("1", text); }
  std::string faint(const std::string& text) const { return with_escape_code("2", text); }
  std::string good(const std::string& text) const { return with_escape_code("32", text); }
  std::string bad(const std::string& text) const { return with_escape_code("31", text); }
  std::string warning(const std::string& text) const { return with_escape_code("33", text); }
  /// Returns the note that replaces an uninformative confidence interval.
  std::string too_few_samples_note() const { return faint("  (too few samples for an interval)"); }
  /// Returns the confidence interval as faint text: "  (1.2 … 3.4)" or "  (1.2 or more)".
  template <class Format>
  std::string interval_text(const Estimate& e, Format format) const {
    if (!lacks_upper_limit(e)) return faint("  (" + format_interval(e, format) + ")");
    return e.low > 0 ? faint(fmt::format("  ({} or more)", format(e.low))) : too_few_samples_note();
  }
  /// Returns the value, `suffix` and the confidence interval: "2.5 a year  (1.2 … 3.4)".
  template <class Format>
  std::string estimate_text(const Estimate& e, Format format,
                            const std::string& suffix = "") const {
    return format(e.value) + (suffix.empty() ? "" : " ") + suffix + interval_text(e, format);
  }
  bool is_enabled() const { return enabled_; }

 private:
  std::string with_escape_code(const char* code, const std::string& text) const {
    return enabled_ ? std::string("\x1b[") + code + "m" + text + "\x1b[0m" : text;
  }
  bool enabled_;
};

/// True if output to `file_descriptor` should be coloured. With `ColorChoice::automatic`, it must
/// be a terminal, NO_COLOR must be unset or empty, and TERM must not be "dumb".
bool wants_color(ColorChoice choice, std::FILE* stream);

/// Formats a duration with at most two units: "2 h 31 min", "41 s", "3.2 ms".
std::string format_duration(double seconds);
/// Removes every "domain:" prefix: "domain:rack-a power" becomes "rack-a power".
std::string strip_failure_domain_prefix(std::string name);
/// Formats a period in whole years, days or hours if that is exact: "1 year", "90 days", "36 h".
std::string format_period(double seconds);
/// Formats an integer with commas as thousands separators.
std::string format_integer(std::uint64_t value);
/// Rounds to a whole amount and adds thousands separators. A negative value becomes "0".
std::string format_money(double value);
/// Formats a count with its noun, in the plural if needed: "1 design", "2,000 designs".
std::string format_count(std::uint64_t count, const std::string& noun);
/// Formats without an exponent: to three significant digits, or as an integer from 100 upwards.
std::string format_number(double value);
/// Formats to `digits` significant digits with no exponent, unless the value is below 1e-9.
std::string format_decimal(double value, int digits);
/// Formats a number of nines as "3.52", or as ">9" above `kMaxNines`.
std::string format_nines(double nines, int decimals = 2);
/// Formats a percentage without the % sign, to the second significant digit of `half_width`.
std::string format_percent_digits(double share, double half_width);
/// Formats 1 - `unavailability` as a percentage without the % sign, to the first digit of its
/// half-width. Never rounds up to a nine that is not reached: 99.8996 % is not "99.90".
std::string format_availability_digits(const Estimate& unavailability);
/// Returns the width in terminal columns, ignoring ANSI escapes.
std::size_t display_width(const std::string& text);
std::size_t character_count(const std::string& text);
std::string capitalise(std::string text);
std::string with_non_breaking_spaces(const std::string& text);
std::string pad_right(const std::string& text, std::size_t width);
/// Returns `text` if it has at most `width` characters, else a prefix and an ellipsis.
std::string truncate_text(const std::string& text, std::size_t width);
/// Wraps `text` at spaces to `width` columns. Lines after the first begin with `indent`.
std::string wrap_text(const std::string& text, std::size_t width, const std::string& indent);
/// Width of the label column in a `labelled_line` of terminal output.
inline constexpr std::size_t kLabelWidth = 17;
std::string labelled_line(const std::string& label, const std::string& text);

}  // namespace nines::report
