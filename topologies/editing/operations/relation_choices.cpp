#include "topologies/editing/operations/relation_choices.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "engine/base/lists.hpp"
#include "topologies/editing/operations/cabling.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/operations/hosting_edits.hpp"
#include "topologies/features/services/parts_in_use.hpp"
#include "topologies/language/names.hpp"
#include "topologies/layout/connections.hpp"

namespace nines {
namespace {

/// Collects choices, without duplicates, and answers questions about the elements that they name.
class ChoiceList {
 public:
  using enum RelationEdit::Kind;
  explicit ChoiceList(const Topology& topology)
      : topology_(topology), neighbours_(neighbours_by_component(topology)) {
    for (const RequestHop& hop : list_request_hops(topology, kMaxDrawnHopsBetweenSteps))
      add_unique(steps_, topology.groups[hop.to_group].declared_name());
  }
  RelationChoices take() { return std::exchange(choices_, {}); }

  void add_relations_between(const ElementNames& from, const ElementNames& to) {
    const ElementNames source = whole_group(from);
    const ElementNames target = whole_group(to);
    if (is_cable_end(from) && is_cable_end(to)) add({cable, from, to});
    if (source != target && serves_requests(to)) {
      const bool is_client = all_are(from, NetworkRole::client);
      if (is_client && has_service(from) && !is_step(target) && target.size() == 1)
        add({needs, source, target});
      if (is_client || is_step(source))
        add({is_client && has_service(from) ? serves : calls, source, target});
      if (serves_requests(from) && is_step(target) && !is_step(source))
        add({precedes, source, target});
    }
    if (source != target) {
      add_hosting_and_storage(from, to);
      if (!is_storage(to) && !all_are_hosts(to)) add_hosting_and_storage(to, from);
    }
    const bool is_called_already = all_are(from, NetworkRole::client) && is_step(target);
    if (source != target && !all_are(to, NetworkRole::client) && target.size() == 1 &&
        !is_called_already) {
      for (const ElementNames& dependant : {source, from}) add({needs, dependant, target});
      if (to.size() == 1) add({needs, from, to});
    }
    if (components_of(topology_, from).size() == 1 && components_of(topology_, to).size() == 1 &&
        serves_requests(from) && serves_requests(to) && is_storage(from) == is_storage(to) &&
        (source == target || target == to))
      add({replicates_to, leaves(from), leaves(to)});
  }

  void add_places_for(const ElementNames& unit) {
    if (all_are(unit, NetworkRole::forwarder)) return add_places_for_devices(unit);
    if (all_are(unit, NetworkRole::domain)) return add_contents_for_domain(unit);
    if (all_are(unit, NetworkRole::client)) {
      for (const ElementNames& target : server_units()) {
        if (serves_requests(target)) add({calls, unit, target});
      }
      return;
    }
    const std::vector<std::size_t> parts = components_of(topology_, unit);
    if (is_storage(unit)) add_users_of_storage(unit);
    if (all_are_hosts(unit)) return add_guests_for_host(parts.front());
    if (name_without_numbering(unit.front()) == "backup") return;
    add_places_in_services(unit);
    if (parts.size() == 1 && all_are(unit, NetworkRole::end_point) && is_physical(unit))
      add_guests_for_host(parts.front());
  }

  /// Adds the places between the sets of components that cables join, or would in a new network.
  void add_places_between(const ElementNames& devices) {
    const ComponentIndices own = components_of(topology_, devices);
    std::vector<ComponentIndices> sides = clients();
    append(sides, find_device_layers(topology_));
    std::erase_if(sides, [&](const ComponentIndices& side) { return overlap(side, own); });
    for (std::size_t a = 0; a < sides.size(); ++a) {
      for (std::size_t b = a + 1; b < sides.size(); ++b) {
        if (overlap(neighbours_[sides[a].front()], sides[b]))
          add({between, named(sides[a]), named(sides[b]), devices});
      }
      add_places_before_servers(devices, sides[a]);
    }
    for (const RequestHop& hop : list_request_hops(topology_, kMaxDrawnHopsBetweenSteps)) {
      const ComponentIndices from = machines_of(topology_, hop.from);
      const ComponentIndices to = machines_of(topology_, {true, hop.to_group});
      if (hop.from.is_group && !from.empty() && !overlap(from, to) &&
          (!topology_.has_links() || overlap(neighbours_[from.front()], to)))
        add({between, named(from), named(to), devices});
    }
  }

