// Shift: one input of a topology with another value, in every design of a study.
#pragma once

#include <string>

#include "topologies/loading/load.hpp"

namespace nines {

struct Shift {
  std::string path;  ///< see `shared_path`
  double factor = 1.0;
};

/// The path of an input without the sizes of ranges, in which designs may differ.
std::string shared_path(const std::string& path);

/// The text of an input times a factor: of a law each duration, of a share that is halved or
/// doubled its odds. An input with a range of doubt goes to the low end of the range if the factor
/// is below 1, else to the high end.
std::string shifted_text(const Topology& topology, const Input& input, double factor);

/// The document with that input shifted; the same document if it has no such input.
Loaded shifted(Loaded loaded, const Shift& shift);

}  // namespace nines
