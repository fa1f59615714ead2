// The orders of a plan: what to buy, when, and at what price.
#pragma once

#include "studies/planning/purchase/purchase.hpp"
#include "studies/report/page/page.hpp"

namespace nines::report {

struct Order {
  int month_placed = 0;
  int month = 0;                      ///< of its delivery
  std::vector<PartCosts> parts = {};  ///< the dearest first
  double price = 0.0;
};
/// What the list of orders is made from. It needs no simulation.
struct PricedDesign {
  /// The chosen or closest design, which must exist.
  explicit PricedDesign(const PurchaseAnalysis& purchase);
  /// Orders that arithmetic has found. The costs are those that do not depend on failures.
  explicit PricedDesign(const Topology& design);

  const Topology& topology;
  LifetimeCosts costs = {};
  bool is_by_arithmetic = true;
};

std::vector<Order> orders_of(const PricedDesign& design);

/// Returns the costs without those of what is owned, which no choice changes.
LifetimeCosts costs_of_plan(const LifetimeCosts& all);

/// Returns the title or model of a part, as plain text.
std::string part_label(const Localiser& i18n, const PartCosts& part);
/// Returns "128 vCPUs, 512 GB, 6 bays", or "7.68 TB; 2 in the new host, 1 in pve-1".
std::string specification_text(const Localiser& i18n, const Topology& topology,
                               const PartCosts& part, std::size_t max_hosts = SIZE_MAX - 1);
/// Returns "4 × large".
std::string times_text(std::size_t count, const std::string& label);
/// Returns "1 host and 3 disks". What is rented counts only if it follows from the demand.
std::string things_to_buy(const Localiser& i18n, const PricedDesign& design, const Order& order);
/// Returns "Order 1 host and 3 disks now", or when to order; "" if nothing is bought.
std::string order_headline(const Localiser& i18n, const PricedDesign& design);

/// Returns the parts of the chosen design by month, the dearest first; none if no design was
/// chosen.
std::vector<PartCosts> ordered_parts(const PurchaseAnalysis& purchase);
/// Lists the first order in up to `max_parts` rows, then each later one, the
/// other costs and the total.
Table order_table(const Localiser& i18n, const PricedDesign& design,
                  std::size_t max_parts = SIZE_MAX);

}  // namespace nines::report
