#include "studies/planning/review/incident_fixes.hpp"

#include <algorithm>
#include <deque>
#include <ranges>

#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/incidents/changes.hpp"
#include "studies/simulation/incidents/verdicts.hpp"
#include "studies/simulation/run/runner.hpp"

namespace nines {
namespace {

using MissedEvents = std::vector<EventVerdict>;

bool is_same_miss(const EventVerdict& a, const EventVerdict& b) {
  return a.objective.kind == b.objective.kind && is_same_incident(*a.worst, *b.worst);
}

/// Lists each incident and objective once, for the service that is hit worst.
MissedEvents missed_events(const DesignDriver& driver) {
  const Topology& topology = *driver.design().topology;
  const System& system = *driver.design().system;
  const SingleEvents& events = driver.single_events().value();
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

/// Returns the misses of each variant; nothing if interrupted.
std::vector<MissedEvents> try_events(const ChangeTrials& trials,
                                     const std::vector<VariantId>& variants,
                                     const ReviewOptions& options) {
  std::deque<DesignDriver> drivers;
  std::vector<DesignDriver*> requests;
  for (const VariantId variant : variants) {
    // The variants of a review are measured without their objectives, which the trials need.
    Campaign campaign = default_campaign(trials.topology(variant));
    campaign.seed = options.seed;
    requests.push_back(&drivers.emplace_back(std::make_shared<CompiledDesign>(
        compile_design(trials.shared_topology(variant), campaign))));
    requests.back()->request_event_trials();
  }
  if (!run_drivers(requests, options.workers) || options.workers.is_interrupted()) return {};
  return drivers | std::views::transform(missed_events) | std::ranges::to<std::vector>();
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
  const std::vector<MissedEvents> of_original = try_events(trials, {kOriginalVariant}, options);
  if (of_original.empty()) return {};
  const MissedEvents& before = of_original.front();
  std::vector<MissedIncident> missed;
  for (const EventVerdict& miss : before) {
    if (miss.status == Verdict::missed) missed.push_back({miss});
  }
  if (missed.empty()) return missed;
  const std::vector<MissedEvents> after = try_events(
      trials,
      changes | std::views::transform(&ChangeToTry::variant) | std::ranges::to<std::vector>(),
      options);
  if (after.size() != changes.size()) return {};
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
