// Tries each kind of event many times, however rare it is. A random event is forced at random times
// of ordinary runs, and weighted by its hazard rate then. A scheduled one is tried when it is due.
#pragma once

#include "studies/simulation/estimate/campaign.hpp"
#include "studies/simulation/estimate/incident.hpp"

namespace nines {

struct SingleEvents {
  struct Row {
    std::uint32_t kind = 0;  ///< see `EventKinds`
    Incident incident;       ///< its yearly figures are those of the trials
  };
  /// By top-level service: the events that harmed it in some trial.
  using RowsByService = std::map<std::size_t, std::vector<Row>>;
  RowsByService by_service;
  /// By kind, harmless or not: how often the disruption comes, or one component fails in that way.
  std::map<std::uint32_t, Estimate> per_year_by_kind;
  /// False if the trials ended too early to show that the other events are harmless.
  bool has_enough_trials = false;
  RowsByService with_typical_values = {};  ///< tried only for an RTO or RPO
  double cpu_s = 0.0;                      ///< estimated
};

/// `for_screening` finds only frequent misses. The others go on for a while if a verdict is open.
enum class EventTrialEffort : unsigned char { for_screening, for_verdicts, for_table };

/// A fixed number of runs should stay quick, so it gets trials only for an RTO or RPO.
bool wants_event_trials(const Campaign& campaign);

/// `topology` gives the typical values, and may be null.
SingleEvents try_single_events(const Topology* topology, const System& system,
                               const Campaign& campaign, const WarmUp& warm_up,
                               EventTrialEffort effort, const std::atomic<bool>& cancelled);

/// Describes a kind of event, given its event sources.
IncidentEvent describe_events(const Model& model, const std::vector<EventSourceId>& events);

}  // namespace nines
