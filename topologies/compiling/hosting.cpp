#include "topologies/compiling/hosting.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "engine/base/lists.hpp"
#include "models/mechanisms/autoscaling.hpp"
#include "models/mechanisms/host_watchers.hpp"
#include "models/mechanisms/placement_queue.hpp"
#include "models/mechanisms/provisioning.hpp"
#include "topologies/compiling/hosted_reachability.hpp"
#include "topologies/document/host_clusters.hpp"

namespace nines {
namespace {

/// Returns a function from group size to the healthy members that a disruption budget requires.
DisruptionBudget::MinHealthy min_healthy_function(const Settings& budget) {
  const bool is_min_available = budget.has("min_available");
  const CountOrShare limit =
      budget.count_or_share(is_min_available ? "min_available" : "max_unavailable");
  return [is_min_available, limit](std::size_t members) {
    const int count = limit.to_count(members, Rounding::up);
    return is_min_available ? count : static_cast<int>(members) - count;
  };
}

/// Returns a signal that is true while `component` is usable and has all its data.
SignalId usable_with_complete_data_signal(const CompiledComponent& component, ModelBuilder& model) {
  std::vector<SignalId> required{component.usable};
  append(required, component.data_complete_signals);
  return model.all_of(component.name + "/healthy", required);
}

/// Sets the start-up time and start failure probability of hosted members of autoscaled groups.
void set_scale_out_start_times(const Topology& topology,
                               std::map<std::size_t, HostedComponent>& hosted) {
  for (const TopologyGroup& group : topology.groups) {
    if (!group.settings.has("scaling")) continue;
    const Settings& scaling = group.settings.map("scaling");
    for (const ComponentOrGroupRef member : group.members) {
      const auto entry = hosted.find(member.index);
      if (member.is_group || entry == hosted.end()) continue;
      const Settings& runs_on = topology.components[member.index].settings->map("runs_on");
      entry->second.scale_out_startup_time =
          hosted_member_startup_time(scaling, runs_on.distribution("start"));
      entry->second.start_failure_probability = scaling.number_or("fails_to_start", 0.0);
    }
  }
}

void add_disruption_budgets(const Topology& topology, const System& system,
                            const std::function<SignalId(std::size_t group)>& group_available,
                            std::map<std::size_t, HostedComponent>& hosted, ModelBuilder& model) {
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    if (!group.settings.has("budget")) continue;
    std::vector<SignalId> healthy;
    std::vector<SignalId> is_present;
    for (const auto& member : system.groups[g].members) {
      const ComponentOrGroupRef ref = group.members[healthy.size()];
      healthy.push_back(ref.is_group ? group_available(ref.index)
                                     : usable_with_complete_data_signal(*member.component, model));
      if (ref.is_group) continue;
      if (hosted.contains(ref.index) && hosted.at(ref.index).eviction_stage != kNone<VariableId>) {
        // Like a terminating pod, a member that is handing over its role is not healthy.
        healthy.back() = model.all_of(member.name() + "/healthy and staying",
                                      {healthy.back(), member.component->not_leaving});
      }
      if (member.component->is_provisioned != kNone<SignalId>)
        is_present.push_back(member.component->is_provisioned);
    }
    const auto budget = std::make_shared<const DisruptionBudget>(
        group.name, min_healthy_function(group.settings.map("budget")), std::move(healthy),
        std::move(is_present), model);
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      const auto entry = hosted.find(group.members[m].index);
      if (group.members[m].is_group || entry == hosted.end()) continue;
      entry->second.disruption_budgets.emplace_back(budget, m);
    }
  }
}

/// Adds the signals that keep a drain of a host from finishing while `guest` is on it.
void block_drains_of_hosts(const TopologyComponent& config, HostedComponent& guest, System& system,
                           ModelBuilder& model) {
  if (config.settings->map("runs_on").boolean("moves")) {
    for (std::size_t h = 0; h < config.candidate_hosts.size(); ++h)
      system.components[config.candidate_hosts[h]].hosted_workloads.push_back(guest.is_on_host[h]);
  } else if (!guest.disruption_budgets.empty() || guest.eviction_stage != kNone<VariableId>) {
    guest.blocks_host_drain = model.add_variable({config.name + "/holds its host", 0, 1, 1});
    system.components[config.candidate_hosts[config.initial_host_index]].hosted_workloads.push_back(
        model.nonzero_signal(guest.blocks_host_drain));
  }
}

void compile_cluster_reactions(const Topology& topology, const TopologyHostCluster& config,
                               const std::shared_ptr<const HostCluster>& cluster, System& system,
                               ModelBuilder& model) {
  std::vector<const Reaction*> schedulers;
  for (std::size_t g = 0; g < config.guests.size(); ++g) {
    const Settings& runs_on = topology.components[config.guests[g]].settings->map("runs_on");
    schedulers.push_back(compile_rescheduling(cluster, g, runs_on, model));
  }
  compile_host_watchers(cluster, std::move(schedulers), model);
  if (cluster->has_queue) compile_placement_queue(cluster, model);
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    if (group.settings.has("provisioning") && contains(config.hosts, group.members.front().index))
      compile_provisioning(system.groups[g], group.settings.map("provisioning"), cluster, model);
  }
}

}  // namespace

void compile_hosts(const Topology& topology, std::map<std::size_t, HostedComponent>& hosted,
                   const std::function<SignalId(std::size_t group)>& group_available,
                   const NetworkGraph& graph, System& system, ModelBuilder& model) {
  const std::vector<TopologyHostCluster> clusters = find_host_clusters(topology);
  if (clusters.empty()) return;
  add_disruption_budgets(topology, system, group_available, hosted, model);
  set_scale_out_start_times(topology, hosted);
  HostConnectivity connectivity(topology, system, graph, model);
  for (const TopologyHostCluster& config : clusters) {
    const auto cluster = std::make_shared<HostCluster>();
    cluster->problem = config.problem;
    cluster->has_queue = config.needs_queue;
    std::vector<std::size_t> first_hosts;
    for (const std::size_t h : config.hosts) cluster->hosts.push_back(&system.components[h]);
    for (const std::size_t c : config.guests) {
      const TopologyComponent& component = topology.components[c];
      const Settings& runs_on = component.settings->map("runs_on");
      HostedComponent& guest = cluster->guests.emplace_back(std::move(hosted.at(c)));
      first_hosts.push_back(component.initial_host_index);
      block_drains_of_hosts(component, guest, system, model);
      if (component.scheduler_group)
        guest.scheduler_up = group_available(*component.scheduler_group);
      guest.host_connected = connectivity.signals_for(component);
      guest.eviction_delay = runs_on.distribution("evicted_after");
      if (runs_on.has("failback_after"))
        guest.failback_delay = runs_on.distribution("failback_after");
      const int last_state = config.needs_queue             ? HostedComponent::kAssigned
                             : guest.scale_out_startup_time ? HostedComponent::kNewStarting
                                                            : HostedComponent::kEvictionDue;
      guest.placement_state = model.add_variable({component.name + "/lost", 0, last_state, 0});
    }
    cluster->add_counters(first_hosts, model);
    compile_cluster_reactions(topology, config, cluster, system, model);
  }
}

}  // namespace nines
