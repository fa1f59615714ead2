// Weighted totals of the impact (downtime, failed requests, lost data) in a run and its branches.
// Impact is attributed to exactly one cause, so nothing is counted twice. If it needs several
// impaired elements, the cause is the oldest, and the branches split off when that became impaired
// count it. Other impact is attributed to an episode (episodes.hpp) or to the unbiased run (trunk).
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <vector>

#include "models/measures/outages.hpp"
#include "studies/simulation/rare_events/attribution/episodes.hpp"
#include "studies/simulation/rare_events/attribution/incident_log.hpp"

namespace nines {

/// Gives one array index to each service's downtime and failed requests, and each group's losses.
struct ImpactIndexer {
  std::size_t service_count = 0;
  std::size_t group_count = 0;
  explicit ImpactIndexer(const System& system)
      : service_count(system.services.size()), group_count(system.groups.size()) {}

  static std::size_t downtime_index(std::size_t service) { return service; }
  std::size_t failed_requests_index(std::size_t service) const { return service_count + service; }
  std::size_t lost_writes_index(std::size_t group) const { return 2 * service_count + group; }
  std::size_t data_loss_index(std::size_t group) const {
    return 2 * service_count + group_count + group;
  }
  /// Not an impact: marks the failure sets that leave a lasting state; see excursions.hpp.
  std::size_t lasting_state_index() const { return 2 * (service_count + group_count); }
  std::size_t index_count() const { return lasting_state_index() + 1; }
  bool is_downtime(std::size_t impact_index) const { return impact_index < service_count; }
};

/// The duration of one outage or the size of one loss, with its importance-sampling weight.
struct WeightedValue {
  double value;
  double weight;
  bool is_censored = false;  ///< the outage had not ended when `follow_outages` gave up
};

/// Importance-weighted totals of one service, summed over a run and the branches split off it.
struct WeightedServiceTotals {
  double outage_count = 0.0;
  /// Weighted count of the run's first outage; its mean is P(any outage).
  double first_outage_count = 0.0;
  double service_hours_downtime_s = 0.0;
  double priced_downtime_s = 0.0;
  /// Downtime from cut sets that the search before sampling did not find.
  double unforeseen_cut_set_downtime_s = 0.0;
  double degraded_time_s = 0.0;  ///< time in which the service is up but fails requests
  double full_downtime_s = 0.0;
  double later_downtime_s = 0.0;  ///< of the outages in progress at the horizon, after it
  YearlyTotals by_year;
  AmountsById downtime_by_cause;  ///< keyed by the cause ids of `RootCauseFinder`
  std::map<std::uint32_t, double> downtime_by_crew_phase;
  AmountsById failed_requests_by_cause;
  CutSetTracker::DowntimeByCutSet downtime_by_cut_set;
  std::vector<WeightedValue> outage_durations_s;
  std::vector<IncidentRecord> incidents;
};

/// The write losses of one group. Both vectors have one entry per loss, in the same order.
struct WeightedGroupLosses {
  std::vector<WeightedValue> lost_writes_by_loss;
  std::vector<WeightedValue> recovery_points_s;
};

/// The recovery delays, such as a failover, that keep a service down after a single failure (unlike
/// a lost quorum). Each entry is a service and a cut set that holds only the delay.
using SingleFailureRecoveryDelays = std::set<std::pair<std::size_t, CutSet>>;

inline constexpr std::size_t kObjectiveKindCount = 4;  ///< availability, RTO and the two RPOs

/// The total of one kind of impact, such as a service's downtime, that one branch has counted.
struct BranchImpact {
  std::size_t impact_index = 0;
  double amount = 0.0;
  double weighted_amount = 0.0;
  double weight = 0.0;  ///< when the amount last grew
};

/// Keeps `totals` in the order of their impact indices.
void add_branch_impact(const BranchImpact& impact, std::vector<BranchImpact>& totals);

struct ImpactCountingState;
struct UsualStates;

/// Downtime and loss totals, and lookup tables, shared by a run and its branches. One per thread.
struct DowntimeAndLossLedger {
  /// The arguments must outlive the ledger. `episode_rules` is null in a search for failure sets.
  DowntimeAndLossLedger(const System& measured_system, const RareEventSourceList& all_sources,
                        const RarityAndBlameRules* episode_rules, const MeasureOptions& options);
  /// Resets the totals. Call it before each run.
  void clear();
  /// Returns the CPU time spent on finding cut sets. It depends on caches, and thus on what a
  /// thread did before, so only the searches and pilots may use it.
  std::uint64_t cut_set_cpu_ns() const {
    return 8 * (cut_finder.step_count() + attribution_cut_finder.step_count());
  }
  void add_impact(std::size_t impact_index, const ImpactCountingState& counting, double amount);
  /// Adds `share` of the time from `from_s` to `to_s`, to all totals but those by cause.
  void add_downtime(std::size_t service, const ImpactCountingState& counting, double from_s,
                    double to_s, double share);
  /// Searches and pilots need no incidents.
  bool records_incidents() const { return !on_failure_set_found && !measure_options.only_totals; }
  /// Returns the impaired members of the group with the most impaired members, in ascending order.
  CutSet members_of_most_impaired_group(const ImpairedElements& impaired) const;
  /// Adds the impaired elements that are in no group, such as a failure domain or a link.
  void add_impaired_non_members(const ImpairedElements& impaired, CutSet& elements) const;
  /// Adds the active load surges to `elements`, unless `elements` alone is known to cause the
  /// impact.
  void add_active_load_surges(std::size_t impact_index, const ImpairedElements& impaired,
                              CutSet& elements) const;

