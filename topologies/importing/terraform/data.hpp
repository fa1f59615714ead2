// Lists the resources that hold data, so that `nines compare` can tell which changes put it at
// risk.
#pragma once

#include "topologies/importing/terraform/reading.hpp"

namespace nines::terraform {

/// Adds the stored data, the backup plans and the accepted findings to `result`.
void list_stored_data(const Reading& reading, ImportResult& result);

}  // namespace nines::terraform
