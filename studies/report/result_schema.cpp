// The JSON Schemas of what `nines run`, `solve` and `spof` print with --json.

#include <set>

#include "studies/estimate/measures.hpp"
#include "studies/report/report.hpp"
#include "studies/report/schema_parts.hpp"

namespace nines::cli {
namespace {

const Json kNames = list_of(kText);
const Json kStopped = {{"enum", {"time", "interrupt"}}};

Json described(Json schema, const Measure& measure) {
  schema["description"] = measure.help;
  return schema;
}

/// What `nines run` says of measures. `always`: the keys of those that are never left out.
// NOLINTNEXTLINE(performance-unnecessary-value-param): the template changes it
Json object_of(const auto& measures, Json others, const std::set<std::string_view>& always) {
  Json required = Json::object();
  for (const auto& measure : measures) {
    Json more = Json::object();
    for (const char* q : {"p50", "p95", "p99"}) {
      if (measure.runs.spread) more[q] = reference("estimate");
    }
    if (!measure.runs.most.empty()) more[measure.runs.most] = kNumber;
    const Json schema = object(columns_of(row_of(Estimate{})), more);
    (always.contains(measure.key) ? required : others)[measure.key] =
        described(measure.runs.spread ? nullable(schema) : schema, measure);
  }
  return object(required, with_runs(others));
}

/// Measures that have no place of their own, with these columns; each may be told by component.
void add_figures(Json& service, Json& group, const Json& columns) {
  const Json part = object(Row().add("component", kText).add({columns.members()}).json());
  const Json figure = object(columns, {{"by", list_of(part)}});
  for (const Measure* const measure : service_figures())
    service[measure->key] = described(figure, *measure);
  for (const Measure* const measure : group_figures())
    group[measure->key] = described(figure, *measure);
}

/// What `nines solve` says of measures; null: it never happens.
void add_solved(Json& properties, const auto& measures) {
  for (const auto& measure : measures) {
    if (measure.exactly != nullptr)
      properties[measure.key] = described(nullable(reference("value")), measure);
  }
}

Json points_schema() { return list_of(object({{"component", kText}, {"why", kText}})); }
Json pauses_schema() {
  return list_of(object({{"component", kText}, {"length_s", kNumber}, {"until", kText}}));
}

Json definitions() {
  const Json estimate = reference("estimate");
  const auto shares = [&](const char* of, const Json& what, const char* share = "downtime_share") {
    return list_of(object({{of, what}, {share, estimate}}));
  };
  const Json warnings = list_of(object({{"set", kNames}, {"every_s", kNumber}, {"share", kNumber}},
                                       {{"reason", kText}, {"measure", kText}}));
  Json service = {{"downtime_carried_by_runs", kNumber},
                  {"number_of_outages", shares("outages", kWhole, "probability")},
                  {"point_availability", shares("at_s", kNumber, "available")},
                  {"classes", map_of(reference("service"))},
                  {"blame", shares("cause", kText)},
                  {"downtime_by_origin", shares("origin", kText)},
                  {"downtime_by_work", shares("work", kText)},
                  {"failed_requests_by_cause", shares("cause", kText, "share")},
                  {"blame_by_set", shares("set", kNames)},
                  {"seldom_seen", warnings},
                  {"runs_with_copies", kWhole},
                  {"unlisted_share", estimate},
                  {"no_downtime_seen", kTrue},
                  {"single_points", points_schema()},
                  {"pauses", pauses_schema()},
                  {"data_groups", kNames}};
  for (const char* key : {"lost_writes_per_year", "losses_per_year", "data_losses_per_year"})
    service[key] = described(estimate, *find_measure(key));
  Json group = {{"seldom_seen", warnings}};
  add_figures(service, group, columns_of(row_of(Estimate{})));
  return {{"estimate", object(columns_of(row_of(Estimate{})))},
          {"service", object_of(service_measures(), service,
                                {"no_outage_probability", "time_to_first_outage_s"})},
          {"group", object_of(group_measures(), group, {"detection_s"})},
          {"objective", object({{"target", kNumber}, {"met_probability", estimate}},
                               {{"met_on_average", kTruth},
                                {"met_probability_counting_requests", estimate},
                                {"verdict", kText}})}};
}

Json costs_schema() {
  Json costs = Json::object();
  for (const CostMeasure& measure : cost_measures()) {
    const bool sure = measure.told({}).state == Told::State::sure;
    costs[measure.key] = described(sure ? kNumber : reference("estimate"), measure);
  }
  costs = with_runs(costs);
  const Json required = {{"currency", kText}, {"cost_per_year", costs.at("cost_per_year")}};
  costs.erase("cost_per_year");
  return object(required, costs);
}

}  // namespace

std::string result_schema() {
  const Json spread = object({{"mean", kNumber},
                              {"simulation_sd", kNumber},
                              {"input_sd", kNumber},
                              {"p05", kNumber},
                              {"p50", kNumber},
                              {"p95", kNumber}},
                             {{"mean_error", kNumber}});
  const Json doubted = object(
      {{"unavailability", spread}, {"outages_per_year", spread}},
      {{"outages_per_run", with_runs({{"outages_per_year", spread}}).at("outages_per_run")}});
  const Json checked = object({{"value", kNumber}, {"inside", kTruth}});
  const Json required = {{"topology", kText},
                         {"input_hash", kText},
                         {"seed", kWhole},
                         {"runs", kWhole},
                         {"horizon_s", kPerhaps},
                         {"confidence", kNumber},
                         {"stopped_by", {{"enum", {"runs", "precision", "time", "interrupt"}}}},
                         {"uncertainty", kText},
                         {"services", map_of(reference("service"))},
                         {"objectives", map_of(reference("objective"))}};
  const Json optional = {
      {"memoryless", kTrue},
      {"until", {{"const", "first-outage"}}},
      {"steady_state",
       object({{"exact_start", kTruth}, {"warm_up_s", kNumber}, {"warm_up_end_found", kTruth}})},
      {"groups", map_of(reference("group"))},
      {"exact",
       object({{"states", kWhole}, {"method", kText}, {"services", map_of(map_of(checked))}})},
      {"costs", costs_schema()},
      {"input_uncertainty", object({{"inputs", kWhole},
                                    {"samples", kWhole},
                                    {"runs_each", kWhole},
                                    {"services", map_of(doubted)}})},
      {"assumed_repair_s", kNumber}};
  return with_head("result of nines run", answer_of("run", required, optional), definitions());
}

std::string solve_schema() {
  const Json value = reference("value");
  Json service = {
      {"point_availability",
       list_of(object({{"at_s", kNumber}, {"available", value}, {"unavailable", value}}))},
      {"horizon",
       object(
           {{"unavailability", value}, {"outages", value}, {"some_outage_probability", value}},
           {{"availability", value},
            {"no_outage_probability", value},
            {"number_of_outages", list_of(object({{"outages", kWhole}, {"probability", value}}))},
            {"objective_met_probability", value}})},
      {"blame_by_set", list_of(object({{"set", kNames}, {"downtime_share", value}}))},
      {"with_twice_the_phases", reference("service")},
      {"classes", map_of(reference("service"))}};
  add_solved(service, service_measures());
  Json group = Json::object();
  add_solved(group, group_measures());
  add_figures(service, group, {{"value", kPerhaps}});
  service = object(Json::object(), service);
  service["required"] = Json::array({"unavailability", "outages_per_year"});
  const Json chain = object({{"states", kWhole}, {"method", kText}, {"residual", kNumber}},
                            {{"transitions", kWhole},
                             {"independent_parts", kWhole},
                             {"solved_as_one", kTruth},
                             {"lumped", kTruth}});
  const Json objective =
      object({{"measure", kText}, {"target", kNumber}, {"met_in_the_long_run", kTruth}},
             {{"service", kText}});
  const Json body = answer_of(
      "solve", {{"topology", kText}, {"chain", chain}, {"services", map_of(reference("service"))}},
      {{"input_hash", kText},
       {"stopped_by", kStopped},
       {"memoryless", kTrue},
       {"phases", kWhole},
       {"horizon_s", kNumber},
       {"objectives", list_of(objective)},
       {"groups", map_of(object(Json::object(), group))},
       {"left_out", kNames}});
  return with_head("result of nines solve", body,
                   {{"value", object({{"value", kPerhaps}})}, {"service", service}});
}

std::string spof_schema() {
  const Json value = object({{"value", kPerhaps}}, {{"low", kNumber}, {"high", kNumber}});
  const Json importance = columns_of(Row().add("component", "").add(importance_of({}, 0)));
  const Json window =
      object({{"work", kText}, {"away", kNames}, {"stands", kTruth}, {"single_points", kNames}});
  const Json service =
      object({{"single_points", points_schema()},
              {"minimal_cuts", list_of(object({{"set", kNames}}, {{"probability", kNumber}}))},
              {"minimal_cuts_complete", kTruth},
              {"not_seen", kNames},
              {"no_probability_because", kNames}},
             {{"during_work", list_of(window)},
              {"pauses", pauses_schema()},
              {"searched_order", kWhole},
              {"minimal_paths", list_of(kNames)},
              {"minimal_paths_complete", kTruth},
              {"unavailability", value},
              {"outages_per_year", nullable(value)},
              {"sum_of_cuts", kNumber},
              {"cut_upper_bound", kNumber},
              {"importance", list_of(object(importance))}});
  const Json body = answer_of("spof", {{"topology", kText}, {"services", map_of(service)}},
                              {{"input_hash", kText},
                               {"order", kWhole},
                               {"stopped_by", kStopped},
                               {"not_reached", kNames}});
  return with_head("result of nines spof", body);
}

}  // namespace nines::cli
