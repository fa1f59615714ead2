#include "topologies/features/load/sessions.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/mechanisms/load/sessions.hpp"
#include "topologies/features/hints.hpp"

namespace nines {
namespace {

/// Returns the groups on the paths of `service` that are in `holders` or have a member that is.
std::set<std::size_t> path_groups_holding_sessions(const Topology& topology,
                                                   const TopologyService& service,
                                                   const std::vector<std::size_t>& holders) {
  std::set<std::size_t> steps;
  for (const RequestPath& path : service.paths) {
    for (const RequestStep& step : path.steps) {
      for (const std::size_t g : step.groups) {
        const auto& members = topology.groups[g].members;
        const bool holds_sessions = std::ranges::any_of(holders, [&](std::size_t holder) {
          return g == holder || std::ranges::count(members, ComponentOrGroupRef{true, holder}) > 0;
        });
        if (holds_sessions) steps.insert(g);
      }
    }
  }
  return steps;
}

/// Returns a hint to put the sessions on the first group of `service` that supports them.
Hint hint_to_add_sticky_sessions(const Topology& topology, const TopologyService& service) {
  for (const std::size_t g : service.groups()) {
    const TopologyGroup& group = topology.groups[g];
    if (group.shard || !find_parameter(group.policy->schema, "sessions")) continue;
    return write_hint_in(NameKind::group, group.name, "sessions: sticky");
  }
  return {};
}

/// Returns a signal that is true while some member, active or not, is usable and has its data.
SignalId any_member_has_data_signal(const CompiledGroup& group, ModelBuilder& model) {
  std::vector<SignalId> members;
  for (const CompiledGroup::Member& member : group.members) {
    for (const CompiledComponent* leaf : leaf_components(member)) {
      members.push_back(leaf->usable);
      if (member.has_data == kNone<SignalId>) continue;
      members.back() = model.add_gate(group.name + "/" + leaf->name + " keeps", 2,
                                      {leaf->usable, member.has_data});
    }
  }
  return model.add_gate(group.name + "/kept", 1, members);
}

}  // namespace

void resolve_session_stores(Topology& topology, NameResolver& names) {
  for (TopologyGroup& group : topology.groups) {
    if (!group.spec.sessions || !group.spec.sessions->store) continue;
    const LocatedName& name = *group.spec.sessions->store;
    const std::optional<std::size_t> store = names.find_group(name, {group.name});
    if (store && topology.groups[*store].shard) {
      names.report_sharded_group_not_allowed(name);
    } else {
      group.session_store_group = store;
    }
  }
}

void check_sessions(const Topology& topology, Diagnostics& diagnostics) {
  for (const TopologyGroup& group : topology.groups) {
    if (group.spec.sessions.is_invalid()) return;
  }
  std::set<std::size_t> used_holders;
  for (const TopologyService& service : topology.services) {
    if (!service.spec.workload || service.paths.empty()) continue;
    const WorkloadSpec& workload = *service.spec.workload;
    if (!workload.sessions) {
      diagnostics.add_ineffective_key_error(workload.session_length_s,
                                            "the workload has no sessions",
                                            hint_to_write("write {} beside it", "sessions: 6000"));
      continue;
    }
    const std::vector<std::size_t> holders = topology.session_holding_groups(service);
    used_holders.insert(holders.begin(), holders.end());
    if (holders.empty()) {
      diagnostics.add_error(
          workload.sessions.key_span,
          Message("service '{}' has sessions, but none of its groups stores them", service.name),
          hint_to_add_sticky_sessions(topology, service));
    }
    const std::set<std::size_t> steps = path_groups_holding_sessions(topology, service, holders);
    if (!holders.empty() && topology.groups[holders.front()].shard) {
      diagnostics.add_error(workload.sessions.key_span,
                            "sessions cannot be stored in a sharded group");
      continue;
    }
    if (steps.size() > 1) {
      diagnostics.add_error(workload.sessions.key_span,
                            Message("the sessions of service '{}' are stored in both group "
                                    "'{}' and group '{}'; expected only one of them",
                                    service.name, topology.groups[*steps.begin()].name,
                                    topology.groups[*std::next(steps.begin())].name));
    }
  }
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    const GroupSpec& s = group.spec;
    if (!s.sessions) continue;
    if (used_holders.count(g) == 0) {
      diagnostics.add_ineffective_key_error(
          s.sessions, Message("no service that uses group '{}' has sessions", group.name),
          hint_to_add_workload_for_group(topology, g, "sessions", "6000"));
    }
    const SessionsSpec& sessions = *s.sessions;
    if (sessions.replicas && *sessions.replicas > static_cast<double>(group.members.size())) {
      diagnostics.add_error(
          DiagnosticKind::too_few_members, sessions.replicas.value_span,
          Message({group.members.size() == 1, "'replicas' is {}; group '{}' has {} member",
                   "'replicas' is {}; group '{}' has {} members"},
                  *sessions.replicas, group.name, group.members.size()));
    }
    if (group.session_store_group == g) {
      diagnostics.add_error(sessions.store.value_span,
                            Message("group '{}' cannot be its own session store", group.name));
    }
  }
}

void compile_all_sessions(const Topology& topology,
                          const std::function<SignalId(ComponentOrGroupRef)>& availability_of,
                          System& system, ModelBuilder& model) {
  std::map<std::size_t, SignalId> has_data_by_store;
  auto service = topology.services.begin();
  for (CompiledService& target : system.services) {
    if (target.parent_service_index) continue;
    const TopologyService& declared = *service++;
    if (!declared.has_sessions()) continue;
    SessionsWiring wiring;
    wiring.service_name = declared.name;
    wiring.concurrent_sessions = *declared.spec.workload->sessions;
    if (const auto& length_s = declared.spec.workload->session_length_s)
      wiring.mean_session_length_s = *length_s;
    for (const std::size_t g : topology.session_holding_groups(declared)) {
      const TopologyGroup& group = topology.groups[g];
      if (group.session_store_group) {
        const auto [store, is_new] = has_data_by_store.try_emplace(*group.session_store_group);
        if (is_new) store->second = any_member_has_data_signal(system.groups[store->first], model);
        wiring.session_store_up = store->second;
      }
      for (std::size_t m = 0; m < group.members.size(); ++m) {
        CompiledGroup::Member& member = system.groups[g].members[m];
        if (member.usable == kNone<SignalId>) member.usable = availability_of(group.members[m]);
      }
      wiring.storage_groups.push_back(
          {&system.groups[g], group.spec.sessions->replicas.value_or(1)});
    }
    target.sessions = compile_sessions(wiring, model);
  }
}

}  // namespace nines
