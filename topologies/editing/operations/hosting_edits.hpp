// Edits of where a server runs, where it keeps its data, and where that data is backed up.
#pragma once

#include "topologies/editing/operations/topology_edits.hpp"

namespace nines {

/// True for a node that has guests, or is named "host…". Hosts have no kind of their own.
bool is_host(const Topology& topology, std::size_t component);
/// Returns the hosts that could stand in for `host`, itself first: those of its guests, or else the
/// ungrouped nodes whose names differ only in their number.
std::vector<std::size_t> cluster_of(const Topology& topology, std::size_t host);

/// Makes `guests` virtual machines on `hosts`. They lose their links, racks and hardware failures,
/// which are now those of the hosts. One guest starts on the first host; several are spread.
bool run_on_hosts(EditableDocument& edit, const ElementNames& guests, const ElementNames& hosts);
/// Returns the other hosts that `guest` could run on: those that have guests, and are like one of
/// its own by name.
std::vector<std::size_t> other_hosts_for(const Topology& topology, const TopologyComponent& guest);

/// Lets the guests that may run only on `host` restart on the other hosts. False if there are none.
bool restart_guests_elsewhere(EditableDocument& edit, const std::string& host);

/// Gives a former guest the hardware failures of a server, unless it has some, or has a type.
bool make_physical(EditableDocument& edit, const TopologyComponent& guest);
/// Sets `first_host` so that members of a group start on different hosts, the emptiest first.
bool spread_over_hosts(EditableDocument& edit, const ElementNames& guests);

/// Sets `data_on`. If the servers hold the data of a group, `storage` can then lose it.
bool keep_data_on(EditableDocument& edit, const ElementNames& servers, const std::string& storage);
/// Makes `mirror` a synchronous replica of `storage`, and keeps on the pair what was on `storage`.
/// Changes nothing if no data is on `storage`.
bool mirror_storage(EditableDocument& edit, const std::string& storage, const std::string& mirror);
/// Adds a nightly backup of `source`: a group, a server, or storage with all the data on it. If
/// nothing can destroy that data yet, whatever holds it gets such a failure mode.
bool back_up_to(EditableDocument& edit, const std::string& source, const std::string& keeper);

}  // namespace nines
