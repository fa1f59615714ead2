// Guarded gates: what lets a change of a host skip the guests that could run on it, but do not.
#pragma once

#include <cstddef>

#include "engine/contract/model.hpp"

namespace nines {

/// With fewer readers of a signal, it is faster to update them all.
inline constexpr std::size_t kMinReadersToGuard = 32;

/// True for the AND of a guard, which tests a variable for one value, and a signal with many
/// readers, such as "pod is on host" and "host is usable". While its guard is false, such a gate
/// need not follow its second input, and its sum of inputs may be out of date.
inline bool is_guarded(const Model& model, const Gate& gate) {
  if (gate.inputs.size() != 2 || gate.threshold != 2 || gate.inputs[0].weight != 1 ||
      gate.inputs[1].weight != 1 ||
      model.reader_gates_by_signal[index(gate.inputs[1].signal)].size() < kMinReadersToGuard)
    return false;
  const Signal& guard = model.signals[index(gate.inputs[0].signal)];
  return guard.kind == Signal::Kind::flag &&
         model.variables[guard.producer_index].nonzero_flag != gate.inputs[0].signal &&
         model.signals[index(gate.inputs[1].signal)].kind != Signal::Kind::flag;
}

}  // namespace nines
