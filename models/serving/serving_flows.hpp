// Second pass: distributes the requests over the members, and computes how many are served.
//
// Always:
//  - The shares of a group's members are not negative, and add up to 1 unless none is in rotation.
//  - Even with retries, a group's serving members get at most the requests that reach the group.
//  - Only routes that carry requests have a `StepGroup`, and each serves between none and all of
//  them.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <limits>
#include <numeric>
#include <span>
#include <vector>

#include "engine/base/check.hpp"
#include "models/serving/least_connections.hpp"
#include "models/serving/redispatch_outcome.hpp"
#include "models/serving/serving_reachability.hpp"

namespace nines {

struct FlowPass : ReachabilityPass {
  static constexpr int kMaxFixedPointIterations = 5000;  // see `solve_flows`

  double current_capacity_per_s(int v) const {
    double capacity = vertex_at(v).capacity_per_s.value_or(std::numeric_limits<double>::infinity());
    for (const auto& [bit, factor] : vertex_at(v).degradations) {
      if (!is_on(bit)) capacity *= factor;
    }
    return capacity;
  }

  /// Returns the share of the responses of vertex `v` that are not errors.
  double non_error_share(int v) const {
    double success = 1.0;
    for (const auto& [bit, share] : vertex_at(v).error_shares) {
      if (!is_on(bit)) success *= 1.0 - share;
    }
    return success;
  }

  bool has_queued_requests(const Group& group) const {
    return group.has_queue && is_on(group.has_backlog);
  }
  std::size_t group_index(const Group& group) const {
    return static_cast<std::size_t>(&group - graph->groups.data());
  }

  // ---- Offered load ----

  struct RouteFlow {
    double offered_per_s = 0.0;
    double served_per_s = 0.0;
  };

  /// Sets `flows` to the offered rates. `load_factors` is by route; null: the current load.
  void set_offered_rates(const std::vector<double>* load_factors) {
    flows.resize(graph->routes.size());
    for (std::size_t r = 0; r < flows.size(); ++r) {
      const Route& route = graph->routes[r];
      double per_s = route.load_profile_levels.empty() ? route.offered_per_s : 0.0;
      for (const auto& [bit, factor] : route.load_profile_levels) {
        if (is_on(bit)) per_s = route.offered_per_s * factor;
      }
      if (load_factors != nullptr) per_s = route.offered_per_s * (*load_factors)[r];
      for (const auto& [bit, factor] : route.surge_and_growth_factors) {
        if (is_on(bit)) per_s *= factor;
      }
      // With a cache, a route carries only the hits or only the misses.
      if (route.hit_ratio > 0) {
        per_s *= cache_hit_share(r, route.hit_ratio);
      } else if (route.hit_route >= 0) {
        const std::size_t hits = to_index(route.hit_route);
        per_s *= 1.0 - cache_hit_share(hits, graph->routes[hits].hit_ratio);
      }
      flows[r] = {per_s, 0.0};
    }
  }

  /// Returns the share of requests that hit the cache. Each warm member holds 1/n of the keys.
  double cache_hit_share(std::size_t r, double hit_ratio) const {
    if (!is_route_available(r)) return 0.0;
    const Route& route = graph->routes[r];
    const std::vector<Member>& members = group_at(route.steps.back().groups.front()).members;
    std::size_t leaf = tables->leaves_by_route[r].end - members.size();
    int warm = 0;
    int total = 0;
    for (const Member& member : members) {
      total += count_of(member);
      if (is_live[leaf++] != 0 && is_on(member.cache_warm)) warm += count_of(member);
    }
    return hit_ratio * warm / total;
  }

  /// Computes the arrival rate at each group, assuming that no earlier step drops requests.
  void compute_group_arrival_rates() {
    arrivals_per_s_by_group.assign(graph->groups.size(), 0.0);
    for (std::size_t r = 0; r < graph->routes.size(); ++r) {
      if (!is_route_available(r)) continue;
      for (const RouteStep& step : graph->routes[r].steps) {
        const double splits =
            step.kind == RouteStep::Kind::any ? static_cast<double>(step.groups.size()) : 1.0;
        for (const int g : step.groups) add_arrivals(g, flows[r].offered_per_s / splits);
      }
    }
  }
  void add_arrivals(int g, double per_s) {
    arrivals_per_s_by_group[to_index(g)] += per_s;
    for (const Member& member : group_at(g).members) {
      if (member.group >= 0)
        add_arrivals(member.group, per_s / static_cast<double>(group_at(g).members.size()));
    }
  }

