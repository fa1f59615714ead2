#include "studies/review/refinement.hpp"

#include <algorithm>
#include <cmath>
#include <map>

namespace nines {
namespace {

constexpr std::uint64_t kReviewPilotRuns = 8;
// With fewer runs, a narrow interval may only mean that no long outage has happened yet.
constexpr double kMinRunsOfPreciseVariant = 128.0;
constexpr double kMaxRunsOfVariant = 200'000.0;
constexpr double kMinGrowthPerRound = 1.25;
constexpr double kMaxGrowthPerRound = 4.0;

// A figure is precise if the half-width of its interval is below any of these.
constexpr double kPreciseHalfWidth_s = 30.0;  // reports show whole minutes
constexpr double kPreciseShareOfFigure = 0.04;
constexpr double kPreciseShareOfOriginal = 0.004;  // of what the entry fails as the files are

/// Returns the factor by which the number of runs must grow for `figure` to become precise.
double growth_until_precise(const Estimate& figure, double original_s) {
  const double wanted =
      std::max({kPreciseHalfWidth_s, kPreciseShareOfFigure * std::fabs(figure.value),
                kPreciseShareOfOriginal * original_s});
  return std::pow(0.5 * (figure.high - figure.low) / wanted, 2);
}

/// Returns how many runs both variants should have after the next round.
double runs_after_next_round(const VariantRuns& runs, VariantPair pair, RefinementGoal goal) {
  const auto paired = static_cast<double>(std::min(runs.runs(pair.before), runs.runs(pair.after)));
  double growth = kMinRunsOfPreciseVariant / paired;
  for (std::size_t entry = 0; entry < runs.entry_names().size(); ++entry) {
    const auto require = [&](const Estimate& figure) {
      const double original_s = runs.failed_s(VariantRuns::kOriginal, entry).value;
      growth = std::max(growth, growth_until_precise(figure, original_s));
    };
    if (goal == RefinementGoal::savings) {
      require(runs.saved_s(pair.before, pair.after, entry));
    } else {
      require(runs.failed_s(pair.before, entry));
      require(runs.failed_s(pair.after, entry));
    }
  }
  double wanted = paired;
  if (growth > 1.0) wanted *= std::clamp(growth, kMinGrowthPerRound, kMaxGrowthPerRound);
  if (goal == RefinementGoal::totals) {
    wanted = std::max(wanted,
                      static_cast<double>(std::max(runs.runs(pair.before), runs.runs(pair.after))));
  }
  return std::min(std::ceil(wanted), kMaxRunsOfVariant);
}

}  // namespace

void run_pilot(VariantRuns& runs, const std::vector<VariantPair>& pairs) {
  std::map<VariantRuns::VariantId, std::uint64_t> run_counts{
      {VariantRuns::kOriginal, kReviewPilotRuns}};
  for (const VariantPair& pair : pairs)
    run_counts[pair.before] = run_counts[pair.after] = kReviewPilotRuns;
  runs.extend(run_counts);
}

void refine(VariantRuns& runs, const std::vector<VariantPair>& pairs, RefinementGoal goal,
            double cpu_limit_s) {
  while (!runs.is_interrupted()) {
    std::map<VariantRuns::VariantId, double> extra_runs;
    for (const VariantPair& pair : pairs) {
      if (!runs.is_measured(pair.before) || !runs.is_measured(pair.after)) continue;
      const double wanted = runs_after_next_round(runs, pair, goal);
      for (const VariantRuns::VariantId id : {pair.before, pair.after})
        extra_runs[id] = std::max(extra_runs[id], wanted - static_cast<double>(runs.runs(id)));
    }
    double cost_s = 0.0;
    for (const auto& [id, extra] : extra_runs) cost_s += extra * runs.cpu_per_run_s(id);
    const double left_s = cpu_limit_s - runs.total_cpu_s();
    if (!(cost_s > 0) || !(left_s > 0)) return;
    const double affordable_share = std::min(1.0, left_s / cost_s);
    std::map<VariantRuns::VariantId, std::uint64_t> run_counts;
    for (const auto& [id, extra] : extra_runs)
      run_counts[id] = runs.runs(id) + static_cast<std::uint64_t>(affordable_share * extra);
    runs.extend(run_counts);
    if (affordable_share < 1.0) return;
  }
}

}  // namespace nines
