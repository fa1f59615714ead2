// Finds the keys that refer to other entries, and decides what becomes of such a key when entries
// are removed. removal.cpp uses it for `--without`, and operations/reference_edits.cpp for editors.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "models/declarations/declaration.hpp"
#include "topologies/editing/tree_edits.hpp"

namespace nines {

/// A key whose value holds names, names a crew as in `by(ops 2h)`, or has a number for each member
/// of its group, as `weights` has. It points into the document, so any edit invalidates it.
struct Reference {
  KeyPath path;  ///< starts with the section and the entry
  const Parameter* parameter = nullptr;
  const YamlValue* value = nullptr;
  /// The length of the shortest prefix of `path` that is meaningless without this key: all of
  /// `path` for an optional key, and less for a required one.
  std::size_t dependent_length = 0;

  /// Returns the crew of a distribution such as `by(ops 2h)`, and "" for any other value.
  std::string crew() const;
  bool is_per_member_list() const { return parameter->type == ValueType::numbers; }
};
using References = std::vector<Reference>;

/// Returns the references of one entry of `section`, in document order. The entry may be invalid.
References references_of_entry(const Parameter& section, const std::string& name,
                               const YamlValue& entry);
/// Returns the references of each entry of a document.
std::vector<References> references_by_entry(const YamlValue& root);

/// One change that a removal calls for. The paths in a list of them are those of the unchanged
/// document, in document order.
struct ReferenceChange {
  KeyPath path;
  std::string new_text = {};  ///< empty: erase the key or list item
  bool removes_entry() const { return path.size() == 2; }
};
using ReferenceChanges = std::vector<ReferenceChange>;

/// What becomes of a component, domain, group or service that cannot work without a removed entry.
enum class Dependants : unsigned char {
  remove,  ///< `--without`: the result must be valid, and a rack takes its servers with it
  keep,    ///< an editor: it only loses the key, and the user can connect it to something else
};

/// Returns true if a name or pattern in the value of a reference no longer refers to anything.
using IsRemovedName = std::function<bool(const std::string& name, const Reference&)>;

/// Returns the changes that rid one entry of removed names. If the entry itself must go, as a link
/// without one of its ends must, that is the only change.
ReferenceChanges changes_for_removed_names(const References& references,
                                           const IsRemovedName& is_removed, Dependants dependants);

/// Returns the changes that rid a group's per-member lists of the numbers of removed members.
ReferenceChanges changes_for_removed_members(const References& references,
                                             const std::vector<bool>& is_member_kept);

/// Makes the changes of `entry`, which must not be among the entries that they remove.
void apply_reference_changes(const ReferenceChanges& changes, YamlValue& entry,
                             EmptyParents empty_parents);

}  // namespace nines
