// Replaces the study of a store with an edited version. Keeps reusable results, archives the rest.
#pragma once

#include "studies/sweeps/replay.hpp"

namespace nines {

/// True if `revised` is an edited version of `original`: it has the same inputs, seed and horizon,
/// and the same factors, a design in common, or a table of designs as well.
bool is_revision_of(const LoadedStudy& revised, const LoadedStudy& original);

struct StudyUpdateResult {
  std::size_t blocks_reused = 0;
  std::optional<Store> archive_of_old_results;  ///< holds the old results that were not reused
  /// Designs of the new study that had results, but none that this build reproduces.
  std::vector<std::uint32_t> restarted_designs;
};

/// Makes `study`, an edited version of the store's study, the current one. Each design reuses its
/// blocks from the store or from an archive. Throws `ReplayInterrupted` before any change.
StudyUpdateResult update_stored_study(Store& store, const LoadedStudy& study,
                                      const ReplayVerificationOptions& options);

}  // namespace nines
