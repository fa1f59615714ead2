// Attributes the downtime of a service to the cut sets that keep it down at each moment, and to the
// failures that completed them.
#pragma once

#include <cstddef>

#include "engine/statistics/observer.hpp"
#include "models/measures/causes.hpp"
#include "models/measures/sequence_map.hpp"

namespace nines {

/// Tracks one service through its outages. The current minimal cut sets share the time equally.
class CutSetTracker {
 public:
  using DowntimeByCutSet = SequenceMap<double>;
  /// Where the time goes, and what applied since it was last added.
  struct Account {
    DowntimeByCutSet& by_cut_set;
    AmountsById& by_cause;
    std::uint32_t outage_cause = 0;  ///< of all cut sets but those of later failures
    double weight = 1.0;
  };

  /// Forgets all earlier outages.
  void begin_run();
  /// Call when an outage begins, or when measuring starts during an outage.
  void begin_outage(double t_s);
  /// Call when the state may have changed.
  void update(RootCauseFinder& causes, std::size_t service, const ObserverRunView& snapshot,
              const Account& account);
  /// Adds the time up to `t_s`. Call it before the cause or the weight changes.
  void accumulate_downtime(double t_s, const Account& account);

 private:
  static constexpr auto kOutageCause = static_cast<std::uint32_t>(kNone<EventSourceId>);
  void find_causes(const CutSetList& cut_sets, std::uint32_t later_failure,
                   std::uint32_t outage_cause);
  void use_other_cut_sets();

  CutSetList current_cut_sets_;
  /// By cut set: the later failure that completed it, or `kOutageCause`.
  std::vector<std::uint32_t> causes_, old_causes_;
  std::size_t cut_set_occurrence_count_ = 0;  ///< summed over all changes, including repeats
  bool too_many_cut_sets_ = false;  ///< cut sets rarely repeat, so they are no longer distinguished
  double accumulated_until_s_ = 0.0;
};

}  // namespace nines
