// An episode lasts from a rare random draw (a rare failure, an unlikely outcome or an extreme
// time) until the repairs and timers that it started have ended. The unbiased run does not count
// its downtime or losses; branches that force the draw do, weighted by the draw's probability.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <boost/container/small_vector.hpp>

#include "engine/run/simulator.hpp"
#include "studies/simulation/rare_events/attribution/impaired.hpp"

namespace nines {

/// Which random draws count as rare, and which causes are blamed for later failures. Any rules give
/// unbiased estimates, because a run and its branches follow the same ones.
struct RarityAndBlameRules {
  struct SourceRule {
    bool is_rare = false;
    double tail_threshold_s = 0.0;  ///< a duration beyond this value counts as a rare draw
    double draws_per_run = 0.0;     ///< mean number of failures, disruptions or draws
    /// Mean number of failures shortly before one scheduled disruption.
    double failures_before_each_disruption = 0.0;
    /// Failures during an episode of this source are attributed to that episode.
    bool is_blamed_for_later_failures = false;
  };
  /// Which downtime and losses of later failures are blamed on an element that is still impaired.
  /// This finds combinations that no cut set shows, such as a repair that waits for a busy crew.
  enum class LaterFailureBlame : std::uint8_t {
    none,
    single_failure_impact,  ///< only the impact that a later failure has by itself
    all_impact,  ///< all impact of later failures; for elements that are in no failure set
  };
  std::vector<SourceRule> by_random_source;
  std::vector<LaterFailureBlame> blame_by_impairment_type;
  /// By impairment type: true if it lasts too long to be blamed for later failures. Rare failures
  /// are instead forced more often while it lasts.
  std::vector<bool> boosts_failure_forcing;
};

/// Returns the time before a scheduled disruption, such as maintenance, in which failures are
/// forced. Returns 0 if failures in that window are frequent enough without forcing.
double pre_disruption_window_s(const RareEventSource& scheduled, const RareEventSource& arrival);

/// Tracks the aftermath of rare draws, and pending orders of spares, in one run. Changes no draw.
class RareDrawAftermathTracker final : public DrawHook {
 public:
  /// If `rules` is null, there are no episodes, and no failure is blamed on an earlier cause.
  RareDrawAftermathTracker(const Model& model, const RareEventSourceList& sources,
                           const RarityAndBlameRules* rules, ImpairedElements& impaired);

  /// Starts tracking a new run. Elements impaired by `attribution_start_s` are blamed for nothing.
  void begin_run(const Simulator& simulator, double attribution_start_s);
  void copy_from(const RareDrawAftermathTracker& trunk, const Simulator& simulator);

  /// Opens or drops the episode of a long repair, in a branch that has just redrawn the repair
  /// times of its failures. Returns the cause time of an episode that was dropped.
  std::optional<CauseTime> follow_redrawn_repairs();

  void on_event_begin(double now_s, EventSourceId event) override;
  double override_duration_s(const DrawContext& site, DistributionId distribution,
                             double drawn_s) override;
  std::size_t override_choice(const DrawContext& site, ReactionId reaction,
                              std::span<const double> weights, std::size_t drawn) override;

  /// Adds the timers and faults of the instant that has just ended to its episode. Blames the
  /// impaired elements from `first_new_element` on upon earlier causes, as the rules say.
  void end_instant(const ObserverRunView& snapshot, std::size_t first_new_element);
  /// Call it only after the downtime and losses of the current instant have been attributed.
  void remove_finished_episodes();

  /// Returns the cause time of downtime or a loss that needs only one failure, its root `cause`.
  /// Impact that has a `current_cause_time` moves only to an older cause, so a failure's impact
  /// does not depend on whether its redrawn repair time has begun an episode.
  CauseTime single_failure_cause_time(EventSourceId cause,
                                      CauseTime current_cause_time = kAttributedToTrunk) const;
  /// Returns the random source whose episode would begin if `event` fired at `t_s`, or kNoSource.
  std::uint32_t rare_arrival_source(EventSourceId event, double t_s) const;
  /// Returns the cause time that identifies an episode which `source` begins at `t_s`.
  CauseTime episode_cause_time(std::uint32_t source, double t_s) const;

