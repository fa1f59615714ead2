#include "models/measures/cut_set_tracker.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace nines {

// A run stops telling cut sets apart once it has this many and most of them never repeat.
constexpr std::size_t kMaxDistinctCutSets = 500;

void CutSetTracker::begin_run() {
  cut_set_occurrence_count_ = 0;
  too_many_cut_sets_ = false;
}

void CutSetTracker::begin_outage(double t_s) {
  current_cut_sets_.clear();
  causes_.assign(1, kOutageCause);
  accumulated_until_s_ = t_s;
}

void CutSetTracker::accumulate_downtime(double t_s, const Account& account) {
  const double elapsed_s = t_s - std::exchange(accumulated_until_s_, t_s);
  const double each_s = account.weight * (elapsed_s / static_cast<double>(causes_.size()));
  if (causes_.empty() || !(each_s > 0)) return;
  current_cut_sets_.for_each(
      [&](std::span<const std::uint32_t> cut) { account.by_cut_set[cut] += each_s; });
  for (const std::uint32_t cause : causes_)
    account.by_cause[cause == kOutageCause ? account.outage_cause : cause] += each_s;
}

/// A cut set keeps its cause. A new one belongs to `later_failure` if there is one, and otherwise
/// continues what came before, as a restore continues a failure.
void CutSetTracker::find_causes(const CutSetList& cut_sets, std::uint32_t later_failure,
                                std::uint32_t outage_cause) {
  old_causes_.swap(causes_);
  const bool is_first = current_cut_sets_.size() == 0;
  causes_.assign(cut_sets.size(), is_first ? kOutageCause : old_causes_.front());
  const auto is_of_outage = [](std::uint32_t cause) { return cause == kOutageCause; };
  const bool has_failure = later_failure != static_cast<std::uint32_t>(kNone<EventSourceId>);
  if (later_failure == outage_cause) later_failure = kOutageCause;
  if (is_first || (is_of_outage(later_failure) && std::ranges::all_of(old_causes_, is_of_outage)))
    return;
  auto cause = causes_.begin();
  cut_sets.for_each([&](std::span<const std::uint32_t> cut) {
    if (has_failure && !cut.empty() && cut.front() < kFirstPhaseElement) *cause = later_failure;
    auto old_cause = old_causes_.begin();
    current_cut_sets_.for_each([&](std::span<const std::uint32_t> old) {
      if (std::ranges::equal(cut, old)) *cause = *old_cause;
      ++old_cause;
    });
    ++cause;
  });
}

void CutSetTracker::update(RootCauseFinder& causes, std::size_t service,
                           const ObserverRunView& snapshot, const Account& account) {
  if (too_many_cut_sets_) {
    if (current_cut_sets_.size() == 0) use_other_cut_sets();
    return;
  }
  const CutSetList& current = causes.cut_finder().current_cut_sets(service, snapshot.state);
  if (current == current_cut_sets_) return;
  accumulate_downtime(snapshot.time_s, account);
  find_causes(current, causes.find_further_failure(snapshot, account.outage_cause),
              account.outage_cause);
  cut_set_occurrence_count_ += current.size();
  current_cut_sets_ = current;
  // Stop distinguishing cut sets if they rarely repeat, e.g. with 1,000 servers, some always down.
  const std::size_t distinct = account.by_cut_set.size();
  if (distinct < kMaxDistinctCutSets || 2 * distinct < cut_set_occurrence_count_) return;
  too_many_cut_sets_ = true;
  use_other_cut_sets();
}

void CutSetTracker::use_other_cut_sets() {
  current_cut_sets_.clear();
  current_cut_sets_.add({&kOtherCutSets, 1});
  causes_.assign(1, kOutageCause);
}

}  // namespace nines
