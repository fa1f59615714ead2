// Updates the references in a document when an element is renamed or removed.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "topologies/editing/tree_edits.hpp"

namespace nines {

/// Returns true if `node` is the scalar `name`, or a list that contains it.
bool contains_name(const YamlValue& node, const std::string& name);

/// Removes the references to `name`, which was an element of `section`. Also removes each entry
/// that is meaningless without that element, such as a link that ends at it.
void remove_references(YamlValue& root, const std::string& section, const std::string& name);
/// Removes from `root`, which is about to be pasted, references that neither document can resolve.
void remove_dangling_references(YamlValue& root, const YamlValue& target_root);

/// Returns the paths of the lists that hold one number per group member, such as `weights`.
std::vector<KeyPath> find_per_member_number_lists(const YamlValue& root);
/// Removes from those lists the numbers of the groups' former members that no longer exist.
void remove_numbers_of_removed_members(
    YamlValue& root, const std::map<std::string, std::vector<std::string>>& former_members);

/// Updates all references after an element of `section` was renamed.
void rename_references(YamlValue& root, const std::string& section, const std::string& old_name,
                       const std::string& new_name);

}  // namespace nines
