#include "studies/rare_events/allocation.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "studies/estimate/effort.hpp"

namespace nines {
namespace {

// docs/trust/rare-outages.md explains these constants.
constexpr double kFewestOfAnOnset = 0.02;  // relative to the onset that matters most
constexpr double kMostBranches = 50.0;     // at one onset or draw
constexpr double kMostEvenAtAnOnset = 2.0;
// CPU time of the branches over that of the rest. The pilot is too short to be trusted beyond.
constexpr double kLeastOnsetEffort = 0.5;
constexpr double kMostOnsetEffort = 5.0;
constexpr double kMostRareDrawEffort = 8.0;
constexpr double kEvenEffort = 0.5;
constexpr double kBranchesOfAdopter = 100.0;  // times the share of the time that it is impaired
constexpr double kLeastPriority = 0.1;
// Branches of one peer group before its sources count as checked.
constexpr double kBranchesToCheck = 400.0;
constexpr double kFewestToCheck = 30.0;  // where more would take longer than kCheck_us
constexpr double kEachPeerToCheck = 3.0;
constexpr double kCheck_us = 1e5;
constexpr double kTailsAboveThreshold = 0.2;  // about this share of the tail proposal's draws

/// Divides by the largest value.
void scale_to_one(std::vector<double>& values) {
  const double most = values.empty() ? 0.0 : *std::max_element(values.begin(), values.end());
  for (double& value : values) value = most > 0 ? value / most : 0.0;
}

std::vector<double> predicted_harm(const FailureSets& sets, std::uint32_t onsets) {
  std::vector<double> harm(onsets);
  for (std::uint32_t i = 0; i < onsets; ++i) harm[i] = sets.follows(i);
  scale_to_one(harm);
  return harm;
}

}  // namespace

BranchAllocator::BranchAllocator(const System& system, const SourceList& sources,
                                 const EpisodeRules& rules)
    : sources_(sources),
      rules_(rules),
      onsets_(sources.onsets()),
      guessed_branch_us_(1.0 + 20.0 * effort_of_event_us(system) +
                         0.005 * static_cast<double>(system.model->slot_count())),
      strata_(onsets_ + sources.size()),
      branch_harm_(Harms(system).count()),
      run_harm_(branch_harm_.size()) {}

void BranchAllocator::add_branch(std::uint32_t stratum, double mean_branches,
                                 std::span<const BranchHarm> harms, double cost_us) {
  Stratum& totals = strata_[stratum];
  totals.occurrences += 1.0 / mean_branches;
  totals.cost_us += cost_us / mean_branches;
  for (const BranchHarm& one : harms) {
    totals.sum.resize(run_harm_.size());
    totals.sum_of_squares.resize(run_harm_.size());
    totals.sum[one.harm] += one.weighted;
    totals.sum_of_squares[one.harm] += mean_branches * one.weighted * one.weighted;
    branch_harm_[one.harm] += one.weighted;
  }
}

void BranchAllocator::add_run(const std::vector<double>& amounts, double trunk_cost_us) {
  runs_ += 1.0;
  trunk_cost_us_ += trunk_cost_us;
  for (std::size_t harm = 0; harm < run_harm_.size(); ++harm) {
    run_harm_[harm].add(amounts[harm] - std::exchange(branch_harm_[harm], 0.0), amounts[harm]);
  }
}

bool BranchAllocator::is_arrival(std::uint32_t stratum) const {
  return stratum >= onsets_ && sources_[stratum - onsets_].kind == RandomSource::Kind::arrival;
}

/// Returns the branches per run that an allocation of 1 gives. Returns 0 if none are expected.
double BranchAllocator::occurrences_per_run(std::uint32_t stratum) const {
  if (is_arrival(stratum)) return 1.0;
  if (strata_[stratum].occurrences > 0) return strata_[stratum].occurrences / runs_;
  if (stratum < onsets_) return 0.0;
  const double per_run = rules_.sources[stratum - onsets_].per_run;
  switch (sources_[stratum - onsets_].kind) {
    case RandomSource::Kind::tail:
      return kTailsAboveThreshold * per_run;
    case RandomSource::Kind::early_failure:
      return per_run > 0 ? per_run / rules_.sources[stratum - onsets_].per_trigger : 0.0;
    default:
      return per_run;
  }
}

double BranchAllocator::branch_cost_us(std::uint32_t stratum) const {
  const Stratum& totals = strata_[stratum];
  return totals.occurrences > 0 ? totals.cost_us / totals.occurrences : guessed_branch_us_;
}

/// Returns the strata that can occur, grouped. A component that does harm alone has no peers.
std::vector<std::vector<std::uint32_t>> BranchAllocator::peer_groups(
    const FailureSets& sets) const {
  std::vector<bool> is_alone(sources_.size());
  for (const FailureMode& mode : sets.modes()) {
    const std::uint32_t arrival = sources_.arrival_of(mode.slot);
    if (arrival != kNoSource) is_alone[arrival] = sets.does_harm_alone(mode.part);
  }
  const auto group_of = [&](std::uint32_t source) {
    return is_alone[source] ? sources_.peer_groups() + source : sources_[source].peer_group;
  };
  std::map<std::pair<int, std::uint32_t>, std::vector<std::uint32_t>> groups;
  for (std::uint32_t onset = 0; onset < onsets_; ++onset) {
    if (strata_[onset].occurrences == 0) continue;
    const bool is_mode = sources_.is_mode(SlotId(onset));
    const std::uint32_t arrival = is_mode ? sources_.arrival_of(SlotId(onset)) : kNoSource;
    const bool is_work = !is_mode && onset < sources_.onset_of_part(sources_.components());
    if (arrival != kNoSource) {
      groups[{0, group_of(arrival)}].push_back(onset);
    } else {
      groups[{1, is_work ? onsets_ : onset}].push_back(onset);
    }
  }
  for (std::uint32_t i = 0; i < sources_.size(); ++i) {
    const bool occurs = rules_.sources[i].is_rare && occurrences_per_run(onsets_ + i) > 0;
    if (occurs) groups[{2, group_of(i)}].push_back(onsets_ + i);
  }
  std::vector<std::vector<std::uint32_t>> all;
  for (auto& [key, strata] : groups) all.push_back(std::move(strata));
  return all;
}

Allocation BranchAllocator::guess(const FailureSets& sets, double trunk_cost_us) const {
  std::vector<double> branches = predicted_harm(sets, onsets_);
  // More evenly than the sets suggest: they know nothing of failovers and unlikely outcomes.
  for (double& each : branches) each = 2.0 * std::sqrt(std::max(each, kFewestOfAnOnset));
  branches.resize(strata_.size(), 1.0);
  const auto groups = peer_groups(sets);
  const double of_group =
      3.0 * trunk_cost_us / guessed_branch_us_ / static_cast<double>(groups.size());
  for (const std::vector<std::uint32_t>& group : groups) {
    for (const std::uint32_t i : group) {
      branches[i] = std::min(kMostBranches,
                             of_group / static_cast<double>(group.size()) / occurrences_per_run(i));
    }
  }
  return {std::move(branches)};
}

BranchAllocator::Variances BranchAllocator::variances(const FailureSets& sets) const {
  Variances variances{std::vector<double>(strata_.size())};
  for (std::size_t harm = 0; harm < run_harm_.size(); ++harm) {
    const PairSums& runs = run_harm_[harm];
    if (!(runs.y > 0)) continue;
    const double scale = std::pow(sets.attention(harm) / runs.y, 2);
    variances.of_trunks += scale * std::max(0.0, runs.xx - runs.x * runs.x / runs_);
    for (std::uint32_t i = 0; i < strata_.size(); ++i) {
      const Stratum& stratum = strata_[i];
      if (stratum.sum.empty()) continue;
      variances.by_stratum[i] += scale * stratum.sum_of_squares[harm];
      // How often an onset or a draw occurs is up to the trunk.
      if (!is_arrival(i))
        variances.of_trunks += scale * stratum.sum[harm] * stratum.sum[harm] / stratum.occurrences;
    }
  }
  // The pilot is short, so a stratum is given at least half of the mean variance of its peers.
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

/// Returns the CPU time of these branches in the pilot's runs, and adds their variance to that of
/// the trunks.
double BranchAllocator::allocate_onsets(const FailureSets& sets, Variances& variances,
                                        std::vector<double>& branches) const {
  branches.assign(onsets_, 0.0);
  for (std::uint32_t i = 0; i < onsets_; ++i) {
    if (variances.by_stratum[i] > 0)
      branches[i] = std::sqrt(variances.by_stratum[i] / strata_[i].cost_us);
  }
  scale_to_one(branches);
  const std::vector<double> predicted = predicted_harm(sets, onsets_);
  double cost_us = 0.0;
  double variance = 0.0;
  for (std::uint32_t i = 0; i < onsets_; ++i) {
    branches[i] = std::max({branches[i], predicted[i], kFewestOfAnOnset});
    cost_us += branches[i] * strata_[i].cost_us;
    variance += variances.by_stratum[i] / branches[i];
  }
  if (!(cost_us > 0)) {
    std::ranges::fill(branches, 1.0);
    return 0.0;
  }
  const double even = trunk_cost_us_ / cost_us;  // the factor that makes both cost the same
  const double best =
      variances.of_trunks > 0 ? std::sqrt(even * variance / variances.of_trunks) : even;
  const double factor =
      std::min(std::clamp(best, kLeastOnsetEffort * even, kMostOnsetEffort * even), kMostBranches);
  for (double& each : branches) each *= factor;
  variances.of_trunks += variance / factor;
  return factor * cost_us;
}

/// `other_us` is the CPU time of the trunks and of the branches at onsets.
void BranchAllocator::allocate_rare_draws(const FailureSets& sets, const Variances& variances,
                                          double other_us, std::vector<double>& branches) const {
  branches.resize(strata_.size());
  double cost_us = 0.0;
  for (std::uint32_t i = onsets_; i < strata_.size(); ++i) {
    if (variances.by_stratum[i] > 0)
      branches[i] = std::sqrt(variances.by_stratum[i] / strata_[i].cost_us);
    cost_us += branches[i] * strata_[i].cost_us;
  }
  const double most = cost_us > 0 ? kMostRareDrawEffort * other_us / cost_us : 0.0;
  const double factor =
      variances.of_trunks > 0 ? std::min(most, std::sqrt(other_us / variances.of_trunks)) : most;
  for (std::uint32_t i = onsets_; i < strata_.size(); ++i) {
    branches[i] =
        is_arrival(i) ? factor * branches[i] : std::min(kMostBranches, factor * branches[i]);
  }
  // The sets predict the harm of rare failures that the pilot has seen too rarely to judge.
  double predicted = 0.0;
  for (const FailureMode& mode : sets.modes()) predicted += mode.per_s * sets.follows(mode.onset);
  const double budget_us = std::max(other_us, 0.5 * factor * cost_us) / runs_;
  for (const FailureMode& mode : sets.modes()) {
    const std::uint32_t source = sources_.arrival_of(mode.slot);
    if (source == kNoSource || !(predicted > 0)) continue;
    const double share = mode.per_s * sets.follows(mode.onset) / predicted;
    double& own = branches[onsets_ + source];
    own = std::max(own, share * budget_us / branch_cost_us(onsets_ + source));
  }
}

/// Gives each peer group a least number of branches per run. Returns `runs_to_check`.
double BranchAllocator::add_even_share(const FailureSets& sets, std::uint32_t runs_per_block,
                                       std::vector<double>& branches) const {
  const auto groups = peer_groups(sets);
  double run_us = trunk_cost_us_ / runs_;
  double one_each_us = 0.0;
  for (const std::vector<std::uint32_t>& group : groups) {
    for (const std::uint32_t i : group) {
      run_us += branches[i] * occurrences_per_run(i) * branch_cost_us(i);
      one_each_us += branch_cost_us(i) / static_cast<double>(group.size());
    }
  }
  const double of_group = std::clamp(kCheck_us / one_each_us, kFewestToCheck, kBranchesToCheck);
  const auto of_each = [&](const std::vector<std::uint32_t>& group) {
    return std::max(kEachPeerToCheck, of_group / static_cast<double>(group.size()));
  };
  double check_us = 0.0;
  for (const std::vector<std::uint32_t>& group : groups) {
    for (const std::uint32_t i : group) check_us += of_each(group) * branch_cost_us(i);
  }
  // Two blocks at least: the intervals of quantiles compare blocks.
  const double runs = std::max(2.0 * runs_per_block, check_us / (kEvenEffort * run_us));
  for (const std::vector<std::uint32_t>& group : groups) {
    for (const std::uint32_t i : group) {
      const double most = i < onsets_ ? kMostEvenAtAnOnset : is_arrival(i) ? kNever : kMostBranches;
      branches[i] =
          std::max(branches[i], std::min(most, of_each(group) / runs / occurrences_per_run(i)));
    }
  }
  return runs;
}

Allocation BranchAllocator::allocate(const FailureSets& sets, std::uint32_t runs_per_block) const {
  Variances all = variances(sets);
  Allocation allocation;
  std::vector<double>& branches = allocation.branches;
  const double onsets_us = allocate_onsets(sets, all, branches);
  allocate_rare_draws(sets, all, trunk_cost_us_ + onsets_us, branches);
  allocation.runs_to_check = add_even_share(sets, runs_per_block, branches);
  for (const FailureMode& mode : sets.modes()) {
    // An adopter takes over its share of the time of all other harm. Too few branches would count
    // that with large weights.
    if (rules_.onsets[mode.onset] == EpisodeRules::Adopts::nothing) continue;
    double& own = branches[mode.onset];
    own = std::max(own, kBranchesOfAdopter * mode.per_s * sets.lasts_s(mode));
  }
  // Early failures can be frequent. Their branches must be, too, or their weights would be large.
  for (const std::uint32_t source : sources_.scheduled()) {
    double& own = branches[onsets_ + source];
    own = std::max(own, std::min(kMostBranches, 2.0 * rules_.sources[source].per_trigger));
  }
  for (std::uint32_t i = 0; i < strata_.size(); ++i) {
    if (!is_arrival(i) && strata_[i].occurrences == 0 && occurrences_per_run(i) == 0) {
      branches[i] = std::max(branches[i], i < onsets_ ? 1.0 : 1.0 / kTailsAboveThreshold);
    }
  }
  return allocation;
}

void BranchAllocator::adjust_priorities(FailureSets& sets) const {
  for (std::size_t harm = 0; harm < run_harm_.size(); ++harm) {
    const PairSums& runs = run_harm_[harm];
    if (runs.y > 0) sets.attend(harm, std::max(kLeastPriority, 1.0 - runs.x / runs.y));
  }
}

}  // namespace nines
