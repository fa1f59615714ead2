// The Simulator's constructor: derives the event loop's lookup tables from the model.
#include <algorithm>
#include <utility>

#include "engine/run/simulator.hpp"

namespace nines {

Simulator::Simulator(const Model& model, SimulatorOptions options, std::vector<Observer*> observers,
                     EventObserver* event_observer)
    : ReactionContext(model, &state_),
      model_(model),
      options_(options),
      simd_kernels_(simd_kernels(options.simd_width)),
      observers_(std::move(observers)),
      event_observer_(event_observer),
      state_(model.initial_state),
      event_queue_(model.event_source_count(), 1.0 / model.expected_events_per_s(),
                   options.typical_horizon_s),
      draws_in_event_by_reaction_(model.reactions.size()),
      is_function_stale_(model.signal_functions.size()),
      reported_signal_values_(model.signals.size()),
      last_flip_cause_by_signal_(model.signals.size(), kNone<EventSourceId>),
      level_timers_by_fluid_(model.fluids.size()) {
  for (const DistributionPtr& distribution : model.distributions)
    distributions_.push_back(distribution.get());
  for (const auto& reaction : model.reactions) {
    wake_coalescing_by_reaction_.push_back(reaction.coalesce_wakes ? WakeCoalescing::idle
                                                                   : WakeCoalescing::off);
  }
  build_failure_mode_table();
  allocate_draw_buffers();
  build_signal_tables();
  select_fast_path_modes();
  for (const SignalFunction& function : model.signal_functions) {
    function_caches_.emplace_back(function);
    reported_numeric_outputs_.emplace_back(function.numeric_output_count);
    const bool is_watched = !model.numeric_output_watchers[function_caches_.size() - 1].empty();
    numeric_outputs_seen_by_watchers_.emplace_back(is_watched ? function.numeric_output_count : 0);
    first_64_outputs_by_function_.push_back(0);
    initial_function_inputs_.push_back(pack_input_bits(
        function, [&](SignalId id) { return model.initial_state.signal_values[index(id)] != 0; }));
  }
  wake_queue_.reserve(64);
  unreported_signals_.reserve(model.signals.size());
}

void Simulator::build_failure_mode_table() {
  for (std::size_t i = 0; i < model_.failure_modes.size(); ++i) {
    const FailureMode& mode = model_.failure_modes[i];
    const Component& component = model_.components[index(mode.component)];
    ModeInfo info;
    info.component = static_cast<std::uint32_t>(mode.component);
    info.signal = static_cast<std::uint32_t>(component.up_signal);
    info.distributions[0] = mode.lifetime;
    info.distributions[1] = mode.repair_time;
    info.has_listeners =
        !model_.mode_watchers[i].empty() || mode.not_failed_signal != kNone<SignalId>;
    const double cycle_s =
        model_.distribution(mode.lifetime).mean() + model_.distribution(mode.repair_time).mean();
    info.draws_in_batches =
        simd_kernels_.name != "scalar" || options_.typical_horizon_s > 6.0 * cycle_s;
    info.has_initial_age = mode.initial_age_s > 0;
    failure_modes_.push_back(info);
    random_stream_by_mode_.push_back(mode.random_stream);
  }
}

void Simulator::allocate_draw_buffers() {
  const std::size_t padded = (failure_modes_.size() + 7) / 8 * 8;
  random_stream_by_mode_.resize(padded, 0);
  buffered_durations_.resize(failure_modes_.size());
  // Predraw slightly more durations than an average run needs: a refill costs a whole batch of
  // draws, whereas an unused duration costs very little.
  const double events_per_mode = failure_modes_.empty()
                                     ? 0.0
                                     : model_.expected_events_per_s() * options_.typical_horizon_s /
                                           static_cast<double>(failure_modes_.size());
  predrawn_durations_per_mode_ = 2 * static_cast<std::uint32_t>(std::clamp(
                                         0.65 * events_per_mode + 2.0, 0.5 * kMinPredrawnDurations,
                                         0.5 * kMaxPredrawnDurations));
  fast_path_bytes_per_mode_ = sizeof(FastPathMode) + predrawn_durations_per_mode_ * sizeof(double);
  fast_path_data_.resize(fast_path_bytes_per_mode_ * failure_modes_.size() / sizeof(CacheLine) + 1);
  draw_batch_by_mode_.resize(failure_modes_.size());
  uniform_scratch_.resize(2 * padded);

  for (std::size_t kind = 0; kind < 2; ++kind) {
    for (std::size_t i = 0; i < failure_modes_.size();) {
      const std::size_t begin = i;
      const Distribution* const distribution =
          distributions_[index(failure_modes_[begin].distributions[kind])];
      while (i < failure_modes_.size() &&
             distributions_[index(failure_modes_[i].distributions[kind])] == distribution)
        ++i;
      same_distribution_ranges_[kind].push_back({begin, i, distribution});
    }
  }
}

void Simulator::build_signal_tables() {
  gate_links_ = model_.reader_gates_by_signal.items;
  function_links_ = model_.reader_functions_by_signal.items;
  for (const Gate& gate : model_.gates) {
    gates_.push_back({gate.threshold, static_cast<std::uint32_t>(gate.output_signal)});
  }
  for (std::size_t i = 0; i < model_.signals.size(); ++i) {
    const SignalInfo info{model_.reader_gates_by_signal.offsets[i],
                          model_.reader_gates_by_signal.offsets[i + 1],
                          model_.reader_functions_by_signal.offsets[i],
                          model_.reader_functions_by_signal.offsets[i + 1],
                          model_.signals[i].is_observed || !model_.signal_watchers[i].empty()};
    signals_.push_back(info);
    SoleSignalReader reader;
    const std::uint32_t link_count = info.gate_links_end - info.gate_links_begin;
    const std::uint32_t function_link_count = info.function_links_end - info.function_links_begin;
    if (!info.has_listeners && link_count + function_link_count == 0)
      reader.kind = SoleSignalReader::Kind::none;
    if (!info.has_listeners && link_count == 1 && function_link_count == 0) {
      const Signal::GateLink& link = gate_links_[info.gate_links_begin];
      if (link.weight == 1) reader = {SoleSignalReader::Kind::gate, link.gate, 0};
    }
    const Signal::FunctionLink bit = function_link_count == 1
                                         ? function_links_[info.function_links_begin]
                                         : Signal::FunctionLink{};
    const bool fits_one_word = function_link_count == 1 &&
                               model_.signal_functions[bit.function].numeric_output_count == 0 &&
                               model_.signal_functions[bit.function].outputs.size() < 64;
    if (!info.has_listeners && link_count == 0 && fits_one_word) {
      reader = {SoleSignalReader::Kind::signal_function, bit.function, bit.bit};
    }
    sole_reader_by_signal_.push_back(reader);
  }
}

void Simulator::select_fast_path_modes() {
  for (std::size_t i = 0; i < failure_modes_.size(); ++i) {
    const ModeInfo& mode = failure_modes_[i];
    FastPathMode info;
    // Exclude constant lifetimes (cv = 0): the fast path does not record simultaneous failures.
    if (model_.is_independent_renewal(model_.components[mode.component]) &&
        model_.failure_modes[i].effect == FailureEffect::down && !mode.has_listeners &&
        model_.distribution(model_.failure_modes[i].lifetime).cv() > 0) {
      info.component = mode.component;
      info.signal = mode.signal;
      info.distribution_xor =
          static_cast<std::uint32_t>(index(mode.distributions[0]) ^ index(mode.distributions[1]));
      const SoleSignalReader& reader = sole_reader_by_signal_[mode.signal];
      if (reader.kind == SoleSignalReader::Kind::gate) info.sole_gate = reader.reader_index;
    }
    new (fast_path_data(i)) FastPathMode(info);
  }
}

}  // namespace nines
