// Losses of acknowledged writes, and their grouping into incidents.
#pragma once

#include <vector>

#include "engine/base/ids.hpp"

namespace nines {

struct WriteLoss {
  double t_s = 0.0;
  double write_count = 0.0;
  double recovery_point_s = 0.0;  ///< age of the oldest lost write
  EventSourceId root_fault = kNone<EventSourceId>;
};

/// Sums the losses that one fault causes in several groups, as when a host holds the primaries of
/// many shards. Each group fails over or restores independently, so losses of different groups
/// count as one incident if they have the same root fault and lie within a day.
std::vector<WriteLoss> merge_losses_across_groups(
    const std::vector<std::vector<WriteLoss>>& by_group);

}  // namespace nines
