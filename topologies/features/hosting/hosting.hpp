// Components that run on hosts (`runs_on`), and their disruption budgets.
//
// A component has at most one `anti_affinity`, one `affinity` and one `spread` rule. `priority`
// decides who gets room, but does not delay lower priorities. With `affinity`, the first component
// to move ignores whether the others will fit. A live migration takes no time, and a rolling update
// leaves each member on its host. Each pair of a guest and a possible host takes about 500 bytes. A
// move takes time for each host, or with rules, priorities, links or unequal requests for each
// guest.
#pragma once

#include <functional>
#include <map>

#include "engine/base/ids.hpp"
#include "models/mechanisms/hosting/hosts.hpp"
#include "topologies/features/name_resolver.hpp"
#include "topologies/features/system.hpp"

namespace nines {

/// True if `group` hosts components and is drained by maintenance or provisioning.
bool is_drained_host_group(const Topology& topology, std::size_t group);
/// True if any component runs on a member of `group`.
bool is_host_group(const Topology& topology, const TopologyGroup& group);
/// Sets the candidate hosts and the scheduler of each hosted component.
void resolve_hosts(Topology& topology, NameResolver& resolver, Diagnostics& diagnostics);
/// Assigns the components of a name range round-robin to the hosts present when a run begins.
/// Needs the members of all groups.
void assign_initial_hosts(Topology& topology, Diagnostics& diagnostics);
/// Reports each disruption `budget` that has no effect because no host of the group is drained.
void check_disruption_budgets(const Topology& topology, Diagnostics& diagnostics);
void check_hosting(const Topology& topology, Diagnostics& diagnostics);
/// The witness of a fixed quorum stores no writes, so two members and a witness need both members.
void warn_about_scheduler_with_witness(const Topology& topology, Diagnostics& diagnostics);
/// `hosted` is keyed by component index. `group_available` returns a group's availability signal.
/// Returns the fleets.
std::vector<std::shared_ptr<const Fleet>> compile_hosts(
    const Topology& topology, std::map<std::size_t, HostedComponent>& hosted,
    const std::function<SignalId(std::size_t group)>& group_available, const NetworkGraph& graph,
    System& system, ModelBuilder& model);

}  // namespace nines
