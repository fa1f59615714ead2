// Words the incidents of a service, their verdicts and its permanent losses.
#pragma once

#include <array>

#include "studies/estimate/estimates.hpp"
#include "studies/report/format/localiser.hpp"

namespace nines::report {

/// Returns "site fire", "active db-* crash" or "2 × disk-* dead".
std::string incident_label(const Localiser& i18n, const Incident& incident);

/// Returns a heading, and a line for each row, in aligned columns.
std::vector<std::string> incident_table_lines(const Localiser& i18n,
                                              const std::vector<Incident>& rows);

/// Returns "MISSED on site fire: down for 4 d". `objective.event_verdict` must be set.
std::string event_verdict_text(const Localiser& i18n, const ObjectiveEstimate& objective);

/// Returns "once in 43 years, 1.6 nines of durability; from home fire (14 %) and …".
std::string permanent_loss_text(const Localiser& i18n, const ServiceEstimates& service);

}  // namespace nines::report
