// The HTML report of a study, as one self-contained file.
#pragma once

#include <string>
#include <vector>

#include "studies/report/study/chart_renderer.hpp"
#include "studies/sweeps/study_estimates.hpp"

namespace nines::report {

struct HtmlReportContent {
  const LoadedStudy& loaded_study;
  const StudyEstimates& estimates;
  std::vector<ReportChart> charts;
  std::vector<std::string> reproduction_commands;  ///< command lines that reproduce the report
  std::string host_description;
};

/// Returns the report as an HTML page that suits print and both light and dark themes, with no
/// scripts or network resources.
std::string report_html(const HtmlReportContent& content);

}  // namespace nines::report
