#include "studies/planning/orders/order_search.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <ranges>
#include <set>
#include <tuple>

#include "engine/base/lists.hpp"
#include "topologies/features/objectives/costs.hpp"

namespace nines {
namespace {

constexpr int kMonthsPerOrder = 12;
constexpr double kCent = 0.01;
/// Of the ways to reach one month, the best are followed: this many divided by their parts. Only
/// large clusters have more, and these differ by single disks.
constexpr std::size_t kPartsFollowedPerMonth = 4000;
constexpr std::size_t kMinPathsPerMonth = 12;

/// What decides the later orders: the counts, and the model and storage of each host.
using StockState = std::pair<std::vector<std::size_t>, std::vector<std::pair<std::size_t, double>>>;

StockState state_of(const Stock& stock) {
  StockState state(stock.counts, {});
  for (const Stock::Host& host : stock.hosts)
    state.second.emplace_back(host.model, host.disk_bytes);
  std::ranges::sort(state.second);
  return state;
}

void add_next_server(const StockModel& model, const OrderLimits& limits, std::size_t range,
                     Stock& stock) {
  model.add_server(
      range,
      stock.counts[range] < limits.idle[range] ? StockModel::Role::idle : StockModel::Role::working,
      stock);
}

/// Puts a disk into each host from `first_new` on that takes it. Returns how many, or 0 if one is
/// full.
std::size_t add_disk_to_each(const StockModel& model, std::size_t range, std::size_t first_new,
                             Stock& stock) {
  const std::size_t before = stock.counts[range];
  for (std::size_t h = first_new; h < stock.hosts.size(); ++h) {
    if (!model.offers()[range].hosts.contains(stock.hosts[h].model)) continue;
    if (stock.hosts[h].free_bays <= 0) return 0;
    model.add_disk(range, h, stock);
  }
  return stock.counts[range] - before;
}

auto preference_of(const Delivery& delivery) {
  std::size_t in_older_hosts = 0;
  for (const Delivery::Units& units : delivery.units) in_older_hosts += units.older_hosts.size();
  return std::tuple(std::round(delivery.price / kCent), -delivery.month, in_older_hosts);
}

bool is_preferred(const Orders& a, const Orders& b) {
  return std::ranges::lexicographical_compare(a.deliveries, b.deliveries, {}, preference_of,
                                              preference_of);
}

class OrderSearch {
 public:
  OrderSearch(const StockModel& model, const OrderLimits& limits,
              const std::atomic<bool>* interrupted)
      : model_(model),
        limits_(limits),
        interrupted_(interrupted),
        sample_(model.sample()),
        end_(model.last_month()),
        first_month_(std::min(first_possible_delivery(sample_), end_ - 1)),
        is_staged_(sample_.costs.spec.lead_time_s && !limits.has_one_order),
        sequence_(model.offers().size()) {
    std::ranges::iota(sequence_, std::size_t{0});
    std::ranges::stable_partition(sequence_,
                                  [&](std::size_t r) { return !offer(r).is_disk_in_host(); });
    read_prices();
    for (const std::size_t r : sequence_ | std::views::reverse) find_needs(r);
    bound_later_orders();
  }

  std::optional<Orders> run() {
    const Path start{model_.present(), {{}, base_total_}};
    const int miss = model_.first_miss(start.stock);
    const bool must_order = std::ranges::any_of(limits_.least_first, std::identity());
    if (miss > end_ && !must_order) {
      if (base_price_ <= budget()) best_ = start.orders;
      return best_;
    }
    if (std::ranges::any_of(ranges_,
                            [](const Range& r) { return r.need.back() > kMaxOrderedUnits; }))
      return std::nullopt;
    std::vector<Path> first = continuations_of(start, first_month_);
    if (is_staged_ && !must_order && miss > first_month_ && miss < end_)
      append(first, continuations_of(start, miss));
    // The greedy total prunes the full search.
    for (std::vector<Path> next = first; !next.empty();) {
      const Path path = std::ranges::min(next, is_more_promising);
      next = continuations_of(path, path.first_miss());
    }
    if (!limits_.is_greedy) follow_month_by_month(std::move(first));
    return is_interrupted() ? std::nullopt : best_;
  }

