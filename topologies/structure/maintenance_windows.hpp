// Finds the single points of failure that appear while members are out of service for maintenance.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "topologies/structure/structure_function.hpp"

namespace nines {

/// A set of members that are out of service together, and the effect on the service.
struct MaintenanceImpact {
  std::string maintenance_name;
  std::vector<std::string> out_of_service;
  bool is_service_available = true;    ///< false: the maintenance itself takes the service down
  std::vector<std::string> new_spofs;  ///< components that are SPOFs only during this window
};

/// Returns the windows that cause an outage or add a SPOF among the `relevant` components.
std::vector<MaintenanceImpact> find_risky_maintenance_windows(
    const StructureFunction& function, const std::set<std::size_t>& relevant);

}  // namespace nines
