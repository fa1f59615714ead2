// JSON Schemas of the `--json` output of `nines run`, `solve` and `spof`.

#include <set>

#include "studies/estimate/measures.hpp"
#include "studies/report/report.hpp"
#include "studies/report/schema_builders.hpp"

namespace nines::report {
namespace {

const Json kStringListSchema = list_of(kStringType);
const Json kStopReasonSchema = {{"enum", {"time", "interrupt"}}};

Json with_description(Json schema, const Measure& measure) {
  schema["description"] = measure.help;
  return schema;
}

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
    if (!measure.simulation.max_key.empty()) extra_fields[measure.simulation.max_key] = kNumberType;
    const Json schema = object_of(row_properties(to_row(Estimate{})), extra_fields);
    (required_keys.contains(measure.key) ? required : optional)[measure.key] =
        with_description(measure.simulation.has_quantiles ? nullable(schema) : schema, measure);
  }
  return object_of(required, with_per_run_properties(optional));
}

/// Adds the extra service and group measures: `columns`, and an optional list by component.
void add_extra_measure_schemas(Json& service, Json& group, const Json& columns) {
  const Json component =
      object_of(Row().add("component", kStringType).add({columns.members()}).to_json());
  const Json measure_schema = object_of(columns, {{"by", list_of(component)}});
  for (const Measure* const measure : extra_service_measures())
    service[measure->key] = with_description(measure_schema, *measure);
  for (const Measure* const measure : extra_group_measures())
    group[measure->key] = with_description(measure_schema, *measure);
}

/// Adds the measures that `nines solve` computes. A null value means that the event never happens.
void add_exact_measure_schemas(Json& properties, const auto& measures) {
  for (const auto& measure : measures) {
    if (measure.get_exact != nullptr)
      properties[measure.key] = with_description(nullable(schema_ref("value")), measure);
  }
}

Json spofs_schema() {
  return list_of(object_of({{"component", kStringType}, {"why", kStringType}}));
}
Json pauses_schema() {
  return list_of(
      object_of({{"component", kStringType}, {"length_s", kNumberType}, {"until", kStringType}}));
}

Json run_definitions() {
  const Json estimate = schema_ref("estimate");
  const auto share_list = [&](const char* name_key, const Json& name_schema,
                              const char* share_key = "downtime_share") {
    return list_of(object_of({{name_key, name_schema}, {share_key, estimate}}));
  };
  const Json warnings = list_of(
      object_of({{"set", kStringListSchema}, {"every_s", kNumberType}, {"share", kNumberType}},
                {{"reason", kStringType}, {"measure", kStringType}}));
  Json service = {{"downtime_carried_by_runs", kNumberType},
                  {"number_of_outages", share_list("outages", kUnsignedType, "probability")},
                  {"point_availability", share_list("at_s", kNumberType, "available")},
                  {"classes", map_of(schema_ref("service"))},
                  {"blame", share_list("cause", kStringType)},
                  {"downtime_by_origin", share_list("origin", kStringType)},
                  {"downtime_by_work", share_list("work", kStringType)},
                  {"failed_requests_by_cause", share_list("cause", kStringType, "share")},
                  {"blame_by_set", share_list("set", kStringListSchema)},
                  {"seldom_seen", warnings},
                  {"runs_with_copies", kUnsignedType},
                  {"unlisted_share", estimate},
                  {"no_downtime_seen", kConstTrue},
                  {"single_points", spofs_schema()},
                  {"pauses", pauses_schema()},
                  {"data_groups", kStringListSchema}};
  for (const char* key : {"lost_writes_per_year", "losses_per_year", "data_losses_per_year"})
    service[key] = with_description(estimate, *find_measure(key));
  Json group = {{"seldom_seen", warnings}};
  add_extra_measure_schemas(service, group, row_properties(to_row(Estimate{})));
  return {{"estimate", object_of(row_properties(to_row(Estimate{})))},
          {"service", measures_schema(service_measures(), service,
                                      {"no_outage_probability", "time_to_first_outage_s"})},
          {"group", measures_schema(group_measures(), group, {"detection_s"})},
          {"objective", object_of({{"target", kNumberType}, {"met_probability", estimate}},
                                  {{"met_on_average", kBooleanType},
                                   {"met_probability_counting_requests", estimate},
                                   {"verdict", kStringType}})}};
}

Json costs_schema() {
  Json costs = Json::object();
  for (const CostMeasure& measure : cost_measures()) {
    const bool is_deterministic = measure.read_slot({}).state == MeasureSlot::State::deterministic;
    costs[measure.key] =
        with_description(is_deterministic ? kNumberType : schema_ref("estimate"), measure);
  }
  costs = with_per_run_properties(costs);
  const Json required = {{"currency", kStringType}, {"cost_per_year", costs.at("cost_per_year")}};
  costs.erase("cost_per_year");
  return object_of(required, costs);
}

}  // namespace

