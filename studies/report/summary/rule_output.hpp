// Shows the verdicts on a buyer's rules as lines of a summary.
#pragma once

#include "studies/report/summary/summary.hpp"
#include "studies/simulation/assessment/assessment.hpp"
#include "studies/simulation/assessment/rules.hpp"

namespace nines::report {

/// Returns "80 % limit: ceph is 85 % full".
std::string broken_rule_text(const Localiser& i18n, const RuleVerdict& verdict);
/// Returns a line for each rule that is broken, and one for all that are kept.
SummaryLines rule_lines(const Localiser& i18n, const std::vector<RuleVerdict>& verdicts);

/// Returns "down 3 h a year in months 0 to 19" for `worse_earlier_stage`, or "".
std::string worse_stage_text(const Localiser& i18n, const Assessment& assessment);
/// Says which months the figures cover, and gives the downtime of the stages before them.
SummaryLines stage_lines(const Localiser& i18n, const Topology& topology,
                         const Assessment& assessment);

}  // namespace nines::report
