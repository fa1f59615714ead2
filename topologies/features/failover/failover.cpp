#include "topologies/features/failover/failover.hpp"

#include "topologies/features/replication/data_loss.hpp"

#include <algorithm>
#include <charconv>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/services/service_gates.hpp"

namespace nines {
namespace {

/// Returns the last number in `name`, or 1. Members get their fence devices by this number, which
/// stays the same when a name range is split or written out.
std::int64_t last_number_in(const std::string& name) {
  std::int64_t number = 1;
  if (const std::optional<NumberedName> parts = split_at_last_number(name))
    std::from_chars(parts->number.data(), parts->number.data() + parts->number.size(), number);
  return number;
}

class FailoverNameResolver {
 public:
  FailoverNameResolver(Topology& topology, NameResolver& names, Diagnostics& diagnostics)
      : topology_(topology), names_(names), diagnostics_(diagnostics) {}

  void resolve() {
    std::set<std::size_t> fenced;
    for (TopologyGroup& group : topology_.groups) {
      if (group.spec.failover_to) expand_failover_targets(group);
      for (const LocatedName& name : group.spec.failover_depends_on) {
        for (const ComponentOrGroupRef ref : resolve_failover_dependencies(name)) {
          if (ref.is_group && &topology_.groups[ref.index] == &group) {
            diagnostics_.add_error(
                name.span, Message("the failover of group '{}' cannot depend on the group "
                                   "itself; to require a majority of its members, use 'quorum'",
                                   name.name));
          } else {
            add_unique(group.failover_dependencies, ref);
          }
        }
      }
      if (!group.spec.fencing.is(true)) continue;
      const std::vector<std::size_t> members = group.component_members();
      fenced.insert(members.begin(), members.end());
      const auto has_device = [&](std::size_t c) {
        return !topology_.components[c].spec->fenced_by.empty();
      };
      // Validation rejects nested groups as members of a group with fencing.
      if (members.size() < group.members.size() || std::ranges::none_of(members, has_device))
        continue;
      for (const std::size_t c : members) group.fencing_levels.push_back(resolve_fencing_levels(c));
    }
    // Components of one name range share their settings, so report only a key that none of them
    // uses.
    std::set<const ComponentSpec*> used;
    for (const std::size_t c : fenced) used.insert(topology_.components[c].spec.get());
    for (const TopologyComponent& component : topology_.components) {
      if (component.spec->fenced_by.empty() || !used.insert(component.spec.get()).second) continue;
      diagnostics_.add_ineffective_key_error(
          component.spec->fenced_by,
          Message("'{}' is not a member of a group with 'fencing: true'", component.name));
    }
  }

 private:
  /// Replaces the patterns and sets in the group's `failover_to` with the names of its members.
  void expand_failover_targets(TopologyGroup& group) {
    const TopologyGroup& first_shard = group.shard ? *(&group - group.shard->index) : group;
    const std::vector<ComponentOrGroupRef>& members = first_shard.members_across_shards();
    std::vector<std::string> member_names;
    for (const ComponentOrGroupRef member : members)
      member_names.push_back(topology_.name_of(member));
    auto source = std::make_shared<Settings>(*group.source);
    for (auto& [key, list] :
         std::get<Settings>(source->values.at(group.spec.failover_to.key_name).value).values) {
      std::vector<LocatedName> expanded;
      for (const LocatedName& name : std::get<std::vector<LocatedName>>(list.value)) {
        const bool is_set = name.name.starts_with("domain:");
        const std::vector<std::size_t> in_domain =
            is_set ? names_.find_components(name) : std::vector<std::size_t>{};
        const std::size_t count_before = expanded.size();
        for (std::size_t m = 0; m < members.size(); ++m) {
          if (is_set ? !members[m].is_group && contains(in_domain, members[m].index)
                     : matches_glob(name.name, member_names[m]))
            expanded.push_back({member_names[m], name.span});
        }
        const bool is_reported = members.empty() || (is_set && in_domain.empty());
        if (expanded.size() > count_before || is_reported || &group != &first_shard) continue;
        diagnostics_.add_error(
            name.span,
            is_set || name.name.contains('*')
                ? Message("no member of group '{}' matches '{}'", group.declared_name(), name.name)
                : Message("'{}' is not a member of group '{}'", name.name, group.declared_name()),
            suggestion_for(name.name, member_names));
      }
      list.value = std::move(expanded);
    }
    group.spec = read_spec<GroupSpec>(*source);
    group.source = std::move(source);
  }

