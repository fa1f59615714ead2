// Makes all distributions exponential, so that a simulation can be compared with the Markov chain.
//
// This includes load profiles, maintenance schedules and scaling stages, which keep their mean
// durations but no longer follow the calendar.
#pragma once

#include "engine/contract/builder.hpp"

namespace nines {

/// Replaces each distribution added to `model` from now on by an exponential with the same mean.
/// Adding a distribution without a finite mean then throws std::invalid_argument.
void make_memoryless(ModelBuilder& model);

}  // namespace nines
