#include "studies/report/purchase/fill_history.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <ranges>
#include <utility>

#include "engine/base/lists.hpp"
#include "models/mechanisms/growth.hpp"
#include "models/mechanisms/hosting/placement.hpp"
#include "models/mechanisms/replication/storage_pool.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/simulation/assessment/bottleneck.hpp"
#include "topologies/features/objectives/costs.hpp"
#include "topologies/features/replication/stored_data.hpp"

namespace nines::report {
namespace {

/// Returns the supplies without what is added after `month`.
std::vector<Supply> supplies_in(const Topology& topology, int month) {
  std::set<std::size_t> absent;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    if (component.spec->added_s && component.month_added() > month) absent.insert(c);
  }
  return find_supplies(topology, absent);
}

const Supply* find_same(const std::vector<Supply>& all, const Supply& like) {
  const auto found = std::ranges::find_if(all, [&](const Supply& s) {
    return s.resource == like.resource && s.components == like.components;
  });
  return found == all.end() ? nullptr : &*found;
}

double share_in(const Supply& supply, const Supply::Remainder& left, std::size_t month) {
  return left.capacity > 0 ? supply.used_in(month, left) / left.capacity : HUGE_VAL;
}

double worst_share_in(const Supply& supply, const Supply::Remainders& all, std::size_t month) {
  return std::ranges::max(all | std::views::transform([&](const Supply::Remainder& left) {
                            return share_in(supply, left, month);
                          }));
}

LineSeries as_line(const std::string& name, const std::vector<double>& shares,
                   const std::vector<int>& deliveries) {
  LineSeries line{name, SeriesColor::first, {}};
  for (const auto& [month, share] : std::views::enumerate(shares)) {
    const auto x = static_cast<double>(month);
    if (contains(deliveries, static_cast<int>(month)) && !line.points.empty())
      line.points.push_back({x, line.points.back().y});
    if (share <= kRoomTolerance) line.points.push_back({x, share});
  }
  return line;
}

}  // namespace

FillHistory::FillHistory(const Localiser& i18n, const Topology& topology)
    : i18n_(i18n), topology_(topology) {
  for (const TopologyComponent& component : topology.components) {
    if (component.month_added() > 0) add_unique(deliveries_, component.month_added());
  }
  std::ranges::sort(deliveries_);
  const std::vector<Supply> complete = find_supplies(topology);
  for (const Supply& supply : complete) {
    if (supply.used_in(0, supply.without(supply.parts, {})) == 0) continue;
    const std::array names{i18n("CPU"), i18n("memory"), i18n("storage"), i18n("guest slots"),
                           i18n("requests")};  // by `ResourceKind`
    const std::string& name = names.at(std::to_underlying(supply.resource));
    const bool is_ambiguous = std::ranges::count(complete, supply.resource, &Supply::resource) > 1;
    curves_.push_back({supply, is_ambiguous ? fmt::format("{} ({})", name, supply.subject) : name});
  }
  if (curves_.empty()) return;
  const std::size_t months = curves_.front().supply.demand.size();
  for (std::size_t month = 0; month < months;) {
    const auto next = std::ranges::upper_bound(deliveries_, static_cast<int>(month));
    const std::size_t end = next == deliveries_.end() ? months : static_cast<std::size_t>(*next);
    const std::vector<Supply> stage = supplies_in(topology, static_cast<int>(month));
    for (Curves& curves : curves_) {
      const Supply& supply = find_same(stage, curves.supply) != nullptr
                                 ? *find_same(stage, curves.supply)
                                 : curves.supply;
      const Supply::Remainders left = supply.remainders(supply.parts, topology.rules);
      for (std::size_t m = month; m < end; ++m) {
        curves.after_loss.push_back(worst_share_in(supply, left, m));
        curves.all_working.push_back(share_in(supply, left.front(), m));
        const auto of_fullest_disk = [&](const Supply::Remainder& r) {
          return r.imbalance * share_in(supply, r, m);
        };
        if (supply.pool) {
          curves.fullest_disk.push_back(
              std::ranges::max(left | std::views::transform(of_fullest_disk)));
        }
      }
    }
    month = end;
  }
  const std::vector<Supply> before = supplies_in(topology, -1);
  for (Curves& curves : curves_) {
    const Supply* const supply = find_same(before, curves.supply);
    const auto is_owned = [&](std::size_t c) { return topology.components[c].is_owned(); };
    if (supply == nullptr || std::ranges::none_of(supply->components, is_owned)) continue;
    const Supply::Remainders left = supply->remainders(supply->parts, topology.rules);
    for (std::size_t m = 0; m < months; ++m)
      curves.without_orders.push_back(worst_share_in(*supply, left, m));
    curves.first_miss_without_orders = supply->first_miss(supply->parts, topology.rules);
  }
  // Hosts that share nothing, and are equally full, need one row.
  const auto are_alike = [](const Curves& a, const Curves& b) {
    return a.supply.resource == b.supply.resource && a.after_loss == b.after_loss;
  };
  std::ranges::stable_sort(curves_, {}, [](const Curves& c) { return c.supply.resource; });
  curves_.erase(std::unique(curves_.begin(), curves_.end(),
                            [&](const Curves& a, const Curves& b) {
                              return !a.supply.group &&
                                     a.supply.resource != ResourceKind::storage && are_alike(a, b);
                            }),
                curves_.end());
  std::ranges::stable_sort(curves_, std::greater<>(), [](const Curves& c) {
    return std::round(100 * std::ranges::max(c.after_loss));
  });
}

