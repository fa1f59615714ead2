// Replicated groups, their replication streams and their backups.
//
// Simplifications: of the in-sync replicas, the one with the lowest mean lag is promoted, even if
// another is ahead; of those catching up, the most recently disconnected. A replica dropped from an
// in-sync set is not promoted even if it missed no writes, and replicas outside a set that
// `acknowledged_by` limits have no lag. If the last replica of a chain is promoted while one with
// more writes is down, that one rejoins without a resync although it has diverged.
#pragma once

#include <functional>
#include <vector>

#include "topologies/features/name_resolver.hpp"

namespace nines {

void resolve_replication_streams(Topology& topology, NameResolver& names);
/// Validates replicated groups and replication streams.
void check_replicated_groups(const Topology& topology, const std::vector<GroupFacts>& facts,
                             Diagnostics& diagnostics);
void warn_about_missing_replica(const Topology& topology, const TopologyGroup& group,
                                Diagnostics& diagnostics);
void warn_about_unpromoted_replicas(const Topology& topology, Diagnostics& diagnostics);
/// Attaches each stream to the member that it feeds. `wired_component` compiles a component.
void attach_replication_streams(
    const Topology& topology, const TopologyGroup& declared,
    const std::function<const CompiledComponent*(std::size_t)>& wired_component,
    CompiledGroup& group);

void warn_about_skipped_snapshots(const Topology& topology, Diagnostics& diagnostics);

}  // namespace nines
