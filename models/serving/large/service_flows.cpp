#include "models/serving/large/service_flows.hpp"

#include <bit>
#include <map>
#include <tuple>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"

namespace nines {
namespace {

/// True if saturation can make a service unavailable, and not only slow or lossy.
bool saturation_can_cause_downtime(const ServingGraph& graph) {
  const auto has_demands = [](const ServingGraph::Service& service) {
    return service.min_served_share > 0;
  };
  const auto can_lose_all_capacity = [](const ServingGraph::Vertex& vertex) {
    return vertex.capacity_per_s == 0.0 ||
           std::ranges::any_of(vertex.degradations, [](const auto& d) { return d.second == 0.0; });
  };
  return std::ranges::any_of(graph.services, has_demands) ||
         std::ranges::any_of(graph.vertices, can_lose_all_capacity);
}

Passage passage_of_calls(const StageShares& callee) {
  // A callee without a serving member takes its callers down, so this is needed only in odd states.
  const bool is_down = !callee.passage.is_available || callee.passage.passed_share == 0.0;
  return {.needs_whole_graph = callee.passage.needs_whole_graph || is_down,
          .success_share = callee.passage.passed_share};
}

/// Returns the distribution of the sum of two independent delays. An empty one is no delay.
std::vector<RetryDelay> sum_of_delays(const std::vector<RetryDelay>& a,
                                      const std::vector<RetryDelay>& b) {
  if (a.empty() || b.empty()) return a.empty() ? b : a;
  std::map<double, double> probability_by_delay;
  for (const RetryDelay& x : a) {
    for (const RetryDelay& y : b)
      probability_by_delay[x.delay_s + y.delay_s] += x.probability * y.probability;
  }
  std::vector<RetryDelay> sum;
  for (const auto& [delay_s, probability] : probability_by_delay)
    sum.push_back({probability, delay_s});
  return sum;
}

}  // namespace

RouteFlows::RouteFlows(const ServiceParts& parts, FailoverTiming failover)
    : parts_(parts),
      has_responses_(failover == FailoverTiming::actual),
      tracks_loads_(has_responses_ || saturation_can_cause_downtime(*parts.graph)),
      routes_(parts.routes.size()) {
  for (const ServiceParts::Stage& stage : parts.stages)
    stages_.push_back({SumTree<double>(stage.segments.size())});
  for (const ServiceParts::Segment& segment : parts.segments)
    segments_.push_back({SumTree<Passage>(segment.stages.size())});
  for (const ServiceParts::Vertex& vertex : parts.vertices)
    vertex_loads_.emplace_back(vertex.stages.size());
}

void RouteFlows::set_stage(std::uint32_t stage, const StageShares& shares) {
  DCHECK(shares.queues.size() == parts_.stages[stage].queues.size(),
         "stage {} gets the shares of another shape", stage);
  stages_[stage].shares = &shares;
  if (parts_.stages[stage].is_callee) return set_passage(stage, passage_of_calls(shares));
  if (tracks_loads_ && !shares.queues.empty()) {
    stale_loads_.add(stage);
    stale_passages_.add(stage);
  } else {
    set_passage(stage, shares.passage);
  }
  // The share of cache hits is not part of the passage.
  if (!parts_.stages[stage].is_cache) return;
  for (const ServiceParts::Link segment : parts_.stages[stage].segments)
    stale_routes_.add(parts_.segments[segment.target].route);
}

void RouteFlows::set_demand(std::uint32_t route, double per_s) {
  routes_[route].demand_per_s = per_s;
  stale_routes_.add(route);
}

/// Loads do not feed back, so each round settles at least one more queue on every route.
void RouteFlows::update() {
  while (!stale_loads_.empty() || !stale_routes_.empty()) {
    while (!stale_loads_.empty()) update_loads(stale_loads_.take());
    while (!stale_queues_.empty()) {
      const ServiceParts::Vertex& queue = parts_.vertices[stale_queues_.take()];
      for (const std::uint32_t stage : queue.stages) stale_passages_.add(stage);
      for (const std::uint32_t usage : queue.usages) changed_usages_.add(usage);
    }
    while (!stale_passages_.empty()) {
      const std::uint32_t stage = stale_passages_.take();
      set_passage(stage, passage_through_queues(stage));
    }
    while (!stale_routes_.empty()) update_route(stale_routes_.take());
  }
  if (invariant_checks_.is_due()) check_invariants();
}

void RouteFlows::check_invariants() const {
  CHECK(stale_queues_.empty() && stale_passages_.empty(), "an update has stopped early");
  for (std::uint32_t s = 0; s < stages_.size(); ++s) {
    CHECK(stages_[s].shares != nullptr && stages_[s].passage == passage_through_queues(s),
          "stage {} has missed a change", s);
  }
  int needing_whole_graph = 0;
  for (const RouteState& route : routes_) {
    const Flow& flow = route.flow;
    CHECK(flow.served_per_s >= 0 && flow.served_per_s <= flow.offered_per_s,
          "a route serves {} of {} requests per second", flow.served_per_s, flow.offered_per_s);
    needing_whole_graph += flow.passage.needs_whole_graph ? 1 : 0;
  }
  CHECK(needing_whole_graph == routes_needing_whole_graph_,
        "{} routes need the whole graph, not {}", needing_whole_graph, routes_needing_whole_graph_);
}

void RouteFlows::update_route(std::uint32_t r) {
  const ServiceParts::Route& route = parts_.routes[r];
  Flow flow;
  for (std::uint32_t s = route.first_segment; s < route.end_segment; ++s)
    flow.passage = flow.passage + segments_[s].passage.sum();
  flow.offered_per_s = update_offered_rate(r, flow.passage.is_available);
  flow.passage.is_saturated = false;
  if (!flow.passage.is_available) flow.passage.needs_whole_graph = false;
  double per_s = flow.passage.is_available ? flow.offered_per_s : 0.0;
  for (std::uint32_t s = route.first_segment; s < route.end_segment; ++s) {
    const Passage& passage = segments_[s].passage.sum();
    if (tracks_loads_ && parts_.segments[s].has_queues) set_inflow(s, per_s);
    if (per_s > 0 && passage.is_saturated) flow.passage.is_saturated = true;
    per_s *= passage.passed_share;
  }
  per_s *= flow.passage.success_share;
  flow.served_per_s =
      per_s > flow.offered_per_s * (1.0 - kShareTolerance) ? flow.offered_per_s : per_s;
  if (flow == routes_[r].flow) return;
  routes_needing_whole_graph_ +=
      int{flow.passage.needs_whole_graph} - int{routes_[r].flow.passage.needs_whole_graph};
  routes_[r].flow = flow;
  changed_routes_.add(r);
}

/// Returns the route's offered rate. With a cache, that is only the hits or only the misses.
double RouteFlows::update_offered_rate(std::uint32_t r, bool is_available) {
  const ServiceParts::Route& route = parts_.routes[r];
  const RouteState& state = routes_[r];
  const double hit_ratio = parts_.graph->routes[r].hit_ratio;
  if (hit_ratio == 0.0) return state.demand_per_s * (1.0 - state.cache_hit_share);
  const std::uint32_t cache = parts_.segments[route.end_segment - 1].stages.back().target;
  const double hit_share = is_available ? hit_ratio * stages_[cache].shares->warm_share : 0.0;
  const auto misses = static_cast<std::uint32_t>(route.miss_route);
  if (route.miss_route >= 0 &&
      std::exchange(routes_[misses].cache_hit_share, hit_share) != hit_share)
    stale_routes_.add(misses);
  return state.demand_per_s * hit_share;
}

void RouteFlows::set_inflow(std::uint32_t segment, double per_s) {
  if (std::exchange(segments_[segment].inflow_per_s, per_s) == per_s) return;
  for (const ServiceParts::Link stage : parts_.segments[segment].stages) {
    if (stages_[stage.target].inflow_per_s.set(stage.position, per_s))
      stale_loads_.add(stage.target);
  }
}

void RouteFlows::update_loads(std::uint32_t stage) {
  const StageState& state = stages_[stage];
  const std::vector<ServiceParts::Link>& queues = parts_.stages[stage].queues;
  for (std::size_t q = 0; q < queues.size(); ++q) {
    const double per_s = state.inflow_per_s.sum() * state.shares->queues[q].share;
    if (vertex_loads_[queues[q].target].set(queues[q].position, per_s))
      stale_queues_.add(queues[q].target);
  }
}

Passage RouteFlows::passage_through_queues(std::uint32_t stage) const {
  const StageShares& shares = *stages_[stage].shares;
  if (parts_.stages[stage].is_callee) return passage_of_calls(shares);
  Passage passage = shares.passage;
  if (!tracks_loads_ || shares.queues.empty() || !passage.is_available) return passage;
  const std::vector<ServiceParts::Link>& vertices = parts_.stages[stage].queues;
  double passed_share = shares.unlimited_passed_share;
  std::uint64_t hash = std::bit_cast<std::uint64_t>(shares.unlimited_share);
  for (std::size_t q = 0; q < vertices.size(); ++q) {
    const StageShares::Queue& queue = shares.queues[q];
    if (queue.share == 0.0) continue;
    const double load = load_per_s(vertices[q].target);
    const double capacity = queue.capacity_per_s;
    passage.is_saturated = passage.is_saturated || MmcQueue::is_saturating(load / capacity);
    passed_share += queue.share * queue.non_error_share * (load > capacity ? capacity / load : 1.0);
    hash += hash_mix(queue.hash ^ std::bit_cast<std::uint64_t>(load));
  }
  if (has_responses_) passage.response_hash += hash_mix(hash);
  if (!passage.is_saturated) return passage;
  passage.passed_share = round_up_to_one(passed_share);
  if (parts_.stages[stage].saturation_needs_whole_graph) passage.needs_whole_graph = true;
  return passage;
}

void RouteFlows::set_passage(std::uint32_t stage, const Passage& passage) {
  Passage& current = stages_[stage].passage;
  if (passage == current) return;
  current = passage;
  for (const ServiceParts::Link segment : parts_.stages[stage].segments) {
    if (segments_[segment.target].passage.set(segment.position, passage))
      stale_routes_.add(parts_.segments[segment.target].route);
  }
}

ResponseTimeDistribution RouteFlows::response_distribution(std::size_t route) const {
  // Order the stages by their hashes, since `response_hash` does not depend on their order.
  std::vector<std::pair<std::uint64_t, std::uint32_t>> with_queues;
  std::vector<std::pair<std::uint64_t, std::uint32_t>> with_delays;
  for (std::uint32_t s = parts_.routes[route].first_segment; s < parts_.routes[route].end_segment;
       ++s) {
    for (const ServiceParts::Link stage : parts_.segments[s].stages) {
      if (parts_.stages[stage.target].is_callee) continue;
      const StageState& state = stages_[stage.target];
      const std::uint64_t delay_hash = state.shares->passage.response_hash;
      const std::uint64_t queue_hash = state.passage.response_hash - delay_hash;
      if (delay_hash != 0) with_delays.emplace_back(delay_hash, stage.target);
      if (queue_hash != 0) with_queues.emplace_back(queue_hash, stage.target);
    }
  }
  std::ranges::sort(with_queues);
  std::ranges::sort(with_delays);
  ResponseTimeDistribution response;
  for (std::size_t i = 0; i < with_queues.size(); ++i) {
    const bool is_repeated = i > 0 && with_queues[i].first == with_queues[i - 1].first;
    response.stages.push_back(is_repeated ? response.stages.back()
                                          : queue_stage(with_queues[i].second));
  }
  for (const auto& [hash, stage] : with_delays) {
    const StageShares& shares = *stages_[stage].shares;
    response.network_latency_s += shares.network_latency_s;
    response.retry_delays = sum_of_delays(response.retry_delays, shares.retry_delays);
  }
  return response;
}

QueueStage RouteFlows::queue_stage(std::uint32_t stage) const {
  const StageShares& shares = *stages_[stage].shares;
  using Parameters = std::tuple<double, double, int>;  // load, capacity and concurrency
  std::vector<std::pair<Parameters, double>> queues;
  for (std::size_t q = 0; q < shares.queues.size(); ++q) {
    const StageShares::Queue& queue = shares.queues[q];
    if (queue.share == 0.0) continue;
    const double load = load_per_s(parts_.stages[stage].queues[q].target);
    queues.emplace_back(Parameters(load, queue.capacity_per_s, queue.concurrency), queue.share);
  }
  std::ranges::sort(queues);
  QueueStage result;
  double total_share = shares.unlimited_share;  // below 1 if some requests hit a failed member
  if (total_share > 0) result.members.push_back({total_share, false, {}});
  for (std::size_t q = 0; q < queues.size(); ++q) {
    const auto& [parameters, share] = queues[q];
    if (q == 0 || parameters != queues[q - 1].first)
      result.members.push_back({0.0, true, std::make_from_tuple<MmcQueue>(parameters)});
    result.members.back().weight += share;
    total_share += share;
  }
  for (QueueStage::WeightedQueue& member : result.members) member.weight /= total_share;
  return result;
}

}  // namespace nines
