// Lists the ways to buy that keep a buyer's rules, in order of their total cost.
//
// Start here. Arithmetic finds the cheapest orders of each offering (order_search.hpp). Before they
// are listed, they are written into the file and judged by `find_size_violations`, as `nines run`
// would. If they break a rule that arithmetic does not know, such as a quorum, the offering is
// solved again with one more server. So is each listed plan, in case the simulation rejects it.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "studies/planning/orders/offering.hpp"
#include "studies/simulation/run/runner.hpp"

namespace nines {

struct OrderPlan {
  const Offering* offering = nullptr;
  OrderLimits limits;
  Orders orders;
  int added_servers = 0;                          ///< to the limits of the offering
  std::shared_ptr<const LoadResult> design = {};  ///< null until it is judged
  bool is_large_enough = false;                   ///< its open ranges break no rule
  bool keeps_rules = false;
};

/// It remembers its trials, so only one thread may use it.
class OrderLadder {
 public:
  /// `file` must be valid, except that it may be too small (see `lacks_only_room`).
  OrderLadder(LoadResult file, const Workers& workers);
  OrderLadder(const OrderLadder&) = delete;
  OrderLadder& operator=(const OrderLadder&) = delete;

  const LoadResult& file() const { return file_; }
  const PurchaseOptions& options() const { return options_; }
  const std::vector<Offering>& offerings() const { return offerings_; }
  /// True for the hosts and disks that the ladder decides on.
  bool is_sized(const std::string& component) const;

  /// Returns null past the last. If no plan keeps the rules, the only one is the closest. A plan is
  /// left out if a cheaper one of the same quotes has as many servers, and is as safe in every
  /// array.
  const OrderPlan* at(std::size_t position);
  /// Returns the first later position with more servers or parity.
  std::optional<std::size_t> next_safer(std::size_t position);
  /// Returns the cheapest plan that keeps the rules among those that are `wanted`, or null.
  const OrderPlan* cheapest(const std::function<bool(const OrderPlan&)>& wanted);
  /// Solves the dearer offerings now. Otherwise one thread solves them when they are needed.
  void solve_deferred(const Workers& workers);

 private:
  void check_offerings();
  void solve_all(const Workers& workers, bool ignores_budget);
  /// Defers the plans that cost more.
  void solve_up_to(double max_total, std::vector<OrderPlan> plans, const Workers& workers);
  void solve(const OrderPlan& from, OrderLimits limits);
  void solve_with_one_more(const OrderPlan& from, std::size_t range, bool is_spare);
  void judge(OrderPlan& plan);

  LoadResult file_;
  PurchaseOptions options_;
  std::vector<Offering> offerings_;
  std::deque<OrderPlan> plans_;
  std::vector<OrderPlan> deferred_;  ///< not solved yet; each costs more than `deferred_above_`
  double deferred_above_ = HUGE_VAL;
  std::set<std::pair<const Offering*, OrderLimits>> solved_;
  std::vector<const OrderPlan*> listed_;
  std::size_t rejected_count_ = 0;
};

/// Returns the cheapest design for a file that `lacks_only_room`, if there is one.
std::optional<LoadResult> with_enough_room(const LoadResult& file);

}  // namespace nines
