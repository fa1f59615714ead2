#include "models/serving/serving_pools.hpp"

#include <algorithm>
#include <bit>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "models/serving/serving_internal.hpp"

namespace nines {
namespace {

using InputBit = ServingGraph::Bit;
constexpr std::uint64_t kOnePooledMember = std::uint64_t{1} << kMemberStateBits;

/// Calls `visit` with each of the bits of `vertex`, `usable` first.
template <class Visit>
void for_each_bit(ServingGraph::Vertex& vertex, const Visit& visit) {
  visit(vertex.usable);
  for (auto& [bit, factor] : vertex.degradations) visit(bit);
  for (auto& [bit, share] : vertex.error_shares) visit(bit);
}

template <class Visit>
void for_each_bit(ServingGraph::Member& m, const Visit& visit) {
  for (InputBit* bit : {&m.active, &m.not_held_out, &m.superseded, &m.keeps_clients, &m.cache_warm,
                        &m.missing_writes})
    visit(*bit);
  for (std::vector<InputBit>* bits :
       {&m.conditions, &m.commit_conditions, &m.not_silent, &m.not_hanging, &m.no_errors}) {
    for (InputBit& bit : *bits) visit(bit);
  }
}

template <class Visit>
void for_each_bit(ServingGraph& graph, const Visit& visit) {
  for (ServingGraph::Vertex& vertex : graph.vertices) for_each_bit(vertex, visit);
  for (ServingGraph::Edge& edge : graph.edges) visit(edge.usable);
  for (ServingGraph::Group& group : graph.groups) {
    for (ServingGraph::Member& member : group.members) for_each_bit(member, visit);
    for (InputBit& bit : group.self_recovering_conditions) visit(bit);
    for (InputBit& bit : group.conditions) visit(bit);
    for (InputBit* bit : {&group.queue_has_space, &group.has_backlog, &group.on_time}) visit(*bit);
  }
  for (ServingGraph::Route& route : graph.routes) {
    for (auto& [bit, factor] : route.load_profile_levels) visit(bit);
    for (auto& [bit, factor] : route.surge_and_growth_factors) visit(bit);
  }
  for (ServingGraph::Service& service : graph.services) {
    for (InputBit& bit : service.conditions) visit(bit);
  }
}

/// A member without its identity: its bits are numbered from 0, and its edges lead from vertex -1.
/// Members with equal shapes are interchangeable.
struct MemberShape {
  ServingGraph::Member member;
  ServingGraph::Vertex vertex;
  std::vector<ServingGraph::Edge> edges;
  bool operator==(const MemberShape&) const = default;

