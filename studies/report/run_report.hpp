// The HTML report of a single run, for the command line and the GUI.
#pragma once

#include "studies/report/html.hpp"
#include "studies/report/report.hpp"

namespace nines::report {

/// Wraps a run in a study with one design, as `report_html` needs. `text` is the topology's YAML,
/// and `measure` is the measure that the precision applies to. Throws std::runtime_error.
LoadedStudy make_single_design_study(const LoadResult& loaded, std::string text,
                                     const Campaign& campaign, const SimulatedEventFilter& trim,
                                     const std::string& measure);

/// Returns the HTML report, with no charts if `renderer` is null. `command` may be empty.
std::string run_report_html(const LoadedStudy& study, const RunReportData& report,
                            const RunSummaryText& summary, Language language,
                            ChartRendererProcess* renderer, const std::string& command);

}  // namespace nines::report
