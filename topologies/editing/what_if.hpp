// What-if analysis: applies `--set` and `--without` to a loaded topology without editing its file.
//
// This folder changes topology documents, always on the parsed tree. Its files serve the command
// line and studies; operations/ builds the edits of the GUI and the search from them, and text/
// writes an edited tree back into its text.
#pragma once

#include <string>
#include <vector>

#include "topologies/loading/load.hpp"

namespace nines {

struct WhatIf {
  std::vector<std::string> assignments;  ///< e.g. "web-*.failures.crash.mttf=30d"
  std::vector<std::string> removals;     ///< names or patterns of the entries to remove
  bool empty() const { return assignments.empty() && removals.empty(); }
};

struct WhatIfResult {
  LoadResult loaded;  ///< the options are appended to its source text and its title
  std::vector<std::string> removed_labels = {};  ///< includes dependants: "web-2", "work 'patch'"
  bool has_invalid_option = false;               ///< an option is malformed or matches nothing
};

WhatIfResult apply_what_if(LoadResult loaded, const WhatIf& what_if);

}  // namespace nines
