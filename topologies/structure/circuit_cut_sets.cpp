#include "topologies/structure/circuit_cut_sets.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

namespace nines {
namespace {

constexpr std::size_t kMaxCircuitCutOrder = 8;  // all subsets of a cut set are looked up
/// A gate may combine this many pairs of sets, which takes a fraction of a second.
constexpr std::size_t kMaxCombinationsPerGate = 200'000;
/// With more sets in its gates, as in a large pool, the service is unlikely to have few enough.
constexpr std::size_t kMaxSetsPerListedSet = 20;

using CutList = std::vector<ElementSet>;

CutList without_supersets(CutList sets) {
  std::ranges::sort(sets, is_smaller_set);
  std::set<ElementSet> kept;
  ElementSet subset;
  const auto contains_kept_set = [&](const ElementSet& set) {
    for (unsigned mask = 0; mask < 1U << set.size(); ++mask) {
      subset.clear();
      for (std::size_t i = 0; i < set.size(); ++i) {
        if ((mask >> i & 1U) != 0) subset.push_back(set[i]);
      }
      if (kept.contains(subset)) return true;
    }
    return false;
  };
  CutList minimal;
  for (ElementSet& set : sets) {
    if (contains_kept_set(set)) continue;
    kept.insert(set);
    minimal.push_back(std::move(set));
  }
  return minimal;
}

void append_unions(const CutList& first, const CutList& second, std::size_t max_order,
                   CutList& unions) {
  ElementSet both;
  for (const ElementSet& a : first) {
    for (const ElementSet& b : second) {
      both.clear();
      std::ranges::set_union(a, b, std::back_inserter(both));
      if (both.size() <= max_order) unions.push_back(both);
    }
  }
}

/// Takes in one input at a time, and keeps the sets by the weight that they have made false so far.
std::optional<CutList> cuts_of_gate(const ConditionCircuit::Condition& gate,
                                    const std::vector<CutList>& cuts_by_condition,
                                    std::size_t max_order) {
  const std::uint32_t fatal_weight = gate.total_weight - gate.threshold + 1;
  std::map<std::uint32_t, CutList> by_false_weight{{0, {ElementSet{}}}};
  std::uint32_t weight_left = gate.total_weight;
  std::size_t combinations = 0;
  CutList cuts;
  for (const auto& [input, weight] : gate.inputs) {
    weight_left -= weight;
    std::map<std::uint32_t, CutList> next;
    for (const auto& [false_weight, sets] : by_false_weight) {
      combinations += sets.size() * cuts_by_condition[input].size();
      if (combinations > kMaxCombinationsPerGate) return std::nullopt;
      append_unions(sets, cuts_by_condition[input], max_order,
                    false_weight + weight >= fatal_weight ? cuts : next[false_weight + weight]);
      if (false_weight + weight_left >= fatal_weight)
        next[false_weight].insert(next[false_weight].end(), sets.begin(), sets.end());
    }
    by_false_weight.clear();
    for (auto& [false_weight, sets] : next) {
      if (!sets.empty()) by_false_weight[false_weight] = without_supersets(std::move(sets));
    }
  }
  return without_supersets(std::move(cuts));
}

}  // namespace

std::optional<std::vector<ElementSet>> find_cuts_of_circuit(const StructureFunction& function,
                                                            const ComponentsByElement& elements,
                                                            std::size_t max_order,
                                                            std::size_t max_sets) {
  const auto spreads_keys = [](const TopologyGroup& group) {
    return group.shard && group.shard->key_placement;
  };
  if (function.wiring().has_links || max_order > kMaxCircuitCutOrder ||
      std::ranges::any_of(function.topology().groups, spreads_keys))
    return std::nullopt;
  ConditionCircuit circuit(function, elements);
  const ConditionCircuit::Id service = circuit.is_service_available();
  if (service == circuit.never()) return std::nullopt;
  std::vector<CutList> cuts(circuit.size());
  for (ConditionCircuit::Id id = 0; id < circuit.always(); ++id) cuts[id] = {{id}};
  std::size_t set_count = 0;
  for (ConditionCircuit::Id id = circuit.never() + 1; id <= service; ++id) {
    std::optional<CutList> found = cuts_of_gate(circuit[id], cuts, max_order);
    if (!found || (set_count += found->size()) > kMaxSetsPerListedSet * max_sets + 2 * id)
      return std::nullopt;
    cuts[id] = std::move(*found);
  }
  if (cuts[service].size() >= max_sets) return std::nullopt;
  return std::move(cuts[service]);
}

}  // namespace nines