 private:
  struct Range {
    double price = 0.0;
    std::vector<double> cost = {};       ///< by month of delivery: of one, until the end
    std::vector<double> amounts = {};    ///< by pack: what one member uses
    std::vector<std::size_t> need = {};  ///< by month: a lower bound on the members
    std::size_t most = 0;                ///< more servers than this would not help
    bool decides_alone = true;           ///< no disks or other servers make up for fewer of them
  };
  /// An extra that is paid in whole packs, and so has no price for one member.
  struct Pack {
    std::size_t extra = 0;
    ExtraUnit unit;
    double present = 0.0;
  };
  struct Path {
    Stock stock;
    Orders orders;
    double bound = 0.0;
    int first_miss() const { return orders.deliveries.back().first_miss; }
  };
  /// The same drafts come up for many lengths of an order. The key is a draft's counts, its disks
  /// in each new host, and the supply.
  using KnownMisses = std::map<std::vector<std::size_t>, int>;
  /// The orders in one month that last exactly until `last`.
  struct Step {
    const Path& from;
    int last = 0;
    std::vector<Path>& found;
    KnownMisses& known_misses;
    double least_bound = HUGE_VAL;
    std::size_t lasting = 0;  ///< how many orders were long enough
  };

  const StockModel::Offer& offer(std::size_t r) const { return model_.offers()[r]; }
  double budget() const {
    return limits_.ignores_budget ? HUGE_VAL : sample_.rules.budget.value_or(HUGE_VAL) + kCent;
  }
  bool is_interrupted() const { return interrupted_ != nullptr && *interrupted_; }
  double total_to_beat() const {
    return is_interrupted() ? -HUGE_VAL : (best_ ? best_->total : limits_.max_total) + kCent;
  }

  void add_cost(FixedCost item, double& price, std::vector<double>& by_month) const {
    price += item.first_price();
    for (item.month = 0; item.month < end_; ++item.month) {
      by_month[static_cast<std::size_t>(item.month)] +=
          item.lifetime_cost(sample_.costs.asset_lifetime_s);
    }
  }

  void read_prices() {
    for (const FixedCost& item : fixed_costs(sample_, model_.sample_members())) {
      base_total_ += item.lifetime_cost(sample_.costs.asset_lifetime_s);
      if (item.month <= first_month_) base_price_ += item.first_price();
    }
    has_base_order_ = delivery_months(sample_, model_.sample_members()).contains(first_month_);
    fee_.resize(static_cast<std::size_t>(end_) + 1);
    for (std::size_t r = 0; r < sequence_.size(); ++r) {
      FixedCost item = cost_of_component(sample_, offer(r).samples.front());
      if (limits_.other_price && limits_.other_price->range == r)
        item.asset.price = limits_.other_price->amount;
      Range& range = ranges_.emplace_back(Range{.cost = std::vector<double>(fee_.size())});
      add_cost(item, range.price, range.cost);
      for (const std::size_t link : offer(r).links)
        add_cost(cost_of_component(sample_, link), range.price, range.cost);
    }
    for (std::size_t e = 0; e < sample_.costs.spec.extras.size(); ++e) {
      const ExtraUnit unit(sample_.costs.spec.extras[e]);
      if (unit.is_order()) add_cost(cost_of_extra(sample_, e, 1.0, 0), fee_price_, fee_);
      if (unit.pack > 0) packs_.push_back({e, unit});
      for (std::size_t c = 0; unit.pack > 0 && c < sample_.components.size(); ++c) {
        packs_.back().present +=
            model_.sample_members().contains(c) ? 0.0 : unit.amount_in(sample_.components[c]);
      }
      for (const auto& [bought, range] : std::views::zip(model_.offers(), ranges_)) {
        const double amount = unit.amount_in(sample_.components[bought.samples.front()]);
        unit.pack > 0 ? range.amounts.push_back(amount)
                      : add_cost(cost_of_extra(sample_, e, amount, 0), range.price, range.cost);
      }
    }
  }

