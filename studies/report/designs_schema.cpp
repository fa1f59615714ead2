// JSON Schemas of the `--json` output of `nines compare`, `plan`, `study export` and `trace`.

#include "studies/report/report.hpp"
#include "studies/report/schema_builders.hpp"

namespace nines::report {
namespace {

/// Adds the "estimates" and "differences" lists to the schema properties of a design.
Json with_estimate_lists(Json design) {
  const Json difference = Row{row_properties(to_row(NamedEstimate{}, "service")).members()}
                              .add("sure", kBooleanType)
                              .to_json();
  design["estimates"] = list_of(object_of(row_properties(to_row(NamedEstimate{}))));
  design["differences"] = list_of(object_of(difference, {{"variance_saved", kNumberOrNullType}}));
  return design;
}

}  // namespace

std::string compare_schema() {
  const Json design =
      object_of(with_estimate_lists({{"name", kStringType}}), {{"problem", kStringType}});
  const Json required = {{"seed", kUnsignedType},
                         {"confidence", kNumberType},
                         {"runs", kUnsignedType},
                         {"designs", list_of(design)}};
  const Json optional = {{"horizon_s", kNumberType},
                         {"uncertainty", kStringType},
                         {"stopped_by", {{"enum", {"time", "interrupt"}}}}};
  return schema_document("result of nines compare", output_schema("compare", required, optional));
}

std::string export_schema() {
  const Json factor = object_of({{"name", kStringType}, {"levels", list_of(kStringType)}});
  const Json design = object_of(
      with_estimate_lists({{"design", kUnsignedType},
                           {"label", kStringType},
                           {"levels", map_of({{"type", Json::array({"string", "null"})}})},
                           {"complete", kBooleanType},
                           {"runs", kUnsignedType}}),
      {{"problem", kStringType},
       {"simulator", kStringType},
       {"stopped_by", {{"enum", Json::array({"runs", "precision", nullptr})}}}});
  const Json required = {{"seed", kUnsignedType},     {"confidence", kNumberType},
                         {"study", kStringType},      {"topology", kStringType},
                         {"complete", kBooleanType},  {"factors", list_of(factor)},
                         {"designs", list_of(design)}};
  const Json optional = {{"title", kStringType},
                         {"input_hash", kStringType},
                         {"horizon_s", kNumberType},
                         {"steady_state", kBooleanType},
                         {"uncertainty", kStringType}};
  return schema_document("result of nines study export",
                         output_schema("study", required, optional));
}

std::string plan_schema() {
  const Json estimate = nullable(object_of(row_properties(to_row(Estimate{}))));
  const Json bound =
      object_of({{"measure", kStringType}, {"tolerance", kNumberType}},
                {{"at_least", kNumberType}, {"at_most", kNumberType}, {"service", kStringType}});
  const Json objective = object_of({{"measure", kStringType}}, {{"at_least", kNumberType},
                                                                {"at_most", kNumberType},
                                                                {"mean", estimate},
                                                                {"met_in_years", estimate},
                                                                {"met_in_lifetimes", estimate},
                                                                {"required_share", kNumberType}});
  const auto annotate = [](Json schema, const char* help) {
    schema["description"] = help;
    return schema;
  };
  const Json chosen = {{"type", Json::array({"integer", "null"})}};
  const Json costs = object_of(
      {{"buy", annotate(kNumberType, "Purchases")},
       {"buy_now", annotate(kNumberType, "Part of the purchases that is paid on the first day")},
       {"run", annotate(kNumberType, "Running costs")},
       {"repairs", annotate(estimate, "Cost of repairs")},
       {"downtime", annotate(estimate, "Loss by downtime")},
       {"failed_requests", annotate(estimate, "Loss by requests that are not served")},
       {"lost_data", annotate(estimate, "Loss by acknowledged writes that are lost")},
       {"all", annotate(estimate, "Sum of all parts")}});
  const Json year = object_of(
      {{"paid", annotate(kNumberType, "Mean payments of the year")},
       {"lost", annotate(kNumberType, "Mean losses of the year")},
       {"downtime_s", annotate(estimate, "Mean downtime of the weakest service in the year")}});
  const Json trial = object_of({{"path", annotate(kStringType, "Keys that lead to the input")},
                                {"text", annotate(kStringType, "The input as it is written")},
                                {"tried", annotate(kStringType, "The value that was tried")},
                                {"chosen", chosen},
                                {"sure", kBooleanType}});
  const Json design = object_of(
      {{"design", kUnsignedType},
       {"label", kStringType},
       {"verdict", {{"enum", {"open", "meets", "misses", "costs_more"}}}},
       {"runs", kUnsignedType},
       {"on_front", kBooleanType}},
      {{"problem", kStringType},
       {"objectives", list_of(objective)},
       {"cost_per_year", estimate},
       {"unavailability", estimate},
       {"misses", kStringType},
       {"costs_more_by_per_year", kNumberType},
       {"availability_met_in_runs", kNumberType},
       {"reason", annotate(kStringType, "Why the design is chosen or not, in a few words")},
       {"lifetime_costs", annotate(costs, "Costs over the lifetime, in parts")},
       {"break_even_per_hour",
        annotate(
            estimate,
            "Price of an hour of downtime at which the design costs as much as the chosen design")},
       {"years",
        annotate(list_of(year), "The years in order; of the chosen design and the runner-up")}});
  const Json required = {{"seed", kUnsignedType}, {"confidence", kNumberType},
                         {"study", kStringType},  {"topology", kStringType},
                         {"sure", kBooleanType},  {"chosen", chosen},
                         {"runs", kUnsignedType}, {"designs", list_of(design)}};
  const Json optional = {
      {"input_hash", kStringType},
      {"horizon_s", kNumberType},
      {"objectives", list_of(bound)},
      {"lifetime_s", annotate(kNumberType, "Seconds for which a purchase is used")},
      {"currency", kStringType},
      {"doubts",
       annotate(list_of(trial), "With --doubts or --report: the choice with one input changed")}};
  return schema_document("result of nines plan", output_schema("plan", required, optional));
}

std::string trace_schema() {
  return schema_document(
      "a line of nines trace",
      object_of({{"t_s", kNumberType}, {"event", kStringType}, {"name", kStringType}},
                {{"detail", kStringType}}));
}

}  // namespace nines::report
