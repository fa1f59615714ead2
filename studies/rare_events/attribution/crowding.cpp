#include "studies/rare_events/attribution/crowding.hpp"

#include <algorithm>

namespace nines {

ReplicaColocationTracker::ReplicaColocationTracker(DowntimeAndLossLedger& ledger,
                                                   const ImpactCountingState& counting,
                                                   const ImpairedElements& impaired)
    : ledger_(ledger),
      counting_(counting),
      impaired_elements_(impaired),
      placement_signals_by_host_(ledger.sources.impairable_element_count()) {
  const System& system = ledger.system;
  for (const CompiledComponent& component : system.components) {
    if (component.hosted_workloads.size() < 2) continue;
    placement_signals_by_host_[index(component.id)] = component.hosted_workloads;
    if (!cut_finder_) cut_finder_.emplace(*system.model, system.services);
  }
}

std::size_t ReplicaColocationTracker::hosted_component_count(std::uint32_t host,
                                                             const StateView& state_view) const {
  return static_cast<std::size_t>(std::count_if(
      placement_signals_by_host_[host].begin(), placement_signals_by_host_[host].end(),
      [&](SignalId is_hosted) { return state_view.value(is_hosted); }));
}

void ReplicaColocationTracker::record_host_failure_overlaps() {
  const ImpairedElements::Impairment* older = nullptr;
  for (const ImpairedElements::Impairment& element : impaired_elements_.all()) {
    if (placement_signals_by_host_[element.id].empty() ||
        element.cause_time <= counting_.attribution_start_s)
      continue;
    const auto is_recorded = [&](const HostFailureOverlap& overlap) {
      return overlap.earlier_failed_host == older->id;
    };
    if (older != nullptr &&
        std::none_of(state_.overlaps.begin(), state_.overlaps.end(), is_recorded)) {
      state_.overlaps.push_back({older->cause_time, older->id, element.id});
    }
    older = &element;
  }
}

void ReplicaColocationTracker::find_host_with_all_replicas(const HostFailureOverlap& overlap,
                                                           const StateView& state_view) {
  for (std::size_t s = 0; s < ledger_.impact_indexer.service_count; ++s) {
    for (const std::uint32_t host : cut_finder_->current_single_points_of_failure(s, state_view)) {
      if (hosted_component_count(host, state_view) < 2) continue;
      state_.cause_time = overlap.earlier_failure_s;
      state_.host_with_all_replicas = host;
      state_.initial_hosted_count = hosted_component_count(host, state_view);
      const auto [first, second] =
          std::minmax(overlap.earlier_failed_host, overlap.later_failed_host);
      if (ledger_.on_failure_set_found) {
        ledger_.on_failure_set_found(ledger_.impact_indexer.replica_colocation_index(),
                                     {first, second});
      }
      return;
    }
  }
}

void ReplicaColocationTracker::end_instant(const StateView& state_view) {
  if (!cut_finder_) return;
  if (state_.cause_time != kAttributedToTrunk &&
      hosted_component_count(state_.host_with_all_replicas, state_view) <
          state_.initial_hosted_count)
    state_.cause_time = kAttributedToTrunk;
  const auto is_over = [&](const HostFailureOverlap& overlap) {
    return !impaired_elements_.cause_time_of(overlap.earlier_failed_host);
  };
  for (const HostFailureOverlap& overlap : state_.overlaps) {
    if (state_.cause_time == kAttributedToTrunk && is_over(overlap))
      find_host_with_all_replicas(overlap, state_view);
  }
  std::erase_if(state_.overlaps, is_over);
  record_host_failure_overlaps();
}

}  // namespace nines
