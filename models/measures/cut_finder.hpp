// Finds the minimal cut sets that keep a service down in the current state, to attribute downtime.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include <boost/dynamic_bitset.hpp>

#include "models/measures/abnormal_signals.hpp"
#include "models/measures/cut_set_inputs.hpp"
#include "models/measures/sequence_map.hpp"
#include "models/measures/what_if_signals.hpp"
#include "models/services/service.hpp"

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
/// The service is up, and the elements before this one make some of its requests fail.
inline constexpr std::uint32_t kPartialOutage = 0xFFFFFFFBU;

/// A list of cut sets in one buffer, which is cheap to copy and compare.
class CutSetList {
 public:
  std::size_t size() const { return size_; }
  void clear() {
    items_.clear();
    size_ = 0;
  }
  void add(std::span<const std::uint32_t> cut) {
    items_.push_back(static_cast<std::uint32_t>(cut.size()));
    for (const std::uint32_t element : cut) items_.push_back(element);
    ++size_;
  }
  /// Calls `visit(span)` with the elements of each cut set.
  template <class Visit>
  void for_each(const Visit& visit) const {
    for (std::size_t i = 0; i < items_.size(); i += items_[i] + 1)
      visit(std::span(items_).subspan(i + 1, items_[i]));
  }
  bool operator==(const CutSetList&) const = default;