  /// Resolves a name or pattern to components, domains or an unsharded group, or reports an error.
  std::vector<ComponentOrGroupRef> resolve_failover_dependencies(const LocatedName& name) {
    std::vector<ComponentOrGroupRef> found;
    if (!name.name.contains('*')) {
      const std::optional<ComponentOrGroupRef> ref = names_.resolve_dependency(name, true);
      if (ref && ref->is_group && topology_.groups[ref->index].shard) {
        names_.report_sharded_group_not_allowed(name);
      } else if (ref) {
        found.push_back(*ref);
      }
      return found;
    }
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& component = topology_.components[c];
      const bool is_candidate =
          component.has_network_role(NetworkRole::domain) ||
          (component.is_network_node() && !component.has_network_role(NetworkRole::client));
      if (is_candidate && (matches_glob(name.name, component.name) ||
                           matches_glob(name.name, component.declared_name())))
        found.push_back({false, c});
    }
    if (found.empty()) {
      names_.report_unknown_name(name, "component or domain",
                                 [&] { return names_.possible_member_names(); });
    }
    return found;
  }

  std::vector<std::vector<ComponentOrGroupRef>> resolve_fencing_levels(std::size_t c) {
    const TopologyComponent& component = topology_.components[c];
    std::vector<std::vector<ComponentOrGroupRef>> levels;
    for (const TaggedNames& level : component.spec->fenced_by) {
      std::vector<ComponentOrGroupRef> devices;
      for (const LocatedName& name : level.names)
        append(devices, resolve_failover_dependencies(name));
      if (devices.empty()) continue;
      if (level.tag.empty() && devices.size() > 1) {
        diagnostics_.add_error(
            level.span,
            Message("'{}' matches several fence devices; expected one, or 'spread' or 'all'",
                    level.names.front().name),
            hint_to_write("write {}; each component of a name range then has its own device",
                          fmt::format("{{spread: {}}}", level.names.front().name)));
      }
      if (level.tag == "spread") {
        const std::int64_t offset =
            last_number_in(component.name) - last_number_in(topology_.name_of(devices.front()));
        const auto count = static_cast<std::int64_t>(devices.size());
        devices = {devices[static_cast<std::size_t>((offset % count + count) % count)]};
      }
      if (contains(devices, ComponentOrGroupRef{false, c})) {
        diagnostics_.add_error(level.span,
                               Message("'{}' cannot be its own fence device; for a device that "
                                       "shares its power, name the domain that supplies it",
                                       component.name));
      }
      levels.push_back(std::move(devices));
    }
    return levels;
  }

  Topology& topology_;
  NameResolver& names_;
  Diagnostics& diagnostics_;
};

/// Builds, for each member of a group, the signal that it can use certain components and groups.
class FailoverAccessCompiler {
 public:
  FailoverAccessCompiler(const Topology& topology, const System& system, std::size_t g,
                         const NetworkGraph& graph,
                         const std::function<SignalId(ComponentOrGroupRef)>& availability,
                         ModelBuilder& model)
      : topology_(topology),
        system_(system),
        group_(topology.groups[g]),
        graph_(graph),
        availability_(availability),
        model_(model) {}

  /// Returns one signal per member, true while all `targets` are available and within its reach.
  std::vector<SignalId> access_signals(const std::string& name,
                                       const std::vector<ComponentOrGroupRef>& targets) {
    std::vector<SignalId> available;
    for (const ComponentOrGroupRef target : targets) available.push_back(availability_(target));
    const SignalId all_available = model_.all_of(name, available);
    std::vector<SignalId> signals;
    for (const ComponentOrGroupRef member : group_.members) {
      const std::string prefix = fmt::format("{}/{}", name, topology_.name_of(member));
      std::vector<SignalId> conditions{all_available};
      for (const ComponentOrGroupRef target : targets) {
        const SignalId route = route_signal(prefix, topology_.leaf_components(member), target);
        if (route != kNone<SignalId>) conditions.push_back(route);
      }
      signals.push_back(model_.all_of(prefix, conditions));
    }
    return signals;
  }

  /// Returns one signal per member, true while it reaches `target`; kNone: always.
  std::vector<SignalId> route_signals(const std::string& name, ComponentOrGroupRef target) {
    std::vector<SignalId> signals;
    for (const ComponentOrGroupRef member : group_.members) {
      signals.push_back(route_signal(fmt::format("{}/{}", name, topology_.name_of(member)),
                                     topology_.leaf_components(member), target));
    }
    return signals;
  }

  bool has_links(ComponentOrGroupRef ref) const {
    return std::ranges::all_of(topology_.leaf_components(ref),
                               [&](std::size_t c) { return linked_.contains(c); });
  }