  template <class Visit>
  void visit_bits(const Visit& visit) {
    for_each_bit(vertex, visit);
    for_each_bit(member, visit);
    for (ServingGraph::Edge& edge : edges) visit(edge.usable);
  }
};

/// Returns the shape of `member`, and sets `inputs` to the input behind each bit of the shape.
MemberShape shape_of_member(const ServingGraph& graph, const ServingGraph::Member& member,
                            std::vector<InputBit>& inputs) {
  MemberShape shape{member, graph.vertices[to_index(member.vertex)], {}};
  shape.member.vertex = -1;
  shape.vertex.signal = kNone<SignalId>;
  shape.vertex.degradation_signals.clear();
  for (const ServingTables::Link& link : graph.tables().links_by_vertex[to_index(member.vertex)]) {
    shape.edges.push_back(
        {-1, link.other, kNone<SignalId>, link.usable, graph.edges[to_index(link.edge)].latency_s});
  }
  std::ranges::stable_sort(shape.edges, {}, &ServingGraph::Edge::b);
  inputs.clear();
  shape.visit_bits([&](InputBit& bit) {
    // Even a member that never fails needs a `usable` bit, which is off in an unused slot.
    if (bit == ServingGraph::kAlwaysOnBit && !inputs.empty()) return;
    inputs.push_back(std::exchange(bit, static_cast<InputBit>(inputs.size())));
  });
  return shape;
}

struct ShapedPool {
  MemberShape shape;
  MemberPools::Pool pool;
};

/// Returns, by group, whether the order and identity of its regular members affect no output.
std::vector<bool> find_symmetric_groups(const ServingGraph& graph) {
  std::vector<int> memberships(graph.vertices.size());
  for (const ServingGraph::Group& group : graph.groups) {
    for (const ServingGraph::Member& member : group.members) {
      if (member.vertex >= 0) ++memberships[to_index(member.vertex)];
    }
  }
  std::vector<bool> is_symmetric;
  for (const ServingGraph::Group& group : graph.groups) {
    const auto is_plain = [&](const ServingGraph::Member& m) {
      return m.vertex >= 0 && memberships[to_index(m.vertex)] == 1 &&
             !(m.is_backup && group.redispatch.reaches_backups) &&
             m.superseded == ServingGraph::kAlwaysOnBit &&
             m.missing_writes == ServingGraph::kAlwaysOnBit;
    };
    is_symmetric.push_back(group.members.size() >= MemberPools::kMinPoolSize &&
                           group.members_per_set == 0 && group.skew == 0.0 &&
                           group.required_acks == 1 && group.key_placement.replicas == 0 &&
                           std::ranges::all_of(group.members, is_plain));
  }
  if (!graph.tables().has_latency) return is_symmetric;
  // If a route passes a group twice, a member is nearer to itself than to the other members.
  std::set<int> repeated;
  for (const LeafRange leaves : graph.tables().leaves_by_route) {
    std::set<int> passed;
    for (std::size_t leaf = leaves.begin; leaf < leaves.end; ++leaf) {
      const int v = graph.tables().vertex_by_leaf[leaf];
      if (!passed.insert(v).second) repeated.insert(v);
    }
  }
  for (std::size_t g = 0; g < graph.groups.size(); ++g) {
    if (repeated.contains(graph.groups[g].members.front().vertex)) is_symmetric[g] = false;
  }
  return is_symmetric;
}

/// Appends the large sets of members of group `g` that have equal shapes. A vertex in `is_named` is
/// a client or a dependency, and so is not interchangeable.
void append_pools_of_group(const ServingGraph& graph, int g, const std::vector<bool>& is_named,
                           std::vector<ShapedPool>& pools) {
  // Only members with the same neighbours, capacity and weight need to be compared.
  std::map<std::vector<double>, std::vector<ShapedPool>> candidates;
  std::vector<InputBit> inputs;
  const std::vector<ServingGraph::Member>& members = graph.groups[to_index(g)].members;
  for (std::size_t m = 0; m < members.size(); ++m) {
    MemberShape shape = shape_of_member(graph, members[m], inputs);
    if (is_named[to_index(members[m].vertex)] || shape.vertex.forwards_traffic ||
        shape.member.is_backup || inputs.size() > kMemberStateBits)
      continue;
    std::vector<double> key{shape.member.weight, shape.vertex.capacity_per_s.value_or(0.0)};
    for (const ServingGraph::Edge& edge : shape.edges) key.push_back(edge.b);
    std::vector<ShapedPool>& similar = candidates[key];
    auto same = std::ranges::find(similar, shape, &ShapedPool::shape);
    if (same == similar.end()) same = similar.insert(same, {std::move(shape), {}});
    same->pool.group = g;
    same->pool.bits_per_member = inputs.size();
    same->pool.positions.push_back(m);
    same->pool.bits.insert(same->pool.bits.end(), inputs.begin(), inputs.end());
  }
  for (auto& [key, similar] : candidates) {
    for (ShapedPool& each : similar) {
      if (each.pool.positions.size() >= MemberPools::kMinPoolSize) pools.push_back(std::move(each));
    }
  }
}

/// Finds the pools of a graph, and builds its reductions.
class MemberPoolBuilder {
 public:
  explicit MemberPoolBuilder(const ServingGraph& graph)
      : graph_(graph), pool_by_vertex_(graph.vertices.size(), -1) {
    find_pools();
    if (result.pools.empty()) return;
    index_inputs();
    // The words of the first slot of each pool come first, so each reduction reads a prefix.
    std::size_t slot = 0;
    for (std::size_t slots = MemberPools::kMinSlots; slot < max_slots_; slots *= 2) {
      for (; slot < slots; ++slot) {
        for (MemberPools::Pool& pool : result.pools) {
          if (slot < max_slots_of(pool)) pool.word_by_slot.push_back(word_count_++);
        }
      }
      result.reductions.push_back(make_reduction());
    }
  }
  MemberPools result;

