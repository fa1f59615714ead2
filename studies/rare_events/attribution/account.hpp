// The accounts of a trunk and its branches. Each harm has one owner, so nothing is counted twice.
// Harm that takes several impaired parts belongs to the oldest of them, and is counted in the
// branches that are split off at its onset. Other harm belongs to an episode (episodes.hpp) or to
// the trunk.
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

/// Numbers the kinds of harm, by service and by group.
struct Harms {
  std::size_t services = 0;
  std::size_t groups = 0;
  explicit Harms(const System& system)
      : services(system.services.size()), groups(system.groups.size()) {}

  static std::size_t downtime(std::size_t service) { return service; }
  std::size_t failed_requests(std::size_t service) const { return services + service; }
  std::size_t lost_writes(std::size_t group) const { return 2 * services + group; }
  std::size_t data_loss(std::size_t group) const { return 2 * services + groups + group; }
  std::size_t crowding() const { return 2 * (services + groups); }  ///< see Crowding
  std::size_t count() const { return crowding() + 1; }
  bool is_downtime(std::size_t harm) const { return harm < services; }
};

/// One outage or loss, for a histogram.
struct WeightedValue {
  double value;
  double weight;
  bool cut_off = false;  ///< by the horizon
};

/// What a trunk and its branches have counted for one service. All sums are weighted.
struct ServiceTotals {
  double outages = 0.0;
  double first_outages = 0.0;  ///< of their run: the mean is the probability of any outage
  double in_hours_s = 0.0;     ///< downtime in service hours
  double priced_s = 0.0;       ///< downtime in the priced hours of the service
  double unlisted_s = 0.0;     ///< downtime by failure sets that are not in the plan
  double degraded_s = 0.0;     ///< time in which the service is up and fails requests
  std::map<std::uint32_t, double> by_cause;         ///< downtime; see Causes
  std::map<std::uint32_t, double> by_work;          ///< downtime, by `WorkState`
  std::map<std::uint32_t, double> failed_by_cause;  ///< requests
  KeptDown::Times by_set;
  std::vector<WeightedValue> lengths_s;
};

/// The losses of one group, in the same order.
struct GroupTotals {
  std::vector<WeightedValue> writes;
  std::vector<WeightedValue> reach_s;  ///< the recovery points
};

/// The delays that take a service down after one failure or none, such as a failover: pairs of a
/// service and a cut that names no component. Other delays, such as a lost quorum, take several.
using UsualWaits = std::set<std::pair<std::size_t, CutSet>>;

inline constexpr std::size_t kObjectives = 4;  ///< values of `Objective`

/// The harm of one kind that one branch has counted.
struct BranchHarm {
  std::size_t harm = 0;
  double amount = 0.0;
  double weighted = 0.0;
};

struct Account;

/// What a trunk and its branches share. Each thread has its own.
struct Ledger {
  /// `sources` and `rules` must outlive it. `rules` is null in a search for failure sets.
  Ledger(const System& of, const SourceList& all_sources, const EpisodeRules* episode_rules,
         const Questions& asked);
  /// Call before each run.
  void clear();
  void count(std::size_t harm, const Account& account, double amount);
  /// Returns the impaired members of the group that has most of them, in ascending order.
  CutSet largest_impaired_group(const ImpairedParts& impaired) const;
  /// Adds the surges that are under way to `parts`, unless these do that harm without a surge.
  void add_surges(std::size_t harm, const ImpairedParts& impaired, CutSet& parts) const;

  const System& system;
  const SourceList& sources;
  const EpisodeRules* rules;
  const Questions& questions;
  Harms harms;
  Cuts cuts;
  Causes causes;
  Cuts owners;  ///< here a component without its data counts as down, though it runs
  /// In a search or a pilot run: called with the parts, in ascending order, that have done a harm.
  std::function<void(std::size_t harm, const CutSet&)> found;
  /// Whether branches force this failure set. Empty in a search.
  std::function<bool(const CutSet&)> is_listed;
  /// Whether these parts, or some of them, are known to do that harm.
  std::function<bool(std::size_t harm, const CutSet&)> is_known;

  /// By group and part. A last row marks the members of any group.
  std::vector<std::vector<bool>> is_member;
  std::vector<std::size_t> group_of;  ///< by part; unique and past the groups if it is no member
  UsualWaits usual_waits;
  bool learns_waits = false;           ///< true while a search runs at the true failure rates
  std::uint64_t looks_at_outages = 0;  ///< over all runs: a measure of CPU time
  std::vector<double> lost_alone;  ///< by group, in a search: the last loss with one impaired part

  std::vector<double> amounts;          ///< by harm: seconds, requests, writes, losses of all data
  std::vector<BranchHarm> of_branch;    ///< the current branch's part of `amounts`
  std::vector<ServiceTotals> services;  ///< by service
  std::vector<GroupTotals> groups;      ///< by group
  bool has_single_outage = false;       ///< an outage has taken no second failure
  bool has_single_loss = false;         ///< likewise a loss
  /// By objective: the violations that were the first of their run.
  std::array<double, kObjectives> first_violations{};
};

/// The trunk's or one branch's view of the ledger.
struct Account {
  Owner holder = kTrunk;  ///< it counts the harm of this owner
  double weight = 1.0;
  double owners_after_s = 0.0;               ///< parts impaired until then own no harm
  double opened_s = 0.0;                     ///< time at which the count of the run began
  double horizon_s = 0.0;                    ///< time at which it ends
  std::array<bool, kObjectives> violated{};  ///< so far, by any owner

  /// Returns the owner of the oldest part, or kTrunk for fewer than two parts.
  Owner owner_of(const CutSet& parts, const ImpairedParts& impaired) const;
  void violate(Objective objective, Owner owner, Ledger& ledger);
};

/// Returns one of the root faults that a cause stands for.
SlotId root_of(const Causes& causes, std::uint32_t cause);

}  // namespace nines
