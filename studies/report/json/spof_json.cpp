#include "studies/report/json/spof_json.hpp"

#include <cmath>
#include <numeric>

#include "engine/base/lists.hpp"
#include "studies/report/json/parts_json.hpp"

namespace nines::report {
namespace {

std::vector<std::string> element_names(const StructuralAnalysis& s, const ElementSet& set) {
  std::vector<std::string> names;
  for (const std::uint32_t element : set) names.push_back(element_name(s, element));
  return names;
}

/// The measures are null if they are not known.
void add_importance(JsonFields json, const StructuralAnalysis& s, std::uint32_t element) {
  const bool is_known = element < s.importance.size();
  const Importance m = is_known ? s.importance[element] : Importance{};
  const auto add = [&](const char* name, const char* description, std::optional<double> value) {
    json.or_null().add(name, description, is_known ? value : std::nullopt);
  };
  add("unavailability", "Share of the time that the component is down",
      is_known ? s.basic_events[element].down_probability : 0.0);
  add("birnbaum",
      "Birnbaum importance: unavailability with the component down minus that with it up",
      m.birnbaum);
  add("criticality",
      "Criticality importance: share of downtime avoided if the component never failed",
      m.criticality);
  add("diagnostic", "Probability that the component is down, given that the service is down",
      m.diagnostic_importance);
  add("fussell_vesely",
      "Fussell-Vesely importance: probability that a minimal cut set containing the component has "
      "failed, given that the service is down",
      m.fussell_vesely);
  add("risk_achievement",
      "Risk achievement worth: factor by which unavailability rises if the component is always "
      "down",
      m.risk_achievement_worth);
  add("risk_reduction",
      "Risk reduction worth: factor by which unavailability falls if the component never fails",
      m.risk_reduction_worth);
  add("barlow_proschan", "Barlow-Proschan importance: share of outages triggered by this component",
      m.barlow_proschan);
  add("nines_gained_if_doubled", "Nines gained by adding a redundant duplicate of the component",
      m.nines_gained_if_duplicated);
  add("nines_gained_if_repaired_twice_as_fast",
      "Nines gained by halving the component's repair time", m.nines_gained_if_mttr_halved);
}

std::vector<std::uint32_t> indices_below(std::size_t count) {
  std::vector<std::uint32_t> indices(count);
  std::ranges::iota(indices, 0U);
  return indices;
}

void add_structural_probabilities(JsonFields json, const StructuralAnalysis& s) {
  json.add_object("unavailability", "Share of the time that the service is down",
                  [&](JsonFields out) {
                    out.or_null().add("value", "The exact value; null if only its bounds are known",
                                      s.is_exact() ? &s.unavailability_low : nullptr);
                    out.when(!s.is_exact()).add("low", "Lower bound", s.unavailability_low);
                    out.when(!s.is_exact()).add("high", "Upper bound", s.unavailability_high);
                  });
  json.or_null().add("outages_per_year", "Number of outages per year",
                     s.outages_per_s.transform([](double per_s) { return per_s * kYear_s; }),
                     add_exact_value);
  json.add("sum_of_cuts",
           "Approximate unavailability: the sum of the probabilities of the listed cut sets",
           s.cut_probability_sum);
  json.add("cut_upper_bound",
           "Upper bound on unavailability from the listed cut sets, treated as independent",
           s.min_cut_upper_bound);
  const auto add_component = [&](JsonFields out, std::uint32_t element) {
    out.add("component", "Name of the component", [&] { return element_name(s, element); });
    add_importance(out, s, element);
  };
  json.add("importance", "Reliability importance measures for each component",
           indices_below(s.importance.size()), add_component);
}

void add_maintenance_window(JsonFields json, const MaintenanceImpact& window) {
  json.add("work", "Name of the maintenance activity", window.maintenance_name);
  json.add("away", "Components that the maintenance takes out of service at the same time",
           window.out_of_service);
  json.add("stands", "Whether the service stays up during the maintenance if nothing fails",
           window.is_service_available);
  json.add("single_points", "Further single points of failure during that time", window.new_spofs);
}

void add_structure(JsonFields json, const StructuralAnalysis& s) {
  std::vector<SimulatedSpof> spofs;
  for (const Spof& spof : s.spofs)
    spofs.push_back({.name = element_name(s, spof.basic_event_index), .reason = spof.reason});
  add_spofs(json, spofs);
  json.unless_empty().add("during_work",
                          "Single points of failure during each maintenance activity",
                          s.risky_maintenance_windows, add_maintenance_window);
  const bool has_probability = s.why_no_probabilities.empty();
  const MinimalCutOrPathSets& cuts = s.cut_sets;
  const auto add_cut = [&](JsonFields out, std::uint32_t cut) {
    out.add("set", "Names of the components", [&] { return element_names(s, cuts.sets[cut]); });
    out.when(has_probability).add("probability", "Probability that all of them are down", [&] {
      return s.cut_probability[cut];
    });
  };
  json.add(
      "minimal_cuts",
      "Minimal cut sets: smallest sets of components whose joint failure takes the service down",
      indices_below(cuts.sets.size()), add_cut);
  json.add("minimal_cuts_complete", "Whether the list of minimal cut sets is complete",
           cuts.is_complete);
  json.when(cuts.was_interrupted || cuts.is_truncated)
      .add("searched_order",
           "Present if the search was stopped: the list of cut sets is complete up to this size",
           cuts.max_size_fully_searched);
  json.add_fields_of(s.path_sets, [&](JsonFields out, const MinimalCutOrPathSets& paths) {
    std::vector<std::vector<std::string>> names;
    for (const ElementSet& path : paths.sets) names.push_back(element_names(s, path));
    out.add("minimal_paths",
            "Minimal path sets: smallest sets of components that keep the service up", names);
    out.add("minimal_paths_complete", "Whether the list of minimal path sets is complete",
            paths.is_complete);
  });
  json.add("not_seen", "Possible causes of outages that the structural analysis does not cover",
           s.outage_causes_outside_analysis);
  json.add("no_probability_because",
           "Reasons why probabilities were not computed; empty if they were",
           s.why_no_probabilities);
  add_structural_probabilities(json.when(has_probability), s);
}

void add_spof_result(JsonFields json, const SpofResult& result) {
  add_command(json, "spof");
  add_topology_identity(json, result.topology);
  add_version(json);
  json.add("order", "Maximum size of the cut sets that were searched for", result.max_cut_order);
  const JsonFields of_partial_result = json.when(result.was_interrupted());
  add_interruption(of_partial_result, result.stopped_by);
  of_partial_result.add("not_reached",
                        "Services that had not been analysed when the search was stopped",
                        result.skipped_services);
  AssumptionList notable;
  const auto add_service = [&](JsonFields out, const StructuralAnalysis& s) {
    add_structure(out, s);
    add_transient_outages(out, result.single_failure_results.at(s.service));
    const SingleFailureEffects& added = typical_effects_of(result, s.service);
    out.unless_empty().add(
        "single_points_with_typical_values",
        "Further single points of failure once typical values replace ideal ones",
        names_of_spofs(added));
    append(notable, assumptions_behind_effects(result, added));
  };
  json.add("services", "Results for each service, keyed by name",
           by_name(result.services, &StructuralAnalysis::service), add_service);
  AssumptionList all;
  for (const Assumption& assumption : result.assumptions) all.push_back(&assumption);
  add_assumption_list(json, all, notable);
}

}  // namespace

std::string format_spof_json(const SpofResult& result) {
  return json_text([&](JsonFields json) { add_spof_result(json, result); });
}

std::string spof_output_schema() {
  const LazilyCompiledTopology topology({}, ComputeHash::no);
  return json_schema_text("result of nines spof", [&](JsonFields json) {
    add_spof_result(json, {topology, 0, {}, {{"", {}}}});  // the example of a service has no name
    add_import(json.when(false), {});
  });
}

std::string format_spof_csv(const SpofResult& result) {
  const auto make_row = [](const StructuralAnalysis& s, std::uint32_t element,
                           const std::string& name, bool is_spof) {
    return Row{
        {{"service", s.service}, {"component", name}, {"single_point", is_spof ? "yes" : "no"}}}
        .add(Row::of(json_object([&](JsonFields json) { add_importance(json, s, element); })));
  };
  std::vector<Row> rows{make_row({}, 0, "", false)};
  for (const StructuralAnalysis& s : result.services) {
    std::vector<bool> is_spof(s.basic_events.size());
    for (const Spof& spof : s.spofs) is_spof[spof.basic_event_index] = true;
    for (std::uint32_t i = 0; i < s.basic_events.size(); ++i) {
      rows.push_back(make_row(s, i, element_name(s, i), is_spof[i]));
      for (auto& [column, cell] : rows.back().cells) {
        if (cell.is_number() && std::isinf(cell.get<double>())) cell = "inf";
      }
    }
  }
  return format_csv(rows);
}

}  // namespace nines::report
