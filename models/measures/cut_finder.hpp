// Finds the minimal cut sets that keep a service down in the current state, to attribute downtime.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include <boost/dynamic_bitset.hpp>

#include "engine/run/evaluation_cache.hpp"
#include "models/compiled/service.hpp"

namespace nines {

/// The component indices of a minimal cut set, in name order. An element may instead be kFirstWait
/// plus an index into `CompiledService::waits`, or one of the constants below. An empty set means
/// that the load alone keeps the service down.
using CutSet = std::vector<std::uint32_t>;
inline constexpr std::uint32_t kFirstWait = 0x80000000U;
/// The active member cannot serve this service, another could, and no failover moves the role.
inline constexpr std::uint32_t kMisplacedRole = 0xFFFFFFFFU;
/// Stands for all cut sets once there are too many distinct ones to list.
inline constexpr std::uint32_t kOneOfManySets = 0xFFFFFFFEU;
/// A component has no host, though one of its hosts is up.
inline constexpr std::uint32_t kNoHost = 0xFFFFFFFDU;
/// No member serves, and autoscaling has not added one yet.
inline constexpr std::uint32_t kNoMembers = 0xFFFFFFFCU;

/// Minimises sets of down components by re-evaluating the model's signals under what-if
/// assumptions. It caches signal values, so each thread needs its own instance.
class CutFinder {
 public:
  enum class RoleAssumption : std::uint8_t {
    instant_failover,  ///< ignore roles: only failed components count
    actual,            ///< the members that are active now must serve
  };
  /// Whether a component that is assumed healthy is also assumed to have all its data.
  enum class DataAssumption : std::uint8_t { actual, restored };
  CutFinder(const Model& model, const std::vector<CompiledService>& services,
            RoleAssumption roles = RoleAssumption::instant_failover,
            DataAssumption data = DataAssumption::actual);

  /// Returns the components of the service's support that are down or have reduced capacity.
  CutSet down_components(std::size_t service, const StateView& state);
  void append_down(std::size_t service, const StateView& state, CutSet& down);
  /// Returns the other state that determines the cut sets: roles, data, load and waits.
  std::vector<bool> flag_values(std::size_t service, const StateView& state);
  /// Returns minimal cut sets within `down`, which share the downtime equally, or else the wait
  /// that keeps the service down. If the first cut set is smaller than `down`, the minimisation is
  /// repeated from other starting components, so the result may contain duplicates.
  std::vector<CutSet> minimal_cuts(std::size_t service, const CutSet& down, const StateView& state);
  /// Returns one minimal cut set, by dropping unnecessary components in the order of `down`.
  CutSet minimal_cut(std::size_t service, const CutSet& down, const StateView& state);
  /// True if `component` remains in the cut set when all other unnecessary components of `down` are
  /// dropped first.
  bool is_in_minimal_cut(std::size_t service, const CutSet& down, std::uint32_t component,
                         const StateView& state);
  /// True if more requests would be served if `component` were healthy.
  bool causes_failed_requests(std::size_t service, const CutSet& down, std::uint32_t component,
                              const StateView& state);
  /// Returns the components whose failure alone would now take the service down. Empty if the
  /// service is already down.
  CutSet critical_components(std::size_t service, const CutSet& down, const StateView& state);
  /// Appends the state, other than the down set and roles, that `critical_components` depends on.
  void append_conditions(std::size_t service, const StateView& state,
                         std::vector<std::uint32_t>& conditions);

 private:
  using SupportBits = boost::dynamic_bitset<>;  ///< by position in a service's support
  static constexpr std::size_t kMaxPathSets = 1'000;

  /// A set of integers below `size`, which can be cleared in constant time.
  class MarkSet {
   public:
    explicit MarkSet(std::size_t size) : epoch_of_(size, 0) {}
    void clear() { ++epoch_; }
    bool contains(std::size_t i) const { return epoch_of_[i] == epoch_; }
    /// Returns false if `i` was already in the set.
    bool insert(std::size_t i) { return std::exchange(epoch_of_[i], epoch_) != epoch_; }

