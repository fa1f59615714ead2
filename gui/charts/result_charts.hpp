// Builds the charts for a simulation result, a probability distribution or a comparison.
#pragma once

#include <vector>

#include <QString>

#include "gui/charts/chart.hpp"
#include "studies/run/compare.hpp"
#include "studies/run/run_result.hpp"

namespace nines::gui {

Chart make_convergence_chart(const CampaignResult& result, std::size_t service);
Chart make_downtime_histogram_chart(const CampaignResult& result, std::size_t service);
Chart make_outage_duration_chart(const CampaignResult& result, std::size_t service);
Chart make_downtime_by_cause_chart(const CampaignResult& result, std::size_t service);
/// Charts the shares of downtime by cause category, such as hardware, releases or load.
Chart make_downtime_by_cause_category_chart(const CampaignResult& result, std::size_t service);
/// Charts the shares of downtime by incident phase, for outages that wait for a repair crew.
Chart make_downtime_by_incident_phase_chart(const CampaignResult& result, std::size_t service);
/// Charts the sizes of write losses, one line per group. The chart is empty if no write was lost.
Chart make_lost_writes_chart(const CampaignResult& result);
/// Returns all charts that apply to `service`, in reading order.
std::vector<Chart> make_result_charts(const CampaignResult& result, std::size_t service);

/// Charts the density and the hazard rate of `distribution`, each scaled to a maximum of 1.
Chart make_density_and_hazard_chart(const Distribution& distribution);

/// Returns the title of a compared measure, such as "Downtime a year".
QString measure_title(ComparedMeasure measure, const RateReportingPeriod& basis);
/// Charts how each design differs from the first design in `measure`.
Chart make_baseline_differences_chart(const Comparison& comparison, ComparedMeasure measure);
Chart make_downtime_by_design_chart(const Comparison& comparison, std::size_t service);

}  // namespace nines::gui
