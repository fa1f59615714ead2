// Builds the charts for a simulation result, a probability distribution or a comparison.
#pragma once

#include <string>
#include <vector>

#include "studies/report/page/chart.hpp"
#include "studies/report/summary/breakdown.hpp"
#include "studies/simulation/run/compare.hpp"
#include "studies/simulation/run/run_result.hpp"

namespace nines::report {

inline constexpr std::size_t kMaxChartedCauses = 10;

// `service` is an index into `Estimates::services`.
Chart make_convergence_chart(const RunReportData& report, Language language, std::size_t service,
                             const std::vector<ConvergencePoint>& points);
/// Charts the share of years, runs or SLO windows with more downtime than x, and what the SLO
/// allows.
Chart make_downtime_exceedance_chart(const RunReportData& report, Language language,
                                     std::size_t service);
Chart make_outage_duration_chart(const RunReportData& report, Language language,
                                 std::size_t service);
/// The chart is empty unless the years of a run differ.
Chart make_years_chart(const RunReportData& report, Language language, std::size_t service);
Chart make_breakdown_chart(const RunReportData& report, Language language, std::size_t service,
                           Breakdown kind);
/// Charts the sizes of write losses, one line per group. The chart is empty if no write was lost.
/// `group_names` is parallel to `RunsSummary::groups`.
Chart make_lost_writes_chart(const RunReportData& report, Language language,
                             const std::vector<std::string>& group_names);
/// Returns all charts that apply to `service`, in reading order.
std::vector<Chart> make_result_charts(const Topology& topology, const CampaignResult& result,
                                      Language language, std::size_t service);
/// Drops each breakdown that has the same rows as an earlier one.
std::vector<Chart> without_repeated_breakdowns(std::vector<Chart> charts);

/// Charts the density and the hazard rate of `distribution`, each scaled to a maximum of 1.
Chart make_density_and_hazard_chart(const Distribution& distribution, Language language);

/// Returns the title of a compared measure, such as "Downtime a year".
std::string measure_title(const Localiser& i18n, ComparedMeasure measure,
                          const RateReportingPeriod& basis);
/// Charts how each design differs from the first design in `measure`.
Chart make_baseline_differences_chart(const Comparison& comparison, Language language,
                                      ComparedMeasure measure);
Chart make_downtime_by_design_chart(const Comparison& comparison, Language language,
                                    std::size_t service);

}  // namespace nines::report
