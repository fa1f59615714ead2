#include "topologies/features/objectives/costs.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "models/mechanisms/failures/replacement.hpp"
#include "models/mechanisms/growth.hpp"
#include "models/specs/service_spec.hpp"
#include "topologies/document/document.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

constexpr double kMinPartLifetime_s = 86400.0;

bool is_price_key(const std::string& key) {
  static const std::set<std::string> prices{
      "buy",           "run",          "repair", "repair_cost", "lost_write",
      "downtime_cost", "request_cost", "spare",  "salvage",     "data_loss"};
  return prices.count(key) != 0;
}

/// Checks `lifetime` and `salvage` in the `cost` of a component, crew or extra against its price.
void check_depreciation_keys(const CostSpec& cost, const Field<double>& price,
                             Diagnostics& diagnostics) {
  if (!price.has_value_or_is_invalid()) {
    for (const SpecKey& key : SpecKeys{cost.lifetime_s, cost.salvage})
      diagnostics.add_ineffective_key_error(key, Message("'{}' is not set", price.key_name));
  } else if (price && cost.salvage.value_or(0.0) > *price) {
    diagnostics.add_error(cost.salvage.value_span,
                          Message("'salvage' is {}; expected at most the purchase price, {}",
                                  cost.salvage.text, price.text));
  }
  // Each replacement is an event, so a mistyped unit would make a run endless.
  if (cost.lifetime_s && *cost.lifetime_s < kMinPartLifetime_s) {
    diagnostics.add_error(cost.lifetime_s.value_span,
                          Message("'lifetime' is {}; expected at least 1d", cost.lifetime_s.text));
  }
}

/// A cable comes with the later of its ends.
int month_in_service(const Topology& topology, const TopologyComponent& component) {
  int month = component.month_added();
  for (const std::size_t end : component.link_end_components)
    month = std::max(month, topology.components[end].month_added());
  return month;
}

/// Adds the extra for what is owned, whose price is not charged, and then for each delivery.
void add_extra(const Topology& topology, std::size_t extra, const std::set<std::size_t>& absent,
               std::vector<FixedCost>& costs) {
  const ExtraUnit unit(topology.costs.spec.extras[extra]);
  if (unit.name.empty()) return costs.push_back(cost_of_extra(topology, extra, 1.0, 0));
  constexpr int kOwned = -1;
  std::map<int, double> amounts;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    if (!absent.contains(c))
      amounts[component.is_owned() ? kOwned : component.month_added()] += unit.amount_in(component);
  }
  for (const int month : unit.is_order() ? delivery_months(topology, absent) : std::set<int>())
    amounts[month] = 1.0;
  double before = 0.0;
  for (const auto& [month, amount] : amounts) {
    const double quantity = unit.quantity_for(before + amount) - unit.quantity_for(before);
    before += amount;
    if (quantity <= 0) continue;
    costs.push_back(cost_of_extra(topology, extra, quantity, std::max(0, month)));
    costs.back().asset.is_owned = month == kOwned;
  }
}

void add_autoscaled_members(const System& system, CompiledCosts& costs) {
  std::map<ComponentId, std::size_t> index_by_id;
  for (std::size_t g = 0; g < system.groups.size(); ++g) {
    const CompiledGroup& group = system.groups[g];
    if (group.accrued_cost == kNone<FluidId>) continue;
    if (index_by_id.empty()) {
      for (std::size_t c = 0; c < system.components.size(); ++c)
        index_by_id.emplace(system.components[c].id, c);
    }
    costs.scaled_member_running_costs.push_back({g, group.accrued_cost});
    for (const CompiledGroup::BilledMember& member : group.billed_members) {
      const std::size_t c = index_by_id.at(member.component);
      costs.scaled_member_running_costs.back().component_indices.push_back(c);
      if (member.is_bought == kNone<VariableId>) continue;
      costs.amortised_purchase_costs.push_back(
          {g, c, system.components[c].asset, member.is_bought, member.time_owned_s});
    }
  }
}

std::vector<std::size_t> needed_groups_that_can_lose_data(const System& system) {
  std::set<std::size_t> groups;
  for (const CompiledService& service : system.services) {
    for (const std::size_t g : service.group_indices) {
      const auto& measures = system.groups[g].replication_measures;
      if (measures && measures->data_losses != kNone<MeasureId>) groups.insert(g);
    }
  }
  return {groups.begin(), groups.end()};
}

