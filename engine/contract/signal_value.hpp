// Computes a signal from its definition rather than from incremental gate sums. Used by the
// reference simulator and by `WhatIfState`.
#pragma once

#include <cstdint>

#include "engine/contract/model.hpp"

namespace nines {

/// `signal_value(id)` must return an input signal, `function_output(f, i)` output i of function f.
template <class Value, class Output>
bool compute_signal_value(const Model& model, const State& state, SignalId id,
                          const Value& signal_value, const Output& function_output) {
  const Signal& signal = model.signals[index(id)];
  switch (signal.kind) {
    case Signal::Kind::component:
      return state.down_reason_counts[signal.producer_index] == 0;
    case Signal::Kind::mode:
      return state.mode_failed[signal.producer_index] == 0;
    case Signal::Kind::flag:
      return model.variables[signal.producer_index].flag_signals[signal.output_index].is_true_for(
          state.variables[signal.producer_index]);
    case Signal::Kind::signal_function:
      return function_output(signal.producer_index, signal.output_index);
    case Signal::Kind::gate:
      break;
  }
  std::int32_t sum = 0;
  for (const Gate::Input& input : model.gates[signal.producer_index].inputs) {
    if (signal_value(input.signal)) sum += input.weight;
  }
  return sum >= model.gates[signal.producer_index].threshold;
}

}  // namespace nines
