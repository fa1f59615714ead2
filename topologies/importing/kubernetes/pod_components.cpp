#include "topologies/importing/kubernetes/pod_components.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/kubernetes/pod_timings.hpp"

namespace nines::kubernetes {
namespace {

/// The attach-detach controller forces a volume off a lost node after 6 min ("Node Shutdowns").
constexpr int kForcedDetachS = 360;
/// Our guess for a move of a volume between two running nodes.
constexpr const char* kReattachTime = "15s";
/// Our guess. A StatefulSet replaces a pod only once the pod or its lost node has been deleted
/// ("Force Delete StatefulSet Pods").
constexpr const char* kForcedDeletionTime = "lognormal(median=20min p95=2h)";

std::string format_pod_seconds(int seconds) {
  return seconds >= 600 && seconds % 60 == 0 ? fmt::format("{}min", seconds / 60)
                                             : fmt::format("{}s", seconds);
}

class PodComponentWriter {
 public:
  PodComponentWriter(const SystemModel& model, const TopologyNames& names,
                     const PodComponentOptions& options, TopologyDraft& draft)
      : model_(model), names_(names), options_(options), draft_(draft) {
    std::map<std::vector<std::size_t>, int> uses;
    for (const auto& [w, scheduled] : model.schedule)
      ++uses[model.pool.with_spares(scheduled.eligible_nodes)];
    usual_hosts_ = names.format_nodes(
        std::ranges::max_element(uses, {}, [](const auto& use) { return use.second; })->first);
    find_usual_rules();
  }

  void write() {
    for (const std::size_t w : model_.paths.workloads) add_workload(w);
    add_types();
  }

 private:
  /// Finds the rules that most workloads share, if at least two do.
  void find_usual_rules() {
    std::map<DraftSettings, int> uses;
    int most_uses = 1;
    for (const auto& [w, scheduled] : model_.schedule) {
      const std::vector<std::size_t> hosts = model_.nodes_of_pod(w, 0);
      const DraftSettings rules = rules_with_an_effect(w, hosts);
      if (hosts.size() == 1 || rules.empty() || ++uses[rules] <= most_uses) continue;
      most_uses = uses[rules];
      usual_rules_ = rules;
    }
  }

  /// The timings of a pod with a default livenessProbe, from which the others state differences.
  static PodTimings usual_timings() {
    const Probe probe;
    return {.hang_s = probe.period_s * probe.failure_threshold + kProcessStartS};
  }
  std::string usual_eviction() const {
    return format_pod_seconds(model_.pool.grace_period_s + kDefaultTolerationS);
  }

  void add_types() {
    DraftSettings runs_on{{"hosts", usual_hosts_},
                          {"evicted_after", usual_eviction()},
                          {"start", format_pod_seconds(kPodStartS)}};
    if (options_.has_control_plane) runs_on.emplace_back("scheduler", kControlPlaneGroupName);
    const std::string failures = fmt::format(
        "\n      crash: {{mttf: 20d (5d..90d), mttr: {}s, counts_as: crashes of pods}}"
        "\n      hang:  {{effect: hang, mttf: 90d (20d..1y), mttr: {}s, counts_as: hangs of pods}}",
        usual_timings().crash_s, usual_timings().hang_s);
    draft_.custom_types.push_back(
        {"pod",
         {{"failures", failures}, {"runs_on", format_flow_map(runs_on)}},
         fmt::format("The failure rates are our guesses, as are {} s to restart a process and {} s "
                     "to start a pod.\nInitial probe delays add to both. A hang also lasts until "
                     "the livenessProbe has failed.\nevicted_after: {} s until a node counts as "
                     "lost, plus tolerationSeconds.",
                     kProcessStartS, kPodStartS, model_.pool.grace_period_s)});
    if (!usual_rules_.empty()) {
      draft_.custom_types.push_back({"replica",
                                     {{"like", "pod"}, {"runs_on", format_flow_map(usual_rules_)}},
                                     "A pod with the placement rules that most workloads have."});
    }
    if (!has_pinned_pods_) return;
    DraftSettings pinned{{"moves", "false"}, {"evicted_after", "none"}};
    if (options_.has_control_plane) pinned.emplace_back("scheduler", "none");
    draft_.custom_types.push_back({"pinned-pod",
                                   {{"like", "pod"}, {"runs_on", format_flow_map(pinned)}},
                                   "A pod that can run on only one node waits for that node."});
  }

