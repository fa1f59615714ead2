#include "topologies/structure/frontier.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <map>
#include <numeric>
#include <unordered_map>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"
#include "engine/base/interrupted.hpp"
#include "engine/solve/combine.hpp"
#include "engine/solve/key_table.hpp"
#include "topologies/structure/frontier_bdd_tables.hpp"

namespace nines {
namespace {

constexpr int kMaxNetworkSegments = 32;

// Edge targets that are leaves of the BDD. All other values index the nodes of the next level.
constexpr std::uint32_t kDownLeaf = 0xFFFFFFFFU;
constexpr std::uint32_t kAvailableLeaf = 0xFFFFFFFEU;
constexpr std::uint32_t kPrunedLeaf = 0xFFFFFFFDU;
struct BddNode {
  std::uint32_t if_down;
  std::uint32_t if_up;
};

class FrontierBdd {
 public:
  FrontierBdd(const StructureFunction& function, const std::vector<std::size_t>& elements)
      : tables_(function, elements) {}

  /// Returns the component on which each level of the BDD branches.
  const std::vector<std::size_t>& variable_order() const { return tables_.variable_order; }

  BddResult evaluate(const std::vector<double>& down_probability, const BddLimits& limits,
                     const std::function<void(double)>& progress);

 private:
  using UsabilityRule = FrontierBddTables::UsabilityRule;
  using Link = FrontierBddTables::Link;
  /// Network connectivity given the variables assigned so far. A segment is a connected piece.
  struct State {
    std::vector<std::uint8_t> element_up;          ///< by position in the variable order
    std::vector<std::int8_t> segment_of_vertex;    ///< -1: the vertex is not on the frontier
    std::vector<std::uint32_t> terminal_segments;  ///< by terminal: mask of its network segments
    std::vector<std::uint8_t> terminal_usable;     ///< by terminal; valid from its decided level
    std::uint32_t segments_in_use = 0;             ///< one bit per network segment
  };
  enum Outcome : std::uint8_t { kUndecided, kAvailable, kDown };

  std::size_t state_key_bytes(std::size_t level) const {
    return tables_.live_variables_by_level[level].size() +
           tables_.frontier_vertices_by_level[level].size() + 5 * tables_.terminal_count;
  }
  void decode_state(const std::uint8_t* key, std::size_t level, State& out) const;
  void encode_state(const State& in, std::size_t level, std::uint8_t* key) const;
  void apply_usability_rule(State& state, std::size_t level, const UsabilityRule& rule) const;
  std::uint32_t allocate_network_segment(State& state) const;
  void merge_network_segments(State& state, std::size_t level, std::uint32_t a,
                              std::uint32_t b) const;
  void canonicalize(State& state, std::size_t level) const;
  std::uint32_t relevant_segment_mask(State& state, std::size_t level,
                                      std::uint32_t live_segments) const;
  Outcome classify_availability(const State& state, std::size_t level);
  std::uint32_t find_or_add_node(State& state, std::size_t level, StateKeyInterner& table,
                                 std::vector<std::uint8_t>& key);
  void compute_importance(const std::vector<double>& down_probability,
                          const std::vector<std::vector<BddNode>>& nodes,
                          const std::vector<std::vector<double>>& node_mass,
                          const std::vector<double>& down_by_level, BddResult& result) const;

  struct SignatureHash {
    std::size_t operator()(const std::vector<std::uint32_t>& signature) const {
      std::uint64_t hash = 0;
      for (const std::uint32_t word : signature) hash = hash_mix(hash ^ word);
      return hash;
    }
  };

