// Reads the `work` section (maintenance and deployments), and checks it against its targets.
#include <algorithm>

#include <fmt/format.h>

#include "models/mechanisms/detection.hpp"
#include "topologies/reading/hints.hpp"
#include "topologies/reading/loader.hpp"
#include "topologies/reading/validate.hpp"

namespace nines {

/// Returns another group in which a member of `group` has a role or cannot leave; null if none.
const TopologyGroup* Loader::find_conflicting_group(const TopologyGroup& group) const {
  const std::set<EntityRef> members(group.all_members().begin(), group.all_members().end());
  for (const TopologyGroup& other : topology_.groups) {
    if (&other == &group) continue;
    if (group.shard && other.shard && other.shard->group_name == group.shard->group_name) continue;
    if (other.policy->allows_maintenance && !other.policy->needs_handover) continue;
    for (const EntityRef member : other.members) {
      if (members.count(member) > 0) return &other;
    }
  }
  return nullptr;
}

/// Reports each disruption `budget` that has no effect because no host of the group is drained.
void Loader::check_disruption_budgets() {
  const auto maintained = topology_.planned_work_by_component();
  const auto provisioned = topology_.autoscaled_components();
  for (const TopologyGroup& group : topology_.groups) {
    if (!group.settings.has("budget")) continue;
    const bool is_drained = std::ranges::any_of(group.members, [&](EntityRef member) {
      if (member.is_group) return false;
      const std::vector<std::size_t>& hosts = topology_.components[member.index].hosts;
      return std::ranges::any_of(hosts, [&](std::size_t host) {
        return maintained.count(host) > 0 || provisioned.count(host) > 0;
      });
    });
    if (is_drained) continue;
    diagnostics_.add_no_effect(
        group.settings, "budget",
        fmt::format("neither planned work nor provisioning drains a host of '{}'", group.name));
  }
}

/// Checks the `rolling` limits of `work` against `at_a_time` and against the kind of group.
void Loader::check_rolling_limits(const Settings& work, const TopologyGroup& group) {
  if (work.has("rolling")) {
    if (work.is_explicit("at_a_time")) {
      diagnostics_.add_error(work.at("at_a_time").key_span,
                             "'at_a_time' and 'rolling' both say how many members may be missing; "
                             "expected one of them");
    }
    const Settings& rolling = work.map("rolling");
    const bool has_surge = rolling.has("max_surge") && rolling.how_many("max_surge").number > 0;
    if (has_surge && group.policy->has_roles) {
      diagnostics_.add_error(work.at("rolling").key_span,
                             "members that have roles are not replaced by others beside them",
                             "write rolling: {max_surge: 0}");
    } else if (has_surge && hosts_components(topology_, group)) {
      diagnostics_.add_error(
          work.at("rolling").key_span,
          "members on which others run are drained, and not replaced by others beside "
          "them",
          "write rolling: {max_surge: 0}");
    } else if (has_surge && work.is_explicit("announced") && !work.boolean("announced")) {
      diagnostics_.add_error(
          work.at("announced").key_span,
          "'announced: false' is not supported yet where members are replaced before "
          "they leave",
          "write rolling: {max_surge: 0}");
    }
  }
}

void Loader::check_member_counts(const PlannedWork& work) {
  const Settings& s = work.settings;
  const std::size_t size = work.members.size();
  double previous_share = 0.0;
  for (const TableEntry& step : s.table("steps")) {
    if (!step.settings.has("members")) continue;
    const double share = step.settings.how_many("members").share_of(size);
    if (share <= previous_share) {
      diagnostics_.add_error(step.settings.span,
                             "each step must reach more members than the one before");
    }
    previous_share = std::max(previous_share, share);
  }
  if (!s.has("members") || s.how_many("members").share_of(size) <= 1.0) return;
  diagnostics_.add_error(s.at("members").span,
                         fmt::format("'members' is {}, but {}'{}' has {}", s.text("members"),
                                     work.group ? "group " : "", work.target_names(), size));
}

/// Checks that all maintenance on the same group has the same `clients_follow` delay.
void Loader::check_clients_follow(const PlannedWork& work) {
  const char* const key = "clients_follow";
  const Settings& s = work.settings;
  for (const PlannedWork& other : topology_.planned_work) {
    if (other.group != work.group || other.settings.number(key) == s.number(key)) continue;
    diagnostics_.add_error(
        s.is_explicit(key) ? s.at(key).key_span : s.span,
        fmt::format("'{}' differs from that of '{}', which concerns the same group", key,
                    other.name),
        fmt::format("write {}: {}", key, other.settings.at(key).text));
  }
}

/// Checks that `resizes_to` happens only once, and that all members have a `capacity`.
void Loader::check_resize(const Settings& s, const TopologyGroup& group) {
  if (!s.has("resizes_to")) return;
  const Setting& resize = s.at("resizes_to");
  if (!s.map("when").has("at")) {
    diagnostics_.add_error(resize.key_span,
                           "'resizes_to' happens once, and 'when' says that the work repeats",
                           "write when: {at: 30d}");
  }
  if (std::ranges::any_of(group.all_members(), [&](EntityRef member) {
        return !topology_.components[member.index].settings->has("capacity");
      })) {
    diagnostics_.add_error(resize.key_span,
                           "'resizes_to' has no effect: not all members have a 'capacity'");
  }
}

bool Loader::check_members_can_leave(const TopologyGroup& group, SourceSpan place) {
  if (group.policy->allows_maintenance) return true;
  diagnostics_.add_error(place, fmt::format("planned work on the {} group '{}' is not supported "
                                            "yet: its members would hand over what they do",
                                            group.policy->schema.name, group.name));
  return false;
}

/// Returns true if maintenance on `group` is supported; otherwise reports the reason.
bool Loader::check_maintainable(const TopologyGroup& group, const LocatedName& name) {
  if (!check_members_can_leave(group, name.span)) return false;
  if (const TopologyGroup* const other = find_conflicting_group(group)) {
    diagnostics_.add_error(name.span,
                           fmt::format("planned work on group '{}' is not supported yet: the "
                                       "{} group '{}' shares a member with it",
                                       name.name, other->policy->schema.name, other->name));
    return false;
  }
  return true;
}

/// True if component `c` can hand its roles and guests over to components not in `inside`. If it
/// cannot, it is not drained, which would never finish, but goes down with its domain.
bool Loader::can_hand_over(std::size_t c, const std::set<std::size_t>& inside,
                           const ComponentUses& uses) const {
  const auto is_outside = [&](std::size_t other) { return !inside.contains(other); };
  const auto group_can_continue = [&](std::size_t g) {
    const TopologyGroup& group = topology_.groups[g];
    const auto keeps_serving = [&](EntityRef member) {
      return member.is_group || is_outside(member.index);
    };
    return group.policy->allows_maintenance &&
           (!group.policy->needs_handover || std::ranges::any_of(group.members, keeps_serving));
  };
  const auto can_move = [&](std::size_t guest) {
    return std::ranges::any_of(topology_.components[guest].hosts, is_outside);
  };
  return std::ranges::all_of(uses.groups[c], group_can_continue) &&
         std::ranges::all_of(uses.guests[c], can_move);
}

/// For maintenance not on one group, adds the drainable members of each domain. False on error.
bool Loader::expand_selection(PlannedWork& work) {
  ComponentUses uses{{topology_.components.size(), std::vector<std::size_t>{}},
                     {topology_.components.size(), std::vector<std::size_t>{}}};
  for (std::size_t g = 0; g < topology_.groups.size(); ++g) {
    for (const std::size_t c : topology_.groups[g].component_members()) uses.groups[c].push_back(g);
  }
  for (std::size_t c = 0; c < topology_.components.size(); ++c) {
    for (const std::size_t host : topology_.components[c].hosts) uses.guests[host].push_back(c);
  }
  const std::size_t errors_before = diagnostics_.size();
  const Setting& selection = work.settings.at("of");
  std::set<std::size_t> claimed;
  for (std::vector<std::size_t>& member : work.members) {
    for (const std::size_t g : uses.groups[member.front()])
      check_members_can_leave(topology_.groups[g], selection.span);
    const std::vector<std::size_t>& domain_members = members_by_domain_[member.front()];
    const std::set<std::size_t> inside(domain_members.begin(), domain_members.end());
    for (const std::size_t c : domain_members) {
      if (topology_.components[c].is_network_node() && can_hand_over(c, inside, uses))
        member.push_back(c);
    }
    for (const std::size_t c : member) {
      if (claimed.insert(c).second) continue;
      diagnostics_.add_error(
          selection.span,
          fmt::format("'{}' is in two of the parts of work '{}'; expected it in one",
                      topology_.components[c].name, work.name));
      return false;
    }
  }
  for (const char* key : {"rolling", "bad", "resizes_to", "clients_follow"}) {
    if (!work.settings.is_explicit(key)) continue;
    diagnostics_.add_error(
        work.settings.at(key).key_span,
        fmt::format("'{}' is about the members of one group; expected the name of a group in 'of'",
                    key));
  }
  return diagnostics_.size() == errors_before;
}

/// Reports maintenance keys that need a load balancer, roles or a workload that group `g` lacks.
void Loader::check_group_maintenance(const Settings& s, std::size_t g) {
  const TopologyGroup& group = topology_.groups[g];
  const bool has_roles = group.policy->has_roles;
  if (has_roles) {
    diagnostics_.add_no_effect(s, "announced", "members hand over what they do before they leave");
    if (!group.policy->stores_data) {
      diagnostics_.add_no_effect(s, "clients_follow", "no member of the group is a primary");
    }
  } else if (!find_parameter(group.policy->schema, "detection")) {
    for (const char* key : {"grace", "announced", "clients_follow"}) {
      diagnostics_.add_no_effect(s, key, "nobody deals requests out to the members of this group");
    }
  } else if (group.settings.has("detection") && detects_perfectly(group.settings)) {
    for (const char* key : {"grace", "announced", "clients_follow"}) {
      diagnostics_.add_no_effect(
          s, key, "detection is perfect, so no request meets a member that has left");
    }
  }
  check_rolling_limits(s, group);
  if (!s.table("steps").empty() && group.settings.has("scaling")) {
    diagnostics_.add_error(
        s.at("steps").key_span,
        fmt::format("'steps' on group '{}' are not supported yet: scaling changes how "
                    "many members there are",
                    group.name));
  }
  check_resize(s, group);
  if (!has_roles && s.has("announced") && !s.boolean("announced")) {
    diagnostics_.add_no_effect(s, "clients_follow", "nobody is told that a member leaves");
  }
  if (s.has("bad") && group.shard) {
    diagnostics_.add_error(s.at("bad").key_span,
                           fmt::format("'bad' on group '{}' is not supported yet: it has shards",
                                       group.declared_name()));
  } else if (s.has("bad")) {
    const Settings& bad = s.map("bad");
    const bool returns_errors = bad.has("shows") && bad.text("shows") == "errors";
    if (!returns_errors)
      diagnostics_.add_no_effect(bad, "fails", "its members do not answer at all");
    if (!returns_errors)
      diagnostics_.add_no_effect(bad, "check", "it counts errors, and there are no answers");
    if (returns_errors && !(topology_.offered_per_s(g) > 0)) {
      diagnostics_.add_error(
          s.at("bad").key_span,
          fmt::format("'bad': no service with a workload passes group '{}', so no "
                      "request can fail",
                      group.name),
          group_workload_hint(topology_, g));
    }
  }
}

void Loader::read_maintenance() {
  for (const ResolvedMap& entry : resolved_.maps("work")) {
    const Settings& s = *entry.settings;
    if (!s.has("of") || !s.has("when") || !s.has("takes")) continue;
    PlannedWork work = make_planned_event(entry);
    if (work.members.empty()) continue;
    if (work.group ? !check_maintainable(topology_.groups[*work.group], s.name("of"))
                   : !expand_selection(work))
      continue;
    const Settings& when = s.map("when");
    for (const char* key : {"days", "day", "hours"}) {
      if (when.has("mean")) diagnostics_.add_no_effect(when, key, "the work comes at random");
      if (when.has("at")) diagnostics_.add_no_effect(when, key, "'at' says when the work begins");
    }
    if (work.group) check_group_maintenance(s, *work.group);
    check_member_counts(work);
    check_clients_follow(work);
    topology_.planned_work.push_back(std::move(work));
  }
}

}  // namespace nines
