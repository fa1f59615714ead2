#include "studies/report/format/schema_builders.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "studies/report/format/json_fields.hpp"
#include "studies/simulation/estimate/rate_basis.hpp"

namespace nines::report {
namespace {

/// The default description of each JSON property, by property name.
const std::map<std::string_view, const char*> kDefaultDescriptions{
    {"assumed_repair_s",
     "Outage duration in seconds that upper bounds assume if no outage was observed"},
    {"at_least", "Minimum allowed value of the measure"},
    {"at_most", "Maximum allowed value of the measure"},
    {"at_s", "Seconds since the start of a run"},
    {"availability", "Share of the time that the service is up"},
    {"availability_met_in_runs", "Share of runs that meet the availability SLO"},
    {"available", "Probability that the service is up at that time"},
    {"away", "Components that the maintenance takes out of service at the same time"},
    {"barlow_proschan", "Barlow-Proschan importance: share of outages triggered by this component"},
    {"birnbaum",
     "Birnbaum importance: unavailability with the component down minus that with it up"},
    {"blame", "Downtime by trigger: the event that started the outage"},
    {"blame_by_set",
     "Downtime by cut set: the smallest set of components that kept the service down"},
    {"by", "The same measure for each component"},
    {"cause", "The event that started the outage or made requests fail"},
    {"chain", "The Markov chain that was solved"},
    {"chosen", "Number of the cheapest design that meets the objectives; null if there is none"},
    {"classes", "The same results for each request class, such as reads and writes"},
    {"command", "The command that produced this output"},
    {"complete", "Whether all runs have finished"},
    {"component", "Name of a component"},
    {"confidence", "Confidence level of the confidence intervals, from 0 to 1"},
    {"cost_per_year", "Mean cost per year, in the currency of the topology"},
    {"costs", "Costs per year"},
    {"costs_more_by_per_year", "Extra cost per year compared with the chosen design"},
    {"criticality",
     "Criticality importance: share of downtime avoided if the component never failed"},
    {"currency", "Currency of all prices"},
    {"cut_upper_bound",
     "Upper bound on unavailability from the listed cut sets, treated as independent"},
    {"design", "Number of the design, starting at 1"},
    {"designs", "The designs, in order"},
    {"detail", "Details of the event, such as the failure mode"},
    {"diagnostic", "Probability that the component is down, given that the service is down"},
    {"difference", "Value for this design minus the value for the first valid design"},
    {"differences", "Differences between this design and the first valid design"},
    {"downtime_by_origin",
     "Downtime by category, such as hardware, software, deployments, load or human error"},
    {"downtime_by_work",
     "Downtime by incident phase: detection, on-call response, diagnosis and repair"},
    {"downtime_carried_by_runs",
     "Effective number of runs behind the downtime estimate. If it is small, rare long outages may "
     "have been missed"},
    {"downtime_per_year_s", "Mean downtime per year"},
    {"downtime_share", "Share of the downtime"},
    {"during_work", "Single points of failure during each maintenance activity"},
    {"estimates", "The estimates, one row per measure"},
    {"event", "What happened"},
    {"every_s", "Mean time between such failures, in seconds"},
    {"exact", "Exact Markov chain results, for comparison with the simulation"},
    {"exact_start", "Whether the runs start directly in the steady state, with no warm-up"},
    {"factors", "The parameters that the study varies"},
    {"failed_requests_by_cause", "Failed requests by cause"},
    {"fussell_vesely",
     "Fussell-Vesely importance: probability that a minimal cut set containing the component has "
     "failed, given that the service is down"},
    {"groups", "Results for each group, keyed by name"},
    {"high", "Upper limit of the confidence interval; null if unbounded or unknown"},
    {"horizon", "Results from the start, with all components new, to the end of the horizon"},
    {"horizon_s", "Length of a run in seconds; null if each run ends at its first outage"},
    {"importance", "Reliability importance measures for each component"},
    {"independent_parts", "Number of independent subsystems that were solved separately"},
    {"input_hash", "Hash of the topology; it changes when the topology changes"},
    {"input_sd", "Standard deviation due to input uncertainty"},
    {"range_with_input_uncertainty",
     "The summary's 90 % range, by service: of `unavailability`, `failed_request_share` or both"},
    {"input_uncertainty", "Spread of the results due to the uncertainty ranges of the inputs"},
    {"inputs", "Number of inputs that have an uncertainty range"},
    {"inside", "Whether the exact value is inside the simulation's confidence interval"},
    {"label", "Human-readable name of the design"},
    {"largest", "Largest value in any run"},
    {"largest_loss", "Largest number lost in one incident"},
    {"left_out", "Results that the exact solver did not compute, with reasons"},
    {"levels", "Values of the varied parameters, as text"},
    {"low", "Lower limit of the confidence interval; null if unbounded or unknown"},
    {"lumped", "Whether the states of identical components were merged"},
    {"mean", "Mean over the input samples"},
    {"mean_error", "Standard error of the mean"},
    {"measure", "Name of the measure"},
    {"memoryless",
     "Present if every distribution was replaced by an exponential one with the same mean"},
    {"met_in_the_long_run", "Whether the steady state meets the objective"},
    {"met_in_windows", "Share of the SLO windows in which the objective is met"},
    {"met_in_years", "Share of years in which the objective is met"},
    {"met_on_average", "Whether the mean of all runs meets the objective"},
    {"met_probability", "Share of the runs, or of the SLO windows, that meet the objective"},
    {"error_budget", "Error budget of an availability or request SLO"},
    {"window_s", "Length of the SLO window, or of a run if no window is set"},
    {"allowed_downtime_s", "Downtime that the SLO allows per window"},
    {"share_used", "Share of the error budget that is used on average; above 1 if overspent"},
    {"breach_probability", "Probability that the error budget of a window is exceeded"},
    {"method", "Numerical method used by the solver"},
    {"minimal_cuts",
     "Minimal cut sets: smallest sets of components whose joint failure takes the service down"},
    {"minimal_cuts_complete", "Whether the list of minimal cut sets is complete"},
    {"minimal_paths", "Minimal path sets: smallest sets of components that keep the service up"},
    {"minimal_paths_complete", "Whether the list of minimal path sets is complete"},
    {"misses", "The objective that the design misses"},
    {"name", "Name as written in the topology or study"},
    {"nines_gained_if_doubled", "Nines gained by adding a redundant duplicate of the component"},
    {"nines_gained_if_repaired_twice_as_fast",
     "Nines gained by halving the component's repair time"},
    {"no_downtime_seen",
     "Present if no run had an outage; only the upper limit of the downtime is then meaningful"},
    {"no_outage_probability", "Probability that a run has no outage"},
    {"no_probability_because", "Reasons why probabilities were not computed; empty if they were"},
    {"not_reached", "Services that had not been analysed when the search was stopped"},
    {"not_seen", "Possible causes of outages that the structural analysis does not cover"},
    {"number_of_outages", "Probability distribution of the number of outages per run"},
    {"objective_met_probability", "Probability that a run meets the availability SLO"},
    {"objectives",
     "The objectives (SLO, RTO, RPO) of the topology or study, and whether each is met"},
    {"on_front",
     "Whether the design is on the Pareto front: no other is both cheaper and more available"},
    {"order", "Maximum size of the cut sets that were searched for"},
    {"origin",
     "Category of the cause, such as `hardware`, `software`, `releases` (deployments), `load` or "
     "`people` (human error)"},
    {"outages", "Number of outages in a run"},
    {"outages_per_year", "Number of outages per year"},
    {"p05", "5th percentile"},
    {"p50", "Median"},
    {"p95", "95th percentile"},
    {"p99", "99th percentile"},
    {"phases", "Maximum number of phases used to approximate a non-exponential distribution"},
    {"point_availability", "Probability that the service is up at given times in a run"},
    {"probability", "Probability, from 0 to 1"},
    {"problem", "Why the design is invalid; absent if it is valid"},
    {"simulator", "Versions of nines that simulated the design; absent if only this version did"},
    {"rare_causes_may_be_missing",
     "Present if a confidence interval of this design may be too narrow"},
    {"reason",
     "Reason for the warning: undersampled, not_sampled, disagreement, cut_short, not_checked, "
     "check_skipped or not_estimated"},
    {"residual", "Numerical residual of the solution, in probability of the down states"},
    {"risk_achievement",
     "Risk achievement worth: factor by which unavailability rises if the component is always "
     "down"},
    {"risk_reduction",
     "Risk reduction worth: factor by which unavailability falls if the component never fails"},
    {"runs", "Number of runs"},
    {"runs_with_copies",
     "Number of rare-event sampling runs; present if they gave the downtime estimate"},
    {"unlisted_share",
     "Share of downtime from cut sets that the search before rare-event sampling missed"},
    {"runs_each", "Number of runs for each sample of the inputs"},
    {"samples", "Number of samples of the inputs"},
    {"schema_version", "Version of this output format; it increases with incompatible changes"},
    {"searched_order",
     "Present if the search was stopped: the list of cut sets is complete up to this size"},
    {"seed", "Random seed; the same seed gives the same results"},
    {"seldom_seen",
     "Warnings about significant causes that were sampled too rarely for a reliable estimate"},
    {"service", "The service that the value applies to; empty for the whole topology"},
    {"services", "Results for each service, keyed by name"},
    {"set", "Names of the components, or of the recovery phase, such as a failover"},
    {"share", "Share of the total, from 0 to 1"},
    {"simulation_sd", "Standard deviation due to Monte Carlo sampling error"},
    {"single_points",
     "Single points of failure: components whose failure alone keeps the service down until they "
     "are repaired"},
    {"pauses",
     "Temporary outages: components whose failure takes the service down until it recovers without "
     "a repair, for example by failover"},
    {"data_groups", "Groups that store the service's data; its losses are the sum of theirs"},
    {"first_missed_year", "The first year, from 1, that is beyond the limit"},
    {"downtime_by_year_s", "Mean downtime in each year of a run, if the years differ"},
    {"worst_year", "The year, from 1, with the highest mean downtime"},
    {"met_in_lifetimes", "Probability of no violation during the lifetime of the equipment"},
    {"required_share", "Lowest share of the runs, years or windows in which it must be met"},
    {"solved_as_one", "Whether the topology was solved as a single Markov chain"},
    {"some_outage_probability", "Probability that a run has an outage"},
    {"stands", "Whether the service stays up during the maintenance if nothing fails"},
    {"states", "Number of states"},
    {"steady_state",
     "Describes the steady-state start; without it, runs start with all components new"},
    {"stopped_by", "Why the simulation, search or solver stopped"},
    {"study", "Name of the study"},
    {"subject", "The service, group or objective that the value applies to"},
    {"sum_of_cuts",
     "Approximate unavailability: the sum of the probabilities of the listed cut sets"},
    {"sure", "Whether the conclusion holds at the requested confidence level"},
    {"t_s", "Seconds since the start of the run"},
    {"target", "Target value of the objective"},
    {"title", "Title of the study"},
    {"tolerance", "Difference from the limit that is small enough to ignore"},
    {"topology", "Name of the topology"},
    {"transitions", "Number of transitions between states"},
    {"unavailability", "Share of the time that the service is down"},
    {"unavailable", "Probability that the service is down at that time"},
    {"uncertainty", "Which sources of error the results account for"},
    {"until",
     "In a result: present if each run ends at its first outage. In a temporary outage: the event "
     "that ends it"},
    {"value", "The estimate or exact value; null if there is none"},
    {"variance_saved",
     "Variance reduction from common random numbers: how many times more runs independent sampling "
     "would need"},
    {"verdict", "Whether the design meets the objectives, or whether the objective is met"},
    {"length_s", "Duration in seconds"},
    {"version", "Version of nines"},
    {"warm_up_end_found", "Whether the end of the warm-up was found"},
    {"warm_up_s", "Warm-up time discarded at the start of each run, in seconds"},
    {"why", "Why the service is down after this component fails"},
    {"with_twice_the_phases",
     "The same results with twice as many phases, to estimate the approximation error"},
    {"work", "Name of the maintenance activity or incident phase"},
};

void add_default_descriptions(Json& schema) {
  if (schema.is_array()) std::ranges::for_each(schema, add_default_descriptions);
  if (!schema.is_object()) return;
  for (auto& [key, child] : schema.items()) {
    add_default_descriptions(child);
    if (key != "properties") continue;
    for (auto& [name, property] : child.items()) {
      const auto description = kDefaultDescriptions.find(name);
      if (description == kDefaultDescriptions.end() || property.contains("description")) continue;
      property["description"] = description->second;
    }
  }
}

}  // namespace

Json schema_ref(const char* name) { return {{"$ref", std::string("#/$defs/") + name}}; }

Json with_description(Json schema, std::string_view description) {
  schema["description"] = std::string(description);
  return schema;
}

Json nullable(Json schema) { return {{"anyOf", {std::move(schema), {{"type", "null"}}}}}; }

Json object_schema_of(const Json& required, const Json& optional) {
  std::vector<std::string> names;
  for (const auto& [name, schema] : required.items()) names.push_back(name);
  return {{"type", "object"},
          {"properties", Row::of(required).add(Row::of(optional)).to_json()},
          {"required", names},
          {"additionalProperties", false}};
}

Json command_output_schema(const char* command, const Json& required, const Json& optional) {
  Row header{{{"schema_version", {{"const", kJsonSchemaVersion}}},
              {"command", {{"const", command}}},
              {"version", kStringType}}};
  return object_schema_of(header.add(Row::of(required)).to_json(), optional);
}

Json schema_properties_of_row(const Row& example) {
  Json columns;
  for (const auto& [name, cell] : example.cells)
    columns[name] = cell.is_string() ? kStringType : kNumberOrNullType;
  return columns;
}

Json array_schema_of(Json items) { return {{"type", "array"}, {"items", std::move(items)}}; }

Json map_schema_of(Json values) {
  return {{"type", "object"}, {"additionalProperties", std::move(values)}};
}

Json with_per_run_properties(const Json& properties) {
  Json result = Json::object();
  for (const auto& [key, schema] : properties.items()) {
    result[key] = schema;
    const auto run_key = per_run_key(key);
    if (!run_key) continue;
    Json& per_run = result[*run_key] = schema;
    per_run["description"] =
        "The same measure per run. Present if the topology has one-off events, so that "
        "one year is not like the next";
  }
  return result;
}

std::string schema_document_text(const char* title, Json body, Json definitions) {
  Json schema = {{"$schema", "https://json-schema.org/draft/2020-12/schema"}, {"title", title}};
  for (const auto& [key, value] : body.items()) schema[key] = value;
  if (!definitions.empty()) schema["$defs"] = std::move(definitions);
  add_default_descriptions(schema);
  return schema.dump(2) + "\n";
}

}  // namespace nines::report
