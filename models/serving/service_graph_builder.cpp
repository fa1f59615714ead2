#include "models/serving/service_graph_builder.hpp"

#include <algorithm>
#include <tuple>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

/// False if members have so many different capacities that storing one response-time distribution
/// per system state, as quantiles require, would be too costly.
bool can_store_response_distributions(const ServiceWiring& spec) {
  constexpr std::size_t kMaxKinds = 8;
  std::set<std::vector<double>> kinds;
  for (const ServiceWiring::Path& path : spec.paths) {
    for (const ServiceWiring::Step& step : path.steps) {
      for (const CompiledGroup* group : step.groups) {
        for (const CompiledComponent* leaf : leaf_components({nullptr, group, {}, {}, {}})) {
          if (!leaf->capacity_per_s) continue;
          std::vector<double> kind{*leaf->capacity_per_s, static_cast<double>(leaf->concurrency)};
          for (const CompiledFailureMode& mode : leaf->failure_modes)
            kind.push_back(mode.capacity_factor);
          kinds.insert(std::move(kind));
        }
      }
    }
  }
  return kinds.size() <= kMaxKinds;
}

bool may_serve_stale_reads(const ServiceWiring& spec) {
  for (const ServiceWiring::Path& path : spec.paths) {
    for (const ServiceWiring::Step& step : path.steps) {
      for (const CompiledGroup* group : step.groups) {
        for (const CompiledGroup::Member& member : group->members) {
          if (member.missing_writes != kNone<VariableId>) return true;
        }
      }
    }
  }
  return false;
}

/// True if `dependency` can be available and still fail some requests.
bool may_fail_some_requests(const CompiledAnyOf& dependency) {
  const auto any_partial = [](const std::vector<CompiledAnyOf>& calls) {
    return std::ranges::any_of(calls, may_fail_some_requests);
  };
  return std::ranges::any_of(dependency, [&](const CompiledDependency& option) {
    if (option.component != nullptr) {
      const auto has_errors = [](const CompiledFailureMode& mode) { return mode.error_share > 0; };
      return !option.component->bad_release_errors.empty() ||
             std::ranges::any_of(option.component->failure_modes, has_errors) ||
             any_partial(option.component->called_dependencies);
    }
    return any_partial(option.group->called_dependencies) ||
           std::ranges::any_of(option.group->members, [&](const CompiledGroup::Member& member) {
             // A failed member keeps its share of requests until the failure is detected.
             const bool has_share =
                 member.active != kNone<VariableId> && option.group->roles.active_count != 1;
             return has_share || may_fail_some_requests({{member.component, member.group}});
           });
  });
}

}  // namespace

std::vector<SignalId> ConditionGates::shorten(const std::string& name,
                                              const std::vector<SignalId>& conditions) {
  constexpr std::size_t kMaxSeparateConditions = 8;
  if (conditions.size() <= kMaxSeparateConditions) return conditions;
  const auto [gate, is_new] = gate_by_conditions_.try_emplace(conditions);
  if (is_new) gate->second = model_.all_of(name + "/conditions", conditions);
  return {gate->second};
}

ServingGraphBuilder::ServingGraphBuilder(const NetworkGraph& network, ConditionGates& gates,
                                         ModelBuilder& model, bool use_pair_signals)
    : network_(network), condition_gates_(gates), model_(model) {
  graph_->has_network = network.has_network;
  graph_->uses_shared_reachability = use_pair_signals;
}

void ServingGraphBuilder::add_service(const ServiceWiring& spec, std::size_t spec_index) {
  has_load_ = spec.has_load;  // the same for all services that share a graph
  ServingGraph::Service service;
  service.has_load = spec.has_load;
  service.min_served_share = spec.min_served_share;
  service.allows_partial_outage = spec.allows_partial_outage;
  service.stores_response_distributions =
      spec.has_workload && can_store_response_distributions(spec);
  service.may_serve_stale_reads = may_serve_stale_reads(spec);
  service.network_dependencies = compile_dependencies(spec.network_dependencies);
  for (const SignalId signal :
       condition_gates_.shorten("service/" + spec.name, spec.availability_conditions)) {
    service.conditions.push_back(input_bit(signal));
  }
  if (spec.parent_service_index && !spec.starts_at_queue) {
    // Reuse the parent's routes and their load.
    const std::vector<int>& route_by_path = route_by_path_by_spec_.at(*spec.parent_service_index);
    for (std::size_t p = 0; p < spec.paths.size(); ++p) {
      service.routes.push_back(route_by_path[spec.path_indices_in_parent[p]]);
      service.is_read.push_back(spec.paths[p].is_read ? 1 : 0);
    }
    const double total_per_s = route_at(service.routes.front()).offered_per_s;
    if (total_per_s > 0) service.request_share = spec.paths.front().offered_per_s / total_per_s;
  } else {
    add_routes(spec, route_by_path_by_spec_[spec_index], service);
  }
  graph_->services.push_back(std::move(service));
  specs_.push_back(&spec);
}

