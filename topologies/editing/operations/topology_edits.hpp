// Edits of a topology's elements (components, links, groups, domains, services): add, rename and
// remove.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"
#include "topologies/editing/operations/editable_document.hpp"
#include "topologies/editing/operations/element_entries.hpp"
#include "topologies/editing/operations/positions.hpp"

namespace nines {

/// Returns the topology of the edited document: incomplete if it has errors, empty if unreadable.
Topology parse_topology(const EditableDocument& edit);

using ElementNames = std::vector<std::string>;

/// Finds a component, a domain ("domain:rack-a"), or a group by its name in the file.
std::optional<ComponentOrGroupRef> find_element(const Topology& topology, const std::string& name);
/// Returns the named components, and those in the named groups.
std::vector<std::size_t> components_of(const Topology& topology, const ElementNames& elements);
ElementNames names_of(const Topology& topology, const std::vector<std::size_t>& components);
/// Returns the first group that has `component` as a direct member, or null.
const TopologyGroup* group_containing(const Topology& topology, std::size_t component);

/// Returns the member names of each group, keyed by the group's name in the file.
std::map<std::string, std::vector<std::string>> members_by_group(const Topology& topology);

/// Returns the first of "stem-1", "stem-2", … that no element uses.
std::string unused_name(const YamlValue& root, const std::string& stem);
/// Returns an unused name for a group around `member`: "web" for "web-1", or else "web-group-1".
std::string name_for_group_of(const YamlValue& root, const std::string& member);
/// Returns an error message if `name` is invalid or already in use, and "" otherwise.
Message validation_error_for_new_name(const YamlValue& root, const std::string& name);

/// Each edit below returns false if it cannot be applied. Discard `edit` then: it may be half done.

/// Adds a component. `position` is ignored unless the document already has positions.
bool add_component(EditableDocument& edit, const std::string& name, const std::string& value,
                   const Position& position);
bool set_positions(EditableDocument& edit, const std::map<std::string, Position>& positions);
bool add_link(EditableDocument& edit, const std::string& a, const std::string& b);
/// Links each of `from` to each of `to`, skipping pairs that are already linked.
bool add_links(EditableDocument& edit, const std::vector<std::string>& from,
               const std::vector<std::string>& to);
/// Adds a group with typical detection and failover times, and the keys that its policy requires.
bool add_group(EditableDocument& edit, const std::string& name, const std::string& policy,
               const std::vector<std::string>& members);
bool add_domain(EditableDocument& edit, const std::string& name,
                const std::vector<std::string>& members);
bool add_service(EditableDocument& edit, const std::string& name, const std::string& from,
                 const std::vector<std::string>& through);
/// Adds a replication stream, unless it already exists.
bool add_replication_stream(EditableDocument& edit, const std::string& from, const std::string& to);

/// Removes the named elements and all references to them. Returns false if none was removed.
bool remove_elements(EditableDocument& edit, const std::vector<std::string>& names);
/// Renames an element and updates all references to it.
bool rename_element(EditableDocument& edit, const std::string& name, const std::string& new_name);

/// Returns the path of keys, from the root, to the value that contains the byte `offset`.
KeyPath key_path_at(const YamlValue& root, std::uint32_t offset);

}  // namespace nines
