#include "models/measures/what_if_signals.hpp"

#include <algorithm>
#include <bit>
#include <span>
#include <utility>

#include "engine/contract/guarded_gate.hpp"

namespace nines {

WhatIfSignals::WhatIfSignals(const Model& model, AbnormalSignalTracker& actual)
    : model_(model),
      actual_(actual),
      flags_(model.signals.size()),
      gate_input_sums_(model.gates.size()),
      functions_(model.signal_functions.size()),
      stale_functions_(model.signal_functions.size() / 64 + 1) {}

WhatIfSignals::FunctionSet WhatIfSignals::find_inputs(SignalId signal,
                                                      std::vector<SignalId>& leaves) {
  std::vector<SignalId> found;
  const auto visit = [&](SignalId id) {
    if ((flags_[index(id)] & kIsVisited) == 0) found.push_back(id);
    flags_[index(id)] |= kIsVisited;
  };
  std::vector<std::uint64_t> functions(stale_functions_.size());
  visit(signal);
  for (std::size_t next = 0; next < found.size();) {
    const SignalId id = found[next++];
    const std::uint32_t producer = model_.signals[index(id)].producer_index;
    const Signal::Kind kind = model_.signals[index(id)].kind;
    if (kind == Signal::Kind::gate) {
      for (const Gate::Input& input : model_.gates[producer].inputs) visit(input.signal);
    } else if (kind == Signal::Kind::signal_function) {
      const std::uint64_t bit = std::uint64_t{1} << (producer % 64);
      if ((functions[producer / 64] & bit) == 0)
        std::ranges::for_each(model_.signal_functions[producer].inputs, visit);
      functions[producer / 64] |= bit;
    } else {
      leaves.push_back(id);
      flags_[index(id)] |= kIsLeaf;
    }
  }
  for (const SignalId id : found) flags_[index(id)] ^= kIsVisited;
  FunctionSet used;
  for (std::size_t word = 0; word < functions.size(); ++word) {
    if (functions[word] != 0) used.push_back({word, functions[word]});
  }
  return used;
}

bool WhatIfSignals::reset(const Target& target) {
  for (const SignalId leaf : assumed_leaves_) {
    flags_[index(leaf)] ^= kIsAssumed;
    withdraw_assumption(leaf);
  }
  assumed_leaves_.clear();
  for (const SignalId id : actual_.changed_signals()) withdraw_assumption(id);
  actual_.forget_changes();
  evaluate(target);
  return compute_once(target.signal);
}

void WhatIfSignals::assume(SignalId leaf, bool value) {
  if ((flags_[index(leaf)] & kIsLeaf) == 0) return;
  if ((flags_[index(leaf)] & kIsAssumed) == 0) assumed_leaves_.push_back(leaf);
  flags_[index(leaf)] |= kIsAssumed;
  set_value(leaf, value);
}

/// Leaves the functions of other targets stale: in a large network there may be many.
bool WhatIfSignals::evaluate(const Target& target) {
  // A function reads only earlier functions, so one pass in ascending order is enough.
  for (const auto& [word, bits] : *target.functions) {
    while ((stale_functions_[word] & bits) != 0) {
      const auto bit = static_cast<std::size_t>(std::countr_zero(stale_functions_[word] & bits));
      stale_functions_[word] ^= std::uint64_t{1} << bit;
      propagate_outputs(64 * word + bit);
    }
  }
  return (flags_[index(target.signal)] & kIsTrue) != 0;
}

double WhatIfSignals::numeric_output(SignalFunctionId function, std::size_t i) {
  const std::unique_ptr<Function>& known = functions_[index(function)];
  return known ? known->cache.look_up().numeric_outputs[i] : 0.0;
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
  std::unique_ptr<Function>& function = functions_[signal.producer_index];
  if (!function) {
    const SignalFunction& definition = model_.signal_functions[signal.producer_index];
    const std::vector<std::uint64_t> input_bits =
        pack_input_bits(definition, [&](SignalId input) { return compute_once(input); });
    function = std::make_unique<Function>(Function{SignalFunctionCache(definition)});
    function->cache.set_input_bits(input_bits);
  }
  const std::uint64_t* const output_bits = function->cache.look_up().output_bits;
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
    set_value(gate.output_signal, gate_input_sums_[reader.gate] >= gate.threshold);
  }
  for (const Signal::FunctionLink reader : model_.reader_functions_by_signal[index(id)]) {
    Function* const function = functions_[reader.function].get();
    if (function == nullptr) continue;
    function->cache.flip_input(reader.bit);
    stale_functions_[reader.function / 64] |= std::uint64_t{1} << (reader.function % 64);
  }
}

void WhatIfSignals::propagate_outputs(std::size_t function) {
  const std::uint64_t* const output_bits = functions_[function]->cache.look_up().output_bits;
  const std::vector<SignalId>& outputs = model_.signal_functions[function].outputs;
  std::vector<std::uint64_t>& propagated = functions_[function]->propagated_bits;
  step_count_ += outputs.size();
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
