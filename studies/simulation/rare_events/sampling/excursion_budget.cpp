#include "studies/simulation/rare_events/sampling/excursion_budget.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace nines {
namespace {

// CPU time of excursions, relative to all other work.
constexpr double kExcursionCoverageCpuRatio = 0.2;  // shared by all kinds of deviations
constexpr double kHarmfulExcursionCpuRatio = 1.5;   // for a kind that causes all of some impact
constexpr double kMaxExcursionCpuRatio = 4.0;
constexpr double kMinExcursionCpuRatio = 0.5;  // for the most costly runs
// The ratio falls for runs that take longer than this, since few of them can be afforded.
constexpr double kCostlyRunCpu_us = 1e4;
constexpr double kMaxCopies = 16.0;
constexpr double kMinBranchShare = 0.05;

}  // namespace

double ExcursionBudget::offer(const Deviations& deviations, double weight) {
  double copies = 0.0;
  for (const auto& deviation : deviations) {
    const auto [entry, is_new] = strata_.try_emplace(deviation);
    Stratum& stratum = entry->second;
    if (is_new) update_mean_cpu(stratum, 0.1 * other_cpu_us_ / runs_, deviations.size());
    stratum.offered_weight += weight;
    copies = std::max(copies, target_count(stratum) * weight / stratum.offered_weight);
  }
  const double max_ratio =
      std::clamp(kMaxExcursionCpuRatio * kCostlyRunCpu_us * runs_ / other_cpu_us_,
                 kMinExcursionCpuRatio, kMaxExcursionCpuRatio);
  const double overspending = excursion_cpu_us_ / (max_ratio * other_cpu_us_);
  if (overspending > 1.0) copies = std::min(1.0, copies) / (overspending * overspending);
  // Never raise a weight above that of a trunk.
  return std::clamp(copies, std::min(1.0, weight), kMaxCopies);
}

double ExcursionBudget::largest_share_of_total(std::span<const BranchImpact> impacts) const {
  double share = 0.0;
  for (const BranchImpact& impact : impacts) {
    share = std::max(share, impact.weighted_amount / std::max(impact.weighted_amount,
                                                              impact_totals_[impact.impact_index]));
  }
  return share;
}

double ExcursionBudget::branch_share(const Deviations& deviations) const {
  double of_all = 0.0;
  double of_branches = 0.0;
  for (const auto& deviation : deviations) {
    const Stratum& stratum = strata_.at(deviation);
    of_all = std::max(of_all, largest_share_of_total(stratum.impacts));
    of_branches = std::max(of_branches, largest_share_of_total(stratum.branch_impacts));
  }
  return of_all > 0 ? std::max(kMinBranchShare, of_branches / of_all) : 1.0;
}

/// Returns how many excursions of a stratum the work so far can afford.
double ExcursionBudget::target_count(const Stratum& stratum) const {
  const double impact_share = largest_share_of_total(stratum.impacts);
  return other_cpu_us_ * (kExcursionCoverageCpuRatio / one_of_each_cpu_us_ +
                          kHarmfulExcursionCpuRatio * impact_share / stratum.mean_cpu_us);
}

void ExcursionBudget::update_mean_cpu(Stratum& stratum, double cpu_us,
                                      std::size_t deviation_count) {
  const double step = 1.0 / std::max(1.0, stratum.followed);
  const double change_us =
      step * (cpu_us / static_cast<double>(deviation_count) - stratum.mean_shared_cpu_us);
  stratum.mean_cpu_us += step * (cpu_us - stratum.mean_cpu_us);
  stratum.mean_shared_cpu_us += change_us;
  one_of_each_cpu_us_ += change_us;
}

void ExcursionBudget::add_excursion(const Deviations& deviations,
                                    std::span<const BranchImpact> impacts,
                                    std::span<const BranchImpact> branch_impacts, double cpu_us) {
  excursion_cpu_us_ += cpu_us;
  for (const BranchImpact& impact : impacts)
    excursion_impact_totals_[impact.impact_index] += impact.weighted_amount;
  for (const auto& deviation : deviations) {
    Stratum& stratum = strata_.at(deviation);
    stratum.followed += 1.0;
    update_mean_cpu(stratum, cpu_us, deviations.size());
    for (const BranchImpact& impact : impacts) add_branch_impact(impact, stratum.impacts);
    for (const BranchImpact& impact : branch_impacts)
      add_branch_impact(impact, stratum.branch_impacts);
  }
}

void ExcursionBudget::add_run(std::span<const double> impact_totals, double cpu_us) {
  runs_ += 1.0;
  other_cpu_us_ +=
      cpu_us - (excursion_cpu_us_ - std::exchange(excursion_cpu_before_run_us_, excursion_cpu_us_));
  for (std::size_t i = 0; i < impact_totals.size(); ++i) impact_totals_[i] += impact_totals[i];
}

bool ExcursionBudget::is_harmful(std::span<const BranchImpact> impacts, double runs) const {
  return std::ranges::any_of(impacts, [&](const BranchImpact& impact) {
    const std::size_t i = impact.impact_index;
    return impact.weighted_amount / runs >
           2.0 * (impact_totals_[i] - excursion_impact_totals_[i]) / runs_;
  });
}

}  // namespace nines