  /// Returns the factor by which retries multiply a group's load; 1 while responses are on time.
  double retry_load_multiplier(const Group& group) const {
    if (is_on(group.on_time)) return 1.0;
    if (group.extra_retries_per_s == 0.0) return group.retry_load_factor;
    return std::min(group.max_load_factor,
                    group.retry_load_factor +
                        group.extra_retries_per_s / arrivals_per_s_by_group[group_index(group)]);
  }

  // ---- Load balancing ----

  /// A member's share of its group's requests, as the load balancer assigns it.
  struct MemberTrafficShare {
    std::size_t first_leaf = 0;
    double weight = 0.0;  ///< for each of the `count` members; 0: not in rotation
    int count = 1;
    bool serves = false;
  };
  using MemberTrafficShares = std::span<MemberTrafficShare>;

  /// Sets each member's share. Members in rotation get a share even if they have failed. If
  /// rotation is not tracked or roles are ignored, only serving members get one.
  /// `skew` goes to the first listed member in rotation.
  void set_member_traffic_shares(const Group& group, std::size_t first_leaf,
                                 MemberTrafficShares shares) {
    bool has_regular = false;  // a member that is not a backup is in rotation
    bool has_backup = false;
    LeafRange leaves{first_leaf, first_leaf};
    for (std::size_t m = 0; m < shares.size(); ++m) {
      const Member& member = group.members[m];
      leaves = leaves_of(member, leaves.end);
      const bool serves = any_leaf_live(leaves);
      const bool in_rotation =
          respects_roles && member.active != kAlwaysOnBit ? is_on(member.active) : serves;
      shares[m] = {leaves.begin, in_rotation ? member.weight : 0.0, count_of(member), serves};
      (member.is_backup ? has_backup : has_regular) |= in_rotation;
    }
    bool is_covered = has_regular;  // only the first of several backups serves
    for (std::size_t m = 0; has_backup && m < shares.size(); ++m) {
      if (!group.members[m].is_backup || shares[m].weight == 0.0) continue;
      if (is_covered) shares[m].weight = 0.0;
      is_covered = true;
    }
    if (group.least_connections) weight_by_least_connections(group, shares);
    if (group.active_count > 0 && respects_roles) weight_by_active_roles(group, shares);
    double total = 0.0;
    for (const MemberTrafficShare& share : shares) total += share.weight * share.count;
    if (total == 0.0) return;
    if (total != 1.0) {
      for (MemberTrafficShare& share : shares) share.weight /= total;
    }
    if (group.skew != 0.0) favour_first_member(group.skew, shares);
  }

  static void favour_first_member(double skew, MemberTrafficShares shares) {
    const auto favoured =
        std::find_if(shares.begin(), shares.end(),
                     [](const MemberTrafficShare& share) { return share.weight > 0; });
    if (favoured->weight == 1.0) return;
    const double even = favoured->weight;
    const double skewed = std::min(1.0, even * (1.0 + skew));
    for (MemberTrafficShare& share : shares) share.weight *= (1.0 - skewed) / (1.0 - even);
    favoured->weight = skewed;
  }

  /// Each active member holds one partition of the data. If two members hold the same partition,
  /// its requests go to the one that is reachable.
  static void weight_by_active_roles(const Group& group, MemberTrafficShares shares) {
    int serving = 0;
    int failed = 0;
    for (const MemberTrafficShare& share : shares) {
      if (share.weight > 0) (share.serves ? serving : failed) += share.count;
    }
    if (failed == 0) return;
    const double vacant = std::max(0, group.active_count - serving);
    for (MemberTrafficShare& share : shares) {
      if (share.weight > 0 && !share.serves) share.weight = std::min(1.0, vacant / failed);
    }
  }

