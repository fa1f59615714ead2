#include "studies/rare_events/allocation.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "studies/estimate/cpu_time.hpp"

namespace nines {
namespace {

// docs/trust/rare-outages.md explains these constants.
constexpr double kMinRelativeBranches = 0.02;  // relative to the most important onset
constexpr double kMaxBranchesPerSplit = 50.0;  // mean number at one onset or draw
constexpr double kMaxCheckBranchesPerOnset = 2.0;
// CPU time of branches relative to the rest. The pilot is too short to trust beyond these limits.
constexpr double kMinOnsetCostRatio = 0.5;
constexpr double kMaxOnsetCostRatio = 5.0;
constexpr double kMaxRareDrawCostRatio = 8.0;
constexpr double kCheckCostRatio = 0.5;
constexpr double kAdopterBranchFactor = 100.0;  // multiplied by the share of time it is impaired
constexpr double kMinPriority = 0.1;
// Branches that a peer group needs before its sources count as checked.
constexpr double kCheckBranchesPerGroup = 400.0;
constexpr double kMinCheckBranchesPerGroup = 30.0;  // applies if more would exceed kCheckBudget_us
constexpr double kMinCheckBranchesPerSource = 3.0;
constexpr double kCheckBudget_us = 1e5;
constexpr double kProposalShareInTail = 0.2;  // approximate share of proposals above the threshold

void normalize_by_max(std::vector<double>& values) {
  const double max_value = values.empty() ? 0.0 : *std::max_element(values.begin(), values.end());
  for (double& value : values) value = max_value > 0 ? value / max_value : 0.0;
}

std::vector<double> predicted_harm(const FailureSets& sets, std::uint32_t onset_count) {
  std::vector<double> harm(onset_count);
  for (std::uint32_t i = 0; i < onset_count; ++i) harm[i] = sets.expected_harm(i);
  normalize_by_max(harm);
  return harm;
}

}  // namespace

BranchAllocator::BranchAllocator(const System& system, const RandomSourceList& sources,
                                 const EpisodeRules& rules)
    : sources_(sources),
      rules_(rules),
      onset_count_(sources.onset_count()),
      guessed_branch_cost_us_(1.0 + 20.0 * cpu_per_event_us(system) +
                              0.005 * static_cast<double>(system.model->slot_count())),
      strata_(onset_count_ + sources.size()),
      branch_harm_(HarmIndex(system).count()),
      run_harm_(branch_harm_.size()) {}

void BranchAllocator::add_branch(std::uint32_t stratum, double mean_branches,
                                 std::span<const BranchHarm> harms, double cost_us) {
  Stratum& totals = strata_[stratum];
  totals.occurrences += 1.0 / mean_branches;
  totals.cost_us += cost_us / mean_branches;
  for (const BranchHarm& entry : harms) {
    totals.sum.resize(run_harm_.size());
    totals.sum_of_squares.resize(run_harm_.size());
    totals.sum[entry.harm] += entry.weighted_amount;
    totals.sum_of_squares[entry.harm] +=
        mean_branches * entry.weighted_amount * entry.weighted_amount;
    branch_harm_[entry.harm] += entry.weighted_amount;
  }
}

void BranchAllocator::add_run(const std::vector<double>& harm_totals, double trunk_cost_us) {
  run_count_ += 1.0;
  trunk_cost_us_ += trunk_cost_us;
  for (std::size_t harm = 0; harm < run_harm_.size(); ++harm) {
    run_harm_[harm].add(harm_totals[harm] - std::exchange(branch_harm_[harm], 0.0),
                        harm_totals[harm]);
  }
}

bool BranchAllocator::is_arrival(std::uint32_t stratum) const {
  return stratum >= onset_count_ &&
         sources_[stratum - onset_count_].kind == RandomSource::Kind::arrival;
}

/// Returns how often the stratum occurs per run (1 for an arrival), or 0 if it is not expected to.
double BranchAllocator::occurrences_per_run(std::uint32_t stratum) const {
  if (is_arrival(stratum)) return 1.0;
  if (strata_[stratum].occurrences > 0) return strata_[stratum].occurrences / run_count_;
  if (stratum < onset_count_) return 0.0;
  const double draws_per_run = rules_.by_source[stratum - onset_count_].draws_per_run;
  switch (sources_[stratum - onset_count_].kind) {
    case RandomSource::Kind::long_tail:
      return kProposalShareInTail * draws_per_run;
    case RandomSource::Kind::early_failure:
      return draws_per_run > 0
                 ? draws_per_run / rules_.by_source[stratum - onset_count_].failures_per_trigger
                 : 0.0;
    default:
      return draws_per_run;
  }
}

double BranchAllocator::branch_cost_us(std::uint32_t stratum) const {
  const Stratum& totals = strata_[stratum];
  return totals.occurrences > 0 ? totals.cost_us / totals.occurrences : guessed_branch_cost_us_;
}

/// Groups the strata that can occur by peer group. A component that does harm alone has no peers.
std::vector<std::vector<std::uint32_t>> BranchAllocator::peer_groups(
    const FailureSets& sets) const {
  std::vector<bool> harms_alone(sources_.size());
  for (const ForcibleFailure& mode : sets.modes()) {
    const std::uint32_t arrival = sources_.arrival_source(mode.slot);
    if (arrival != kNoSource) harms_alone[arrival] = sets.does_harm_alone(mode.part);
  }
  const auto group_of = [&](std::uint32_t source) {
    return harms_alone[source] ? sources_.peer_group_count() + source : sources_[source].peer_group;
  };
  std::map<std::pair<int, std::uint32_t>, std::vector<std::uint32_t>> groups;
  for (std::uint32_t onset = 0; onset < onset_count_; ++onset) {
    if (strata_[onset].occurrences == 0) continue;
    const bool is_mode = sources_.is_mode(SlotId(onset));
    const std::uint32_t arrival = is_mode ? sources_.arrival_source(SlotId(onset)) : kNoSource;
    const bool is_maintenance =
        !is_mode && onset < sources_.onset_of_part(sources_.component_count());
    if (arrival != kNoSource) {
      groups[{0, group_of(arrival)}].push_back(onset);
    } else {
      groups[{1, is_maintenance ? onset_count_ : onset}].push_back(onset);
    }
  }
  for (std::uint32_t i = 0; i < sources_.size(); ++i) {
    const bool occurs = rules_.by_source[i].is_rare && occurrences_per_run(onset_count_ + i) > 0;
    if (occurs) groups[{2, group_of(i)}].push_back(onset_count_ + i);
  }
  std::vector<std::vector<std::uint32_t>> result;
  for (auto& [key, strata] : groups) result.push_back(std::move(strata));
  return result;
}

BranchAllocation BranchAllocator::initial_allocation(const FailureSets& sets,
                                                     double trunk_cost_us) const {
  std::vector<double> branches = predicted_harm(sets, onset_count_);
  // The square root evens out the prediction, which ignores failovers and unlikely outcomes.
  for (double& count : branches) count = 2.0 * std::sqrt(std::max(count, kMinRelativeBranches));
  branches.resize(strata_.size(), 1.0);
  const auto groups = peer_groups(sets);
  const double branches_per_group =
      3.0 * trunk_cost_us / guessed_branch_cost_us_ / static_cast<double>(groups.size());
  for (const std::vector<std::uint32_t>& group : groups) {
    for (const std::uint32_t i : group) {
      branches[i] =
          std::min(kMaxBranchesPerSplit,
                   branches_per_group / static_cast<double>(group.size()) / occurrences_per_run(i));
    }
  }
  return {std::move(branches)};
}

BranchAllocator::Variances BranchAllocator::compute_variances(const FailureSets& sets) const {
  Variances variances{std::vector<double>(strata_.size())};
  for (std::size_t harm = 0; harm < run_harm_.size(); ++harm) {
    const PairSums& runs = run_harm_[harm];
    if (!(runs.y > 0)) continue;
    const double scale = std::pow(sets.priority(harm) / runs.y, 2);
    variances.trunk_variance += scale * std::max(0.0, runs.xx - runs.x * runs.x / run_count_);
    for (std::uint32_t i = 0; i < strata_.size(); ++i) {
      const Stratum& stratum = strata_[i];
      if (stratum.sum.empty()) continue;
      variances.by_stratum[i] += scale * stratum.sum_of_squares[harm];
      // The trunk decides how often an onset or a draw occurs, so that variance is the trunk's.
      if (!is_arrival(i))
        variances.trunk_variance +=
            scale * stratum.sum[harm] * stratum.sum[harm] / stratum.occurrences;
    }
  }
  // The pilot is short, so each stratum gets at least half of the mean variance of its peers.
  for (const std::vector<std::uint32_t>& group : peer_groups(sets)) {
    double mean = 0.0;
    for (const std::uint32_t i : group)
      mean += variances.by_stratum[i] / static_cast<double>(group.size());
    for (const std::uint32_t i : group) {
      if (strata_[i].cost_us > 0)
        variances.by_stratum[i] = std::max(variances.by_stratum[i], 0.5 * mean);
    }
  }
  return variances;
}

/// Allocates the branches at onsets. Returns their CPU time over the pilot's runs, and adds their
/// variance to `variances.trunk_variance`.
double BranchAllocator::allocate_onsets(const FailureSets& sets, Variances& variances,
                                        std::vector<double>& mean_branches) const {
  mean_branches.assign(onset_count_, 0.0);
  for (std::uint32_t i = 0; i < onset_count_; ++i) {
    if (variances.by_stratum[i] > 0)
      mean_branches[i] = std::sqrt(variances.by_stratum[i] / strata_[i].cost_us);
  }
  normalize_by_max(mean_branches);
  const std::vector<double> predicted = predicted_harm(sets, onset_count_);
  double cost_us = 0.0;
  double variance = 0.0;
  for (std::uint32_t i = 0; i < onset_count_; ++i) {
    mean_branches[i] = std::max({mean_branches[i], predicted[i], kMinRelativeBranches});
    cost_us += mean_branches[i] * strata_[i].cost_us;
    variance += variances.by_stratum[i] / mean_branches[i];
  }
  if (!(cost_us > 0)) {
    std::ranges::fill(mean_branches, 1.0);
    return 0.0;
  }
  // With this factor, the branches take as much CPU time as the trunks.
  const double equal_cost_factor = trunk_cost_us_ / cost_us;
  const double optimal_factor =
      variances.trunk_variance > 0
          ? std::sqrt(equal_cost_factor * variance / variances.trunk_variance)
          : equal_cost_factor;
  const double factor = std::min(std::clamp(optimal_factor, kMinOnsetCostRatio * equal_cost_factor,
                                            kMaxOnsetCostRatio * equal_cost_factor),
                                 kMaxBranchesPerSplit);
  for (double& count : mean_branches) count *= factor;
  variances.trunk_variance += variance / factor;
  return factor * cost_us;
}

/// Allocates the branches at rare draws. `other_cost_us` is the CPU time of all other work.
void BranchAllocator::allocate_rare_draws(const FailureSets& sets, const Variances& variances,
                                          double other_cost_us,
                                          std::vector<double>& mean_branches) const {
  mean_branches.resize(strata_.size());
  double cost_us = 0.0;
  for (std::uint32_t i = onset_count_; i < strata_.size(); ++i) {
    if (variances.by_stratum[i] > 0)
      mean_branches[i] = std::sqrt(variances.by_stratum[i] / strata_[i].cost_us);
    cost_us += mean_branches[i] * strata_[i].cost_us;
  }
  const double max_factor = cost_us > 0 ? kMaxRareDrawCostRatio * other_cost_us / cost_us : 0.0;
  const double factor =
      variances.trunk_variance > 0
          ? std::min(max_factor, std::sqrt(other_cost_us / variances.trunk_variance))
          : max_factor;
  for (std::uint32_t i = onset_count_; i < strata_.size(); ++i) {
    mean_branches[i] = is_arrival(i) ? factor * mean_branches[i]
                                     : std::min(kMaxBranchesPerSplit, factor * mean_branches[i]);
  }
  // For failures too rare for the pilot to judge, use the harm that the failure sets predict.
  double predicted = 0.0;
  for (const ForcibleFailure& mode : sets.modes())
    predicted += mode.rate_per_s * sets.expected_harm(mode.onset);
  const double budget_us = std::max(other_cost_us, 0.5 * factor * cost_us) / run_count_;
  for (const ForcibleFailure& mode : sets.modes()) {
    const std::uint32_t source = sources_.arrival_source(mode.slot);
    if (source == kNoSource || !(predicted > 0)) continue;
    const double share = mode.rate_per_s * sets.expected_harm(mode.onset) / predicted;
    double& count = mean_branches[onset_count_ + source];
    count = std::max(count, share * budget_us / branch_cost_us(onset_count_ + source));
  }
}

/// Gives each peer group a minimum number of branches per run. Returns `runs_until_checked`.
double BranchAllocator::add_minimum_branches(const FailureSets& sets, std::uint32_t runs_per_block,
                                             std::vector<double>& mean_branches) const {
  const auto groups = peer_groups(sets);
  double run_us = trunk_cost_us_ / run_count_;
  double one_per_group_us = 0.0;
  for (const std::vector<std::uint32_t>& group : groups) {
    for (const std::uint32_t i : group) {
      run_us += mean_branches[i] * occurrences_per_run(i) * branch_cost_us(i);
      one_per_group_us += branch_cost_us(i) / static_cast<double>(group.size());
    }
  }
  const double branches_per_group = std::clamp(kCheckBudget_us / one_per_group_us,
                                               kMinCheckBranchesPerGroup, kCheckBranchesPerGroup);
  const auto branches_per_source = [&](const std::vector<std::uint32_t>& group) {
    return std::max(kMinCheckBranchesPerSource,
                    branches_per_group / static_cast<double>(group.size()));
  };
  double check_us = 0.0;
  for (const std::vector<std::uint32_t>& group : groups) {
    for (const std::uint32_t i : group) check_us += branches_per_source(group) * branch_cost_us(i);
  }
  // At least two blocks, because the confidence intervals of quantiles compare blocks.
  const double runs = std::max(2.0 * runs_per_block, check_us / (kCheckCostRatio * run_us));
  for (const std::vector<std::uint32_t>& group : groups) {
    for (const std::uint32_t i : group) {
      const double max_branches = i < onset_count_ ? kMaxCheckBranchesPerOnset
                                  : is_arrival(i)  ? kNever
                                                   : kMaxBranchesPerSplit;
      mean_branches[i] = std::max(
          mean_branches[i],
          std::min(max_branches, branches_per_source(group) / runs / occurrences_per_run(i)));
    }
  }
  return runs;
}

BranchAllocation BranchAllocator::allocate(const FailureSets& sets,
                                           std::uint32_t runs_per_block) const {
  Variances pilot_variances = compute_variances(sets);
  BranchAllocation allocation;
  std::vector<double>& branches = allocation.mean_branches;
  const double onset_cost_us = allocate_onsets(sets, pilot_variances, branches);
  allocate_rare_draws(sets, pilot_variances, trunk_cost_us_ + onset_cost_us, branches);
  allocation.runs_until_checked = add_minimum_branches(sets, runs_per_block, branches);
  for (const ForcibleFailure& mode : sets.modes()) {
    // An adopter takes over other harm in proportion to the time that it is impaired. With too few
    // branches, that harm would be counted with large weights.
    if (rules_.adoption_by_onset[mode.onset] == EpisodeRules::Adoption::none) continue;
    double& count = branches[mode.onset];
    count = std::max(count, kAdopterBranchFactor * mode.rate_per_s * sets.impaired_time_s(mode));
  }
  // Frequent early failures need many branches, or the weights would be large.
  for (const std::uint32_t source : sources_.early_failure_sources()) {
    double& count = branches[onset_count_ + source];
    count = std::max(
        count, std::min(kMaxBranchesPerSplit, 2.0 * rules_.by_source[source].failures_per_trigger));
  }
  for (std::uint32_t i = 0; i < strata_.size(); ++i) {
    if (!is_arrival(i) && strata_[i].occurrences == 0 && occurrences_per_run(i) == 0) {
      branches[i] = std::max(branches[i], i < onset_count_ ? 1.0 : 1.0 / kProposalShareInTail);
    }
  }
  return allocation;
}

void BranchAllocator::adjust_priorities(FailureSets& sets) const {
  for (std::size_t harm = 0; harm < run_harm_.size(); ++harm) {
    const PairSums& runs = run_harm_[harm];
    if (runs.y > 0) sets.scale_priority(harm, std::max(kMinPriority, 1.0 - runs.x / runs.y));
  }
}

}  // namespace nines
