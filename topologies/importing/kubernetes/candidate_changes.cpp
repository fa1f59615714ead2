#include "topologies/importing/kubernetes/candidate_changes.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "engine/base/lists.hpp"
#include "topologies/importing/kubernetes/manifests/messages.hpp"
#include "topologies/importing/kubernetes/pod_timings.hpp"
#include "topologies/importing/kubernetes/topology_names.hpp"

namespace nines::kubernetes {
namespace {

using manifests::list_names;
using manifests::Names;

constexpr int kShortTolerationS = 30;

Container& editable_main_container(Workload& workload) {
  return workload
      .containers[static_cast<std::size_t>(&main_container(workload) - workload.containers.data())];
}

bool is_tcp_probe(const std::optional<Probe>& probe) { return probe && !detects_hangs(probe); }

void replace_tcp_probes(Cluster& cluster, std::size_t w) {
  Container& container = editable_main_container(cluster.workloads[w]);
  for (std::optional<Probe>* const probe : {&container.liveness, &container.readiness}) {
    if (*probe && is_tcp_probe(*probe)) (*probe)->kind = Probe::Kind::exec;
  }
}

void add_liveness_probe(Cluster& cluster, std::size_t w) {
  editable_main_container(cluster.workloads[w]).liveness = Probe();
}

void add_readiness_probe(Cluster& cluster, std::size_t w) {
  editable_main_container(cluster.workloads[w]).readiness = Probe();
}

void add_missing_budget(Cluster& cluster, std::size_t w) {
  const auto covers = [&](const DisruptionBudget& budget) { return contains(budget.workloads, w); };
  if (std::ranges::any_of(cluster.budgets, covers)) return;
  cluster.budgets.push_back(
      {.name = cluster.workloads[w].name, .workloads = {w}, .max_unavailable = "1"});
}

void add_second_replica(Cluster& cluster, std::size_t w) {
  cluster.workloads[w].replicas = 2;
  add_missing_budget(cluster, w);
}

void add_third_replica(Cluster& cluster, std::size_t w) { cluster.workloads[w].replicas = 3; }

void add_zone_spread(Cluster& cluster, std::size_t w) {
  Workload& workload = cluster.workloads[w];
  PlacementRule rule{.kind = PlacementRule::Kind::spread, .topology_key = kZoneLabel};
  for (const auto& [key, value] : workload.pod_labels)
    rule.pods.requirements.push_back({key, "In", {value}});
  workload.placement_rules.push_back(std::move(rule));
}

void shorten_toleration(Cluster& cluster, std::size_t w) {
  std::vector<Toleration>& tolerations = cluster.workloads[w].tolerations;
  tolerations.insert(tolerations.begin(),
                     {{kUnreachableTaint, "", "NoExecute"}, true, kShortTolerationS});
}

void add_volume(Cluster& cluster, std::size_t w) {
  cluster.workloads[w].has_persistent_volume = true;
}

void make_synchronous(Cluster& cluster, std::size_t w) {
  Workload& workload = cluster.workloads[w];
  workload.store_settings.read(workload.store->synchronous, split_list(workload.store->settings));
}

void risk_deletion(Cluster& cluster, std::size_t w) { cluster.workloads[w].risks_deletion = true; }

void add_backups(Cluster& cluster, std::size_t w) { cluster.workloads[w].has_backups = true; }

Message guess_about_hangs() {
  return Message("a guess: a pod hangs every 90 days, and an operator restarts it after 30 min");
}

Message guess_about_crashes() { return Message("a guess: a pod crashes every 20 days"); }

Message assumption_about_drains() {
  return Message("an assumption: nodes are drained every 4 weeks, without a pause between them");
}

Message cost_of_liveness_probes() {
  return Message("restarts of a pod that is only busy or slow to start");
}

class ClusterEditFinder {
 public:
  ClusterEditFinder(const SystemModel& model, const std::vector<SourceText>& sources)
      : model_(model), sources_(sources), names_(qualified_workload_names(*model.cluster)) {
    for (const PodGroup& group : model.paths.groups) {
      std::set<std::size_t>& kind = model.store_of(group) != nullptr       ? clustered_
                                    : model.pod_count(group.workloads) > 1 ? balanced_
                                                                           : alone_;
      kind.insert(group.workloads.begin(), group.workloads.end());
    }
    for (const DisruptionBudget& budget : model.cluster->budgets)
      with_budget_.insert(budget.workloads.begin(), budget.workloads.end());
  }

