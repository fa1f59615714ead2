// Failure forcing: runs one branch, and makes the rest of a failure set (cut set) fail while the
// branch's cause lasts: the failure at which it was split off, and later ones blamed on that.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "studies/simulation/rare_events/sampling/forcing_candidates.hpp"
#include "studies/simulation/rare_events/sampling/pool_forcing.hpp"
#include "studies/simulation/rare_events/sampling/rare_draws.hpp"
#include "studies/simulation/rare_events/sampling/thresholds.hpp"

namespace nines {

class FailureForcer {
 public:
  /// `branch` and its observer `attribution` are reused for every branch. `on_excursion` is called
  /// at the instant at which the cause of a branch is over but leaves a lasting state. It returns
  /// the time until which the branch may then go on.
  FailureForcer(const Model& model, const RareEventSourceList& sources, const FailureSets& sets,
                Simulator& branch, ImpactAttribution& attribution,
                std::function<double()> on_excursion);

  /// Simulates a branch that was split off just after an impairment began, until no more downtime
  /// or loss can be attributed to that impairment, or until `end_s`.
  void run_from_impairment(std::uint64_t seed, double end_s, const std::atomic<bool>& cancelled);
  /// Simulates a branch that was split off just before a rare draw. The branch counts nothing if
  /// that draw falls within the aftermath (episode) of an earlier rare draw.
  void run_from_rare_draw(const RareDraw& draw, double end_s, const std::atomic<bool>& cancelled);
  /// Returns the number of elements and modes examined so far, which is used to estimate CPU time.
  std::uint64_t scanned_element_count() const {
    return scanned_element_count_ + thresholds_.step_count() + pools_.step_count();
  }
  bool has_begun_excursion() const { return has_reported_excursion_; }

 private:
  /// The failure sets that need the same number of further failures within the same time window.
  struct PartlyFailedSets {
    double window_s = 0.0;
    std::size_t failures_needed = 0;
    FailureSets::ModeFilter filter{};
    /// Elements of these sets that are not impaired yet.
    std::vector<std::uint32_t> healthy_elements;
    /// Expected share of the window for which each element is impaired; negative for an element
    /// that is not in `healthy_elements`.
    std::vector<double> impaired_share_by_element;
    /// Expected impact of the sets that still need each element to fail.
    std::vector<double> expected_impact_by_element;
  };
  void run_branch(std::uint64_t seed, double end_s, const std::atomic<bool>& cancelled);
  bool try_forcing_threshold();
  void force_threshold_if_out_of_spares();
  void force_again_if_needed();
  void rescan_sets_and_force_failure(double min_unforced_probability);
  void scan_failure_sets(std::optional<std::uint32_t> required_element);
  void force_next_failure(double min_unforced_probability);
  void report_new_excursion();
  bool may_run_out_of_spares() const;
  bool will_stock_consumer_be_repaired_soon(const DeclaredRandomness::SpareStock& stock,
                                            double window_s) const;
  void force_failures_to_deplete_spares();
  double scan_failure_set(const FailureSets::Set& set);
  double scan_pool_risk(const FailureSets::PoolRisk& risk, std::uint32_t cause,
                        std::optional<std::uint32_t> required_element);
  double impaired_share(PartlyFailedSets& partly_failed, std::uint32_t healthy_element);
  std::optional<double> exposure_of_pool_disk_s(std::uint32_t element) const;
  double add_partly_failed_set(const FailureSets::Set& set, PartlyFailedSets& partly_failed,
                               double importance);
  PartlyFailedSets& find_or_add_partly_failed_sets(double window_s, std::size_t failures_needed,
                                                   FailureSets::ModeFilter filter);
  double add_forcing_candidates(const PartlyFailedSets& partly_failed, double failover_window_s);
  double time_until_fire_s(std::size_t event) const;
  /// Disruptions, such as surges, can be forced, so no forcing window may depend on their timers.
  bool is_non_disruption_event(std::size_t event) const {
    return !random_sources_.is_disruption_timer(EventSourceId(static_cast<std::uint32_t>(event)));
  }
  std::optional<double> known_remaining_impairment_s(
      const ImpairedElements::Impairment& element) const;
  double guessed_remaining_impairment_s(const ImpairedElements::Impairment& element) const;
  double wait_for_spare_s(const ImpairedElements::Impairment& element) const;
  double expected_repair_wait_s(const ImpairedElements::Impairment& element) const;
  double time_to_next_recovery_timer_s() const;
  std::uint64_t next_seed() { return rng_state_ = hash_mix(rng_state_); }

  const Model& model_;
  const RareEventSourceList& random_sources_;
  const FailureSets& failure_sets_;
  Simulator& branch_simulator_;
  ImpactAttribution& attribution_;
  std::function<double()> on_excursion_;
  const ImpairedElements& impaired_elements_;
  ForcingCandidates candidates_;
  ImportanceSamplingDrawHook biased_draws_;
  ThresholdForcer thresholds_;
  PoolScanner pools_;
  /// Size of the largest failure set that contains each element.
  std::vector<std::size_t> max_set_size_by_element_;
  std::uint64_t scanned_element_count_ = 0;
  // State of the current branch. Each forcing step multiplies its weight, so steps are limited.
  std::size_t forcing_steps_left_ = 0;
  std::size_t blamed_failure_count_ = 0;  ///< later failures that are blamed on this branch's cause
  /// Orders that were pending when a failure was last forced to use a spare.
  int spare_orders_at_last_forcing_ = 0;
  CauseTime branch_cause_time_ = 0.0;
  /// End of the period in which the last forcing step could place a failure.
  double forcing_window_end_s_ = 0.0;
  double branch_end_s_ = 0.0;
  bool waits_for_end_of_outage_ = false;  ///< the last forcing step was left out for that reason
  bool has_reported_excursion_ = false;
  std::uint64_t rng_state_ = 0;
  std::vector<ImpairedElements::Impairment> previous_impaired_;
  /// `expected_impact_` after the last scan of all failure sets.
  double expected_impact_of_full_scan_ = 0.0;
  /// Candidate failure modes that age slowly, as in cold standbys, with their ageing rates.
  std::vector<std::pair<EventSourceId, double>> slowly_ageing_modes_;
  // Results of the last `scan_failure_sets`.
  double dormant_pick_weight_ = 0.0;  ///< pick weight of all `slowly_ageing_modes_`
  /// Time until the last element blamed on this branch's cause changes state.
  double cause_remaining_impairment_s_ = 0.0;
  /// Mean time for which the branch's failed elements stay impaired once they are up.
  double cause_mean_recovery_s_ = 0.0;
  double max_forcing_window_s_ = 0.0;
  /// Approximate impact of the scanned sets, weighted by their importance.
  double expected_impact_ = 0.0;
  bool is_forcing_window_guessed_ = false;
  struct ImpairmentForecast {
    double remaining_s = 0.0;
    bool destroys_data = false;
  };
  std::vector<ImpairmentForecast> forecast_by_element_;  ///< valid for impaired elements only
  /// Only the first `partly_failed_sets_used_` entries are valid.
  std::vector<PartlyFailedSets> partly_failed_sets_;
  std::size_t partly_failed_sets_used_ = 0;
  double max_fully_failed_set_importance_ = 0.0;
  double max_partly_failed_set_importance_ = 0.0;
};

}  // namespace nines
