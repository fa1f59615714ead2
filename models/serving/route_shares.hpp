// How one request route divides its requests among members, whatever their number. This is what
// `ServingGraph::evaluate` knows about a route before it considers load and capacity.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/random/response.hpp"

namespace nines {

class ServingGraph;

/// Whether only the active members of a group serve, or any member that works.
enum class FailoverTiming : std::uint8_t { actual, instant };

/// If the route is not available, only `dependencies_met` and `is_available` are set.
struct RouteShares {
  /// A serving member that gets requests.
  struct Leaf {
    int vertex = 0;
    double share = 0.0;  ///< of the requests that enter the step, including retries; above 0
    double non_error_share = 1.0;
    double capacity_per_s = 0.0;  ///< with degradations; infinite if there is no limit
  };
  bool dependencies_met = true;  ///< the conditions and network dependencies of the service
  bool is_available = false;
  /// Least connections has a failed member in rotation, so the shares hold only for this load.
  bool depends_on_load = false;
  double key_share = 1.0;           ///< share of the keys that have a quorum
  double call_success_share = 1.0;  ///< share of the requests that no dependency fails
  double warm_share = 0.0;  ///< share of the last group's members that serve from a warm cache
  /// One entry per group of an `all` step, and one per other step.
  std::vector<std::vector<Leaf>> leaves_by_stage;

  // The rest is set only for `FailoverTiming::actual`.
  double old_primary_share = 0.0;
  double stale_share = 0.0;
  double network_latency_s = 0.0;
  std::vector<RetryDelay> retry_delays;
};

/// Evaluates a graph of one service with one route, which may have no steps, as if no member were
/// saturated. Without a load, sets only `dependencies_met`, `is_available` and `key_share`.
RouteShares evaluate_route_shares(const ServingGraph& graph, const std::uint64_t* input_bits,
                                  FailoverTiming failover);

}  // namespace nines
