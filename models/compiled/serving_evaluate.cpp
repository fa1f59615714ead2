// Last pass: computes latencies, response times and staleness, and writes the evaluation's outputs.
#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <set>

#include <boost/graph/dijkstra_shortest_paths.hpp>
#include <boost/graph/filtered_graph.hpp>
#include <boost/property_map/function_property_map.hpp>

#include "engine/base/check.hpp"
#include "models/compiled/serving_calls.hpp"

namespace nines {

struct ServingGraph::ResponsePass : FlowPass {
  using FlowPass::FlowPass;

  /// Returns the flows of all routes, less the requests that fail in their dependencies.
  std::vector<RouteFlow> flows_with_calls(const std::vector<LiveLeaves>& live,
                                          const RoleMask& roles, std::vector<double>& load,
                                          std::vector<double>& served_share) const {
    std::vector<RouteFlow> result = solve_flows(live, roles, load, served_share);
    for (std::size_t r = 0; graph.has_calls_ && r < result.size(); ++r) {
      if (result[r].served_per_s > 0)
        result[r].served_per_s *=
            CallPass(*this, roles, served_share).success_share(graph.routes[r], live[r]);
    }
    return result;
  }

  /// Returns the mean one-way latency over all connected pairs of `from` and `to`. Latency is
  /// symmetric, so the search starts from the smaller set.
  double mean_latency_s(const Small<int>& from, const Small<int>& to) const {
    if (to.size() < from.size()) return mean_latency_s(to, from);
    double sum = 0.0;
    int pairs = 0;
    for (const int source : from) {
      const std::vector<double> distance = distances_s(source);
      for (const int target : to) {
        const double d = distance[to_index(target)];
        if (d >= kUnreachable) continue;
        sum += d;
        ++pairs;
      }
    }
    return pairs > 0 ? sum / pairs : 0.0;
  }

  static constexpr double kUnreachable = std::numeric_limits<double>::max();

  /// Returns the shortest one-way latency from `from` to each vertex, or kUnreachable.
  std::vector<double> distances_s(int from) const {
    const LatencyGraph& latencies = *graph.latency_graph_;
    const auto origin = to_index(from);
    // End points do not forward.
    const auto is_passable = [&](const LatencyGraph::edge_descriptor& e) {
      const std::size_t a = boost::source(e, latencies);
      return (a == origin || is_forwarding(static_cast<int>(a))) &&
             is_on(pattern, graph.edges[latencies[e]].usable);
    };
    const auto cost = [&](const LatencyGraph::edge_descriptor& e) {
      const std::size_t a = boost::source(e, latencies);
      return graph.edges[latencies[e]].latency_s +
             (a == origin ? 0.0 : graph.vertices[a].latency_s);
    };
    const std::function<bool(const LatencyGraph::edge_descriptor&)> predicate = is_passable;
    const boost::filtered_graph passable(latencies, predicate);
    std::vector<double> distance(graph.vertices.size());
    boost::dijkstra_shortest_paths(
        passable, origin,
        boost::weight_map(boost::make_function_property_map<LatencyGraph::edge_descriptor>(cost))
            .distance_map(boost::make_iterator_property_map(
                distance.begin(), boost::get(boost::vertex_index, latencies))));
    return distance;
  }

  /// Returns the one-way latency to the farthest member whose acknowledgement is required, averaged
  /// over the `serving` members.
  double ack_latency_s(const Small<int>& serving, const Group& group) const {
    double sum = 0.0;
    int count = 0;
    for (const int server : serving) {
      const std::vector<double> distance = distances_s(server);
      std::vector<std::pair<double, int>> peers;  // (latency, votes)
      int peer_votes = 0;
      int own_votes = 1;
      for (const Member& member : group.members) {
        if (member.vertex == server) own_votes = std::max(own_votes, member.ack_votes);
        if (member.vertex < 0 || member.vertex == server || member.ack_votes == 0) continue;
        peer_votes += member.ack_votes;
        const double d = distance[to_index(member.vertex)];
        if (is_up[to_index(member.vertex)] != 0 && d < kUnreachable)
          peers.emplace_back(d, member.ack_votes);
      }
      const int needed = std::min(group.required_acks - own_votes, peer_votes);
      if (needed <= 0) continue;
      std::sort(peers.begin(), peers.end());
      int votes = 0;
      const auto last = std::find_if(peers.begin(), peers.end(), [&](const auto& other) {
        return (votes += other.second) >= needed;
      });
      if (last == peers.end()) continue;
      sum += last->first;
      ++count;
    }
    return count > 0 ? sum / count : 0.0;
  }

