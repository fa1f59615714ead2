// Computes reachability, availability, throughput and response times of services, as a pure
// function of the input signals. The engine calls it for each new pattern of inputs. The passes are
// in serving_reaching.hpp, serving_flows.hpp, serving_calls.hpp and serving_evaluate.cpp.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <unordered_map>
#include <vector>

#include "engine/contract/builder.hpp"
#include "engine/random/response.hpp"
#include "models/compiled/replica_placement.hpp"

namespace nines {

/// A thread-safe store of the response-time distributions that have occurred. An id is a hash of
/// the distribution, so it does not depend on which thread adds it first.
class ResponseRegistry {
 public:
  double intern(const ResponseDistribution& distribution) const;
  const ResponseDistribution& distribution(double id) const;

 private:
  mutable std::mutex mutex_;
  mutable std::unordered_map<std::uint64_t, ResponseDistribution> distributions_;
};

struct LatencyGraph;

/// The numbers that an evaluation outputs for one service, in output order.
struct ServiceNumbers {
  double offered_per_s = 0.0;
  double served_per_s = 0.0;
  double response_s = 0.0;   ///< mean; infinite while a queue is saturated
  double response_id = 0.0;  ///< in the `ResponseRegistry`; 0: no distribution in this state
  double available = 0.0;    ///< 1 or 0
  /// The part of `served_per_s` that reaches only former primaries that are still active.
  double to_old_primary_per_s = 0.0;
  double stale_per_s = 0.0;  ///< the part of `served_per_s` from replicas with missing writes
  static constexpr std::uint32_t kServed = 1;  ///< offset of `served_per_s`
  static constexpr std::uint32_t kResponse = 2;
  static constexpr std::uint32_t kToOldPrimary = 5;
  static constexpr std::uint32_t kCount = 7;
  static ServiceNumbers read(const double* from) {
    return {from[0], from[1], from[2], from[3], from[4], from[5], from[6]};
  }
  void write(double* to) const {
    to[0] = offered_per_s;
    to[1] = served_per_s;
    to[2] = response_s;
    to[3] = response_id;
    to[4] = available;
    to[5] = to_old_primary_per_s;
    to[6] = stale_per_s;
  }
};

/// The utilisation of a group, in units of one member's capacity, in output order.
struct GroupUsage {
  double busy = 0.0;     ///< two members at 50 % count as 1
  double demand = 0.0;   ///< like `busy`, but not capped at the members' capacity
  double serving = 0.0;  ///< number of members that are up
  static constexpr std::uint32_t kCount = 3;
  static GroupUsage read(const StateView& state, EvaluationId evaluation, std::size_t first) {
    return {state.number(evaluation, first), state.number(evaluation, first + 1),
            state.number(evaluation, first + 2)};
  }
};

/// The network, groups and request routes of some services, as flat tables linked by index. A `Bit`
/// is the position of an input signal in the pattern; kAlways is constantly true.
class ServingGraph {
 public:
  using Bit = int;
  static constexpr Bit kAlways = -1;

