#include "studies/simulation/incidents/verdicts.hpp"

#include <algorithm>

namespace nines {
namespace {

std::vector<EventVerdict> misses_in(const SingleEvents::RowsByService& by_service,
                                    const System& system, const Objectives& objectives) {
  std::vector<EventVerdict> misses;
  for (const auto& [service, rows] : by_service) {
    for (const auto& [kind, row] : rows) {
      for (const auto& [objective, share] : row.miss_shares) {
        const Verdict verdict = row.misses_of(objective).verdict();
        if (!row.is_covered || verdict == Verdict::met) continue;
        if (objective == ObjectiveKind::rto && has_assumed_outage_length(system, row)) continue;
        misses.push_back(
            {verdict, row, *objectives.find(objective, system.services[service].name)});
      }
    }
  }
  return misses;
}

auto gravity_of(const EventVerdict& miss) {
  const Incident& row = *miss.worst;
  return std::tuple(miss.status, miss.needs_typical_values,
                    row.loses_data_for_good() ? row.permanent_losses_per_year : 0.0,
                    miss.objective.is_rpo() ? row.recovery_point_s.bad : row.outage_s.bad);
}

}  // namespace

bool has_assumed_outage_length(const System& system, const Incident& incident) {
  const Cause& cause = incident.events.front().cause;
  const auto failed = std::ranges::find(system.components, cause.subject, &CompiledComponent::name);
  return failed != system.components.end() &&
         std::ranges::any_of(failed->failure_modes, [&](const CompiledFailureMode& mode) {
           return mode.has_assumed_repair_time && mode.name == cause.detail;
         });
}

std::vector<EventVerdict> find_event_misses(const System& system, const Objectives& objectives,
                                            const SingleEvents& events) {
  std::vector<EventVerdict> misses = misses_in(events.by_service, system, objectives);
  for (EventVerdict& typical : misses_in(events.with_typical_values, system, objectives)) {
    if (typical.status != Verdict::missed) continue;
    typical.status = Verdict::not_shown;
    typical.needs_typical_values = true;
    misses.push_back(std::move(typical));
  }
  std::ranges::stable_sort(misses, std::greater<>(), gravity_of);
  return misses;
}

EventVerdict worst_event_verdict(const std::vector<EventVerdict>& misses,
                                 const Objective& objective, const SingleEvents& events) {
  for (const EventVerdict& miss : misses) {
    if (miss.objective.kind != objective.kind ||
        (!objective.subject.empty() && objective.subject != miss.objective.subject) ||
        (!events.has_enough_trials && miss.status != Verdict::missed))
      continue;
    EventVerdict worst = miss;
    for (const EventVerdict& other : misses) {
      if (&other != &miss && other.status == Verdict::missed &&
          other.objective.kind == objective.kind &&
          other.objective.subject == miss.objective.subject)
        ++worst.other_miss_count;
    }
    return worst;
  }
  return {events.has_enough_trials ? Verdict::met : Verdict::not_shown, {}, objective};
}

}  // namespace nines
