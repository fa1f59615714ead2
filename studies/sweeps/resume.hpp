// Resumes a store without mixing the results of two simulator versions. Designs that this build
// does not reproduce are archived and start again.
#pragma once

#include "studies/sweeps/replay.hpp"

namespace nines {

/// Loads the study that a store or an archive contains. Throws `StoreError` if the store belongs to
/// a plan or is damaged, or if the study does not load.
LoadedStudy load_stored_study(const Store& store);

/// True if nothing is left to simulate or to replay. `study` is the store's own.
bool is_finished_by_this_build(Store& store, const LoadedStudy& study);

/// True if this build wrote or replayed the design, and the topology's `input_hash` is unchanged.
bool is_design_verified_by_this_build(const Store& store, const StoredDesignMetadata& design,
                                      const LoadedStudy& study);

/// Moves the results of `designs` to a new archive and returns it; nullopt if `designs` is empty.
std::optional<Store> archive_design_results(Store& store,
                                            const std::vector<std::uint32_t>& designs);

/// Prepares a store for more blocks of `study`, which must have the store's designs. Replays each
/// design that has blocks, unless this build finished it. Returns the archive of the designs that
/// were not reproduced, or nullopt if all were. Throws `ReplayInterrupted` before any change.
std::optional<Store> restart_unreproducible_designs(Store& store, const LoadedStudy& study,
                                                    DesignCache& designs,
                                                    const ReplayVerificationOptions& options);

}  // namespace nines
