// Builds the charts for a study: cost against downtime, and the effect of each factor.
#pragma once

#include <vector>

#include "gui/charts/result_charts.hpp"
#include "studies/study/study_estimates.hpp"

namespace nines::gui {

/// The cost and downtime of one design, as plotted in the Pareto chart.
struct ParetoPoint {
  double cost_per_year = 0.0;
  Estimate downtime_per_year_s;
  bool is_on_front = false;
  bool is_chosen = false;
};
/// Charts cost (y) against downtime (x), with the Pareto front as a stepped line.
Chart make_pareto_chart(const std::vector<ParetoPoint>& points, const std::string& currency,
                        const RateBasis& basis);

/// Charts how far each factor moves the downtime from the base design, one row per entry of `bars`.
Chart make_tornado_chart(const std::vector<TornadoBar>& bars, const RateBasis& basis);

/// Converts the first `max_designs` simulated designs of a study into a `Comparison`.
Comparison to_comparison(const Study& study, const StudyEstimates& estimates,
                         std::size_t max_designs);

}  // namespace nines::gui
