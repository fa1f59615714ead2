#include "models/measures/cut_finder.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

namespace nines {

CutFinder::CutFinder(const Model& model, const std::vector<CompiledService>& services,
                     RoleAssumption roles, DataAssumption data)
    : model_(model),
      services_(services),
      role_assumption_(roles),
      is_active_role_signal_(model.signals.size(), 0),
      signal_values_(model.signals.size(), CachedValue::unknown),
      is_component_dirty_(model.components.size(), 0),
      gate_true_input_weights_(model.gates.size()),
      evaluation_caches_(model.signal_functions.size()),
      last_propagated_output_bits_(model.signal_functions.size()),
      needs_propagation_(model.signal_functions.size(), 0),
      inputs_by_service_(services.size()),
      visited_signals_(model.signals.size()),
      relevant_component_marks_(model.components.size()) {
  if (data == DataAssumption::restored) {
    data_complete_signals_.resize(model.components.size());
    for (const CompiledService& service : services) {
      for (const CompiledComponent* component : service.relevant_components.in_name_order()) {
        data_complete_signals_[index(component->id)] = component->data_complete_signals;
      }
    }
  }
  if (roles == RoleAssumption::actual) return;
  for (const CompiledService& service : services) {
    for (const SignalId role : service.active_role_signals) is_active_role_signal_[index(role)] = 1;
  }
}

const CutFinder::ServiceSignalInputs& CutFinder::service_inputs(std::size_t s) {
  ServiceSignalInputs& inputs = inputs_by_service_[s];
  if (inputs.is_filled) return inputs;
  inputs.is_filled = true;
  inputs.components = services_[s].relevant_components.in_name_order();
  relevant_component_marks_.clear();
  bool all_two_state = true;
  for (const CompiledComponent* component : inputs.components) {
    relevant_component_marks_.insert(index(component->id));
    inputs.two_state_ids.push_back(component->id);
    for (const CompiledFailureMode& mode : component->failure_modes) {
      all_two_state = all_two_state && mode.capacity_factor >= 1.0;
    }
  }
  if (!all_two_state) inputs.two_state_ids.clear();
  for (const SignalId id : leaf_signals(availability_signal(s), inputs.evaluations)) {
    const Signal& signal = model_.signals[index(id)];
    const bool is_mode = signal.kind == Signal::Kind::mode;
    const std::uint32_t component =
        is_mode ? static_cast<std::uint32_t>(model_.failure_modes[signal.producer_index].component)
                : signal.producer_index;
    const bool is_tracked =
        signal.kind != Signal::Kind::flag && relevant_component_marks_.contains(component) &&
        !(is_mode && model_.failure_modes[signal.producer_index].effect != FailureEffect::down);
    if (signal.kind == Signal::Kind::flag) {
      inputs.flags.push_back(id);
    } else if (!is_tracked) {
      inputs.other_leaves.push_back(id);
    }
  }
  return inputs;
}

void CutFinder::mark_fallible_components(ServiceSignalInputs& inputs) const {
  for (const CompiledComponent* const component : inputs.components) {
    const Component& compiled = model_.components[index(component->id)];
    const auto modes = model_.failure_modes.begin() + compiled.first_mode;
    inputs.may_fail.push_back(
        std::any_of(modes, modes + compiled.mode_count, [&](const FailureMode& mode) {
          return mode.effect == FailureEffect::down &&
                 std::isfinite(model_.distribution(mode.lifetime).mean());
        }));
  }
}

/// Returns the leaves of the signal graph below `id`, and lists the cached functions on the way.
std::vector<SignalId> CutFinder::leaf_signals(SignalId id, std::set<std::size_t>& evaluations) {
  visited_signals_.clear();
  std::vector<SignalId> leaves;
  std::vector<SignalId> stack{id};
  while (!stack.empty()) {
    const SignalId current = stack.back();
    stack.pop_back();
    if (!visited_signals_.insert(index(current))) continue;
    const Signal& signal = model_.signals[index(current)];
    if (signal.kind == Signal::Kind::gate) {
      for (const Gate::Input& input : model_.gates[signal.producer_index].inputs)
        stack.push_back(input.signal);
    } else if (signal.kind == Signal::Kind::signal_function) {
      evaluations.insert(signal.producer_index);
      const std::vector<SignalId>& inputs = model_.signal_functions[signal.producer_index].inputs;
      stack.insert(stack.end(), inputs.begin(), inputs.end());
    } else {
      leaves.push_back(current);
    }
  }
  return leaves;
}

bool CutFinder::cached_signal_value(SignalId id, const StateView& state) {
  if (signal_values_[index(id)] == CachedValue::unknown) {
    signal_values_[index(id)] =
        compute_signal_value(id, state) ? CachedValue::is_true : CachedValue::is_false;
  }
  return signal_values_[index(id)] == CachedValue::is_true;
}

bool CutFinder::leaf_signal_value(SignalId id, const StateView& state) const {
  return is_active_role_signal_[index(id)] != 0 || state.value(id);
}

bool CutFinder::compute_signal_value(SignalId id, const StateView& state) {
  const Signal& signal = model_.signals[index(id)];
  switch (signal.kind) {
    case Signal::Kind::component:
    case Signal::Kind::mode:
    case Signal::Kind::flag:
      return leaf_signal_value(id, state);
    case Signal::Kind::signal_function: {
      const SignalFunction& evaluation = model_.signal_functions[signal.producer_index];
      std::optional<SignalFunctionCache>& memo = evaluation_caches_[signal.producer_index];
      if (!memo) {
        memo.emplace(evaluation);
        memo->set_input_bits(pack_input_bits(
            evaluation, [&](SignalId input) { return cached_signal_value(input, state); }));
      }
      if (needs_propagation_[signal.producer_index] != 0)
        last_propagated_output_bits_[signal.producer_index].clear();
      return ((memo->look_up().output_bits[signal.output_index / 64] >>
               (signal.output_index % 64)) &
              1U) != 0;
    }
    case Signal::Kind::gate:
      break;
  }
  const Gate& gate = model_.gates[signal.producer_index];
  std::int32_t sum = 0;
  for (const Gate::Input& input : gate.inputs) {
    if (cached_signal_value(input.signal, state)) sum += input.weight;
  }
  gate_true_input_weights_[signal.producer_index] = sum;
  return sum >= gate.threshold;
}

/// Updates a cached signal and its gates. A signal that was never computed is ignored.
void CutFinder::set_signal_value(SignalId id, bool value) {
  CachedValue& cached = signal_values_[index(id)];
  const CachedValue updated = value ? CachedValue::is_true : CachedValue::is_false;
  if (cached == CachedValue::unknown || cached == updated) return;
  cached = updated;
  for (const Signal::GateLink parent : model_.reader_gates_by_signal[index(id)]) {
    const Gate& gate = model_.gates[parent.gate];
    if (signal_values_[index(gate.output_signal)] == CachedValue::unknown) continue;
    gate_true_input_weights_[parent.gate] += value ? parent.weight : -parent.weight;
    set_signal_value(gate.output_signal, gate_true_input_weights_[parent.gate] >= gate.threshold);
  }
  for (const Signal::FunctionLink bit : model_.reader_functions_by_signal[index(id)]) {
    std::optional<SignalFunctionCache>& memo = evaluation_caches_[bit.function];
    if (!memo) continue;
    memo->input_bits()[bit.bit / 64] ^= std::uint64_t{1} << (bit.bit % 64);
    needs_propagation_[bit.function] = 1;
  }
}

/// Updates the cached signal values to the current state. Only the components that were or are
/// down, and the leaf signals of no component, can have changed since the previous call.
void CutFinder::sync_with_state(std::size_t service, const CutSet& down, const StateView& state) {
  for (const std::uint32_t component : down) {
    if (is_component_dirty_[component] != 0) continue;
    is_component_dirty_[component] = 1;
    dirty_components_.push_back(component);
  }
  std::size_t kept = 0;
  for (const std::uint32_t c : dirty_components_) {
    const Component& component = model_.components[c];
    bool healthy = state.value(component.up_signal);
    set_signal_value(component.up_signal, healthy);
    for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
         ++m) {
      healthy = healthy && !state.has_failed(FailureModeId(m));
      const SignalId signal = model_.failure_modes[m].not_failed_signal;
      if (signal != kNone<SignalId>) set_signal_value(signal, state.value(signal));
    }
    if (healthy) {
      is_component_dirty_[c] = 0;
    } else {
      dirty_components_[kept++] = c;
    }
  }
  dirty_components_.resize(kept);
  const ServiceSignalInputs& inputs = service_inputs(service);
  for (const SignalId id : inputs.flags) set_signal_value(id, leaf_signal_value(id, state));
  for (const SignalId id : inputs.other_leaves) set_signal_value(id, leaf_signal_value(id, state));
  propagate_signal_changes(service);
}

