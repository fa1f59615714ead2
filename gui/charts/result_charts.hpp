// Builds the charts for a simulation result, a probability distribution or a comparison.
#pragma once

#include <cmath>
#include <vector>

#include <QString>

#include "gui/charts/chart.hpp"
#include "studies/report/summary/breakdown.hpp"
#include "studies/report/summary/downtime_histogram.hpp"
#include "studies/run/compare.hpp"
#include "studies/run/run_result.hpp"

namespace nines::gui {

Chart make_convergence_chart(const CampaignResult& result, std::size_t service);
Chart make_downtime_histogram_chart(const Topology& topology, const CampaignResult& result,
                                    std::size_t service);
Chart make_outage_duration_chart(const CampaignResult& result, std::size_t service);
Chart make_breakdown_chart(const Topology& topology, const CampaignResult& result,
                           std::size_t service, report::Breakdown kind);
/// Charts the sizes of write losses, one line per group. The chart is empty if no write was lost.
Chart make_lost_writes_chart(const CampaignResult& result);
/// Returns all charts that apply to `service`, in reading order.
std::vector<Chart> make_result_charts(const Topology& topology, const CampaignResult& result,
                                      std::size_t service);
/// Drops each breakdown that has the same rows as an earlier one.
std::vector<Chart> without_repeated_breakdowns(std::vector<Chart> charts);

// The summary shares these titles, colours and labels with the charts.
inline bool has_one_year_runs(const Campaign& campaign) {
  return std::abs(campaign.horizon_s - kYear_s) < 1.0;
}
QString downtime_histogram_title(const Campaign& campaign);
SeriesColor histogram_bin_color(const report::DowntimeHistogram& histogram, std::size_t bin);
/// Capitalises English `text`, unless its first word names a component or a group.
QString capitalise_unless_element_name(const std::string& text, const Topology& topology);

/// Charts the density and the hazard rate of `distribution`, each scaled to a maximum of 1.
Chart make_density_and_hazard_chart(const Distribution& distribution);

/// Returns the title of a compared measure, such as "Downtime a year".
QString measure_title(ComparedMeasure measure, const RateReportingPeriod& basis);
/// Charts how each design differs from the first design in `measure`.
Chart make_baseline_differences_chart(const Comparison& comparison, ComparedMeasure measure);
Chart make_downtime_by_design_chart(const Comparison& comparison, std::size_t service);

}  // namespace nines::gui
