#include "studies/simulation/rare_events/sampling/allocation.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "studies/simulation/estimate/cpu_time.hpp"

namespace nines {
namespace {

constexpr double kMinRelativeBranchCount = 0.02;  // relative to the top impairment type
// Limit on the mean branches at one impairment or random draw.
constexpr double kMaxBranchesPerSplit = 50.0;
// Coverage is the check for rare causes: it forces every source, whatever the pilot found.
constexpr double kMaxCoverageBranchesPerImpairment = 2.0;
// Limits on the CPU time of branches relative to other work. The pilot runs are too short to
// justify a more extreme allocation.
constexpr double kMinImpairmentBranchCpuRatio = 0.5;
constexpr double kMaxImpairmentBranchCpuRatio = 5.0;
constexpr double kMaxRareDrawBranchCpuRatio = 8.0;
// Replaces both upper limits if runs are slow, since only a few could be afforded otherwise.
constexpr double kSlowRunBranchCpuRatio = 0.5;
constexpr double kCoverageBranchCpuRatio = 0.5;
constexpr double kBriefCoverageBranchCpuRatio = 3.0;
// Branches for a cause that is blamed for later failures = this * the share of time that it lasts.
constexpr double kBranchesPerBlamedTimeShare = 100.0;
// The lowest factor on the priority of an impact that the trunks already observe.
constexpr double kMinImpactPriorityFactor = 0.1;
// Branches that a class of similar random sources needs to count as covered by sampling.
constexpr double kCoverageBranchesPerSimilarityClass = 400.0;
// The lower target per class, used if the full one would exceed `kCoverageCpuBudget_us`.
constexpr double kMinCoverageBranchesPerSimilarityClass = 30.0;
constexpr double kMinCoverageBranchesPerSource = 3.0;
constexpr double kMaxCoverageBranchesPerFailureClass = 3000.0;
constexpr double kCoverageCpuBudget_us = 1e5;
constexpr double kMaxCpuBesideCoverage_us = 1.5e6;
// A source that is too frequent to be forced occurs about 15 times in so many runs.
constexpr double kRunsToMeetFrequentSources = 50.0;
// A stock of spares is covered by branches at this many of its orders.
constexpr double kCoverageOrdersPerStock = 2000.0;
constexpr double kCoverageBranchesPerOrder = 8.0;
constexpr double kStockCpuBudget_us = 5e5;  // for the trunks, and again for the branches
// Approximate share of importance-sampling draws that exceed the tail threshold.
constexpr double kProposalShareInTail = 0.2;

void normalize_by_max(std::vector<double>& values) {
  const double max_value = values.empty() ? 0.0 : *std::max_element(values.begin(), values.end());
  for (double& value : values) value = max_value > 0 ? value / max_value : 0.0;
}

std::vector<double> predicted_impact_by_impairment_type(const FailureSets& sets,
                                                        std::uint32_t impairment_type_count) {
  std::vector<double> impacts(impairment_type_count);
  for (std::uint32_t i = 0; i < impairment_type_count; ++i) impacts[i] = sets.expected_impact(i);
  normalize_by_max(impacts);
  return impacts;
}

}  // namespace

std::size_t pool_disk_count(const System& system) {
  std::size_t count = 0;
  for (const CompiledGroup& group : system.groups) count += group.pool ? group.members.size() : 0;
  return count;
}

BranchBudgetAllocator::BranchBudgetAllocator(const System& system, const Campaign& campaign,
                                             const RareEventSourceList& sources,
                                             const RarityAndBlameRules& rules)
    : random_sources_(sources),
      episode_rules_(rules),
      impairment_type_count_(sources.impairment_type_count()),
      coverage_cpu_ratio_(has_brief_rare_event_sampling(campaign) ? kBriefCoverageBranchCpuRatio
                                                                  : kCoverageBranchCpuRatio),
      guessed_cpu_per_branch_us_(1.0 + 20.0 * cpu_per_event_us(system) +
                                 0.005 * static_cast<double>(system.model->event_source_count()) +
                                 2.0 * static_cast<double>(pool_disk_count(system))),
      strata_(impairment_type_count_ + sources.size()),
      max_cpu_us_by_class_(sources.similarity_class_count()),
      branch_impact_totals_(ImpactIndexer(system).index_count()),
      run_impact_sums_(branch_impact_totals_.size()) {}

void BranchBudgetAllocator::add_pilot_branch(std::uint32_t stratum, double mean_branch_count,
                                             std::span<const BranchImpact> impacts, double cpu_us) {
  StratumPilotTotals& totals = strata_[stratum];
  totals.occurrences += 1.0 / mean_branch_count;
  totals.cpu_us += cpu_us / mean_branch_count;
  if (is_arrival_stratum(stratum)) {
    double& max_us =
        max_cpu_us_by_class_[random_sources_[stratum - impairment_type_count_].similarity_class];
    max_us = std::max(max_us, cpu_us);
  }
  for (const BranchImpact& entry : impacts) {
    totals.impact_sum.resize(run_impact_sums_.size());
    totals.impact_sum_of_squares.resize(run_impact_sums_.size());
    totals.impact_sum[entry.impact_index] += entry.weighted_amount;
    totals.impact_sum_of_squares[entry.impact_index] +=
        mean_branch_count * entry.weighted_amount * entry.weighted_amount;
    branch_impact_totals_[entry.impact_index] += entry.weighted_amount;
  }
}

void BranchBudgetAllocator::add_pilot_run(const std::vector<double>& impact_totals,
                                          double trunk_cpu_us) {
  pilot_run_count_ += 1.0;
  total_trunk_cpu_us_ += trunk_cpu_us;
  for (std::size_t impact_index = 0; impact_index < run_impact_sums_.size(); ++impact_index) {
    run_impact_sums_[impact_index].add(
        impact_totals[impact_index] - std::exchange(branch_impact_totals_[impact_index], 0.0),
        impact_totals[impact_index]);
  }
}

bool BranchBudgetAllocator::is_arrival_stratum(std::uint32_t stratum) const {
  return stratum >= impairment_type_count_ &&
         random_sources_[stratum - impairment_type_count_].kind == RareEventSource::Kind::arrival;
}

/// A pilot of slow runs starts branches at few failures, so it misses many that are not rare.
bool BranchBudgetAllocator::is_frequent_failure_in_slow_run(std::uint32_t stratum) const {
  if (!are_runs_slow() || !random_sources_.is_failure_mode(EventSourceId(stratum))) return false;
  const std::uint32_t arrival = random_sources_.arrival_source(EventSourceId(stratum));
  return arrival != kNoSource && episode_rules_.by_random_source[arrival].draws_per_run >= 1.0;
}

/// Returns the stratum's mean split points per run (1 for a forced failure); 0 if none is expected.
double BranchBudgetAllocator::occurrences_per_run(std::uint32_t stratum) const {
  if (is_arrival_stratum(stratum)) return 1.0;
  if (strata_[stratum].occurrences > 0) return strata_[stratum].occurrences / pilot_run_count_;
  if (stratum < impairment_type_count_) return 0.0;
  const double draws_per_run =
      episode_rules_.by_random_source[stratum - impairment_type_count_].draws_per_run;
  switch (random_sources_[stratum - impairment_type_count_].kind) {
    case RareEventSource::Kind::long_tail:
      return kProposalShareInTail * draws_per_run;
    case RareEventSource::Kind::pre_disruption_failure:
      return draws_per_run > 0
                 ? draws_per_run / episode_rules_.by_random_source[stratum - impairment_type_count_]
                                       .failures_before_each_disruption
                 : 0.0;
    default:
      return draws_per_run;
  }
}

double BranchBudgetAllocator::cpu_per_branch_us(std::uint32_t stratum) const {
  const StratumPilotTotals& totals = strata_[stratum];
  if (totals.occurrences > 0) return totals.cpu_us / totals.occurrences;
  // The pilot of a large model may have tried only one of three zones, whose failures cost the
  // most.
  const bool has_peers = is_arrival_stratum(stratum) && (are_runs_slow() || pilot_run_count_ <= 2);
  return std::max(
      guessed_cpu_per_branch_us_,
      has_peers
          ? max_cpu_us_by_class_[random_sources_[stratum - impairment_type_count_].similarity_class]
          : 0.0);
}

/// Groups the strata that can occur by similarity class.
std::vector<std::vector<std::uint32_t>> BranchBudgetAllocator::group_similar_strata(
    const FailureSets& sets, SinglePoints single_points) const {
  std::vector<bool> is_single_point(random_sources_.size());
  for (const ForcibleFailure& mode : sets.modes()) {
    const std::uint32_t arrival = random_sources_.arrival_source(mode.failure_event);
    if (arrival != kNoSource && single_points == SinglePoints::alone)
      is_single_point[arrival] = sets.is_single_point_of_failure(mode.element);
  }
  const auto group_of = [&](std::uint32_t source) {
    return is_single_point[source] ? random_sources_.similarity_class_count() + source
                                   : random_sources_[source].similarity_class;
  };
  std::map<std::pair<int, std::uint32_t>, std::vector<std::uint32_t>> groups;
  for (std::uint32_t impairment_type = 0; impairment_type < impairment_type_count_;
       ++impairment_type) {
    if (strata_[impairment_type].occurrences == 0) continue;
    const bool is_mode = random_sources_.is_failure_mode(EventSourceId(impairment_type));
    const std::uint32_t arrival =
        is_mode ? random_sources_.arrival_source(EventSourceId(impairment_type)) : kNoSource;
    const bool is_maintenance =
        !is_mode && impairment_type < random_sources_.maintenance_or_surge_impairment_type(
                                          random_sources_.component_count());
    if (arrival != kNoSource) {
      groups[{0, group_of(arrival)}].push_back(impairment_type);
    } else {
      groups[{1, is_maintenance ? impairment_type_count_ : impairment_type}].push_back(
          impairment_type);
    }
  }
  for (std::uint32_t i = 0; i < random_sources_.size(); ++i) {
    const bool occurs = episode_rules_.by_random_source[i].is_rare &&
                        occurrences_per_run(impairment_type_count_ + i) > 0;
    if (occurs) groups[{2, group_of(i)}].push_back(impairment_type_count_ + i);
  }
  std::vector<std::vector<std::uint32_t>> result;
  for (auto& [key, strata] : groups) result.push_back(std::move(strata));
  return result;
}

BranchAllocation BranchBudgetAllocator::initial_allocation(const FailureSets& sets,
                                                           double trunk_cpu_us) const {
  std::vector<double> branches = predicted_impact_by_impairment_type(sets, impairment_type_count_);
  // The square root flattens the predicted impact, which ignores failovers and unlikely outcomes.
  for (double& count : branches) count = 2.0 * std::sqrt(std::max(count, kMinRelativeBranchCount));
  branches.resize(strata_.size(), 1.0);
  const auto groups = group_similar_strata(sets);
  const double branches_per_group =
      3.0 * trunk_cpu_us / guessed_cpu_per_branch_us_ / static_cast<double>(groups.size());
  for (const std::vector<std::uint32_t>& group : groups) {
    for (const std::uint32_t i : group) {
      branches[i] =
          std::min(kMaxBranchesPerSplit,
                   branches_per_group / static_cast<double>(group.size()) / occurrences_per_run(i));
    }
  }
  return {std::move(branches)};
}

BranchBudgetAllocator::PilotVariances BranchBudgetAllocator::compute_variances(
    const FailureSets& sets) const {
  PilotVariances variances{std::vector<double>(strata_.size())};
  for (std::size_t impact_index = 0; impact_index < run_impact_sums_.size(); ++impact_index) {
    const BivariateRunSums& runs = run_impact_sums_[impact_index];
    if (!(runs.y > 0)) continue;
    const double scale = std::pow(sets.impact_priority(impact_index) / runs.y, 2);
    variances.trunk_variance += scale * std::max(0.0, runs.xx - runs.x * runs.x / pilot_run_count_);
    for (std::uint32_t i = 0; i < strata_.size(); ++i) {
      const StratumPilotTotals& stratum = strata_[i];
      if (stratum.impact_sum.empty()) continue;
      variances.by_stratum[i] += scale * stratum.impact_sum_of_squares[impact_index];
      // The unbiased run (trunk) decides how many split points occur. More branches cannot reduce
      // the variance of that count, so it is added to the trunk's variance.
      if (!is_arrival_stratum(i)) {
        variances.trunk_variance += scale * stratum.impact_sum[impact_index] *
                                    stratum.impact_sum[impact_index] / stratum.occurrences;
      }
    }
  }
  // The pilot is short, so each stratum gets at least half the mean variance of similar strata.
  for (const std::vector<std::uint32_t>& group : group_similar_strata(sets)) {
    double mean = 0.0;
    for (const std::uint32_t i : group)
      mean += variances.by_stratum[i] / static_cast<double>(group.size());
    for (const std::uint32_t i : group) {
      if (strata_[i].cpu_us > 0)
        variances.by_stratum[i] = std::max(variances.by_stratum[i], 0.5 * mean);
    }
  }
  return variances;
}

/// Allocates the branches that start at impairments. Returns their CPU time over the pilot's runs,
/// and adds their variance to `variances.trunk_variance`.
double BranchBudgetAllocator::allocate_impairment_branches(
    const FailureSets& sets, PilotVariances& variances,
    std::vector<double>& mean_branch_counts) const {
  mean_branch_counts.assign(impairment_type_count_, 0.0);
  for (std::uint32_t i = 0; i < impairment_type_count_; ++i) {
    if (variances.by_stratum[i] > 0)
      mean_branch_counts[i] = std::sqrt(variances.by_stratum[i] / strata_[i].cpu_us);
  }
  normalize_by_max(mean_branch_counts);
  const std::vector<double> predicted =
      predicted_impact_by_impairment_type(sets, impairment_type_count_);
  double cpu_us = 0.0;
  double variance = 0.0;
  for (std::uint32_t i = 0; i < impairment_type_count_; ++i) {
    mean_branch_counts[i] =
        std::max({mean_branch_counts[i], predicted[i], kMinRelativeBranchCount});
    cpu_us += mean_branch_counts[i] * strata_[i].cpu_us;
    variance += variances.by_stratum[i] / mean_branch_counts[i];
  }
  if (!(cpu_us > 0)) {
    std::ranges::fill(mean_branch_counts, 1.0);
    return 0.0;
  }
  // With this factor, the branches take as much CPU time as the runs they are split off (trunks).
  const double equal_cost_factor = total_trunk_cpu_us_ / cpu_us;
  const double optimal_factor =
      variances.trunk_variance > 0
          ? std::sqrt(equal_cost_factor * variance / variances.trunk_variance)
          : equal_cost_factor;
  const double max_ratio = are_runs_slow() ? kSlowRunBranchCpuRatio : kMaxImpairmentBranchCpuRatio;
  const double factor =
      std::min(std::clamp(optimal_factor, kMinImpairmentBranchCpuRatio * equal_cost_factor,
                          max_ratio * equal_cost_factor),
               kMaxBranchesPerSplit);
  for (double& count : mean_branch_counts) count *= factor;
  variances.trunk_variance += variance / factor;
  return factor * cpu_us;
}

/// Allocates the branches at rare draws. `other_cpu_us` is the CPU time of all other work.
void BranchBudgetAllocator::allocate_rare_draw_branches(
    const FailureSets& sets, const PilotVariances& variances, double other_cpu_us,
    std::vector<double>& mean_branch_counts) const {
  mean_branch_counts.resize(strata_.size());
  double cpu_us = 0.0;
  for (std::uint32_t i = impairment_type_count_; i < strata_.size(); ++i) {
    if (variances.by_stratum[i] > 0)
      mean_branch_counts[i] = std::sqrt(variances.by_stratum[i] / strata_[i].cpu_us);
    cpu_us += mean_branch_counts[i] * strata_[i].cpu_us;
  }
  const double max_ratio = are_runs_slow() ? kSlowRunBranchCpuRatio : kMaxRareDrawBranchCpuRatio;
  const double max_factor = cpu_us > 0 ? max_ratio * other_cpu_us / cpu_us : 0.0;
  const double factor =
      variances.trunk_variance > 0
          ? std::min(max_factor, std::sqrt(other_cpu_us / variances.trunk_variance))
          : max_factor;
  for (std::uint32_t i = impairment_type_count_; i < strata_.size(); ++i) {
    mean_branch_counts[i] = is_arrival_stratum(i)
                                ? factor * mean_branch_counts[i]
                                : std::min(kMaxBranchesPerSplit, factor * mean_branch_counts[i]);
  }
  // For failures too rare for the pilot runs to judge, use the impact that the cut sets predict.
  double predicted = 0.0;
  for (const ForcibleFailure& mode : sets.modes())
    predicted += mode.rate_per_s * sets.expected_impact(mode.impairment_type);
  const double cpu_budget_us = std::max(other_cpu_us, 0.5 * factor * cpu_us) / pilot_run_count_;
  for (const ForcibleFailure& mode : sets.modes()) {
    const std::uint32_t source = random_sources_.arrival_source(mode.failure_event);
    if (source == kNoSource || !(predicted > 0)) continue;
    const double share = mode.rate_per_s * sets.expected_impact(mode.impairment_type) / predicted;
    double& count = mean_branch_counts[impairment_type_count_ + source];
    count =
        std::max(count, share * cpu_budget_us / cpu_per_branch_us(impairment_type_count_ + source));
  }
}

double BranchBudgetAllocator::cpu_of_one_branch_each_us(
    const std::vector<std::vector<std::uint32_t>>& groups) const {
  double cpu_us = 0.0;
  for (const std::vector<std::uint32_t>& group : groups) {
    for (const std::uint32_t i : group)
      cpu_us += cpu_per_branch_us(i) / static_cast<double>(group.size());
  }
  return cpu_us;
}

/// Gives each class of similar strata a minimum number of rare-event samples (branches). Returns
/// the number of runs needed until every random source has been forced often enough.
double BranchBudgetAllocator::add_minimum_branches(const FailureSets& sets,
                                                   std::uint32_t runs_per_block,
                                                   std::vector<double>& mean_branch_counts) const {
  auto groups = group_similar_strata(sets);
  if (kMinCoverageBranchesPerSimilarityClass * cpu_of_one_branch_each_us(groups) >
      kMaxCpuBesideCoverage_us)
    groups = group_similar_strata(sets, SinglePoints::with_their_class);
  const double one_per_group_us = cpu_of_one_branch_each_us(groups);
  double run_us = total_trunk_cpu_us_ / pilot_run_count_;
  for (const std::vector<std::uint32_t>& group : groups) {
    for (const std::uint32_t i : group)
      run_us += mean_branch_counts[i] * occurrences_per_run(i) * cpu_per_branch_us(i);
  }
  const double branches_per_group =
      std::clamp(kCoverageCpuBudget_us / one_per_group_us, kMinCoverageBranchesPerSimilarityClass,
                 kCoverageBranchesPerSimilarityClass);
  const auto branches_per_source = [&](const std::vector<std::uint32_t>& group) {
    const auto size = static_cast<double>(group.size());
    // A large class is only sampled.
    const double most = is_arrival_stratum(group.front()) ? kMaxCoverageBranchesPerFailureClass
                                                          : kCoverageBranchesPerSimilarityClass;
    const double least = std::min(kMinCoverageBranchesPerSource, most / size);
    return std::max(least, branches_per_group / size);
  };
  double coverage_us = 0.0;
  for (const std::vector<std::uint32_t>& group : groups) {
    for (const std::uint32_t i : group)
      coverage_us += branches_per_source(group) * cpu_per_branch_us(i);
  }
  // At least two blocks, because the confidence intervals of quantiles compare blocks. Those of
  // costly runs get shorter.
  const double min_runs =
      std::min(2.0 * runs_per_block,
               std::max(kRunsToMeetFrequentSources, kMaxCpuBesideCoverage_us / run_us));
  const double runs =
      std::max(min_runs, std::min(coverage_us, coverage_cpu_ratio_ * kMaxCpuBesideCoverage_us) /
                             (coverage_cpu_ratio_ * run_us));
  for (const std::vector<std::uint32_t>& group : groups) {
    for (const std::uint32_t i : group) {
      const double max_branches = i < impairment_type_count_ ? kMaxCoverageBranchesPerImpairment
                                  : is_arrival_stratum(i)    ? kNever
                                                             : kMaxBranchesPerSplit;
      mean_branch_counts[i] = std::max(
          mean_branch_counts[i],
          std::min(max_branches, branches_per_source(group) / runs / occurrences_per_run(i)));
    }
  }
  return runs;
}

/// An outage for lack of spares needs several late deliveries and failures in a row, so the pilot
/// usually underestimates its variance.
void BranchBudgetAllocator::cover_spare_stocks(BranchAllocation& allocation) const {
  const auto& stocks = random_sources_.spare_stocks();
  const double budget_us = kStockCpuBudget_us / std::max(1.0, static_cast<double>(stocks.size()));
  double& runs = allocation.runs_to_cover_all_sources;
  for (std::uint32_t stock = 0; stock < stocks.size(); ++stock) {
    const std::uint32_t order = random_sources_.spare_order_impairment_type(stock);
    double orders = strata_[order].occurrences;
    double cpu_us = strata_[order].cpu_us;
    for (const FailureModeId mode : stocks[stock].consuming_modes) {
      orders += strata_[index(mode)].occurrences;
      cpu_us += strata_[index(mode)].cpu_us;
    }
    if (!(cpu_us > 0)) continue;
    runs = std::max(runs, pilot_run_count_ * std::min(kCoverageOrdersPerStock / orders,
                                                      budget_us / total_trunk_cpu_us_));
    double& count = allocation.mean_branch_counts[order];
    count = std::max(
        count, std::min(kCoverageBranchesPerOrder, budget_us * pilot_run_count_ / (runs * cpu_us)));
  }
}

BranchAllocation BranchBudgetAllocator::allocate(const FailureSets& sets,
                                                 std::uint32_t runs_per_block) const {
  PilotVariances pilot_variances = compute_variances(sets);
  BranchAllocation allocation;
  std::vector<double>& branches = allocation.mean_branch_counts;
  const double impairment_cpu_us = allocate_impairment_branches(sets, pilot_variances, branches);
  allocate_rare_draw_branches(sets, pilot_variances, total_trunk_cpu_us_ + impairment_cpu_us,
                              branches);
  allocation.runs_to_cover_all_sources = add_minimum_branches(sets, runs_per_block, branches);
  for (const ForcibleFailure& mode : sets.modes()) {
    // A failure that is blamed for later failures collects their impact for as long as it lasts.
    // With too few branches, that impact would be counted with large weights.
    if (episode_rules_.blame_by_impairment_type[mode.impairment_type] ==
        RarityAndBlameRules::LaterFailureBlame::none)
      continue;
    double& count = branches[mode.impairment_type];
    count =
        std::max(count, kBranchesPerBlamedTimeShare * mode.rate_per_s * sets.impaired_time_s(mode));
  }
  cover_spare_stocks(allocation);
  // Frequent failures just before a scheduled disruption need many branches to keep weights small.
  // The disruption gets two branches for each failure that is expected shortly before it.
  for (const std::uint32_t source : random_sources_.pre_disruption_failure_sources()) {
    double& count = branches[impairment_type_count_ + source];
    count = std::max(
        count,
        std::min(kMaxBranchesPerSplit,
                 2.0 * episode_rules_.by_random_source[source].failures_before_each_disruption));
  }
  for (std::uint32_t i = 0; i < strata_.size(); ++i) {
    if (!is_arrival_stratum(i) && strata_[i].occurrences == 0 && occurrences_per_run(i) == 0 &&
        !is_frequent_failure_in_slow_run(i)) {
      branches[i] =
          std::max(branches[i], i < impairment_type_count_ ? 1.0 : 1.0 / kProposalShareInTail);
    }
  }
  allocation.cpu_per_run_us = total_trunk_cpu_us_ / pilot_run_count_;
  for (std::uint32_t i = 0; i < strata_.size(); ++i) {
    if (i < impairment_type_count_ ||
        episode_rules_.by_random_source[i - impairment_type_count_].is_rare)
      allocation.cpu_per_run_us += branches[i] * occurrences_per_run(i) * cpu_per_branch_us(i);
  }
  return allocation;
}

void BranchBudgetAllocator::adjust_impact_priorities(FailureSets& sets) const {
  for (std::size_t impact_index = 0; impact_index < run_impact_sums_.size(); ++impact_index) {
    const BivariateRunSums& runs = run_impact_sums_[impact_index];
    if (runs.y > 0) {
      sets.scale_impact_priority(impact_index,
                                 std::max(kMinImpactPriorityFactor, 1.0 - runs.x / runs.y));
    }
  }
}

}  // namespace nines
