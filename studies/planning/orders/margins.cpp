#include "studies/planning/orders/margins.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <ranges>
#include <regex>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/run/parallel_tasks.hpp"
#include "studies/simulation/assessment/rules.hpp"
#include "topologies/features/objectives/costs.hpp"
#include "topologies/language/names.hpp"
#include "topologies/language/regex.hpp"

namespace nines {
namespace {

using OrderPlans = std::vector<const OrderPlan*>;

/// A step of demand changes no cost so much that a dearer offering could win.
constexpr double kMaxRatioOfCloseTotals = 1.35;
constexpr std::size_t kMaxOfferingsCompared = 8;
constexpr std::size_t kMaxDemands = 6;
constexpr int kMaxDemandSteps = 100;
constexpr double kSameTotal = 0.005;

/// Returns the cheapest plan of each of the cheapest offerings that are `wanted`. It leaves out
/// what the simulation has rejected: all that costs less than `chosen`.
OrderPlans best_of_offerings(OrderLadder& ladder, const OrderPlan& chosen,
                             const std::function<bool(const Offering&)>& wanted) {
  OrderPlans plans;
  if (wanted(*chosen.offering)) plans.push_back(&chosen);
  while (plans.size() < kMaxOfferingsCompared) {
    const OrderPlan* const next = ladder.cheapest([&](const OrderPlan& plan) {
      return plan.orders.total > chosen.orders.total - kSameTotal && wanted(*plan.offering) &&
             (plans.empty() ||
              plan.orders.total < kMaxRatioOfCloseTotals * plans.front()->orders.total) &&
             !std::ranges::contains(plans, plan.offering, &OrderPlan::offering);
    });
    if (next == nullptr) break;
    plans.push_back(next);
  }
  return plans;
}

std::optional<std::size_t> range_of(const Offering& offering, const Offering::Pick& pick) {
  const auto range = std::ranges::find(offering.ranges, pick.subject, &OpenRange::key);
  return range == offering.ranges.end()
             ? std::nullopt
             : std::optional<std::size_t>(range - offering.ranges.begin());
}

bool buys_from(const Orders& orders, std::size_t range) {
  return std::ranges::any_of(orders.deliveries,
                             [&](const Delivery& d) { return d.units[range].count > 0; });
}

struct TotalAtPrice {
  double total = HUGE_VAL;
  double slope = 0.0;  ///< by the price
};

TotalAtPrice cheapest_at_price(const OrderPlans& plans, const Offering::Pick& quote, double price,
                               const Workers& workers) {
  TotalAtPrice best;
  for (const OrderPlan* const plan : plans) {
    const StockModel& model = *plan->offering->model;
    const std::size_t range = *range_of(*plan->offering, quote);
    OrderLimits limits = plan->limits;
    limits.other_price = {range, price};
    limits.max_total = best.total;
    const std::optional<Orders> orders = find_cheapest_orders(model, limits, workers.interrupted);
    if (!orders) continue;
    best = {orders->total};
    FixedCost item = cost_of_component(model.sample(), model.offers()[range].samples.front());
    for (const Delivery& delivery : orders->deliveries) {
      item.month = delivery.month;
      for (const double sign : {1.0, -1.0}) {
        item.asset.price = price + sign / 2;
        best.slope += sign * static_cast<double>(delivery.units[range].count) *
                      item.lifetime_cost(model.sample().costs.asset_lifetime_s);
      }
    }
  }
  return best;
}

/// Returns the highest price of `quote` at which one of `plans` costs no more than `total`. Their
/// cost is concave in the price, so Newton's method ends in a few steps. Only a budget makes it
/// jump, and then the interval is halved.
std::optional<double> break_even_price(const OrderPlans& plans, const Offering::Pick& quote,
                                       double total, const Workers& workers) {
  constexpr int kMaxSteps = 40;
  const StockModel& model = *plans.front()->offering->model;
  const StockModel::Offer& offer = model.offers()[*range_of(*plans.front()->offering, quote)];
  double price = cost_of_component(model.sample(), offer.samples.front()).asset.price;
  double low = 0.0;
  double high = HUGE_VAL;
  for (int step = 0; step < kMaxSteps && price > 0 && high - low > 1e-5 * low; ++step) {
    const TotalAtPrice at = cheapest_at_price(plans, quote, price, workers);
    const double spare = total - at.total;
    (spare > -kSameTotal ? low : high) = price;
    if (std::fabs(spare) < kSameTotal) break;
    if (at.slope == 0 && spare > 0) return std::nullopt;
    const double next = at.slope > 0 ? price + spare / at.slope : low;
    if (next <= 0 && at.slope > 0 && cheapest_at_price(plans, quote, 0.0, workers).total > total)
      return std::nullopt;
    price = next > low && next < high ? next : (low + high) / 2;
  }
  if (low == 0) return std::nullopt;
  const double digit = std::pow(10.0, std::floor(std::log10(low)) - 2);
  // In a tie, either quote may win.
  return std::max(std::floor(low / digit - 1e-6) * digit, 0.0);
}

/// A number with its unit, which moves in whole points if it is a growth rate, and else by 1 %.
struct SteppedValue {
  double number = 0.0;
  double step = 0.0;
  std::string unit;
  std::string at(int steps) const { return fmt::format("{:.6g}{}", number + steps * step, unit); }
};

std::optional<SteppedValue> as_stepped_value(const OrderMargins::Demand& demand) {
  static const std::regex kForm = make_regex("([0-9]+(?:[.][0-9]+)?)( *[%/a-zA-Z][^()]*)?");
  std::smatch match;
  if (!std::regex_match(demand.written, match, kForm)) return std::nullopt;
  const double number = std::stod(match[1]);
  const double step = demand.is_growth()              ? 1.0
                      : demand.path.back() == "count" ? std::max(1.0, std::round(number / 100))
                                                      : number / 100;
  return step > 0 ? std::optional(SteppedValue{number, step, match[2]}) : std::nullopt;
}

std::vector<OrderMargins::Demand> find_demands(const YamlValue& root) {
  std::vector<OrderMargins::Demand> demands;
  for (const auto& [section, entries] : root.entries) {
    if (!contains(std::array{"types", "components", "groups", "services"}, section.text)) continue;
    for (const auto& [name, keys] : entries.entries) {
      for (const KeyPath& key : {KeyPath{"growth"},
                                 {"count"},
                                 {"data"},
                                 {"workload", "reads"},
                                 {"workload", "writes"}}) {
        const YamlValue* const value = find_node(keys, key);
        if (value == nullptr) continue;
        demands.push_back({{section.text, name.text}, value->text});
        append(demands.back().path, key);
        if (key.size() == 1) break;
      }
    }
  }
  std::ranges::stable_partition(demands, &OrderMargins::Demand::is_growth);
  demands.resize(std::min(demands.size(), kMaxDemands));
  return demands;
}

/// Returns the most steps, up to `limit`, after which something still `holds`.
int last_step_that(int limit, const std::function<bool(int)>& holds) {
  int good = 0;
  int bad = 1;
  for (; bad < limit && holds(bad); bad *= 2) good = bad;
  if (bad >= limit && (limit == 0 || holds(limit))) return limit;
  return *std::ranges::partition_point(std::views::iota(good + 1, std::min(bad, limit)), holds) - 1;
}

/// Solves the close offerings again with another value of one demand.
class DemandTrials {
 public:
  /// The first of `plans` is the chosen one.
  DemandTrials(const OrderLadder& ladder, const OrderPlans& plans, KeyPath path,
               const Workers& workers)
      : ladder_(ladder), plans_(plans), path_(std::move(path)), interrupted_(workers.interrupted) {}

