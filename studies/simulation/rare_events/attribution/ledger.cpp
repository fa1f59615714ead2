#include "studies/simulation/rare_events/attribution/ledger.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/lists.hpp"

namespace nines {

DowntimeAndLossLedger::DowntimeAndLossLedger(const System& measured_system,
                                             const RareEventSourceList& all_sources,
                                             const RarityAndBlameRules* episode_rules,
                                             const MeasureOptions& options)
    : system(measured_system),
      sources(all_sources),
      rules(episode_rules),
      measure_options(options),
      impact_indexer(measured_system),
      cut_finder(*measured_system.model, measured_system.services),
      cause_finder(*measured_system.model, measured_system.services, cut_finder),
      attribution_cut_finder(*measured_system.model, measured_system.services,
                             CutFinder::RoleAssumption::instant_failover,
                             CutFinder::DataAssumption::restored),
      is_group_member(impact_indexer.group_count + 1,
                      std::vector<bool>(sources.impairable_element_count())),
      group_by_element(sources.impairable_element_count()),
      last_single_failure_lost_writes(impact_indexer.group_count),
      impact_totals(impact_indexer.index_count()),
      service_totals(impact_indexer.service_count),
      group_losses(impact_indexer.group_count) {
  std::iota(group_by_element.begin(), group_by_element.end(), impact_indexer.group_count);
  for (std::size_t g = 0; g < impact_indexer.group_count; ++g) {
    for (const auto& phase : measured_system.groups[g].downtime_phases)
      group_by_phase_signal.emplace(phase.signal, g);
    if (measured_system.groups[g].only_lists_maintenance_targets) continue;
    for (const ComponentId supplier : measured_system.groups[g].suppliers)
      is_group_member[g][index(supplier)] = true;
    for (const CompiledGroup::Member& member : measured_system.groups[g].members) {
      for (const CompiledComponent* leaf : leaf_components(member)) {
        is_group_member[g][index(leaf->id)] = true;
        is_group_member.back()[index(leaf->id)] = true;
        group_by_element[index(leaf->id)] = g;
      }
    }
  }
}

void DowntimeAndLossLedger::clear() {
  std::ranges::fill(impact_totals, 0.0);
  std::ranges::fill(service_totals, WeightedServiceTotals{});
  std::ranges::fill(group_losses, WeightedGroupLosses{});
  impacts_at_weight_changes.clear();
  weighted_violating_runs_by_objective = {};
  has_single_failure_outage = has_single_failure_loss = false;
}

void DowntimeAndLossLedger::add_impact(std::size_t impact_index,
                                       const ImpactCountingState& counting, double amount) {
  DCHECK(amount >= 0 && std::isfinite(amount), "impact {} grows by {}", impact_index, amount);
  const double weight = counting.sampling_weight;
  impact_totals[impact_index] += weight * amount;
  if (counting.own_impacts == nullptr || !(weight * amount > 0)) return;
  const auto so_far = std::ranges::lower_bound(*counting.own_impacts, impact_index, {},
                                               &BranchImpact::impact_index);
  if (so_far != counting.own_impacts->end() && so_far->impact_index == impact_index &&
      so_far->weight != weight) {
    impacts_at_weight_changes.push_back(
        {impact_index, so_far->amount, 0.0, so_far->weight - weight});
  }
  add_branch_impact({impact_index, amount, weight * amount, weight}, *counting.own_impacts);
}

void DowntimeAndLossLedger::add_downtime(std::size_t service, const ImpactCountingState& counting,
                                         double from_s, double to_s, double share) {
  add_impact(ImpactIndexer::downtime_index(service), counting, share * (to_s - from_s));
  WeightedServiceTotals& totals = service_totals[service];
  const double weight = counting.sampling_weight * share;
  const ServiceHours* const hours = measure_options.objectives.service_hours.get();
  if (hours != nullptr)
    totals.service_hours_downtime_s += weight * hours->time_in_service_hours_s(from_s, to_s);
  if (const auto& priced_hours = system.services[service].downtime_cost_hours)
    totals.priced_downtime_s += weight * priced_hours->time_in_service_hours_s(from_s, to_s);
  if (!system.services[service].parent_service_index)
    totals.by_year.add_downtime(years, from_s, to_s, weight, hours);
}

void add_branch_impact(const BranchImpact& impact, std::vector<BranchImpact>& totals) {
  auto entry =
      std::ranges::lower_bound(totals, impact.impact_index, {}, &BranchImpact::impact_index);
  if (entry == totals.end() || entry->impact_index != impact.impact_index)
    entry = totals.insert(entry, {impact.impact_index});
  entry->weight = impact.weight;
  entry->amount += impact.amount;
  entry->weighted_amount += impact.weighted_amount;
}

void DowntimeAndLossLedger::add_impaired_non_members(const ImpairedElements& impaired,
                                                     CutSet& elements) const {
  for (const ImpairedElements::Impairment& element : impaired.all()) {
    if (!is_group_member.back()[element.id] && !contains(elements, element.id))
      elements.push_back(element.id);
  }
}

CutSet DowntimeAndLossLedger::members_of_most_impaired_group(
    const ImpairedElements& impaired) const {
  const std::vector<ImpairedElements::Impairment>& elements = impaired.all();
  CutSet members;
  for (auto first = elements.begin(); std::ssize(members) < elements.end() - first; ++first) {
    if (impaired.is_load_surge(first->id)) continue;
    const auto is_in_same_group = [&](const ImpairedElements::Impairment& element) {
      return group_by_element[element.id] == group_by_element[first->id];
    };
    if (std::count_if(first, elements.end(), is_in_same_group) <= std::ssize(members)) continue;
    members.clear();
    for (const ImpairedElements::Impairment& element : elements) {
      if (is_in_same_group(element)) members.push_back(element.id);
    }
  }
  std::ranges::sort(members);
  return members;
}

void DowntimeAndLossLedger::add_active_load_surges(std::size_t impact_index,
                                                   const ImpairedElements& impaired,
                                                   CutSet& elements) const {
  CutSet surges;
  for (const std::uint32_t surge : sources.brief_surge_disruptions()) {
    const std::uint32_t element = sources.component_count() + surge;
    if (impaired.cause_time_of(element) && !std::ranges::binary_search(elements, element))
      surges.push_back(element);
  }
  if (surges.empty() || contains_known_failure_set(impact_index, elements)) return;
  elements.insert(elements.end(), surges.begin(), surges.end());
  std::ranges::sort(elements);
}

CauseTime ImpactCountingState::oldest_cause_time(const CutSet& elements,
                                                 const ImpairedElements& impaired) const {
  if (elements.size() < 2) return kAttributedToTrunk;
  CauseTime oldest = kNever;
  for (const std::uint32_t element : elements) {
    oldest = std::min(oldest, impaired.cause_time_of(element).value_or(kCauseBeforeRunStart));
  }
  return oldest > attribution_start_s ? oldest : kAttributedToTrunk;
}

void ImpactCountingState::record_objective_violation(ObjectiveKind objective, CauseTime cause_time,
                                                     DowntimeAndLossLedger& ledger) {
  const auto i = static_cast<std::size_t>(objective);
  if (!std::exchange(is_objective_violated[i], true) && cause_time == counted_cause_time)
    ledger.weighted_violating_runs_by_objective[i] += sampling_weight;
}

EventSourceId root_fault_of(const RootCauseFinder& causes, std::uint32_t cause) {
  EventSourceId root = kNone<EventSourceId>;
  causes.for_each_root_fault(cause,
                             [&](std::uint32_t event, double) { root = EventSourceId(event); });
  return root;
}

}  // namespace nines
