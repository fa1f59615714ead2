#include "topologies/features/maintenance/maintenance.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "models/mechanisms/failover/detection.hpp"
#include "models/mechanisms/maintenance/in_flight.hpp"
#include "models/mechanisms/replication/storage_pool.hpp"
#include "topologies/features/hints.hpp"
#include "topologies/features/hosting/hosting.hpp"
#include "topologies/features/maintenance/draining.hpp"
#include "topologies/features/replication/pools.hpp"
#include "topologies/features/targets.hpp"

namespace nines {
namespace {

/// For each component: the groups that it belongs to, and the components that may run on it.
struct GroupsAndGuestsByComponent {
  std::vector<std::vector<std::size_t>> groups;
  std::vector<std::vector<std::size_t>> guests;
};

/// Returns a group that shares a member with `group` and needs a handover or forbids maintenance.
const TopologyGroup* find_group_blocking_maintenance(const Topology& topology,
                                                     const TopologyGroup& group) {
  const std::set<ComponentOrGroupRef> members(group.members_across_shards().begin(),
                                              group.members_across_shards().end());
  for (const TopologyGroup& other : topology.groups) {
    if (&other == &group) continue;
    if (group.shard && other.shard && other.shard->group_name == group.shard->group_name) continue;
    if (other.policy->allows_maintenance && !other.policy->needs_role_handover) continue;
    for (const ComponentOrGroupRef member : other.members) {
      if (members.count(member) > 0) return &other;
    }
  }
  return nullptr;
}

/// Checks the `rolling` limits of `work` against `at_a_time` and against the kind of group.
void check_rolling_update_limits(const Topology& topology, const MaintenanceSpec& work,
                                 const TopologyGroup& group, Diagnostics& diagnostics) {
  if (work.rolling) {
    if (work.at_a_time.is_explicit()) {
      diagnostics.add_error(work.at_a_time.key_span,
                            "'at_a_time' and 'rolling' both limit how many members may be out of "
                            "service; expected only one of them");
    }
    const bool has_surge = work.has_surge();
    if (has_surge && group.policy->has_active_standby_roles) {
      diagnostics.add_error(work.rolling.key_span,
                            "'max_surge' must be 0 for members with active and standby roles: "
                            "they are updated in place",
                            write_hint("rolling: {max_surge: 0}"));
    } else if (has_surge && is_host_group(topology, group)) {
      diagnostics.add_error(work.rolling.key_span,
                            "'max_surge' must be 0 for members that host other components: they "
                            "are drained and updated in place",
                            write_hint("rolling: {max_surge: 0}"));
    } else if (has_surge && work.announced.is_explicit() && !work.announced.is(true)) {
      diagnostics.add_error(
          work.announced.key_span,
          "'announced: false' cannot be combined with a 'max_surge' above 0, "
          "because the load balancer then always knows which members are replaced",
          write_hint("rolling: {max_surge: 0}"));
    }
  }
}

void check_rollout_sizes(const PlannedWork& work, Diagnostics& diagnostics) {
  const MaintenanceSpec& s = work.spec;
  const std::size_t size = work.components_by_target.size();
  double previous_share = 0.0;
  for (const CanaryStepSpec& step : s.steps) {
    if (!step.members) continue;
    const double share = step.members->to_share(size);
    if (share <= previous_share) {
      diagnostics.add_error(step.span,
                            "each rollout step must cover more members than the previous step");
    }
    previous_share = std::max(previous_share, share);
  }
  if (!s.members || s.members->to_share(size) <= 1.0) return;
  diagnostics.add_error(
      s.members.value_span,
      Message({work.target_group.has_value(), "'members' is {}, but group '{}' has only {}",
               "'members' is {}, but '{}' has only {}"},
              s.members.text, work.target_names, size));
}

/// Checks that all maintenance on a group has the same client update delay (`clients_follow`).
void check_clients_follow_delays_match(const Topology& topology, const PlannedWork& work,
                                       Diagnostics& diagnostics) {
  const MaintenanceSpec& s = work.spec;
  for (const PlannedWork& other : topology.planned_work) {
    if (other.target_group != work.target_group ||
        *other.spec.clients_follow_s == *s.clients_follow_s)
      continue;
    if (s.has_notice() || other.spec.has_notice()) continue;  // these cannot have the key
    diagnostics.add_error(
        s.clients_follow_s.is_explicit() ? s.clients_follow_s.key_span : s.span,
        Message("'clients_follow' must have the same value as in maintenance '{}', which "
                "targets the same group",
                other.name),
        write_hint("clients_follow: {}", other.spec.clients_follow_s.text));
  }
}

/// Checks that `resizes_to` happens only once, and that all members have a `capacity`.
void check_scheduled_capacity_change(const Topology& topology, const MaintenanceSpec& s,
                                     const TopologyGroup& group, Diagnostics& diagnostics) {
  if (!s.resizes_to) return;
  const SpecKey& resize = s.resizes_to;
  if (!s.when->at_s) {
    diagnostics.add_error(resize.key_span,
                          "'resizes_to' is a one-off change, but 'when' sets a recurring schedule",
                          write_hint("when: {at: 30d}"));
  }
  if (std::ranges::any_of(group.members_across_shards(), [&](ComponentOrGroupRef member) {
        return !topology.components[member.index].spec->capacity_per_s;
      })) {
    diagnostics.add_error(DiagnosticKind::ineffective_key, resize.key_span,
                          "'resizes_to' has no effect: not all members have a 'capacity'");
  }
}

bool check_policy_allows_maintenance(const TopologyGroup& group, SourceSpan span,
                                     Diagnostics& diagnostics) {
  if (group.policy->allows_maintenance) return true;
  diagnostics.add_error(span, Message("maintenance on the {} group '{}' is not supported: "
                                      "this policy cannot take members out of service",
                                      group.policy->schema.name, group.name));
  return false;
}

/// Returns true if maintenance on `group` is supported; otherwise reports the reason.
bool check_maintainable(const Topology& topology, const TopologyGroup& group,
                        const LocatedName& name, Diagnostics& diagnostics) {
  if (!check_policy_allows_maintenance(group, name.span, diagnostics)) return false;
  if (const TopologyGroup* const other = find_group_blocking_maintenance(topology, group)) {
    diagnostics.add_error(name.span,
                          Message("maintenance on group '{}' is not supported because the {} "
                                  "group '{}' shares a member with it",
                                  name.name, other->policy->schema.name, other->name));
    return false;
  }
  return true;
}

/// True if `c` can move its primary role and hosted components out of its failure domain. If not,
/// draining would never finish, so `c` just goes down with the domain.
bool can_be_drained(const Topology& topology, std::size_t c,
                    const std::set<std::size_t>& domain_members,
                    const GroupsAndGuestsByComponent& uses) {
  const auto is_outside = [&](std::size_t other) { return !domain_members.contains(other); };
  const auto group_can_continue = [&](std::size_t g) {
    const TopologyGroup& group = topology.groups[g];
    const auto keeps_serving = [&](ComponentOrGroupRef member) {
      return member.is_group || is_outside(member.index);
    };
    return group.policy->allows_maintenance && (!group.policy->needs_role_handover ||
                                                std::ranges::any_of(group.members, keeps_serving));
  };
  const auto can_move = [&](std::size_t guest) {
    return std::ranges::any_of(topology.components[guest].candidate_hosts, is_outside);
  };
  return std::ranges::all_of(uses.groups[c], group_can_continue) &&
         std::ranges::all_of(uses.guests[c], can_move);
}

/// Adds to each failure domain that `work` targets its drainable members. False on error.
bool add_drainable_domain_members(const Topology& topology, PlannedWork& work, NameResolver& names,
                                  Diagnostics& diagnostics) {
  GroupsAndGuestsByComponent uses{{topology.components.size(), std::vector<std::size_t>{}},
                                  {topology.components.size(), std::vector<std::size_t>{}}};
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    for (const std::size_t c : topology.groups[g].component_members()) uses.groups[c].push_back(g);
  }
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    for (const std::size_t host : topology.components[c].candidate_hosts)
      uses.guests[host].push_back(c);
  }
  const std::size_t errors_before = diagnostics.size();
  const SpecKey& selection = work.spec.of;
  std::set<std::size_t> claimed;
  for (std::vector<std::size_t>& member : work.components_by_target) {
    for (const std::size_t g : uses.groups[member.front()])
      check_policy_allows_maintenance(topology.groups[g], selection.value_span, diagnostics);
    const std::vector<std::size_t>& domain_members = names.members_by_domain[member.front()];
    const std::set<std::size_t> inside(domain_members.begin(), domain_members.end());
    for (const std::size_t c : domain_members) {
      if (topology.components[c].is_network_node() && can_be_drained(topology, c, inside, uses))
        member.push_back(c);
    }
    for (const std::size_t c : member) {
      if (claimed.insert(c).second) continue;
      diagnostics.add_error(
          selection.value_span,
          Message("'{}' is in two targets of maintenance '{}'; the targets must not overlap",
                  topology.components[c].name, work.name));
      return false;
    }
  }
  for (const SpecKey& key : SpecKeys{work.spec.rolling, work.spec.bad, work.spec.resizes_to,
                                     work.spec.clients_follow_s}) {
    const bool is_default = key.key_name == work.spec.clients_follow_s.key_name &&
                            work.spec.clients_follow_s.value_or(0.0) == 0;
    if (!key.is_explicit() || is_default) continue;
    diagnostics.add_error(
        key.key_span,
        Message("'{}' applies only to the members of a single group; expected a group name in 'of'",
                key.key_name));
  }
  return diagnostics.size() == errors_before;
}

