// Where writes are stored and what destroys them: `destroys_data`, backups, and the groups that get
// writes as a dependency.
//
// Backups and snapshots at random intervals each cost an event. At a constant interval they are
// computed instead, if `ship` is constant too.
#pragma once

#include <functional>
#include <vector>

#include "topologies/features/name_resolver.hpp"
#include "topologies/features/system.hpp"

namespace nines {

void resolve_backup_keepers(Topology& topology, NameResolver& names);
/// Reports a `destroys_data` that reaches neither a group's data nor a backup, and backups that
/// cannot be taken.
void check_data_loss_modes(const Topology& topology, Diagnostics& diagnostics);

struct WrittenDependency {
  std::size_t group = 0;
  ComponentOrGroupRef writer;  ///< depends on the group; the client, if the service itself does
  double share = 1.0;          ///< of the path's writes; below 1 for a shard
};
/// Returns the groups that store the writes of `path`, if no group on the path does: the first ones
/// that store data along each chain of dependencies and nested groups. So the database behind web
/// servers gets the writes, but the configuration store behind that database does not.
std::vector<WrittenDependency> written_dependencies(const Topology& topology,
                                                    const TopologyService& service,
                                                    const RequestPath& path);

/// Returns the first `writer` of group `g`, if it gets writes as a dependency.
std::optional<ComponentOrGroupRef> first_dependent_writer(const Topology& topology, std::size_t g);

/// Sets `suppliers` and `only_stores_copies` of all groups.
void link_groups_to_suppliers(const Topology& topology, System& system);
/// Sets `data_loss_modes` and `storage_has_data`. Needs the component's domains and storage wired.
void collect_data_loss_modes(const Topology& topology, std::size_t c, System& system);
/// Adds the `data_complete_signals` of each component to those of the disks and domains that can
/// destroy its data, whose failure thus lasts until the data is back. Likewise for the hosts and
/// domains around a disk that can become stale. Call it after all wiring.
void extend_data_signals_to_destroyers(const Topology& topology, System& system);
/// Needs all components and groups wired.
std::vector<CompiledBackup> compile_backups(
    const Topology& topology, const TopologyGroup& group, const System& system,
    const std::function<SignalId(ComponentOrGroupRef)>& availability_of);

}  // namespace nines
