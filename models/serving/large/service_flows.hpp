// Combines the stages of `ServiceParts` into the flow on each route and the load of each queue.
// After a change, it updates only what depends on the change.
//
// After `RouteFlows::update`:
//  - Nothing is stale: each stage's passage and each route's flow follow from the current loads.
//  - The flows depend only on the current stages and demands, bit for bit, not on the order of the
//    changes. Sums are therefore kept in `SumTree`s, and never corrected by a difference.
//  - A route serves between none and all of its offered requests.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/random/response.hpp"
#include "models/serving/large/service_part_cache.hpp"
#include "models/serving/large/service_parts.hpp"
#include "models/serving/route_shares.hpp"

namespace nines {

/// The sum of a fixed number of terms, updated in O(log n). The terms are always added in the same
/// order, so that rounding does not depend on their earlier values.
template <class T>
class SumTree {
 public:
  explicit SumTree(std::size_t term_count) : nodes_(2 * std::max<std::size_t>(term_count, 1)) {}

  const T& sum() const { return nodes_[1]; }
  /// Returns whether the sum has changed.
  bool set(std::size_t term, T value) {
    DCHECK(term < nodes_.size() / 2, "term {} of {}", term, nodes_.size() / 2);
    for (std::size_t node = nodes_.size() / 2 + term; !(nodes_[node] == value); node /= 2) {
      nodes_[node] = value;
      if (node == 1) return true;
      value = nodes_[node & ~std::size_t{1}] + nodes_[node | 1U];
    }
    return false;
  }

 private:
  std::vector<T> nodes_;  ///< node i is the sum of nodes 2i and 2i + 1; the terms come last
};

/// The elements that need an update, each listed once. All do at first.
class StaleSet {
 public:
  explicit StaleSet(std::size_t size) : stale_(size), is_stale_(size) { add_all(); }

  bool empty() const { return count_ == 0; }
  void add(std::uint32_t i) {
    if (is_stale_[i] != 0) return;
    is_stale_[i] = 1;
    stale_[count_++] = i;
  }
  void add_all() {
    for (std::uint32_t i = 0; i < is_stale_.size(); ++i) add(i);
  }
  std::uint32_t take() {
    const std::uint32_t i = stale_[--count_];
    is_stale_[i] = 0;
    return i;
  }

 private:
  std::vector<std::uint32_t> stale_;
  std::vector<std::uint32_t> is_stale_;
  std::size_t count_ = 0;
};

class RouteFlows {
 public:
  struct Flow {
    Passage passage;  ///< through all stages; saturation counts only where requests arrive
    double offered_per_s = 0.0;
    double served_per_s = 0.0;
    bool operator==(const Flow&) const = default;
  };

  RouteFlows(const ServiceParts& parts, FailoverTiming failover);

  /// Every stage must be set before the first `update`. `shares` must stay valid until replaced.
  void set_stage(std::uint32_t stage, const StageShares& shares);
  /// Sets the route's load before it is divided into cache hits and misses.
  void set_demand(std::uint32_t route, double per_s);
  void update();

  /// The routes whose flow has changed, and the group usages whose loads have. The caller takes
  /// them out.
  StaleSet& changed_routes() { return changed_routes_; }
  StaleSet& changed_usages() { return changed_usages_; }
  /// True if the flows may be wrong, because a stage is in a state that parts cannot express.
  bool needs_whole_graph() const { return routes_needing_whole_graph_ > 0; }
  const Flow& flow(std::size_t route) const { return routes_[route].flow; }
  double load_per_s(std::size_t vertex) const { return vertex_loads_[vertex].sum(); }
  /// Equal for all routes with the same `response_hash`. Stages without queues are left out.
  ResponseTimeDistribution response_distribution(std::size_t route) const;

 private:
  struct StageState {
    SumTree<double> inflow_per_s;  ///< over the segments that it is in
    const StageShares* shares = nullptr;
    Passage passage = {};
  };
  struct SegmentState {
    SumTree<Passage> passage;
    double inflow_per_s = 0.0;
  };
  struct RouteState {
    double demand_per_s = 0.0;
    double cache_hit_share = 0.0;
    Flow flow;
  };

  void update_route(std::uint32_t route);
  void check_invariants() const;
  double update_offered_rate(std::uint32_t route, bool is_available);
  void set_inflow(std::uint32_t segment, double per_s);
  void update_loads(std::uint32_t stage);
  Passage passage_through_queues(std::uint32_t stage) const;
  void set_passage(std::uint32_t stage, const Passage& passage);
  QueueStage queue_stage(std::uint32_t stage) const;

  const ServiceParts& parts_;
  bool has_responses_;  ///< only flows with the actual failover need response times and usages
  bool tracks_loads_;   ///< false: saturation changes no output that is taken from these flows
  std::vector<StageState> stages_;
  std::vector<SegmentState> segments_;
  std::vector<RouteState> routes_;
  std::vector<SumTree<double>> vertex_loads_;  ///< over the stages that the vertex is in
  int routes_needing_whole_graph_ = 0;
  StaleSet stale_routes_{parts_.routes.size()};
  StaleSet stale_loads_{parts_.stages.size()};     ///< by stage
  StaleSet stale_queues_{parts_.vertices.size()};  ///< the load has changed
  StaleSet stale_passages_{parts_.stages.size()};
  StaleSet changed_routes_{parts_.routes.size()};
  StaleSet changed_usages_{parts_.graph->utilisation_group_indices.size()};
  SlowCheckSchedule invariant_checks_;
};

}  // namespace nines
