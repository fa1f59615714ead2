#include "topologies/structure/bdd.hpp"

#include <utility>

#include "engine/contract/builder.hpp"
#include "engine/solve/combine.hpp"
#include "engine/solve/loss_probability.hpp"
#include "topologies/structure/frontier.hpp"
#include "topologies/structure/pool.hpp"

namespace nines {
namespace {

BddResult evaluate_without_network(const StructureFunction& function,
                                   const ComponentsByElement& components,
                                   const std::vector<double>& q, const BddLimits& limits) {
  ConditionCircuit circuit(function, components);
  const ConditionCircuit::Id is_available = circuit.is_service_available();
  ModelBuilder builder;
  std::vector<SignalId> signals;  // by condition
  for (std::size_t e = 0; e < components.size(); ++e)
    signals.push_back(builder.up_signal(builder.add_component({}, {})));
  const std::vector<SignalId> leaves = signals;
  for (ConditionCircuit::Id id = circuit.always(); id < circuit.size(); ++id) {
    std::vector<Gate::Input> inputs;
    for (const auto [condition, weight] : circuit[id].inputs)
      inputs.push_back({signals[condition], static_cast<std::int32_t>(weight)});
    signals.push_back(
        builder.add_gate({}, static_cast<std::int32_t>(circuit[id].threshold), std::move(inputs)));
  }
  LeafImportance importance = compute_importance(*builder.build(), signals[is_available], leaves, q,
                                                 limits.max_nodes, limits.interrupted);
  return {importance.p_false, importance.p_false, std::move(importance.birnbaum_importance),
          std::move(importance.p_false_given_leaf_true),
          std::move(importance.p_false_given_leaf_false)};
}

std::optional<BddResult> evaluate_as_pool(const StructureFunction& function,
                                          const ComponentsByElement& components,
                                          const std::vector<double>& q, const BddLimits& limits,
                                          const std::function<void(double)>& progress) {
  std::optional<Pool> pool = describe_as_pool(function, components, limits.min_pool_members);
  const std::optional<LossProgram> program =
      pool ? compile_loss_program(std::move(*pool)) : std::nullopt;
  if (!program) return std::nullopt;
  const LossProbability loss =
      compute_loss_probability(*program, q,
                               {.known_lower_bound = limits.unavailability_lower_bound,
                                .max_nodes = limits.max_nodes / 2,
                                .interrupted = limits.interrupted,
                                .progress = progress});
  BddResult result{loss.low, loss.high, loss.birnbaum, loss.if_up, loss.if_up, loss.node_count};
  for (std::size_t i = 0; i < loss.birnbaum.size(); ++i)
    result.unavailability_if_down[i] += loss.birnbaum[i];
  return result;
}

}  // namespace

BddResult evaluate_bdd(const StructureFunction& function, const std::vector<std::size_t>& elements,
                       const std::vector<double>& down_probability, const BddLimits& limits,
                       const std::function<void(double)>& progress) {
  ComponentsByElement components;
  std::vector<double> q;
  for (const std::size_t e : elements) {
    components.push_back({e});
    q.push_back(down_probability[e]);
  }
  // The general method orders the variables differently, so it may succeed where a pool's diagram
  // is too large. It tracks each terminal separately, which limits their number.
  constexpr std::size_t kMaxTerminalsForSecondAttempt = 64;
  const std::optional<BddResult> of_pool =
      evaluate_as_pool(function, components, q, limits, progress);
  if (of_pool &&
      (of_pool->is_exact() || function.terminals().size() > kMaxTerminalsForSecondAttempt))
    return *of_pool;
  if (!function.wiring().has_links)
    return evaluate_without_network(function, components, q, limits);
  return evaluate_frontier_bdd(function, elements, down_probability, limits, progress);
}

}  // namespace nines
