#include "topologies/features/hosting/hosted_reachability.hpp"

#include <algorithm>
#include <cstdint>
#include <string>

#include <fmt/format.h>

#include "models/policies/policy_keys.hpp"

namespace nines {
namespace {

class GuestAttacher {
 public:
  GuestAttacher(const Topology& topology, const System& system, NetworkGraph& graph,
                std::deque<CompiledComponent>& added, ModelBuilder& model)
      : topology_(topology), system_(system), graph_(graph), added_(added), model_(model) {}

  void attach_all() {
    for (std::size_t v = 0; v < graph_.vertices.size(); ++v) vertex_of_[graph_.vertices[v]] = v;
    for (const TopologyComponent& guest : topology_.components) {
      for (const std::size_t host : guest.candidate_hosts) {
        if (topology_.components[host].candidate_hosts.empty()) ports_by_vertex_[vertex(host)];
      }
    }
    for (auto& [host, ports] : ports_by_vertex_) {
      if (graph_.vertices[host]->forwards_traffic) ports.emplace_back(host, kNone<SignalId>);
    }
    for (std::size_t l = 0, count = graph_.links.size(); l < count; ++l) {
      const std::size_t a = port_in_place_of(graph_.links[l].a);
      const std::size_t b = port_in_place_of(graph_.links[l].b);
      graph_.links[l].a = a;
      graph_.links[l].b = b;
    }
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      if (!topology_.components[c].candidate_hosts.empty()) ports_of(c);
    }
  }

 private:
  /// A port's vertex, and the signal that a component is attached to it (kNone: always).
  using Ports = std::vector<std::pair<std::size_t, SignalId>>;

  std::size_t vertex(std::size_t c) const { return vertex_of_.at(&system_.components[c]); }

  void add_link(std::size_t a, std::size_t b, SignalId is_attached) {
    CompiledComponent& link = added_.emplace_back();
    link.usable = is_attached;
    graph_.links.push_back({&link, a, b});
  }

  /// Returns a new port of `end` if it is a host that does not forward, and otherwise `end`.
  std::size_t port_in_place_of(std::size_t end) {
    const auto host = ports_by_vertex_.find(end);
    if (host == ports_by_vertex_.end() || graph_.vertices[end]->forwards_traffic) return end;
    CompiledComponent& port = added_.emplace_back();
    port.name = graph_.vertices[end]->name + "/port";
    port.forwards_traffic = port.is_switch = true;
    const std::size_t port_vertex = graph_.vertices.size();
    graph_.vertices.push_back(&port);
    add_link(end, port_vertex, kNone<SignalId>);
    host->second.emplace_back(port_vertex, kNone<SignalId>);
    return port_vertex;
  }

  /// Returns the ports of a host or guest. Attaches a guest to its ports on the first call.
  const Ports& ports_of(std::size_t c) {
    const auto [entry, is_new] = ports_by_vertex_.try_emplace(vertex(c));
    if (!is_new) return entry->second;
    const CompiledComponent& guest = system_.components[c];
    const std::vector<std::size_t>& hosts = topology_.components[c].candidate_hosts;
    for (std::size_t h = 0; h < hosts.size(); ++h) {
      for (const auto& [port, host_is_attached] : ports_of(hosts[h])) {
        // A fleet is on all of its hosts.
        const CompiledComponent& host = system_.components[hosts[h]];
        SignalId is_attached =
            topology_.components[c].is_fleet() ? host.usable : guest.placed_on_host_signals[h];
        if (host_is_attached != kNone<SignalId>) {
          is_attached = model_.all_of(fmt::format("{}/port {}", guest.name, entry->second.size()),
                                      {is_attached, host_is_attached});
        }
        add_link(vertex(c), port, is_attached);
        if (topology_.components[c].is_fleet()) added_.back().depends_on = {&host};
        entry->second.emplace_back(port, is_attached);
      }
    }
    return entry->second;
  }

  const Topology& topology_;
  const System& system_;
  NetworkGraph& graph_;
  std::deque<CompiledComponent>& added_;
  ModelBuilder& model_;
  std::map<const CompiledComponent*, std::size_t> vertex_of_;
  std::map<std::size_t, Ports> ports_by_vertex_;
};

}  // namespace

std::deque<CompiledComponent> attach_guests_to_hosts(const Topology& topology, const System& system,
                                                     NetworkGraph& graph, ModelBuilder& model) {
  std::deque<CompiledComponent> added;
  const auto is_guest = [](const TopologyComponent& c) { return !c.candidate_hosts.empty(); };
  if (graph.has_network && std::ranges::any_of(topology.components, is_guest))
    GuestAttacher(topology, system, graph, added, model).attach_all();
  return added;
}

