// WhatIfState: computes a model's signals and numbers in a hypothetical state, without simulating.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "engine/contract/model.hpp"

namespace nines {

/// Starts with all components up and new. Reactions do not run, so cells keep their initial values.
class WhatIfState final : public StateView {
 public:
  explicit WhatIfState(const Model& model)
      : StateView(model), model_(model), state_(model.initial_state) {}

  void set_down(ComponentId component, bool down);
  /// Marks the mode as failed, and its component as down if the mode's effect is `down`.
  void fail(ModeId mode);
  /// Sets the cell that `flag` tests to 0.
  void clear_flag(SignalId flag);

  double number(EvaluationId id, std::size_t i) const override { return numbers(id)[i]; }
  const std::vector<double>& numbers(EvaluationId id) const;

 protected:
  const State& state() const override { return state_; }
  bool read_signal(SignalId id) const override;

 private:
  struct EvaluationResult {
    std::vector<std::uint8_t> outputs;
    std::vector<double> numbers;
  };
  const EvaluationResult& evaluate(std::uint32_t evaluation) const;

  const Model& model_;
  State state_;
  /// By evaluation; cleared on any change.
  mutable std::map<std::uint32_t, EvaluationResult> cache_;
};

}  // namespace nines
