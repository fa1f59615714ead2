// ServiceWiring: a service as the compiler hands it over, before it is added to the model.
#pragma once

#include <compare>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/serving/serving.hpp"

namespace nines {

/// The input for compiling one service: its request paths, dependencies and load.
struct ServiceWiring {
  struct Step {
    ServingGraph::RouteStep::Kind kind = ServingGraph::RouteStep::Kind::one;
    std::vector<const CompiledGroup*> groups;
    auto operator<=>(const Step&) const = default;
  };
  struct Path {
    std::vector<Step> steps;
    double offered_per_s = 0.0;
    bool is_read = false;  ///< carries only reads; paths with equal `is_read` are shards
    /// For cache hits, whose path ends at the cache: the index of the path that the misses take.
    std::optional<std::size_t> miss_path = {};
  };
  std::string name;
  /// For a sub-service (a request class with its own path): the index of its parent's spec.
  std::optional<std::size_t> parent_service_index = {};
  std::vector<std::size_t> path_indices_in_parent =
      {};  ///< for each of `paths`: its index in the parent
  /// True for the consumer side of a queue: requests start at the first step, not at the client.
  bool starts_at_queue = false;
  bool measures_write_latency = false;  ///< it has one path, which writes take
  const CompiledComponent* client = nullptr;
  std::vector<Path> paths;
  std::vector<CompiledAnyOf> network_dependencies;  ///< dependencies of the client
  /// Dependencies whose errors also fail this service's requests.
  std::vector<CompiledAnyOf> called_dependencies = {};
  std::vector<SignalId> availability_conditions;     ///< further signals that must be true
  std::vector<const CompiledComponent*> depends_on;  ///< inputs of `availability_conditions`
  std::vector<const CompiledGroup*> depends_on_groups = {};
  bool has_load = false;  ///< a workload, or else `kEvenLoad_per_s`
  bool has_workload = false;
  double min_served_share = 0.0;
  bool is_judged_by_time = false;      ///< requests that fail while it is up are no downtime
  bool allows_partial_outage = false;  ///< shards may fail while the total meets `min_served_share`
  /// Each level of the load profile: a signal that is true while it applies, and its load factor.
  std::vector<std::pair<SignalId, double>> load_profile_levels;
  /// Surges and growth: each factor multiplies the load while its signal is true.
  std::vector<std::pair<SignalId, double>> surge_and_growth_factors = {};
  std::vector<double> hourly_load_factors;  ///< mean factor of the profile in each hour of the week
};

/// Orders groups by name, so that iteration does not depend on addresses.
struct GroupNameLess {
  bool operator()(const CompiledGroup* a, const CompiledGroup* b) const {
    return a->name < b->name;
  }
};

}  // namespace nines
