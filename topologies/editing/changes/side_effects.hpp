// Compares two designs key by key, so that no change goes unnamed.
#pragma once

#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// Returns the steps of `describe_steps`, and then one for each further difference, such as
/// "set replication.lag of db to 300ms". A list that only follows added or removed entries, the
/// keys that a new type brings, and citations need no step.
std::vector<Message> describe_all_steps(const Topology& from, const Topology& to);

/// True if all entries have the same keys and values, however they are written and cited.
bool have_equal_keys(const Topology& a, const Topology& b);

}  // namespace nines
