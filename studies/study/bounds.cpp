#include "studies/study/bounds.hpp"

#include "studies/estimate/data_loss.hpp"
#include "studies/estimate/measures.hpp"

namespace nines {
namespace {

Bound least_share(const std::string& measure, double share, double tolerance) {
  if (measure == "unavailability") return {measure, 1.0 - share, tolerance * (1.0 - share)};
  return {measure, share, tolerance * (1.0 - share), true};
}

}  // namespace

void add_bounds_of(const Topology& topology, double tolerance, std::vector<Bound>& bounds) {
  const auto add = [&](const std::string& measure,
                       std::optional<double> ServiceObjectives::*share) {
    const std::optional<double> of_all = ServiceObjectives::in(topology.objectives.settings).*share;
    Bound bound = least_share(measure, of_all.value_or(0.0), tolerance);
    for (const TopologyService& service : topology.services) {
      const std::optional<double> own = service.objectives().*share;
      if (!own) continue;
      bound.own.push_back(least_share(measure, *own, tolerance));
      bound.own.back().service = service.name;
    }
    const auto of_study = std::ranges::find(bounds, measure, &Bound::measure);
    if (of_study != bounds.end()) {
      of_study->own = std::move(bound.own);
    } else if (of_all || !bound.own.empty()) {
      bounds.push_back(std::move(bound));
    }
  };
  const bool in_hours = ServiceHours::of(topology.objectives.settings) != nullptr &&
                        std::ranges::count(bounds, "unavailability", &Bound::measure) == 0;
  add(in_hours ? std::string(kAvailabilityInServiceHours.key) : "unavailability",
      &ServiceObjectives::availability);
  add("request_availability", &ServiceObjectives::requests);
}

std::vector<BoundEstimate> estimates_under(const Bound& bound, const Estimates& estimates) {
  std::vector<BoundEstimate> all;
  const auto add = [&](const Bound& that, const Estimates& some) {
    for (const auto& estimate : estimates_of(some, bound.measure)) all.push_back({&that, estimate});
  };
  for (const ServiceEstimates& service : estimates.services) {
    const std::optional<Estimate> sum = sum_over_groups(estimates, service, bound.measure);
    if (sum) all.push_back({&bound, sum});
  }
  if (!all.empty()) return all;
  if (bound.own.empty()) {
    add(bound, estimates);
    return all;
  }
  for (const ServiceEstimates& service : estimates.services) {
    Estimates one;
    one.services = {service};
    add(bound.of(service.name), one);
  }
  return all;
}

}  // namespace nines
