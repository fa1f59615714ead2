#include "studies/planning/review/incident_fixes.hpp"

#include <algorithm>

#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/incidents/changes.hpp"
#include "studies/simulation/incidents/verdicts.hpp"
#include "studies/simulation/run/parallel_tasks.hpp"

namespace nines {
namespace {

using MissedEvents = std::vector<EventVerdict>;

bool is_same_miss(const EventVerdict& a, const EventVerdict& b) {
  return a.objective.kind == b.objective.kind && is_same_incident(*a.worst, *b.worst);
}

/// Lists each incident and objective once, for the service that is hit worst.
MissedEvents try_events_of(const LazilyCompiledTopology& topology, std::uint64_t seed,
                           const std::atomic<bool>& cancelled) {
  const System& system = topology.system();
  Campaign campaign = default_campaign(topology);
  campaign.seed = seed;
  const SingleEvents events =
      try_single_events(&topology, system, campaign, {}, EventTrialEffort::for_verdicts, cancelled);
  MissedEvents all = find_event_misses(system, topology.objectives, events);
  for (const auto& [service, rows] : events.by_service) {
    for (const auto& [kind, row] : rows) {
      // An RPO already counts a permanent loss as a miss.
      const bool is_listed = std::ranges::any_of(all, [&incident = row](const EventVerdict& miss) {
        return miss.objective.is_rpo() && is_same_incident(*miss.worst, incident);
      });
      if (row.loses_data_for_good() && !is_listed)
        all.push_back({Verdict::missed, row, {ObjectiveKind::durability}});
    }
  }
  MissedEvents distinct;
  for (EventVerdict& miss : all) {
    if (std::ranges::none_of(distinct,
                             [&](const auto& other) { return is_same_miss(other, miss); }))
      distinct.push_back(std::move(miss));
  }
  return distinct;
}

/// A change is no fix if it only renames the miss, or makes a new one of the same objective.
bool is_fixed(const EventVerdict& miss, const MissedEvents& before, const MissedEvents& after) {
  return std::ranges::none_of(after, [&](const EventVerdict& left) {
    const auto is_known = [&](const EventVerdict& old) { return is_same_miss(old, left); };
    return is_same_miss(miss, left) ||
           (left.objective.kind == miss.objective.kind && std::ranges::none_of(before, is_known));
  });
}

}  // namespace

std::vector<MissedIncident> find_incident_fixes(const ChangeTrials& trials,
                                                const std::vector<ChangeToTry>& changes,
                                                const ReviewOptions& options) {
  const LazilyCompiledTopology& original = trials.topology(kOriginalVariant);
  if (!original.objectives.has_rto_or_rpo() &&
      std::ranges::none_of(original.system().groups, may_destroy_data))
    return {};
  const std::atomic<bool> never_interrupted = false;
  const MissedEvents before = try_events_of(
      original, options.seed,
      options.workers.interrupted != nullptr ? *options.workers.interrupted : never_interrupted);
  std::vector<MissedIncident> missed;
  for (const EventVerdict& miss : before) {
    if (miss.status == Verdict::missed) missed.push_back({miss});
  }
  if (missed.empty()) return missed;
  std::vector<MissedEvents> after(changes.size());
  if (!run_parallel_tasks(changes.size(), options.workers.threads, options.workers.interrupted,
                          [&](std::size_t i, const std::atomic<bool>& cancelled) {
                            after[i] = try_events_of(trials.topology(changes[i].variant),
                                                     options.seed, cancelled);
                          }))
    return {};
  for (std::size_t i = 0; i < changes.size(); ++i) {
    const auto fixes = [&](const MissedIncident& m) {
      return is_fixed(m.verdict, before, after[i]);
    };
    const auto count = static_cast<std::size_t>(std::ranges::count_if(missed, fixes));
    for (MissedIncident& incident : missed) {
      if (fixes(incident)) incident.fixes.push_back({*changes[i].change, count});
    }
  }
  for (MissedIncident& incident : missed) {
    std::ranges::stable_sort(incident.fixes, {}, [&](const MissedIncident::Fix& fix) {
      return std::pair(missed.size() - fix.fixed_count, fix.change.price_per_year.value_or(kNever));
    });
  }
  return missed;
}

}  // namespace nines
