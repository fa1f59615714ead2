// The HTML report of a single run, for the command line and the GUI. It is the purchase report for
// one design, followed by the run's summary, diagram, charts and details.
#pragma once

#include <string>
#include <vector>

#include "studies/report/summary/summary.hpp"
#include "studies/simulation/run/run_result.hpp"

namespace nines::report {

struct RunReportContent {
  LazilyCompiledTopologyPtr
      topology;               ///< the topology of `report`, after any events were filtered out
  std::string topology_text;  ///< its YAML, which the report includes
  const RunReportData& report;
  const RunSummaryText& summary;
  const std::vector<std::vector<ConvergencePoint>>& convergence;  ///< as in `CampaignResult`
  Language language = Language::english;
  bool has_charts = true;    ///< false: no charts and no diagram
  std::string command = {};  ///< the command line that reproduces the report, if any
};

/// Returns a self-contained HTML page. It has no page for approval if the runs are shorter than a
/// year or were interrupted. May simulate more years, to forecast how single years turn out.
std::string run_report_html(const RunReportContent& content);

}  // namespace nines::report
