#include "engine/run/addresses.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"
#include "engine/random/random.hpp"

namespace nines {
namespace {

/// Separates the draws of an equilibrium start from those of later lifetimes.
constexpr std::uint64_t kEquilibriumStream = stable_hash("equilibrium");

std::uint64_t slot_stream(const Model& model, SlotId slot) {
  const std::size_t i = index(slot);
  const std::size_t restarts = model.restartable_components.size();
  if (i < model.modes.size()) return model.modes[i].random_stream;
  if (i < model.modes.size() + restarts) return model.restart_streams[i - model.modes.size()];
  return model.timers[i - model.modes.size() - restarts].random_stream;
}

}  // namespace

CausalChain chain_of_mode(const Model& model, ModeId mode, std::uint32_t draw_index,
                          bool is_repair) {
  return {model.slot(mode), draw_index,
          hash_mix(model.modes[index(mode)].random_stream, is_repair ? 1 : 0)};
}

CausalChain chain_of_timer(const Model& model, const State& state, SlotId slot) {
  const TimerState& timer = state.timers[index(slot) - model.modes.size()];
  const std::size_t first_timer_slot = model.modes.size() + model.restartable_components.size();
  const bool is_spontaneous = index(slot) >= first_timer_slot &&
                              model.timers[index(slot) - first_timer_slot].is_spontaneous;
  return {is_spontaneous ? slot : timer.root_cause, state.slots[index(slot)].draw_index,
          timer.path_hash};
}

void assign_draw_address(const Model& model, State& state, SlotId slot, const CausalChain& chain) {
  Slot& s = state.slots[index(slot)];
  TimerState& timer = state.timers[index(slot) - model.modes.size()];
  // A timer that no failure started, such as a scheduled one, is its own root cause.
  const SlotId root_cause = chain.root_cause != kNone<SlotId> ? chain.root_cause : slot;
  const bool is_same_event = timer.start_event_hash == chain.path_hash &&
                             timer.root_cause == root_cause && s.draw_index == chain.draw_index;
  timer.repeat_count = is_same_event ? timer.repeat_count + 1 : 0;
  timer.start_event_hash = chain.path_hash;
  timer.root_cause = root_cause;
  timer.path_hash =
      hash_mix(hash_mix(slot_stream(model, slot), chain.path_hash), timer.repeat_count);
  s.draw_index = chain.draw_index;
}

double slot_uniform(const Model& model, std::uint64_t seed, const State& state, SlotId slot) {
  const Slot& s = state.slots[index(slot)];
  if (index(slot) < model.modes.size()) {
    const std::uint64_t stream = slot_stream(model, slot);
    const UniformPair uniforms =
        draw_uniforms(seed, {stream_in_branch(stream, state.branch), state.run, s.draw_index});
    return state.mode_failed[index(slot)] == 0 ? uniforms.first : uniforms.second;
  }
  const std::uint64_t path_hash = state.timers[index(slot) - model.modes.size()].path_hash;
  return draw_uniforms(seed, {stream_in_branch(path_hash, state.branch), state.run, s.draw_index})
      .first;
}

std::optional<double> cycle_phase(const State& state, SlotId since, double cycle_s) {
  const Slot& slot = state.slots[index(since)];
  const double cycles =
      (state.now_s - slot.since_s - slot.remaining_s / state.slot_speeds[index(since)]) / cycle_s;
  if (cycles >= 1.0) return std::nullopt;
  return std::max(cycles, 0x1p-53);
}

double choice_uniform(std::uint64_t seed, const State& state, std::uint64_t reaction_stream,
                      const CausalChain& chain, std::uint32_t draw_number) {
  const std::uint64_t stream = hash_mix(hash_mix(reaction_stream, chain.path_hash), draw_number);
  return draw_uniforms(seed, {stream_in_branch(stream, state.branch), state.run, chain.draw_index})
      .first;
}

InitialPhase draw_initial_phase(const Model& model, std::uint64_t seed, const State& state,
                                ModeId id, bool equilibrium) {
  const Mode& mode = model.modes[index(id)];
  const Distribution& lifetime = model.distribution(mode.lifetime);
  const std::uint64_t stream = stream_in_branch(mode.random_stream, state.branch);
  if (!equilibrium || !model.is_independent_renewal(model.components[index(mode.component)])) {
    const double u = draw_uniforms(seed, {stream, state.run, 0}).first;
    return {false, mode.initial_age_s, lifetime.draw_residual(mode.initial_age_s, u)};
  }
  const double mean_lifetime_s = lifetime.mean();
  if (std::isinf(mean_lifetime_s)) return {false, 0.0, mean_lifetime_s};
  const Distribution& repair_time = model.distribution(mode.repair_time);
  const double availability = mean_lifetime_s / (mean_lifetime_s + repair_time.mean());
  // One uniform number gives both the state and, rescaled, the age. In a stationary renewal
  // process, the age has the same distribution as the remaining time.
  const UniformPair uniforms =
      draw_uniforms(seed, {hash_mix(stream, kEquilibriumStream), state.run, 0});
  const bool failed = uniforms.first >= availability;
  const double u = failed ? (uniforms.first - availability) / (1.0 - availability)
                          : uniforms.first / availability;
  const Distribution& distribution = failed ? repair_time : lifetime;
  const double age_s = distribution.draw_equilibrium(std::clamp(u, 0x1p-53, 1.0 - 0x1p-53));
  return {failed, age_s, distribution.draw_residual(age_s, uniforms.second)};
}

void advance_slot(Slot& slot, double speed, double now_s) {
  const double elapsed_s = (now_s - slot.since_s) * speed;
  slot.age_s += elapsed_s;
  slot.remaining_s = std::max(0.0, slot.remaining_s - elapsed_s);
  slot.since_s = now_s;
}

bool is_new_root_cause(const Model& model, ModeId mode, SlotId root_cause) {
  const bool has_root_cause = root_cause != kNone<SlotId> &&
                              index(root_cause) < model.modes.size() &&
                              model.modes[index(root_cause)].is_root_cause;
  return model.modes[index(mode)].is_root_cause && !has_root_cause;
}

void retain_age(const Model& model, State& state, std::size_t mode) {
  state.retained_ages_s.resize(model.modes.size());
  Slot slot = state.slots[mode];
  advance_slot(slot, state.slot_speeds[mode], state.now_s);
  state.retained_ages_s[mode] += slot.age_s;
}

std::size_t pick_weighted(std::span<const double> weights, double u) {
  double total = 0.0;
  for (const double weight : weights) {
    CHECK(weight >= 0, "weight {}", weight);
    total += weight;
  }
  CHECK(total > 0, "a choice among {} weights that add up to 0", weights.size());
  double remaining = u * total;
  std::size_t last = 0;
  for (std::size_t i = 0; i < weights.size(); ++i) {
    if (weights[i] == 0) continue;
    last = i;
    if (remaining < weights[i]) return i;
    remaining -= weights[i];
  }
  return last;
}

}  // namespace nines
