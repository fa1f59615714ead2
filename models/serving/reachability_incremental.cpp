#include "models/serving/reachability_incremental.hpp"

#include <algorithm>
#include <cstdint>
#include <span>

#include "engine/base/check.hpp"
#include "models/serving/serving_internal.hpp"

namespace nines {
namespace {

/// The part of a reachability function that all threads share.
struct ReachabilityQueries {
  std::shared_ptr<const ServingGraph> network;
  std::vector<std::pair<int, int>> pairs;
  JaggedArray<std::size_t> pairs_by_vertex = {};
  JaggedArray<int> forwarders_by_input = {};
  JaggedArray<int> edges_by_input = {};
};

/// Keeps a spanning tree of each segment: each connected set of working switches and routers. A
/// vertex is deeper than its parent, so it can adopt any shallower neighbour without a cycle.
class SpanningForestEvaluator final : public IncrementalEvaluator {
 public:
  explicit SpanningForestEvaluator(std::shared_ptr<const ReachabilityQueries> queries)
      : queries_(std::move(queries)),
        network_(*queries_->network),
        tables_(network_.tables()),
        nodes_(network_.vertices.size()),
        edge_works_(network_.edges.size(), 1) {
    for (const int v : tables_.forwarders) node(v).works = true;
  }

  void update(const std::uint64_t* input_bits, std::span<const std::uint32_t> changed_inputs,
              FunctionOutputs& outputs) override {
    for (const std::uint32_t input : changed_inputs) {
      const bool works = is_bit_on(input_bits, static_cast<ServingGraph::Bit>(input));
      for (const int v : queries_->forwarders_by_input[input]) set_forwarder(v, works);
      for (const int e : queries_->edges_by_input[input]) set_edge(e, works);
    }
    const auto write = [&](std::size_t pair) {
      outputs.set_signal(pair, are_connected(queries_->pairs[pair]));
    };
    if (needs_search_) {
      search();
      for (std::size_t pair = 0; pair < queries_->pairs.size(); ++pair) write(pair);
    } else {
      for (const int v : changed_vertices_) {
        for (const std::size_t pair : queries_->pairs_by_vertex[to_index(v)]) write(pair);
      }
    }
    needs_search_ = false;
    changed_vertices_.clear();
    if (forest_checks_.is_due()) check_forest();
  }

 private:
  using Link = ServingTables::Link;
  struct Node {
    bool works = false;  ///< a working switch or router; the other fields apply only to these
    int root = -1;       ///< identifies the segment
    int parent_edge = -1;
    int depth = 0;
  };

  Node& node(int v) { return nodes_[to_index(v)]; }
  std::span<const Link> links_of(int v) const { return tables_.links_by_vertex[to_index(v)]; }
  bool works(const Link& link) const { return edge_works_[to_index(link.edge)] != 0; }
  bool leads_to_segment(const Link& link) { return works(link) && node(link.other).works; }

  void set_edge(int e, bool edge_works) {
    edge_works_[to_index(e)] = edge_works ? 1 : 0;
    if (needs_search_) return;
    const ServingGraph::Edge& edge = network_.edges[to_index(e)];
    for (const int v : {edge.a, edge.b}) {
      if (!node(v).works) {
        changed_vertices_.push_back(v);
      } else if (!edge_works && node(v).parent_edge == e) {
        find_other_parent(v);
      }
    }
    const Node& a = node(edge.a);
    const Node& b = node(edge.b);
    if (edge_works && a.works && b.works && a.root != b.root) needs_search_ = true;
  }

  void set_forwarder(int v, bool forwarder_works) {
    node(v) = {forwarder_works, v, -1, 0};
    if (needs_search_) return;
    changed_vertices_.push_back(v);
    for (const Link& link : links_of(v)) {
      const Node& other = node(link.other);
      if (!works(link) || link.other == v) continue;
      if (!other.works) {
        changed_vertices_.push_back(link.other);
      } else if (!forwarder_works) {
        if (other.parent_edge == link.edge) find_other_parent(link.other);
      } else if (node(v).parent_edge >= 0 && node(v).root != other.root) {
        needs_search_ = true;
      } else if (node(v).parent_edge < 0 || other.depth + 1 < node(v).depth) {
        node(v) = {true, other.root, link.edge, other.depth + 1};
      }
    }
  }

