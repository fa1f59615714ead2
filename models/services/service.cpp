#include "models/services/service.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "models/services/evaluation_plan.hpp"
#include "models/services/relevant_components.hpp"
#include "models/services/service_could_serve.hpp"
#include "models/services/service_gates.hpp"
#include "models/serving/large/service_parts_evaluator.hpp"
#include "models/serving/large/serving_incremental.hpp"

namespace nines {
namespace {

/// Adds the signal functions of a plan that has a `ServingGraph` to the model.
class ServiceFunctionCompiler {
 public:
  ServiceFunctionCompiler(const EvaluationPlan& plan, const RelevantComponentFinder& network,
                          ModelBuilder& model)
      : plan_(plan), network_components_(network), model_(model) {}

  /// Returns the services in the order of the graph.
  std::vector<CompiledService> compile(CouldServeSignals& could_serve) {
    // Add could-serve signals first, so that failover moves roles before availability is computed.
    // Without a network none are needed, because a member then only has to be usable.
    if (graph_->has_network) compile_could_serve(plan_, model_, could_serve);
    SignalFunctionSpec function = whole_graph_function();
    if (plan_.method == EvaluationMethod::hub) plan_.hub->use_for_services(responses_, function);
    if (plan_.method == EvaluationMethod::parts) {
      evaluate_by_parts(split_into_parts(builder_, plan_.part_kind, plan_.attachment), responses_,
                        function);
    }
    const std::vector<SignalId> outputs = model_.add_signal_function(std::move(function));
    auto output = outputs.begin();
    std::uint32_t number = 0;
    std::vector<CompiledService> services;
    for (std::size_t i = 0; i < specs_.size(); ++i) {
      CompiledService service = describe_service(i, services);
      const bool has_instant_output = graph_->services[i].tracks_active_members;
      service.available = service.available_with_instant_failover = *output++;
      if (has_instant_output) service.available_with_instant_failover = *output++;
      if (service.has_load) {
        service.metrics_source = model_.last_added_signal_function();
        service.metrics_offset = number;
        service.serving_graph = graph_;
        number += ServiceStateMetrics::kFieldCount;
      }
      services.push_back(std::move(service));
    }
    CHECK(output == outputs.end(), "{} outputs belong to no service", outputs.end() - output);
    set_group_usage_offsets(number, services);
    return services;
  }

 private:
  /// Uses pools if the graph has any. A hub and parts fall back on this function.
  SignalFunctionSpec whole_graph_function() const {
    SignalFunctionSpec function;
    function.output_names = output_signal_names();
    function.name = function.output_names.front();
    function.inputs = graph_->input_signals();
    function.numeric_output_count = graph_->numeric_output_count();
    function.compute = [graph = graph_, responses = responses_](
                           const std::uint64_t* bits, std::uint8_t* outputs, double* numbers) {
      graph->evaluate(bits, outputs, numbers, *responses);
    };
    function.make_incremental_evaluator = serving_evaluator_factory(graph_, responses_);

    return function;
  }

  /// Returns service `i` without its signals and numeric outputs.
  CompiledService describe_service(std::size_t i, const std::vector<CompiledService>& earlier) {
    const ServiceWiring& spec = *specs_[i];
    CompiledService service;
    service.name = spec.name;
    service.parent_service_index = spec.parent_service_index;
    service.has_load = spec.has_load;
    service.measures_write_latency = spec.measures_write_latency;
    service.has_workload = spec.has_workload;
    service.counts_partial_outages = spec.has_load && !spec.is_judged_by_time;
    service.may_serve_stale_reads = graph_->services[i].may_serve_stale_reads;
    service.has_response_times =
        spec.has_workload && spec.paths.size() == 1 && !spec.starts_at_queue;
    service.response_time_registry = responses_;
    // Services on the same routes, such as merged shards, depend on the same things.
    const auto [first, is_new] = first_service_by_routes_.emplace(graph_->services[i].routes, i);
    if (is_new) {
      if (spec.has_load) service.path_component_by_vertex = components_on_paths(spec);
      service.relevant_components = relevant_components_of(spec);
      service.downtime_phases = collect_downtime_phases(spec);
    } else {
      service.path_component_by_vertex = earlier[first->second].path_component_by_vertex;
      service.relevant_components = earlier[first->second].relevant_components;
      service.downtime_phases = earlier[first->second].downtime_phases;
    }
    return service;
  }

