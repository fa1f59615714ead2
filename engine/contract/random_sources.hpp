// Random sources: the random times and choices of a reaction. Rare-event sampling forces each one,
// or adds its possible harm to the confidence interval. Failure modes need no declaration.
#pragma once

#include <string>
#include <vector>

#include "engine/base/ids.hpp"

namespace nines {

/// Filled in by `Reaction::declare_randomness`. Warnings print each name after that of the group or
/// component: "manual failover". A reaction that draws nothing sets `is_deterministic`.
struct RandomSources {
  /// A random time whose long tail may prolong an outage or other harm.
  struct Duration {
    std::string name;
    DistributionId distribution{};
  };
  /// The harmful outcome of a two-way random choice.
  struct AdverseOutcome {
    std::string name;
    double probability = 0.0;
    /// The harm lasts about as long as these delays together.
    std::vector<DistributionId> delays = {};
    /// The harm may last until one of these modes is repaired.
    std::vector<ModeId> failed_modes = {};
    /// The failure that leads to the choice; kNone if there are several.
    ModeId preceding_failure = kNone<ModeId>;
  };
  /// A timer that causes harm without any failure, at random or on a schedule.
  struct Trigger {
    TimerId timer{};
    DistributionId interval = kNone<DistributionId>;  ///< kNone: fires only once
    /// The harm lasts about as long as these delays together.
    std::vector<DistributionId> delays = {};
    std::vector<ModeId> failed_modes = {};
    /// For a load surge only: a cell that is 1 until all `surge_end_timers` have fired.
    CellId surge_cell = kNone<CellId>;
    std::vector<TimerId> surge_end_timers = {};
  };
  /// Spare parts. Each failure places an order, and waits while more than `spares` orders are open.
  struct SpareStock {
    std::string name;
    int spares = 0;
    std::vector<TimerId> order_timers;
    DistributionId resupply_time{};
    std::vector<ModeId> used_by;
  };

  /// Adds a duration. Ignores kNone, so callers need not check optional times.
  void add_duration(const std::string& name, DistributionId distribution) {
    if (distribution != kNone<DistributionId>) durations.push_back({name, distribution});
  }
  template <class Distributions>
  void add_durations(const std::string& name, const Distributions& distributions) {
    for (const DistributionId distribution : distributions) add_duration(name, distribution);
  }
  /// Adds `outcome` unless its probability is 0 or 1.
  void add_adverse_outcome(AdverseOutcome outcome) {
    if (outcome.probability > 0 && outcome.probability < 1)
      adverse_outcomes.push_back(std::move(outcome));
  }

  std::vector<Duration> durations;
  std::vector<AdverseOutcome> adverse_outcomes;
  std::vector<Trigger> triggers;
  std::vector<SpareStock> stocks;
  bool picks_at_random = false;   ///< picks hosts, leaders or victims; no pick is rare
  bool is_deterministic = false;  ///< draws nothing in this topology's configuration
};

}  // namespace nines
