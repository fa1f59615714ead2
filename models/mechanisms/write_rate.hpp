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

/// Returns the acknowledged writes per second of `source`. A service without a workload counts as
/// one write per second while it is available.
double acknowledged_writes_per_s(const StateView& state, const WriteSource& source);
/// Returns the part of them that reaches only a former primary.
double former_primary_writes_per_s(const StateView& state, const WriteSource& source);
/// Returns the acknowledged writes per second of all `sources`.
double acknowledged_writes_per_s(const StateView& state, const std::vector<WriteSource>& sources);

/// Returns true if all `sources` are available and every offered write is acknowledged.
bool all_writes_served(const StateView& state, const std::vector<WriteSource>& sources);

/// Adds a fluid that counts writes. With a `window`, it holds only the writes of that last time.
FluidId add_write_counter(std::string name, ModelBuilder& model,
                          DistributionId window = kNone<DistributionId>);
/// Sets the inflow of `fluid`, unless the fluid is kNone or has that inflow already.
inline void set_inflow(ReactionContext& context, FluidId fluid, double per_s) {
  if (fluid != kNone<FluidId> && context.inflow_per_s(fluid) != per_s)
    context.set_flow_rate(fluid, per_s);
}

}  // namespace nines