void ServingGraphBuilder::add_routes(const ServiceWiring& spec, std::vector<int>& route_by_path,
                                     ServingGraph::Service& service) {
  // Shards that spread their keys over all members are one group, so their paths are merged.
  std::map<std::pair<bool, std::vector<ServiceWiring::Step>>, int> route_by_steps;
  for (const ServiceWiring::Path& path : spec.paths) {
    const int new_route = static_cast<int>(graph_->routes.size());
    int route = new_route;
    if (path.miss_path) {
      // Hits are merged exactly as their misses are, so that one `request_share` fits both.
      int& hit_route = route_at(route_by_path[*path.miss_path]).hit_route;
      if (hit_route < 0) hit_route = new_route;
      route = hit_route;
    } else {
      route = route_by_steps.try_emplace({path.is_read, path.steps}, new_route).first->second;
    }
    route_by_path.push_back(route);
    if (route != new_route) {
      route_at(route).offered_per_s += path.offered_per_s;
      continue;
    }
    graph_->routes.push_back(make_route(spec, path, route));
    route_sources_.emplace_back(&spec, &path);
    service.routes.push_back(route);
    service.is_read.push_back(path.is_read ? 1 : 0);
  }
}

std::vector<ServingGraphBuilder::ComponentPair> ServingGraphBuilder::required_reachability_pairs()
    const {
  std::vector<ComponentPair> pairs;
  for (const auto& [a, b] : graph_->required_reachability_pairs()) {
    pairs.emplace_back(component_by_vertex_[static_cast<std::size_t>(a)],
                       component_by_vertex_[static_cast<std::size_t>(b)]);
  }
  return pairs;
}

void ServingGraphBuilder::set_reachability_signal(ComponentPair pair, SignalId signal) {
  const int a = vertex_of(pair.first);
  const int b = vertex_of(pair.second);
  graph_->set_reachability_signal(a, b, signal);
  reachability_signals_[std::minmax(a, b)] = signal;
}

void ServingGraphBuilder::finalize() {
  add_network();
  propagate_active_member_tracking();
  register_utilisation_groups();
  graph_->finalize();
  collect_peak_hour_loads();
}

ServingSubgraph ServingGraphBuilder::subgraph_of_route(std::size_t route) const {
  const auto& [source, path] = route_sources_[route];
  ServiceWiring spec;
  spec.client = source->client;
  spec.starts_at_queue = source->starts_at_queue;
  spec.called_dependencies = source->called_dependencies;
  return subgraph(std::move(spec), path->steps);
}

ServingSubgraph ServingGraphBuilder::subgraph_of_stage(const std::vector<int>& groups,
                                                       const std::vector<SignalId>& is_attached,
                                                       SignalId is_open) const {
  using Kind = ServingGraph::RouteStep::Kind;
  ServiceWiring spec;
  spec.client = specs_.front()->client;
  std::vector<ServiceWiring::Step> steps;
  CompiledGroup earlier_step;
  if (is_open != kNone<SignalId>) {
    earlier_step.members.push_back({spec.client, nullptr, kNone<SignalId>});
    earlier_step.availability_conditions = {is_open};
    steps.push_back({Kind::one, {&earlier_step}});
  }
  steps.push_back({groups.size() == 1 ? Kind::one : Kind::any, {}});
  for (const int g : groups)
    steps.back().groups.push_back(group_by_index_[static_cast<std::size_t>(g)]);
  ServingSubgraph result = subgraph(std::move(spec), std::move(steps), &is_attached);
  std::ranges::replace(result.groups, &earlier_step, nullptr);
  return result;
}