  bool shares_supply(std::size_t r) const {
    return std::ranges::any_of(sequence_, [&](std::size_t other) {
      return other != r && std::ranges::find_first_of(offer(r).supplies, offer(other).supplies) !=
                               offer(r).supplies.end();
    });
  }

  /// Disks are counted as if their space were a fluid, and servers as if they needed no disks.
  std::vector<std::size_t> needs_alone(std::size_t r) const {
    std::vector<std::size_t> need(fee_.size(), 0);
    for (const std::size_t s : offer(r).supplies) {
      const Supply& supply = model_.supplies()[s];
      const std::size_t sample = offer(r).samples.front();
      const double each = make_part(sample_, supply, sample, sample).capacity;
      const double present = std::ranges::fold_left(
          supply.parts | std::views::transform(&Supply::Part::capacity), 0.0, std::plus());
      const double raw_share =
          supply.pool ? static_cast<double>(supply.pool->width()) / supply.pool->data_pieces : 1.0;
      for (const auto& [least, demand] : std::views::zip(need, supply.demand)) {
        const double count =
            (demand * raw_share / sample_.rules.utilisation.value_or(1.0) - present) / each;
        least = std::max(least,
                         static_cast<std::size_t>(std::clamp(std::ceil(count - 1e-6), 0.0, 1e9)));
      }
    }
    if (offer(r).is_disk_in_host() || need.back() > kMaxOrderedUnits) return need;
    Stock stock = model_.present();
    for (std::size_t month = 0; month < need.size() && !is_interrupted();) {
      const auto lasts = [&](std::size_t s) {
        return std::cmp_greater(model_.first_miss_of(s, stock), month);
      };
      const std::size_t count = stock.counts[r];
      if (count > 4 * need.back() + 100 ||
          (count >= need[month] && std::ranges::all_of(offer(r).supplies, lasts))) {
        need[month++] = count;
      } else {
        add_next_server(model_, limits_, r, stock);
      }
    }
    return need;
  }

  /// Needs those of the disks before those of their hosts.
  void find_needs(std::size_t r) {
    Range& range = ranges_[r];
    range.need = needs_alone(r);
    range.most = range.need.back();
    range.decides_alone = !shares_supply(r);
    if (!range.decides_alone) std::ranges::fill(range.need, 0);
    const std::size_t host = offer(r).samples.front();
    for (const std::size_t disk : sequence_) {
      if (!offer(disk).hosts.contains(host)) continue;
      range.decides_alone = false;
      const auto bays = static_cast<std::size_t>(std::max(1, model_.bays_of(host)));
      range.most += ranges_[disk].most / bays + offer(disk).set_size;
    }
    constexpr std::size_t kRoomForSchemesAndSpares = 24;
    range.most = std::min(kMaxOrderedUnits, 2 * range.most + limits_.least_first[r] +
                                                4 * limits_.least_each[r] + offer(r).set_size +
                                                kRoomForSchemesAndSpares);
  }

  /// Returns the last months of the orders that may arrive in `month`, the longest first.
  std::vector<int> possible_ends(int month) const {
    std::vector<int> ends{end_};
    // No later order can be placed before month 0.
    const int earliest = std::max(month + kMonthsPerOrder, lead_time_months(sample_) + 1);
    for (int next = end_ - kMonthsPerOrder; is_staged_ && next >= earliest; --next)
      ends.push_back(next - 1);
    return ends;
  }

  /// Returns the cost of `to` minus `from` members of range `r`; 0 if there are no more.
  double cost_between(std::size_t r, std::size_t from, std::size_t to, int month) const {
    return to > from
               ? static_cast<double>(to - from) * ranges_[r].cost[static_cast<std::size_t>(month)]
               : 0.0;
  }

