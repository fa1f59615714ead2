#include "topologies/features/operators/alerts.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/mechanisms/operators/alerts.hpp"
#include "topologies/features/hints.hpp"
#include "topologies/features/operators/crews.hpp"
#include "topologies/features/targets.hpp"

namespace nines {
namespace {

/// Finds the components whose failure alone takes down a given component or group.
class SinglePointOfFailureFinder {
 public:
  explicit SinglePointOfFailureFinder(const Topology& topology) : topology_(topology) {}

  /// Returns the single points of failure of `ref`. `visiting` guards against cyclic groups.
  std::set<std::size_t> single_points_of_failure(ComponentOrGroupRef ref,
                                                 std::set<std::size_t> visiting = {}) const {
    std::set<std::size_t> result;
    if (!ref.is_group) {
      collect_hard_dependencies(ref.index, visiting, result);
      return result;
    }
    if (!visiting.insert(ref.index).second) return result;
    const std::vector<ComponentOrGroupRef>& members = topology_.groups[ref.index].members;
    for (std::size_t m = 0; m < members.size(); ++m) {
      const std::set<std::size_t> member_points = single_points_of_failure(members[m], visiting);
      if (m == 0) result = member_points;
      std::erase_if(result, [&](std::size_t c) { return !member_points.contains(c); });
    }
    return result;
  }
  /// Returns the single points of failure of every component and member that `alert` watches.
  std::set<std::size_t> hard_dependencies_of_alert_targets(const TopologyAlert& alert) const {
    std::set<std::size_t> result;
    std::set<std::size_t> visited;
    const std::function<void(ComponentOrGroupRef)> add_all = [&](ComponentOrGroupRef ref) {
      if (!ref.is_group) return collect_hard_dependencies(ref.index, {}, result);
      if (!visited.insert(ref.index).second) return;
      for (const ComponentOrGroupRef member : topology_.groups[ref.index].members) add_all(member);
    };
    for (const ComponentOrGroupRef ref : alert.watched_components_and_groups) add_all(ref);
    for (const std::size_t s : alert.watched_services) {
      for (const std::size_t g : topology_.services[s].groups()) add_all({true, g});
    }
    return result;
  }

 private:
  void collect_hard_dependencies(std::size_t c, const std::set<std::size_t>& visiting,
                                 std::set<std::size_t>& result) const {
    if (!result.insert(c).second) return;
    const TopologyComponent& component = topology_.components[c];
    for (const std::size_t domain : component.failure_domains)
      collect_hard_dependencies(domain, visiting, result);
    for (const AnyOfDependency& clause : component.dependencies) {
      if (clause.size() != 1) continue;
      const ComponentOrGroupRef need = clause.front();
      need.is_group ? result.merge(single_points_of_failure(need, visiting))
                    : collect_hard_dependencies(need.index, visiting, result);
    }
    if (component.candidate_hosts.size() == 1)
      collect_hard_dependencies(component.candidate_hosts.front(), visiting, result);
  }