  const System& system;
  const RareEventSourceList& sources;
  const RarityAndBlameRules* rules;
  const MeasureOptions& measure_options;
  Years years;
  ImpactIndexer impact_indexer;
  CutFinder cut_finder;
  RootCauseFinder cause_finder;
  /// Finds the cut sets to blame; treats a running component that is missing data as down.
  CutFinder attribution_cut_finder;
  IncidentKeys incident_keys{system, sources};
  /// Called with the sorted elements that caused downtime or a loss. Only in search and pilot runs.
  std::function<void(std::size_t impact_index, const CutSet&)> on_failure_set_found;
  /// Returns whether sampling plans to force this failure set. Unset while searching for sets.
  std::function<bool(const CutSet&)> is_planned_failure_set;
  /// Returns whether the given elements, or a subset of them, are known to cause this impact.
  std::function<bool(std::size_t impact_index, const CutSet&)> contains_known_failure_set;
  const UsualStates* usual_states = nullptr;  ///< null: no excursions are tracked
  std::function<bool(std::uint32_t, std::uint32_t)> share_failure_set;  ///< set with `usual_states`

  /// Indexed by group, then by component or surge. An extra last row marks members of any group.
  std::vector<std::vector<bool>> is_group_member;
  /// An element outside all groups gets a unique index past the last group.
  std::vector<std::size_t> group_by_element;
  std::map<SignalId, std::size_t> group_by_phase_signal;  ///< the first with that downtime phase
  SingleFailureRecoveryDelays single_failure_delays;
  bool is_recording_single_failure_delays = false;
  /// Number of updates of an outage's totals, over all runs.
  std::uint64_t attribution_steps_for_cpu_estimate = 0;
  /// By group: writes lost in the last loss with at most one impaired element. Only in search runs.
  std::vector<double> last_single_failure_lost_writes;

  /// Weighted downtime (s), failed requests, lost writes and data losses, by `ImpactIndexer`.
  std::vector<double> impact_totals;
  /// If a branch counts more at a new weight, the difference of the weights stands for events that
  /// ended at the amount so far. It can be negative.
  std::vector<BranchImpact> impacts_at_weight_changes;
  std::vector<WeightedServiceTotals> service_totals;
  std::vector<WeightedGroupLosses> group_losses;
  bool has_single_failure_outage = false;  ///< some outage needed no second failure
  bool has_single_failure_loss = false;    ///< some loss of writes needed no second failure
  /// Importance-weighted count of each run's first violation of an SLO, RTO or RPO, by
  /// `ObjectiveKind`.
  std::array<double, kObjectiveKindCount> weighted_violating_runs_by_objective{};
};

/// Says which impact a run or branch adds to the ledger, with which weight, and in which period.
struct ImpactCountingState {
  /// Only impact attributed to the cause that began at this time is counted.
  CauseTime counted_cause_time = kAttributedToTrunk;
  double sampling_weight = 1.0;  ///< 0 while a trunk is in an excursion that it does not count
  std::vector<BranchImpact>* own_impacts = nullptr;  ///< also receives what is counted, unless null
  /// No impact is attributed to elements impaired at or before this time.
  double attribution_start_s = 0.0;
  double warm_up_end_s = 0.0;
  double horizon_s = 0.0;  ///< time at which counting ends
  /// By `ObjectiveKind`: violated so far in this run, whatever the cause.
  std::array<bool, kObjectiveKindCount> is_objective_violated{};

  /// Returns the earliest cause time among `elements`. Returns `kAttributedToTrunk` for fewer than
  /// two elements, or if that time is not after `attribution_start_s`.
  CauseTime oldest_cause_time(const CutSet& elements, const ImpairedElements& impaired) const;
  void record_objective_violation(ObjectiveKind objective, CauseTime cause_time,
                                  DowntimeAndLossLedger& ledger);
};

/// Returns one of the failures or disruptions at the root of `cause`, or kNone if it has none.
EventSourceId root_fault_of(const RootCauseFinder& causes, std::uint32_t cause);

}  // namespace nines
