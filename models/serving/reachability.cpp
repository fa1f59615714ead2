#include "models/serving/reachability.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <set>

#include <fmt/format.h>

#include "models/serving/reachability_incremental.hpp"
#include "models/serving/serving.hpp"

namespace nines {
namespace {

/// Adds one cached function of the whole network, and returns a reachability signal for each pair.
std::vector<SignalId> add_pair_reachability_signals(
    const std::string& name, const NetworkGraph& graph,
    const std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>>& queried,
    ModelBuilder& model, bool within_segment) {
  const auto can_forward = [&](const CompiledComponent* component) {
    return component->forwards_traffic && (!within_segment || component->is_switch);
  };
  ServingGraph network;
  network.has_network = true;
  std::map<const CompiledComponent*, int> vertex_ids;
  const auto vertex_of = [&](const CompiledComponent* component) {
    const auto [it, inserted] = vertex_ids.emplace(component, static_cast<int>(vertex_ids.size()));
    if (inserted) {
      ServingGraph::Vertex vertex;
      vertex.forwards_traffic = can_forward(component);
      if (vertex.forwards_traffic) vertex.signal = usable_signal(*component);
      network.vertices.push_back(std::move(vertex));
    }
    return it->second;
  };
  std::map<std::pair<int, int>, std::size_t> output_of;
  std::vector<std::pair<int, int>> pairs;
  for (const auto& [a, b] : queried) {
    const auto pair = std::minmax({vertex_of(a), vertex_of(b)});
    if (!output_of.emplace(pair, pairs.size()).second) continue;
    pairs.push_back(pair);
    network.vertices[static_cast<std::size_t>(pair.first)].is_terminal = true;
    network.vertices[static_cast<std::size_t>(pair.second)].is_terminal = true;
  }
  for (const CompiledComponent* component : graph.vertices) {
    if (can_forward(component)) vertex_of(component);
  }
  for (const NetworkGraph::Link& link : graph.links) {
    const auto a = vertex_ids.find(graph.vertices[link.a]);
    const auto b = vertex_ids.find(graph.vertices[link.b]);
    if (a == vertex_ids.end() || b == vertex_ids.end()) continue;  // leads to no queried end point
    network.edges.push_back(
        {a->second, b->second, usable_signal(*link.component), ServingGraph::kAlwaysOnBit, 0.0});
  }
  network.finalize();
  const auto shared = std::make_shared<const ServingGraph>(std::move(network));
  SignalFunctionSpec spec;
  spec.name = name;
  spec.inputs = shared->input_signals();
  for (std::size_t i = 0; i < pairs.size(); ++i) {
    spec.output_names.push_back(fmt::format("{}/{}", name, i));
  }
  spec.compute = [shared, pairs](const std::uint64_t* pattern, std::uint8_t* outputs, double*) {
    shared->evaluate_reachability(pattern, pairs, outputs);
  };
  // With more inputs, so many combinations occur that few are found in a cache.
  constexpr std::size_t kMaxCachedInputs = 64;
  if (spec.inputs.size() > kMaxCachedInputs)
    spec.make_incremental_evaluator = reachability_evaluator_factory(shared, pairs);
  const std::vector<SignalId> outputs = model.add_signal_function(std::move(spec));
  std::vector<SignalId> signals;
  for (const auto& [a, b] : queried) {
    signals.push_back(outputs[output_of.at(std::minmax({vertex_of(a), vertex_of(b)}))]);
  }
  return signals;
}

/// The only link of an end point, and the switch or router at its other end. The end point's
/// reachability reduces to that device's.
struct Uplink {
  const CompiledComponent* forwarder = nullptr;
  const CompiledComponent* link = nullptr;
};
std::map<const CompiledComponent*, Uplink> find_uplinks(const NetworkGraph& graph) {
  std::map<const CompiledComponent*, Uplink> uplinks;
  std::set<const CompiledComponent*> excluded;
  for (const NetworkGraph::Link& link : graph.links) {
    const CompiledComponent* const a = graph.vertices[link.a];
    const CompiledComponent* const b = graph.vertices[link.b];
    for (const auto& [end, other] : {std::pair(a, b), std::pair(b, a)}) {
      if (end->forwards_traffic) continue;
      if (!other->forwards_traffic || !uplinks.emplace(end, Uplink{other, link.component}).second) {
        excluded.insert(end);
      }
    }
  }
  for (const CompiledComponent* end : excluded) uplinks.erase(end);
  return uplinks;
}

}  // namespace

SignalId usable_signal(const CompiledComponent& component) {
  const bool always_usable = component.failure_modes.empty() && !component.has_restart_delay &&
                             component.usable == component.up;
  return always_usable ? kNone<SignalId> : component.usable;
}

std::vector<SignalId> compile_reachability(
    const std::string& name, const NetworkGraph& graph,
    const std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>>& queried,
    ModelBuilder& model, bool within_segment) {
  if (graph.vertices.size() <= graph.size_thresholds.max_vertices_without_uplink_gates ||
      within_segment) {
    return add_pair_reachability_signals(name, graph, queried, model, within_segment);
  }
  const std::map<const CompiledComponent*, Uplink> uplinks = find_uplinks(graph);
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> core_pairs;
  std::vector<std::vector<SignalId>> extra_signals;  // by pair: its uplinks and their forwarders
  for (const auto& [a, b] : queried) {
    std::pair between{a, b};
    std::vector<SignalId> pair_signals;
    for (const CompiledComponent** end : {&between.first, &between.second}) {
      const auto uplink = uplinks.find(*end);
      if (uplink == uplinks.end()) continue;
      *end = uplink->second.forwarder;
      for (const CompiledComponent* component : {uplink->second.forwarder, uplink->second.link}) {
        const SignalId signal = usable_signal(*component);
        if (signal != kNone<SignalId>) pair_signals.push_back(signal);
      }
    }
    core_pairs.push_back(between);
    extra_signals.push_back(std::move(pair_signals));
  }
  std::vector<SignalId> signals =
      add_pair_reachability_signals(name, graph, core_pairs, model, false);
  for (std::size_t i = 0; i < signals.size(); ++i) {
    if (extra_signals[i].empty()) continue;
    std::sort(extra_signals[i].begin(), extra_signals[i].end());
    extra_signals[i].erase(std::unique(extra_signals[i].begin(), extra_signals[i].end()),
                           extra_signals[i].end());
    extra_signals[i].push_back(signals[i]);
    signals[i] = model.add_gate(fmt::format("{}/ends/{}", name, i),
                                static_cast<int>(extra_signals[i].size()), extra_signals[i]);
  }
  return signals;
}

void compile_member_reachability(const CompiledGroup& group, const NetworkGraph& graph,
                                 PolicyInputs& inputs, ModelBuilder& model, bool within_segment) {
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs;
  const std::size_t size = group.members.size();
  for (std::size_t i = 0; i < size; ++i) {
    for (std::size_t j = 0; j < i; ++j) {
      pairs.emplace_back(group.members[i].component, group.members[j].component);
    }
  }
  for (std::size_t i = 0; inputs.witness != nullptr && i < size; ++i) {
    pairs.emplace_back(group.members[i].component, inputs.witness);
  }
  const std::vector<SignalId> signals =
      compile_reachability(group.name + "/reach", graph, pairs, model, within_segment);
  inputs.peer_reachability.assign(size, std::vector<SignalId>(size, kNone<SignalId>));
  std::size_t next = 0;
  for (std::size_t i = 0; i < size; ++i) {
    for (std::size_t j = 0; j < i; ++j)
      inputs.peer_reachability[i][j] = inputs.peer_reachability[j][i] = signals[next++];
  }
  while (next < signals.size()) inputs.witness_reachable.push_back(signals[next++]);
}

}  // namespace nines
