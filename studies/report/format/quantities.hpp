// Formats values by their unit and language, for charts and the GUI. The digits come from text.hpp,
// so they are those of the command line.
#pragma once

#include <string>

#include "engine/statistics/confidence_interval.hpp"
#include "studies/report/format/localiser.hpp"

namespace nines::report {

/// How a value is displayed. `duration` expects seconds; `percent` expects a fraction of 1.
enum class DisplayUnit : unsigned char { number, duration, percent };

/// Formats a value of either sign: "−8.06", "12.5 %", "2 h 31 min". The spaces within a duration
/// are non-breaking.
std::string format_value(const Localiser& i18n, double value, DisplayUnit unit);
/// Formats the round value of an axis tick. A duration has a single unit: "1.5 h", "75 min".
std::string format_tick(const Localiser& i18n, double value, DisplayUnit unit);
/// Formats a percentage with enough decimals to distinguish it from 0 and 100 %: "99.97120 %".
std::string format_percent(const Localiser& i18n, double fraction);
/// Formats as "99.9712 % ± 0.0021", or with both bounds if the confidence interval reaches 100 %.
std::string format_percent(const Localiser& i18n, const Estimate& fraction);
/// Returns "3.69 to 3.71", or a single value if `low` equals `high`.
std::string format_range(const Localiser& i18n, const std::string& low, const std::string& high);

}  // namespace nines::report