HostConnectivity::HostConnectivity(const Topology& topology, const System& system,
                                   const NetworkGraph& graph, ModelBuilder& model)
    : topology_(topology), system_(system), graph_(graph), model_(model) {
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    for (const std::size_t end : topology.components[c].link_end_components)
      links_by_component_[end].push_back(c);
  }
}

std::vector<SignalId> HostConnectivity::signals_for(const TopologyComponent& guest) {
  if (!graph_.has_network) return {};
  if (guest.scheduler_group) add_scheduler_signals(*guest.scheduler_group, guest.candidate_hosts);
  std::vector<SignalId> signals;
  for (const std::size_t host : guest.candidate_hosts) {
    signals.push_back(guest.scheduler_group ? signals_.at({guest.scheduler_group, host})
                                            : has_working_link(host));
  }
  return signals;
}

/// A link counts while it works, and so does the switch or router at its other end, if any.
SignalId HostConnectivity::has_working_link(std::size_t host) {
  if (const auto known = signals_.find({std::nullopt, host}); known != signals_.end())
    return known->second;
  const CompiledComponent& compiled = system_.components[host];
  const std::vector<std::size_t>& own_hosts = topology_.components[host].candidate_hosts;
  std::vector<SignalId> ways;
  const auto add_way = [&](const std::vector<SignalId>& conditions) {
    ways.push_back(
        model_.all_of(fmt::format("{}/connected {}", compiled.name, ways.size()), conditions));
  };
  for (std::size_t h = 0; h < own_hosts.size(); ++h)
    add_way({compiled.placed_on_host_signals[h], has_working_link(own_hosts[h])});
  for (const std::size_t link : links_by_component_[host]) {
    std::vector<SignalId> conditions{system_.components[link].usable};
    for (const std::size_t end : topology_.components[link].link_end_components) {
      if (end != host && topology_.components[end].has_network_role(NetworkRole::forwarder))
        conditions.push_back(system_.components[end].usable);
    }
    add_way(conditions);
  }
  return signals_[{std::nullopt, host}] = model_.any_of(compiled.name + "/connected", ways);
}

void HostConnectivity::add_scheduler_signals(std::size_t group,
                                             const std::vector<std::size_t>& all_hosts) {
  std::vector<std::size_t> hosts = all_hosts;
  std::erase_if(hosts, [&](std::size_t host) { return signals_.contains({group, host}); });
  if (hosts.empty()) return;
  const TopologyGroup& scheduler = topology_.groups[group];
  std::vector<ComponentOrGroupRef> voters = scheduler.members;
  std::vector<int> votes = member_votes(scheduler.spec, voters.size());
  if (scheduler.quorum_witness) {
    voters.push_back({false, *scheduler.quorum_witness});
    votes.push_back(1);
  }
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs;
  for (const std::size_t host : hosts) {
    for (const ComponentOrGroupRef voter : voters) {
      for (const std::size_t leaf : topology_.leaf_components(voter))
        pairs.emplace_back(&system_.components[host], &system_.components[leaf]);
    }
  }
  const std::string prefix = fmt::format("{}/reached {}", scheduler.name, signals_.size());
  const std::vector<SignalId> reached = compile_reachability(prefix, graph_, pairs, model_);
  const auto required = static_cast<std::int32_t>(
      std::max(scheduler.cut_set_model.min_healthy, scheduler.cut_set_model.majority_votes));
  std::size_t pair = 0;
  for (const std::size_t host : hosts) {
    std::vector<Gate::Input> inputs;
    for (std::size_t v = 0; v < voters.size(); ++v) {
      std::vector<SignalId> leaves;
      for (const std::size_t leaf : topology_.leaf_components(voters[v])) {
        const SignalId usable = system_.components[leaf].usable;
        leaves.push_back(leaf == host ? usable
                                      : model_.all_of(fmt::format("{}/pair {}", prefix, pair),
                                                      {reached[pair], usable}));
        ++pair;
      }
      if (votes[v] == 0) continue;
      inputs.push_back({model_.any_of(fmt::format("{}/voter {}", prefix, pair), leaves), votes[v]});
    }
    signals_[{group, host}] =
        model_.add_gate(fmt::format("{}/by {}", prefix, system_.components[host].name), required,
                        std::move(inputs));
  }
}

}  // namespace nines
