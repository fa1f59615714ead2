// The catalogue: the registry of all component kinds and group policies. Add new ones here.
#pragma once

#include <vector>

#include "models/components/kind.hpp"
#include "models/policies/policy.hpp"

namespace nines {

/// Includes links, domains and replication streams, which have their own YAML sections.
const std::vector<ComponentKind>& all_component_kinds();
const std::vector<Policy>& all_policies();

/// These two lookups return null if the name is unknown.
const ComponentKind* find_component_kind(const std::string& name);
const Policy* find_policy(const std::string& name);

}  // namespace nines
