#include "topologies/reading/on_call.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include <fmt/format.h>

#include "models/mechanisms/alerts.hpp"
#include "models/mechanisms/crew.hpp"
#include "topologies/reading/hints.hpp"
#include "topologies/reading/loader.hpp"

namespace nines {
namespace {

/// Finds the components whose failure alone takes down a given component or group.
class FatalDependencies {
 public:
  explicit FatalDependencies(const Topology& topology) : topology_(topology) {}

  /// Returns the single points of failure of `ref`. `visiting` guards against cyclic groups.
  std::set<std::size_t> single_points_of_failure(EntityRef ref,
                                                 std::set<std::size_t> visiting = {}) const {
    std::set<std::size_t> result;
    if (!ref.is_group) {
      collect(ref.index, visiting, result);
      return result;
    }
    if (!visiting.insert(ref.index).second) return result;
    const std::vector<EntityRef>& members = topology_.groups[ref.index].members;
    for (std::size_t m = 0; m < members.size(); ++m) {
      const std::set<std::size_t> member_points = single_points_of_failure(members[m], visiting);
      if (m == 0) result = member_points;
      std::erase_if(result, [&](std::size_t c) { return !member_points.contains(c); });
    }
    return result;
  }
  /// Returns the single points of failure of every component and member that `alert` watches.
  std::set<std::size_t> watched_components(const TopologyAlert& alert) const {
    std::set<std::size_t> result;
    std::set<std::size_t> visited;
    const std::function<void(EntityRef)> add_all = [&](EntityRef ref) {
      if (!ref.is_group) return collect(ref.index, {}, result);
      if (!visited.insert(ref.index).second) return;
      for (const EntityRef member : topology_.groups[ref.index].members) add_all(member);
    };
    for (const EntityRef ref : alert.watched_entities) add_all(ref);
    for (const std::size_t s : alert.watched_services) {
      for (const std::size_t g : topology_.services[s].groups()) add_all({true, g});
    }
    return result;
  }

 private:
  void collect(std::size_t c, const std::set<std::size_t>& visiting,
               std::set<std::size_t>& result) const {
    if (!result.insert(c).second) return;
    const TopologyComponent& component = topology_.components[c];
    for (const std::size_t domain : component.domains) collect(domain, visiting, result);
    for (const AnyOfDependency& clause : component.dependencies) {
      if (clause.size() != 1) continue;
      const EntityRef need = clause.front();
      need.is_group ? result.merge(single_points_of_failure(need, visiting))
                    : collect(need.index, visiting, result);
    }
    if (component.hosts.size() == 1) collect(component.hosts.front(), visiting, result);
  }

  const Topology& topology_;
};

bool is_repaired_by(const std::string& crew, const TopologyComponent& component) {
  return std::ranges::any_of(component.failure_modes(), [&](const TableEntry& mode) {
    return crew_of(mode.settings) == crew;
  });
}

bool is_group_metric(std::string_view metric) {
  return metric == "utilisation_above" || metric == "lag_above";
}

/// Warns if gaps between samples restart the `for` period, so that the alert never fires.
void warn_about_sample_gaps(const TopologyAlert& alert, Diagnostics& diagnostics) {
  const Settings& s = alert.settings;
  if (!has_sample_gaps(s) || pending_duration_s(s) < s.number("lookback")) return;
  diagnostics.add_warning(
      s.at("for").span,
      fmt::format("alert '{}' never fires: between its samples there are gaps, and "
                  "'for' begins anew after each",
                  alert.name),
      "write scrape: 1min");
}

/// The components whose failure may contribute to an alert, and those that trigger it alone.
struct AlertScope {
  const TopologyAlert* alert = nullptr;
  std::set<std::size_t> watched;
  std::set<std::size_t> detected_alone;
};
AlertScope scope_of(const TopologyAlert& alert, const Topology& topology,
                    const FatalDependencies& dependencies) {
  AlertScope scope{&alert, dependencies.watched_components(alert), {}};
  for (const EntityRef ref : alert.watched_entities)
    scope.detected_alone.merge(dependencies.single_points_of_failure(ref));
  for (const std::size_t s : alert.watched_services) {
    for (const std::size_t g : topology.services[s].groups())
      scope.detected_alone.merge(dependencies.single_points_of_failure({true, g}));
  }
  return scope;
}

/// True if a running member of `group` can be missing acknowledged writes.
bool can_lag(const TopologyGroup& group) {
  return group.policy->uses_replication_streams ||
         (group.settings.has("replication") && group.settings.map("replication").has("catch_up"));
}

/// Returns a hint to add a workload to `name`, or to watch a group that has `metric`.
std::string watched_target_hint(const Topology& topology, const std::string& name,
                                std::string_view metric) {
  const bool needs_group = is_group_metric(metric);
  const bool is_lag = metric == "lag_above";
  std::vector<std::string> groups;
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    if (needs_group && !is_lag && topology.groups[g].name == name)
      return group_workload_hint(topology, g);
    if (is_lag ? can_lag(topology.groups[g]) : topology.offered_per_s(g) > 0) {
      groups.push_back(topology.groups[g].name);
    }
  }
  for (const TopologyService& service : topology.services) {
    if (!needs_group && service.name == name) return workload_hint(service, "reads", "100/s");
  }
  return needs_group ? suggestion_for(name, groups) : std::string();
}

}  // namespace

