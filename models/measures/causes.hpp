// Attributes an outage, or failed requests, to the root fault that caused it. If several faults at
// the same instant contributed, they share the attribution equally.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "engine/statistics/observer.hpp"
#include "models/measures/cut_finder.hpp"
#include "models/measures/sequence_map.hpp"

namespace nines {

/// Amounts by an id, such as a cause, in order of first use. `clear` keeps the memory.
class AmountsById {
 public:
  using Entry = std::pair<std::uint32_t, double>;

  double& operator[](std::uint32_t id);
  bool empty() const { return entries_.empty(); }
  void clear();
  /// Orders the entries by id. Call `clear` before the next `operator[]`.
  void sort();
  auto begin() const { return entries_.begin(); }
  auto end() const { return entries_.end(); }

 private:
  std::uint32_t& slot_of(std::uint32_t id);

  std::vector<Entry> entries_;
  /// A hash table with linear probing: the position in `entries_` plus 1, or 0 if free.
  std::vector<std::uint32_t> slots_;
};

/// A cause id names the failure process, timer or event that began a cascade, or a set of them.
class RootCauseFinder {
 public:
  /// `cut_finder` must outlive this object.
  RootCauseFinder(const Model& model, const std::vector<CompiledService>& services,
                  CutFinder& cut_finder);

  const Model& model() const { return model_; }
  CutFinder& cut_finder() { return cut_finder_; }
  void on_run_begin() { failed_promotions_.clear(); }
  void on_reward(const ObserverRunView& snapshot, MeasureId measure);

  /// False if `find_cause` cannot change the cause of any ongoing outage at this instant.
  bool has_failed_promotions_at(double t_s) const { return !failed_promotions_.at(t_s).empty(); }

  enum class AttributedImpact : std::uint8_t { outage_start, ongoing_outage, failed_requests };
  /// Returns the cause that combines `initial_cause` with the contributing faults of this instant.
  /// `initial_cause` is the event that took the service down, or the cause so far. For an ongoing
  /// outage, only the faults of standbys that failed to take over are added.
  std::uint32_t find_cause(const ObserverRunView& snapshot, std::size_t service,
                           std::uint32_t initial_cause, AttributedImpact impact);

  /// Returns the root fault of a failure at this instant, or `cause` if that holds it; else kNone.
  std::uint32_t find_further_failure(const ObserverRunView& snapshot, std::uint32_t cause) const;
  /// Returns the failed modes of the service's components. Valid until the next call of any method.
  const std::vector<std::uint32_t>& failed_modes(std::size_t service, const StateView& state);

  /// Calls `visit(root_fault, share)` for each root fault of `cause`. The shares add up to 1.
  template <class Visit>
  void for_each_root_fault(std::uint32_t cause, const Visit& visit) const {
    if (!is_combined_cause(cause)) return visit(cause, 1.0);
    const std::vector<std::uint32_t>& root_faults = faults_of_combined_cause(cause);
    for (const std::uint32_t root_fault : root_faults)
      visit(root_fault, 1.0 / static_cast<double>(root_faults.size()));
  }
  /// Converts amounts by cause id into amounts by root fault, splitting combined causes equally.
  /// The result is in ascending order of root fault.
  void split_by_root_fault(const AmountsById& by_cause, AmountsById& by_fault) const;
  AmountsById split_by_root_fault(const AmountsById& by_cause) const;

 private:
  static constexpr std::uint32_t kFirstCombinedCauseId = 0x80000000U;
  /// If more faults than this are simultaneous, all count as causes without being tested.
  static constexpr std::size_t kMaxIndividuallyTestedFaults = 32;
  bool is_combined_cause(std::uint32_t cause) const {
    return cause >= kFirstCombinedCauseId &&
           cause - kFirstCombinedCauseId < combined_causes_.size();
  }
  const std::vector<std::uint32_t>& faults_of_combined_cause(std::uint32_t cause) const {
    return combined_causes_.begin()[cause - kFirstCombinedCauseId].first;
  }
  bool contributes_to_impact(const ObserverRunView& snapshot, std::size_t service,
                             const CutSet& down, std::uint32_t component, AttributedImpact impact);
  bool can_affect_service(std::size_t service, std::uint32_t component);
  std::uint32_t intern_combined_cause(std::vector<std::uint32_t>& root_faults);

  const Model& model_;
  const std::vector<CompiledService>& services_;
  CutFinder& cut_finder_;
  std::optional<CutFinder> no_failover_cut_finder_;  ///< created on first use
  std::vector<std::vector<bool>>
      can_affect_by_service_;                   ///< by service and component; filled on first use
  SequenceMap<std::uint32_t> combined_causes_;  ///< the cause id of each sorted set of root faults
  /// By measure id: the failure mode, if the measure counts standbys failing on demand; else kNone.
  std::vector<FailureModeId> fail_on_demand_mode_by_measure_;
  SimultaneousFailures failed_promotions_;
  // Buffers that are reused between calls.
  std::vector<std::uint32_t> root_faults_;
  CutSet down_;
  mutable std::vector<AmountsById::Entry> combined_amounts_;
};

}  // namespace nines