  std::string format_eviction(const Workload& workload, const PodTimings& timings) const {
    const int detach_s = workload.has_persistent_volume ? kForcedDetachS : 0;
    if (workload.kind == "StatefulSet") {
      return detach_s > 0 ? fmt::format("shifted({}s {})", detach_s, kForcedDeletionTime)
                          : kForcedDeletionTime;
    }
    if (!timings.toleration_s) return "never";
    return format_pod_seconds(model_.pool.grace_period_s + *timings.toleration_s + detach_s);
  }

  std::pair<std::string, std::string> format_rule(std::size_t w, const PodRule& rule) const {
    DraftSettings details;
    if (!rule.counts_only(w)) {
      std::vector<std::string> peers;
      for (const std::size_t peer : rule.peers) {
        const std::string group = names_.group({peer});
        append(peers, group.empty() ? names_.pods(peer) : std::vector{group});
      }
      details.emplace_back("peers", fmt::format("[{}]", join(peers, ", ")));
    }
    if (rule.is_across_zones) details.emplace_back("across", options_.zones_yaml);
    if (rule.max_skew > 1) details.emplace_back("max_skew", std::to_string(rule.max_skew));
    if (!rule.counts_down_hosts) details.emplace_back("counts_down_hosts", "false");
    const std::string strength = rule.is_required ? "required" : "preferred";
    return {rule.kind == PodRule::Kind::spread     ? "spread"
            : rule.kind == PodRule::Kind::affinity ? "affinity"
                                                   : "anti_affinity",
            details.empty() ? strength : format_flow_map({{strength, format_flow_map(details)}})};
  }

  /// A rule among replicas matters only if the pod can move to the nodes of another replica.
  DraftSettings rules_with_an_effect(std::size_t w, const std::vector<std::size_t>& hosts) const {
    const ScheduledWorkload& scheduled = model_.schedule.at(w);
    const bool is_zonal = model_.workload(w).has_persistent_volume;
    const auto is_host = [&](std::size_t n) { return std::ranges::binary_search(hosts, n); };
    const bool meets_replicas =
        hosts.size() > 1 && (!is_zonal || std::ranges::count_if(scheduled.pod_nodes, is_host) > 1);
    DraftSettings rules;
    for (const PodRule& rule : scheduled.rules) {
      if (rule.counts_only(w) && (!meets_replicas || (is_zonal && rule.is_across_zones))) continue;
      rules.push_back(format_rule(w, rule));
    }
    return rules;
  }

  /// Returns the keys of a component that differ from its type.
  DraftSettings component_settings(std::size_t w, const char* type, DraftSettings runs_on) const {
    const PodTimings timings = pod_timings(model_.workload(w));
    const PodTimings usual = usual_timings();
    const auto found = model_.data_losses.find(w);
    const PodDataLoss loss = found == model_.data_losses.end() ? PodDataLoss{} : found->second;
    DraftSettings failures;
    for (const auto& [mode, own_s, usual_s] : {std::tuple("crash", timings.crash_s, usual.crash_s),
                                               {"hang", timings.hang_s, usual.hang_s}}) {
      DraftSettings keys;
      if (own_s != usual_s) keys.emplace_back("mttr", format_pod_seconds(own_s));
      if (loss.on_restart) keys.emplace_back("destroys_data", "true");
      if (!keys.empty()) failures.emplace_back(mode, format_flow_map(keys));
    }
    if (loss.on_move) runs_on.emplace_back("destroys_data", "true");
    if (timings.start_s != usual.start_s)
      runs_on.emplace_back("start", format_pod_seconds(timings.start_s));
    std::erase(runs_on, DraftSettings::value_type("hosts", usual_hosts_));
    std::erase(runs_on, DraftSettings::value_type("evicted_after", usual_eviction()));
    DraftSettings settings{{"kind", "node"}, {"type", type}};
    if (loss.by_deletion) settings.emplace_back("domain", accidental_deletion_domain().name);
    if (!failures.empty()) settings.emplace_back("failures", format_flow_map(failures));
    if (!runs_on.empty()) settings.emplace_back("runs_on", format_flow_map(runs_on));
    return settings;
  }

