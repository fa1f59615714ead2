// Importance sampling of the draws within a branch: long repairs, far tails and unlikely outcomes.
//
// A biased draw comes from a proposal g with probability e, and else from its own distribution f.
// The branch's weight is then multiplied by the likelihood ratio 1 / (1 - e + e * g / f).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/hash.hpp"
#include "studies/simulation/rare_events/attribution/attribution.hpp"
#include "studies/simulation/rare_events/sampling/failure_sets.hpp"

namespace nines {

/// Identifies one random draw of the run's next instant, and the rare value forced in its place.
struct ForcedDraw {
  std::uint32_t draw_number = 0;  ///< 1-based position among the random draws of the instant
  double value_s = 0.0;           ///< used if the draw is a duration
  std::size_t outcome = 0;        ///< used if the draw is a choice
};

/// The branch simulator's draw hook. It biases draws, then passes them to the
/// `RareDrawAftermathTracker`.
class ImportanceSamplingDrawHook final : public DrawHook {
 public:
  ImportanceSamplingDrawHook(const Model& model, const RareEventSourceList& sources,
                             const FailureSets& sets, Simulator& branch,
                             ImpactAttribution& attribution);

  /// Starts a branch that was split off just after a failure, and redraws the time to repair it.
  void begin_after_impairment(std::uint64_t seed);
  /// Starts a branch that was split off before a rare draw. If `forced` is set, the draws before
  /// the forced one repeat those of the original run.
  void begin_before_rare_draw(std::uint64_t seed, std::optional<ForcedDraw> forced);
  /// Multiplies the branch's weight by the likelihood ratio of the draws since the last call.
  void apply_likelihood_ratio();
  /// While a branch counts nothing, the likelihood ratio is held back, or its weight of 0 would
  /// lose it. Only unlikely outcomes are then biased: a failure on demand can complete a threshold.
  void set_paused(bool is_paused) { is_paused_ = is_paused; }
  void set_next_repair_time(EventSourceId mode, double repair_s) {
    next_repairs_s_[mode] = repair_s;
  }

  void on_event_begin(double now_s, EventSourceId event) override;
  double override_duration_s(const DrawContext& site, DistributionId distribution,
                             double drawn_s) override;
  std::size_t override_choice(const DrawContext& site, ReactionId reaction,
                              std::span<const double> weights, std::size_t drawn) override;

  /// Returns whether an order of a spare that this branch caused is pending.
  bool has_ordered_spare() const;

 private:
  /// Sizes of the failure sets (cut sets) that contain one component or load surge.
  struct FailureSetSizes {
    std::size_t largest = 1;
    std::size_t size_of_worst_set = 1;  ///< size of the set with the largest expected impact
    double max_impact = 0.0;
  };
  enum class RepairTimeTail : std::uint8_t { not_biased, light_tail, heavy_tail };

  void reset(std::uint64_t seed);
  void allow_more_biased_repairs_for(std::uint32_t element);
  bool reseed_if_forced_draw();
  bool can_add_to_branch_impact(std::uint32_t component) const;
  bool try_reserve_biased_draw(std::uint32_t source, EventSourceId root_cause);
  bool should_lengthen_repair(EventSourceId event);
  double draw_long_repair_s(FailureModeId mode);
  double draw_long_resupply_s(const Distribution& distribution);
  bool is_resupply_time(DistributionId distribution) const;
  void redraw_first_resupply(const RareDrawAftermathTracker::SpareOrder& order);
  double draw_tail_mixture_s(const Distribution& distribution, double proposal_probability,
                             Tail tail);
  double next_uniform() { return to_uniform(rng_state_ = hash_mix(rng_state_)); }

  const Model& model_;
  const RareEventSourceList& random_sources_;
  const FailureSets& failure_sets_;
  Simulator& branch_simulator_;
  ImpactAttribution& attribution_;
  std::vector<FailureSetSizes> set_sizes_by_element_;
  std::vector<RepairTimeTail> repair_tail_by_mode_;
  // State of the current branch. Each biased draw multiplies its weight, so such draws are limited.
  std::uint64_t rng_state_ = 0;
  std::optional<ForcedDraw> forced_draw_;
  std::map<EventSourceId, double> next_repairs_s_;
  bool is_paused_ = false;
  double inverse_likelihood_ratio_ = 1.0;
  /// Probability that the next light-tailed repair time is drawn from the extreme tail.
  double far_tail_probability_ = 0.0;
  std::size_t biased_repairs_left_ = 0;
  /// Repairs not yet begun in the failure set with the largest expected impact.
  std::size_t repairs_left_in_worst_set_ = 0;
  /// The limits on biased repairs were set from the failures that this branch counts.
  bool is_biased_repair_limit_set_ = false;
  /// The random source of each biased draw in this branch.
  std::vector<std::uint32_t> biased_sources_;
};

}  // namespace nines
