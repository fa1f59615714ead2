#include "studies/report/review/import_summary.hpp"

#include <vector>

#include <fmt/format.h>

#include "studies/report/format/markdown.hpp"
#include "studies/report/summary/summary.hpp"

namespace nines::report {

std::string import_summary_text(const ImportSummary& summary, const AnsiStyle& style,
                                Language language) {
  return summary_lines_text(import_summary_lines(summary, language), style);
}

std::string import_summary_markdown(const ImportSummary& summary, Language language) {
  std::string out;
  for (const SummaryLine& line : import_summary_lines(summary, language))
    out += fmt::format("- **{}**: {}\n", line.label, escape_markdown(line.text));
  return out.empty() ? out : out + "\n";
}

}  // namespace nines::report
