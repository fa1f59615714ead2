// The incidents of a service and their verdicts, as JSON and in `--details`.
#pragma once

#include "studies/estimate/estimates.hpp"
#include "studies/estimate/rows.hpp"
#include "studies/report/format/text.hpp"

namespace nines::report {

void add_incidents_json(Json& service_json, const ServiceEstimates& service);
void add_incident_schemas(Json& service_properties);

Json event_verdict_json(const ObjectiveEstimate& objective, double required_share);
Json event_verdict_schema();

std::string incident_details_text(const ServiceEstimates& service, const AnsiStyle& style);

}  // namespace nines::report