/// Returns the failure modes whose future depends on the component's age.
std::vector<FailureModeId> ageing_modes(const TopologyComponent& declared,
                                        const CompiledComponent& compiled) {
  std::set<std::string> names;
  for (const FailureSpec& mode : declared.failure_modes()) {
    if (!has_ageing(mode)) continue;
    names.insert({mode.name.name, mode.name.name + " replaced"});
  }
  std::vector<FailureModeId> modes;
  for (const CompiledFailureMode& mode : compiled.failure_modes) {
    if (names.contains(mode.name)) modes.push_back(mode.id);
  }
  return modes;
}

}  // namespace

AssetCashFlow FixedCost::cash_flow_until(double horizon_s, double until_s) const {
  const double start_s = month * kMonth_s;
  if (month > 0 && until_s <= start_s) return {};
  const AssetCashFlow one = cash_flow(asset, horizon_s - start_s, until_s - start_s);
  return {quantity * one.replacement_count, quantity * one.purchases,
          quantity * one.residual_value};
}

double FixedCost::running_costs(double horizon_s) const {
  return running_cost_per_s * (horizon_s - month * kMonth_s);
}

ExtraUnit::ExtraUnit(const CostSpec& extra) : name(extra.per.value_or("")) {
  const std::size_t space = name.find(' ');
  if (space != std::string::npos &&
      std::from_chars(name.data(), &name[space], pack).ptr == &name[space] && pack > 0)
    name.erase(0, name.find_first_not_of(' ', space));
}

double ExtraUnit::amount_in(const TopologyComponent& component) const {
  const auto used = component.spec->uses.find(name);
  if (used != component.spec->uses.end()) return used->second;
  return !is_order() && matches_glob(name, component.declared_name())
             ? component.spec->count.value_or(1)
             : 0;
}

double ExtraUnit::quantity_for(double amount) const {
  return pack > 0 ? std::ceil(amount / pack - 1e-9) : amount;
}

FixedCost cost_of_component(const Topology& topology, std::size_t component) {
  const ComponentSpec& spec = *topology.components[component].spec;
  return {.index = component,
          .asset = component_asset(spec),
          .running_cost_per_s = spec.cost ? spec.cost->run_per_s.value_or(0.0) : 0.0,
          .month = month_in_service(topology, topology.components[component])};
}

FixedCost cost_of_extra(const Topology& topology, std::size_t extra, double quantity, int month) {
  const CostSpec& cost = topology.costs.spec.extras[extra];
  return {PricedItemKind::extra,
          extra,
          quantity,
          asset_from_cost(cost, cost.buy),
          quantity * cost.run_per_s.value_or(0.0),
          month};
}

int lead_time_months(const Topology& topology) {
  return static_cast<int>(
      std::ceil(topology.costs.spec.lead_time_s.value_or(0.0) / kMonth_s - 0.05));
}

int first_possible_delivery(const Topology& topology) {
  return std::ranges::any_of(topology.components, &TopologyComponent::is_owned)
             ? lead_time_months(topology)
             : 0;
}

std::set<int> delivery_months(const Topology& topology, const std::set<std::size_t>& absent) {
  const int first = first_possible_delivery(topology);
  std::set<int> months;
  for (const auto& [c, component] : std::views::enumerate(topology.components)) {
    if (component.spec->cost && !component.is_owned() &&
        !absent.contains(static_cast<std::size_t>(c)))
      months.insert(std::max(first, month_in_service(topology, component)));
  }
  return months;
}

void check_orders(const Topology& topology, Diagnostics& diagnostics) {
  if (const Field<double>& lead_time_s = topology.costs.spec.lead_time_s;
      lead_time_s && topology.resolved_document->later_components.empty() &&
      lead_time_months(topology) >= topology.costs.lifetime_months()) {
    diagnostics.add_error(
        lead_time_s.value_span,
        Message("'lead_time' is {}; expected less than 'costs.lifetime'", lead_time_s.text));
  }
  const std::set<std::string>& uses = topology.resolved_document->declared_uses;
  for (const CostSpec& extra : topology.costs.spec.extras) {
    const ExtraUnit unit(extra);
    const auto is_counted = [&](const TopologyComponent& c) { return unit.amount_in(c) > 0; };
    if (!extra.per || unit.is_order() || uses.contains(unit.name) ||
        std::ranges::any_of(topology.components, is_counted))
      continue;
    std::vector<std::string> known(uses.begin(), uses.end());
    known.emplace_back("order");
    diagnostics.add_error(
        extra.per.value_span,
        Message("'per' is {}; expected a name from 'uses', components such as node-*, or order",
                extra.per.text),
        suggestion_for(unit.name, known));
  }
}

