// Random sources: what a reaction leaves to chance. Rare-event sampling forces each declared
// source, or adds its possible harm to the confidence interval. Failure modes need no declaration.
#pragma once

#include <string>
#include <vector>

#include "engine/base/ids.hpp"

namespace nines {

/// Filled by `Reaction::declare`. Names are for warnings, and follow the name of the group or
/// component: "manual failover". A reaction that draws nothing sets `is_deterministic`.
struct RandomSources {
  /// A random time whose tail may prolong harm.
  struct Duration {
    std::string name;
    LawId law{};
  };
  /// The harmful outcome of a choice between two.
  struct Chance {
    std::string name;
    double probability = 0.0;
    std::vector<LawId> delays = {};  ///< the harm lasts about as long as these together
    std::vector<ModeId> fails = {};  ///< or as long as the repair of one of these
    ModeId after = kNone<ModeId>;    ///< the failure that leads to the choice, if only one does
  };
  /// A timer that starts harm without a failure, at random or on a schedule.
  struct Trigger {
    TimerId timer{};
    LawId interval = kNone<LawId>;   ///< kNone: it fires once
    std::vector<LawId> delays = {};  ///< as for a chance
    std::vector<ModeId> fails = {};
    /// Only for a load surge: the cell is 1 until the last of the timers has fired.
    CellId surge = kNone<CellId>;
    std::vector<TimerId> surge_ends = {};
  };
  /// Spare parts. Each failure starts an order, and waits while more than `spares` are pending.
  struct Stock {
    std::string name;
    int spares = 0;
    std::vector<TimerId> orders;
    LawId resupply{};
    std::vector<ModeId> used_by;
  };

  /// Ignores kNone, so that optional times need no test.
  void add_duration(const std::string& name, LawId law) {
    if (law != kNone<LawId>) durations.push_back({name, law});
  }
  template <class Laws>
  void add_durations(const std::string& name, const Laws& laws) {
    for (const LawId law : laws) add_duration(name, law);
  }
  /// Ignores an outcome that is certain or impossible.
  void add_chance(Chance chance) {
    if (chance.probability > 0 && chance.probability < 1) chances.push_back(std::move(chance));
  }

  std::vector<Duration> durations;
  std::vector<Chance> chances;
  std::vector<Trigger> triggers;
  std::vector<Stock> stocks;
  bool picks_at_random = false;   ///< among hosts, leaders or victims; no pick is rare
  bool is_deterministic = false;  ///< as this topology configures it
};

}  // namespace nines
