// The charts in the report of a run: causes, distributions and convergence, as inline SVG.
#pragma once

#include <string>

#include "studies/report/purchase/purchase_formatter.hpp"
#include "studies/report/run/run_report.hpp"

namespace nines::report::purchase {

/// Returns a figure for each chart that has data. `p` must hold the analysis of the same run.
std::string run_charts_html(const PurchaseReportFormatter& p, const RunReportContent& content);

}  // namespace nines::report::purchase
