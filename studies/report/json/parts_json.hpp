// The parts of the JSON output that several commands share.
#pragma once

#include "engine/base/json.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/simulation/run/backtest.hpp"
#include "topologies/importing/common/import_result.hpp"

namespace nines::report {

void add_incidents_json(Json& service_json, const ServiceEstimates& service);
void add_incident_schemas(Json& service_properties);

/// Adds "incidents" by service and "single_events" by objective to one of several designs, if its
/// events were tried.
void add_design_incidents_json(Json& design_json, const Assessment& estimates);
Json with_design_incident_schemas(Json design_properties);

/// Adds the key "fill", unless `fill` is empty.
void add_fill_json(Json& json, const std::vector<Fill>& fill);
Json fill_schema();

/// Adds the key "rules", if there are any.
void add_rules_json(Json& json, const std::vector<RuleVerdict>& verdicts);
Json rules_schema();

/// Adds "verdict" and, unless that is met, "reason".
void add_verdict_json(Json& json, VerdictReason reason);
Json with_verdict_schema(Json properties);
/// Adds "verdict" on all objectives and rules, and "verdicts" and "reasons" by key.
void add_verdicts_json(Json& json, const Assessment& assessment);
Json with_verdicts_schema(Json properties);

Json assumptions_json(const AssumptionList& all, const AssumptionList& notable);
/// Adds "assumptions" and either "with_typical_values" or "assumptions_not_checked".
void add_assumptions_json(Json& json, const Assessment& estimates);
/// Returns `properties` with the schemas of those keys.
Json with_assumption_schemas(Json properties);

Json backtest_json(const Backtest& backtest);
Json backtest_schema();

/// Returns the value of the key "import" in a command's JSON output, in English.
Json import_summary_json(const ImportSummary& summary);
Json import_summary_schema();

}  // namespace nines::report
