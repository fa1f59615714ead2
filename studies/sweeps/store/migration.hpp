// Converts the store of an old release to the current layout. No other code knows those releases.
//
// The inputs, blocks and saved estimates all stay. Each design keeps the version that simulated it,
// which is why its blocks are never reused; see replay.hpp.
#pragma once

#include "studies/sweeps/store/database.hpp"

namespace nines::store {

/// Throws StoreError if the layout is not known.
bool needs_migration(const Database& database);

/// Works in one transaction, so a store is either unchanged or wholly converted.
void migrate(const Database& database);

}  // namespace nines::store
