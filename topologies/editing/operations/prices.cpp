#include "topologies/editing/operations/prices.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "engine/base/lists.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/default_settings.hpp"
#include "topologies/editing/operations/topology_edits.hpp"
#include "topologies/editing/tree_edits.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/language/unit_spelling.hpp"

namespace nines {
namespace {

const Setting* find_price(const TopologyComponent& component, const std::string& key) {
  if (!component.source || !component.source->has("cost")) return nullptr;
  const Settings& cost = component.source->map("cost");
  return cost.is_explicit(key) ? &cost.at(key) : nullptr;
}

/// Returns the path of the price if `components` share it and no other component uses it, as with
/// a type of their own. Returns an empty path otherwise.
KeyPath path_of_exclusive_price(const EditableDocument& edit, const Topology& topology,
                                const std::vector<std::string>& components,
                                const std::string& key) {
  const auto first =
      std::ranges::find(topology.components, components.front(), &TopologyComponent::name);
  const Setting* const shared =
      first == topology.components.end() ? nullptr : find_price(*first, key);
  if (shared == nullptr) return {};
  for (const TopologyComponent& component : topology.components) {
    const Setting* const price = find_price(component, key);
    const bool uses_it = price != nullptr && price->value_span.begin == shared->value_span.begin;
    if (uses_it != contains(components, component.name)) return {};
  }
  KeyPath path = key_path_at(edit.numbered_root(), shared->value_span.begin);
  return !path.empty() && path.back() == key ? path : KeyPath{};
}

}  // namespace

std::string price_of(const Topology& topology, const std::string& component,
                     const std::string& key) {
  const auto it = std::ranges::find(topology.components, component, &TopologyComponent::name);
  const Setting* const price = it == topology.components.end() ? nullptr : find_price(*it, key);
  return price == nullptr ? std::string() : price->source_text;
}

std::string design_currency(const Topology& topology) {
  return topology.costs.currency.empty() ? "USD" : topology.costs.currency;
}

std::optional<std::string> parse_price(const std::string& typed, const std::string& currency,
                                       const std::string& default_period) {
  const Dimension dimension = default_period.empty() ? Dimension::money : Dimension::money_rate;
  if (const auto range = split_uncertainty_range(typed)) {
    const auto parse = [&](std::string_view part) {
      return parse_price(std::string(part), currency, default_period);
    };
    const auto value = parse(range->value), low = parse(range->low), high = parse(range->high);
    if (!value || !low || !high) return std::nullopt;
    return *value + " (" + *low + ".." + *high + ")";
  }
  if (typed.contains('-')) return std::nullopt;
  const std::size_t slash = std::min(typed.find('/'), typed.size());
  std::string amount = typed.substr(0, slash);
  amount.erase(amount.find_last_not_of(' ') + 1);
  amount.erase(0, amount.find_first_not_of(' '));
  const std::string period = slash < typed.size()     ? typed.substr(slash)
                             : default_period.empty() ? ""
                                                      : "/" + default_period;
  if (default_period.empty() && !period.empty()) return std::nullopt;
  const std::string with_currency = amount + " " + currency + period;
  for (std::string text : {with_currency, typed, amount + period}) {
    text = respell_quantity(text, dimension);
    if (text.contains(currency)) return text;
  }
  return std::nullopt;
}

std::string format_price_for_editing(const std::string& price, const std::string& default_period) {
  if (price.empty() || split_uncertainty_range(price)) return price;
  std::string amount = price.substr(0, number_prefix_length(price));
  const std::size_t whole_digits = std::min(amount.find_first_not_of("0123456789"), amount.size());
  for (std::size_t end = whole_digits; end > 3; end -= 3) amount.insert(end - 3, ",");
  const std::string period = price.substr(std::min(price.find('/'), price.size()));
  return period == "/" + default_period ? amount : amount + period;
}

bool set_price(EditableDocument& edit, const std::vector<std::string>& components,
               const std::string& key, const std::string& value) {
  if (components.empty()) return false;
  if (key == "buy" && value.empty()) {
    // These keys are errors without a purchase price.
    for (const char* dependent : {"lifetime", "salvage", "owned"}) {
      if (!set_price(edit, components, dependent, "")) return false;
    }
  }
  const KeyPath exclusive = path_of_exclusive_price(edit, parse_topology(edit), components, key);
  if (!exclusive.empty() && !value.empty() &&
      set_uncited_value(edit, exclusive, yaml_scalar(value, true)))
    return true;
  const auto is_declared = [&](const std::string& name) {
    return locate_entry(edit.root(), name).has_value();
  };
  const auto write_price = [&](const KeyPath& entry) {
    const KeyPath path{entry[0], entry[1], "cost", key};
    return value.empty() ? erase_value_and_citation(edit, path)
                         : set_uncited_value(edit, path, yaml_scalar(value, true));
  };
  if (!std::ranges::all_of(components, is_declared) ||
      !edit_entries_of(edit, components, write_price))
    return false;
  if (!value.empty()) return true;
  // A price that remains is inherited from a type, and `none` cancels it.
  const Topology topology = parse_topology(edit);
  return std::ranges::all_of(components, [&](const std::string& name) {
    const std::optional<YamlEntryLocation> location = locate_entry(edit.root(), name);
    return price_of(topology, name, key).empty() ||
           (location && edit.set({location->section, location->key, "cost", key}, "none"));
  });
}

bool set_currency(EditableDocument& edit, const std::string& currency) {
  const Topology topology = parse_topology(edit);
  const std::string& old_currency = topology.costs.currency;
  if (old_currency.empty() || !topology.resolved_document) return true;
  if (currency.size() != old_currency.size()) return false;
  const YamlValue numbered = edit.numbered_root();
  for (const NumericModelInput& input : topology.resolved_document->inputs) {
    const Dimension dimension = input.parameter->dimension;
    if (dimension != Dimension::money && dimension != Dimension::money_rate) continue;
    // A price from the catalogue is at no path, which leads to the root.
    std::string& text =
        node_to_edit(edit.root_to_edit(), key_path_at(numbered, input.span.begin))->text;
    for (std::size_t at = text.find(old_currency); at != std::string::npos;
         at = text.find(old_currency, at + currency.size()))
      text.replace(at, currency.size(), currency);
  }
  return true;
}

}  // namespace nines
