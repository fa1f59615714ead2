// Write conflicts in a multi-primary group whose members cannot replicate to each other.
#pragma once

#include "models/compiled/compiled.hpp"
#include "models/specs/replication_spec.hpp"

namespace nines {

/// Adds the reaction that accumulates writes while two members accept them without replicating.
/// The conflicting share is lost once all members that accepted any have reconnected.
///
/// With a lag, a member also strands writes while it has no peer, because it or they have failed.
/// If another member takes writes before they reconnect, the same share of them conflicts.
/// A partition that is still open at the end of the run counts too. So do all the stranded writes
/// of a member that has long been down by then, because the service has gone on without them.
void add_write_conflict_reaction(CompiledGroup& group, const PolicyInputs& inputs,
                                 const ReplicationSpec& replication, ModelBuilder& model);

}  // namespace nines