/// Reports maintenance keys that need a load balancer, primary or workload that group `g` lacks.
void check_group_maintenance(const Topology& topology, const MaintenanceSpec& s, std::size_t g,
                             Diagnostics& diagnostics) {
  const TopologyGroup& group = topology.groups[g];
  const bool has_roles = group.policy->has_active_standby_roles;
  const auto reject_drain_keys = [&](const char* reason) {
    if (!s.request_duration.has_value_or_is_invalid()) {
      diagnostics.add_ineffective_key_error(s.grace_s, reason);
    }
    for (const SpecKey& key : SpecKeys{s.announced, s.clients_follow_s})
      diagnostics.add_ineffective_key_error(key, reason);
  };
  if (has_roles) {
    diagnostics.add_ineffective_key_error(
        s.announced, "members always hand over their role before they are taken out of service");
    if (!group.policy->stores_data) {
      diagnostics.add_ineffective_key_error(s.clients_follow_s,
                                            "no member of the group is a primary");
    }
  } else if (!find_parameter(group.policy->schema, "detection")) {
    reject_drain_keys("requests are not load-balanced across the members of this group");
  } else if (group.spec.detection && detects_perfectly(group.spec)) {
    reject_drain_keys(
        "detection is perfect, so no request is sent to a member that is out of service");
  }
  check_rolling_update_limits(topology, s, group, diagnostics);
  if (!s.steps.empty() && group.spec.scaling) {
    diagnostics.add_error(s.steps.key_span,
                          Message("'steps' cannot be used on group '{}' because autoscaling "
                                  "changes how many members it has",
                                  group.name));
  }
  check_scheduled_capacity_change(topology, s, group, diagnostics);
  if (!has_roles && s.announced.is(false)) {
    diagnostics.add_ineffective_key_error(
        s.clients_follow_s,
        "with 'announced: false', clients are not notified before a member goes out of service");
  }
  if (s.bad && group.shard) {
    diagnostics.add_error(
        s.bad.key_span,
        Message("'bad' cannot be used on group '{}' because it has shards", group.declared_name()));
  } else if (s.bad) {
    const BadReleaseSpec& bad = *s.bad;
    const bool returns_errors = bad.shows.is(BadVersionSymptom::errors);
    if (!returns_errors) {
      diagnostics.add_ineffective_key_error(bad.fails,
                                            "members with the bad version do not respond at all");
    }
    if (!returns_errors) {
      diagnostics.add_ineffective_key_error(
          bad.check,
          "the check counts error responses, but the bad version does not respond at all");
    }
    if (returns_errors && !(topology.requests_per_s_through(g) > 0)) {
      diagnostics.add_error(
          s.bad.key_span,
          Message("'bad': no service with a workload uses group '{}', so no request can fail",
                  group.name),
          hint_to_add_workload_for_group(topology, g));
    }
  }
}

