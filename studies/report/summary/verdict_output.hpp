// Puts the verdicts on objectives and rules into words, for every command.
#pragma once

#include "studies/report/summary/summary.hpp"

namespace nines::report {

Tone tone_of(Verdict verdict);

/// Formats a share of the periods in which an objective is judged: "86 % of years".
std::string share_of_periods_text(const Localiser& i18n, const ObjectiveEstimate& objective,
                                  double share);
/// Returns the verdict with its reason: "MISSED on site fire (100 % of cases): down for 4 d".
std::string verdict_text(const Localiser& i18n, const Assessment& assessment,
                         const ObjectiveEstimate& objective);
/// Returns "; uses 88 % of the error budget (53 min)", or "" unless the objective is an SLO.
std::string error_budget_note(const Localiser& i18n, const ObjectiveEstimate& objective);

/// Returns "RTO 1 h", or "RTO 1 h (shop)" for the objective of one of several services.
std::string objective_and_service_label(const Localiser& i18n, const ObjectiveEstimate& objective);
/// Returns "met", or "MISSED" or "NOT SHOWN" with the finding.
std::string rule_verdict_text(const Localiser& i18n, const RuleVerdict& rule);

/// Returns a line for each objective and rule that is not met, with its figure and main cause.
SummaryLines unmet_lines(const Localiser& i18n, const Assessment& assessment);
/// Returns the line that says what to write to accept those, or none.
SummaryLines acceptance_lines(const Localiser& i18n, const Assessment& assessment);

}  // namespace nines::report
