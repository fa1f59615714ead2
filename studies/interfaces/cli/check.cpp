#include "studies/interfaces/cli/check.hpp"

#include "engine/base/lists.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/summary/verdict_output.hpp"

namespace nines::cli {

void require_objectives(const Topology& topology, bool is_import) {
  if (topology.has_objectives_or_rules()) return;
  throw report::UsageError(
      is_import ? "--check: a configuration has no objectives to check\n"
                  "hint: add one, as in --set objectives.requests=99.9%"
                : "--check: the topology has no objectives (SLO, RTO or RPO) to check");
}

int check_verdicts(const Assessment& assessment) {
  const report::Localiser english(report::Language::english);
  report::SummaryLines lines = report::unmet_lines(english, assessment);
  append(lines, report::acceptance_lines(english, assessment));
  for (const report::SummaryLine& line : lines)
    report::print_stderr("--check: {}: {}\n", line.label, line.text);
  return verdict_of(assessment) == Verdict::met ? kSuccess : kCheckFailed;
}

}  // namespace nines::cli