  /// Adds cables for a component without one, or between any two parts of a divided network.
  void add_cables(const std::optional<std::size_t>& unlinked) {
    const std::vector<ComponentIndices> layers = find_device_layers(topology_);
    std::vector<ComponentIndices> ends = clients();
    append(ends, layers);
    ComponentIndices servers = find_servers_with_traffic(topology_);
    std::erase_if(servers, [&](std::size_t c) { return !neighbours_[c].empty(); });
    if (unlinked) ends = {{*unlinked}};
    if (unlinked && contains(servers, *unlinked)) ends.insert(ends.begin(), servers);
    if (!unlinked) {
      for (const ElementNames& unit : server_units())
        ends.push_back(machines_of(topology_, *find_element(topology_, unit.front())));
    }
    for (const ComponentIndices& end : ends) {
      for (const ComponentIndices& layer : layers) {
        if (end.empty() || overlap(end, layer) ||
            contains(choices_, RelationEdit{cable, named(layer), named(end)}))
          continue;
        add({cable, named(end), named(layer)});
      }
    }
  }

  /// Returns the group of a single component, or else the names themselves.
  ElementNames whole_group(const ElementNames& names) const {
    const std::optional<ComponentOrGroupRef> ref = find_element(topology_, names.front());
    const TopologyGroup* const group =
        !ref || ref->is_group ? nullptr : group_containing(topology_, ref->index);
    return group == nullptr ? names : ElementNames{group->declared_name()};
  }

 private:
  void add(const RelationEdit& relation) { add_unique(choices_, relation); }
  static bool overlap(const ComponentIndices& a, const ComponentIndices& b) {
    return std::ranges::find_first_of(a, b) != a.end();
  }
  ElementNames leaves(const ElementNames& names) const {
    return names_of(topology_, components_of(topology_, names));
  }
  /// Names the groups of which all members are among `components`, and the remaining components.
  ElementNames named(const ComponentIndices& components) const {
    ElementNames names;
    for (const std::size_t c : components) {
      const TopologyGroup* const group = group_containing(topology_, c);
      const bool is_whole = group != nullptr && !group->shard && group->members.size() > 1 &&
                            std::ranges::all_of(group->members, [&](ComponentOrGroupRef member) {
                              return !member.is_group && contains(components, member.index);
                            });
      add_unique(names, is_whole ? group->name : topology_.components[c].name);
    }
    return names;
  }

  template <class Predicate>
  bool all_satisfy(const ElementNames& names, const Predicate& predicate) const {
    const ComponentIndices components = components_of(topology_, names);
    return !components.empty() && std::ranges::all_of(components, predicate);
  }
  bool all_are(const ElementNames& names, NetworkRole role) const {
    return all_satisfy(names,
                       [&](auto c) { return topology_.components[c].has_network_role(role); });
  }
  bool all_are_hosts(const ElementNames& names) const {
    return all_satisfy(names, [&](auto c) { return is_host(topology_, c); });
  }
  bool is_physical(const ElementNames& names) const {
    return all_satisfy(names,
                       [&](auto c) { return topology_.components[c].candidate_hosts.empty(); });
  }
  bool is_cable_end(const ElementNames& names) const {
    return is_physical(names) && !all_are(names, NetworkRole::domain);
  }
  bool is_storage(const ElementNames& names) const { return all_are(names, NetworkRole::storage); }
  bool serves_requests(const ElementNames& names) const {
    return (all_are(names, NetworkRole::end_point) && !all_are_hosts(names)) || is_storage(names);
  }
  bool is_step(const ElementNames& names) const { return contains(steps_, names.front()); }

  bool has_service(const ElementNames& client) const {
    return contains(clients(), components_of(topology_, client));
  }

  std::vector<ComponentIndices> clients() const {
    std::vector<ComponentIndices> found;
    for (const TopologyService& service : topology_.services) {
      if (service.client_component < topology_.components.size())
        add_unique(found, ComponentIndices{service.client_component});
    }
    return found;
  }
  /// Returns the groups of servers and storage in the order of requests, then those in no group.
  std::vector<ElementNames> server_units() const {
    std::vector<ElementNames> units;
    for (const std::string& step : steps_) units.push_back({step});
    for (const TopologyComponent& component : topology_.components) {
      if (component.has_network_role(NetworkRole::end_point) ||
          component.has_network_role(NetworkRole::storage))
        add_unique(units, whole_group({component.name}));
    }
    return units;
  }
  /// Returns the servers that could run on a host or keep their data elsewhere: all, then each.
  std::vector<ElementNames> movable_servers(const ElementNames& except) const {
    std::vector<ElementNames> units = server_units();
    const ComponentIndices unused = find_parts_without_effect(topology_);
    const ComponentIndices excepted = components_of(topology_, except);
    std::erase_if(units, [&](const ElementNames& unit) {
      return !all_are(unit, NetworkRole::end_point) || all_are_hosts(unit) ||
             overlap(components_of(topology_, unit), excepted) ||
             (!steps_.empty() && overlap(components_of(topology_, unit), unused));
    });
    ElementNames all;
    for (const ElementNames& unit : units) append(all, unit);
    if (units.size() > 1) units.insert(units.begin(), all);
    return units;
  }

