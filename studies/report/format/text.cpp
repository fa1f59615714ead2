#include "studies/report/format/text.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <string_view>

#include <fmt/format.h>

#include "engine/base/utf8.hpp"
#include "engine/platform/terminal.hpp"
#include "models/declarations/units.hpp"
#include "studies/simulation/estimate/estimates.hpp"
#include "studies/sweeps/mpi_session.hpp"

namespace nines::report {
namespace {

std::string without_ansi_escapes(const std::string& text) {
  std::string out;
  bool in_escape = false;
  for (const char c : text) {
    if (c == '\x1b') in_escape = true;
    if (!in_escape) out += c;
    if (in_escape && c == 'm') in_escape = false;
  }
  return out;
}

}  // namespace

AnsiStyle::AnsiStyle(const OutputOptions& options) : enabled_(wants_color(options.color, stdout)) {}

bool wants_color(ColorChoice choice, std::FILE* stream) {
  if (choice != ColorChoice::automatic) return choice == ColorChoice::always;
  const char* no_color = std::getenv("NO_COLOR");
  if (no_color != nullptr && *no_color != '\0') return false;
  const char* term = std::getenv("TERM");
  if (term != nullptr && std::string_view(term) == "dumb") return false;
  // mpirun gives each rank a terminal, even if its own output goes to a file.
  return platform::is_terminal(stream) && !is_mpi_job();
}

std::string format_count(std::uint64_t count, const std::string& noun) {
  return format_integer(count) + " " + noun + (count == 1 ? "" : "s");
}

std::string format_number(double value) {
  if (std::isinf(value)) return "∞";
  const double magnitude = std::fabs(value);
  if (magnitude == 0) return "0";
  if (magnitude >= 99.95 && magnitude < 1e15)
    return format_integer(static_cast<std::uint64_t>(std::llround(magnitude)));
  return magnitude >= 1e15 ? ">999,999,999,999,999" : format_decimal(value, 3);
}

std::string format_nines(double nines, int decimals) {
  return nines > kMaxNines ? ">9" : fmt::format("{:.{}f}", nines > 0 ? nines : 0.0, decimals);
}

std::string format_decimal(double value, int digits) {
  const double magnitude = std::fabs(value);
  if (magnitude == 0 || !std::isfinite(magnitude))
    return fmt::format("{}", magnitude == 0 ? 0.0 : value);
  if (magnitude < 1e-9) return fmt::format("{:.{}g}", value, digits);
  const int decimals =
      std::max(0, digits - 1 - static_cast<int>(std::floor(std::log10(magnitude))));
  std::string text = fmt::format("{:.{}f}", value, decimals);
  if (text.contains('.')) {
    while (text.back() == '0') text.pop_back();
    if (text.back() == '.') text.pop_back();
  }
  return text;
}

std::string strip_failure_domain_prefix(std::string name) {
  constexpr std::string_view kPrefix = "domain:";
  for (std::size_t at = 0; (at = name.find(kPrefix, at)) != std::string::npos;) {
    name.erase(at, kPrefix.size());
  }
  return name;
}

std::string format_duration(double seconds) {
  if (std::isinf(seconds)) return "∞";
  if (seconds == 0) return "0 s";
  if (seconds < 1e-9) return "<0.001 µs";
  if (seconds > 1e9 * kYear_s) return ">1,000,000,000 y";
  if (seconds < 999.5e-6) return format_number(seconds * 1e6) + " µs";
  if (seconds < 0.9995) return format_number(seconds * 1e3) + " ms";
  if (seconds < 59.5) return fmt::format("{:.{}f} s", seconds, seconds < 9.95 ? 1 : 0);
  struct MajorMinorTimeUnits {
    double major_s;
    const char* major_name;
    double minor_s;
    const char* minor_name;
  };
  constexpr std::array<MajorMinorTimeUnits, 4> kUnitPairs{
      MajorMinorTimeUnits{60, "min", 1, "s"}, MajorMinorTimeUnits{3600, "h", 60, "min"},
      MajorMinorTimeUnits{86400, "d", 3600, "h"}, MajorMinorTimeUnits{kYear_s, "y", 86400, "d"}};
  std::size_t i = 0;
  while (i + 1 < kUnitPairs.size() &&
         seconds >= kUnitPairs[i + 1].major_s - 0.5 * kUnitPairs[i].minor_s)
    ++i;
  const MajorMinorTimeUnits& units = kUnitPairs[i];
  const auto minor_count = static_cast<std::uint64_t>(std::llround(seconds / units.minor_s));
  const auto minor_per_major =
      static_cast<std::uint64_t>(std::llround(units.major_s / units.minor_s));
  if (minor_count / minor_per_major >= 100)
    return fmt::format("{} {}", format_integer(minor_count / minor_per_major), units.major_name);
  if (minor_count % minor_per_major == 0)
    return fmt::format("{} {}", minor_count / minor_per_major, units.major_name);
  return fmt::format("{} {} {} {}", minor_count / minor_per_major, units.major_name,
                     minor_count % minor_per_major, units.minor_name);
}

std::string format_period(double seconds) {
  const auto in_whole_units = [&](double unit, const char* singular,
                                  const char* plural) -> std::string {
    const double count = seconds / unit;
    if (count < 1 || std::fabs(count - std::round(count)) > 1e-9) return {};
    const auto n = static_cast<std::uint64_t>(std::llround(count));
    return fmt::format("{} {}", format_integer(n), n == 1 ? singular : plural);
  };
  if (auto text = in_whole_units(kYear_s, "year", "years"); !text.empty()) return text;
  if (auto text = in_whole_units(86400, "day", "days"); !text.empty()) return text;
  if (auto text = in_whole_units(3600, "h", "h"); !text.empty()) return text;
  return format_duration(seconds);
}

std::string format_integer(std::uint64_t value) {
  std::string digits = std::to_string(value);
  for (auto i = static_cast<std::ptrdiff_t>(digits.size()) - 3; i > 0; i -= 3) {
    digits.insert(static_cast<std::size_t>(i), ",");
  }
  return digits;
}

std::string format_money(double value) {
  return format_integer(static_cast<std::uint64_t>(std::llround(std::max(0.0, value))));
}

std::string format_availability_digits(const Estimate& unavailability) {
  if (unavailability.value <= 0) return "100";
  if (unavailability.value >= 1) return "0";
  const double lost = std::clamp(100.0 * unavailability.value, 1e-10, 100.0);
  // From one to four significant digits of what is lost, and at least one of a small remainder.
  double half_width =
      std::clamp(50.0 * (unavailability.high - unavailability.low), 1e-4 * lost, lost);
  half_width = std::max(1e-10, std::min(half_width, 100.0 - lost));
  const int decimals = std::max(0, -static_cast<int>(std::floor(std::log10(half_width))));
  const double scale = std::pow(10.0, decimals);
  const double next_nine = std::pow(10.0, std::floor(std::log10(lost) - 1e-9));
  const double units_lost =
      std::max(std::round(lost * scale), std::floor(next_nine * scale + 1e-6) + 1.0);
  return fmt::format("{:.{}f}", std::max(0.0, 100.0 - units_lost / scale), decimals);
}

std::string format_percent_digits(double share, double half_width) {
  // Show enough decimals for two significant digits of the half-width.
  int decimals = 4;
  if (half_width > 0 && std::isfinite(half_width)) {
    decimals = 1 - static_cast<int>(std::floor(std::log10(half_width * 100.0)));
  }
  std::string text = fmt::format("{:.{}f}", share * 100.0, std::clamp(decimals, 0, 12));
  // Add decimals until a share below 1 no longer rounds to 100.
  while (share < 1.0 && text.starts_with("100") && decimals < 12) {
    text = fmt::format("{:.{}f}", share * 100.0, std::clamp(++decimals, 0, 12));
  }
  return text;
}

std::size_t display_width(const std::string& text) {
  return terminal_width(without_ansi_escapes(text));
}

std::size_t character_count(const std::string& text) {
  return count_code_points(without_ansi_escapes(text));
}

std::string capitalise(std::string text) {
  if (!text.empty() && text[0] >= 'a' && text[0] <= 'z') text[0] = static_cast<char>(text[0] - 32);
  return text;
}

std::string with_non_breaking_spaces(const std::string& text) {
  std::string out;
  for (const char c : text) out += c == ' ' ? "\u00a0" : std::string(1, c);
  return out;
}

std::string pad_right(const std::string& text, std::size_t width) {
  const std::size_t used = display_width(text);
  return used >= width ? text : text + std::string(width - used, ' ');
}

std::string truncate_text(const std::string& text, std::size_t width) {
  if (character_count(text) <= width) return text;
  std::size_t end = 0;
  for (std::size_t kept = 0; kept + 1 < width; ++kept) decode_code_point(text, end);
  return text.substr(0, end) + "…";
}

std::string wrap_text(const std::string& text, std::size_t width, const std::string& indent) {
  constexpr std::size_t kMaxUnbrokenRemark = 26;
  std::string out;
  std::size_t used = 0;
  for (std::size_t begin = 0; begin < text.size();) {
    std::size_t end = std::min(text.find(' ', begin), text.size());
    if (text.compare(end, 2, " %") == 0)  // keep a percent sign with its number
      end = std::min(text.find(' ', end + 1), text.size());
    // Keep code, which users copy, and a short remark in parentheses in one piece if they fit.
    const bool is_code = text[begin] == '`';
    const std::size_t close = is_code || text[begin] == '('
                                  ? text.find(is_code ? '`' : ')', begin + 1)
                                  : std::string::npos;
    if (close != std::string::npos) {
      const std::size_t piece_end = std::max(end, std::min(text.find(' ', close), text.size()));
      const std::size_t piece_width = display_width(text.substr(begin, piece_end - begin));
      if (piece_width + indent.size() <= width && (is_code || piece_width <= kMaxUnbrokenRemark))
        end = piece_end;
    }
    const std::string word = text.substr(begin, end - begin);
    if (used > 0 && used + 1 + display_width(word) > width) {
      out += "\n" + indent;
      used = display_width(indent);
    } else if (used > 0) {
      out += ' ';
      ++used;
    }
    out += word;
    used += display_width(word);
    begin = end + 1;
  }
  return out;
}

std::string labelled_line(const std::string& label, const std::string& text) {
  return "  " + pad_right(label, kLabelWidth) + (display_width(label) < kLabelWidth ? "" : " ") +
         text + "\n";
}

}  // namespace nines::report
