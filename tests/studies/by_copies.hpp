// What runs with copies say by themselves, without plain runs before them.
#pragma once

#include "studies/estimates.hpp"

namespace nines::test {

inline Estimates by_copies(const Topology& topology, const System& system,
                           const Experiment& experiment) {
  Outcome outcome;
  outcome.warm_up = prepare(system, experiment);
  run_with_copies(system, experiment, &topology, outcome);
  return estimate(system, experiment, outcome);
}

}  // namespace nines::test
