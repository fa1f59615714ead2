#include "models/measures/what_if_signals.hpp"

#include <algorithm>
#include <bit>
#include <set>
#include <span>
#include <utility>

#include "engine/contract/guarded_gate.hpp"

namespace nines {
namespace {

constexpr std::size_t kStepsPerLookUp = 16;

std::uint64_t mask_of_index(std::size_t i) { return std::uint64_t{1} << (i % 64); }

WhatIfSignals::SparseSet to_sparse_set(std::vector<std::uint32_t> indices) {
  std::ranges::sort(indices);
  WhatIfSignals::SparseSet set;
  for (const std::uint32_t i : indices) {
    if (set.empty() || set.back().word != i / 64) set.push_back({i / 64, 0});
    set.back().bits |= mask_of_index(i);
  }
  return set;
}

/// Clears each bit that is in both sets, and visits its index. `visit` may set further bits, but
/// none of `set` in an earlier word.
template <class Visit>
void take_common(const WhatIfSignals::SparseSet& set, std::vector<std::uint64_t>& words,
                 const Visit& visit) {
  for (const auto& [word, bits] : set) {
    while ((words[word] & bits) != 0) {
      const auto bit = static_cast<std::size_t>(std::countr_zero(words[word] & bits));
      words[word] ^= mask_of_index(bit);
      visit(64 * word + bit);
    }
  }
}

}  // namespace

WhatIfSignals::WhatIfSignals(const Model& model, AbnormalSignalTracker& actual)
    : model_(model),
      actual_(actual),
      flags_(model.signals.size()),
      gate_input_sums_(model.gates.size()),
      functions_(model.signal_functions.size()),
      stale_functions_(model.signal_functions.size() / 64 + 1),
      gates_in_cone_(model.gates.size() / 64 + 1),
      deferred_gates_(gates_in_cone_.size()) {}

WhatIfSignals::Function& WhatIfSignals::function_at(std::size_t function) {
  if (!functions_[function]) {
    functions_[function] =
        std::make_unique<Function>(SignalFunctionCache(model_.signal_functions[function]));
  }
  return *functions_[function];
}

std::optional<std::vector<std::uint32_t>> WhatIfSignals::local_inputs_of(SignalId id) {
  const Signal& signal = model_.signals[index(id)];
  if (signal.kind != Signal::Kind::signal_function) return std::nullopt;
  return function_at(signal.producer_index).cache.inputs_of(signal.output_index);
}

SignalId WhatIfSignals::representative_of(SignalId signal) {
  const Signal& found = model_.signals[index(signal)];
  if (found.kind != Signal::Kind::signal_function || local_inputs_of(signal)) return signal;
  const auto is_global = [&](SignalId output) { return !local_inputs_of(output); };
  return *std::ranges::find_if(model_.signal_functions[found.producer_index].outputs, is_global);
}

WhatIfSignals::Cone WhatIfSignals::find_inputs(SignalId signal, std::vector<SignalId>& leaves) {
  std::vector<SignalId> found;
  const auto visit = [&](SignalId id) {
    if ((flags_[index(id)] & kIsVisited) == 0) found.push_back(id);
    flags_[index(id)] |= kIsVisited;
  };
  Cone cone;
  std::vector<std::uint32_t> gates;
  std::set<std::uint32_t> functions;
  if (const auto inputs = local_inputs_of(signal)) {
    const Signal& output = model_.signals[index(signal)];
    cone.only_output = output.output_index;
    functions.insert(output.producer_index);
    for (const std::uint32_t i : *inputs)
      visit(model_.signal_functions[output.producer_index].inputs[i]);
  } else {
    visit(signal);
  }
  for (std::size_t next = 0; next < found.size();) {
    const SignalId id = found[next++];
    const std::uint32_t producer = model_.signals[index(id)].producer_index;
    const Signal::Kind kind = model_.signals[index(id)].kind;
    if (kind == Signal::Kind::gate) {
      gates.push_back(producer);
      for (const Gate::Input& input : model_.gates[producer].inputs) visit(input.signal);
    } else if (kind == Signal::Kind::signal_function) {
      if (functions.insert(producer).second)
        std::ranges::for_each(model_.signal_functions[producer].inputs, visit);
    } else {
      leaves.push_back(id);
      // A function may have read it before it was followed, so the next `reset` must update it.
      if ((flags_[index(id)] & kIsLeaf) != 0) continue;
      assumed_leaves_.push_back(id);
      flags_[index(id)] |= kIsLeaf | kIsAssumed;
    }
  }
  for (const SignalId id : found) flags_[index(id)] ^= kIsVisited;
  cone.gates = to_sparse_set(std::move(gates));
  cone.functions = to_sparse_set({functions.begin(), functions.end()});
  return cone;
}

/// A cone has all inputs of its gates, so the deferred gates outside it cannot affect it.
void WhatIfSignals::enter_cone(const Cone& cone) {
  if (target_.cone != nullptr) {
    for (const Mask& mask : target_.cone->gates) gates_in_cone_[mask.word] = 0;
  }
  for (const auto& [word, bits] : cone.gates) gates_in_cone_[word] = bits;
  take_common(cone.gates, deferred_gates_, [&](std::size_t g) {
    set_value(model_.gates[g].output_signal, gate_input_sums_[g] >= model_.gates[g].threshold);
  });
  step_count_ += cone.gates.size();
}

bool WhatIfSignals::reset(const Target& target) {
  for (const SignalId leaf : assumed_leaves_) {
    flags_[index(leaf)] ^= kIsAssumed;
    withdraw_assumption(leaf);
  }
  assumed_leaves_.clear();
  for (const SignalId id : actual_.changed_signals()) withdraw_assumption(id);
  actual_.forget_changes();
  if (target.cone != target_.cone) enter_cone(*target.cone);
  target_ = target;
  evaluate();
  return compute_once(target.signal);
}

void WhatIfSignals::assume(SignalId leaf, bool value) {
  if ((flags_[index(leaf)] & kIsLeaf) == 0) return;
  if ((flags_[index(leaf)] & kIsAssumed) == 0) assumed_leaves_.push_back(leaf);
  flags_[index(leaf)] |= kIsAssumed;
  set_value(leaf, value);
}

/// Leaves the functions of other targets stale: in a large network there may be many.
bool WhatIfSignals::evaluate() {
  std::optional<std::size_t> partly_updated;
  // A function reads only earlier functions, so one pass in ascending order is enough.
  take_common(target_.cone->functions, stale_functions_, [&](std::size_t function) {
    propagate_outputs(function);
    if (is_only_partly_needed(function)) partly_updated = function;
  });
  if (partly_updated) stale_functions_[*partly_updated / 64] |= mask_of_index(*partly_updated);
  return (flags_[index(target_.signal)] & kIsTrue) != 0;
}

SignalFunctionCache::Result WhatIfSignals::look_up(std::size_t function) {
  SignalFunctionCache& cache = functions_[function]->cache;
  return is_only_partly_needed(function) ? cache.look_up_one(*target_.cone->only_output)
                                         : cache.look_up();
}

double WhatIfSignals::numeric_output(SignalFunctionId function, std::size_t i) {
  const std::unique_ptr<Function>& known = functions_[index(function)];
  return known && known->has_inputs ? look_up(index(function)).numeric_outputs[i] : 0.0;
}

bool WhatIfSignals::compute_once(SignalId id) {
  if ((flags_[index(id)] & kIsComputed) == 0) {
    const bool value = compute(id);
    flags_[index(id)] |= value ? kIsComputed | kIsTrue : kIsComputed;
  }
  return (flags_[index(id)] & kIsTrue) != 0;
}

bool WhatIfSignals::compute(SignalId id) {
  const Signal& signal = model_.signals[index(id)];
  if (signal.kind == Signal::Kind::gate) {
    const Gate& gate = model_.gates[signal.producer_index];
    std::int32_t sum = 0;
    for (const Gate::Input& input : gate.inputs) {
      if (compute_once(input.signal)) sum += input.weight;
    }
    gate_input_sums_[signal.producer_index] = sum;
    if (is_guarded(model_, gate)) add_guarded_gate(signal.producer_index);
    return sum >= gate.threshold;
  }
  if (signal.kind != Signal::Kind::signal_function) return actual_value(id);
  Function& function = function_at(signal.producer_index);
  if (!function.has_inputs) {
    function.cache.set_input_bits(
        pack_input_bits(model_.signal_functions[signal.producer_index],
                        [&](SignalId input) { return compute_once(input); }));
    function.has_inputs = true;
  }
  // Later changes are propagated as differences from `propagated_bits`.
  const std::uint64_t* const output_bits = function.propagated_bits.empty()
                                               ? look_up(signal.producer_index).output_bits
                                               : function.propagated_bits.data();
  return ((output_bits[signal.output_index / 64] >> (signal.output_index % 64)) & 1U) != 0;
}

void WhatIfSignals::add_guarded_gate(std::uint32_t gate) {
  const SignalId guard = model_.gates[gate].inputs[0].signal;
  const SignalId wide = model_.gates[gate].inputs[1].signal;
  std::vector<Signal::GateLink>& readers = live_readers_[wide];
  if ((flags_[index(wide)] & kIsWide) == 0) {
    for (const Signal::GateLink reader : model_.reader_gates_by_signal[index(wide)]) {
      if (!is_guarded(model_, model_.gates[reader.gate])) readers.push_back(reader);
    }
  }
  flags_[index(wide)] |= kIsWide;
  flags_[index(guard)] |= kIsGuard;
  if ((flags_[index(guard)] & kIsTrue) != 0) readers.push_back({gate, 1});
}

/// Call before the guard's change is added to the gate's sum, which is stale while it is false.
void WhatIfSignals::follow_guard(std::uint32_t gate, bool is_open) {
  const SignalId wide = model_.gates[gate].inputs[1].signal;
  std::vector<Signal::GateLink>& readers = live_readers_[wide];
  if (is_open) {
    readers.push_back({gate, 1});
    gate_input_sums_[gate] = (flags_[index(wide)] & kIsTrue) != 0 ? 1 : 0;
  } else {
    readers.erase(std::ranges::find(readers, gate, &Signal::GateLink::gate));
  }
}

void WhatIfSignals::flip(SignalId id) {
  flags_[index(id)] ^= kIsTrue;
  const bool value = (flags_[index(id)] & kIsTrue) != 0;
  const bool is_guard = (flags_[index(id)] & kIsGuard) != 0;
  std::span<const Signal::GateLink> readers = model_.reader_gates_by_signal[index(id)];
  if ((flags_[index(id)] & kIsWide) != 0) readers = live_readers_[id];
  step_count_ += 1 + readers.size();
  for (const Signal::GateLink reader : readers) {
    const Gate& gate = model_.gates[reader.gate];
    if (is_guard && (flags_[index(gate.output_signal)] & kIsComputed) != 0 &&
        is_guarded(model_, gate))
      follow_guard(reader.gate, value);
    gate_input_sums_[reader.gate] += value ? reader.weight : -reader.weight;
    if ((gates_in_cone_[reader.gate / 64] & mask_of_index(reader.gate)) != 0) {
      set_value(gate.output_signal, gate_input_sums_[reader.gate] >= gate.threshold);
    } else {
      deferred_gates_[reader.gate / 64] |= mask_of_index(reader.gate);
    }
  }
  for (const Signal::FunctionLink reader : model_.reader_functions_by_signal[index(id)]) {
    Function* const function = functions_[reader.function].get();
    if (function == nullptr || !function->has_inputs) continue;
    function->cache.flip_input(reader.bit);
    stale_functions_[reader.function / 64] |= mask_of_index(reader.function);
  }
}

void WhatIfSignals::propagate_outputs(std::size_t function) {
  const std::uint64_t* const output_bits = look_up(function).output_bits;
  const std::vector<SignalId>& outputs = model_.signal_functions[function].outputs;
  std::vector<std::uint64_t>& propagated = functions_[function]->propagated_bits;
  step_count_ += is_only_partly_needed(function) ? kStepsPerLookUp : outputs.size();
  const bool propagate_all = propagated.empty();
  propagated.resize((outputs.size() + 63) / 64);
  for (std::size_t w = 0; w < propagated.size(); ++w) {  // in a large network few outputs change
    const std::uint64_t before = std::exchange(propagated[w], output_bits[w]);
    std::uint64_t changed = propagate_all ? ~std::uint64_t{0} : before ^ output_bits[w];
    for (; changed != 0; changed &= changed - 1) {
      const std::size_t i = 64 * w + static_cast<std::size_t>(std::countr_zero(changed));
      if (i >= outputs.size()) break;
      set_value(outputs[i], ((output_bits[w] >> (i % 64)) & 1U) != 0);
    }
  }
}

}  // namespace nines
