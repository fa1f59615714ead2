// Attributes an outage, or failed requests, to the root fault that caused it. If several faults at
// the same instant contributed, they share the attribution equally.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "engine/statistics/observer.hpp"
#include "models/measures/cut_finder.hpp"

namespace nines {

/// Finds causes. A cause id is the slot at the root of a chain of events, or names a set of slots.
class CauseFinder {
 public:
  /// `cut_finder` must outlive this object.
  CauseFinder(const Model& model, const std::vector<CompiledService>& services,
              CutFinder& cut_finder);

  void on_run_begin() { failed_promotions_.clear(); }
  void on_reward(const Snapshot& snapshot, MeasureId measure);

  enum class Harm : std::uint8_t { outage_start, ongoing_outage, failed_requests };
  /// Returns the cause that combines `initial_cause` with the contributing faults of this instant.
  /// `initial_cause` is the slot that took the service down, or the cause so far. For an ongoing
  /// outage, only the faults of standbys that failed to take over are added.
  std::uint32_t find_cause(const Snapshot& snapshot, std::size_t service,
                           std::uint32_t initial_cause, Harm harm);

  /// Calls `visit(slot, share)` for each root fault of `cause`. The shares add up to 1.
  template <class Visit>
  void for_each_root(std::uint32_t cause, const Visit& visit) const {
    if (!is_set(cause)) return visit(cause, 1.0);
    const std::vector<std::uint32_t>& slots = sets_[cause - kFirstSet];
    for (const std::uint32_t slot : slots) visit(slot, 1.0 / static_cast<double>(slots.size()));
  }
  /// Converts amounts by cause id into amounts by the slot of each root fault.
  std::map<std::uint32_t, double> by_root_fault(
      const std::map<std::uint32_t, double>& by_cause) const {
    std::map<std::uint32_t, double> by_slot;
    for (const auto& [cause, amount] : by_cause) {
      for_each_root(cause, [&, total = amount](std::uint32_t slot, double share) {
        by_slot[slot] += share * total;
      });
    }
    return by_slot;
  }

 private:
  static constexpr std::uint32_t kFirstSet = 0x80000000U;
  /// Above this, all faults of an instant count.
  static constexpr std::size_t kMaxTestedFaults = 32;
  bool is_set(std::uint32_t cause) const {
    return cause >= kFirstSet && cause - kFirstSet < sets_.size();
  }
  bool contributes(const Snapshot& snapshot, std::size_t service, const CutSet& down,
                   std::uint32_t component, Harm harm);
  bool is_in_support(std::size_t service, std::uint32_t component);
  std::uint32_t intern_set(std::vector<std::uint32_t> slots);

  const Model& model_;
  const std::vector<CompiledService>& services_;
  CutFinder& cut_finder_;
  std::optional<CutFinder> actual_role_finder_;  ///< created on first use
  std::vector<std::vector<bool>> support_;       ///< by service and component; filled on first use
  std::vector<std::vector<std::uint32_t>> sets_;
  /// By measure: the mode whose failure to take over it counts, or kNone.
  std::vector<ModeId> refusal_modes_;
  SimultaneousFailures failed_promotions_;
};

}  // namespace nines
