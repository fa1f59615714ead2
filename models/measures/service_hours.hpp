// Service hours: the hours of the week in which outages count against the availability objective.
#pragma once

#include <memory>
#include <vector>

#include "models/declarations/declaration.hpp"
#include "models/declarations/measure.hpp"

namespace nines {

/// Returns the declarations of the `service_hours` and `maintenance` keys of `objectives`.
std::vector<Parameter> service_hours_keys();

/// True if the service's downtime costs nothing outside the service hours.
bool downtime_costs_only_in_service_hours(const Settings& service);

class ServiceHours {
 public:
  /// Returns null if all hours count: neither key is set, or together they would leave no time.
  static std::shared_ptr<const ServiceHours> from_settings(const Settings& objectives);
  /// Returns the part of [from_s, to_s] that lies in service hours. Time 0 is a Monday at 00:00.
  double time_in_service_hours_s(double from_s, double to_s) const;

 private:
  double cumulative_service_hours_s(double t_s) const;
  std::vector<double>
      cumulative_service_minutes_;  ///< service minutes before each minute of the week
};

extern const Measure kAvailabilityInServiceHours;

}  // namespace nines
