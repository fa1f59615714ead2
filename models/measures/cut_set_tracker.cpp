#include "models/measures/cut_set_tracker.hpp"

#include <algorithm>
#include <utility>

namespace nines {

constexpr std::size_t kMaxDistinctSets = 500;  // per run, if most cut sets occur only once

void CutSetTracker::begin_outage(double t_s) {
  down_.clear();
  cut_sets_.clear();
  outage_start_s_ = t_s;
  since_s_ = t_s;
}

void CutSetTracker::accumulate(double t_s, DowntimeByCutSet& downtime, double weight) {
  const double share_s =
      (t_s - since_s_) / static_cast<double>(std::max<std::size_t>(1, cut_sets_.size()));
  if (share_s > 0) {
    for (const CutSet& cut : cut_sets_) downtime[cut] += weight * share_s;
  }
  since_s_ = t_s;
}

void CutSetTracker::update(CutFinder& cut_finder, std::size_t service, const Snapshot& snapshot,
                           DowntimeByCutSet& downtime, double weight) {
  if (too_many_sets_) {
    if (cut_sets_.empty()) cut_sets_ = {{kOneOfManySets}};
    return;
  }
  CutSet down = cut_finder.down_components(service, snapshot.state);
  std::vector<bool> flags = cut_finder.flag_values(service, snapshot.state);
  if (down == down_ && flags == flags_ && snapshot.time_s > outage_start_s_) return;
  std::vector<CutSet> current = cut_finder.minimal_cuts(service, down, snapshot.state);
  down_ = std::move(down);
  flags_ = std::move(flags);
  if (current == cut_sets_) return;
  accumulate(snapshot.time_s, downtime, weight);
  occurrences_ += current.size();
  cut_sets_ = std::move(current);
  // Give up if sets rarely repeat, as with a thousand servers of which some are always down.
  if (downtime.size() < kMaxDistinctSets || 2 * downtime.size() < occurrences_) return;
  too_many_sets_ = true;
  cut_sets_ = {{kOneOfManySets}};
}

}  // namespace nines