  /// Tells each service where the usage of each group is, starting at numeric output `number`.
  void set_group_usage_offsets(std::uint32_t number, std::vector<CompiledService>& services) const {
    std::vector<std::pair<const CompiledGroup*, std::uint32_t>> offsets;
    for (const CompiledGroup* const group : builder_.usage_groups()) {
      offsets.emplace_back(group, number);
      number += GroupUsage::kFieldCount;
    }
    CHECK(number == graph_->numeric_output_count(), "{} numeric outputs are in use", number);
    const SharedList shared(std::move(offsets));
    for (CompiledService& service : services) service.group_usage_offsets = shared;
  }

  std::vector<std::string> output_signal_names() const {
    std::vector<std::string> names;
    for (std::size_t i = 0; i < specs_.size(); ++i) {
      const std::string name = "service/" + specs_[i]->name;
      const bool has_ideal = graph_->services[i].tracks_active_members;
      names.push_back(name);
      if (has_ideal) names.push_back(name + "/could-be");
    }
    return names;
  }

  /// Returns, by vertex, the component if it is a member of a group on the paths; otherwise null.
  std::vector<const CompiledComponent*> components_on_paths(const ServiceWiring& spec) const {
    std::vector<const CompiledComponent*> passed(graph_->vertices.size(), nullptr);
    for (const ServiceWiring::Path& path : spec.paths) {
      for (const ServiceWiring::Step& step : path.steps) {
        for (const CompiledGroup* const group : step.groups) {
          for (const CompiledGroup::Member& member : group->members) {
            for (const CompiledComponent* const leaf : leaf_components(member)) {
              passed[static_cast<std::size_t>(builder_.vertex_of(leaf))] = leaf;
            }
          }
        }
      }
    }
    return passed;
  }

  RelevantComponents relevant_components_of(const ServiceWiring& spec) const {
    const auto& component_by_vertex = builder_.component_by_vertex();
    ComponentSet support(spec.depends_on.begin(), spec.depends_on.end());
    for (const ServiceWiring::Path& path : spec.paths) {
      for (const ServiceWiring::Step& step : path.steps) {
        for (const CompiledGroup* group : step.groups) add_with_dependencies(group, support);
      }
    }
    add_with_dependencies(spec.network_dependencies, support);
    if (graph_->has_network && !graph_->uses_shared_reachability) {
      for (std::size_t v = 0; v < component_by_vertex.size(); ++v) {
        if (graph_->vertices[v].is_relevant && graph_->vertices[v].forwards_traffic) {
          add_with_dependencies(component_by_vertex[v], support);
        }
      }
      std::set<SignalId> kept;
      for (const ServingGraph::Edge& edge : graph_->edges) kept.insert(edge.signal);
      for (const NetworkGraph::Link& link : builder_.network().links) {
        if (kept.count(link.component->usable) != 0) add_with_dependencies(link.component, support);
      }
    }
    if (graph_->uses_shared_reachability)
      return network_components_.components_for_service(component_by_vertex, std::move(support));
    return RelevantComponents(fallible_components(support));
  }

  const EvaluationPlan& plan_;
  const ServingGraphBuilder& builder_ = *plan_.builder;
  const RelevantComponentFinder& network_components_;
  ModelBuilder& model_;
  const std::vector<const ServiceWiring*>& specs_ = builder_.specs();
  std::shared_ptr<const ServingGraph> graph_ = builder_.graph();

