// Finds the changes between two configurations that may destroy data, and that a simulation of each
// by itself cannot judge.
#pragma once

#include <string>
#include <vector>

#include "topologies/importing/common/import_result.hpp"

namespace nines {

std::vector<CheckFinding> find_data_findings(const ImportResult& before, const ImportResult& after);

}  // namespace nines