  DraftSettings pod_settings(std::size_t w, std::size_t pod) {
    const Workload& workload = model_.workload(w);
    const ScheduledWorkload& scheduled = model_.schedule.at(w);
    const std::vector<std::size_t> hosts = model_.nodes_of_pod(w, pod);
    DraftSettings runs_on{{"hosts", names_.format_nodes(hosts)}};
    const bool moves = hosts.size() > 1;
    has_pinned_pods_ = has_pinned_pods_ || !moves;
    if (moves) {
      if (scheduled.has_fixed_start || scheduled.pod_nodes.size() == 1 ||
          workload.has_persistent_volume)
        runs_on.emplace_back("first_host", names_.node(scheduled.pod_nodes[pod]));
      runs_on.emplace_back("evicted_after", format_eviction(workload, pod_timings(workload)));
      if (workload.has_persistent_volume) runs_on.emplace_back("reattach", kReattachTime);
    }
    const DraftSettings rules = rules_with_an_effect(w, hosts);
    if (moves && !rules.empty() && rules == usual_rules_)
      return component_settings(w, "replica", std::move(runs_on));
    append(runs_on, rules);
    return component_settings(w, moves ? "pod" : "pinned-pod", std::move(runs_on));
  }

  /// Returns the settings for a range of pinned pods, which go to their `hosts` round-robin.
  std::optional<DraftSettings> pinned_range_settings(std::size_t w) {
    const ScheduledWorkload& scheduled = model_.schedule.at(w);
    const std::vector<std::size_t>& nodes = scheduled.pod_nodes;
    if (scheduled.has_fixed_start || model_.can_move(w) ||
        !rules_with_an_effect(w, {nodes.front()}).empty())
      return std::nullopt;
    std::vector<std::size_t> cycle;
    for (std::size_t pod = 0; pod < nodes.size(); ++pod) {
      if (cycle.size() == pod && !contains(cycle, nodes[pod])) cycle.push_back(nodes[pod]);
      if (nodes[pod] != cycle[pod % cycle.size()]) return std::nullopt;
    }
    has_pinned_pods_ = true;
    return component_settings(w, "pinned-pod", {{"hosts", names_.format_nodes(cycle)}});
  }

  static std::string describe_workload(const Workload& workload) {
    const Container& main = main_container(workload);
    std::vector<std::string> notes;
    if (workload.kind != "Deployment") notes.push_back(sanitize_name(workload.kind));
    if (workload.autoscaler) notes.emplace_back("minReplicas of the autoscaler");
    if (workload.has_persistent_volume) notes.emplace_back("bound to the zone of its volume");
    if (!detects_hangs(main.liveness)) {
      notes.push_back(fmt::format("{}, so an operator ends a hang",
                                  main.liveness ? "TCP livenessProbe" : "no livenessProbe"));
    }
    if (workload.containers.size() > 1)
      notes.push_back(fmt::format("probes of container {}", sanitize_name(main.name)));
    return join(notes, "; ");
  }

  void add_workload(std::size_t w) {
    const std::vector<std::string>& pods = names_.pods(w);
    std::vector<DraftEntry> entries;
    if (const std::optional<DraftSettings> settings = pinned_range_settings(w)) {
      entries.push_back({pods.front(), *settings});
    } else {
      for (std::size_t pod = 0; pod < pods.size(); ++pod)
        entries.push_back({pods[pod], pod_settings(w, pod)});
    }
    const auto is_like_first = [&](const DraftEntry& entry) {
      return entry.settings == entries.front().settings;
    };
    if (pods.size() > 1 && std::ranges::all_of(entries, is_like_first)) {
      const std::size_t number_at = names_.workload(w).size() + 1;
      entries.resize(1);
      entries.front().name =
          fmt::format("{}-[{}..{}]", names_.workload(w), pods.front().substr(number_at),
                      pods.back().substr(number_at));
    }
    entries.front().comment = describe_workload(model_.workload(w));
    append(draft_.custom_components, entries);
  }

  const SystemModel& model_;
  const TopologyNames& names_;
  const PodComponentOptions& options_;
  TopologyDraft& draft_;
  std::string usual_hosts_;
  DraftSettings usual_rules_;
  bool has_pinned_pods_ = false;
};

}  // namespace

void add_pod_components(const SystemModel& model, const TopologyNames& names,
                        const PodComponentOptions& options, TopologyDraft& draft) {
  PodComponentWriter(model, names, options, draft).write();
}

}  // namespace nines::kubernetes
