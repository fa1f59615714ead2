#include "topologies/structure/cut_sets.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/interrupted.hpp"
#include "engine/solve/loss_cut_sets.hpp"
#include "topologies/structure/circuit_cut_sets.hpp"
#include "topologies/structure/interchangeable.hpp"
#include "topologies/structure/pool.hpp"
#include "topologies/structure/shard_quorum.hpp"

namespace nines {
namespace {

/// Evaluates the structure function on the states of basic events instead of components.
class BasicEventStructureFunction {
 public:
  BasicEventStructureFunction(const Topology& topology, const StructureFunction& function,
                              const std::vector<BasicEvent>& elements)
      : structure_function_(function),
        quorum_(function),
        component_states_(topology.components.size(), 1),
        elements_(elements),
        breaks_quorum_cache_(elements.size(), CachedBool::unknown) {}

  const ComponentStates& component_states(const std::vector<std::uint8_t>& up) {
    // Reset only the components that were down: there may be thousands of others.
    for (const std::size_t c : down_components_) component_states_[c] = 1;
    down_components_.clear();
    for (std::size_t i = 0; i < elements_.size(); ++i) {
      if (up[i] != 0) continue;
      const BasicEvent& element = elements_[i];
      if (element.common_cause_victims.empty()) down_components_.push_back(element.component);
      down_components_.insert(down_components_.end(), element.common_cause_victims.begin(),
                              element.common_cause_victims.end());
    }
    for (const std::size_t c : down_components_) component_states_[c] = 0;
    return component_states_;
  }
  bool operator()(const std::vector<std::uint8_t>& up) {
    if (!structure_function_.is_available(component_states(up))) return false;
    for (std::size_t i = 0; !quorum_.empty() && i < elements_.size(); ++i) {
      if (up[i] == 0 && breaks_quorum(i)) return false;
    }
    return true;
  }
  Message explain_outage(const std::vector<std::uint8_t>& up) {
    const Message reason = structure_function_.explain_outage(component_states(up));
    return reason.empty() ? quorum_.explain_quorum_loss(
                                ComponentStates(component_states_.size(), 1), component_states_)
                          : reason;
  }

 private:
  enum class CachedBool : unsigned char { unknown, no, yes };
  /// True if this one event breaks a shard quorum. Separate failures leave time for a failover.
  bool breaks_quorum(std::size_t element) {
    CachedBool& cached = breaks_quorum_cache_[element];
    if (cached == CachedBool::unknown) {
      ComponentStates after(component_states_.size(), 1);
      const BasicEvent& failed = elements_[element];
      if (failed.common_cause_victims.empty()) after[failed.component] = 0;
      for (const std::size_t c : failed.common_cause_victims) after[c] = 0;
      cached =
          quorum_.explain_quorum_loss(ComponentStates(component_states_.size(), 1), after).empty()
              ? CachedBool::no
              : CachedBool::yes;
    }
    return cached == CachedBool::yes;
  }