   private:
    std::uint32_t epoch_ = 1;
    std::vector<std::uint32_t> epoch_of_;
  };
  /// The signals that a service depends on. Filled on first use, since few services ever go down.
  struct ServiceInputs {
    bool is_filled = false;
    SupportSet::ComponentList support;
    /// The ids of `support`, as a fast path; empty if any of them can run at reduced capacity.
    std::vector<ComponentId> two_state_ids;
    SupportBits may_fail;         ///< filled by the first `critical_components` call
    std::vector<SignalId> flags;  ///< cell flags that the target signal reads
    /// The target's remaining leaves, whose changes the down set does not reveal.
    std::vector<SignalId> other_leaves;
    std::set<std::size_t> evaluations;  ///< evaluations that the target signal depends on
  };
  const ServiceInputs& service_inputs(std::size_t service);
  SignalId target_signal(std::size_t service) const {
    const CompiledService& compiled = services_[service];
    return roles_ == RoleAssumption::instant_failover ? compiled.ideally_available
                                                      : compiled.available;
  }
  void fill_may_fail(ServiceInputs& inputs) const;
  std::vector<SignalId> leaf_signals(SignalId id, std::set<std::size_t>& evaluations);
  // Signal values are computed once, then updated incrementally, as in the simulator.
  bool cached_value(SignalId signal, const StateView& state);
  bool compute_value(SignalId signal, const StateView& state);
  void sync_with_state(std::size_t service, const CutSet& down, const StateView& state);
  bool leaf_value(SignalId signal, const StateView& state) const;
  void set_value(SignalId signal, bool value);
  /// Propagates changes through the evaluations of `service`. Those of other services stay pending.
  void propagate(std::size_t service);
  /// Assumes that `component` is healthy, or reverts to its real state. Call `propagate`
  /// afterwards.
  void assume_healthy(std::uint32_t component, bool healthy, const StateView& state);
  /// Also assumes that the component at `position` has failed, until `undo_failures`.
  bool survives_failure_of(std::size_t service, std::size_t position);
  /// Limits the cut sets that `minimal_cuts` tries.
  static constexpr std::size_t kMaxOrderings = 12;
  CutSet minimise_down_set(std::size_t service, const CutSet& down, const StateView& state);
  /// Why a member is not running although it has not failed itself.
  enum class MissingReason : std::uint8_t { without_host, without_host_or_not_started };
  /// Assumes that the members missing for `reason` are running. Returns false if there are none.
  bool assume_running(std::size_t service, MissingReason reason, const StateView& state);
  CutSet cause_of_missing_members(std::size_t service, const CutSet& down, const StateView& state);
  void add_absent_members(std::size_t service, const StateView& state, CutSet& cut);
  void undo_failures(std::size_t service, std::span<const std::size_t> positions,
                     const StateView& state);
  SupportBits minimal_path_set(std::size_t service, const SupportBits& up,
                               const SupportBits& preferred, const StateView& state);
  bool is_down(const CompiledComponent& component, const StateView& state) const;

  const Model& model_;
  const std::vector<CompiledService>& services_;
  RoleAssumption roles_;
  std::vector<std::vector<SignalId>> data_signals_;  ///< by component; empty unless `restored`
  std::vector<std::uint8_t> is_role_;  ///< by signal: 1 if assumed true for instant failover
  enum class CachedValue : std::uint8_t { unknown, is_true, is_false };
  std::vector<CachedValue> values_;  ///< by signal
  /// Their cached signals may differ from all-healthy.
  std::vector<std::uint32_t> dirty_components_;
  std::vector<std::uint8_t> is_dirty_;   ///< by component: listed in `dirty_components_`
  std::vector<std::int32_t> gate_sums_;  ///< by gate: total weight of its true inputs
  /// By evaluation; created on first use.
  std::vector<std::optional<EvaluationCache>> evaluation_caches_;
  /// By evaluation: the outputs that were last propagated. Empty: all must be propagated again.
  std::vector<std::vector<std::uint64_t>> propagated_outputs_;
  std::vector<std::uint8_t> needs_propagation_;  ///< by evaluation: an input has changed
  std::vector<ServiceInputs> inputs_;            ///< by service
  MarkSet visited_signals_;
  MarkSet in_support_;
  /// By service and conditions: sets of components that keep the service up, whatever else fails.
  std::map<std::vector<std::uint32_t>, std::vector<SupportBits>> path_sets_;
};

/// Returns a display name for each element of `cut`, such as "db-1", "db: takeover" or "load".
std::vector<std::string> cut_set_labels(const Model& model, const CompiledService& service,
                                        const CutSet& cut);

}  // namespace nines