void CutFinder::propagate_signal_changes(std::size_t service) {
  const std::set<std::size_t>& evaluations = service_inputs(service).evaluations;
  for (;;) {
    // Scan only this service's cached functions: in a large network, many others may be pending.
    const auto first = std::find_if(evaluations.begin(), evaluations.end(),
                                    [&](std::size_t e) { return needs_propagation_[e] != 0; });
    if (first == evaluations.end()) return;
    const std::size_t e = *first;
    needs_propagation_[e] = 0;
    const SignalFunctionCache::Result outcome = evaluation_caches_[e]->look_up();
    const std::vector<SignalId>& outputs = model_.signal_functions[e].outputs;
    std::vector<std::uint64_t>& propagated = last_propagated_output_bits_[e];
    const bool propagate_all = propagated.empty();
    propagated.resize((outputs.size() + 63) / 64);
    for (std::size_t w = 0; w < propagated.size(); ++w) {  // in a large network few outputs change
      const std::uint64_t before = std::exchange(propagated[w], outcome.output_bits[w]);
      std::uint64_t changed = propagate_all ? ~std::uint64_t{0} : before ^ outcome.output_bits[w];
      for (; changed != 0; changed &= changed - 1) {
        const std::size_t i = 64 * w + static_cast<std::size_t>(std::countr_zero(changed));
        if (i >= outputs.size()) break;
        set_signal_value(outputs[i], ((outcome.output_bits[w] >> (i % 64)) & 1U) != 0);
      }
    }
  }
}

