#include "studies/teaching/playback/traffic.hpp"

#include <algorithm>
#include <unordered_map>

#include "models/mechanisms/hosting/fleet.hpp"
#include "models/serving/serving_calls.hpp"

namespace nines {
namespace {

using SharesByComponent = std::map<std::size_t, double>;

double total_of(const SharesByComponent& shares) {
  double sum = 0.0;
  for (const auto& [component, share] : shares) sum += share;
  return sum;
}

SharesByComponent scaled_to(SharesByComponent shares, double total) {
  const double factor = total / total_of(shares);
  for (auto& [component, share] : shares) share *= factor;
  return shares;
}

/// Returns the share of the requests that fail on their routes, whatever becomes of any guests.
double share_failing_on_routes(const CompiledService& service, const StateView& state) {
  const auto number = [&](std::uint32_t offset) {
    return state.numeric_output(service.metrics_source, service.metrics_offset + offset);
  };
  return ServiceStateMetrics{number(0), number(ServiceStateMetrics::kServedRateOffset)}
      .failed_share();
}

/// Solves the flows as an evaluation does, and then follows the requests of each route. Unlike an
/// evaluation, it also follows those of an unavailable route, up to the step that stops them.
class TrafficPass : DependencyCallPass {
 public:
  TrafficPass(const System& system, const CompiledService& service, const StateView& state)
      : service_(service), state_(state) {
    for (const CompiledComponent& component : system.components)
      index_by_component_.emplace(&component, index_by_component_.size());
    const std::vector<SignalId>& inputs = service.serving_graph->input_signals();
    input_words_.resize(inputs.size() / 64 + 1);
    for (std::size_t i = 0; i < inputs.size(); ++i)
      input_words_[i / 64] |= std::uint64_t{state.value(inputs[i])} << (i % 64);
    start(*service.serving_graph, input_words_.data());
    set_failover(FailoverTiming::actual);
    for (std::size_t r = 0; r < graph->routes.size(); ++r) find_serving_leaves(r);
    set_offered_rates(nullptr);
    solve_flows();
    flows_before_calls_ = flows;
    if (tables->has_called_dependencies) subtract_dependency_errors();
  }

  void trace(std::size_t client, Traffic& traffic) {
    traffic_ = &traffic;
    const ServingGraph::Service& service =
        graph->services[service_.metrics_offset / ServiceStateMetrics::kFieldCount];
    double offered_per_s = 0.0;
    for (const int r : service.routes) offered_per_s += flows[to_index(r)].offered_per_s;
    const int client_vertex = graph->routes[to_index(service.routes.front())].client;
    if (!are_on(service.conditions) ||
        !dependencies_met(client_vertex, service.network_dependencies))
      return;
    traffic.parts[client].failed = 0.0;
    for (const int r : service.routes) {
      if (const double per_s = flows[to_index(r)].offered_per_s; per_s > 0)
        follow_route(to_index(r), {{client, per_s / offered_per_s}});
    }
  }

 private:
  void follow_route(std::size_t r, SharesByComponent senders) {
    const Route& route = graph->routes[r];
    const auto makes_calls = [&](const RouteStep& step) {
      return std::ranges::any_of(step.groups,
                                 [&](int g) { return tables->group_makes_calls[to_index(g)]; });
    };
    const auto caller = std::ranges::find_if(route.steps, makes_calls);
    LeafRange previous{0, tables->leaves_by_route[r].begin};
    for (std::size_t i = 0; i < route.steps.size() && total_of(senders) > 0; ++i) {
      const LeafRange leaves{previous.end, previous.end + leaf_count_of(route.steps[i])};
      if (!is_route_available(r)) find_leaves_reached_so_far(route, i, previous, leaves);
      // The passes know only for a whole route what fails for want of a quorum or a dependency.
      double success = i + 1 == route.steps.size() ? key_share_by_route[r] * guest_success() : 1.0;
      if (&route.steps[i] == &*(caller == route.steps.end() ? route.steps.begin() : caller) &&
          flows_before_calls_[r].served_per_s > 0)
        success *= flows[r].served_per_s / flows_before_calls_[r].served_per_s;
      senders = pass_step(route.steps[i], leaves.begin, senders, success);
      previous = leaves;
    }
  }

  /// Returns the share of the otherwise served requests whose guest is running.
  double guest_success() const {
    const double served = 1.0 - share_failing_on_routes(service_, state_);
    return served > 0 ? (1.0 - failing_share(service_, state_)) / served : 1.0;
  }

  void find_leaves_reached_so_far(const Route& route, std::size_t step, LeafRange previous,
                                  LeafRange leaves) {
    std::size_t leaf = leaves.begin;
    for (const int g : route.steps[step].groups) leaf = set_leaf_liveness(g, nullptr, leaf);
    if (graph->has_network) {
      step == 0 ? clear_unreachable(route.client, leaves)
                : clear_unreachable(route.steps[step - 1], previous, leaves);
    }
    prune_step(route.steps[step], nullptr, leaves.begin);
  }

