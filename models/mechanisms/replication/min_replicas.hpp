// Makes a primary reject writes while too few replicas are connected to it.
#pragma once

#include <memory>
#include <vector>

#include "engine/contract/builder.hpp"

namespace nines {

struct MinReplicasConfig {
  struct Member {
    SignalId has_enough_replicas{};  ///< evaluated as if this member were the primary
    VariableId accepts_writes{};     ///< 0 after `max_replica_lag` with too few replicas
    TimerId max_lag_timer{};
  };
  std::vector<Member> members;
  DistributionId max_replica_lag{};
};

/// Returns the reaction for Redis's `min-replicas-to-write` and `min-replicas-max-lag`. The primary
/// waits for no replica, but rejects writes after `max_replica_lag` without enough of them.
/// Any connected replica counts, whether or not it is in sync.
std::unique_ptr<const Reaction> make_min_replicas_to_write(MinReplicasConfig config);

}  // namespace nines
