// The sources of randomness of a compiled system: everything that can start or prolong harm. The
// list is made from the failure modes and from what each mechanism declares in `Reaction::declare`.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "studies/estimate/campaign.hpp"

namespace nines {

inline constexpr std::uint32_t kNoSource = 0xFFFFFFFFU;

struct RandomSource {
  enum class Kind : std::uint8_t {
    arrival,        ///< a failure mode, or a trigger that fires at random
    early_failure,  ///< any failure shortly before a scheduled trigger
    chance,         ///< the unlikely outcome of a choice
    tail,           ///< an unusually long repair, failover or other duration
    stock,          ///< an empty stock of spare parts
  };
  Kind kind = Kind::arrival;
  std::string name;             ///< "room/fire", "db: manual failover"
  SlotId slot = kNone<SlotId>;  ///< of the mode or trigger; for a tail, the mode that is repaired
  LawId law = kNone<LawId>;     ///< the time between arrivals, or the duration that has the tail
  double probability = 1.0;     ///< of a chance
  /// Rate of the arrivals, or of the scheduled trigger. For chances, tails and stocks it is the
  /// rate of the draws if that is known, and else the rate of all arrivals together.
  double per_s = 0.0;
  double lasts_s = 0.0;          ///< about how long the harm lasts, if there is any
  bool has_density = false;      ///< of an arrival: it has a hazard rate, so it can be forced
  bool is_heavy = false;         ///< of a tail: it is longer than an exponential one
  bool is_redrawn = false;       ///< of a tail: a repair that branches at the failure draw again
  std::uint32_t peer_group = 0;  ///< sources that differ only by a number, like web-1 and web-2
};

/// Also numbers what can be impaired. A *part* is a component or, after all components, a trigger:
/// a load surge is impaired while it lasts. An *onset* is one way to become impaired: a failure
/// mode; then maintenance or a surge, one per part; then an order of a spare, one per stock.
class SourceList {
 public:
  explicit SourceList(const System& system);

  const std::vector<RandomSource>& all() const { return all_; }
  const RandomSource& operator[](std::uint32_t source) const { return all_[source]; }
  std::uint32_t size() const { return static_cast<std::uint32_t>(all_.size()); }
  std::uint32_t peer_groups() const { return peer_groups_; }

  // These return kNoSource if there is none.
  std::uint32_t arrival_of(SlotId slot) const { return arrival_of_slot_[index(slot)]; }
  std::uint32_t tail_of(LawId law) const { return tail_of_law_[index(law)]; }
  /// Returns the chance that a choice stands for, and sets `outcome` to its index in `weights`.
  std::uint32_t chance_of(ReactionId reaction, std::span<const double> weights,
                          std::size_t& outcome) const;
  /// The sources of the kind `early_failure`.
  const std::vector<std::uint32_t>& scheduled() const { return scheduled_; }

  const std::vector<RandomSources::Trigger>& triggers() const { return triggers_; }
  std::uint32_t source_of_trigger(std::uint32_t trigger) const {
    return source_of_trigger_[trigger];
  }
  /// Indices of the triggers that are surges, and short enough for failures to meet them rarely.
  const std::vector<std::uint32_t>& rare_surges() const { return rare_surges_; }
  const std::vector<RandomSources::Stock>& stocks() const { return stocks_; }
  bool is_trigger(SlotId slot) const { return is_trigger_[index(slot)] != 0; }
  bool is_mode(SlotId slot) const { return index(slot) < modes_; }

  std::uint32_t components() const { return components_; }
  std::uint32_t parts() const { return components_ + static_cast<std::uint32_t>(triggers_.size()); }
  std::uint32_t onset_of_part(std::uint32_t part) const { return modes_ + part; }
  std::uint32_t onset_of_stock(std::uint32_t stock) const { return modes_ + parts() + stock; }
  std::uint32_t onsets() const {
    return onset_of_stock(static_cast<std::uint32_t>(stocks_.size()));
  }

 private:
  class Builder;
  std::uint32_t modes_;
  std::uint32_t components_;
  std::uint32_t peer_groups_ = 0;
  std::vector<RandomSource> all_;
  std::vector<std::uint32_t> arrival_of_slot_;
  std::vector<std::uint32_t> tail_of_law_;
  std::vector<std::vector<std::uint32_t>> chances_of_reaction_;
  std::vector<std::uint32_t> scheduled_;
  std::vector<RandomSources::Trigger> triggers_;
  std::vector<std::uint32_t> source_of_trigger_;
  std::vector<std::uint32_t> rare_surges_;
  std::vector<RandomSources::Stock> stocks_;
  std::vector<std::uint8_t> is_trigger_;  ///< by slot
};

/// Returns false for a sum and for a time that follows the calendar: their CDF is that of a sample.
bool has_exact_cdf(const Law& law);

/// Returns about how often an arrival happens in one run.
double arrivals_per_run(const Model& model, const RandomSource& arrival, const Campaign& campaign);

/// Returns the long-run rate of a renewal process. A time that may never end has no mean: then the
/// rate is that of the first year.
double arrivals_per_s(const Law& time_between);

/// Returns the mean time from a failure until the component is up again, without waits for a crew.
double mean_repair_s(const Model& model, ModeId mode);

/// Returns the name without its digits, which equal components have in common.
std::string without_digits(std::string name);

}  // namespace nines
