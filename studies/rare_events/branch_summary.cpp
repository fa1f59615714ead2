#include "studies/rare_events/branch_summary.hpp"

#include <algorithm>
#include <cmath>

#include "studies/rare_events/histogram.hpp"

namespace nines {
namespace {

void add_if_positive(PairSums& sums, double x, double y = 0.0) {
  if (x > 0) sums.add(x, y);
}

void add_outages(const HarmLedger& ledger, std::size_t service, std::uint32_t block,
                 ServiceSummary& sums) {
  const ServiceTotals& totals = ledger.services[service];
  const double total_downtime_s = ledger.harm_totals[HarmIndex::downtime(service)];
  if (!(total_downtime_s > 0) && !(totals.outages > 0)) return;
  sums.downtime.add(total_downtime_s, totals.outages);
  sums.runs_with_downtime += total_downtime_s > 0 ? 1 : 0;
  sums.runs_with_outage += totals.outages > 0 ? 1 : 0;
  add_if_positive(sums.outage_counts, totals.outages, totals.outages);
  add_if_positive(sums.keyed_sums[kFirstOutages][0], totals.first_outages);
  if (totals.unlisted_downtime_s > 0)
    sums.keyed_sums[kUnlistedDowntime][0].add(totals.unlisted_downtime_s, total_downtime_s);
  if (ledger.measure_options.service_hours) {
    add_if_positive(sums.keyed_sums[std::string(kAvailabilityInServiceHours.key)][0],
                    totals.service_hours_downtime_s);
  }
  if (totals.priced_downtime_s > 0)
    sums.keyed_sums[kPricedDowntime][0].add(totals.priced_downtime_s, 0.0);
  WeightedHistogram& durations = sums.keyed_sums[kOutageDurations];
  for (const WeightedValue& outage : totals.outage_durations_s)
    add_to_histogram(durations, block, outage);
  std::map<std::uint32_t, double> by_category;
  for (const auto& [slot, down_s] : ledger.cause_finder.by_root_fault(totals.downtime_by_cause)) {
    sums.downtime_by_cause[slot].add(down_s, total_downtime_s);
    by_category[ledger.system.model->cause_category_of(SlotId(slot))] += down_s;
  }
  for (const auto& [category, down_s] : by_category)
    sums.keyed_sums[kDowntimeByCategory][category].add(down_s, total_downtime_s);
  for (const auto& [crew_phase, down_s] : totals.downtime_by_crew_phase)
    sums.keyed_sums[kDowntimeByCrewPhase][crew_phase].add(down_s, total_downtime_s);
  for (const auto& [set, down_s] : totals.downtime_by_cut_set)
    sums.downtime_by_cut_set[set].add(down_s, total_downtime_s);
}

void add_requests(const HarmLedger& ledger, std::size_t service, ServiceSummary& sums) {
  const double failed = ledger.harm_totals[ledger.harm_index.failed_requests(service)];
  if (!(failed > 0)) return;
  const ServiceTotals& totals = ledger.services[service];
  sums.failed_requests.add(failed, 0.0);
  add_if_positive(sums.degraded_time, totals.degraded_time_s);
  for (const auto& [slot, requests] :
       ledger.cause_finder.by_root_fault(totals.failed_requests_by_cause)) {
    sums.keyed_sums[kFailedRequestsByCause][slot].add(requests, failed);
  }
}

void add_losses(const HarmLedger& ledger, std::size_t group, std::uint32_t block,
                GroupSummary& sums) {
  add_if_positive(sums.data_losses, ledger.harm_totals[ledger.harm_index.data_loss(group)]);
  const GroupTotals& totals = ledger.groups[group];
  if (totals.lost_writes.empty()) return;
  double losses = 0.0;
  double recovery_point_sum_s = 0.0;
  WeightedHistogram& sizes = sums.keyed_sums[kLossSizes];
  WeightedHistogram& recovery_points = sums.keyed_sums[kRecoveryPoints];
  for (const WeightedValue& loss : totals.lost_writes) add_to_histogram(sizes, block, loss);
  for (const WeightedValue& loss : totals.recovery_points_s) {
    add_to_histogram(recovery_points, block, loss);
    losses += loss.weight;
    recovery_point_sum_s += loss.weight * loss.value;
  }
  add_if_positive(sums.lost_writes, ledger.harm_totals[ledger.harm_index.lost_writes(group)],
                  losses);
  add_if_positive(sums.write_loss_events, losses);
  sums.recovery_point.add(recovery_point_sum_s, losses);
}

}  // namespace

std::uint32_t size_class_of(double amount) {
  constexpr int kClassOfOne = kSizeClassCount / 2;
  return static_cast<std::uint32_t>(std::clamp(std::ilogb(amount), -kClassOfOne, kClassOfOne - 1) +
                                    kClassOfOne);
}

PairSums sums_for_key(const KeyedSums& keyed_sums, std::string_view key, std::uint32_t sub_key) {
  const auto entry = keyed_sums.find(std::string(key));
  return entry != keyed_sums.end() && entry->second.contains(sub_key) ? entry->second.at(sub_key)
                                                                      : PairSums{};
}

BranchSummarizer::BranchSummarizer(const HarmLedger& ledger)
    : ledger_(ledger), branch_harm_(ledger.harm_index.count()) {}

void BranchSummarizer::add_branch() {
  for (const BranchHarm& branch_harm : ledger_.branch_harms) {
    branch_harm_[branch_harm.harm] += branch_harm.weighted_amount;
    const std::uint32_t key =
        harm_size_key(branch_harm.harm, CountedBy::branch, size_class_of(branch_harm.amount));
    auto size_total = std::ranges::lower_bound(size_totals_, key, {}, &SizeClassTotal::key);
    if (size_total == size_totals_.end() || size_total->key != key)
      size_total = size_totals_.insert(size_total, {key});
    size_total->harm += branch_harm.weighted_amount;
    size_total->frequency += branch_harm.weighted_amount / branch_harm.amount;
  }
}

void BranchSummarizer::add_size_classes(RunsSummary& summary) {
  for (std::size_t harm = 0; harm < branch_harm_.size(); ++harm) {
    const double trunk_harm = ledger_.harm_totals[harm] - branch_harm_[harm];
    if (!(trunk_harm > 1e-9 * ledger_.harm_totals[harm])) continue;  // only rounding error is left
    size_totals_.push_back(
        {harm_size_key(harm, CountedBy::trunk, size_class_of(trunk_harm)), trunk_harm, 1.0});
  }
  if (size_totals_.empty()) return;
  auto& by_size = summary.services.front().keyed_sums[kHarmBySize];
  for (const SizeClassTotal& size_total : size_totals_)
    by_size[size_total.key].add(size_total.harm, size_total.frequency);
}

void BranchSummarizer::end_run(std::uint32_t run, RunsSummary* summary) {
  if (summary != nullptr) {
    ++summary->runs;
    ++summary->runs_by_group[run % CensoredTimes::kRunGroups];
    for (std::size_t s = 0; s < ledger_.harm_index.service_count; ++s) {
      add_outages(ledger_, s, run / kRunsPerBlock, summary->services[s]);
      add_requests(ledger_, s, summary->services[s]);
    }
    for (std::size_t g = 0; g < ledger_.harm_index.group_count; ++g) {
      add_losses(ledger_, g, run / kRunsPerBlock, summary->groups[g]);
    }
    KeyedSums& shared_sums = summary->services.front().keyed_sums;
    if (ledger_.has_single_failure_outage) shared_sums[kRunsWithSingleFailureHarm][0].add(1.0, 0.0);
    if (ledger_.has_single_failure_loss) shared_sums[kRunsWithSingleFailureHarm][1].add(1.0, 0.0);
    for (std::uint32_t i = 0; i < kObjectiveCount; ++i) {
      const double violations = ledger_.first_violations[i];
      if (violations > 0) shared_sums[kFirstViolations][i].add(violations, 0.0);
    }
    add_size_classes(*summary);
  }
  std::ranges::fill(branch_harm_, 0.0);
  size_totals_.clear();
}

bool is_legacy_block(const RunsSummary& block) {
  return block.runs > 0 && !block.services.front().keyed_sums.contains(kRunsUntilChecked);
}

void merge_branch_block(CampaignOutcome& outcome, const RunsSummary& block) {
  if (!outcome.branches) outcome.branches.emplace();
  outcome.branches->merge(block);
  ++outcome.branch_blocks;
  // Rare failures are forced, so no allowance is needed for an unobserved long outage.
  for (ServiceSummary& service : outcome.branches->services) service.unobserved_outage_s = 0.0;
}

bool are_rare_causes_checked(const CampaignOutcome& outcome) {
  if (!outcome.branches || is_legacy_block(*outcome.branches)) return false;
  const RunsSummary& branches = *outcome.branches;
  return static_cast<double>(branches.runs) >=
         sums_for_key(branches.services.front().keyed_sums, kRunsUntilChecked).max_x;
}

}  // namespace nines
