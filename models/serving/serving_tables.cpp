// Derives the `ServingTables` of a `ServingGraph`.
#include <algorithm>
#include <cstdint>
#include <vector>

#include "models/serving/serving_internal.hpp"

namespace nines {
namespace {

/// Lists the vertices that have network dependencies, each after those that it depends on.
class DependentVertexOrder {
 public:
  explicit DependentVertexOrder(const ServingGraph& graph)
      : graph_(graph), has_vertex_(graph.vertices.size()), has_group_(graph.groups.size()) {
    for (std::size_t v = 0; v < graph.vertices.size(); ++v) add_vertex(static_cast<int>(v));
  }
  std::vector<int> vertices;

 private:
  void add_vertex(int v) {
    const auto& clauses = graph_.vertices[to_index(v)].network_dependencies;
    if (clauses.empty() || has_vertex_[to_index(v)] != 0) return;
    has_vertex_[to_index(v)] = 1;
    add_targets(clauses);
    vertices.push_back(v);
  }
  void add_group(int g) {
    if (has_group_[to_index(g)] != 0) return;
    has_group_[to_index(g)] = 1;
    add_targets(graph_.groups[to_index(g)].network_dependencies);
    for (const ServingGraph::Member& member : graph_.groups[to_index(g)].members)
      member.vertex >= 0 ? add_vertex(member.vertex) : add_group(member.group);
  }
  void add_targets(const std::vector<ServingGraph::AnyOf>& clauses) {
    for (const ServingGraph::AnyOf& clause : clauses) {
      for (const ServingGraph::DependencyTarget& target : clause)
        target.vertex >= 0 ? add_vertex(target.vertex) : add_group(target.group);
    }
  }

  const ServingGraph& graph_;
  std::vector<std::uint8_t> has_vertex_;
  std::vector<std::uint8_t> has_group_;
};

bool group_or_members_make_calls(const ServingGraph& graph, const ServingGraph::Group& group) {
  return !group.called_dependencies.empty() ||
         std::ranges::any_of(group.members, [&](const ServingGraph::Member& member) {
           return member.vertex >= 0
                      ? !graph.vertices[to_index(member.vertex)].called_dependencies.empty()
                      : group_or_members_make_calls(graph, graph.groups[to_index(member.group)]);
         });
}

void fill_network_tables(const ServingGraph& graph, ServingTables& tables) {
  const auto forwards = [&](int v) {
    const ServingGraph::Vertex& vertex = graph.vertices[to_index(v)];
    return vertex.forwards_traffic && vertex.is_relevant && !graph.uses_shared_reachability;
  };
  std::vector<std::vector<ServingTables::Link>> links(graph.vertices.size());
  for (int e = 0; to_index(e) < graph.edges.size(); ++e) {
    const ServingGraph::Edge& edge = graph.edges[to_index(e)];
    links[to_index(edge.a)].push_back({edge.b, e, edge.usable});
    links[to_index(edge.b)].push_back({edge.a, e, edge.usable});
    if (forwards(edge.a) && forwards(edge.b)) tables.core_edges.push_back(edge);
    tables.has_latency = tables.has_latency || edge.latency_s > 0;
  }
  tables.links_by_vertex = to_jagged_array(links);
  for (int v = 0; to_index(v) < graph.vertices.size(); ++v) {
    if (forwards(v)) tables.forwarders.push_back(v);
    tables.has_latency = tables.has_latency || graph.vertices[to_index(v)].latency_s > 0;
  }
}

void fill_leaf_tables(const ServingGraph& graph, ServingTables& tables) {
  std::vector<int>& leaves = tables.vertex_by_leaf;
  for (const ServingGraph::Route& route : graph.routes) {
    const std::size_t begin = leaves.size();
    for (const ServingGraph::RouteStep& step : route.steps) {
      for (const int g : step.groups) append_leaf_vertices(graph, g, leaves);
    }
    tables.leaves_by_route.push_back({begin, leaves.size()});
  }
  tables.leaves_by_dependency.resize(graph.groups.size());
  for_each_dependency_target(graph, [&](const ServingGraph::DependencyTarget& target) {
    if (target.group < 0) return;
    LeafRange& range = tables.leaves_by_dependency[to_index(target.group)];
    if (range.end > 0) return;
    tables.has_dependencies = true;
    range.begin = leaves.size();
    append_leaf_vertices(graph, target.group, leaves);
    range.end = leaves.size();
    append_leaf_vertices(graph, target.group, leaves);
  });
}

}  // namespace

void append_leaf_vertices(const ServingGraph& graph, int group, std::vector<int>& leaves) {
  for (const ServingGraph::Member& member : graph.groups[to_index(group)].members) {
    if (member.vertex >= 0) {
      leaves.push_back(member.vertex);
    } else {
      append_leaf_vertices(graph, member.group, leaves);
    }
  }
}

ServingTables::ServingTables(const ServingGraph& graph)
    : dependent_vertices(DependentVertexOrder(graph).vertices) {
  fill_network_tables(graph, *this);
  fill_leaf_tables(graph, *this);
  for (int v = 0; to_index(v) < graph.vertices.size(); ++v) {
    const ServingGraph::Vertex& vertex = graph.vertices[to_index(v)];
    if (vertex.capacity_per_s) vertices_with_capacity.push_back(v);
    if (!vertex.error_shares.empty()) vertices_with_errors.push_back(v);
    has_called_dependencies |= !vertex.called_dependencies.empty();
  }
  is_lossless = vertices_with_capacity.empty();
  for (const ServingGraph::Group& group : graph.groups) {
    group_makes_calls.push_back(group_or_members_make_calls(graph, group) ? 1 : 0);
    largest_group_size = std::max(largest_group_size, group.members.size());
    has_called_dependencies |= !group.called_dependencies.empty();
    has_queues |= group.has_queue;
    has_key_placement |= group.key_placement.replicas > 0;
    has_least_connections |= group.least_connections;
    has_redispatch |= group.redispatch.max_redispatches > 0;
    is_lossless &= !group.has_queue && group.min_healthy > 0;
    for (const ServingGraph::Member& member : group.members) {
      has_former_primaries |= member.superseded != ServingGraph::kAlwaysOnBit;
      is_lossless &= member.weight > 0;
    }
  }
  for (const ServingGraph::Route& route : graph.routes)
    has_called_dependencies |= !route.called_dependencies.empty();
  for (const ServingGraph::Service& service : graph.services) {
    has_load |= service.has_load;
    tracks_active_members |= service.tracks_active_members;
  }
}

}  // namespace nines