  const Topology& topology_;
};

bool is_repaired_by(const std::string& crew, const TopologyComponent& component) {
  return std::ranges::any_of(component.failure_modes(), [&](const FailureSpec& mode) {
    return repair_crew_name(mode) == crew;
  });
}

bool watches_group_metric(const AlertSpec& alert, const SpecKey& metric) {
  return &metric == &alert.utilisation_above || &metric == &alert.lag_above_s;
}

/// Warns if gaps between scraped samples restart the `for` period, so that the alert never fires.
void warn_about_scrape_gaps(const TopologyAlert& alert, Diagnostics& diagnostics) {
  const AlertSpec& s = alert.spec;
  if (!sample_expires_before_next_scrape(s) || alert_pending_duration_s(s) < *s.lookback_s) return;
  diagnostics.add_warning(s.pending_s.value_span,
                          Message("alert '{}' never fires: each sample goes stale before the "
                                  "next scrape, which resets the 'for' timer",
                                  alert.name),
                          write_hint("scrape: 1min"));
}

/// The components whose failure may contribute to an alert, and those that trigger it alone.
struct AlertWatchedComponents {
  const TopologyAlert* alert = nullptr;
  std::set<std::size_t> watched_components;
  std::set<std::size_t> components_detected_alone;
};

AlertWatchedComponents scope_of(const TopologyAlert& alert, const Topology& topology,
                                const SinglePointOfFailureFinder& dependencies) {
  AlertWatchedComponents scope{&alert, dependencies.hard_dependencies_of_alert_targets(alert), {}};
  for (const ComponentOrGroupRef ref : alert.watched_components_and_groups)
    scope.components_detected_alone.merge(dependencies.single_points_of_failure(ref));
  for (const std::size_t s : alert.watched_services) {
    for (const std::size_t g : topology.services[s].groups())
      scope.components_detected_alone.merge(dependencies.single_points_of_failure({true, g}));
  }
  return scope;
}

/// True if a running member of `group` can be missing acknowledged writes.
bool can_have_replication_lag(const TopologyGroup& group) {
  return (group.policy->uses_replication_streams && group.policy->has_active_standby_roles) ||
         (group.spec.replication && group.spec.replication->catch_up);
}

/// Returns a hint to add a workload to `name`, or to watch a group that has `metric`.
Hint missing_metric_hint(const Topology& topology, const std::string& name, const AlertSpec& alert,
                         const SpecKey& metric) {
  const bool needs_group = watches_group_metric(alert, metric);
  const bool is_lag = &metric == &alert.lag_above_s;
  std::vector<std::string> groups;
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    if (needs_group && !is_lag && topology.groups[g].name == name)
      return hint_to_add_workload_for_group(topology, g);
    if (is_lag ? can_have_replication_lag(topology.groups[g])
               : topology.requests_per_s_through(g) > 0) {
      groups.push_back(topology.groups[g].name);
    }
  }
  for (const TopologyService& service : topology.services) {
    if (!needs_group && service.name == name)
      return hint_to_add_workload(service, "reads", "100/s");
  }
  return needs_group ? suggestion_for(name, groups) : Message();
}

/// Reports a watched component whose failure also takes the alert down, and so goes undetected.
void check_alert_dependencies(const Topology& topology, const TopologyAlert& alert,
                              const std::string& crew, Diagnostics& diagnostics) {
  const SinglePointOfFailureFinder dependencies(topology);
  const std::set<std::size_t> watched = dependencies.hard_dependencies_of_alert_targets(alert);
  for (const ComponentOrGroupRef need : alert.dependencies) {
    for (const std::size_t c : dependencies.single_points_of_failure(need)) {
      const TopologyComponent& component = topology.components[c];
      if (watched.count(c) == 0 || !is_repaired_by(crew, component)) continue;
      const std::string name = component.declared_name();
      diagnostics.add_error(
          alert.spec.depends_on.value_span,
          Message("alert '{}' cannot report a failure of '{}' because that failure also takes "
                  "the alert down, so it would never be noticed",
                  alert.name, name),
          write_hint_in(NameKind::crew, crew, "notices_after: 1d"));
      return;
    }
  }
}

/// Checks that the watched group or service provides `metric`.
void check_alert_metric(const Topology& topology, const TopologyAlert& alert,
                        const LocatedName& name, const SpecKey& metric, Diagnostics& diagnostics) {
  const bool needs_group = watches_group_metric(alert.spec, metric);
  const bool is_lag = &metric == &alert.spec.lag_above_s;
  bool has_metric = false;
  if (needs_group && !alert.watched_components_and_groups.empty() &&
      alert.watched_components_and_groups.back().is_group) {
    const std::size_t g = alert.watched_components_and_groups.back().index;
    const TopologyGroup& group = topology.groups[g];
    has_metric = is_lag ? can_have_replication_lag(group) : topology.requests_per_s_through(g) > 0;
  } else if (!needs_group && !alert.watched_services.empty()) {
    const TopologyService& service = topology.services[alert.watched_services.back()];
    has_metric = service.name == name.name && service.has_workload();
  }
  if (has_metric) return;
  diagnostics.add_error(
      name.span,
      Message({is_lag,
               "'{}' applies only to a group whose members can have replication lag, and '{}' is "
               "not one",
               {needs_group, "'{}' applies only to a group with a workload, and '{}' is not one",
                "'{}' applies only to a service with a workload, and '{}' is not one"}},
              metric.key_name, name.name),
      missing_metric_hint(topology, name.name, alert.spec, metric));
}

void read_alert(Topology& topology, const ResolvedEntry& entry, NameResolver& names,
                Diagnostics& diagnostics) {
  TopologyAlert alert{entry.name.name,
                      read_spec<AlertSpec>(*entry.settings),
                      entry.settings,
                      entry.name.span,
                      {},
                      {},
                      {}};
  const AlertSpec& s = alert.spec;
  if (!s.watches || !s.calls) return;
  const SpecKey* metric = nullptr;
  for (const SpecKey& key :
       SpecKeys{s.latency_above_s, s.failing_above, s.utilisation_above, s.lag_above_s}) {
    if (!key) continue;
    if (metric != nullptr) {
      diagnostics.add_error(key.key_span,
                            Message("alert '{}' has both '{}' and '{}'; expected only one of them",
                                    alert.name, metric->key_name, key.key_name));
    }
    metric = &key;
  }
  const bool needs_service = metric != nullptr && !watches_group_metric(s, *metric);
  for (const LocatedName& name : s.watches) {
    const auto service = std::ranges::find(topology.services, name.name, &TopologyService::name);
    const bool is_component_or_group =
        names.group_by_name.count(name.name) > 0 || names.component_by_name.count(name.name) > 0;
    if (service != topology.services.end() && (needs_service || !is_component_or_group)) {
      alert.watched_services.push_back(
          static_cast<std::size_t>(service - topology.services.begin()));
    } else {
      const std::vector<ComponentOrGroupRef> targets = resolve_selector(topology, name, names);
      if (targets.empty()) continue;
      alert.watched_components_and_groups.insert(alert.watched_components_and_groups.end(),
                                                 targets.begin(), targets.end());
    }
    if (metric != nullptr) check_alert_metric(topology, alert, name, *metric, diagnostics);
  }
  for (const LocatedName& name : s.depends_on) {
    if (const std::optional<ComponentOrGroupRef> ref = names.resolve_dependency(name, true))
      alert.dependencies.push_back(*ref);
  }
  const std::string& crew = s.calls->name;
  const auto paged_crew = std::ranges::find(topology.crews, crew, &TopologyCrew::name);
  if (paged_crew != topology.crews.end() && !paged_crew->spec.notices_after)
    check_alert_dependencies(topology, alert, crew, diagnostics);
  if (s.timeout_s.is_explicit() && *s.timeout_s > *s.scrape_s) {
    diagnostics.add_error(s.timeout_s.value_span, "'timeout' is longer than 'scrape'",
                          write_hint(s.scrape_s.text));
  }
  if (s.false_alarms && !(s.false_alarms->mean() > 0)) {
    diagnostics.add_error(s.false_alarms.value_span, "'false_alarms' is 0; expected more than 0");
  }
  topology.alerts.push_back(std::move(alert));
}

}  // namespace