 private:
  static std::size_t max_slots_of(const MemberPools::Pool& pool) {
    return std::min(pool.positions.size(), std::size_t{1} << pool.bits_per_member);
  }
  int vertex_of(const MemberPools::Pool& pool, std::size_t position) const {
    return graph_.groups[to_index(pool.group)].members[position].vertex;
  }
  bool is_pooled(int v) const { return v >= 0 && pool_by_vertex_[to_index(v)] >= 0; }

  void find_pools() {
    is_named_.resize(graph_.vertices.size());
    for (const ServingGraph::Route& route : graph_.routes) is_named_[to_index(route.client)] = true;
    for_each_dependency_target(graph_, [&](const ServingGraph::DependencyTarget& target) {
      if (target.vertex >= 0) is_named_[to_index(target.vertex)] = true;
    });
    const std::vector<bool> is_symmetric = find_symmetric_groups(graph_);
    std::vector<ShapedPool> found;
    for (int g = 0; to_index(g) < graph_.groups.size(); ++g) {
      if (is_symmetric[to_index(g)]) append_pools_of_group(graph_, g, is_named_, found);
    }
    // An edge cannot join two slots, so of two pools that are linked directly the larger is kept.
    std::ranges::stable_sort(found, std::greater<>(),
                             [](const ShapedPool& each) { return each.pool.positions.size(); });
    std::size_t member_count = 0;
    for (auto& [shape, pool] : found) {
      if (std::ranges::any_of(shape.edges, [&](const auto& edge) { return is_pooled(edge.b); }))
        continue;
      for (const std::size_t position : pool.positions)
        pool_by_vertex_[to_index(vertex_of(pool, position))] = static_cast<int>(shapes_.size());
      pool.first_member = member_count;
      member_count += pool.positions.size();
      max_slots_ = std::max(max_slots_, max_slots_of(pool));
      shapes_.push_back(std::move(shape));
      result.pools.push_back(std::move(pool));
    }
  }

  /// Finds the readers of each input, and renumbers the inputs that are read outside the pools.
  void index_inputs() {
    std::vector<std::vector<MemberPools::PooledMember>> readers(graph_.input_signals().size());
    for (std::uint32_t p = 0; p < result.pools.size(); ++p) {
      const MemberPools::Pool& pool = result.pools[p];
      for (std::size_t i = 0; i < pool.bits.size(); ++i) {
        if (pool.bits[i] == ServingGraph::kAlwaysOnBit) continue;
        readers[to_index(pool.bits[i])].push_back(
            {p, static_cast<std::uint32_t>(i / pool.bits_per_member)});
      }
    }
    result.members_by_input = to_jagged_array(readers);

    copy_unpooled_part();
    result.reduced_bit_by_input.assign(readers.size(), -1);
    InputBit count = 0;
    for_each_bit(unpooled_, [&](InputBit& bit) {
      if (bit == ServingGraph::kAlwaysOnBit) return;
      InputBit& reduced = result.reduced_bit_by_input[to_index(bit)];
      if (reduced < 0) reduced = count++;
      bit = reduced;
    });
    word_count_ = (to_index(count) + 63) / 64;
  }

  /// Copies the graph to `unpooled_`, with the pooled vertices blanked and in no group or edge.
  void copy_unpooled_part() {
    unpooled_.vertices = graph_.vertices;
    unpooled_.edges = graph_.edges;
    unpooled_.groups = graph_.groups;
    unpooled_.routes = graph_.routes;
    unpooled_.services = graph_.services;
    for (int v = 0; to_index(v) < graph_.vertices.size(); ++v) {
      if (is_pooled(v)) unpooled_.vertices[to_index(v)] = {};
    }
    std::erase_if(unpooled_.edges, [&](const auto& e) { return is_pooled(e.a) || is_pooled(e.b); });
    for (ServingGraph::Group& group : unpooled_.groups)
      std::erase_if(group.members, [&](const auto& member) { return is_pooled(member.vertex); });
  }

