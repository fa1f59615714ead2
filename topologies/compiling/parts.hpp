// Divides a topology into the parts that a large system repeats. Entries are numbered as in
// relations.hpp.
#pragma once

#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

using EntryList = std::vector<std::size_t>;

/// Returns, for each group, the components whose failures can take it down: its members, and their
/// domains, first hosts, links and dependencies. Those that play the same role form one list.
std::vector<std::vector<EntryList>> find_pools_of_groups(const Topology& topology);

/// Returns the classes of services, and of groups, that have the same figures. Each is listed first
/// in its part, before the entries that only it refers to. Swapping two parts of a class, entry by
/// entry, leaves the topology unchanged. Crews, hosts, links and maintenance may treat their users
/// in order, so a part that has any is in no class.
std::vector<std::vector<EntryList>> find_equal_parts(const Topology& topology);

/// By component: the mean time for which its dependants restart, one after another, once it is
/// back.
std::vector<double> restart_times_of_dependants_s(const Topology& topology);

}  // namespace nines