  /// Returns the share of requests that can reach only a former primary of a group on the route,
  /// assuming that all senders in the previous step send equally.
  double old_primary_share(const Route& route, const LiveLeaves& live) const {
    Small<int> from;
    if (!route.starts_at_queue) from.push_back(route.client);
    std::size_t first = 0;
    double largest = 0.0;
    for (const Step& step : route.steps) {
      Small<int> combined;
      for (const int g : step.groups) {
        const auto end = first + static_cast<std::size_t>(group_at(g).leaf_count);
        const Small<int> to = live_vertices(live, first, end);
        largest = std::max(largest, old_primary_share(group_at(g), from, live, first));
        combined.insert(combined.end(), to.begin(), to.end());
        first = end;
      }
      from = std::move(combined);
    }
    return largest;
  }
  double old_primary_share(const Group& group, const Small<int>& from, const LiveLeaves& live,
                           std::size_t first) const {
    Small<int> old_primaries;
    Small<int> new_primaries;
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      const Member& member = group.members[m];
      if (member.vertex < 0 || member.superseded == kAlways) return 0.0;
      if (live.is_live[first + m] == 0) continue;
      (is_on(pattern, member.superseded) ? old_primaries : new_primaries).push_back(member.vertex);
    }
    if (old_primaries.empty()) return 0.0;
    if (new_primaries.empty()) return 1.0;
    if (!graph.has_network) return 0.0;
    const auto reached = [&](const ReachSet& reach, const Small<int>& targets) {
      return std::any_of(targets.begin(), targets.end(), [&](int v) { return reaches(reach, v); });
    };
    double only_old = 0.0;
    double senders = 0.0;
    for (const int sender : from) {
      const ReachSet reach = reach_of(Small<int>{sender});
      const bool reaches_new = reached(reach, new_primaries);
      if (!reaches_new && !reached(reach, old_primaries)) continue;
      senders += 1.0;
      only_old += reaches_new ? 0.0 : 1.0;
    }
    return senders > 0 ? only_old / senders : 0.0;
  }

  /// Returns the share of requests that a replica with missing writes answers.
  double stale_share(const Route& route, const LiveLeaves& live, const RoleMask& roles,
                     double offered_per_s, const std::vector<double>& served_share) const {
    double largest = 0.0;
    double flow = offered_per_s;
    std::size_t first = 0;
    for (const Step& step : route.steps) {
      const double inflow = flow;
      std::vector<double> stale(step.groups.size(), 0.0);
      std::vector<double> total(step.groups.size(), 0.0);
      flow = pass_through(
          step, first, live, roles, flow, served_share, [&](std::size_t k, int v, double share) {
            total[k] += share;
            for (const Member& member : group_at(step.groups[k]).members) {
              const bool is_stale =
                  member.missing_writes != kAlways && is_on(pattern, member.missing_writes);
              if (member.vertex == v && is_stale) stale[k] += share;
            }
          });
      double stale_flow = 0.0;
      double total_flow = 0.0;
      for (std::size_t k = 0; k < step.groups.size(); ++k) {
        const Group& group = group_at(step.groups[k]);
        const double share = group.required_acks > 1 ? stale_quorum_share(group, first, live)
                             : total[k] > 0          ? stale[k] / total[k]
                                                     : 0.0;
        if (inflow > 0 && step.kind != Step::Kind::any) largest = std::max(largest, share);
        stale_flow += share * total[k];
        total_flow += total[k];
        first += static_cast<std::size_t>(group.leaf_count);
      }
      if (step.kind == Step::Kind::any && total_flow > 0) {
        largest = std::max(largest, stale_flow / total_flow);
      }
    }
    return largest;
  }

