#include "studies/simulation/rare_events/sampling/pool_forcing.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"

namespace nines {

std::optional<double> RebuildForecast::time_until_rebuilt_s(std::uint32_t disk) {
  const State& state = simulator_.current_state();
  const auto remaining_s = [&](TimerId timer) {
    const std::size_t event = index(model_.event_source(timer));
    return fire_time_s(state.scheduled_events[event], state.clock_speeds[event]) - state.now_s;
  };
  const StoragePool::Disk& d = pool_.disks[disk];
  double time_s = kNever;
  if (simulator_.is_pending(d.rebuild_timer)) {
    time_s = remaining_s(d.rebuild_timer);
  } else if (simulator_.is_pending(d.eviction_timer)) {
    constexpr double kLongRebuildQuantile = 0.9;
    if (!speeds_)
      speeds_.emplace(pool_, simulator_, pool_.troubled_disks(simulator_), StoragePool::kDown);
    if (const double speed = speeds_->of(disk); speed > 0) {
      time_s = remaining_s(d.eviction_timer) +
               pool_.rebuild_time->quantile(kLongRebuildQuantile) / speed;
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
  RebuildForecast forecast(pool, model, state);
  PoolLayout::DiskList gone_disks;
  gone_for_s_.assign(pool.disks.size(), 0.0);
  group_counts_by_disk_.resize(pool.disks.size());
  for (std::uint32_t d = 0; d < pool.disks.size(); ++d) {
    const bool has_data = state.variable(pool.disks[d].has_data) != 0;
    const bool is_gone = risk.destroyed_pieces == 0
                             ? !state.value(pool.disks[d].serves)
                             : !has_data || (counts_stale_disks && pool.disks[d].is_stale(state));
    if (!is_gone || state.variable(pool.disks[d].stage) == StoragePool::kMoved) continue;
    for (const std::uint32_t element : risk.carriers_by_disk[d])
      gone_for_s_[d] = std::max(gone_for_s_[d], remaining_s(element));
    const std::optional<double> rebuilt_s =
        gone_for_s_[d] > 0 ? forecast.time_until_rebuilt_s(d) : std::nullopt;
    if (rebuilt_s) gone_for_s_[d] = has_data ? std::min(gone_for_s_[d], *rebuilt_s) : *rebuilt_s;
    if (gone_for_s_[d] > 0) gone_disks.push_back(d);
  }
  PoolLayout::DiskList of_cause;
  for (const std::uint32_t d : risk.disks_by_carrier.at(cause)) {
    if (gone_for_s_[d] > 0) of_cause.push_back(d);
  }
  const auto is_required = [&](std::uint32_t d) {
    return gone_for_s_[d] > 0 && contains(risk.carriers_by_disk[d], *required);
  };
  const auto add_if_required = [&](const PoolLayout::Pieces& pieces) {
    step_count_ += pieces.size();
    if (!required || std::ranges::any_of(pieces, is_required)) add_group(pieces);
    return false;
  };
  closest_.window_s = 0.0;
  candidate_disks_.clear();
  constexpr std::uint64_t kStepsPerSearch = 100;  // about the placement groups on one disk
  const int size = static_cast<int>(risk.sets.size());
  for (int gone = std::min(size, pool.layout->count_domains(gone_disks)); gone >= 0; --gone) {
    closest_.failures_needed = static_cast<std::size_t>(size - gone);
    step_count_ += pool.disks.size() + kStepsPerSearch;
    // Following the few pieces that have moved would take most of the time.
    if (gone > 0)
      pool.layout->any_group_lacking(gone, of_cause, gone_disks, {}, std::cref(add_if_required));
    if (closest_.window_s > 0) break;
  }
  closest_.must_destroy_data = closest_.failures_needed <= risk.destroyed_pieces;
  list_candidates(risk);
  weigh_candidates(risk);
  return closest_;
}

void PoolScanner::add_group(const PoolLayout::Pieces& pieces) {
  double window_s = kNever;
  for (const std::uint32_t d : pieces) {
    if (gone_for_s_[d] > 0) {
      window_s = std::min(window_s, gone_for_s_[d]);
    } else if (closest_.failures_needed > 0 && group_counts_by_disk_[d]++ == 0) {
      candidate_disks_.push_back(d);
    }
  }
  closest_.window_s = std::max(closest_.window_s, window_s);
}

void PoolScanner::list_candidates(const FailureSets::PoolRisk& risk) {
  closest_.candidates.clear();
  for (const std::uint32_t d : candidate_disks_) {
    const std::uint32_t groups = std::exchange(group_counts_by_disk_[d], 0);
    for (const std::uint32_t element : risk.carriers_by_disk[d]) {
      if (group_counts_[element] == 0) closest_.candidates.push_back({element});
      group_counts_[element] += groups;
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
