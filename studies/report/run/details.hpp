// The sections that follow the summary of a run, in `nines run --details` and in its HTML report.
#pragma once

#include <cstddef>

#include "studies/report/page/page.hpp"
#include "studies/report/summary/run_report_data.hpp"

namespace nines::report {

/// Appends the services, groups, objectives, assumptions and costs, and how they were simulated.
/// `max_rows` limits the tables of services and of objectives.
void add_run_details(Page& page, const RunReportData& report, std::size_t max_rows = 20);

}  // namespace nines::report
