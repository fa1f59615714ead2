#include "models/serving/serving_network.hpp"

#include <algorithm>
#include <functional>

namespace nines {

int NetworkState::find_root(int v) {
  while (segment_[to_index(v)] != v) {
    int& parent = segment_[to_index(v)];
    parent = segment_[to_index(parent)];  // path halving
    v = parent;
  }
  return v;
}

void NetworkState::label_segments(const ServingGraph& graph, const std::uint64_t* input_bits) {
  graph_ = &graph;
  tables_ = &graph.tables();
  input_bits_ = input_bits;
  const std::size_t size = graph.vertices.size();
  segment_.assign(size, -1);
  grow_to(first_segment_, size);
  grow_to(mark_by_vertex_, size);
  grow_to(mark_by_segment_, size);
  clear_sources();
  // Switches and routers have no network dependencies, so their `usable` bits are enough.
  for (const int v : tables_->forwarders) {
    if (is_bit_on(input_bits, graph.vertices[to_index(v)].usable)) segment_[to_index(v)] = v;
  }
  for (const ServingGraph::Edge& edge : tables_->core_edges) {
    if (segment_[to_index(edge.a)] < 0 || segment_[to_index(edge.b)] < 0 ||
        !is_bit_on(input_bits, edge.usable))
      continue;
    const int a = find_root(edge.a);
    const int b = find_root(edge.b);
    segment_[to_index(std::max(a, b))] = std::min(a, b);
  }
  for (const int v : tables_->forwarders) {
    if (segment_[to_index(v)] >= 0) segment_[to_index(v)] = find_root(v);
  }
  for (std::size_t v = 0; v < size; ++v) {
    int segment = segment_[v];
    for (const ServingTables::Link& link : tables_->links_by_vertex[v]) {
      if (segment >= 0 || tables_->forwarders.empty()) break;
      if (is_bit_on(input_bits, link.usable)) segment = segment_[to_index(link.other)];
    }
    first_segment_[v] = segment;
  }
}

void NetworkState::add_source(int v) {
  mark_by_vertex_[to_index(v)] = mark_;
  if (const int own = segment_[to_index(v)]; own >= 0) {
    mark_by_segment_[to_index(own)] = mark_;
    return;
  }
  if (first_segment_[to_index(v)] < 0) return;
  for (const ServingTables::Link& link : tables_->links_by_vertex[to_index(v)]) {
    const int segment = segment_[to_index(link.other)];
    if (segment >= 0 && is_bit_on(input_bits_, link.usable))
      mark_by_segment_[to_index(segment)] = mark_;
  }
}

bool NetworkState::is_reached_from_sources(int v) const {
  if (const int own = segment_[to_index(v)]; own >= 0)
    return mark_by_segment_[to_index(own)] == mark_;
  if (mark_by_vertex_[to_index(v)] == mark_) return true;
  for (const ServingTables::Link& link : tables_->links_by_vertex[to_index(v)]) {
    const int segment = segment_[to_index(link.other)];
    const std::uint64_t mark =
        segment >= 0 ? mark_by_segment_[to_index(segment)] : mark_by_vertex_[to_index(link.other)];
    if (mark == mark_ && is_bit_on(input_bits_, link.usable)) return true;
  }
  return false;
}

/// Dijkstra's algorithm. A path may pass only through working switches and routers.
std::span<const double> NetworkState::shortest_latencies_s(int from) {
  latencies_s_.assign(graph_->vertices.size(), kUnreachable);
  latencies_s_[to_index(from)] = 0.0;
  heap_.assign(1, {0.0, from});
  while (!heap_.empty()) {
    std::pop_heap(heap_.begin(), heap_.end(), std::greater<>());
    const auto [latency_s, v] = heap_.back();
    heap_.pop_back();
    if (latency_s > latencies_s_[to_index(v)]) continue;
    const double forwarding_s = v == from ? 0.0 : graph_->vertices[to_index(v)].latency_s;
    for (const ServingTables::Link& link : tables_->links_by_vertex[to_index(v)]) {
      const double total_s =
          latency_s + (graph_->edges[to_index(link.edge)].latency_s + forwarding_s);
      double& best_s = latencies_s_[to_index(link.other)];
      if (total_s >= best_s || !is_bit_on(input_bits_, link.usable)) continue;
      best_s = total_s;
      if (segment_[to_index(link.other)] < 0) continue;
      heap_.emplace_back(total_s, link.other);
      std::push_heap(heap_.begin(), heap_.end(), std::greater<>());
    }
  }
  return latencies_s_;
}

}  // namespace nines
