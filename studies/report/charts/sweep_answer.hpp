// Says in a sentence or two what the chart of a sweep shows.
#pragma once

#include <string>

#include "studies/report/charts/sweep_charts.hpp"

namespace nines::report {

/// Says which of the charted designs meet the objectives, and how the measure changes along a
/// curve, or else where it is best. Returns "" until two of them are finished.
std::string sweep_answer(const Localiser& i18n, const StoredResults& results, const SweepView& view,
                         const SweepChart& chart);

}  // namespace nines::report
