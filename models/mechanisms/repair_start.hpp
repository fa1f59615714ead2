// Delayed repairs: a repair waits until its dependencies (monitoring, tools, access) are up, or
// until another outage reveals a latent failure.
#pragma once

#include <string>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// Declares the `repair_starts` key of a failure mode.
Parameter repair_starts_key();

/// Adds a reaction that starts the repair of `mode` once all `dependencies` are up and one of
/// `revealed_by` (if not empty) is down, or at the latest after `or_after`.
void compile_repair_start(const std::string& name, ModeId mode, std::vector<SignalId> dependencies,
                          std::vector<SignalId> revealed_by, const Settings& settings,
                          ModelBuilder& model);

}  // namespace nines
