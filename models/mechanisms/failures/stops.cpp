#include "models/mechanisms/failures/stops.hpp"

#include <algorithm>

namespace nines {
namespace {

/// True if the component is down because a reserve with `shuts_down` has run out: its own, or that
/// of a domain or component that it depends on.
bool has_run_out_of_reserve(const StateView& state, const CompiledComponent& component) {
  if (component.id == kNone<ComponentId> || !state.is_up(component.id) ||
      state.value(component.usable))
    return false;
  if (component.reserve_before_shutdown != kNone<SignalId>)
    return !state.value(component.reserve_before_shutdown);
  return std::ranges::any_of(component.depends_on, [&](const CompiledComponent* supplier) {
    return has_run_out_of_reserve(state, *supplier);
  });
}

}  // namespace

bool was_shut_down(const StateView& state, const CompiledComponent& component) {
  if (!state.is_up(component.id)) return false;
  if (component.not_leaving != kNone<SignalId> && !state.value(component.not_leaving)) return true;
  if (has_run_out_of_reserve(state, component)) return true;
  const CompiledComponent* const host = component.current_host(state);
  if (host == nullptr) return !component.candidate_hosts.empty();
  return state.value(component.host_usable) ? !state.value(component.started_on_host)
                                            : was_shut_down(state, *host);
}

bool has_lost_buffer(const StateView& state, const CompiledComponent& component,
                     WriteBuffer buffer) {
  if (state.value(component.usable) || was_shut_down(state, component)) return false;
  const auto is_false = [&](SignalId id) { return id != kNone<SignalId> && !state.value(id); };
  if (is_false(component.domains_up) || is_false(component.host_usable)) return true;
  if (state.is_up(component.id)) {
    return std::ranges::any_of(component.depends_on, [&](const CompiledComponent* supplier) {
      return is_false(supplier->usable);
    });
  }
  using Symptom = CompiledFailureMode::FailureSymptom;
  return std::ranges::any_of(component.failure_modes, [&](const CompiledFailureMode& mode) {
    return state.has_failed(mode.id) && mode.takes_component_down() &&
           (mode.symptom == Symptom::silent ||
            (mode.symptom == Symptom::refused && buffer == WriteBuffer::process));
  });
}

void watch_crashes(WatchList& watches, const CompiledComponent& component) {
  for (const SignalId signal : {component.usable, component.domains_up, component.host_usable})
    watches.add_signal(signal);
  for (const CompiledFailureMode& mode : component.failure_modes) watches.add_mode(mode.id);
}

bool is_being_destroyed(const StateView& state, const std::vector<FailureModeId>& data_loss_modes) {
  return std::ranges::any_of(data_loss_modes,
                             [&](FailureModeId mode) { return state.has_failed(mode); });
}

bool is_being_destroyed(const StateView& state, const CompiledComponent& component) {
  return is_being_destroyed(state, component.data_loss_modes) ||
         (component.storage_has_data != kNone<SignalId> &&
          !state.value(component.storage_has_data)) ||
         (component.has_left_its_data != kNone<VariableId> &&
          state.variable(component.has_left_its_data) != 0);
}

bool can_lose_data_while_up(const CompiledComponent& component) {
  const auto leaves_it_up = [](const CompiledFailureMode& mode) {
    return mode.destroys_data && !mode.takes_component_down();
  };
  return std::ranges::any_of(component.failure_modes, leaves_it_up) ||
         component.storage_has_data != kNone<SignalId> ||
         component.has_left_its_data != kNone<VariableId> ||
         std::ranges::any_of(component.data_loss_modes, [&](FailureModeId mode) {
           return !std::ranges::contains(component.failure_modes, mode, &CompiledFailureMode::id);
         });
}

void watch_data_loss(WatchList& watches, const CompiledComponent& component) {
  if (component.has_left_its_data != kNone<VariableId>)
    watches.variables.push_back(component.has_left_its_data);
  watches.add_signal(component.storage_has_data);
  for (const FailureModeId mode : component.data_loss_modes) watches.add_mode(mode);
}

bool members_can_lose_data(const CompiledGroup& group) {
  return std::ranges::any_of(group.members, [](const CompiledGroup::Member& member) {
    return member.component != nullptr &&
           (!member.component->data_loss_modes.empty() ||
            member.component->storage_has_data != kNone<SignalId> ||
            member.component->has_left_its_data != kNone<VariableId>);
  });
}

}  // namespace nines
