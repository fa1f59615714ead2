// Bounds of a plan that the objectives of a topology and of its services make.
#pragma once

#include "studies/estimate/estimates.hpp"
#include "studies/study/study.hpp"

namespace nines {

/// Adds those of availability and of requests. A bound of the study replaces that of the topology,
/// and none of a service. `tolerance` is a share of what each leaves to 100 %.
void add_bounds_of(const Topology& topology, double tolerance, std::vector<Bound>& bounds);

/// An estimate of the measure of a bound, and the bound that holds for it.
struct BoundEstimate {
  const Bound* bound = nullptr;
  std::optional<Estimate> estimate;
};
/// Of each service or group that has the measure. Counts of groups are summed for each service.
std::vector<BoundEstimate> estimates_under(const Bound& bound, const Estimates& estimates);

}  // namespace nines