void read_costs(Topology& topology) {
  const Parameter& lifetime =
      *find_parameter(*find_parameter(document_schema(), "costs")->nested_schema, "lifetime");
  CostSettings& costs = topology.costs;
  for (const ResolvedEntry& map : topology.resolved_document->section_entries("costs"))
    costs.spec = read_spec<CostsSpec>(*map.settings);
  costs.asset_lifetime_s = costs.spec.lifetime_s.value_or(
      *parse_quantity(lifetime.default_text, lifetime.dimension).value);
  costs.lost_write_cost = costs.spec.lost_write.value_or(0.0);
  costs.data_loss_cost = costs.spec.data_loss.value_or(0.0);
}

void resolve_currency(Topology& topology, Diagnostics& diagnostics) {
  std::string& first_currency = topology.costs.currency;
  // Retries and disruptions have a `budget` too.
  Field<double> budget;
  for (const ResolvedEntry& map : topology.resolved_document->section_entries("objectives"))
    budget = read_spec<ObjectivesSpec>(*map.settings).budget;
  const auto is_purchase_budget = [&](const Setting& setting) {
    return budget && !setting.is_default && setting.value_span.begin == budget.value_span.begin;
  };
  topology.resolved_document->for_each_setting([&](const std::string& key, const Setting& setting) {
    if (!(is_price_key(key) || is_purchase_budget(setting)) ||
        !std::holds_alternative<double>(setting.value))
      return;
    const std::size_t begin =
        std::min(setting.source_text.find_first_not_of(' '), setting.source_text.size());
    const std::size_t number_size =
        number_prefix_length(std::string_view(setting.source_text).substr(begin));
    const std::size_t currency_at = setting.source_text.find_first_not_of(' ', begin + number_size);
    const std::string currency =
        setting.source_text.substr(std::min(currency_at, setting.source_text.size()), 3);
    if (first_currency.empty()) first_currency = currency;
    if (first_currency == currency) return;
    diagnostics.add_error(
        setting.value_span,
        Message(
            "'{}' is in {}, but earlier prices are in {}; all prices must use the same currency",
            key, currency, first_currency));
  });
}

bool has_placeholder_prices(const Topology& topology) {
  // The price of a type is idle if all that is like it has a price of its own.
  std::set<std::uint32_t> paid;
  for (const TopologyComponent& component : topology.components) {
    if (const auto& cost = component.spec->cost)
      paid.insert({cost->buy.value_span.begin, cost->run_per_s.value_span.begin});
  }
  return std::ranges::any_of(
      topology.resolved_document->inputs, [&](const NumericModelInput& input) {
        const std::string& key = input.parameter->key;
        const bool is_idle = input.key_path.starts_with("types.") &&
                             (key == "buy" || key == "run") && !paid.contains(input.span.begin);
        return input.is_placeholder() && is_price_key(key) && !is_idle;
      });
}

bool is_placeholder_price(const Topology& topology, SourceSpan value) {
  return std::ranges::any_of(topology.resolved_document->inputs,
                             [&](const NumericModelInput& input) {
                               return input.span.begin == value.begin && input.is_placeholder() &&
                                      is_price_key(input.parameter->key);
                             });
}

std::vector<FixedCost> fixed_costs(const Topology& topology, const std::set<std::size_t>& absent) {
  std::vector<FixedCost> costs;
  const auto autoscaled = topology.autoscaled_components();
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (topology.components[c].spec->cost && !autoscaled.contains(c) && !absent.contains(c))
      costs.push_back(cost_of_component(topology, c));
  }
  for (std::size_t c = 0; c < topology.crews.size(); ++c) {
    const CrewSpec& crew = topology.crews[c].spec;
    if (!crew.cost) continue;
    costs.push_back({.kind = PricedItemKind::spare,
                     .index = c,
                     .quantity = static_cast<double>(crew.spares.value_or(0)),
                     .asset = asset_from_cost(*crew.cost, crew.cost->spare)});
    costs.push_back({.kind = PricedItemKind::crew,
                     .index = c,
                     .running_cost_per_s = crew.cost->run_per_s.value_or(0.0)});
  }
  for (std::size_t e = 0; e < topology.costs.spec.extras.size(); ++e)
    add_extra(topology, e, absent, costs);
  return costs;
}

