// Advances a simulation so that it can be cancelled at once.
#pragma once

#include <algorithm>
#include <atomic>

#include "engine/run/simulator.hpp"

namespace nines {

/// Advances to `until_s` in slices, to react quickly to cancellation. Returns false if cancelled.
inline bool advance_cancellably(Simulator& simulator, double until_s, double check_interval_s,
                                const std::atomic<bool>& cancelled) {
  while (true) {
    const double next_s = std::min(until_s, simulator.current_state().now_s + check_interval_s);
    const bool has_more = simulator.advance(next_s, &cancelled) && next_s < until_s;
    if (cancelled.load(std::memory_order_relaxed)) return false;
    if (!has_more) return true;
  }
}

/// Returns the simulated time between checks for cancellation: about a million failures that
/// trigger no reaction. The simulator itself checks at all other events.
inline double cancellation_check_interval_s(const Model& model) {
  const double million_failures_s = 1e6 / std::max(1e-12, model.expected_events_per_s());
  const bool follows_calendar =
      std::ranges::any_of(model.reactions, &Model::NamedReaction::follows_calendar);
  return follows_calendar ? std::min(million_failures_s, 1e4 * 7 * 86400.0) : million_failures_s;
}

}  // namespace nines