void CutFinder::assume_healthy(std::uint32_t component, bool healthy, const StateView& state) {
  const Component& compiled = model_.components[component];
  set_signal_value(compiled.up_signal, healthy || state.value(compiled.up_signal));
  for (std::uint32_t m = compiled.first_mode; m < compiled.first_mode + compiled.mode_count; ++m) {
    const SignalId signal = model_.failure_modes[m].not_failed_signal;
    if (signal != kNone<SignalId>) set_signal_value(signal, healthy || state.value(signal));
  }
  if (data_complete_signals_.empty()) return;
  for (const SignalId signal : data_complete_signals_[component])
    set_signal_value(signal, healthy || state.value(signal));
}

bool CutFinder::is_down(const CompiledComponent& component, const StateView& state) const {
  return !state.is_up(component.id) ||
         std::any_of(component.failure_modes.begin(), component.failure_modes.end(),
                     [&](const CompiledFailureMode& mode) {
                       return mode.capacity_factor < 1.0 && state.has_failed(mode.id);
                     });
}

void CutFinder::append_down_components(std::size_t service, const StateView& state, CutSet& down) {
  const ServiceSignalInputs& inputs = service_inputs(service);
  for (const ComponentId id : inputs.two_state_ids) {
    if (!state.is_up(id)) down.push_back(static_cast<std::uint32_t>(id));
  }
  if (!inputs.two_state_ids.empty()) return;
  for (const CompiledComponent* component : inputs.components) {
    if (is_down(*component, state)) down.push_back(static_cast<std::uint32_t>(component->id));
  }
}

CutSet CutFinder::down_components(std::size_t service, const StateView& state) {
  CutSet down;
  append_down_components(service, state, down);
  return down;
}

std::vector<bool> CutFinder::non_failure_state_flags(std::size_t service, const StateView& state) {
  std::vector<bool> flags;
  for (const SignalId flag : service_inputs(service).flags) flags.push_back(state.value(flag));
  for (const CompiledService::DowntimePhase& wait : services_[service].downtime_phases) {
    flags.push_back(state.value(wait.signal));
  }
  return flags;
}

