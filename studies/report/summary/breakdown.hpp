// Breakdowns of a service's downtime into labelled shares. Summaries and charts both use them, so
// that a title has one meaning and a cause has one name.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "studies/report/summary/headline.hpp"

namespace nines::report {

enum class Breakdown : unsigned char {
  causes,          ///< the causes of the summary
  trigger,         ///< the failure mode or planned work that caused each part
  category,        ///< the kind of trigger, such as hardware failures or deployments
  incident_phase,  ///< from the failure to the completed repair, in that order
};

struct DowntimeBreakdown {
  std::string title;
  std::string subtitle;
  std::vector<LabelledDowntimeCause> shares;  ///< empty if the breakdown does not apply
};

/// Returns a breakdown of the service with this index in `Estimates::services`. Causes under 1 %,
/// and those that do not fit into `max_rows`, share the last row. Phases are never merged.
DowntimeBreakdown downtime_breakdown(const RunReportData& report, Language language,
                                     std::size_t service, Breakdown kind, std::size_t max_rows);

}  // namespace nines::report
