// Alternatives to a design, and how two designs differ.
#pragma once

#include "topologies/loading/load.hpp"

namespace nines {

// Each has problems, and no topology, where the design does not allow it.

/// A group that needs more members than are left needs all that are left.
Loaded without_part(const Loaded& design, const std::string& name);
Loaded with_one_more(const Loaded& design, const std::string& component);
Loaded with_double_load(const Loaded& design);
/// The components fail as a part of the catalogue does, and in no other way.
Loaded with_catalogue_part(const Loaded& design, const std::vector<std::string>& components,
                           const std::string& part);

struct Alteration {
  enum class Kind : unsigned char { gone, added, changed };
  Kind kind = Kind::changed;
  std::vector<std::string> names;  ///< of components, groups or services that differ alike
  std::string key = {};            ///< "failures disk mttf"
  std::string before = {};         ///< empty: there was no such key
  std::string after = {};
};
std::vector<Alteration> alterations(const Topology& from, const Topology& to);

}  // namespace nines
