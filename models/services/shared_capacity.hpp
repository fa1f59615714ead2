// Finds the services that share capacity, and therefore must be evaluated together.
#pragma once

#include <cstddef>
#include <vector>

#include "models/serving/service_wiring.hpp"

namespace nines {

/// Returns an id per service. Services that share capacity, and their sub-services, get one id.
std::vector<std::size_t> shared_capacity_set_ids(const std::vector<ServiceWiring>& specs);

}  // namespace nines
