#include "studies/report/schema_builders.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "studies/estimate/rate_basis.hpp"

namespace nines::report {
namespace {

/// The default description of each JSON property, by property name.
const std::map<std::string_view, const char*> kDefaultDescriptions{
    {"assumed_repair_s",
     "Seconds that an outage is taken to last in an upper bound where the runs had none"},
    {"at_least", "The least that the measure may be"},
    {"at_most", "The most that the measure may be"},
    {"at_s", "Seconds since the start of a run"},
    {"availability", "Share of the time in which the service is available"},
    {"availability_met_in_runs", "Share of the runs that meet the objective of availability"},
    {"available", "Probability that the service is available then"},
    {"away", "Components that the work takes out of service at one time"},
    {"barlow_proschan", "Share of the outages that a failure of the component begins"},
    {"birnbaum", "Unavailability with the component down, less that with it up"},
    {"blame", "Downtime by the failure that ended the service"},
    {"blame_by_set", "Downtime by the smallest set of components that kept the service down"},
    {"by", "The same by component"},
    {"cause", "What ended the service, or made requests fail"},
    {"chain", "The Markov chain that was solved"},
    {"chosen", "Number of the cheapest design that meets the objectives; null: none does"},
    {"classes", "The same by class of requests"},
    {"command", "The command that printed this"},
    {"complete", "Whether all runs are done"},
    {"component", "Name of a component"},
    {"confidence", "Probability with which an interval holds the true value"},
    {"cost_per_year", "Mean cost of a year, in the currency of the topology"},
    {"costs", "What a year costs"},
    {"costs_more_by_per_year", "What a year costs more than with the chosen design"},
    {"criticality", "Share of the downtime that would not be, were the component always up"},
    {"currency", "Currency of all prices"},
    {"cut_upper_bound",
     "Unavailability as if minimal cuts were independent, of those that are listed"},
    {"design", "Number of the design, from 1"},
    {"designs", "The designs, in their order"},
    {"detail", "More about the event, as the failure mode"},
    {"diagnostic", "Probability that the component is down while the service is down"},
    {"difference", "Value of this design minus that of the first design that works"},
    {"differences", "Differences between this design and the first design that works"},
    {"downtime_by_origin", "Downtime by hardware, software, releases, load and people"},
    {"downtime_by_work", "Downtime by what was waited for: notice, answer, diagnosis, repair"},
    {"downtime_carried_by_runs",
     "How many runs carry the downtime: where they are few, longer outages may be unseen"},
    {"downtime_share", "Share of the downtime"},
    {"during_work", "What planned work leaves, by work"},
    {"estimates", "The figures, a row for each measure"},
    {"event", "What happened"},
    {"every_s", "Mean seconds from one such failure to the next"},
    {"exact", "What an exact solver says, beside the runs"},
    {"exact_start", "Whether the runs begin in the steady state itself"},
    {"factors", "What the study varies"},
    {"failed_requests_by_cause", "Failed requests by what made them fail"},
    {"fussell_vesely",
     "Probability that a minimal cut with the component is down while the service is down"},
    {"groups", "By name of the group"},
    {"high", "Upper end of the confidence interval; null: unbounded or not known"},
    {"horizon", "From the start, all new, to the end of a run"},
    {"horizon_s", "Length of a run in seconds; null: each ends with its first outage"},
    {"importance", "How much hangs on each component"},
    {"independent_parts", "Number of parts that were solved by themselves"},
    {"input_hash", "Changes when the topology does"},
    {"input_sd", "Standard deviation that comes from the doubt about the inputs"},
    {"input_uncertainty", "What the doubt about the inputs adds"},
    {"inputs", "Number of inputs that are in doubt"},
    {"inside", "Whether the exact value lies in the interval of the runs"},
    {"label", "The design as people read it"},
    {"largest", "Largest value of all runs"},
    {"largest_loss", "Most that were lost at one time"},
    {"left_out", "What the exact solution does not tell"},
    {"levels", "Levels, as text"},
    {"low", "Lower end of the confidence interval; null: unbounded or not known"},
    {"lumped", "Whether equal components were counted instead of told apart"},
    {"mean", "Mean over the inputs"},
    {"mean_error", "Standard error of the mean"},
    {"measure", "Name of the measure"},
    {"memoryless", "Present where all laws were replaced by exponential ones of the same mean"},
    {"met_in_the_long_run", "Whether the steady state meets the objective"},
    {"met_in_years", "Share of the years in which the objective is met"},
    {"met_on_average", "Whether the mean of all runs meets the objective"},
    {"met_probability", "Share of the runs that meet the objective"},
    {"method", "How it was solved"},
    {"minimal_cuts",
     "Components whose failure together takes the service down, none of them to spare"},
    {"minimal_cuts_complete", "Whether these are all up to the order asked for"},
    {"minimal_paths", "Components that keep the service up together, none of them to spare"},
    {"minimal_paths_complete", "Whether these are all"},
    {"misses", "The objective that the design misses"},
    {"name", "Name, as the topology or study has it"},
    {"nines_gained_if_doubled", "Nines more with two such components of which one is enough"},
    {"nines_gained_if_repaired_twice_as_fast",
     "Nines more if the component were repaired in half the time"},
    {"no_downtime_seen", "Present where no run had an outage: the upper end alone tells something"},
    {"no_outage_probability", "Probability that a run has no outage"},
    {"no_probability_because", "Why there are no probabilities; empty: there are"},
    {"not_reached", "Services that the search had not reached when it was stopped"},
    {"not_seen", "What the structure does not show"},
    {"number_of_outages", "How probable each number of outages in a run is"},
    {"objective_met_probability", "Probability that a run meets the objective of availability"},
    {"objectives", "What the topology or study asks for, and whether it is met"},
    {"on_front", "Whether no other design is both cheaper and more available"},
    {"order", "Most components in a minimal cut"},
    {"origin", "Hardware, software, releases, load or people"},
    {"outages", "Number of outages in a run"},
    {"outages_per_year", "Outages in a year"},
    {"p05", "5 % are below it"},
    {"p50", "Half are below it"},
    {"p95", "95 % are below it"},
    {"p99", "99 % are below it"},
    {"phases", "Most phases by which a law with memory was replaced"},
    {"point_availability", "Availability at moments of a run"},
    {"probability", "Probability, from 0 to 1"},
    {"problem", "Why the design does not work; absent: it works"},
    {"simulator", "Releases of nines that simulated the design; absent: this one alone"},
    {"reason", "Of a warning: undersampled, not_sampled or disagreement"},
    {"residual",
     "How far the solution is from solving its equations, in probability of down states"},
    {"risk_achievement",
     "How many times the unavailability would be, were the component always down"},
    {"risk_reduction",
     "How many times the unavailability is what it would be, were the component always up"},
    {"runs", "Number of runs"},
    {"runs_with_copies",
     "Number of runs of rare-event sampling; present if the downtime comes from it"},
    {"unlisted_share", "Share of the downtime by failure sets that were not forced"},
    {"runs_each", "Number of runs for each sample of the inputs"},
    {"samples", "Number of samples of the inputs"},
    {"schema_version", "Changes when what was there before is no longer so"},
    {"searched_order",
     "Present where the search was stopped: minimal cuts of at most so many components are all "
     "there"},
    {"seed", "Seed of the random numbers: the same seed gives the same figures"},
    {"seldom_seen", "Warnings: causes that matter and that a figure does not account for"},
    {"service", "The service that the figure is of; empty: the whole topology"},
    {"services", "By name of the service"},
    {"set", "Names of the components, or what was waited for"},
    {"share", "Share of the whole, from 0 to 1"},
    {"simulation_sd", "Standard deviation that comes from the number of runs"},
    {"single_points", "Parts whose failure alone keeps the service down until they are repaired"},
    {"pauses", "Parts after whose failure the service is down, and returns without a repair"},
    {"data_groups", "Groups that store the service's data; its losses are the sum of theirs"},
    {"met_probability_counting_requests",
     "Probability to meet it both by time and by the share of successful requests"},
    {"met_in_lifetimes", "Probability that a lifetime of the purchase has no violation"},
    {"required_share", "Least `met_in_lifetimes` that the study accepts"},
    {"solved_as_one", "Whether the topology was solved as one chain"},
    {"some_outage_probability", "Probability that a run has an outage"},
    {"stands", "Whether the service stands while nothing fails"},
    {"states", "Number of states"},
    {"steady_state", "The long run instead of a time from the start"},
    {"stopped_by", "What ended the runs, the search or the solution"},
    {"study", "Name of the study"},
    {"subject", "The service, group or objective that the figure is of"},
    {"sum_of_cuts", "Unavailability as the sum of the minimal cuts that are listed"},
    {"sure", "Whether the answer holds with the confidence asked for"},
    {"t_s", "Seconds since the start of the run"},
    {"target", "What the objective asks for"},
    {"title", "What the study asks"},
    {"tolerance", "Difference from the limit that does not matter"},
    {"topology", "Name of the topology"},
    {"transitions", "Number of transitions between states"},
    {"unavailability", "Share of the time in which the service is down"},
    {"unavailable", "Probability that the service is down then"},
    {"uncertainty", "What the intervals tell of"},
    {"until",
     "Of a result: present if each run ends with its first outage. Of a pause: what ends it"},
    {"value", "The estimate, or the exact value; null: there is none"},
    {"variance_saved",
     "How many times more runs it would take if each design had failures of its own"},
    {"verdict", "Whether the design meets the objectives, or whether the objective is met"},
    {"length_s", "Length, in seconds"},
    {"version", "Version of nines"},
    {"warm_up_end_found", "Whether the end of the warm-up was found"},
    {"warm_up_s", "Seconds at the start of each run that are left out"},
    {"why", "What is missing once the component has failed"},
    {"with_twice_the_phases", "The same with twice the phases, to see how much they matter"},
    {"work", "What was done or waited for"},
};

void add_default_descriptions(Json& schema) {
  if (schema.is_array()) std::ranges::for_each(schema.elements(), add_default_descriptions);
  if (!schema.is_object()) return;
  for (auto& [key, child] : schema.members()) {
    add_default_descriptions(child);
    if (key != "properties") continue;
    for (auto& [name, property] : child.members()) {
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
  for (const auto& [name, schema] : required.members()) names.push_back(name);
  return {{"type", "object"},
          {"properties", Row{required.members()}.add({optional.members()}).to_json()},
          {"required", names},
          {"additionalProperties", false}};
}

Json command_output_schema(const char* command, const Json& required, const Json& optional) {
  Row header{{{"schema_version", {{"const", 1}}},
              {"command", {{"const", command}}},
              {"version", kStringType}}};
  return object_schema_of(header.add({required.members()}).to_json(), optional);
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
  for (const auto& [key, schema] : properties.members()) {
    result[key] = schema;
    const auto run_key = per_run_key(key);
    if (!run_key) continue;
    Json& per_run = result[*run_key] = schema;
    per_run["description"] =
        "The same of a run. Present where something comes once in a run, so that another year "
        "would be different";
  }
  return result;
}

std::string schema_document_text(const char* title, Json body, Json definitions) {
  Json schema = {{"$schema", "https://json-schema.org/draft/2020-12/schema"}, {"title", title}};
  for (const auto& [key, value] : body.members()) schema[key] = value;
  if (!definitions.empty()) schema["$defs"] = std::move(definitions);
  add_default_descriptions(schema);
  return schema.dump(2) + "\n";
}

}  // namespace nines::report
