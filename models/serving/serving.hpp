// Computes reachability, availability, throughput and response times of services, as a pure
// function of the input signals. The engine calls it for each new combination of inputs. Its passes
// are in serving_{reachability,flows,calls,responses}.hpp and serving_evaluate.cpp.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "engine/contract/builder.hpp"
#include "engine/random/response.hpp"
#include "models/compiled/redispatch.hpp"
#include "models/compiled/replica_placement.hpp"

namespace nines {

/// A thread-safe store of the response-time distributions that have occurred. An id is a hash of
/// the distribution, so it does not depend on which thread adds it first.
class ResponseDistributionRegistry {
 public:
  struct IdAndMean {
    double id = 0.0;
    double mean_s = 0.0;
  };

  double intern(const ResponseTimeDistribution& distribution) const;
  /// Takes the `to_vector()` of a distribution. A saturated one is not stored, and gets the id 0.
  /// Takes no lock for a distribution that has occurred recently.
  IdAndMean intern_unless_saturated(const std::vector<double>& values) const;
  const ResponseTimeDistribution& distribution(double id) const;

 private:
  struct Entry {
    std::vector<double> values;
    ResponseTimeDistribution distribution;
    IdAndMean id_and_mean;
  };
  const Entry* find(std::uint64_t id, const std::vector<double>& values) const;
  const Entry& insert(std::uint64_t id, const ResponseTimeDistribution& distribution) const;

  mutable std::mutex mutex_;
  mutable std::unordered_map<std::uint64_t, Entry> entries_;
  mutable std::array<std::atomic<const Entry*>, 256> recent_entries_{};  ///< by bits of the id
};

/// The rate that stands for an even load, if there is no workload. Added to a real rate, it changes
/// no digit, so it uses no capacity.
inline constexpr double kEvenLoad_per_s = 0x1p-70;

struct MemberPools;
struct ServingTables;

/// One service's request rates and response time in one state, ordered as `evaluate` writes them.
struct ServiceStateMetrics {
  double offered_per_s = 0.0;
  double served_per_s = 0.0;
  double mean_response_s = 0.0;  ///< mean; infinite while a queue is saturated
  double response_distribution_id =
      0.0;  ///< in the `ResponseDistributionRegistry`; 0: no distribution in this state
  double available = 0.0;  ///< 1 or 0
  /// The part of `served_per_s` that reaches only former primaries that are still active.
  double to_old_primary_per_s = 0.0;
  double stale_per_s = 0.0;  ///< the part of `served_per_s` from replicas with missing writes
  static constexpr std::uint32_t kServedRateOffset = 1;  ///< offset of `served_per_s`
  static constexpr std::uint32_t kMeanResponseOffset = 2;
  static constexpr std::uint32_t kOldPrimaryRateOffset = 5;
  static constexpr std::uint32_t kFieldCount = 7;
  double failed_share() const {
    constexpr double kRoundingError = 1e-13;
    const double failed_per_s = offered_per_s - served_per_s;
    return failed_per_s > kRoundingError * offered_per_s ? failed_per_s / offered_per_s : 0.0;
  }
  static ServiceStateMetrics read(const double* from) {
    return {from[0], from[1], from[2], from[3], from[4], from[5], from[6]};
  }
  void write(double* to) const {
    to[0] = offered_per_s;
    to[1] = served_per_s;
    to[2] = mean_response_s;
    to[3] = response_distribution_id;
    to[4] = available;
    to[5] = to_old_primary_per_s;
    to[6] = stale_per_s;
  }
};

/// A group's utilisation, in units of one member's capacity, ordered as `evaluate` writes it.
struct GroupUsage {
  double busy_member_equivalents = 0.0;  ///< sum of utilisations: two members at 50 % count as 1
  double demanded_member_equivalents = 0.0;  ///< sum of utilisations, not capped at 100 %
  double up_member_count = 0.0;
  static constexpr std::uint32_t kFieldCount = 3;
  static GroupUsage read_from_state(const StateView& state, SignalFunctionId evaluation,
                                    std::size_t first) {
    return {state.numeric_output(evaluation, first), state.numeric_output(evaluation, first + 1),
            state.numeric_output(evaluation, first + 2)};
  }
};

/// The network, groups and request routes of some services, as flat tables linked by index. A `Bit`
/// is the position of an input signal in the input bit vector; kAlwaysOnBit is constantly true.
class ServingGraph {
 public:
  using Bit = int;
  static constexpr Bit kAlwaysOnBit = -1;

