#include "studies/simulation/estimate/permanent_loss.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "models/mechanisms/replication/backups.hpp"
#include "models/mechanisms/replication/key_ring.hpp"
#include "studies/simulation/estimate/cost_estimates.hpp"
#include "studies/simulation/estimate/data_loss.hpp"

namespace nines {
namespace {

double durability_nines_at(double losses_per_year) {
  return 0.0 - std::log10(-std::expm1(-losses_per_year));
}

std::set<std::string> groups_that_can_lose_data_for_good(const System& system) {
  std::set<std::string> names;
  for (const CompiledGroup& group : system.groups) {
    if (group.replication_measures &&
        group.replication_measures->unrecoverable_losses != kNone<MeasureId> &&
        may_destroy_data(group))
      names.insert(group.name);
  }
  return names;
}

/// Of shards that are lost together, one counts the event. The others' lack of losses is then no
/// sign of too few runs, so they get no upper confidence limit.
void clear_losses_that_other_shards_count(const System& system, Estimates& estimates) {
  std::map<SignalId, std::vector<GroupEstimates*>> shards_by_group;
  const auto clear = [](GroupEstimates& shard) {
    if (shard.losses->data_losses_per_year.value > 0) return;
    shard.losses->data_losses_per_year = {0.0, 0.0, 0.0};
    for (MeasureEstimate& extra : shard.extra_measures) {
      if (extra.measure == &kUnrecoverableLossesPerYear && extra.estimate.value == 0)
        extra.estimate = {0.0, 0.0, 0.0};
    }
  };
  auto estimated = estimates.groups.begin();
  for (const CompiledGroup& group : system.groups) {
    if (!group.has_measures() || estimated == estimates.groups.end()) continue;
    GroupEstimates& shard = *estimated++;
    if (!shard.losses) continue;
    if (group.key_ring && group.key_ring->counting_shard != &group) {
      clear(shard);
      if (shard.losses->lost_writes_per_year.value == 0)
        shard.losses->lost_writes_per_year = {0.0, 0.0, 0.0};
    }
    if (const SignalId all = group.replication_measures->all_shards_have_data;
        all != kNone<SignalId>)
      shards_by_group[all].push_back(&shard);
  }
  const auto has_losses = [](const GroupEstimates* shard) {
    return shard->losses->data_losses_per_year.value > 0;
  };
  for (const auto& [all, shards] : shards_by_group) {
    if (std::ranges::none_of(shards, has_losses)) continue;
    for (GroupEstimates* const shard : shards) clear(*shard);
  }
}

/// An event that destroys several groups counts once.
std::optional<Estimate> sum_of_permanent_losses(const Estimates& estimates,
                                                const ServiceEstimates& service,
                                                const std::set<std::string>& at_risk) {
  std::optional<Estimate> sum;
  for (const std::size_t g : service.group_indices) {
    const GroupEstimates& group = estimates.groups[g];
    if (!group.losses || !group.losses->can_lose_all_data) continue;
    if (!sum) sum = {0.0, 0.0, 0.0};
    if (!at_risk.contains(group.name)) continue;
    const auto own = std::ranges::find(group.extra_measures, &kUnrecoverableLossesPerYear,
                                       &MeasureEstimate::measure);
    const Estimate& e =
        own == group.extra_measures.end() ? group.losses->data_losses_per_year : own->estimate;
    sum = {sum->value + e.value, sum->low + e.low, sum->high + e.high};
  }
  return sum ? std::optional(scaled(*sum, 1.0 / service.groups_per_permanent_loss)) : sum;
}

ObjectiveEstimate estimate_durability(const Objective& objective, const Campaign& campaign,
                                      const Estimates& estimates) {
  Estimate worst{0.0, 0.0, 0.0};
  for (const ServiceEstimates& s : estimates.services) {
    if (s.permanent_losses_per_year) worst = larger_of(worst, *s.permanent_losses_per_year);
  }
  const double allowed = permanent_losses_per_year_at(objective.target);
  ObjectiveEstimate judged{objective, map_decreasing(worst, [&](double per_year) {
                             return std::exp(-per_year * campaign.horizon_s / kYear_s);
                           })};
  judged.share_used = scaled(worst, 1.0 / allowed);
  return judged;
}

}  // namespace

void set_permanent_losses(const System& system, const Campaign& campaign, Estimates& estimates,
                          const PermanentLossRefiner& refine) {
  if (campaign.measure_options.until_first_outage) return;
  clear_losses_that_other_shards_count(system, estimates);
  const std::set<std::string> at_risk = groups_that_can_lose_data_for_good(system);
  for (std::size_t s = 0; s < estimates.services.size(); ++s) {
    ServiceEstimates& service = estimates.services[s];
    if (service.parent_service_index) continue;
    std::optional<Estimate>& losses = service.permanent_losses_per_year;
    losses = sum_of_permanent_losses(estimates, service, at_risk);
    if (!losses) continue;
    if (refine && losses->high > 0) losses = refine(s, *losses);
    service.durability_nines = map_decreasing(*losses, durability_nines_at);
  }
  const auto objective = campaign.measure_options.objectives.find(ObjectiveKind::durability);
  if (!objective) return;
  std::erase_if(estimates.objectives,
                [&](const Objective& o) { return o.kind == objective->kind; });
  estimates.objectives.push_back(estimate_durability(*objective, campaign, estimates));
}

void limit_lost_writes_to_all_writes(const System& system, Estimates& estimates) {
  auto estimated = estimates.groups.begin();
  for (const CompiledGroup& group : system.groups) {
    if (!group.has_measures() || estimated == estimates.groups.end()) continue;
    std::optional<LossEstimates>& losses = estimated++->losses;
    if (!losses || !losses->has_write_rate) continue;
    const double most = group.most_lost_writes_per_s() * kYear_s;
    if (!(losses->lost_writes_per_year.value > most)) continue;
    Quantiles& quantiles = losses->lost_writes_quantiles;
    for (Estimate* const e :
         {&losses->lost_writes_per_year, &quantiles.p50, &quantiles.p95, &quantiles.p99})
      *e = map_increasing(*e, [&](double writes) { return std::min(writes, most); });
    estimates.loses_every_write = true;
  }
  if (estimates.loses_every_write && estimates.costs)
    update_downtime_and_loss_costs(system, estimates, *estimates.costs);
}

const ServiceEstimates* least_durable_service(const Estimates& estimates) {
  const auto losses_of = [](const ServiceEstimates* s) {
    return std::pair(s->permanent_losses_per_year->value, s->permanent_losses_per_year->high);
  };
  const ServiceEstimates* worst = nullptr;
  for (const ServiceEstimates& s : estimates.services) {
    if (s.permanent_losses_per_year && (worst == nullptr || losses_of(&s) > losses_of(worst)))
      worst = &s;
  }
  return worst;
}

}  // namespace nines
