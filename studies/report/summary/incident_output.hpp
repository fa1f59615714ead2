// The incidents of a design, and the verdicts on them, in JSON and in the detailed text.
#pragma once

#include "engine/base/json.hpp"
#include "studies/report/format/text.hpp"
#include "studies/simulation/assessment/assessment.hpp"
#include "studies/simulation/estimate/estimates.hpp"

namespace nines::report {

void add_incidents_json(Json& service_json, const ServiceEstimates& service);
void add_incident_schemas(Json& service_properties);

/// Adds "incidents" by service and "single_events" by objective to one of several designs, if its
/// events were tried.
void add_design_incidents_json(Json& design_json, const Assessment& estimates);
Json with_design_incident_schemas(Json design_properties);

/// `service` must already be scaled to `basis`.
std::string incident_details_text(const ServiceEstimates& service, const RateReportingPeriod& basis,
                                  const AnsiStyle& style);

}  // namespace nines::report
