// Write conflicts in a multi-primary group whose members cannot replicate to each other.
#pragma once

#include <memory>
#include <vector>

#include "models/compiled/compiled.hpp"

namespace nines {

struct WriteConflictPlan {
  struct Member {
    SignalId usable{};
    SignalId could_serve{};                    ///< usable, and reachable by the clients that write
    CellId in_rotation = kNone<CellId>;        ///< at the load balancer; kNone: always
    SignalId stream_usable = kNone<SignalId>;  ///< its replication stream works; kNone: always
    std::vector<SignalId> can_reach;           ///< by member; kNone or empty: always reachable
    CellId has_unshared_writes{};
  };
  std::vector<Member> members;
  std::vector<WriteSource> write_sources;
  double conflict_share = 0.0;   ///< share of `partitioned_writes` that conflict and are lost
  FluidId partitioned_writes{};  ///< writes accepted while members could not replicate
  MeasureId lost_writes{};
};

/// Returns the reaction that accumulates writes while two members accept them without replicating.
/// The conflicting share is lost once all members that accepted any have reconnected.
std::unique_ptr<const Reaction> make_write_conflicts(WriteConflictPlan plan);

}  // namespace nines
