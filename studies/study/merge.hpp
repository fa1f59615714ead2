// Joins the stores of the parts of one study.
#pragma once

#include "studies/study/replay.hpp"
#include "studies/study/study_leader.hpp"

namespace nines {

struct MergedStore {
  StudyProgress progress;
  /// Designs of which a part had results that this program does not reproduce. They were archived.
  std::vector<std::uint32_t> restarted;
};

/// Creates a store from parts, with their archives. Parts of one simulator are joined as they are.
/// Of parts of several simulators, only results that this program reproduces are joined. Throws
/// StoreError if the parts are of different studies, and ReplayInterrupted.
MergedStore merge_stores(const std::string& path, const std::vector<Store>& parts,
                         const ReplayOptions& options);

}  // namespace nines
