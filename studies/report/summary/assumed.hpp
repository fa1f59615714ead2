// Says what a result assumes, and what the typical values change, for every output.
#pragma once

#include "studies/report/summary/summary.hpp"
#include "studies/simulation/assessment/assessment.hpp"

namespace nines::report {

using AssumptionList = std::vector<const Assumption*>;

AssumptionList all_assumptions(const Assessment& estimates);
/// Groups the assumptions, in the order of first appearance.
std::vector<AssumptionList> by_idealisation(const AssumptionList& assumptions);
std::vector<std::string> subjects_of(const AssumptionList& assumptions);

/// Like `claims_text`, but names up to `max_names` subjects in each claim.
std::string claim_text(const Localiser& i18n, const AssumptionList& assumptions,
                       std::size_t max_names);
/// Joins the claims of `assumptions`: "db fails over in no time and the replicas of db never lag".
std::string claims_text(const Localiser& i18n, const AssumptionList& assumptions);
/// Adds to those claims that their effect is not known.
std::string unchecked_claims_text(const Localiser& i18n, const AssumptionList& assumptions);
/// Returns "replication.lag".
std::string key_within_entry(const OmittedKey& key);
/// Says where to state the values: "Set `detection` and `failover` on db (line 14)".
std::string keys_to_set_text(const Localiser& i18n, const AssumptionList& assumptions,
                             const SourceText* source);

/// Returns the assumptions on which an objective that is not shown rests.
AssumptionList assumptions_behind(const Assessment& estimates, const ObjectiveEstimate& objective);
/// Returns the assumptions that change a figure or a verdict, or that may and are unchecked.
AssumptionList notable_assumptions(const Assessment& estimates);
/// Names those assumptions and what the typical values do to the figures; "" if there are none.
std::string assumed_text(const Localiser& i18n, const Assessment& estimates);
/// Returns short names for the major harms that have no typical value.
std::vector<std::string> unmeasured_risks(const Localiser& i18n, const Assessment& estimates);

}  // namespace nines::report
