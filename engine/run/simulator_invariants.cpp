// Compares all that the Simulator updates incrementally with a new computation from its state.
#include <algorithm>
#include <cmath>

#include "engine/run/simulator.hpp"

namespace nines {

void Simulator::check_invariants() const {
  CHECK(wake_queue_.empty() && stale_functions_.empty() &&
            flipped_signals_with_listeners_.empty() && !is_recording_ && !is_replaying_,
        "an event at {} s is unfinished", state_.now_s);
  for (std::uint32_t c = 0; c < model_.components.size(); ++c) check_component(c);
  for (std::uint32_t s = 0; s < model_.signals.size(); ++s) check_signal(s);
  for (std::uint32_t f = 0; f < functions_.size(); ++f) check_function(f);
  CHECK(state_hash_.value() == DiscreteStateHash(model_, state_).value(),
        "the hash has missed a change before {} s", state_.now_s);
  for (std::uint32_t i = 0; i < state_.scheduled_events.size(); ++i) {
    const double time_s = fire_time_s(state_.scheduled_events[i], state_.clock_speeds[i]);
    const double queued_s = event_queue_.scheduled_time_s(EventSourceId(i));
    CHECK(queued_s == time_s && time_s >= state_.now_s,
          "at {} s, {} is due at {} s and queued for {} s", state_.now_s,
          model_.event_source_name(EventSourceId(i)), time_s, queued_s);
  }
}

void Simulator::check_component(std::uint32_t c) const {
  const Component& component = model_.components[c];
  const double speed = is_up(ComponentId(c)) ? state_.aging_speeds[c] : 0.0;
  int down_modes = 0;
  for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
       ++m) {
    if (state_.mode_failed[m] != 0) {
      down_modes += failure_modes_[m].takes_component_down ? 1 : 0;
      continue;
    }
    CHECK(state_.scheduled_events[m].is_pending() && state_.clock_speeds[m] == speed,
          "{} does not age at speed {}", model_.failure_modes[m].name, speed);
  }
  const bool has_restart = component.restart_source != kNone<EventSourceId> &&
                           state_.scheduled_events[index(component.restart_source)].is_pending();
  CHECK(has_restart == (state_.is_restarting[c] != 0) && !(has_restart && down_modes > 0),
        "the restart of {} does not match its state", component.name);
  CHECK(state_.down_reason_counts[c] == (has_restart ? 1 : down_modes),
        "{} has {} down reasons and {} failed modes", component.name, state_.down_reason_counts[c],
        down_modes);
}

void Simulator::check_signal(std::uint32_t s) const {
  const Signal& signal = model_.signals[s];
  const std::uint32_t i = signal.producer_index;
  bool expected = false;
  switch (signal.kind) {
    case Signal::Kind::signal_function:
      return;  // see `check_function`
    case Signal::Kind::component:
      expected = is_up(ComponentId(i));
      break;
    case Signal::Kind::mode:
      expected = !has_failed(FailureModeId(i));
      break;
    case Signal::Kind::flag:
      expected =
          model_.variables[i].flag_signals[signal.output_index].is_true_for(state_.variables[i]);
      break;
    case Signal::Kind::gate: {
      const Gate& gate = model_.gates[i];
      std::int32_t sum = 0;
      for (const Gate::Input& input : gate.inputs) sum += value(input.signal) ? input.weight : 0;
      const bool is_closed = !guarded_inputs_.empty() &&
                             guarded_inputs_[i].signal != kNone<SignalId> &&
                             !value(gate.inputs[0].signal);
      CHECK(is_closed || state_.gate_input_sums[i] == sum, "gate {} has the sum {} instead of {}",
            signal.name, state_.gate_input_sums[i], sum);
      expected = sum >= gate.threshold;
    }
  }
  CHECK(value(SignalId(s)) == expected, "signal {} is not {}", signal.name, expected);
}

/// Catches a wrong cache entry, a wrong replay, and an evaluator that depends on its history.
void Simulator::check_function(std::uint32_t f) const {
  const SignalFunction& function = model_.signal_functions[f];
  const auto inputs = pack_input_bits(function, [this](SignalId id) { return value(id); });
  CHECK(std::equal(inputs.begin(), inputs.end(), functions_[f].input_bits()),
        "{} has missed a change of an input", function.name);
  std::vector<std::uint8_t> outputs(function.outputs.size());
  std::vector<double> numbers(function.numeric_output_count);
  function.compute(inputs.data(), outputs.data(), numbers.data());
  for (std::size_t i = 0; i < outputs.size(); ++i) {
    CHECK(value(function.outputs[i]) == (outputs[i] != 0), "signal {} of {} is out of date", i,
          function.name);
  }
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    const double number = functions_[f].numbers()[i];
    CHECK(number == numbers[i] || (std::isnan(number) && std::isnan(numbers[i])),
          "number {} of {} is {} instead of {}", i, function.name, number, numbers[i]);
  }
}

}  // namespace nines
