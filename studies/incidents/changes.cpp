#include "studies/incidents/changes.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"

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

/// A lone server corresponds to the active one of a pair.
std::optional<Incident> find_same_incident(const IncidentTable& table, const Incident& row) {
  for (const Incident& other : table.rows) {
    if ((other.role == IncidentRole::standby) == (row.role == IncidentRole::standby) &&
        std::ranges::is_permutation(other.events, row.events, is_same_event))
      return other;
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

IncidentChanges compare_tables(const Model& baseline_model, const ServiceEstimates& a,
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
    if (growth < -kToleratedMissShare && after.downtime_per_year_s > 0) {
      changes.downtime_share_of_new_restores +=
          after.downtime_per_year_s / b.downtime_per_year_s.value;
    }
    if (growth < kClearPermanentShareChange || after.is_combination() || !losses_before ||
        changes.newly_permanent)
      continue;
    // A renamed component is no new risk.
    const Cause& cause = after.events.front().cause;
    if (find_trigger(baseline_model, key_of(cause)) == cause) changes.newly_permanent = after;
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

std::vector<IncidentChanges> compare_incidents(const Model& baseline_model,
                                               const Estimates& baseline,
                                               const Estimates& alternative) {
  std::vector<IncidentChanges> all;
  for (const ServiceEstimates& a : baseline.services) {
    const auto b = std::ranges::find(alternative.services, a.name, &ServiceEstimates::name);
    if (a.incidents && b != alternative.services.end() && b->incidents)
      all.push_back(compare_tables(baseline_model, a, *b));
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
