// Losses of acknowledged writes, and which of them belong to one incident.
#pragma once

#include <vector>

#include "engine/base/ids.hpp"

namespace nines {

struct WriteLoss {
  double t_s = 0.0;
  double amount = 0.0;
  double reach_s = 0.0;           ///< age of the oldest lost write
  SlotId origin = kNone<SlotId>;  ///< the fault at the root of the loss
};

/// Adds up what one fault makes several groups lose, as when a host holds the primaries of many
/// shards. Each group fails over or restores by itself, so losses of different groups count as one
/// incident if they have the same origin and lie within a day.
std::vector<WriteLoss> incidents_across_groups(const std::vector<std::vector<WriteLoss>>& by_group);

}  // namespace nines
