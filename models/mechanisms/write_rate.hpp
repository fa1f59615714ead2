// The rate of writes into a group, for the mechanisms that track replication and lost writes.
#pragma once

#include <vector>

#include "models/compiled/compiled.hpp"

namespace nines {

/// Adds the watches that wake a reaction whenever the write rate of `sources` changes.
void watch_write_rate(WatchList& watches, const std::vector<WriteSource>& sources);
/// Adds the watches for the rate of those writes that reach only a former primary.
void watch_former_primary_rate(WatchList& watches, const std::vector<WriteSource>& sources);
/// Adds the watches for the write rate and for the result of `all_writes_served`.
void watch_all_writes_served(WatchList& watches, const std::vector<WriteSource>& sources);

/// Returns the acknowledged writes per second of all `sources`. A service without a workload counts
/// as one write per second while it is available.
double acknowledged_writes_per_s(const StateView& state, const std::vector<WriteSource>& sources);

/// Returns true if all `sources` are available and every offered write is acknowledged.
bool all_writes_served(const StateView& state, const std::vector<WriteSource>& sources);

}  // namespace nines
