#include "studies/planning/orders/budget_changes.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>

#include <fmt/format.h>

#include "studies/simulation/assessment/rules.hpp"
#include "topologies/editing/operations/editable_document.hpp"

namespace nines {
namespace {

/// Returns the design with the cheapest orders if the objective `key` is `value`, or null if no
/// orders keep the rules then. The design has the objective of `file` again.
std::shared_ptr<const LoadResult> plan_with_objective(const LoadResult& file, const char* key,
                                                      const std::string& value,
                                                      const Workers& workers) {
  const KeyPath path{"objectives", key};
  EditableDocument relaxed(file.source.text());
  const YamlValue* const stated = find_node(file.root, path);
  if (stated == nullptr || workers.is_interrupted() || !relaxed.set(path, value)) return nullptr;
  OrderLadder ladder(load_edited_design(file, relaxed), workers);
  const OrderPlan* const plan = ladder.at(0);
  if (plan == nullptr || !plan->keeps_rules || plan->limits.ignores_budget) return nullptr;
  EditableDocument restored(plan->design->source.text());
  restored.set(path, stated->text);
  return std::make_shared<const LoadResult>(load_edited_design(*plan->design, restored));
}

}  // namespace

std::optional<BudgetChanges> find_budget_changes(OrderLadder& ladder, const Workers& workers) {
  const OrderPlan* const cheapest = ladder.at(0);
  if (cheapest == nullptr || !cheapest->keeps_rules || !cheapest->limits.ignores_budget)
    return std::nullopt;
  const Topology& topology = *cheapest->design->topology;
  BudgetChanges changes{.nearest = cheapest->design};

  // Bisects between a budget that is too low and the price of a first order that keeps the rules.
  double too_low = std::floor(*topology.rules.budget);
  double enough = std::ceil(purchase_price(topology));
  for (bool tries_just_below = true; enough - too_low > 1; tries_just_below = !tries_just_below) {
    const double budget = tries_just_below ? enough - 1 : std::floor((too_low + enough) / 2);
    const auto design =
        plan_with_objective(ladder.file(), "budget",
                            fmt::format("{:.0f} {}", budget, topology.costs.currency), workers);
    if (design) {
      enough = std::min(budget, std::ceil(purchase_price(*design->topology)));
      changes.nearest = design;
    } else {
      too_low = budget;
    }
  }
  changes.least_budget = enough;

  // The rule for the fullest disk stays, so no limit that is found here stops a rebuild.
  constexpr int kMaxPercent = 95;
  const int stated = static_cast<int>(std::lround(100 * topology.rules.utilisation.value_or(1.0)));
  const auto is_too_low = [&](int percent) {
    const auto design =
        plan_with_objective(ladder.file(), "utilisation", fmt::format("{} %", percent), workers);
    if (design && percent / 100.0 < changes.least_utilisation.value_or(1.0)) {
      changes.least_utilisation = percent / 100.0;
      changes.nearest = design;
    }
    return !design;
  };
  if (stated < kMaxPercent && !is_too_low(kMaxPercent)) {
    std::ignore =
        std::ranges::partition_point(std::views::iota(stated + 1, kMaxPercent), is_too_low);
  }
  return changes;
}

}  // namespace nines
