#include "studies/report/purchase/order_list.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <ranges>

#include "engine/base/lists.hpp"
#include "studies/report/purchase/names.hpp"
#include "studies/report/purchase/purchase_formatter.hpp"
#include "studies/report/summary/findings.hpp"
#include "topologies/features/replication/pools.hpp"
#include "topologies/features/replication/stored_data.hpp"

namespace nines::report {
namespace {

std::vector<PartCosts> dearest_first(std::vector<PartCosts> parts) {
  std::ranges::stable_sort(parts, std::greater<>(), [](const PartCosts& part) {
    return std::tuple(-part.month, part.kind == PartCosts::Kind::component, part.price,
                      part.running_costs);
  });
  return parts;
}

/// Such as licences, which are paid by the year for each core.
bool is_only_a_running_cost(const PartCosts& part) {
  return part.kind == PartCosts::Kind::extra && part.unit_price == 0;
}

std::string quantity_and_label(const Localiser& i18n, const PartCosts& part) {
  std::string label = part_label(i18n, part);
  if (part.kind != PartCosts::Kind::component && part.quantity == 1) return label;
  const std::string text = times_text(part.quantity_to_buy(), label);
  return part.is_on_demand ? i18n("up to {}", text) : text;
}

/// Says into which hosts the disks go; nothing if there is only one.
std::string bays_text(const Localiser& i18n, const Topology& topology, const PartCosts& part,
                      std::size_t max_hosts) {
  std::map<std::size_t, std::size_t> in_new;
  std::map<std::size_t, std::size_t> in_older;
  for (const std::size_t c : part.components) {
    const std::optional<std::size_t> host = fixed_host_of(topology.components[c]);
    if (!host) continue;
    const TopologyComponent& holder = topology.components[*host];
    if (holder.has_network_role(NetworkRole::storage) && !holder.is_owned()) continue;
    ++(holder.is_owned() || holder.month_added() < topology.components[c].month_added()
           ? in_older
           : in_new)[*host];
  }
  const bool is_extension = topology.first_month > 0 ||
                            std::ranges::any_of(topology.components, &TopologyComponent::is_owned);
  std::vector<std::string> texts;
  if (const auto counts = in_new | std::views::values;
      !in_new.empty() && std::ranges::min(counts) == std::ranges::max(counts)) {
    if (in_new.size() > 1) {
      texts.push_back(
          i18n(is_extension ? "{} in each new host" : "{} in each host", counts.front()));
    }
    if (in_new.size() == 1 && is_extension)
      texts.push_back(i18n("{} in the new host", counts.front()));
  }
  std::map<std::size_t, std::vector<std::string>, std::greater<>> hosts_by_count;
  for (const auto& [host, count] : in_older)
    hosts_by_count[count].push_back(topology.components[host].name);
  for (const auto& [count, names] : hosts_by_count) {
    texts.push_back(names.size() == 1
                        ? i18n.in_context("disks")("{0} in {1}", count, names.front())
                        : i18n("{0} each in {1}", count, i18n.join_names(names, max_hosts)));
  }
  return join(texts, ", ");
}

void add_first_order(const Localiser& i18n, const Topology& topology, const Order& order,
                     std::size_t max_parts, Table& table) {
  std::vector<PartCosts> parts = order.parts;
  std::erase_if(parts, is_only_a_running_cost);
  std::string when =
      order.month_placed == 0 ? i18n("Now") : i18n("In month {}", order.month_placed);
  double rest = order.price;
  for (const PartCosts& part :
       first_n(parts, parts.size() > max_parts ? max_parts - 1 : max_parts)) {
    std::vector<std::string> details{specification_text(i18n, topology, part, 2)};
    if (part.quantity_to_buy() > 1 && part.unit_price > 0)
      details.push_back(i18n("{} each", format_money(part.unit_price)));
    if (part.unit_price == 0)
      details.push_back(i18n("{} a year each", format_money(part.unit_running_cost_per_year)));
    std::erase(details, "");
    table.rows.push_back({{{std::exchange(when, ""), Tone::strong},
                           quantity_and_label(i18n, part),
                           {join(details, "; "), Tone::faint},
                           part.price > 0 ? format_money(part.price) : "–"}});
    rest -= part.price;
  }
  if (parts.size() > max_parts) {
    table.rows.push_back(
        {{"", i18n("{} other parts", parts.size() - max_parts + 1), "", format_money(rest)}});
  }
}

}  // namespace

std::string times_text(std::size_t count, const std::string& label) {
  return fmt::format("{}\u00a0×\u00a0{}", format_integer(count), label);
}

PricedDesign::PricedDesign(const PurchaseAnalysis& purchase)
    : topology(
          *purchase.designs.at(purchase.chosen_or_closest_design_index.value()).compiled->topology),
      costs(purchase.designs[*purchase.chosen_or_closest_design_index].costs),
      is_by_arithmetic(purchase.has_orders_by_arithmetic()) {}

PricedDesign::PricedDesign(const Topology& design) : topology(design) {
  costs.parts = list_fixed_parts(design);
  for (const PartCosts& part : costs.parts) {
    costs.upfront += part.upfront;
    costs.capital += part.purchases - part.residual_value;
    costs.residual_value += part.residual_value;
    costs.running_costs += part.running_costs;
  }
  costs.total = {costs.fixed_spending(), costs.fixed_spending(), costs.fixed_spending()};
}

std::vector<Order> orders_of(const PricedDesign& design) {
  const int lead_time = lead_time_months(design.topology);
  std::vector<Order> orders;
  for (const PartCosts& part : dearest_first(design.costs.parts)) {
    if (part.quantity_to_buy() == 0) continue;
    if (orders.empty() || orders.back().month != part.month)
      orders.push_back({std::max(0, part.month - lead_time), part.month});
    orders.back().parts.push_back(part);
    orders.back().price += part.price;
  }
  std::erase_if(orders, [](const Order& order) {
    return std::ranges::all_of(order.parts, is_only_a_running_cost);
  });
  return orders;
}

LifetimeCosts costs_of_plan(const LifetimeCosts& all) {
  LifetimeCosts costs = all;
  for (const PartCosts& part : all.parts) {
    const double running = part.running_costs * static_cast<double>(part.owned_quantity) /
                           static_cast<double>(part.quantity);
    costs.running_costs -= running;
    costs.total = map_increasing(costs.total, [&](double total) { return total - running; });
  }
  return costs;
}

std::vector<PartCosts> ordered_parts(const PurchaseAnalysis& purchase) {
  if (!purchase.chosen_index) return {};
  return dearest_first(purchase.designs[*purchase.chosen_index].costs.parts);
}

std::string part_label(const Localiser& i18n, const PartCosts& part) {
  const std::string& name = part.title.empty() ? part.name : part.title;
  return part.kind == PartCosts::Kind::spare  ? i18n("Spares ({})", name)
         : part.kind == PartCosts::Kind::crew ? i18n("Repair service ({})", name)
                                              : name;
}

std::string specification_text(const Localiser& i18n, const Topology& topology,
                               const PartCosts& part, std::size_t max_hosts) {
  for (const CostSpec& extra : topology.costs.spec.extras) {
    if (part.kind == PartCosts::Kind::extra && extra.name.name == part.name && extra.per &&
        !ExtraUnit(extra).is_order())
      return i18n("by {}", *extra.per);
  }
  if (part.components.empty()) return {};
  const ComponentSpec& spec = *topology.components[part.components.front()].spec;
  std::vector<std::string> texts;
  const auto add_size = [&](const Field<double>& bytes) {
    if (bytes) texts.push_back(storage_size_text(*bytes, bytes.text.contains("iB")));
  };
  if (spec.room) {
    if (spec.room->cpu) texts.push_back(i18n("{} vCPUs", format_number(*spec.room->cpu)));
    add_size(spec.room->memory_bytes);
    if (spec.room->disks) texts.push_back(i18n("{} bays", *spec.room->disks));
  }
  add_size(spec.disk_size_bytes);
  if (spec.capacity_per_s) texts.push_back(spec.capacity_per_s.text);
  const std::string bays = bays_text(i18n, topology, part, max_hosts);
  return join(texts, ", ") + (texts.empty() || bays.empty() ? "" : "; ") + bays;
}

std::string things_to_buy(const Localiser& i18n, const PricedDesign& design, const Order& order) {
  const Topology& topology = design.topology;
  std::set<std::size_t> all_hosts;
  for (const TopologyComponent& guest : topology.components)
    all_hosts.insert_range(guest.candidate_hosts);
  std::size_t hosts = 0;
  std::size_t disks = 0;
  std::vector<std::string> texts;
  for (const PartCosts& part : order.parts) {
    if (part.components.empty() || (part.unit_price == 0 && !design.is_by_arithmetic)) continue;
    const std::size_t first = part.components.front();
    if (all_hosts.contains(first) && !part.is_on_demand &&
        !topology.components[first].has_network_role(NetworkRole::storage)) {
      hosts += part.quantity_to_buy();
    } else if (topology.components[first].spec->disk_size_bytes) {
      disks += part.quantity_to_buy();
    } else {
      texts.push_back(quantity_and_label(i18n, part));
    }
  }
  if (disks > 0)
    texts.insert(texts.begin(), i18n(disks == 1 ? "{} disk" : "{} disks", format_integer(disks)));
  if (hosts > 0)
    texts.insert(texts.begin(), i18n(hosts == 1 ? "{} host" : "{} hosts", format_integer(hosts)));
  constexpr std::size_t kMaxThings = 3;
  if (texts.size() > kMaxThings) {
    texts.resize(kMaxThings);
    texts.back() = i18n("other parts");
  }
  return i18n.join_names(texts);
}

std::string order_headline(const Localiser& i18n, const PricedDesign& design) {
  const std::vector<Order> orders = orders_of(design);
  if (orders.empty()) return {};
  if (orders.front().month_placed > 0)
    return i18n("Order nothing until month {}", orders.front().month_placed);
  const std::string things = things_to_buy(i18n, design, orders.front());
  return things.empty() ? "" : i18n("Order {} now", things);
}

Table order_table(const Localiser& i18n, const PricedDesign& design, std::size_t max_parts) {
  const Topology& topology = design.topology;
  Table table{{{i18n("When"), Table::Align::left},
               {i18n.in_context("purchase")("Order"), Table::Align::left},
               {"", Table::Align::left},
               {topology.costs.currency}}};
  const LifetimeCosts costs = costs_of_plan(design.costs);
  if (costs.total.value < 0.5) return table;
  double ordered = 0.0;
  for (const Order& order : orders_of(design)) {
    ordered += order.price;
    if (table.rows.empty()) {
      add_first_order(i18n, topology, order, max_parts, table);
      continue;
    }
    std::vector<std::string> texts;
    for (const PartCosts& part : order.parts) {
      if (!is_only_a_running_cost(part)) texts.push_back(quantity_and_label(i18n, part));
    }
    const std::string things = things_to_buy(i18n, design, order);
    std::erase(texts, things);
    table.rows.push_back({{i18n("In month {}", order.month_placed),
                           things,
                           {join(texts, ", "), Tone::faint},
                           order.price > 0 ? format_money(order.price) : "–"}});
  }
  std::vector<std::string> running;
  for (const PartCosts& part : dearest_first(design.costs.parts)) {
    if (part.running_costs > 0 && part.quantity_to_buy() > 0)
      add_unique(running, part_label(i18n, part));
  }
  const auto add = [&](const std::string& label, const std::string& detail, double amount) {
    if (std::fabs(amount) < 0.5) return;
    table.rows.push_back({{"",
                           label,
                           {detail, Tone::faint},
                           (amount < 0 ? "−" : "") + format_money(std::fabs(amount))}});
  };
  add(i18n("Running costs"), i18n.join_names(running), costs.running_costs);
  add(i18n("Later purchases"), "", costs.purchases() - ordered);
  add(i18n("Residual value"), "", -costs.residual_value);
  add(i18n("Repairs"), i18n("expected"), costs.repairs.value);
  add(i18n("Outages and lost data"), i18n("expected"), costs.outage_and_data_loss_cost());
  table.rows.push_back(
      {{{capitalise(period_text(i18n, topology.costs.asset_lifetime_s)), Tone::strong},
        "",
        {has_placeholder_prices(topology) ? i18n("placeholder prices") : "", Tone::warning},
        {format_money(costs.total.value), Tone::strong}}});
  return table;
}

}  // namespace nines::report
