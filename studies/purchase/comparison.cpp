// Simulates the leading designs again under common random numbers, to resolve small differences.
#include <algorithm>
#include <cmath>

#include "studies/estimate/work_budgets.hpp"
#include "studies/plan/plan_design.hpp"
#include "studies/purchase/lifetime_costs.hpp"
#include "studies/purchase/run_budget.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxComparedDesigns = 12;
constexpr double kMaxSimulatedYearsPerDesign = 500'000.0;

/// Returns the best design, its close alternatives, then others: Pareto front first, by cost gap.
std::vector<std::size_t> designs_to_compare(const PurchaseAnalysis& purchase, std::size_t best) {
  const std::vector<CandidateDesign>& designs = purchase.designs;
  std::vector<std::size_t> indices;
  for (std::size_t d = 0; d < designs.size(); ++d) {
    if (designs[d].has_estimates()) indices.push_back(d);
  }
  std::ranges::stable_sort(indices, {}, [&](std::size_t d) {
    const bool is_close_alternative = d == purchase.runner_up_index ||
                                      d == purchase.cheapest_if_downtime_price_falls ||
                                      d == purchase.cheapest_if_downtime_price_rises;
    return std::tuple(d != best, !is_close_alternative, !designs[d].assessment.is_pareto_optimal,
                      std::fabs(designs[d].costs.spending_excluding_losses() -
                                designs[best].costs.spending_excluding_losses()));
  });
  indices.resize(std::min(indices.size(), kMaxComparedDesigns));
  return indices;
}

void update_design_from_resimulation(const PurchaseAnalysis& purchase, ComparedDesign compared,
                                     CandidateDesign& design) {
  const CompiledDesign& compiled = *design.compiled;
  const RunsSummary& summary = compared.outcome.summary;
  DesignAssessment& assessment = design.assessment;
  design.was_resimulated = true;
  assessment.runs = summary.runs;
  assessment.estimates = std::move(compared.estimates);
  assessment.objectives =
      evaluate_objectives(purchase.plan_settings, compiled, summary, assessment.estimates);
  // New runs can refute what the selection has shown, but cannot make it open again.
  const Verdict before = assessment.verdict;
  update_verdict(assessment);
  if (assessment.verdict == Verdict::not_shown) assessment.verdict = before;
  compute_lifetime_figures(purchase, design);
  design.longest_outages = find_longest_outages(
      summary, assessment.estimates, reported_service_index(purchase, assessment.estimates));
  for (const DesignDifference& d : compared.differences) {
    if (d.measure == ComparedMeasure::unavailability &&
        d.service == purchase.reported_service_name) {
      design.downtime_vs_best_s =
          map_increasing(d.difference, [](double share) { return share * kYear_s; });
      design.priced_downtime_vs_best_s = design.downtime_vs_best_s;
    } else if (d.measure == ComparedMeasure::cost_per_year) {
      design.cost_vs_best = map_increasing(
          d.difference, [&](double x) { return x * purchase.asset_lifetime_s / kYear_s; });
    }
  }
}

/// True if the new runs show that the chosen design misses an objective or is not the
/// cheapest. That happens with probability up to 1 - confidence.
bool comparison_refutes_choice(const PurchaseAnalysis& purchase, const CandidateDesign& chosen) {
  const double tolerance = purchase.cost_tolerance_per_year * purchase.asset_lifetime_s / kYear_s;
  return chosen.verdict() == Verdict::missed ||
         std::ranges::any_of(purchase.designs, [&](const CandidateDesign& other) {
           return other.was_resimulated && other.verdict() == Verdict::met &&
                  other.cost_vs_best.high < -tolerance;
         });
}

}  // namespace

void resimulate_leading_designs(PurchaseAnalysis& purchase,
                                const PurchaseAnalysisOptions& options) {
  if (!purchase.chosen_or_closest_design_index || is_interrupted(options)) return;
  const CandidateDesign& best = purchase.designs[*purchase.chosen_or_closest_design_index];
  const std::vector<std::size_t> indices =
      designs_to_compare(purchase, *purchase.chosen_or_closest_design_index);
  std::vector<DesignToCompare> designs;
  double cpu_time_per_run_s = 0.0;
  for (const std::size_t d : indices) {
    const CompiledDesign& compiled = *purchase.designs[d].compiled;
    designs.push_back({{}, compiled.system.get(), compiled.topology.get()});
    designs.back().needs_incidents = true;
    cpu_time_per_run_s += measure_cpu_time_per_run_s(compiled, options);
  }
  const double max_runs =
      std::min(kMaxSimulatedYearsPerDesign * std::min(1.0, kYear_s / purchase.horizon_s),
               static_cast<double>(purchase.plan_settings.max_runs_per_design));
  // Use at least as many runs as the plan gave the best design, up to five times the CPU budget.
  const std::uint64_t runs =
      std::max(runs_within_cpu_budget(kLeadingDesignsCpuBudget_s, cpu_time_per_run_s, max_runs),
               runs_within_cpu_budget(5 * kLeadingDesignsCpuBudget_s, cpu_time_per_run_s,
                                      static_cast<double>(best.assessment.runs)));
  Campaign campaign = make_fixed_run_count_campaign(*best.compiled, runs, options);
  campaign.checks_assumptions = true;
  // Rare causes may matter for any design, and for its lost writes alone. Use at least ten blocks,
  // and as many as the plan did for the best design.
  if (samples_rare_events(best.compiled->campaign.sampling)) {
    campaign.sampling = Sampling::with_rare_events;
    campaign.rare_event_blocks = 10;
    for (const ServiceEstimates& s : best.assessment.estimates.services) {
      campaign.rare_event_blocks =
          std::max(campaign.rare_event_blocks, s.rare_event_runs / kRunsPerBlock);
    }
  }
  Comparison comparison = compare_designs(designs, campaign, [&](double share) {
    if (options.progress) options.progress(PurchaseAnalysisOptions::Stage::comparison, share);
  });
  if (is_interrupted(options)) return;
  purchase.comparison_runs_per_design = runs;
  for (std::size_t i = 0; i < indices.size(); ++i) {
    CandidateDesign& design = purchase.designs[indices[i]];
    // The comparison yields a cost difference only if both designs have prices.
    const bool has_costs = comparison.designs[i].estimates.costs && best.assessment.estimates.costs;
    update_design_from_resimulation(purchase, std::move(comparison.designs[i]), design);
    if (has_costs) continue;
    const Estimate& design_cost = design.costs.total;
    const Estimate& best_cost = best.costs.total;
    design.cost_vs_best = {design_cost.value - best_cost.value, design_cost.low - best_cost.high,
                           design_cost.high - best_cost.low};
  }
  compare_designs_with_best(purchase);
  if (purchase.chosen_index && comparison_refutes_choice(purchase, best))
    purchase.is_conclusive = false;
}

}  // namespace nines
