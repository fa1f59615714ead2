// Finds the cheapest sequence of orders for one quote in each open range, by branch and bound.
//
//  - The first order arrives as soon as it can, or in the first month that would break a rule. Each
//    later one arrives in that month, lasts at least a year, and does not arrive in the last year.
//  - The hosts of an order get equal numbers of disks, at least one. Further disks go one by one
//    into the free bays of the older host with the least storage. Disks never move.
//  - Ties are broken by later payment, then by fewer disks in older hosts.
#pragma once

#include <atomic>
#include <cmath>
#include <compare>
#include <cstddef>
#include <optional>
#include <vector>

#include "studies/planning/orders/stock.hpp"

namespace nines {

/// The most members that an open range gets.
inline constexpr std::size_t kMaxOrderedUnits = 4000;

struct Delivery {
  struct Units {
    std::size_t count = 0;
    std::size_t per_new_host = 0;               ///< of disks
    std::vector<std::size_t> older_hosts = {};  ///< the `Stock::Host::number` of each further disk
  };
  int month = 0;
  std::vector<Units> units = {};  ///< by range
  double price = 0.0;
  int first_miss = 0;
};

struct Orders {
  std::vector<Delivery> deliveries = {};
  double total = 0.0;  ///< over the lifetime, with all that the file has besides
};

struct OrderLimits {
  std::vector<std::size_t> least_first = {};  ///< by range: the servers of the first order
  std::vector<std::size_t> least_each = {};   ///< by range: the servers of any order that has some
  std::vector<std::size_t> idle = {};  ///< by range: servers beyond those that the rules need
  /// By range: the disks in each host, if no data decides that; otherwise 0.
  std::vector<std::size_t> disks_per_host = {};
  bool has_one_order = false;  ///< even if there is a lead time
  bool ignores_budget = false;
  bool is_greedy = false;  ///< follows only the most promising order at each step
  double max_total = HUGE_VAL;
  struct Price {
    std::size_t range = 0;
    double amount = 0.0;
    auto operator<=>(const Price&) const = default;
  };
  std::optional<Price> other_price = {};
  auto operator<=>(const OrderLimits&) const = default;
};

/// Returns nullopt if no orders keep the rules within the limits, or once it is `interrupted`.
std::optional<Orders> find_cheapest_orders(const StockModel& model, const OrderLimits& limits,
                                           const std::atomic<bool>* interrupted = nullptr);

/// Returns the first month that breaks a rule if only `delivery` arrives.
int first_miss_after(const StockModel& model, const OrderLimits& limits, const Delivery& delivery);

}  // namespace nines
