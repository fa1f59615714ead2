// Chooses the `EpisodeRules`: which draws count as rare, and which causes adopt later failures.
#pragma once

#include <atomic>

#include "studies/rare_events/failure_sets.hpp"

namespace nines {

/// Mean numbers of draws and events, measured in a few plain runs of a model.
struct DrawCensus {
  std::vector<double> draws_per_run;  ///< by source
  double events_per_run = 0.0;        ///< excluding the warm-up
};

DrawCensus count_draws(const System& system, const RandomSourceList& sources,
                       const Campaign& campaign, const std::atomic<bool>& cancelled);

/// Returns the rules. A source is rare if it occurs fewer than `rare_below_per_run` times per run.
EpisodeRules choose_episode_rules(const System& system, const RandomSourceList& sources,
                                  const FailureSets& sets, const Campaign& campaign,
                                  const DrawCensus& census, double rare_below_per_run);

}  // namespace nines
