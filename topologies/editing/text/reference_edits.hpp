// Finds the places where a document refers to an element by name, and updates them when the element
// is renamed or removed.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "topologies/editing/text/document_edit.hpp"

namespace nines {

/// Returns the keys whose values may refer to `name`. If a domain and another element share that
/// name, returns the keys for the domain if `is_domain`, otherwise those for the other element.
std::set<std::string> keys_that_may_refer_to(const YamlValue& root, bool is_domain,
                                             const std::string& name);
/// Returns the keys whose values may refer to elements other than domains.
std::set<std::string> non_domain_reference_keys();

/// Returns true if `node` is the scalar `name`, or a list that contains it.
bool contains_name(const YamlValue& node, const std::string& name);
/// Removes `name` from the values of `keys`. Also removes each entry that is invalid without that
/// name, such as a link that ends at the named component.
void remove_references(EditableYamlText& edit, const std::string& name,
                       const std::set<std::string>& keys);
/// Removes from `edit`, which is about to be pasted, references that neither document can resolve.
void remove_dangling_references(EditableYamlText& edit, const YamlValue& target_root);
/// Returns the paths of the lists that hold one number per group member, such as `weights`.
std::vector<KeyPath> find_per_member_number_lists(const EditableYamlText& edit);
/// Updates all references after an element of `section` was renamed.
bool rename_references(EditableYamlText& edit, const std::string& section,
                       const std::string& old_name, const std::string& new_name,
                       const std::set<std::string>& keys);

}  // namespace nines
