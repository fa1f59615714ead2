// Assigns each random draw of a run its address (see random.hpp), and ages slots. `Simulator` and
// the tests' reference simulator share this code, so that they produce the same events.
#pragma once

#include <cstdint>
#include <optional>
#include <span>

#include "engine/contract/model.hpp"

namespace nines {

/// The cause of an event. It determines the addresses of all draws that the event leads to.
struct CausalChain {
  SlotId root_cause = kNone<SlotId>;  ///< slot of the failure or repair that began the chain
  /// Index of the root lifetime or repair in its random stream. All draws in the chain use it.
  std::uint32_t draw_index = 0;
  std::uint64_t path_hash = 0;  ///< distinguishes events with the same root cause
};

/// Returns the chain that begins with a failure or repair of `mode`.
CausalChain chain_of_mode(const Model& model, ModeId mode, std::uint32_t draw_index,
                          bool is_repair);
/// Returns the chain that continues when the timer or restart in `slot` fires.
CausalChain chain_of_timer(const Model& model, const State& state, SlotId slot);

/// Records that `chain` starts the timer or restart in `slot`, which fixes the address of its draw.
void assign_draw_address(const Model& model, State& state, SlotId slot, const CausalChain& chain);

/// Returns the uniform number for a slot's draw. A mode's is addressed by its `draw_index`, and a
/// timer's or restart's by the event that started it.
double slot_uniform(const Model& model, std::uint64_t seed, const State& state, SlotId slot);

/// Returns the elapsed fraction of a cycle that began when the timer in `since` fired or was due,
/// for use in place of a uniform number. Returns nullopt if that cycle is over.
std::optional<double> cycle_phase(const State& state, SlotId since, double cycle_s);

/// Returns the uniform number for one of a reaction's choices or random rewards within an event.
double choice_uniform(std::uint64_t seed, const State& state, std::uint64_t reaction_stream,
                      const CausalChain& chain, std::uint32_t draw_number);

/// A mode's state at time 0: up, at its initial age. In an equilibrium start, an independent
/// renewal is instead drawn from its stationary distribution.
struct InitialPhase {
  bool has_failed = false;
  double age_s = 0.0;
  double remaining_s = 0.0;
};
InitialPhase draw_initial_phase(const Model& model, std::uint64_t seed, const State& state,
                                ModeId mode, bool equilibrium);

/// Updates a pending slot's age and remaining time to `now_s`.
void advance_slot(Slot& slot, double speed, double now_s);

/// True if `mode`, failed by a reaction, becomes the root cause: it has `is_root_cause`, and the
/// current `root_cause` is not such a mode.
bool is_new_root_cause(const Model& model, ModeId mode, SlotId root_cause);

/// Adds the lifetime that ends now to the retained age of a mode with `keeps_age`.
void retain_age(const Model& model, State& state, std::size_t mode);

/// Maps the uniform number `u` to an index, with probability proportional to its weight.
std::size_t pick_weighted(std::span<const double> weights, double u);

}  // namespace nines
