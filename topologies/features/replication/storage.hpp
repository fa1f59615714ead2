// Data that is kept on something else: `data_on`.
#pragma once

#include <map>
#include <vector>

#include "topologies/features/name_resolver.hpp"

namespace nines {

/// Sets `storage` to what `data_on` names, and adds it to the dependencies. Needs those resolved.
void add_storage_dependencies(Topology& topology, NameResolver& names);
/// Checks `storage`, and replaces a group of controllers with what is behind it. Needs the members.
void resolve_storage(Topology& topology, Diagnostics& diagnostics);
/// Returns the storage of the members of `group`, if all have the same.
std::optional<ComponentOrGroupRef> storage_behind(const Topology& topology,
                                                  const TopologyGroup& group);
/// True if `dependency` comes from `data_on` alone, so that no `ride_through` bridges it.
bool is_only_needed_for_data(const Topology& topology, const TopologyComponent& component,
                             const AnyOfDependency& dependency);

/// Returns the components of `holder`, and those that keep their data, at any depth.
std::vector<std::size_t> with_storage(const Topology& topology, ComponentOrGroupRef holder);
/// Returns the domains that destroy data and contain every host that `guest` can run on. Without
/// `data_on`, its disks are taken to be in there too.
std::vector<std::size_t> domains_that_erase_guest(const Topology& topology, std::size_t guest);
/// Returns `component` and the domains around its data. Ends even if the domains form a cycle.
std::vector<std::size_t> with_enclosing_domains(const Topology& topology, std::size_t component);
/// True if a failure or a move can destroy the data of `holder`, or of a part of it.
bool can_be_erased(const Topology& topology, ComponentOrGroupRef holder);

/// Returns the components that hold the replicas or the backups of `group`.
std::vector<std::size_t> holders_of(const TopologyGroup& group);

using StorageByComponent = std::map<std::size_t, ComponentOrGroupRef>;
/// Returns the `data_on` keys that are omitted, and that would put the data of `holder` on storage
/// that can be destroyed. They follow the dependencies of `group`, of components and of hosts.
StorageByComponent presumed_storage(const Topology& topology, const TopologyGroup& group,
                                    std::size_t holder);

/// Reports replicas on a group that can lose some of its writes, since only a total loss reaches
/// them.
void check_storage_keeps_all_writes(const Topology& topology, Diagnostics& diagnostics);

}  // namespace nines
