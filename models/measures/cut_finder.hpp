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

#include "engine/run/signal_function_cache.hpp"
#include "models/compiled/service.hpp"

namespace nines {

/// The component indices of a minimal cut set, in name order. An element may instead be
/// kFirstPhaseElement plus an index into `CompiledService::downtime_phases`, or one of the
/// constants below. An empty set means that the load alone keeps the service down.
using CutSet = std::vector<std::uint32_t>;
inline constexpr std::uint32_t kFirstPhaseElement = 0x80000000U;
/// The active member cannot serve this service, another could, and no failover moves the role.
inline constexpr std::uint32_t kMisplacedRole = 0xFFFFFFFFU;
/// Stands for all cut sets once there are too many distinct ones to list.
inline constexpr std::uint32_t kOtherCutSets = 0xFFFFFFFEU;
/// A component has no host, though one of its hosts is up.
inline constexpr std::uint32_t kNoHost = 0xFFFFFFFDU;
/// No member serves, and autoscaling has not added one yet.
inline constexpr std::uint32_t kNoMembers = 0xFFFFFFFCU;

/// Minimises sets of down components by re-evaluating the model's signals under what-if
/// assumptions. It caches signal values, so each thread needs its own instance.
class CutFinder {
 public:
  enum class RoleAssumption : std::uint8_t {
    instant_failover,  ///< ignore which member is active: only failed components count
    actual,            ///< the members that are active now must serve
  };
  /// Whether a component that is assumed healthy is also assumed to have all its data.
  enum class DataAssumption : std::uint8_t { actual, restored };
  CutFinder(const Model& model, const std::vector<CompiledService>& services,
            RoleAssumption roles = RoleAssumption::instant_failover,
            DataAssumption data = DataAssumption::actual);

  /// Returns the components relevant to the service that are down or have reduced capacity.
  CutSet down_components(std::size_t service, const StateView& state);
  void append_down_components(std::size_t service, const StateView& state, CutSet& down);
  /// Returns the non-failure state that affects cut sets: active members, data, load, delays.
  std::vector<bool> non_failure_state_flags(std::size_t service, const StateView& state);
  /// Returns minimal cut sets within `down`, which share the downtime equally, or else the delay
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
  CutSet current_single_points_of_failure(std::size_t service, const CutSet& down,
                                          const StateView& state);
  /// Appends the state, besides failures and active members, that
  /// `current_single_points_of_failure` depends on.
  void append_non_failure_state(std::size_t service, const StateView& state,
                                std::vector<std::uint32_t>& conditions);

 private:
  using ComponentBitset = boost::dynamic_bitset<>;  ///< by position in `relevant_components`
  static constexpr std::size_t kMaxCachedPathSets = 1'000;

  /// A set of integers below `size`, which can be cleared in constant time.
  class EpochIndexSet {
   public:
    explicit EpochIndexSet(std::size_t size) : epoch_of_(size, 0) {}
    void clear() { ++epoch_; }
    bool contains(std::size_t i) const { return epoch_of_[i] == epoch_; }
    /// Returns false if `i` was already in the set.
    bool insert(std::size_t i) { return std::exchange(epoch_of_[i], epoch_) != epoch_; }

