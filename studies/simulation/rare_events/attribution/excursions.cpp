#include "studies/simulation/rare_events/attribution/excursions.hpp"

#include <algorithm>
#include <cstring>

namespace nines {
namespace {

// An excursion does not wait for a timer longer than this, such as that of a manual failback.
constexpr double kLongTimer_s = 86400.0;
constexpr double kLongRepair_s = 30 * 86400.0;  // nor for a repair that has taken this long
// A single failure begins an excursion within another only if it is rarer than this, per run.
constexpr double kMaxFrequencyOfNestedCause = 0.02;

/// An event changes few of many variables, so most are skipped a chunk at a time.
void find_changed_variables(const std::vector<std::int32_t>& before,
                            const std::vector<std::int32_t>& after,
                            std::vector<std::size_t>& changed) {
  constexpr std::size_t kChunk = 64;
  changed.clear();
  for (std::size_t begin = 0; begin < before.size(); begin += kChunk) {
    const std::size_t size = std::min(kChunk, before.size() - begin);
    if (std::memcmp(&before[begin], &after[begin], size * sizeof(std::int32_t)) == 0) continue;
    for (std::size_t v = begin; v < begin + size; ++v) {
      if (before[v] != after[v]) changed.push_back(v);
    }
  }
}

}  // namespace

void ExcursionTracker::begin_run(const Simulator& simulator) {
  if (ledger_.usual_states == nullptr) return;
  simulator_ = &simulator;
  tracked_.variables = current_values();
  tracked_.counts = ledger_.usual_states->counters.count(tracked_.variables);
  tracked_.deviations.clear();
  tracked_.excursions.clear();
}

void ExcursionTracker::copy_from(const ExcursionTracker& other, const Simulator& simulator) {
  simulator_ = &simulator;
  tracked_ = other.tracked_;
}

void ExcursionTracker::update_deviations(EventSourceId root_cause) {
  if (tracked_.variables.empty()) return;
  const std::vector<std::int32_t>& variables = current_values();
  find_changed_variables(tracked_.variables, variables, changed_variables_);
  const UsualStates& usual = *ledger_.usual_states;
  // Count up first, so that an exchange of equal members ends no deviation.
  for (const std::size_t v : changed_variables_) {
    usual.counters.for_each_counter(v, variables[v], [&](std::uint32_t counter) {
      if (++tracked_.counts[counter] > usual.max_count_by_kind[usual.counters.kind_of(counter)])
        tracked_.deviations.push_back({counter, tracked_.counts[counter], kNever});
    });
  }
  for (const std::size_t v : changed_variables_) {
    usual.counters.for_each_counter(v, tracked_.variables[v],
                                    [&](std::uint32_t counter) { --tracked_.counts[counter]; });
    tracked_.variables[v] = variables[v];
  }
  std::erase_if(tracked_.deviations,
                [&](const Deviation& d) { return tracked_.counts[d.counter] < d.count; });
  if (tracked_.deviations.empty() || tracked_.deviations.back().cause_time != kNever) return;
  const CauseTime cause_time = cause_of_new_deviations(root_cause);
  for (Deviation& deviation : tracked_.deviations) {
    if (deviation.cause_time == kNever) deviation.cause_time = cause_time;
  }
}

/// Returns the oldest cause that has to do with the current event, because the branches of that
/// cause force the later ones. During an excursion, only a rare cause that began in it is a new
/// one.
CauseTime ExcursionTracker::cause_of_new_deviations(EventSourceId root_cause) const {
  const auto is_related = [&](std::uint32_t element) {
    if (!ledger_.sources.is_failure_mode(root_cause)) return true;
    const auto failed = static_cast<std::uint32_t>(
        ledger_.system.model->failure_modes[index(root_cause)].component);
    return ledger_.group_by_element[element] == ledger_.group_by_element[failed] ||
           ledger_.share_failure_set(element, failed);
  };
  const double after_s =
      tracked_.excursions.empty() ? counting_.attribution_start_s : tracked_.last_excursion_start_s;
  CauseTime oldest = episodes_.current_episode() > after_s ? episodes_.current_episode() : kNever;
  int related_failures = 0;
  for (const ImpairedElements::Impairment& element : impaired_elements_.all()) {
    if (element.cause_time <= after_s || !is_related(element.id)) continue;
    oldest = std::min(oldest, element.cause_time);
    related_failures += impaired_elements_.is_load_surge(element.id) ? 0 : 1;
  }
  const bool is_new_cause =
      tracked_.excursions.empty() || related_failures > 1 ||
      episodes_.episode_frequency_per_run(oldest) < kMaxFrequencyOfNestedCause;
  return oldest != kNever && is_new_cause ? oldest : current_excursion();
}

bool ExcursionTracker::is_in_progress(CauseTime cause_time) const {
  if (simulator_->current_state().now_s > cause_time + kLongRepair_s) return false;
  bool is_recovering = false;
  for (const ImpairedElements::Impairment& element : impaired_elements_.all()) {
    if (element.cause_time != cause_time) continue;
    if (!element.is_up) return true;
    is_recovering = true;
  }
  const std::optional<double> remaining_s = episodes_.remaining_episode_s(cause_time);
  return remaining_s ? *remaining_s < kLongTimer_s : is_recovering;
}

void ExcursionTracker::update_excursions(bool is_impact_in_progress) {
  // The outage with which a lasting state ends, such as a failback, still belongs to it.
  std::erase_if(tracked_.excursions, [&](CauseTime cause_time) {
    return !is_impact_in_progress &&
           std::ranges::find(tracked_.deviations, cause_time, &Deviation::cause_time) ==
               tracked_.deviations.end();
  });
  CauseTime checked = kAttributedToTrunk;
  for (Deviation& deviation : tracked_.deviations) {
    const CauseTime cause_time = deviation.cause_time;
    if (cause_time == checked || cause_time == kAttributedToTrunk) continue;
    const double now_s = simulator_->current_state().now_s;
    if (is_in_excursion_of(cause_time) || is_in_progress(cause_time)) {
      checked = cause_time;
    } else if (cause_time == now_s && !episodes_.is_episode_cause_of_new_impairments()) {
      deviation.cause_time = current_excursion();  // a failure that takes no time has no branches
    } else {
      tracked_.excursions.push_back(cause_time);
      tracked_.last_excursion_start_s = now_s;
    }
  }
}

}  // namespace nines
