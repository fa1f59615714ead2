// Splitting at rare draws: chooses where along a trunk to split off a branch that forces a rare
// failure, an unlikely outcome or a time from the far tail. The branch's initial weight is:
//  - for an arrival at a uniform time t in a window of length T: T * hazard(t) / n;
//  - for an unlikely outcome, at each choice of the trunk: probability / n;
//  - for a time from the tail proposal g in place of its density f, at each draw: f / (g * n).
//
// n is the mean number of such branches per window, choice or draw.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "studies/rare_events/biased_draws.hpp"

namespace nines {

struct RareDraw {
  std::uint32_t source = 0;
  double t_s = 0.0;
  double weight = 0.0;
  std::uint64_t key = 0;                       ///< seeds the branch's random numbers
  SlotId arrival_slot = kNone<SlotId>;         ///< fires at `t_s`; kNone if the draw is no arrival
  std::optional<ForcedDraw> forced_draw = {};  ///< the draw to replace; nullopt for an arrival
};

class RareDrawSampler final : private DrawHook {
 public:
  /// `mean_branches` holds n for each source. The referenced arguments must outlive the sampler.
  RareDrawSampler(const Model& model, const RandomSourceList& sources, const EpisodeRules& rules,
                  std::span<const double> mean_branches, SimulatorOptions options);

  /// Plans the forced arrivals of a run. Call it at the end of the warm-up.
  void begin_run(const Simulator& trunk, std::uint64_t key, double end_s);
  /// Returns the rare draws up to and including the trunk's next instant. Call it once before each
  /// instant, and once before the horizon.
  const std::vector<RareDraw>& collect_due_draws(Simulator& trunk, const EpisodeTracker& episodes);
  /// Returns the number of events simulated to look ahead, which is used to estimate CPU time.
  std::uint64_t lookahead_event_count() const { return lookahead_ ? lookahead_->event_count() : 0; }

 private:
  /// An arrival that will be forced. Its weight does not include the hazard rate yet.
  struct PlannedArrival {
    RareDraw draw;
    double trigger_s = 0.0;      ///< early failures only: time at which the trigger fires
    bool is_always_kept = true;  ///< false: kept only while arrivals are boosted
  };
  /// A scheduled trigger, and the failures that may come shortly before it.
  struct ScheduledTrigger {
    std::uint32_t source = 0;
    std::vector<std::uint32_t> arrival_sources;
    std::vector<double> cumulative_probability;  ///< of picking each of `arrival_sources`
    double planned_trigger_s = 0.0;
  };
  void add_scheduled_trigger(std::uint32_t source);
  std::uint64_t draw_branch_count(std::uint32_t source, std::uint64_t key) const;
  void plan_early_failures(const State& state, ScheduledTrigger& scheduled);
  void add_if_due(const PlannedArrival& planned, const State& state,
                  const EpisodeTracker& episodes);
  std::uint64_t key_of_draw(std::uint32_t source, const DrawSite& site) const;

  // `DrawHook` of the look-ahead simulator: records the rare draws and changes none.
  double override_duration_s(const DrawSite& site, DistributionId distribution,
                             double drawn_s) override;
  std::size_t override_choice(const DrawSite& site, ReactionId reaction,
                              std::span<const double> weights, std::size_t drawn) override;

  const Model& model_;
  const RandomSourceList& sources_;
  const EpisodeRules& rules_;
  std::span<const double> mean_branches_;
  std::uint64_t boost_factor_;  ///< planned arrivals for each one that is always kept
  std::vector<std::uint64_t> random_streams_;  ///< by source: a hash of its name
  std::vector<std::uint32_t> rare_arrivals_;
  std::vector<ScheduledTrigger> scheduled_triggers_;
  /// Runs one instant ahead of the trunk to learn its draws. Absent if only arrivals can be rare.
  std::optional<Simulator> lookahead_;
  std::uint32_t draw_count_ = 0;  ///< draws of `lookahead_` in the current instant
  std::uint64_t run_key_ = 0;
  double end_s_ = 0.0;
  std::vector<PlannedArrival> planned_arrivals_;  ///< sorted by time, latest first
  std::vector<RareDraw> due_draws_;
};

}  // namespace nines
