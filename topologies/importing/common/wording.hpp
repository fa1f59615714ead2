// Lists of names, worded the same way in the summaries of all importers.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/base/lists.hpp"
#include "engine/base/message.hpp"

namespace nines {

/// Returns "a, b, c" for up to `max_items` names, and otherwise "a, b and 5 more".
inline Message short_name_list(const std::vector<std::string>& names, std::size_t max_items = 3) {
  if (names.size() <= max_items) return Message("{}", join(names, ", "));
  return Message("{} and {} more", join(first_n(names, max_items - 1), ", "),
                 names.size() - (max_items - 1));
}

}  // namespace nines
