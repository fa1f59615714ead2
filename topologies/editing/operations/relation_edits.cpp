#include "topologies/editing/operations/relation_edits.hpp"

#include <algorithm>
#include <array>

#include "engine/base/lists.hpp"
#include "topologies/editing/operations/cabling.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/operations/editable_document.hpp"
#include "topologies/editing/operations/hosting_edits.hpp"
#include "topologies/editing/operations/reference_edits.hpp"
#include "topologies/editing/operations/replication_edits.hpp"

namespace nines {
namespace {

/// Returns the group that takes requests for `element`, which gets a new one if it has none.
std::string as_request_step(EditableDocument& edit, const ElementNames& elements) {
  const Topology topology = parse_topology(edit);
  const std::optional<ComponentOrGroupRef> ref = find_element(topology, elements.front());
  if (!ref || ref->is_group) return elements.front();
  if (const TopologyGroup* const group = group_containing(topology, ref->index))
    return group->declared_name();
  const std::string name = name_for_group_of(edit.root(), elements.front());
  return add_group(edit, name, "active_active", elements) ? name : "";
}

enum class StepPlace : unsigned char { before, after };

/// Lets the step before `index` call `group` as well as all that it calls now.
bool call_in_parallel(EditableDocument& edit, const std::string& service, std::size_t index,
                      const std::string& group) {
  ElementNames steps = request_steps_as_written(edit, service);
  const ElementNames rest(steps.begin() + static_cast<std::ptrdiff_t>(index), steps.end());
  const YamlValue* const all =
      edit.find({"services", service, "through"})->items[index].find("all");
  std::string called = rest.size() == 1 ? rest.front() : "[" + join(rest, ", ") + "]";
  if (all != nullptr && rest.size() == 1) {
    if (contains_name(*all, group)) return true;
    called = join(all->items, ", ", [](const YamlValue& item) { return to_flow_yaml(item); });
  }
  steps.resize(index);
  steps.push_back(fmt::format("{{all: [{}, {}]}}", called, yaml_scalar(group, true)));
  return edit.set({"services", service, "through"}, "[" + join(steps, ", ") + "]");
}

/// Puts `step` before `anchor`, or among what that calls, in each path that has only `anchor`.
bool add_step_beside(EditableDocument& edit, const std::string& step, StepPlace place,
                     const std::string& anchor) {
  for (const TopologyService& service : parse_topology(edit).services) {
    const ElementNames steps = request_steps_as_written(edit, service.name);
    const auto at = std::ranges::find(steps, yaml_scalar(anchor, true));
    if (at == steps.end() || contains(steps, yaml_scalar(step, true))) continue;
    const auto index = at - steps.begin() + (place == StepPlace::after ? 1 : 0);
    if (place == StepPlace::after && at + 1 != steps.end()) {
      if (!call_in_parallel(edit, service.name, static_cast<std::size_t>(index), step))
        return false;
      continue;
    }
    if (!insert_request_step(edit, service.name, static_cast<std::size_t>(index), step))
      return false;
  }
  return true;
}

/// Adds a service from `client` to `step`, and on to whatever `step` calls in another service.
bool add_service_to(EditableDocument& edit, const std::string& client, const std::string& step) {
  ElementNames through{yaml_scalar(step, true)};
  for (const TopologyService& service : parse_topology(edit).services) {
    const ElementNames steps = request_steps_as_written(edit, service.name);
    const auto at = std::ranges::find(steps, through.front());
    if (at == steps.end()) continue;
    const YamlValue* const from = edit.find({"services", service.name, "from"});
    if (from != nullptr && from->text == client) return false;
    through.assign(at, steps.end());
  }
  const std::string name =
      locate_entry(edit.root(), "site") ? unused_name(edit.root(), "site") : "site";
  return add_service(edit, name, client, {step}) &&
         edit.set({"services", name, "through"}, "[" + join(through, ", ") + "]");
}

bool add_call(EditableDocument& edit, const RelationEdit& relation) {
  const Topology topology = parse_topology(edit);
  const std::optional<ComponentOrGroupRef> from = find_element(topology, relation.from.front());
  const std::string called = as_request_step(edit, relation.to);
  if (!from || called.empty()) return false;
  if (!from->is_group && topology.components[from->index].has_network_role(NetworkRole::client))
    return add_service_to(edit, relation.from.front(), called);
  const std::string caller = as_request_step(edit, relation.from);
  return relation.kind == RelationEdit::Kind::precedes
             ? add_step_beside(edit, caller, StepPlace::before, called)
             : add_step_beside(edit, called, StepPlace::after, caller);
}

bool append_dependency(EditableDocument& edit, const std::string& dependant,
                       const std::string& needed) {
  if (!split_from_name_range(edit, dependant)) return false;
  const std::optional<YamlEntryLocation> at = locate_entry(edit.root(), dependant);
  if (!at) return false;
  const KeyPath path{at->section, at->key, "depends_on"};
  const YamlValue* const present = edit.find(path);
  return (present != nullptr && contains_name(*present, strip_domain_prefix(needed))) ||
         edit.append(path, yaml_scalar(strip_domain_prefix(needed), true));
}

/// A client has no dependencies, so its services get them.
bool add_need(EditableDocument& edit, const std::string& dependant, const std::string& needed) {
  const Topology topology = parse_topology(edit);
  ElementNames dependants;
  for (const TopologyService& service : topology.services) {
    if (find_element(topology, dependant) == ComponentOrGroupRef{false, service.client_component})
      dependants.push_back(service.name);
  }
  if (dependants.empty()) dependants = {dependant};
  return std::ranges::all_of(
      dependants, [&](const std::string& name) { return append_dependency(edit, name, needed); });
}

/// A rack gets its power from a UPS. In all other cases, a component is in both domains.
bool put_into_domain(EditableDocument& edit, const ElementNames& elements,
                     const std::string& domain) {
  const Topology topology = parse_topology(edit);
  const bool is_power =
      !topology.components[find_element(topology, domain)->index].dependencies.empty();
  return std::ranges::all_of(components_of(topology, elements), [&](std::size_t c) {
    const TopologyComponent& component = topology.components[c];
    if (is_power && !component.failure_domains.empty()) {
      const TopologyComponent& rack = topology.components[component.failure_domains.front()];
      if (rack.dependencies.empty()) return append_dependency(edit, rack.name, domain);
    }
    return add_domain(edit, strip_domain_prefix(domain), {component.name});
  });
}

/// Also links the members of each failover group whose first member gets a cable, so that
/// heartbeats and writes can pass, unless the design has network devices to carry that traffic.
bool add_cables(EditableDocument& edit, const Topology& topology, const ElementNames& from,
                const ElementNames& to) {
  if (!add_links(edit, from, to)) return false;
  const bool has_devices = std::ranges::any_of(topology.components, [](const auto& component) {
    return component.has_network_role(NetworkRole::forwarder);
  });
  for (const TopologyGroup& group : topology.groups) {
    if (has_devices || group.policy == nullptr || !group.policy->has_active_standby_roles) continue;
    const ElementNames members = names_of(topology, group.component_members());
    // Members that are linked already leave nothing to add, which is no failure.
    if (members.size() > 1 && (contains(from, members.front()) || contains(to, members.front())))
      add_links(edit, members, members);
  }
  return true;
}

bool add_relation_alone(EditableDocument& edit, const Topology& topology,
                        const RelationEdit& relation) {
  const auto leaves = [&](const ElementNames& elements) {
    return names_of(topology, components_of(topology, elements));
  };
  const auto for_each_source = [&](const auto& add) {
    return std::ranges::all_of(relation.from, [&](const std::string& from) {
      return add(edit, from, relation.to.front());
    });
  };
  if (leaves(relation.from).empty() || leaves(relation.to).empty()) return false;
  switch (relation.kind) {
    case RelationEdit::Kind::cable:
      return add_cables(edit, topology, leaves(relation.from), leaves(relation.to));
    case RelationEdit::Kind::calls:
    case RelationEdit::Kind::serves:
    case RelationEdit::Kind::precedes:
      return add_call(edit, relation);
    case RelationEdit::Kind::needs:
      return for_each_source(add_need);
    case RelationEdit::Kind::runs_on:
      return run_on_hosts(edit, relation.from, leaves(relation.to));
    case RelationEdit::Kind::keeps_data_on:
      return keep_data_on(edit, relation.from, relation.to.front());
    case RelationEdit::Kind::backs_up_to:
      return for_each_source(back_up_to);
    case RelationEdit::Kind::replicates_to:
      return topology.components[components_of(topology, relation.from).front()].has_network_role(
                 NetworkRole::storage)
                 ? for_each_source(mirror_storage)
                 : for_each_source(connect_replica);
    case RelationEdit::Kind::between:
      return put_devices_between(edit, leaves(relation.devices), leaves(relation.from),
                                 leaves(relation.to));
    case RelationEdit::Kind::beside:
      return put_devices_beside(edit, leaves(relation.from), leaves(relation.to));
    case RelationEdit::Kind::joins:
      return for_each_source(move_to_group);
    case RelationEdit::Kind::is_in:
      return put_into_domain(edit, relation.from, relation.to.front());
  }
  return false;
}

}  // namespace

bool add_relation(EditableDocument& edit, const RelationEdit& relation) {
  const Topology before = parse_topology(edit);
  if (!add_relation_alone(edit, before, relation)) return false;
  // A user who draws cables one by one gets no others.
  const bool completes_links = before.has_links() && relation.kind != RelationEdit::Kind::cable;
  return (!completes_links || add_missing_links(edit)) && depend_on_device_groups(edit, before);
}

bool remove_drawn_elements(EditableDocument& edit, ElementNames names) {
  const Topology before = parse_topology(edit);
  const auto is_removed = [&](std::size_t c) { return contains(names, before.components[c].name); };
  for (const auto& [group, members] : members_by_group(before)) {
    const auto is_member_removed = [&](const std::string& member) {
      return contains(names, member);
    };
    if (!members.empty() && std::ranges::all_of(members, is_member_removed))
      add_unique(names, group);
  }
  // Without its `from`, a service would silently pass to the remaining client.
  const bool keeps_a_client = std::ranges::any_of(before.components, [&](const auto& c) {
    return c.has_network_role(NetworkRole::client) && !contains(names, c.name);
  });
  for (const TopologyService& service : before.services) {
    if (keeps_a_client && service.client_component < before.components.size() &&
        is_removed(service.client_component))
      add_unique(names, service.name);
  }
  if (!remove_elements(edit, names)) return false;
  for (const TopologyComponent& guest : before.components) {
    if (!guest.candidate_hosts.empty() && !contains(names, guest.name) &&
        std::ranges::all_of(guest.candidate_hosts, is_removed) && !make_physical(edit, guest))
      return false;
  }
  return depend_on_device_groups(edit, {});
}

const Diagnostic* find_new_error(const LoadResult& before, const LoadResult& after) {
  using enum DiagnosticKind;
  const auto error = std::ranges::find_if(after.errors, [&](const Diagnostic& found) {
    return !contains(std::array{unused_entry, missing_link, missing_section}, found.kind) &&
           std::ranges::count(before.errors, found.message, &Diagnostic::message) == 0;
  });
  return error == after.errors.end() ? nullptr : &*error;
}

RelationTrial try_relation(const LoadResult& design, const RelationEdit& relation) {
  EditableDocument edit(design.source.text());
  if (!add_relation(edit, relation)) return {};
  const LoadResult after = load_edited_design(design, edit, ComputeHash::no);
  if (after.source.text() == design.source.text()) return {};
  if (const Diagnostic* const error = find_new_error(design, after))
    return {std::nullopt, error->message};
  return {after.source.text()};
}

}  // namespace nines
