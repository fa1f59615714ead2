// `nines solve`: solves a topology exactly, as a Markov chain.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "engine/base/json.hpp"
#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/solve/combine.hpp"
#include "engine/solve/explore.hpp"
#include "studies/cli/input.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/not_markovian.hpp"
#include "studies/cli/options.hpp"
#include "studies/cli/progress.hpp"
#include "studies/estimate/campaign.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/estimate/objectives.hpp"
#include "studies/estimate/rows.hpp"
#include "studies/exact/exact.hpp"
#include "studies/report/format/cause_label.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/run/report.hpp"
#include "topologies/compiling/symmetry.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::cli {
namespace {

constexpr std::size_t kMaxCutSetRows = 8;

struct SolveOptions {
  InputOptions input;
  bool force_exponential = false;
  int phase_type_max_phases = 0;
  std::string horizon;
  std::vector<std::string> point_availability_times;
  std::size_t max_states = 5'000'000;
  std::string state_lumping_mode = "auto";
  bool fail_on_missed_objective = false;
  report::OutputOptions output;
};

/// An exact solution with the inputs that produced it, for formatting.
struct SolutionWithInputs {
  const Topology& topology;
  const SolveOptions& options;
  const ExactSolverOptions& request;
  const ExactSolution& exact;
  /// With `--phase-type`: the solution with twice as many phases, to estimate the approximation
  /// error. Null without that option, or if that solve had too many states or was interrupted.
  const ExactSolution* with_doubled_phases = nullptr;
};

/// Whether the steady-state availability meets an objective of the topology or of one service.
struct AvailabilityObjectiveVerdict {
  std::string service;  ///< empty: all services, each against its own target if it has one
  double target = 0.0;
  bool is_met = true;
};

std::vector<AvailabilityObjectiveVerdict> check_objectives(const SolutionWithInputs& result) {
  const Objectives& objectives = result.topology.objectives;
  std::vector<AvailabilityObjectiveVerdict> verdicts;
  // The steady-state solution cannot restrict an objective to service hours.
  if (objectives.service_hours) return verdicts;
  bool all_met = true;
  for (const ExactService& s : result.exact.services) {
    const std::optional<double> target = objectives.for_service(s.name).availability;
    if (s.parent_service || !target) continue;
    const auto& services = result.topology.services;
    const bool counts_requests =
        s.load && (s.load->degraded_fraction > 0 || s.load->fails_requests_in_flight) &&
        !std::ranges::find(services, s.name, &TopologyService::name)
             ->spec.serves_at_least.is_explicit();
    const bool is_met =
        s.unavailability <= 1.0 - *target &&
        !(counts_requests &&
          is_missed_due_to_failed_requests(*target, s.unavailability, s.load->unserved_fraction));
    all_met = all_met && is_met;
    if (objectives.overrides.contains(s.name)) verdicts.push_back({s.name, *target, is_met});
  }
  if (objectives.defaults.availability)
    verdicts.insert(verdicts.begin(), {"", *objectives.defaults.availability, all_met});
  return verdicts;
}

/// Returns a message for each metric or objective that the solver could not compute, and why.
std::vector<std::string> describe_uncomputed_results(const SolutionWithInputs& result) {
  std::vector<std::string> omissions = result.exact.omitted_metric_notes;
  for (const ExactGroup& g : result.exact.groups) {
    if (!g.has_time_dependent_write_loss) continue;
    omissions.push_back(
        fmt::format("lost writes of {}: with no backup, a total data loss destroys every write so "
                    "far, so there is no steady-state rate",
                    g.name));
  }
  if (result.exact.max_fitted_phases > 0 && result.with_doubled_phases == nullptr) {
    omissions.push_back(interrupted_exit_code() != 0
                            ? "the error of the phase-type approximation: the solver was stopped"
                            : fmt::format("the error of the phase-type approximation: doubling the "
                                          "phases needs more than {} states (--max-states)",
                                          report::format_integer(result.options.max_states)));
  }
  const Objectives& objectives = result.topology.objectives;
  if (objectives.find_any(ObjectiveKind::requests))
    omissions.emplace_back("whether the request SLO is met: use `nines run`");
  if (objectives.window_s)
    omissions.emplace_back("the probability of an SLO breach per window: use `nines run`");
  if (objectives.find_any(ObjectiveKind::rto))
    omissions.emplace_back("whether the RTO is met: use `nines run`");
  if (objectives.rpo_writes || objectives.rpo_s) {
    omissions.push_back("whether the RPO is met: use `nines run`");
  }
  return omissions;
}

// ---- JSON ------------------------------------------------------------------------------------

Json value_json(double x) { return {{"value", Json::finite_or_null(x)}}; }

template <class MeasureType, class ExactType>
void add_exact_measure_json(Json& json, const MeasureType& measure, const ExactType& exact) {
  if (measure.get_exact == nullptr) return;
  if (const ExactValue x = measure.get_exact(exact))
    json[measure.key] = *x ? value_json(**x) : Json();
}

void add_metrics_json(Json& json, const std::vector<MeasureEstimate>& metrics) {
  for (const MeasureEstimate& metric : metrics) {
    Json& out = json[metric.measure->key] = value_json(metric.estimate.value);
    if (!metric.by_component.empty()) out["by"] = Json::array();
    for (const auto& [component, e] : metric.by_component) {
      out["by"].push_back({{"component", component}, {"value", e.value}});
    }
  }
}

Json horizon_json(const ExactService::HorizonMetrics& metrics) {
  Json horizon = {{"unavailability", value_json(metrics.unavailability)},
                  {"availability", value_json(1.0 - metrics.unavailability)},
                  {"outages", value_json(metrics.expected_outages)},
                  {"no_outage_probability", value_json(metrics.no_outage_probability)},
                  {"some_outage_probability", value_json(metrics.outage_probability)}};
  if (!metrics.outage_count_distribution.empty()) {
    Json& distribution = horizon["number_of_outages"] = Json::array();
    for (std::size_t n = 0; n < metrics.outage_count_distribution.size(); ++n) {
      distribution.push_back(
          {{"outages", n}, {"probability", value_json(metrics.outage_count_distribution[n])}});
    }
  }
  if (metrics.objective_met_probability)
    horizon["objective_met_probability"] = value_json(*metrics.objective_met_probability);
  return horizon;
}

Json service_json(const ExactService& s, const ExactSolverOptions& request) {
  Json json;
  for (const ServiceMeasure& measure : service_measures()) {
    add_exact_measure_json(json, measure, s);
    if (measure.key != "time_to_first_outage_s") continue;
    for (std::size_t k = 0; k < s.point_unavailability.size(); ++k) {
      json["point_availability"].push_back(
          {{"at_s", request.time_points_s[k]},
           {"available", value_json(1.0 - s.point_unavailability[k])},
           {"unavailable", value_json(s.point_unavailability[k])}});
    }
    if (s.horizon) json["horizon"] = horizon_json(*s.horizon);
  }
  add_metrics_json(json, s.extra_measures);
  Json& sets = json["blame_by_set"] = Json::array();
  for (const ExactService::CutSetShare& share : s.downtime_by_cut_set) {
    sets.push_back(
        {{"set", keys_of(share.causes)}, {"downtime_share", value_json(share.downtime_fraction)}});
  }
  return json;
}

Json group_json(const ExactGroup& g) {
  Json json;
  for (const GroupMeasure& measure : group_measures()) add_exact_measure_json(json, measure, g);
  add_metrics_json(json, g.extra_measures);
  return json;
}

std::string format_solution_json(const SolutionWithInputs& result) {
  const ExactSolution& exact = result.exact;
  Json json = report::json_header("solve", result.topology);
  if (interrupted_exit_code() != 0) json["stopped_by"] = stop_reason();
  if (result.options.force_exponential) json["memoryless"] = true;
  if (exact.max_fitted_phases > 0) json["phases"] = exact.max_fitted_phases;
  if (result.request.horizon_s) json["horizon_s"] = *result.request.horizon_s;
  json["chain"] = {{"states", exact.state_count},
                   {"transitions", exact.transition_count},
                   {"independent_parts", exact.module_count},
                   {"solved_as_one", exact.is_single_chain},
                   {"lumped", exact.is_lumped},
                   {"method", exact.solver_name},
                   {"residual", exact.residual}};
  json["services"] = Json::object();
  for (const ExactService& s : exact.services) {
    Json service = service_json(s, result.request);
    if (result.with_doubled_phases != nullptr) {
      const auto service_index = static_cast<std::size_t>(&s - exact.services.data());
      service["with_twice_the_phases"] =
          service_json(result.with_doubled_phases->services[service_index], result.request);
    }
    if (!s.parent_service) {
      json["services"][s.name] = std::move(service);
      continue;
    }
    const std::string& parent_name = exact.services[*s.parent_service].name;
    json["services"][parent_name]["classes"][s.name.substr(parent_name.size() + 1)] =
        std::move(service);
  }
  json["objectives"] = Json::array();
  for (const auto& [service, target, is_met] : check_objectives(result)) {
    Json entry = {{"measure", "availability"}, {"target", target}, {"met_in_the_long_run", is_met}};
    if (!service.empty()) entry["service"] = service;
    json["objectives"].push_back(std::move(entry));
  }
  json["groups"] = Json::object();
  for (const ExactGroup& g : exact.groups) json["groups"][g.name] = group_json(g);
  json["left_out"] = describe_uncomputed_results(result);
  return json.dump(2) + "\n";
}

/// Appends each number in the JSON of a service or group to `metrics`, under its CSV name.
void flatten_metrics(const Json& json, const std::string& subject, const std::string& prefix,
                     std::vector<NamedEstimate>& metrics) {
  const auto add = [&](const std::string& measure, const Json& entry) {
    if (!entry.is_object() || !entry.contains("value") || entry.at("value").is_null()) return;
    const double value = entry.at("value").as_number();
    metrics.push_back({subject, prefix + measure, {value, value, value}});
  };
  for (const auto& [key, v] : json.members()) {
    add(key, v);
    if (key == "horizon") flatten_metrics(v, subject, prefix + "horizon_", metrics);
    const Json& list = v.is_object() && v.contains("by") ? v.at("by") : v;
    for (const Json& e : list.is_array() ? list.elements() : Json::Array()) {
      if (e.contains("component")) {
        add(key + ":" + e.at("component").as_string(), e);
      } else if (e.contains("at_s")) {
        add(fmt::format("unavailable_at_{}_s", e.at("at_s").as_number()), e.at("unavailable"));
      } else if (e.contains("outages")) {
        add(fmt::format("probability_of_{}_outages", e.at("outages").as_number()),
            e.at("probability"));
      } else {
        const std::string set = join(e.at("set").elements(), " + ", &Json::as_string);
        add("downtime_share of " + set, e.at("downtime_share"));
      }
    }
  }
}

std::string format_solution_csv(const SolutionWithInputs& result, bool as_dataframe) {
  std::vector<NamedEstimate> metrics{{}};
  for (std::size_t s = 0; s < result.exact.services.size(); ++s) {
    const std::string& name = result.exact.services[s].name;
    flatten_metrics(service_json(result.exact.services[s], result.request), name, "", metrics);
    if (result.with_doubled_phases == nullptr) continue;
    flatten_metrics(service_json(result.with_doubled_phases->services[s], result.request), name,
                    "with_twice_the_phases_", metrics);
  }
  for (const ExactGroup& g : result.exact.groups)
    flatten_metrics(group_json(g), g.name, "", metrics);
  for (const AvailabilityObjectiveVerdict& verdict : check_objectives(result)) {
    const double indicator = verdict.is_met ? 1.0 : 0.0;
    metrics.push_back({verdict.service,
                       "availability_objective_met_in_the_long_run",
                       {indicator, indicator, indicator}});
  }
  std::vector<Row> rows;
  for (const NamedEstimate& metric : metrics) {
    rows.push_back(report::csv_row(metric, as_dataframe, "of"));
    if (!as_dataframe) rows.back().cells.resize(3);  // drop the confidence interval columns
  }
  return format_csv(rows);
}

// ---- Text ------------------------------------------------------------------------------------

/// Formats 1 - `unavailability` in per cent, to four significant digits of the unavailability.
std::string format_availability(double unavailability) {
  return report::format_percent_digits(1.0 - unavailability, 5e-4 * unavailability);
}

std::string format_horizon_metrics(const ExactService::HorizonMetrics& h, double horizon_s) {
  const std::string within = "within " + report::format_period(horizon_s);
  std::string out = report::labelled_line(
      within, fmt::format("available {} % of the time", format_availability(h.unavailability)));
  out += report::labelled_line(
      "", fmt::format("{} outages on average", report::format_number(h.expected_outages)));
  out += report::labelled_line("",
                               h.outage_probability < 1e-12 || h.no_outage_probability < 1e-6
                                   ? fmt::format("probability of no outage {}, of at least one {}",
                                                 report::format_decimal(h.no_outage_probability, 4),
                                                 report::format_decimal(h.outage_probability, 4))
                                   : fmt::format("{} % probability of no outage",
                                                 format_availability(h.outage_probability)));
  if (h.objective_met_probability) {
    out += report::labelled_line(
        "", fmt::format("{} % probability of meeting the SLO",
                        format_availability(1.0 - *h.objective_met_probability)));
  }
  return out;
}

/// Formats a rate per second as a row with the yearly amount. Returns "" if the rate is 0.
std::string format_per_year_row(const char* label, double per_s,
                                std::string (*format)(double) = report::format_number) {
  return per_s > 0 ? report::labelled_line(label, format(per_s * kYear_s) + " a year") : "";
}

std::string format_load_metrics(const ExactService::LoadMetrics& load) {
  const bool has_response_time = load.mean_response_s && *load.mean_response_s > 0;
  return report::labelled_line("requests",
                               format_availability(load.unserved_fraction) + " % served") +
         format_per_year_row("failed requests", load.failed_requests_per_s) +
         format_per_year_row("stale reads", load.stale_reads_per_s) +
         format_per_year_row("partial outages", load.degraded_fraction, report::format_duration) +
         (has_response_time
              ? report::labelled_line(
                    "response time", report::format_duration(*load.mean_response_s) + " on average")
              : "") +
         format_per_year_row("overload", load.saturated_fraction, report::format_duration);
}

std::string format_cut_sets(const std::vector<ExactService::CutSetShare>& sets,
                            const report::AnsiStyle& style) {
  if (sets.empty()) return {};
  std::vector<std::string> names;
  std::size_t width = report::kLabelWidth - 2;
  for (const ExactService::CutSetShare& share : sets) {
    names.push_back(report::format_outage_cause(share.causes));
    if (names.size() <= kMaxCutSetRows)
      width = std::max(width, report::display_width(names.back()));
  }
  std::string out = style.heading("downtime by cut set", "  what keeps the service down");
  for (std::size_t i = 0; i < std::min(names.size(), kMaxCutSetRows); ++i) {
    out += fmt::format("  {}  {:>6.2f} %\n", report::pad_right(names[i], width),
                       100.0 * sets[i].downtime_fraction);
  }
  if (names.size() > kMaxCutSetRows) {
    out += "  " + style.faint(fmt::format("and {} more", names.size() - kMaxCutSetRows)) + "\n";
  }
  return out;
}

std::string format_service(const SolutionWithInputs& result, std::size_t service_index,
                           const report::AnsiStyle& style, bool show_name) {
  const ExactService& s = result.exact.services[service_index];
  std::string out;
  if (show_name) out += "\n" + style.bold(s.name) + "\n";
  if (s.unavailability == 0.0) {
    out += report::labelled_line("availability", "100 %: no failure takes the service down");
  } else {
    out += report::labelled_line(
        "availability",
        style.bold(format_availability(s.unavailability) + " %") + "   " +
            style.bold(report::format_nines(-std::log10(s.unavailability), 4) + " nines"));
    out += report::labelled_line("unavailability", report::format_decimal(s.unavailability, 10));
    if (is_negligible_unavailability(s.unavailability))
      out += report::labelled_line("", report::kNegligibleDowntimeNote);
  }
  if (s.unavailability > 0 && result.with_doubled_phases != nullptr) {
    const double refined_value = result.with_doubled_phases->services[service_index].unavailability;
    const double relative_gap = std::abs(refined_value / s.unavailability - 1.0);
    if (relative_gap < 1e-9) {
      out += report::labelled_line("", "doubling the number of phases gives the same result");
    } else {
      out += report::labelled_line(
          "", fmt::format("{} with twice as many phases, a difference of {} %;",
                          report::format_decimal(refined_value, 10),
                          report::format_decimal(100.0 * relative_gap, 2)));
      out += report::labelled_line(
          "", "this only estimates the approximation error; the true error may be larger");
    }
  }
  out += format_per_year_row("downtime", s.unavailability, report::format_duration) +
         format_per_year_row("outages", s.outages_per_s);
  if (s.outages_per_s > 0) {
    out += report::labelled_line("", report::format_duration(s.mean_outage_s()) + " mean duration");
    out += report::labelled_line(
        "", report::format_duration(s.mean_uptime_s()) + " mean time between outages");
  }
  if (s.mean_time_to_first_outage_s && s.unavailability > 0) {
    out += report::labelled_line(
        "first outage",
        std::isfinite(*s.mean_time_to_first_outage_s)
            ? "after " + report::format_duration(*s.mean_time_to_first_outage_s) + " on average"
            : "may never happen");
  }
  for (std::size_t k = 0; k < s.point_unavailability.size(); ++k) {
    out += report::labelled_line("at " + report::format_period(result.request.time_points_s[k]),
                                 fmt::format("{} % probability of being up",
                                             format_availability(s.point_unavailability[k])));
  }
  if (s.horizon) out += format_horizon_metrics(*s.horizon, *result.request.horizon_s);
  if (s.load) out += format_load_metrics(*s.load);
  if (s.lost_sessions_per_s) {
    out += report::labelled_line(
        "lost sessions", report::format_number(*s.lost_sessions_per_s * kYear_s) + " a year");
  }
  out += report::extra_measures_text(s.extra_measures, "a year", style);
  return out + format_cut_sets(s.downtime_by_cut_set, style);
}

std::string format_group(const ExactGroup& g, const report::AnsiStyle& style) {
  const bool shows_failover = g.has_failover || g.false_alarms_per_s > 0;
  if (!shows_failover && !g.data_losses_per_s && g.extra_measures.empty()) return {};
  const char* const topic = g.has_failover              ? "failovers"
                            : !g.extra_measures.empty() ? "members"
                            : shows_failover            ? "health checks"
                                                        : "data";
  std::string out = style.heading(fmt::format("{} of {}", topic, g.name));
  out += format_per_year_row("started", g.failovers_per_s) +
         format_per_year_row("not completed", g.failed_failovers_per_s);
  if (g.failed_failovers_per_s > 0)
    out += report::labelled_line("", style.faint(report::kIncompleteFailoverNote));
  out += format_per_year_row("false alarms", g.false_alarms_per_s);
  out += format_per_year_row("failbacks", g.failbacks_per_s) +
         report::extra_measures_text(g.extra_measures, "a year", style);
  out += format_per_year_row("split brain", g.split_brain_fraction, report::format_duration);
  if (g.lost_writes_per_s) {
    out += report::labelled_line("lost writes",
                                 report::format_number(*g.lost_writes_per_s * kYear_s) + " a year");
  }
  if (g.data_losses_per_s && *g.data_losses_per_s > 0) {
    out += report::labelled_line(
        "total data loss",
        fmt::format("{} a year, once in {}", report::format_number(*g.data_losses_per_s * kYear_s),
                    report::format_duration(1.0 / *g.data_losses_per_s)));
  }
  return out;
}

std::string format_solution_text(const SolutionWithInputs& result, const report::AnsiStyle& style,
                                 double elapsed_s) {
  const ExactSolution& exact = result.exact;
  std::string out = fmt::format(
      "{}   exact Markov solution: {}{}   {}\n", style.bold(result.topology.name),
      exact.state_count == 0
          ? "nothing fails"
          : fmt::format("{} {}state{}", report::format_integer(exact.state_count),
                        exact.is_lumped ? "lumped " : "", exact.state_count == 1 ? "" : "s"),
      exact.module_count > 1 && !exact.is_single_chain
          ? fmt::format(" in {} independent subsystems", exact.module_count)
          : "",
      style.faint(fmt::format("{:.1f} s", elapsed_s)));
  if (!result.topology.title.empty()) out += style.faint(result.topology.title) + "\n";
  if (interrupted_exit_code() != 0) out += style.bad("interrupted: partial result") + "\n";
  if (result.options.force_exponential) {
    out += style.warning(
        "--memoryless: every distribution is replaced by an exponential one with the same mean\n");
  }
  if (exact.max_fitted_phases > 0) {
    out += style.warning(
        fmt::format("non-exponential distributions are approximated with up to {} phases\n",
                    exact.max_fitted_phases));
  }
  out += exact.services.size() == 1 ? "\n" : "";
  for (std::size_t s = 0; s < exact.services.size(); ++s) {
    out += format_service(result, s, style, exact.services.size() > 1);
  }
  for (const ExactGroup& g : exact.groups) out += format_group(g, style);
  const std::vector<AvailabilityObjectiveVerdict> verdicts = check_objectives(result);
  if (!verdicts.empty()) out += "\n";
  for (const auto& [service, target, is_met] : verdicts) {
    out += report::labelled_line("SLO", fmt::format("{:.10g} % availability{}: ", target * 100.0,
                                                    service.empty() ? "" : " of " + service) +
                                            (is_met ? style.good("met in the steady state")
                                                    : style.bad("MISSED in the steady state")));
  }
  out += "\n" + style.faint("Steady-state means, computed without simulation");
  out += style.faint(
      exact.residual > 0          ? fmt::format("; method: {}, residual in down states: {:.1g}\n",
                                                exact.solver_name, exact.residual)
      : exact.solver_name.empty() ? "\n"
                                  : fmt::format("; method: {}\n", exact.solver_name));
  constexpr std::size_t kWidth = 78;
  for (const std::string& omission : describe_uncomputed_results(result)) {
    out += style.faint(report::wrap_text("Not computed: " + omission, kWidth, "  ")) + "\n";
  }
  const bool has_probability = std::ranges::any_of(exact.services, [](const auto& s) {
    return s.horizon && s.horizon->objective_met_probability;
  });
  const bool has_objective =
      result.request.horizon_s &&
      (result.topology.objectives.defaults.availability || result.request.availability_objective);
  out += style.faint(report::wrap_text(
             fmt::format("`nines run` also gives percentiles, largest losses{} and failover times",
                         has_probability || has_objective
                             ? ""
                             : ", the probability of meeting each objective"),
             kWidth, "  ")) +
         "\n";
  return out;
}

// ---- The command -----------------------------------------------------------------------------

ExactSolverOptions make_request(const SolveOptions& options, const Topology& topology) {
  ExactSolverOptions request;
  request.max_states = options.max_states;
  request.max_fitted_phases = options.phase_type_max_phases;
  request.interrupted = &interrupt_flag();
  request.on_steady_state = disable_forced_exit;
  if (!options.horizon.empty()) {
    request.horizon_s = parse_duration_option("--horizon", options.horizon);
  }
  for (const std::string& at : options.point_availability_times) {
    const ParseResult<double> parsed = parse_quantity(at, Dimension::duration);
    if (!parsed.value || *parsed.value < 0) {
      throw report::UsageError(fmt::format("--at is \"{}\"; expected a duration", at));
    }
    request.time_points_s.push_back(*parsed.value);
  }
  if (!topology.objectives.service_hours && !topology.objectives.window_s) {
    // The probability of meeting the objective is computed for a single service only.
    request.availability_objective =
        topology.objectives.for_service(topology.services.front().name).availability;
  }
  return request;
}

/// Throws if the model depends on the calendar or on the time since the start (no steady state).
void check_time_homogeneous(const Topology& topology, const System& system) {
  if (system.has_scripted_faults_growth_or_one_offs) {
    throw std::invalid_argument(fmt::format(
        "solve: not applicable: the topology has {}, so it has no steady state. Use: nines run",
        topology.scripted_faults.empty() ? "load growth or one-off events" : "scripted faults"));
  }
  for (const DistributionPtr& distribution : system.model->distributions) {
    if (!distribution->depends_on_start_time()) continue;
    if (!topology.alerts.empty()) {
      throw std::invalid_argument(
          fmt::format("solve: not applicable: alert '{}' is evaluated at fixed times. "
                      "Use: nines run, or --memoryless",
                      topology.alerts.front().name));
    }
    throw std::invalid_argument(fmt::format(
        "solve: not applicable: {} depends on the time of day or week. Use: nines run, or "
        "--memoryless",
        distribution->to_string()));
  }
}

int execute_solve(const SolveOptions& options) {
  const LoadedInput input = load_input_printing_errors(options.input);
  const LoadResult& loaded = input.loaded;
  if (!loaded.topology) return kBadInput;
  const LazilyCompiledTopology& topology = *loaded.topology;
  const System& system = topology.system(distribution_form_for(options.force_exponential));
  check_time_homogeneous(topology, system);
  ExactSolverOptions request = make_request(options, topology);
  try {
    StatusLine status(options.output);
    request.on_progress = status.progress_callback();
    if (options.state_lumping_mode != "never")
      request.interchangeable_sets = find_interchangeable_components(topology, system);
    request.avoid_lumping_if_small = options.state_lumping_mode == "auto";
    const ExactSolution exact = solve_exact(system, request);
    disable_forced_exit();  // from here on, an interruption must let the solution be printed
    std::optional<ExactSolution> refined;
    if (options.phase_type_max_phases > 0) {
      ExactSolverOptions refined_request = request;
      refined_request.max_fitted_phases = 2 * options.phase_type_max_phases;
      try {
        refined = solve_exact(system, refined_request);
      } catch (const TooManyStates&) {  // report `exact` with no error estimate
      } catch (const Interrupted&) {
      }
    }
    const double elapsed_s = status.elapsed_s();
    status.clear();
    const SolutionWithInputs result{topology, options, request, exact,
                                    refined ? &*refined : nullptr};
    const std::string out =
        options.output.json ? format_solution_json(result)
        : options.output.csv || options.output.dataframe_csv
            ? format_solution_csv(result, options.output.dataframe_csv)
            : format_solution_text(result, report::AnsiStyle(options.output), elapsed_s);
    print_result(out, input, options.output);
    if (interrupted_exit_code() != 0) return interrupted_exit_code();
    return options.fail_on_missed_objective &&
                   !std::ranges::all_of(check_objectives(result),
                                        &AvailabilityObjectiveVerdict::is_met)
               ? kCheckFailed
               : kSuccess;
  } catch (const NotMarkovian& error) {
    return report_not_markovian(error, input);
  } catch (const TooManyStates& error) {
    throw std::runtime_error(
        fmt::format("solve: the Markov chain is too large: {} (--max-states). Use: nines run {}",
                    error.what(), input_arguments_text(options.input)));
  } catch (const TooManyCombinations& error) {
    throw std::runtime_error(fmt::format("solve: {}. Use: nines run {}", error.what(),
                                         input_arguments_text(options.input)));
  } catch (const Interrupted&) {
    report::print_stderr("interrupted before any result was available\n");
    return interrupted_exit_code();
  }
}

}  // namespace

