// What to change if no order is within the budget. Each change is verified by planning again.
#pragma once

#include <memory>
#include <optional>

#include "studies/planning/orders/order_ladder.hpp"

namespace nines {

struct BudgetChanges {
  double least_budget = 0.0;  ///< with which an order keeps all other rules
  /// The lowest limit on the fill, in whole percent, with which an order is within the budget.
  std::optional<double> least_utilisation = {};
  /// The orders with that limit, or else with that budget. The design has the rules of the file.
  std::shared_ptr<const LoadResult> nearest = {};
};

/// Returns nullopt unless only the budget rules out the cheapest orders of `ladder`.
std::optional<BudgetChanges> find_budget_changes(OrderLadder& ladder, const Workers& workers);

}  // namespace nines
