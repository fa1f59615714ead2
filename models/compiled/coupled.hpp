// Finds the services that share capacity, and therefore must be evaluated together.
#pragma once

#include <cstddef>
#include <vector>

#include "models/compiled/service.hpp"

namespace nines {

/// Returns a set id for each spec. Services that share capacity, and their sub-services, share an
/// id.
std::vector<std::size_t> coupled_service_sets(const std::vector<ServiceSpec>& specs);

}  // namespace nines
