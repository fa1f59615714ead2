#include "studies/report/json/run_json.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <set>
#include "studies/report/summary/assumed.hpp"

#include "engine/base/json.hpp"
#include "studies/report/json/parts_json.hpp"
#include "studies/report/summary/fill_output.hpp"
#include "studies/report/summary/incident_output.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/rule_output.hpp"
#include "studies/report/summary/verdict_output.hpp"
#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/named_estimates.hpp"

namespace nines::report {
namespace {

const char* stop_reason_name(StopReason reason) {
  constexpr std::array kReasonNames{"runs", "precision", "time", "interrupt"};
  return kReasonNames.at(static_cast<std::size_t>(reason));
}

/// Lists `shares`, each with `identify(share)` under `key`.
template <class Share, class Identify>
Json cause_shares_json(const ServiceEstimates& s, const std::vector<Share>& shares, const char* key,
                       Identify identify) {
  Json list = Json::array();
  for (const Share& share : shares) {
    list.push_back({{key, identify(share)},
                    {"downtime_share", estimate_json(share.share)},
                    {"downtime_per_year_s", share.share.value * s.downtime_per_year_s.value}});
  }
  return list;
}

template <class Accessor>
void add_measure(Json& json, const Accessor& measure, const MeasureFieldPointers& slot) {
  if (slot.state == MeasureFieldPointers::State::not_applicable) return;
  Json& out = json[measure.key];
  if (slot.state == MeasureFieldPointers::State::no_data) return;
  constexpr double kUnknown = std::numeric_limits<double>::infinity();
  out = slot.state == MeasureFieldPointers::State::deterministic
            ? Json(*slot.max_or_fixed_value)
            : estimate_json(slot.estimate().value_or(Estimate{kUnknown, kUnknown, kUnknown}));
  if (const Quantiles* const q = slot.quantiles) {
    out["p50"] = estimate_json(q->p50);
    out["p95"] = estimate_json(q->p95);
    out["p99"] = estimate_json(q->p99);
  }
  if (!measure.simulation.max_json_key.empty())
    out[measure.simulation.max_json_key] = *slot.max_or_fixed_value;
}

void add_extra_measures(Json& json, const std::vector<MeasureEstimate>& estimates) {
  for (const MeasureEstimate& measured : estimates) {
    Json& out = json[measured.measure->key] = estimate_json(measured.estimate);
    if (!measured.by_component.empty()) out["by"] = Json::array();
    for (const auto& [component, e] : measured.by_component) {
      out["by"].push_back(Row().add("component", component).add(to_row(e)).to_json());
    }
  }
}

/// Returns `per_year`, with the matching per-run field inserted after each yearly rate.
Json with_per_run_fields_inserted(const Json& per_year, const Json& per_run) {
  Json json = Json::object();
  for (const auto& [key, value] : per_year.items()) {
    json[key] = value;
    if (const auto run_key = per_run_key(key)) json[*run_key] = per_run.at(key);
  }
  return json;
}

void add_sampling_warnings(Json& json, const std::vector<SamplingWarning>& warnings) {
  for (const SamplingWarning& warning : warnings) {
    json[kSamplingWarningKey].push_back({{"set", keys_of(warning.causes)},
                                         {"every_s", warning.mean_time_between_occurrences_s},
                                         {"share", warning.cause_share_of_estimate},
                                         {"reason", name_of(warning.reason)},
                                         {"measure", warning.measure_key}});
  }
}

void add_data_loss(Json& json, const ServiceDataLoss& loss) {
  if (loss.storage_group_names.empty()) return;
  json["data_groups"] = loss.storage_group_names;
  for (const auto& [key, sum] : {std::pair{"lost_writes_per_year", loss.lost_writes_per_year},
                                 std::pair{"losses_per_year", loss.write_loss_events_per_year},
                                 std::pair{"data_losses_per_year", loss.data_losses_per_year}}) {
    if (sum) json[key] = estimate_json(*sum);
  }
}

Json service_json(const Estimates& estimates, std::size_t service) {
  const ServiceEstimates& s = estimates.services[service];
  Json json = Json::object();
  const bool runs_to_horizon = !s.until_first_outage;
  for (const ServiceMeasure& measure : service_measures()) {
    add_measure(json, measure, measure.read_fields(s));
    if (measure.key == "nines" && runs_to_horizon)
      json["downtime_carried_by_runs"] = s.effective_runs;
    if (measure.key == "no_outage_probability" && runs_to_horizon) {
      Json& distribution = json["number_of_outages"] = Json::array();
      for (const auto& [count, probability] : s.outage_count_distribution) {
        distribution.push_back({{"outages", count}, {"probability", estimate_json(probability)}});
      }
    }
    if (measure.key == "time_to_first_outage_s" && !s.point_availability.empty()) {
      Json& points = json["point_availability"] = Json::array();
      for (const auto& [t_s, probability] : s.point_availability) {
        points.push_back({{"at_s", t_s}, {"available", estimate_json(probability)}});
      }
    }
  }
  add_extra_measures(json, s.extra_measures);
  if (!runs_to_horizon) return json;
  json["blame"] = cause_shares_json(s, s.downtime_by_cause, "cause",
                                    [](const CauseShare& b) { return key_of(b.causes.front()); });
  json["downtime_by_origin"] = cause_shares_json(
      s, s.downtime_by_category, "origin", [](const CategoryShare& b) { return b.category.name; });
  if (!s.downtime_by_crew_phase.empty()) {
    json["downtime_by_work"] =
        cause_shares_json(s, s.downtime_by_crew_phase, "work",
                          [](const IncidentPhaseShare& b) { return phase_name(b.phase); });
  }
  json["blame_by_set"] = cause_shares_json(s, s.downtime_by_cut_set, "set",
                                           [](const CauseShare& b) { return keys_of(b.causes); });
  if (!s.failed_requests_by_cause.empty()) json["failed_requests_by_cause"] = Json::array();
  for (const CauseShare& b : s.failed_requests_by_cause) {
    json["failed_requests_by_cause"].push_back(
        {{"cause", key_of(b.causes.front())}, {"share", estimate_json(b.share)}});
  }
  for (const YearEstimates& year : s.years)
    json["downtime_by_year_s"].push_back(estimate_json(year.downtime_s));
  if (!s.years.empty()) json["worst_year"] = worst_year_of(s) + 1;
  if (s.no_downtime_seen) json["no_downtime_seen"] = true;
  if (s.rare_event_runs > 0) {
    json["runs_with_copies"] = s.rare_event_runs;
    json["unlisted_share"] = estimate_json(s.unforeseen_cut_set_downtime_share);
  }
  add_sampling_warnings(json, s.warnings);
  add_data_loss(json, service_data_loss(estimates, s));
  add_incidents_json(json, s);
  if (!s.single_failures) return json;
  json["single_points"] = Json::array();
  for (const SimulatedSpof& point : s.single_failures->spofs)
    json["single_points"].push_back({{"component", point.name}, {"why", point.reason.english()}});
  add_transient_outages_json(json, *s.single_failures);
  return json;
}

Json group_json(const GroupEstimates& g) {
  Json json = Json::object();
  for (const GroupMeasure& measure : group_measures())
    add_measure(json, measure, measure.read_fields(g));
  add_extra_measures(json, g.extra_measures);
  add_sampling_warnings(json, sampling_warnings_of(g));
  return json;
}

Json costs_json(const CostEstimates& costs) {
  Json json = {{"currency", costs.currency}};
  for (const auto& measure : cost_measures())
    add_measure(json, measure, measure.read_fields(costs));
  return json;
}

Json error_budget_json(const ObjectiveEstimate& objective) {
  const ErrorBudget& budget = *objective.error_budget;
  Json json = {{"window_s", budget.window_s}};
  if (budget.allowed_downtime_s) json["allowed_downtime_s"] = *budget.allowed_downtime_s;
  json["share_used"] = estimate_json(*objective.share_used);
  json["breach_probability"] = estimate_json(
      map_decreasing(objective.met_probability, [](double met) { return 1.0 - met; }));
  return json;
}

Json objective_estimate_json(const ObjectiveEstimate& o) {
  Json objective = {{"target", o.target}, {"met_probability", estimate_json(o.met_probability)}};
  if (o.required_share > 0)
    objective["required_share"] = std::pow(o.required_share, o.years_per_run.value_or(1.0));
  if (o.first_missed_year) objective["first_missed_year"] = *o.first_missed_year;
  if (o.error_budget) objective["error_budget"] = error_budget_json(o);
  add_verdict_json(objective, judge(o));
  if (o.event_verdict && o.event_verdict->worst) {
    objective["worst_event"] =
        incident_label(Localiser(Language::english), *o.event_verdict->worst);
  }
  return objective;
}

Json input_uncertainty_json(const RunReportData& report) {
  const auto spread_json = [](const MeasureUncertainty& d, double factor = 1.0) {
    return Json{{"mean", factor * d.mean},
                {"mean_error", factor * d.standard_error},
                {"simulation_sd", factor * d.simulation_sd},
                {"input_sd", factor * d.input_sd},
                {"p05", factor * d.p05},
                {"p50", factor * d.p50},
                {"p95", factor * d.p95}};
  };
  const RateReportingPeriod& basis = report.estimates.rate_basis;
  Json services = Json::object();
  for (const ServiceUncertainty& s : report.input_uncertainty->services) {
    Json& service = services[s.service];
    service = {{"unavailability", spread_json(s.unavailability)},
               {"outages_per_year", spread_json(s.outages_per_year)}};
    if (basis.is_per_run)
      service["outages_per_run"] = spread_json(s.outages_per_year, basis.run_length_years);
  }
  return {{"inputs", report.topology.uncertainty_ranges.size()},
          {"samples", report.input_uncertainty->sample_count},
          {"runs_each", report.input_uncertainty->runs_per_sample},
          {"services", services}};
}

Json input_ranges_json(const RunReportData& report) {
  Json services = Json::object();
  for (const ServiceUncertainty& s : report.input_uncertainty->services) {
    const ServiceEstimates& nominal =
        *std::ranges::find(report.estimates.services, s.service, &ServiceEstimates::name);
    const auto add_range = [&](const char* key, bool is_of_requests) {
      const auto [low, high] = range_with_input_uncertainty(s, nominal, is_of_requests);
      services[s.service][key] = {{"low", low}, {"high", high}};
    };
    add_range("unavailability", false);
    if (failed_request_share(nominal)) add_range("failed_request_share", true);
  }
  return services;
}

Json exact_comparison_json(const RunReportData& report) {
  Json json = {{"states", report.exact_solution->state_count},
               {"method", report.exact_solution->solver_name}};
  json["services"] = Json::object();
  for (std::size_t s = 0; s < report.exact_solution->services.size(); ++s) {
    Json rows = Json::object();
    for (const SimulatedVsExact& row : compare_with_exact(report, s)) {
      rows[row.measure] = {{"value", row.exact_value}, {"inside", row.is_in_interval()}};
    }
    json["services"][report.exact_solution->services[s].name] = rows;
  }
  return json;
}

}  // namespace

void add_transient_outages_json(Json& service, const SingleFailureEffects& failures) {
  service["pauses"] = Json::array();
  std::set<std::string> seen;  // a component is listed once, with its longest outage
  for (const SelfRecoveringOutage& pause : failures.self_recovering_outages) {
    if (!seen.insert(pause.component_name).second) continue;
    Json entry = {{"component", pause.component_name},
                  {"length_s", pause.duration_s},
                  {"until", name_of(pause.ended_by)}};
    if (pause.guests_down > 0) entry["guests_down"] = pause.guests_down;
    service["pauses"].push_back(std::move(entry));
  }
}

Row importance_measures_row(const StructuralAnalysis& s, std::uint32_t element) {
  const double unknown = std::nan("");
  const bool known = element < s.importance.size();
  const Importance m = known ? s.importance[element] : Importance{};
  Row row{{{"unavailability", known ? s.basic_events[element].down_probability : unknown},
           {"birnbaum", m.birnbaum},
           {"criticality", m.criticality},
           {"diagnostic", m.diagnostic_importance},
           {"fussell_vesely", m.fussell_vesely.value_or(unknown)},
           {"risk_achievement", m.risk_achievement_worth},
           {"risk_reduction", m.risk_reduction_worth},
           {"barlow_proschan", m.barlow_proschan.value_or(unknown)},
           {"nines_gained_if_doubled", m.nines_gained_if_duplicated},
           {"nines_gained_if_repaired_twice_as_fast", m.nines_gained_if_mttr_halved}}};
  for (auto& [column, cell] : row.cells) cell = known ? cell : Json();
  return row;
}

std::string report_json(const RunReportData& report) {
  const Campaign& campaign = report.campaign;
  const bool until_first_outage = campaign.measure_options.until_first_outage;
  Json json = json_header("run", report.topology);
  json["seed"] = campaign.seed;
  json["runs"] = report.outcome.summary.runs;
  json["horizon_s"] = campaign.horizon_s;
  json["confidence"] = campaign.confidence;
  json["stopped_by"] = stop_reason_name(report.outcome.stop_reason);
  if (report.uses_exponential_distributions) json["memoryless"] = true;
  if (until_first_outage) json["until"] = "first-outage";
  if (campaign.steady_state) {
    json["steady_state"] = {{"exact_start", report.outcome.warm_up.starts_in_equilibrium},
                            {"warm_up_s", report.outcome.warm_up.mean_length_s()},
                            {"warm_up_end_found", report.outcome.warm_up.transient_end_found}};
  }
  const bool has_sampled_inputs =
      report.input_uncertainty != nullptr && !report.input_uncertainty->is_only_a_range;
  json["uncertainty"] =
      has_sampled_inputs ? "simulation error and doubt about inputs" : "simulation error only";
  const Assessment& estimates = report.estimates;
  const RateReportingPeriod& basis = estimates.rate_basis;
  const Estimates per_run = scale_to_period(estimates, basis.period_years());
  const auto with_per_run = [&](const Json& per_year, const auto& make_per_run) {
    return basis.is_per_run ? with_per_run_fields_inserted(per_year, make_per_run()) : per_year;
  };
  json["services"] = Json::object();
  for (std::size_t i = 0; i < estimates.services.size(); ++i) {
    const ServiceEstimates& s = estimates.services[i];
    const Json entry =
        with_per_run(service_json(estimates, i), [&] { return service_json(per_run, i); });
    if (!s.parent_service_index) {
      json["services"][s.name] = entry;
      continue;
    }
    const std::string& parent_name = estimates.services[*s.parent_service_index].name;
    json["services"][parent_name]["classes"][s.name.substr(parent_name.size() + 1)] = entry;
  }
  json["groups"] = Json::object();
  for (std::size_t i = 0; i < estimates.groups.size(); ++i) {
    json["groups"][estimates.groups[i].name] = with_per_run(
        group_json(estimates.groups[i]), [&] { return group_json(per_run.groups[i]); });
  }
  if (report.exact_solution != nullptr) json["exact"] = exact_comparison_json(report);
  json["objectives"] = Json::object();
  for (const ObjectiveEstimate& o : report.estimates.objectives) {
    json["objectives"][key_with_subject(o)] = objective_estimate_json(o);
  }
  add_assumptions_json(json, estimates);
  if (has_sampled_inputs) json["input_uncertainty"] = input_uncertainty_json(report);
  if (report.input_uncertainty != nullptr)
    json["range_with_input_uncertainty"] = input_ranges_json(report);
  if (estimates.costs) {
    json["costs"] =
        with_per_run(costs_json(*estimates.costs), [&] { return costs_json(*per_run.costs); });
  }
  add_fill_json(json, estimates.fill);
  add_rules_json(json, estimates.rules);
  add_verdicts_json(json, estimates);
  json["assumed_repair_s"] = report.estimates.assumed_unobserved_outage_length_s;
  return json.dump(2) + "\n";
}

std::string report_csv(const RunReportData& report, bool dataframe_csv) {
  std::vector<NamedEstimate> estimates = flatten_assessment(report.estimates);
  auto at = std::ranges::find_if(
      estimates, [](const NamedEstimate& f) { return f.measure.starts_with("objective_"); });
  for (std::size_t s = 0;
       report.exact_solution != nullptr && s < report.exact_solution->services.size(); ++s) {
    for (const SimulatedVsExact& row : compare_with_exact(report, s)) {
      const Estimate value{row.exact_value, std::nan(""), std::nan("")};
      at = estimates.insert(
               at, {report.exact_solution->services[s].name, "exact_" + row.measure, value}) +
           1;
    }
  }
  std::vector<Row> rows{csv_row({}, dataframe_csv)};
  for (const NamedEstimate& named : estimates) rows.push_back(csv_row(named, dataframe_csv));
  return format_csv(rows);
}

}  // namespace nines::report
