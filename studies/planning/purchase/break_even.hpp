// Break-even prices: the price of downtime or of lost data at which two designs cost the same.
#pragma once

#include <optional>
#include <vector>

#include "studies/planning/purchase/purchase.hpp"

namespace nines {

/// Returns the unit price of a loss at which `other` costs as much as `best` over the lifetime.
/// `loss_cost` is the cost item of that loss, and `extra_amount` is how many more units `other`
/// loses. Returns nullopt if there is no such price, or if `extra_amount` may be 0.
/// `paired_extra_cost` is how much more `other` costs in total, if a paired comparison gave that.
std::optional<Estimate> break_even_price(
    const LifetimeCosts& best, const LifetimeCosts& other, Estimate LifetimeCosts::*loss_cost,
    const Estimate& extra_amount, const std::optional<Estimate>& paired_extra_cost = std::nullopt);

enum class DataLossKind : unsigned char { lost_write, loss_of_all_replicas };

/// Returns the sum over the design's groups; nullopt if none of them can have this kind of loss.
/// If no run lost a write, nothing bounds the size of an unseen loss, and the result is exactly 0.
std::optional<Estimate> losses_per_year(const CandidateDesign& design, DataLossKind kind);

/// A price of one loss at which another design takes the chosen design's place as the cheapest.
struct DataLossBreakEven {
  std::size_t design_index = 0;
  Estimate price = {};
  bool is_cheapest_above = false;  ///< false: the other design is the cheapest below `price`
};

/// Returns the nearest break-even below the current price, if any, and then the nearest above it.
/// Considers only designs that meet the objectives.
std::vector<DataLossBreakEven> find_data_loss_break_evens(const PurchaseAnalysis& purchase,
                                                          DataLossKind kind);

}  // namespace nines
