// Words the incidents of a service, their verdicts and its permanent losses.
#pragma once

#include <array>

#include "studies/report/page/page.hpp"
#include "studies/simulation/estimate/estimates.hpp"

namespace nines::report {

/// Returns "site fire", "active db-* crash" or "lb hardware failure".
std::string incident_label(const Localiser& i18n, const Incident& incident);
/// Returns the name in JSON, which has only the names of the topology: "lb hardware".
std::string incident_name(const Incident& incident);

/// The event, how often it comes, the outage and the lost data.
using IncidentCells = std::array<std::string, 4>;
IncidentCells incident_headings(const Localiser& i18n);
IncidentCells incident_cells(const Localiser& i18n, const Incident& incident);
/// Leaves out the column of lost data if no row loses any.
Table incident_table(const Localiser& i18n, const std::vector<IncidentCells>& rows);

struct NotableIncident {
  const Incident* incident = nullptr;
  IncidentCells cells = {};  ///< they name the service if the incident spares others
  bool misses_objective = false;
};
/// Returns the few incidents that matter, worst first: the worst of all, those that verdicts name,
/// and the largest parts of the yearly figures. An empty `service` stands for all.
std::vector<NotableIncident> notable_incidents(const Localiser& i18n, const Estimates& estimates,
                                               std::size_t max_count,
                                               const std::string& service = {});

/// Returns "MISSED on site fire (100 % of cases): down for 4 d". Needs `verdict.worst`.
std::string event_verdict_text(const Localiser& i18n, const EventVerdict& verdict);

/// Returns "once in 43 years, 1.6 nines of durability; 86 % from home ransomware".
/// `service` must already be scaled to `basis`.
std::string permanent_loss_text(const Localiser& i18n, const ServiceEstimates& service,
                                const RateReportingPeriod& basis = {});
/// Says when a partial outage is an outage for the incidents, the RTO and the SPOFs.
std::string lasting_outage_text(const Localiser& i18n);

}  // namespace nines::report
