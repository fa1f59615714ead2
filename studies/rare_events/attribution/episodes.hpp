// Episodes: the time from a rare draw until its repairs and timers have ended. A rare draw is a
// rare failure, an unlikely outcome or a time from the far tail. The trunk does not count the harm
// of an episode. Branches in which that draw is forced count it, weighted by the draw's
// probability.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <boost/container/small_vector.hpp>

#include "engine/run/simulate.hpp"
#include "studies/rare_events/attribution/impaired.hpp"

namespace nines {

/// Which draws are rare, and which causes adopt later failures. Any rules give unbiased estimates,
/// because the trunk and the branches follow the same ones.
struct EpisodeRules {
  struct OfSource {
    bool is_rare = false;
    double threshold_s = 0.0;  ///< a tail is a draw above it
    double per_run = 0.0;      ///< mean number of arrivals or draws
    double per_trigger = 0.0;  ///< mean number of early failures before one scheduled trigger
    bool adopts = false;       ///< its episodes adopt the parts that become impaired during them
  };
  /// What an impaired part takes over from the failures that follow it. This finds combinations
  /// that no cut set shows, such as a repair that waits for a busy crew.
  enum class Adopts : std::uint8_t {
    nothing,
    harm,   ///< the harm that a later failure does alone
    parts,  ///< all harm of later failures; for parts that are in no failure set
  };
  std::vector<OfSource> sources;
  std::vector<Adopts> onsets;
  /// By onset: it lasts too long to adopt, so rare arrivals are forced more often while it lasts.
  std::vector<bool> is_watched;
};

/// Returns how long before a scheduled trigger a failure counts as an early failure. Returns 0 if
/// such failures are frequent enough without forcing.
double early_window_s(const RandomSource& scheduled, const RandomSource& arrival);

/// Follows the episodes and the orders of spares in one trunk or branch. It changes no draw.
class Episodes final : public DrawHook {
 public:
  /// Without `rules` there are no episodes and nothing is adopted.
  Episodes(const Model& model, const SourceList& sources, const EpisodeRules* rules,
           ImpairedParts& impaired);

  /// Starts to follow a run that has just begun. Parts own no harm until after `owners_after_s`.
  void open(const Simulator& simulator, double owners_after_s);
  void copy_from(const Episodes& trunk, const Simulator& simulator);

  void event_begins(double now_s, SlotId slot) override;
  double duration_s(const DrawSite& site, LawId law, double drawn_s) override;
  std::size_t choice(const DrawSite& site, ReactionId reaction, std::span<const double> weights,
                     std::size_t drawn) override;

  /// After each instant: adds its timers and faults to its episode, and lets older owners adopt the
  /// impaired parts from `first_new` on.
  void end_instant(const Moment& moment, std::size_t first_new);
  /// After the harm of that instant has an owner.
  void drop_finished();

  /// Returns the owner of harm that no set of several parts explains. `cause` is its root fault.
  /// Harm that has an owner `so_far` passes only to an older adopter. So the harm of an onset does
  /// not depend on whether its repair, which its branches draw again, has begun an episode.
  Owner owner_of_single(SlotId cause, Owner so_far = kTrunk) const;
  /// Returns the source whose episode would begin if `slot` fired at `t_s`, or kNoSource.
  std::uint32_t rare_arrival(SlotId slot, double t_s) const;
  /// Returns the owner of an episode that this source begins at `t_s`.
  Owner owner_of_episode(std::uint32_t source, double t_s) const;

  /// The rare draw with which an episode has begun in the last instant.
  struct Opening {
    std::uint32_t source = kNoSource;
    std::uint32_t draw = 0;  ///< among the draws of the instant, from 1; 0: an arrival
    bool operator==(const Opening&) const = default;
  };
  std::optional<Opening> opening() const { return instant_.opening; }
  /// Whether the episode that has just begun also owns the parts that its instant has impaired.
  bool owns_instant() const { return opening() && !sources_[opening()->source].is_redrawn; }
  std::uint32_t draws_in_instant() const { return instant_.draws; }
  /// Whether the current instant is a consequence of that owner's episode.
  bool is_in_episode_of(Owner owner) const { return instant_.owner == owner; }

  /// Whether a part with a watched onset is impaired.
  bool is_any_watched() const;
  /// Whether an episode or an order of that owner lasts.
  bool lasts(Owner owner) const;
  /// Returns how long the owner's episode goes on adopting, as far as pending slots tell.
  double adopts_for_s(Owner owner) const;

  struct Order {
    std::uint32_t stock = 0;
    SlotId slot{};
    Owner owner = 0.0;
  };
  const std::vector<Order>& orders() const { return orders_; }
  /// Returns the owner of the oldest order, if the repair of that mode has to wait for a spare.
  std::optional<Owner> exhausted_stock_of(std::uint32_t mode) const;

 private:
  using Slots = boost::container::small_vector<SlotId, 6>;
  // Moving a small_vector does not allocate, but Boost does not declare it noexcept.
  // NOLINTBEGIN(bugprone-exception-escape)
  struct Episode {
    Owner owner = 0.0;
    std::uint32_t source = 0;
    double per_run = 0.0;  ///< how often a draw is as rare as its first one
    Slots slots = {};      ///< failed modes and pending timers
    Slots causes = {};     ///< root faults
    Slots fired = {};      ///< timers
  };
  struct Instant {
    double t_s = kBeforeTheRun;
    Owner owner = kTrunk;  ///< of the episode that it is part of
    std::optional<Opening> opening = {};
    std::uint32_t draws = 0;
    Slots fired = {};  ///< timers
    Slots started = {};
  };
  // NOLINTEND(bugprone-exception-escape)
  const State& state() const { return simulator_->now(); }
  bool is_pending(SlotId slot) const;
  const Episode* episode_with(SlotId slot) const;
  bool may_open(std::uint32_t source) const;
  void open_episode(Opening opening, double per_run, SlotId origin);
  void add_to_episode(const Moment& moment);
  Owner oldest_adopter(double before_s, EpisodeRules::Adopts least) const;
  void adopt(std::size_t i, double now_s);

  const Model& model_;
  const SourceList& sources_;
  const EpisodeRules* rules_;
  ImpairedParts& impaired_;
  std::vector<std::uint32_t> stock_of_slot_;  ///< of orders, and of the modes that use the spares
  const Simulator* simulator_ = nullptr;
  double owners_after_s_ = 0.0;
  std::vector<Episode> episodes_;
  std::vector<Order> orders_;
  Instant instant_;
};

}  // namespace nines
