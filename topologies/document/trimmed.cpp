#include "topologies/document/trimmed.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <memory>
#include <set>
#include <stdexcept>

#include <fmt/format.h>

#include "models/mechanisms/profile.hpp"
#include "topologies/document/meaning.hpp"
#include "topologies/document/resolved.hpp"
#include "topologies/reading/on_call.hpp"

namespace nines {
namespace {

const TopologyWork& experiment_called(const Topology& topology, const std::string& name) {
  std::vector<std::string> names;
  for (const TopologyWork& experiment : topology.experiments) {
    if (experiment.name == name) return experiment;
    names.push_back(experiment.name);
  }
  throw std::invalid_argument(
      names.empty()
          ? fmt::format("no experiment is called '{}'; the topology has none", name)
          : fmt::format("no experiment is called '{}'\nhint: {}", name, suggest(name, names)));
}

/// The first moment from `kExperimentAt_s` on that has the day and the hour that are written.
double moment_of(const Settings& when) {
  constexpr double kDay_s = 86400.0;
  if (!when.has("day") || !when.has("hours")) return kExperimentAt_s;  // of a draft
  const bool on_a_day = !when.at("day").is_default;
  const double period_s = on_a_day ? 7 * kDay_s : kDay_s;
  const double from_s = (on_a_day ? parse_days(when.text("day")).value().from * kDay_s : 0.0) +
                        parse_hours(when.text("hours")).value().from * 60.0;
  return from_s + std::ceil((kExperimentAt_s - from_s) / period_s) * period_s;
}

void keep_one_experiment(Topology& topology, const std::string& name) {
  TopologyWork experiment = experiment_called(topology, name);
  Settings& when = std::get<Settings>(experiment.settings.values.at("when").value);
  const double moment_s = moment_of(when);
  for (const char* key : {"every", "mean"}) when.values.erase(key);
  Setting& at = when.values["at"];
  at.value = moment_s;
  at.text = fmt::format("{}s", moment_s);
  experiment.is_asked = true;
  topology.experiments = {std::move(experiment)};
}

/// The settings of a component without planned replacements; the same object where there are none.
std::shared_ptr<const Settings> never_replaced(const std::shared_ptr<const Settings>& settings) {
  const std::vector<Entry>& failures = settings->table("failures");
  if (std::none_of(failures.begin(), failures.end(),
                   [](const Entry& mode) { return mode.settings.has("replaced"); })) {
    return settings;
  }
  auto changed = std::make_shared<Settings>(*settings);
  for (Entry& mode : std::get<std::vector<Entry>>(changed->values.at("failures").value)) {
    mode.settings.values.erase("replaced");
  }
  return changed;
}

/// Crews that have nothing to do any more, and alerts that call them.
void drop_idle_crews(Topology& topology) {
  const std::set<std::string> busy = crews_with_work(topology);
  std::erase_if(topology.alerts, [&](const TopologyAlert& alert) {
    return busy.count(alert.settings.name("calls").name) == 0;
  });
  std::erase_if(topology.crews,
                [&](const TopologyCrew& crew) { return busy.count(crew.name) == 0; });
  find_called_crews(topology);
}

void leave_untouched(Topology& topology, bool keeps_experiments) {
  topology.work.clear();
  if (!keeps_experiments) topology.experiments.clear();
  for (TopologyGroup& group : topology.groups) {
    for (const char* key : {"mistakes", "budget"}) group.settings.values.erase(key);
  }
  for (TopologyService& service : topology.services) {
    for (const char* key : {"surges", "growth"}) service.settings.values.erase(key);
  }
  std::map<const Settings*, std::shared_ptr<const Settings>> known;  // ranges share theirs
  for (TopologyComponent& component : topology.components) {
    std::shared_ptr<const Settings>& changed = known[component.settings.get()];
    if (!changed) changed = never_replaced(component.settings);
    component.settings = changed;
  }
  drop_idle_crews(topology);
}

}  // namespace

Topology trimmed(Topology topology, const Trim& what) {
  const bool one = !what.experiment.empty();
  if (!one && !what.untouched) return topology;
  if (one) keep_one_experiment(topology, what.experiment);
  if (what.untouched) leave_untouched(topology, one);
  topology.doubts = doubts_in(topology, topology.doubts);
  topology.input_hash = meaning_hash(topology);
  return topology;
}

double horizon_of_experiment_s(const Topology& topology, const std::string& name) {
  const Settings& experiment = experiment_called(topology, name).settings;
  return moment_of(experiment.record("when")) + experiment.number("for") + 1.0;
}

}  // namespace nines
