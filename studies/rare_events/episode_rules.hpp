// Chooses the rules for episodes: which draws count as rare, and which causes adopt later failures.
#pragma once

#include <atomic>

#include "studies/rare_events/failure_sets.hpp"

namespace nines {

/// What a few plain runs have shown of a model.
struct DrawCensus {
  std::vector<double> draws_per_run;  ///< by source
  double events_per_run = 0.0;        ///< without the warm-up
};

DrawCensus take_census(const System& system, const SourceList& sources, const Campaign& campaign,
                       const std::atomic<bool>& cancelled);

/// A source is rare if a run has it fewer than `rare_per_run` times.
EpisodeRules choose_episode_rules(const System& system, const SourceList& sources,
                                  const FailureSets& sets, const Campaign& campaign,
                                  const DrawCensus& census, double rare_per_run);

}  // namespace nines
