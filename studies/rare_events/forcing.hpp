// Failure forcing: runs one branch, and makes the remaining parts of a failure set fail while the
// branch's own parts (the failures that it was split off at or has adopted) are still impaired.
#pragma once

#include <cstdint>
#include <vector>

#include "studies/rare_events/forcing_candidates.hpp"
#include "studies/rare_events/rare_draws.hpp"

namespace nines {

class FailureForcer {
 public:
  /// `branch` and its observer `attribution` are reused for every branch.
  FailureForcer(const Model& model, const RandomSourceList& sources, const FailureSets& sets,
                Simulator& branch, HarmAttribution& attribution);

  /// Simulates a branch that was just split off after an onset, until it can own no more harm or
  /// `end_s` is reached.
  void run_from_onset(std::uint64_t key, double end_s, const std::atomic<bool>& cancelled);
  /// Simulates a branch that was split off just before a rare draw. The branch counts nothing if
  /// that draw falls within another episode, and so opens none of its own.
  void run_from_rare_draw(const RareDraw& draw, double end_s, const std::atomic<bool>& cancelled);
  /// Returns the number of parts and modes examined so far, which is used to estimate CPU time.
  std::uint64_t parts_visited() const { return parts_visited_; }

 private:
  /// The failure sets that need the same number of further failures within the same time window.
  struct IncompleteSets {
    double window_s = 0.0;
    std::size_t missing_count = 0;
    FailureSets::ModeFilter filter{};
    std::vector<std::uint32_t> missing_parts;  ///< parts of these sets that are not impaired yet
    std::vector<double> overlap_by_part;       ///< negative: the part is not in `missing_parts`
    std::vector<double> share_by_part;         ///< expected harm of the sets that need the part
  };
  void run_branch(std::uint64_t key, double end_s, const std::atomic<bool>& cancelled);
  void react_to_changes();
  void rescan_and_force(double min_unforced);
  void scan_sets(std::optional<std::uint32_t> required_part);
  void force_step(double min_unforced);
  void force_crowded_host();
  bool may_empty_stock() const;
  bool is_spare_user_back_soon(const RandomSources::SpareStock& stock, double window_s) const;
  void force_use_of_spares();
  double scan_set(const FailureSets::Set& set);
  double add_incomplete_set(const FailureSets::Set& set, IncompleteSets& incomplete,
                            double importance);
  IncompleteSets& find_or_add_incomplete_sets(double window_s, std::size_t missing_count,
                                              FailureSets::ModeFilter filter);
  double add_candidates(const IncompleteSets& incomplete, double race_window_s);
  double time_until_fire_s(std::size_t slot) const;
  /// Triggers can be forced, so no forcing window may depend on when they fire.
  bool is_non_trigger_slot(std::size_t slot) const {
    return !sources_.is_trigger(SlotId(static_cast<std::uint32_t>(slot)));
  }
  std::optional<double> known_remaining_s(const ImpairedParts::Part& part) const;
  double guessed_remaining_s(const ImpairedParts::Part& part) const;
  double expected_repair_wait_s(const ImpairedParts::Part& part) const;
  double time_to_next_timer_s() const;
  std::uint64_t next_random_key() { return random_key_ = hash_mix(random_key_); }

  const Model& model_;
  const RandomSourceList& sources_;
  const FailureSets& sets_;
  Simulator& branch_;
  HarmAttribution& attribution_;
  const ImpairedParts& impaired_;
  ForcingCandidates candidates_;
  BiasedDraws biased_draws_;
  std::vector<std::uint8_t> destroys_data_;  ///< by onset: counts towards a loss of all data
  std::vector<std::size_t> max_set_size_;    ///< by part: size of its largest failure set
  std::uint64_t parts_visited_ = 0;
  // State of the current branch. Each forcing step multiplies its weight, so steps are limited.
  std::size_t steps_left_ = 0;
  std::size_t adoption_count_ = 0;  ///< later parts that this branch has adopted
  int orders_at_last_forcing_ = 0;  ///< pending spare orders when a use of a spare was last forced
  HarmOwner branch_owner_ = 0.0;
  double window_end_s_ = 0.0;  ///< time at which the windows of the last forcing step end
  double end_s_ = 0.0;
  bool has_forced_crowded_host_ = false;
  std::uint64_t random_key_ = 0;
  std::vector<ImpairedParts::Part> previous_impaired_;
  double baseline_harm_ = 0.0;  ///< `expected_harm_` of the last scan of all sets
  /// Slots of the candidates that age slowly, such as cold standbys, with their clock speeds.
  std::vector<std::pair<SlotId, double>> dormant_modes_;
  // Results of the last `scan_sets`.
  double dormant_share_ = 0.0;    ///< total share of the candidates in `dormant_modes_`
  double own_remaining_s_ = 0.0;  ///< time until the last of the branch's own parts changes state
  double own_recovery_s_ = 0.0;   ///< mean time that the own parts stay impaired once they are up
  double max_window_s_ = 0.0;
  double expected_harm_ = 0.0;  ///< approximate, weighted by importance
  bool has_guessed_window_ = false;
  struct PartForecast {
    double remaining_s = 0.0;
    bool destroys_data = false;
  };
  std::vector<PartForecast> forecast_by_part_;   ///< valid for impaired parts only
  std::vector<IncompleteSets> incomplete_sets_;  ///< the first `incomplete_sets_used_` are valid
  std::size_t incomplete_sets_used_ = 0;
  double max_complete_importance_ = 0.0;    ///< among the sets whose parts are all impaired
  double max_incomplete_importance_ = 0.0;  ///< among the sets that need further failures
};

}  // namespace nines