  std::size_t need_in(std::size_t r, int month) const {
    return ranges_[r].need[static_cast<std::size_t>(month)];
  }

  /// Solves the problem in which each order has just the members of `Range::need`.
  void bound_later_orders() {
    later_.assign(fee_.size() + 1, 0.0);
    for (int month = end_; is_staged_ && month > 0; --month) {
      double least = HUGE_VAL;
      for (const int last : possible_ends(month)) {
        double cost =
            fee_[static_cast<std::size_t>(month)] + later_[static_cast<std::size_t>(last) + 1];
        for (const std::size_t r : sequence_)
          cost += cost_between(r, need_in(r, month - 1), need_in(r, last), month);
        least = std::min(least, cost);
      }
      later_[static_cast<std::size_t>(month)] = least;
    }
  }

  /// Returns a lower bound on the total if the order that `draft` is making lasts until `last`.
  double bound_of(const Path& draft, const Step& step) const {
    const int month = draft.orders.deliveries.back().month;
    double bound = draft.orders.total + later_[static_cast<std::size_t>(step.last) + 1];
    for (const std::size_t r : sequence_) {
      const std::size_t count = std::max(draft.stock.counts[r], need_in(r, step.last));
      bound += cost_between(r, step.from.stock.counts[r], count, month);
      if (step.last < end_) {
        bound -= cost_between(r, need_in(r, step.last), std::min(count, need_in(r, end_)),
                              step.last + 1);
      }
    }
    return bound;
  }

  /// Returns the ways to order in `month` that need a further order. The others may become `best_`.
  std::vector<Path> continuations_of(const Path& path, int month) {
    std::vector<Path> found;
    Path draft = path;
    draft.orders.deliveries.push_back({month, std::vector<Delivery::Units>(ranges_.size())});
    const bool is_first = path.orders.deliveries.empty();
    if (!is_first || !has_base_order_ || month > first_month_) {
      draft.orders.total += fee_[static_cast<std::size_t>(month)];
      draft.orders.deliveries.back().price = fee_price_;
    }
    if (is_first) draft.orders.deliveries.back().price += base_price_;
    KnownMisses known_misses;
    for (const int last : possible_ends(month)) {
      Step step{path, last, found, known_misses};
      if (bound_of(draft, step) <= total_to_beat()) choose(0, draft, step);
    }
    return found;
  }

  static bool is_more_promising(const Path& a, const Path& b) {
    const double excess = std::round(a.bound / kCent) - std::round(b.bound / kCent);
    return excess != 0 ? excess < 0 : is_preferred(a.orders, b.orders);
  }

  void follow_month_by_month(std::vector<Path> first) {
    std::map<int, std::vector<Path>> by_miss;
    for (Path& path : first) by_miss[path.first_miss()].push_back(std::move(path));
    for (auto& [month, paths] : by_miss) {  // later months are added meanwhile
      std::ranges::stable_sort(paths, is_more_promising);
      std::set<StockState> followed;
      for (const Path& path : std::exchange(paths, {})) {
        const std::size_t parts =
            std::ranges::fold_left(path.stock.counts, path.stock.hosts.size() + 1, std::plus());
        if (path.bound > total_to_beat() ||
            followed.size() >= std::max(kMinPathsPerMonth, kPartsFollowedPerMonth / parts))
          break;
        if (!followed.insert(state_of(path.stock)).second) continue;
        for (Path& next : continuations_of(path, month))
          by_miss[next.first_miss()].push_back(std::move(next));
      }
    }
  }

  /// Without a `supply`, returns that of all rules.
  int first_miss(const Path& draft, std::optional<std::size_t> supply, Step& step) {
    key_ = draft.stock.counts;
    for (const Delivery::Units& units : draft.orders.deliveries.back().units)
      key_.push_back(units.per_new_host);
    key_.push_back(supply.value_or(model_.supplies().size()));
    const auto [known, is_new] = step.known_misses.try_emplace(key_);
    if (is_new) {
      known->second =
          supply ? model_.first_miss_of(*supply, draft.stock) : model_.first_miss(draft.stock);
    }
    return known->second;
  }

