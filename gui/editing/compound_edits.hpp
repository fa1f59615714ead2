// Multi-step edits that keep a design valid: routing requests through a new group, adding a rack,
// moving a component, and cloning a component or domain.
#pragma once

#include "gui/editing/topology_edits.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// The default failure mode of a new rack, as YAML: the same round numbers as in the library.
inline constexpr const char* kDefaultRackFailures = "{power: {mttf: 3y, mttr: 4h}}";
inline constexpr const char* kDefaultServerFailures =
    "{software: {mttf: 60d, mttr: 5min}, hardware: {effect: silent, mttf: 4y, mttr: 8h}}";

/// Inserts `group` into the first service's path, before `next_group` or else at the end. Adds a
/// client and a service if there is no service, and links if the design uses links.
bool add_to_request_path(EditableYamlText& edit, const std::string& group,
                         const std::string& next_group);

/// Links the unlinked components on request paths to the network device with the most links.
/// Without a device, links each step of a service to the next, and the members of clusters.
bool add_missing_links(EditableYamlText& edit);

/// Adds a rack that can lose power and moves `members` into it. They keep their other domains.
bool add_rack(EditableYamlText& edit, const std::string& name,
              const std::vector<std::string>& members);
/// Returns the components for a new rack: those of one zone that have no rack or, if all have one,
/// an equal share of each group's members, taken from the fullest racks.
std::vector<std::string> choose_components_for_new_rack(const Topology& topology);

/// Replaces the first domain of `component` with `domain`, or removes it if `domain` is empty.
bool move_to_domain(EditableYamlText& edit, const std::string& component,
                    const std::string& domain);
/// Moves `component` from the group in which the diagram shows it to `group` (empty: no group).
/// Fails if it is the last member of its group.
bool move_to_group(EditableYamlText& edit, const std::string& component, const std::string& group);

inline bool can_be_cloned(const TopologyComponent& component) {
  return component.has_network_role(NetworkRole::domain) ||
         (component.is_network_node() && !component.has_network_role(NetworkRole::client));
}
/// Clones a component with its memberships and links, or a domain with its contents. Dependants
/// then accept either the original or the clone. Returns the clone's name, or "" on failure.
std::string clone_element(EditableYamlText& edit, const std::string& original);

}  // namespace nines
