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
      roles_(roles),
      is_role_(model.signals.size(), 0),
      values_(model.signals.size(), CachedValue::unknown),
      is_dirty_(model.components.size(), 0),
      gate_sums_(model.gates.size()),
      evaluation_caches_(model.evaluations.size()),
      propagated_outputs_(model.evaluations.size()),
      needs_propagation_(model.evaluations.size(), 0),
      inputs_(services.size()),
      visited_signals_(model.signals.size()),
      in_support_(model.components.size()) {
  if (data == DataAssumption::restored) {
    data_signals_.resize(model.components.size());
    for (const CompiledService& service : services) {
      for (const CompiledComponent* component : service.support.in_name_order()) {
        data_signals_[index(component->id)] = component->has_data;
      }
    }
  }
  if (roles == RoleAssumption::actual) return;
  for (const CompiledService& service : services) {
    for (const SignalId role : service.role_signals) is_role_[index(role)] = 1;
  }
}

const CutFinder::ServiceInputs& CutFinder::service_inputs(std::size_t s) {
  ServiceInputs& inputs = inputs_[s];
  if (inputs.is_filled) return inputs;
  inputs.is_filled = true;
  inputs.support = services_[s].support.in_name_order();
  in_support_.clear();
  bool all_two_state = true;
  for (const CompiledComponent* component : inputs.support) {
    in_support_.insert(index(component->id));
    inputs.two_state_ids.push_back(component->id);
    for (const CompiledMode& mode : component->modes) {
      all_two_state = all_two_state && mode.capacity_factor >= 1.0;
    }
  }
  if (!all_two_state) inputs.two_state_ids.clear();
  for (const SignalId id : leaf_signals(target_signal(s), inputs.evaluations)) {
    const Signal& signal = model_.signals[index(id)];
    const bool is_mode = signal.kind == Signal::Kind::mode;
    const std::uint32_t component =
        is_mode ? static_cast<std::uint32_t>(model_.modes[signal.source_index].component)
                : signal.source_index;
    const bool is_tracked =
        signal.kind != Signal::Kind::flag && in_support_.contains(component) &&
        !(is_mode && model_.modes[signal.source_index].effect != FailureEffect::down);
    if (signal.kind == Signal::Kind::flag) {
      inputs.flags.push_back(id);
    } else if (!is_tracked) {
      inputs.other_leaves.push_back(id);
    }
  }
  return inputs;
}

void CutFinder::fill_may_fail(ServiceInputs& inputs) const {
  for (const CompiledComponent* const component : inputs.support) {
    const Component& compiled = model_.components[index(component->id)];
    const auto modes = model_.modes.begin() + compiled.first_mode;
    inputs.may_fail.push_back(
        std::any_of(modes, modes + compiled.mode_count, [&](const Mode& mode) {
          return mode.effect == FailureEffect::down &&
                 std::isfinite(model_.distribution(mode.lifetime).mean());
        }));
  }
}

/// Returns the component, mode and flag signals that `id` depends on, and fills `evaluations`.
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
      for (const Gate::Input& input : model_.gates[signal.source_index].inputs)
        stack.push_back(input.signal);
    } else if (signal.kind == Signal::Kind::evaluation) {
      evaluations.insert(signal.source_index);
      const std::vector<SignalId>& inputs = model_.evaluations[signal.source_index].inputs;
      stack.insert(stack.end(), inputs.begin(), inputs.end());
    } else {
      leaves.push_back(current);
    }
  }
  return leaves;
}

bool CutFinder::cached_value(SignalId id, const StateView& state) {
  if (values_[index(id)] == CachedValue::unknown) {
    values_[index(id)] = compute_value(id, state) ? CachedValue::is_true : CachedValue::is_false;
  }
  return values_[index(id)] == CachedValue::is_true;
}

bool CutFinder::leaf_value(SignalId id, const StateView& state) const {
  return is_role_[index(id)] != 0 || state.value(id);
}

