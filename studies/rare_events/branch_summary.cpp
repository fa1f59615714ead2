#include "studies/rare_events/branch_summary.hpp"

#include <algorithm>
#include <cmath>

#include "studies/rare_events/histogram.hpp"

namespace nines {
namespace {

void add_amount(PairSums& sums, double x, double y = 0.0) {
  if (x > 0) sums.add(x, y);
}

void add_outages(const Ledger& ledger, std::size_t service, std::uint32_t block,
                 ServiceSummary& sums) {
  const ServiceTotals& totals = ledger.services[service];
  const double all_s = ledger.amounts[Harms::downtime(service)];
  if (!(all_s > 0) && !(totals.outages > 0)) return;
  sums.down.add(all_s, totals.outages);
  sums.runs_with_downtime += all_s > 0 ? 1 : 0;
  sums.runs_with_outage += totals.outages > 0 ? 1 : 0;
  add_amount(sums.counts, totals.outages, totals.outages);
  add_amount(sums.figures[kFirstOutages][0], totals.first_outages);
  if (totals.unlisted_s > 0) sums.figures[kUnlistedDowntime][0].add(totals.unlisted_s, all_s);
  if (ledger.questions.hours) {
    add_amount(sums.figures[std::string(kAvailabilityInServiceHours.key)][0], totals.in_hours_s);
  }
  if (totals.priced_s > 0) sums.figures[kPricedDowntime][0].add(totals.priced_s, 0.0);
  WeightedHistogram& lengths = sums.figures[kOutageDurations];
  for (const WeightedValue& outage : totals.lengths_s) add_value(lengths, block, outage);
  std::map<std::uint32_t, double> by_origin;
  for (const auto& [slot, down_s] : ledger.causes.by_root_fault(totals.by_cause)) {
    sums.by_cause[slot].add(down_s, all_s);
    by_origin[ledger.system.model->origin_of(SlotId(slot))] += down_s;
  }
  for (const auto& [origin, down_s] : by_origin)
    sums.figures[kDownByOrigin][origin].add(down_s, all_s);
  for (const auto& [work, down_s] : totals.by_work)
    sums.figures[kDownByWork][work].add(down_s, all_s);
  for (const auto& [set, down_s] : totals.by_set) sums.by_set[set].add(down_s, all_s);
}

void add_requests(const Ledger& ledger, std::size_t service, ServiceSummary& sums) {
  const double failed = ledger.amounts[ledger.harms.failed_requests(service)];
  if (!(failed > 0)) return;
  const ServiceTotals& totals = ledger.services[service];
  sums.unserved.add(failed, 0.0);
  add_amount(sums.degraded, totals.degraded_s);
  for (const auto& [slot, requests] : ledger.causes.by_root_fault(totals.failed_by_cause)) {
    sums.figures[kFailedByCause][slot].add(requests, failed);
  }
}

void add_losses(const Ledger& ledger, std::size_t group, std::uint32_t block, GroupSummary& sums) {
  add_amount(sums.data_losses, ledger.amounts[ledger.harms.data_loss(group)]);
  const GroupTotals& totals = ledger.groups[group];
  if (totals.writes.empty()) return;
  double losses = 0.0;
  double reach_s = 0.0;
  WeightedHistogram& sizes = sums.figures[kLossSizes];
  WeightedHistogram& recovery_points = sums.figures[kRecoveryPoints];
  for (const WeightedValue& loss : totals.writes) add_value(sizes, block, loss);
  for (const WeightedValue& loss : totals.reach_s) {
    add_value(recovery_points, block, loss);
    losses += loss.weight;
    reach_s += loss.weight * loss.value;
  }
  add_amount(sums.lost_writes, ledger.amounts[ledger.harms.lost_writes(group)], losses);
  add_amount(sums.losses, losses);
  sums.loss_reach.add(reach_s, losses);
}

}  // namespace

std::uint32_t size_class_of(double amount) {
  constexpr int kClassOfOne = kSizeClasses / 2;
  return static_cast<std::uint32_t>(std::clamp(std::ilogb(amount), -kClassOfOne, kClassOfOne - 1) +
                                    kClassOfOne);
}

PairSums sums_called(const FigureSums& figures, std::string_view key, std::uint32_t part) {
  const auto all = figures.find(std::string(key));
  return all != figures.end() && all->second.contains(part) ? all->second.at(part) : PairSums{};
}

BranchSummarizer::BranchSummarizer(const Ledger& ledger)
    : ledger_(ledger), of_branches_(ledger.harms.count()) {}

void BranchSummarizer::add_branch() {
  for (const BranchHarm& one : ledger_.of_branch) {
    of_branches_[one.harm] += one.weighted;
    const std::uint32_t key = size_key(one.harm, CountedBy::branch, size_class_of(one.amount));
    auto size = std::ranges::lower_bound(sizes_, key, {}, &Size::key);
    if (size == sizes_.end() || size->key != key) size = sizes_.insert(size, {key});
    size->harm += one.weighted;
    size->frequency += one.weighted / one.amount;
  }
}

void BranchSummarizer::add_sizes(RunsSummary& summary) {
  for (std::size_t harm = 0; harm < of_branches_.size(); ++harm) {
    const double of_trunk = ledger_.amounts[harm] - of_branches_[harm];
    if (!(of_trunk > 1e-9 * ledger_.amounts[harm])) continue;  // nothing but rounding
    sizes_.push_back({size_key(harm, CountedBy::trunk, size_class_of(of_trunk)), of_trunk, 1.0});
  }
  if (sizes_.empty()) return;
  auto& by_size = summary.services.front().figures[kHarmBySize];
  for (const Size& size : sizes_) by_size[size.key].add(size.harm, size.frequency);
}

void BranchSummarizer::end_run(std::uint32_t run, RunsSummary* summary) {
  if (summary != nullptr) {
    ++summary->runs;
    ++summary->runs_by_group[run % Spans::kGroups];
    for (std::size_t s = 0; s < ledger_.harms.services; ++s) {
      add_outages(ledger_, s, run / kRunsPerBlock, summary->services[s]);
      add_requests(ledger_, s, summary->services[s]);
    }
    for (std::size_t g = 0; g < ledger_.harms.groups; ++g) {
      add_losses(ledger_, g, run / kRunsPerBlock, summary->groups[g]);
    }
    FigureSums& of_all = summary->services.front().figures;
    if (ledger_.has_single_outage) of_all[kUnforcedHarm][0].add(1.0, 0.0);
    if (ledger_.has_single_loss) of_all[kUnforcedHarm][1].add(1.0, 0.0);
    for (std::uint32_t i = 0; i < kObjectives; ++i) {
      const double violations = ledger_.first_violations[i];
      if (violations > 0) of_all[kFirstViolations][i].add(violations, 0.0);
    }
    add_sizes(*summary);
  }
  std::ranges::fill(of_branches_, 0.0);
  sizes_.clear();
}

bool is_from_older_method(const RunsSummary& block) {
  return block.runs > 0 && !block.services.front().figures.contains(kRunsToCheck);
}

void merge_branch_block(Outcome& outcome, const RunsSummary& block) {
  if (!outcome.branches) outcome.branches.emplace();
  outcome.branches->merge(block);
  ++outcome.branch_blocks;
  // Rare failures are forced, so no outage as long as a whole repair is left unseen.
  for (ServiceSummary& service : outcome.branches->services) service.unseen_s = 0.0;
}

bool are_rare_causes_checked(const Outcome& outcome) {
  if (!outcome.branches || is_from_older_method(*outcome.branches)) return false;
  const RunsSummary& branches = *outcome.branches;
  return static_cast<double>(branches.runs) >=
         sums_called(branches.services.front().figures, kRunsToCheck).largest_x;
}

}  // namespace nines
