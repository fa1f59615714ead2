#include "topologies/importing/kubernetes/config_settings.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/kubernetes/pod_timings.hpp"
#include "topologies/importing/kubernetes/topology_names.hpp"

namespace nines::kubernetes {
namespace {

template <class List>
std::string list_or_none(const List& items) {
  return items.empty() ? "none" : join(items, ", ");
}

/// Returns the kind of a probe, and those of its timings that are not the default.
std::string describe_probe(const std::optional<Probe>& probe) {
  if (!probe) return "none";
  constexpr std::array kKinds{"httpGet", "grpc", "exec", "tcpSocket"};
  constexpr std::array kFields{std::pair("initialDelaySeconds", &Probe::initial_delay_s),
                               std::pair("periodSeconds", &Probe::period_s),
                               std::pair("timeoutSeconds", &Probe::timeout_s),
                               std::pair("failureThreshold", &Probe::failure_threshold),
                               std::pair("successThreshold", &Probe::success_threshold)};
  std::string text = kKinds[static_cast<std::size_t>(probe->kind)];
  for (const auto& [key, field] : kFields) {
    if ((*probe).*field != Probe().*field) text += fmt::format(", {} {}", key, (*probe).*field);
  }
  return text;
}

class ConfigSettingLister {
 public:
  explicit ConfigSettingLister(const SystemModel& model)
      : model_(model), cluster_(*model.cluster), names_(qualified_workload_names(cluster_)) {
    for (const Dependency& call : cluster_.dependencies)
      calls_[call.workload].insert(cluster_.services[call.service].name);
    for (const DisruptionBudget& budget : cluster_.budgets) {
      for (const std::size_t w : budget.workloads)
        budgets_[w].push_back(describe_budget(budget, w));
    }
    for (const Service& service : cluster_.services) {
      for (const std::size_t w : service.workloads) services_[w].insert(service.name);
    }
  }

  std::vector<ConfigSetting> list() && {
    for (std::size_t w = 0; w < cluster_.workloads.size(); ++w) add_workload(w);
    for (const EntryPath& entry : model_.paths.entries) {
      std::set<std::string> targets;
      for (const std::size_t g : entry.steps.front()) {
        for (const std::size_t w : model_.paths.groups[g].workloads) targets.insert(names_[w]);
      }
      settings_.push_back(
          {fmt::format("entry `{}`", entry.name), "targets", list_or_none(targets)});
    }
    add_nodes();
    return std::move(settings_);
  }

 private:
  std::string list_workloads(const WorkloadSet& workloads) const {
    return join(workloads, " and ", [&](std::size_t w) { return names_[w]; });
  }
  std::string list_nodes(const std::vector<std::size_t>& nodes) const {
    return join(nodes, ", ", [&](std::size_t n) { return model_.pool.nodes[n].name; });
  }

  std::string describe_budget(const DisruptionBudget& budget, std::size_t w) const {
    const std::string limit =
        !budget.max_unavailable.empty() ? "maxUnavailable " + budget.max_unavailable
        : !budget.min_available.empty() ? "minAvailable " + budget.min_available
                                        : "no limit set";
    return budget.workloads == WorkloadSet{w}
               ? limit
               : fmt::format("{} of {} workloads", limit, budget.workloads.size());
  }

  /// With one node in each zone, a rule by zone is read as a rule by node.
  const char* smallest_domain() const {
    return model_.pool.zones.size() < model_.pool.nodes.size() ? "node" : "node or zone";
  }

  std::string describe_rule(std::size_t w, const PodRule& rule) const {
    constexpr std::array kKinds{"affinity", "anti-affinity", "spread"};
    std::string text = fmt::format("{} {} by {}", rule.is_required ? "required" : "preferred",
                                   kKinds[static_cast<std::size_t>(rule.kind)],
                                   rule.is_across_zones ? "zone" : smallest_domain());
    if (!rule.counts_only(w)) text += fmt::format(" with {}", list_workloads(rule.peers));
    if (rule.max_skew > 1) text += fmt::format(" (maxSkew {})", rule.max_skew);
    if (!rule.counts_down_hosts) text += " (nodeTaintsPolicy Honor)";
    return text;
  }