  /// Returns the signal that one of `sources` reaches `target` or, if that is a group, enough of
  /// its serving members. kNone: always, because the target or the sources have no link.
  SignalId route_signal(const std::string& prefix, const std::vector<std::size_t>& sources,
                        ComponentOrGroupRef target) {
    const std::string name = fmt::format("{} reaches {}", prefix, topology_.name_of(target));
    const auto is_linked = [&](std::size_t c) { return linked_.contains(c); };
    if (!std::ranges::all_of(sources, is_linked) || !has_links(target)) return kNone<SignalId>;
    if (!target.is_group) {
      if (std::ranges::count(sources, target.index) > 0) return kNone<SignalId>;
      std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs;
      for (const std::size_t source : sources)
        pairs.emplace_back(&system_.components[source], &system_.components[target.index]);
      return model_.any_of(name, compile_reachability(name + "/route", graph_, pairs, model_));
    }
    const std::vector<ComponentOrGroupRef>& members = topology_.groups[target.index].members;
    std::vector<SignalId> options;
    for (std::size_t m = 0; m < members.size(); ++m) {
      const CompiledGroup::Member& member = system_.groups[target.index].members[m];
      std::vector<SignalId> conditions = member.conditions;
      conditions.push_back(availability_(members[m]));
      const VariableId role =
          member.receives_requests != kNone<VariableId> ? member.receives_requests : member.active;
      if (role != kNone<VariableId>) conditions.push_back(model_.nonzero_signal(role));
      const SignalId route = route_signal(name, sources, members[m]);
      if (route != kNone<SignalId>) conditions.push_back(route);
      options.push_back(model_.all_of(fmt::format("{}/{}", name, m), conditions));
    }
    return add_min_healthy_gate(name, system_.groups[target.index], options, model_);
  }

 private:
  const Topology& topology_;
  const System& system_;
  const TopologyGroup& group_;
  const NetworkGraph& graph_;
  const std::function<SignalId(ComponentOrGroupRef)>& availability_;
  ModelBuilder& model_;
  std::set<std::size_t> linked_ = topology_.link_endpoints();
};

}  // namespace

void resolve_heartbeat_paths_and_witnesses(Topology& topology, NameResolver& names) {
  for (TopologyGroup& group : topology.groups) {
    if (group.spec.detects_by(DetectionMethod::heartbeat)) {
      for (const LocatedName& hop : group.spec.detection->heartbeat->over)
        append(group.heartbeat_switches, names.find_components(hop));
    }
    if (!group.spec.witness) continue;
    const LocatedName& name = *group.spec.witness;
    const auto witness = names.component_by_name.find(name.name);
    if (witness == names.component_by_name.end()) {
      names.report_unknown_name(name, "component", [&] {
        std::vector<std::string> listed = names.possible_member_names();
        for (const LocatedName& member : group.spec.members) {
          std::erase_if(listed,
                        [&](const auto& other) { return matches_glob(member.name, other); });
        }
        return listed;
      });
    } else {
      group.quorum_witness = witness->second;
    }
  }
}

void resolve_failover_names(Topology& topology, NameResolver& names, Diagnostics& diagnostics) {
  FailoverNameResolver(topology, names, diagnostics).resolve();
}

void add_failover_inputs(const Topology& topology, const System& system, std::size_t g,
                         const NetworkGraph& graph,
                         const std::function<SignalId(ComponentOrGroupRef)>& availability,
                         PolicyInputs& inputs, ModelBuilder& model) {
  const TopologyGroup& group = topology.groups[g];
  const bool may_split_writes = system.groups[g].has_network &&
                                group.policy->uses_replication_streams &&
                                !std::ranges::all_of(inputs.write_sources, &WriteSource::is_routed);
  const std::optional<ComponentOrGroupRef> writer =
      may_split_writes ? first_dependent_writer(topology, g) : std::nullopt;
  if (group.failover_dependencies.empty() && group.fencing_levels.empty() && !writer) return;
  FailoverAccessCompiler compiler(topology, system, g, graph, availability, model);
  if (writer) inputs.reaches_writer = compiler.route_signals(group.name + "/writer", *writer);
  if (!group.failover_dependencies.empty()) {
    inputs.reaches_failover_dependencies =
        compiler.access_signals(group.name + "/failover dependencies", group.failover_dependencies);
    inputs.has_path_to_arbiter =
        compiler.has_links({true, g}) &&
        std::ranges::any_of(group.failover_dependencies,
                            [&](ComponentOrGroupRef ref) { return compiler.has_links(ref); });
  }
  for (std::size_t m = 0; m < group.fencing_levels.size(); ++m) {
    std::vector<std::vector<SignalId>>& levels = inputs.fencing_levels.emplace_back();
    for (const std::vector<ComponentOrGroupRef>& devices : group.fencing_levels[m]) {
      const std::string name = fmt::format("{}/{}/fencing level {}", group.name,
                                           topology.name_of(group.members[m]), levels.size() + 1);
      levels.push_back(compiler.access_signals(name, devices));
    }
  }
}

