// Presents a topology and the changes that may improve it in the form in which imports are
// reviewed.
#pragma once

#include "topologies/importing/common/import_result.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

/// `file` must be valid but for empty failure domains.
ImportResult changes_to_review(const LoadResult& file);

}  // namespace nines