std::string FillHistory::loss_text() const {
  const int spares = topology_.rules.spare_hosts.value_or(0);
  const bool has_loss =
      std::ranges::any_of(curves_, [](const Curves& c) { return c.after_loss != c.all_working; });
  if (!has_loss) return {};
  if (!topology_.rules.spare_domains.empty()) return i18n_("worst loss");
  return spares == 1 ? i18n_("one host lost") : i18n_("{} hosts lost", spares);
}

/// Returns nullopt unless the fullest disk comes so near to its limit that it may decide.
std::optional<double> FillHistory::limit_near_fullest_disk(const Curves& curves) const {
  const double limit = topology_.rules.spare_hosts > 0 ? kPoolTooFullToRebuild : kPoolFull;
  const bool is_near =
      !curves.fullest_disk.empty() && std::ranges::max(curves.fullest_disk) > limit - 0.07;
  return is_near ? std::optional(limit) : std::nullopt;
}

Table FillHistory::table() const {
  constexpr std::size_t kMaxRows = 4;
  Table table{
      {{loss_text().empty() ? i18n_("Full") : i18n_("Full, {}", loss_text()), Table::Align::left}}};
  if (curves_.empty()) return table;
  std::vector months{0};
  for (const int month : deliveries_) {
    if (month > first_possible_delivery(topology_)) add_unique(months, month - 1);
  }
  if (!deliveries_.empty() ||
      std::ranges::any_of(curves_, [](const Curves& c) { return c.supply.grows(); }))
    months.push_back(static_cast<int>(curves_.front().after_loss.size()) - 1);
  for (const int month : months) table.columns.push_back({i18n_("month {}", month)});
  const auto add_row = [&](const std::string& name, const std::vector<double>& shares,
                           double limit) {
    Table::Row& row = table.rows.emplace_back(Table::Row{{name}});
    for (const int month : months) {
      const double share = shares[static_cast<std::size_t>(month)];
      row.cells.emplace_back(std::isinf(share) ? "–" : fmt::format("{:.0f} %", 100 * share),
                             share > limit * kRoomTolerance ? Tone::bad : Tone::plain);
    }
  };
  for (const Curves& curves : first_n(curves_, kMaxRows)) {
    add_row(curves.name, curves.after_loss, topology_.rules.utilisation.value_or(1.0));
    if (const std::optional<double> limit = limit_near_fullest_disk(curves))
      add_row(i18n_("fullest disk (limit {:.0f} %)", 100 * *limit), curves.fullest_disk, *limit);
  }
  return table;
}