/// Lists with each host of `members` the components that may run on it.
void add_guests_of_maintained_hosts(std::vector<std::vector<MaintainedComponent>>& members,
                                    const Topology& topology, const System& system) {
  std::map<const CompiledComponent*, MaintainedComponent*> maintained;
  for (std::vector<MaintainedComponent>& member : members) {
    for (MaintainedComponent& entry : member) maintained.emplace(entry.component, &entry);
  }
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const CompiledComponent& guest = system.components[c];
    if (maintained.contains(&guest)) continue;  // it counts as a target of its own
    const std::vector<std::size_t>& hosts = topology.components[c].candidate_hosts;
    // A live migration cuts off no request.
    if (hosts.empty() || topology.components[c].spec->runs_on->live_migration.is(true)) continue;
    for (std::size_t h = 0; h < hosts.size(); ++h) {
      const auto host = maintained.find(&system.components[hosts[h]]);
      if (host != maintained.end())
        host->second->guests.emplace_back(&guest, guest.placed_on_host_signals[h]);
    }
  }
}

void add_disks_of_maintained_hosts(std::vector<std::vector<MaintainedComponent>>& members,
                                   const Topology& topology, const System& system,
                                   ModelBuilder& model) {
  std::map<const CompiledComponent*, MaintainedComponent*> maintained;
  for (std::vector<MaintainedComponent>& member : members) {
    for (MaintainedComponent& entry : member) maintained.emplace(entry.component, &entry);
  }
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    if (!topology.groups[g].policy->is_disk_array) continue;
    const CompiledGroup& array = system.groups[g];
    for (std::size_t d = 0; d < array.members.size(); ++d) {
      std::vector<MaintainedComponent*> carriers;
      for (const std::size_t c : carriers_of(topology, topology.groups[g].members[d].index)) {
        const auto entry = maintained.find(&system.components[c]);
        if (entry != maintained.end() && entry->first != array.members[d].component)
          carriers.push_back(entry->second);
      }
      if (carriers.empty()) continue;
      const CompiledGroup::Member& disk = array.members[d];
      const std::string name = array.name + "/ready/" + disk.name();
      std::vector<SignalId> conditions{disk.usable, disk.has_data};
      // When its host returns, a disk is usable for an instant before its start begins.
      if (const VariableId state = disk.component->placement_state; state != kNone<VariableId>)
        conditions.push_back(model.equals_signal(state, HostedComponent::kPlaced));
      if (disk.has_caught_up != kNone<SignalId>) conditions.push_back(disk.has_caught_up);
      SignalId is_ready = model.all_of(name, conditions);
      if (array.pool) {
        is_ready = model.any_of(
            name + " or moved",
            {is_ready, model.equals_signal(array.pool->disks[d].stage, StoragePool::kMoved)});
      }
      for (MaintainedComponent* const carrier : carriers) carrier->disks_ready.push_back(is_ready);
    }
  }
}

}  // namespace

