#include "topologies/features/replication/data_loss.hpp"

#include <algorithm>
#include <set>
#include <string>

#include "engine/base/lists.hpp"
#include "engine/base/reachable.hpp"
#include "models/declarations/hint.hpp"
#include "models/mechanisms/replication/backup_transfers.hpp"
#include "topologies/features/replication/pools.hpp"
#include "topologies/features/replication/storage.hpp"

namespace nines {
namespace {

/// Returns the components that hold data or backups, and the domains around them.
std::set<std::size_t> data_holders(const Topology& topology) {
  std::set<std::size_t> holders;
  for (const TopologyGroup& group : topology.groups) {
    for (const std::size_t holder : holders_of(group)) {
      if (holders.contains(holder)) continue;
      for (const std::size_t c : with_storage(topology, {false, holder})) {
        for (const std::size_t around : with_enclosing_domains(topology, c)) holders.insert(around);
      }
    }
    for (const std::optional<ComponentOrGroupRef>& keeper : group.backup_keepers) {
      if (!keeper || !keeper->is_group) continue;
      const std::vector<std::size_t> members = topology.groups[keeper->index].component_members();
      for (const std::size_t c : with_storage(topology, *keeper)) {
        for (const std::size_t around : with_enclosing_domains(topology, c)) {
          if (!contains(members, around)) holders.insert(around);
        }
      }
    }
  }
  return holders;
}

/// Returns a hint if a replica or a backup seems to be kept on `storage`.
Hint data_on_hint(const Topology& topology, std::size_t storage) {
  for (const TopologyGroup& group : topology.groups) {
    for (const std::size_t holder : holders_of(group)) {
      for (const auto& [c, presumed] : presumed_storage(topology, group, holder)) {
        if (presumed != ComponentOrGroupRef{false, storage}) continue;
        return write_hint_in(NameKind::component, topology.components[c].name,
                             fmt::format("data_on: {}", topology.components[storage].name));
      }
    }
  }
  return {};
}

void check_backup_transfer(const BackupSpec& backup, const std::vector<BackupSpec>& all,
                           Diagnostics& diagnostics) {
  if (backup.every && backup.every->mean() > 0 &&
      !(backup.mean_ship_s() / backup.every->mean() <= kMaxBackupsInTransit)) {
    diagnostics.add_error(backup.ship.value_span,
                          Message("'ship' can be at most {} times 'every'", kMaxBackupsInTransit));
  }
  const BackupSpec* copy = &backup;
  for (std::size_t step = 0; copy->from && step < all.size(); ++step) {
    const auto original =
        std::ranges::find_if(all, [&](const auto& b) { return copy->is_copy_of(b); });
    if (original == all.end()) {
      std::vector<std::string> names;
      for (const BackupSpec& b : all) names.push_back(b.name_in_references());
      std::erase(names, backup.name_in_references());
      if (step > 0) return;
      diagnostics.add_error(backup.from->span,
                            Message("the group has no backup named '{}'", backup.from->name),
                            suggestion_for(backup.from->name, names));
      return;
    }
    copy = &*original;
    if (copy != &backup) continue;
    diagnostics.add_error(backup.from->span,
                          "this backup is a copy of itself; remove 'from' from the backup that "
                          "reads the group");
    return;
  }
}

/// Returns the modes that destroy a backup of `group` on the component or domain `keeper`. A
/// common cause that destroys the group's data is as bad for the keeper, unless its mode says no.
std::vector<FailureModeId> modes_that_destroy_backup(const Topology& topology,
                                                     const TopologyGroup& group,
                                                     const System& system, std::size_t keeper) {
  const auto destroys_members = [&](const std::string& mode_name) {
    return std::ranges::any_of(group.component_members(), [&](std::size_t member) {
      return std::ranges::any_of(topology.components[member].failure_modes(), [&](const auto& m) {
        return m.name.name == mode_name && m.destroys_data.is(true);
      });
    });
  };
  const TopologyComponent& declared = topology.components[keeper];
  std::vector<FailureModeId> modes = system.components[keeper].data_loss_modes;
  for (const std::size_t domain : with_enclosing_domains(topology, keeper)) {
    for (const CompiledFailureMode& cause : system.components[domain].failure_modes) {
      const std::string& struck = cause.triggered_member_mode;
      if (struck.empty() || !destroys_members(struck)) continue;
      if (declared.has_network_role(NetworkRole::domain)) modes.push_back(cause.id);
      const bool is_unstated = std::ranges::any_of(declared.failure_modes(), [&](const auto& m) {
        return m.name.name == struck && !m.destroys_data.has_value();
      });
      for (const CompiledFailureMode& mode : system.components[keeper].failure_modes) {
        if (is_unstated && mode.effective_mode_name == struck) modes.push_back(mode.id);
      }
    }
  }
  return modes;
}

/// Sets what destroys a backup on a component, a domain, or a group without data of its own, such
/// as two controllers. A group loses it to whatever erases all its members at once.
void set_causes_of_loss(const Topology& topology, const TopologyGroup& group, const System& system,
                        ComponentOrGroupRef keeper, CompiledBackup& backup) {
  const std::vector<std::size_t> members = topology.leaf_components(keeper);
  backup.destroying_modes = modes_that_destroy_backup(topology, group, system, members.front());
  backup.keeper_has_data = system.components[members.front()].storage_has_data;
  for (const std::size_t member : members) {
    const auto modes = modes_that_destroy_backup(topology, group, system, member);
    std::erase_if(backup.destroying_modes, [&](FailureModeId m) { return !contains(modes, m); });
    if (system.components[member].storage_has_data != backup.keeper_has_data)
      backup.keeper_has_data = kNone<SignalId>;
  }
}

std::vector<ComponentId> backup_destroyers(const Topology& topology, const System& system,
                                           const CompiledBackup& backup,
                                           ComponentOrGroupRef keeper) {
  std::vector<FailureModeId> modes = backup.destroying_modes;
  if (backup.keeper_has_data != kNone<SignalId>) {
    for (const std::size_t c : with_storage(topology, keeper))
      append(modes, system.components[c].data_loss_modes);
  }
  std::vector<ComponentId> destroyers;
  for (const CompiledComponent& component : system.components) {
    const auto destroys = [&](const CompiledFailureMode& mode) { return contains(modes, mode.id); };
    if (std::ranges::any_of(component.failure_modes, destroys)) destroyers.push_back(component.id);
  }
  return destroyers;
}

}  // namespace

void resolve_backup_keepers(Topology& topology, NameResolver& names) {
  for (TopologyGroup& group : topology.groups) {
    const bool reports_errors = !group.shard || group.shard->index == 0;
    for (const BackupSpec& backup : group.spec.all_backups()) {
      group.backup_keepers.push_back(
          backup.by ? names.resolve_dependency(*backup.by, reports_errors) : std::nullopt);
    }
  }
}

void check_data_loss_modes(const Topology& topology, Diagnostics& diagnostics) {
  const std::set<std::size_t> holders = data_holders(topology);
  std::set<std::uint32_t> reported;  // source offsets, so that a name range is reported once
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (holders.contains(c)) continue;
    const TopologyComponent& component = topology.components[c];
    std::vector<const FlagField*> keys;
    if (component.spec->runs_on) keys.push_back(&component.spec->runs_on->destroys_data);
    for (const FailureSpec& mode : component.failure_modes()) {
      if (!mode.strike) keys.push_back(&mode.destroys_data);
    }
    for (const FlagField* const key : keys) {
      if (!key->is(true) || !reported.insert(key->value_span.begin).second) continue;
      diagnostics.add_ineffective_key_error(
          *key,
          Message(
              "'{}' holds neither a backup nor the data of a group (raid, pool, primary_replica, "
              "multi_primary, quorum, queue)",
              component.declared_name()),
          data_on_hint(topology, c));
    }
  }
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    if (group.shard && group.shard->index > 0) continue;
    const std::vector<BackupSpec> backups = group.spec.all_backups();
    for (std::size_t b = 0; b < backups.size(); ++b) {
      if (backups[b].every && !(backups[b].every->mean() > 0)) {
        diagnostics.add_error(backups[b].every.value_span, "'every' must be greater than 0",
                              write_hint("1min"));
      }
      check_backup_transfer(backups[b], backups, diagnostics);
      if (group.backup_keepers[b] != ComponentOrGroupRef{true, g}) continue;
      diagnostics.add_error(backups[b].by.value_span,
                            Message("group '{}' cannot keep its own backup; expected one of its "
                                    "members, or something outside it",
                                    group.declared_name()));
    }
  }
}

