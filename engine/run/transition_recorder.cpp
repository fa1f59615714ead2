#include "engine/run/transition_recorder.hpp"

#include <algorithm>
#include <tuple>
#include <vector>

#include "engine/base/check.hpp"

namespace nines {
namespace {

/// Adds up the changes of each index, and drops those that cancel out.
void reduce_to_net_changes(std::vector<StateChange>& changes) {
  std::ranges::sort(changes, {}, &StateChange::index);
  std::size_t count = 0;
  for (std::size_t i = 0; i < changes.size();) {
    StateChange net = changes[i++];
    while (i < changes.size() && changes[i].index == net.index) net.amount += changes[i++].amount;
    if (net.amount != 0) changes[count++] = net;
  }
  changes.resize(count);
}

}  // namespace

Simulator::TransitionRecorder::TransitionRecorder(Simulator& simulator)
    : ReactionContext(simulator.model_, &simulator.state_),
      simulator_(simulator),
      record_(simulator.record_) {
  record_.actions.clear();
  for (std::vector<StateChange>& changes : record_.changes) changes.clear();
  record_.choices.clear();
  record_.is_repeatable = true;
  simulator_.recorded_numbers_.clear();
  simulator_.is_recording_ = true;
}

void Simulator::TransitionRecorder::perform(const RecordedAction& action) {
  record(action);
  simulator_.perform(action);
}

std::size_t Simulator::TransitionRecorder::choose(std::span<const double> weights) {
  const std::size_t outcome = simulator_.choose(weights);
  const ReactionId reaction = simulator_.current_reaction_;
  const std::uint32_t draw_number = simulator_.draws_in_event_by_reaction_[index(reaction)].draws;
  record_.choices.push_back({reaction, draw_number - 1, {weights.begin(), weights.end()}, outcome});
  record({Kind::skip_choice});
  return outcome;
}

const TransitionRecord& Simulator::TransitionRecorder::finish(std::size_t wake_count) {
  reduce_to_net_changes(record_.changes[StateChange::kVariable]);
  reduce_to_net_changes(record_.changes[StateChange::kSignal]);
  for (const StateChange flip : record_.changes[StateChange::kSignal]) add_effects_of_flip(flip);
  reduce_to_net_changes(record_.changes[StateChange::kGateSum]);
  add_changed_numbers();
  record_.new_state_hash = simulator_.state_hash_;
  record_.wake_count = wake_count;
  return record_;
}

void Simulator::TransitionRecorder::add_effects_of_flip(StateChange flip) {
  const Model& model = simulator_.model_;
  DCHECK(flip.amount == 1 || flip.amount == -1, "signal {} changes by {}",
         model.signals[flip.index].name, flip.amount);
  for (const Signal::GateLink link : model.reader_gates_by_signal[flip.index])
    record_.changes[StateChange::kGateSum].push_back({link.gate, flip.amount * link.weight});
  for (const Signal::FunctionLink link : model.reader_functions_by_signal[flip.index]) {
    record_.changes[StateChange::kFunctionInput].push_back(
        {link.function, static_cast<std::int32_t>(link.bit)});
  }
  const Signal& signal = model.signals[flip.index];
  if (signal.kind == Signal::Kind::signal_function)
    record({Kind::flip_function_output, {signal.producer_index, signal.output_index}});
}

void Simulator::TransitionRecorder::add_changed_numbers() {
  std::vector<RecordedNumber>& numbers = simulator_.recorded_numbers_;
  std::ranges::sort(numbers, [](const RecordedNumber& a, const RecordedNumber& b) {
    return std::tie(a.function, a.index, a.order) < std::tie(b.function, b.index, b.order);
  });
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    const RecordedNumber& number = numbers[i];
    if (i > 0 && numbers[i - 1].function == number.function && numbers[i - 1].index == number.index)
      continue;
    const double value = simulator_.functions_[number.function].numbers()[number.index];
    if (value != number.old_value)
      record({Kind::set_function_number, {number.function, number.index}, {}, {value}});
  }
}

}  // namespace nines
