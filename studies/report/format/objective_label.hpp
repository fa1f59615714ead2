// Labels objectives for people, in each language.
#pragma once

#include <string>

#include "models/measures/objectives.hpp"
#include "studies/report/format/localiser.hpp"

namespace nines::report {

/// Names an objective with its target: "SLO 99.99 %", "RTO 5 min".
std::string objective_label(const Localiser& i18n, const Objective& objective);
/// Returns "30-day windows" or "windows of 12 h".
std::string slo_windows_text(const Localiser& i18n, double window_s);

}  // namespace nines::report