  /// Least connections: healthy members get shares in proportion to their capacity, which equalises
  /// their queues (M/M/1 at equal utilisation). A failed member's share depends on how long it
  /// holds a connection, compared with the healthy members.
  void weight_by_least_connections(const Group& group, MemberTrafficShares shares) {
    IdenticalMemberPool healthy;
    double capacity = 0.0;
    // A member with no service time has no connections, and gets every request.
    bool unlimited = false;
    const auto is_limited = [&](std::size_t m) {
      return group.members[m].vertex >= 0 && vertex_at(group.members[m].vertex).capacity_per_s;
    };
    fails_after_s.clear();
    for (std::size_t m = 0; m < shares.size(); ++m) {
      const Member& member = group.members[m];
      MemberTrafficShare& share = shares[m];
      if (share.weight == 0.0) continue;
      if (!share.serves) {
        fails_after_s.insert(fails_after_s.end(), to_index(share.count),
                             group.fails_after_s[failure_symptom_index(member)]);
        continue;
      }
      healthy.size += share.count;
      if (is_limited(m)) {
        share.weight = current_capacity_per_s(member.vertex);
        capacity += share.weight * share.count;
        healthy.connection_hold_time_s +=
            vertex_at(member.vertex).concurrency / share.weight * share.count;
      } else {
        unlimited = true;
      }
    }
    if (healthy.size == 0) return;  // every request fails, whichever member gets it
    healthy.connection_hold_time_s =
        healthy.connection_hold_time_s / healthy.size + group.downstream_delay_s;
    if (!unlimited) healthy.capacity_per_s = capacity / healthy.size;
    for (std::size_t m = 0; m < shares.size(); ++m) {
      if (shares[m].serves && unlimited && is_limited(m)) shares[m].weight = 0.0;
    }
    if (fails_after_s.empty()) return;
    shares_depend_on_load = true;
    const std::vector<double> failed_shares = failed_member_request_shares(
        arrivals_per_s_by_group[group_index(group)], healthy, fails_after_s);
    double healthy_weight = 0.0;
    for (const MemberTrafficShare& share : shares)
      healthy_weight += share.serves ? share.weight * share.count : 0.0;
    const double remaining = 1.0 - std::accumulate(failed_shares.begin(), failed_shares.end(), 0.0);
    std::size_t next = 0;
    for (MemberTrafficShare& share : shares) {
      if (share.weight == 0.0) continue;
      share.weight = share.serves ? remaining * share.weight / healthy_weight : failed_shares[next];
      if (!share.serves) next += to_index(share.count);
    }
  }

  /// Returns the factor by which retries multiply the shares of the serving members. If retries go
  /// to a backup member, gives it all requests. Adds the requests that succeed to `successes`,
  /// unless that is null.
  double apply_retries(const Group& group, MemberTrafficShares shares, SharesByDelay* successes) {
    FirstAttemptShares first;
    double retried = 0.0;
    for (std::size_t m = 0; m < shares.size(); ++m) {
      const double weight = shares[m].weight * shares[m].count;
      if (weight == 0.0) continue;
      if (shares[m].serves) {
        first.served += weight;
      } else if (const std::size_t symptom = failure_symptom_index(group.members[m]);
                 group.retried_elsewhere[symptom]) {
        auto& members = symptom == kRefusedSymptom ? first.refused : first.silent;
        members.count += shares[m].count;
        members.share += weight;
        retried += weight;
      } else {
        first.failed += weight;
      }
    }
    if (first.served == 0.0) {
      if (!group.redispatch.reaches_backups) return 0.0;
      const auto backup = find_backup_in_use(group, shares.front().first_leaf);
      if (!backup) return 0.0;
      any_request_is_retried = true;
      shares[backup->member].weight = 1.0;
      if (successes != nullptr) (*successes)[backup->wait_s] += 1.0;
      return 1.0;
    }
    if (retried == 0.0) {
      if (successes != nullptr) (*successes)[0.0] += first.served;
      return 1.0;
    }
    any_request_is_retried = true;
    const double lost = share_lost_despite_retries(first, group.redispatch, successes);
    return 1.0 + (retried - lost) / first.served;
  }

  /// How a group splits its requests: among the serving members `branches[begin]` to before `end`.
  /// Requests that hit a failed member are lost, or retried on the serving members.
  struct Split {
    std::size_t begin = 0;
    std::size_t end = 0;
    double retry_boost = 1.0;
  };
  struct Branch {
    int vertex = -1;  ///< -1 for a nested group
    int group = -1;
    double weight = 0.0;
    double count = 1.0;
    std::size_t first_leaf = 0;
    Split nested = {};
  };

  /// Returns the total share of the members that serve or, if `serves` is false, of the others.
  static double total_share(MemberTrafficShares shares, bool serves) {
    double total = 0.0;
    for (const MemberTrafficShare& share : shares) {
      DCHECK(share.weight >= 0, "a member has the share {}", share.weight);
      if (share.serves == serves) total += share.weight * share.count;
    }
    return total;
  }

  /// Computes the split of group `g`, and of the groups in it that get requests.
  Split add_split(int g, std::size_t first_leaf) {
    const Group& group = group_at(g);
    const MemberTrafficShares shares(member_shares.data(), group.members.size());
    set_member_traffic_shares(group, first_leaf, shares);
    DCHECK(std::fabs(std::remainder(total_share(shares, true) + total_share(shares, false), 1.0)) <
               1e-9,
           "the shares of group {} do not add up", g);
    Split split{branches.size(), 0, apply_retries(group, shares, nullptr)};
    DCHECK(total_share(shares, true) * split.retry_boost < 1.0 + 1e-9,
           "group {} serves more requests than it gets", g);
    for (std::size_t m = 0; m < shares.size(); ++m) {
      if (!shares[m].serves || shares[m].weight == 0.0) continue;
      branches.push_back({group.members[m].vertex, group.members[m].group, shares[m].weight,
                          static_cast<double>(shares[m].count), shares[m].first_leaf});
    }
    split.end = branches.size();
    for (std::size_t b = split.begin; b < split.end; ++b) {
      if (branches[b].vertex >= 0) continue;
      const Split nested = add_split(branches[b].group, branches[b].first_leaf);
      branches[b].nested = nested;
    }
    return split;
  }

