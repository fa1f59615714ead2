// Delayed repairs: a repair waits until its dependencies (monitoring, tools, access) are up, or
// until another outage reveals a latent failure.
#pragma once

#include <string>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/declarations/declaration.hpp"
#include "models/specs/failure_spec.hpp"

namespace nines {

Parameter repair_starts_key();

/// Adds a reaction that starts the repair of `mode` once all `dependencies` are up and one of
/// `revealing_signals` (if not empty) is down, or at the latest after `or_after`.
/// A repair that has begun does not pause.
void compile_delayed_repair(const std::string& name, FailureModeId mode,
                            std::vector<SignalId> dependencies,
                            std::vector<SignalId> revealing_signals, const RepairStartSpec& spec,
                            ModelBuilder& model);

}  // namespace nines
