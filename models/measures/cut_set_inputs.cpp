#include "models/measures/cut_set_inputs.hpp"

#include <algorithm>
#include <string>

namespace nines {
namespace {

using WatchedSignals = std::vector<AbnormalSignalTracker::WatchedSignal>;

/// Returns the signals that place or start a component which can lose its host or be scaled in.
std::vector<SignalId> running_signals(const CompiledComponent& member) {
  std::vector<SignalId> signals = member.placed_on_host_signals;
  for (const SignalId signal : {member.is_provisioned, member.started_on_host}) {
    if (signal != kNone<SignalId>) signals.push_back(signal);
  }
  return signals;
}

/// Adds each of the `candidates` that a leaf belongs to, and the rest of its `running_signals`.
void add_movable_members(const std::vector<const CompiledComponent*>& candidates,
                         WatchedLeaves& leaves) {
  std::ranges::sort(leaves.signals);
  const auto is_leaf = [&](SignalId id) { return std::ranges::binary_search(leaves.signals, id); };
  std::vector<SignalId> missing;
  for (const CompiledComponent* const member : candidates) {
    std::vector<SignalId> signals = running_signals(*member);
    if (std::erase_if(signals, is_leaf) == 0) continue;
    leaves.movable_members.push_back(member);
    missing.insert(missing.end(), signals.begin(), signals.end());
  }
  leaves.signals.insert(leaves.signals.end(), missing.begin(), missing.end());
}

}  // namespace

const WatchedPhases& CutSetInputs::phases_of(const CompiledService& service) {
  const auto [it, is_new] = phases_.try_emplace(service.downtime_phases.data());
  WatchedPhases& result = it->second;
  if (!is_new) return result;
  WatchedSignals watched;
  std::map<std::string, std::uint32_t> first_by_cause;
  for (const CompiledService::Phase& phase : service.downtime_phases) {
    const auto i = static_cast<std::uint32_t>(watched.size());
    result.phases.push_back({first_by_cause.emplace(key_of(phase.cause), i).first->second,
                             phase.cause.phase == DowntimePhase::restore,
                             phase.cause.phase == DowntimePhase::resync});
    watched.push_back({phase.signal});
  }
  result.list = tracker_.add_list(watched);
  return result;
}

const WatchedComponents& CutSetInputs::components_of(const CompiledService& service) {
  const RelevantComponents::ComponentList components = service.relevant_components.in_name_order();
  std::vector<ComponentId> ids;
  for (const CompiledComponent* const component : components) ids.push_back(component->id);
  const auto [it, is_new] = components_.try_emplace(ids);
  WatchedComponents& result = it->second;
  if (!is_new) return result;
  WatchedSignals watched;
  for (const ComponentId id : ids) watched.push_back({model_.components[index(id)].up_signal});
  for (std::uint32_t position = 0; position < components.size(); ++position) {
    for (const CompiledFailureMode& mode : components[position]->failure_modes) {
      if (!mode.only_degrades()) continue;
      const SignalId signal = model_.failure_modes[index(mode.id)].not_failed_signal;
      if (signal == kNone<SignalId>)
        result.modes_without_signal.emplace_back(mode.id, watched.size());
      watched.push_back({signal});
      result.degraded_components.push_back(position);
    }
  }
  result.ids = std::move(ids);
  result.list = tracker_.add_list(watched);
  return result;
}

const WatchedLeaves& CutSetInputs::leaves_of(const CompiledService& service,
                                             SignalId availability) {
  const auto [it, is_new] = leaves_.try_emplace(what_if_.representative_of(availability));
  WatchedLeaves& result = it->second;
  if (!is_new) return result;
  result.cone = what_if_.find_inputs(availability, result.signals);
  if (service.hosted_or_scaled_components && !service.hosted_or_scaled_components->empty())
    add_movable_members(*service.hosted_or_scaled_components, result);
  std::erase_if(result.signals, [&](SignalId leaf) { return what_if_.is_fixed(leaf); });
  WatchedSignals watched;
  for (const SignalId leaf : result.signals)
    watched.push_back({leaf, model_.initial_state.signal_values[index(leaf)] != 0});
  result.list = tracker_.add_list(watched);
  return result;
}

}  // namespace nines
