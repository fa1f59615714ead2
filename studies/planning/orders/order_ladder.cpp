#include "studies/planning/orders/order_ladder.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>

#include "engine/base/lists.hpp"
#include "engine/run/parallel_tasks.hpp"
#include "studies/simulation/assessment/rules.hpp"
#include "topologies/editing/changes/generator.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

/// A plan that still fails with so many more servers has another fault than its size.
constexpr int kMaxAddedServers = 16;
constexpr std::size_t kMaxRejectedPlans = 400;

std::size_t count_bought(const OrderPlan& plan, std::size_t range) {
  std::size_t count = 0;
  for (const Delivery& delivery : plan.orders.deliveries) count += delivery.units[range].count;
  return count;
}

/// Returns the names, without their numbers, of all that serves a demand together with the range.
std::set<std::string> stems_beside(const StockModel& model, const StockModel::Offer& offer) {
  std::vector<std::size_t> components = offer.samples;
  for (const std::size_t s : offer.supplies) append(components, model.supplies()[s].components);
  for (const TopologyGroup& group : model.sample().groups) {
    if (contains(group.component_members(), offer.samples.front()))
      append(components, group.component_members());
  }
  std::set<std::string> stems;
  for (const std::size_t c : components)
    stems.insert(name_without_numbering(model.sample().components[c].name));
  return stems;
}

/// Returns the range of which more would help `range`: that of its hosts, or else itself.
std::size_t range_to_enlarge(const StockModel& model, std::size_t range) {
  for (std::size_t r = 0; r < model.offers().size(); ++r) {
    if (model.offers()[range].hosts.contains(model.offers()[r].samples.front())) return r;
  }
  return range;
}

bool holds_raid_sets(const StockModel& model, std::size_t range) {
  return std::ranges::any_of(model.offers(), [&](const StockModel::Offer& disk) {
    return disk.set_size > 1 && disk.hosts.contains(model.offers()[range].samples.front());
  });
}

bool has_same_quotes(const Offering& a, const Offering& b) {
  const auto matters = [](const Offering::Pick& pick) {
    return pick.kind != Offering::Pick::Kind::scheme;
  };
  return std::ranges::equal(a.picks | std::views::filter(matters),
                            b.picks | std::views::filter(matters));
}

/// True if `a` has at least the servers and the parity of `b`, in schemes that are no wider.
bool is_as_safe(const OrderPlan& a, const OrderPlan& b) {
  if (!has_same_quotes(*a.offering, *b.offering)) return false;
  for (const auto& [r, offer] :
       std::views::zip(std::views::iota(0UZ), a.offering->model->offers())) {
    const bool is_disk = offer.is_disk_in_host() || offer.set_size > 1;
    if (!is_disk &&
        (count_bought(a, r) < count_bought(b, r) || a.limits.idle[r] < b.limits.idle[r]))
      return false;
  }
  return std::ranges::equal(
      a.offering->schemes, b.offering->schemes, [](const auto& of_a, const auto& of_b) {
        return of_a.second.parity >= of_b.second.parity && of_a.second.data <= of_b.second.data;
      });
}

}  // namespace

OrderLadder::OrderLadder(LoadResult file, const Workers& workers)
    : file_(std::move(file)),
      options_(read_purchase_options(file_)),
      offerings_(list_offerings(file_, options_)) {
  if (offerings_.size() > kMaxOfferings) {
    options_.errors.push_back(
        {file_.root.find("components")->span,
         Message("the quotes, schemes and choices make over {} combinations; expected fewer",
                 kMaxOfferings),
         {}});
    offerings_.clear();
  }
  const bool is_complete =
      run_parallel_tasks(offerings_.size(), workers.threads, workers.interrupted,
                         [&](std::size_t o, const std::atomic<bool>&) {
                           load_offering(file_, options_, offerings_[o]);
                         });
  if (!is_complete) return;
  check_offerings();
  solve_all(workers, false);
  if (workers.is_interrupted()) return;
  const auto any = [](const OrderPlan&) { return true; };
  if (cheapest(any) == nullptr && any_topology_of(file_).rules.budget) solve_all(workers, true);
  if (cheapest(any) != nullptr) return;
  auto closest = std::ranges::find_if(plans_, &OrderPlan::is_large_enough);
  if (closest == plans_.end()) {
    closest = std::ranges::find_if(
        plans_, [](const OrderPlan& plan) { return plan.design->topology != nullptr; });
  }
  if (closest != plans_.end()) listed_.push_back(&*closest);
}