void read_alerts(Topology& topology, NameResolver& names, Diagnostics& diagnostics) {
  for (const ResolvedEntry& entry : topology.resolved_document->section_entries("alerts")) {
    read_alert(topology, entry, names, diagnostics);
  }
  std::set<std::string> alerted_crews;
  for (const TopologyAlert& alert : topology.alerts) alerted_crews.insert(alert.spec.calls->name);
  std::set<std::string> on_call_crews = alerted_crews;
  for (const LocatedName& crew : crews_named_in_distributions(*topology.resolved_document))
    on_call_crews.insert(crew.name);
  for (TopologyCrew& crew : topology.crews) {
    const CrewSpec& s = crew.spec;
    crew.is_paged_or_has_non_repair_tasks =
        on_call_crews.count(crew.name) > 0 || s.response || s.diagnosis;
    if (alerted_crews.contains(crew.name)) continue;
    diagnostics.add_ineffective_key_error(
        s.notices_after,
        Message("no alert pages crew '{}', so it is assumed to notice every failure immediately",
                crew.name));
  }
}

void warn_about_alerts(const Topology& topology, Diagnostics& diagnostics) {
  const SinglePointOfFailureFinder dependencies(topology);
  std::map<std::string, std::vector<AlertWatchedComponents>> by_crew;
  for (const TopologyAlert& alert : topology.alerts) {
    warn_about_scrape_gaps(alert, diagnostics);
    by_crew[alert.spec.calls->name].push_back(scope_of(alert, topology, dependencies));
  }
  for (const TopologyCrew& crew : topology.crews) {
    const std::vector<AlertWatchedComponents>& alerts = by_crew[crew.name];
    if (alerts.empty() || crew.spec.notices_after) continue;
    for (std::size_t c = 0; c < topology.components.size(); ++c) {
      const auto watches_component = [c](const AlertWatchedComponents& scope) {
        return scope.watched_components.count(c) > 0;
      };
      const auto first = std::ranges::find_if(alerts, watches_component);
      const bool is_detected_alone =
          std::ranges::any_of(alerts, [c](const AlertWatchedComponents& scope) {
            return scope.components_detected_alone.count(c) > 0;
          });
      if (first == alerts.end() || is_detected_alone ||
          !is_repaired_by(crew.name, topology.components[c])) {
        continue;
      }
      const std::string name = topology.components[c].declared_name();
      diagnostics.add_warning(
          first->alert->span,
          Message("a failure of '{}' may go unnoticed: on its own, it may not trigger alert '{}'",
                  name, first->alert->name),
          write_hint_in(NameKind::crew, crew.name, "notices_after: 1d"));
      break;
    }
  }
}

}  // namespace nines