  void find_other_parent(int v) {
    for (const Link& link : links_of(v)) {
      if (!leads_to_segment(link) || node(link.other).depth >= node(v).depth) continue;
      node(v).parent_edge = link.edge;
      return;
    }
    needs_search_ = true;
  }

  /// Rebuilds the trees by breadth-first search.
  void search() {
    for (const int v : tables_.forwarders) node(v).root = -1;
    for (const int root : tables_.forwarders) {
      if (!node(root).works || node(root).root >= 0) continue;
      node(root) = {true, root, -1, 0};
      queue_.assign(1, root);
      for (std::size_t i = 0; i < queue_.size(); ++i) {
        const int v = queue_[i];
        for (const Link& link : links_of(v)) {
          if (!leads_to_segment(link) || node(link.other).root >= 0) continue;
          node(link.other) = {true, root, link.edge, node(v).depth + 1};
          queue_.push_back(link.other);
        }
      }
    }
  }

  void check_forest() {
    for (const int v : tables_.forwarders) {
      if (!node(v).works) continue;
      bool has_parent = false;
      for (const Link& link : links_of(v)) {
        if (!leads_to_segment(link)) continue;
        const Node& other = node(link.other);
        CHECK(other.root == node(v).root, "the link {} joins two segments", link.edge);
        if (link.edge == node(v).parent_edge) has_parent = other.depth < node(v).depth;
      }
      CHECK(has_parent != (node(v).root == v), "vertex {} has lost its path to the root", v);
    }
  }

  /// True if `v` is in the segment `root`, or has a working link to it.
  bool touches_segment(int v, int root) {
    if (node(v).works) return node(v).root == root;
    return std::ranges::any_of(links_of(v), [&](const Link& link) {
      return leads_to_segment(link) && node(link.other).root == root;
    });
  }

  bool are_connected(std::pair<int, int> pair) {
    auto [a, b] = pair;
    if (node(a).works) return touches_segment(b, node(a).root);
    if (node(b).works) return touches_segment(a, node(b).root);
    if (links_of(b).size() < links_of(a).size()) std::swap(a, b);
    for (const Link& link : links_of(a)) {
      if (link.other == b && works(link)) return true;
      if (leads_to_segment(link) && touches_segment(b, node(link.other).root)) return true;
    }
    return false;
  }

  std::shared_ptr<const ReachabilityQueries> queries_;
  const ServingGraph& network_;
  const ServingTables& tables_;
  std::vector<Node> nodes_;  ///< by vertex
  std::vector<std::uint8_t> edge_works_;
  bool needs_search_ = true;  ///< the trees are out of date
  std::vector<int>
      changed_vertices_;  ///< only their pairs can have changed, unless `needs_search_`
  std::vector<int> queue_;
  SlowCheckSchedule forest_checks_;
};

}  // namespace

SignalFunction::EvaluatorFactory reachability_evaluator_factory(
    std::shared_ptr<const ServingGraph> network, std::vector<std::pair<int, int>> pairs) {
  std::vector<std::vector<std::size_t>> pairs_by_vertex(network->vertices.size());
  for (std::size_t i = 0; i < pairs.size(); ++i) {
    pairs_by_vertex[to_index(pairs[i].first)].push_back(i);
    pairs_by_vertex[to_index(pairs[i].second)].push_back(i);
  }
  std::vector<std::vector<int>> forwarders(network->input_signals().size());
  for (const int v : network->tables().forwarders) {
    const ServingGraph::Bit bit = network->vertices[to_index(v)].usable;
    if (bit != ServingGraph::kAlwaysOnBit) forwarders[to_index(bit)].push_back(v);
  }
  std::vector<std::vector<int>> edges(network->input_signals().size());
  for (int e = 0; to_index(e) < network->edges.size(); ++e) {
    const ServingGraph::Bit bit = network->edges[to_index(e)].usable;
    if (bit != ServingGraph::kAlwaysOnBit) edges[to_index(bit)].push_back(e);
  }
  const auto queries = std::make_shared<const ReachabilityQueries>(
      ReachabilityQueries{std::move(network), std::move(pairs), to_jagged_array(pairs_by_vertex),
                          to_jagged_array(forwarders), to_jagged_array(edges)});
  return [queries] { return std::make_unique<SpanningForestEvaluator>(queries); };
}

}  // namespace nines