/// Some combinations may be impossible, but a quote or option that is never valid is a mistake.
void OrderLadder::check_offerings() {
  for (const Offering& offering : offerings_) {
    if (offering.model) {
      for (const StockModel::Offer& offer : offering.model->offers())
        options_.sized_stems.merge(stems_beside(*offering.model, offer));
    }
    if (offering.model || options_.are_implied || !options_.errors.empty()) continue;
    const auto is_never_valid = [&](const Offering::Pick& pick) {
      return pick.kind != Offering::Pick::Kind::scheme &&
             std::ranges::none_of(offerings_, [&](const Offering& other) {
               return other.model && contains(other.picks, pick);
             });
    };
    if (std::ranges::any_of(offering.picks, is_never_valid)) {
      options_.errors = offering.sample->errors;
    } else {
      add_unique(options_.not_tried,
                 Message("{} ({})", join(offering.picks, ", ", &Offering::Pick::name),
                         offering.sample->errors.front().message));
    }
  }
}

void OrderLadder::solve_all(const Workers& workers, bool ignores_budget) {
  std::vector<OrderPlan> all;
  for (const Offering& offering : offerings_) {
    if (offering.model)
      all.emplace_back(&offering, offering.limits, Orders{}).limits.ignores_budget = ignores_budget;
  }
  // Dear offerings take longest to solve, and the first answer does not need them.
  deferred_above_ = HUGE_VAL;
  for (OrderPlan plan : all) {
    if (all.size() == 1 || !any_topology_of(file_).costs.spec.lead_time_s) break;
    plan.limits.is_greedy = true;
    plan.limits.max_total = deferred_above_;
    if (const std::optional<Orders> some =
            find_cheapest_orders(*plan.offering->model, plan.limits, workers.interrupted))
      deferred_above_ = std::min(deferred_above_, some->total);
  }
  solve_up_to(deferred_above_, std::move(all), workers);
}

void OrderLadder::solve_up_to(double max_total, std::vector<OrderPlan> plans,
                              const Workers& workers) {
  std::vector<std::optional<Orders>> found(plans.size());
  run_parallel_tasks(plans.size(), workers.threads, workers.interrupted,
                     [&](std::size_t p, const std::atomic<bool>&) {
                       OrderLimits limits = plans[p].limits;
                       limits.max_total = max_total;
                       found[p] = find_cheapest_orders(*plans[p].offering->model, limits,
                                                       workers.interrupted);
                     });
  const auto first_new = std::ssize(plans_);
  for (const auto& [plan, orders] : std::views::zip(plans, found)) {
    if (orders) {
      plans_.emplace_back(std::move(plan)).orders = *std::move(orders);
    } else if (max_total < HUGE_VAL && !workers.is_interrupted()) {
      deferred_.push_back(std::move(plan));
    }
  }
  std::ranges::stable_sort(plans_ | std::views::drop(first_new), {},
                           [](const OrderPlan& plan) { return plan.orders.total; });
}

void OrderLadder::solve_deferred(const Workers& workers) {
  solve_up_to(HUGE_VAL, std::exchange(deferred_, {}), workers);
}

void OrderLadder::solve(const OrderPlan& from, OrderLimits limits) {
  if (from.added_servers == kMaxAddedServers || !solved_.emplace(from.offering, limits).second)
    return;
  if (std::optional<Orders> orders = find_cheapest_orders(*from.offering->model, limits)) {
    plans_.push_back(
        {from.offering, std::move(limits), std::move(*orders), from.added_servers + 1});
  }
}

/// A spare server stays one in the later orders. The RAID sets of an order lie in its own hosts, so
/// each order needs enough of them.
void OrderLadder::solve_with_one_more(const OrderPlan& from, std::size_t range, bool is_spare) {
  OrderLimits limits = from.limits;
  std::size_t fewest = SIZE_MAX;
  for (const Delivery& delivery : from.orders.deliveries) {
    if (delivery.units[range].count > 0) fewest = std::min(fewest, delivery.units[range].count);
  }
  if (!is_spare && fewest < SIZE_MAX && holds_raid_sets(*from.offering->model, range)) {
    limits.least_each[range] = fewest + 1;
  } else {
    const std::size_t first =
        from.orders.deliveries.empty() ? 0 : from.orders.deliveries.front().units[range].count;
    limits.least_first[range] = std::max(limits.least_first[range], first) + 1;
    limits.idle[range] += is_spare ? 1 : 0;
  }
  solve(from, std::move(limits));
}

