// The HTML report of a study or a single run, as one self-contained file.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/report/chart_renderer.hpp"
#include "studies/report/summary/summary.hpp"
#include "studies/study/study_estimates.hpp"

namespace nines::report {

struct HtmlReportContent {
  const LoadedStudy& loaded_study;
  const StudyEstimates& estimates;
  std::vector<ReportChart> charts;
  std::vector<std::string> reproduction_commands;  ///< command lines that reproduce the report
  std::string host_description;
  std::optional<RunSummaryText> summary = {};  ///< set only for a single run
  std::string topology_diagram_svg = {};       ///< SVG of the topology; set only for a single run
};

/// Returns the report as an HTML page that suits print and both light and dark themes, with no
/// scripts or network resources. `first_page` is HTML to insert at the top of the body.
std::string report_html(const HtmlReportContent& content, const std::string& first_page = "");

}  // namespace nines::report