  void add_hosting_and_storage(const ElementNames& from, const ElementNames& to) {
    const ElementNames source = whole_group(from);
    const ElementNames target = whole_group(to);
    const ComponentIndices hosts = components_of(topology_, to);
    const bool is_server = all_are(from, NetworkRole::end_point) && !all_are_hosts(from);
    if (is_server && all_are(to, NetworkRole::end_point) && is_physical(to) && !is_step(target)) {
      ComponentIndices cluster = hosts.size() == 1 ? cluster_of(topology_, hosts.front()) : hosts;
      std::erase_if(cluster, [&](auto h) { return contains(components_of(topology_, from), h); });
      for (const ElementNames& guests : {from, source})
        add({runs_on, guests, names_of(topology_, cluster)});
      add({runs_on, from, names_of(topology_, hosts)});
    }
    if (!is_storage(to) || target.size() > 1) return;
    if (is_server || all_are_hosts(from)) {
      for (const ElementNames& servers : {source, from})
        add({keeps_data_on, all_are_hosts(from) ? guests_of(from) : servers, target});
    }
    if (is_server || is_storage(from)) add({backs_up_to, source, target});
  }

  /// The disks of a virtual machine are what a host keeps on shared storage.
  ElementNames guests_of(const ElementNames& hosts) const {
    ComponentIndices guests;
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      if (overlap(topology_.components[c].candidate_hosts, components_of(topology_, hosts)))
        guests.push_back(c);
    }
    return guests.empty() ? hosts : named(guests);
  }

  void add_guests_for_host(std::size_t host) {
    ComponentIndices cluster = cluster_of(topology_, host);
    for (const ElementNames& guests : movable_servers(names_of(topology_, cluster))) {
      if (!would_empty_a_host(guests)) add({runs_on, guests, names_of(topology_, cluster)});
    }
  }

  /// Moving the last guests of a host would only raise the same question about that host.
  bool would_empty_a_host(const ElementNames& guests) const {
    const ComponentIndices moved = components_of(topology_, guests);
    std::set<std::size_t> left;
    for (const std::size_t c : moved) {
      const ComponentIndices& hosts = topology_.components[c].candidate_hosts;
      left.insert(hosts.begin(), hosts.end());
    }
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      if (contains(moved, c)) continue;
      for (const std::size_t host : topology_.components[c].candidate_hosts) left.erase(host);
    }
    return !left.empty();
  }

  void add_users_of_storage(const ElementNames& storage) {
    const std::vector<ElementNames> servers = movable_servers(storage);
    if (name_without_numbering(storage.front()) != "backup") {
      for (const ElementNames& original : server_units()) {
        if (original != storage && is_storage(original) && leaves(original) == original)
          add({replicates_to, original, storage});
      }
      for (const ElementNames& users : servers) add({keeps_data_on, users, storage});
    }
    for (const ElementNames& source : server_units()) {
      if (source != storage && !all_are_hosts(source)) add({backs_up_to, source, storage});
    }
  }

