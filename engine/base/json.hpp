// The JSON type of all outputs. Its objects keep the order of their members, and it writes infinity
// and NaN as null. It finds a member in linear time, so large inputs use `nlohmann::json`.
#pragma once

#include <nlohmann/json.hpp>

namespace nines {

using Json = nlohmann::ordered_json;

}  // namespace nines
