#include "studies/report/json/spof_json.hpp"

#include "engine/base/lists.hpp"
#include "studies/report/json/parts_json.hpp"
#include "studies/report/json/run_json.hpp"

namespace nines::report {
namespace {

Json element_names_json(const StructuralAnalysis& s, const ElementSet& set) {
  Json names = Json::array();
  for (const std::uint32_t e : set) names.push_back(element_name(s, e));
  return names;
}

Json structure_json(const StructuralAnalysis& s) {
  Json json;
  json["single_points"] = Json::array();
  for (const Spof& spof : s.spofs) {
    json["single_points"].push_back(
        {{"component", element_name(s, spof.basic_event_index)}, {"why", spof.reason.english()}});
  }
  if (!s.risky_maintenance_windows.empty()) json["during_work"] = Json::array();
  for (const MaintenanceImpact& window : s.risky_maintenance_windows) {
    json["during_work"].push_back({{"work", window.maintenance_name},
                                   {"away", window.out_of_service},
                                   {"stands", window.is_service_available},
                                   {"single_points", window.new_spofs}});
  }
  const bool has_probability = s.why_no_probabilities.empty();
  Json& cuts = json["minimal_cuts"] = Json::array();
  for (std::size_t i = 0; i < s.cut_sets.sets.size(); ++i) {
    Json cut = {{"set", element_names_json(s, s.cut_sets.sets[i])}};
    if (has_probability) cut["probability"] = s.cut_probability[i];
    cuts.push_back(cut);
  }
  json["minimal_cuts_complete"] = s.cut_sets.is_complete;
  if (s.cut_sets.was_interrupted || s.cut_sets.is_truncated)
    json["searched_order"] = s.cut_sets.max_size_fully_searched;
  if (s.path_sets) {
    Json& paths = json["minimal_paths"] = Json::array();
    for (const ElementSet& path : s.path_sets->sets) paths.push_back(element_names_json(s, path));
    json["minimal_paths_complete"] = s.path_sets->is_complete;
  }
  json["not_seen"] = in_english(s.outage_causes_outside_analysis);
  json["no_probability_because"] = in_english(s.why_no_probabilities);
  if (!has_probability) return json;
  if (s.is_exact()) {
    json["unavailability"] = {{"value", s.unavailability_low}};
  } else {
    json["unavailability"] = {
        {"value", nullptr}, {"low", s.unavailability_low}, {"high", s.unavailability_high}};
  }
  json["outages_per_year"] =
      s.outages_per_s ? Json{{"value", *s.outages_per_s * kYear_s}} : Json(nullptr);
  json["sum_of_cuts"] = s.cut_probability_sum;
  json["cut_upper_bound"] = s.min_cut_upper_bound;
  json["importance"] = Json::array();
  for (std::uint32_t i = 0; i < s.importance.size(); ++i) {
    json["importance"].push_back(
        Row().add("component", element_name(s, i)).add(importance_measures_row(s, i)).to_json());
  }
  return json;
}

}  // namespace

std::string format_spof_json(const SpofResult& result) {
  Json json = json_header("spof", result.topology);
  json["order"] = result.max_cut_order;
  if (result.was_interrupted()) {
    json["stopped_by"] = result.stopped_by;
    json["not_reached"] = result.skipped_services;
  }
  json["services"] = Json::object();
  AssumptionList notable;
  for (const StructuralAnalysis& s : result.services) {
    json["services"][s.service] = structure_json(s);
    add_transient_outages_json(json["services"][s.service],
                               result.single_failure_results.at(s.service));
    const SingleFailureEffects& added = typical_effects_of(result, s.service);
    append(notable, assumptions_behind_effects(result, added));
    if (!added.spofs.empty())
      json["services"][s.service]["single_points_with_typical_values"] = names_of_spofs(added);
  }
  AssumptionList all;
  for (const Assumption& assumption : result.assumptions) all.push_back(&assumption);
  json["assumptions"] = assumptions_json(all, notable);
  return json.dump(2) + "\n";
}

std::string format_spof_csv(const SpofResult& result) {
  const auto make_row = [](const std::string& service, const std::string& component, bool is_spof) {
    return Row{
        {{"service", service}, {"component", component}, {"single_point", is_spof ? "yes" : "no"}}};
  };
  std::vector<Row> rows{make_row("", "", false).add(importance_measures_row({}, 0))};
  for (const StructuralAnalysis& s : result.services) {
    std::vector<bool> is_spof(s.basic_events.size());
    for (const Spof& spof : s.spofs) is_spof[spof.basic_event_index] = true;
    for (std::uint32_t i = 0; i < s.basic_events.size(); ++i) {
      rows.push_back(
          make_row(s.service, element_name(s, i), is_spof[i]).add(importance_measures_row(s, i)));
      for (auto& [column, cell] : rows.back().cells) {
        if (cell.is_number() && std::isinf(cell.get<double>())) cell = "inf";
      }
    }
  }
  return format_csv(rows);
}

}  // namespace nines::report
