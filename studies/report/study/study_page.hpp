// The page of a study: what it found, its designs, and what its results lack.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "studies/report/page/page.hpp"
#include "studies/sweeps/study_estimates.hpp"

namespace nines::report {

/// What a report has beyond the short page, besides more rows.
struct StudyReportParts {
  std::string report_path;
  std::string host_description;
  bool has_charts = true;
  std::map<std::size_t, std::vector<Chart>> charts_by_design = {};
};

struct StudyContent {
  const LoadedStudy& loaded;
  const StudyEstimates& estimates;
  std::string store_path;
  std::optional<StudyReportParts> report = {};
};

Page study_page(const StudyContent& content, Language language);

}  // namespace nines::report
