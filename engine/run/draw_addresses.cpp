#include "engine/run/draw_addresses.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"
#include "engine/random/random.hpp"

namespace nines {
namespace {

/// Keeps the random draws of a steady-state start independent of those of later lifetimes.
constexpr std::uint64_t kEquilibriumStream = stable_hash("equilibrium");

std::uint64_t random_stream_of(const Model& model, EventSourceId source) {
  const std::size_t i = index(source);
  const std::size_t restarts = model.restartable_components.size();
  if (i < model.failure_modes.size()) return model.failure_modes[i].random_stream;
  if (i < model.failure_modes.size() + restarts)
    return model.restart_random_streams[i - model.failure_modes.size()];
  return model.timers[i - model.failure_modes.size() - restarts].random_stream;
}

}  // namespace

CausalChain causal_chain_of_mode(const Model& model, FailureModeId mode, std::uint32_t draw_index,
                                 bool is_repair) {
  return {model.event_source(mode), draw_index,
          hash_mix(model.failure_modes[index(mode)].random_stream, is_repair ? 1 : 0)};
}

CausalChain causal_chain_of_timer(const Model& model, const State& state, EventSourceId source) {
  const TimerProvenance& timer = state.timers[index(source) - model.failure_modes.size()];
  const std::size_t first_timer_source =
      model.failure_modes.size() + model.restartable_components.size();
  const bool is_root_cause = index(source) >= first_timer_source &&
                             model.timers[index(source) - first_timer_source].is_root_cause;
  return {is_root_cause ? source : timer.root_cause,
          state.scheduled_events[index(source)].draw_index, timer.causal_path_hash};
}

void assign_timer_random_key(const Model& model, State& state, EventSourceId source,
                             const CausalChain& chain) {
  ScheduledEvent& s = state.scheduled_events[index(source)];
  TimerProvenance& timer = state.timers[index(source) - model.failure_modes.size()];
  // A timer that no failure started, such as a scheduled one, is its own root cause.
  const EventSourceId root_cause =
      chain.root_cause != kNone<EventSourceId> ? chain.root_cause : source;
  const bool is_same_event = timer.start_event_hash == chain.causal_path_hash &&
                             timer.root_cause == root_cause && s.draw_index == chain.draw_index;
  timer.same_event_start_count = is_same_event ? timer.same_event_start_count + 1 : 0;
  timer.start_event_hash = chain.causal_path_hash;
  timer.root_cause = root_cause;
  timer.causal_path_hash =
      hash_mix(hash_mix(random_stream_of(model, source), chain.causal_path_hash),
               timer.same_event_start_count);
  s.draw_index = chain.draw_index;
}

double uniform_for_event(const Model& model, std::uint64_t seed, const State& state,
                         EventSourceId source) {
  const ScheduledEvent& s = state.scheduled_events[index(source)];
  if (index(source) < model.failure_modes.size()) {
    const std::uint64_t stream = random_stream_of(model, source);
    const UniformPair uniforms = draw_uniforms(
        seed, {stream_in_branch(stream, state.branch_id), state.run_index, s.draw_index});
    return state.mode_failed[index(source)] == 0 ? uniforms.first : uniforms.second;
  }
  const std::uint64_t path_hash =
      state.timers[index(source) - model.failure_modes.size()].causal_path_hash;
  return draw_uniforms(
             seed, {stream_in_branch(path_hash, state.branch_id), state.run_index, s.draw_index})
      .first;
}

std::optional<double> elapsed_cycle_fraction(const State& state, EventSourceId cycle_timer,
                                             double cycle_s) {
  const ScheduledEvent& event = state.scheduled_events[index(cycle_timer)];
  const double cycles = (state.now_s - event.updated_at_s -
                         event.remaining_s / state.clock_speeds[index(cycle_timer)]) /
                        cycle_s;
  if (cycles >= 1.0) return std::nullopt;
  return std::max(cycles, 0x1p-53);
}

double uniform_for_choice(std::uint64_t seed, const State& state, std::uint64_t reaction_stream,
                          const CausalChain& chain, std::uint32_t draw_number) {
  const std::uint64_t stream =
      hash_mix(hash_mix(reaction_stream, chain.causal_path_hash), draw_number);
  return draw_uniforms(
             seed, {stream_in_branch(stream, state.branch_id), state.run_index, chain.draw_index})
      .first;
}

InitialModeState draw_initial_mode_state(const Model& model, std::uint64_t seed, const State& state,
                                         FailureModeId id, bool equilibrium) {
  const FailureMode& mode = model.failure_modes[index(id)];
  const Distribution& lifetime = model.distribution(mode.lifetime);
  const std::uint64_t stream = stream_in_branch(mode.random_stream, state.branch_id);
  if (!equilibrium || !model.is_independent_renewal(model.components[index(mode.component)])) {
    const double u = draw_uniforms(seed, {stream, state.run_index, 0}).first;
    double age_s = mode.initial_age_s;
    if (equilibrium && mode.renewal_cycle_s > 0) {
      // Parts that start together drift apart in the end. The modes of one part have one age.
      const std::uint64_t part =
          hash_mix(stable_hash(model.components[index(mode.component)].name), kEquilibriumStream);
      age_s = mode.renewal_cycle_s * draw_uniforms(seed, {part, state.run_index, 0}).first;
    }
    return {false, age_s, lifetime.draw_residual(age_s, u)};
  }
  const double mean_lifetime_s = lifetime.mean();
  if (std::isinf(mean_lifetime_s)) return {false, 0.0, mean_lifetime_s};
  const Distribution& repair_time = model.distribution(mode.repair_time);
  const double availability = mean_lifetime_s / (mean_lifetime_s + repair_time.mean());
  // One uniform number gives both the state and, rescaled, the age. In a stationary renewal
  // process, the age has the same distribution as the remaining time.
  const UniformPair uniforms =
      draw_uniforms(seed, {hash_mix(stream, kEquilibriumStream), state.run_index, 0});
  const bool failed = uniforms.first >= availability;
  const double u = failed ? (uniforms.first - availability) / (1.0 - availability)
                          : uniforms.first / availability;
  const Distribution& distribution = failed ? repair_time : lifetime;
  const double age_s = distribution.draw_stationary_residual(std::clamp(u, 0x1p-53, 1.0 - 0x1p-53));
  return {failed, age_s, distribution.draw_residual(age_s, uniforms.second)};
}

void advance_event_clock(ScheduledEvent& event, double speed, double now_s) {
  const double elapsed_s = (now_s - event.updated_at_s) * speed;
  event.age_s += elapsed_s;
  event.remaining_s = std::max(0.0, event.remaining_s - elapsed_s);
  event.updated_at_s = now_s;
}

bool replaces_root_cause(const Model& model, FailureModeId mode, EventSourceId root_cause) {
  const bool has_root_cause = root_cause != kNone<EventSourceId> &&
                              index(root_cause) < model.failure_modes.size() &&
                              model.failure_modes[index(root_cause)].is_root_cause;
  return model.failure_modes[index(mode)].is_root_cause && !has_root_cause;
}

void accumulate_retained_age(const Model& model, State& state, std::size_t mode) {
  state.retained_ages_s.resize(model.failure_modes.size());
  ScheduledEvent event = state.scheduled_events[mode];
  advance_event_clock(event, state.clock_speeds[mode], state.now_s);
  state.retained_ages_s[mode] += event.age_s;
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