  /// Distributes `flow`, calling `sink(vertex, rate, count)`: each of the `count` members that the
  /// vertex stands for gets `rate`.
  template <class Sink>
  void distribute_requests(const Split& split, double flow, const Sink& sink) const {
    for (std::size_t b = split.begin; b < split.end; ++b) {
      const Branch& branch = branches[b];
      const double member_flow = flow * branch.weight * split.retry_boost;
      if (!(member_flow > 0)) continue;
      if (branch.vertex >= 0) {
        sink(branch.vertex, member_flow, branch.count);
      } else {
        distribute_requests(branch.nested, member_flow, sink);
      }
    }
  }

  // ---- Flows along the routes ----

  /// One group of one step of a route that carries requests.
  struct StepGroup {
    const Group* group = nullptr;
    LeafRange leaves;
    bool is_available = false;
    double retry_load_multiplier = 1.0;
    Split split;
  };

  bool carries_requests(std::size_t r) const {
    return is_route_available(r) && flows[r].offered_per_s > 0;
  }
  /// Returns the first `StepGroup` of route `r`, which must carry requests. The others follow it.
  const StepGroup* step_groups_of(std::size_t r) const {
    DCHECK(carries_requests(r), "route {} has no splits", r);
    return step_groups.data() + first_step_group_by_route[r];
  }

  void split_requests_of_routes() {
    grow_to(member_shares, tables->largest_group_size);
    grow_to(first_step_group_by_route, graph->routes.size());
    branches.clear();
    step_groups.clear();
    any_request_is_retried = false;
    shares_depend_on_load = false;
    for (std::size_t r = 0; r < graph->routes.size(); ++r) {
      if (!carries_requests(r)) continue;
      first_step_group_by_route[r] = step_groups.size();
      LeafRange leaves{0, tables->leaves_by_route[r].begin};
      for (const RouteStep& step : graph->routes[r].steps) {
        for (const int g : step.groups) {
          leaves = leaves_of(g, leaves.end);
          step_groups.push_back({&group_at(g), leaves, any_leaf_live(leaves),
                                 retry_load_multiplier(group_at(g)), add_split(g, leaves.begin)});
        }
      }
    }
  }

  /// Distributes `flow` over a step, whose groups start at `groups`. Calls
  /// `visit(k, vertex, rate, count)` for each serving leaf of the k-th group. Returns the flow that
  /// leaves the step.
  template <class Visit>
  double route_through_step(const RouteStep& step, const StepGroup* groups, double flow,
                            const Visit& visit) const {
    const bool is_any = step.kind == RouteStep::Kind::any;
    double available = 0.0;
    for (std::size_t k = 0; is_any && k < step.groups.size(); ++k)
      available += groups[k].is_available ? 1.0 : 0.0;
    double passed = is_any ? 0.0 : 1.0;
    for (std::size_t k = 0; k < step.groups.size(); ++k) {
      const double in = !is_any ? flow : groups[k].is_available ? flow / available : 0.0;
      double out = 0.0;
      distribute_requests(groups[k].split, in, [&](int v, double rate, double count) {
        out += rate * count * served_share[to_index(v)];
        visit(k, v, rate, count);
      });
      // Retried requests also load the next step, although their clients have timed out.
      out *= groups[k].retry_load_multiplier;
      if (is_any) {
        passed += out;
      } else {
        passed *= in > 0 ? out / in : 0.0;
      }
    }
    return is_any ? passed : flow * passed;
  }

