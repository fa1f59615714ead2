#include "studies/report/review/import_summary.hpp"

#include <vector>

#include <fmt/format.h>

#include "studies/report/format/markdown.hpp"
#include "studies/report/format/schema_builders.hpp"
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

Json import_summary_json(const ImportSummary& summary) {
  return {{"read", summary.read.english()},
          {"assumed", in_english(summary.assumed)},
          {"not_read", in_english(summary.not_read)}};
}

Json import_summary_schema() {
  const Json sentences = array_schema_of(kStringType);
  return with_description(
      object_schema_of(
          {{"read", with_description(kStringType, "The product, and what its files describe")},
           {"assumed", with_description(sentences, "What the files do not say and was assumed")},
           {"not_read", with_description(sentences, "Objects and files that are not simulated")}}),
      "Present if the topology was imported from a configuration");
}

}  // namespace nines::report
