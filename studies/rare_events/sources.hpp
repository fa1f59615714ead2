// Lists the sources of randomness of a compiled system: everything that can start or prolong harm
// (downtime, failed requests, lost data). They are the failure modes, and the draws that each
// mechanism declares in `Reaction::declare_randomness`.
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
    /// The low-probability outcome of a random choice, such as a failed failover.
    unlikely_outcome,
    long_tail,    ///< an unusually long repair, failover or other duration
    spare_stock,  ///< an empty stock of spare parts
  };
  Kind kind = Kind::arrival;
  std::string name;             ///< for warnings, e.g. "room/fire" or "db: manual failover"
  SlotId slot = kNone<SlotId>;  ///< of the failure mode or trigger; for a tail, the repaired mode
  /// Time between arrivals, or the duration with the tail.
  DistributionId distribution = kNone<DistributionId>;
  double probability = 1.0;  ///< of the outcome if `kind` is `unlikely_outcome`, else 1
  /// Rate of the arrivals or of the scheduled trigger. For the other kinds, the rate of the draws
  /// if it is known, and else the total rate of all arrivals.
  double rate_per_s = 0.0;
  double harm_duration_s = 0.0;  ///< approximate duration of the harm, if the event does any
  bool has_density = false;      ///< arrivals only: a hazard rate exists, so it can be forced
  bool is_heavy_tailed = false;  ///< tails only: heavier than an exponential tail
  /// Tails only: branches split off at the failure redraw this time.
  bool is_redrawn_repair = false;
  std::uint32_t peer_group = 0;  ///< shared by sources that differ only by a number: web-1, web-2
};

/// Holds the random sources, and numbers the parts and onsets. A *part* is anything that can be
/// impaired: first the components, then the triggers (a load surge is impaired while it lasts). An
/// *onset* is one way to become impaired: first the failure modes, then one per part for
/// maintenance or a surge, then one per spare stock for the order of a spare.
class RandomSourceList {
 public:
  explicit RandomSourceList(const System& system);

  const std::vector<RandomSource>& all() const { return sources_; }
  const RandomSource& operator[](std::uint32_t source) const { return sources_[source]; }
  std::uint32_t size() const { return static_cast<std::uint32_t>(sources_.size()); }
  std::uint32_t peer_group_count() const { return peer_group_count_; }

  // These lookups return a source index, or kNoSource if there is no such source.
  std::uint32_t arrival_source(SlotId slot) const { return arrival_source_by_slot_[index(slot)]; }
  std::uint32_t tail_source(DistributionId distribution) const {
    return tail_source_by_distribution_[index(distribution)];
  }
  /// Returns the source of a choice's unlikely outcome, and sets `outcome` to that outcome's index.
  std::uint32_t outcome_source(ReactionId reaction, std::span<const double> weights,
                               std::size_t& outcome) const;
  const std::vector<std::uint32_t>& early_failure_sources() const { return early_failure_sources_; }

  const std::vector<RandomSources::Trigger>& triggers() const { return triggers_; }
  std::uint32_t source_of_trigger(std::uint32_t trigger) const {
    return source_by_trigger_[trigger];
  }
  /// Returns the indices of the triggers of load surges so short that failures rarely overlap them.
  const std::vector<std::uint32_t>& rare_surge_triggers() const { return rare_surge_triggers_; }
  const std::vector<RandomSources::SpareStock>& stocks() const { return stocks_; }
  bool is_trigger(SlotId slot) const { return is_trigger_slot_[index(slot)] != 0; }
  bool is_mode(SlotId slot) const { return index(slot) < mode_count_; }

  std::uint32_t component_count() const { return component_count_; }
  std::uint32_t part_count() const {
    return component_count_ + static_cast<std::uint32_t>(triggers_.size());
  }
  std::uint32_t onset_of_part(std::uint32_t part) const { return mode_count_ + part; }
  std::uint32_t onset_of_stock(std::uint32_t spare_stock) const {
    return mode_count_ + part_count() + spare_stock;
  }
  std::uint32_t onset_count() const {
    return onset_of_stock(static_cast<std::uint32_t>(stocks_.size()));
  }

 private:
  class Builder;
  std::uint32_t mode_count_;
  std::uint32_t component_count_;
  std::uint32_t peer_group_count_ = 0;
  std::vector<RandomSource> sources_;
  std::vector<std::uint32_t> arrival_source_by_slot_;
  std::vector<std::uint32_t> tail_source_by_distribution_;
  std::vector<std::vector<std::uint32_t>> outcome_sources_by_reaction_;
  std::vector<std::uint32_t> early_failure_sources_;
  std::vector<RandomSources::Trigger> triggers_;
  std::vector<std::uint32_t> source_by_trigger_;
  std::vector<std::uint32_t> rare_surge_triggers_;
  std::vector<RandomSources::SpareStock> stocks_;
  std::vector<std::uint8_t> is_trigger_slot_;
};

/// Returns false for `sum(...)` and for calendar-based times, whose CDF is estimated from a sample.
bool has_exact_cdf(const Distribution& distribution);

/// Returns the approximate mean number of times that `arrival` occurs in one run.
double arrivals_per_run(const Model& model, const RandomSource& arrival, const Campaign& campaign);

/// Returns 1 / mean, or the rate in the first year if the mean is infinite.
double renewal_rate_per_s(const Distribution& interarrival_time);

/// Returns the mean repair time plus the mean restart time, excluding any wait for a repair crew.
double mean_repair_s(const Model& model, ModeId mode);

/// Removes the digits from `name`, so that "web-1" and "web-2" compare equal.
std::string without_digits(std::string name);

}  // namespace nines
