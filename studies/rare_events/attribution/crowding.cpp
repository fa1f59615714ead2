#include "studies/rare_events/attribution/crowding.hpp"

#include <algorithm>

namespace nines {

HostCrowding::HostCrowding(HarmLedger& ledger, const HarmAccount& account,
                           const ImpairedParts& impaired)
    : ledger_(ledger),
      account_(account),
      impaired_(impaired),
      hosted_signals_(ledger.sources.part_count()) {
  const System& system = ledger.system;
  for (const CompiledComponent& component : system.components) {
    if (component.hosted.size() < 2) continue;
    hosted_signals_[index(component.id)] = component.hosted;
    if (!cut_finder_) cut_finder_.emplace(*system.model, system.services);
  }
}

std::size_t HostCrowding::hosted_count(std::uint32_t host, const StateView& state_view) const {
  return static_cast<std::size_t>(
      std::count_if(hosted_signals_[host].begin(), hosted_signals_[host].end(),
                    [&](SignalId is_hosted) { return state_view.value(is_hosted); }));
}

void HostCrowding::record_overlaps() {
  const ImpairedParts::Part* older = nullptr;
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (hosted_signals_[part.id].empty() || part.owner <= account_.ownership_start_s) continue;
    const auto is_recorded = [&](const HostOverlap& overlap) {
      return overlap.older_host == older->id;
    };
    if (older != nullptr &&
        std::none_of(state_.overlaps.begin(), state_.overlaps.end(), is_recorded)) {
      state_.overlaps.push_back({older->owner, older->id, part.id});
    }
    older = &part;
  }
}

void HostCrowding::find_crowded_host(const HostOverlap& overlap, const StateView& state_view) {
  for (std::size_t s = 0; s < ledger_.harm_index.service_count; ++s) {
    for (const std::uint32_t host : cut_finder_->critical_components(
             s, cut_finder_->down_components(s, state_view), state_view)) {
      if (hosted_count(host, state_view) < 2) continue;
      state_.owner = overlap.older_onset_s;
      state_.host = host;
      state_.initial_hosted_count = hosted_count(host, state_view);
      const auto [first, second] = std::minmax(overlap.older_host, overlap.younger_host);
      if (ledger_.on_set_found)
        ledger_.on_set_found(ledger_.harm_index.crowding(), {first, second});
      return;
    }
  }
}

void HostCrowding::end_instant(const StateView& state_view) {
  if (!cut_finder_) return;
  if (state_.owner != kTrunk && hosted_count(state_.host, state_view) < state_.initial_hosted_count)
    state_.owner = kTrunk;
  const auto is_over = [&](const HostOverlap& overlap) {
    return !impaired_.owner_of(overlap.older_host);
  };
  for (const HostOverlap& overlap : state_.overlaps) {
    if (state_.owner == kTrunk && is_over(overlap)) find_crowded_host(overlap, state_view);
  }
  std::erase_if(state_.overlaps, is_over);
  record_overlaps();
}

}  // namespace nines
