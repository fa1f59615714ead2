#include "models/compiled/service.hpp"

#include <algorithm>
#include <numeric>
#include <set>

#include <fmt/format.h>

#include "models/compiled/coupled.hpp"
#include "models/compiled/service_gates.hpp"
#include "models/compiled/support.hpp"

namespace nines {
namespace {

/// Builds one `ServingGraph`, and its evaluation, for a set of services that share capacity.
class ServingBuilder {
 public:
  ServingBuilder(const NetworkGraph& graph, const NetworkSupport& network, ModelBuilder& model,
                 bool by_pairs)
      : graph_(graph), network_(network), model_(model) {
    serving_.has_network = graph.has_network;
    serving_.uses_pair_signals = by_pairs;
  }

  void add(const ServiceSpec& spec, std::size_t spec_index) {
    has_load_ = has_load_ || spec.has_load;
    ServingGraph::Service service;
    service.has_load = spec.has_load;
    service.min_served_share = spec.min_served_share;
    service.allows_partial_outage = spec.allows_partial_outage;
    service.reports_overload = spec.reports_overload;
    service.must_reach = add_clauses(spec.must_reach);
    for (const SignalId signal : spec.conditions) service.conditions.push_back(bit(signal));
    if (spec.parent && !spec.starts_at_queue) {  // reuse the parent's routes and their load
      const std::vector<int>& route_ids = route_of_path_.at(*spec.parent);
      for (std::size_t p = 0; p < spec.paths.size(); ++p) {
        service.routes.push_back(route_ids[spec.parent_paths[p]]);
        service.is_read.push_back(spec.paths[p].is_read ? 1 : 0);
      }
      const double total_per_s = route_at(service.routes.front()).offered_per_s;
      if (total_per_s > 0) service.request_share = spec.paths.front().offered_per_s / total_per_s;
      add_service(std::move(service), spec, spec_index);
      return;
    }
    std::vector<int>& route_ids = route_of_path_[spec_index];
    for (const ServiceSpec::Path& path : spec.paths) {
      // Shards that spread their keys over all members are one group, so their paths are merged.
      const auto same = std::ranges::find_if(spec.paths, [&](const ServiceSpec::Path& other) {
        return &other == &path || is_same_route(other, path);
      });
      if (&*same != &path) {
        route_ids.push_back(route_ids[static_cast<std::size_t>(same - spec.paths.begin())]);
        route_at(route_ids.back()).offered_per_s += path.offered_per_s;
        continue;
      }
      route_ids.push_back(static_cast<int>(serving_.routes.size()));
      serving_.routes.push_back(make_route(spec, path, route_ids.back()));
      if (path.miss_path) route_at(route_ids[*path.miss_path]).hit_route = route_ids.back();
      service.routes.push_back(route_ids.back());
      service.is_read.push_back(path.is_read ? 1 : 0);
    }
    add_service(std::move(service), spec, spec_index);
  }

  /// Returns the pairs of components whose reachability the evaluation needs.
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> queried_pairs() const {
    std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs;
    for (const auto& [a, b] : serving_.required_pairs()) {
      pairs.emplace_back(components_[static_cast<std::size_t>(a)],
                         components_[static_cast<std::size_t>(b)]);
    }
    return pairs;
  }
  void set_pair(const CompiledComponent* a, const CompiledComponent* b, SignalId signal) {
    serving_.set_pair(vertices_.at(a), vertices_.at(b), signal);
  }