  bool keeps_first_order(const std::string& value) const {
    const OrderPlan& chosen = *plans_.front();
    const Offering own = with_value(chosen, value);
    const std::optional<Orders> orders =
        own.model ? find_cheapest_orders(*own.model, chosen.limits, interrupted_) : std::nullopt;
    if (!orders || first_order_of(*orders) != first_order_of(chosen.orders)) return false;
    return std::ranges::none_of(plans_ | std::views::drop(1), [&](const OrderPlan* rival) {
      const Offering other = with_value(*rival, value);
      OrderLimits limits = rival->limits;
      limits.max_total = orders->total - 0.02;
      return other.model && find_cheapest_orders(*other.model, limits, interrupted_);
    });
  }

  bool lasts_a_year(const std::string& value) const {
    const OrderPlan& chosen = *plans_.front();
    const Delivery& first = chosen.orders.deliveries.front();
    const Offering own = with_value(chosen, value);
    return own.model && first_miss_after(*own.model, chosen.limits, first) >= first.month + 12;
  }

 private:
  static std::vector<std::size_t> first_order_of(const Orders& orders) {
    if (orders.deliveries.empty()) return {};
    return std::ranges::to<std::vector>(orders.deliveries.front().units |
                                        std::views::transform(&Delivery::Units::count));
  }

