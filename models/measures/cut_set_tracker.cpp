#include "models/measures/cut_set_tracker.hpp"

#include <algorithm>
#include <span>

namespace nines {

// A run stops telling cut sets apart once it has this many and most of them never repeat.
constexpr std::size_t kMaxDistinctCutSets = 500;

void CutSetTracker::begin_run() {
  cut_set_occurrence_count_ = 0;
  too_many_cut_sets_ = false;
}

void CutSetTracker::begin_outage(double t_s) {
  current_cut_sets_.clear();
  accumulated_until_s_ = t_s;
}

void CutSetTracker::accumulate_downtime(double t_s, DowntimeByCutSet& downtime, double weight) {
  const double share_s = (t_s - accumulated_until_s_) /
                         static_cast<double>(std::max<std::size_t>(1, current_cut_sets_.size()));
  if (weight * share_s > 0) {
    current_cut_sets_.for_each(
        [&](std::span<const std::uint32_t> cut) { downtime[cut] += weight * share_s; });
  }
  accumulated_until_s_ = t_s;
}

void CutSetTracker::update(CutFinder& cut_finder, std::size_t service,
                           const ObserverRunView& snapshot, DowntimeByCutSet& downtime,
                           double weight) {
  if (too_many_cut_sets_) {
    if (current_cut_sets_.size() == 0) use_other_cut_sets();
    return;
  }
  const CutSetList& current = cut_finder.current_cut_sets(service, snapshot.state);
  if (current == current_cut_sets_) return;
  accumulate_downtime(snapshot.time_s, downtime, weight);
  cut_set_occurrence_count_ += current.size();
  current_cut_sets_ = current;
  // Stop distinguishing cut sets if they rarely repeat, e.g. with 1,000 servers, some always down.
  if (downtime.size() < kMaxDistinctCutSets || 2 * downtime.size() < cut_set_occurrence_count_)
    return;
  too_many_cut_sets_ = true;
  use_other_cut_sets();
}

void CutSetTracker::use_other_cut_sets() {
  current_cut_sets_.clear();
  current_cut_sets_.add({&kOtherCutSets, 1});
}

}  // namespace nines
