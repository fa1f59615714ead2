#include "models/measures/cut_set_tracker.hpp"

#include <algorithm>
#include <utility>

namespace nines {

// A run stops telling cut sets apart once it has this many and most of them never repeat.
constexpr std::size_t kMaxDistinctCutSets = 500;

void CutSetTracker::begin_outage(double t_s) {
  down_components_.clear();
  current_cut_sets_.clear();
  outage_start_s_ = t_s;
  accumulated_until_s_ = t_s;
}

void CutSetTracker::accumulate_downtime(double t_s, DowntimeByCutSet& downtime, double weight) {
  const double share_s = (t_s - accumulated_until_s_) /
                         static_cast<double>(std::max<std::size_t>(1, current_cut_sets_.size()));
  if (share_s > 0) {
    for (const CutSet& cut : current_cut_sets_) downtime[cut] += weight * share_s;
  }
  accumulated_until_s_ = t_s;
}

void CutSetTracker::update(CutFinder& cut_finder, std::size_t service,
                           const ObserverRunView& snapshot, DowntimeByCutSet& downtime,
                           double weight) {
  if (too_many_cut_sets_) {
    if (current_cut_sets_.empty()) current_cut_sets_ = {{kOtherCutSets}};
    return;
  }
  CutSet down = cut_finder.down_components(service, snapshot.state);
  std::vector<bool> flags = cut_finder.non_failure_state_flags(service, snapshot.state);
  if (down == down_components_ && flags == non_failure_state_flags_ &&
      snapshot.time_s > outage_start_s_)
    return;
  std::vector<CutSet> current = cut_finder.minimal_cuts(service, down, snapshot.state);
  down_components_ = std::move(down);
  non_failure_state_flags_ = std::move(flags);
  if (current == current_cut_sets_) return;
  accumulate_downtime(snapshot.time_s, downtime, weight);
  cut_set_occurrence_count_ += current.size();
  current_cut_sets_ = std::move(current);
  // Stop distinguishing cut sets if they rarely repeat, e.g. with 1,000 servers, some always down.
  if (downtime.size() < kMaxDistinctCutSets || 2 * downtime.size() < cut_set_occurrence_count_)
    return;
  too_many_cut_sets_ = true;
  current_cut_sets_ = {{kOtherCutSets}};
}

}  // namespace nines