  Offering with_value(const OrderPlan& plan, const std::string& value) const {
    Offering changed = *plan.offering;
    if (changed.document.find(path_) != nullptr) changed.document.set(path_, value);
    load_offering(ladder_.file(), ladder_.options(), changed);
    return changed;
  }

  const OrderLadder& ladder_;
  const OrderPlans& plans_;
  KeyPath path_;
  const std::atomic<bool>* interrupted_;
};

using MarginTasks = std::vector<std::function<void()>>;

void add_demand_tasks(const OrderLadder& ladder, const OrderPlans& close,
                      OrderMargins::Demand& demand, const Workers& workers, MarginTasks& tasks) {
  const std::optional<SteppedValue> value = as_stepped_value(demand);
  if (!value) return;
  const DemandTrials trials(ladder, close, demand.path, workers);
  const auto add = [&](std::string& margin, int direction, int limit,
                       bool (DemandTrials::*holds)(const std::string&) const) {
    tasks.emplace_back([=, &margin] {
      const int steps =
          last_step_that(limit, [&](int n) { return (trials.*holds)(value->at(direction * n)); });
      if (steps < limit) margin = value->at(direction * steps);
    });
  };
  const int steps_to_zero = static_cast<int>(value->number / value->step + 1e-9);
  add(demand.highest, 1, kMaxDemandSteps, &DemandTrials::keeps_first_order);
  add(demand.lowest, -1, demand.is_growth() ? steps_to_zero : steps_to_zero - 1,
      &DemandTrials::keeps_first_order);
  if (demand.is_growth() && close.front()->orders.deliveries.size() > 1)
    add(demand.lasts_a_year, 1, kMaxDemandSteps, &DemandTrials::lasts_a_year);
}

/// Returns why the only order cannot do with one server, or one round of disks, fewer.
std::vector<Message> explain_size(const OrderLadder& ladder, const OrderPlan& plan) {
  std::vector<Message> reasons;
  const std::vector<StockModel::Offer>& offers = plan.offering->model->offers();
  for (std::size_t r = 0; plan.orders.deliveries.size() == 1 && r < offers.size(); ++r) {
    Orders fewer = plan.orders;
    std::vector<Delivery::Units>& all = fewer.deliveries.front().units;
    Delivery::Units& units = all[r];
    const std::size_t new_hosts =
        units.per_new_host > 0 ? (units.count - units.older_hosts.size()) / units.per_new_host : 0;
    const std::size_t step =
        units.older_hosts.empty() && new_hosts > 0 ? new_hosts : offers[r].set_size;
    if (units.count <= step || (!units.older_hosts.empty() && units.older_hosts.size() < step))
      continue;
    units.count -= step;
    if (!units.older_hosts.empty()) units.older_hosts.resize(units.older_hosts.size() - step);
    for (const auto& [disk, of_disk] : std::views::zip(offers, all))
      of_disk.count -= disk.hosts.contains(offers[r].samples.front()) ? of_disk.per_new_host : 0;
    const LoadResult trial = write_orders(ladder.file(), *plan.offering, fewer);
    const std::vector<RuleVerdict> broken = trial.topology || lacks_only_room(trial)
                                                ? find_size_violations(any_topology_of(trial))
                                                : std::vector<RuleVerdict>();
    const Message reason =
        !broken.empty() ? Message("{} ({})", broken.front().finding, broken.front().name)
        : trial.topology
            ? Message("the rules hold, but an objective or the cost of outages decides")
            : trial.errors.front().message;
    const std::string& quote = plan.offering->ranges[r].quotes.front();
    reasons.push_back({"with {} × {}, {}", units.count,
                       quote.empty() ? name_without_numbering(offers[r].range.name(0)) : quote,
                       reason});
  }
  return reasons;
}

}  // namespace

OrderMargins find_margins(OrderLadder& ladder, std::size_t position, const Workers& workers) {
  const OrderPlan& chosen = *ladder.at(position);
  OrderMargins margins;
  if (!chosen.keeps_rules) return margins;
  ladder.solve_deferred(workers);
  if (workers.is_interrupted()) return margins;
  std::vector<Offering::Pick> picks;
  for (const Offering& offering : ladder.offerings()) {
    for (const Offering::Pick& pick : offering.picks) add_unique(picks, pick);
  }
  MarginTasks tasks;
  margins.prices.reserve(picks.size());  // the tasks refer to them

  std::map<const OrderPlan*, std::size_t> rival_of_plan;
  const auto add_rival = [&](const OrderPlan& plan, const std::string& name) {
    const auto [known, is_new] = rival_of_plan.emplace(&plan, margins.rivals.size());
    if (is_new) margins.rivals.push_back({"", plan.orders.total - chosen.orders.total});
    margins.rivals[known->second].name += (is_new ? "" : " & ") + name;
  };
  for (const Offering::Pick& pick : picks) {
    const bool is_chosen = contains(chosen.offering->picks, pick);
    const std::optional<std::size_t> range = range_of(*chosen.offering, pick);
    const auto has_pick = [&](const Offering& offering) { return contains(offering.picks, pick); };
    const OrderPlan* const rival = ladder.cheapest([&](const OrderPlan& plan) {
      return plan.orders.total > chosen.orders.total - kSameTotal &&
             has_pick(*plan.offering) != is_chosen;
    });
    const OrderPlan* const own = is_chosen ? &chosen : rival;
    margins.alternatives.push_back({pick, is_chosen,
                                    own != nullptr ? own->orders.total - chosen.orders.total : 0.0,
                                    own != nullptr ? own->design : nullptr});
    // A quote of which nothing is bought makes no other order.
    if (rival == nullptr ||
        (range && !buys_from(chosen.orders, *range) &&
         (is_chosen || !buys_from(rival->orders, *range_of(*rival->offering, pick)))))
      continue;
    if (!is_chosen) add_rival(*rival, pick.name);
    if (pick.kind != Offering::Pick::Kind::quote) continue;
    tasks.emplace_back([&price = margins.prices.emplace_back(pick.name, is_chosen), pick, &workers,
                        plans = best_of_offerings(ladder, chosen, has_pick),
                        total = (is_chosen ? *rival : chosen).orders.total] {
      price.highest = break_even_price(plans, pick, total, workers).value_or(0.0);
    });
  }

  std::ranges::stable_sort(margins.rivals, {}, &OrderMargins::Rival::extra_cost);
  const OrderPlans close = best_of_offerings(ladder, chosen, [](const Offering&) { return true; });
  if (!chosen.offering->ranges.empty())
    margins.demands = find_demands(chosen.offering->document.root());
  for (OrderMargins::Demand& demand : margins.demands)
    add_demand_tasks(ladder, close, demand, workers, tasks);
  tasks.emplace_back([&] { margins.decided_by = explain_size(ladder, chosen); });
  if (!run_parallel_tasks(tasks.size(), workers.threads, workers.interrupted,
                          [&](std::size_t t, const std::atomic<bool>&) { tasks[t](); }))
    return {};
  std::erase_if(margins.prices,
                [](const OrderMargins::Price& price) { return price.highest == 0; });
  std::erase_if(margins.demands,
                [](const auto& demand) { return demand.lowest.empty() && demand.highest.empty(); });
  for (const OrderPlan* const plan : chosen.orders.deliveries.size() > 1 ? close : OrderPlans()) {
    OrderLimits limits = plan->limits;
    limits.has_one_order = limits.ignores_budget = true;
    if (const std::optional<Orders> orders = find_cheapest_orders(*plan->offering->model, limits)) {
      margins.extra_cost_at_once = std::min(margins.extra_cost_at_once.value_or(HUGE_VAL),
                                            orders->total - chosen.orders.total);
    }
  }
  return margins;
}

}  // namespace nines