bool CutFinder::compute_value(SignalId id, const StateView& state) {
  const Signal& signal = model_.signals[index(id)];
  switch (signal.kind) {
    case Signal::Kind::component:
    case Signal::Kind::mode:
    case Signal::Kind::flag:
      return leaf_value(id, state);
    case Signal::Kind::evaluation: {
      const Evaluation& evaluation = model_.evaluations[signal.source_index];
      std::optional<EvaluationCache>& memo = evaluation_caches_[signal.source_index];
      if (!memo) {
        memo.emplace(evaluation);
        memo->set_pattern(
            input_pattern(evaluation, [&](SignalId input) { return cached_value(input, state); }));
      }
      if (needs_propagation_[signal.source_index] != 0)
        propagated_outputs_[signal.source_index].clear();
      return ((memo->look_up().output_bits[signal.sub_index / 64] >> (signal.sub_index % 64)) &
              1U) != 0;
    }
    case Signal::Kind::gate:
      break;
  }
  const Gate& gate = model_.gates[signal.source_index];
  std::int32_t sum = 0;
  for (const Gate::Input& input : gate.inputs) {
    if (cached_value(input.signal, state)) sum += input.weight;
  }
  gate_sums_[signal.source_index] = sum;
  return sum >= gate.threshold;
}

/// Updates a cached signal and its gates. A signal that was never computed is ignored.
void CutFinder::set_value(SignalId id, bool value) {
  CachedValue& cached = values_[index(id)];
  const CachedValue updated = value ? CachedValue::is_true : CachedValue::is_false;
  if (cached == CachedValue::unknown || cached == updated) return;
  cached = updated;
  for (const Signal::GateLink parent : model_.gate_links[index(id)]) {
    const Gate& gate = model_.gates[parent.gate];
    if (values_[index(gate.signal)] == CachedValue::unknown) continue;
    gate_sums_[parent.gate] += value ? parent.weight : -parent.weight;
    set_value(gate.signal, gate_sums_[parent.gate] >= gate.threshold);
  }
  for (const Signal::PatternBit bit : model_.pattern_bits[index(id)]) {
    std::optional<EvaluationCache>& memo = evaluation_caches_[bit.evaluation];
    if (!memo) continue;
    memo->pattern()[bit.bit / 64] ^= std::uint64_t{1} << (bit.bit % 64);
    needs_propagation_[bit.evaluation] = 1;
  }
}

/// Updates the cache to the current state. Only the components that were or are down, and the
/// leaves that do not belong to them, can have changed since the previous call.
void CutFinder::sync_with_state(std::size_t service, const CutSet& down, const StateView& state) {
  for (const std::uint32_t component : down) {
    if (is_dirty_[component] != 0) continue;
    is_dirty_[component] = 1;
    dirty_components_.push_back(component);
  }
  std::size_t kept = 0;
  for (const std::uint32_t c : dirty_components_) {
    const Component& component = model_.components[c];
    bool healthy = state.value(component.signal);
    set_value(component.signal, healthy);
    for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
         ++m) {
      healthy = healthy && !state.has_failed(ModeId(m));
      const SignalId signal = model_.modes[m].signal;
      if (signal != kNone<SignalId>) set_value(signal, state.value(signal));
    }
    if (healthy) {
      is_dirty_[c] = 0;
    } else {
      dirty_components_[kept++] = c;
    }
  }
  dirty_components_.resize(kept);
  const ServiceInputs& inputs = service_inputs(service);
  for (const SignalId id : inputs.flags) set_value(id, leaf_value(id, state));
  for (const SignalId id : inputs.other_leaves) set_value(id, leaf_value(id, state));
  propagate(service);
}

void CutFinder::propagate(std::size_t service) {
  const std::set<std::size_t>& evaluations = service_inputs(service).evaluations;
  for (;;) {
    // Scan only this service's evaluations: in a large network, many others may be pending.
    const auto first = std::find_if(evaluations.begin(), evaluations.end(),
                                    [&](std::size_t e) { return needs_propagation_[e] != 0; });
    if (first == evaluations.end()) return;
    const std::size_t e = *first;
    needs_propagation_[e] = 0;
    const EvaluationCache::Result outcome = evaluation_caches_[e]->look_up();
    const std::vector<SignalId>& outputs = model_.evaluations[e].outputs;
    std::vector<std::uint64_t>& propagated = propagated_outputs_[e];
    const bool propagate_all = propagated.empty();
    propagated.resize((outputs.size() + 63) / 64);
    for (std::size_t w = 0; w < propagated.size(); ++w) {  // in a large network few outputs change
      const std::uint64_t before = std::exchange(propagated[w], outcome.output_bits[w]);
      std::uint64_t changed = propagate_all ? ~std::uint64_t{0} : before ^ outcome.output_bits[w];
      for (; changed != 0; changed &= changed - 1) {
        const std::size_t i = 64 * w + static_cast<std::size_t>(std::countr_zero(changed));
        if (i >= outputs.size()) break;
        set_value(outputs[i], ((outcome.output_bits[w] >> (i % 64)) & 1U) != 0);
      }
    }
  }
}

