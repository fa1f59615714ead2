// An episode is the time from a rare draw (a rare failure, an unlikely outcome or a time from the
// far tail) until the repairs and timers that it started have ended. The trunk does not count the
// harm of an episode. Branches that force the draw count it, weighted by the draw's probability.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <boost/container/small_vector.hpp>

#include "engine/run/simulator.hpp"
#include "studies/rare_events/attribution/impaired.hpp"

namespace nines {

/// Which draws are rare, and which causes adopt (take over the harm of) later failures. Any rules
/// give unbiased estimates, because the trunk and the branches follow the same ones.
struct EpisodeRules {
  struct SourceRule {
    bool is_rare = false;
    double tail_threshold_s = 0.0;      ///< a duration above this value counts as a rare draw
    double draws_per_run = 0.0;         ///< mean number of arrivals or draws
    double failures_per_trigger = 0.0;  ///< mean number of early failures per scheduled trigger
    bool adopts_parts = false;  ///< its episodes adopt the parts that become impaired during them
  };
  /// Which harm of later failures an impaired part takes over. Adoption finds combinations that no
  /// cut set shows, such as a repair that waits for a busy crew.
  enum class Adoption : std::uint8_t {
    none,
    single_failure_harm,  ///< the harm that a later failure does by itself
    all_harm,             ///< all harm of later failures; for parts that are in no failure set
  };
  std::vector<SourceRule> by_source;
  std::vector<Adoption> adoption_by_onset;
  /// By onset: true if it lasts too long to adopt later failures. Rare arrivals are instead forced
  /// more often while it lasts.
  std::vector<bool> boosts_arrivals;
};

/// Returns how long before a scheduled trigger a failure counts as an early failure. Returns 0 if
/// such failures are frequent enough without forcing.
double early_failure_window_s(const RandomSource& scheduled, const RandomSource& arrival);

/// Tracks the episodes and the pending orders of spares in one trunk or branch. It changes no draw.
class EpisodeTracker final : public DrawHook {
 public:
  /// If `rules` is null, there are no episodes and nothing is adopted.
  EpisodeTracker(const Model& model, const RandomSourceList& sources, const EpisodeRules* rules,
                 ImpairedParts& impaired);

  /// Starts tracking a run that has just begun. Parts impaired by `ownership_start_s` own no harm.
  void begin_run(const Simulator& simulator, double ownership_start_s);
  void copy_from(const EpisodeTracker& trunk, const Simulator& simulator);

  void on_event_begin(double now_s, SlotId slot) override;
  double override_duration_s(const DrawSite& site, DistributionId distribution,
                             double drawn_s) override;
  std::size_t override_choice(const DrawSite& site, ReactionId reaction,
                              std::span<const double> weights, std::size_t drawn) override;

  /// Adds the timers and faults of the instant that has just ended to its episode, and lets older
  /// owners adopt the impaired parts from index `first_new` on.
  void end_instant(const Snapshot& snapshot, std::size_t first_new);
  /// Removes the episodes and orders that have ended. Call it once the instant's harm has an owner.
  void remove_finished();

  /// Returns the owner of harm that no set of several parts explains. `cause` is its root fault.
  /// Harm that has a `current_owner` passes only to an older adopter, so the harm of an onset does
  /// not depend on whether its repair, which its branches redraw, has begun an episode.
  HarmOwner single_failure_owner(SlotId cause, HarmOwner current_owner = kTrunk) const;
  /// Returns the source whose episode would begin if `slot` fired at `t_s`, or kNoSource.
  std::uint32_t rare_arrival_source(SlotId slot, double t_s) const;
  /// Returns the owner id of an episode that `source` begins at `t_s`.
  HarmOwner owner_of_episode(std::uint32_t source, double t_s) const;

  /// Identifies the rare draw that began an episode in the latest instant.
  struct OpeningDraw {
    std::uint32_t source = kNoSource;
    std::uint32_t draw_number = 0;  ///< 1-based position among the instant's draws; 0: an arrival
    bool operator==(const OpeningDraw&) const = default;
  };
  std::optional<OpeningDraw> opening_draw() const { return instant_.opening_draw; }
  /// Returns whether an episode has just begun and owns the parts that this instant has impaired.
  bool episode_owns_new_parts() const {
    return opening_draw() && !sources_[opening_draw()->source].is_redrawn_repair;
  }
  std::uint32_t draws_in_instant() const { return instant_.draw_count; }
  /// Returns whether the current instant is a consequence of the episode of `owner`.
  bool is_in_episode_of(HarmOwner owner) const { return instant_.owner == owner; }

  /// Returns whether any impaired part has an onset that is marked in `boosts_arrivals`.
  bool are_arrivals_boosted() const;
  bool has_episode_or_order(HarmOwner owner) const;
  /// Returns how much longer the episode of `owner` adopts parts, judging by its pending slots.
  double remaining_adoption_s(HarmOwner owner) const;

  struct SpareOrder {
    std::uint32_t stock = 0;
    SlotId slot{};
    HarmOwner owner = 0.0;
  };
  const std::vector<SpareOrder>& spare_orders() const { return spare_orders_; }
  /// Returns the owner of the oldest pending order if `mode` has to wait for a spare, else nullopt.
  std::optional<HarmOwner> stockout_owner(std::uint32_t mode) const;

 private:
  using SlotList = boost::container::small_vector<SlotId, 6>;
  // Moving a small_vector does not allocate, but Boost does not declare it noexcept.
  // NOLINTBEGIN(bugprone-exception-escape)
  struct Episode {
    HarmOwner owner = 0.0;
    std::uint32_t source = 0;
    double frequency_per_run = 0.0;  ///< how often a draw as rare as the opening draw occurs
    SlotList active_slots = {};  ///< failed modes and pending timers; the episode ends when empty
    SlotList root_faults = {};
    SlotList fired_timers = {};
  };
  struct Instant {
    double t_s = kBeforeTheRun;
    HarmOwner owner = kTrunk;  ///< of the episode that this instant belongs to; kTrunk: none
    std::optional<OpeningDraw> opening_draw = {};
    std::uint32_t draw_count = 0;
    SlotList fired_timers = {};
    SlotList started_slots = {};
  };
  // NOLINTEND(bugprone-exception-escape)
  const State& state() const { return simulator_->current_state(); }
  bool is_pending(SlotId slot) const;
  const Episode* find_episode_with(SlotId slot) const;
  bool can_open_episode(std::uint32_t source) const;
  void open_episode(OpeningDraw first_draw, double frequency_per_run, SlotId root_cause);
  void add_to_episode(const Snapshot& snapshot);
  HarmOwner oldest_adopter(double before_s, EpisodeRules::Adoption min_adoption) const;
  void try_adopt_part(std::size_t i, double now_s);

  const Model& model_;
  const RandomSourceList& sources_;
  const EpisodeRules* rules_;
  ImpairedParts& impaired_;
  std::vector<std::uint32_t> stock_by_slot_;  ///< for order timers and modes that use spares
  const Simulator* simulator_ = nullptr;
  double ownership_start_s_ = 0.0;
  std::vector<Episode> episodes_;
  std::vector<SpareOrder> spare_orders_;
  Instant instant_;
};

}  // namespace nines