void add_solve_command(Command& program) {
  auto options = std::make_shared<SolveOptions>();
  Command command = program.add_subcommand("solve", "Solve a topology exactly, as a Markov chain");
  command.set_footer(
      "Examples:\n  nines solve cold-spare --memoryless\n"
      "  nines solve shop.yaml --memoryless --at 10h --horizon 1y --json\n");
  add_input_options(command, options->input);
  add_memoryless_flag(command, options->force_exponential);
  command
      .add_option("--phase-type", options->phase_type_max_phases,
                  "Approximate non-exponential distributions with up to this many phases. A second "
                  "solution with twice as many estimates the error")
      .in_range(2, 60)
      .excludes("--memoryless");
  command.add_option(
      "--horizon", options->horizon,
      "Also print availability and outages over this period from the start, such as 1y");
  command.add_option(
      "--at", options->point_availability_times,
      "Also print the probability of being up at this time, such as 10h. Repeatable");
  command
      .add_option("--max-states", options->max_states,
                  "Maximum number of states in the Markov chain. Default: 5000000")
      .in_range(std::size_t{1}, std::size_t{100'000'000});
  command
      .add_option(
          "--lump", options->state_lumping_mode,
          "When to merge the states of identical components. Default: auto (only in large chains)")
      .one_of({"auto", "always", "never"});
  command.add_flag("--check", options->fail_on_missed_objective,
                   "Exit with 1 if the steady-state availability misses the SLO");
  add_output_options(command, options->output);
  add_dataframe_csv_flag(command, options->output);
  add_time_limit_option(command);
  command.set_action([options] { return execute_solve(*options); });
}

}  // namespace nines::cli