  struct DependencyTarget {
    int vertex = -1;  ///< -1 if the target is a group
    int group = -1;   ///< -1 if the target is a vertex
    bool operator==(const DependencyTarget&) const = default;
  };
  using AnyOf = std::vector<DependencyTarget>;
  struct Vertex {
    SignalId signal = kNone<SignalId>;  ///< true while usable; kNone: always
    Bit usable = kAlwaysOnBit;          ///< input bit of `signal`; set by `finalize`
    bool is_relevant = true;
    bool is_terminal = false;  ///< an end of a pair whose reachability is queried
    bool forwards_traffic = false;
    bool direct_attached = false;  ///< storage without a link, which all its users reach
    double latency_s = 0.0;
    std::optional<double> capacity_per_s;
    int concurrency = 1;
    /// The input word that holds the number of equal members for which the vertex stands; -1: one
    /// member. See serving_pools.hpp.
    int count_word = -1;
    /// Each factor scales the capacity while its signal is false.
    std::vector<std::pair<SignalId, double>> degradation_signals;
    std::vector<std::pair<Bit, double>> degradations;
    std::vector<std::pair<Bit, double>> error_shares;  ///< error rate while the bit is off
    std::vector<AnyOf> network_dependencies;
    std::vector<AnyOf>
        called_dependencies;  ///< dependencies whose errors also fail this vertex's requests
    bool operator==(const Vertex&) const = default;
  };
  struct Edge {
    int a = 0;
    int b = 0;
    SignalId signal = kNone<SignalId>;
    Bit usable = kAlwaysOnBit;
    double latency_s = 0.0;
    bool operator==(const Edge&) const = default;
  };
  struct Member {
    int vertex = -1;  ///< -1 for a nested group
    int group = -1;   ///< -1 for a component
    std::vector<Bit> conditions;
    /// What an active member needs only to commit writes, such as a synchronous replica. A member
    /// that lacks it can still be promoted, and is not replaced.
    std::vector<Bit> commit_conditions;
    Bit active = kAlwaysOnBit;        ///< on while active, or in rotation at the load balancer
    bool may_fail_checks = false;     ///< it can fail its health checks although it works
    Bit not_held_out = kAlwaysOnBit;  ///< off while a deep health check keeps it out of rotation
    double weight = 1.0;
    Bit superseded = kAlwaysOnBit;  ///< on while still active after a failover; kAlwaysOnBit: never
    Bit keeps_clients = kAlwaysOnBit;   ///< on while they prefer it even so; kAlwaysOnBit: never
    Bit cache_warm = kAlwaysOnBit;      ///< on while the cache holds this member's share of keys
    Bit missing_writes = kAlwaysOnBit;  ///< on while its responses are stale; kAlwaysOnBit: never
    int ack_votes = 1;                  ///< votes that its acknowledgement counts for
    bool is_backup = false;             ///< used only if no other member is in rotation
    std::vector<Bit> not_silent;        ///< all on: its host is up and can refuse connections
    std::vector<Bit> not_hanging;       ///< all on: no active failure makes it hang
    std::vector<Bit> no_errors;         ///< all on: no active failure makes it return errors
    bool operator==(const Member&) const = default;
  };
  struct Group {
    int min_healthy = 1;
    std::size_t members_per_set = 0;  ///< if not 0, `min_healthy` applies to each such set
    int active_count = 0;             ///< target number of active members; 0: no standbys
    std::vector<Bit> self_recovering_conditions;  ///< conditions that recover without a repair
    bool least_connections = false;               ///< the balancer equalises the connection counts
    double skew = 0.0;  ///< extra load, beyond an even share, on the first member in rotation
    /// Whether a failed request is retried on another member: refused, hangs, silent, errors.
    std::array<bool, 4> retried_elsewhere{};
    std::array<double, 4> fails_after_s{};  ///< time until a request fails, by failure symptom
    RedispatchLimits redispatch = {};
    std::vector<Bit> conditions;
    std::vector<Member> members;
    std::vector<AnyOf> network_dependencies;  ///< dependencies of each member
    std::vector<AnyOf>
        called_dependencies;  ///< dependencies whose errors fail the members' requests
    bool has_queue = false;   ///< requests queue at a saturated member instead of failing
    Bit queue_has_space = kAlwaysOnBit;  ///< off while the queue is full
    Bit has_backlog = kAlwaysOnBit;      ///< on while requests are queued
    Bit on_time = kAlwaysOnBit;      ///< off while all responses arrive after the client's timeout
    double retry_load_factor = 1.0;  ///< multiplies the load while responses are late
    double extra_retries_per_s = 0.0;  ///< added to the load while responses are late
    double max_load_factor = 1.0;      ///< caps the load with retries, relative to the normal load
    int required_acks = 1;             ///< see `CompiledGroup::required_acks`
    ReplicaPlacement key_placement = {};  ///< used if a key's replicas may be on any member
    int leaf_count = 0;                   ///< components at any depth; set by `finalize`
    double downstream_delay_s =
        0.0;  ///< network and downstream time of a request; set by `finalize`
    bool operator==(const Group&) const = default;
  };
  struct RouteStep {
    /// A request passes the single group, every group, or any one available group.
    enum class Kind : std::uint8_t { one, all, any };
    Kind kind = Kind::one;
    std::vector<int> groups;
    bool operator==(const RouteStep&) const = default;
  };
  /// A request path, with its load.
  struct Route {
    int client = 0;
    bool starts_at_queue = false;  ///< requests start at the first step, not at the client
    std::vector<RouteStep> steps;
    std::vector<AnyOf>
        called_dependencies;     ///< dependencies whose errors fail the service's requests
    double offered_per_s = 0.0;  ///< at 100 % load; 0: no workload, so only up or down
    double hit_ratio = 0.0;      ///< above 0: the route ends at a cache and carries only the hits
    int hit_route = -1;          ///< the route that carries this one's cache hits; -1: no cache
    /// Levels of the load profile: the one whose bit is on scales the load. Empty: a factor of 1.
    std::vector<std::pair<Bit, double>> load_profile_levels;
    std::vector<std::pair<Bit, double>>
        surge_and_growth_factors;  ///< each applies while its bit is on
    bool operator==(const Route&) const = default;
  };
  struct Service {
    std::vector<int> routes;
    double request_share = 1.0;               ///< this service's share of its routes' requests
    std::vector<AnyOf> network_dependencies;  ///< dependencies of the client
    std::vector<Bit> conditions;
    std::vector<std::uint8_t> is_read;  ///< by route; routes with equal values are shards
    double min_served_share = 0.0;      ///< share of requests that each route must serve
    /// `min_served_share` applies to the total reads and the total writes, not to each route.
    bool allows_partial_outage = false;
    bool tracks_active_members = false;
    bool has_load = false;
    bool may_serve_stale_reads = false;
    bool stores_response_distributions =
        true;  ///< stores response-time distributions, for quantiles
    bool operator==(const Service&) const = default;
  };
  /// Asks which members of `group` could serve on `route` if they were made active.
  struct CouldServeQuery {
    int route = 0;
    int group = 0;
  };

