#include "studies/simulation/rare_events/estimates/branch_summary.hpp"

#include <algorithm>
#include <cmath>

#include "studies/simulation/rare_events/estimates/histogram.hpp"
#include "studies/simulation/rare_events/estimates/incident_sums.hpp"

namespace nines {
namespace {

void add_if_positive(BivariateRunSums& sums, double x, double y = 0.0) {
  if (x > 0) sums.add(x, y);
}

void add_outage_totals(const DowntimeAndLossLedger& ledger, std::size_t service,
                       std::uint32_t block, ServiceSummary& sums) {
  const WeightedServiceTotals& totals = ledger.service_totals[service];
  const double total_downtime_s = ledger.impact_totals[ImpactIndexer::downtime_index(service)];
  if (!(total_downtime_s > 0) && !(totals.outage_count > 0)) return;
  sums.downtime_and_outage_sums.add(total_downtime_s, totals.outage_count);
  sums.runs_with_downtime += total_downtime_s > 0 ? 1 : 0;
  sums.runs_with_outage += totals.outage_count > 0 ? 1 : 0;
  add_if_positive(sums.outage_counts, totals.outage_count, totals.outage_count);
  const auto add_outages = [&](const char* key, double length_s) {
    BivariateRunSums& of_key = sums.extra_measure_sums[key][0];
    if (length_s + totals.outage_count > 0) of_key.add(length_s, totals.outage_count);
  };
  add_outages(kOutageLengths, totals.full_downtime_s + totals.later_downtime_s);
  if (ledger.system.services[service].counts_partial_outages)
    add_outages(kFullOutages, totals.full_downtime_s);
  totals.by_year.add_to(sums.extra_measure_sums);
  add_if_positive(sums.extra_measure_sums[kFirstOutagesKey][0], totals.first_outage_count);
  if (totals.unforeseen_cut_set_downtime_s > 0) {
    sums.extra_measure_sums[kUnforeseenCutSetDowntimeKey][0].add(
        totals.unforeseen_cut_set_downtime_s, total_downtime_s);
  }
  if (ledger.measure_options.objectives.service_hours) {
    add_if_positive(sums.extra_measure_sums[std::string(kAvailabilityInServiceHours.key)][0],
                    totals.service_hours_downtime_s);
  }
  if (totals.priced_downtime_s > 0)
    sums.extra_measure_sums[kPricedDowntime][0].add(totals.priced_downtime_s, 0.0);
  WeightedHistogram& durations = sums.extra_measure_sums[kOutageDurationsKey];
  for (const WeightedValue& outage : totals.outage_durations_s)
    add_to_histogram(durations, block, outage);
  std::map<std::uint32_t, double> by_category;
  for (const auto& [cause_id, down_s] :
       ledger.cause_finder.split_by_root_fault(totals.downtime_by_cause)) {
    sums.downtime_by_cause[cause_id].add(down_s, total_downtime_s);
    by_category[ledger.system.model->cause_category_of(EventSourceId(cause_id))] += down_s;
  }
  for (const auto& [category, down_s] : by_category)
    sums.extra_measure_sums[kDowntimeByCategory][category].add(down_s, total_downtime_s);
  for (const auto& [crew_phase, down_s] : totals.downtime_by_crew_phase)
    sums.extra_measure_sums[kDowntimeByCrewPhase][crew_phase].add(down_s, total_downtime_s);
  for (const auto& [set, down_s] : totals.downtime_by_cut_set)
    sums.downtime_by_cut_set[set].add(down_s, total_downtime_s);
}

void add_failed_request_totals(const DowntimeAndLossLedger& ledger, std::size_t service,
                               ServiceSummary& sums) {
  const double failed = ledger.impact_totals[ledger.impact_indexer.failed_requests_index(service)];
  if (!(failed > 0)) return;
  const WeightedServiceTotals& totals = ledger.service_totals[service];
  sums.failed_requests.add(failed, 0.0);
  add_if_positive(sums.degraded_time, totals.degraded_time_s);
  for (const auto& [cause_id, requests] :
       ledger.cause_finder.split_by_root_fault(totals.failed_requests_by_cause)) {
    sums.extra_measure_sums[kFailedRequestsByCause][cause_id].add(requests, failed);
  }
}

void add_data_loss_totals(const DowntimeAndLossLedger& ledger, std::size_t group,
                          std::uint32_t block, GroupSummary& sums) {
  add_if_positive(sums.total_data_losses,
                  ledger.impact_totals[ledger.impact_indexer.data_loss_index(group)]);
  const WeightedGroupLosses& totals = ledger.group_losses[group];
  if (totals.lost_writes_by_loss.empty()) return;
  double losses = 0.0;
  double recovery_point_sum_s = 0.0;
  WeightedHistogram& sizes = sums.extra_measure_sums[kWritesPerLossKey];
  WeightedHistogram& recovery_points = sums.extra_measure_sums[kRecoveryPointsKey];
  for (const WeightedValue& loss : totals.lost_writes_by_loss) add_to_histogram(sizes, block, loss);
  for (const WeightedValue& loss : totals.recovery_points_s) {
    add_to_histogram(recovery_points, block, loss);
    losses += loss.weight;
    recovery_point_sum_s += loss.weight * loss.value;
  }
  add_if_positive(sums.lost_writes,
                  ledger.impact_totals[ledger.impact_indexer.lost_writes_index(group)], losses);
  add_if_positive(sums.write_loss_events, losses);
  sums.recovery_point_sums.add(recovery_point_sum_s, losses);
}

}  // namespace

std::uint32_t impact_size_class_of(double amount) {
  constexpr int kClassOfOne = kImpactSizeClassCount / 2;
  return static_cast<std::uint32_t>(std::clamp(std::ilogb(amount), -kClassOfOne, kClassOfOne - 1) +
                                    kClassOfOne);
}

std::vector<ImpactSizeClass> impact_size_classes(const RunsSummary& branches,
                                                 std::size_t impact_index, CountedBy counted_by) {
  const KeyedSums& keyed_sums = branches.services.front().extra_measure_sums;
  const auto entry = keyed_sums.find(kImpactBySizeKey);
  if (entry == keyed_sums.end()) return {};
  std::vector<ImpactSizeClass> classes;
  const std::uint32_t first = impact_size_key(impact_index, counted_by, 0);
  for (auto it = entry->second.lower_bound(first);
       it != entry->second.end() && it->first < first + kImpactSizeClassCount; ++it) {
    // By chance, the negative weights of a class with few events can outweigh the others.
    if (!(it->second.x > 0 && it->second.y > 0)) continue;
    classes.push_back(
        {std::exp2(static_cast<double>(it->first - first) - impact_size_class_of(1.0) + 1.0),
         it->second});
  }
  std::ranges::reverse(classes);
  return classes;
}

BranchSummarizer::BranchSummarizer(DowntimeAndLossLedger& ledger, const EqualParts& equal_parts)
    : ledger_(ledger),
      equal_parts_(equal_parts),
      branch_impact_totals_(ledger.impact_indexer.index_count()) {}

void BranchSummarizer::add_excursion(const char* key, std::span<const BranchImpact> impacts,
                                     double scale, double weighted_runs) {
  for (const BranchImpact& impact : impacts) {
    excursions_[key][static_cast<std::uint32_t>(impact.impact_index)].add(
        scale * impact.weighted_amount, weighted_runs);
  }
}

void BranchSummarizer::add_branch(std::span<const BranchImpact> impacts) {
  for (const BranchImpact& branch_impact : impacts) {
    branch_impact_totals_[branch_impact.impact_index] += branch_impact.weighted_amount;
    add_to_size_class(branch_impact);
  }
}

void BranchSummarizer::add_to_size_class(const BranchImpact& impact) {
  const auto [first, share] = equal_parts_.class_of(impact.impact_index);
  const std::uint32_t key =
      impact_size_key(first, CountedBy::branch, impact_size_class_of(impact.amount));
  auto size_total = std::ranges::lower_bound(size_class_totals_, key, {}, &SizeClassTotal::key);
  if (size_total == size_class_totals_.end() || size_total->key != key)
    size_total = size_class_totals_.insert(size_total, {key});
  const double weighted = share * (impact.weight * impact.amount);
  size_total->weighted_impact += weighted;
  size_total->frequency += weighted / impact.amount;
}

void BranchSummarizer::add_impact_by_size_class(RunsSummary& summary) {
  for (const BranchImpact& impact : ledger_.impacts_at_weight_changes) add_to_size_class(impact);
  for (std::size_t impact_index = 0; impact_index < branch_impact_totals_.size(); ++impact_index) {
    const double trunk_impact =
        ledger_.impact_totals[impact_index] - branch_impact_totals_[impact_index];
    // Skip it if the branches counted all the impact, so that the remainder is rounding error.
    if (!(trunk_impact > 1e-9 * ledger_.impact_totals[impact_index])) continue;
    const auto [first, share] = equal_parts_.class_of(impact_index);
    size_class_totals_.push_back(
        {impact_size_key(first, CountedBy::trunk, impact_size_class_of(trunk_impact)),
         share * trunk_impact, share});
  }
  if (size_class_totals_.empty()) return;
  auto& by_size = summary.services.front().extra_measure_sums[kImpactBySizeKey];
  for (const SizeClassTotal& size_total : size_class_totals_)
    by_size[size_total.key].add(size_total.weighted_impact, size_total.frequency);
}

void BranchSummarizer::end_run(std::uint32_t run, RunsSummary* summary) {
  if (summary != nullptr) {
    add_impact_by_size_class(*summary);
    equal_parts_.average(ledger_);
    ++summary->runs;
    ++summary->runs_by_statistical_batch[run % DurationsWithCensoring::kRunGroupCount];
    for (std::size_t s = 0; s < ledger_.impact_indexer.service_count; ++s) {
      add_outage_totals(ledger_, s, run / kRunsPerBlock, summary->services[s]);
      add_incident_records(ledger_.service_totals[s].incidents,
                           summary->services[s].extra_measure_sums);
      add_failed_request_totals(ledger_, s, summary->services[s]);
    }
    for (std::size_t g = 0; g < ledger_.impact_indexer.group_count; ++g) {
      add_data_loss_totals(ledger_, g, run / kRunsPerBlock, summary->groups[g]);
    }
    KeyedSums& shared_sums = summary->services.front().extra_measure_sums;
    if (ledger_.has_single_failure_outage)
      shared_sums[kRunsWithSingleFailureImpactKey][0].add(1.0, 0.0);
    if (ledger_.has_single_failure_loss)
      shared_sums[kRunsWithSingleFailureImpactKey][1].add(1.0, 0.0);
    for (std::uint32_t i = 0; i < kObjectiveKindCount; ++i) {
      const double violations = ledger_.weighted_violating_runs_by_objective[i];
      if (violations > 0) shared_sums[kFirstViolationsKey][i].add(violations, 0.0);
    }
    if (added_time_s_ != 0) shared_sums[kExcursionTimeKey][0].add(added_time_s_, excursion_time_s_);
    for (const auto& [key, by_impact] : excursions_) {
      for (const auto& [impact_index, sums] : by_impact) shared_sums[key][impact_index].merge(sums);
    }
  }
  added_time_s_ = excursion_time_s_ = 0.0;
  excursions_.clear();
  std::ranges::fill(branch_impact_totals_, 0.0);
  size_class_totals_.clear();
}

void merge_branch_block(CampaignOutcome& outcome, const RunsSummary& block) {
  if (!outcome.rare_event_summary) outcome.rare_event_summary.emplace();
  outcome.rare_event_summary->merge(block);
  ++outcome.rare_event_blocks;
  // Excursions past the horizon add time as well as impact, so the estimates are ratios.
  outcome.rare_event_summary->total_simulated_s +=
      sums_for_key(block.services.front().extra_measure_sums, kExcursionTimeKey).x;
  // Rare failures are forced, so no allowance is needed for an unobserved long outage.
  for (ServiceSummary& service : outcome.rare_event_summary->services)
    service.assumed_unobserved_outage_s = 0.0;
}

double runs_to_cover_rare_causes(const CampaignOutcome& outcome) {
  const ServiceSummary& sums = outcome.rare_event_summary.value().services.front();
  return sums_for_key(sums.extra_measure_sums, kRunsToCoverAllSourcesKey).max_x;
}

bool are_all_rare_causes_covered(const CampaignOutcome& outcome) {
  return outcome.rare_event_summary && static_cast<double>(outcome.rare_event_summary->runs) >=
                                           runs_to_cover_rare_causes(outcome);
}

}  // namespace nines
