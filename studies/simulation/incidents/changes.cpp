#include "studies/simulation/incidents/changes.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/incidents/table.hpp"

namespace nines {
namespace {

// Smaller changes of a row can be noise.
constexpr double kClearIncidentRatio = 1.5;
constexpr double kClearPermanentShareChange = 0.5;

bool is_same_event(const IncidentEvent& a, const IncidentEvent& b) {
  return a.count == b.count && (a.cause == b.cause || (a.cause.detail == b.cause.detail &&
                                                       (contains(a.components, b.cause.subject) ||
                                                        contains(b.components, a.cause.subject))));
}

std::optional<Incident> find_same_incident(const IncidentTable& table, const Incident& row) {
  for (const Incident& other : table.rows) {
    if (is_same_incident(other, row)) return other;
  }
  return std::nullopt;
}

bool has_changed_clearly(const IncidentChanges::Row& row) {
  const Incident a = row.before.value_or(Incident{});
  const Incident b = row.after.value_or(Incident{});
  const auto differ = [](double x, double y) {
    return std::max(x, y) > kClearIncidentRatio * std::min(x, y);
  };
  const bool is_harmful = a.outage_s.bad + a.recovery_point_s.bad + a.permanent_share > 0;
  return differ(a.outage_s.bad, b.outage_s.bad) ||
         differ(a.recovery_point_s.bad, b.recovery_point_s.bad) ||
         std::abs(a.permanent_share - b.permanent_share) > kToleratedMissShare ||
         (is_harmful && differ(a.per_year.value, b.per_year.value));
}

/// Returns the longest mean restore of the backups that the service gains, if it gains any.
std::optional<double> longest_added_restore_s(const System& before, const System& after,
                                              const std::vector<std::string>& storage_groups) {
  std::optional<double> longest_s;
  for (const CompiledGroup& group : after.groups) {
    if (group.backups.empty() || !contains(storage_groups, group.name)) continue;
    const auto old = std::ranges::find(before.groups, group.name, &CompiledGroup::name);
    if (old == before.groups.end() || old->backups.size() >= group.backups.size()) continue;
    for (const CompiledBackup& backup : group.backups) {
      const auto has_its_name = [&](const CompiledBackup& b) {
        return b.spec.name.name == backup.spec.name.name;
      };
      if (std::ranges::none_of(old->backups, has_its_name))
        longest_s = std::max(longest_s.value_or(0.0), backup.spec.restore->mean());
    }
  }
  return longest_s;
}

/// A restore from an added backup may be slower because that backup is newer. It also sets how long
/// a group needs to start again empty.
IncidentChanges::Restores find_restores(const ServiceEstimates& a, const ServiceEstimates& b,
                                        std::optional<double> added_restore_s) {
  IncidentChanges::Restores restores;
  double lost_writes = b.incidents->other_lost_writes_per_year;
  for (const Incident& after : b.incidents->rows) lost_writes += after.lost_writes_per_year;
  for (const Incident& after : b.incidents->rows) {
    const Incident before = find_same_incident(*a.incidents, after).value_or(Incident{});
    if (after.permanent_share < before.permanent_share - kToleratedMissShare) {
      restores.added_downtime_per_year_s +=
          std::max(0.0, after.downtime_per_year_s - before.downtime_per_year_s);
    } else if (added_restore_s && after.data_losses_per_year > 0.5 * after.outages_per_year) {
      restores.added_downtime_per_year_s += after.data_losses_per_year * *added_restore_s;
    } else {
      continue;
    }
    if (after.downtime_per_year_s > 0)
      restores.downtime_share += after.downtime_per_year_s / b.downtime_per_year_s.value;
    if (lost_writes > 0) restores.lost_writes_share += after.lost_writes_per_year / lost_writes;
  }
  // The rows that a table omits are taken to be like those that it lists.
  const double omitted_s = std::min(b.incidents->other_downtime_per_year_s,
                                    kMaxOmittedIncidentShare * b.downtime_per_year_s.value);
  restores.added_downtime_per_year_s += restores.downtime_share * omitted_s;
  return restores;
}

IncidentChanges compare_tables(const System& baseline_system, const ServiceEstimates& a,
                               const ServiceEstimates& b) {
  IncidentChanges changes{a.name};
  const auto& losses_before = a.permanent_losses_per_year;
  const auto& losses_after = b.permanent_losses_per_year;
  if (losses_before && losses_after && losses_before->value + losses_after->value > 0)
    changes.permanent_losses.emplace(*losses_before, *losses_after);
  for (const Incident& after : b.incidents->rows) {
    const std::optional<Incident> before = find_same_incident(*a.incidents, after);
    changes.rows.push_back({before, after});
    const double growth = after.permanent_share - (before ? before->permanent_share : 0.0);
    // The service may have lost other data for good before.
    const auto used_to_survive = [&](const std::string& group) {
      return before && !contains(before->groups_lost_for_good, group) &&
             !before->groups_lost_for_good.empty() &&
             std::ranges::count(baseline_system.groups, group, &CompiledGroup::name) > 0;
    };
    const bool is_new_loss = growth >= kClearPermanentShareChange ||
                             std::ranges::any_of(after.groups_lost_for_good, used_to_survive);
    if (!is_new_loss || after.is_combination() || !losses_before || changes.newly_permanent)
      continue;
    // A renamed component is no new risk.
    const Cause& cause = after.events.front().cause;
    if (find_trigger(*baseline_system.model, key_of(cause)) == cause)
      changes.newly_permanent = after;
  }
  for (const Incident& before : a.incidents->rows) {
    if (!find_same_incident(*b.incidents, before)) changes.rows.push_back({before, {}});
  }
  // A table omits minor combinations, so their absence shows nothing.
  std::erase_if(changes.rows, [](const IncidentChanges::Row& row) {
    const bool is_in_both = row.before && row.after;
    return !has_changed_clearly(row) ||
           (!is_in_both && (row.before ? *row.before : *row.after).is_combination());
  });
  return changes;
}

}  // namespace

bool is_same_incident(const Incident& a, const Incident& b) {
  const auto role_of = [](const Incident& i) {
    return i.role == IncidentRole::active ? IncidentRole::any : i.role;
  };
  return role_of(a) == role_of(b) && std::ranges::is_permutation(a.events, b.events, is_same_event);
}

std::vector<IncidentChanges> compare_incidents(const System& baseline_system,
                                               const Estimates& baseline,
                                               const System& alternative_system,
                                               const Estimates& alternative) {
  std::vector<IncidentChanges> all;
  for (const ServiceEstimates& a : baseline.services) {
    const auto b = std::ranges::find(alternative.services, a.name, &ServiceEstimates::name);
    if (!a.incidents || b == alternative.services.end() || !b->incidents) continue;
    all.push_back(compare_tables(baseline_system, a, *b));
    all.back().restores = find_restores(
        a, *b,
        longest_added_restore_s(baseline_system, alternative_system,
                                service_data_loss(alternative, *b).storage_group_names));
  }
  return all;
}

bool is_worse_in_permanent_loss(const IncidentChanges& changes, double margin) {
  if (changes.newly_permanent) return std::isfinite(margin);
  if (!changes.permanent_losses) return false;
  const auto& [before, after] = *changes.permanent_losses;
  return after.low > (1.0 + margin) * before.high;
}

}  // namespace nines