void warn_about_alerts(const Topology& topology, Diagnostics& diagnostics) {
  const FatalDependencies dependencies(topology);
  std::map<std::string, std::vector<AlertScope>> by_crew;
  for (const TopologyAlert& alert : topology.alerts) {
    warn_about_sample_gaps(alert, diagnostics);
    by_crew[alert.settings.name("calls").name].push_back(scope_of(alert, topology, dependencies));
  }
  for (const TopologyCrew& crew : topology.crews) {
    const std::vector<AlertScope>& alerts = by_crew[crew.name];
    if (alerts.empty() || crew.settings.has("notices_after")) continue;
    for (std::size_t c = 0; c < topology.components.size(); ++c) {
      const auto watches_component = [c](const AlertScope& scope) {
        return scope.watched.count(c) > 0;
      };
      const auto first = std::ranges::find_if(alerts, watches_component);
      const bool is_detected_alone = std::ranges::any_of(
          alerts, [c](const AlertScope& scope) { return scope.detected_alone.count(c) > 0; });
      if (first == alerts.end() || is_detected_alone ||
          !is_repaired_by(crew.name, topology.components[c])) {
        continue;
      }
      const std::string name = topology.components[c].short_name();
      diagnostics.add_warning(
          first->alert->span,
          fmt::format("'{}' may fail and nobody hears of it: alert '{}' need not fire "
                      "for that alone",
                      name, first->alert->name),
          fmt::format("write notices_after: 1d in crew '{}'", crew.name));
      break;
    }
  }
}

std::vector<LocatedName> crews_in_distributions(const ResolvedDocument& resolved) {
  std::vector<LocatedName> crews;
  resolved.for_each_setting([&](const std::string&, const Setting& setting) {
    if (!setting.crew.name.empty()) crews.push_back(setting.crew);
  });
  return crews;
}

std::set<std::string> crews_in_use(const ResolvedDocument& resolved) {
  std::set<std::string> crews;
  resolved.for_each_setting([&](const std::string& key, const Setting& setting) {
    crews.insert(key == "crew" ? setting.text : setting.crew.name);
  });
  return crews;
}

void Loader::read_alerts() {
  for (const ResolvedMap& entry : resolved_.maps("alerts")) {
    if (entry.settings->has("watches") && entry.settings->has("calls")) read_alert(entry);
  }
  std::set<std::string> alerted_crews;
  for (const TopologyAlert& alert : topology_.alerts)
    alerted_crews.insert(alert.settings.name("calls").name);
  std::set<std::string> on_call_crews = alerted_crews;
  for (const LocatedName& crew : crews_in_distributions(resolved_)) on_call_crews.insert(crew.name);
  for (TopologyCrew& crew : topology_.crews) {
    const Settings& s = crew.settings;
    crew.is_on_call = on_call_crews.count(crew.name) > 0 || s.has("response") || s.has("diagnosis");
    if (alerted_crews.contains(crew.name)) continue;
    diagnostics_.add_no_effect(
        s, "notices_after",
        fmt::format("no alert calls crew '{}', which knows of everything at once", crew.name));
  }
}