void CutFinder::assume_healthy(std::uint32_t component, bool healthy, const StateView& state) {
  const Component& compiled = model_.components[component];
  set_value(compiled.signal, healthy || state.value(compiled.signal));
  for (std::uint32_t m = compiled.first_mode; m < compiled.first_mode + compiled.mode_count; ++m) {
    const SignalId signal = model_.modes[m].signal;
    if (signal != kNone<SignalId>) set_value(signal, healthy || state.value(signal));
  }
  if (data_signals_.empty()) return;
  for (const SignalId signal : data_signals_[component])
    set_value(signal, healthy || state.value(signal));
}

bool CutFinder::is_down(const CompiledComponent& component, const StateView& state) const {
  return !state.is_up(component.id) ||
         std::any_of(component.modes.begin(), component.modes.end(), [&](const CompiledMode& mode) {
           return mode.capacity_factor < 1.0 && state.has_failed(mode.id);
         });
}

void CutFinder::append_down(std::size_t service, const StateView& state, CutSet& down) {
  const ServiceInputs& inputs = service_inputs(service);
  state.collect_down(inputs.two_state_ids, down);
  if (!inputs.two_state_ids.empty()) return;
  for (const CompiledComponent* component : inputs.support) {
    if (is_down(*component, state)) down.push_back(static_cast<std::uint32_t>(component->id));
  }
}

CutSet CutFinder::down_components(std::size_t service, const StateView& state) {
  CutSet down;
  append_down(service, state, down);
  return down;
}

std::vector<bool> CutFinder::flag_values(std::size_t service, const StateView& state) {
  std::vector<bool> flags;
  for (const SignalId flag : service_inputs(service).flags) flags.push_back(state.value(flag));
  for (const CompiledService::Wait& wait : services_[service].waits) {
    flags.push_back(state.value(wait.signal));
  }
  return flags;
}

void CutFinder::append_conditions(std::size_t service, const StateView& state,
                                  std::vector<std::uint32_t>& conditions) {
  const ServiceInputs& inputs = service_inputs(service);
  for (const SignalId flag : inputs.flags) {
    if (is_role_[index(flag)] == 0) conditions.push_back(state.value(flag) ? 1 : 0);
  }
  for (const SignalId other : inputs.other_leaves)
    conditions.push_back(leaf_value(other, state) ? 1 : 0);
}