ServingSubgraph ServingGraphBuilder::subgraph_of_vertex(int vertex) const {
  ServiceWiring spec;
  spec.client = specs_.front()->client;
  CompiledGroup group;
  group.members.push_back(
      {component_by_vertex_[static_cast<std::size_t>(vertex)], nullptr, kNone<SignalId>});
  const std::vector<SignalId> no_network;
  ServingSubgraph result =
      subgraph(std::move(spec), {{ServingGraph::RouteStep::Kind::one, {&group}}}, &no_network);
  result.groups = {nullptr};
  return result;
}

ServingSubgraph ServingGraphBuilder::subgraph_of_dependencies(std::size_t service) const {
  ServiceWiring spec;
  spec.client = specs_[service]->client;
  spec.network_dependencies = specs_[service]->network_dependencies;
  spec.availability_conditions = specs_[service]->availability_conditions;
  return subgraph(std::move(spec), {});
}

ServingSubgraph ServingGraphBuilder::subgraph(ServiceWiring spec,
                                              std::vector<ServiceWiring::Step> steps,
                                              const std::vector<SignalId>* is_attached) const {
  const bool uses_attachment = is_attached != nullptr && network_.has_network;
  spec.has_load = spec.has_workload = has_load_;
  spec.paths = {{std::move(steps), spec.has_load ? 1.0 : 0.0}};
  ServingGraphBuilder inner(network_, condition_gates_, model_,
                            graph_->uses_shared_reachability || uses_attachment);
  inner.includes_calls_ = is_attached == nullptr;
  inner.add_service(spec, 0);
  ServingGraph& graph = *inner.graph_;
  // A called dependency may be an end point of the network only because of another route.
  for (std::size_t v = 0; v < graph.vertices.size(); ++v) {
    const auto outer = static_cast<std::size_t>(vertex_of(inner.component_by_vertex_[v]));
    graph.vertices[v].is_terminal = graph_->vertices[outer].is_relevant;
  }
  if (graph.uses_shared_reachability) {
    for (const ComponentPair& pair : inner.required_reachability_pairs()) {
      const int a = vertex_of(pair.first);
      const int b = vertex_of(pair.second);
      // The client is the inner graph's first vertex, and so the first of each pair.
      inner.set_reachability_signal(pair, uses_attachment
                                              ? (*is_attached)[static_cast<std::size_t>(b)]
                                              : reachability_signals_.at(std::minmax(a, b)));
    }
  }
  inner.add_network();
  // Order the links by their ends, so that equal shards get equal graphs.
  for (ServingGraph::Edge& edge : graph.edges)
    std::tie(edge.a, edge.b) = std::minmax({edge.a, edge.b});
  std::ranges::stable_sort(graph.edges, {}, [](const auto& e) { return std::pair(e.a, e.b); });
  inner.propagate_active_member_tracking();
  graph.finalize();

  ServingSubgraph result{std::move(graph), {}, std::move(inner.group_by_index_)};
  for (const CompiledComponent* const component : inner.component_by_vertex_)
    result.outer_vertices.push_back(vertex_of(component));
  return result;
}

/// Makes all services track active members if any group does.
void ServingGraphBuilder::propagate_active_member_tracking() {
  // Whether any group tracks its active members, including groups that are only dependencies.
  const bool any_roles = std::ranges::any_of(graph_->groups, [](const ServingGraph::Group& group) {
    return std::ranges::any_of(
               group.members,
               [](const auto& member) { return member.active != ServingGraph::kAlwaysOnBit; }) ||
           !group.self_recovering_conditions.empty();
  });
  for (ServingGraph::Service& service : graph_->services) service.tracks_active_members = any_roles;
}

/// Registers the groups on a path that have `needs_utilisation`, in name order.
void ServingGraphBuilder::register_utilisation_groups() {
  for (const CompiledGroup* const group : group_by_index_) {
    if (group->needs_utilisation && groups_on_paths_.contains(group))
      usage_groups_.push_back(group);
  }
  std::ranges::sort(usage_groups_, GroupNameLess());
  for (const CompiledGroup* const group : usage_groups_)
    graph_->utilisation_group_indices.push_back(group_index_of_.at(group));
}

