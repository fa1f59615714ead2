// Runs the passes over a `ServingGraph`, and writes the outputs of its services.
#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <utility>
#include <vector>

#include "models/serving/route_shares.hpp"
#include "models/serving/serving_pools.hpp"
#include "models/serving/serving_responses.hpp"

namespace nines {
namespace {

struct ServiceOutputPass : ResponseTimePass {
  using Service = ServingGraph::Service;

  /// Finds the serving members and the flows of all routes.
  void evaluate_routes(FailoverTiming failover) {
    set_failover(failover);
    for (std::size_t r = 0; r < graph->routes.size(); ++r) find_serving_leaves(r);
    may_be_overloaded = false;
    if (!tables->has_load) {
      flows.assign(graph->routes.size(), {});
      return;
    }
    set_offered_rates(nullptr);
    const auto has_no_errors = [&](int v) { return non_error_share(v) == 1.0; };
    // With instant failover no request goes to a failed member, and only the totals are needed.
    if (failover == FailoverTiming::instant && tables->is_lossless &&
        std::ranges::all_of(tables->vertices_with_errors, has_no_errors)) {
      for (std::size_t r = 0; r < flows.size(); ++r)
        flows[r].served_per_s = flows[r].offered_per_s * key_share_by_route[r];
      return;
    }
    solve_flows();
    if (tables->has_called_dependencies) subtract_dependency_errors();
    may_be_overloaded = any_member_is_overloaded();
  }

  /// Writes the signals of the current roles, and with roles respected also the numbers.
  void write_outputs(std::uint8_t* outputs, double* numbers,
                     ResponseDistributionRegistry& registry) {
    for (const Service& service : graph->services) {
      const bool has_deps = has_dependencies_met(service);
      RouteFlow total;
      const bool available = is_available(service, total) && has_deps;
      if (respects_roles || service.tracks_active_members)
        outputs[respects_roles ? 0 : 1] = available;
      outputs += service.tracks_active_members ? 2 : 1;
      if (!service.has_load || !respects_roles) continue;
      const bool overloaded = may_be_overloaded && std::ranges::any_of(service.routes, [&](int r) {
                                return is_overloaded(to_index(r));
                              });
      ServiceStateMetrics out;
      out.offered_per_s = total.offered_per_s * service.request_share;
      out.available = available ? 1.0 : 0.0;
      if (has_deps) {
        out.served_per_s = total.served_per_s * service.request_share;
        add_outdated_responses(service, out);
        if (overloaded) {
          out.mean_response_s = std::numeric_limits<double>::infinity();
        } else {
          set_response_time(service, registry, out);
        }
      }
      out.write(numbers);
      numbers += ServiceStateMetrics::kFieldCount;
    }
    if (respects_roles) write_group_usages(numbers);
  }

  bool has_dependencies_met(const Service& service) {
    return are_on(service.conditions) &&
           dependencies_met(graph->routes[to_index(service.routes.front())].client,
                            service.network_dependencies);
  }

  /// True if enough of the service's routes serve. Sets `total` to the sum of their flows.
  bool is_available(const Service& service, RouteFlow& total) const {
    bool available = true;
    std::array<RouteFlow, 2> totals;  // by `is_read`
    const auto serves_enough = [&](const RouteFlow& flow) {
      return flow.served_per_s > 0 && flow.served_per_s >= service.min_served_share *
                                                               flow.offered_per_s *
                                                               (1.0 - kShareTolerance);
    };
    for (std::size_t i = 0; i < service.routes.size(); ++i) {
      const auto r = to_index(service.routes[i]);
      const RouteFlow& flow = flows[r];
      if (graph->routes[r].starts_at_queue) available = available && is_route_available(r);
      if (service.has_load && !(flow.offered_per_s > 0)) continue;
      const bool is_partial = service.has_load && service.allows_partial_outage;
      const bool all_keys = key_share_by_route[r] == 1.0;
      available =
          available && (is_partial || (all_keys && (!service.has_load || serves_enough(flow))));
      totals[service.is_read[i]].offered_per_s += flow.offered_per_s;
      totals[service.is_read[i]].served_per_s += flow.served_per_s;
    }
    for (const RouteFlow& flow : totals) {
      if (flow.offered_per_s > 0) available = available && serves_enough(flow);
    }
    total = {totals[0].offered_per_s + totals[1].offered_per_s,
             totals[0].served_per_s + totals[1].served_per_s};
    return available;
  }

