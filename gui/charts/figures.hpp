// Figures: what a run, a law or a comparison says, as charts.
#pragma once

#include <vector>

#include <QString>

#include "gui/charts/chart.hpp"
#include "studies/run/compare.hpp"
#include "studies/run/run_result.hpp"

namespace nines::gui {

Chart convergence_chart(const RunResult& result, std::size_t service);
Chart downtime_chart(const RunResult& result, std::size_t service);
Chart outages_chart(const RunResult& result, std::size_t service);
Chart blame_chart(const RunResult& result, std::size_t service);
/// By the sort of what began them: hardware, releases, load.
Chart origins_chart(const RunResult& result, std::size_t service);
/// Of outages that wait for a crew.
Chart work_chart(const RunResult& result, std::size_t service);
/// Of all groups; empty where no write can be lost.
Chart lost_writes_chart(const RunResult& result);
/// All of them that have something to show, in the order in which they are read.
std::vector<Chart> charts_of(const RunResult& result, std::size_t service);

/// The density and the hazard rate of a law, each as a share of its largest value.
Chart law_chart(const Law& law);

/// "Downtime a year": what is compared, as a title.
QString title_of(Compared measure, const Per& per);
/// The differences from the first design, in one measure; and the designs side by side.
Chart differences_chart(const Comparison& comparison, Compared measure);
Chart designs_chart(const Comparison& comparison, std::size_t service);

}  // namespace nines::gui