  const StructureFunction& structure_function_;
  const ShardPrimaryMajorityChecker quorum_;
  ComponentStates component_states_;
  std::vector<std::size_t> down_components_;
  const std::vector<BasicEvent>& elements_;
  std::vector<CachedBool> breaks_quorum_cache_;
};

ComponentsByElement components_by_element(const std::vector<BasicEvent>& elements) {
  ComponentsByElement components;
  for (const BasicEvent& element : elements) {
    components.push_back(element.common_cause_victims);
    if (components.back().empty()) components.back().push_back(element.component);
  }
  return components;
}

std::vector<SymmetricBlocks> find_interchangeable_events(const StructureFunction& function,
                                                         const std::vector<BasicEvent>& elements) {
  ElementByComponent element_by_component;
  for (std::uint32_t i = 0; i < elements.size(); ++i) {
    if (elements[i].common_cause_victims.empty()) element_by_component[elements[i].component] = i;
  }
  return find_interchangeable_blocks(function, element_by_component);
}

/// Returns nullopt if the pool is too complex for its own method.
std::optional<MinimalCutOrPathSets> find_cuts_of_pool(Pool pool, const IsAvailableFn& is_available,
                                                      const StructuralAnalysisOptions& options) {
  const std::optional<LossProgram> program = compile_loss_program(std::move(pool));
  if (!program) return std::nullopt;
  const std::size_t max_order = std::min(options.max_cut_order, program->element_count);
  MinimalCutOrPathSets cuts{.sets = {}, .is_complete = false};
  try {
    // Each order costs far more than the one before, which may already have filled the list.
    for (const std::size_t order : std::set{std::min<std::size_t>(2, max_order), max_order}) {
      std::optional<std::vector<ElementSet>> sets =
          find_loss_cut_sets(*program, order, options.max_cut_or_path_sets, options.max_bdd_nodes,
                             options.interrupted);
      if (!sets) return std::nullopt;
      cuts.sets = std::move(*sets);
      cuts.max_size_fully_searched = order;
      if (cuts.sets.size() >= options.max_cut_or_path_sets) break;
    }
    cuts.is_truncated = !cuts.sets.empty() && cuts.sets.size() >= options.max_cut_or_path_sets;
    if (cuts.is_truncated) cuts.max_size_fully_searched = cuts.sets.back().size() - 1;
    cuts.is_complete = !cuts.is_truncated &&
                       (max_order == program->element_count ||
                        is_cut_set_list_complete(program->element_count, is_available, cuts.sets));
  } catch (const Interrupted&) {
    cuts.was_interrupted = true;
  }
  return cuts;
}

/// Returns nullopt if the service is small, or does not suit this method.
std::optional<MinimalCutOrPathSets> find_cuts_by_gate(const StructureFunction& function,
                                                      const std::vector<BasicEvent>& elements,
                                                      const IsAvailableFn& is_available,
                                                      const StructuralAnalysisOptions& options) {
  const std::size_t n = elements.size();
  if (n < options.min_events_for_circuit_cut_sets || !ShardPrimaryMajorityChecker(function).empty())
    return std::nullopt;
  const std::size_t max_order = std::min(options.max_cut_order, n);
  std::optional<std::vector<ElementSet>> sets = find_cuts_of_circuit(
      function, components_by_element(elements), max_order, options.max_cut_or_path_sets);
  if (!sets) return std::nullopt;
  MinimalCutOrPathSets cuts{std::move(*sets), false, max_order};
  try {
    cuts.is_complete = max_order == n || is_cut_set_list_complete(n, is_available, cuts.sets);
  } catch (const Interrupted&) {
    cuts.was_interrupted = true;
  }
  return cuts;
}

/// A truncated list is filled by size, not by probability. Adds the cut sets among the elements
/// that are down most often, since the most probable of the missing sets consist of those.
void add_cuts_of_least_reliable(const std::vector<BasicEvent>& elements,
                                const IsAvailableFn& is_available, std::size_t max_order,
                                MinimalCutOrPathSets& cuts) {
  constexpr std::size_t kMaxElements = 16;
  const auto down_probability = [&](std::uint32_t e) { return elements[e].down_probability; };
  ElementSet worst(elements.size());
  std::iota(worst.begin(), worst.end(), 0U);
  std::ranges::stable_sort(worst, std::greater<>(), down_probability);
  if (down_probability(worst.front()) == down_probability(worst.back())) return;
  worst.resize(std::min(worst.size(), kMaxElements));
  std::ranges::sort(worst);
  std::vector<std::uint8_t> up(elements.size(), 1);
  const auto is_available_with_others_up = [&](const std::vector<std::uint8_t>& worst_up) {
    for (std::size_t i = 0; i < worst.size(); ++i) up[worst[i]] = worst_up[i];
    return is_available(up);
  };
  for (ElementSet& set :
       find_minimal_cuts(worst.size(), is_available_with_others_up, max_order).sets) {
    for (std::uint32_t& element : set) element = worst[element];
    const auto at = std::ranges::lower_bound(cuts.sets, set, is_smaller_set);
    if (at == cuts.sets.end() || *at != set) cuts.sets.insert(at, std::move(set));
  }
}

}  // namespace

void find_minimal_sets(const StructureFunction& function, const StructuralAnalysisOptions& options,
                       StructuralAnalysis& analysis) {
  const std::vector<BasicEvent>& elements = analysis.basic_events;
  BasicEventStructureFunction evaluator(function.topology(), function, elements);
  const IsAvailableFn is_available = [&](const std::vector<std::uint8_t>& up) {
    throw_if_interrupted(options.interrupted);
    return evaluator(up);
  };
  const std::size_t n = elements.size();
  if (options.progress) options.progress("minimal cut sets", std::nullopt);
  std::optional<Pool> pool = describe_as_pool(function, components_by_element(elements),
                                              options.min_pool_members_for_cut_sets);
  // In a pool, the reason for an outage depends only on these votes.
  const std::vector<std::int64_t> unusable_votes =
      pool ? unusable_votes_by_element(*pool) : std::vector<std::int64_t>{};
  std::optional<MinimalCutOrPathSets> cuts =
      pool ? find_cuts_of_pool(std::move(*pool), is_available, options) : std::nullopt;
  if (!cuts) cuts = find_cuts_by_gate(function, elements, is_available, options);
  analysis.cut_sets = cuts ? std::move(*cuts)
                           : find_minimal_cuts(n, is_available, std::min(options.max_cut_order, n),
                                               options.max_cut_or_path_sets,
                                               find_interchangeable_events(function, elements));
  if (analysis.cut_sets.is_truncated)
    add_cuts_of_least_reliable(elements, is_available, options.max_cut_order, analysis.cut_sets);
  analysis.was_interrupted = analysis.cut_sets.was_interrupted;
  std::map<std::int64_t, Message> reasons;
  for (const ElementSet& cut : analysis.cut_sets.sets) {
    if (cut.size() != 1) break;
    Message& reason = reasons[unusable_votes.empty() ? cut.front() : unusable_votes[cut.front()]];
    if (reason.empty()) {
      std::vector<std::uint8_t> up(n, 1);
      up[cut.front()] = 0;
      reason = evaluator.explain_outage(up);
    }
    analysis.spofs.push_back({cut.front(), reason});
  }
  if (!options.list_path_sets || analysis.was_interrupted) return;
  if (options.progress) options.progress("minimal path sets", std::nullopt);
  analysis.path_sets = find_minimal_paths(n, is_available, n, options.max_cut_or_path_sets,
                                          find_interchangeable_events(function, elements));
  analysis.was_interrupted = analysis.path_sets->was_interrupted;
}

}  // namespace nines
