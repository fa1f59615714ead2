// Lists the workloads that hold data, so that `nines compare` can tell which changes put it at
// risk.
#pragma once

#include <vector>

#include "topologies/importing/kubernetes/system_model.hpp"

namespace nines::kubernetes {

std::vector<StoredData> list_stored_data(const SystemModel& model);

}  // namespace nines::kubernetes
