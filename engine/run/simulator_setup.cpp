// The Simulator's constructor: derives the event loop's lookup tables from the model.
#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/run/simulator.hpp"

namespace nines {

Simulator::Simulator(const Model& model, SimulatorOptions options, std::vector<Observer*> observers,
                     EventObserver* event_observer)
    : ReactionContext(model, &state_),
      model_(model),
      options_(options),
      observers_(std::move(observers)),
      event_observer_(event_observer),
      state_(model.initial_state),
      event_queue_(model.event_source_count()),
      durations_(model, simd_kernels(options.simd_width), options.seed, options.typical_horizon_s,
                 options.failure_acceleration),
      flip_log_(model.signals.size()),
      draws_in_event_by_reaction_(model.reactions.size()),
      reported_signal_values_(model.signals.size()),
      last_flip_cause_by_signal_(model.signals.size(), kNone<EventSourceId>),
      level_timers_by_fluid_(model.fluids.size()) {
  for (std::uint32_t i = 0; i < model.distributions.size(); ++i) {
    distributions_.push_back(
        {model.distributions[i].get(), model.timer_dispatcher_of(DistributionId(i))});
  }
  for (const auto& reaction : model.reactions) {
    wake_coalescing_by_reaction_.push_back(reaction.coalesce_wakes ? WakeCoalescing::idle
                                                                   : WakeCoalescing::off);
  }
  build_failure_mode_table();
  build_signal_tables();
  build_variable_table();
  find_guarded_gates();
  select_fast_path_modes();
  functions_.reserve(model.signal_functions.size());
  for (const SignalFunction& function : model.signal_functions) {
    functions_.emplace_back(function);
    initial_function_inputs_.push_back(pack_input_bits(
        function, [&](SignalId id) { return model.initial_state.signal_values[index(id)] != 0; }));
  }
  wake_queue_.reserve(64);
}

void Simulator::build_failure_mode_table() {
  for (std::size_t i = 0; i < model_.failure_modes.size(); ++i) {
    const FailureMode& mode = model_.failure_modes[i];
    const Component& component = model_.components[index(mode.component)];
    const auto hash_of = [&](bool is_repair) {
      return causal_chain_of_mode(model_, FailureModeId(static_cast<std::uint32_t>(i)), 0,
                                  is_repair)
          .causal_path_hash;
    };
    failure_modes_.push_back({.causal_path_hashes = {hash_of(false), hash_of(true)},
                              .distributions = {mode.lifetime, mode.repair_time},
                              .component = static_cast<std::uint32_t>(mode.component),
                              .signal = static_cast<std::uint32_t>(component.up_signal),
                              .not_failed_signal = mode.not_failed_signal,
                              .has_listeners = !model_.mode_watchers[i].empty() ||
                                               mode.not_failed_signal != kNone<SignalId>,
                              .has_initial_age = mode.initial_age_s > 0,
                              .takes_component_down = mode.effect == FailureEffect::down,
                              .is_repaired_at_once = mode.repair_start == RepairStart::immediate,
                              .keeps_age_after_repair = mode.keeps_age_after_repair,
                              .repair_depends_on_start_time =
                                  model_.distribution(mode.repair_time).depends_on_start_time()});
  }
}

std::uint8_t Simulator::observer_bits_of(SignalId signal) const {
  if (!model_.signals[index(signal)].is_observed) return 0;
  CHECK(observers_.size() <= 8, "{} observers", observers_.size());
  unsigned bits = 0;
  for (std::size_t i = 0; i < observers_.size(); ++i)
    bits |= observers_[i]->wants_signal(signal) ? 1U << i : 0U;
  return static_cast<std::uint8_t>(bits);
}

void Simulator::build_signal_tables() {
  gate_links_ = model_.reader_gates_by_signal.items;
  signals_.reserve(model_.signals.size());
  gates_.reserve(model_.gates.size());
  for (std::size_t i = 0; i < model_.signals.size(); ++i) {
    const std::uint8_t observer_bits = observer_bits_of(SignalId(static_cast<std::uint32_t>(i)));
    signals_.push_back({model_.reader_gates_by_signal.offsets[i],
                        model_.reader_gates_by_signal.offsets[i + 1],
                        !model_.reader_functions_by_signal[i].empty(),
                        observer_bits != 0 || !model_.signal_watchers[i].empty(), observer_bits});
  }
  for (const Gate& gate : model_.gates) {
    gates_.push_back({gate.threshold, static_cast<std::uint32_t>(gate.output_signal),
                      sole_reader_of(index(gate.output_signal))});
  }
}

void Simulator::build_variable_table() {
  for (const StateVariable& variable : model_.variables) {
    variables_.push_back({variable.min, variable.max, variable.nonzero_flag,
                          static_cast<std::uint32_t>(variable.flag_by_value.size()),
                          variable.flag_by_value.data(),
                          !model_.variable_watchers[variables_.size()].empty()});
  }
}

Simulator::SoleSignalReader Simulator::sole_reader_of(std::size_t signal) const {
  using Kind = SoleSignalReader::Kind;
  const auto gates = model_.reader_gates_by_signal[signal];
  const auto functions = model_.reader_functions_by_signal[signal];
  if (signals_[signal].has_listeners || gates.size() + functions.size() > 1) return {};
  if (!gates.empty()) return {gates[0].gate, 0, gates[0].weight == 1 ? Kind::gate : Kind::other};
  if (functions.empty()) return {0, 0, Kind::none};
  const SignalFunction& function = model_.signal_functions[functions[0].function];
  const auto bit = static_cast<std::uint16_t>(functions[0].bit);
  if (function.numeric_output_count > 0 || function.outputs.size() >= 64 || bit != functions[0].bit)
    return {};
  return {functions[0].function, bit, Kind::signal_function};
}

void Simulator::select_fast_path_modes() {
  constexpr double kMaxEventsDuringRepair = 0.7;  // then half of the repairs come first
  const double events_per_s = model_.expected_events_per_s();
  for (std::size_t i = 0; i < failure_modes_.size(); ++i) {
    const ModeInfo& info = failure_modes_[i];
    const FailureMode& mode = model_.failure_modes[i];
    fast_path_modes_.push_back(
        {.component = info.component,
         .signal = info.signal,
         .reader = sole_reader_of(info.signal),
         .distribution_xor =
             static_cast<std::uint32_t>(index(mode.lifetime) ^ index(mode.repair_time)),
         // Constant lifetimes are excluded: the fast path does not record simultaneous failures.
         .is_eligible = model_.is_independent_renewal(model_.components[info.component]) &&
                        mode.effect == FailureEffect::down && !info.has_listeners &&
                        model_.distribution(mode.lifetime).cv() > 0,
         .is_often_repaired_first =
             events_per_s * model_.distribution(mode.repair_time).mean() < kMaxEventsDuringRepair});
  }
}

}  // namespace nines