void Loader::read_alert(const ResolvedMap& entry) {
  const Settings& s = *entry.settings;
  TopologyAlert alert{entry.name.name, s, entry.name.span, {}, {}, {}};
  const char* metric = nullptr;
  for (const char* key : {"latency_above", "failing_above", "utilisation_above", "lag_above"}) {
    if (!s.has(key)) continue;
    if (metric != nullptr) {
      diagnostics_.add_error(s.at(key).key_span,
                             fmt::format("alert '{}' has '{}' and '{}'; expected one of them",
                                         alert.name, metric, key));
    }
    metric = key;
  }
  const bool needs_service = metric != nullptr && !is_group_metric(metric);
  for (const LocatedName& name : s.names("watches")) {
    const auto service = std::ranges::find(topology_.services, name.name, &TopologyService::name);
    const bool is_component_or_group =
        group_by_name_.count(name.name) > 0 || component_by_name_.count(name.name) > 0;
    if (service != topology_.services.end() && (needs_service || !is_component_or_group)) {
      alert.watched_services.push_back(
          static_cast<std::size_t>(service - topology_.services.begin()));
    } else {
      const std::vector<EntityRef> targets = resolve_selector(name);
      if (targets.empty()) continue;
      alert.watched_entities.insert(alert.watched_entities.end(), targets.begin(), targets.end());
    }
    if (metric != nullptr) check_alert_metric(alert, name, metric);
  }
  for (const LocatedName& name : s.names("needs")) {
    if (const std::optional<EntityRef> ref = resolve_dependency(name, true))
      alert.dependencies.push_back(*ref);
  }
  const std::string& crew = s.name("calls").name;
  const auto paged_crew = std::ranges::find(topology_.crews, crew, &TopologyCrew::name);
  if (paged_crew != topology_.crews.end() && !paged_crew->settings.has("notices_after"))
    check_alert_dependencies(alert, crew);
  if (s.is_explicit("timeout") && s.number("timeout") > s.number("scrape")) {
    diagnostics_.add_error(s.at("timeout").span, "'timeout' is longer than 'scrape'",
                           "write " + s.at("scrape").text);
  }
  if (s.has("false_alarms") && !(s.distribution("false_alarms")->mean() > 0)) {
    diagnostics_.add_error(s.at("false_alarms").span, "'false_alarms' is 0; expected more than 0");
  }
  topology_.alerts.push_back(std::move(alert));
}

/// Reports a watched component whose failure also takes the alert down, and so goes undetected.
void Loader::check_alert_dependencies(const TopologyAlert& alert, const std::string& crew) {
  const FatalDependencies dependencies(topology_);
  const std::set<std::size_t> watched = dependencies.watched_components(alert);
  for (const EntityRef need : alert.dependencies) {
    for (const std::size_t c : dependencies.single_points_of_failure(need)) {
      const TopologyComponent& component = topology_.components[c];
      if (watched.count(c) == 0 || !is_repaired_by(crew, component)) continue;
      const std::string name = component.short_name();
      diagnostics_.add_error(
          alert.settings.at("needs").span,
          fmt::format("alert '{}' cannot tell of a failure of '{}', which takes down "
                      "what it needs: nobody would ever hear of it",
                      alert.name, name),
          fmt::format("write notices_after: 1d in crew '{}'", crew));
      return;
    }
  }
}

/// Checks that the watched group or service provides `metric`.
void Loader::check_alert_metric(const TopologyAlert& alert, const LocatedName& name,
                                const char* metric) {
  const bool needs_group = is_group_metric(metric);
  bool has_metric = false;
  if (needs_group && !alert.watched_entities.empty() && alert.watched_entities.back().is_group) {
    const std::size_t g = alert.watched_entities.back().index;
    const TopologyGroup& group = topology_.groups[g];
    has_metric =
        std::string_view(metric) == "lag_above" ? can_lag(group) : topology_.offered_per_s(g) > 0;
  } else if (!needs_group && !alert.watched_services.empty()) {
    const TopologyService& service = topology_.services[alert.watched_services.back()];
    has_metric = service.name == name.name && service.has_workload();
  }
  if (has_metric) return;
  diagnostics_.add_error(
      name.span,
      fmt::format("'{}' is about {}; '{}' is none", metric,
                  std::string_view(metric) == "lag_above" ? "a group whose members may lag behind"
                  : needs_group                           ? "a group with a workload"
                                                          : "a service with a workload",
                  name.name),
      watched_target_hint(topology_, name.name, metric));
}

}  // namespace nines
