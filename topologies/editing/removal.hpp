// Implements `--without`: removes entries, and whatever depends on them, from an expanded document.
#pragma once

#include <string>
#include <vector>

#include "topologies/loading/load.hpp"

namespace nines {

/// Removes the entries that match `names`, and their dependants: a domain's components, the links
/// to those, and group members that are in no other group. Returns a label for each removed entry.
/// Adds to `errors` if a name matches nothing or is ambiguous, or if no service remains.
std::vector<std::string> remove_entries(YamlValue& root, const std::vector<LocatedName>& names,
                                        Diagnostics& errors);

/// Removes the keys and entries that the errors of `loaded` report as unused or without effect, and
/// appends their labels to `removed`. Returns false if there were none.
bool remove_unused_keys_and_entries(LoadResult& loaded, std::vector<std::string>& removed);

}  // namespace nines
