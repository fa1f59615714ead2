// Lists the sources of randomness of a compiled system: everything that can start or prolong
// downtime, failed requests or data loss. They are the failure modes, and the draws that each
// mechanism declares in `Reaction::declare_randomness`.
//
// While a spare is on order, further failures are forced, so that the stock runs out. A reserve,
// such as a battery, gets short `ride_through` times, and another outage during its `recharge`.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "models/compiled/cause.hpp"
#include "studies/simulation/estimate/campaign.hpp"

namespace nines {

inline constexpr std::uint32_t kNoSource = 0xFFFFFFFFU;

struct RareEventSource {
  enum class Kind : std::uint8_t {
    arrival,  ///< a failure mode, or a disruption (such as a load surge) that occurs at random
    /// Any failure shortly before a scheduled disruption, such as maintenance.
    pre_disruption_failure,
    /// The low-probability outcome of a random choice, such as a failed failover.
    unlikely_outcome,
    long_tail,  ///< an unusually long repair or other duration, or an unusually short reserve
    spare_stockout,
  };
  Kind kind = Kind::arrival;
  Cause cause;  ///< for warnings; its key seeds the random numbers of the source
  /// The failure mode or disruption timer; for a long repair, the repaired mode.
  EventSourceId event = kNone<EventSourceId>;
  /// Distribution of the time between failures or disruptions; for `long_tail`, of the duration.
  DistributionId distribution = kNone<DistributionId>;
  double outcome_probability = 1.0;  ///< 1 unless `kind` is `unlikely_outcome`
  /// Rate of the failures or disruptions. For the other kinds, the rate of the draws if it is
  /// known, and else the total rate of all failures and disruptions.
  double rate_per_s = 0.0;
  double impact_duration_s = 0.0;  ///< approximate duration of the outage, if the event causes one
  /// For `Kind::arrival`: a hazard rate exists, so the event can be forced.
  bool has_density = false;
  bool is_heavy_tailed = false;  ///< for `Kind::long_tail`: heavier than an exponential tail
  Tail tail = Tail::long_times;  ///< for `Kind::long_tail`: the harmful end of the distribution
  /// For `Kind::long_tail`: the branches split off at a failure draw this repair time again.
  bool is_repair_redrawn_in_branches = false;
  /// Shared by sources that differ only by a number: web-1, web-2.
  std::uint32_t similarity_class = 0;

  /// For `Kind::long_tail`: returns whether `time_s` lies further in the tail than `threshold_s`.
  bool is_beyond(double time_s, double threshold_s) const {
    return tail == Tail::long_times ? time_s > threshold_s : time_s < threshold_s;
  }
};

/// Holds the random sources, and numbers two things. *Elements* can be impaired: first components,
/// then disruptions (a load surge is impaired while it lasts). *Impairment types* are the ways to
/// become so: first the failure modes, then maintenance or a surge for each element, then the order
/// of a spare for each stock.
class RareEventSourceList {
 public:
  explicit RareEventSourceList(const System& system);

  const std::vector<RareEventSource>& all() const { return sources_; }
  const RareEventSource& operator[](std::uint32_t source) const { return sources_[source]; }
  std::uint32_t size() const { return static_cast<std::uint32_t>(sources_.size()); }
  std::uint32_t similarity_class_count() const { return similarity_class_count_; }

  // These lookups return a source index, or kNoSource if there is no such source.
  std::uint32_t arrival_source(EventSourceId event) const {
    return arrival_source_by_event_[index(event)];
  }
  std::uint32_t long_tail_source(DistributionId distribution) const {
    return tail_source_by_distribution_[index(distribution)];
  }
  /// Returns the source of a choice's unlikely outcome, and sets `outcome` to that outcome's index.
  std::uint32_t unlikely_outcome_source(ReactionId reaction, std::span<const double> weights,
                                        std::size_t& outcome) const;
  /// Returns whether this is the choice between a good and a bad release.
  bool may_spoil_disruption(ReactionId reaction, std::span<const double> weights) const {
    return weights.size() == 2 && spoiling_choices_.contains({index(reaction), weights[1]});
  }
  const std::vector<std::uint32_t>& pre_disruption_failure_sources() const {
    return pre_disruption_failure_sources_;
  }

  const std::vector<DeclaredRandomness::DisruptionTimer>& disruptions() const {
    return disruptions_;
  }
  std::uint32_t source_of_disruption(std::uint32_t disruption) const {
    return source_by_disruption_[disruption];
  }
  /// Returns indices in `disruptions()` of load surges so short that failures rarely overlap them.
  const std::vector<std::uint32_t>& brief_surge_disruptions() const {
    return brief_surge_disruptions_;
  }
  const std::vector<DeclaredRandomness::SpareStock>& spare_stocks() const { return spare_stocks_; }
  bool is_disruption_timer(EventSourceId event) const {
    return is_disruption_event_[index(event)] != 0;
  }
  bool is_failure_mode(EventSourceId event) const { return index(event) < mode_count_; }

  std::uint32_t component_count() const { return component_count_; }
  std::uint32_t impairable_element_count() const {
    return component_count_ + static_cast<std::uint32_t>(disruptions_.size());
  }
  std::uint32_t maintenance_or_surge_impairment_type(std::uint32_t element) const {
    return mode_count_ + element;
  }
  std::uint32_t spare_order_impairment_type(std::uint32_t stock) const {
    return mode_count_ + impairable_element_count() + stock;
  }
  std::uint32_t impairment_type_count() const {
    return spare_order_impairment_type(static_cast<std::uint32_t>(spare_stocks_.size()));
  }

 private:
  class Builder;
  std::uint32_t mode_count_;
  std::uint32_t component_count_;
  std::uint32_t similarity_class_count_ = 0;
  std::vector<RareEventSource> sources_;
  std::vector<std::uint32_t> arrival_source_by_event_;
  std::vector<std::uint32_t> tail_source_by_distribution_;
  std::vector<std::vector<std::uint32_t>> outcome_sources_by_reaction_;
  std::set<std::pair<std::size_t, double>> spoiling_choices_;  ///< reaction and probability
  std::vector<std::uint32_t> pre_disruption_failure_sources_;
  std::vector<DeclaredRandomness::DisruptionTimer> disruptions_;
  std::vector<std::uint32_t> source_by_disruption_;
  std::vector<std::uint32_t> brief_surge_disruptions_;
  std::vector<DeclaredRandomness::SpareStock> spare_stocks_;
  std::vector<std::uint8_t> is_disruption_event_;
};

/// Returns false for `sum(...)` and for calendar-based times, whose CDF is estimated from a sample.
bool has_exact_cdf(const Distribution& distribution);

/// Returns the approximate mean number of times per run that this failure or disruption occurs.
double arrivals_per_run(const Model& model, const RareEventSource& arrival,
                        const Campaign& campaign);

/// Returns 1 / mean, or the rate in the first year if the mean is infinite.
double renewal_rate_per_s(const Distribution& interarrival_time);

/// Returns the mean repair time plus the mean restart time, excluding any wait for a repair crew.
double mean_repair_and_restart_s(const Model& model, FailureModeId mode);

/// Lets "web-1" and "web-2" compare equal.
std::string without_digits(std::string name);

}  // namespace nines
