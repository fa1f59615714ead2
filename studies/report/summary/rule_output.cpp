#include "studies/report/summary/rule_output.hpp"

#include "engine/base/lists.hpp"
#include "studies/report/summary/verdict_output.hpp"

namespace nines::report {

std::string broken_rule_text(const Localiser& i18n, const RuleVerdict& verdict) {
  return i18n(verdict.name) + ": " + i18n(verdict.finding);
}

SummaryLines rule_lines(const Localiser& i18n, const std::vector<RuleVerdict>& verdicts) {
  SummaryLines lines;
  std::vector<std::string> kept;
  for (const RuleVerdict& verdict : verdicts) {
    if (!verdict.is_met) {
      lines.push_back(
          {i18n("Rules"), i18n("MISSED {}", broken_rule_text(i18n, verdict)), Tone::bad});
    } else if (verdict.is_withheld) {
      lines.push_back(
          {i18n("Rules"), i18n("NOT SHOWN: {}", broken_rule_text(i18n, verdict)), Tone::warning});
    } else if (verdict.rule != PurchaseRule::earlier_stages) {
      kept.push_back(i18n(verdict.name) +
                     (verdict.finding.empty() ? "" : " (" + i18n(verdict.finding) + ")"));
    }
  }
  if (!kept.empty())
    lines.push_back({i18n("Rules"), i18n("met: {}", join(kept, "; ")), Tone::good});
  return lines;
}

std::string worse_stage_text(const Localiser& i18n, const Assessment& assessment) {
  const StageFigures* const stage = worse_earlier_stage(assessment);
  if (stage == nullptr) return {};
  return i18n("down {0} a year in months {1} to {2}",
              i18n.rough_duration(stage->downtime_per_year_s.value), stage->first_month,
              stage->last_month);
}

SummaryLines stage_lines(const Localiser& i18n, const Topology& topology,
                         const Assessment& assessment) {
  if (topology.first_month == 0) return {};
  SummaryLines lines{{i18n("Stages"), i18n("the figures are for the complete system, from month {}",
                                           topology.first_month)}};
  for (const StageFigures& stage : assessment.earlier_stages) {
    lines.push_back({i18n("Stages"),
                     i18n("months {} to {}: down {} a year", stage.first_month, stage.last_month,
                          i18n.rough_duration(stage.downtime_per_year_s.value))});
  }
  return lines;
}

}  // namespace nines::report
