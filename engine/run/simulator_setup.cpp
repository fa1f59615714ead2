// The Simulator's constructor: derives the event loop's lookup tables from the model.
#include <algorithm>
#include <utility>

#include "engine/run/simulator.hpp"

namespace nines {

Simulator::Simulator(const Model& model, SimulatorOptions options, std::vector<Observer*> observers,
                     EventObserver* event_observer)
    : Context(model, &state_),
      model_(model),
      options_(options),
      kernels_(simd_kernels(options.simd_width)),
      observers_(std::move(observers)),
      event_observer_(event_observer),
      state_(model.initial_state),
      event_queue_(model.slot_count(), 1.0 / model.events_per_s(), options.typical_horizon_s),
      draw_counts_(model.reactions.size()),
      is_stale_(model.evaluations.size()),
      reported_signals_(model.signals.size()),
      flip_causes_(model.signals.size(), kNone<SlotId>),
      crossing_timers_(model.fluids.size()) {
  for (const DistributionPtr& distribution : model.distributions)
    distributions_.push_back(distribution.get());
  for (const auto& reaction : model.reactions) {
    coalescing_.push_back(reaction.coalesce_wakes ? Coalescing::idle : Coalescing::off);
  }
  build_mode_table();
  allocate_draw_buffers();
  build_signal_tables();
  select_fast_modes();
  for (const Evaluation& evaluation : model.evaluations) {
    caches_.emplace_back(evaluation);
    reported_numbers_.emplace_back(evaluation.number_count);
    const bool is_watched = !model.number_watchers[caches_.size() - 1].empty();
    watched_numbers_.emplace_back(is_watched ? evaluation.number_count : 0);
    first_output_words_.push_back(0);
    initial_patterns_.push_back(input_pattern(evaluation, [&](SignalId id) {
      return model.initial_state.signal_values[index(id)] != 0;
    }));
  }
  wakes_.reserve(64);
  dirty_signals_.reserve(model.signals.size());
}

void Simulator::build_mode_table() {
  for (std::size_t i = 0; i < model_.modes.size(); ++i) {
    const Mode& mode = model_.modes[i];
    const Component& component = model_.components[index(mode.component)];
    ModeInfo row;
    row.component = static_cast<std::uint32_t>(mode.component);
    row.signal = static_cast<std::uint32_t>(component.signal);
    row.distributions[0] = mode.lifetime;
    row.distributions[1] = mode.repair_time;
    row.has_listeners = !model_.mode_watchers[i].empty() || mode.signal != kNone<SignalId>;
    const double cycle_s =
        model_.distribution(mode.lifetime).mean() + model_.distribution(mode.repair_time).mean();
    row.draws_in_batches = kernels_.name != "scalar" || options_.typical_horizon_s > 6.0 * cycle_s;
    row.has_initial_age = mode.initial_age_s > 0;
    modes_.push_back(row);
    streams_.push_back(mode.random_stream);
  }
}

void Simulator::allocate_draw_buffers() {
  const std::size_t padded = (modes_.size() + 7) / 8 * 8;
  streams_.resize(padded, 0);
  buffered_draws_.resize(modes_.size());
  // Draw a little more than the mean: running out costs a whole batch, a spare draw very little.
  const double events_per_mode =
      modes_.empty()
          ? 0.0
          : model_.events_per_s() * options_.typical_horizon_s / static_cast<double>(modes_.size());
  initial_draw_count_ =
      2 * static_cast<std::uint32_t>(std::clamp(0.65 * events_per_mode + 2.0,
                                                0.5 * kMinInitialDraws, 0.5 * kMaxInitialDraws));
  hot_stride_ = sizeof(FastMode) + initial_draw_count_ * sizeof(double);
  hot_data_.resize(hot_stride_ * modes_.size() / sizeof(CacheLine) + 1);
  batches_.resize(modes_.size());
  uniform_scratch_.resize(2 * padded);

  for (std::size_t kind = 0; kind < 2; ++kind) {
    for (std::size_t i = 0; i < modes_.size();) {
      const std::size_t begin = i;
      const Distribution* const distribution =
          distributions_[index(modes_[begin].distributions[kind])];
      while (i < modes_.size() &&
             distributions_[index(modes_[i].distributions[kind])] == distribution)
        ++i;
      same_distribution_ranges_[kind].push_back({begin, i, distribution});
    }
  }
}

void Simulator::build_signal_tables() {
  gate_links_ = model_.gate_links.items;
  pattern_bits_ = model_.pattern_bits.items;
  for (const Gate& gate : model_.gates) {
    gates_.push_back({gate.threshold, static_cast<std::uint32_t>(gate.signal)});
  }
  for (std::size_t i = 0; i < model_.signals.size(); ++i) {
    const SignalInfo row{model_.gate_links.offsets[i], model_.gate_links.offsets[i + 1],
                         model_.pattern_bits.offsets[i], model_.pattern_bits.offsets[i + 1],
                         model_.signals[i].is_observed || !model_.signal_watchers[i].empty()};
    signals_.push_back(row);
    SoleReader reader;
    const std::uint32_t link_count = row.links_end - row.links_begin;
    const std::uint32_t bit_count = row.bits_end - row.bits_begin;
    if (!row.has_listeners && link_count + bit_count == 0) reader.kind = SoleReader::Kind::none;
    if (!row.has_listeners && link_count == 1 && bit_count == 0) {
      const Signal::GateLink& link = gate_links_[row.links_begin];
      if (link.weight == 1) reader = {SoleReader::Kind::gate, link.gate, 0};
    }
    const Signal::PatternBit bit =
        bit_count == 1 ? pattern_bits_[row.bits_begin] : Signal::PatternBit{};
    const bool fits_one_word = bit_count == 1 &&
                               model_.evaluations[bit.evaluation].number_count == 0 &&
                               model_.evaluations[bit.evaluation].outputs.size() < 64;
    if (!row.has_listeners && link_count == 0 && fits_one_word) {
      reader = {SoleReader::Kind::pattern_bit, bit.evaluation, bit.bit};
    }
    sole_readers_.push_back(reader);
  }
}

void Simulator::select_fast_modes() {
  for (std::size_t i = 0; i < modes_.size(); ++i) {
    const ModeInfo& mode = modes_[i];
    FastMode row;
    // Fixed lifetimes can end simultaneously, which only the general path records.
    if (model_.is_independent_renewal(model_.components[mode.component]) &&
        model_.modes[i].effect == FailureEffect::down && !mode.has_listeners &&
        model_.distribution(model_.modes[i].lifetime).cv() > 0) {
      row.component = mode.component;
      row.signal = mode.signal;
      row.distribution_xor =
          static_cast<std::uint32_t>(index(mode.distributions[0]) ^ index(mode.distributions[1]));
      const SoleReader& reader = sole_readers_[mode.signal];
      if (reader.kind == SoleReader::Kind::gate) row.sole_gate = reader.target;
    }
    new (hot_data(i)) FastMode(row);
  }
}

}  // namespace nines
