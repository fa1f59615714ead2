// Repairs that cannot begin while something else is down: what tells of the failure, the tools, the
// way in.
#pragma once

#include <string>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// The key of a failure mode.
Parameter repair_starts_key();

/// The repair of `mode` begins once all that it needs is up and, where others show the failure, one
/// of those is down.
void compile_repair_start(const std::string& name, ModeId mode, std::vector<SignalId> needs,
                          std::vector<SignalId> shown_by, const Settings& repair_starts,
                          ModelBuilder& model);

}  // namespace nines