  /// Returns the probability that every member of a random read quorum is missing writes.
  double stale_quorum_share(const Group& group, std::size_t first, const LiveLeaves& live) const {
    int available = 0;
    int stale = 0;
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      if (live.is_live[first + m] == 0) continue;
      ++available;
      const Bit bit = group.members[m].missing_writes;
      stale += bit != kAlways && is_on(pattern, bit) ? 1 : 0;
    }
    double share = 1.0;
    for (int i = 0; i < group.required_acks; ++i) {
      share *= std::max(0.0, static_cast<double>(stale - i)) / std::max(1, available - i);
    }
    return share;
  }

  double latency_s(const Route& route, const LiveLeaves& live) const {
    if (!graph.has_latency_) return 0.0;
    double total = 0.0;
    Small<int> from{route.client};
    std::size_t first = 0;
    for (const Step& step : route.steps) {
      Small<int> combined;
      for (const int g : step.groups) {
        const auto end = first + static_cast<std::size_t>(group_at(g).leaf_count);
        const Small<int> to = live_vertices(live, first, end);
        if (step.kind == Step::Kind::all) total += mean_latency_s(from, to);
        if (group_at(g).required_acks > 1) total += ack_latency_s(to, group_at(g));
        combined.insert(combined.end(), to.begin(), to.end());
        first = end;
      }
      if (step.kind != Step::Kind::all) total += mean_latency_s(from, combined);
      from = std::move(combined);
    }
    return 2.0 * total;
  }

  ResponseDistribution response_distribution(const Route& route, const LiveLeaves& live,
                                             const RoleMask& roles, double offered_per_s,
                                             const std::vector<double>& load,
                                             const std::vector<double>& served_share) const {
    ResponseDistribution result;
    double flow = offered_per_s;
    std::size_t first = 0;
    for (const Step& step : route.steps) {
      // An `all` step has one stage per group; any other step is a single stage.
      const bool is_all = step.kind == Step::Kind::all;
      std::vector<std::map<std::vector<double>, double>> stages(is_all ? step.groups.size() : 1);
      const double inflow = flow;
      flow = pass_through(step, first, live, roles, flow, served_share,
                          [&](std::size_t k, int v, double share) {
                            std::vector<double> queue_key;  // empty: no service time
                            if (vertex_at(v).capacity_per_s) {
                              queue_key = {load[to_index(v)], capacity_of(v),
                                           static_cast<double>(vertex_at(v).concurrency)};
                            }
                            stages[is_all ? k : 0][queue_key] += share / inflow;
                          });
      for (const auto& choices : stages) {
        QueueStage stage;
        double total_weight = 0.0;  // below 1 if some requests hit a failed member
        for (const auto& [queue_key, weight] : choices) total_weight += weight;
        for (const auto& [queue_key, weight] : choices) {
          QueueStage::Member choice{
              total_weight < 1.0 - kRoundingTolerance ? weight / total_weight : weight,
              !queue_key.empty(),
              {}};
          if (choice.has_queue)
            choice.queue = MmcQueue(queue_key[0], queue_key[1], static_cast<int>(queue_key[2]));
          stage.members.push_back(choice);
        }
        result.stages.push_back(std::move(stage));
      }
      for (const int g : step.groups) first += static_cast<std::size_t>(group_at(g).leaf_count);
    }
    result.latency_s = latency_s(route, live);
    return result;
  }

  /// True if requests to `step` meet an existing backlog, whatever the members' current capacity.
  bool meets_backlog(const Step& step, std::size_t first, const LiveLeaves& live) const {
    for (const int g : step.groups) {
      const Group& group = group_at(g);
      const auto end = first + static_cast<std::size_t>(group.leaf_count);
      const bool is_backlogged = is_busy(pattern, group) || !is_on(pattern, group.on_time);
      for (; first < end; ++first) {
        if (is_backlogged && live.is_live[first] != 0 &&
            vertex_at(live.vertex[first]).capacity_per_s)
          return true;
      }
    }
    return false;
  }

  /// True if requests on `route` meet a backlog, or pass a saturated member, whose queue grows
  /// without limit.
  bool is_overloaded(const Route& route, const LiveLeaves& live, const RoleMask& roles, double flow,
                     const std::vector<double>& load,
                     const std::vector<double>& served_share) const {
    bool any = false;
    std::size_t first = 0;
    for (const Step& step : route.steps) {
      if (!live.is_available || !(flow > 0) || any) return any;
      any = meets_backlog(step, first, live);
      flow = pass_through(
          step, first, live, roles, flow, served_share, [&](std::size_t, int v, double) {
            any = any || (vertex_at(v).capacity_per_s &&
                          MmcQueue::is_saturating(load[to_index(v)] / capacity_of(v)));
          });
      for (const int g : step.groups) first += static_cast<std::size_t>(group_at(g).leaf_count);
    }
    return any;
  }
  bool is_overloaded(const Service& service, const std::vector<LiveLeaves>& live,
                     const RoleMask& roles, const std::vector<RouteFlow>& flows,
                     const std::vector<double>& load,
                     const std::vector<double>& served_share) const {
    if (!service.reports_overload && !service.has_load) return false;  // result not needed
    return std::any_of(service.routes.begin(), service.routes.end(), [&](int route) {
      const std::size_t r = to_index(route);
      return is_overloaded(graph.routes[r], live[r], roles, flows[r].offered_per_s, load,
                           served_share);
    });
  }

  GroupUsage group_usage(const Group& group, const std::vector<double>& load) const {
    GroupUsage usage;
    for (const Member& member : group.members) {
      if (member.vertex < 0 || is_up[to_index(member.vertex)] == 0) continue;
      const double demand = load[to_index(member.vertex)] / capacity_of(member.vertex);
      usage.demand += demand;
      usage.busy += is_busy(pattern, group) ? 1.0 : std::min(1.0, demand);
      usage.serving += 1.0;
    }
    return usage;
  }

  /// True if enough of the service's routes serve. Fills `totals`, which is indexed by `is_read`.
  bool is_available(const Service& service, const std::vector<LiveLeaves>& live,
                    const std::vector<RouteFlow>& flows, std::array<RouteFlow, 2>& totals) const {
    bool available = true;
    const auto serves_enough = [&](const RouteFlow& flow) {
      return flow.served_per_s > 0 && flow.served_per_s >= service.min_served_share *
                                                               flow.offered_per_s *
                                                               (1.0 - kRoundingTolerance);
    };
    for (std::size_t i = 0; i < service.routes.size(); ++i) {
      const auto r = to_index(service.routes[i]);
      const RouteFlow& flow = flows[r];
      if (graph.routes[r].starts_at_queue) available = available && live[r].is_available;
      if (service.has_load && !(flow.offered_per_s > 0)) continue;
      const bool is_partial = service.has_load && service.allows_partial_outage;
      const bool all_keys = live[r].is_available && live[r].key_share == 1.0;
      available =
          available && (is_partial || (all_keys && (!service.has_load || serves_enough(flow))));
      RouteFlow& total = totals[service.is_read[i]];
      total.offered_per_s += flow.offered_per_s;
      total.served_per_s += flow.served_per_s;
    }
    for (const RouteFlow& flow : totals) {
      if (flow.offered_per_s > 0) available = available && serves_enough(flow);
    }
    return available;
  }
};

