#include "topologies/editing/operations/next_step.hpp"

#include <algorithm>
#include <set>

#include "engine/base/lists.hpp"
#include "topologies/document/parts.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/operations/default_settings.hpp"
#include "topologies/editing/operations/hosting_edits.hpp"
#include "topologies/editing/operations/redundancy.hpp"
#include "topologies/language/names.hpp"
#include "topologies/loading/load.hpp"

namespace nines {
namespace {

bool never_fails(const TopologyComponent& c) { return c.source && c.failure_modes().empty(); }

/// Returns the names of all failure domains if none can fail and no fault is scripted; else empty.
std::vector<std::string> domain_names_if_none_can_fail(const Topology& topology) {
  std::vector<std::string> names;
  for (const TopologyComponent& c : topology.components) {
    if (!c.has_network_role(NetworkRole::domain)) continue;
    if (!never_fails(c) || !c.dependencies.empty() || !topology.scripted_faults.empty()) return {};
    names.push_back(c.name);
  }
  return names;
}

bool set_failure_modes(EditableDocument& edit, const std::vector<std::string>& names,
                       const char* failures) {
  std::set<KeyPath> paths;
  for (const std::string& name : names) {
    if (const auto location = locate_entry(edit.root(), name))
      paths.insert({location->section, location->key, "failures"});
  }
  return std::ranges::all_of(paths, [&](const KeyPath& path) { return edit.set(path, failures); });
}

/// Returns a position to the right (`direction` = 1) or left (-1) of all positioned components.
Position position_left_or_right_of_diagram(const EditableDocument& edit, double direction) {
  Position outermost;
  for (const auto& [name, position] : read_layout_positions(edit.root())) {
    if (direction * position.x >= direction * outermost.x) outermost = position;
  }
  return {outermost.x + direction * 180.0, outermost.y};
}

bool add_server(EditableDocument& edit) {
  return add_component(edit, unused_name(edit.root(), "server"), new_component_yaml("node"),
                       position_left_or_right_of_diagram(edit, 1.0));
}

/// Returns the servers that could take requests, which leaves out hosts.
std::vector<std::size_t> find_request_servers(const Topology& topology) {
  std::vector<std::size_t> servers;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (topology.components[c].has_network_role(NetworkRole::end_point) && !is_host(topology, c))
      servers.push_back(c);
  }
  return servers;
}

/// True if the servers are in no group and differ only in their number, as "web-1" and "web-2" do.
bool are_ungrouped_peers(const Topology& topology, const std::vector<std::size_t>& servers) {
  return !servers.empty() && std::ranges::all_of(servers, [&](std::size_t c) {
    return group_containing(topology, c) == nullptr &&
           name_without_numbering(topology.components[c].name) ==
               name_without_numbering(topology.components[servers.front()].name);
  });
}

bool give_catalogue_failures(EditableDocument& edit, const Topology& topology) {
  return std::ranges::all_of(topology.components, [&](const TopologyComponent& c) {
    const PartsCatalogueEntry* const part =
        c.kind == nullptr ? nullptr : typical_part_of_kind(c.kind->schema.name);
    const std::optional<YamlEntryLocation> at = locate_entry(edit.root(), c.name);
    return part == nullptr || !at ||
           (edit.set({at->section, at->key, "part"}, part->name) &&
            erase_value_and_citation(edit, {at->section, at->key, "failures"}));
  });
}

bool has_no_spare_member(const TopologyGroup& group) {
  return !group.shard && !group.spec.votes && !group.quorum_witness && group.members.size() > 1 &&
         group.component_members().size() == group.members.size() &&
         std::max(group.cut_set_model.min_healthy, group.cut_set_model.majority_votes) ==
             group.members.size();
}

}  // namespace

const TopologyGroup* find_group_without_spare(const Topology& topology) {
  for (const TopologyService& service : topology.services) {
    for (const std::size_t g : service.groups()) {
      if (has_no_spare_member(topology.groups[g])) return &topology.groups[g];
    }
  }
  return nullptr;
}

bool can_lower_min_healthy(const TopologyGroup& group) {
  return group.spec.min_healthy.is_explicit() &&
         *group.spec.min_healthy == static_cast<double>(group.members.size());
}

