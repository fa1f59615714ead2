// Weighted totals of the harm (downtime, failed requests, lost data) in a trunk and its branches.
// Each harm has one owner, so nothing is counted twice. Harm that takes several impaired parts
// belongs to the oldest of them, and is counted in the branches split off at its onset (the moment
// it became impaired). Other harm belongs to an episode (episodes.hpp) or to the trunk.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <vector>

#include "models/measures/outages.hpp"
#include "studies/rare_events/attribution/episodes.hpp"

namespace nines {

/// Assigns a dense index to each kind of harm of each service and group.
struct HarmIndex {
  std::size_t service_count = 0;
  std::size_t group_count = 0;
  explicit HarmIndex(const System& system)
      : service_count(system.services.size()), group_count(system.groups.size()) {}

  static std::size_t downtime(std::size_t service) { return service; }
  std::size_t failed_requests(std::size_t service) const { return service_count + service; }
  std::size_t lost_writes(std::size_t group) const { return 2 * service_count + group; }
  std::size_t data_loss(std::size_t group) const { return 2 * service_count + group_count + group; }
  std::size_t crowding() const { return 2 * (service_count + group_count); }  ///< see crowding.hpp
  std::size_t count() const { return crowding() + 1; }
  bool is_downtime(std::size_t harm) const { return harm < service_count; }
};

/// The duration of one outage or the size of one loss, with its importance-sampling weight.
struct WeightedValue {
  double value;
  double weight;
  bool is_censored = false;  ///< the outage was still in progress at the horizon
};

/// Weighted totals of one service, summed over a trunk and its branches.
struct ServiceTotals {
  double outages = 0.0;
  double first_outages = 0.0;  ///< first outages of a run; the mean is P(at least one outage)
  double service_hours_downtime_s = 0.0;
  double priced_downtime_s = 0.0;
  double unlisted_downtime_s = 0.0;  ///< caused by failure sets that are not in the plan
  double degraded_time_s = 0.0;      ///< time in which the service is up but fails requests
  std::map<std::uint32_t, double> downtime_by_cause;  ///< keyed by the cause ids of `CauseFinder`
  std::map<std::uint32_t, double> downtime_by_crew_phase;
  std::map<std::uint32_t, double> failed_requests_by_cause;
  CutSetTracker::DowntimeByCutSet downtime_by_cut_set;
  std::vector<WeightedValue> outage_durations_s;
};

/// The losses of one group. Both vectors have one entry per loss, in the same order.
struct GroupTotals {
  std::vector<WeightedValue> lost_writes;
  std::vector<WeightedValue> recovery_points_s;
};

/// The delays, such as a failover, that take a service down after at most one failure. Each entry
/// is a service and a cut set that names no component. Others, such as a lost quorum, take several.
using SingleFailureDelays = std::set<std::pair<std::size_t, CutSet>>;

inline constexpr std::size_t kObjectiveCount = 4;  ///< number of enumerators of `Objective`

/// The total of one kind of harm that one branch has counted.
struct BranchHarm {
  std::size_t harm = 0;
  double amount = 0.0;
  double weighted_amount = 0.0;
};

struct HarmAccount;

/// The harm totals and lookup tables that a trunk shares with its branches. One per thread.
struct HarmLedger {
  /// The arguments must outlive the ledger. `episode_rules` is null in a search for failure sets.
  HarmLedger(const System& measured_system, const RandomSourceList& all_sources,
             const EpisodeRules* episode_rules, const MeasureOptions& options);
  /// Resets the totals. Call it before each run.
  void clear();
  void add_harm(std::size_t harm, const HarmAccount& account, double amount);
  /// Returns the impaired members of the group with the most impaired members, in ascending order.
  CutSet largest_impaired_group(const ImpairedParts& impaired) const;
  /// Adds the active load surges to `parts`, unless `parts` is known to do `harm` without them.
  void add_surges(std::size_t harm, const ImpairedParts& impaired, CutSet& parts) const;

  const System& system;
  const RandomSourceList& sources;
  const EpisodeRules* rules;
  const MeasureOptions& measure_options;
  HarmIndex harm_index;
  CutFinder cut_finder;
  CauseFinder cause_finder;
  CutFinder owner_cut_finder;  ///< treats a running component that is missing data as down
  /// Called with the sorted parts that have caused a harm. Set only in a search or a pilot run.
  std::function<void(std::size_t harm, const CutSet&)> on_set_found;
  /// Returns whether the branch plan lists this failure set. Unset in a search.
  std::function<bool(const CutSet&)> is_planned_set;
  /// Returns whether the given parts, or a subset of them, are known to cause `harm`.
  std::function<bool(std::size_t harm, const CutSet&)> contains_known_set;

  /// Indexed by group, then by part. An extra last row marks the members of any group.
  std::vector<std::vector<bool>> is_group_member;
  std::vector<std::size_t> group_by_part;  ///< a non-member gets a unique index past the last group
  SingleFailureDelays single_failure_delays;
  bool is_learning_delays = false;        ///< true while a search fills `single_failure_delays`
  std::uint64_t outage_update_count = 0;  ///< over all runs; used to estimate CPU time
  /// By group, in a search: the size of the last loss with fewer than two impaired parts.
  std::vector<double> single_failure_lost_writes;

  std::vector<double> harm_totals;  ///< weighted, by `HarmIndex`: seconds, requests, writes, losses
  std::vector<BranchHarm> branch_harms;  ///< the current branch's contribution to `harm_totals`
  std::vector<ServiceTotals> services;
  std::vector<GroupTotals> groups;
  bool has_single_failure_outage = false;  ///< some outage needed no second failure
  bool has_single_failure_loss = false;    ///< some loss of writes needed no second failure
  /// Weighted count of each run's first violation, by `Objective`.
  std::array<double, kObjectiveCount> first_violations{};
};

/// The state with which the trunk or one branch writes to the ledger: its owner id and its weight.
struct HarmAccount {
  HarmOwner counted_owner = kTrunk;  ///< only harm with this owner is counted
  double weight = 1.0;
  double ownership_start_s = 0.0;  ///< parts impaired at or before this time own no harm
  double count_start_s = 0.0;      ///< time at which counting began, after the warm-up
  double horizon_s = 0.0;          ///< time at which counting ends
  std::array<bool, kObjectiveCount> is_violated{};  ///< so far in this run, by any owner

  /// Returns the owner of the oldest of `parts`. Returns kTrunk for fewer than two parts, or if the
  /// oldest was impaired by `ownership_start_s`.
  HarmOwner owner_of(const CutSet& parts, const ImpairedParts& impaired) const;
  void record_violation(Objective objective, HarmOwner owner, HarmLedger& ledger);
};

/// Returns the slot of one of the root faults of `cause`, or kNone if it has none.
SlotId root_fault_of(const CauseFinder& causes, std::uint32_t cause);

}  // namespace nines
