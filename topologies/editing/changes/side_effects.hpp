// Words every difference between two designs, so that no change goes unnamed.
#pragma once

#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// Returns the steps of `describe_steps`, and then one for each further change of `diff_designs`,
/// such as "set replication.lag of db to 300ms". The keys that a new type brings need no step.
std::vector<Message> describe_all_steps(const Topology& from, const Topology& to);

}  // namespace nines