  struct Target {
    int vertex = -1;  ///< -1 if the target is a group
    int group = -1;   ///< -1 if the target is a vertex
  };
  using AnyOf = std::vector<Target>;
  struct Vertex {
    SignalId signal = kNone<SignalId>;  ///< true while usable; kNone: always
    Bit usable = kAlways;               ///< `finalize` sets this, `is_relevant` and `degradations`
    bool is_relevant = true;
    bool is_terminal = false;  ///< an end of a pair whose reachability is queried
    bool forwards = false;
    bool direct_attached = false;  ///< storage without a link, which all its users reach
    double latency_s = 0.0;
    std::optional<double> capacity_per_s;
    int concurrency = 1;
    /// Each factor scales the capacity while its signal is false.
    std::vector<std::pair<SignalId, double>> degradation_signals;
    std::vector<std::pair<Bit, double>> degradations;
    std::vector<std::pair<Bit, double>> error_shares;  ///< failing share while the bit is off
    std::vector<AnyOf> must_reach;
    std::vector<AnyOf> calls;  ///< dependencies whose failed requests also fail here
  };
  struct Edge {
    int a = 0;
    int b = 0;
    SignalId signal = kNone<SignalId>;
    Bit usable = kAlways;
    double latency_s = 0.0;
  };
  struct Member {
    int vertex = -1;  ///< -1 for a nested group
    int group = -1;   ///< -1 for a component
    std::vector<Bit> conditions;
    Bit active = kAlways;  ///< on while active, or in rotation at the load balancer
    double weight = 1.0;
    Bit superseded = kAlways;      ///< on while still active after a failover; kAlways: never
    Bit cache_warm = kAlways;      ///< on while the cache holds this member's share of keys
    Bit missing_writes = kAlways;  ///< on while its responses are stale; kAlways: never
    int ack_votes = 1;             ///< votes that its acknowledgement counts for
    bool is_backup = false;        ///< used only if no other member is in rotation
    std::vector<Bit> not_silent;   ///< all on: its host is up and can refuse connections
    std::vector<Bit> not_hanging;  ///< all on: no active failure makes it hang
    std::vector<Bit> no_errors;    ///< all on: no active failure makes it return errors
  };
  struct Group {
    int min_healthy = 1;
    int active_count = 0;  ///< target number of active members; 0: no roles, only rotation
    std::vector<Bit> pause_conditions;  ///< conditions that recover by themselves
    bool least_connections = false;     ///< the balancer equalises the connection counts
    double skew = 0.0;  ///< extra load, beyond an even share, on the first member in rotation
    /// Whether a failed request is retried on another member: refused, hangs, silent, errors.
    std::array<bool, 4> retried_elsewhere{};
    std::array<double, 4> fails_after_s{};  ///< time until a request fails, by the same index
    std::vector<Bit> conditions;
    std::vector<Member> members;
    std::vector<AnyOf> must_reach;   ///< dependencies of each member
    std::vector<AnyOf> calls;        ///< made by each member; see `Vertex::calls`
    bool has_queue = false;          ///< requests queue at a saturated member instead of failing
    Bit queue_has_space = kAlways;   ///< off while the queue is full
    Bit has_backlog = kAlways;       ///< on while requests are queued
    Bit on_time = kAlways;           ///< off while all responses arrive after the client's timeout
    double retry_load_factor = 1.0;  ///< multiplies the load while responses are late
    double extra_retries_per_s = 0.0;  ///< added to the load while responses are late
    double max_load_factor = 1.0;      ///< caps the load with retries, relative to the normal load
    int required_acks = 1;             ///< votes that a serving member waits for, including its own
    ReplicaPlacement key_placement = {};  ///< for shards whose keys may be on any member
    int leaf_count = 0;                   ///< components at any depth; set by `finalize`
    double overhead_s = 0.0;  ///< network and downstream time of a request; set by `finalize`
  };
  struct Step {
    /// A request passes the single group, every group, or any one available group.
    enum class Kind : std::uint8_t { one, all, any };
    Kind kind = Kind::one;
    std::vector<int> groups;
  };
  /// A request path, with its load.
  struct Route {
    int client = 0;
    bool starts_at_queue = false;  ///< requests start at the first step, not at the client
    std::vector<Step> steps;
    std::vector<AnyOf> calls;    ///< made by its service; see `Vertex::calls`
    double offered_per_s = 0.0;  ///< at 100 % load; 0: no workload, so only up or down
    double hit_ratio = 0.0;      ///< above 0: the route ends at a cache and carries only the hits
    int hit_route = -1;          ///< the route that carries this one's cache hits; -1: no cache
    /// The level whose bit is on scales the load. Empty: a factor of 1.
    std::vector<std::pair<Bit, double>> load_levels;
    std::vector<std::pair<Bit, double>> load_factors;  ///< each applies while its bit is on
  };
  struct Service {
    std::vector<int> routes;
    double request_share = 1.0;     ///< this service's share of its routes' requests
    std::vector<AnyOf> must_reach;  ///< dependencies of the client
    std::vector<Bit> conditions;
    std::vector<std::uint8_t> is_read;  ///< by route; routes of the same class are shards
    double min_served_share = 0.0;      ///< required on each route
    /// `min_served_share` applies to each class's total instead.
    bool allows_partial_outage = false;
    bool has_roles = false;
    bool has_load = false;
    bool may_be_stale = false;
    bool keeps_distributions = true;  ///< stores response-time distributions, for quantiles
    /// Adds an output that is true while the service is available and no member on its routes is
    /// saturated.
    bool reports_overload = false;
  };
  /// Asks which members of `group` could serve on `route` if they were made active.
  struct RoleQuery {
    int route = 0;
    int group = 0;
  };

