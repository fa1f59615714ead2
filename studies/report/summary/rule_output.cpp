#include "studies/report/summary/rule_output.hpp"

#include "engine/base/lists.hpp"
#include "studies/report/format/schema_builders.hpp"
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
    } else {
      kept.push_back(i18n(verdict.name) +
                     (verdict.finding.empty() ? "" : " (" + i18n(verdict.finding) + ")"));
    }
  }
  if (!kept.empty())
    lines.push_back({i18n("Rules"), i18n("met: {}", join(kept, "; ")), Tone::good});
  for (SummaryLine& line : lines) line.is_also_in_details = true;
  return lines;
}

void add_rules_json(Json& json, const std::vector<RuleVerdict>& verdicts) {
  for (const RuleVerdict& verdict : verdicts) {
    Json& rule = json["rules"][key_of(verdict.rule)] = {{"finding", verdict.finding.english()}};
    add_verdict_json(rule, verdict.reason());
  }
}

Json rules_schema() {
  return with_description(
      map_schema_of(object_schema_of(
          {{"finding", with_description(kStringType, "The worst case in words, which may change")}},
          with_verdict_schema(Json::object()))),
      "By key in `objectives`: the verdicts that need no statistics. `demand` is listed only if "
      "the guests or data do not fit until the end of `costs.lifetime`");
}

}  // namespace nines::report