 private:
  std::size_t size_ = 0;
  std::vector<std::uint32_t> items_;  ///< for each cut set: its size, then its elements
};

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
  ~CutFinder();
  CutFinder(const CutFinder&) = delete;
  CutFinder& operator=(const CutFinder&) = delete;

  /// Returns the components relevant to the service that are down or have reduced capacity.
  CutSet down_components(std::size_t service, const StateView& state);
  void append_down_components(std::size_t service, const StateView& state, CutSet& down);
  /// Returns minimal cut sets within `down`, which share the downtime equally, or else the delay
  /// that keeps the service down. If the first cut set is smaller than `down`, the minimisation is
  /// repeated from other starting components, so the result may contain duplicates.
  /// The minimisation assumes each component healthy in turn, and drops it if the outage remains.
  std::vector<CutSet> minimal_cuts(std::size_t service, const CutSet& down, const StateView& state);
  /// Returns the `minimal_cuts` of all `down_components`, from a cache if the state has occurred
  /// before. The result is valid until the next call.
  const CutSetList& current_cut_sets(std::size_t service, const StateView& state);
  /// Replaces `services` with those whose `current_cut_sets` may have changed since they were last
  /// requested, and that no earlier call has listed. Returns false if it may have missed some.
  bool list_services_with_new_cut_sets(const StateView& state, std::vector<std::size_t>& services);
  /// Returns one minimal cut set, by dropping unnecessary components in the order of `down`.
  CutSet minimal_cut(std::size_t service, const CutSet& down, const StateView& state);
  /// True if `component` remains in the cut set when all other unnecessary components of `down` are
  /// dropped first.
  bool is_in_minimal_cut(std::size_t service, const CutSet& down, std::uint32_t component,
                         const StateView& state);
  /// True if more requests would be served if `component` were healthy.
  bool causes_failed_requests(std::size_t service, std::uint32_t component, const StateView& state);
  /// Returns the share of the present load that would fail if no component were down.
  double failed_share_if_healthy(std::size_t service, const StateView& state);
  /// Returns the components whose failure alone would now take the service down. Empty if the
  /// service is already down.
  CutSet current_single_points_of_failure(std::size_t service, const StateView& state);
  /// Appends numbers that identify the state that `current_single_points_of_failure` depends on.
  void append_risk_key(std::size_t service, const StateView& state,
                       std::vector<std::uint32_t>& key);
  /// Returns how many cut sets were minimised so far, as a measure of work.
  std::uint64_t minimisation_count() const { return minimisation_count_; }
  std::uint64_t step_count() const { return what_if_.step_count(); }

 private:
  using ComponentBitset = boost::dynamic_bitset<>;  ///< by position in `relevant_components`
  /// Why a member is not running although it has not failed itself.
  enum class NotRunningReason : std::uint8_t { without_host, without_host_or_not_started };
  struct ServiceInputs;
  struct FoundCutSets {
    CutSetList cut_sets;
    /// False: only the down components and the inputs of the availability signal matter.
    bool depends_on_phases = true;
  };

  /// Returns the inputs of the service, after reading their values from `state`.
  ServiceInputs& updated_inputs(std::size_t service, const StateView& state);
  /// Adds the leaves to `inputs`. They are needed only for what-if questions.
  void watch_leaves(ServiceInputs& inputs, const StateView& state);
  bool is_available_in_fact(const ServiceInputs& inputs) const;
  void find_or_look_up_cut_sets(ServiceInputs& inputs, const StateView& state);
  void find_current_cut_sets(ServiceInputs& inputs, const StateView& state);
  void append_non_failure_key(ServiceInputs& inputs, std::vector<std::uint32_t>& key) const;
  void append_down_components(const ServiceInputs& inputs, CutSet& down) const;
  /// Appends the abnormal inputs to `key_`. Returns false if it would get longer than `max_size`.
  bool append_state_key(const ServiceInputs& inputs, std::size_t max_size);
  template <class Visit>
  void for_each_health_signal(std::uint32_t component, const Visit& visit) const;
  bool is_healthy_in(std::uint32_t component, const StateView& state) const;
  /// Assumes `component` healthy, or restores its real state.
  void assume_healthy(std::uint32_t component, bool healthy);

  void find_minimal_cuts(ServiceInputs& inputs, const CutSet& down, const StateView& state,
                         CutSetList& cuts);
  void find_minimal_cut(ServiceInputs& inputs, const CutSet& down, const StateView& state,
                        CutSet& cut);
  void minimise_down_set(const CutSet& down, CutSet& cut);
  void add_members_in_maintenance(const ServiceInputs& inputs, CutSet& cut);
  /// Assumes that the members missing for `reason` are running. Returns false if there are none.
  bool assume_missing_members_running(const ServiceInputs& inputs, NotRunningReason reason);
  void explain_by_non_running_members(const ServiceInputs& inputs, const CutSet& down,
                                      const StateView& state, CutSet& cut);

  /// Assumes the relevant component at `position` failed. Returns true if the service stays up.
  bool survives_failure_of(const ServiceInputs& inputs, std::size_t position);
  ComponentBitset minimal_path_set(const ServiceInputs& inputs, const ComponentBitset& up,
                                   const ComponentBitset& preferred);

  const Model& model_;
  const std::vector<CompiledService>& services_;
  RoleAssumption role_assumption_;
  /// By component; empty unless the data is assumed `restored`.
  std::vector<std::vector<SignalId>> data_complete_signals_;
  AbnormalSignalTracker actual_signals_;
  WhatIfSignals what_if_;
  CutSetInputs input_lists_;
  std::uint64_t listed_gap_count_ = 0;  ///< at the last `list_services_with_new_cut_sets`
  /// By service: the first service with identical availability. Both share its cut sets.
  std::vector<std::size_t> representatives_;
  std::vector<std::vector<std::size_t>> represented_services_;  ///< by representative: the others
  /// By representative. Filled on first use, since few services ever go down.
  std::vector<std::unique_ptr<ServiceInputs>> inputs_by_service_;
  /// By service and abnormal signals: the result of `current_cut_sets`.
  SequenceMap<FoundCutSets> cut_set_cache_;
  /// Set when a cut set depends on the served load, which the cache's key does not determine.
  bool has_read_served_load_ = false;
  bool has_read_phases_ = false;
  /// By service and non-failure state: component sets that alone keep the service up.
  std::map<std::vector<std::uint32_t>, std::vector<ComponentBitset>> path_set_cache_;
  std::uint64_t minimisation_count_ = 0;
  // Buffers that are reused between calls.
  std::vector<std::uint32_t> key_;
  CutSet down_, rotated_down_, cut_;
};

/// Returns the cause behind each element of `cut`; for an empty one, the cause `load_only`.
std::vector<Cause> causes_of(const Model& model, const CompiledService& service, const CutSet& cut);

}  // namespace nines