void require_paths_for_backups(const Topology& topology, System& system, std::size_t g,
                               const NetworkGraph& graph,
                               const std::function<SignalId(ComponentOrGroupRef)>& availability,
                               ModelBuilder& model) {
  std::vector<CompiledBackup>& backups = system.groups[g].backups;
  const TopologyGroup& group = topology.groups[g];
  for (std::size_t b = 0; system.groups[g].has_network && b < backups.size(); ++b) {
    std::optional<ComponentOrGroupRef> source{{true, g}};
    for (std::size_t original = 0; original < backups.size(); ++original) {
      if (backups[b].spec.is_copy_of(backups[original].spec))
        source = group.backup_keepers[original];
    }
    if (!source || !group.backup_keepers[b]) continue;
    const std::string name = fmt::format("{}/path of backup {}", group.name, b + 1);
    const SignalId path =
        FailoverAccessCompiler(topology, system, g, graph, availability, model)
            .route_signal(name, topology.leaf_components(*source), *group.backup_keepers[b]);
    if (path != kNone<SignalId>)
      backups[b].is_working = model.all_of(name, {backups[b].is_working, path});
  }
}

void warn_about_failover_votes(const TopologyGroup& group, Diagnostics& diagnostics) {
  const GroupSpec& s = group.spec;
  if (group.shard && group.shard->primaries_vote) {
    if (s.voters || group.shard->index > 0) return;
    diagnostics.add_warning(
        group.span,
        Message("a replica in '{}' is promoted only if a majority of the group's primaries "
                "vote for it, as in Redis Cluster",
                group.declared_name()),
        hint_to_write("write {} or voters: none; with none, each shard fails over independently",
                      "voters: primaries"));
    return;
  }
  if (!s.quorum.is(true) || s.witness || group.members.size() != 2) return;
  if (group.shard && group.shard->index > 0) return;
  diagnostics.add_warning(
      s.quorum.key_span,
      Message(
          "'{}' never fails over: if one of its two members fails, the survivor is not a majority",
          group.declared_name()),
      hint_to_write("write {}; to keep the quorum, add a third member or a 'witness'",
                    "quorum: false"));
}

void warn_about_missing_lease(const Topology& topology, const TopologyGroup& group,
                              Diagnostics& diagnostics) {
  const GroupSpec& s = group.spec;
  if (!s.dependencies.reserve || !s.replication || !s.detects_by(DetectionMethod::heartbeat) ||
      s.lease || s.failover_depends_on || (group.shard && group.shard->index > 0) ||
      group.dependencies.size() != 1)
    return;
  const ComponentOrGroupRef needed = group.dependencies[0][0];
  if (!topology.link_endpoints().contains(topology.leaf_components(needed).front())) return;
  diagnostics.add_warning(
      s.dependencies.depends_on.key_span,
      Message("'{}' does not fail over if only its primary loses the path to '{}'",
              group.declared_name(), topology.name_of(needed)),
      "if that decides failovers, name it in 'failover_depends_on' instead, and replace "
      "'ride_through' with 'lease'");
}

void warn_about_instant_switchover(const Topology& topology, const TopologyGroup& group,
                                   Diagnostics& diagnostics) {
  const GroupSpec& s = group.spec;
  if (!group.policy->has_active_standby_roles || s.automatic.value_or(1.0) > 0 ||
      s.failover.is_explicit() || group.members.size() < 2 ||
      (group.shard && group.shard->index > 0))
    return;
  const std::vector<std::size_t> members = group.component_members();
  const auto work = std::ranges::find_if(topology.planned_work, [&](const PlannedWork& candidate) {
    return std::ranges::any_of(candidate.components_by_target, [&](const auto& components) {
      return std::ranges::find_first_of(components, members) != components.end();
    });
  });
  if (work == topology.planned_work.end()) return;
  diagnostics.add_warning(
      s.automatic.key_span,
      Message("maintenance '{}' switches '{}' over without any downtime: a planned switchover "
              "takes the 'failover' time, not 'manual_failover'",
              work->name, group.declared_name()),
      s.detection.is_explicit() ? write_hint("failover: 30s")
                                : manual_hint("write failover: 30s and detection: perfect"));
}

}  // namespace nines
