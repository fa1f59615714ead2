// The JSON Schemas of what `nines compare`, `plan`, `study export` and `trace` print with --json.

#include "studies/report/report.hpp"
#include "studies/report/schema_parts.hpp"

namespace nines::cli {
namespace {

/// Rows of figures, and of differences from the first design that works.
Json with_rows(Json design) {
  const Json difference =
      Row{columns_of(row_of(Figure{}, "service")).members()}.add("sure", kTruth).json();
  design["estimates"] = list_of(object(columns_of(row_of(Figure{}))));
  design["differences"] = list_of(object(difference, {{"variance_saved", kPerhaps}}));
  return design;
}

}  // namespace

std::string compare_schema() {
  const Json design = object(with_rows({{"name", kText}}), {{"problem", kText}});
  const Json required = {
      {"seed", kWhole}, {"confidence", kNumber}, {"runs", kWhole}, {"designs", list_of(design)}};
  const Json optional = {{"horizon_s", kNumber},
                         {"uncertainty", kText},
                         {"stopped_by", {{"enum", {"time", "interrupt"}}}}};
  return with_head("result of nines compare", answer_of("compare", required, optional));
}

std::string export_schema() {
  const Json factor = object({{"name", kText}, {"levels", list_of(kText)}});
  const Json design =
      object(with_rows({{"design", kWhole},
                        {"label", kText},
                        {"levels", map_of({{"type", Json::array({"string", "null"})}})},
                        {"complete", kTruth},
                        {"runs", kWhole}}),
             {{"problem", kText},
              {"simulator", kText},
              {"stopped_by", {{"enum", Json::array({"runs", "precision", nullptr})}}}});
  const Json required = {{"seed", kWhole},
                         {"confidence", kNumber},
                         {"study", kText},
                         {"topology", kText},
                         {"complete", kTruth},
                         {"factors", list_of(factor)},
                         {"designs", list_of(design)}};
  const Json optional = {{"title", kText},
                         {"input_hash", kText},
                         {"horizon_s", kNumber},
                         {"steady_state", kTruth},
                         {"uncertainty", kText}};
  return with_head("result of nines study export", answer_of("study", required, optional));
}

std::string plan_schema() {
  const Json estimate = nullable(object(columns_of(row_of(Estimate{}))));
  const Json bound = object({{"measure", kText}, {"tolerance", kNumber}},
                            {{"at_least", kNumber}, {"at_most", kNumber}, {"service", kText}});
  const Json judged = object({{"measure", kText}}, {{"at_least", kNumber},
                                                    {"at_most", kNumber},
                                                    {"mean", estimate},
                                                    {"met_in_years", estimate},
                                                    {"met_in_lifetimes", estimate},
                                                    {"required_share", kNumber}});
  const auto said = [](Json schema, const char* help) {
    schema["description"] = help;
    return schema;
  };
  const Json chosen = {{"type", Json::array({"integer", "null"})}};
  const Json costs =
      object({{"buy", said(kNumber, "Purchases")},
              {"buy_now", said(kNumber, "Part of the purchases that is paid on the first day")},
              {"run", said(kNumber, "Running costs")},
              {"repairs", said(estimate, "Cost of repairs")},
              {"downtime", said(estimate, "Loss by downtime")},
              {"failed_requests", said(estimate, "Loss by requests that are not served")},
              {"lost_data", said(estimate, "Loss by acknowledged writes that are lost")},
              {"all", said(estimate, "Sum of all parts")}});
  const Json year =
      object({{"paid", said(kNumber, "Mean payments of the year")},
              {"lost", said(kNumber, "Mean losses of the year")},
              {"downtime_s", said(estimate, "Mean downtime of the weakest service in the year")}});
  const Json doubt = object({{"path", said(kText, "Keys that lead to the input")},
                             {"text", said(kText, "The input as it is written")},
                             {"tried", said(kText, "The value that was tried")},
                             {"chosen", chosen},
                             {"sure", kTruth}});
  const Json design = object(
      {{"design", kWhole},
       {"label", kText},
       {"verdict", {{"enum", {"open", "meets", "misses", "costs_more"}}}},
       {"runs", kWhole},
       {"on_front", kTruth}},
      {{"problem", kText},
       {"objectives", list_of(judged)},
       {"cost_per_year", estimate},
       {"unavailability", estimate},
       {"misses", kText},
       {"costs_more_by_per_year", kNumber},
       {"availability_met_in_runs", kNumber},
       {"reason", said(kText, "Why the design is chosen or not, in a few words")},
       {"lifetime_costs", said(costs, "Costs over the lifetime, in parts")},
       {"break_even_per_hour",
        said(
            estimate,
            "Price of an hour of downtime at which the design costs as much as the chosen design")},
       {"years",
        said(list_of(year), "The years in order; of the chosen design and the runner-up")}});
  const Json required = {
      {"seed", kWhole}, {"confidence", kNumber}, {"study", kText}, {"topology", kText},
      {"sure", kTruth}, {"chosen", chosen},      {"runs", kWhole}, {"designs", list_of(design)}};
  const Json optional = {
      {"input_hash", kText},
      {"horizon_s", kNumber},
      {"objectives", list_of(bound)},
      {"lifetime_s", said(kNumber, "Seconds for which a purchase is used")},
      {"currency", kText},
      {"doubts",
       said(list_of(doubt), "With --doubts or --report: the choice with one input changed")}};
  return with_head("result of nines plan", answer_of("plan", required, optional));
}

std::string trace_schema() {
  return with_head(
      "a line of nines trace",
      object({{"t_s", kNumber}, {"event", kText}, {"name", kText}}, {{"detail", kText}}));
}

}  // namespace nines::cli
