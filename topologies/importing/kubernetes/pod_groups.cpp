#include "topologies/importing/kubernetes/pod_groups.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>

#include <tuple>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/kubernetes/manifests/known_images.hpp"
#include "topologies/importing/kubernetes/pod_timings.hpp"

namespace nines::kubernetes {
namespace {

/// The largest `fall` and `rise` that the file format accepts.
constexpr int kMaxProbeThreshold = 1'000;

/// Returns the readinessProbe that is slowest to remove a hung pod; a group has only one check.
std::optional<Probe> slowest_readiness_probe(const SystemModel& model, const PodGroup& group) {
  const auto probe_of = [&](std::size_t w) { return main_container(model.workload(w)).readiness; };
  return probe_of(std::ranges::max(group.workloads, {}, [&](std::size_t w) {
    const std::optional<Probe> probe = probe_of(w);
    return std::tuple(
        !detects_hangs(probe),
        probe ? std::int64_t{failing_period_s(*probe)} * probe->failure_threshold : 0);
  }));
}

/// Without a readinessProbe, a pod is ready as soon as its containers run. The kubelet reports an
/// exited container within about a second, the node controller checks nodes every 5 s
/// (`--node-monitor-period`), and kube-proxy does not retry on another pod.
DraftSettings readiness_check_settings(const std::optional<Probe>& readiness, int grace_period_s) {
  const Probe probe = readiness.value_or(Probe{.kind = Probe::Kind::tcp, .period_s = 1});
  return {{"interval", fmt::format("{}s", failing_period_s(probe))},
          {"timeout", fmt::format("{}s", probe.timeout_s)},
          {"fall", std::to_string(std::min(probe.failure_threshold, kMaxProbeThreshold))},
          {"rise", std::to_string(std::min(probe.success_threshold, kMaxProbeThreshold))},
          {"layer", detects_hangs(probe) ? "7" : "4"},
          {"paced", "start"},
          {"process_ends", "uniform(0s 2s)"},
          {"host_is_lost", fmt::format("uniform({}s {}s)", grace_period_s, grace_period_s + 5)},
          {"source", "the manifests and the defaults of Kubernetes"}};
}

class PodGroupWriter {
 public:
  PodGroupWriter(const SystemModel& model, const TopologyNames& names)
      : model_(model), names_(names) {
    for (const PodBudget& budget : model.budgets) budgets_[budget.workloads] = budget.yaml;
    for (const Dependency& dependency : model.cluster->dependencies) {
      for (const std::size_t w : model.cluster->services[dependency.service].workloads)
        first_callers_.try_emplace(w, &dependency);
      services_by_caller_.emplace(dependency.workload, dependency.service);
    }
    for (const PodGroup& group : model.paths.groups) {
      for (const std::size_t w : group.workloads) group_by_workload_.try_emplace(w, &group);
    }
  }

  std::vector<std::string> write(TopologyDraft& draft) {
    std::vector<std::string> budget_groups;
    for (const PodGroup& group : model_.paths.groups) {
      DraftEntry entry =
          model_.stores_writes(group) ? make_store_entry(group) : make_entry(group.workloads);
      if (const std::size_t pods = model_.pod_count(group.workloads);
          group.store == nullptr && pods > 1 &&
          std::ranges::any_of(group.workloads,
                              [&](std::size_t w) { return may_be_cluster(model_.workload(w)); }))
        entry.settings.emplace_back("min_healthy", std::to_string(pods / 2 + 1));
      if (!model_.stores_writes(group)) {
        entry.settings.emplace_back(
            "detection", format_flow_map({{"health_check", format_health_check(group)}}));
      }
      if (const std::vector<std::string> called = called_by(group); !called.empty())
        entry.settings.emplace_back("calls", "[" + join(called, ", ") + "]");
      entry.comment = describe(group);
      draft.custom_groups.push_back(std::move(entry));
    }
    while (!budgets_.empty()) {
      const WorkloadSet workloads = budgets_.begin()->first;
      budget_groups.push_back(names_.budget_group(workloads));
      draft.custom_groups.push_back(make_entry(workloads));
      draft.custom_groups.back().name = budget_groups.back();
      draft.custom_groups.back().comment = "the pods of one PodDisruptionBudget";
    }
    return budget_groups;
  }

