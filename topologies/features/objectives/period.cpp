#include "topologies/features/objectives/period.hpp"

#include <algorithm>
#include <cmath>

#include "models/mechanisms/failures/failure_modes.hpp"
#include "topologies/features/failures/failures.hpp"
#include "topologies/features/load/load.hpp"
#include "topologies/features/schedules.hpp"

namespace nines {
namespace {

// With a mean repair of a month, the first year has 4 to 8 % less downtime than later ones.
constexpr double kLongRepair_s = 31 * 86400.0;
// A part that is renewed more often than this reaches its long-run rate within 1 % in a year.
constexpr double kShortLife_s = 7 * 86400.0;

bool has_mode(const Topology& topology, const auto& predicate) {
  return std::ranges::any_of(topology.components, [&](const TopologyComponent& component) {
    return std::ranges::any_of(component.failure_modes(), [&](const FailureSpec& mode) {
      return std::isfinite(time_to_failure_of(mode)->mean()) && predicate(mode);
    });
  });
}

bool ages_over_years(const FailureSpec& mode) {
  if (mode.replaced) return *mode.replaced->after_s > kShortLife_s;
  return has_ageing(mode) &&
         (time_to_failure_of(mode)->mean() > kShortLife_s || mode.renews.is(false));
}

bool is_late(const Schedule& schedule) {
  return schedule.first_start_s >= kYear_s ||
         (!schedule.is_one_off() && schedule.period_s > kYear_s);
}

bool runs_out_of_spares(const TopologyCrew& crew) {
  return crew.spec.spares && (!crew.spec.resupply || crew.spec.resupply->mean() > kLongRepair_s);
}

}  // namespace

YearlyChange find_yearly_change(const Topology& topology) {
  const auto takes_months = [](const FailureSpec& mode) {
    return time_to_repair_of(mode)->mean() > kLongRepair_s;
  };
  const auto restores_for_months = [](const TopologyGroup& group) {
    return std::ranges::any_of(group.spec.all_backups(), [](const BackupSpec& backup) {
      return backup.restore && backup.restore->mean() > kLongRepair_s;
    });
  };
  if (has_mode(topology, ages_over_years)) return YearlyChange::ageing;
  if (has_load_growth(topology) || has_scheduled_scale_out(topology)) return YearlyChange::growth;
  if (std::ranges::any_of(all_schedules(topology), is_late)) return YearlyChange::late_event;
  if (std::ranges::any_of(topology.crews, runs_out_of_spares)) return YearlyChange::depletion;
  if (has_mode(topology, takes_months) ||
      std::ranges::any_of(topology.groups, restores_for_months) ||
      longest_mean_wait_before_repair_s(topology) > kLongRepair_s)
    return YearlyChange::long_repair;
  return YearlyChange::none;
}

double longest_cycle_s(const Topology& topology) {
  double longest_s = 0.0;
  const auto add = [&](double cycle_s) {
    if (std::isfinite(cycle_s)) longest_s = std::max(longest_s, cycle_s);
  };
  add(longest_schedule_period_s(topology));
  for (const TopologyComponent& component : topology.components) {
    for (const FailureSpec& mode : component.failure_modes()) add(renewal_cycle_s(mode));
  }
  for (const TopologyGroup& group : topology.groups) {
    for (const BackupSpec& backup : group.spec.all_backups())
      add(backup.every ? backup.every->mean() : 0.0);
  }
  return longest_s;
}

}  // namespace nines
