// The JSON type of the Terraform importer.
#pragma once

#include <nlohmann/json.hpp>

namespace nines::terraform {

/// Unlike `nines::Json`, it finds a member in logarithmic time.
using Json = nlohmann::json;

/// True if `value` has more levels than a recursive function may visit.
inline bool is_nested_too_deeply(const Json& value, int levels_left = 200) {
  if (!value.is_structured()) return false;
  for (const Json& child : value) {
    if (levels_left == 0 || is_nested_too_deeply(child, levels_left - 1)) return true;
  }
  return false;
}

}  // namespace nines::terraform
