// Example YAML for the hints of study errors, using names from the user's topology.
#pragma once

#include <string>

#include "models/declarations/declaration.hpp"
#include "topologies/language/yaml_value.hpp"

namespace nines {

/// Returns a sample factor, such as "min_healthy: {path: groups.web.min_healthy, values: [1, 2]}".
std::string example_factor_yaml(const YamlValue& topology);

/// Returns sample levels for `parameter` (null for a `count` factor), such as "values: [1, 2]".
std::string example_factor_values_yaml(const Parameter* parameter);

}  // namespace nines