std::vector<Chart> FillHistory::charts(std::size_t max_resources) const {
  std::vector<Chart> charts;
  for (const Curves& curves : first_n(curves_, max_resources)) {
    if (!curves.supply.grows()) continue;
    Chart& chart = charts.emplace_back();
    chart.title = capitalise(curves.name);
    chart.x = {.title = i18n_("month"),
               .min = 0.0,
               .max = static_cast<double>(curves.after_loss.size() - 1)};
    chart.y = {.unit = DisplayUnit::percent, .min = 0.0, .max = 1.0};
    BandSeries& area = chart.bands.emplace_back(BandSeries{SeriesColor::muted, {}});
    for (const LineSeries::Point& point : as_line("", curves.all_working, deliveries_).points)
      area.ranges.push_back({point.x, 0.0, point.y});
    chart.lines.push_back(
        as_line(curves.after_loss == curves.all_working ? i18n_("in use") : loss_text(),
                curves.after_loss, deliveries_));
    if (!curves.without_orders.empty() && curves.without_orders != curves.after_loss) {
      LineSeries& line =
          chart.lines.emplace_back(as_line(i18n_("without an order"), curves.without_orders, {}));
      line.color = SeriesColor::muted;
      line.is_dashed = true;
      if (line.points.empty()) chart.lines.pop_back();
    }
    if (const std::optional<double> limit = limit_near_fullest_disk(curves)) {
      chart.lines
          .emplace_back(as_line(i18n_("fullest disk (limit {:.0f} %)", 100 * *limit),
                                curves.fullest_disk, deliveries_))
          .color = SeriesColor::second;
    }
    if (chart.lines.size() == 1) chart.subtitle = chart.lines.front().name;
    if (topology_.rules.utilisation)
      chart.reference_lines.push_back({i18n_("limit"), *topology_.rules.utilisation});
  }
  return charts;
}

std::string FillHistory::demand_text() const {
  const auto demand_after = [&](double months, const auto& amount_of) {
    int guests = 0;
    for (const TopologyComponent& c : topology_.components)
      guests += c.is_fleet() ? guest_count_after(*c.spec, months) : 0;
    double bytes = 0.0;
    double requests = 0.0;
    for (const Curves& curves : curves_) {
      if (curves.supply.resource == ResourceKind::storage) bytes += amount_of(curves.supply.demand);
      if (curves.supply.resource == ResourceKind::requests)
        requests = std::max(requests, amount_of(curves.supply.demand));
    }
    std::vector<std::string> texts;
    if (guests > 0)
      texts.push_back(i18n_("{} guests", format_integer(static_cast<std::uint64_t>(guests))));
    if (bytes > 0)
      texts.push_back(storage_size_text(std::stod(fmt::format("{:.3g}", bytes)), false));
    if (requests >= 1) texts.push_back(i18n_("{} requests a second", format_money(requests)));
    return i18n_.join_names(texts);
  };
  const std::string now =
      demand_after(0.0, [](const std::vector<double>& demand) { return demand.front(); });
  const std::string later =
      demand_after(topology_.costs.lifetime_months(),
                   [](const std::vector<double>& demand) { return demand.back(); });
  return now == later ? now
                      : i18n_("{0} now, and {1} in {2}", now, later,
                              period_text(i18n_, topology_.costs.asset_lifetime_s));
}

std::string FillHistory::uneven_load_text() const {
  const auto uneven =
      std::ranges::find_if(curves_, [](const Curves& c) { return c.supply.wastes_capacity(); });
  if (uneven == curves_.end()) return {};
  return i18n_(
      "the smallest servers of {} set the limit, because the shares are fixed; `balance: "
      "least_connections` may need fewer",
      uneven->supply.subject);
}

std::string FillHistory::why_now_text() const {
  std::map<int, std::vector<std::string>> names_by_month;
  for (const Curves& curves : curves_) {
    if (std::cmp_less(curves.first_miss_without_orders, curves.without_orders.size()))
      names_by_month[curves.first_miss_without_orders].push_back(curves.name);
  }
  if (names_by_month.empty()) return {};
  const auto& [month, names] = *names_by_month.begin();
  const std::string text =
      month == 0 ? i18n_("the rules are broken today, for {}", i18n_.join_names(names))
                 : i18n_("without an order, the rules break in month {0}, for {1}", month,
                         i18n_.join_names(names));
  const int lead_time = lead_time_months(topology_);
  return lead_time == 0 ? text
                        : text + i18n_(lead_time == 1 ? "; delivery takes {} month"
                                                      : "; delivery takes {} months",
                                       lead_time);
}

}  // namespace nines::report