  /// Adds the likeliest place first. Only its name tells DNS or a CDN from any other server.
  void add_places_in_services(const ElementNames& unit) {
    const ComponentIndices parts = components_of(topology_, unit);
    const ComponentKind* const kind = topology_.components[parts.front()].kind;
    const std::string stem = name_without_numbering(unit.front());
    const auto is_of_same_kind = [&](std::size_t c) {
      return topology_.components[c].kind == kind;
    };
    const auto add_as_need_of_users = [&] {
      for (const ComponentIndices& client : clients()) add({needs, named(client), unit});
    };
    if (stem == "dns") add_as_need_of_users();
    if (stem == "cdn" && !steps_.empty()) add({precedes, unit, {steps_.front()}});
    const ElementNames steps = steps_with_applications_first();
    for (const std::string& step : steps) {
      if (is_storage(unit)) break;
      if (kind != nullptr && kind->schema.name == "load_balancer") add({precedes, unit, {step}});
      // A new server is more often one more of the same than another tier.
      if (leaves(unit) == unit && stem == "node" && all_satisfy({step}, is_of_same_kind))
        add({joins, unit, {step}});
      add({calls, {step}, unit});
      if (&step == steps.data()) add_as_need_of_users();
    }
    for (const std::string& step : steps) {
      if (leaves(unit) == unit && all_satisfy({step}, is_of_same_kind)) add({joins, unit, {step}});
      if (!is_storage(unit)) add({precedes, unit, {step}});
      add({needs, {step}, unit});
    }
    for (const ComponentIndices& client : clients()) add({serves, named(client), unit});
  }

  /// Balancers, CDNs and data stores rarely call anything new.
  ElementNames steps_with_applications_first() const {
    ElementNames steps = steps_;
    std::ranges::stable_partition(steps, [&](const std::string& step) {
      const TopologyGroup& group =
          *std::ranges::find(topology_.groups, step, &TopologyGroup::declared_name);
      return group.policy != nullptr && !group.policy->stores_data && !step.starts_with("cdn") &&
             all_satisfy({step}, [&](std::size_t c) {
               const ComponentKind* const kind = topology_.components[c].kind;
               return kind != nullptr && kind->schema.name == "node";
             });
    });
    return steps;
  }

  void add_places_for_devices(const ElementNames& devices) {
    add_places_between(devices);
    const ComponentIndices own = components_of(topology_, devices);
    for (const ComponentIndices& layer : find_device_layers(topology_)) {
      if (own.size() == 1 && !overlap(layer, own) &&
          topology_.components[layer.front()].kind == topology_.components[own.front()].kind)
        add({beside, devices, named(layer)});
    }
  }

  /// A switch or firewall behind a carrier network takes all servers, not only the first step's.
  void add_places_before_servers(const ElementNames& devices, const ComponentIndices& side) {
    const ComponentIndices all = find_servers_with_traffic(topology_);
    ComponentIndices attached = neighbours_[side.front()];
    if (!topology_.has_links()) {
      for (const RequestHop& hop : list_request_hops(topology_, kMaxDrawnHopsBetweenSteps)) {
        if (hop.from == ComponentOrGroupRef{false, side.front()})
          append(attached, machines_of(topology_, {true, hop.to_group}));
      }
    }
    std::erase_if(attached, [&](std::size_t c) { return !contains(all, c); });
    if (attached.empty()) return;
    const auto is_carrier = [&](std::size_t c) {
      return is_carrier_network(topology_.components[c]);
    };
    ComponentIndices taken = all;
    std::erase_if(taken, [&](std::size_t c) {
      return !contains(attached, c) && (all_satisfy(devices, is_carrier) ||
                                        std::ranges::any_of(neighbours_[c], [&](std::size_t other) {
                                          return topology_.components[other].forwards_traffic;
                                        }));
    });
    add({between, named(side), named(taken), devices});
    const ElementNames parts = named(attached);
    for (const std::string& part : parts) {
      if (parts.size() > 1 && find_element(topology_, part)->is_group)
        add({between, named(side), {part}, devices});
    }
  }

  void add_contents_for_domain(const ElementNames& domain) {
    ComponentIndices equipment;
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      if (is_rackable(topology_.components[c])) equipment.push_back(c);
    }
    if (equipment.empty()) return;
    add({is_in, named(equipment), domain});
    ComponentIndices servers = equipment;
    std::erase_if(servers, [&](std::size_t c) { return topology_.components[c].forwards_traffic; });
    if (!servers.empty()) add({is_in, named(servers), domain});
    for (const std::string& unit : named(equipment)) add({is_in, {unit}, domain});
  }

  const Topology& topology_;
  std::map<std::size_t, ComponentIndices> neighbours_;
  ElementNames steps_;  ///< the groups on request paths, in order
  RelationChoices choices_;
};

}  // namespace

RelationChoices list_relations_between(const Topology& topology, const ElementNames& from,
                                       const ElementNames& to) {
  ChoiceList choices(topology);
  choices.add_relations_between(from, to);
  return choices.take();
}

