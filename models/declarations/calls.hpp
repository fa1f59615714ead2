// The key `calls`, which says for diagrams who sends a group its requests.
#pragma once

#include "models/declarations/declaration.hpp"

namespace nines {

inline constexpr const char* kCallsKey = "calls";

inline Parameter calls_key() {
  return names(
      kCallsKey, {NameKind::group},
      "Groups that this one calls. Diagrams draw these calls instead of an arrow from every "
      "group of the previous step. What a request needs is still decided by `through`.");
}

}  // namespace nines