std::vector<WrittenDependency> written_dependencies(const Topology& topology,
                                                    const TopologyService& service,
                                                    const RequestPath& path) {
  if (path.request_class == RequestClass::reads ||
      (service.has_workload() && !(service.spec.writes_per_s() > 0)))
    return {};
  const ComponentOrGroupRef client{false, service.client_component};
  std::vector<std::pair<ComponentOrGroupRef, ComponentOrGroupRef>> pending;  // target, writer
  for (const RequestStep& step : path.queue ? path.queue->downstream_steps : path.steps) {
    for (const std::size_t g : step.groups) {
      if (topology.groups[g].policy->stores_data) return {};
      pending.push_back({{true, g}, client});
    }
  }
  const auto follow = [&](const std::vector<AnyOfDependency>& clauses, ComponentOrGroupRef writer) {
    for (const AnyOfDependency& clause : clauses) {
      for (const ComponentOrGroupRef target : clause) pending.emplace_back(target, writer);
    }
  };
  if (!path.queue) follow(service.dependencies, client);
  std::vector<WrittenDependency> written;
  std::set<ComponentOrGroupRef> visited;
  while (!pending.empty()) {
    const auto [ref, writer] = pending.back();
    pending.pop_back();
    if (!visited.insert(ref).second) continue;
    if (!ref.is_group) {
      follow(topology.components[ref.index].dependencies, ref);
      continue;
    }
    const TopologyGroup& group = topology.groups[ref.index];
    if (!group.policy->stores_data) {
      follow({group.members}, writer);
      follow(group.dependencies, ref);
    } else if (!group.policy->buffers_writes) {  // without consumers, a queue would only fill up
      const std::size_t shards = group.shard ? group.shard->shard_count : 1;
      written.push_back({ref.index, writer, 1.0 / static_cast<double>(shards)});
      if (group.shard && group.shard->index + 1 < shards)
        pending.push_back({{true, ref.index + 1}, writer});
    }
  }
  return written;
}

