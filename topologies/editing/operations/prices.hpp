// Reads and edits the prices of a design, for the forms that let a user type them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"
#include "topologies/editing/operations/editable_document.hpp"

namespace nines {

/// Returns the value of `key` in the component's `cost`, such as "buy", as written; "" if unset.
std::string price_of(const Topology& topology, const std::string& component,
                     const std::string& key);
/// Returns the currency of the design's prices, or "USD" if nothing has a price yet.
std::string design_currency(const Topology& topology);

/// Converts typed text to the language's notation: "4,000" and "4k" become "4000 USD". For a rate,
/// `default_period` (such as "month") applies unless the text has its own, as in "0.4/h". Returns
/// nullopt if the text is not a price, is negative or is in another currency.
std::optional<std::string> parse_price(const std::string& typed, const std::string& currency,
                                       const std::string& default_period);
/// The reverse of `parse_price`: "4000 USD/month" becomes "4,000" if `default_period` is "month".
std::string format_price_for_editing(const std::string& price, const std::string& default_period);

/// Sets `key` in the `cost` of `components` and of no other component. An empty `value` removes it.
bool set_price(EditableDocument& edit, const std::vector<std::string>& components,
               const std::string& key, const std::string& value);
/// Relabels every price with `currency`. The amounts are not converted.
bool set_currency(EditableDocument& edit, const std::string& currency);

}  // namespace nines
