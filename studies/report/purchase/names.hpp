// Names for readers: turns the factors, inputs and values of a file into English or Korean phrases.
// Results are plain text.
#pragma once

#include <string>
#include <vector>

#include "studies/planning/purchase/purchase.hpp"
#include "studies/report/format/localiser.hpp"

namespace nines::report::purchase {

/// True for a level that leaves its option out, such as `none`.
bool is_left_out(const FactorSetting& setting);
/// Returns the factor's title, or else its name with spaces between the words.
std::string factor_text(const FactorSetting& setting);
/// Returns the level alone, for a table with a column for each factor.
std::string level_text(const Localiser& i18n, const FactorSetting& setting);

/// Describes the level of one factor: "29 hosts", "storage (SAN)", "keep the servers", "without
/// cache". `all` holds the levels of all factors of the design.
/// A level with a title is described by that title alone.
std::string setting_text(const Localiser& i18n, const FactorSetting& setting,
                         const std::vector<FactorSetting>& all);
/// Returns the shortest text that a reader understands in a chart: "29 hosts", "SAN".
std::string short_setting_text(const Localiser& i18n, const FactorSetting& setting,
                               const std::vector<FactorSetting>& all);
/// True if the level is an action, such as `keep` or `replace`, and so needs no verb before it.
/// The other actions are `upgrade`, `renew`, `extend`, `buy`, `rent` and `lease`.
bool is_action(const FactorSetting& setting);

/// Names a model input: "time to failure of mains (outage)". `topologies` supply the titles.
std::string input_name(const Localiser& i18n, const NumericModelInput& input,
                       const std::vector<const Topology*>& topologies);

/// An input's value in words.
struct ReadableValue {
  std::string value;        ///< "8 years on average", "260 EUR a month"
  std::string spread = {};  ///< the uncertainty range and the spread of a distribution, if any
};
ReadableValue readable_value(const Localiser& i18n, const std::string& text_as_written);

/// Appends a currency to an amount: "4,000 EUR", "4,000유로".
std::string with_currency(const Localiser& i18n, const std::string& digits,
                          const std::string& currency);
/// Describes a `service_hours` or `maintenance` window: "Mon–Fri 08:00–18:00".
std::string weekly_window_text(const Localiser& i18n, const WeeklyWindow& window);

}  // namespace nines::report::purchase