  /// Lists the rules as written, which unlike those in effect do not change with `replicas`.
  std::string describe_placement(std::size_t w) {
    std::set<std::string> rules;
    for (const PodRule& rule :
         written_pod_rules(cluster_, w, model_.paths.workloads, model_.pool, ignored_))
      rules.insert(describe_rule(w, rule));
    return rules.empty() ? "default" : join(rules, ", ");
  }

  void add_workload(std::size_t w) {
    const Workload& workload = cluster_.workloads[w];
    const std::string object = fmt::format("{} `{}`", workload.kind, names_[w]);
    const bool is_simulated = model_.schedule.contains(w);
    const auto add = [&](const char* key, std::string value) {
      settings_.push_back({object, key, std::move(value), is_simulated});
    };
    const Container& main = main_container(workload);
    const PodTimings timings = pod_timings(workload);
    if (workload.kind != "DaemonSet") add("replicas", std::to_string(workload.replicas));
    add("readinessProbe", describe_probe(main.readiness));
    add("livenessProbe", describe_probe(main.liveness));
    add("startupProbe", describe_probe(main.startup));
    add("probe delay of other containers",
        fmt::format("{} s", timings.start_s - kPodStartS - (timings.crash_s - kProcessStartS)));
    add("tolerationSeconds",
        timings.toleration_s ? std::to_string(*timings.toleration_s) : "unlimited");
    add("PodDisruptionBudget", list_or_none(budgets_[w]));
    add("persistent volume", workload.has_persistent_volume ? "yes" : "no");
    add(kServicesKey, list_or_none(services_[w]));
    add("dependencies", list_or_none(calls_[w]));
    add("placement", describe_placement(w));
    add("cluster", workload.store == nullptr ? "none" : workload.store->name);
    for (const auto& [name, value] : workload.store_settings.all())
      settings_.push_back({object, name, value, model_.simulates_setting(w, name)});
    for (const auto& [name, value] : workload.release_settings)
      settings_.push_back({object, name, value, false});
    if (workload.has_backups) settings_.push_back({object, "backups", "yes", false});
    const std::vector<std::size_t> nodes = eligible_nodes(model_.pool, workload, ignored_);
    add("allowed nodes", nodes.size() == model_.pool.nodes.size() ? "all" : list_nodes(nodes));
    add("nodes of its Pods", list_or_none(workload.pod_node_names));
  }

  void add_nodes() {
    const NodePool& pool = model_.pool;
    const auto add = [&](const char* key, std::string value) {
      settings_.push_back({"The cluster", key, std::move(value)});
    };
    add("nodes", std::to_string(pool.nodes.size()));
    add("zones", std::to_string(pool.zones.size()));
    add("node-monitor-grace-period", fmt::format("{} s", pool.grace_period_s));
    if (pool.is_assumed) return;
    for (const PoolNode& node : pool.nodes) {
      const std::string object = fmt::format("Node `{}`", node.name);
      settings_.push_back({object, "zone", pool.zones[node.zone]});
      settings_.push_back({object, "role", node.is_control_plane ? "control plane" : "worker"});
      settings_.push_back({object, "capacity type", node.is_spot ? "spot" : "on-demand"});
    }
  }

  const SystemModel& model_;
  const Cluster& cluster_;
  std::vector<std::string> names_;
  ImportResult unused_;
  Messages ignored_{unused_};  ///< the model has already given these warnings
  // By workload:
  std::map<std::size_t, std::set<std::string>> calls_;
  std::map<std::size_t, std::set<std::string>> services_;
  std::map<std::size_t, std::vector<std::string>> budgets_;
  std::vector<ConfigSetting> settings_;
};

}  // namespace

std::vector<ConfigSetting> list_config_settings(const SystemModel& model) {
  return ConfigSettingLister(model).list();
}

}  // namespace nines::kubernetes
