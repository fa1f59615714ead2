// The report of a single run, for the command line and the front end.
#pragma once

#include "studies/report/html.hpp"
#include "studies/report/report.hpp"

namespace nines::cli {

/// The run as a study with one design, of which its report tells. `text` is that of the topology;
/// `measure` is what the precision is asked of. Throws std::runtime_error.
LoadedStudy run_as_study(const Loaded& loaded, std::string text, const Campaign& campaign,
                         const Trim& trim, const std::string& measure);

/// `drawing` is at work on the figures; null: the page has none. `command` may be empty.
std::string run_report_html(const LoadedStudy& study, const Report& report,
                            const RunSummary& summary, Language language, Drawing* drawing,
                            const std::string& command);

}  // namespace nines::cli