void CutFinder::append_non_failure_state(std::size_t service, const StateView& state,
                                         std::vector<std::uint32_t>& conditions) {
  const ServiceSignalInputs& inputs = service_inputs(service);
  for (const SignalId flag : inputs.flags) {
    if (is_active_role_signal_[index(flag)] == 0) conditions.push_back(state.value(flag) ? 1 : 0);
  }
  for (const SignalId other : inputs.other_leaves)
    conditions.push_back(leaf_signal_value(other, state) ? 1 : 0);
}

std::vector<CutSet> CutFinder::minimal_cuts(std::size_t service, const CutSet& down,
                                            const StateView& state) {
  std::vector<CutSet> cuts{minimal_cut(service, down, state)};
  const auto component_count =
      std::count_if(cuts[0].begin(), cuts[0].end(),
                    [](std::uint32_t element) { return element < kFirstPhaseElement; });
  if (component_count == 0 || static_cast<std::size_t>(component_count) == down.size()) return cuts;
  const std::size_t orderings = std::min(down.size(), kMaxComponentOrderingsTried);
  CutSet order = down;
  for (std::size_t i = 1; i < orderings; ++i) {
    const std::size_t first = i * down.size() / orderings;
    std::rotate_copy(down.begin(), down.begin() + static_cast<std::ptrdiff_t>(first), down.end(),
                     order.begin());
    CutSet cut = minimal_cut(service, order, state);
    // The cut set came from a rotated copy of `down`, so sort it back into name order.
    const auto position = [&](std::uint32_t element) {
      return element < kFirstPhaseElement ? std::find(down.begin(), down.end(), element)
                                          : down.end();
    };
    std::stable_sort(cut.begin(), cut.end(),
                     [&](std::uint32_t a, std::uint32_t b) { return position(a) < position(b); });
    cuts.push_back(std::move(cut));
  }
  return cuts;
}

/// Assumes each component healthy in turn, and returns those that must stay down for the outage.
CutSet CutFinder::minimise_down_set(std::size_t service, const CutSet& down,
                                    const StateView& state) {
  CutSet cut;
  for (const std::uint32_t component : down) {
    assume_healthy(component, true, state);
    propagate_signal_changes(service);
    if (signal_values_[index(availability_signal(service))] != CachedValue::is_true) continue;
    assume_healthy(component, false, state);
    propagate_signal_changes(service);
    cut.push_back(component);
  }
  return cut;
}

bool CutFinder::assume_missing_members_running(std::size_t service, NotRunningReason reason,
                                               const StateView& state) {
  const auto is_true = [&](SignalId signal) { return state.value(signal); };
  bool any = false;
  for (const CompiledComponent* const member : *services_[service].hosted_or_scaled_components) {
    const bool is_started =
        member->is_provisioned == kNone<SignalId> || state.value(member->is_provisioned);
    const bool has_host = member->placed_on_host_signals.empty() ||
                          std::ranges::any_of(member->placed_on_host_signals, is_true);
    if (is_started ? has_host : reason == NotRunningReason::without_host) continue;
    for (const SignalId host : member->placed_on_host_signals) set_signal_value(host, true);
    for (const SignalId signal : {member->is_provisioned, member->started_on_host}) {
      if (signal != kNone<SignalId>) set_signal_value(signal, true);
    }
    any = true;
  }
  propagate_signal_changes(service);
  return any;
}

/// An evicted or scaled-in member stays missing even if its host or zone is assumed healthy.
/// Returns the failures that keep such members from running, or else kNoHost or kNoMembers.
CutSet CutFinder::cut_set_for_non_running_members(std::size_t service, const CutSet& down,
                                                  const StateView& state) {
  const CompiledService& compiled = services_[service];
  for (const NotRunningReason reason :
       {NotRunningReason::without_host, NotRunningReason::without_host_or_not_started}) {
    sync_with_state(service, down, state);
    if (!assume_missing_members_running(service, reason, state)) continue;
    if (signal_values_[index(availability_signal(service))] != CachedValue::is_true) {
      CutSet cut = minimise_down_set(service, down, state);
      if (!cut.empty()) return cut;
    } else if (reason == NotRunningReason::without_host) {
      return {kNoHost};
    } else if (!compiled.has_load ||
               state.numeric_output(
                   compiled.metrics_source,
                   compiled.metrics_offset + ServiceStateMetrics::kServedRateOffset) == 0) {
      return {kNoMembers};
    }
  }
  return {};
}

