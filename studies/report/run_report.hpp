// The HTML report of a single run, for the command line and the GUI.
#pragma once

#include "studies/report/html.hpp"
#include "studies/report/report.hpp"

namespace nines::report {

/// Wraps a run in a study with one design, as `report_html` needs. `text` is the topology's YAML,
/// and `measure` is the measure that the precision applies to. Throws std::runtime_error.
LoadedStudy run_as_study(const LoadResult& loaded, std::string text, const Campaign& campaign,
                         const TrimOptions& trim, const std::string& measure);

/// Returns the HTML report, with no charts if `renderer` is null. `command` may be empty.
std::string run_report_html(const LoadedStudy& study, const RunReport& report,
                            const RunSummary& summary, Language language, ChartRenderer* renderer,
                            const std::string& command);

}  // namespace nines::report