  /// Chooses the members of the ranges from `position` on.
  void choose(std::size_t position, const Path& draft, Step& step) {
    if (position == sequence_.size()) return finish(draft, step);
    offer(sequence_[position]).is_disk_in_host() ? choose_disks(position, draft, step)
                                                 : choose_servers(position, draft, step);
  }

  /// False if a supply is too small although no later range adds to it.
  bool may_last(std::size_t position, const Path& draft, Step& step) {
    return std::ranges::all_of(offer(sequence_[position]).supplies, [&](std::size_t s) {
      const auto adds_to_it = [&](std::size_t r) { return contains(offer(r).supplies, s); };
      return std::ranges::any_of(sequence_ | std::views::drop(position + 1), adds_to_it) ||
             first_miss(draft, s, step) > step.last;
    });
  }

  void choose_servers(std::size_t position, Path draft, Step& step) {
    const std::size_t r = sequence_[position];
    const std::size_t least = std::max(need_in(r, step.last), limits_.least_first[r]);
    const std::size_t& count = draft.stock.counts[r];
    for (int successes = 0; count <= ranges_[r].most;
         add_next_server(model_, limits_, r, draft.stock)) {
      const std::size_t added = count - step.from.stock.counts[r];
      if (count < least || (added > 0 && added < limits_.least_each[r]) ||
          count % offer(r).set_size != 0)
        continue;
      const double bound = bound_of(draft, step);
      if (bound > total_to_beat() || (successes > 1 && bound > step.least_bound + kCent)) return;
      if (!may_last(position, draft, step)) continue;
      const std::size_t lasting_before = step.lasting;
      choose(position + 1, draft, step);
      if (step.lasting > lasting_before && (++successes, ranges_[r].decides_alone)) return;
    }
  }

  void choose_disks(std::size_t position, Path draft, Step& step) {
    const std::size_t r = sequence_[position];
    const std::size_t first_new = step.from.stock.hosts.size();
    const bool has_new_hosts = std::ranges::any_of(
        draft.stock.hosts | std::views::drop(first_new),
        [&](const Stock::Host& host) { return offer(r).hosts.contains(host.model); });
    if (!has_new_hosts) return static_cast<void>(fill_free_bays(position, draft, step));
    while (add_disk_to_each(model_, r, first_new, draft.stock) > 0 &&
           bound_of(draft, step) <= total_to_beat()) {
      const std::size_t each = ++draft.orders.deliveries.back().units[r].per_new_host;
      if (each >= limits_.disks_per_host[r] && fill_free_bays(position, draft, step) &&
          !shares_supply(r))
        return;
    }
  }

  /// Adds the fewest disks to older hosts that last. Returns true if none were needed.
  bool fill_free_bays(std::size_t position, const Path& before, Step& step) {
    const std::size_t r = sequence_[position];
    const std::size_t older = step.from.stock.hosts.size();
    std::size_t most = before.stock.counts[r];
    for (const Stock::Host& host : before.stock.hosts | std::views::take(older))
      most += static_cast<std::size_t>(std::max(0, host.free_bays));
    if (most < need_in(r, step.last)) return false;
    const bool is_shared = shares_supply(r);
    for (Path draft = before; bound_of(draft, step) <= total_to_beat();) {
      std::vector<std::size_t>& hosts = draft.orders.deliveries.back().units[r].older_hosts;
      const std::size_t count = draft.stock.counts[r];
      if (count >= std::max(need_in(r, step.last), limits_.least_first[r]) &&
          count % offer(r).set_size == 0 && may_last(position, draft, step)) {
        choose(position + 1, draft, step);
        if (!is_shared || first_miss(draft, {}, step) > step.last) return hosts.empty();
      }
      const std::optional<std::size_t> host = model_.emptiest_host(r, draft.stock, older);
      if (!host || count == kMaxOrderedUnits) break;
      hosts.push_back(draft.stock.hosts[*host].number);
      model_.add_disk(r, *host, draft.stock);
    }
    return false;
  }

