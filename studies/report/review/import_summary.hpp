// What a report on an imported configuration says was read, assumed and not read.
// `import_summary_lines` in summary/summary.hpp words them.
#pragma once

#include <string>

#include "studies/report/format/localiser.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/page/page.hpp"
#include "topologies/importing/common/import_result.hpp"

namespace nines::report {

/// Returns the lines under a heading, for the end of a page.
Section import_section(const ImportSummary& summary, Language language);

/// Formats the lines for a terminal, wrapped to 100 columns and aligned like the summary of a run.
std::string import_summary_text(const ImportSummary& summary, const AnsiStyle& style,
                                Language language = Language::english);

}  // namespace nines::report