  std::vector<ClusterEdit> find(bool has_backup_jobs) && {
    find_tcp_probes();
    find_missing_liveness_probes();
    find_missing_readiness_probes();
    const WorkloadSet single_pods = find_single_pods();
    find_missing_budgets();
    find_missing_zone_spread();
    find_third_replicas(single_pods);
    find_long_tolerations();
    find_missing_volumes();
    find_asynchronous_stores();
    if (!has_backup_jobs) find_missing_backups();
    return std::move(edits_);
  }

 private:
  template <class Predicate>
  WorkloadSet select(Predicate is_selected) const {
    WorkloadSet selected = model_.paths.workloads;
    std::erase_if(selected, [&](std::size_t w) {
      return model_.workload(w).containers.empty() || !is_selected(w, model_.workload(w));
    });
    return selected;
  }

  ConfigLocation locate(std::size_t w, const Origin& origin) const {
    const SourceText& source = sources_[origin.file];
    return {names_[w], source.path(), source.position(origin.span.begin).line};
  }

  /// Adds nothing if there are no workloads. Locates the workloads unless `change` has locations.
  void add(const WorkloadSet& workloads, void (*edit_workload)(Cluster&, std::size_t),
           CandidateChange change) {
    if (workloads.empty()) return;
    for (std::size_t i = change.locations.size(); i < workloads.size(); ++i)
      change.locations.push_back(locate(workloads[i], model_.workload(workloads[i]).origin));
    edits_.push_back({std::move(change), workloads, edit_workload});
  }

  /// Returns "web has …" or "3 Deployments have …", with `what` in place of the dots.
  Message finding(const WorkloadSet& workloads, const Message& what) const {
    if (workloads.size() == 1) return Message("{} has {}", names_[workloads[0]], what);
    std::set<std::string> kinds;
    for (const std::size_t w : workloads) kinds.insert(model_.workload(w).kind);
    const Message kind = kinds.size() == 1 ? Message("{}", *kinds.begin()) : Message("workload");
    return Message("{0} {1}s have {2}", workloads.size(), kind, what);
  }

  /// Returns the handler of a probe for each workload, and the container if there are several.
  Message probe_handlers(const WorkloadSet& workloads) const {
    std::map<std::string, Names> names_by_command;
    bool has_sidecars = false;
    for (const std::size_t w : workloads) {
      const Container& main = main_container(model_.workload(w));
      const bool is_one_of_several = model_.workload(w).containers.size() > 1;
      has_sidecars = has_sidecars || is_one_of_several;
      names_by_command[probe_command_for(main)].insert(
          is_one_of_several ? fmt::format("{}/{}", names_[w], main.name) : names_[w]);
    }
    Message text;
    for (const auto& [command, names] : names_by_command) {
      Message handler =
          command.empty()
              ? Message("`httpGet`, `grpc` or `exec` that needs an answer from the process")
              : Message("`exec: {{command: {}}}`", command);
      if (names_by_command.size() > 1 || has_sidecars)
        handler = Message("{} ({})", handler, list_names(names));
      text = text.empty() ? handler : Message("{}; {}", text, handler);
    }
    return text;
  }