   private:
    std::uint32_t epoch_ = 1;
    std::vector<std::uint32_t> epoch_of_;
  };
  /// The signals that a service depends on. Filled on first use, since few services ever go down.
  struct ServiceSignalInputs {
    bool is_filled = false;
    RelevantComponents::ComponentList components;
    /// The ids of `components`, as a fast path; empty if any of them can run at reduced capacity.
    std::vector<ComponentId> two_state_ids;
    ComponentBitset may_fail;     ///< filled by the first `current_single_points_of_failure` call
    std::vector<SignalId> flags;  ///< state-variable signals that availability depends on
    /// The other leaf signals of availability, which can change without a component going down.
    std::vector<SignalId> other_leaves;
    std::set<std::size_t> evaluations;  ///< cached functions that availability depends on
  };
  const ServiceSignalInputs& service_inputs(std::size_t service);
  SignalId availability_signal(std::size_t service) const {
    const CompiledService& compiled = services_[service];
    return role_assumption_ == RoleAssumption::instant_failover
               ? compiled.available_with_instant_failover
               : compiled.available;
  }
  void mark_fallible_components(ServiceSignalInputs& inputs) const;
  std::vector<SignalId> leaf_signals(SignalId id, std::set<std::size_t>& evaluations);
  // Signal values are computed once, then updated incrementally, as in the simulator.
  bool cached_signal_value(SignalId signal, const StateView& state);
  bool compute_signal_value(SignalId signal, const StateView& state);
  void sync_with_state(std::size_t service, const CutSet& down, const StateView& state);
  bool leaf_signal_value(SignalId signal, const StateView& state) const;
  void set_signal_value(SignalId signal, bool value);
  /// Propagates changes through the cached functions of `service`. Other functions stay pending.
  void propagate_signal_changes(std::size_t service);
  /// Assumes `component` healthy, or restores its real state. Then call `propagate_signal_changes`.
  void assume_healthy(std::uint32_t component, bool healthy, const StateView& state);
  /// Assumes the relevant component at `position` failed, until `undo_assumed_failures` is called.
  /// Returns true if the service stays up.
  bool survives_failure_of(std::size_t service, std::size_t position);
  /// `minimal_cuts` tries at most this many orderings of the down components, one cut set each.
  static constexpr std::size_t kMaxComponentOrderingsTried = 12;
  CutSet minimise_down_set(std::size_t service, const CutSet& down, const StateView& state);
  /// Why a member is not running although it has not failed itself.
  enum class NotRunningReason : std::uint8_t { without_host, without_host_or_not_started };
  /// Assumes that the members missing for `reason` are running. Returns false if there are none.
  bool assume_missing_members_running(std::size_t service, NotRunningReason reason,
                                      const StateView& state);
  CutSet cut_set_for_non_running_members(std::size_t service, const CutSet& down,
                                         const StateView& state);
  void add_members_in_maintenance(std::size_t service, const StateView& state, CutSet& cut);
  void undo_assumed_failures(std::size_t service, std::span<const std::size_t> positions,
                             const StateView& state);
  ComponentBitset minimal_path_set(std::size_t service, const ComponentBitset& up,
                                   const ComponentBitset& preferred, const StateView& state);
  bool is_down(const CompiledComponent& component, const StateView& state) const;

  const Model& model_;
  const std::vector<CompiledService>& services_;
  RoleAssumption role_assumption_;
  std::vector<std::vector<SignalId>>
      data_complete_signals_;  ///< by component; empty unless `restored`
  std::vector<std::uint8_t>
      is_active_role_signal_;  ///< by signal: 1 if assumed true for instant failover
  enum class CachedValue : std::uint8_t { unknown, is_true, is_false };
  std::vector<CachedValue> signal_values_;  ///< by signal
  /// Components whose cached signal values may differ from those of a healthy component.
  std::vector<std::uint32_t> dirty_components_;
  std::vector<std::uint8_t> is_component_dirty_;  ///< by component: listed in `dirty_components_`
  std::vector<std::int32_t> gate_true_input_weights_;  ///< by gate: total weight of its true inputs
  /// One cache for each function in `Model::evaluations`; created on first use.
  std::vector<std::optional<SignalFunctionCache>> evaluation_caches_;
  /// By cached function: the outputs that were last propagated. Empty: propagate all again.
  std::vector<std::vector<std::uint64_t>> last_propagated_output_bits_;
  std::vector<std::uint8_t> needs_propagation_;  ///< by cached function: an input has changed
  std::vector<ServiceSignalInputs> inputs_by_service_;
  EpochIndexSet visited_signals_;
  EpochIndexSet relevant_component_marks_;
  /// By service and non-failure state: component sets that alone keep the service up.
  std::map<std::vector<std::uint32_t>, std::vector<ComponentBitset>> path_set_cache_;
};

/// Returns a display name for each element of `cut`, such as "db-1", "db: takeover" or "load".
std::vector<std::string> cut_set_labels(const Model& model, const CompiledService& service,
                                        const CutSet& cut);

}  // namespace nines
