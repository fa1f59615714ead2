// Fluid arithmetic: the level at a given time, and the time at which a level is reached.
#pragma once

#include "engine/contract/model.hpp"

namespace nines {

/// Returns the level at `time_s` >= `fluid.updated_at_s`, clamped to the fluid's range.
double level_at(const FluidState& fluid, const FluidDefinition& definition, double time_s);

/// Returns the inflow of the last `window_s` seconds, capped by the current level.
double inflow_in_last_window(const State& state, FluidId id, const FluidDefinition& definition,
                             double window_s);
/// Appends the current flow to a windowed fluid's history. `reset_inflow_history` clears it first.
void record_inflow(State& state, FluidId id, const FluidDefinition& definition);
void reset_inflow_history(State& state, FluidId id, const FluidDefinition& definition);

/// Returns the first time >= `now_s` at which the fluid is at `level`; infinity if never.
double crossing_time_s(const FluidState& fluid, const FluidDefinition& definition, double level,
                       double now_s);

}  // namespace nines
