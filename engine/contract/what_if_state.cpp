#include "engine/contract/what_if_state.hpp"

#include "engine/contract/signal_value.hpp"

namespace nines {

void WhatIfState::set_down(ComponentId component, bool down) {
  state_.down_counts[index(component)] = down ? 1 : 0;
  cache_.clear();
}

void WhatIfState::fail(ModeId mode) {
  state_.mode_failed[index(mode)] = 1;
  const Mode& definition = model_.modes[index(mode)];
  if (definition.effect == FailureEffect::down) state_.down_counts[index(definition.component)] = 1;
  cache_.clear();
}

void WhatIfState::clear_flag(SignalId flag) {
  state_.cells[model_.signals[index(flag)].source_index] = 0;
  cache_.clear();
}

bool WhatIfState::read_signal(SignalId id) const {
  return compute_signal_value(
      model_, state_, id, [this](SignalId other) { return value(other); },
      [this](std::uint32_t row, std::uint32_t i) { return evaluate(row).outputs[i] != 0; });
}

const std::vector<double>& WhatIfState::numbers(EvaluationId id) const {
  return evaluate(static_cast<std::uint32_t>(id)).numbers;
}

const WhatIfState::EvaluationResult& WhatIfState::evaluate(std::uint32_t evaluation) const {
  const auto cached = cache_.find(evaluation);
  if (cached != cache_.end()) return cached->second;
  const Evaluation& definition = model_.evaluations[evaluation];
  EvaluationResult result{std::vector<std::uint8_t>(definition.outputs.size()),
                          std::vector<double>(definition.number_count)};
  const auto pattern = input_pattern(definition, [this](SignalId signal) { return value(signal); });
  definition.function(pattern.data(), result.outputs.data(), result.numbers.data());
  return cache_.emplace(evaluation, std::move(result)).first->second;
}

}  // namespace nines