std::optional<ComponentOrGroupRef> first_dependent_writer(const Topology& topology, std::size_t g) {
  for (const TopologyService& service : topology.services) {
    for (const RequestPath& path : service.paths) {
      for (const WrittenDependency& written : written_dependencies(topology, service, path)) {
        if (written.group == g) return written.writer;
      }
    }
  }
  return std::nullopt;
}

void collect_data_loss_modes(const Topology& topology, std::size_t c, System& system) {
  const TopologyComponent& declared = topology.components[c];
  CompiledComponent& component = system.components[c];
  for (const CompiledFailureMode& mode : component.failure_modes) {
    if (mode.destroys_data) component.data_loss_modes.push_back(mode.id);
  }
  for (const std::size_t domain : declared.failure_domains)
    append(component.data_loss_modes, system.components[domain].data_loss_modes);
  for (const std::size_t domain : domains_that_erase_guest(topology, c)) {
    for (const FailureModeId mode : system.components[domain].data_loss_modes)
      add_unique(component.data_loss_modes, mode);
  }
  if (!declared.storage) return;
  if (!declared.storage->is_group) {
    const CompiledComponent& storage = system.components[declared.storage->index];
    for (const FailureModeId mode : storage.data_loss_modes)
      add_unique(component.data_loss_modes, mode);
    component.storage_has_data = storage.storage_has_data;
  } else if (const auto& measures = system.groups[declared.storage->index].replication_measures) {
    component.storage_has_data = measures->has_data;
  }
}

