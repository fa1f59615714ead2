// Chooses which random draws count as rare, and which causes are blamed for later failures.
#pragma once

#include <atomic>

#include "studies/simulation/rare_events/sampling/failure_sets.hpp"

namespace nines {

/// Mean numbers of draws and events, measured in a few plain runs of a model.
struct MeasuredDrawRates {
  std::vector<double> draws_per_run;  ///< by random source
  double events_per_run = 0.0;        ///< excluding the warm-up
};

MeasuredDrawRates measure_draw_rates(const System& system, const RareEventSourceList& sources,
                                     const Campaign& campaign, const std::atomic<bool>& cancelled);

/// A random source counts as rare if it occurs fewer than `rare_threshold_per_run` times per run.
RarityAndBlameRules choose_episode_rules(const System& system, const RareEventSourceList& sources,
                                         const FailureSets& sets, const Campaign& campaign,
                                         const MeasuredDrawRates& draw_rates,
                                         double rare_threshold_per_run);

}  // namespace nines