  std::shared_ptr<ResponseDistributionRegistry> responses_ =
      std::make_shared<ResponseDistributionRegistry>();
  std::map<std::vector<int>, std::size_t> first_service_by_routes_;
};

/// Combines the signals by OR: a member could serve if it could on any route to its group.
void merge_could_serve_over_routes(const CouldServeSignals& per_route, ModelBuilder& model,
                                   CouldServeSignals& could_serve) {
  for (const auto& [group, signals] : per_route) {
    const std::size_t size = group->members.size();
    for (std::size_t m = 0; m < size; ++m) {
      std::vector<SignalId> any;
      for (std::size_t k = m; k < signals.size(); k += size) any.push_back(signals[k]);
      could_serve[group].push_back(model.any_of(
          fmt::format("{}/could-serve/{}", group->name, group->members[m].name()), any));
    }
  }
}

/// Compiles the services of a plan with `EvaluationMethod::single_group_gates`.
std::vector<CompiledService> compile_single_group_services(const EvaluationPlan& plan,
                                                           const std::vector<ServiceWiring>& specs,
                                                           const NetworkGraph& graph,
                                                           const RelevantComponentFinder& network,
                                                           ModelBuilder& model) {
  const auto group_of = [&](std::size_t i) { return specs[i].paths[0].steps[0].groups[0]; };
  std::vector<ServingGraphBuilder::ComponentPair> pairs;
  for (const std::size_t i : plan.services) {
    for (const CompiledGroup::Member& member : group_of(i)->members)
      pairs.emplace_back(specs[i].client, member.component);
  }
  const std::vector<SignalId> reached = compile_reachability("clients", graph, pairs, model);
  std::vector<CompiledService> services;
  auto next = reached.begin();
  for (const std::size_t i : plan.services) {
    const auto end = next + std::ssize(group_of(i)->members);
    services.push_back(
        compile_single_group_service(specs[i], *group_of(i), {next, end}, network, model));
    next = end;
  }
  return services;
}

/// Returns, by spec, an earlier sub-service of the same parent with the same paths and load.
std::vector<std::optional<std::size_t>> find_equal_sub_services(
    const std::vector<ServiceWiring>& specs) {
  using PathKey = std::tuple<bool, double, std::vector<ServiceWiring::Step>>;
  std::map<std::pair<std::size_t, PathKey>, std::size_t> first_by_path;
  std::vector<std::optional<std::size_t>> equal(specs.size());
  for (std::size_t i = 0; i < specs.size(); ++i) {
    const ServiceWiring& spec = specs[i];
    if (!spec.parent_service_index || spec.starts_at_queue || spec.paths.size() != 1) continue;
    const ServiceWiring::Path& path = spec.paths.front();
    const auto [first, is_new] = first_by_path.try_emplace(
        {*spec.parent_service_index, {path.is_read, path.offered_per_s, path.steps}}, i);
    if (!is_new) equal[i] = first->second;
  }
  return equal;
}

/// Fills in the sub-services that equal an earlier one, whose request rates they share.
void copy_equal_sub_services(const std::vector<ServiceWiring>& specs,
                             const std::vector<std::optional<std::size_t>>& equal,
                             std::vector<CompiledService>& services, ModelBuilder& model) {
  std::optional<std::size_t> parent_with_copies;
  for (std::size_t i = 0; i < specs.size(); ++i) {
    if (equal[i]) {
      services[i] = services[*equal[i]];
      services[i].name = specs[i].name;
      services[i].equal_service_index = equal[i];
      parent_with_copies = specs[i].parent_service_index;
    }
    if (!parent_with_copies || specs[i].parent_service_index != parent_with_copies) continue;
    // Observers identify a service by this signal, and are notified in the order of signal ids.
    services[i].available =
        model.add_gate("service/" + specs[i].name, 1, std::vector{services[i].available});
  }
}

}  // namespace

std::vector<CompiledService> compile_services(const std::vector<ServiceWiring>& specs,
                                              const NetworkGraph& graph, ModelBuilder& model,
                                              CouldServeSignals& could_serve) {
  const std::vector<std::optional<std::size_t>> equal = find_equal_sub_services(specs);
  std::vector<std::size_t> distinct;
  for (std::size_t i = 0; i < specs.size(); ++i) {
    CHECK(!specs[i].parent_service_index || *specs[i].parent_service_index < i,
          "{} precedes its parent", specs[i].name);
    if (!equal[i]) distinct.push_back(i);
  }
  const RelevantComponentFinder network(graph);
  ConditionGates conditions(model);
  CouldServeSignals per_route;
  std::vector<CompiledService> services(specs.size());
  for (const EvaluationPlan& plan : plan_evaluation(specs, distinct, graph, conditions, model)) {
    std::vector<CompiledService> compiled;
    if (plan.method == EvaluationMethod::gates) {
      for (const std::size_t i : plan.services)
        compiled.push_back(compile_service_as_gates(specs[i], model));
    } else if (plan.method == EvaluationMethod::single_group_gates) {
      compiled = compile_single_group_services(plan, specs, graph, network, model);
    } else {
      compiled = ServiceFunctionCompiler(plan, network, model).compile(per_route);
    }
    CHECK(compiled.size() == plan.services.size(), "{} services were compiled", compiled.size());
    for (std::size_t k = 0; k < plan.services.size(); ++k) {
      const ServiceWiring& spec = specs[plan.services[k]];
      CHECK(compiled[k].name == spec.name && services[plan.services[k]].name.empty(),
            "{} is out of order, or in two plans", spec.name);
      CHECK(plan.builder || !spec.has_load, "gates cannot carry the load of {}", spec.name);
      compiled[k].evaluation_method = plan.method;
      services[plan.services[k]] = std::move(compiled[k]);
    }
  }
  copy_equal_sub_services(specs, equal, services, model);
  for (const CompiledService& service : services) {
    CHECK(!service.name.empty(), "a service is in no plan");
    model.mark_observed(service.available);
  }
  merge_could_serve_over_routes(per_route, model, could_serve);
  return services;
}

}  // namespace nines
