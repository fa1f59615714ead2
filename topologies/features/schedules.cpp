#include "topologies/features/schedules.hpp"

#include <algorithm>
#include <string>
#include <vector>

namespace nines {
namespace {

/// Returns one day if the load profile is the same on all days, otherwise one week; 0 if empty.
double load_profile_period_s(const std::vector<WeeklyLevelSpec>& profile) {
  constexpr double kDay_s = 86400.0;
  if (profile.empty()) return 0.0;
  const bool is_daily = std::ranges::all_of(profile, [](const WeeklyLevelSpec& entry) {
    const WeekdayRange days = *entry.days;
    return (days.last_weekday - days.first_weekday + 7) % 7 == 6;
  });
  return is_daily ? kDay_s : 7 * kDay_s;
}

}  // namespace

bool has_one_off_event(const Topology& topology) {
  const auto is_one_off = [](const auto& event) { return schedule_of(*event.when).is_one_off(); };
  return std::ranges::any_of(topology.planned_work,
                             [&](const PlannedWork& work) { return is_one_off(work.spec); }) ||
         std::ranges::any_of(topology.chaos_experiments,
                             [&](const TopologyExperiment& experiment) {
                               return is_one_off(experiment.spec) && !experiment.is_selected;
                             }) ||
         std::ranges::any_of(topology.services, [&](const TopologyService& service) {
           const std::vector<SurgeSpec>& surges = service.spec.surges;
           return std::ranges::any_of(surges,
                                      [&](const SurgeSpec& surge) { return is_one_off(surge); });
         });
}

std::vector<Schedule> all_schedules(const Topology& topology) {
  std::vector<Schedule> all;
  const auto add = [&](const auto& event) { all.push_back(schedule_of(*event.when)); };
  for (const TopologyScriptedFault& fault : topology.scripted_faults) add(fault.spec);
  for (const PlannedWork& work : topology.planned_work) add(work.spec);
  for (const TopologyExperiment& experiment : topology.chaos_experiments) add(experiment.spec);
  for (const TopologyService& service : topology.services) {
    for (const SurgeSpec& surge : service.spec.surges) add(surge);
  }
  return all;
}

double longest_schedule_period_s(const Topology& topology) {
  double longest_s = 0.0;
  for (const Schedule& schedule : all_schedules(topology))
    longest_s = std::max(longest_s, schedule.period_s);
  for (const TopologyService& service : topology.services)
    longest_s = std::max(longest_s, load_profile_period_s(service.spec.profile));
  return longest_s;
}

void check_conflicting_schedule_keys(const Topology& topology, Diagnostics& diagnostics) {
  topology.resolved_document->for_each_setting([&](const std::string& key, const Setting& setting) {
    if (key != "when") return;
    const auto when = read_spec<ScheduleSpec>(std::get<Settings>(setting.value));
    if (when.mean_s)
      diagnostics.add_ineffective_key_error(when.phase_s, "'mean' makes the start times random");
    if (!when.every_s.has_value_or_is_invalid()) {
      return diagnostics.add_ineffective_key_error(when.first_s, "nothing repeats without 'every'");
    }
    const Field<WeekdayRange>& days = when.days;
    if (when.first_s) {
      for (const SpecKey& other : SpecKeys{days, when.hours})
        diagnostics.add_ineffective_key_error(other, "'first' already sets the first start time");
    }
    if (!when.every_s || !days || when.first_s) return;
    const WeekdayRange day_range = *days;
    constexpr double kDay_s = 86400.0;
    if (day_range.first_weekday == day_range.last_weekday ||
        (*when.every_s == kDay_s && when.phase_s.value_or(0.0) < kDay_s))
      return;
    diagnostics.add_error(
        when.every_s.value_span,
        Message("'{}' covers several days, which requires 'every: 1d' and a 'phase' below 1d",
                days.key_name),
        write_hint("1d"));
  });
}

}  // namespace nines