void ServingGraph::evaluate(const std::uint64_t* pattern, std::uint8_t* outputs, double* numbers,
                            ResponseRegistry& registry) const {
  const bool any_roles = std::ranges::any_of(services, &Service::has_roles);
  const bool any_load = std::ranges::any_of(services, &Service::has_load);
  for (const bool use_roles : {true, false}) {
    if (!use_roles && !any_roles) break;
    ResponsePass pass(*this, pattern, use_roles);
    const ResponsePass::RoleMask roles(groups.size(), use_roles ? 1 : 0);
    std::vector<ResponsePass::LiveLeaves> live;
    for (const Route& route : routes) live.push_back(pass.find_live_leaves(route, roles));
    if (any_load) pass.compute_arrivals(live);
    std::vector<double> load;
    std::vector<double> served_share;
    const std::vector<ResponsePass::RouteFlow> flows =
        any_load ? pass.flows_with_calls(live, roles, load, served_share)
                 : std::vector<ResponsePass::RouteFlow>(routes.size());
    std::vector<std::optional<ResponseDistribution>> responses(routes.size());
    std::size_t output = 0;
    double* number = numbers;
    for (const Service& service : services) {
      const bool has_deps = all_on(pattern, service.conditions) &&
                            pass.dependencies_met(routes[to_index(service.routes.front())].client,
                                                  service.must_reach);
      std::array<ResponsePass::RouteFlow, 2> totals;
      const bool available = pass.is_available(service, live, flows, totals) && has_deps;
      const double offered = totals[0].offered_per_s + totals[1].offered_per_s;
      const double served = totals[0].served_per_s + totals[1].served_per_s;
      const auto emit = [&](bool value) {  // the second output assumes instant failover
        if (use_roles || service.has_roles) outputs[output + (use_roles ? 0 : 1)] = value;
        output += service.has_roles ? 2 : 1;
      };
      emit(available);
      const bool overloaded = pass.is_overloaded(service, live, roles, flows, load, served_share);
      if (service.reports_overload) emit(available && !overloaded);
      if (!service.has_load || !use_roles) continue;
      ServiceNumbers out;
      out.offered_per_s = offered * service.request_share;
      out.served_per_s = has_deps ? served * service.request_share : 0.0;
      out.available = available ? 1.0 : 0.0;
      const std::size_t r = to_index(service.routes[0]);
      if (out.served_per_s > 0) {
        out.to_old_primary_per_s = out.served_per_s * pass.old_primary_share(routes[r], live[r]);
      }
      for (const int route : service.routes) {
        const auto i = to_index(route);
        if (!service.may_be_stale || !has_deps || !(flows[i].served_per_s > 0)) continue;
        out.stale_per_s +=
            service.request_share * flows[i].served_per_s *
            pass.stale_share(routes[i], live[i], roles, flows[i].offered_per_s, served_share);
      }
      if (has_deps && overloaded) {
        out.response_s = std::numeric_limits<double>::infinity();
      } else if (out.served_per_s > 0 && service.routes.size() == 1 && !routes[r].starts_at_queue) {
        std::optional<ResponseDistribution>& response = responses[r];  // services may share a route
        if (!response)
          response =
              pass.response_distribution(routes[r], live[r], roles, offered, load, served_share);
        out.response_s = response->mean_s();
        if (service.keeps_distributions && !response->is_saturated())
          out.response_id = registry.intern(*response);
      }
      out.write(number);
      number += ServiceNumbers::kCount;
    }
    for (std::size_t g = 0; use_roles && g < usage_groups.size(); ++g) {
      const GroupUsage usage = pass.group_usage(groups[to_index(usage_groups[g])], load);
      for (const double value : {usage.busy, usage.demand, usage.serving}) *number++ = value;
    }
  }
}

