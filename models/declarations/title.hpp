// The `title` key of components and groups: a name for readers that never affects results.
#pragma once

#include "models/declarations/declaration.hpp"

namespace nines {

inline constexpr const char* kTitleKey = "title";

inline Parameter title_key() {
  return parameter(kTitleKey, ValueType::text,
                   "Name to show in reports, such as `Edge firewall`. It does not affect results.");
}

}  // namespace nines
