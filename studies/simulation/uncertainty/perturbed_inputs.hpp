// Reloads a topology with different input values.
#pragma once

#include <map>
#include <string>

#include "studies/simulation/estimate/campaign.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

/// Reloads the topology with some values replaced. Each key is the offset of a value in the source.
LoadResult with_input_values(const LoadResult& loaded,
                             const std::map<std::uint32_t, std::string>& text_by_offset);

}  // namespace nines
