// Collects each group's members, settings and traffic, which its redundancy policy validates.
#pragma once

#include <vector>

#include "models/policies/group_validator.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// Returns one `GroupFacts` for each group. The results point into `topology`.
std::vector<GroupFacts> collect_group_facts(const Topology& topology);

}  // namespace nines