void extend_data_signals_to_destroyers(const Topology& topology, System& system) {
  using Refs = std::vector<ComponentOrGroupRef>;
  // One disk and a read error can erase an array. Other groups need several failures, and a large
  // pool always has a failed disk, which would be blamed for every resync above it.
  const auto add_storage = [&](ComponentOrGroupRef ref, Refs& next) {
    if (!ref.is_group) {
      if (const auto& storage = topology.components[ref.index].storage) next.push_back(*storage);
    } else if (topology.groups[ref.index].policy->is_disk_array) {
      append(next, topology.groups[ref.index].members);
    }
  };
  std::map<ComponentId, std::set<SignalId>> by_destroyer;
  for (std::size_t c = 0; c < system.components.size(); ++c) {
    const CompiledComponent& holder = system.components[c];
    const std::vector<SignalId>& signals = holder.data_complete_signals;
    if (signals.empty()) continue;
    for (const ComponentOrGroupRef below : reachable_from(Refs{{false, c}}, add_storage)) {
      if (below.is_group) continue;
      for (const FailureModeId mode : system.components[below.index].data_loss_modes) {
        const ComponentId destroyer = system.model->failure_modes[index(mode)].component;
        if (destroyer != holder.id) by_destroyer[destroyer].insert(signals.begin(), signals.end());
      }
    }
  }
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    if (!topology.groups[g].policy->is_disk_array) continue;
    const std::vector<CompiledGroup::Member>& disks = system.groups[g].members;
    if (disks.front().has_caught_up == kNone<SignalId>) continue;
    for (const auto& [carrier, positions] : disks_by_carrier(topology, topology.groups[g])) {
      if (positions.size() == disks.size()) continue;  // without it, the array takes no writes
      const CompiledComponent& host = system.components[carrier];
      for (const std::size_t m : positions) {
        if (disks[m].component != &host) by_destroyer[host.id].insert(disks[m].has_caught_up);
      }
    }
  }
  for (CompiledComponent& component : system.components)
    append(component.data_complete_signals, by_destroyer[component.id]);
}

void link_groups_to_suppliers(const Topology& topology, System& system) {
  std::set<ComponentOrGroupRef> storage;
  std::set<std::size_t> holders;
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    std::set<ComponentOrGroupRef> suppliers;
    if (group.spec.needs_lease_to_serve())
      suppliers.insert(group.failover_dependencies.begin(), group.failover_dependencies.end());
    for (const std::size_t holder : holders_of(group)) {
      const bool is_member = contains(group.members, ComponentOrGroupRef{false, holder});
      for (ComponentOrGroupRef ref{false, holder};
           !ref.is_group && topology.components[ref.index].storage;) {
        holders.insert(ref.index);
        storage.insert(ref = *topology.components[ref.index].storage);
        if (is_member) suppliers.insert(ref);
      }
    }
    for (const std::optional<ComponentOrGroupRef>& keeper : group.backup_keepers) {
      if (!keeper) continue;
      storage.insert(*keeper);
      if (!keeper->is_group || topology.groups[keeper->index].policy->stores_data) continue;
      if (const auto behind = storage_behind(topology, topology.groups[keeper->index]))
        storage.insert(*behind);
    }
    for (const ComponentOrGroupRef supplier : suppliers) {
      for (const std::size_t c : with_storage(topology, supplier))
        system.groups[g].suppliers.push_back(system.components[c].id);
    }
    std::erase(system.groups[g].suppliers, kNone<ComponentId>);
  }
  if (storage.empty()) return;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const std::optional<ComponentOrGroupRef>& own = topology.components[c].storage;
    const bool is_controller = topology.components[c].has_network_role(NetworkRole::storage);
    if (own && !holders.contains(c) && !is_controller)
      storage.erase(*own);  // no other group answers for that data
  }
  for (const TopologyService& service : topology.services) {
    for (const std::size_t g : service.groups()) storage.erase({true, g});
  }
  for (const ComponentOrGroupRef ref : storage) {
    if (ref.is_group && topology.groups[ref.index].policy->stores_data)
      system.groups[ref.index].only_stores_copies = !first_dependent_writer(topology, ref.index);
  }
}

std::vector<CompiledBackup> compile_backups(
    const Topology& topology, const TopologyGroup& group, const System& system,
    const std::function<SignalId(ComponentOrGroupRef)>& availability_of) {
  std::vector<CompiledBackup> backups;
  for (BackupSpec& spec : group.spec.all_backups()) {
    const std::optional<ComponentOrGroupRef>& keeper = group.backup_keepers[backups.size()];
    CompiledBackup& backup = backups.emplace_back(CompiledBackup{std::move(spec)});
    if (!keeper) continue;
    backup.is_working = availability_of(*keeper);
    if (!keeper->is_group || !topology.groups[keeper->index].policy->stores_data) {
      set_causes_of_loss(topology, group, system, *keeper, backup);
    } else if (const auto& measures = system.groups[keeper->index].replication_measures) {
      backup.keeper_has_data = measures->has_data;
    }
    backup.destroyers = backup_destroyers(topology, system, backup, *keeper);
  }
  return backups;
}

}  // namespace nines
