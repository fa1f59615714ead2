// Edits of a topology's elements (components, links, groups, domains, services): add, rename,
// remove, copy and paste. This folder holds the GUI's editing logic, without Qt. Start with
// document_edit.hpp, which changes the YAML text; compound_edits.hpp builds on this file.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "gui/editing/document_edit.hpp"
#include "gui/editing/positions.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// The YAML entry that declares an element. Its key may be a range, such as `web-[1..4]`.
struct YamlEntryLocation {
  std::string section;
  std::string key;
  std::size_t index_in_name_range = 0;
  std::size_t name_range_size = 1;  ///< number of elements that `key` declares
};
/// Finds the entry that declares `name`. A domain may be given as "domain:rack-a" or "rack-a".
std::optional<YamlEntryLocation> locate_entry(const YamlValue& root, const std::string& name);

/// Returns the topology of the current text: incomplete if it has errors, empty if unreadable.
Topology parse_topology(const EditableYamlText& edit);

/// Returns the first of "stem-1", "stem-2", … that no element uses.
std::string unused_name(const YamlValue& root, const std::string& stem);
/// Returns an error message if `name` is invalid or already in use, and "" otherwise.
std::string validation_error_for_new_name(const YamlValue& root, const std::string& name);

/// Each edit below returns false if it cannot be applied. Discard `edit` then: it may be half done.

/// Adds a component. `position` is ignored unless the document already has positions.
bool add_component(EditableYamlText& edit, const std::string& name, const std::string& value,
                   const Position& position);
bool set_positions(EditableYamlText& edit, const std::map<std::string, Position>& positions);
bool add_link(EditableYamlText& edit, const std::string& a, const std::string& b);
/// Links each of `from` to each of `to`, skipping pairs that are already linked.
bool add_links(EditableYamlText& edit, const std::vector<std::string>& from,
               const std::vector<std::string>& to);
bool add_group(EditableYamlText& edit, const std::string& name, const std::string& policy,
               const std::vector<std::string>& members);
bool add_domain(EditableYamlText& edit, const std::string& name,
                const std::vector<std::string>& members);
bool add_service(EditableYamlText& edit, const std::string& name, const std::string& from,
                 const std::vector<std::string>& through);
/// Adds a replication stream, unless it already exists.
bool add_replication_stream(EditableYamlText& edit, const std::string& from, const std::string& to);

/// Gives `name` its own YAML entry if a range such as `web-[1..4]` declares it, to edit it alone.
bool split_from_name_range(EditableYamlText& edit, const std::string& name);
/// Removes the named elements and all references to them. Returns false if none was removed.
bool remove_elements(EditableYamlText& edit, const std::vector<std::string>& names);
/// Renames an element and updates all references to it.
bool rename_element(EditableYamlText& edit, const std::string& name, const std::string& new_name);
/// Returns a YAML document with the named components, the links between them and their positions.
std::string components_to_clipboard_yaml(EditableYamlText edit,
                                         const std::vector<std::string>& names,
                                         const std::map<std::string, Position>& positions);
/// Pastes the components, links and groups of `yaml`, renaming any whose name is taken. Shifts them
/// by `offset`, and further if they would overlap others. Returns the new component names.
std::vector<std::string> paste_yaml(EditableYamlText& edit, const std::string& yaml,
                                    const Position& offset = {40.0, 40.0});

/// Returns the path of keys, from the root, to the value that contains the byte `offset`.
KeyPath key_path_at(const YamlValue& root, std::uint32_t offset);

}  // namespace nines
