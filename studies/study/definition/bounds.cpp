#include "studies/study/definition/bounds.hpp"

#include "studies/estimate/data_loss.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/estimate/permanent_loss.hpp"

namespace nines {
namespace {

MeasureBound make_min_share_bound(const std::string& measure, double share, double tolerance) {
  if (measure == "unavailability") return {measure, 1.0 - share, tolerance * (1.0 - share)};
  return {measure, share, tolerance * (1.0 - share), true};
}

}  // namespace

void add_objective_bounds(const Topology& topology, double tolerance,
                          std::vector<MeasureBound>& bounds) {
  const auto add = [&](const std::string& measure,
                       std::optional<double> ServiceObjectives::*share) {
    const std::optional<double> topology_target = topology.objectives.defaults.*share;
    MeasureBound bound = make_min_share_bound(measure, topology_target.value_or(0.0), tolerance);
    for (const TopologyService& service : topology.services) {
      const std::optional<double> service_target =
          topology.objectives.overrides_of(service.name).*share;
      if (!service_target) continue;
      bound.service_overrides.push_back(make_min_share_bound(measure, *service_target, tolerance));
      bound.service_overrides.back().service_name = service.name;
    }
    const auto existing = std::ranges::find(bounds, measure, &MeasureBound::measure);
    if (existing != bounds.end()) {
      existing->service_overrides = std::move(bound.service_overrides);
    } else if (topology_target || !bound.service_overrides.empty()) {
      bounds.push_back(std::move(bound));
    }
  };
  const bool uses_service_hours =
      topology.objectives.service_hours != nullptr &&
      std::ranges::count(bounds, "unavailability", &MeasureBound::measure) == 0;
  add(uses_service_hours ? std::string(kAvailabilityInServiceHours.key) : "unavailability",
      &ServiceObjectives::availability);
  add("request_availability", &ServiceObjectives::min_served_share);
  if (const std::optional<double> durability = topology.objectives.durability;
      durability &&
      std::ranges::count(bounds, kPermanentLossesMeasure, &MeasureBound::measure) == 0) {
    const double limit = permanent_losses_per_year_at(*durability);
    bounds.push_back({kPermanentLossesMeasure, limit, tolerance * limit});
  }
}

std::vector<EstimateWithBound> estimates_for_bound(const MeasureBound& bound,
                                                   const Estimates& estimates) {
  std::vector<EstimateWithBound> results;
  const auto add = [&](const MeasureBound& applicable, const Estimates& subset) {
    for (const auto& estimate : estimates_for_measure(subset, bound.measure))
      results.push_back({&applicable, estimate});
  };
  for (const ServiceEstimates& service : estimates.services) {
    const std::optional<Estimate> sum = sum_over_groups(estimates, service, bound.measure);
    if (sum) results.push_back({&bound, sum});
  }
  if (!results.empty()) return results;
  if (bound.service_overrides.empty()) {
    add(bound, estimates);
    return results;
  }
  for (const ServiceEstimates& service : estimates.services) {
    Estimates single_service;
    single_service.services = {service};
    add(bound.for_service(service.name), single_service);
  }
  return results;
}

}  // namespace nines
