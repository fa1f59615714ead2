#include "studies/estimate/data_loss.hpp"

#include "studies/estimate/measures.hpp"

namespace nines {

bool adds_up_over_groups(std::string_view measure) {
  const Measure* const found = find_measure(measure);
  const bool is_of_groups = std::ranges::count(group_measures(), measure, &GroupMeasure::key) > 0 ||
                            std::ranges::count(group_figures(), found) > 0;
  return is_of_groups && (found->kind == Measure::Kind::count_per_year ||
                          found->kind == Measure::Kind::time_per_year);
}

std::optional<Estimate> sum_over_groups(const Estimates& estimates, const ServiceEstimates& service,
                                        std::string_view measure) {
  std::optional<Estimate> sum;
  if (!adds_up_over_groups(measure)) return sum;
  Estimates own;
  for (const std::size_t g : service.groups) own.groups.push_back(estimates.groups[g]);
  for (const std::optional<Estimate>& part : estimates_of(own, measure)) {
    if (!part) continue;
    const Estimate before = sum.value_or(Estimate{0.0, 0.0, 0.0});
    sum = {before.value + part->value, before.low + part->low, before.high + part->high};
  }
  return sum;
}

ServiceDataLoss data_loss_of(const Estimates& estimates, const ServiceEstimates& service) {
  ServiceDataLoss loss;
  for (const std::size_t g : service.groups) {
    const GroupEstimates& group = estimates.groups[g];
    if (!group.losses) continue;
    loss.groups.push_back(group.name);
    if (group.losses->losses_per_year.value > 0 || group.losses->data_losses_per_year.value > 0)
      loss.losing.push_back(group.name);
  }
  if (loss.groups.empty()) return loss;
  loss.lost_writes_per_year = sum_over_groups(estimates, service, "lost_writes_per_year");
  loss.losses_per_year = sum_over_groups(estimates, service, "losses_per_year");
  loss.data_losses_per_year = sum_over_groups(estimates, service, "data_losses_per_year");
  return loss;
}

}  // namespace nines
