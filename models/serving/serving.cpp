#include "models/serving/serving.hpp"

#include <algorithm>
#include <bit>
#include <set>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"
#include "models/serving/serving_internal.hpp"
#include "models/serving/serving_pools.hpp"

namespace nines {
namespace {

/// Returns a non-zero integer that a double represents exactly.
std::uint64_t response_distribution_id(const std::vector<double>& values) {
  std::uint64_t hash = 1;
  for (const double value : values) hash = hash_mix(hash, std::bit_cast<std::uint64_t>(value));
  return (hash >> 12U) | 1U;
}

}  // namespace

const ResponseDistributionRegistry::Entry* ResponseDistributionRegistry::find(
    std::uint64_t id, const std::vector<double>& values) const {
  std::atomic<const Entry*>& recent = recent_entries_[id / 2 % recent_entries_.size()];
  const Entry* entry = recent.load(std::memory_order_acquire);
  if (entry == nullptr || entry->id_and_mean.id != static_cast<double>(id)) {
    const std::lock_guard lock(mutex_);
    const auto it = entries_.find(id);
    if (it == entries_.end()) return nullptr;
    entry = &it->second;
    recent.store(entry, std::memory_order_release);
  }
  CHECK(entry->values == values, "hash collision between two response time distributions");
  return entry;
}

const ResponseDistributionRegistry::Entry& ResponseDistributionRegistry::insert(
    std::uint64_t id, const ResponseTimeDistribution& distribution) const {
  Entry entry{
      distribution.to_vector(), distribution, {static_cast<double>(id), distribution.mean_s()}};
  const std::lock_guard lock(mutex_);
  return entries_.emplace(id, std::move(entry)).first->second;
}

double ResponseDistributionRegistry::intern(const ResponseTimeDistribution& distribution) const {
  const std::vector<double> values = distribution.to_vector();
  const std::uint64_t id = response_distribution_id(values);
  if (find(id, values) == nullptr) insert(id, distribution);
  return static_cast<double>(id);
}

ResponseDistributionRegistry::IdAndMean ResponseDistributionRegistry::intern_unless_saturated(
    const std::vector<double>& values) const {
  const std::uint64_t id = response_distribution_id(values);
  if (const Entry* const entry = find(id, values)) return entry->id_and_mean;
  const ResponseTimeDistribution distribution = ResponseTimeDistribution::from_vector(values);
  if (distribution.is_saturated()) return {0.0, distribution.mean_s()};
  return insert(id, distribution).id_and_mean;
}

const ResponseTimeDistribution& ResponseDistributionRegistry::distribution(double id) const {
  const std::lock_guard lock(mutex_);
  return entries_.at(static_cast<std::uint64_t>(id)).distribution;
}

// ---- Construction ----

ServingGraph::Bit ServingGraph::input_bit(SignalId signal) {
  const auto [it, inserted] = input_bit_by_signal_.emplace(static_cast<std::uint32_t>(signal),
                                                           static_cast<Bit>(input_signals_.size()));
  if (inserted) input_signals_.push_back(signal);
  return it->second;
}

std::uint64_t ServingGraph::vertex_pair_key(int a, int b) {
  return static_cast<std::uint64_t>(std::min(a, b)) << 32U |
         static_cast<std::uint32_t>(std::max(a, b));
}

std::vector<std::pair<int, int>> ServingGraph::required_reachability_pairs() const {
  std::set<std::pair<int, int>> pairs;
  const auto add = [&](const std::vector<int>& from, const std::vector<int>& to) {
    for (const int a : from) {
      for (const int b : to) {
        if (a != b) pairs.insert(std::minmax(a, b));
      }
    }
  };
  const auto targets = [&](const std::vector<AnyOf>& clauses) {
    std::vector<int> result;
    for (const AnyOf& clause : clauses) {
      for (const DependencyTarget& target : clause) {
        if (target.vertex >= 0) {
          result.push_back(target.vertex);
        } else {
          append_leaf_vertices(*this, target.group, result);
        }
      }
    }
    return result;
  };
  for (const Route& route : routes) {
    std::vector<int> previous;
    if (!route.starts_at_queue) previous.push_back(route.client);
    for (const RouteStep& step : route.steps) {
      std::vector<int> current;
      for (const int g : step.groups) append_leaf_vertices(*this, g, current);
      add(previous, current);
      previous = std::move(current);
    }
  }
  for (std::size_t v = 0; v < vertices.size(); ++v) {
    add({static_cast<int>(v)}, targets(vertices[v].network_dependencies));
  }
  for (std::size_t g = 0; g < groups.size(); ++g) {
    std::vector<int> leaves;
    append_leaf_vertices(*this, static_cast<int>(g), leaves);
    add(leaves, targets(groups[g].network_dependencies));
    if (groups[g].key_placement.replicas > 0) add(leaves, leaves);
  }
  for (const Service& service : services) {
    add({routes[to_index(service.routes.front())].client}, targets(service.network_dependencies));
  }
  return {pairs.begin(), pairs.end()};
}

void ServingGraph::set_reachability_signal(int a, int b, SignalId signal) {
  reachability_signal_by_pair_[vertex_pair_key(a, b)] = signal;
}

void ServingGraph::prune_dead_end_vertices() {
  std::vector<std::uint8_t> terminal(vertices.size(), 0);
  for (std::size_t v = 0; v < vertices.size(); ++v) terminal[v] = vertices[v].is_terminal;
  for (const Route& route : routes) terminal[to_index(route.client)] = 1;
  const auto mark_terminals = [&](const std::vector<AnyOf>& clauses) {
    for (const AnyOf& clause : clauses) {
      for (const DependencyTarget& target : clause) {
        if (target.vertex >= 0) terminal[to_index(target.vertex)] = 1;
      }
    }
  };
  for (const Group& group : groups) {
    for (const Member& member : group.members) {
      if (member.vertex >= 0) terminal[to_index(member.vertex)] = 1;
    }
    mark_terminals(group.network_dependencies);
  }
  for (const Service& service : services) mark_terminals(service.network_dependencies);
  for (std::size_t v = 0; v < vertices.size(); ++v)
    mark_terminals(vertices[v].network_dependencies);

  // Repeatedly remove the dead ends that are not terminals, with their edges.
  std::vector<std::vector<std::size_t>> edges_at(vertices.size());
  for (std::size_t e = 0; e < edges.size(); ++e) {
    edges_at[static_cast<std::size_t>(edges[e].a)].push_back(e);
    edges_at[static_cast<std::size_t>(edges[e].b)].push_back(e);
  }
  std::vector<std::uint8_t> dropped(edges.size(), 0);
  // Returns the vertices that `v` is still linked to.
  const auto neighbours_of = [&](std::size_t v) {
    std::set<std::size_t> neighbours;
    for (const std::size_t e : edges_at[v]) {
      if (dropped[e] != 0) continue;
      neighbours.insert(to_index(edges[e].a) == v ? to_index(edges[e].b) : to_index(edges[e].a));
    }
    return neighbours;
  };
  std::vector<std::size_t> degree(vertices.size());
  std::vector<std::size_t> dead_ends;
  const auto check_dead_end = [&](std::size_t v) {
    if (terminal[v] == 0 && (degree[v] <= 1 || !vertices[v].forwards_traffic))
      dead_ends.push_back(v);
  };
  for (std::size_t v = 0; v < vertices.size(); ++v) {
    degree[v] = neighbours_of(v).size();
    check_dead_end(v);
  }
  while (!dead_ends.empty()) {
    const std::size_t v = dead_ends.back();
    dead_ends.pop_back();
    for (const std::size_t other : neighbours_of(v)) {
      --degree[other];
      check_dead_end(other);
    }
    for (const std::size_t e : edges_at[v]) dropped[e] = 1;
  }
  std::vector<Edge> kept;
  for (std::size_t e = 0; e < edges.size(); ++e) {
    if (dropped[e] == 0) kept.push_back(edges[e]);
  }
  edges = std::move(kept);
  for (std::size_t v = 0; v < vertices.size(); ++v) vertices[v].is_relevant = terminal[v] != 0;
  for (const Edge& edge : edges) {
    vertices[to_index(edge.a)].is_relevant = true;
    vertices[to_index(edge.b)].is_relevant = true;
  }
}

void ServingGraph::finalize() {
  if (has_network && !uses_shared_reachability) prune_dead_end_vertices();
  for (const auto& [key, signal] : reachability_signal_by_pair_) {
    edges.push_back({static_cast<int>(key >> 32U), static_cast<int>(key & 0xFFFFFFFFU), signal,
                     input_bit(signal), 0.0});
  }
  for (Vertex& vertex : vertices) {
    // A graph without routes only answers pair queries, which ignore the state of the end points.
    if (!vertex.is_relevant || (routes.empty() && !vertex.forwards_traffic)) continue;
    if (vertex.signal != kNone<SignalId>) vertex.usable = input_bit(vertex.signal);
    for (const auto& [signal, factor] : vertex.degradation_signals) {
      vertex.degradations.emplace_back(input_bit(signal), factor);
    }
  }
  for (Edge& edge : edges) {
    if (edge.signal != kNone<SignalId>) edge.usable = input_bit(edge.signal);
  }
  build_tables();
  compute_downstream_delays(*this);
  pools_ = find_member_pools(*this);
}

void ServingGraph::build_tables() {
  std::vector<int> leaves;
  for (std::size_t g = 0; g < groups.size(); ++g) {
    leaves.clear();
    append_leaf_vertices(*this, static_cast<int>(g), leaves);
    groups[g].leaf_count = static_cast<int>(leaves.size());
  }
  tables_ = std::make_shared<const ServingTables>(*this);
}

std::uint32_t ServingGraph::numeric_output_count() const {
  std::uint32_t count = 0;
  for (const Service& service : services) {
    count += service.has_load ? ServiceStateMetrics::kFieldCount : 0;
  }
  return count +
         GroupUsage::kFieldCount * static_cast<std::uint32_t>(utilisation_group_indices.size());
}

}  // namespace nines
