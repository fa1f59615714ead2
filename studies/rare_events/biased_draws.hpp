// Importance sampling of the draws within a branch: long repairs, far tails and unlikely outcomes.
//
// A biased draw comes from a proposal g with probability e, and else from its own distribution f.
// The branch's weight is then multiplied by the likelihood ratio 1 / (1 - e + e * g / f).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/hash.hpp"
#include "studies/rare_events/attribution/attribution.hpp"
#include "studies/rare_events/failure_sets.hpp"

namespace nines {

/// Identifies one draw of the trunk's next instant, and the rare value that a branch substitutes.
struct ForcedDraw {
  std::uint32_t draw_number = 0;  ///< 1-based position among the instant's draws
  double value_s = 0.0;           ///< used if the draw is a duration
  std::size_t outcome = 0;        ///< used if the draw is a choice
};

/// The branch simulator's draw hook. It biases draws, then passes them to the `EpisodeTracker`.
class BiasedDraws final : public DrawHook {
 public:
  BiasedDraws(const Model& model, const RandomSourceList& sources, const FailureSets& sets,
              Simulator& branch, HarmAttribution& attribution);

  /// Starts a branch that was split off after an onset, and redraws the repair times of that onset.
  void begin_at_onset(std::uint64_t key);
  /// Starts a branch that was split off before a rare draw. If `forced` is set, the draws before
  /// the forced one repeat the trunk's.
  void begin_before_rare_draw(std::uint64_t key, std::optional<ForcedDraw> forced);
  /// Multiplies the branch's weight by the likelihood ratio of the draws since the last call.
  void apply_likelihood_ratio();

  void on_event_begin(double now_s, SlotId slot) override;
  double override_duration_s(const DrawSite& site, DistributionId distribution,
                             double drawn_s) override;
  std::size_t override_choice(const DrawSite& site, ReactionId reaction,
                              std::span<const double> weights, std::size_t drawn) override;

 private:
  /// Sizes of the failure sets that contain one part.
  struct SetSizes {
    std::size_t largest = 1;
    std::size_t typical = 1;  ///< size of the set that does the most harm
    double max_harm = 0.0;
  };
  enum class RepairShape : std::uint8_t { not_biased, light_tail, heavy_tail };

  void reset(std::uint64_t key);
  void raise_repair_limits_for(std::uint32_t part);
  bool diverge_if_forced_draw();
  bool can_add_to_harm(std::uint32_t component) const;
  bool try_reserve_biased_draw(std::uint32_t source, SlotId root_cause);
  bool should_lengthen_repair(SlotId slot);
  double draw_long_repair_s(ModeId mode);
  double draw_long_resupply_s(const Distribution& distribution);
  double draw_tail_mixture_s(const Distribution& distribution, double proposal_share);
  double next_uniform() { return to_uniform(random_key_ = hash_mix(random_key_)); }

  const Model& model_;
  const RandomSourceList& sources_;
  const FailureSets& sets_;
  Simulator& branch_;
  HarmAttribution& attribution_;
  std::vector<SetSizes> set_sizes_;         ///< by part
  std::vector<RepairShape> repair_shapes_;  ///< by mode
  // State of the current branch. Each biased draw multiplies its weight, so such draws are limited.
  std::uint64_t random_key_ = 0;
  std::optional<ForcedDraw> forced_draw_;
  double inverse_ratio_ = 1.0;
  /// Probability that the next light-tailed repair uses the far tail.
  double far_tail_share_ = 0.0;
  std::size_t biased_repairs_left_ = 0;
  std::size_t typical_parts_left_ = 0;  ///< parts of the typical set whose repairs have not begun
  bool has_repair_limits_ = false;  ///< the two counts above were set from the branch's own parts
  std::vector<std::uint32_t> biased_sources_;  ///< one entry per biased draw
};

}  // namespace nines