std::vector<double> ServingGraph::utilisation(const std::uint64_t* pattern,
                                              const std::vector<double>* loads) const {
  ResponsePass pass(*this, pattern, true);
  pass.loads = loads;
  const ResponsePass::RoleMask roles(groups.size(), 1);
  std::vector<ResponsePass::LiveLeaves> live;
  for (const Route& route : routes) live.push_back(pass.find_live_leaves(route, roles));
  pass.compute_arrivals(live);
  std::vector<double> load;
  std::vector<double> served_share;
  pass.solve_flows(live, roles, load, served_share);
  const std::vector<std::uint8_t> busy = pass.busy_members();
  for (std::size_t v = 0; v < vertices.size(); ++v) {
    if (busy[v] != 0 && load[v] > 0) load[v] = 1e300;  // a backlog keeps it fully busy
    const double capacity = pass.capacity_of(static_cast<int>(v));
    load[v] = !vertices[v].capacity_per_s ? -1.0 : load[v] < capacity ? load[v] / capacity : 1.0;
  }
  return load;
}

void ServingGraph::evaluate_pairs(const std::uint64_t* pattern,
                                  const std::vector<std::pair<int, int>>& pairs,
                                  std::uint8_t* outputs) const {
  const ResponsePass pass(*this, pattern, true);
  // Tests `predicate` on each segment that vertex `v` is in or has a working link to.
  const auto any_segment = [&](int v, auto predicate) {
    if (pass.is_forwarding(v) && predicate(pass.segment[to_index(v)])) return true;
    for (const auto& [edge, other] : neighbours_[to_index(v)]) {
      if (pass.is_forwarding(other) && is_on(pattern, edges[to_index(edge)].usable) &&
          predicate(pass.segment[to_index(other)])) {
        return true;
      }
    }
    return false;
  };
  for (const auto& [a, b] : pairs) {
    bool reached = false;
    for (const auto& [edge, other] : neighbours_[to_index(a)]) {
      reached = reached || (other == b && is_on(pattern, edges[to_index(edge)].usable));
    }
    const int other_end = b;
    reached = reached || any_segment(a, [&](int segment) {
                return any_segment(other_end, [&](int other) { return other == segment; });
              });
    *outputs++ = reached ? 1 : 0;
  }
}