  /// Returns a reduction with the slots that have a word so far.
  MemberPools::Reduction make_reduction() const {
    MemberPools::Reduction reduction{{}, word_count_, {}, {}};
    ServingGraph& graph = reduction.graph;
    graph.has_network = graph_.has_network;
    graph.uses_shared_reachability = graph_.uses_shared_reachability;
    graph.edges = unpooled_.edges;
    graph.groups = unpooled_.groups;
    graph.routes = unpooled_.routes;
    graph.services = unpooled_.services;
    graph.utilisation_group_indices = graph_.utilisation_group_indices;
    // The slots of a pool take the place of its first vertex.
    std::vector<int> new_vertex(graph_.vertices.size(), -1);
    for (std::size_t v = 0; v < graph_.vertices.size(); ++v) {
      new_vertex[v] = static_cast<int>(graph.vertices.size());
      if (pool_by_vertex_[v] < 0) {
        if (graph_.vertices[v].is_relevant || is_named_[v])
          graph.vertices.push_back(unpooled_.vertices[v]);
      } else if (const MemberPools::Pool& pool = result.pools[to_index(pool_by_vertex_[v])];
                 to_index(vertex_of(pool, pool.positions.front())) == v) {
        graph.vertices.resize(graph.vertices.size() + pool.word_by_slot.size());
      }
      reduction.full_vertex.resize(graph.vertices.size(), static_cast<int>(v));
    }
    const auto renumber = [&](int& v) { v = v < 0 ? v : new_vertex[to_index(v)]; };
    for (ServingGraph::Edge& edge : graph.edges) {
      renumber(edge.a);
      renumber(edge.b);
    }
    for (ServingGraph::Group& group : graph.groups) {
      for (ServingGraph::Member& member : group.members) renumber(member.vertex);
    }
    for (ServingGraph::Route& route : graph.routes) renumber(route.client);
    for (std::size_t p = 0; p < result.pools.size(); ++p) add_slots(p, new_vertex, reduction);
    for_each_dependency_target(graph, [&](auto& target) { renumber(target.vertex); });
    graph.build_tables();
    return reduction;
  }

  void add_slots(std::size_t p, const std::vector<int>& new_vertex,
                 MemberPools::Reduction& reduction) const {
    const MemberPools::Pool& pool = result.pools[p];
    ServingGraph& graph = reduction.graph;
    std::vector<ServingGraph::Member>& members = graph.groups[to_index(pool.group)].members;
    reduction.first_slot_by_pool.push_back(members.size());
    int v = new_vertex[to_index(vertex_of(pool, pool.positions.front()))];
    for (const std::size_t word : pool.word_by_slot) {
      MemberShape slot = shapes_[p];
      slot.visit_bits([&](InputBit& bit) {
        if (bit != ServingGraph::kAlwaysOnBit) bit += static_cast<InputBit>(64 * word);
      });
      slot.vertex.count_word = static_cast<int>(word);
      slot.member.vertex = v;
      for (const ServingGraph::Edge& edge : slot.edges) {
        graph.edges.push_back(
            {v, new_vertex[to_index(edge.b)], edge.signal, edge.usable, edge.latency_s});
      }
      members.push_back(std::move(slot.member));
      graph.vertices[to_index(v++)] = std::move(slot.vertex);
    }
  }

