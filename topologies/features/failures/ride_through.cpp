#include "topologies/features/failures/ride_through.hpp"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "models/mechanisms/failures/failure_modes.hpp"
#include "models/services/service.hpp"
#include "topologies/features/hosting/hosted_network.hpp"
#include "topologies/features/replication/storage.hpp"

namespace nines {
namespace {

/// True if a dependency names a component or group that is not a failure domain.
bool depends_on_more_than_domains(const Topology& topology,
                                  const std::vector<AnyOfDependency>& dependencies) {
  return std::ranges::any_of(dependencies, [&](const AnyOfDependency& clause) {
    return std::ranges::any_of(clause, [&](ComponentOrGroupRef ref) {
      return ref.is_group || !topology.components[ref.index].has_network_role(NetworkRole::domain);
    });
  });
}

/// Adds the components in `dependencies` to `found`, with their own domains and dependencies.
void collect_suppliers(const Topology& topology, const std::vector<AnyOfDependency>& dependencies,
                       std::set<std::size_t>& found) {
  for (const AnyOfDependency& clause : dependencies) {
    for (const ComponentOrGroupRef ref : clause) {
      for (const std::size_t c : topology.leaf_components(ref)) {
        if (!found.insert(c).second) continue;
        collect_suppliers(topology, topology.components[c].dependencies, found);
        for (const std::size_t domain : topology.components[c].failure_domains)
          collect_suppliers(topology, {AnyOfDependency{{false, domain}}}, found);
      }
    }
  }
}

/// Returns the failure modes that can interrupt `dependencies`. Leaves out those that a crew
/// repairs, because rare-event sampling can tie a mode to only one stock, and the crew may have
/// one.
std::vector<FailureModeId> modes_that_interrupt(const Topology& topology, const System& system,
                                                const std::vector<AnyOfDependency>& dependencies) {
  std::set<std::size_t> suppliers;
  collect_suppliers(topology, dependencies, suppliers);
  std::vector<FailureModeId> modes;
  for (const std::size_t c : suppliers) {
    const std::vector<FailureSpec>& failures = topology.components[c].failure_modes();
    for (std::size_t m = 0; m < failures.size(); ++m) {
      if (takes_component_down(failures[m]) && repair_crew_name(failures[m]).empty())
        modes.push_back(system.components[c].failure_modes[m].id);
    }
  }
  return modes;
}

void check_ride_through_of(const std::string& name, const DependencySpec& spec,
                           Diagnostics& diagnostics) {
  if (!spec.reserve.has_value_or_is_invalid()) {
    diagnostics.add_ineffective_key_error(
        spec.recharge_s, Message("'{}' has no 'ride_through'", name),
        hint_to_write("write {} beside it", "ride_through: 10min"));
    return;
  }
  if (!spec.depends_on.has_value_or_is_invalid() &&
      !spec.depends_on_any.has_value_or_is_invalid()) {
    diagnostics.add_ineffective_key_error(
        spec.reserve,
        Message("'{}' has no 'depends_on' that names what it can do without for a while", name));
  }
  if (!spec.reserve || !spec.recharge_s) return;
  const Distribution& time = **spec.reserve;
  if (std::isfinite(time.mean()) && time.cv() == 0 && !time.depends_on_start_time()) return;
  diagnostics.add_error(spec.reserve.value_span,
                        "with 'recharge', 'ride_through' must be a fixed time",
                        write_hint("10min"));
}

void check_orderly_shutdowns(const Topology& topology, Diagnostics& diagnostics) {
  const bool can_matter = std::ranges::any_of(topology.groups, [](const TopologyGroup& group) {
    const GroupSpec& s = group.spec;
    return s.dynamic_quorum.has_value_or_is_invalid() ||
           (s.replication && (s.replication->disk_lag || s.replication->conflicts));
  });
  for (const TopologyComponent& component : topology.components) {
    if (component.index_in_name_range > 0) continue;
    if (!component.spec->dependencies.reserve.has_value_or_is_invalid()) {
      diagnostics.add_ineffective_key_error(
          component.spec->shuts_down,
          Message("'{}' has no 'ride_through'", component.declared_name()));
    } else if (!can_matter) {
      diagnostics.add_ineffective_key_error(
          component.spec->shuts_down,
          "only a 'dynamic_quorum', a 'disk_lag' or a multi_primary group tells a shutdown from a "
          "crash");
    }
  }
}

/// A guest inherits the network dependencies of its hosts, but a reserve cannot move with it.
void check_ride_through_of_hosts(const Topology& topology, Diagnostics& diagnostics) {
  if (!topology.has_links()) return;
  const std::set<std::size_t> linked = topology.link_endpoints();
  std::set<std::uint32_t> reported;  // source offsets, so that a name range is reported once
  for (const TopologyComponent& guest : topology.components) {
    if (guest.index_in_name_range > 0) continue;
    for (const std::size_t h : guest.candidate_hosts) {
      const TopologyComponent& host = topology.components[h];
      const SpecKey& reserve =
          first_present(host.spec->dependencies.reserve, guest.spec->dependencies.reserve);
      if (!reserve || dependencies_across_network(host, linked).empty() ||
          !reported.insert(reserve.key_span.begin).second)
        continue;
      diagnostics.add_error(
          reserve.key_span,
          Message("'ride_through' is not supported here: '{}' hosts '{}' and has dependencies "
                  "across the network; move those and 'ride_through' to the hosted component",
                  host.name, guest.name));
    }
  }
}

/// True if `ref` is the catalogue's UPS, or has the word "ups" or "battery" in its name.
bool is_battery(const Topology& topology, ComponentOrGroupRef ref) {
  if (ref.is_group) return false;
  const TopologyComponent& component = topology.components[ref.index];
  if (component.spec->part && component.spec->part->name == "ups") return true;
  std::string words = " ";
  for (const char c : component.name) {
    const auto byte = static_cast<unsigned char>(c);
    words += std::isalpha(byte) != 0 ? static_cast<char>(std::tolower(byte)) : ' ';
  }
  words += ' ';
  return words.contains(" ups ") || words.contains(" battery ");
}

}  // namespace

SignalId RideThrough::cover(SignalId is_up, ModelBuilder& model) {
  up_signals_.push_back(is_up);
  std::vector<SignalId> alternatives{is_up};
  for (const Reserve& reserve : reserves_) alternatives.push_back(reserve.end_point->vertex.usable);
  return model.any_of(fmt::format("{}/covered-{}", name_, up_signals_.size()), alternatives);
}

void RideThrough::cover(CompiledAnyOf& routed_dependency) {
  routed_dependencies_.push_back(routed_dependency);
  for (const Reserve& reserve : reserves_)
    routed_dependency.push_back({&reserve.end_point->vertex, nullptr});
}

RideThrough& RideThroughCompiler::add(std::string name, const DependencySpec& spec,
                                      const std::vector<AnyOfDependency>& dependencies) {
  RideThrough& ride_through = ride_throughs_.emplace_back();
  ride_through.name_ = std::move(name);
  ride_through.spec_ = &spec;
  if (spec.recharge_s)
    ride_through.draining_modes_ = modes_that_interrupt(topology_, system_, dependencies);
  return ride_through;
}

ReserveWiring& RideThroughCompiler::add_reserve(RideThrough& ride_through, std::string name,
                                                std::string owner_name, std::size_t holder) {
  RideThrough::Reserve& reserve = ride_through.reserves_.emplace_back();
  reserve.wiring.is_left = add_reserve_variable(name, model_);
  reserve.wiring.draining_modes = ride_through.draining_modes_;
  reserve.holder = holder;
  reserve.end_point = std::make_shared<RideThrough::EndPoint>();
  reserve.end_point->vertex.name = name;
  reserve.end_point->vertex.usable = model_.nonzero_signal(reserve.wiring.is_left);
  reserve.wiring.name = std::move(name);
  reserve.wiring.owner_name = std::move(owner_name);
  reserve.wiring.kept_alive = reserve.end_point;  // compiled dependencies point to it
  return reserve.wiring;
}

RideThrough* RideThroughCompiler::add_for_component(std::size_t c) {
  const TopologyComponent& component = topology_.components[c];
  if (!component.spec->dependencies.reserve) return nullptr;
  std::vector<AnyOfDependency> bridged = component.dependencies;
  std::erase_if(bridged, [&](const AnyOfDependency& dependency) {
    return is_only_needed_for_data(topology_, component, dependency);
  });
  RideThrough& ride_through = add(component.name, component.spec->dependencies, bridged);
  ReserveWiring& reserve =
      add_reserve(ride_through, component.name + "/ride_through", component.declared_name(), c);
  // `compile_domain_restart` covers the restart after an outage of domains.
  if (system_.components[c].has_restart_delay && depends_on_more_than_domains(topology_, bridged))
    reserve.restarted_component = system_.components[c].id;
  if (component.spec->shuts_down.is(true))
    system_.components[c].reserve_before_shutdown = model_.nonzero_signal(reserve.is_left);
  return &ride_through;
}

RideThrough* RideThroughCompiler::add_for_group(std::size_t g) {
  const TopologyGroup& group = topology_.groups[g];
  if (!group.spec.dependencies.reserve) return nullptr;
  RideThrough& ride_through = add(group.name, group.spec.dependencies, group.dependencies);
  if (!topology_.has_links() || !depends_on_more_than_domains(topology_, group.dependencies)) {
    add_reserve(ride_through, group.name + "/ride_through of the group", group.name, 0);
    return &ride_through;
  }
  for (const std::size_t c : topology_.leaf_components({true, g})) {
    const std::string& member = topology_.components[c].name;
    add_reserve(ride_through, fmt::format("{}/ride_through of member {}", group.name, member),
                member, c);
  }
  return &ride_through;
}

RideThrough* RideThroughCompiler::add_for_service(const TopologyService& service) {
  if (!service.spec.dependencies.reserve) return nullptr;
  RideThrough& ride_through = add(service.name, service.spec.dependencies, service.dependencies);
  add_reserve(ride_through, service.name + "/ride_through of the service", service.name,
              service.client_component);
  return &ride_through;
}

void RideThroughCompiler::link_reserves_to_holders(NetworkGraph& graph) const {
  std::map<const CompiledComponent*, std::size_t> vertex_of;
  for (std::size_t v = 0; v < graph.vertices.size(); ++v) vertex_of[graph.vertices[v]] = v;
  for (const RideThrough& ride_through : ride_throughs_) {
    if (ride_through.routed_dependencies_.empty()) continue;
    for (const RideThrough::Reserve& reserve : ride_through.reserves_) {
      const std::size_t holder = vertex_of.at(&system_.components[reserve.holder]);
      graph.links.push_back({&reserve.end_point->link, holder, graph.vertices.size()});
      graph.vertices.push_back(&reserve.end_point->vertex);
    }
  }
}

/// True if the network decides whether `holder` has its dependencies. A node without a link, such
/// as a generator, is outside the network: for it, the dependencies only have to be up.
bool RideThroughCompiler::watches_network(const RideThrough& ride_through,
                                          std::size_t holder) const {
  return !ride_through.routed_dependencies_.empty() &&
         (linked_components_.contains(holder) || system_.components[holder].direct_attached);
}

/// Returns, for each reserve that watches the network, whether its holder reaches its dependencies.
/// That is the availability of a service with those dependencies and an empty request path.
std::vector<SignalId> RideThroughCompiler::compile_reached_signals(const NetworkGraph& graph) {
  std::vector<ServiceWiring> probes;
  for (const RideThrough& ride_through : ride_throughs_) {
    for (const RideThrough::Reserve& reserve : ride_through.reserves_) {
      if (!watches_network(ride_through, reserve.holder)) continue;
      ServiceWiring& probe = probes.emplace_back();
      probe.name = reserve.wiring.name;
      probe.client = &system_.components[reserve.holder];
      probe.paths.emplace_back();
      probe.network_dependencies = ride_through.routed_dependencies_;
    }
  }
  std::vector<SignalId> signals;
  if (probes.empty()) return signals;
  CouldServeSignals unused;
  for (const CompiledService& probe : compile_services(probes, graph, model_, unused))
    signals.push_back(probe.available);
  return signals;
}

void RideThroughCompiler::finish(NetworkGraph& graph) {
  if (ride_throughs_.empty()) return;
  linked_components_ = topology_.link_endpoints();
  link_reserves_to_holders(graph);
  const std::vector<SignalId> reached = compile_reached_signals(graph);
  auto next_reached = reached.begin();
  for (RideThrough& ride_through : ride_throughs_) {
    for (RideThrough::Reserve& reserve : ride_through.reserves_) {
      std::vector<SignalId> required = ride_through.up_signals_;
      if (watches_network(ride_through, reserve.holder)) required.push_back(*next_reached++);
      reserve.wiring.dependencies_met =
          model_.all_of(reserve.wiring.name + " is not needed", required);
      compile_reserve(*ride_through.spec_, std::move(reserve.wiring), model_);
    }
  }
}

void check_ride_through_keys(const Topology& topology, Diagnostics& diagnostics) {
  for (const TopologyComponent& component : topology.components) {
    if (component.kind != nullptr && component.index_in_name_range == 0)
      check_ride_through_of(component.declared_name(), component.spec->dependencies, diagnostics);
  }
  for (const TopologyGroup& group : topology.groups) {
    if (!group.shard || group.shard->index == 0)
      check_ride_through_of(group.declared_name(), group.spec.dependencies, diagnostics);
  }
  for (const TopologyService& service : topology.services)
    check_ride_through_of(service.name, service.spec.dependencies, diagnostics);
  check_ride_through_of_hosts(topology, diagnostics);
  check_orderly_shutdowns(topology, diagnostics);
}

void warn_about_endless_batteries(const Topology& topology, Diagnostics& diagnostics) {
  std::set<std::uint32_t> reported;  // source offsets, so that a name range is reported once
  const auto check_alternatives = [&](const std::vector<ComponentOrGroupRef>& alternatives) {
    if (alternatives.size() < 2) return;
    const auto source = std::ranges::find_if_not(
        alternatives, [&](ComponentOrGroupRef ref) { return is_battery(topology, ref); });
    if (source == alternatives.end()) return;
    const std::string source_name = source->is_group
                                        ? topology.groups[source->index].declared_name()
                                        : topology.components[source->index].declared_name();
    for (const ComponentOrGroupRef ref : alternatives) {
      if (!is_battery(topology, ref)) continue;
      const TopologyComponent& battery = topology.components[ref.index];
      if (!battery.dependencies.empty() || !reported.insert(battery.span.begin).second) continue;
      diagnostics.add_warning(
          battery.span,
          Message("'{}' has no battery runtime, so it replaces '{}' for any length of time",
                  battery.declared_name(), source_name),
          manual_hint(Message("write depends_on: {}, ride_through: 10min in '{}'", source_name,
                              battery.declared_name())));
    }
  };
  for (const TopologyComponent& component : topology.components)
    std::ranges::for_each(component.dependencies, check_alternatives);
  for (const TopologyGroup& group : topology.groups) check_alternatives(group.members);
}

}  // namespace nines
