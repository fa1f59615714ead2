#include "topologies/compiling/hosting.hpp"

#include <algorithm>

#include "models/mechanisms/autoscaling.hpp"
#include "models/mechanisms/provisioning.hpp"

namespace nines {
namespace {

/// Returns a function from group size to the healthy members that a disruption budget requires.
std::function<int(std::size_t)> min_healthy_function(const Settings& budget) {
  const bool is_min_available = budget.has("min_available");
  const CountOrShare limit =
      budget.count_or_share(is_min_available ? "min_available" : "max_unavailable");
  return [is_min_available, limit](std::size_t members) {
    const int count = limit.to_count(members, Rounding::up);
    return is_min_available ? count : static_cast<int>(members) - count;
  };
}

/// Returns a signal that is true while `member` is usable and has all its data.
SignalId usable_with_complete_data_signal(const CompiledGroup::Member& member,
                                          ModelBuilder& model) {
  if (member.component == nullptr || member.component->data_complete_signals.empty())
    return member.usable;
  std::vector<SignalId> required{member.component->usable};
  required.insert(required.end(), member.component->data_complete_signals.begin(),
                  member.component->data_complete_signals.end());
  return model.add_gate(member.component->name + "/healthy", static_cast<int>(required.size()),
                        required);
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
                            std::map<std::size_t, HostedComponent>& hosted, ModelBuilder& model) {
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    if (!group.settings.has("budget")) continue;
    HostedComponent::DisruptionBudget budget{min_healthy_function(group.settings.map("budget")),
                                             {}};
    for (const auto& member : system.groups[g].members) {
      budget.healthy.push_back(usable_with_complete_data_signal(member, model));
      const bool autoscales =
          member.component != nullptr && member.component->is_provisioned != kNone<SignalId>;
      if (autoscales) budget.is_present.push_back(member.component->is_provisioned);
    }
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      const auto entry = hosted.find(group.members[m].index);
      if (group.members[m].is_group || entry == hosted.end()) continue;
      budget.self_healthy = budget.healthy[m];
      entry->second.disruption_budgets.push_back(budget);
    }
  }
}

}  // namespace

void compile_hosts(const Topology& topology, std::map<std::size_t, HostedComponent>& hosted,
                   const std::function<SignalId(std::size_t group)>& group_available,
                   System& system, ModelBuilder& model) {
  add_disruption_budgets(topology, system, hosted, model);
  set_scale_out_start_times(topology, hosted);
  std::vector<const HostedComponent*> all_hosted;
  VariableId capacity_freed = kNone<VariableId>;
  for (auto& [c, component] : hosted) {
    all_hosted.push_back(&component);
    const TopologyComponent& config = topology.components[c];
    component.resource_requests = resource_requests_of(config.settings->map("runs_on"));
    component.can_move = config.settings->map("runs_on").boolean("moves");
    if (!component.can_move && !component.disruption_budgets.empty()) {
      component.blocks_host_drain = model.add_variable({config.name + "/holds its host", 0, 1, 1});
      system.components[config.candidate_hosts[config.initial_host_index]]
          .hosted_workloads.push_back(model.nonzero_signal(component.blocks_host_drain));
    }
    const bool has_limit = std::ranges::any_of(config.candidate_hosts, [&](std::size_t h) {
      return topology.components[h].settings->has("room");
    });
    if (has_limit && capacity_freed == kNone<VariableId>)
      capacity_freed = model.add_variable({"hosts/freed", 0, 1, 0});
  }
  for (const auto& [c, component] : hosted) {
    const TopologyComponent& config = topology.components[c];
    const Settings& settings = config.settings->map("runs_on");
    // A host cannot finish draining while a movable component is still on it.
    for (std::size_t h = 0; settings.boolean("moves") && h < config.candidate_hosts.size(); ++h) {
      system.components[config.candidate_hosts[h]].hosted_workloads.push_back(
          component.is_on_host[h]);
    }
    const SignalId scheduler =
        config.scheduler_group ? group_available(*config.scheduler_group) : kNone<SignalId>;
    std::vector<HostResources> host_capacity;
    for (const std::size_t h : config.candidate_hosts)
      host_capacity.push_back(host_capacity_of(*topology.components[h].settings));
    compile_rescheduling(component, all_hosted, scheduler, host_capacity, capacity_freed, settings,
                         model);
  }
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    if (!group.settings.has("provisioning")) continue;
    std::vector<HostResources> host_capacity;
    for (const ComponentOrGroupRef host : group.members) {
      host_capacity.push_back(host_capacity_of(*topology.components[host.index].settings));
    }
    std::vector<const HostedComponent*> guests;
    for (const auto& [c, component] : hosted) {
      const std::vector<std::size_t>& hosts = topology.components[c].candidate_hosts;
      if (std::ranges::any_of(group.members, [&](const ComponentOrGroupRef host) {
            return std::ranges::count(hosts, host.index) > 0;
          })) {
        guests.push_back(&component);
      }
    }
    compile_provisioning(system.groups[g], group.settings.map("provisioning"), guests,
                         host_capacity, model);
  }
}

}  // namespace nines
