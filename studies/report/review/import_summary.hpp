// The first lines of a report on an imported configuration: what was read, assumed and not read.
// `import_summary_lines` in summary/summary.hpp words them.
#pragma once

#include <string>

#include "studies/report/format/localiser.hpp"
#include "studies/report/format/text.hpp"
#include "topologies/importing/common/import_result.hpp"

namespace nines::report {

/// Formats the lines for a terminal, wrapped to 100 columns and aligned like the summary of a run.
std::string import_summary_text(const ImportSummary& summary, const AnsiStyle& style,
                                Language language = Language::english);

/// Formats the lines as a Markdown list, followed by a blank line.
std::string import_summary_markdown(const ImportSummary& summary,
                                    Language language = Language::english);

}  // namespace nines::report