  /// Returns the requests that leave `step`. A request passes the groups of an `all` step in turn.
  SharesByComponent pass_step(const RouteStep& step, std::size_t first_leaf,
                              const SharesByComponent& senders, double success) {
    const bool is_any = step.kind == RouteStep::Kind::any;
    std::vector<std::pair<int, std::size_t>> targets;  // each group, with its first leaf
    for (const int g : step.groups)
      targets.emplace_back(g, std::exchange(first_leaf, leaves_of(g, first_leaf).end));
    const auto is_down = [&](const auto& t) {
      return !any_leaf_live(leaves_of(t.first, t.second));
    };
    if (is_any && !std::ranges::all_of(targets, is_down)) std::erase_if(targets, is_down);
    SharesByComponent passed;
    double flow = total_of(senders) / (is_any ? static_cast<double>(targets.size()) : 1.0);
    for (const auto& [g, leaf] : targets) {
      if (!is_any) passed.clear();
      if (!(flow > 0)) break;
      traffic_->hops.push_back({scaled_to(senders, flow), {}});
      const bool is_last = is_any || g == targets.back().first;
      send_to_group({&group_at(g), is_last ? success : 1.0, passed}, g, leaf, flow);
      if (!is_any) flow = total_of(passed);
    }
    return passed;
  }

  struct Receiver {
    const Group* group;  ///< the group of the step, whose queue applies to nested groups too
    double success;
    SharesByComponent& passed;
  };

  void send_to_group(const Receiver& receiver, int g, std::size_t first_leaf, double flow) {
    const Group& group = group_at(g);
    std::vector<MemberTrafficShare> shares(group.members.size());
    set_member_traffic_shares(group, first_leaf, shares);
    const double boost = apply_retries(group, shares, nullptr);
    const double lost = 1.0 - boost * total_share(shares, true);
    if (lost > kShareTolerance && total_share(shares, false) == 0) blame_members(group, shares);
    const double unserved = total_share(shares, false);
    for (std::size_t m = 0; m < shares.size(); ++m) {
      const double factor = shares[m].serves ? boost : lost > kShareTolerance ? lost / unserved : 0;
      const double share = flow * shares[m].weight * factor;
      if (!(share > 0)) continue;
      if (group.members[m].vertex < 0) {
        send_to_group(receiver, group.members[m].group, shares[m].first_leaf, share);
      } else {
        deliver(receiver, group.members[m].vertex, share, shares[m].serves);
      }
    }
  }

  /// With no member in rotation, requests end at the members that are down, or else at all.
  void blame_members(const Group& group, MemberTrafficShares shares) const {
    const auto is_down = [&](const Member& member) {
      return member.vertex >= 0 && !is_up(member.vertex);
    };
    const bool has_down_member = std::ranges::any_of(group.members, is_down);
    for (std::size_t m = 0; m < shares.size(); ++m)
      shares[m] = {shares[m].first_leaf, !has_down_member || is_down(group.members[m]) ? 1.0 : 0.0};
  }

  void deliver(const Receiver& receiver, int v, double share, bool serves) {
    const std::size_t component =
        index_by_component_.at(service_.path_component_by_vertex[to_index(v)]);
    GroupThroughput output;
    if (serves) add_member_throughput({receiver.group, {}, true, 1.0, {}}, v, share, output);
    const double answered = receiver.success * std::min(share, output.answered);
    Traffic::Part& part = traffic_->parts[component];
    part.received += share;
    if (answered < share * (1.0 - kShareTolerance)) part.failed += share - answered;
    part.is_full = serves && (is_backlogged(v) || load[to_index(v)] > current_capacity_per_s(v));
    traffic_->hops.back().to[component] += share;
    if (answered > 0) receiver.passed[component] += answered;
  }

  const CompiledService& service_;
  const StateView& state_;
  std::unordered_map<const CompiledComponent*, std::size_t> index_by_component_;
  std::vector<std::uint64_t> input_words_;
  std::vector<RouteFlow> flows_before_calls_;
  Traffic* traffic_ = nullptr;
};

}  // namespace

double failing_share(const CompiledService& service, const StateView& state) {
  const double of_guests = service.fleet ? service.fleet->count(state).share_down() : 0.0;
  if (service.has_load) return std::max(of_guests, share_failing_on_routes(service, state));
  return service.fleet || state.value(service.available) ? of_guests : 1.0;
}

Traffic trace_traffic(const System& system, const CompiledService& service, std::size_t client,
                      const StateView& state) {
  Traffic traffic;
  traffic.parts.resize(system.components.size());
  traffic.parts[client] = {1.0, failing_share(service, state)};
  if (service.has_load) TrafficPass(system, service, state).trace(client, traffic);
  return traffic;
}

}  // namespace nines
