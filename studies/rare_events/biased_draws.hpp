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

/// A draw of the trunk's next instant, and the rare value that a branch gives it.
struct ForcedDraw {
  std::uint32_t draw = 0;   ///< among the draws of the instant, from 1
  double value_s = 0.0;     ///< for a duration
  std::size_t outcome = 0;  ///< for a choice
};

/// The hook of the simulator that runs the branches. It passes every draw on to their `Episodes`.
class BiasedDraws final : public DrawHook {
 public:
  BiasedDraws(const Model& model, const SourceList& sources, const FailureSets& sets,
              Simulator& branch, HarmAttribution& harm);

  /// Starts a branch that begins after an onset, and draws the repairs of that onset again.
  void begin_at_onset(std::uint64_t key);
  /// Starts a branch that begins before a rare draw. With `forced`, the draws up to that one repeat
  /// the trunk's.
  void begin_before_rare_draw(std::uint64_t key, std::optional<ForcedDraw> forced);
  /// Reweights the branch for the draws since the last call.
  void apply_weight();

  void event_begins(double now_s, SlotId slot) override;
  double duration_s(const DrawSite& site, LawId law, double drawn_s) override;
  std::size_t choice(const DrawSite& site, ReactionId reaction, std::span<const double> weights,
                     std::size_t drawn) override;

 private:
  /// The numbers of parts in the failure sets of one part.
  struct SetSizes {
    std::size_t largest = 1;
    std::size_t usual = 1;  ///< of the set that does most harm
    double most_harm = 0.0;
  };
  enum class Repair : std::uint8_t { fixed, light_tail, heavy_tail };

  void begin(std::uint64_t key);
  void expect_sets_of(std::uint32_t part);
  bool reaches_forced_draw();
  bool is_related(std::uint32_t component) const;
  bool may_bias(std::uint32_t source, SlotId origin);
  bool should_lengthen(SlotId slot);
  double lengthened_s(ModeId mode);
  double long_resupply_s(const Law& law);
  double from_tail_s(const Law& law, double share);
  double unit() { return unit_of(key_ = mix(key_)); }

  const Model& model_;
  const SourceList& sources_;
  const FailureSets& sets_;
  Simulator& branch_;
  HarmAttribution& harm_;
  std::vector<SetSizes> sizes_;  ///< by part
  std::vector<Repair> repairs_;  ///< by mode
  // Of the current branch. Each biased draw multiplies its weight, so their number is limited.
  std::uint64_t key_ = 0;
  std::optional<ForcedDraw> forced_;
  double density_ = 1.0;
  double far_share_ = 0.0;  ///< of the next repair with a light tail
  std::size_t repairs_left_ = 0;
  std::size_t usual_left_ = 0;         ///< parts of the usual set whose repairs have not begun
  bool knows_parts_ = false;           ///< the two counts are those of the holder's parts
  std::vector<std::uint32_t> biased_;  ///< sources, once for each biased draw
};

}  // namespace nines
