// WhatIfState: computes a model's signals and numbers in a hypothetical state, without simulating.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "engine/contract/model.hpp"

namespace nines {

/// Starts with all components up and new. Reactions do not run, so variables keep initial values.
class WhatIfState final : public StateView {
 public:
  explicit WhatIfState(const Model& model)
      : StateView(model), model_(model), state_(model.initial_state) {}

  void set_down(ComponentId component, bool down);
  /// Marks the mode as failed, and its component as down if the mode's effect is `down`.
  void fail(FailureModeId mode);
  /// Sets the state variable that the signal `flag` tests to 0.
  void clear_flag(SignalId flag);

  double numeric_output(SignalFunctionId id, std::size_t i) const override {
    return numeric_outputs(id)[i];
  }
  const std::vector<double>& numeric_outputs(SignalFunctionId id) const;

 protected:
  const State& state() const override { return state_; }
  bool read_signal(SignalId id) const override;

 private:
  struct FunctionOutputs {
    std::vector<std::uint8_t> outputs;
    std::vector<double> numeric_outputs;
  };
  const FunctionOutputs& evaluate_function(std::uint32_t function) const;

  const Model& model_;
  State state_;
  /// A cache, cleared on any change of state.
  mutable std::map<std::uint32_t, FunctionOutputs> outputs_by_function_;
};

}  // namespace nines
