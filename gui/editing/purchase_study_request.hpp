// Turns the Plan page's form (parameters to sweep, objectives to meet) into a study's YAML file.
#pragma once

#include "topologies/loading/load.hpp"

namespace nines {

struct SweepParameter {
  enum class Kind : unsigned char { group_size, input };
  Kind kind = Kind::group_size;
  std::string name;                 ///< the group's name, or the input's display name
  std::string input_key_path;       ///< key path of the input; empty for a group size
  std::string default_values_text;  ///< comma-separated, e.g. "2, 3, 4"
};

/// Returns what a study can vary: group sizes, then input values. Empty if the design has errors.
std::vector<SweepParameter> list_sweep_parameters(const LoadResult& design);

struct PurchaseStudyRequest {
  /// Each parameter to sweep and its comma-separated values. Commas in parentheses do not separate.
  std::vector<std::pair<SweepParameter, std::string>> values_by_parameter;
  /// Each objective's key in the study file and its target, such as {"availability", "99.99 %"}.
  std::vector<std::pair<std::string, std::string>> objectives;
};

/// Returns the study file's text. Throws std::invalid_argument for an invalid group or group size.
std::string make_study_yaml(const LoadResult& design, const PurchaseStudyRequest& request,
                            const std::string& topology_path);

}  // namespace nines