  bool has_network = false;  ///< false: all vertices reach each other
  /// Reachability comes from the signals given to `set_pair`, and `edges` is empty.
  bool uses_pair_signals = false;
  std::vector<Vertex> vertices;
  std::vector<Edge> edges;
  std::vector<Group> groups;
  std::vector<Route> routes;
  std::vector<Service> services;
  /// The groups for which `evaluate` outputs a `GroupUsage`.
  std::vector<int> usage_groups;
  /// For each peak hour of the week, the load factor by route. Empty: the load is constant.
  std::vector<std::vector<double>> peak_loads;

  /// Returns the bit of `signal`, adding the signal as an input if it is new.
  Bit bit(SignalId signal);
  const std::vector<SignalId>& inputs() const { return inputs_; }
  /// Call once, after the tables are filled. Drops vertices and edges that lie on no path between
  /// clients, members and dependencies.
  void finalize();

  /// Writes for each service whether it is available and, with `has_roles`, whether it would be
  /// with instant failover; with `reports_overload`, both again, counting overload as down.
  /// `numbers` gets the `ServiceNumbers` of each service with a load, then each `GroupUsage`.
  void evaluate(const std::uint64_t* pattern, std::uint8_t* outputs, double* numbers,
                ResponseRegistry& registry) const;
  /// Returns the distinct vertex pairs whose reachability is needed, lower vertex first.
  std::vector<std::pair<int, int>> required_pairs() const;
  /// Sets the signal that is true while vertices `a` and `b` reach each other.
  void set_pair(int a, int b, SignalId signal);
  /// Writes for each pair of vertices whether they reach each other.
  void evaluate_pairs(const std::uint64_t* pattern, const std::vector<std::pair<int, int>>& pairs,
                      std::uint8_t* outputs) const;
  /// Writes for each query, and each member of its group, whether the member could serve.
  void evaluate_role_queries(const std::uint64_t* pattern, const std::vector<RoleQuery>& queries,
                             std::uint8_t* outputs) const;
  /// Returns the utilisation of each vertex, capped at 1; -1 if it has no capacity limit. `loads`
  /// is an element of `peak_loads`, or null for the current load.
  std::vector<double> utilisation(const std::uint64_t* pattern,
                                  const std::vector<double>* loads = nullptr) const;
  std::uint32_t number_count() const;

 private:
  // The passes that evaluate one pattern. Each builds on the earlier ones.
  struct ReachPass;
  struct FlowPass;
  class CallPass;
  struct ResponsePass;
  int count_leaves(int group) const;
  void prune();
  void collect_leaves(int group, std::vector<int>& leaves) const;
  static std::uint64_t pair_key(int a, int b);
  bool find_first_leaf(int outer, int target, std::size_t& leaf) const;
  void compute_overheads();
  void raise_overhead(int group, double overhead_s);
  void visit_vertex(int vertex, std::vector<std::uint8_t>& visited);
  void visit_group(int group, std::vector<std::uint8_t>& visited);
  void visit_targets(const std::vector<AnyOf>& clauses, std::vector<std::uint8_t>& visited);

  std::vector<SignalId> inputs_;
  std::unordered_map<std::uint32_t, Bit> bit_of_;
  std::vector<std::vector<std::pair<int, int>>> neighbours_;  ///< by vertex: (edge, other end)
  std::vector<int> dependency_order_;  ///< each vertex follows its dependencies
  bool has_latency_ = false;
  bool has_calls_ = false;
  std::shared_ptr<const LatencyGraph> latency_graph_;  ///< null if there are no latencies
  std::unordered_map<std::uint64_t, SignalId> pair_signals_;
  std::vector<Bit> pair_bits_;  ///< matrix [a * n + b]; kAlways for pairs that are not needed
};

}  // namespace nines