  /// Adds to `out` the responses of former primaries, and of replicas with missing writes.
  void add_outdated_responses(const Service& service, ServiceStateMetrics& out) {
    if (out.served_per_s > 0) {
      out.to_old_primary_per_s =
          out.served_per_s * old_primary_request_share(to_index(service.routes.front()));
    }
    if (!service.may_serve_stale_reads) return;
    for (const int route : service.routes) {
      const double served_per_s = flows[to_index(route)].served_per_s;
      if (!(served_per_s > 0)) continue;
      out.stale_per_s +=
          service.request_share * served_per_s * stale_response_share(to_index(route));
    }
  }

  /// Sets the mean response time in `out`, and the distribution if the service stores it.
  void set_response_time(const Service& service, ResponseDistributionRegistry& registry,
                         ServiceStateMetrics& out) {
    const std::size_t r = to_index(service.routes.front());
    if (!(out.served_per_s > 0) || service.routes.size() != 1 || graph->routes[r].starts_at_queue)
      return;
    const std::vector<double>& response = response_times(r).values();
    if (service.stores_response_distributions) {
      const auto [id, mean_s] = registry.intern_unless_saturated(response);
      out.response_distribution_id = id;
      out.mean_response_s = mean_s;
    } else {
      out.mean_response_s = ResponseTimeDistribution::from_vector(response).mean_s();
    }
  }

  GroupUsage group_usage(const Group& group) const {
    GroupUsage usage;
    for (const Member& member : group.members) {
      if (member.vertex < 0 || !is_up(member.vertex)) continue;
      // A member that is kept out of use takes no part of the other members' queues.
      const double member_load = tables->has_load ? load[to_index(member.vertex)] : 0.0;
      const bool is_idle_backup = member.is_backup && member_load == 0.0;
      if (is_idle_backup || (member.may_fail_checks && !is_on(member.active))) continue;
      const double count = count_of(member.vertex);
      const double demand = member_load / current_capacity_per_s(member.vertex);
      usage.demanded_member_equivalents += demand * count;
      usage.busy_member_equivalents +=
          (has_queued_requests(group) ? 1.0 : std::min(1.0, demand)) * count;
      usage.up_member_count += count;
    }
    return usage;
  }

  /// Writes the usage of each group whose utilisation is needed, starting at `number`.
  void write_group_usages(double* number) const {
    for (const int g : graph->utilisation_group_indices) {
      const GroupUsage usage = group_usage(group_at(g));
      *number++ = usage.busy_member_equivalents;
      *number++ = usage.demanded_member_equivalents;
      *number++ = usage.up_member_count;
    }
  }

  // ---- Which members could serve ----

  /// Writes for each member of the query's group whether it could serve. Returns the next output.
  std::uint8_t* write_could_serve(const ServingGraph::CouldServeQuery& query,
                                  std::uint8_t* outputs) {
    // Before this group's step only active members serve. From it on, any member could be active.
    standbys_serve.assign(graph->groups.size(), 0);
    any_member_suffices.assign(graph->groups.size(), 0);
    forget_dependency_states();
    std::size_t leaf = tables->leaves_by_route[to_index(query.route)].begin;
    bool found = false;
    for (const RouteStep& step : graph->routes[to_index(query.route)].steps) {
      for (const int g : step.groups) {
        found = found || find_first_leaf(g, query.group, leaf);
        let_one_member_suffice(g, query.group);
      }
      if (!found) continue;
      for (const int g : step.groups) allow_standbys_to_serve(g);
    }
    find_serving_leaves(to_index(query.route), standbys_serve.data());
    for (const Member& member : group_at(query.group).members) {
      *outputs++ = any_leaf_live(leaves_of(member, leaf)) ? 1 : 0;
      leaf = leaves_of(member, leaf).end;
    }
    return outputs;
  }