AssetCashFlow fixed_cash_flow(const Topology& topology, double until_s) {
  AssetCashFlow sum;
  for (const FixedCost& part : fixed_costs(topology)) {
    const AssetCashFlow flow = part.cash_flow_until(topology.costs.asset_lifetime_s, until_s);
    sum.replacement_count += flow.replacement_count;
    sum.purchases += flow.purchases;
    sum.residual_value += flow.residual_value;
  }
  return sum;
}

void check_depreciation(const Topology& topology, Diagnostics& diagnostics) {
  for (const TopologyComponent& component : topology.components) {
    if (component.spec->cost)
      check_depreciation_keys(*component.spec->cost, component.spec->cost->buy, diagnostics);
  }
  for (const TopologyCrew& crew : topology.crews) {
    if (crew.spec.cost)
      check_depreciation_keys(*crew.spec.cost, crew.spec.cost->spare, diagnostics);
  }
  for (const CostSpec& extra : topology.costs.spec.extras)
    check_depreciation_keys(extra, extra.buy, diagnostics);
}

void compile_end_of_life_renewals(const Topology& topology, System& system, ModelBuilder& model) {
  std::map<std::size_t, VariableId> is_bought_by_component;
  for (const OnDemandPurchase& member : system.costs.amortised_purchase_costs)
    is_bought_by_component[member.component_index] = member.is_bought;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const CompiledComponent& component = system.components[c];
    // A run may be longer than the planning horizon, so every part with a lifetime is renewed.
    if (!component.asset.may_be_bought() || !component.asset.lifetime_s) continue;
    std::vector<FailureModeId> modes = ageing_modes(topology.components[c], component);
    if (modes.empty()) continue;
    const auto on_demand = is_bought_by_component.find(c);
    compile_end_of_life_renewal(
        component, std::move(modes),
        on_demand == is_bought_by_component.end() ? kNone<VariableId> : on_demand->second, model);
    system.has_scripted_faults_growth_or_one_offs = true;
  }
}

CompiledCosts compile_costs(const Topology& topology, const System& system) {
  CompiledCosts costs;
  costs.currency = topology.costs.currency;
  costs.planning_horizon_s = topology.costs.asset_lifetime_s;
  costs.lost_write_cost = topology.costs.lost_write_cost;
  costs.data_loss_cost = topology.costs.data_loss_cost;
  if (costs.data_loss_cost > 0)
    costs.groups_with_priced_data_loss = needed_groups_that_can_lose_data(system);
  add_autoscaled_members(system, costs);
  for (const FixedCost& part : fixed_costs(topology)) {
    const double horizon_s = costs.planning_horizon_s;
    costs.capital_cost_per_s += part.cash_flow_until(horizon_s, horizon_s).net_cost() / horizon_s;
    costs.running_cost_per_s += part.running_cost_per_s * (1.0 - part.month * kMonth_s / horizon_s);
  }
  for (const CompiledComponent& component : system.components) {
    for (const CompiledFailureMode& mode : component.failure_modes) {
      if (mode.repair_cost > 0) costs.repair_cost_by_mode.emplace_back(mode.id, mode.repair_cost);
    }
  }
  std::size_t next_service = 0;
  for (const CompiledService& service : system.services) {
    // A child service, such as "shop/reads", costs nothing: its parent is already charged.
    const ServiceSpec* const spec =
        service.parent_service_index ? nullptr : &topology.services[next_service++].spec;
    costs.downtime_cost_per_s.push_back(spec != nullptr ? spec->downtime_cost_per_s.value_or(0.0)
                                                        : 0.0);
    costs.failed_request_cost.push_back(spec != nullptr ? spec->request_cost.value_or(0.0) : 0.0);
  }
  return costs;
}

void set_downtime_cost_hours(const Topology& topology, System& system) {
  std::size_t next_service = 0;
  for (CompiledService& service : system.services) {
    if (service.parent_service_index ||
        !topology.services[next_service++].spec.downtime_cost_in.is(CostHours::service_hours))
      continue;
    service.downtime_cost_hours = topology.objectives.service_hours;
  }
}

}  // namespace nines
