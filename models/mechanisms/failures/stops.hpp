// How a component has stopped: in an orderly way, or by a crash that empties its memory.
#pragma once

#include "models/compiled/compiled.hpp"

namespace nines {

/// True if the component, which has just become unusable, was shut down for its own maintenance or
/// that of its host, was evicted from a working host, or was shut down by a UPS that ran out.
bool was_shut_down(const StateView& state, const CompiledComponent& component);

/// True while the component is down in a way that has emptied `buffer`. The page cache outlives a
/// crash of the process, but not a `silent` failure or the loss of a domain, host or component that
/// it depends on. A component that hangs, returns errors or was shut down keeps both buffers.
bool has_lost_buffer(const StateView& state, const CompiledComponent& component,
                     WriteBuffer buffer);
/// Adds the watches for `has_lost_buffer`.
void watch_crashes(WatchList& watches, const CompiledComponent& component);

/// True while a failure of the component, or of one of its domains, destroys its data.
bool is_being_destroyed(const StateView& state, const std::vector<FailureModeId>& data_loss_modes);

bool is_being_destroyed(const StateView& state, const CompiledComponent& component);
/// False if the component is certain to be unusable while it `is_being_destroyed`.
bool can_lose_data_while_up(const CompiledComponent& component);
void watch_data_loss(WatchList& watches, const CompiledComponent& component);
/// True if a failure can destroy the data of a member.
bool members_can_lose_data(const CompiledGroup& group);

}  // namespace nines