  const ServingGraph& graph_;
  std::vector<bool> is_named_;       ///< by vertex: a client or a dependency
  std::vector<int> pool_by_vertex_;  ///< -1: in no pool
  std::vector<MemberShape> shapes_;  ///< by pool
  ServingGraph unpooled_;
  std::size_t max_slots_ = 0;
  std::size_t word_count_ = 0;
};

std::uint64_t read_member_state(const MemberPools::Pool& pool, std::size_t member,
                                const std::uint64_t* input_bits) {
  const InputBit* const bits = pool.bits.data() + member * pool.bits_per_member;
  std::uint64_t state = 0;
  for (std::size_t i = 0; i < pool.bits_per_member; ++i)
    state |= static_cast<std::uint64_t>(is_bit_on(input_bits, bits[i])) << i;
  return state;
}

}  // namespace

std::shared_ptr<const MemberPools> find_member_pools(const ServingGraph& graph) {
  if (graph.tables().largest_group_size < MemberPools::kMinPoolSize) return nullptr;
  MemberPoolBuilder builder(graph);
  if (builder.result.pools.empty()) return nullptr;
  return std::make_shared<const MemberPools>(std::move(builder.result));
}

// ---- PooledInputs ----

void PooledInputs::assign(const MemberPools& pools, const std::uint64_t* input_bits) {
  pools_ = &pools;
  words_.assign(pools.reductions.back().word_count, 0);
  used_slots_by_pool_.assign(pools.pools.size(), 0);
  state_by_member_.clear();
  for (std::size_t input = 0; input < pools.reduced_bit_by_input.size(); ++input)
    copy_unpooled_input(input_bits, input);
  for (std::size_t p = 0; p < pools.pools.size(); ++p) {
    for (std::size_t m = 0; m < pools.pools[p].positions.size(); ++m) {
      state_by_member_.push_back(read_member_state(pools.pools[p], m, input_bits));
      add_member(p, state_by_member_.back());
    }
  }
}

void PooledInputs::update(const std::uint64_t* input_bits,
                          std::span<const std::uint32_t> changed_inputs) {
  for (const std::uint32_t input : changed_inputs) {
    copy_unpooled_input(input_bits, input);
    for (const auto [p, m] : pools_->members_by_input[input]) {
      const std::uint64_t state = read_member_state(pools_->pools[p], m, input_bits);
      std::uint64_t& previous = state_by_member_[pools_->pools[p].first_member + m];
      if (state == previous) continue;
      remove_member(p, previous);
      add_member(p, state);
      previous = state;
    }
  }
}

void PooledInputs::copy_unpooled_input(const std::uint64_t* input_bits, std::size_t input) {
  const InputBit bit = pools_->reduced_bit_by_input[input];
  if (bit < 0) return;
  const std::uint64_t mask = std::uint64_t{1} << (to_index(bit) % 64);
  std::uint64_t& word = words_[to_index(bit) / 64];
  word = is_bit_on(input_bits, static_cast<InputBit>(input)) ? word | mask : word & ~mask;
}

std::size_t PooledInputs::reduction() const {
  const std::size_t slots = std::ranges::max(used_slots_by_pool_);
  return static_cast<std::size_t>(std::bit_width((slots - 1) / MemberPools::kMinSlots));
}

std::uint64_t PooledInputs::state_of_slot(std::size_t pool, std::size_t slot) const {
  return words_[pools_->pools[pool].word_by_slot[slot]] % kOnePooledMember;
}

std::size_t PooledInputs::slot_of(MemberPools::PooledMember member) const {
  const std::size_t first = pools_->pools[member.pool].first_member;
  return lower_bound_slot(member.pool, state_by_member_[first + member.member]);
}

std::size_t PooledInputs::lower_bound_slot(std::size_t pool, std::uint64_t state) const {
  std::size_t slot = 0;
  while (slot < used_slots_by_pool_[pool] && state_of_slot(pool, slot) < state) ++slot;
  return slot;
}

void PooledInputs::add_member(std::size_t pool, std::uint64_t state) {
  const std::vector<std::size_t>& word_by_slot = pools_->pools[pool].word_by_slot;
  const std::size_t slot = lower_bound_slot(pool, state);
  std::size_t& used = used_slots_by_pool_[pool];
  if (slot == used || state_of_slot(pool, slot) != state) {
    for (std::size_t s = used++; s > slot; --s)
      words_[word_by_slot[s]] = words_[word_by_slot[s - 1]];
    words_[word_by_slot[slot]] = state;
  }
  words_[word_by_slot[slot]] += kOnePooledMember;
}

void PooledInputs::remove_member(std::size_t pool, std::uint64_t state) {
  const std::vector<std::size_t>& word_by_slot = pools_->pools[pool].word_by_slot;
  const std::size_t slot = lower_bound_slot(pool, state);
  words_[word_by_slot[slot]] -= kOnePooledMember;
  if (words_[word_by_slot[slot]] >= kOnePooledMember) return;
  const std::size_t used = --used_slots_by_pool_[pool];
  for (std::size_t s = slot; s < used; ++s) words_[word_by_slot[s]] = words_[word_by_slot[s + 1]];
  words_[word_by_slot[used]] = 0;
}

}  // namespace nines
