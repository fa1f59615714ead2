// Continues a store without mixing two simulators: designs that this program does not reproduce are
// archived and start again.
#pragma once

#include "studies/study/replay.hpp"

namespace nines {

/// Returns the study that a store or an archive contains. Throws StoreError if it is the store of a
/// plan, or if the study does not load.
LoadedStudy study_of(const Store& store);

/// Returns whether nothing is left to simulate, by the rules of the release that wrote the store.
/// `designs` are those of the store's own study.
bool is_finished(Store& store, CompiledDesigns& designs);

/// Returns the texts of a stored study with the stopping rules and the sampling of this release, so
/// that it ends as a new study would.
StudyTexts with_current_rules(StudyTexts texts);

/// Returns whether this very build wrote or replayed a design, from a topology of the same meaning.
bool is_of_this_build(const Store& store, const StoredDesign& design, const LoadedStudy& study);

/// Moves the results of designs to a new archive. Returns the archive, or nullopt for no designs.
std::optional<Store> move_to_archive(Store& store, const std::vector<std::uint32_t>& designs);

/// Prepares a store for more blocks of `study`, which must have the store's designs. Replays each
/// design that has blocks, unless this build has finished it. Returns the archive with the designs
/// that differ, or nullopt if there are none. Throws ReplayInterrupted before any change.
std::optional<Store> restart_designs_that_differ(Store& store, const LoadedStudy& study,
                                                 CompiledDesigns& designs,
                                                 const ReplayOptions& options);

}  // namespace nines