void read_maintenance(Topology& topology, NameResolver& names, Diagnostics& diagnostics) {
  for (const ResolvedEntry& entry : topology.resolved_document->section_entries("maintenance")) {
    const auto s = read_spec<MaintenanceSpec>(*entry.settings);
    if (!s.of || !s.when || !s.takes) continue;
    PlannedWork work{resolve_targets(topology, entry, s.of, names), s};
    if (work.components_by_target.empty()) continue;
    if (work.target_group ? !check_maintainable(topology, topology.groups[*work.target_group],
                                                s.of.front(), diagnostics)
                          : !add_drainable_domain_members(topology, work, names, diagnostics))
      continue;
    const ScheduleSpec& when = *s.when;
    for (const SpecKey& key : SpecKeys{when.days, when.hours}) {
      if (when.mean_s) {
        diagnostics.add_ineffective_key_error(
            key, "with 'mean', the maintenance starts at random times");
      }
      if (when.at_s) diagnostics.add_ineffective_key_error(key, "'at' already sets the start time");
    }
    if (work.target_group) check_group_maintenance(topology, s, *work.target_group, diagnostics);
    check_rollout_sizes(work, diagnostics);
    check_deadline_and_requests_in_flight(topology, work, diagnostics);
    check_clients_follow_delays_match(topology, work, diagnostics);
    topology.planned_work.push_back(std::move(work));
  }
}

