// Service hours: in which hours of the week outages count against an objective.
#pragma once

#include <memory>
#include <vector>

#include "models/declarations/declaration.hpp"
#include "models/declarations/measure.hpp"

namespace nines {

/// The keys of objectives that say so.
std::vector<Parameter> service_hours_keys();

/// Whether downtime of a service costs nothing outside the service hours.
bool is_priced_in_service_hours(const Settings& service);

class ServiceHours {
 public:
  /// None: the objectives do not say when outages count, so that they always do.
  static std::shared_ptr<const ServiceHours> of(const Settings& objectives);
  /// Of a stretch of a run, which begins on a Monday at 00:00, what counts.
  double counted_s(double from_s, double to_s) const;

 private:
  double until(double t_s) const;
  std::vector<double> before_;  ///< by minute of the week: what counts until then, in minutes
};

extern const Measure kAvailabilityInServiceHours;

}  // namespace nines