  double quantity_of(const Pack& pack, const Stock& stock) const {
    double amount = pack.present;
    for (const std::size_t r : sequence_) {
      amount += static_cast<double>(stock.counts[r]) *
                ranges_[r].amounts[static_cast<std::size_t>(&pack - packs_.data())];
    }
    return pack.unit.quantity_for(amount);
  }

  void finish(const Path& draft, Step& step) {
    const int miss = first_miss(draft, {}, step);
    if (miss <= step.last) return;
    ++step.lasting;
    step.least_bound = std::min(step.least_bound, bound_of(draft, step));
    if (miss > step.last + 1 || draft.stock.counts == step.from.stock.counts) return;
    Path path = draft;
    Delivery& delivery = path.orders.deliveries.back();
    delivery.first_miss = miss;
    path.bound = bound_of(draft, step);
    for (const std::size_t r : sequence_) {
      delivery.units[r].count = draft.stock.counts[r] - step.from.stock.counts[r];
      delivery.price += static_cast<double>(delivery.units[r].count) * ranges_[r].price;
      path.orders.total += cost_between(r, 0, delivery.units[r].count, delivery.month);
    }
    for (const Pack& pack : packs_) {
      const FixedCost item = cost_of_extra(
          sample_, pack.extra, quantity_of(pack, draft.stock) - quantity_of(pack, step.from.stock),
          delivery.month);
      delivery.price += item.first_price();
      for (double* const sum : {&path.orders.total, &path.bound})
        *sum += item.lifetime_cost(sample_.costs.asset_lifetime_s);
    }
    if (path.bound > total_to_beat() || path.orders.deliveries.front().price > budget()) return;
    if (miss <= end_) return step.found.push_back(std::move(path));
    if (!best_ || path.orders.total < best_->total - kCent || is_preferred(path.orders, *best_))
      best_ = std::move(path.orders);
  }

  const StockModel& model_;
  const OrderLimits& limits_;
  const std::atomic<bool>* interrupted_;
  const Topology& sample_;
  int end_;
  int first_month_;
  bool is_staged_;
  std::vector<std::size_t> sequence_;  ///< the ranges, hosts before their disks
  std::vector<Range> ranges_;
  std::vector<Pack> packs_;
  double base_total_ = 0.0;  ///< of all that is in no open range
  double base_price_ = 0.0;
  bool has_base_order_ = false;
  double fee_price_ = 0.0;
  std::vector<double> fee_;       ///< by month: the cost of an order as such
  std::vector<double> later_;     ///< by month: a lower bound on the orders from then on
  std::vector<std::size_t> key_;  ///< of `KnownMisses`; kept to spare allocations
  std::optional<Orders> best_;
};

}  // namespace

std::optional<Orders> find_cheapest_orders(const StockModel& model, const OrderLimits& limits,
                                           const std::atomic<bool>* interrupted) {
  return OrderSearch(model, limits, interrupted).run();
}

int first_miss_after(const StockModel& model, const OrderLimits& limits, const Delivery& delivery) {
  Stock stock = model.present();
  const std::size_t older = stock.hosts.size();
  for (std::size_t r = 0; r < delivery.units.size(); ++r) {
    while (!model.offers()[r].is_disk_in_host() && stock.counts[r] < delivery.units[r].count)
      add_next_server(model, limits, r, stock);
  }
  for (std::size_t r = 0; r < delivery.units.size(); ++r) {
    for (std::size_t i = 0; i < delivery.units[r].per_new_host; ++i)
      add_disk_to_each(model, r, older, stock);
    for (std::size_t i = 0; i < delivery.units[r].older_hosts.size(); ++i)
      model.add_disk(r, model.emptiest_host(r, stock, older).value(), stock);
  }
  return model.first_miss(stock);
}

}  // namespace nines