/// Collects the load factors of the week's peak hours. An hour is dropped if another hour has at
/// least as much load on every route.
void ServingGraphBuilder::collect_peak_hour_loads() {
  const auto is_constant = [](const ServiceWiring* spec) {
    return spec->hourly_load_factors.empty();
  };
  if (std::ranges::all_of(specs_, is_constant)) return;
  std::set<std::vector<double>> hours;
  constexpr std::size_t kHours = 7 * 24;
  for (std::size_t h = 0; h < kHours; ++h) {
    std::vector<double> loads(graph_->routes.size(), 1.0);
    for (std::size_t i = 0; i < specs_.size(); ++i) {
      if (specs_[i]->hourly_load_factors.empty()) continue;
      for (const int route : graph_->services[i].routes) {
        loads[static_cast<std::size_t>(route)] = specs_[i]->hourly_load_factors[h];
      }
    }
    hours.insert(std::move(loads));
  }
  if (hours.size() < 2) return;
  for (const std::vector<double>& loads : hours) {
    const bool is_dominated = std::ranges::any_of(hours, [&](const auto& other) {
      return &other != &loads && std::equal(loads.begin(), loads.end(), other.begin(),
                                            [](double a, double b) { return a <= b; });
    });
    if (!is_dominated) graph_->peak_hour_load_factors.push_back(loads);
  }
}

/// Adds all forwarding devices, and the links among known vertices. Other links affect no route.
void ServingGraphBuilder::add_network() {
  if (!network_.has_network || graph_->uses_shared_reachability) return;
  for (const CompiledComponent* component : network_.vertices) {
    if (component->forwards_traffic) add_vertex(component);
  }
  for (const NetworkGraph::Link& link : network_.links) {
    const auto a = vertex_index_of_.find(network_.vertices[link.a]);
    const auto b = vertex_index_of_.find(network_.vertices[link.b]);
    if (a == vertex_index_of_.end() || b == vertex_index_of_.end()) continue;
    graph_->edges.push_back({a->second, b->second, usable_signal(*link.component),
                             ServingGraph::kAlwaysOnBit, link.component->latency_s});
  }
}

ServingGraph::Route& ServingGraphBuilder::route_at(int route_index) {
  return graph_->routes[static_cast<std::size_t>(route_index)];
}

ServingGraph::Route ServingGraphBuilder::make_route(const ServiceWiring& spec,
                                                    const ServiceWiring::Path& path,
                                                    int route_index) {
  ServingGraph::Route route;
  for (const auto& [level, load] : spec.load_profile_levels)
    route.load_profile_levels.emplace_back(input_bit(level), load);
  for (const auto& [is_active, factor] : spec.surge_and_growth_factors) {
    route.surge_and_growth_factors.emplace_back(input_bit(is_active), factor);
  }
  route.client = add_vertex(spec.client);
  route.called_dependencies = compile_called_dependencies(spec.called_dependencies);
  route.starts_at_queue = spec.starts_at_queue;
  route.offered_per_s = path.offered_per_s;
  for (const ServiceWiring::Step& step : path.steps) {
    ServingGraph::RouteStep route_step{step.kind, {}};
    for (const CompiledGroup* group : step.groups) {
      route_step.groups.push_back(add_group(group));
      add_could_serve_queries(group, route_index);
    }
    route.steps.push_back(std::move(route_step));
  }
  if (path.miss_path) route.hit_ratio = path.steps.back().groups.front()->cache_hit_ratio;
  return route;
}