std::vector<CutSet> CutFinder::minimal_cuts(std::size_t service, const CutSet& down,
                                            const StateView& state) {
  std::vector<CutSet> cuts{minimal_cut(service, down, state)};
  const auto component_count = std::count_if(
      cuts[0].begin(), cuts[0].end(), [](std::uint32_t element) { return element < kFirstWait; });
  if (component_count == 0 || static_cast<std::size_t>(component_count) == down.size()) return cuts;
  const std::size_t orderings = std::min(down.size(), kMaxOrderings);
  CutSet order = down;
  for (std::size_t i = 1; i < orderings; ++i) {
    const std::size_t first = i * down.size() / orderings;
    std::rotate_copy(down.begin(), down.begin() + static_cast<std::ptrdiff_t>(first), down.end(),
                     order.begin());
    CutSet cut = minimal_cut(service, order, state);
    // Undo the rotation, so that the cut set is in name order again.
    const auto position = [&](std::uint32_t element) {
      return element < kFirstWait ? std::find(down.begin(), down.end(), element) : down.end();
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
    propagate(service);
    if (values_[index(target_signal(service))] != CachedValue::is_true) continue;
    assume_healthy(component, false, state);
    propagate(service);
    cut.push_back(component);
  }
  return cut;
}

bool CutFinder::assume_running(std::size_t service, MissingReason reason, const StateView& state) {
  const auto is_true = [&](SignalId signal) { return state.value(signal); };
  bool any = false;
  for (const CompiledComponent* const member : *services_[service].movable_components) {
    const bool is_started =
        member->is_present == kNone<SignalId> || state.value(member->is_present);
    const bool has_host =
        member->placed_on.empty() || std::ranges::any_of(member->placed_on, is_true);
    if (is_started ? has_host : reason == MissingReason::without_host) continue;
    for (const SignalId host : member->placed_on) set_value(host, true);
    for (const SignalId signal : {member->is_present, member->started_on_host}) {
      if (signal != kNone<SignalId>) set_value(signal, true);
    }
    any = true;
  }
  propagate(service);
  return any;
}

/// An evicted or scaled-in member stays missing even if its host or zone is assumed healthy.
/// Returns the failures that keep such members from running, or else kNoHost or kNoMembers.
CutSet CutFinder::cause_of_missing_members(std::size_t service, const CutSet& down,
                                           const StateView& state) {
  const CompiledService& compiled = services_[service];
  for (const MissingReason reason :
       {MissingReason::without_host, MissingReason::without_host_or_not_started}) {
    sync_with_state(service, down, state);
    if (!assume_running(service, reason, state)) continue;
    if (values_[index(target_signal(service))] != CachedValue::is_true) {
      CutSet cut = minimise_down_set(service, down, state);
      if (!cut.empty()) return cut;
    } else if (reason == MissingReason::without_host) {
      return {kNoHost};
    } else if (!compiled.has_load ||
               state.number(compiled.evaluation, compiled.first_number + ServiceNumbers::kServed) ==
                   0) {
      return {kNoMembers};
    }
  }
  return {};
}

CutSet CutFinder::minimal_cut(std::size_t service, const CutSet& down, const StateView& state) {
  CutSet cut;
  // If the service would be up with instant failover, it is only waiting and there is no cut set.
  sync_with_state(service, down, state);
  const bool waits_only = cached_value(target_signal(service), state);
  if (!waits_only) {
    cut = minimise_down_set(service, down, state);
    add_absent_members(service, state, cut);
    if (cut.empty() && services_[service].movable_components)
      cut = cause_of_missing_members(service, down, state);
  }
  const auto& waits = services_[service].waits;
  for (std::uint32_t i = 0; cut.empty() && i < waits.size(); ++i) {
    if (state.value(waits[i].signal)) continue;
    // Several members may have a wait with the same label. Use the first, so that they merge.
    const auto first = std::find_if(waits.begin(), waits.end(),
                                    [&](const auto& wait) { return wait.label == waits[i].label; });
    cut.push_back(kFirstWait + static_cast<std::uint32_t>(first - waits.begin()));
  }
  // No cut set and no wait explains the outage, so the wrong member must be active.
  if (cut.empty() && waits_only && !down.empty()) cut.push_back(kMisplacedRole);
  return cut;
}

/// Adds the out-of-service members that the outage depends on, minimised like down components.
void CutFinder::add_absent_members(std::size_t service, const StateView& state, CutSet& cut) {
  const SignalId target = target_signal(service);
  const auto& waits = services_[service].waits;
  for (std::uint32_t i = 0; i < waits.size(); ++i) {
    if (!waits[i].is_member_absence || state.value(waits[i].signal)) continue;
    set_value(waits[i].signal, true);
    propagate(service);
    if (values_[index(target)] != CachedValue::is_true) continue;
    set_value(waits[i].signal, false);
    propagate(service);
    cut.push_back(kFirstWait + i);
  }
}

bool CutFinder::is_in_minimal_cut(std::size_t service, const CutSet& down, std::uint32_t component,
                                  const StateView& state) {
  const SignalId target = target_signal(service);
  sync_with_state(service, down, state);
  if (cached_value(target, state)) return false;
  for (const std::uint32_t other : down) {
    if (other == component) continue;
    assume_healthy(other, true, state);
    propagate(service);
    if (values_[index(target)] != CachedValue::is_true) continue;
    assume_healthy(other, false, state);
    propagate(service);
  }
  assume_healthy(component, true, state);
  propagate(service);
  return values_[index(target)] == CachedValue::is_true;
}

bool CutFinder::causes_failed_requests(std::size_t service, const CutSet& down,
                                       std::uint32_t component, const StateView& state) {
  const CompiledService& compiled = services_[service];
  sync_with_state(service, down, state);
  cached_value(target_signal(service), state);
  const auto served = [&] {
    std::optional<EvaluationCache>& memo = evaluation_caches_[index(compiled.evaluation)];
    return !memo ? 0.0 : memo->look_up().numbers[compiled.first_number + ServiceNumbers::kServed];
  };
  const double before = served();
  assume_healthy(component, true, state);
  propagate(service);
  const bool serves_more = served() > before;
  assume_healthy(component, false, state);
  propagate(service);
  return serves_more;
}

CutSet CutFinder::critical_components(std::size_t service, const CutSet& down,
                                      const StateView& state) {
  const CompiledService& compiled = services_[service];
  const ServiceInputs& inputs = service_inputs(service);
  if (inputs_[service].may_fail.empty()) fill_may_fail(inputs_[service]);
  SupportBits up(inputs.support.size());
  for (std::size_t i = 0; i < up.size(); ++i) up[i] = state.is_up(inputs.support[i]->id);
  SupportBits candidates = up & inputs.may_fail;
  if (path_sets_.size() == kMaxPathSets) path_sets_.clear();
  std::vector<std::uint32_t> conditions{static_cast<std::uint32_t>(service)};
  append_conditions(service, state, conditions);
  std::vector<SupportBits>& path_sets = path_sets_[conditions];
  bool is_known_up = false;
  for (const SupportBits& path_set : path_sets) {
    if (!path_set.is_subset_of(up)) continue;
    is_known_up = true;
    candidates &= path_set;
    if (candidates.none()) return {};
  }
  sync_with_state(service, down, state);
  if (!is_known_up && !cached_value(target_signal(service), state)) return {};
  CutSet critical;
  for (std::size_t i = candidates.find_first(); i != SupportBits::npos;
       i = candidates.find_next(i)) {
    const bool survives = survives_failure_of(service, i);
    if (!survives) critical.push_back(static_cast<std::uint32_t>(inputs.support[i]->id));
    // With a load, a failed sender frees capacity for others, so each component is tested alone.
    if (survives && !compiled.has_load) {
      up.reset(i);
      if (path_sets.size() == kMaxPathSets) path_sets.clear();
      path_sets.push_back(minimal_path_set(service, up, candidates, state));
      candidates &= path_sets.back();
      up.set(i);
    }
    undo_failures(service, {&i, 1}, state);
  }
  return critical;
}

bool CutFinder::survives_failure_of(std::size_t service, std::size_t position) {
  set_value(model_.components[index(inputs_[service].support[position]->id)].signal, false);
  propagate(service);
  return values_[index(target_signal(service))] == CachedValue::is_true;
}

void CutFinder::undo_failures(std::size_t service, std::span<const std::size_t> positions,
                              const StateView& state) {
  for (const std::size_t position : positions) {
    assume_healthy(static_cast<std::uint32_t>(inputs_[service].support[position]->id), false,
                   state);
  }
  propagate(service);
}

/// Returns a minimal subset of `up` that keeps the service up, dropping `preferred` members first.
CutFinder::SupportBits CutFinder::minimal_path_set(std::size_t service, const SupportBits& up,
                                                   const SupportBits& preferred,
                                                   const StateView& state) {
  SupportBits path_set = up;
  std::vector<std::size_t> dropped;
  for (const SupportBits& subset : {up & preferred, up - preferred}) {
    for (std::size_t i = subset.find_first(); i != SupportBits::npos; i = subset.find_next(i)) {
      if (survives_failure_of(service, i)) {
        path_set.reset(i);
        dropped.push_back(i);
      } else {
        undo_failures(service, {&i, 1}, state);
      }
    }
  }
  undo_failures(service, dropped, state);  // all at once: each call re-evaluates the service
  return path_set;
}

std::vector<std::string> cut_set_labels(const Model& model, const CompiledService& service,
                                        const CutSet& cut) {
  std::vector<std::string> names;
  for (const std::uint32_t c : cut) {
    names.push_back(c < kFirstWait        ? model.components[c].name
                    : c == kMisplacedRole ? kMisplacedRoleLabel
                    : c == kOneOfManySets ? kManySetsLabel
                    : c == kNoHost        ? kNoHostLabel
                    : c == kNoMembers     ? kNoMembersLabel
                                          : service.waits[c - kFirstWait].label);
  }
  if (names.empty()) names.emplace_back(kLoadOnlyLabel);
  return names;
}

}  // namespace nines
