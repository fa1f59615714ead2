// Merges the shards of one study into a single store.
#pragma once

#include "studies/sweeps/replay.hpp"
#include "studies/sweeps/study_scheduler.hpp"

namespace nines {

struct StoreMergeResult {
  StudyProgress progress;
  /// Designs for which a shard had results that this build does not reproduce. These were archived.
  std::vector<std::uint32_t> restarted_designs;
};

/// Creates a store from `shards`, including their archives. If one build wrote all blocks, they are
/// copied unchecked; otherwise only results that this build reproduces are merged. Throws
/// `StoreError` if the shards belong to different studies, and `ReplayInterrupted`.
StoreMergeResult merge_stores(const std::string& path, const std::vector<Store>& shards,
                              const ReplayVerificationOptions& options);

}  // namespace nines