void OrderLadder::judge(OrderPlan& plan) {
  plan.design =
      std::make_shared<const LoadResult>(write_orders(file_, *plan.offering, plan.orders));
  const LoadResult& design = *plan.design;
  const StockModel& model = *plan.offering->model;
  std::set<std::string> at_fault;
  if (design.topology || lacks_only_room(design)) {
    for (const RuleVerdict& broken : find_size_violations(any_topology_of(design))) {
      if (broken.component) {
        at_fault.insert(
            name_without_numbering(any_topology_of(design).components[*broken.component].name));
      }
    }
  }
  const bool is_valid = design.topology || without_empty_domains(design).topology;
  std::set<std::size_t> too_small;
  for (std::size_t r = 0; r < model.offers().size(); ++r) {
    const std::set<std::string> stems = stems_beside(model, model.offers()[r]);
    const bool is_at_fault = std::ranges::find_first_of(stems, at_fault) != stems.end();
    if (is_at_fault || (!is_valid && at_fault.empty()))
      too_small.insert(range_to_enlarge(model, r));
  }
  if (is_valid && !design.topology)
    plan.design = std::make_shared<const LoadResult>(without_empty_domains(design));
  plan.is_large_enough = is_valid && too_small.empty();
  // Local search may still fix other violations, but it runs only without open ranges.
  plan.keeps_rules = plan.is_large_enough && (options_.are_implied || at_fault.empty());
  if (plan.is_large_enough || ++rejected_count_ > kMaxRejectedPlans) return;
  // An invalid design does not say which range is at fault, but an empty one is the first suspect.
  const auto is_empty = [&](std::size_t r) { return count_bought(plan, r) == 0; };
  if (!is_valid && model.present().hosts.empty() && std::ranges::any_of(too_small, is_empty))
    std::erase_if(too_small, std::not_fn(is_empty));
  for (const std::size_t r : too_small) {
    if (!is_valid || !model.offers()[r].is_disk_in_host()) solve_with_one_more(plan, r, false);
  }
  if (plan.orders.deliveries.size() < 2) return;
  OrderLimits at_once = plan.limits;
  at_once.has_one_order = true;
  solve(plan, std::move(at_once));
}

const OrderPlan* OrderLadder::cheapest(const std::function<bool(const OrderPlan&)>& wanted) {
  // Ties are broken by the cheaper first order, then by the position in the file.
  const auto key_of_plan = [](const OrderPlan& plan) {
    return std::tuple(
        std::round(100 * plan.orders.total),
        plan.orders.deliveries.empty() ? 0.0 : std::round(plan.orders.deliveries.front().price),
        plan.offering);
  };
  while (true) {
    OrderPlan* best = nullptr;
    for (OrderPlan& plan : plans_) {
      if ((!plan.design || plan.keeps_rules) &&
          (best == nullptr || key_of_plan(plan) < key_of_plan(*best)) && wanted(plan))
        best = &plan;
    }
    if (!deferred_.empty() && (best == nullptr || best->orders.total > deferred_above_ + 0.005)) {
      solve_deferred({.threads = 1});
    } else if (best == nullptr || best->keeps_rules) {
      return best;
    } else {
      judge(*best);
    }
  }
}

const OrderPlan* OrderLadder::at(std::size_t position) {
  while (position >= listed_.size()) {
    if (!listed_.empty()) {
      const OrderPlan& last = *listed_.back();
      if (!last.keeps_rules) return nullptr;
      for (std::size_t r = 0; r < last.offering->ranges.size(); ++r) {
        if (!last.offering->model->offers()[r].is_disk_in_host())
          solve_with_one_more(last, r, true);
      }
    }
    const OrderPlan* const next = cheapest([&](const OrderPlan& plan) {
      return std::ranges::none_of(
          listed_, [&](const OrderPlan* cheaper) { return is_as_safe(*cheaper, plan); });
    });
    if (next == nullptr) return nullptr;
    listed_.push_back(next);
  }
  return listed_[position];
}

std::optional<std::size_t> OrderLadder::next_safer(std::size_t position) {
  constexpr std::size_t kMaxPositionsTried = 24;
  const OrderPlan& own = *at(position);
  for (std::size_t p = position + 1; p <= position + kMaxPositionsTried && at(p) != nullptr; ++p) {
    const Offering& other = *at(p)->offering;
    const auto has_as_much_parity = [](const auto& a, const auto& b) {
      return a.second.parity <= b.second.parity;
    };
    const bool has_more_parity =
        std::ranges::equal(own.offering->schemes, other.schemes, has_as_much_parity) &&
        !std::ranges::equal(other.schemes, own.offering->schemes, has_as_much_parity);
    if (has_more_parity || is_as_safe(*at(p), own)) return p;
  }
  return std::nullopt;
}

bool OrderLadder::is_sized(const std::string& component) const {
  return options_.sized_stems.contains(name_without_numbering(component));
}

std::optional<LoadResult> with_enough_room(const LoadResult& file) {
  OrderLadder ladder(file, {});
  return ladder.at(0) != nullptr ? std::optional(*ladder.at(0)->design) : std::nullopt;
}

}  // namespace nines