  void find_tcp_probes() {
    const WorkloadSet workloads = select([&](std::size_t w, const Workload& workload) {
      const Container& main = main_container(workload);
      return is_tcp_probe(main.liveness) || (is_tcp_probe(main.readiness) && balanced_.contains(w));
    });
    std::vector<ConfigLocation> locations;
    for (const std::size_t w : workloads) {
      const Container& main = main_container(model_.workload(w));
      const std::optional<Probe>& probe =
          is_tcp_probe(main.liveness) ? main.liveness : main.readiness;
      if (probe) locations.push_back(locate(w, probe->origin));
    }
    add(workloads, replace_tcp_probes,
        {.id = "tcp-probes",
         .locations = std::move(locations),
         .title = Message("probes that need an answer"),
         .finding = finding(workloads, Message("probes that only connect, so they miss a hang")),
         .edit = Message("{} in the liveness and readiness probes that only connect",
                         probe_handlers(workloads)),
         .rests_on = guess_about_hangs(),
         .not_counted = cost_of_liveness_probes()});
  }

  void find_missing_liveness_probes() {
    const WorkloadSet workloads = select(
        [](std::size_t, const Workload& workload) { return !main_container(workload).liveness; });
    add(workloads, add_liveness_probe,
        {.id = "liveness-probe",
         .title = Message("a livenessProbe"),
         .finding = finding(workloads, Message("no livenessProbe, so nothing ends a hang")),
         .edit = Message("a `livenessProbe` with {}", probe_handlers(workloads)),
         .rests_on = guess_about_hangs(),
         .not_counted = cost_of_liveness_probes()});
  }

  void find_missing_readiness_probes() {
    const WorkloadSet workloads = select([&](std::size_t w, const Workload& workload) {
      return balanced_.contains(w) && !main_container(workload).readiness;
    });
    add(workloads, add_readiness_probe,
        {.id = "readiness-probe",
         .title = Message("a readinessProbe"),
         .finding =
             finding(workloads, Message("no readinessProbe, so a hung pod keeps getting requests")),
         .edit = Message("a `readinessProbe` with {}", probe_handlers(workloads)),
         .rests_on = guess_about_hangs()});
  }

  static bool can_scale(const Workload& workload) {
    return workload.kind != "DaemonSet" && workload.kind != "Pod" && !holds_data(workload) &&
           !workload.may_run_once;
  }

  /// Returns "`replicas: 2`", or the autoscaler's field for the workloads that have one.
  Message replicas_edit(const WorkloadSet& workloads, int count) const {
    Names autoscaled;
    for (const std::size_t w : workloads) {
      if (model_.workload(w).autoscaler) autoscaled.insert(names_[w]);
    }
    if (autoscaled.empty()) return Message("`replicas: {}`", count);
    // The API server rejects a minimum above the maximum.
    const bool raises_maximum = std::ranges::any_of(workloads, [&](std::size_t w) {
      return model_.workload(w).max_replicas.value_or(count) < count;
    });
    const Message keys = raises_maximum
                             ? Message("`minReplicas: {}` and no lower `maxReplicas`", count)
                             : Message("`minReplicas: {}`", count);
    if (autoscaled.size() == workloads.size()) return Message("{} in the autoscaler", keys);
    return Message("`replicas: {0}` ({2} in the autoscaler of {1})", count, list_names(autoscaled),
                   keys);
  }

  std::vector<ConfigLocation> locate_replicas(const WorkloadSet& workloads) const {
    std::vector<ConfigLocation> locations;
    for (const std::size_t w : workloads) {
      locations.push_back(
          locate(w, model_.workload(w).autoscaler.value_or(model_.workload(w).origin)));
    }
    return locations;
  }

  WorkloadSet find_single_pods() {
    WorkloadSet workloads = select([&](std::size_t w, const Workload& workload) {
      return alone_.contains(w) && workload.replicas == 1 && can_scale(workload);
    });
    const auto with_budget = static_cast<std::size_t>(
        std::ranges::count_if(workloads, [&](std::size_t w) { return with_budget_.contains(w); }));
    Message edit = replicas_edit(workloads, 2);
    if (with_budget < workloads.size()) {
      edit = Message("{} and a PodDisruptionBudget with `maxUnavailable: 1`{}", edit,
                     with_budget > 0 ? Message(" where there is none") : Message{});
    }
    add(workloads, add_second_replica,
        {.id = "second-replica",
         .locations = locate_replicas(workloads),
         .title = Message("a second replica"),
         .finding = finding(workloads, Message("one pod")),
         .edit = std::move(edit),
         .rests_on = guess_about_crashes(),
         .not_counted = Message("the cost of the pods, and state that a pod keeps for itself")});
    return workloads;
  }