  bool has_network = false;  ///< false: all vertices reach each other
  /// If true, `set_reachability_signal` supplies reachability. `finalize` then adds one edge per
  /// pair, and no vertex forwards traffic.
  bool uses_shared_reachability = false;
  std::vector<Vertex> vertices;
  std::vector<Edge> edges;
  std::vector<Group> groups;
  std::vector<Route> routes;
  std::vector<Service> services;
  /// The groups for which `evaluate` outputs a `GroupUsage`.
  std::vector<int> utilisation_group_indices;
  /// For each peak hour of the week, the load factor by route. Empty: the load is constant.
  std::vector<std::vector<double>> peak_hour_load_factors;

  /// Returns the bit of `signal`, adding the signal as an input if it is new.
  Bit input_bit(SignalId signal);
  const std::vector<SignalId>& input_signals() const { return input_signals_; }
  /// Call once, after the tables are filled. Drops vertices and edges that lie on no path between
  /// clients, members and dependencies.
  void finalize();
  /// Replaces `finalize` for a graph whose `Bit`s and derived fields are all set already.
  void build_tables();
  const ServingTables& tables() const { return *tables_; }
  /// Returns the large sets of interchangeable members; null if there are none.
  const MemberPools* pools() const { return pools_.get(); }

  /// Writes for each service whether it is available and, with `tracks_active_members`, whether it
  /// would be with instant failover. `numbers` gets the `ServiceStateMetrics` of each service with
  /// a load, then each `GroupUsage`.
  void evaluate(const std::uint64_t* input_bits, std::uint8_t* outputs, double* numbers,
                ResponseDistributionRegistry& registry) const;
  /// Returns the distinct vertex pairs whose reachability is needed, lower vertex first.
  std::vector<std::pair<int, int>> required_reachability_pairs() const;
  /// Sets the signal that is true while vertices `a` and `b` reach each other.
  void set_reachability_signal(int a, int b, SignalId signal);
  /// Writes for each pair of vertices whether they reach each other.
  void evaluate_reachability(const std::uint64_t* input_bits,
                             const std::vector<std::pair<int, int>>& pairs,
                             std::uint8_t* outputs) const;
  /// Writes for each query, and each member of its group, whether the member could serve.
  void evaluate_could_serve(const std::uint64_t* input_bits,
                            const std::vector<CouldServeQuery>& queries,
                            std::uint8_t* outputs) const;
  /// Returns the utilisation of each vertex, capped at 1; -1 if it has no capacity limit. `loads`
  /// is an element of `peak_hour_load_factors`, or null for the current load.
  std::vector<double> utilisation_by_vertex(const std::uint64_t* input_bits,
                                            const std::vector<double>* loads = nullptr) const;
  std::uint32_t numeric_output_count() const;

 private:
  void prune_dead_end_vertices();
  static std::uint64_t vertex_pair_key(int a, int b);

  std::vector<SignalId> input_signals_;
  std::unordered_map<std::uint32_t, Bit> input_bit_by_signal_;
  std::unordered_map<std::uint64_t, SignalId> reachability_signal_by_pair_;
  std::shared_ptr<const ServingTables> tables_;
  std::shared_ptr<const MemberPools> pools_;
};

}  // namespace nines
