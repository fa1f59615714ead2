#include "models/services/evaluation_plan.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "models/services/shared_capacity.hpp"

namespace nines {
namespace {

/// True if `group`, or a group nested in it, tracks which members are active or in rotation.
bool group_tracks_active_members(const CompiledGroup& group) {
  return std::ranges::any_of(group.members, [](const CompiledGroup::Member& member) {
    return member.active != kNone<VariableId> ||
           (member.group != nullptr && group_tracks_active_members(*member.group));
  });
}

bool tracks_active_members(const ServiceWiring& spec) {
  return std::ranges::any_of(spec.paths, [](const ServiceWiring::Path& path) {
    return std::ranges::any_of(path.steps, [](const ServiceWiring::Step& step) {
      return std::ranges::any_of(step.groups, [](const CompiledGroup* group) {
        return group_tracks_active_members(*group);
      });
    });
  });
}

/// True if the service only requires its client to reach one group, with no load, no standbys and
/// no network dependencies.
bool needs_only_one_group(const ServiceWiring& spec) {
  const bool is_single = spec.paths.size() == 1 && spec.paths[0].steps.size() == 1 &&
                         spec.paths[0].steps[0].groups.size() == 1;
  if (!is_single || spec.has_load || spec.starts_at_queue || !spec.network_dependencies.empty() ||
      tracks_active_members(spec)) {
    return false;
  }
  const CompiledGroup* const group = spec.paths[0].steps[0].groups[0];
  return group->network_dependencies.empty() && group->self_recovering_conditions.empty() &&
         !group->group_for_reads && group->required_acks == 1 &&
         !group->needs_could_serve_signals && group->key_placement.replicas == 0 &&
         std::ranges::all_of(group->members, [](const CompiledGroup::Member& member) {
           return member.component != nullptr && member.component->network_dependencies.empty() &&
                  !member.component->forwards_traffic;
         });
}

/// True if the service's groups have so few members that per-pair reachability signals are cheap.
bool needs_few_reachability_pairs(const ServiceWiring& spec) {
  constexpr std::size_t kMaxPairs = 2'500;
  constexpr std::size_t kMaxPairsPerMember = 8;
  std::size_t members = 0;
  std::size_t pairs = 0;
  for (const ServiceWiring::Path& path : spec.paths) {
    std::size_t senders = 1;
    for (const ServiceWiring::Step& step : path.steps) {
      std::size_t receivers = 0;
      for (const CompiledGroup* group : step.groups) {
        const std::size_t size = leaf_components({nullptr, group, {}, {}, {}}).size();
        receivers += size;
        if (group->key_placement.replicas > 0) pairs += size * (size - 1) / 2;
      }
      members += receivers;
      pairs += std::exchange(senders, receivers) * receivers;
    }
  }
  return pairs <= std::max(kMaxPairs, kMaxPairsPerMember * members);
}

bool passes_many_groups(const std::vector<ServiceWiring>& specs,
                        const std::vector<std::size_t>& set) {
  constexpr std::size_t kMaxFewGroups = 8;
  std::set<const CompiledGroup*> groups;
  for (const std::size_t i : set) {
    for (const ServiceWiring::Path& path : specs[i].paths) {
      for (const ServiceWiring::Step& step : path.steps)
        groups.insert(step.groups.begin(), step.groups.end());
    }
  }
  return groups.size() > kMaxFewGroups;
}

/// Adds one cached function for the reachability of all component pairs that the builders need. A
/// network failure then costs one search, and re-evaluates only services whose pairs it changes.
void compile_shared_reachability(const NetworkGraph& graph,
                                 const std::vector<ServingGraphBuilder*>& builders,
                                 ModelBuilder& model) {
  if (builders.empty()) return;
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs;
  for (ServingGraphBuilder* const builder : builders) {
    const auto builder_pairs = builder->required_reachability_pairs();
    pairs.insert(pairs.end(), builder_pairs.begin(), builder_pairs.end());
  }
  const std::vector<SignalId> signals = compile_reachability("network", graph, pairs, model);
  std::size_t next = 0;
  for (ServingGraphBuilder* const builder : builders) {
    for (const auto& pair : builder->required_reachability_pairs())
      builder->set_reachability_signal(pair, signals[next++]);
  }
}

bool has_latency(const NetworkGraph& graph) {
  const auto takes_time = [](const CompiledComponent* c) { return c->latency_s > 0; };
  return std::ranges::any_of(graph.vertices, takes_time) ||
         std::ranges::any_of(graph.links, [&](const NetworkGraph::Link& link) {
           return takes_time(link.component);
         });
}

/// Whether a graph reads one signal per pair of components in place of a copy of the network.
enum class PairSignals : std::uint8_t { never, preferred, required };

/// Gives each plan a finalised builder.
void build_serving_graphs(const std::vector<ServiceWiring>& specs, const NetworkGraph& network,
                          PairSignals pair_signals, ConditionGates& conditions, ModelBuilder& model,
                          std::vector<EvaluationPlan>& plans) {
  std::vector<ServingGraphBuilder*> with_pair_signals;
  for (EvaluationPlan& plan : plans) {
    const auto build = [&](bool use_pair_signals) {
      plan.builder =
          std::make_unique<ServingGraphBuilder>(network, conditions, model, use_pair_signals);
      for (const std::size_t i : plan.services) plan.builder->add_service(specs[i], i);
    };
    // Stages can be evaluated separately only with a copy of the network.
    if (pair_signals == PairSignals::never ||
        (pair_signals == PairSignals::preferred && passes_many_groups(specs, plan.services))) {
      build(false);
      plan.builder->finalize();
      if (pair_signals == PairSignals::never || choose_part_kind(*plan.builder) == PartKind::stage)
        continue;
    }
    build(true);
    with_pair_signals.push_back(plan.builder.get());
  }
  compile_shared_reachability(network, with_pair_signals, model);
  for (ServingGraphBuilder* const builder : with_pair_signals) builder->finalize();
}

/// Also sets the fields of `plan` that the method needs.
EvaluationMethod choose_graph_method(EvaluationPlan& plan, ModelBuilder& model) {
  const ServingGraph& graph = *plan.builder->graph();
  const PartKind part_kind = choose_part_kind(*plan.builder);
  if (graph.has_network && part_kind == PartKind::stage) {
    plan.attachment =
        compile_client_attachment("service/" + plan.builder->specs().front()->name, graph, model);
    plan.hub = HubGraph::make_if_small(graph, plan.attachment);
    if (plan.hub) return EvaluationMethod::hub;
  }
  plan.part_kind = part_kind;
  if (part_kind != PartKind::none) return EvaluationMethod::parts;
  return graph.pools() != nullptr ? EvaluationMethod::pools : EvaluationMethod::whole_graph;
}

}  // namespace

std::vector<EvaluationPlan> plan_evaluation(const std::vector<ServiceWiring>& specs,
                                            const std::vector<std::size_t>& services,
                                            const NetworkGraph& network, ConditionGates& conditions,
                                            ModelBuilder& model) {
  // Each graph gets its own copy of the network if that is affordable or latencies are modelled.
  // Otherwise all share per-pair reachability signals, which are all recomputed at each failure.
  const LargeNetworkThresholds& thresholds = network.size_thresholds;
  const bool can_share = network.has_network && !has_latency(network);
  const bool is_large =
      can_share && network.vertices.size() > thresholds.max_vertices_without_uplink_gates;
  PairSignals pair_signals = PairSignals::never;
  if (is_large && std::ranges::all_of(specs, needs_few_reachability_pairs))
    pair_signals = PairSignals::preferred;
  if (can_share && specs.size() * network.vertices.size() > thresholds.max_services_times_vertices)
    pair_signals = PairSignals::required;

  EvaluationPlan as_gates{network.has_network ? EvaluationMethod::single_group_gates
                                              : EvaluationMethod::gates};
  std::vector<EvaluationPlan> plans;
  const std::vector<std::size_t> set_by_service = shared_capacity_set_ids(specs);
  std::map<std::size_t, std::size_t> plan_by_set;
  for (const std::size_t i : services) {
    if (network.has_network ? is_large && needs_only_one_group(specs[i])
                            : !specs[i].has_load && !tracks_active_members(specs[i])) {
      as_gates.services.push_back(i);
      continue;
    }
    const auto [entry, is_new] = plan_by_set.emplace(set_by_service[i], plans.size());
    if (is_new) plans.emplace_back();
    plans[entry->second].services.push_back(i);
  }
  build_serving_graphs(specs, network, pair_signals, conditions, model, plans);
  for (EvaluationPlan& plan : plans) plan.method = choose_graph_method(plan, model);
  // Observers are notified in the order in which the services are compiled.
  if (!as_gates.services.empty()) plans.insert(plans.begin(), std::move(as_gates));
  return plans;
}

}  // namespace nines
