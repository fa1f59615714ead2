#include "topologies/loading/trim.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <stdexcept>

#include <fmt/format.h>

#include "models/mechanisms/load/profile.hpp"
#include "models/mechanisms/schedule.hpp"
#include "topologies/features/operators/crews.hpp"
#include "topologies/loading/build_topology.hpp"

namespace nines {
namespace {

const TopologyExperiment& find_experiment(const Topology& topology, const std::string& name) {
  std::vector<std::string> names;
  for (const TopologyExperiment& experiment : topology.chaos_experiments) {
    if (experiment.name == name) return experiment;
    names.push_back(experiment.name);
  }
  throw Error<std::invalid_argument>(
      Message({names.empty(), "no experiment is named '{}'; the topology has none",
               "no experiment is named '{}'"},
              name),
      suggestion_for(name, names).text);
}

/// Returns the first time from `kExperimentStart_s` on that has the day and hour given in `when`.
double experiment_start_s(const ScheduleSpec& when) {
  constexpr double kDay_s = 86400.0;
  const bool has_day = when.days.is_explicit();
  const double period_s = has_day ? 7 * kDay_s : kDay_s;
  const double offset_s =
      (has_day ? when.days->first_weekday * kDay_s : 0.0) + when.hours->from_minute * 60.0;
  return offset_s + std::ceil((kExperimentStart_s - offset_s) / period_s) * period_s;
}

/// Returns the document entry of `experiment`, rescheduled to run exactly once.
ResolvedEntry make_one_off_experiment(const TopologyExperiment& experiment) {
  auto settings = std::make_shared<Settings>(*experiment.source);
  auto& when = std::get<Settings>(settings->values.at("when").value);
  const double start_s = experiment_start_s(*experiment.spec.when);
  for (const char* key : {"every", "mean", "first", "phase"}) when.values.erase(key);
  when.values["at"].value = start_s;
  when.values["at"].source_text = fmt::format("{}s", start_s);
  return {{experiment.name, {}}, std::move(settings)};
}

/// Removes, at every depth, the keys for maintenance, surges and the like. True if there were any.
bool remove_non_failure_events(Settings& settings, const MapSchema& schema) {
  bool changed = false;
  for (const Parameter& p : schema.parameters) {
    if (p.is_operator_or_load_event) changed = settings.values.erase(p.key) > 0 || changed;
    if (!p.nested_schema || !settings.has(p.key)) continue;
    auto& value = settings.values.at(p.key).value;
    if (auto* const inner = std::get_if<Settings>(&value)) {
      changed = remove_non_failure_events(*inner, *p.nested_schema) || changed;
    } else if (auto* const entries = std::get_if<std::vector<TableEntry>>(&value)) {
      for (TableEntry& entry : *entries)
        changed = remove_non_failure_events(entry.settings, *p.nested_schema) || changed;
    }
  }
  return changed;
}

/// Removes non-failure events from all sections, then the crews left idle and their alerts.
bool remove_non_failure_events(ResolvedDocument& resolved) {
  bool changed = false;
  for (auto& [declaration, maps] : resolved.sections) {
    changed = changed || (declaration->is_operator_or_load_event && !maps.empty());
    if (declaration->is_operator_or_load_event) maps.clear();
    std::shared_ptr<const Settings> trimmed_settings;  // shared within a name range
    for (ResolvedEntry& map : maps) {
      if (map.index_in_name_range == 0) {
        auto copy = std::make_shared<Settings>(*map.settings);
        trimmed_settings =
            remove_non_failure_events(*copy, *declaration->nested_schema) ? copy : map.settings;
      }
      changed = changed || trimmed_settings != map.settings;
      map.settings = trimmed_settings;
    }
  }
  const std::set<std::string> busy_crews = crews_in_use(resolved);
  std::erase_if(resolved.section_entries("crews"),
                [&](const ResolvedEntry& crew) { return !busy_crews.contains(crew.name.name); });
  std::erase_if(resolved.section_entries("alerts"), [&](const ResolvedEntry& alert) {
    return !busy_crews.contains(alert.settings->name("calls").name);
  });
  return changed;
}

}  // namespace

LazilyCompiledTopologyPtr filter_topology_events(const LazilyCompiledTopologyPtr& topology,
                                                 const SimulatedEventFilter& options) {
  if (options == SimulatedEventFilter{}) return topology;
  ResolvedDocument resolved = *topology->resolved_document;
  const bool has_experiment = !options.only_experiment_name.empty();
  if (!(options.failures_only && remove_non_failure_events(resolved)) && !has_experiment)
    return topology;
  if (has_experiment) {
    resolved.section_entries("experiments") = {
        make_one_off_experiment(find_experiment(*topology, options.only_experiment_name))};
    // A run then lasts only as long as the experiment, which is less than an SLO window.
    for (ResolvedEntry& objectives : resolved.section_entries("objectives")) {
      auto without_window = std::make_shared<Settings>(*objectives.settings);
      without_window->values.erase("window");
      objectives.settings = std::move(without_window);
    }
  }
  Topology result = build_topology_unchecked(std::move(resolved));
  result.name = topology->name;
  if (has_experiment) result.chaos_experiments.front().is_selected = true;
  return std::make_shared<const LazilyCompiledTopology>(std::move(result));
}

double experiment_horizon_s(const Topology& topology, const std::string& name) {
  const ExperimentSpec& experiment = find_experiment(topology, name).spec;
  constexpr double kTailProbability = 1e-6;  // chance that the experiment outlasts the run
  return experiment_start_s(*experiment.when) +
         experiment.duration->inverse_survival(kTailProbability) + 1.0;
}

}  // namespace nines
