// Accounts: what a run and its copies have counted. Each harm has one owner, so that nothing is
// counted twice. Harm of several unwell parts belongs to the oldest of them, and is counted in the
// copies that begin with its onset. The run counts all other harm.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <set>
#include <vector>

#include "models/measures/outages.hpp"
#include "studies/copies/owned/unwell.hpp"

namespace nines {

/// Numbers the kinds of harm that failures can do together, by service and group.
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

/// The outages of a service in a run and its copies. All sums are weighted.
struct SeenOutages {
  double outages = 0.0;
  double first_outages = 0.0;  ///< of their run: the mean is the probability of any outage
  double in_hours_s = 0.0;     ///< downtime in service hours
  double priced_s = 0.0;       ///< downtime in the priced hours of the service
  double unlisted_s = 0.0;     ///< downtime by sets that were not on the list
  std::map<std::uint32_t, double> by_cause;  ///< see Causes
  KeptDown::Times by_set;
  struct Length {
    double length_s;
    double weight;
    bool cut_off;  ///< by the horizon
  };
  std::vector<Length> lengths;
};

/// What a service waits for after one failure or none, such as a takeover: each service with a cut
/// that names no component. Other waits, such as a lost majority, take several failures.
using UsualWaits = std::set<std::pair<std::size_t, CutSet>>;

inline constexpr std::size_t kObjectives = 4;  ///< values of `Objective`

/// What a run and its copies share; one for each thread.
struct Ledger {
  Ledger(const System& of, const Questions& asked);
  /// Before each run.
  void clear();

  const System& system;
  const Questions& questions;
  Harms harms;
  Cuts cuts;
  Causes causes;
  Cuts owners;  ///< a component without its data counts as down, though it runs
  /// Told of components, in their order, that have done a harm together. Empty: no search is made.
  std::function<void(std::size_t harm, const CutSet&)> found;
  /// Whether failures are forced towards this set. Empty: towards all sets.
  std::function<bool(const CutSet&)> is_listed;

  /// By group and component; a last row has the members of any group.
  std::vector<std::vector<bool>> is_member;
  UsualWaits usual_waits;
  bool learns_waits = false;           ///< true while a search has lives as they are
  std::uint64_t looks_at_outages = 0;  ///< over all runs: a measure of effort
  std::vector<double> lost_alone;  ///< by group, in a search: the last loss with one part unwell

  std::vector<double> amounts;        ///< by harm: seconds, requests, writes, losses of all data
  std::vector<SeenOutages> services;  ///< by service
  std::vector<double> losses;         ///< by group: number of losses of writes
  bool run_owns_outages = false;
  bool run_owns_losses = false;
  /// By objective: misses that were the first of their run. The mean is the probability of a miss.
  std::array<double, kObjectives> first_misses{};
};

/// Time of the onset that a harm belongs to, or `kTheRun`.
using Owner = double;
inline constexpr Owner kTheRun = -std::numeric_limits<double>::infinity();

/// The part of the ledger that a run or one copy writes.
struct Account {
  Owner holder = kTheRun;
  double weight = 1.0;
  double owners_after_s = 0.0;             ///< harm of onsets until then belongs to the run
  double opened_s = 0.0;                   ///< time at which the count of the run began
  double horizon_s = 0.0;                  ///< time at which it ends
  std::array<bool, kObjectives> missed{};  ///< so far, by any owner

  /// Of harm by these components.
  Owner owner_of(const CutSet& parts, const UnwellParts& unwell) const;
  void miss(Objective objective, Owner owner, Ledger& ledger);
};

}  // namespace nines
