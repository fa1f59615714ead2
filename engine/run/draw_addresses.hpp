// Gives each random draw of a run its `PhiloxDrawCounter`, and advances event clocks. `Simulator`
// and the tests' reference simulator share this code, so that they produce the same events.
//
//  - Lifetime i of a mode, and the repair after it, use index i of the mode's stream.
//  - A timer mixes its stream with the causal path (the chain of events) that started it, and with
//    the number of its earlier starts in that event.
//  - A choice mixes the reaction's stream with the causal path and the number of the choice.
//
// So one component never shifts the draws of another, and designs get common random numbers.
#pragma once

#include <cstdint>
#include <optional>
#include <span>

#include "engine/contract/model.hpp"

namespace nines {

/// The cause of an event. It selects the random numbers of all draws that the event leads to.
struct CausalChain {
  EventSourceId root_cause = kNone<EventSourceId>;  ///< the failure or repair that began the chain
  /// Index of the root lifetime or repair in its random stream. All draws in the chain use it.
  std::uint32_t draw_index = 0;
  std::uint64_t causal_path_hash = 0;  ///< distinguishes events with the same root cause
};

/// Returns the chain that begins with a failure or repair of `mode`.
CausalChain causal_chain_of_mode(const Model& model, FailureModeId mode, std::uint32_t draw_index,
                                 bool is_repair);
/// Returns the causal chain that continues when the timer or restart `source` fires.
CausalChain causal_chain_of_timer(const Model& model, const State& state, EventSourceId source);

/// Records that `chain` starts the timer or restart `source`, which selects its random number.
void assign_timer_random_key(const Model& model, State& state, EventSourceId source,
                             const CausalChain& chain);

/// Returns the uniform number for the duration of an event. A failure mode's is selected by its
/// `draw_index`, and a timer's or restart's by the event that started it.
double uniform_for_event(const Model& model, std::uint64_t seed, const State& state,
                         EventSourceId source);

/// Returns the elapsed fraction of a cycle that began at the expiry time of `cycle_timer`, for use
/// in place of a uniform random number. Returns nullopt if that cycle is over.
std::optional<double> elapsed_cycle_fraction(const State& state, EventSourceId cycle_timer,
                                             double cycle_s);

/// Returns the uniform number for one of a reaction's choices or random rewards within an event.
double uniform_for_choice(std::uint64_t seed, const State& state, std::uint64_t reaction_stream,
                          const CausalChain& chain, std::uint32_t draw_number);

/// A failure mode's state at time 0: working, at its initial age. In a steady-state start, a mode
/// that is independent of the rest of the model is drawn from its stationary distribution.
/// It is then up with probability MTTF / (MTTF + MTTR), at an age from the equilibrium
/// distribution.
struct InitialModeState {
  bool has_failed = false;
  double age_s = 0.0;
  double remaining_s = 0.0;
};
InitialModeState draw_initial_mode_state(const Model& model, std::uint64_t seed, const State& state,
                                         FailureModeId mode, bool equilibrium);

/// Updates a pending event's age and remaining time to `now_s`.
void advance_event_clock(ScheduledEvent& event, double speed, double now_s);

/// True if `mode`, failed by a reaction, becomes the root cause: it has `is_root_cause`, and the
/// current `root_cause` is not such a mode.
bool replaces_root_cause(const Model& model, FailureModeId mode, EventSourceId root_cause);

/// Adds the lifetime that ends now to the accumulated age of a mode with `keeps_age_after_repair`.
void accumulate_retained_age(const Model& model, State& state, std::size_t mode);

/// Maps the uniform number `u` to an index, with probability proportional to its weight.
std::size_t pick_weighted(std::span<const double> weights, double u);

}  // namespace nines
