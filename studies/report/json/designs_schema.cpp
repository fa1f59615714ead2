// JSON Schemas of the `--json` output of `nines compare`, `plan`, `study export` and `trace`.

#include "studies/report/format/schema_builders.hpp"
#include "studies/report/json/parts_json.hpp"
#include "studies/report/json/study_json.hpp"
#include "studies/report/study/config_comparison.hpp"
#include "studies/report/study/study_output.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/incident_output.hpp"
#include "studies/report/summary/verdict_output.hpp"

namespace nines::report {
namespace {

Json with_verdict_schemas(Json design) {
  return with_design_incident_schemas(
      with_assumption_schemas(with_verdicts_schema(std::move(design))));
}

/// Adds the "estimates" and "differences" lists to the schema properties of a design.
Json with_estimate_list_schemas(Json design) {
  const Json difference = Row::of(schema_properties_of_row(to_row(NamedEstimate{}, "service")))
                              .add("sure", kBooleanType)
                              .to_json();
  design["estimates"] =
      array_schema_of(object_schema_of(schema_properties_of_row(to_row(NamedEstimate{}))));
  design["differences"] =
      array_schema_of(object_schema_of(difference, {{"variance_saved", kNumberOrNullType}}));
  return design;
}

Json lifetime_costs_schema(const Json& estimate) {
  return object_schema_of(
      {{"buy", with_description(kNumberType, "Purchase costs, less the residual value")},
       {"buy_now", with_description(kNumberType, "Purchase costs paid up front")},
       {"residual_value",
        with_description(kNumberType,
                         "Value of the parts at the end, and of those that were replaced")},
       {"run", with_description(kNumberType, "Running costs")},
       {"repairs", with_description(estimate, "Cost of repairs")},
       {"downtime", with_description(estimate, "Cost of downtime")},
       {"failed_requests", with_description(estimate, "Cost of failed requests")},
       {"lost_data",
        with_description(estimate, "Cost of lost acknowledged writes and of data losses")},
       {"all", with_description(estimate, "Total cost")}});
}

Json bound_schema() {
  return object_schema_of(
      {{"measure", kStringType}, {"tolerance", kNumberType}},
      {{"at_least", kNumberType}, {"at_most", kNumberType}, {"service", kStringType}});
}

Json sensitivity_trial_schema(const Json& chosen) {
  return object_schema_of(
      {{"path", with_description(kStringType, "Key path of the input")},
       {"text", with_description(kStringType, "Value of the input as written in the file")},
       {"tried", with_description(kStringType, "Value that was tested")},
       {"chosen", chosen},
       {"sure", kBooleanType}},
      {{"changes_at",
        with_description(kStringType, "About the value at which the choice changes")}});
}

Json order_schema() {
  return with_description(
      array_schema_of(object_schema_of(
          {{"model", with_description(kStringType, "The title, or else the type or name")},
           {"quantity", with_description(kUnsignedType, "To buy or rent, beside those owned")},
           {"owned", with_description(kUnsignedType, "Already owned, and used")},
           {"on_demand", with_description(kBooleanType, "Autoscaled: `quantity` is the most")},
           {"unit_price", with_description(kNumberType, "Purchase price of one")},
           {"price", with_description(kNumberType, "Paid on the first day")},
           {"unit_running_cost_per_year", with_description(kNumberType, "Yearly cost of one")},
           {"currency", with_description(kStringType, "Of all amounts")},
           {"placeholder", with_description(kBooleanType, "Some prices are still placeholders")}})),
      "The order list of the chosen design, as `--order` writes it");
}

Json search_schema(const Json& design_number) {
  const Json texts = array_schema_of(kStringType);
  return with_description(
      object_schema_of(
          {{"designs",
            with_description(kUnsignedType, "Number of designs that the search simulated")},
           {"complete", with_description({{"type", "boolean"}}, "False if the search ended early")},
           {"unpriced", with_description(texts, "Not tried, because they have no price")},
           {"steps",
            with_description(array_schema_of(texts), "By design: the steps from today's design")},
           {"cheapest_without_spof",
            with_description(design_number,
                             "The cheapest design without a single point of failure")}},
          {{"invalid_designs",
            with_description(kUnsignedType, "Number of designs that were dropped as invalid")},
           {"not_tried",
            with_description(texts, "Changes that the file does not describe well enough")},
           {"decided_by",
            with_description(texts, "Why the chosen design has no fewer hosts or disks")},
           {"invalid_changes", with_description(texts, "One such change for each reason")}}),
      "The search, if the input is a topology");
}

}  // namespace

std::string compare_output_schema() {
  Json optional_in_design = with_verdict_schemas(design_origin_schemas());
  optional_in_design["problem"] = kStringType;
  const Json design =
      object_schema_of(with_estimate_list_schemas({{"name", kStringType}}), optional_in_design);
  const Json required = {{"seed", kUnsignedType},
                         {"confidence", kNumberType},
                         {"runs", kUnsignedType},
                         {"designs", array_schema_of(design)}};
  const Json optional = {{"horizon_s", kNumberType},
                         {"uncertainty", kStringType},
                         {"stopped_by", {{"enum", {"time", "interrupt"}}}}};
  return schema_document_text("result of nines compare",
                              command_output_schema("compare", required, optional));
}

std::string study_export_schema() {
  const Json factor =
      object_schema_of({{"name", kStringType}, {"levels", array_schema_of(kStringType)}});
  const Json design = object_schema_of(
      with_estimate_list_schemas(
          {{"design", kUnsignedType},
           {"label", kStringType},
           {"levels", map_schema_of({{"type", Json::array({"string", "null"})}})},
           {"complete", kBooleanType},
           {"runs", kUnsignedType}}),
      with_verdict_schemas(
          {{"problem", kStringType},
           {"simulator", kStringType},
           {"stopped_by", {{"enum", Json::array({"runs", "precision", nullptr})}}}}));
  const Json required = {{"seed", kUnsignedType},
                         {"confidence", kNumberType},
                         {"study", kStringType},
                         {"topology", kStringType},
                         {"complete", kBooleanType},
                         {"factors", array_schema_of(factor)},
                         {"designs", array_schema_of(design)}};
  const Json optional = {{"title", kStringType},
                         {"input_hash", kStringType},
                         {"horizon_s", kNumberType},
                         {"steady_state", kBooleanType},
                         {"uncertainty", kStringType}};
  return schema_document_text("result of nines study export",
                              command_output_schema("study", required, optional));
}

static Json forecast_year_schema(const Json& estimate) {
  return object_schema_of(
      {{"paid", with_description(kNumberType, "Mean spending in the year")},
       {"lost",
        with_description(kNumberType,
                         "Mean cost of downtime, failed requests and lost data in the year")},
       {"downtime_s",
        with_description(estimate, "Mean downtime of the least available service in the year")}});
}

std::string plan_output_schema() {
  const Json verdict = with_verdict_schema(Json::object()).at("verdict");
  const Json estimate = nullable(object_schema_of(schema_properties_of_row(to_row(Estimate{}))));
  const Json objective =
      object_schema_of({{"measure", kStringType}}, {{"at_least", kNumberType},
                                                    {"at_most", kNumberType},
                                                    {"mean", estimate},
                                                    {"met_in_years", estimate},
                                                    {"verdict", verdict},
                                                    {"window_s", kNumberType},
                                                    {"met_in_windows", estimate},
                                                    {"required_share", kNumberType}});
  const Json chosen = {{"type", Json::array({"integer", "null"})}};
  const Json costs = lifetime_costs_schema(estimate);
  const Json trial = sensitivity_trial_schema(chosen);
  const Json design = object_schema_of(
      {{"design", kUnsignedType},
       {"label", kStringType},
       {"verdict", with_description(verdict, "On all objectives and rules")},
       {"runs", kUnsignedType},
       {"on_front", kBooleanType}},
      {{"problem", kStringType},
       {"objectives", array_schema_of(objective)},
       {"cost_per_year", estimate},
       {"unavailability", estimate},
       {"misses", kStringType},
       {"rare_causes_may_be_missing", kBooleanType},
       {"costs_more_by_per_year", kNumberType},
       {"availability_met_in_runs", kNumberType},
       {"reason",
        with_description(kStringType, "Short explanation of why the design was or was not chosen")},
       {"lifetime_costs", with_description(costs, "Breakdown of costs over the planning horizon")},
       {"break_even_per_hour",
        with_description(
            estimate,
            "Hourly cost of downtime at which this design costs the same as the chosen design")},
       {"years",
        with_description(array_schema_of(forecast_year_schema(estimate)),
                         "Year-by-year forecast; only for the chosen design and the runner-up")}});
  const Json required = {{"seed", kUnsignedType}, {"confidence", kNumberType},
                         {"study", kStringType},  {"topology", kStringType},
                         {"sure", kBooleanType},  {"chosen", chosen},
                         {"runs", kUnsignedType}, {"designs", array_schema_of(design)}};
  const Json optional = {
      {"input_hash", kStringType},
      {"horizon_s", kNumberType},
      {"objectives", array_schema_of(bound_schema())},
      {"lifetime_s", with_description(kNumberType, "Equipment lifetime in seconds")},
      {"currency", kStringType},
      {"closest",
       with_description(chosen, "If none is chosen: the design to which the verdicts apply")},
      {"chosen_with_typical_values",
       with_description(chosen, "Design chosen with typical values in place of ideal defaults")},
      {"spofs", with_description(array_schema_of(kStringType),
                                 "Single points of failure of the chosen design")},
      {"order", order_schema()},
      {"search", search_schema(chosen)},
      {"design_file", with_description(kStringType, "The file with the chosen design")},
      {"doubts", with_description(array_schema_of(trial),
                                  "Sensitivity analysis (--sensitivity or --report): the design "
                                  "chosen when one input is changed")}};
  return schema_document_text(
      "result of nines plan",
      command_output_schema("plan", required, with_verdict_schemas(optional)));
}

std::string trace_output_schema() {
  return schema_document_text(
      "a line of nines trace",
      object_schema_of({{"t_s", kNumberType}, {"event", kStringType}, {"name", kStringType}},
                       {{"detail", kStringType}}));
}

}  // namespace nines::report