 private:
  /// Takes the budget of these workloads out of `budgets_`.
  DraftEntry make_entry(const WorkloadSet& workloads) {
    DraftEntry entry{names_.group(workloads),
                     {{"policy", "active_active"},
                      {"members", names_.format_components(names_.pods(workloads))}}};
    if (const auto budget = budgets_.extract(workloads))
      entry.settings.emplace_back("budget", budget.mapped());
    return entry;
  }

  DraftEntry make_store_entry(const PodGroup& group) {
    const StoreInstallation installation = model_.installation_of(group);
    GroupSettings settings = group_of_store(group.store, installation);
    WorkloadSet members = group.workloads;
    const auto role_of = [&](std::size_t w) { return model_.workload(w).store_role; };
    std::ranges::stable_sort(members, {}, role_of);
    if (installation.has_arbiter) {
      settings.set("witness", names_.pods(members.back()).front());
      members.pop_back();
    }
    if (std::vector<std::string> pods = names_.pods(members);
        pods.size() > 1 && group.store->has_fixed_primary) {
      pods.erase(pods.begin());
      settings.set("failover_to.never", names_.format_components(pods));
    }
    if (installation.can_lose_data && model_.workload(members.front()).has_backups)
      settings.set("backup", "{every: 1d, restore: 1h}");
    DraftEntry entry{names_.group(group.workloads),
                     {{"policy", settings.value("policy")},
                      {"members", names_.format_components(names_.pods(members))}}};
    // Each shard would have a budget of its own.
    if (const auto budget = budgets_.find(members);
        budget != budgets_.end() && settings.value("shards").empty()) {
      settings.set("budget", budget->second);
      budgets_.erase(budget);
    }
    append(entry.settings, settings.erase("policy").nested());
    return entry;
  }

  /// Writes the first check in full, and the others as their differences from it.
  std::string format_health_check(const PodGroup& group) {
    const DraftSettings check = readiness_check_settings(slowest_readiness_probe(model_, group),
                                                         model_.pool.grace_period_s);
    if (first_check_.empty()) {
      first_check_ = check;
      return "&probe " + format_flow_map(check);
    }
    DraftSettings differences{{"<<", "*probe"}};
    for (const auto& setting : check) {
      if (!contains(first_check_, setting)) differences.push_back(setting);
    }
    return differences.size() == 1 ? "*probe" : format_flow_map(differences);
  }

  std::vector<std::string> called_by(const PodGroup& caller) const {
    std::vector<std::string> called;
    for (const std::size_t w : caller.workloads) {
      for (auto [call, end] = services_by_caller_.equal_range(w); call != end; ++call) {
        for (const std::size_t target : model_.cluster->services[call->second].workloads) {
          const auto group = group_by_workload_.find(target);
          if (group != group_by_workload_.end() && group->second != &caller)
            add_unique(called, names_.group(group->second->workloads));
        }
      }
    }
    return called;
  }

  std::string describe(const PodGroup& group) const {
    std::vector<std::string> notes;
    if (const auto caller = first_callers_.find(group.workloads.front());
        caller != first_callers_.end()) {
      const Dependency& call = *caller->second;
      notes.push_back(fmt::format("{} by {} ({})", call.is_certain ? "called" : "probably called",
                                  names_.workload(call.workload), call.evidence));
    }
    if (const DataStore* const store = model_.store_of(group)) {
      notes.push_back(fmt::format("{}: {}", store->name, store->source));
    } else if (model_.can_lose_data(group)) {
      notes.emplace_back("no persistent volume");
    } else if (!slowest_readiness_probe(model_, group)) {
      notes.emplace_back("no readinessProbe");
    }
    return join(notes, "; ");
  }

  const SystemModel& model_;
  const TopologyNames& names_;
  std::multimap<std::size_t, std::size_t> services_by_caller_;
  std::map<std::size_t, const PodGroup*> group_by_workload_;
  std::map<WorkloadSet, std::string> budgets_;              ///< those not yet written
  std::map<std::size_t, const Dependency*> first_callers_;  ///< by the workload that is called

  DraftSettings first_check_;
};

}  // namespace

std::vector<std::string> add_pod_groups(const SystemModel& model, const TopologyNames& names,
                                        TopologyDraft& draft) {
  return PodGroupWriter(model, names).write(draft);
}

}  // namespace nines::kubernetes
