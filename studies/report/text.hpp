// How figures are written for people.
#pragma once

#include <cmath>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "models/declarations/measure.hpp"
#include "studies/report/output_options.hpp"

namespace nines::cli {

/// "1.2 … 3.4", each side by `format`. An upper limit of a million times the estimate says nothing.
template <class Format>
std::string interval(const Estimate& e, Format format) {
  const bool is_unbounded = std::isinf(e.high) || (e.value > 0 && e.high > 1e6 * e.value);
  return fmt::format("{} … {}", format(e.low), is_unbounded ? "no bound" : format(e.high));
}

/// Paints text if colour is wanted.
class Paint {
 public:
  explicit Paint(bool on) : on_(on) {}
  explicit Paint(const Look& look);  ///< for standard output
  std::string bold(const std::string& text) const { return coded("1", text); }
  std::string faint(const std::string& text) const { return coded("2", text); }
  std::string good(const std::string& text) const { return coded("32", text); }
  std::string bad(const std::string& text) const { return coded("31", text); }
  std::string warm(const std::string& text) const { return coded("33", text); }
  /// "  (1.2 … 3.4)", faint, each side by `format`.
  template <class Format>
  std::string within(const Estimate& e, Format format) const {
    return faint("  (" + interval(e, format) + ")");
  }
  /// "2.5 a year  (1.2 … 3.4)".
  template <class Format>
  std::string with(const Estimate& e, Format format, const std::string& words = "") const {
    return format(e.value) + (words.empty() ? "" : " ") + words + within(e, format);
  }
  /// The line above a part of a result, behind an empty one; `note` is faint.
  std::string heading(const std::string& text, const std::string& note = "") const {
    return "\n  " + bold(text) + (note.empty() ? note : faint(note)) + "\n";
  }
  /// The line below a list of which not all is shown: "  and 3 more"; else nothing.
  std::string more(std::size_t all, std::size_t shown, const std::string& words = "") const {
    return all > shown ? faint(fmt::format("  and {} more{}\n", all - shown, words)) : "";
  }
  bool on() const { return on_; }

 private:
  std::string coded(const char* code, const std::string& text) const {
    return on_ ? std::string("\x1b[") + code + "m" + text + "\x1b[0m" : text;
  }
  bool on_;
};

/// Whether to colour what goes to standard output or error: honours NO_COLOR, TERM=dumb and
/// whether it is a terminal.
bool wants_color(ColorChoice choice, int file_descriptor);

/// "2 h 31 min", "41 s", "3.2 ms": two units at most.
std::string duration(double seconds);
/// A name for people: "rack-a power" of "domain:rack-a power".
std::string without_domain(std::string name);
/// Those that took a service down or keep it down: "web-1 disk + rack-a"; what all wait for stands
/// once, "web-1 + web-2: planned work".
std::string blamed_name(std::vector<std::string> names);
/// A span of simulated time, exactly as one would say it: "1 year", "90 days", "36 h".
std::string span(double seconds);
/// With thousands parted by commas.
std::string grouped(std::uint64_t number);
/// The same of money, which is rounded.
std::string money(double value);
/// "1 design", "2,000 designs".
std::string counted(std::uint64_t number, const std::string& noun);
/// To three significant digits, never with an exponent.
std::string number(double value);
/// To so many significant digits, never with an exponent: "<0.000000001" below that.
std::string without_exponent(double value, int digits);
/// "3.52", or ">9" beyond nine nines.
std::string nines_text(double nines, int decimals = 2);
inline constexpr const char* kNegligibleWords =
    "the modelled causes are negligible; causes that are not modelled will dominate";
/// A share in per cent with as many decimals as the interval deserves, without the sign.
std::string percent(double share, double half_width);
/// How many columns a terminal uses for the text.
std::size_t columns(const std::string& text);
std::string padded(const std::string& text, std::size_t width);
/// The text, or as much of it as fits with an ellipsis.
std::string shortened(const std::string& text, std::size_t width);
/// The text in lines of at most `width` columns, parted at blanks; further lines begin with
/// `indent`.
std::string wrapped(const std::string& text, std::size_t width, const std::string& indent);
/// A line of a result: what it is about in a column of its own, then the figure.
inline constexpr std::size_t kLabel = 17;
std::string row(const std::string& label, const std::string& text);

/// A count: "12.3 a year (12.1 … 12.5)", or how few there are at most.
std::string rate_text(const Estimate& e, const std::string& per, const Paint& paint);
/// Measures that have no words of their own: each as its kind is told, and of whom it is.
std::string figures_text(const std::vector<FigureEstimate>& figures, const std::string& per,
                         const Paint& paint);

}  // namespace nines::cli
