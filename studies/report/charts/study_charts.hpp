// Builds the charts for a parameter study: cost against downtime, and sensitivity (tornado).
#pragma once

#include <vector>

#include "studies/report/charts/result_charts.hpp"
#include "studies/sweeps/study_estimates.hpp"

namespace nines::report {

/// The cost and downtime of one design, as plotted in the Pareto chart.
struct ParetoPoint {
  double cost_per_year = 0.0;
  Estimate downtime_per_year_s;
  bool is_on_pareto_front = false;
  bool is_chosen = false;
};
/// Charts cost (y) against downtime (x), with the Pareto front as a stepped line.
Chart make_pareto_chart(const std::vector<ParetoPoint>& points, const std::string& currency,
                        const RateReportingPeriod& basis, Language language);

/// Charts how far each varied parameter changes the base design's downtime, one row per parameter.
Chart make_tornado_chart(const std::vector<TornadoBar>& bars, const RateReportingPeriod& basis,
                         Language language);

/// Converts the first `max_designs` simulated designs of a study into a `Comparison`.
Comparison to_comparison(const Study& study, const StudyEstimates& estimates,
                         std::size_t max_designs);

}  // namespace nines::report
