// Changes the study of a store: results that the new study can use stay, the others are archived.
#pragma once

#include "studies/study/replay.hpp"

namespace nines {

/// Returns whether two studies have the same topology, catalogue and files of samples.
bool have_same_inputs(const StudyTexts& a, const StudyTexts& b);

/// Returns whether `now` is a changed version of `was`: it has the same inputs, seed and horizon,
/// and either the same factors or a design in common.
bool is_version_of(const LoadedStudy& now, const LoadedStudy& was);

struct StudyChange {
  std::size_t blocks_reused = 0;
  std::optional<Store> archive;  ///< with the results that left the study
  /// Designs of the new study that had results, but none that this program reproduces.
  std::vector<std::uint32_t> restarted;
};

/// Makes `study`, a version of the store's study, the current one. Each design takes the blocks
/// that the store or one of its archives has of it. Throws ReplayInterrupted before any change.
StudyChange change_study(Store& store, const LoadedStudy& study, const ReplayOptions& options);

}  // namespace nines