void ServingGraph::evaluate_role_queries(const std::uint64_t* pattern,
                                         const std::vector<RoleQuery>& queries,
                                         std::uint8_t* outputs) const {
  ResponsePass pass(*this, pattern, true);
  for (const RoleQuery& query : queries) {
    const Route& route = routes[to_index(query.route)];
    // Roles apply before this group's step. From that step on, any member could become active.
    ResponsePass::RoleMask roles(groups.size(), 1);
    std::size_t first = 0;
    std::size_t leaf = 0;
    bool found = false;
    for (const Step& step : route.steps) {
      for (const int g : step.groups) {
        if (!found && find_first_leaf(g, query.group, leaf)) {
          found = true;
          first = leaf;
        }
      }
      if (!found) continue;
      for (const int g : step.groups) pass.ignore_roles(g, roles);
    }
    pass.any_member_suffices.assign(groups.size(), 0);
    for (const Step& step : route.steps) {
      for (const int g : step.groups) pass.relax_min_healthy(g, query.group);
    }
    const ResponsePass::LiveLeaves live = pass.find_live_leaves(route, roles);
    for (const Member& member : groups[to_index(query.group)].members) {
      const std::size_t size =
          member.vertex >= 0 ? 1
                             : static_cast<std::size_t>(groups[to_index(member.group)].leaf_count);
      *outputs++ = ResponsePass::any_live(live, first, size) ? 1 : 0;
      first += size;
    }
  }
}

void ServingGraph::raise_overhead(int group, double overhead_s) {
  Group& entry = groups[to_index(group)];
  entry.overhead_s = std::max(entry.overhead_s, overhead_s);
  for (const Member& member : entry.members) {
    if (member.group >= 0) raise_overhead(member.group, overhead_s);
  }
}

/// Sets each group's `overhead_s`: the time, with everything up, that a request holds a connection
/// beyond the member's own service time. That is the round trip plus all later steps.
void ServingGraph::compute_overheads() {
  if (std::none_of(groups.begin(), groups.end(),
                   [](const Group& g) { return g.least_connections; })) {
    return;
  }
  const std::vector<std::uint64_t> all_inputs_on(inputs_.size() / 64 + 1, ~std::uint64_t{0});
  const ResponsePass pass(*this, all_inputs_on.data(), false);
  for (const Route& route : routes) {
    std::vector<Small<int>> leaves(1, Small<int>{route.client});
    for (const Step& step : route.steps) {
      std::vector<int> step_leaves;
      for (const int g : step.groups) collect_leaves(g, step_leaves);
      leaves.emplace_back(step_leaves.begin(), step_leaves.end());
    }
    double downstream_s = 0.0;
    for (std::size_t k = route.steps.size(); k > 0; --k) {
      const double round_trip_s = has_latency_ && !uses_pair_signals
                                      ? 2.0 * pass.mean_latency_s(leaves[k - 1], leaves[k])
                                      : 0.0;
      for (const int g : route.steps[k - 1].groups) raise_overhead(g, round_trip_s + downstream_s);
      double service_time_s = 0.0;
      for (const int v : leaves[k]) {
        const Vertex& member = vertices[to_index(v)];
        service_time_s += member.capacity_per_s ? member.concurrency / *member.capacity_per_s : 0.0;
      }
      downstream_s += round_trip_s + service_time_s / static_cast<double>(leaves[k].size());
    }
  }
}

/// Advances `leaf` past the leaves of `outer` that precede `target`. False if `target` is absent.
bool ServingGraph::find_first_leaf(int outer, int target, std::size_t& leaf) const {
  if (outer == target) return true;
  for (const Member& member : groups[to_index(outer)].members) {
    if (member.vertex >= 0) {
      ++leaf;
    } else if (find_first_leaf(member.group, target, leaf)) {
      return true;
    }
  }
  return false;
}

}  // namespace nines