std::string result_schema() {
  const Json spread = object_of({{"mean", kNumberType},
                                 {"simulation_sd", kNumberType},
                                 {"input_sd", kNumberType},
                                 {"p05", kNumberType},
                                 {"p50", kNumberType},
                                 {"p95", kNumberType}},
                                {{"mean_error", kNumberType}});
  const Json service_uncertainty =
      object_of({{"unavailability", spread}, {"outages_per_year", spread}},
                {{"outages_per_run",
                  with_per_run_properties({{"outages_per_year", spread}}).at("outages_per_run")}});
  const Json exact_check = object_of({{"value", kNumberType}, {"inside", kBooleanType}});
  const Json required = {{"topology", kStringType},
                         {"input_hash", kStringType},
                         {"seed", kUnsignedType},
                         {"runs", kUnsignedType},
                         {"horizon_s", kNumberOrNullType},
                         {"confidence", kNumberType},
                         {"stopped_by", {{"enum", {"runs", "precision", "time", "interrupt"}}}},
                         {"uncertainty", kStringType},
                         {"services", map_of(schema_ref("service"))},
                         {"objectives", map_of(schema_ref("objective"))}};
  const Json optional = {
      {"memoryless", kConstTrue},
      {"until", {{"const", "first-outage"}}},
      {"steady_state", object_of({{"exact_start", kBooleanType},
                                  {"warm_up_s", kNumberType},
                                  {"warm_up_end_found", kBooleanType}})},
      {"groups", map_of(schema_ref("group"))},
      {"exact", object_of({{"states", kUnsignedType},
                           {"method", kStringType},
                           {"services", map_of(map_of(exact_check))}})},
      {"costs", costs_schema()},
      {"input_uncertainty", object_of({{"inputs", kUnsignedType},
                                       {"samples", kUnsignedType},
                                       {"runs_each", kUnsignedType},
                                       {"services", map_of(service_uncertainty)}})},
      {"assumed_repair_s", kNumberType}};
  return schema_document("result of nines run", output_schema("run", required, optional),
                         run_definitions());
}

std::string solve_schema() {
  const Json value = schema_ref("value");
  Json service = {
      {"point_availability",
       list_of(object_of({{"at_s", kNumberType}, {"available", value}, {"unavailable", value}}))},
      {"horizon",
       object_of(
           {{"unavailability", value}, {"outages", value}, {"some_outage_probability", value}},
           {{"availability", value},
            {"no_outage_probability", value},
            {"number_of_outages",
             list_of(object_of({{"outages", kUnsignedType}, {"probability", value}}))},
            {"objective_met_probability", value}})},
      {"blame_by_set", list_of(object_of({{"set", kStringListSchema}, {"downtime_share", value}}))},
      {"with_twice_the_phases", schema_ref("service")},
      {"classes", map_of(schema_ref("service"))}};
  add_exact_measure_schemas(service, service_measures());
  Json group = Json::object();
  add_exact_measure_schemas(group, group_measures());
  add_extra_measure_schemas(service, group, {{"value", kNumberOrNullType}});
  service = object_of(Json::object(), service);
  service["required"] = Json::array({"unavailability", "outages_per_year"});
  const Json chain =
      object_of({{"states", kUnsignedType}, {"method", kStringType}, {"residual", kNumberType}},
                {{"transitions", kUnsignedType},
                 {"independent_parts", kUnsignedType},
                 {"solved_as_one", kBooleanType},
                 {"lumped", kBooleanType}});
  const Json objective = object_of(
      {{"measure", kStringType}, {"target", kNumberType}, {"met_in_the_long_run", kBooleanType}},
      {{"service", kStringType}});
  const Json body = output_schema(
      "solve",
      {{"topology", kStringType}, {"chain", chain}, {"services", map_of(schema_ref("service"))}},
      {{"input_hash", kStringType},
       {"stopped_by", kStopReasonSchema},
       {"memoryless", kConstTrue},
       {"phases", kUnsignedType},
       {"horizon_s", kNumberType},
       {"objectives", list_of(objective)},
       {"groups", map_of(object_of(Json::object(), group))},
       {"left_out", kStringListSchema}});
  return schema_document(
      "result of nines solve", body,
      {{"value", object_of({{"value", kNumberOrNullType}})}, {"service", service}});
}

std::string spof_schema() {
  const Json value =
      object_of({{"value", kNumberOrNullType}}, {{"low", kNumberType}, {"high", kNumberType}});
  const Json importance = row_properties(Row().add("component", "").add(importance_row({}, 0)));
  const Json window = object_of({{"work", kStringType},
                                 {"away", kStringListSchema},
                                 {"stands", kBooleanType},
                                 {"single_points", kStringListSchema}});
  const Json service =
      object_of({{"single_points", spofs_schema()},
                 {"minimal_cuts",
                  list_of(object_of({{"set", kStringListSchema}}, {{"probability", kNumberType}}))},
                 {"minimal_cuts_complete", kBooleanType},
                 {"not_seen", kStringListSchema},
                 {"no_probability_because", kStringListSchema}},
                {{"during_work", list_of(window)},
                 {"pauses", pauses_schema()},
                 {"searched_order", kUnsignedType},
                 {"minimal_paths", list_of(kStringListSchema)},
                 {"minimal_paths_complete", kBooleanType},
                 {"unavailability", value},
                 {"outages_per_year", nullable(value)},
                 {"sum_of_cuts", kNumberType},
                 {"cut_upper_bound", kNumberType},
                 {"importance", list_of(object_of(importance))}});
  const Json body =
      output_schema("spof", {{"topology", kStringType}, {"services", map_of(service)}},
                    {{"input_hash", kStringType},
                     {"order", kUnsignedType},
                     {"stopped_by", kStopReasonSchema},
                     {"not_reached", kStringListSchema}});
  return schema_document("result of nines spof", body);
}

}  // namespace nines::report
