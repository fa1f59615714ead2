// Attributes the downtime of a service to the cut sets that keep it down at each moment.
#pragma once

#include <cstddef>

#include "engine/statistics/observer.hpp"
#include "models/measures/cut_finder.hpp"
#include "models/measures/sequence_map.hpp"

namespace nines {

/// Tracks one service through its outages. The current minimal cut sets share the time equally.
class CutSetTracker {
 public:
  using DowntimeByCutSet = SequenceMap<double>;

  /// Forgets all earlier outages.
  void begin_run();
  /// Call when an outage begins, or when counting starts during an outage.
  void begin_outage(double t_s);
  /// Call when the state may have changed. Adds elapsed time, times `weight`, to `downtime`.
  void update(CutFinder& cut_finder, std::size_t service, const ObserverRunView& snapshot,
              DowntimeByCutSet& downtime, double weight = 1.0);
  /// Adds the time since the last change of cut sets, times `weight`, to `downtime`.
  void accumulate_downtime(double t_s, DowntimeByCutSet& downtime, double weight = 1.0);

 private:
  void use_other_cut_sets();

  CutSetList current_cut_sets_;
  std::size_t cut_set_occurrence_count_ =
      0;                            ///< cut sets summed over all changes, including repeats
  bool too_many_cut_sets_ = false;  ///< cut sets rarely repeat, so they are no longer distinguished
  double accumulated_until_s_ = 0.0;
};

}  // namespace nines
