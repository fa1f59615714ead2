#include "studies/simulation/rare_events/sampling/pool_forcing.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"

namespace nines {

std::optional<double> time_until_rebuilt_s(const StoragePool& pool, std::uint32_t disk,
                                           const Model& model, const Simulator& simulator) {
  const State& state = simulator.current_state();
  const auto remaining_s = [&](TimerId timer) {
    const std::size_t event = index(model.event_source(timer));
    return fire_time_s(state.scheduled_events[event], state.clock_speeds[event]) - state.now_s;
  };
  const StoragePool::Disk& d = pool.disks[disk];
  double time_s = kNever;
  if (simulator.is_pending(d.rebuild_timer)) {
    time_s = remaining_s(d.rebuild_timer);
  } else if (simulator.is_pending(d.eviction_timer)) {
    constexpr double kLongRebuildQuantile = 0.9;
    const double speed = StoragePool::RebuildSpeeds(pool, simulator, StoragePool::kDown).of(disk);
    if (speed > 0) {
      time_s =
          remaining_s(d.eviction_timer) + pool.rebuild_time->quantile(kLongRebuildQuantile) / speed;
    }
  }
  return time_s < kNever ? std::optional(time_s) : std::nullopt;
}

const PoolScanner::Closest& PoolScanner::scan(const FailureSets::PoolRisk& risk,
                                              std::uint32_t cause,
                                              std::optional<std::uint32_t> required,
                                              const Model& model, const Simulator& state,
                                              const RemainingTime& remaining_s) {
  const StoragePool& pool = *risk.pool;
  const bool counts_stale_disks = risk.sets.filter == FailureSets::ModeFilter::all;
  PoolLayout::DiskList gone_disks;
  gone_for_s_.assign(pool.disks.size(), 0.0);
  for (std::uint32_t d = 0; d < pool.disks.size(); ++d) {
    const bool has_data = state.variable(pool.disks[d].has_data) != 0;
    const bool is_gone = risk.destroyed_pieces == 0
                             ? !state.value(pool.disks[d].serves)
                             : !has_data || (counts_stale_disks && pool.disks[d].is_stale(state));
    if (!is_gone || state.variable(pool.disks[d].stage) == StoragePool::kMoved) continue;
    for (const std::uint32_t element : risk.carriers_by_disk[d])
      gone_for_s_[d] = std::max(gone_for_s_[d], remaining_s(element));
    const std::optional<double> rebuilt_s =
        gone_for_s_[d] > 0 ? time_until_rebuilt_s(pool, d, model, state) : std::nullopt;
    if (rebuilt_s) gone_for_s_[d] = has_data ? std::min(gone_for_s_[d], *rebuilt_s) : *rebuilt_s;
    if (gone_for_s_[d] > 0) gone_disks.push_back(d);
  }
  closest_.failures_needed = risk.sets.size();
  closest_.window_s = 0.0;
  closest_.candidates.clear();
  step_count_ += pool.disks.size() * (1 + gone_disks.size());
  const auto visit = [&](const PoolLayout::Pieces& pieces) {
    std::size_t gone = 0;
    double window_s = kNever;
    bool has_required = !required;
    for (const std::uint32_t d : pieces) {
      if (!(gone_for_s_[d] > 0)) continue;
      ++gone;
      window_s = std::min(window_s, gone_for_s_[d]);
      has_required = has_required || contains(risk.carriers_by_disk[d], *required);
    }
    step_count_ += pieces.size();
    const std::size_t needed = risk.sets.size() - std::min(gone, risk.sets.size());
    if (!has_required || needed > closest_.failures_needed) return;
    if (needed < closest_.failures_needed) {
      for (const Closest::Candidate& c : closest_.candidates) group_counts_[c.element] = 0;
      closest_.failures_needed = needed;
      closest_.window_s = 0.0;
      closest_.candidates.clear();
    }
    closest_.window_s = std::max(closest_.window_s, window_s);
    if (needed > 0) count_candidates(risk, pieces);
  };
  PoolLayout::DiskList of_cause;
  for (const std::uint32_t d : risk.disks_by_carrier.at(cause)) {
    if (gone_for_s_[d] > 0) of_cause.push_back(d);
  }
  // Following the few pieces that have moved would take most of the time.
  pool.layout->for_each_group_on(of_cause, gone_disks, {}, std::cref(visit));
  closest_.must_destroy_data = closest_.failures_needed <= risk.destroyed_pieces;
  weigh_candidates(risk);
  return closest_;
}

void PoolScanner::count_candidates(const FailureSets::PoolRisk& risk,
                                   const PoolLayout::Pieces& pieces) {
  for (const std::uint32_t d : pieces) {
    if (gone_for_s_[d] > 0) continue;
    for (const std::uint32_t element : risk.carriers_by_disk[d]) {
      if (group_counts_[element]++ == 0) closest_.candidates.push_back({element});
    }
  }
}

/// In a small pool, many placement groups have the same disks, so the share is at most 1.
void PoolScanner::weigh_candidates(const FailureSets::PoolRisk& risk) {
  const std::size_t gone = risk.sets.size() - closest_.failures_needed;
  const auto other_pieces =
      static_cast<double>(risk.pool->layout->scheme().width()) - static_cast<double>(gone) - 1.0;
  const auto others = static_cast<double>(closest_.candidates.size()) - 1.0;
  double share_per_group = 1.0;
  for (double i = 0.0; i + 1.0 < static_cast<double>(closest_.failures_needed); i += 1.0)
    share_per_group *= (other_pieces - i) / std::max(1.0, others - i);
  for (Closest::Candidate& candidate : closest_.candidates) {
    const double groups = std::exchange(group_counts_[candidate.element], 0);
    candidate.share_of_combinations = risk.pool->layout->blocks()
                                          ? risk.share_of_disk_combinations
                                          : std::min(1.0, groups * share_per_group);
  }
}

}  // namespace nines
