// The first page of a single run's HTML report: the purchase page, for one design.
#pragma once

#include "studies/report/purchase/purchase_html.hpp"
#include "studies/report/report.hpp"

namespace nines::report {

/// Returns the page, or "" if the runs are under a year, end at the first outage or were
/// interrupted. May simulate more years for the forecast. `topology` must be that of `report`.
std::string single_run_decision_page_html(const PreparedTopologyPtr& topology,
                                          const RunReportData& report, Language language,
                                          ChartInclusion charts);

}  // namespace nines::report