  /// Advances `leaf` past the leaves of `outer` that precede `target`. False if `target` is absent.
  bool find_first_leaf(int outer, int target, std::size_t& leaf) const {
    if (outer == target) return true;
    for (const Member& member : group_at(outer).members) {
      if (member.vertex >= 0) {
        ++leaf;
      } else if (find_first_leaf(member.group, target, leaf)) {
        return true;
      }
    }
    return false;
  }

  /// Lets inactive members serve in group `g` and all groups nested in it.
  void allow_standbys_to_serve(int g) {
    standbys_serve[to_index(g)] = 1;
    for (const Member& member : group_at(g).members) {
      if (member.group >= 0) allow_standbys_to_serve(member.group);
    }
  }

  /// Lets a single member suffice in group `target`, and in the groups between it and `g`. Returns
  /// false if `g` does not contain `target`.
  bool let_one_member_suffice(int g, int target) {
    const bool found =
        g == target || std::ranges::any_of(group_at(g).members, [&](const Member& m) {
          return m.group >= 0 && let_one_member_suffice(m.group, target);
        });
    if (found) any_member_suffices[to_index(g)] = 1;
    return found;
  }

  bool may_be_overloaded = false;
  std::vector<std::uint8_t> standbys_serve;  ///< by group
};

/// Returns this thread's pass, started on `graph`.
ServiceOutputPass& start_pass(const ServingGraph& graph, const std::uint64_t* input_bits) {
  thread_local ServiceOutputPass pass;
  pass.start(graph, input_bits);
  return pass;
}

void raise_downstream_delay_to(ServingGraph& graph, int group, double downstream_delay_s) {
  ServingGraph::Group& entry = graph.groups[to_index(group)];
  entry.downstream_delay_s = std::max(entry.downstream_delay_s, downstream_delay_s);
  for (const ServingGraph::Member& member : entry.members) {
    if (member.group >= 0) raise_downstream_delay_to(graph, member.group, downstream_delay_s);
  }
}

}  // namespace

void evaluate_each_vertex(const ServingGraph& graph, const std::uint64_t* input_bits,
                          std::uint8_t* outputs, double* numbers,
                          ResponseDistributionRegistry& registry) {
  ServiceOutputPass& pass = start_pass(graph, input_bits);
  pass.evaluate_routes(FailoverTiming::actual);
  pass.write_outputs(outputs, numbers, registry);
  if (!graph.tables().tracks_active_members) return;
  pass.evaluate_routes(FailoverTiming::instant);
  pass.write_outputs(outputs, numbers, registry);
}

void ServingGraph::evaluate(const std::uint64_t* input_bits, std::uint8_t* outputs, double* numbers,
                            ResponseDistributionRegistry& registry) const {
  if (!pools_) return evaluate_each_vertex(*this, input_bits, outputs, numbers, registry);
  thread_local PooledInputs pooled;
  pooled.assign(*pools_, input_bits);
  evaluate_each_vertex(pools_->reductions[pooled.reduction()].graph, pooled.words(), outputs,
                       numbers, registry);
}

std::vector<double> ServingGraph::utilisation_by_vertex(const std::uint64_t* input_bits,
                                                        const std::vector<double>* loads) const {
  std::vector<double> utilisation(vertices.size(), -1.0);
  if (tables_->vertices_with_capacity.empty()) return utilisation;
  ServiceOutputPass& pass = start_pass(*this, input_bits);
  pass.set_failover(FailoverTiming::actual);
  for (std::size_t r = 0; r < routes.size(); ++r) pass.find_serving_leaves(r);
  pass.set_offered_rates(loads);
  pass.solve_flows();
  for (const int v : tables_->vertices_with_capacity) {
    const double load = pass.load[to_index(v)];
    const double capacity = pass.current_capacity_per_s(v);
    const bool is_full = !(load < capacity) || (pass.is_backlogged(v) && load > 0);
    utilisation[to_index(v)] = is_full ? 1.0 : load / capacity;
  }
  return utilisation;
}

void ServingGraph::evaluate_reachability(const std::uint64_t* input_bits,
                                         const std::vector<std::pair<int, int>>& pairs,
                                         std::uint8_t* outputs) const {
  NetworkState& network = start_pass(*this, input_bits).network;
  for (const auto& [a, b] : pairs)
    *outputs++ = a == b ? network.share_first_segment(a, b) : network.are_connected(a, b);
}

void ServingGraph::evaluate_could_serve(const std::uint64_t* input_bits,
                                        const std::vector<CouldServeQuery>& queries,
                                        std::uint8_t* outputs) const {
  ServiceOutputPass& pass = start_pass(*this, input_bits);
  pass.set_failover(FailoverTiming::actual);
  for (const CouldServeQuery& query : queries) outputs = pass.write_could_serve(query, outputs);
}

RouteShares evaluate_route_shares(const ServingGraph& graph, const std::uint64_t* input_bits,
                                  FailoverTiming failover) {
  const ServingGraph::Route& route = graph.routes.front();
  const ServingGraph::Service& service = graph.services.front();
  ServiceOutputPass& pass = start_pass(graph, input_bits);
  pass.set_failover(failover);
  pass.find_serving_leaves(0);
  RouteShares out;
  out.dependencies_met = pass.has_dependencies_met(service);
  out.is_available = pass.is_route_available(0);
  if (!out.is_available) return out;
  out.key_share = pass.key_share_by_route[0];
  if (!service.has_load || route.steps.empty()) return out;
  pass.flows.assign(1, {1.0, 1.0});
  pass.prepare_flows();
  const ServiceOutputPass::StepGroup* groups = pass.step_groups_of(0);
  for (const ServingGraph::RouteStep& step : route.steps) {
    const bool is_all = step.kind == ServingGraph::RouteStep::Kind::all;
    const std::size_t first = out.leaves_by_stage.size();
    out.leaves_by_stage.resize(first + (is_all ? step.groups.size() : 1));
    pass.route_through_step(step, groups, 1.0, [&](std::size_t k, int v, double share, double) {
      out.leaves_by_stage[first + (is_all ? k : 0)].push_back(
          {v, share, pass.served_share[to_index(v)], pass.current_capacity_per_s(v)});
    });
    groups += step.groups.size();
  }
  if (graph.tables().has_called_dependencies) pass.subtract_dependency_errors();
  out.call_success_share = pass.flows[0].served_per_s;
  out.depends_on_load = pass.shares_depend_on_load;
  out.warm_share = pass.cache_hit_share(0, 1.0);
  if (failover == FailoverTiming::instant) return out;
  out.old_primary_share = pass.old_primary_request_share(0);
  if (service.may_serve_stale_reads) out.stale_share = pass.stale_response_share(0);
  out.network_latency_s = pass.round_trip_latency_s(0);
  out.retry_delays = pass.retry_delays(0);
  return out;
}

void compute_downstream_delays(ServingGraph& graph) {
  if (!graph.tables().has_least_connections) return;
  const std::vector<std::uint64_t> all_inputs_on(graph.input_signals().size() / 64 + 1,
                                                 ~std::uint64_t{0});
  ServiceOutputPass& pass = start_pass(graph, all_inputs_on.data());
  const bool has_latency = graph.tables().has_latency && !graph.uses_shared_reachability;
  for (const ServingGraph::Route& route : graph.routes) {
    std::vector<std::vector<int>> leaves{{route.client}};
    for (const ServingGraph::RouteStep& step : route.steps) {
      leaves.emplace_back();
      for (const int g : step.groups) append_leaf_vertices(graph, g, leaves.back());
    }
    double downstream_s = 0.0;
    for (std::size_t k = route.steps.size(); k > 0; --k) {
      const double round_trip_s =
          has_latency ? 2.0 * pass.mean_latency_s(leaves[k - 1], leaves[k]) : 0.0;
      for (const int g : route.steps[k - 1].groups)
        raise_downstream_delay_to(graph, g, round_trip_s + downstream_s);
      double service_time_s = 0.0;
      for (const int v : leaves[k]) {
        const ServingGraph::Vertex& member = graph.vertices[to_index(v)];
        service_time_s += member.capacity_per_s ? member.concurrency / *member.capacity_per_s : 0.0;
      }
      downstream_s += round_trip_s + service_time_s / static_cast<double>(leaves[k].size());
    }
  }
}

}  // namespace nines
