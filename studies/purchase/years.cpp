// Estimates each year of a design's lifetime. A short run is a prefix of the longer run with the
// same index, so the differences between runs of 1, 2, … years give each year of each run.
#include <algorithm>
#include <cmath>

#include "studies/purchase/run_budget.hpp"
#include "studies/run/run_campaign.hpp"

namespace nines {
namespace {

constexpr double kEffortPerDesign_s = 3.0;  // estimated CPU time
constexpr double kMaxYearlyRuns = 50'000.0;
constexpr double kMaxSimulatedYears = 50.0;

/// The results of a set of runs, from time 0 to some end time.
struct CumulativeResults {
  std::vector<double> downtime_s;  ///< this and the next are indexed by run
  std::vector<double> longest_outage_s;
  double mean_spending = 0.0;
  double mean_losses = 0.0;
};

class YearlySimulator {
 public:
  YearlySimulator(const PurchaseAnalysis& purchase, const CandidateDesign& design,
                  const PurchaseOptions& options)
      : purchase_(purchase),
        design_(*design.compiled),
        options_(options),
        year_count_(std::max(1.0, std::floor(purchase.horizon_s / kYear_s + 1e-9))),
        effort_per_run_s_(measure_effort_per_run_s(design_, options)) {}

  /// Returns one entry per year, or none if interrupted or if there are too many years.
  std::vector<PurchaseYear> simulate_each_year(
      std::optional<CumulativeResults>& full_horizon) const {
    if (year_count_ > kMaxSimulatedYears) return {};
    const std::uint64_t runs = affordable_runs(0.5 * (year_count_ + 1.0));
    std::vector<PurchaseYear> years;
    CumulativeResults previous{std::vector<double>(runs), {}};
    while (static_cast<double>(years.size()) < year_count_) {
      const double share = static_cast<double>(years.size() + 1) / year_count_;
      std::optional<CumulativeResults> cumulative =
          simulate_until(share * purchase_.horizon_s, runs);
      if (!cumulative) return {};
      std::vector<double> downtime_s = cumulative->downtime_s;
      for (std::size_t r = 0; r < runs; ++r)
        downtime_s[r] = std::max(0.0, downtime_s[r] - previous.downtime_s[r]);
      years.push_back({cumulative->mean_spending - previous.mean_spending,
                       std::max(0.0, cumulative->mean_losses - previous.mean_losses),
                       estimate_mean_downtime(downtime_s),
                       classify_years(downtime_s, purchase_.horizon_s / year_count_)});
      previous = std::move(*cumulative);
      if (options_.progress) options_.progress(PurchaseOptions::Stage::years, share);
    }
    full_horizon = std::move(previous);
    return years;
  }

  std::optional<CumulativeResults> simulate_period(double length_s) const {
    return simulate_until(length_s, affordable_runs(length_s / purchase_.horizon_s));
  }

  YearProbabilities classify_years(const std::vector<double>& downtime_s, double length_s) const {
    const double budget_s = purchase_.downtime_budget_s.value_or(kYear_s) * length_s / kYear_s;
    const Estimate over_budget = share_above(downtime_s, budget_s);
    const Estimate not_quiet = share_above(downtime_s, std::min(kQuietYearDowntime_s, budget_s));
    const auto runs = static_cast<double>(downtime_s.size());
    return {map_decreasing(not_quiet, [](double x) { return 1.0 - x; }),
            estimate_proportion(std::round((not_quiet.value - over_budget.value) * runs), runs,
                                confidence()),
            over_budget};
  }

  Estimate share_above(const std::vector<double>& values, double limit) const {
    const auto count_above = std::ranges::count_if(values, [&](double x) { return x > limit; });
    return estimate_proportion(static_cast<double>(count_above), static_cast<double>(values.size()),
                               confidence());
  }

 private:
  double confidence() const { return design_.campaign.confidence; }
  /// Returns the number of runs to make if each is simulated for `horizons` times the plan's
  /// horizon.
  std::uint64_t affordable_runs(double horizons) const {
    const double comparison_equivalent =
        static_cast<double>(purchase_.comparison_runs) / std::min(1.0, horizons);
    return runs_within_effort(kEffortPerDesign_s, effort_per_run_s_ * horizons,
                              std::min(kMaxYearlyRuns, comparison_equivalent));
  }

  Estimate estimate_mean_downtime(const std::vector<double>& downtime_s) const {
    PairSums sums;
    for (const double run_downtime_s : downtime_s) {
      if (run_downtime_s > 1e-6) sums.add(run_downtime_s, 0.0);
    }
    const double assumed_outage_s = std::min(design_.system->longest_mean_repair_s, kYear_s);
    if (sums.runs_added == 0)
      return {0.0, 0.0, zero_event_upper_bound(downtime_s.size(), confidence()) * assumed_outage_s};
    return estimate_mean(sums.x, sums.xx, sums.max_x, sums.runs_added, downtime_s.size(),
                         confidence());
  }