  void find_missing_budgets() {
    const auto lack_budget = [&](bool is_clustered) {
      return select([&](std::size_t w, const Workload& workload) {
        return clustered_.contains(w) == is_clustered && workload.kind != "DaemonSet" &&
               model_.pod_count({w}) > 1 && !with_budget_.contains(w);
      });
    };
    const Message edit = Message("a PodDisruptionBudget with `maxUnavailable: 1`");
    const WorkloadSet clusters = lack_budget(true);
    add(clusters, add_missing_budget,
        {.id = "cluster-budget",
         .title = Message("a PodDisruptionBudget for the cluster"),
         .finding = finding(clusters, Message("no PodDisruptionBudget, so a node upgrade stops "
                                              "the next member before the last one is back")),
         .edit = edit,
         .rests_on = assumption_about_drains()});
    const WorkloadSet others = lack_budget(false);
    add(others, add_missing_budget,
        {.id = "disruption-budget",
         .title = Message("a PodDisruptionBudget"),
         .finding = finding(
             others,
             Message("no PodDisruptionBudget, so a node upgrade can stop all pods at once")),
         .edit = edit,
         .rests_on = assumption_about_drains()});
  }

  /// Constraints by node alone turn off the default spreading over zones.
  void find_missing_zone_spread() {
    const WorkloadSet workloads = select([&](std::size_t w, const Workload& workload) {
      const ScheduledWorkload& scheduled = model_.schedule.at(w);
      std::set<std::size_t> zones;
      for (const std::size_t n : scheduled.eligible_nodes) zones.insert(model_.pool.nodes[n].zone);
      return zones.size() > 1 && zones.size() < scheduled.eligible_nodes.size() &&
             scheduled.pod_nodes.size() > 1 && model_.can_move(w) &&
             !workload.has_persistent_volume && !workload.pod_labels.empty() &&
             std::ranges::none_of(scheduled.rules, &PodRule::is_across_zones);
    });
    add(workloads, add_zone_spread,
        {.id = "zone-spread",
         .title = Message("spreading over zones"),
         .finding = finding(workloads, Message("no rule that spreads the pods over zones")),
         .edit = Message(
             "an entry in `topologySpreadConstraints` with `topologyKey: {}`, `maxSkew: 1`, "
             "`whenUnsatisfiable: ScheduleAnyway` and the pods' labels as `labelSelector`",
             kZoneLabel),
         .rests_on = Message("a guess: a zone is down for 3 h every 4 years")});
  }

  void find_third_replicas(const WorkloadSet& single_pods) {
    const WorkloadSet workloads = select([&](std::size_t w, const Workload& workload) {
      return can_scale(workload) &&
             (workload.replicas == 2 || std::ranges::binary_search(single_pods, w));
    });
    add(workloads, add_third_replica,
        {.id = "third-replica",
         .locations = locate_replicas(workloads),
         .title = Message("a third replica"),
         .finding = finding(workloads, Message("fewer than three pods")),
         .edit = replicas_edit(workloads, 3),
         .rests_on = guess_about_crashes(),
         .not_counted = Message("the cost of the pods"),
         .follows = single_pods.empty() ? "" : "second-replica"});
  }

