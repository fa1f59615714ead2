// Builds the charts of a study's report.
#pragma once

#include <vector>

#include "studies/planning/plan/stored_results.hpp"
#include "studies/report/charts/result_charts.hpp"
#include "studies/sweeps/study_estimates.hpp"

namespace nines::report {

/// Charts `values` against the factors. A factor that no axis shows is held as in `anchor_design`.
std::vector<Chart> make_factor_charts(const Study& study, const StoredResults::Measure& measure,
                                      StoredResults::Column values, std::size_t anchor_design,
                                      Language language);

/// Charts cost against the downtime of the worst service, with the Pareto front as a stepped line.
/// The chart is empty if all designs cost the same.
Chart make_pareto_chart(const StudyEstimates& estimates, Language language);

/// Charts how far each varied parameter changes the base design's downtime, one row per parameter.
Chart make_tornado_chart(const std::vector<TornadoBar>& bars, const RateReportingPeriod& basis,
                         Language language);

/// Returns the charts of the first service of a design; none but for the first few designs.
std::vector<Chart> make_design_charts(const EstimatedDesign& design, const DesignDriver& merged,
                                      const Store& store, Language language);

}  // namespace nines::report
