// Computes a signal from its definition rather than from incremental gate sums. Used by the
// reference simulator and by `WhatIfState`.
#pragma once

#include <cstdint>

#include "engine/contract/model.hpp"

namespace nines {

/// `value(id)` must return another signal, and `output(evaluation, i)` an evaluation's i-th output.
template <class Value, class Output>
bool compute_signal_value(const Model& model, const State& state, SignalId id, const Value& value,
                          const Output& output) {
  const Signal& signal = model.signals[index(id)];
  switch (signal.kind) {
    case Signal::Kind::component:
      return state.down_counts[signal.source_index] == 0;
    case Signal::Kind::mode:
      return state.mode_failed[signal.source_index] == 0;
    case Signal::Kind::flag:
      return model.cells[signal.source_index].flags[signal.sub_index].is_true_for(
          state.cells[signal.source_index]);
    case Signal::Kind::evaluation:
      return output(signal.source_index, signal.sub_index);
    case Signal::Kind::gate:
      break;
  }
  std::int32_t sum = 0;
  for (const Gate::Input& input : model.gates[signal.source_index].inputs) {
    if (value(input.signal)) sum += input.weight;
  }
  return sum >= model.gates[signal.source_index].threshold;
}

}  // namespace nines
