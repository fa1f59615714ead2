// The difference between two parsed documents, as a list of edits. text/splice.hpp makes the same
// edits in a text.
//
// Invariants:
//  - `apply_edits(diff_trees(a, b), a)` makes `a` equal to `b`, with its keys in the same order.
//  - Each edit applies to the tree that the edits before it leave, and none leaves a map empty.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "topologies/language/yaml_value.hpp"

namespace nines {

struct TreeEdit {
  enum class Kind : std::uint8_t {
    replace,  ///< the value at `path`, with `value`
    insert,   ///< the key `path`, with `value`, before the key `other_key`; if that is "", last
    erase,    ///< the key `path`
    rename,   ///< the key `path`, to `other_key`
  };
  Kind kind = Kind::replace;
  KeyPath path;
  YamlValue value = {};
  std::string other_key = {};
};
using TreeEdits = std::vector<TreeEdit>;

/// True if both have the same keys, in the same order, and the same values, wherever they stand.
bool are_equal_trees(const YamlValue& a, const YamlValue& b);

/// Returns edits that are as deep in the tree as they can be. A name range that changes its size is
/// renamed.
TreeEdits diff_trees(const YamlValue& from, const YamlValue& to);
void apply_edits(const TreeEdits& edits, YamlValue& root);

}  // namespace nines