void warn_about_max_surge_on_stateful_group(const Topology& topology, const PlannedWork& work,
                                            Diagnostics& diagnostics) {
  if (!work.spec.rolling) return;
  const TopologyGroup& group = topology.groups[*work.target_group];

  const bool is_stateful = group.policy->needs_role_handover || group.policy->stores_data ||
                           group.policy->is_look_aside_cache;
  if (!is_stateful || !work.spec.has_surge() || group.policy->has_active_standby_roles) return;
  diagnostics.add_warning(
      work.spec.rolling.key_span,
      Message("surge members of '{}' are assumed to start with all data "
              "and roles, so this maintenance causes no disruption",
              group.declared_name()),
      hint_to_write(
          "write {}; a Kubernetes StatefulSet stops a member before it starts the replacement",
          "rolling: {max_surge: 0}"));
}

void prepare_maintenance(CompiledComponent& component,
                         const std::vector<const PlannedWork*>& entries,
                         std::vector<SignalId>& usable, ModelBuilder& model) {
  const auto propagation_delay_s = [](const PlannedWork* work) {
    return *work->spec.clients_follow_s;
  };
  prepare_maintenance(
      component, propagation_delay_s(std::ranges::max(entries, {}, propagation_delay_s)), model);
  usable.push_back(component.in_service);
  for (const PlannedWork* const work : entries) {
    prepare_bad_release(component, work->name, work->spec, usable, model);
    prepare_capacity_resize(component, work->name, work->spec, model);
    prepare_stale_endpoints(component, work->name, work->spec, model);
  }
}

void prepare_requests_in_flight(const Topology& topology, System& system, ModelBuilder& model) {
  std::set<std::size_t> targets;
  for (const PlannedWork& work : topology.planned_work) {
    if (!work.spec.request_duration) continue;
    for (const std::vector<std::size_t>& member : work.components_by_target)
      targets.insert(member.begin(), member.end());
  }
  const auto is_target = [&](std::size_t c) { return targets.contains(c); };
  for (std::size_t c = 0; !targets.empty() && c < topology.components.size(); ++c) {
    if (is_target(c) || std::ranges::any_of(topology.components[c].candidate_hosts, is_target))
      prepare_request_rate_probe(system.components[c], model);
  }
}

std::optional<NoticeAndRollbackTimers> compile_maintenance(const PlannedWork& work,
                                                           const Topology& topology, System& system,
                                                           ModelBuilder& model) {
  std::map<const CompiledComponent*, MaintainedComponent> memberships;
  std::vector<std::vector<MaintainedComponent>> members;
  // The target components, in order of their first appearance in the shards.
  std::vector<const CompiledComponent*> ordered_components;
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const auto& shard = topology.groups[g].shard;
    if (work.target_group && *work.target_group != g - (shard ? shard->index : 0)) continue;
    for (const CompiledGroup::Member& member : system.groups[g].members) {
      const auto [entry, is_new] =
          memberships.try_emplace(member.component, MaintainedComponent{member.component, {}});
      if (is_new) ordered_components.push_back(member.component);
      entry->second.group_memberships.emplace_back(&system.groups[g], &member);
    }
  }
  if (work.target_group) {
    for (const CompiledComponent* component : ordered_components)
      members.push_back({memberships.at(component)});
  } else {
    for (const std::vector<std::size_t>& member : work.components_by_target) {
      members.emplace_back();
      for (const std::size_t c : member) {
        members.back().push_back(
            {&system.components[c], memberships[&system.components[c]].group_memberships});
      }
    }
  }
  if (work.spec.request_duration) add_guests_of_maintained_hosts(members, topology, system);
  add_disks_of_maintained_hosts(members, topology, system, model);
  const double offered_per_s =
      work.target_group ? topology.requests_per_s_through(*work.target_group) : 0.0;
  return compile_maintenance(work.name, get_or_add_maintenance_target_group(work, system), members,
                             work.spec, offered_per_s, system.services, model);
}

}  // namespace nines