int ServingGraphBuilder::add_vertex(const CompiledComponent* component) {
  const auto [it, inserted] =
      vertex_index_of_.emplace(component, static_cast<int>(vertex_index_of_.size()));
  if (!inserted) return it->second;
  const int number = it->second;
  ServingGraph::Vertex vertex;
  vertex.signal = usable_signal(*component);
  vertex.forwards_traffic = component->forwards_traffic;
  vertex.direct_attached = component->direct_attached;
  vertex.latency_s = component->latency_s;
  vertex.capacity_per_s = component->capacity_per_s;
  vertex.concurrency = component->concurrency;
  if (component->capacity_per_s) {
    for (const CompiledFailureMode& mode : component->failure_modes) {
      if (mode.capacity_factor < 1.0) {
        vertex.degradation_signals.emplace_back(model_.not_failed_signal(mode.id),
                                                mode.capacity_factor);
      }
    }
    for (const auto& size : component->capacity_changes)
      vertex.degradation_signals.emplace_back(size.has_old_capacity, size.capacity_factor);
  }
  for (const CompiledFailureMode& mode : component->failure_modes) {
    if (mode.error_share > 0) {
      vertex.error_shares.emplace_back(input_bit(model_.not_failed_signal(mode.id)),
                                       mode.error_share);
    }
  }
  for (const CompiledComponent::BadReleaseErrors& errors : component->bad_release_errors) {
    if (errors.error_share > 0)
      vertex.error_shares.emplace_back(input_bit(errors.is_ok), errors.error_share);
  }
  graph_->vertices.push_back(std::move(vertex));
  component_by_vertex_.push_back(component);
  graph_->vertices[static_cast<std::size_t>(number)].network_dependencies =
      compile_dependencies(component->network_dependencies);
  graph_->vertices[static_cast<std::size_t>(number)].called_dependencies =
      compile_called_dependencies(component->called_dependencies);
  return number;
}

int ServingGraphBuilder::add_group(const CompiledGroup* group) {
  const auto it = group_index_of_.find(group);
  if (it != group_index_of_.end()) return it->second;
  ServingGraph::Group compiled;
  compiled.min_healthy = group->min_healthy;
  compiled.members_per_set = group->members_per_set;
  compiled.required_acks = group->required_acks;
  compiled.key_placement = group->key_placement;
  compiled.active_count = group->roles.active_count;
  compiled.least_connections =
      group->balancing.algorithm == CompiledGroup::LoadBalancing::Algorithm::least_connections;
  compiled.skew = group->balancing.skew;
  compiled.retried_elsewhere = group->balancing.retried_elsewhere;
  compiled.fails_after_s = group->balancing.fails_after_s;
  compiled.redispatch = group->balancing.redispatch;
  if (group->overload) {
    compiled.has_queue = true;
    compiled.has_backlog = input_bit(group->overload->has_backlog);
    compiled.on_time = input_bit(group->overload->on_time);
    if (group->overload->queue_has_space != kNone<SignalId>) {
      compiled.queue_has_space = input_bit(group->overload->queue_has_space);
    }
    compiled.retry_load_factor = group->overload->retry_load_factor;
    compiled.extra_retries_per_s = group->overload->extra_retries_per_s;
    compiled.max_load_factor = group->overload->max_load_factor;
  }
  for (const SignalId signal : group->availability_conditions) {
    const bool is_pause = std::ranges::count(group->self_recovering_conditions, signal) > 0;
    (is_pause ? compiled.self_recovering_conditions : compiled.conditions)
        .push_back(input_bit(signal));
  }
  for (const CompiledGroup::Member& member : group->members)
    compiled.members.push_back(make_member(group, member));
  compiled.network_dependencies = compile_dependencies(group->network_dependencies);
  compiled.called_dependencies = compile_called_dependencies(group->called_dependencies);
  graph_->groups.push_back(std::move(compiled));
  const int number = static_cast<int>(graph_->groups.size()) - 1;
  group_index_of_.emplace(group, number);
  group_by_index_.push_back(group);
  return number;
}