bool lower_min_healthy(EditableDocument& edit, const TopologyGroup& group) {
  return split_from_name_range(edit, group.name) &&
         edit.set({"groups", group.name, "min_healthy"}, std::to_string(group.members.size() - 1));
}

RelationChoices list_first_services(const Topology& topology) {
  RelationChoices choices;
  for (const TopologyComponent& client : topology.components) {
    if (client.has_network_role(NetworkRole::client))
      append(choices, list_places_for(topology, client.name));
  }
  return choices;
}

SuggestedDesignStep suggest_next_step(const Topology& topology) {
  bool has_client = false;
  const std::vector<std::size_t> servers =
      topology.services.empty() ? find_request_servers(topology) : std::vector<std::size_t>{};
  bool has_server = !servers.empty() || !topology.services.empty();
  bool can_fail = !topology.scripted_faults.empty();
  for (const TopologyComponent& c : topology.components) {
    has_client = has_client || c.has_network_role(NetworkRole::client);
    has_server = has_server || c.has_network_role(NetworkRole::storage);
    can_fail = can_fail || (c.source && !c.failure_modes().empty());
  }
  if (!has_client && !has_server) return SuggestedDesignStep::add_client_and_server;
  if (!has_client) return SuggestedDesignStep::add_client;
  if (!has_server) return SuggestedDesignStep::add_server;
  if (are_ungrouped_peers(topology, servers)) return SuggestedDesignStep::add_group;
  if (topology.services.empty()) return SuggestedDesignStep::add_service;
  if (!can_fail) return SuggestedDesignStep::add_failures;
  if (find_group_without_spare(topology) != nullptr) return SuggestedDesignStep::add_spare_member;
  if (!domain_names_if_none_can_fail(topology).empty())
    return SuggestedDesignStep::add_power_failures;
  return topology.has_objectives_or_rules() ? SuggestedDesignStep::none
                                            : SuggestedDesignStep::add_objective;
}

bool apply_next_step(EditableDocument& edit, SuggestedDesignStep step,
                     const ReferencedDataFiles& data_files) {
  const Topology topology = parse_topology(edit);
  switch (step) {
    case SuggestedDesignStep::none:
      break;
    case SuggestedDesignStep::add_client_and_server:
      return apply_next_step(edit, SuggestedDesignStep::add_client) &&
             apply_next_step(edit, SuggestedDesignStep::add_server);
    case SuggestedDesignStep::add_client:
      return add_component(
          edit, locate_entry(edit.root(), "users") ? unused_name(edit.root(), "users") : "users",
          "{kind: client}", position_left_or_right_of_diagram(edit, -1.0));
    case SuggestedDesignStep::add_server:
      return add_server(edit) && apply_next_step(edit, SuggestedDesignStep::add_group) &&
             (list_first_services(parse_topology(edit)).size() > 1 ||
              apply_next_step(edit, SuggestedDesignStep::add_service));
    case SuggestedDesignStep::add_group: {
      const ElementNames servers = names_of(topology, find_request_servers(topology));
      return !servers.empty() && add_group(edit, name_for_group_of(edit.root(), servers.front()),
                                           "active_active", servers);
    }
    case SuggestedDesignStep::add_service: {
      const RelationChoices choices = list_first_services(topology);
      return choices.size() == 1 && add_relation(edit, choices.front());
    }
    case SuggestedDesignStep::add_failures:
      return give_catalogue_failures(edit, topology);
    case SuggestedDesignStep::add_spare_member: {
      const LoadResult loaded = edit.load_tree(data_files);
      const TopologyGroup* const group =
          loaded.topology ? find_group_without_spare(*loaded.topology) : nullptr;
      return group != nullptr &&
             !make_redundant(edit, loaded.topology->name_of(group->members.back()), data_files)
                  .empty();
    }
    case SuggestedDesignStep::add_power_failures:
      return set_failure_modes(edit, domain_names_if_none_can_fail(topology), kDefaultRackFailures);
    case SuggestedDesignStep::add_objective:
      return edit.set({"objectives", "availability"}, "99.9 %");
  }
  return false;
}

}  // namespace nines
