// Formats the numbers and names of a purchase report. Results are HTML unless noted otherwise.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "studies/planning/purchase/purchase.hpp"
#include "studies/report/format/localiser.hpp"
#include "studies/report/format/markup.hpp"
#include "studies/report/format/text.hpp"

namespace nines::report::purchase {

inline constexpr const char* kServiceHoursMeasure = "availability_in_service_hours";

/// True if the confidence interval is too wide (over 60 % of the value) to show a single number.
inline bool has_wide_interval(const Estimate& e) {
  return e.high - std::max(0.0, e.low) > 0.6 * e.value;
}
/// Formats a value to `digits` significant digits, with thousands separators.
std::string format_significant(double value, int digits);

class PurchaseReportFormatter {
 public:
  PurchaseReportFormatter(const PurchaseAnalysis& analysis, Language output_language)
      : purchase(analysis), language(output_language), i18n(output_language) {}

  const PurchaseAnalysis& purchase;
  Language language;
  Localiser i18n;

  /// Returns the chosen design, or else the one closest to feasible; null if none has estimates.
  const CandidateDesign* best_design() const {
    return design_at(purchase.chosen_or_closest_design_index);
  }
  const CandidateDesign* design_at(std::optional<std::size_t> design_index) const {
    return design_index ? &purchase.designs[*design_index] : nullptr;
  }
  double lifetime_years() const { return purchase.asset_lifetime_s / kYear_s; }
  bool is_single_design() const { return purchase.designs.size() == 1; }
  bool has_conclusive_choice() const {
    return purchase.is_conclusive && purchase.chosen_index.has_value();
  }
  /// True if the plan has an objective for availability during service hours.
  bool has_service_hours_objective() const {
    return std::ranges::count(purchase.plan_settings.bounds, kServiceHoursMeasure,
                              &MeasureBound::measure) > 0;
  }
  /// True if downtime is counted in service hours only, because the objective is.
  bool counts_service_hours() const { return purchase.service_time_per_year_s.has_value(); }
  /// True for the objective that sets the downtime budget.
  bool is_downtime_objective(const ObjectiveResult& objective) const;
  /// Returns the estimates of the reported service in the best design, which must exist.
  const ServiceEstimates& best_service_estimates() const;
  bool has_priced_losses() const;
  /// Lists the kinds of loss that have a price, such as "downtime and lost data".
  std::string priced_loss_kinds_text() const;

  // An `Estimate` is shown only as precisely as it is known: "6 min", "about 2 min", "3 h to 8 h".
  std::string rounded_money_text(double amount) const;  ///< rounds to three significant digits
  std::string rounded_money_text(const Estimate& amount) const;
  std::string exact_money(double amount) const;
  std::string rounded_duration_text(double seconds) const;
  std::string rounded_duration_text(const Estimate& seconds) const;
  std::string exact_duration(double seconds) const {
    return with_non_breaking_spaces(i18n.duration(seconds));
  }
  /// Formats a number of things, such as lost writes, to two significant digits. The `context`
  /// of the translation picks the counter word that follows a Korean number.
  std::string count_text(const Estimate& count, const char* context = "writes") const;
  /// Formats a probability as a number of cases out of 100: "19", "fewer than 1".
  std::string cases_in_100_text(const Estimate& share, const char* context = "") const;
  /// Returns the title of a figure or column that shows `CandidateDesign::downtime_per_year_s`.
  std::string downtime_label() const;
  /// Describes the hours that count: "Mon–Fri 08:00–18:00".
  std::string service_hours_text() const;
  /// Spells out numbers up to ten in English ("five"); otherwise uses digits.
  std::string spell_number(std::size_t number) const;
  /// Formats a period in whole years or months where possible: "ten years".
  std::string period_text(double seconds) const;
  std::string lifetime_text() const { return period_text(purchase.asset_lifetime_s); }
  /// Returns the availability objective, such as "99.9 %", or "" if there is none.
  std::string availability_target_text() const;
  /// Returns the display name of a measure, such as "outages a year".
  std::string measure_label(const std::string& key) const;
  std::string limit_value_text(const ObjectiveResult& objective) const;
  /// Formats the limit of an objective: "at least 99.95 %".
  std::string limit_text(const ObjectiveResult& objective) const;
  /// Formats a value in the unit of the measure `key`.
  std::string measure_value_text(const std::string& key, double value, double half_width) const;

  /// Names a design by its factor levels: "29 hosts", "generator (22 kW), second line (LTE)".
  /// If all other factors are `none`, the name is "generator alone"; if all are, "none of them".
  std::string design_name(const CandidateDesign& design) const;
  /// Names a design by how it differs from the best design: "the same with 1 balancer". Falls back
  /// to `design_name` if there are fewer than three factors, or if all or none of them differ.
  std::string name_relative_to_best(const CandidateDesign& design) const;
  /// Returns a plain-text label for charts: "22 kW + LTE".
  std::string short_design_name(const CandidateDesign& design) const;
  /// True if every factor of the design has the level `none`.
  bool are_all_factors_set_to_none(const CandidateDesign& design) const;
  /// Names a model input for display: "time to failure of mains (outage)".
  std::string assumption_name(const InputAssumption& assumption) const;
  /// Puts an input's value into words: "8 years on average" for "weibull(shape=3 mean=8y)".
  std::string input_value_text(const std::string& text_as_written) const;
  /// Returns the title of a component, domain or group of the best design, or else its name.
  std::string component_name(const std::string& name) const;
  /// Capitalises a phrase, unless it begins with a name from the topology, such as "fw".
  std::string as_sentence_start(const std::string& html) const;
  /// Names the design that a sensitivity trial chose; with a single design, "met" or "missed".
  std::string sensitivity_outcome_text(const SensitivityTrial& trial) const;

 private:
  /// Returns the settings that differ from the best design's; empty with fewer than three factors.
  std::vector<FactorSetting> settings_differing_from_best(const CandidateDesign& design) const;
  template <class Format>
  std::string value_or_range_text(const Estimate& e, const Format& format,
                                  const Format& coarse_format) const;
  std::string with_plan_currency(const std::string& digits) const;
};

}  // namespace nines::report::purchase