  void find_long_tolerations() {
    const WorkloadSet workloads = select([&](std::size_t w, const Workload& workload) {
      return workload.kind != "StatefulSet" && model_.can_move(w) &&
             pod_timings(workload).toleration_s.value_or(kDefaultTolerationS) > kShortTolerationS;
    });
    add(workloads, shorten_toleration,
        {.id = "toleration-seconds",
         .title = Message("tolerationSeconds {}", kShortTolerationS),
         .finding = finding(workloads, Message("pods that stay on a lost node for minutes")),
         .edit = Message("`{{key: {}, operator: Exists, effect: NoExecute, tolerationSeconds: "
                         "{}}}` first in `tolerations`",
                         kUnreachableTaint, kShortTolerationS),
         .rests_on = Message("a guess: a node fails every 6 years, and a zone every 4"),
         .not_counted = Message("evictions during a short network outage")});
  }

  void find_missing_volumes() {
    const WorkloadSet workloads = select([&](std::size_t w, const Workload& workload) {
      return model_.data_losses.contains(w) && !workload.has_persistent_volume;
    });
    add(workloads, add_volume,
        {.id = "persistent-volume",
         .title = Message("a persistent volume"),
         .finding = finding(workloads, Message("no persistent volume, so a move erases the data")),
         .edit = Message("a volume claim for the data, as in `volumeClaimTemplates`"),
         .rests_on = assumption_about_drains(),
         .protects_data = true});
  }

  void find_asynchronous_stores() {
    for (const PodGroup& group : model_.paths.groups) {
      const DataStore* const store = model_.store_of(group);
      if (store == nullptr) continue;
      StoreInstallation installation = model_.installation_of(group);
      const GroupSettings now = group_of_store(store, installation);
      installation.settings.read(store->synchronous, split_list(store->settings));
      const bool has_one_copy_on_ack = !now.value("replication.lag").empty() ||
                                       installation.settings.is_on("min_insync_replicas");
      if (!has_one_copy_on_ack || !now.value("replication.min_replicas").empty() ||
          group_of_store(store, installation).nested() == now.nested())
        continue;
      const WorkloadSet main{group.workloads.front()};
      add(group.workloads, make_synchronous,
          {.id = "synchronous-replication:" + names_[main.front()],
           .title = Message("synchronous replication"),
           .finding =
               finding(main, Message("writes that are acknowledged before a replica has them")),
           .edit = *store->synchronous_feature != '\0' ? Message(store->synchronous_feature)
                                                       : Message("`{}`", store->synchronous),
           .rests_on = guess_about_crashes(),
           .not_counted = Message("the time that each write waits for a replica"),
           .protects_data = true});
    }
  }

  void find_missing_backups() {
    const WorkloadSet workloads = select([&](std::size_t, const Workload& workload) {
      return (workload.has_persistent_volume || !workload.volumes.empty()) &&
             !workload.has_backups && !is_cache(workload) && !runs_queue(workload) &&
             !workload.only_routes && workload.store_role != StoreRole::arbiter;
    });
    add(workloads, risk_deletion, {.id = kDeletionScenario});
    add(workloads, add_backups,
        {.id = "backup",
         .title = Message("a daily backup"),
         .finding = finding(workloads, Message("no backup in these files")),
         .edit = Message("a daily backup to storage outside the cluster"),
         .rests_on = guess_about_deletions(),
         .follows = kDeletionScenario,
         .protects_data = true,
         .effect = Message("a deletion loses a day of writes, not all of them")});
  }

  const SystemModel& model_;
  const std::vector<SourceText>& sources_;
  std::vector<std::string> names_;
  // Workloads, by the groups that they are in:
  std::set<std::size_t> alone_;      ///< the only pod of a group
  std::set<std::size_t> balanced_;   ///< among pods that share the requests
  std::set<std::size_t> clustered_;  ///< among the members of a known cluster
  std::set<std::size_t> with_budget_;
  std::vector<ClusterEdit> edits_;
};

}  // namespace

std::vector<ClusterEdit> find_cluster_edits(const SystemModel& model, const ImportResult& result) {
  return ClusterEditFinder(model, result.sources).find(!result.backup_jobs.empty());
}

}  // namespace nines::kubernetes
