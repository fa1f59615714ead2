#include "studies/report/json/solve_json.hpp"

#include "engine/base/lists.hpp"
#include "studies/report/format/cause_label.hpp"
#include "studies/report/format/json_fields.hpp"
#include "studies/report/json/parts_json.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/objectives.hpp"

namespace nines::report {
namespace {

void add_verdicts_and_assumptions(const SolutionWithInputs& result, Json& json) {
  const std::vector<Assumption> assumptions = find_assumptions(result.topology);
  const AssumptionList unchecked = assumptions_to_check(assumptions);
  const Assessment assessment = result.assessment();
  json["objectives"] = Json::array();
  for (const ObjectiveEstimate& o : assessment.objectives) {
    Json entry = {{"measure", key_of(o.kind)}, {"target", o.target}};
    add_verdict_json(entry, judge(o));
    if (!o.subject.empty()) entry["service"] = o.subject;
    json["objectives"].push_back(std::move(entry));
  }
  add_rules_json(json, assessment.rules);
  add_verdicts_json(json, assessment);
  if (unchecked.empty()) return;
  json["assumptions"] = assumptions_json(unchecked, {});
  json["assumptions_not_checked"] = true;
}

Json value_json(double x) { return {{"value", x}}; }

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

Json exact_service_json(const ExactService& s, const ExactSolverOptions& request) {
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

Json exact_group_json(const ExactGroup& g) {
  Json json;
  for (const GroupMeasure& measure : group_measures()) add_exact_measure_json(json, measure, g);
  add_metrics_json(json, g.extra_measures);
  return json;
}

/// Appends each number in the JSON of a service or group to `metrics`, under its CSV name.
void flatten_metrics(const Json& json, const std::string& subject, const std::string& prefix,
                     std::vector<NamedEstimate>& metrics) {
  const auto add = [&](const std::string& measure, const Json& entry) {
    if (!entry.is_object() || !entry.contains("value") || entry.at("value").is_null()) return;
    const double value = entry.at("value").get<double>();
    metrics.push_back({subject, prefix + measure, {value, value, value}});
  };
  for (const auto& [key, v] : json.items()) {
    add(key, v);
    if (key == "horizon") flatten_metrics(v, subject, prefix + "horizon_", metrics);
    const Json& list = v.is_object() && v.contains("by") ? v.at("by") : v;
    for (const Json& e : list.is_array() ? list : Json::array()) {
      if (e.contains("component")) {
        add(key + ":" + e.at("component").get<std::string>(), e);
      } else if (e.contains("at_s")) {
        add(fmt::format("unavailable_at_{}_s", e.at("at_s").get<double>()), e.at("unavailable"));
      } else if (e.contains("outages")) {
        add(fmt::format("probability_of_{}_outages", e.at("outages").get<double>()),
            e.at("probability"));
      } else {
        const std::string set = join(e.at("set").get<std::vector<std::string>>(), " + ");
        add("downtime_share of " + set, e.at("downtime_share"));
      }
    }
  }
}

}  // namespace

std::string format_solution_json(const SolutionWithInputs& result) {
  const ExactSolution& exact = result.exact;
  Json json = json_header("solve", result.topology);
  if (result.stopped_by) json["stopped_by"] = *result.stopped_by;
  if (result.uses_exponential_distributions) json["memoryless"] = true;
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
    Json service = exact_service_json(s, result.request);
    if (result.with_doubled_phases != nullptr) {
      const auto service_index = static_cast<std::size_t>(&s - exact.services.data());
      service["with_twice_the_phases"] =
          exact_service_json(result.with_doubled_phases->services[service_index], result.request);
    }
    if (!s.parent_service) {
      json["services"][s.name] = std::move(service);
      continue;
    }
    const std::string& parent_name = exact.services[*s.parent_service].name;
    json["services"][parent_name]["classes"][s.name.substr(parent_name.size() + 1)] =
        std::move(service);
  }
  add_verdicts_and_assumptions(result, json);
  json["groups"] = Json::object();
  for (const ExactGroup& g : exact.groups) json["groups"][g.name] = exact_group_json(g);
  json["left_out"] = describe_uncomputed_results(result);
  return json.dump(2) + "\n";
}

std::string format_solution_csv(const SolutionWithInputs& result, bool as_dataframe) {
  std::vector<NamedEstimate> metrics{{}};
  for (std::size_t s = 0; s < result.exact.services.size(); ++s) {
    const std::string& name = result.exact.services[s].name;
    flatten_metrics(exact_service_json(result.exact.services[s], result.request), name, "",
                    metrics);
    if (result.with_doubled_phases == nullptr) continue;
    flatten_metrics(exact_service_json(result.with_doubled_phases->services[s], result.request),
                    name, "with_twice_the_phases_", metrics);
  }
  for (const ExactGroup& g : result.exact.groups)
    flatten_metrics(exact_group_json(g), g.name, "", metrics);
  append(metrics, verdict_rows(result.assessment()));
  std::vector<Row> rows;
  for (const NamedEstimate& metric : metrics) {
    rows.push_back(csv_row(metric, as_dataframe, "of"));
    if (!as_dataframe) rows.back().cells.resize(3);  // drop the confidence interval columns
  }
  return format_csv(rows);
}

}  // namespace nines::report