CutSet CutFinder::minimal_cut(std::size_t service, const CutSet& down, const StateView& state) {
  CutSet cut;
  // If the service would be up with instant failover, a delay keeps it down, not a cut set.
  sync_with_state(service, down, state);
  const bool waits_only = cached_signal_value(availability_signal(service), state);
  if (!waits_only) {
    cut = minimise_down_set(service, down, state);
    add_members_in_maintenance(service, state, cut);
    if (cut.empty() && services_[service].hosted_or_scaled_components)
      cut = cut_set_for_non_running_members(service, down, state);
  }
  const auto& waits = services_[service].downtime_phases;
  for (std::uint32_t i = 0; cut.empty() && i < waits.size(); ++i) {
    if (state.value(waits[i].signal)) continue;
    // Several members may have a delay with the same label. Use the first, to sum their downtime.
    const auto first = std::find_if(waits.begin(), waits.end(),
                                    [&](const auto& wait) { return wait.label == waits[i].label; });
    cut.push_back(kFirstPhaseElement + static_cast<std::uint32_t>(first - waits.begin()));
  }
  // No cut set and no delay explains the outage, so the wrong member must be active.
  if (cut.empty() && waits_only && !down.empty()) cut.push_back(kMisplacedRole);
  return cut;
}

/// Adds the out-of-service members that the outage depends on, minimised like down components.
void CutFinder::add_members_in_maintenance(std::size_t service, const StateView& state,
                                           CutSet& cut) {
  const SignalId target = availability_signal(service);
  const auto& waits = services_[service].downtime_phases;
  // After a total loss of data, members wait for the restore and not for a resync.
  const bool is_restoring = std::ranges::any_of(waits, [&](const auto& wait) {
    return !state.value(wait.signal) && wait.label.ends_with(": restore");
  });
  for (std::uint32_t i = 0; i < waits.size(); ++i) {
    if (!waits[i].is_member_absence || state.value(waits[i].signal)) continue;
    if (is_restoring && waits[i].label.ends_with(": resync")) continue;
    set_signal_value(waits[i].signal, true);
    propagate_signal_changes(service);
    if (signal_values_[index(target)] != CachedValue::is_true) continue;
    set_signal_value(waits[i].signal, false);
    propagate_signal_changes(service);
    cut.push_back(kFirstPhaseElement + i);
  }
}

bool CutFinder::is_in_minimal_cut(std::size_t service, const CutSet& down, std::uint32_t component,
                                  const StateView& state) {
  const SignalId target = availability_signal(service);
  sync_with_state(service, down, state);
  if (cached_signal_value(target, state)) return false;
  for (const std::uint32_t other : down) {
    if (other == component) continue;
    assume_healthy(other, true, state);
    propagate_signal_changes(service);
    if (signal_values_[index(target)] != CachedValue::is_true) continue;
    assume_healthy(other, false, state);
    propagate_signal_changes(service);
  }
  assume_healthy(component, true, state);
  propagate_signal_changes(service);
  return signal_values_[index(target)] == CachedValue::is_true;
}

bool CutFinder::causes_failed_requests(std::size_t service, const CutSet& down,
                                       std::uint32_t component, const StateView& state) {
  const CompiledService& compiled = services_[service];
  sync_with_state(service, down, state);
  cached_signal_value(availability_signal(service), state);
  const auto served = [&] {
    std::optional<SignalFunctionCache>& memo = evaluation_caches_[index(compiled.metrics_source)];
    return !memo ? 0.0
                 : memo->look_up().numeric_outputs[compiled.metrics_offset +
                                                   ServiceStateMetrics::kServedRateOffset];
  };
  const double before = served();
  assume_healthy(component, true, state);
  propagate_signal_changes(service);
  const bool serves_more = served() > before;
  assume_healthy(component, false, state);
  propagate_signal_changes(service);
  return serves_more;
}