ServingGraph::Member ServingGraphBuilder::make_member(const CompiledGroup* group,
                                                      const CompiledGroup::Member& member) {
  ServingGraph::Member m;
  if (member.component != nullptr) {
    m.vertex = add_vertex(member.component);
  } else {
    m.group = add_group(member.group);
  }
  const auto position = static_cast<std::size_t>(&member - group->members.data());
  std::vector<SignalId> conditions;
  std::vector<SignalId> commit_conditions;
  for (const SignalId signal : member.conditions) {
    const bool is_only_for_writes =
        member.active != kNone<VariableId> && group->group_for_reads &&
        !contains(group->group_for_reads->members[position].conditions, signal);
    (is_only_for_writes ? commit_conditions : conditions).push_back(signal);
  }
  const std::string name = group->name + "/" + member.name();
  for (const SignalId signal : condition_gates_.shorten(name, conditions))
    m.conditions.push_back(input_bit(signal));
  for (const SignalId signal : condition_gates_.shorten(name + "/commit", commit_conditions))
    m.commit_conditions.push_back(input_bit(signal));
  const CompiledGroup::LoadBalancing& balance = group->balancing;
  if (!balance.weights.empty()) m.weight = balance.weights[position];
  if (!balance.is_backup.empty()) m.is_backup = balance.is_backup[position] != 0;
  const bool needs_symptoms =
      balance.algorithm == CompiledGroup::LoadBalancing::Algorithm::least_connections ||
      std::ranges::count(balance.retried_elsewhere, true) > 0;
  if (needs_symptoms && member.component != nullptr) add_symptom_bits(*member.component, m);
  const VariableId role =
      member.receives_requests != kNone<VariableId> ? member.receives_requests : member.active;
  if (role != kNone<VariableId>) m.active = input_bit(model_.nonzero_signal(role));
  if (member.not_held_out != kNone<SignalId>) m.not_held_out = input_bit(member.not_held_out);
  m.may_fail_checks =
      member.answers_checks != kNone<SignalId> || member.not_held_out != kNone<SignalId>;
  if (group->replication_measures && member.superseded != kNone<VariableId>) {
    m.superseded = input_bit(model_.nonzero_signal(member.superseded));
    if (member.keeps_clients != kNone<SignalId>) m.keeps_clients = input_bit(member.keeps_clients);
  }
  if (member.cache_warm != kNone<VariableId>)
    m.cache_warm = input_bit(model_.nonzero_signal(member.cache_warm));
  if (member.missing_writes != kNone<VariableId>)
    m.missing_writes = input_bit(model_.nonzero_signal(member.missing_writes));
  m.ack_votes = member.ack_votes;
  return m;
}

/// Records the input bits that tell if a failed `component` is silent, hangs or returns errors.
void ServingGraphBuilder::add_symptom_bits(const CompiledComponent& component,
                                           ServingGraph::Member& member) {
  if (component.domains_up != kNone<SignalId>)
    member.not_silent.push_back(input_bit(component.domains_up));
  for (const CompiledFailureMode& mode : component.failure_modes) {
    if (mode.capacity_factor < 1.0 || !mode.triggered_member_mode.empty()) continue;
    using Symptom = CompiledFailureMode::FailureSymptom;
    if (mode.symptom == Symptom::silent)
      member.not_silent.push_back(input_bit(model_.not_failed_signal(mode.id)));
    if (mode.symptom == Symptom::hangs)
      member.not_hanging.push_back(input_bit(model_.not_failed_signal(mode.id)));
    if (mode.symptom == Symptom::errors)
      member.no_errors.push_back(input_bit(model_.not_failed_signal(mode.id)));
  }
}

std::vector<ServingGraph::AnyOf> ServingGraphBuilder::compile_dependencies(
    const std::vector<CompiledAnyOf>& clauses) {
  std::vector<ServingGraph::AnyOf> result;
  for (const CompiledAnyOf& clause : clauses) {
    ServingGraph::AnyOf any_of;
    for (const CompiledDependency& dependency : clause) {
      ServingGraph::DependencyTarget n;
      if (dependency.component != nullptr) {
        n.vertex = add_vertex(dependency.component);
      } else {
        n.group = add_group(dependency.group);
      }
      any_of.push_back(n);
    }
    result.push_back(std::move(any_of));
  }
  return result;
}

/// Keeps only dependencies that can fail some of their requests: most are simply up or down.
std::vector<ServingGraph::AnyOf> ServingGraphBuilder::compile_called_dependencies(
    std::vector<CompiledAnyOf> calls) {
  std::erase_if(calls, [&](const auto& call) {
    return !has_load_ || !includes_calls_ || !may_fail_some_requests(call);
  });
  return compile_dependencies(calls);
}

void ServingGraphBuilder::add_could_serve_queries(const CompiledGroup* group, int route) {
  groups_on_paths_.insert(group);
  if (group->needs_could_serve_signals || group->members.front().active != kNone<VariableId>) {
    could_serve_queries_[group].push_back({route, add_group(group)});
  }
  for (const CompiledGroup::Member& member : group->members) {
    if (member.group != nullptr) add_could_serve_queries(member.group, route);
  }
}

}  // namespace nines
