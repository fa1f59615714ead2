// How the Simulator leaves guarded gates out of the propagation of signals.
#include <algorithm>
#include <utility>

#include "engine/contract/guarded_gate.hpp"
#include "engine/run/simulator.hpp"

namespace nines {

void Simulator::find_guarded_gates() {
  for (std::size_t g = 0; g < model_.gates.size(); ++g) {
    const Gate& gate = model_.gates[g];
    if (!is_guarded(model_, gate)) continue;
    guarded_inputs_.resize(model_.gates.size());
    guarded_inputs_[g].signal = gate.inputs[1].signal;
    const std::uint32_t v = model_.signals[index(gate.inputs[0].signal)].producer_index;
    if (!std::exchange(variables_[v].has_guards, true))
      variables_with_guards_.push_back(VariableId(v));
  }
  if (guarded_inputs_.empty()) return;
  Signal::GateLink* const links = gate_links_.data();
  for (std::size_t s = 0; s < signals_.size(); ++s) {
    const Signal::GateLink* const end = std::remove_if(
        links + signals_[s].gate_links_begin, links + signals_[s].gate_links_end,
        [&](Signal::GateLink link) { return index(guarded_inputs_[link.gate].signal) == s; });
    signals_[s].gate_links_end = static_cast<std::uint32_t>(end - links);
  }
  open_guards();
  // A recorded transition would miss the changes to `gate_links_`.
  transition_cache_.disable();
}

void Simulator::set_guard(SignalId guard, bool is_open) {
  if (guard == kNone<SignalId>) return;
  const SignalInfo& readers = signals_[index(guard)];
  for (std::uint32_t p = readers.gate_links_begin; p < readers.gate_links_end; ++p) {
    const std::uint32_t gate = gate_links_[p].gate;
    GuardedInput& input = guarded_inputs_[gate];
    if (input.signal == kNone<SignalId>) continue;
    std::uint32_t& end = signals_[index(input.signal)].gate_links_end;
    if (is_open) {
      input.link = end++;
      gate_links_[input.link] = {gate, 1};
      state_.gate_input_sums[gate] = int{value(guard)} + int{value(input.signal)};
    } else {
      const Signal::GateLink last = gate_links_[--end];
      gate_links_[input.link] = last;
      guarded_inputs_[last.gate].link = input.link;
    }
  }
}

/// Call before the state is replaced, and `open_guards` afterwards.
void Simulator::close_guards() {
  for (const VariableId id : variables_with_guards_)
    set_guard(variables_[index(id)].flag_for(variable(id)), false);
}

void Simulator::open_guards() {
  for (const VariableId id : variables_with_guards_)
    set_guard(variables_[index(id)].flag_for(variable(id)), true);
}

}  // namespace nines
