// Formats numbers, durations and names for display, in the current UI language.
#pragma once

#include <cmath>
#include <string>

#include <QString>

#include "studies/report/format/quantities.hpp"
#include "studies/simulation/run/compare.hpp"

namespace nines::gui {

using report::DisplayUnit;

/// Conversions between `QString` and the UTF-8 strings of the lower layers, which do not use Qt.
inline QString to_qstring(const std::string& utf8) { return QString::fromStdString(utf8); }
inline std::string to_utf8(const QString& text) { return text.toStdString(); }
/// Words a message from below the GUI in the current UI language.
QString translate_message(const Message& message);
/// The same for a text without arguments, such as the help of a key. An unknown one is unchanged.
inline QString translate_text(const std::string& english, const char* context = "") {
  return translate_message(Message(english).in_context(context));
}
/// Replaces `word` in `text`, and chooses the form of a Korean particle after it again.
QString replace_word_and_particle(const QString& text, const QString& word,
                                  const QString& replacement);

bool is_korean_ui();
report::Language ui_language();
inline report::Localiser ui_localiser() { return report::Localiser(ui_language()); }

// These call the formats of studies/report/format, and must not round on their own.
QString format_value(double value, DisplayUnit unit);
/// Formats a duration with at most two units: "2 h 31 min", "41 s", "3.2 ms", or "never".
QString format_duration(double seconds);
inline QString format_number(double value) { return format_value(value, DisplayUnit::number); }
inline QString format_rounded_integer(double value) { return format_number(std::round(value)); }
QString format_whole_percent(double fraction);
QString format_range(const QString& low, const QString& high);
/// Formats a number of nines: "3.48", or the lower bound ("> 5.20") if no downtime was observed.
QString format_nines(const Estimate& nines);

/// Returns the title of a compared measure, such as "Downtime per year".
QString measure_title(ComparedMeasure measure, const RateReportingPeriod& basis);
/// Converts an internal name for display: "domain:rack-a/power" becomes "rack-a power".
QString display_name(const std::string& name);
/// Formats a simulation time as day and time of day, to the millisecond. Day 1 is a Monday.
QString format_simulation_time(double t_s);
/// Formats a simulation time compactly, to a tenth of a second: "d3 14:05:09.2".
QString format_short_simulation_time(double t_s);

}  // namespace nines::gui
