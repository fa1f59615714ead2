// Splitting at rare draws: chooses where along a trunk to split off a branch that forces a rare
// failure, an unlikely outcome or a time from the far tail. The branch's initial weight is:
//  - for a failure at a uniform time t in a window of length T: T * hazard(t) / n;
//  - for an unlikely outcome, at each choice of the trunk: probability / n;
//  - for a time from the tail proposal g in place of its density f, at each draw: f / (g * n).
//
// n is the mean number of such branches per window, choice or draw.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "studies/simulation/rare_events/sampling/biased_draws.hpp"

namespace nines {

/// Returns the rate at which a pending event fires at `t_s`, given that it has not fired before.
double hazard_per_s(const Model& model, const State& state, EventSourceId event, double t_s);

struct RareDraw {
  std::uint32_t random_source = 0;
  double t_s = 0.0;
  double sampling_weight = 0.0;
  std::uint64_t seed = 0;
  /// The failure or disruption to force at `t_s`; kNone for other draws.
  EventSourceId arrival_event = kNone<EventSourceId>;
  /// The duration or choice to force; nullopt if an event is forced.
  std::optional<ForcedDraw> forced_draw = {};
};

class RareDrawSampler final : private DrawHook {
 public:
  /// `mean_branch_counts` is indexed by random source. The arguments must outlive the sampler.
  RareDrawSampler(const Model& model, const RareEventSourceList& sources,
                  const RarityAndBlameRules& rules, std::span<const double> mean_branch_counts,
                  SimulatorOptions options);

  /// Plans when to force rare failures and disruptions in a run. Call it at the end of the warm-up.
  void begin_run(const Simulator& trunk, std::uint64_t seed, double end_s);
  /// Returns the rare draws to force up to and including the next event time of the run `trunk`.
  /// Call it once before each event time, and once before the horizon.
  const std::vector<RareDraw>& collect_due_draws(Simulator& trunk,
                                                 const RareDrawAftermathTracker& episodes);
  /// Returns the number of events simulated to look ahead, which is used to estimate CPU time.
  std::uint64_t lookahead_event_count() const {
    return lookahead_simulator_ ? lookahead_simulator_->event_count() : 0;
  }

 private:
  /// A failure or disruption that will be forced. Its weight does not include the hazard rate yet.
  struct PlannedForcedArrival {
    RareDraw draw;
    /// For a failure before a scheduled disruption: when that disruption starts.
    double disruption_s = 0.0;
    /// false: forced only while a long impairment boosts the forcing rate.
    bool is_kept_without_boost = true;
    std::optional<std::uint64_t> slice = {};  ///< of the run, for a rare arrival
    bool operator<(const PlannedForcedArrival& other) const { return draw.t_s > other.draw.t_s; }
  };
  /// A scheduled disruption, such as maintenance, and the failures that may come shortly before it.
  struct ScheduledDisruption {
    std::uint32_t source = 0;
    std::vector<std::uint32_t> arrival_sources;
    /// Cumulative probability of picking each of `arrival_sources`.
    std::vector<double> cumulative_probability;
    double planned_disruption_s = 0.0;
  };
  void add_scheduled_disruption(std::uint32_t source);
  std::uint64_t randomly_rounded_branch_count(std::uint32_t source, std::uint64_t seed) const;
  void plan_arrival(std::uint32_t source, std::uint64_t slice);
  void plan_pre_disruption_failures(const State& state, ScheduledDisruption& scheduled);
  void add_if_due(const PlannedForcedArrival& planned, const State& state,
                  const RareDrawAftermathTracker& episodes);
  std::uint64_t seed_of_draw(std::uint32_t source, const DrawContext& site) const;

  // `DrawHook` of the look-ahead simulator: records the rare draws and changes none.
  double override_duration_s(const DrawContext& site, DistributionId distribution,
                             double drawn_s) override;
  std::size_t override_choice(const DrawContext& site, ReactionId reaction,
                              std::span<const double> weights, std::size_t drawn) override;

  const Model& model_;
  const RareEventSourceList& random_sources_;
  const RarityAndBlameRules& episode_rules_;
  std::span<const double> mean_branch_count_by_source_;
  /// How many times as often failures are forced during a `boosts_failure_forcing` impairment.
  std::uint64_t forcing_rate_boost_factor_;
  std::vector<std::uint64_t> random_stream_by_source_;  ///< a hash of each source's name
  std::vector<std::uint32_t> rare_arrival_sources_;
  std::vector<ScheduledDisruption> scheduled_disruptions_;
  /// Runs one step ahead of the main run to see its random draws. Absent if none can be rare.
  std::optional<Simulator> lookahead_simulator_;
  std::uint32_t draws_in_instant_ = 0;  ///< random draws of `lookahead_simulator_` so far
  std::uint64_t run_seed_ = 0;
  double run_end_s_ = 0.0;
  double run_start_s_ = 0.0;
  /// A heap with only the next arrival of each source, because most excursions end long before it.
  std::vector<PlannedForcedArrival> planned_arrivals_;
  std::vector<RareDraw> due_draws_;
};

}  // namespace nines
