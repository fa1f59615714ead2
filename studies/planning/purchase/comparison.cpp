// Pairs the leading designs under common random numbers, to resolve small differences.
#include <algorithm>
#include <cmath>

#include "studies/planning/purchase/lifetime_costs.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxComparedDesigns = 12;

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

void pair_with_best(const PurchaseAnalysis& purchase, const CandidateDesign& best,
                    CandidateDesign& design) {
  const DesignAssessment& assessment = design.assessment;
  design.is_leading = true;
  design.longest_outages =
      find_longest_outages(assessment.driver->summary(), assessment.estimates,
                           reported_service_index(purchase, assessment.estimates));
  if (&design == &best) return;
  // The unpaired difference in cost stays unless both designs have prices.
  for (const DesignDifference& d :
       differences_between(best.assessment, assessment, best.compiled->campaign.confidence)) {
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

}  // namespace

void compare_leading_designs(PurchaseAnalysis& purchase) {
  if (!purchase.chosen_or_closest_design_index) return;
  const std::size_t best = *purchase.chosen_or_closest_design_index;
  for (const std::size_t d : designs_to_compare(purchase, best))
    pair_with_best(purchase, purchase.designs[best], purchase.designs[d]);
  compare_designs_with_best(purchase);
}

}  // namespace nines
