// Lasting states: a failure can leave the system changed after its repair, for example with a
// weaker standby active or all replicas on one host.
//
// A *deviation* is a state counter (state_counters.hpp) above what ordinary runs reach. It is
// blamed on the failures during which it appears. If it outlasts them, an *excursion* begins, which
// ends with the last of its deviations. A trunk neither counts impact nor splits off branches
// during an excursion. Instead, the branches of its cause continue as trunks of their own. Trunks
// and branches apply the same rules, so every moment of a run is counted exactly once.
#pragma once

#include <vector>

#include "engine/base/lists.hpp"
#include "studies/simulation/estimate/state_counters.hpp"
#include "studies/simulation/rare_events/attribution/ledger.hpp"

namespace nines {

/// The states that trunks reach often enough by themselves. Any choice gives unbiased estimates.
struct UsualStates {
  StateCounters counters;
  std::vector<int> max_count_by_kind;
};

class ExcursionTracker {
 public:
  /// Tracks nothing if the ledger has no `usual_states`.
  ExcursionTracker(const DowntimeAndLossLedger& ledger, const ImpactCountingState& counting,
                   const ImpairedElements& impaired, const RareDrawAftermathTracker& episodes)
      : ledger_(ledger), counting_(counting), impaired_elements_(impaired), episodes_(episodes) {}

  void begin_run(const Simulator& simulator);
  void copy_from(const ExcursionTracker& other, const Simulator& simulator);
  /// Finds the deviations of this instant. Call it before recovered elements are removed.
  void update_deviations(EventSourceId root_cause);
  /// Begins and ends excursions. Call it after recovered elements and episodes have been removed.
  void update_excursions(bool is_impact_in_progress);

  bool is_in_excursion_of(CauseTime cause_time) const {
    return contains(tracked_.excursions, cause_time);
  }
  /// Returns the cause of the youngest excursion, or `kAttributedToTrunk` if there is none.
  CauseTime current_excursion() const {
    return tracked_.excursions.empty() ? kAttributedToTrunk : tracked_.excursions.back();
  }

  /// Holds while the counter is at least `count`.
  struct Deviation {
    std::uint32_t counter = 0;
    int count = 0;
    CauseTime cause_time = kAttributedToTrunk;
  };
  const std::vector<Deviation>& deviations() const { return tracked_.deviations; }

 private:
  const std::vector<std::int32_t>& current_values() {
    return ledger_.usual_states->counters.values_in(*ledger_.system.model,
                                                    simulator_->current_state(), value_buffer_);
  }
  CauseTime cause_of_new_deviations(EventSourceId root_cause) const;
  bool is_in_progress(CauseTime cause_time) const;

  const DowntimeAndLossLedger& ledger_;
  const ImpactCountingState& counting_;
  const ImpairedElements& impaired_elements_;
  const RareDrawAftermathTracker& episodes_;
  const Simulator* simulator_ = nullptr;
  struct Tracked {
    std::vector<std::int32_t> variables;  ///< as of the last instant
    std::vector<int> counts;              ///< of `variables`
    std::vector<Deviation> deviations;
    std::vector<CauseTime> excursions;  ///< oldest first
    double last_excursion_start_s = 0.0;
  } tracked_;
  std::vector<std::size_t> changed_variables_;
  std::vector<std::int32_t> value_buffer_;
};

}  // namespace nines
