// Compares what two designs mean, key by key, however each is written. Plans, reviews and the GUI
// put this one list into words. text/splice.hpp compares how they are written.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

struct DesignChange {
  enum class Kind : std::uint8_t { removed, added, changed };
  Kind kind = Kind::changed;
  /// The entries with this difference, in the order of their file. A domain has its prefix, and an
  /// item of a list is named by its position: "faults 2".
  std::vector<std::string> element_names;
  std::string section = {};      ///< of a changed key
  std::string setting_key = {};  ///< the path within the entry: "failures.disk.mttf"
  std::string old_value = {};    ///< empty if the key was not set
  std::string new_value = {};
};

/// Returns all removed entries as one change, then the added ones, then each changed key. Titles,
/// citations and positions make no difference, and nor does a list that only loses removed entries
/// or gains added ones.
std::vector<DesignChange> diff_designs(const Topology& from, const Topology& to);

}  // namespace nines
