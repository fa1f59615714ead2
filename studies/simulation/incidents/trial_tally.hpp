// Turns the trials of one kind of event, in one role, into the incidents of one service.
#pragma once

#include "studies/simulation/estimate/incident.hpp"
#include "studies/simulation/incidents/event_trial.hpp"

namespace nines {

struct HarmfulTrial {
  EventSourceId event{};
  double weight = 0.0;
  EventImpact impact = {};
  EventImpact with_mean_repairs = {};
};

/// By event: `x` is the weight of all its trials, and `y` of those that found the service down.
using TrialWeights = std::map<EventSourceId, BivariateRunSums>;

struct TrialTally {
  const System& system;
  const Campaign& campaign;
  std::optional<double> rto_s;
  const std::vector<HarmfulTrial>& harmful;  ///< the harmless ones follow from `weights`
  const TrialWeights& weights;

  /// Returns `events` in sets that each get a row. Those that clearly miss an objective more often
  /// than their equals stand apart, as the host of the one guest that cannot move does.
  std::vector<std::vector<EventSourceId>> split(std::vector<EventSourceId> events) const;
  BivariateRunSums total_weight(const std::vector<EventSourceId>& events) const;
  /// Adds what `events`, which must be sorted, do to a row whose frequency is set.
  void fill(const std::vector<EventSourceId>& events, double confidence, Incident& row) const;
};

}  // namespace nines