  /// The output of one group of a step: the requests that it passes on, and those that it answers
  /// while the client still waits. Queued requests count as answered.
  struct GroupThroughput {
    double passed = 0.0;
    double answered = 0.0;
  };
  void add_member_throughput(const StepGroup& step_group, int v, double rate,
                             GroupThroughput& output) const {
    const Group& group = *step_group.group;
    const double served = served_share[to_index(v)];
    const bool can_queue = group.has_queue && is_on(group.queue_has_space);
    output.passed += rate * served * step_group.retry_load_multiplier;
    if (is_on(group.on_time)) output.answered += rate * (can_queue ? non_error_share(v) : served);
  }
  /// Returns the number of timely responses per request that leaves the step.
  double timely_responses_per_request(const RouteStep& step) const {
    GroupThroughput sum;
    double product = 1.0;
    for (const GroupThroughput& output : throughputs) {
      sum.passed += output.passed;
      sum.answered += output.answered;
      product *= output.passed > 0 ? output.answered / output.passed : 1.0;
    }
    if (step.kind != RouteStep::Kind::any) return product;
    return sum.passed > 0 ? sum.answered / sum.passed : 1.0;
  }

  /// Adds the requests of route `r` to `load`, and sets the route's served rate.
  void send_requests(std::size_t r) {
    RouteFlow& flow = flows[r];
    const StepGroup* groups = step_groups_of(r);
    const bool has_queues = tables->has_queues;
    double rate = flow.offered_per_s;
    double response_ratio = 1.0;
    for (const RouteStep& step : graph->routes[r].steps) {
      if (has_queues) throughputs.assign(step.groups.size(), {});
      rate = route_through_step(
          step, groups, rate, [&](std::size_t k, int v, double member_rate, double count) {
            load[to_index(v)] += member_rate * groups[k].retry_load_multiplier;
            if (has_queues)
              add_member_throughput(groups[k], v, member_rate * count, throughputs[k]);
          });
      if (has_queues) response_ratio *= timely_responses_per_request(step);
      groups += step.groups.size();
    }
    rate *= response_ratio * key_share_by_route[r];
    DCHECK(rate >= 0, "route {} serves {} requests per second", r, rate);
    flow.served_per_s =
        rate > flow.offered_per_s * (1.0 - kShareTolerance) ? flow.offered_per_s : rate;
  }

  /// True if vertex `v` has a backlog, and so works at full capacity.
  bool is_backlogged(int v) const {
    return tables->has_queues && vertex_has_backlog[to_index(v)] != 0;
  }
  void find_backlogged_vertices() {
    vertex_has_backlog.assign(graph->vertices.size(), 0);
    for (const Group& group : graph->groups) {
      if (!has_queued_requests(group)) continue;
      for (const Member& member : group.members) {
        if (member.vertex >= 0) vertex_has_backlog[to_index(member.vertex)] = 1;
      }
    }
  }

  /// Computes what does not depend on the capacities: the splits, and the errors in `served_share`.
  void prepare_flows() {
    if (tables->has_queues || tables->has_least_connections) compute_group_arrival_rates();
    if (tables->has_queues) find_backlogged_vertices();
    split_requests_of_routes();
    served_share.assign(graph->vertices.size(), 1.0);
    for (const int v : tables->vertices_with_errors) served_share[to_index(v)] = non_error_share(v);
  }

  /// Solves the `flows` of all routes together, and fills `load` and `served_share`. A member on
  /// several routes divides its capacity in proportion to their loads. Its load depends on what
  /// earlier steps serve, so this iterates to a fixed point. The first step converges first, then
  /// each later one.
  void solve_flows() {
    prepare_flows();
    for (int round = 0; round < kMaxFixedPointIterations; ++round) {
      load.assign(graph->vertices.size(), 0.0);
      for (std::size_t r = 0; r < graph->routes.size(); ++r) {
        if (carries_requests(r)) send_requests(r);
      }
      double max_change = 0.0;
      for (const int v : tables->vertices_with_capacity) {
        if (load[to_index(v)] == 0.0) continue;
        const double limit = current_capacity_per_s(v) / load[to_index(v)];
        const double share = (is_backlogged(v) ? limit : std::min(1.0, limit)) * non_error_share(v);
        max_change = std::max(max_change, std::fabs(share - served_share[to_index(v)]));
        served_share[to_index(v)] = share;
      }
      if (max_change <= 1e-14) break;
    }
  }

  std::vector<RouteFlow> flows;      ///< by route
  std::vector<double> load;          ///< by vertex: the requests per second to each member
  std::vector<double> served_share;  ///< by vertex: the share of its requests that succeeds
  std::vector<double> arrivals_per_s_by_group;
  std::vector<Branch> branches;
  std::vector<StepGroup> step_groups;
  std::vector<std::size_t> first_step_group_by_route;
  bool any_request_is_retried = false;
  bool shares_depend_on_load = false;  ///< least connections has a failed member in rotation
  std::vector<std::uint8_t> vertex_has_backlog;
  std::vector<MemberTrafficShare> member_shares;
  std::vector<GroupThroughput> throughputs;
  std::vector<double> fails_after_s;
};

}  // namespace nines