  /// Simulates `runs` runs of length `length_s`. Returns nullopt if interrupted.
  std::optional<CumulativeResults> simulate_until(double length_s, std::uint64_t runs) const {
    Campaign campaign = make_fixed_campaign(design_, runs, options_);
    campaign.horizon_s = length_s;
    campaign.measure_options.record_each_run = true;
    campaign.measure_options.period_s = 0.0;
    campaign.measure_options.sample_times_s.clear();
    const System& system = *design_.system;
    const RunsSummary summary = run_campaign(system, campaign).summary;
    if (summary.runs < runs) return std::nullopt;
    CumulativeResults cumulative{std::vector<double>(runs), std::vector<double>(runs)};
    for (const RunOutcome& run : summary.outcomes) {
      if (system.services[run.service].name != purchase_.service) continue;
      cumulative.downtime_s.at(run.run) = run.downtime_s;
      cumulative.longest_outage_s.at(run.run) = run.longest_outage_s;
    }
    const CostSummary& costs = summary.costs;
    const auto count = static_cast<double>(runs);
    cumulative.mean_losses = (costs.downtime.x + costs.lost_writes.x) / count;
    // The runs amortise capital costs over the lifetime; here they count in full at purchase.
    const double capital_per_s = system.costs.capital_per_s + costs.total.y / summary.observed_s;
    cumulative.mean_spending = capital_per_s * design_.topology->costs.asset_lifetime_s +
                               system.costs.running_per_s * length_s +
                               (costs.total.x - costs.total.y) / count - cumulative.mean_losses;
    return cumulative;
  }

  const PurchaseAnalysis& purchase_;
  const CompiledDesign& design_;
  const PurchaseOptions& options_;
  double year_count_;
  double effort_per_run_s_;
};

LongOutageRisk simulate_design_years(const PurchaseAnalysis& purchase, CandidateDesign& design,
                                     const PurchaseOptions& options) {
  const YearlySimulator simulator(purchase, design, options);
  const double threshold_s =
      design.compiled->campaign.measure_options.objectives_for(purchase.service)
          .rto_s.value_or(3600.0);
  LongOutageRisk risk{threshold_s, std::nullopt, std::nullopt};
  const bool is_lifetime = purchase.horizon_s == purchase.lifetime_s;
  std::optional<CumulativeResults> full_horizon;
  if (purchase.years_differ) {
    design.years = simulator.simulate_each_year(full_horizon);
  } else if (const std::optional<CumulativeResults> year = simulator.simulate_period(kYear_s)) {
    for (PurchaseYear& forecast : design.years)
      forecast.probabilities = simulator.classify_years(year->downtime_s, kYear_s);
    risk.probability_per_year = simulator.share_above(year->longest_outage_s, threshold_s);
    const bool needs_lifetime_risk =
        design.assessment.index == purchase.best_design && purchase.horizon_s > kYear_s;
    if (is_lifetime && needs_lifetime_risk)
      full_horizon = simulator.simulate_period(purchase.lifetime_s);
  }
  if (full_horizon && is_lifetime)
    risk.probability_per_lifetime =
        simulator.share_above(full_horizon->longest_outage_s, threshold_s);
  return risk;
}

}  // namespace

void simulate_years(PurchaseAnalysis& purchase, const PurchaseOptions& options) {
  if (!purchase.best_design || is_interrupted(options) || purchase.horizon_s < kYear_s - 1.0)
    return;
  purchase.long_outage_risk =
      simulate_design_years(purchase, purchase.designs[*purchase.best_design], options);
  if (purchase.runner_up)
    simulate_design_years(purchase, purchase.designs[*purchase.runner_up], options);
  if (!purchase.years_differ || !purchase.chosen) return;
  // Also simulate the most available cheaper design that misses: its mean may hide one bad year.
  CandidateDesign* nearest = nullptr;
  for (CandidateDesign& design : purchase.designs) {
    const bool is_cheaper =
        design.costs.spending() < purchase.designs[*purchase.best_design].costs.spending();
    if (!design.has_estimates() || design.compliance != Compliance::misses || !is_cheaper) continue;
    if (nearest == nullptr || design.downtime_per_year_s.value < nearest->downtime_per_year_s.value)
      nearest = &design;
  }
  if (nearest != nullptr) simulate_design_years(purchase, *nearest, options);
}

}  // namespace nines
