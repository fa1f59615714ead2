#include "studies/simulation/estimate/data_loss.hpp"

#include <algorithm>
#include <set>

#include "engine/base/lists.hpp"
#include "models/mechanisms/replication/backups.hpp"
#include "studies/simulation/estimate/measures.hpp"

namespace nines {
namespace {

/// Returns the usual losses of one group and, if it has any, the outliers. Where most outliers are
/// still small against the mean, as restores are against a loss of everything, it leaves those out.
std::vector<LossClass> loss_classes(const LossEstimates& losses) {
  const double per_year = losses.write_loss_events_per_year.value;
  if (!losses.has_write_rate || !losses.writes_per_loss || !losses.recovery_point_s ||
      !(per_year > 0))
    return {};
  const DurationEstimate& writes = *losses.writes_per_loss;
  const DurationEstimate& time = *losses.recovery_point_s;
  const double all_per_year = per_year * losses.plain_event_count_ratio;
  if (!(writes.share_of_outliers > 0))
    return {{all_per_year, writes.mean_s.value, time.mean_s.value}};
  const bool is_mixed = writes.share_above_mean < 0.5 * writes.share_of_outliers;
  LossClass rare = is_mixed ? LossClass{per_year * writes.share_above_mean, writes.mean_of_tail_s,
                                        time.mean_of_tail_s}
                            : LossClass{per_year * writes.share_of_outliers,
                                        writes.mean_of_outliers_s, time.mean_of_outliers_s};
  if (rare.recovery_point_s == 0)
    rare.recovery_point_s = time.mean_s.value * rare.writes / writes.mean_s.value;
  return {{std::max(0.0, all_per_year - per_year * writes.share_of_outliers),
           writes.quantiles_s.p50.value, time.quantiles_s.p50.value},
          rare};
}

void merge_loss_class(LossClass& sum, const LossClass& other) {
  sum.per_year += other.per_year;
  const double share = sum.per_year > 0 ? other.per_year / sum.per_year : 0.0;
  sum.writes += share * (other.writes - sum.writes);
  sum.recovery_point_s += share * (other.recovery_point_s - sum.recovery_point_s);
}

}  // namespace

std::optional<LossProfile> loss_profile(const Estimates& estimates,
                                        const std::vector<std::size_t>& groups) {
  std::vector<LossClass> classes;
  for (const std::size_t g : groups) {
    if (estimates.groups[g].losses) append(classes, loss_classes(*estimates.groups[g].losses));
  }
  if (classes.empty()) return std::nullopt;
  std::ranges::stable_sort(classes, {}, &LossClass::writes);
  double total_per_year = 0.0;
  for (const LossClass& losses : classes) total_per_year += losses.per_year;
  LossProfile profile;
  for (const LossClass& losses : classes) {
    const bool is_rare = profile.typical.per_year >= 0.5 * total_per_year &&
                         losses.writes >= kOutlierFactor * profile.typical.writes;
    if (is_rare && !profile.rare) profile.rare.emplace();
    merge_loss_class(is_rare ? *profile.rare : profile.typical, losses);
  }
  return profile;
}

std::optional<Estimate> write_latency_s(const Estimates& estimates, const std::string& service) {
  Estimate sum{0.0, 0.0, 0.0};
  double count = 0.0;  // of shards, which get equal shares of the writes
  for (const ServiceEstimates& s : estimates.services) {
    const auto& whole = s.parent_service_index ? estimates.services[*s.parent_service_index] : s;
    if (whole.name != service || !s.measures_write_latency || !s.response_time_s) continue;
    const Estimate& time_s = *s.response_time_s;
    sum = {sum.value + time_s.value, sum.low + time_s.low, sum.high + time_s.high};
    ++count;
  }
  if (!(sum.value > 0)) return std::nullopt;
  return Estimate{sum.value / count, sum.low / count, sum.high / count};
}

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
  loss.profile = loss_profile(estimates, service.group_indices);
  return loss;
}

bool may_destroy_data(const CompiledGroup& group) {
  for (const CompiledGroup::Member& member : group.members) {
    for (const CompiledComponent* leaf : leaf_components(member)) {
      if (!leaf->data_loss_modes.empty() || leaf->storage_has_data != kNone<SignalId>) return true;
    }
  }
  return false;
}

}  // namespace nines
