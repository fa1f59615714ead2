// Searches the library of bundled topologies, for `nines list` and the GUI.
#pragma once

#include <string>
#include <vector>

#include "topologies/document/library.hpp"

namespace nines {

/// Returns true if each word occurs in the entry's name, topic, title, description or sources, or
/// in `translations`. Ignores case, and treats "active_standby", "active-standby" and
/// "active standby" alike.
bool mentions_all(const LibraryEntry& entry, const std::vector<std::string>& words,
                  const std::string& translations = {});

}  // namespace nines