  /// Adds the evaluation to the model. Returns the services in the order in which they were added.
  std::vector<CompiledService> finish(CouldServeSignals& could_serve) {
    if (graph_.has_network && !serving_.uses_pair_signals) add_network();
    // This includes groups that are only dependencies.
    const bool any_roles =
        std::ranges::any_of(serving_.groups, [](const ServingGraph::Group& group) {
          return std::ranges::any_of(
                     group.members,
                     [](const auto& member) { return member.active != ServingGraph::kAlways; }) ||
                 !group.pause_conditions.empty();
        });
    for (ServingGraph::Service& service : serving_.services) service.has_roles = any_roles;
    const std::vector<const CompiledGroup*> usage_groups = add_usage_groups();
    serving_.finalize();
    find_peak_hours();
    auto responses = std::make_shared<ResponseRegistry>();
    const auto shared = std::make_shared<const ServingGraph>(std::move(serving_));
    // Added first, so that the main evaluation, which depends on roles, is evaluated after them.
    for (auto& [group, queries] : queries_) add_could_serve(*group, queries, shared, could_serve);

    EvaluationSpec evaluation;
    evaluation.output_names = output_names(*shared);
    evaluation.name = evaluation.output_names.front();
    evaluation.inputs = shared->inputs();
    evaluation.number_count = shared->number_count();
    evaluation.function = [shared, responses](const std::uint64_t* pattern, std::uint8_t* outputs,
                                              double* numbers) {
      shared->evaluate(pattern, outputs, numbers, *responses);
    };
    const std::vector<SignalId> outputs = model_.add_evaluation(std::move(evaluation));
    const EvaluationId id = model_.last_evaluation();

    std::vector<CompiledService> services;
    std::size_t output = 0;
    std::uint32_t number = 0;
    for (std::size_t i = 0; i < specs_.size(); ++i) {
      const ServiceSpec& spec = *specs_[i];
      CompiledService service;
      service.name = spec.name;
      service.parent = spec.parent;
      service.available = service.ideally_available = outputs[output++];
      if (shared->services[i].has_roles) service.ideally_available = outputs[output++];
      if (spec.reports_overload) {
        service.not_overloaded = service.ideally_not_overloaded = outputs[output++];
        if (shared->services[i].has_roles) service.ideally_not_overloaded = outputs[output++];
      }
      service.has_load = spec.has_load;
      service.counts_failed_requests = spec.has_load && !spec.allows_partial_outage && !spec.parent;
      service.may_be_stale = shared->services[i].may_be_stale;
      service.has_response_times = spec.has_load && spec.paths.size() == 1 && !spec.starts_at_queue;
      if (spec.has_load) {
        service.evaluation = id;
        service.first_number = number;
        service.serving = shared;
        service.vertices = components_on_paths(spec);
        number += ServiceNumbers::kCount;
      }
      service.responses = responses;
      service.support = support_of(spec, *shared);
      service.waits = collect_waits(spec);
      services.push_back(std::move(service));
    }
    for (const CompiledGroup* const group : usage_groups) {
      for (CompiledService& service : services) service.group_usages.emplace_back(group, number);
      number += GroupUsage::kCount;
    }
    return services;
  }

 private:
  std::vector<std::string> output_names(const ServingGraph& serving) const {
    std::vector<std::string> names;
    for (std::size_t i = 0; i < specs_.size(); ++i) {
      const std::string name = "service/" + specs_[i]->name;
      const bool has_ideal = serving.services[i].has_roles;
      names.push_back(name);
      if (has_ideal) names.push_back(name + "/could-be");
      if (!specs_[i]->reports_overload) continue;
      names.push_back(name + "/keeps-up");
      if (has_ideal) names.push_back(name + "/could-keep-up");
    }
    return names;
  }

  /// Registers and returns the groups on a path that have `needs_usage`, in name order.
  std::vector<const CompiledGroup*> add_usage_groups() {
    std::vector<const CompiledGroup*> usage_groups;
    for (const auto& [group, id] : groups_) {
      if (group->needs_usage && groups_on_paths_.contains(group)) usage_groups.push_back(group);
    }
    std::ranges::sort(usage_groups, GroupNameLess());
    for (const CompiledGroup* const group : usage_groups)
      serving_.usage_groups.push_back(groups_.at(group));
    return usage_groups;
  }

