// An incident is one kind of event, with what it does to one service. ../incidents estimates them.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "engine/statistics/confidence_interval.hpp"
#include "models/compiled/cause.hpp"
#include "models/measures/objectives.hpp"
#include "studies/simulation/estimate/verdict.hpp"

namespace nines {

/// An event misses an RTO or RPO if a larger share of its occurrences does.
inline constexpr double kToleratedMissShare = 0.1;
/// The same while each exponential repair takes its mean. Such a distribution is mostly a default,
/// so its tail is not held against a design, but a failover that goes wrong is.
inline constexpr double kToleratedMissShareWithMeanRepairs = 0.01;

/// The occurrences of an event that miss an RTO or RPO.
struct EventMisses {
  Estimate share = {0.0, 0.0, 1.0};
  double tolerated_share = kToleratedMissShareWithMeanRepairs;
  double mean_s = 0.0;  ///< their outage or recovery point; known only with mean repairs

  Verdict verdict() const { return verdict_on_limit(share, tolerated_share); }
};

/// The median of an amount, and what one occurrence in ten exceeds. Infinite if censored.
struct TypicalAndBad {
  double typical = 0.0;
  double bad = 0.0;
};

/// A disruption, or a failure mode of any `count` of some equal components.
struct IncidentEvent {
  Cause cause;                               ///< of one such component, in the incident's role
  std::vector<std::string> components = {};  ///< empty for a disruption
  std::size_t count = 1;
};

/// Tells apart equal components of which only some are needed, such as a primary and its replicas,
/// and the bad releases from the others.
enum class IncidentRole : unsigned char { any, active, standby, bad_release };

struct Incident {
  std::vector<IncidentEvent> events;
  IncidentRole role = IncidentRole::any;
  /// Of a single event, all occurrences count; of a combination, only those that do harm.
  Estimate per_year = {};
  TypicalAndBad outage_s = {};  ///< the longest outage of an occurrence
  double guests_down = 0.0;     ///< of a fleet: the most in an outage, as a mean over the outages
  TypicalAndBad recovery_point_s = {};
  double permanent_share = 0.0;  ///< of the occurrences, those that lose all data for good
  std::vector<std::string> groups_lost_for_good = {};  ///< in most occurrences of a single event

  // Its parts of the yearly figures. What needs a second failure counts for the combination.
  double downtime_per_year_s = 0.0;
  bool may_be_partial = false;  ///< some of that downtime may be outside its outages
  double outages_per_year = 0.0;
  double lost_writes_per_year = 0.0;
  double data_losses_per_year = 0.0;  ///< of all replicas
  double permanent_losses_per_year = 0.0;

  /// By RTO and RPO: the share of the occurrences that miss it. Empty for a combination.
  std::map<ObjectiveKind, Estimate> miss_shares = {};
  std::map<ObjectiveKind, EventMisses> misses_with_mean_repairs = {};
  bool is_covered = true;  ///< false: `objectives.covers` exempts it from the RTO and RPO

  /// Returns the misses that decide the verdict on an objective of `miss_shares`.
  EventMisses misses_of(ObjectiveKind objective) const {
    const EventMisses as_drawn{miss_shares.at(objective), kToleratedMissShare};
    const EventMisses with_means = misses_if_repairs_take_means(objective);
    return as_drawn.verdict() == Verdict::missed || as_drawn.verdict() > with_means.verdict()
               ? as_drawn
               : with_means;
  }
  /// True if the event would meet the RTO if each exponential repair took its mean.
  bool is_decided_by_repair_distribution() const {
    const auto drawn = miss_shares.find(ObjectiveKind::rto);
    return drawn != miss_shares.end() && drawn->second.value > kToleratedMissShare &&
           misses_if_repairs_take_means(drawn->first).share.value <=
               kToleratedMissShareWithMeanRepairs;
  }
  bool is_combination() const { return events.size() > 1 || events.front().count > 1; }
  bool loses_data_for_good() const { return permanent_share > kToleratedMissShare; }
  /// Orders by permanent loss, then by how long the service is down or how far it is set back.
  auto severity() const {
    return std::tuple(loses_data_for_good(),
                      loses_data_for_good() ? permanent_losses_per_year : 0.0,
                      std::max(outage_s.bad, recovery_point_s.bad), downtime_per_year_s);
  }
  EventMisses misses_if_repairs_take_means(ObjectiveKind objective) const {
    const auto found = misses_with_mean_repairs.find(objective);
    return found == misses_with_mean_repairs.end() ? EventMisses{} : found->second;
  }
};

struct IncidentTable {
  std::vector<Incident> rows;  ///< worst first
  // What no row explains.
  double other_downtime_per_year_s = 0.0;
  double other_lost_writes_per_year = 0.0;
};

/// What the single events, however rare, contribute to the verdict on an RTO or RPO.
struct EventVerdict {
  Verdict status = Verdict::met;
  /// Unset if all events meet the objective, or if there were too few trials.
  std::optional<Incident> worst = {};
  Objective objective = {};           ///< that of the service which `worst` harms
  bool needs_typical_values = false;  ///< only in place of the ideal defaults does `worst` miss it
  std::size_t other_miss_count = 0;   ///< of the service's other events, those that miss it too
};

}  // namespace nines
