// Provisioning: hosts are added while something finds no room, and removed when little runs there.
#pragma once

#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"
#include "models/mechanisms/hosts.hpp"

namespace nines {

/// The key `provisioning` of a group of hosts.
Parameter provisioning_key();

/// What a host needs so that it can be added and removed, before its `usable` is made.
void prepare_provisioned(CompiledComponent& host, bool at_first, ModelBuilder& model);

/// Adds what follows `on_them`, all that may run on the group's members. `room`: by member.
void compile_provisioning(CompiledGroup& group, const Settings& settings,
                          const std::vector<const HostedComponent*>& on_them,
                          const std::vector<Room>& room, ModelBuilder& model);

}  // namespace nines