  /// Identifies the rare draw that began an episode in the latest instant.
  struct EpisodeOpeningDraw {
    std::uint32_t source = kNoSource;
    /// 1-based position among the random draws of the instant; 0: a failure or disruption.
    std::uint32_t draw_number = 0;
    bool operator==(const EpisodeOpeningDraw&) const = default;
  };
  std::optional<EpisodeOpeningDraw> opening_draw() const { return current_instant_.opening_draw; }
  /// Returns whether a rare draw has just begun an episode that is blamed for the new impairments.
  bool is_episode_cause_of_new_impairments() const {
    return opening_draw() && !random_sources_[opening_draw()->source].is_repair_redrawn_in_branches;
  }
  std::uint32_t draws_in_instant() const { return current_instant_.draw_count; }
  /// Returns the episode from which the current events follow, or `kAttributedToTrunk`.
  CauseTime current_episode() const { return current_instant_.cause_time; }
  /// Returns whether the current events follow from the episode that began at `cause_time`.
  bool is_in_episode_of(CauseTime cause_time) const {
    return current_instant_.cause_time == cause_time;
  }

  /// Returns whether a current impairment makes the sampler force rare failures more often.
  bool is_failure_forcing_boosted() const;
  bool has_episode_or_spare_order(CauseTime cause_time) const;
  /// Returns the time until the last pending event of this cause's episode, if it has an episode.
  std::optional<double> remaining_episode_s(CauseTime cause_time) const;
  /// Returns how often per run the episode of this cause occurs; infinity if it has none.
  double episode_frequency_per_run(CauseTime cause_time) const;
  /// Returns how much longer the episode is blamed for new failures, judging by its pending events.
  double remaining_blame_window_s(CauseTime cause_time) const;

  struct SpareOrder {
    std::uint32_t stock = 0;
    EventSourceId delivery_timer{};
    CauseTime cause_time = 0.0;
  };
  const std::vector<SpareOrder>& spare_orders() const { return spare_orders_; }
  /// If the repair of `mode` must wait for a spare, returns the cause time of the oldest order.
  std::optional<CauseTime> stockout_cause_time(std::uint32_t mode) const;
  /// Returns the probability that a time is long enough to open an episode.
  double rare_tail_probability(DistributionId distribution) const;

 private:
  using EventIdList = boost::container::small_vector<EventSourceId, 6>;
  // Moving a small_vector does not allocate, but Boost does not declare it noexcept.
  // NOLINTBEGIN(bugprone-exception-escape)
  struct RareDrawEpisode {
    CauseTime cause_time = 0.0;
    std::uint32_t source = 0;
    double frequency_per_run = 0.0;  ///< how often a draw as rare as the opening draw occurs
    /// Repairs and timers in progress; the episode ends when none is left.
    EventIdList pending_events = {};
    EventIdList root_faults = {};
    EventIdList fired_timers = {};
  };
  struct InstantState {
    double t_s = kCauseBeforeRunStart;
    /// Start of the episode to which this instant belongs; `kAttributedToTrunk`: none.
    CauseTime cause_time = kAttributedToTrunk;
    std::optional<EpisodeOpeningDraw> opening_draw = {};
    std::uint32_t draw_count = 0;
    EventIdList fired_timers = {};
    EventIdList scheduled_events = {};
  };
  // NOLINTEND(bugprone-exception-escape)
  const State& state() const { return simulator_->current_state(); }
  bool is_pending(EventSourceId event) const;
  std::uint32_t rare_long_repair_source(std::uint32_t mode) const;
  double frequency_of_tail_per_run(std::uint32_t source, double drawn_s) const;
  const RareDrawEpisode* find_episode_with(EventSourceId event) const;
  bool can_open_episode(std::uint32_t source) const;
  void open_episode(EpisodeOpeningDraw first_draw, double frequency_per_run,
                    EventSourceId root_cause);
  void add_instant_to_episode(const ObserverRunView& snapshot);
  CauseTime oldest_cause_to_blame(double before_s,
                                  RarityAndBlameRules::LaterFailureBlame min_blame) const;
  void try_blame_on_earlier_cause(std::size_t element_index, double now_s);

  const Model& model_;
  const RareEventSourceList& random_sources_;
  const RarityAndBlameRules* episode_rules_;
  ImpairedElements& impaired_elements_;
  /// Index of the stock, for delivery timers and failure modes that use spares.
  std::vector<std::uint32_t> spare_stock_by_event_;
  const Simulator* simulator_ = nullptr;
  double attribution_start_s_ = 0.0;
  std::vector<RareDrawEpisode> episodes_;
  std::vector<SpareOrder> spare_orders_;
  InstantState current_instant_;
  EventIdList events_scheduled_at_split_;
};

}  // namespace nines