  const FrontierBddTables tables_;
  std::unordered_map<std::vector<std::uint32_t>, Outcome, SignatureHash>
      outcome_cache_;  ///< outcomes of the states seen at the current BDD level
};

void FrontierBdd::decode_state(const std::uint8_t* key, std::size_t level, State& out) const {
  for (const std::size_t p : tables_.live_variables_by_level[level]) out.element_up[p] = *key++;
  out.segments_in_use = 0;
  for (const std::size_t v : tables_.frontier_vertices_by_level[level]) {
    out.segment_of_vertex[v] = static_cast<std::int8_t>(*key++);
    out.segments_in_use |= 1U << static_cast<unsigned>(out.segment_of_vertex[v]);
  }
  for (std::size_t t = 0; t < tables_.terminal_count; ++t) {
    out.terminal_usable[t] = *key++;
    std::memcpy(&out.terminal_segments[t], key, 4);
    key += 4;
    out.segments_in_use |= out.terminal_segments[t];
  }
}

void FrontierBdd::encode_state(const State& in, std::size_t level, std::uint8_t* key) const {
  for (const std::size_t p : tables_.live_variables_by_level[level]) *key++ = in.element_up[p];
  for (const std::size_t v : tables_.frontier_vertices_by_level[level]) {
    *key++ = static_cast<std::uint8_t>(in.segment_of_vertex[v]);
  }
  for (std::size_t t = 0; t < tables_.terminal_count; ++t) {
    *key++ = in.terminal_usable[t];
    std::memcpy(key, &in.terminal_segments[t], 4);
    key += 4;
  }
}

std::uint32_t FrontierBdd::allocate_network_segment(State& state) const {
  for (int b = 0; b < kMaxNetworkSegments; ++b) {
    if ((state.segments_in_use >> b & 1U) != 0) continue;
    state.segments_in_use |= 1U << b;
    return static_cast<std::uint32_t>(b);
  }
  throw TooManyCombinations(
      "the network is too complex: the analysis would have to track more than 32 separate segments "
      "at once");
}

void FrontierBdd::merge_network_segments(State& state, std::size_t level, std::uint32_t a,
                                         std::uint32_t b) const {
  if (a == b) return;
  for (const std::size_t v : tables_.affected_vertices_by_level[level]) {
    std::int8_t& segment = state.segment_of_vertex[v];
    if (segment == static_cast<std::int8_t>(b)) segment = static_cast<std::int8_t>(a);
  }
  for (std::uint32_t& mask : state.terminal_segments) {
    if ((mask >> b & 1U) != 0) mask = (mask & ~(1U << b)) | 1U << a;
  }
  state.segments_in_use &= ~(1U << b);
}

/// Updates `state` with a link or terminal whose state becomes known at `level`.
void FrontierBdd::apply_usability_rule(State& state, std::size_t level,
                                       const UsabilityRule& rule) const {
  std::size_t assignment = 0;
  for (std::size_t i = 0; i < rule.support.size(); ++i) {
    assignment |= static_cast<std::size_t>(state.element_up[rule.support[i]]) << i;
  }
  const bool is_true = rule.truth_table[assignment] != 0;
  if (rule.kind == UsabilityRule::Kind::terminal) {
    state.terminal_usable[rule.index] = is_true ? 1 : 0;
    return;
  }
  const Link& link = tables_.links[rule.index];
  const auto segment_of = [&](std::size_t c) {
    std::int8_t& segment =
        state.segment_of_vertex[static_cast<std::size_t>(tables_.vertex_by_component[c])];
    if (segment < 0) {
      segment = static_cast<std::int8_t>(allocate_network_segment(state));
      if (tables_.terminal_by_component[c] >= 0) {
        state.terminal_segments[static_cast<std::size_t>(tables_.terminal_by_component[c])] |=
            1U << static_cast<unsigned>(segment);
      }
    }
    return static_cast<std::uint32_t>(segment);
  };
  const bool a_forwards = tables_.vertex_by_component[link.end_a] >= 0;
  const bool b_forwards = tables_.vertex_by_component[link.end_b] >= 0;
  if (a_forwards) segment_of(link.end_a);
  if (b_forwards) segment_of(link.end_b);
  if (!is_true) return;
  const auto attach = [&](std::size_t c, std::uint32_t segment) {
    if (tables_.terminal_by_component[c] >= 0) {
      state.terminal_segments[static_cast<std::size_t>(tables_.terminal_by_component[c])] |=
          1U << segment;
    }
  };
  if (a_forwards && b_forwards) {
    merge_network_segments(state, level, segment_of(link.end_a), segment_of(link.end_b));
  } else if (a_forwards) {
    attach(link.end_b, segment_of(link.end_a));
  } else if (b_forwards) {
    attach(link.end_a, segment_of(link.end_b));
  } else {
    const std::uint32_t segment = allocate_network_segment(state);
    attach(link.end_a, segment);
    attach(link.end_b, segment);
  }
}

/// Returns the mask of connected network segments that can still affect availability. A segment
/// that has left the frontier matters only for the terminals that it connects.
std::uint32_t FrontierBdd::relevant_segment_mask(State& state, std::size_t level,
                                                 std::uint32_t live_segments) const {
  std::array<std::uint64_t, kMaxNetworkSegments> terminals_in{};
  for (std::size_t t = 0; t < tables_.terminal_count; ++t) {
    if (tables_.terminal_decided_level[t] <= level && state.terminal_usable[t] == 0)
      state.terminal_segments[t] = 0;
    for (std::uint32_t m = state.terminal_segments[t]; m != 0; m &= m - 1) {
      terminals_in[static_cast<std::size_t>(__builtin_ctz(m))] |= std::uint64_t{1} << (t % 64);
    }
  }
  std::uint32_t kept = live_segments;
  for (int b = 0; b < kMaxNetworkSegments; ++b) {
    const auto i = static_cast<std::size_t>(b);
    if ((live_segments >> b & 1U) != 0 || terminals_in[i] == 0) continue;
    if (tables_.terminal_count <= 64) {
      if ((terminals_in[i] & (terminals_in[i] - 1)) == 0) continue;  // only one terminal
      bool is_subsumed = false;  // another segment connects all of these terminals
      for (int other = 0; other < kMaxNetworkSegments && !is_subsumed; ++other) {
        const auto k = static_cast<std::size_t>(other);
        if (other == b || (terminals_in[i] & ~terminals_in[k]) != 0) continue;
        is_subsumed =
            terminals_in[k] != terminals_in[i] || (live_segments >> other & 1U) != 0 || other < b;
      }
      if (is_subsumed) continue;
    }
    kept |= 1U << b;
  }
  return kept;
}

/// Drops obsolete data and renumbers the segments, so that equivalent states get the same key.
void FrontierBdd::canonicalize(State& state, std::size_t level) const {
  std::array<std::int8_t, kMaxNetworkSegments> new_index;
  new_index.fill(-1);
  std::int8_t next_index = 0;
  std::uint32_t live_segments = 0;
  for (const std::size_t v : tables_.affected_vertices_by_level[level]) {
    if (state.segment_of_vertex[v] < 0) continue;
    if (!tables_.is_on_frontier(v, level)) {
      state.segment_of_vertex[v] = -1;
      continue;
    }
    const auto segment = std::size_t{static_cast<std::uint8_t>(state.segment_of_vertex[v])};
    live_segments |= 1U << segment;
    if (new_index[segment] < 0) new_index[segment] = next_index++;
    state.segment_of_vertex[v] = new_index[segment];
  }
  const std::uint32_t kept = relevant_segment_mask(state, level, live_segments);
  std::uint32_t in_use = 0;
  for (std::size_t t = 0; t < tables_.terminal_count; ++t) {
    std::uint32_t mask = 0;
    for (std::uint32_t m = state.terminal_segments[t] & kept; m != 0; m &= m - 1) {
      const auto segment = static_cast<std::size_t>(__builtin_ctz(m));
      if (new_index[segment] < 0) new_index[segment] = next_index++;
      mask |= 1U << static_cast<unsigned>(new_index[segment]);
    }
    state.terminal_segments[t] = mask;
    in_use |= mask;
    // Once a terminal can no longer be reached, whether it is usable is irrelevant.
    if (mask == 0 && tables_.terminal_decided_level[t] <= level &&
        tables_.terminal_last_link_level[t] <= level && tables_.terminal_needs_link[t] != 0) {
      state.terminal_usable[t] = 0;
    }
  }
  // Sort the states of interchangeable terminals, since their order is irrelevant.
  std::vector<std::pair<std::uint32_t, std::uint8_t>> states;
  for (const std::vector<std::size_t>& terminals : tables_.symmetric_terminals_by_level[level]) {
    states.clear();
    for (const std::size_t t : terminals)
      states.emplace_back(state.terminal_segments[t], state.terminal_usable[t]);
    std::sort(states.begin(), states.end());
    for (std::size_t i = 0; i < terminals.size(); ++i) {
      state.terminal_segments[terminals[i]] = states[i].first;
      state.terminal_usable[terminals[i]] = states[i].second;
    }
  }
  for (const std::size_t v : tables_.frontier_vertices_by_level[level]) {
    in_use |= 1U << static_cast<unsigned>(state.segment_of_vertex[v]);
  }
  state.segments_in_use = in_use;
}

/// Returns kAvailable or kDown if the unassigned variables cannot change that, else kUndecided.
FrontierBdd::Outcome FrontierBdd::classify_availability(const State& state, std::size_t level) {
  std::uint32_t live_segments = 0;
  for (const std::size_t v : tables_.frontier_vertices_by_level[level]) {
    live_segments |= 1U << static_cast<unsigned>(state.segment_of_vertex[v]);
  }
  // Two words per terminal: its segments; then its usability (0, 1, or 2 for unknown), plus 4 if
  // undecided links may still connect it.
  std::vector<std::uint32_t> signature;
  for (std::size_t t = 0; t < tables_.terminal_count; ++t) {
    const bool is_known = tables_.terminal_decided_level[t] <= level;
    const bool may_connect = tables_.terminal_last_link_level[t] > level ||
                             (state.terminal_segments[t] & live_segments) != 0;
    signature.push_back(state.terminal_segments[t]);
    signature.push_back((is_known ? state.terminal_usable[t] : 2U) | (may_connect ? 4U : 0U));
  }
  const auto cached = outcome_cache_.find(signature);
  if (cached != outcome_cache_.end()) return cached->second;
  std::vector<std::uint8_t> surely_usable(tables_.terminal_count);
  std::vector<std::uint8_t> possibly_usable(tables_.terminal_count);
  for (std::size_t t = 0; t < tables_.terminal_count; ++t) {
    const std::uint32_t usable = signature[2 * t + 1] & 3U;
    surely_usable[t] = usable == 1 ? 1 : 0;
    possibly_usable[t] = usable != 0 ? 1 : 0;
  }
  const auto is_connected = [&](std::size_t a, std::size_t b) {
    return (signature[2 * a] & signature[2 * b]) != 0;
  };
  const auto can_connect = [&](std::size_t a, std::size_t b) {
    return is_connected(a, b) || ((signature[2 * a + 1] & signature[2 * b + 1] & 4U) != 0);
  };
  const Outcome result =
      tables_.function.is_available_given_terminals(surely_usable, is_connected)     ? kAvailable
      : !tables_.function.is_available_given_terminals(possibly_usable, can_connect) ? kDown
                                                                                     : kUndecided;
  outcome_cache_[signature] = result;
  return result;
}

/// Keeps the `keep_count` most probable nodes of a level, and redirects the rest to kPrunedLeaf.
void prune_level(std::size_t keep_count, std::size_t state_key_bytes, StateKeyInterner& table,
                 std::vector<double>& node_mass, std::vector<BddNode>& parents,
                 double& pruned_mass) {
  std::vector<std::uint32_t> by_mass(table.size());
  std::iota(by_mass.begin(), by_mass.end(), 0U);
  std::nth_element(by_mass.begin(), by_mass.begin() + static_cast<std::ptrdiff_t>(keep_count),
                   by_mass.end(),
                   [&](std::uint32_t a, std::uint32_t b) { return node_mass[a] > node_mass[b]; });
  std::vector<std::uint32_t> new_id(table.size(), kPrunedLeaf);
  StateKeyInterner kept(state_key_bytes);
  std::vector<double> kept_mass;
  by_mass.resize(keep_count);
  std::sort(by_mass.begin(), by_mass.end());
  for (const std::uint32_t i : by_mass) {
    new_id[i] = kept.find_or_add(table.key(i));
    kept_mass.push_back(node_mass[i]);
  }
  for (std::uint32_t i = 0; i < new_id.size(); ++i) {
    if (new_id[i] == kPrunedLeaf) pruned_mass += node_mass[i];
  }
  for (BddNode& node : parents) {
    if (node.if_down < kPrunedLeaf) node.if_down = new_id[node.if_down];
    if (node.if_up < kPrunedLeaf) node.if_up = new_id[node.if_up];
  }
  table = std::move(kept);
  node_mass = std::move(kept_mass);
}

/// Returns the result for a service whose state does not depend on any component.
BddResult constant_unavailability_result(std::size_t element_count, double unavailability) {
  BddResult result;
  result.unavailability_low = result.unavailability_high = unavailability;
  result.birnbaum.assign(element_count, 0.0);
  result.unavailability_if_up.assign(element_count, unavailability);
  result.unavailability_if_down.assign(element_count, unavailability);
  return result;
}

/// Returns the node or leaf for `state` at `level`. Clears the terminals and vertices of `state`.
std::uint32_t FrontierBdd::find_or_add_node(State& state, std::size_t level,
                                            StateKeyInterner& table,
                                            std::vector<std::uint8_t>& key) {
  canonicalize(state, level);
  const Outcome outcome = classify_availability(state, level);
  for (std::size_t t = 0; t < tables_.terminal_count; ++t) {
    if (tables_.terminal_decided_level[t] > level) state.terminal_usable[t] = 0;
  }
  if (outcome == kUndecided) encode_state(state, level, key.data());
  for (std::size_t t = 0; t < tables_.terminal_count; ++t)
    state.terminal_segments[t] = state.terminal_usable[t] = 0;
  for (const std::size_t v : tables_.frontier_vertices_by_level[level])
    state.segment_of_vertex[v] = -1;
  if (outcome != kUndecided) return outcome == kAvailable ? kAvailableLeaf : kDownLeaf;
  return table.find_or_add(key.data());
}

BddResult FrontierBdd::evaluate(const std::vector<double>& down_probability,
                                const BddLimits& limits,
                                const std::function<void(double)>& progress) {
  const std::size_t n = tables_.variable_order.size();
  const std::size_t max_per_level =
      std::max<std::size_t>(16, 8 * limits.max_nodes / std::max<std::size_t>(1, n));
  // BDD nodes less probable than this are pruned: even their sum cannot affect the last digit.
  const double min_mass = 1e-24 * limits.unavailability_lower_bound;
  State state{std::vector<std::uint8_t>(n, 1),
              std::vector<std::int8_t>(tables_.forwarder_vertex_count, -1),
              std::vector<std::uint32_t>(tables_.terminal_count, 0),
              std::vector<std::uint8_t>(tables_.terminal_count, 0)};
  for (const std::size_t f : tables_.rules_without_variables)
    apply_usability_rule(state, 0, tables_.usability_rules[f]);
  std::vector<std::vector<BddNode>> nodes(n);
  std::vector<std::vector<double>> node_mass(n + 1);
  std::vector<std::uint8_t> key(std::max<std::size_t>(1, state_key_bytes(0)));
  StateKeyInterner table(state_key_bytes(0));
  const std::uint32_t root = find_or_add_node(state, 0, table, key);
  BddResult result = constant_unavailability_result(n, root == kDownLeaf ? 1.0 : 0.0);
  if (root >= kPrunedLeaf) return result;
  node_mass[0] = {1.0};
  std::vector<double> down_by_level(n + 1, 0.0);  // P(reaching kDownLeaf) up to each level
  double pruned_mass = 0.0;                       // P(reaching kPrunedLeaf)
  for (std::size_t level = 0; level < n; ++level) {
    throw_if_interrupted(limits.interrupted);
    const double q = down_probability[tables_.variable_order[level]];
    StateKeyInterner next_table(state_key_bytes(level + 1));
    outcome_cache_.clear();
    key.resize(std::max<std::size_t>(1, state_key_bytes(level + 1)));
    std::vector<double>& next_mass = node_mass[level + 1];
    down_by_level[level + 1] = down_by_level[level];
    nodes[level].resize(table.size());
    for (std::uint32_t i = 0; i < table.size(); ++i) {
      for (const bool up : {false, true}) {
        decode_state(table.key(i), level, state);
        state.element_up[level] = up ? 1 : 0;
        for (const std::size_t f : tables_.rules_by_last_variable[level]) {
          apply_usability_rule(state, level + 1, tables_.usability_rules[f]);
        }
        const std::uint32_t child = find_or_add_node(state, level + 1, next_table, key);
        (up ? nodes[level][i].if_up : nodes[level][i].if_down) = child;
        const double p = node_mass[level][i] * (up ? 1.0 - q : q);
        if (child == kDownLeaf) {
          down_by_level[level + 1] += p;
        } else if (child < kPrunedLeaf) {
          if (next_mass.size() <= child) next_mass.resize(child + 1, 0.0);
          next_mass[child] += p;
        }
      }
    }
    next_mass.resize(next_table.size(), 0.0);
    const auto significant = std::count_if(next_mass.begin(), next_mass.end(),
                                           [&](double mass) { return mass >= min_mass; });
    const std::size_t keep_count = std::min(static_cast<std::size_t>(significant), max_per_level);
    if (next_table.size() > keep_count) {
      prune_level(keep_count, state_key_bytes(level + 1), next_table, next_mass, nodes[level],
                  pruned_mass);
    }
    result.node_count += nodes[level].size();
    table = std::move(next_table);
    if (progress) progress(static_cast<double>(level + 1) / static_cast<double>(n));
  }
  CHECK(table.size() == 0, "{} states are open though all is known", table.size());
  result.unavailability_low = down_by_level[n];
  result.unavailability_high = down_by_level[n] + pruned_mass;
  compute_importance(down_probability, nodes, node_mass, down_by_level, result);
  return result;
}

void FrontierBdd::compute_importance(const std::vector<double>& down_probability,
                                     const std::vector<std::vector<BddNode>>& nodes,
                                     const std::vector<std::vector<double>>& node_mass,
                                     const std::vector<double>& down_by_level,
                                     BddResult& result) const {
  // Backward pass: computes P(service down) from each node, starting at the last level.
  std::vector<double> next_level_down;
  for (std::size_t level = tables_.variable_order.size(); level-- > 0;) {
    const double q = down_probability[tables_.variable_order[level]];
    std::vector<double> level_down(nodes[level].size());
    const auto down_from = [&](std::uint32_t child) {
      return child == kDownLeaf ? 1.0 : child >= kPrunedLeaf ? 0.0 : next_level_down[child];
    };
    double if_down = down_by_level[level];
    double if_up = down_by_level[level];
    for (std::size_t i = 0; i < level_down.size(); ++i) {
      const double a = down_from(nodes[level][i].if_down);
      const double b = down_from(nodes[level][i].if_up);
      level_down[i] = q * a + (1.0 - q) * b;
      if_down += node_mass[level][i] * a;
      if_up += node_mass[level][i] * b;
    }
    result.unavailability_if_down[level] = if_down;
    result.unavailability_if_up[level] = if_up;
    result.birnbaum[level] = if_down - if_up;
    next_level_down = std::move(level_down);
  }
}

}  // namespace

BddResult evaluate_frontier_bdd(const StructureFunction& function,
                                const std::vector<std::size_t>& elements,
                                const std::vector<double>& down_probability,
                                const BddLimits& limits,
                                const std::function<void(double)>& progress) {
  FrontierBdd bdd(function, elements);
  BddResult in_bdd_order = bdd.evaluate(down_probability, limits, progress);
  // Reorder the results to match `elements`. An element that is not in the BDD has no effect.
  std::map<std::size_t, std::size_t> level_of;
  for (std::size_t i = 0; i < bdd.variable_order().size(); ++i)
    level_of[bdd.variable_order()[i]] = i;
  BddResult result = in_bdd_order;
  result.birnbaum.clear();
  result.unavailability_if_up.clear();
  result.unavailability_if_down.clear();
  for (const std::size_t e : elements) {
    const auto found = level_of.find(e);
    const bool is_in_bdd = found != level_of.end();
    result.birnbaum.push_back(is_in_bdd ? in_bdd_order.birnbaum[found->second] : 0.0);
    result.unavailability_if_up.push_back(is_in_bdd
                                              ? in_bdd_order.unavailability_if_up[found->second]
                                              : in_bdd_order.unavailability_low);
    result.unavailability_if_down.push_back(is_in_bdd
                                                ? in_bdd_order.unavailability_if_down[found->second]
                                                : in_bdd_order.unavailability_low);
  }
  return result;
}

}  // namespace nines
