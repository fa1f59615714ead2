// Turns the choices on the plan page (what to vary, and the objectives) into a study file.
#pragma once

#include "topologies/loading/load.hpp"

namespace nines {

struct PlanVariable {
  enum class Kind : unsigned char { group_size, input };
  Kind kind = Kind::group_size;
  std::string name;            ///< the group's name, or the input's display name
  std::string path;            ///< key path of the input; empty for a group size
  std::string initial_values;  ///< comma-separated, e.g. "2, 3, 4"
};

/// Returns the group sizes and then the inputs that a plan can vary; empty if the design has
/// errors.
std::vector<PlanVariable> list_plan_variables(const LoadResult& design);

struct PlanRequest {
  /// Each variable with its values, separated by commas outside parentheses.
  std::vector<std::pair<PlanVariable, std::string>> factors;
  /// Key in the study file, and value.
  std::vector<std::pair<std::string, std::string>> objectives;
};

/// Returns the study file's text. Throws std::invalid_argument for an invalid group or group size.
std::string make_study_yaml(const LoadResult& design, const PlanRequest& request,
                            const std::string& topology_path);

}  // namespace nines