  /// Returns, by vertex, the component if it is a member of a group on the paths; otherwise null.
  std::vector<const CompiledComponent*> components_on_paths(const ServiceSpec& spec) const {
    std::vector<const CompiledComponent*> passed(components_.size(), nullptr);
    for (const ServiceSpec::Path& path : spec.paths) {
      for (const ServiceSpec::Step& step : path.steps) {
        for (const CompiledGroup* const group : step.groups) {
          for (const CompiledGroup::Member& member : group->members) {
            for (const CompiledComponent* const leaf : leaf_components(member)) {
              passed[static_cast<std::size_t>(vertices_.at(leaf))] = leaf;
            }
          }
        }
      }
    }
    return passed;
  }

  /// Collects the load factors of the week's peak hours. An hour is dropped if another hour has at
  /// least as much load on every route.
  void find_peak_hours() {
    std::set<std::vector<double>> hours;
    constexpr std::size_t kHours = 7 * 24;
    for (std::size_t h = 0; h < kHours; ++h) {
      std::vector<double> loads(serving_.routes.size(), 1.0);
      for (std::size_t i = 0; i < specs_.size(); ++i) {
        if (specs_[i]->hourly_load.empty()) continue;
        for (const int route : serving_.services[i].routes) {
          loads[static_cast<std::size_t>(route)] = specs_[i]->hourly_load[h];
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
      if (!is_dominated) serving_.peak_loads.push_back(loads);
    }
  }

  /// Adds all forwarders, and the links among known vertices. Other links cannot affect a route.
  void add_network() {
    for (const CompiledComponent* component : graph_.vertices) {
      if (component->forwards) add_vertex(component);
    }
    for (const NetworkGraph::Link& link : graph_.links) {
      const auto a = vertices_.find(graph_.vertices[link.a]);
      const auto b = vertices_.find(graph_.vertices[link.b]);
      if (a == vertices_.end() || b == vertices_.end()) continue;
      serving_.edges.push_back({a->second, b->second, usable_signal(*link.component),
                                ServingGraph::kAlways, link.component->latency_s});
    }
  }

  ServingGraph::Bit bit(SignalId signal) { return serving_.bit(signal); }

  /// Quantiles need one stored distribution per state; too many kinds of member make that too many.
  static bool keeps_distributions(const ServiceSpec& spec) {
    constexpr std::size_t kMaxKinds = 8;
    std::set<std::vector<double>> kinds;
    for (const ServiceSpec::Path& path : spec.paths) {
      for (const ServiceSpec::Step& step : path.steps) {
        for (const CompiledGroup* group : step.groups) {
          for (const CompiledComponent* leaf : leaf_components({nullptr, group, {}, {}, {}})) {
            if (!leaf->capacity_per_s) continue;
            std::vector<double> kind{*leaf->capacity_per_s, static_cast<double>(leaf->concurrency)};
            for (const CompiledMode& mode : leaf->modes) kind.push_back(mode.capacity_factor);
            kinds.insert(std::move(kind));
          }
        }
      }
    }
    return kinds.size() <= kMaxKinds;
  }

  static bool may_be_stale(const ServiceSpec& spec) {
    for (const ServiceSpec::Path& path : spec.paths) {
      for (const ServiceSpec::Step& step : path.steps) {
        for (const CompiledGroup* group : step.groups) {
          for (const CompiledGroup::Member& member : group->members) {
            if (member.missing_writes != kNone<CellId>) return true;
          }
        }
      }
    }
    return false;
  }

  void add_service(ServingGraph::Service service, const ServiceSpec& spec, std::size_t spec_index) {
    service.keeps_distributions = keeps_distributions(spec);
    service.may_be_stale = may_be_stale(spec);
    serving_.services.push_back(std::move(service));
    specs_.push_back(&spec);
    spec_indices_.push_back(spec_index);
  }

  ServingGraph::Route& route_at(int number) {
    return serving_.routes[static_cast<std::size_t>(number)];
  }

  static bool is_same_route(const ServiceSpec::Path& a, const ServiceSpec::Path& b) {
    return a.is_read == b.is_read && !a.miss_path && !b.miss_path &&
           std::equal(a.steps.begin(), a.steps.end(), b.steps.begin(), b.steps.end(),
                      [](const ServiceSpec::Step& one, const ServiceSpec::Step& other) {
                        return one.kind == other.kind && one.groups == other.groups;
                      });
  }

  ServingGraph::Route make_route(const ServiceSpec& spec, const ServiceSpec::Path& path,
                                 int number) {
    ServingGraph::Route route;
    for (const auto& [level, load] : spec.load_levels)
      route.load_levels.emplace_back(bit(level), load);
    for (const auto& [is_active, factor] : spec.load_factors) {
      route.load_factors.emplace_back(bit(is_active), factor);
    }
    route.client = add_vertex(spec.client);
    route.calls = add_calls(spec.calls);
    route.starts_at_queue = spec.starts_at_queue;
    route.offered_per_s = path.offered_per_s;
    for (const ServiceSpec::Step& step : path.steps) {
      ServingGraph::Step route_step{step.kind, {}};
      for (const CompiledGroup* group : step.groups) {
        route_step.groups.push_back(add_group(group));
        add_role_queries(group, number);
      }
      route.steps.push_back(std::move(route_step));
    }
    if (path.miss_path) route.hit_ratio = path.steps.back().groups.front()->hit_ratio;
    return route;
  }

  int add_vertex(const CompiledComponent* component) {
    const auto [it, inserted] = vertices_.emplace(component, static_cast<int>(vertices_.size()));
    if (!inserted) return it->second;
    const int number = it->second;
    ServingGraph::Vertex vertex;
    vertex.signal = usable_signal(*component);
    vertex.forwards = component->forwards;
    vertex.direct_attached = component->direct_attached;
    vertex.latency_s = component->latency_s;
    vertex.capacity_per_s = component->capacity_per_s;
    vertex.concurrency = component->concurrency;
    if (component->capacity_per_s) {
      for (const CompiledMode& mode : component->modes) {
        if (mode.capacity_factor < 1.0) {
          vertex.degradation_signals.emplace_back(model_.working_signal(mode.id),
                                                  mode.capacity_factor);
        }
      }
      for (const auto& size : component->resizes)
        vertex.degradation_signals.emplace_back(size.has_old_size, size.capacity_factor);
    }
    for (const CompiledComponent::ErrorSource& errors : component->error_sources) {
      if (errors.error_share > 0)
        vertex.error_shares.emplace_back(bit(errors.is_ok), errors.error_share);
    }
    serving_.vertices.push_back(std::move(vertex));
    components_.push_back(component);
    serving_.vertices[static_cast<std::size_t>(number)].must_reach =
        add_clauses(component->must_reach);
    serving_.vertices[static_cast<std::size_t>(number)].calls = add_calls(component->calls);
    return number;
  }

  int add_group(const CompiledGroup* group) {
    const auto it = groups_.find(group);
    if (it != groups_.end()) return it->second;
    ServingGraph::Group compiled;
    compiled.min_healthy = group->min_healthy;
    compiled.required_acks = group->required_acks;
    compiled.key_placement = group->key_placement;
    compiled.active_count = group->roles.active_count;
    compiled.least_connections =
        group->balancing.algorithm == CompiledGroup::LoadBalancing::Algorithm::least_connections;
    compiled.skew = group->balancing.skew;
    compiled.retried_elsewhere = group->balancing.retried_elsewhere;
    compiled.fails_after_s = group->balancing.fails_after_s;
    if (group->overload) {
      compiled.has_queue = true;
      compiled.has_backlog = bit(group->overload->has_backlog);
      compiled.on_time = bit(group->overload->on_time);
      if (group->overload->queue_has_space != kNone<SignalId>) {
        compiled.queue_has_space = bit(group->overload->queue_has_space);
      }
      compiled.retry_load_factor = group->overload->retry_load_factor;
      compiled.extra_retries_per_s = group->overload->extra_retries_per_s;
      compiled.max_load_factor = group->overload->max_load_factor;
    }
    for (const SignalId signal : group->conditions) {
      const bool is_pause = std::ranges::count(group->pause_conditions, signal) > 0;
      (is_pause ? compiled.pause_conditions : compiled.conditions).push_back(bit(signal));
    }
    for (const CompiledGroup::Member& member : group->members) {
      ServingGraph::Member m;
      if (member.component != nullptr) {
        m.vertex = add_vertex(member.component);
      } else {
        m.group = add_group(member.group);
      }
      for (const SignalId signal : member.conditions) m.conditions.push_back(bit(signal));
      const auto position = static_cast<std::size_t>(&member - group->members.data());
      const CompiledGroup::LoadBalancing& balance = group->balancing;
      if (!balance.weights.empty()) m.weight = balance.weights[position];
      if (!balance.is_backup.empty()) m.is_backup = balance.is_backup[position] != 0;
      const bool needs_signs =
          balance.algorithm == CompiledGroup::LoadBalancing::Algorithm::least_connections ||
          std::ranges::count(balance.retried_elsewhere, true) > 0;
      if (needs_signs && member.component != nullptr) add_failure_signs(*member.component, m);
      const CellId role =
          member.receives_requests != kNone<CellId> ? member.receives_requests : member.active;
      if (role != kNone<CellId>) m.active = bit(model_.nonzero_signal(role));
      if (group->replication && member.superseded != kNone<CellId>) {
        m.superseded = bit(model_.nonzero_signal(member.superseded));
      }
      if (member.cache_warm != kNone<CellId>)
        m.cache_warm = bit(model_.nonzero_signal(member.cache_warm));
      if (member.missing_writes != kNone<CellId>)
        m.missing_writes = bit(model_.nonzero_signal(member.missing_writes));
      m.ack_votes = member.ack_votes;
      compiled.members.push_back(std::move(m));
    }
    compiled.must_reach = add_clauses(group->must_reach);
    compiled.calls = add_calls(group->calls);
    serving_.groups.push_back(std::move(compiled));
    const int number = static_cast<int>(serving_.groups.size()) - 1;
    groups_.emplace(group, number);
    return number;
  }

  /// Records the bits that show a caller how `component` has failed.
  void add_failure_signs(const CompiledComponent& component, ServingGraph::Member& member) {
    if (component.domains_up != kNone<SignalId>)
      member.not_silent.push_back(bit(component.domains_up));
    for (const CompiledMode& mode : component.modes) {
      if (mode.capacity_factor < 1.0 || !mode.common_cause_mode.empty()) continue;
      using Sign = CompiledMode::FailureSign;
      if (mode.sign == Sign::silent)
        member.not_silent.push_back(bit(model_.working_signal(mode.id)));
      if (mode.sign == Sign::hangs)
        member.not_hanging.push_back(bit(model_.working_signal(mode.id)));
      if (mode.sign == Sign::errors)
        member.no_errors.push_back(bit(model_.working_signal(mode.id)));
    }
  }

  std::vector<ServingGraph::AnyOf> add_clauses(const std::vector<CompiledAnyOf>& clauses) {
    std::vector<ServingGraph::AnyOf> result;
    for (const CompiledAnyOf& clause : clauses) {
      ServingGraph::AnyOf any_of;
      for (const CompiledDependency& dependency : clause) {
        ServingGraph::Target n;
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
  std::vector<ServingGraph::AnyOf> add_calls(std::vector<CompiledAnyOf> calls) {
    std::erase_if(calls, [&](const auto& call) { return !has_load_ || !may_fail_partly(call); });
    return add_clauses(calls);
  }

  void add_role_queries(const CompiledGroup* group, int route) {
    groups_on_paths_.insert(group);
    if (group->needs_could_serve || group->members.front().active != kNone<CellId>) {
      queries_[group].push_back({route, add_group(group)});
    }
    for (const CompiledGroup::Member& member : group->members) {
      if (member.group != nullptr) add_role_queries(member.group, route);
    }
  }

  /// Adds an evaluation of whether each member could serve on each route. Without a network none is
  /// needed, because a member then only has to be usable.
  void add_could_serve(const CompiledGroup& group,
                       const std::vector<ServingGraph::RoleQuery>& queries,
                       const std::shared_ptr<const ServingGraph>& serving,
                       CouldServeSignals& could_serve) {
    if (!graph_.has_network) return;
    EvaluationSpec spec;
    spec.name = group.name + "/could-serve";
    spec.inputs = serving->inputs();
    for (std::size_t q = 0; q < queries.size(); ++q) {
      for (const CompiledGroup::Member& member : group.members) {
        spec.output_names.push_back(fmt::format("{}/{}/{}", spec.name, q, member.name()));
      }
    }
    spec.function = [serving, queries](const std::uint64_t* pattern, std::uint8_t* outputs,
                                       double*) {
      serving->evaluate_role_queries(pattern, queries, outputs);
    };
    const std::vector<SignalId> outputs = model_.add_evaluation(std::move(spec));
    auto& per_route = could_serve[&group];
    per_route.insert(per_route.end(), outputs.begin(), outputs.end());
  }

  SupportSet support_of(const ServiceSpec& spec, const ServingGraph& serving) const {
    ComponentSet support(spec.depends_on.begin(), spec.depends_on.end());
    for (const ServiceSpec::Path& path : spec.paths) {
      for (const ServiceSpec::Step& step : path.steps) {
        for (const CompiledGroup* group : step.groups) add_support(group, support);
      }
    }
    add_support(spec.must_reach, support);
    if (graph_.has_network && !serving.uses_pair_signals) {
      for (std::size_t v = 0; v < components_.size(); ++v) {
        if (serving.vertices[v].is_relevant && serving.vertices[v].forwards) {
          add_support(components_[v], support);
        }
      }
      std::set<SignalId> kept;
      for (const ServingGraph::Edge& edge : serving.edges) kept.insert(edge.signal);
      for (const NetworkGraph::Link& link : graph_.links) {
        if (kept.count(link.component->usable) != 0) add_support(link.component, support);
      }
    }
    if (serving.uses_pair_signals) return network_.service_support(components_, std::move(support));
    return SupportSet(fallible_components(support));
  }

  const NetworkGraph& graph_;
  const NetworkSupport& network_;
  ModelBuilder& model_;
  ServingGraph serving_;
  std::vector<const ServiceSpec*> specs_;
  std::vector<std::size_t> spec_indices_;
  std::map<std::size_t, std::vector<int>> route_of_path_;  ///< by index of the top-level spec
  std::map<const CompiledComponent*, int> vertices_;
  std::vector<const CompiledComponent*> components_;  ///< by vertex
  std::map<const CompiledGroup*, int> groups_;
  std::set<const CompiledGroup*> groups_on_paths_;  ///< excludes groups that are only dependencies
  bool has_load_ = false;
  std::map<const CompiledGroup*, std::vector<ServingGraph::RoleQuery>, GroupNameLess> queries_;
};

/// Adds one evaluation that computes the reachability of every pair that the builders need. A
/// network failure is then evaluated once, and after that only by the services whose pairs it
/// changes.
void compile_network(const NetworkGraph& graph,
                     const std::vector<std::unique_ptr<ServingBuilder>>& builders,
                     ModelBuilder& model) {
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs;
  for (const auto& builder : builders) {
    const auto builder_pairs = builder->queried_pairs();
    pairs.insert(pairs.end(), builder_pairs.begin(), builder_pairs.end());
  }
  const std::vector<SignalId> signals = compile_reachability("network", graph, pairs, model);
  std::size_t next = 0;
  for (const auto& builder : builders) {
    for (const auto& [a, b] : builder->queried_pairs()) builder->set_pair(a, b, signals[next++]);
  }
}

bool has_latency(const NetworkGraph& graph) {
  const auto takes_time = [](const CompiledComponent* c) { return c->latency_s > 0; };
  return std::ranges::any_of(graph.vertices, takes_time) ||
         std::ranges::any_of(graph.links, [&](const NetworkGraph::Link& link) {
           return takes_time(link.component);
         });
}

/// A member could serve if it could on any route to its group.
void merge_could_serve(const CouldServeSignals& per_route, ModelBuilder& model,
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

}  // namespace

std::vector<CompiledService> compile_services(const std::vector<ServiceSpec>& specs,
                                              const NetworkGraph& graph, ModelBuilder& model,
                                              CouldServeSignals& could_serve) {
  const std::vector<std::size_t> set_of = coupled_service_sets(specs);
  std::vector<CompiledService> services(specs.size());
  // Each service holds its own copy of the network while that is affordable, or if latencies need
  // the paths. The alternative, shared pair signals, re-examines all pairs at each failure.
  const bool any_latency = has_latency(graph);
  const bool is_large =
      graph.has_network && !any_latency && graph.vertices.size() > graph.thresholds.max_vertices;
  const bool by_pairs =
      graph.has_network && !any_latency &&
      (specs.size() * graph.vertices.size() > graph.thresholds.max_services_times_vertices ||
       (is_large && std::ranges::all_of(specs, needs_few_pairs)));

  // In a large network, simple services only need to know which members their client reaches.
  std::vector<std::size_t> simple_specs;
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> client_pairs;

  const NetworkSupport network(graph);
  std::vector<std::unique_ptr<ServingBuilder>> builders;
  std::map<std::size_t, std::size_t> builder_of;  ///< by coupled set
  std::vector<std::vector<std::size_t>> specs_of_builder;
  for (std::size_t i = 0; i < specs.size(); ++i) {
    if (!graph.has_network && !specs[i].has_load && !has_roles(specs[i])) {
      services[i] = compile_gate_service(specs[i], model);
      continue;
    }
    if (const CompiledGroup* const group = is_large ? single_group(specs[i]) : nullptr) {
      simple_specs.push_back(i);
      for (const auto& member : group->members) {
        client_pairs.emplace_back(specs[i].client, member.component);
      }
      continue;
    }
    const auto [it, inserted] = builder_of.emplace(set_of[i], builders.size());
    if (inserted) {
      builders.push_back(std::make_unique<ServingBuilder>(graph, network, model, by_pairs));
      specs_of_builder.emplace_back();
    }
    builders[it->second]->add(specs[i], i);
    specs_of_builder[it->second].push_back(i);
  }
  if (!simple_specs.empty()) {
    const std::vector<SignalId> reached =
        compile_reachability("clients", graph, client_pairs, model);
    auto next = reached.begin();
    for (const std::size_t i : simple_specs) {
      const CompiledGroup& group = *single_group(specs[i]);
      const auto end = next + static_cast<std::ptrdiff_t>(group.members.size());
      services[i] = compile_single_group_service(specs[i], group, {next, end}, network, model);
      next = end;
    }
  }
  if (by_pairs) compile_network(graph, builders, model);
  CouldServeSignals per_route;
  for (std::size_t b = 0; b < builders.size(); ++b) {
    std::vector<CompiledService> compiled = builders[b]->finish(per_route);
    for (std::size_t k = 0; k < specs_of_builder[b].size(); ++k) {
      services[specs_of_builder[b][k]] = std::move(compiled[k]);
    }
  }
  for (const CompiledService& service : services) {
    model.observe(service.available);
    if (service.not_overloaded != kNone<SignalId>) model.observe(service.not_overloaded);
  }
  merge_could_serve(per_route, model, could_serve);
  return services;
}

}  // namespace nines
