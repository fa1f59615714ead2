// Question: what a form lets a plan vary in a design, and the study that asks it.
#pragma once

#include "topologies/loading/load.hpp"

namespace nines {

struct Variable {
  enum class Kind : unsigned char { members, input };
  Kind kind = Kind::members;
  std::string name;   ///< of the group; of an input as people call it
  std::string path;   ///< of an input
  std::string usual;  ///< values to begin with: "2, 3, 4"
};

/// The number of members of each group, then each input. None where the design has problems.
std::vector<Variable> variables_of(const Loaded& design);

struct Question {
  /// Values are parted by commas outside of brackets.
  std::vector<std::pair<Variable, std::string>> factors;
  std::vector<std::pair<std::string, std::string>> objectives;  ///< by their keys in a study
};

/// The text of a study file. Throws std::invalid_argument if a group cannot have so many members.
std::string study_text(const Loaded& design, const Question& question,
                       const std::string& topology_path);

}  // namespace nines