CutSet CutFinder::current_single_points_of_failure(std::size_t service, const CutSet& down,
                                                   const StateView& state) {
  const CompiledService& compiled = services_[service];
  const ServiceSignalInputs& inputs = service_inputs(service);
  if (inputs_by_service_[service].may_fail.empty())
    mark_fallible_components(inputs_by_service_[service]);
  ComponentBitset up(inputs.components.size());
  for (std::size_t i = 0; i < up.size(); ++i) up[i] = state.is_up(inputs.components[i]->id);
  ComponentBitset candidates = up & inputs.may_fail;
  if (path_set_cache_.size() == kMaxCachedPathSets) path_set_cache_.clear();
  std::vector<std::uint32_t> conditions{static_cast<std::uint32_t>(service)};
  append_non_failure_state(service, state, conditions);
  std::vector<ComponentBitset>& path_sets = path_set_cache_[conditions];
  bool is_known_up = false;
  for (const ComponentBitset& path_set : path_sets) {
    if (!path_set.is_subset_of(up)) continue;
    is_known_up = true;
    candidates &= path_set;
    if (candidates.none()) return {};
  }
  sync_with_state(service, down, state);
  if (!is_known_up && !cached_signal_value(availability_signal(service), state)) return {};
  CutSet critical;
  for (std::size_t i = candidates.find_first(); i != ComponentBitset::npos;
       i = candidates.find_next(i)) {
    const bool survives = survives_failure_of(service, i);
    if (!survives) critical.push_back(static_cast<std::uint32_t>(inputs.components[i]->id));
    // Components outside a minimal path set cannot be critical, so skip them. That does not hold
    // with a load, where a failed sender frees capacity for others.
    if (survives && !compiled.has_load) {
      up.reset(i);
      if (path_sets.size() == kMaxCachedPathSets) path_sets.clear();
      path_sets.push_back(minimal_path_set(service, up, candidates, state));
      candidates &= path_sets.back();
      up.set(i);
    }
    undo_assumed_failures(service, {&i, 1}, state);
  }
  return critical;
}

bool CutFinder::survives_failure_of(std::size_t service, std::size_t position) {
  set_signal_value(
      model_.components[index(inputs_by_service_[service].components[position]->id)].up_signal,
      false);
  propagate_signal_changes(service);
  return signal_values_[index(availability_signal(service))] == CachedValue::is_true;
}

void CutFinder::undo_assumed_failures(std::size_t service, std::span<const std::size_t> positions,
                                      const StateView& state) {
  for (const std::size_t position : positions) {
    assume_healthy(static_cast<std::uint32_t>(inputs_by_service_[service].components[position]->id),
                   false, state);
  }
  propagate_signal_changes(service);
}

/// Returns a minimal subset of `up` that keeps the service up, dropping `preferred` members first.
CutFinder::ComponentBitset CutFinder::minimal_path_set(std::size_t service,
                                                       const ComponentBitset& up,
                                                       const ComponentBitset& preferred,
                                                       const StateView& state) {
  ComponentBitset path_set = up;
  std::vector<std::size_t> dropped;
  for (const ComponentBitset& subset : {up & preferred, up - preferred}) {
    for (std::size_t i = subset.find_first(); i != ComponentBitset::npos; i = subset.find_next(i)) {
      if (survives_failure_of(service, i)) {
        path_set.reset(i);
        dropped.push_back(i);
      } else {
        undo_assumed_failures(service, {&i, 1}, state);
      }
    }
  }
  undo_assumed_failures(service, dropped,
                        state);  // all at once: each call re-evaluates the service
  return path_set;
}

std::vector<std::string> cut_set_labels(const Model& model, const CompiledService& service,
                                        const CutSet& cut) {
  std::vector<std::string> names;
  for (const std::uint32_t c : cut) {
    names.push_back(c < kFirstPhaseElement ? model.components[c].name
                    : c == kMisplacedRole  ? kMisplacedRoleLabel
                    : c == kOtherCutSets   ? kOtherCutSetsLabel
                    : c == kNoHost         ? kNoHostLabel
                    : c == kNoMembers      ? kNoMembersLabel
                                           : service.downtime_phases[c - kFirstPhaseElement].label);
  }
  if (names.empty()) names.emplace_back(kLoadOnlyLabel);
  return names;
}

}  // namespace nines
