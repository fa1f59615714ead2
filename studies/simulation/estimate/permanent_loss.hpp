// Permanent loss: all replicas and all backups of some data are lost. It needs no write rate.
#pragma once

#include <cmath>
#include <functional>

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

inline constexpr const char* kPermanentLossesMeasure = "permanent_losses_per_year";

/// Returns the frequency at which a year has no loss with the probability `durability`.
inline double permanent_losses_per_year_at(double durability) { return -std::log(durability); }

/// Returns a better estimate for the service with this index, given the sum over its groups.
using PermanentLossRefiner = std::function<Estimate(std::size_t service, const Estimate& sum)>;

/// Sets the permanent losses and the durability of the services, from the estimates of their
/// groups. Adds the durability objective after all others, or replaces it.
void set_permanent_losses(const System& system, const Campaign& campaign, Estimates& estimates,
                          const PermanentLossRefiner& refine = {});

/// Each permanent loss counts the writes of a lifetime. If several come in one, they would count a
/// write more than once, so this limits the lost writes to all writes, and updates their cost.
void limit_lost_writes_to_all_writes(const System& system, Estimates& estimates);

/// Returns the service with the most permanent losses, or null if none can lose all replicas.
const ServiceEstimates* least_durable_service(const Estimates& estimates);

}  // namespace nines
