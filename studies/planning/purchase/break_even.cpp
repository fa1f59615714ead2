#include "studies/planning/purchase/break_even.hpp"

#include <algorithm>
#include <cmath>

#include "studies/simulation/estimate/data_loss.hpp"

namespace nines {
namespace {

/// Returns the confidence half-width of all random cost items other than `excluded`.
double half_width_of_other_costs(const LifetimeCosts& costs, Estimate LifetimeCosts::*excluded) {
  double half_width = 0.0;
  for (const auto item :
       {&LifetimeCosts::repairs, &LifetimeCosts::downtime, &LifetimeCosts::failed_requests,
        &LifetimeCosts::lost_writes, &LifetimeCosts::data_losses}) {
    if (item != excluded)
      half_width = std::hypot(half_width, (costs.*item).value - (costs.*item).low);
  }
  return half_width;
}

}  // namespace

std::optional<Estimate> break_even_price(const LifetimeCosts& best, const LifetimeCosts& other,
                                         Estimate LifetimeCosts::*loss_cost,
                                         const Estimate& extra_amount,
                                         const std::optional<Estimate>& paired_extra_cost) {
  if (!(extra_amount.low > 0 || extra_amount.high < 0)) return std::nullopt;
  double extra_cost = other.total.value - best.total.value;
  double uncertainty = std::hypot(half_width_of_other_costs(best, loss_cost),
                                  half_width_of_other_costs(other, loss_cost));
  if (paired_extra_cost && paired_extra_cost->high - paired_extra_cost->low < 2 * uncertainty) {
    extra_cost = paired_extra_cost->value;
    uncertainty = 0.5 * (paired_extra_cost->high - paired_extra_cost->low);
  }
  const double saving = (other.*loss_cost).value - (best.*loss_cost).value - extra_cost;
  // A higher price means that the designs hardly differ in this loss.
  constexpr double kMaxPrice = 1e12;
  if (!(saving * extra_amount.value > 0) || saving / extra_amount.value > kMaxPrice)
    return std::nullopt;
  const double min_amount = std::min(std::fabs(extra_amount.low), std::fabs(extra_amount.high));
  const double max_amount = std::max(std::fabs(extra_amount.low), std::fabs(extra_amount.high));
  return Estimate{saving / extra_amount.value,
                  std::max(0.0, std::fabs(saving) - uncertainty) / max_amount,
                  (std::fabs(saving) + uncertainty) / min_amount};
}

std::optional<Estimate> losses_per_year(const CandidateDesign& design, DataLossKind kind) {
  if (kind == DataLossKind::lost_write) {
    std::optional<Estimate> lost = design.lost_writes_per_year();
    if (lost && !(lost->value > 0)) lost = {0.0, 0.0, 0.0};
    return lost;
  }
  const Estimates& estimates = design.assessment.estimates;
  ServiceEstimates all_services;
  all_services.group_indices = groups_used_by_any_service(estimates);
  return service_data_loss(estimates, all_services).data_losses_per_year;
}

std::vector<DataLossBreakEven> find_data_loss_break_evens(const PurchaseAnalysis& purchase,
                                                          DataLossKind kind) {
  if (!purchase.chosen_index || !purchase.is_conclusive) return {};
  const CandidateDesign& chosen = purchase.designs[*purchase.chosen_index];
  const auto loss_cost =
      kind == DataLossKind::lost_write ? &LifetimeCosts::lost_writes : &LifetimeCosts::data_losses;
  const double years = purchase.asset_lifetime_s / kYear_s;
  const Estimate base = losses_per_year(chosen, kind).value_or(Estimate{0.0, 0.0, 0.0});
  std::optional<DataLossBreakEven> below;
  std::optional<DataLossBreakEven> above;
  for (std::size_t d = 0; d < purchase.designs.size(); ++d) {
    const CandidateDesign& other = purchase.designs[d];
    if (!other.has_estimates() || !other.is_alternative()) continue;
    const Estimate losses = losses_per_year(other, kind).value_or(Estimate{0.0, 0.0, 0.0});
    const Estimate extra{years * (losses.value - base.value), years * (losses.low - base.high),
                         years * (losses.high - base.low)};
    const std::optional<Estimate> price =
        break_even_price(chosen.costs, other.costs, loss_cost, extra, other.cost_vs_best);
    if (!price) continue;
    if (extra.value > 0 && (!below || price->value > below->price.value))
      below = DataLossBreakEven{d, *price, false};
    if (extra.value < 0 && (!above || price->value < above->price.value))
      above = DataLossBreakEven{d, *price, true};
  }
  std::vector<DataLossBreakEven> break_evens;
  if (below) break_evens.push_back(*below);
  if (above) break_evens.push_back(*above);
  return break_evens;
}

}  // namespace nines
