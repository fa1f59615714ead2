// Tries each kind of event many times, however rare it is. A random event is forced at random times
// of ordinary runs, and weighted by its hazard rate then. A scheduled one is tried when it is due.
#pragma once

#include "studies/estimate/campaign.hpp"
#include "studies/estimate/incident.hpp"

namespace nines {

struct SingleEvents {
  struct Row {
    std::uint32_t kind = 0;  ///< see `EventKinds`
    Incident incident;       ///< its yearly figures are those of the trials
  };
  /// By top-level service: the events that harmed it in some trial.
  std::map<std::size_t, std::vector<Row>> by_service;
  /// False if the trials ended too early to show that the other events are harmless.
  bool has_enough_trials = false;
};

/// A fixed number of runs should stay quick, so it gets trials only for an RTO or RPO.
bool wants_event_trials(const Campaign& campaign);

SingleEvents try_single_events(const System& system, const Campaign& campaign,
                               const WarmUp& warm_up, const std::atomic<bool>& cancelled);

/// Describes a kind of event, given its event sources.
IncidentEvent describe_events(const Model& model, const std::vector<EventSourceId>& events);

}  // namespace nines