RelationChoices list_relations_from(const Topology& topology, const ElementNames& element,
                                    RelationEdit::Kind kind) {
  ChoiceList choices(topology);
  if (kind == RelationEdit::Kind::between) {
    if (topology.components[components_of(topology, element).front()].has_network_role(
            NetworkRole::forwarder))
      choices.add_places_between(choices.whole_group(element));
    return choices.take();
  }
  ElementNames targets;
  for (const TopologyGroup& group : topology.groups) add_unique(targets, group.declared_name());
  for (const TopologyComponent& component : topology.components) {
    if (component.is_network_node() || component.has_network_role(NetworkRole::domain))
      targets.push_back(component.name);
  }
  RelationChoices of_kind;
  for (const std::string& target : targets) {
    if (!contains(element, target)) choices.add_relations_between(element, {target});
    for (const RelationEdit& choice : choices.take()) {
      const bool is_call =
          choice.kind == RelationEdit::Kind::precedes || choice.kind == RelationEdit::Kind::serves;
      if ((is_call ? RelationEdit::Kind::calls : choice.kind) == kind) add_unique(of_kind, choice);
    }
  }
  return of_kind;
}

RelationChoices list_places_on_link(const Topology& topology, const ElementNames& devices,
                                    const std::string& link) {
  const std::optional<ComponentOrGroupRef> ref = find_element(topology, link);
  const ComponentIndices own = components_of(topology, devices);
  const auto is_device = [&](std::size_t c) {
    return topology.components[c].has_network_role(NetworkRole::forwarder);
  };
  if (!ref || own.empty() || !std::ranges::all_of(own, is_device)) return {};
  const ComponentIndices& ends = topology.components[ref->index].link_end_components;
  if (ends.size() != 2 || contains(own, ends[0]) || contains(own, ends[1])) return {};
  ChoiceList all(topology);
  const ElementNames unit = all.whole_group(devices);
  all.add_places_between(unit);
  RelationChoices choices;
  bool has_link_alone = false;
  for (const RelationEdit& place : all.take()) {
    const ComponentIndices from = components_of(topology, place.from);
    const ComponentIndices to = components_of(topology, place.to);
    if (!(contains(from, ends[0]) && contains(to, ends[1])) &&
        !(contains(from, ends[1]) && contains(to, ends[0])))
      continue;
    choices.push_back(place);
    has_link_alone = has_link_alone || from.size() + to.size() == 2;
  }
  // Avoid putting a failover pair on one of several parallel links: requests would bypass it.
  if (!has_link_alone && (own.size() == 1 || choices.empty())) {
    choices.push_back({RelationEdit::Kind::between, names_of(topology, {ends[0]}),
                       names_of(topology, {ends[1]}), unit});
  }
  return choices;
}

RelationChoices list_places_for(const Topology& topology, const std::string& element) {
  if (components_of(topology, {element}).empty()) return {};
  ChoiceList choices(topology);
  choices.add_places_for(choices.whole_group({element}));
  return choices.take();
}

RelationChoices list_answers_to(const LoadResult& design, const Diagnostic& problem) {
  if (problem.kind != DiagnosticKind::unused_entry && problem.kind != DiagnosticKind::missing_link)
    return {};
  const Topology& topology = any_topology_of(design);
  const auto is_marked = [&](const auto& entry) { return entry.span.begin == problem.span.begin; };
  const std::set<std::size_t> linked = topology.link_endpoints();
  const ComponentIndices unused = find_parts_without_effect(topology);
  std::optional<std::size_t> marked;  // of a name range, the first that has the problem
  for (std::size_t c = topology.components.size(); c-- > 0;) {
    const bool has_problem =
        problem.kind == DiagnosticKind::missing_link ? !linked.contains(c) : contains(unused, c);
    if (is_marked(topology.components[c]) && (!marked || has_problem)) marked = c;
  }
  if (problem.kind == DiagnosticKind::missing_link) {
    ChoiceList choices(topology);
    choices.add_cables(marked);
    // Without a switch, what a host is linked to follows from the place of its guests.
    const auto guest = std::ranges::find_if(unused, [&](std::size_t c) {
      return marked && contains(topology.components[c].candidate_hosts, *marked);
    });
    if (guest != unused.end() && find_device_layers(topology).empty())
      choices.add_places_for(choices.whole_group({topology.components[*guest].name}));
    return choices.take();
  }
  if (marked) return list_places_for(topology, topology.components[*marked].name);
  const auto group = std::ranges::find_if(topology.groups, is_marked);
  return group == topology.groups.end() ? RelationChoices{}
                                        : list_places_for(topology, group->declared_name());
}

}  // namespace nines
