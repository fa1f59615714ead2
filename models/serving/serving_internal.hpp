// Tables and helpers shared by the construction and the evaluation of a `ServingGraph`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "engine/contract/model.hpp"
#include "models/serving/serving.hpp"

namespace nines {

/// Shares this close to 1 count as 1.
inline constexpr double kShareTolerance = 1e-12;

inline std::size_t to_index(int i) { return static_cast<std::size_t>(i); }

inline bool is_bit_on(const std::uint64_t* input_bits, ServingGraph::Bit bit) {
  return bit < 0 || ((input_bits[to_index(bit) / 64] >> (to_index(bit) % 64)) & 1U) != 0;
}

inline bool all_bits_on(const std::uint64_t* input_bits,
                        const std::vector<ServingGraph::Bit>& bits) {
  for (const ServingGraph::Bit bit : bits) {
    if (!is_bit_on(input_bits, bit)) return false;
  }
  return true;
}

/// Enlarges a work array that is reused for graphs of different sizes.
template <class T>
void grow_to(std::vector<T>& array, std::size_t size) {
  if (array.size() < size) array.resize(size);
}

template <class T>
JaggedArray<T> to_jagged_array(const std::vector<std::vector<T>>& lists) {
  JaggedArray<T> result{{0}, {}};
  for (const std::vector<T>& list : lists) {
    result.items.insert(result.items.end(), list.begin(), list.end());
    result.offsets.push_back(static_cast<std::uint32_t>(result.items.size()));
  }
  return result;
}

/// The input word of a vertex that stands for several members holds their state in this many low
/// bits, and their number in the rest.
inline constexpr unsigned kMemberStateBits = 40;

/// Consecutive leaves. A leaf is one occurrence of a member component in a route or a group.
struct LeafRange {
  std::size_t begin = 0;
  std::size_t end = 0;
};

/// What `ServingGraph::finalize` derives from the graph, so that no evaluation has to.
struct ServingTables {
  explicit ServingTables(const ServingGraph& graph);

  /// An edge, seen from one of its ends.
  struct Link {
    int other = 0;
    int edge = 0;
    ServingGraph::Bit usable = ServingGraph::kAlwaysOnBit;
  };
  JaggedArray<Link> links_by_vertex;
  std::vector<int> forwarders;                 ///< the switches and routers that paths may pass
  std::vector<ServingGraph::Edge> core_edges;  ///< the edges between two `forwarders`
  /// The vertices that have network dependencies. Each follows those that it depends on.
  std::vector<int> dependent_vertices;
  std::vector<int> vertices_with_capacity;
  std::vector<int> vertices_with_errors;

  std::vector<int> vertex_by_leaf;
  std::vector<LeafRange> leaves_by_route;  ///< in step order
  /// For a group that is a dependency: its leaves, which a second copy follows. Otherwise empty.
  std::vector<LeafRange> leaves_by_dependency;
  /// By group: whether it, or a member at any depth, has `called_dependencies`.
  std::vector<std::uint8_t> group_makes_calls;
  std::size_t largest_group_size = 0;

  bool has_load = false;
  bool tracks_active_members = false;
  bool has_latency = false;
  bool has_dependencies = false;  ///< network or called dependencies on groups
  bool has_called_dependencies = false;
  bool has_queues = false;
  bool has_key_placement = false;
  bool has_least_connections = false;
  bool has_redispatch = false;
  bool has_former_primaries = false;
  /// No capacity, queue or zero weight loses a request that is sent only to serving members.
  bool is_lossless = false;
};

/// Does what `ServingGraph::evaluate` does, but vertex by vertex, without pooling equal members.
void evaluate_each_vertex(const ServingGraph& graph, const std::uint64_t* input_bits,
                          std::uint8_t* outputs, double* numbers,
                          ResponseDistributionRegistry& registry);

/// Sets each group's `downstream_delay_s`: the time, with everything up, that a request holds a
/// connection beyond the member's own service time. That is the round trip plus all later steps.
void compute_downstream_delays(ServingGraph& graph);

/// Appends the vertices of the members of `group`, at any depth, to `leaves`.
void append_leaf_vertices(const ServingGraph& graph, int group, std::vector<int>& leaves);

/// Calls `visit` with each list of network or called dependencies in `graph`.
template <class Graph, class Visit>
void for_each_dependency_list(Graph& graph, Visit visit) {
  for (auto& vertex : graph.vertices) {
    visit(vertex.network_dependencies);
    visit(vertex.called_dependencies);
  }
  for (auto& group : graph.groups) {
    visit(group.network_dependencies);
    visit(group.called_dependencies);
  }
  for (auto& route : graph.routes) visit(route.called_dependencies);
  for (auto& service : graph.services) visit(service.network_dependencies);
}

/// Calls `visit` with each `DependencyTarget` in `graph`.
template <class Graph, class Visit>
void for_each_dependency_target(Graph& graph, Visit visit) {
  for_each_dependency_list(graph, [&](auto& clauses) {
    for (auto& clause : clauses) {
      for (auto& target : clause) visit(target);
    }
  });
}

}  // namespace nines
