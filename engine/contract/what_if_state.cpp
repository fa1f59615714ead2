#include "engine/contract/what_if_state.hpp"

#include "engine/contract/signal_value.hpp"

namespace nines {

void WhatIfState::set_down(ComponentId component, bool down) {
  state_.down_reason_counts[index(component)] = down ? 1 : 0;
  outputs_by_function_.clear();
}

void WhatIfState::fail(FailureModeId mode) {
  state_.mode_failed[index(mode)] = 1;
  const FailureMode& definition = model_.failure_modes[index(mode)];
  if (definition.effect == FailureEffect::down)
    state_.down_reason_counts[index(definition.component)] = 1;
  outputs_by_function_.clear();
}

void WhatIfState::clear_flag(SignalId flag) {
  state_.variables[model_.signals[index(flag)].producer_index] = 0;
  outputs_by_function_.clear();
}

bool WhatIfState::read_signal(SignalId id) const {
  return compute_signal_value(
      model_, state_, id, [this](SignalId other) { return value(other); },
      [this](std::uint32_t function_index, std::uint32_t i) {
        return evaluate_function(function_index).outputs[i] != 0;
      });
}

const std::vector<double>& WhatIfState::numeric_outputs(SignalFunctionId id) const {
  return evaluate_function(static_cast<std::uint32_t>(id)).numeric_outputs;
}

const WhatIfState::FunctionOutputs& WhatIfState::evaluate_function(std::uint32_t function) const {
  const auto cached = outputs_by_function_.find(function);
  if (cached != outputs_by_function_.end()) return cached->second;
  const SignalFunction& definition = model_.signal_functions[function];
  FunctionOutputs result{std::vector<std::uint8_t>(definition.outputs.size()),
                         std::vector<double>(definition.numeric_output_count)};
  const auto input_bits =
      pack_input_bits(definition, [this](SignalId signal) { return value(signal); });
  definition.compute(input_bits.data(), result.outputs.data(), result.numeric_outputs.data());
  return outputs_by_function_.emplace(function, std::move(result)).first->second;
}

}  // namespace nines
