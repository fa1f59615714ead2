// Simulates the leading designs again under common random numbers, to resolve small differences.
#include <algorithm>
#include <cmath>

#include "studies/plan/plan_design.hpp"
#include "studies/purchase/accounts.hpp"
#include "studies/purchase/run_budget.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxComparedDesigns = 12;
constexpr double kComparisonEffort_s = 4.0;
constexpr double kMaxComparedYears = 500'000.0;  // simulated years of each design

/// Returns the best design, its rivals, then the others by closest spending, Pareto-optimal first.
std::vector<std::size_t> designs_to_compare(const PurchaseAnalysis& purchase, std::size_t best) {
  const std::vector<CandidateDesign>& designs = purchase.designs;
  std::vector<std::size_t> indices;
  for (std::size_t d = 0; d < designs.size(); ++d) {
    if (designs[d].has_estimates()) indices.push_back(d);
  }
  std::ranges::stable_sort(indices, {}, [&](std::size_t d) {
    const bool is_rival = d == purchase.runner_up || d == purchase.winner_at_lower_price ||
                          d == purchase.winner_at_higher_price;
    return std::tuple(d != best, !is_rival, !designs[d].assessment.is_pareto_optimal,
                      std::fabs(designs[d].costs.spending() - designs[best].costs.spending()));
  });
  indices.resize(std::min(indices.size(), kMaxComparedDesigns));
  return indices;
}

/// Widens a paired confidence interval to allow for unobserved outages, as each design's own
/// interval does. Common random numbers cancel only the uncertainty that both designs share.
Estimate widen_for_unobserved(const DesignDifference& d) {
  Estimate wider = d.difference;
  const double extra_upper_width =
      (d.alternative.high - d.alternative.value) - (d.baseline.high - d.baseline.value);
  if (std::isnan(extra_upper_width)) return wider;
  wider.high = std::max(wider.high, wider.value + extra_upper_width);
  wider.low = std::min(wider.low, wider.value + extra_upper_width);
  return wider;
}

void apply_comparison(const PurchaseAnalysis& purchase, ComparedDesign compared,
                      CandidateDesign& design) {
  const CompiledDesign& compiled = *design.compiled;
  const RunsSummary& summary = compared.outcome.summary;
  DesignAssessment& assessment = design.assessment;
  design.is_in_comparison = true;
  assessment.runs = summary.runs;
  assessment.estimates = std::move(compared.estimates);
  assessment.objectives =
      evaluate_objectives(purchase.plan_settings, compiled, summary, assessment.estimates);
  compute_costs_and_compliance(purchase, design);
  for (const DesignDifference& d : compared.differences) {
    if (d.measure == ComparedMeasure::unavailability && d.service == purchase.service) {
      design.extra_downtime_s =
          map_increasing(widen_for_unobserved(d), [](double share) { return share * kYear_s; });
    } else if (d.measure == ComparedMeasure::cost_per_year) {
      design.extra_cost = map_increasing(
          widen_for_unobserved(d), [&](double x) { return x * purchase.lifetime_s / kYear_s; });
    }
  }
}

/// True if the comparison refutes the plan's choice, which is wrong with probability 1 -
/// confidence.
bool contradicts_plan(const PurchaseAnalysis& purchase, const CandidateDesign& chosen) {
  const double tolerance = purchase.cost_tolerance * purchase.lifetime_s / kYear_s;
  return exceeds_downtime_budget(purchase, chosen) ||
         std::ranges::any_of(purchase.designs, [&](const CandidateDesign& other) {
           return other.is_in_comparison && other.compliance == Compliance::meets &&
                  other.extra_cost.high < -tolerance;
         });
}

}  // namespace

void compare_candidates(PurchaseAnalysis& purchase, const PurchaseOptions& options) {
  if (!purchase.best_design || is_interrupted(options)) return;
  const CandidateDesign& best = purchase.designs[*purchase.best_design];
  const std::vector<std::size_t> indices = designs_to_compare(purchase, *purchase.best_design);
  std::vector<DesignToCompare> designs;
  double effort_per_run_s = 0.0;
  for (const std::size_t d : indices) {
    const CompiledDesign& compiled = *purchase.designs[d].compiled;
    designs.push_back({{}, compiled.system.get(), compiled.topology.get()});
    effort_per_run_s += measure_effort_per_run_s(compiled, options);
  }
  const double max_runs = std::min(kMaxComparedYears * std::min(1.0, kYear_s / purchase.horizon_s),
                                   static_cast<double>(purchase.plan_settings.max_runs));
  // Give the best design at least as many runs as in the plan, if five times the effort suffices.
  const std::uint64_t runs =
      std::max(runs_within_effort(kComparisonEffort_s, effort_per_run_s, max_runs),
               runs_within_effort(5 * kComparisonEffort_s, effort_per_run_s,
                                  static_cast<double>(best.assessment.runs)));
  Campaign campaign = make_fixed_campaign(*best.compiled, runs, options);
  // If the plan used rare-event sampling for the best design, use as many blocks, and at least ten.
  for (const ServiceEstimates& s : best.assessment.estimates.services) {
    if (s.runs_with_branches == 0) continue;
    campaign.sampling = Sampling::with_rare_events;
    campaign.branch_blocks = std::max<std::uint64_t>(s.runs_with_branches / kRunsPerBlock, 10);
  }
  Comparison comparison = compare_designs(designs, campaign, [&](double share) {
    if (options.progress) options.progress(PurchaseOptions::Stage::comparison, share);
  });
  if (is_interrupted(options)) return;
  purchase.comparison_runs = runs;
  for (std::size_t i = 0; i < indices.size(); ++i) {
    CandidateDesign& design = purchase.designs[indices[i]];
    // The comparison yields a cost difference only if both designs have prices.
    const bool has_costs = comparison.designs[i].estimates.costs && best.assessment.estimates.costs;
    apply_comparison(purchase, std::move(comparison.designs[i]), design);
    if (has_costs) continue;
    const Estimate& design_cost = design.costs.total;
    const Estimate& best_cost = best.costs.total;
    design.extra_cost = {design_cost.value - best_cost.value, design_cost.low - best_cost.high,
                         design_cost.high - best_cost.low};
  }
  compare_with_best(purchase);
  if (purchase.chosen && contradicts_plan(purchase, best)) purchase.is_conclusive = false;
}

}  // namespace nines
