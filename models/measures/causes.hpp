// Causes: who has the blame for an outage, or for requests that fail. Where several faults of one
// instant took part, they share it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "engine/statistics/observer.hpp"
#include "models/measures/cuts.hpp"

namespace nines {

/// A cause is a number: the slot at the root of a chain of events, or a set of those.
class Causes {
 public:
  /// `cuts` must outlive it.
  Causes(const Model& model, const std::vector<CompiledService>& services, Cuts& cuts);

  void run_begins() { refused_.clear(); }
  void earned(const Moment& moment, MeasureId measure);

  enum class Of : std::uint8_t { outage, outage_so_far, failing };
  /// `first` and the faults of this moment that have a part in an outage that begins, or in
  /// requests that begin to fail; `first` is the slot that ended the service. Of an outage so far,
  /// `first` and what was to take over and failed when it was asked.
  std::uint32_t find(const Moment& moment, std::size_t service, std::uint32_t first, Of of);

  /// Calls `each(slot, share)`; the shares add up to 1.
  template <class Each>
  void share_out(std::uint32_t cause, const Each& each) const {
    if (!is_set(cause)) return each(cause, 1.0);
    const std::vector<std::uint32_t>& slots = sets_[cause - kFirstSet];
    for (const std::uint32_t slot : slots) each(slot, 1.0 / static_cast<double>(slots.size()));
  }
  /// Turns amounts by cause into amounts by the slot of the root fault.
  std::map<std::uint32_t, double> by_root_fault(
      const std::map<std::uint32_t, double>& by_cause) const {
    std::map<std::uint32_t, double> by_slot;
    for (const auto& [cause, amount] : by_cause) {
      share_out(cause, [&, all = amount](std::uint32_t slot, double share) {
        by_slot[slot] += share * all;
      });
    }
    return by_slot;
  }

 private:
  static constexpr std::uint32_t kFirstSet = 0x80000000U;
  static constexpr std::size_t kMostTried = 32;  ///< faults of one instant; of more all take part
  bool is_set(std::uint32_t cause) const {
    return cause >= kFirstSet && cause - kFirstSet < sets_.size();
  }
  bool takes_part(const Moment& moment, std::size_t service, const CutSet& down,
                  std::uint32_t component, Of of);
  bool matters(std::size_t service, std::uint32_t component);
  std::uint32_t number_of(std::vector<std::uint32_t> slots);

  const Model& model_;
  const std::vector<CompiledService>& services_;
  Cuts& cuts_;
  std::optional<Cuts> with_roles_;          ///< made when it is first asked
  std::vector<std::vector<bool>> support_;  ///< by service and component; filled when asked
  std::vector<std::vector<std::uint32_t>> sets_;
  std::vector<ModeId> refuses_;  ///< by measure; none: it is about something else
  FaultsAtOnce refused_;
};

}  // namespace nines
