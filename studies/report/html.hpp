// The report: one HTML file that needs nothing else.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/report/drawing.hpp"
#include "studies/report/summary/summary.hpp"
#include "studies/study/answer.hpp"

namespace nines::cli {

struct ReportParts {
  const LoadedStudy& loaded;
  const StudyAnswer& answer;
  std::vector<ReportFigure> figures;
  std::vector<std::string> commands;  ///< that make it again
  std::string machine;
  std::optional<RunSummary> summary = {};  ///< of a single run
  std::string picture = {};                ///< the same: its result on the drawing
};

/// Text, tables and figures; reads well printed, on a light and on a dark ground. No script,
/// nothing from a network.
/// `first_page` is HTML that stands before all else.
std::string report_html(const ReportParts& parts, const std::string& first_page = "");

}  // namespace nines::cli
