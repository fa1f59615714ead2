#include "studies/planning/purchase/parts_list.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <tuple>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/declarations/title.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "topologies/features/replication/pools.hpp"

namespace nines {
namespace {

/// Returns `name` without its numbers: "rack-host" for "rack-1-host-12", "web" for "web3".
std::string name_without_numbers(const std::string& name) {
  std::string stem;
  for (std::size_t begin = 0, end = 0; begin < name.size(); begin = end) {
    end = std::min(name.find_first_of("-_.", begin + 1), name.size());
    const bool is_number = begin > 0 && name.find_first_not_of("0123456789", begin + 1) >= end;
    if (!is_number) stem += name.substr(begin, end - begin);
  }
  return stem == name ? name.substr(0, name.find_last_not_of("0123456789") + 1) : stem;
}

std::string title_of(const Field<std::string>& key) {
  const std::string title = key.value_or("");
  return title.find_first_not_of(' ') == std::string::npos ? "" : title;
}

bool has_placeholder(const Topology& topology, const CostSpec& cost) {
  return std::ranges::any_of(
      std::array{&cost.buy, &cost.run_per_s, &cost.spare}, [&](const Field<double>* price) {
        return price->is_explicit() && is_placeholder_price(topology, price->value_span);
      });
}

/// Returns the line for `part` alone, without the amounts over the horizon.
PartCosts describe_part(const Topology& topology, const FixedCost& part) {
  // A fraction, such as 0.4 kW, is listed as one lot.
  const double units = part.quantity == std::floor(part.quantity) ? part.quantity : 1.0;
  PartCosts line{
      .kind = part.kind,
      .quantity = static_cast<std::size_t>(units),
      .owned_quantity = part.asset.is_owned ? static_cast<std::size_t>(units) : 0U,
      .month = part.month,
      .unit_price = part.asset.price * part.quantity / std::max(units, 1.0),
      .unit_running_cost_per_year =
          std::round(1e9 * part.running_cost_per_s * kYear_s / std::max(units, 1.0)) / 1e9,
      .unit_salvage_value = part.asset.salvage_value,
      .lifetime_s = part.asset.lifetime_s.value_or(topology.costs.asset_lifetime_s)};
  if (part.kind == PricedItemKind::component) {
    const TopologyComponent& component = topology.components[part.index];
    line.name = component.spec->type ? component.spec->type->name : component.declared_name();
    line.is_named_by_type = component.spec->type.has_value();
    if (!part.asset.is_owned) line.components = {part.index};
    line.title = title_of(topology.components[part.index].spec->title);
    line.is_placeholder = component.spec->cost && has_placeholder(topology, *component.spec->cost);
  } else if (part.kind == PricedItemKind::extra) {
    const CostSpec& extra = topology.costs.spec.extras[part.index];
    line.name = extra.name.name;
    line.title = title_of(extra.title);
    line.is_placeholder = has_placeholder(topology, extra);
  } else {
    line.name = topology.crews[part.index].name;
    line.is_placeholder = has_placeholder(topology, *topology.crews[part.index].spec.cost);
  }
  return line;
}

void set_cash_flow(const AssetCashFlow& flow, PartCosts& line) {
  line.replacement_count = flow.replacement_count;
  line.purchases = flow.purchases;
  line.residual_value = flow.residual_value;
}

/// Returns the mean first-day payment for each autoscaled component, from a simulation of 1 s.
std::map<std::size_t, double> upfront_cost_of_on_demand_members(const System& system) {
  std::map<std::size_t, double> upfront;
  const CompiledCosts& costs = system.costs;
  if (costs.amortised_purchase_costs.empty()) return upfront;
  Campaign first_second;
  first_second.runs = kRunsPerBlock;
  first_second.horizon_s = 1.0;
  first_second.threads = 1;
  const RunsSummary summary = run_campaign(system, first_second).summary;
  for (const OnDemandPurchase& member : costs.amortised_purchase_costs) {
    const BivariateRunSums bought =
        member_cost_sums(summary, member.group_index, kMemberPurchases, member.component_index);
    upfront[member.component_index] +=
        cash_flow(member.asset, costs.planning_horizon_s, 0.0).purchases *
        static_cast<double>(bought.runs_added) / static_cast<double>(summary.runs);
  }
  return upfront;
}

/// Returns, for each disk that is fixed in one of several hosts, how many of its type each holds.
std::map<std::size_t, std::size_t> count_disks_per_host(const Topology& topology) {
  std::map<std::size_t, std::size_t> per_host;
  for (const TopologyGroup& group : topology.groups) {
    if (!group.policy->is_disk_array) continue;
    std::map<std::optional<std::size_t>, std::size_t> counts;
    for (const std::size_t c : group.component_members())
      ++counts[fixed_host_of(topology.components[c])];
    const std::size_t first = counts.begin()->second;
    if (counts.size() < 2 ||
        std::ranges::any_of(counts, [&](const auto& c) { return c.second != first; }))
      continue;
    for (const std::size_t c : group.component_members()) per_host[c] = first;
  }
  return per_host;
}

void add_fixed_parts(const Topology& topology, std::vector<PartCosts>& lines) {
  const double horizon_s = topology.costs.asset_lifetime_s;
  std::map<std::size_t, std::size_t> per_host = count_disks_per_host(topology);
  const int first_delivery = first_possible_delivery(topology);
  for (const FixedCost& part : fixed_costs(topology)) {
    PartCosts line = describe_part(topology, part);
    // A part that is offered for nothing must still be ordered.
    const bool is_ordered = part.kind == PricedItemKind::component && !part.asset.is_owned &&
                            topology.components[part.index].spec->cost->buy.is_explicit();
    if (line.quantity == 0 ||
        !(is_ordered || line.unit_price > 0 || line.unit_running_cost_per_year > 0))
      continue;
    set_cash_flow(part.cash_flow_until(horizon_s, horizon_s), line);
    line.price = part.first_price();
    line.upfront = part.month <= first_delivery ? line.price : 0.0;
    line.running_costs = part.running_costs(horizon_s);
    if (!part.asset.is_owned) line.month = std::max(line.month, first_delivery);
    if (part.kind == PricedItemKind::component) line.per_host = per_host[part.index];
    lines.push_back(std::move(line));
  }
}

/// Returns one line for each component, crew and extra, over the design's own planning horizon.
std::vector<PartCosts> list_single_parts(const CompiledDesign& design, const CostEstimates& costs) {
  const Topology& topology = *design.topology;
  const double horizon_s = topology.costs.asset_lifetime_s;
  std::vector<PartCosts> lines;
  std::map<std::size_t, double> upfront = upfront_cost_of_on_demand_members(*design.system);
  for (const auto& [c, scaling] : topology.autoscaled_components()) {
    const CompiledComponent& component = design.system->components[c];
    PartCosts& line = lines.emplace_back(
        describe_part(topology, {.index = c,
                                 .asset = component.asset,
                                 .running_cost_per_s = component.running_cost_per_s}));
    line.is_on_demand = true;
    line.upfront = line.price = upfront[c];
    const auto member =
        std::ranges::find(costs.on_demand_members, c, &OnDemandMemberCosts::component_index);
    if (member == costs.on_demand_members.end()) continue;
    set_cash_flow(member->cash_flow, line);
    line.running_costs = member->running_cost_per_year * horizon_s / kYear_s;
  }
  add_fixed_parts(topology, lines);
  return lines;
}

void add_to_line(const PartCosts& part, PartCosts& line) {
  line.quantity += part.quantity;
  if (line.per_host != part.per_host) line.per_host = 0;
  line.is_placeholder = line.is_placeholder || part.is_placeholder;
  line.owned_quantity += part.owned_quantity;
  line.replacement_count += part.replacement_count;
  line.purchases += part.purchases;
  line.upfront += part.upfront;
  line.price += part.price;
  append(line.components, part.components);
  line.residual_value += part.residual_value;
  line.running_costs += part.running_costs;
}

/// Merges the components that have equal prices, and equal titles, types or names but for
/// their numbers. If prices differ within such a family, its lines are named "web-1 … web-3".
std::vector<PartCosts> merge_similar_parts(const std::vector<PartCosts>& parts) {
  const auto family_of = [](const PartCosts& p) {
    const std::string name = p.kind != PricedItemKind::component ? p.name
                             : !p.title.empty()                  ? ""
                             : p.is_named_by_type                ? p.name
                                                                 : name_without_numbers(p.name);
    return std::tuple(p.kind, p.title, name);
  };
  const auto key_of = [&](const PartCosts& p) {
    return std::tuple(family_of(p), p.is_on_demand, p.unit_price, p.unit_running_cost_per_year,
                      p.unit_salvage_value, p.lifetime_s, p.month);
  };
  std::vector<PartCosts> lines;
  std::vector<std::string> last_names;
  std::map<decltype(key_of({})), std::size_t> line_by_key;
  std::map<decltype(family_of({})), std::size_t> line_count_by_family;
  for (const PartCosts& part : parts) {
    const auto [entry, is_new] = line_by_key.emplace(key_of(part), lines.size());
    if (is_new) {
      lines.push_back(part);
      last_names.push_back(part.name);
      ++line_count_by_family[family_of(part)];
      continue;
    }
    add_to_line(part, lines[entry->second]);
    last_names[entry->second] = part.name;
  }
  for (std::size_t i = 0; i < lines.size(); ++i) {
    std::string& name = lines[i].name;
    const bool is_numbered =
        lines[i].kind == PricedItemKind::component && !lines[i].is_named_by_type;
    if (name == last_names[i] && (!is_numbered || line_count_by_family[family_of(lines[i])] > 1))
      continue;
    const std::string stem = name_without_numbers(name);
    const bool is_whole_family = line_count_by_family[family_of(lines[i])] == 1 &&
                                 stem == name_without_numbers(last_names[i]);
    name = is_whole_family ? stem : fmt::format("{} … {}", name, last_names[i]);
  }
  return lines;
}

}  // namespace

std::vector<PartCosts> list_fixed_parts(const Topology& topology) {
  std::vector<PartCosts> lines;
  add_fixed_parts(topology, lines);
  return merge_similar_parts(lines);
}

std::vector<PartCosts> make_parts_list(const CompiledDesign& design, const CostEstimates& costs,
                                       double period_s) {
  std::vector<PartCosts> lines = merge_similar_parts(list_single_parts(design, costs));
  const double scale = period_s / design.topology->costs.asset_lifetime_s;
  for (PartCosts& line : lines) {
    line.replacement_count *= scale;
    line.purchases *= scale;
    line.residual_value *= scale;
    line.running_costs *= scale;
    line.upfront = std::min(line.upfront, line.purchases);
    line.price = std::min(line.price, line.purchases);
  }
  return lines;
}

}  // namespace nines
