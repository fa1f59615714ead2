// Multi-step edits that keep a design valid: routing requests through a new group, adding a rack or
// data centre, moving a component, and cloning a component or domain.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"
#include "topologies/editing/operations/topology_edits.hpp"

namespace nines {

/// Inserts `group` into the first service's path, before `next_group` or else at the end, and at
/// the same place into the other paths. Adds a client and a service if there is no service, and
/// links if the design uses links.
bool add_to_request_path(EditableDocument& edit, const std::string& group,
                         const std::string& next_group);

/// Returns the YAML of each step in the `through` of `service`; none if that is not a list or name.
ElementNames request_steps_as_written(const EditableDocument& edit, const std::string& service);
bool insert_request_step(EditableDocument& edit, const std::string& service, std::size_t index,
                         const std::string& group);

/// Returns true for rack-mounted equipment; false for clients, pods and carrier networks.
bool is_rackable(const TopologyComponent& component);
/// Adds a rack that can lose power and moves `members` into it. They keep their other domains.
bool add_rack(EditableDocument& edit, const std::string& name,
              const std::vector<std::string>& members);
/// Returns the components for a new rack: those of one zone that have no rack or, if all have one,
/// an equal share of each group's members, taken from the fullest racks.
std::vector<std::string> choose_components_for_new_rack(const Topology& topology);

/// Adds an empty domain for a UPS, and the mains if there are none. Returns its name, or "".
std::string add_ups(EditableDocument& edit);

/// Returns true for a domain named "rack…". Racks have no type of their own.
bool is_rack(const TopologyComponent& domain);

/// Adds a data centre with the failure data of the catalogue's `zone`, and moves `contents` into
/// it: components, and domains such as "domain:rack-1".
bool add_data_centre(EditableDocument& edit, const std::string& name,
                     const std::vector<std::string>& contents);
/// Returns the contents for a new data centre: all racks and components that are in no larger
/// domain. If there are none, half of the racks of the fullest site, or else some members of each
/// group.
std::vector<std::string> choose_contents_for_new_data_centre(const Topology& topology);

/// Replaces the first domain of `component` with `domain`, or removes it if `domain` is empty.
/// `component` may itself be a domain, such as "domain:rack-1".
bool move_to_domain(EditableDocument& edit, const std::string& component,
                    const std::string& domain);
/// Moves `component` from the group in which the diagram shows it to `group` (empty: no group).
/// Fails if it is the last member of its group.
bool move_to_group(EditableDocument& edit, const std::string& component, const std::string& group);

inline bool can_be_cloned(const TopologyComponent& component) {
  return component.has_network_role(NetworkRole::domain) ||
         (component.is_network_node() && !component.has_network_role(NetworkRole::client));
}
/// Clones a component with its memberships and links, or a domain with its contents. Dependants
/// then accept either the original or the clone. Returns the clone's name, or "" on failure.
std::string clone_element(EditableDocument& edit, const std::string& original);
/// Clones like `clone_element`. Returns the name of each clone by the name of its original, for a
/// domain also those of its contents; empty on failure.
std::map<std::string, std::string> clone_with_contents(EditableDocument& edit,
                                                       const std::string& original);

}  // namespace nines
