// JSON Schemas of the `--json` output of `nines run`, `solve` and `spof`.

#include <set>

#include "studies/report/format/schema_builders.hpp"
#include "studies/report/json/parts_json.hpp"
#include "studies/report/json/run_json.hpp"
#include "studies/report/json/solve_json.hpp"
#include "studies/report/json/spof_json.hpp"
#include "studies/report/review/import_summary.hpp"
#include "studies/report/run/backtest_output.hpp"
#include "studies/report/run/report.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/fill_output.hpp"
#include "studies/report/summary/incident_output.hpp"
#include "studies/report/summary/rule_output.hpp"
#include "studies/report/summary/verdict_output.hpp"
#include "studies/simulation/estimate/measures.hpp"

namespace nines::report {
namespace {

const Json kStringListSchema = array_schema_of(kStringType);
const Json kStopReasonSchema = {{"enum", {"time", "interrupt"}}};

/// Returns the schema of an object with the simulated `measures` and the `optional` properties.
// NOLINTNEXTLINE(performance-unnecessary-value-param): the template changes it
Json measures_schema(const auto& measures, Json optional,
                     const std::set<std::string_view>& required_keys) {
  Json required = Json::object();
  for (const auto& measure : measures) {
    Json extra_fields = Json::object();
    for (const char* q : {"p50", "p95", "p99"}) {
      if (measure.simulation.has_quantiles) extra_fields[q] = schema_ref("estimate");
    }
    if (!measure.simulation.max_json_key.empty())
      extra_fields[measure.simulation.max_json_key] = kNumberType;
    const Json schema =
        object_schema_of(schema_properties_of_row(to_row(Estimate{})), extra_fields);
    (required_keys.contains(measure.key) ? required : optional)[measure.key] = with_description(
        measure.simulation.has_quantiles ? nullable(schema) : schema, measure.help);
  }
  return object_schema_of(required, with_per_run_properties(optional));
}

/// Adds a schema for each extra service or group measure: `columns`, plus a per-component list.
void add_extra_measure_schemas(Json& service, Json& group, const Json& columns) {
  const Json component =
      object_schema_of(Row().add("component", kStringType).add(Row::of(columns)).to_json());
  const Json measure_schema = object_schema_of(columns, {{"by", array_schema_of(component)}});
  for (const Measure* const measure : extra_service_measures())
    service[measure->key] = with_description(measure_schema, measure->help);
  for (const Measure* const measure : extra_group_measures())
    group[measure->key] = with_description(measure_schema, measure->help);
}

/// Adds the measures that `nines solve` computes. A null value means that the event never happens.
void add_exact_measure_schemas(Json& properties, const auto& measures) {
  for (const auto& measure : measures) {
    if (measure.get_exact != nullptr)
      properties[measure.key] = with_description(nullable(schema_ref("value")), measure.help);
  }
}

Json spofs_schema() {
  return array_schema_of(object_schema_of({{"component", kStringType}, {"why", kStringType}}));
}
Json transient_outages_schema() {
  return array_schema_of(object_schema_of(
      {{"component", kStringType}, {"length_s", kNumberType}, {"until", kStringType}},
      {{"guests_down", with_description(kUnsignedType, "Of a fleet: guests that are down")}}));
}

Json run_schema_definitions() {
  const Json estimate = schema_ref("estimate");
  const auto share_list = [&](const char* name_key, const Json& name_schema,
                              const char* share_key) {
    return array_schema_of(object_schema_of({{name_key, name_schema}, {share_key, estimate}}));
  };
  const auto cause_list = [&](const char* name_key, const Json& name_schema) {
    return array_schema_of(object_schema_of({{name_key, name_schema},
                                             {"downtime_share", estimate},
                                             {"downtime_per_year_s", kNumberType}}));
  };
  const Json warnings = array_schema_of(object_schema_of(
      {{"set", kStringListSchema}, {"every_s", kNumberType}, {"share", kNumberType}},
      {{"reason", kStringType}, {"measure", kStringType}}));
  Json service = {{"downtime_carried_by_runs", kNumberType},
                  {"number_of_outages", share_list("outages", kUnsignedType, "probability")},
                  {"point_availability", share_list("at_s", kNumberType, "available")},
                  {"classes", map_schema_of(schema_ref("service"))},
                  {"blame", cause_list("cause", kStringType)},
                  {"downtime_by_origin", cause_list("origin", kStringType)},
                  {"downtime_by_work", cause_list("work", kStringType)},
                  {"failed_requests_by_cause", share_list("cause", kStringType, "share")},
                  {"blame_by_set", cause_list("set", kStringListSchema)},
                  {"downtime_by_year_s", array_schema_of(estimate)},
                  {"worst_year", kUnsignedType},
                  {"seldom_seen", warnings},
                  {"runs_with_copies", kUnsignedType},
                  {"unlisted_share", estimate},
                  {"no_downtime_seen", kConstTrue},
                  {"single_points", spofs_schema()},
                  {"pauses", transient_outages_schema()},
                  {"data_groups", kStringListSchema}};
  for (const char* key : {"lost_writes_per_year", "losses_per_year", "data_losses_per_year"})
    service[key] = with_description(estimate, find_measure(key)->help);
  add_incident_schemas(service);
  Json group = {{"seldom_seen", warnings}};
  add_extra_measure_schemas(service, group, schema_properties_of_row(to_row(Estimate{})));
  return {{"estimate", object_schema_of(schema_properties_of_row(to_row(Estimate{})))},
          {"service", measures_schema(service_measures(), service,
                                      {"no_outage_probability", "time_to_first_outage_s"})},
          {"group", measures_schema(group_measures(), group, {"detection_s"})},
          {"objective",
           object_schema_of(
               {{"target", kNumberType}, {"met_probability", estimate}},
               with_verdict_schema(
                   {{"required_share", kNumberType},
                    {"first_missed_year", kUnsignedType},
                    {"error_budget", object_schema_of({{"window_s", kNumberType},
                                                       {"share_used", estimate},
                                                       {"breach_probability", estimate}},
                                                      {{"allowed_downtime_s", kNumberType}})},
                    {"worst_event",
                     with_description(kStringType,
                                      "Label of the single event that is worst for it")}}))}};
}

Json costs_schema() {
  Json costs = Json::object();
  for (const CostMeasure& measure : cost_measures()) {
    const bool is_deterministic =
        measure.read_fields({}).state == MeasureFieldPointers::State::deterministic;
    costs[measure.key] =
        with_description(is_deterministic ? kNumberType : schema_ref("estimate"), measure.help);
  }
  costs = with_per_run_properties(costs);
  const Json required = {{"currency", kStringType}, {"cost_per_year", costs.at("cost_per_year")}};
  costs.erase("cost_per_year");
  return object_schema_of(required, costs);
}

}  // namespace

std::string run_output_schema() {
  const Json spread = object_schema_of({{"mean", kNumberType},
                                        {"simulation_sd", kNumberType},
                                        {"input_sd", kNumberType},
                                        {"p05", kNumberType},
                                        {"p50", kNumberType},
                                        {"p95", kNumberType}},
                                       {{"mean_error", kNumberType}});
  const Json service_uncertainty = object_schema_of(
      {{"unavailability", spread}, {"outages_per_year", spread}},
      {{"outages_per_run",
        with_per_run_properties({{"outages_per_year", spread}}).at("outages_per_run")}});
  const Json exact_check = object_schema_of({{"value", kNumberType}, {"inside", kBooleanType}});
  const Json required = {{"topology", kStringType},
                         {"input_hash", kStringType},
                         {"seed", kUnsignedType},
                         {"runs", kUnsignedType},
                         {"horizon_s", kNumberOrNullType},
                         {"confidence", kNumberType},
                         {"stopped_by", {{"enum", {"runs", "precision", "time", "interrupt"}}}},
                         {"uncertainty", kStringType},
                         {"services", map_schema_of(schema_ref("service"))},
                         {"objectives", map_schema_of(schema_ref("objective"))}};
  const Json optional = {
      {"memoryless", kConstTrue},
      {"until", {{"const", "first-outage"}}},
      {"steady_state", object_schema_of({{"exact_start", kBooleanType},
                                         {"warm_up_s", kNumberType},
                                         {"warm_up_end_found", kBooleanType}})},
      {"groups", map_schema_of(schema_ref("group"))},
      {"exact", object_schema_of({{"states", kUnsignedType},
                                  {"method", kStringType},
                                  {"services", map_schema_of(map_schema_of(exact_check))}})},
      {"costs", costs_schema()},
      {"input_uncertainty", object_schema_of({{"inputs", kUnsignedType},
                                              {"samples", kUnsignedType},
                                              {"runs_each", kUnsignedType},
                                              {"services", map_schema_of(service_uncertainty)}})},
      {"range_with_input_uncertainty", map_schema_of(map_schema_of(object_schema_of(
                                           {{"low", kNumberType}, {"high", kNumberType}})))},
      {"fill", fill_schema()},
      {"rules", rules_schema()},
      {"assumed_repair_s", kNumberType},
      {"history", backtest_schema()},
      {"import", import_summary_schema()}};
  return schema_document_text(
      "result of nines run",
      command_output_schema("run", required,
                            with_assumption_schemas(with_verdicts_schema(optional))),
      run_schema_definitions());
}

std::string solve_output_schema() {
  const Json value = schema_ref("value");
  Json service = {
      {"point_availability",
       array_schema_of(object_schema_of(
           {{"at_s", kNumberType}, {"available", value}, {"unavailable", value}}))},
      {"horizon",
       object_schema_of(
           {{"unavailability", value}, {"outages", value}, {"some_outage_probability", value}},
           {{"availability", value},
            {"no_outage_probability", value},
            {"number_of_outages", array_schema_of(object_schema_of(
                                      {{"outages", kUnsignedType}, {"probability", value}}))},
            {"objective_met_probability", value}})},
      {"blame_by_set",
       array_schema_of(object_schema_of({{"set", kStringListSchema}, {"downtime_share", value}}))},
      {"with_twice_the_phases", schema_ref("service")},
      {"classes", map_schema_of(schema_ref("service"))}};
  add_exact_measure_schemas(service, service_measures());
  Json group = Json::object();
  add_exact_measure_schemas(group, group_measures());
  add_extra_measure_schemas(service, group, {{"value", kNumberOrNullType}});
  service = object_schema_of(Json::object(), service);
  service["required"] = Json::array({"unavailability", "outages_per_year"});
  const Json chain = object_schema_of(
      {{"states", kUnsignedType}, {"method", kStringType}, {"residual", kNumberType}},
      {{"transitions", kUnsignedType},
       {"independent_parts", kUnsignedType},
       {"solved_as_one", kBooleanType},
       {"lumped", kBooleanType}});
  const Json objective = object_schema_of({{"measure", kStringType}, {"target", kNumberType}},
                                          with_verdict_schema({{"service", kStringType}}));
  const Json assumed = with_assumption_schemas(Json::object());
  const Json body = command_output_schema(
      "solve",
      {{"topology", kStringType},
       {"chain", chain},
       {"services", map_schema_of(schema_ref("service"))}},
      with_verdicts_schema({{"input_hash", kStringType},
                            {"rules", rules_schema()},
                            {"stopped_by", kStopReasonSchema},
                            {"memoryless", kConstTrue},
                            {"phases", kUnsignedType},
                            {"horizon_s", kNumberType},
                            {"objectives", array_schema_of(objective)},
                            {"groups", map_schema_of(object_schema_of(Json::object(), group))},
                            {"assumptions", assumed.at("assumptions")},
                            {"assumptions_not_checked", assumed.at("assumptions_not_checked")},
                            {"left_out", kStringListSchema},
                            {"import", import_summary_schema()}}));
  return schema_document_text(
      "result of nines solve", body,
      {{"value", object_schema_of({{"value", kNumberOrNullType}})}, {"service", service}});
}

std::string spof_output_schema() {
  const Json value = object_schema_of({{"value", kNumberOrNullType}},
                                      {{"low", kNumberType}, {"high", kNumberType}});
  const Json importance =
      schema_properties_of_row(Row().add("component", "").add(importance_measures_row({}, 0)));
  const Json window = object_schema_of({{"work", kStringType},
                                        {"away", kStringListSchema},
                                        {"stands", kBooleanType},
                                        {"single_points", kStringListSchema}});
  const Json service = object_schema_of(
      {{"single_points", spofs_schema()},
       {"minimal_cuts", array_schema_of(object_schema_of({{"set", kStringListSchema}},
                                                         {{"probability", kNumberType}}))},
       {"minimal_cuts_complete", kBooleanType},
       {"not_seen", kStringListSchema},
       {"no_probability_because", kStringListSchema}},
      {{"during_work", array_schema_of(window)},
       {"pauses", transient_outages_schema()},
       {"searched_order", kUnsignedType},
       {"single_points_with_typical_values",
        with_description(
            kStringListSchema,
            "Further single points of failure once typical values replace ideal ones")},
       {"minimal_paths", array_schema_of(kStringListSchema)},
       {"minimal_paths_complete", kBooleanType},
       {"unavailability", value},
       {"outages_per_year", nullable(value)},
       {"sum_of_cuts", kNumberType},
       {"cut_upper_bound", kNumberType},
       {"importance", array_schema_of(object_schema_of(importance))}});
  const Json body = command_output_schema(
      "spof", {{"topology", kStringType}, {"services", map_schema_of(service)}},
      {{"input_hash", kStringType},
       {"order", kUnsignedType},
       {"assumptions", with_assumption_schemas(Json::object()).at("assumptions")},
       {"stopped_by", kStopReasonSchema},
       {"not_reached", kStringListSchema},
       {"import", import_summary_schema()}});
  return schema_document_text("result of nines spof", body);
}

}  // namespace nines::report
