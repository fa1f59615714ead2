// Hints for studies, with the names that their topology has.
#pragma once

#include <string>

#include "models/declarations/declaration.hpp"
#include "topologies/language/located.hpp"

namespace nines {

/// "need: {path: groups.web.need, values: [1, 2]}": a factor that the topology can have.
std::string example_of_factor(const Node& topology);

/// "values: [1, 2]": levels of what a path leads to. Null: a number of components.
std::string example_of_values(const Parameter* parameter);

}  // namespace nines
