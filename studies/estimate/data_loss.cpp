#include "studies/estimate/data_loss.hpp"

#include <set>

#include "studies/estimate/measures.hpp"

namespace nines {

bool is_additive_group_measure(std::string_view measure) {
  const Measure* const found = find_measure(measure);
  const bool is_group_measure =
      std::ranges::count(group_measures(), measure, &GroupMeasure::key) > 0 ||
      std::ranges::count(extra_group_measures(), found) > 0;
  return is_group_measure && (found->kind == Measure::Kind::count_per_year ||
                              found->kind == Measure::Kind::time_per_year);
}

std::optional<Estimate> sum_over_groups(const Estimates& estimates, const ServiceEstimates& service,
                                        std::string_view measure) {
  std::optional<Estimate> sum;
  if (!is_additive_group_measure(measure)) return sum;
  Estimates service_groups;
  for (const std::size_t g : service.group_indices)
    service_groups.groups.push_back(estimates.groups[g]);
  for (const std::optional<Estimate>& term : estimates_for_measure(service_groups, measure)) {
    if (!term) continue;
    const Estimate before = sum.value_or(Estimate{0.0, 0.0, 0.0});
    sum = {before.value + term->value, before.low + term->low, before.high + term->high};
  }
  return sum;
}

std::vector<std::size_t> groups_used_by_any_service(const Estimates& estimates) {
  std::set<std::size_t> groups;
  for (const ServiceEstimates& service : estimates.services)
    groups.insert(service.group_indices.begin(), service.group_indices.end());
  return {groups.begin(), groups.end()};
}

ServiceDataLoss service_data_loss(const Estimates& estimates, const ServiceEstimates& service) {
  ServiceDataLoss loss;
  for (const std::size_t g : service.group_indices) {
    const GroupEstimates& group = estimates.groups[g];
    if (!group.losses) continue;
    loss.storage_group_names.push_back(group.name);
    if (group.losses->write_loss_events_per_year.value > 0 ||
        group.losses->data_losses_per_year.value > 0)
      loss.names_of_groups_with_losses.push_back(group.name);
  }
  if (loss.storage_group_names.empty()) return loss;
  loss.lost_writes_per_year = sum_over_groups(estimates, service, "lost_writes_per_year");
  loss.write_loss_events_per_year = sum_over_groups(estimates, service, "losses_per_year");
  loss.data_losses_per_year = sum_over_groups(estimates, service, "data_losses_per_year");
  return loss;
}

}  // namespace nines
