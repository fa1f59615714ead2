// Purchase analysis: the result of a plan, with the evidence that a buyer needs. It has lifetime
// costs, a forecast for each year, break-even prices of downtime, and a sensitivity analysis.
//
// Start at `analyse_purchase`. Each of its steps, declared below, has its own source file.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "studies/planning/orders/budget_changes.hpp"
#include "studies/planning/orders/margins.hpp"
#include "studies/planning/plan/plan.hpp"
#include "studies/planning/purchase/longest_outages.hpp"
#include "studies/planning/purchase/parts_list.hpp"
#include "studies/simulation/assessment/assessment.hpp"

namespace nines {

/// The costs of a design over the asset lifetime, in the plan's currency.
struct LifetimeCosts {
  double upfront = 0.0;  ///< the part of `purchases()` that is paid on the first day
  double capital = 0.0;  ///< purchases minus `residual_value`
  /// The salvage value of replaced parts, plus the book value of all parts at the end.
  double residual_value = 0.0;
  double running_costs = 0.0;
  Estimate repairs{0.0, 0.0, 0.0};
  Estimate downtime{0.0, 0.0, 0.0};
  Estimate failed_requests{0.0, 0.0, 0.0};
  Estimate lost_writes{0.0, 0.0, 0.0};
  Estimate data_losses{0.0, 0.0, 0.0};
  Estimate data_loss_cost{0.0, 0.0, 0.0};  ///< `lost_writes` plus `data_losses`
  Estimate total{0.0, 0.0, 0.0};
  std::vector<PartCosts> parts = {};  ///< their totals add up to `capital` plus `running_costs`

  double purchases() const { return capital + residual_value; }
  double fixed_spending() const { return capital + running_costs; }
  double spending_excluding_losses() const { return capital + running_costs + repairs.value; }
  double outage_and_data_loss_cost() const {
    return downtime.value + failed_requests.value + data_loss_cost.value;
  }
};

/// A year with at most this much downtime is reported as practically free of outages.
inline constexpr double kNegligibleYearlyDowntime_s = 300.0;

/// Probabilities that a year's downtime falls into each of three classes. They sum to 1.
struct YearlyDowntimeProbabilities {
  Estimate negligible;
  Estimate non_negligible_within_budget;  ///< probability of a year with more than 5 min of
                                          ///< downtime that is within the budget, if there is one
  Estimate over_budget;
};

struct YearForecast {
  double spending = 0.0;
  double monetary_losses = 0.0;
  Estimate downtime_s;
  std::optional<YearlyDowntimeProbabilities> downtime_probabilities =
      {};  ///< nullopt unless this year was simulated separately
  /// A credit: the salvage value of replaced parts and, in the last year, the book value of all.
  double residual_value = 0.0;
  Estimate all_hours_downtime_s = {};  ///< `downtime_s` may count service hours only
};

/// The level of one factor in a design.
struct FactorSetting {
  enum class Kind : unsigned char { count, other };  ///< count: a number of components
  std::string factor_name;
  std::string level_label;
  Kind kind = Kind::other;
  std::string factor_title = {};  ///< empty if the study gives none
  std::string level_title = {};
};

/// True for a level of a `count` factor.
inline bool resizes_component_range(const FactorLevel& level) {
  return level.numeric_value && !level.topology_changes.empty() &&
         !level.topology_changes.front().rename_last_key_to.empty();
}

std::vector<FactorSetting> factor_settings_of(const Study& study, std::size_t design);

struct CandidateDesign {
  DesignAssessment assessment;
  std::vector<FactorSetting> factor_settings = {};
  std::string title = {};                               ///< see `Study::design_title`
  std::shared_ptr<const CompiledDesign> compiled = {};  ///< null if the design has no runs
  double cpu_per_run_s = 0.0;                           ///< estimated
  bool is_leading = false;            ///< the best design, or one compared with it run by run
  Estimate downtime_per_year_s = {};  ///< see `reported_downtime_s`
  LifetimeCosts costs = {};
  // The three `vs_best` estimates are this design's value minus the best design's.
  Estimate downtime_vs_best_s = {};         ///< difference per year
  Estimate priced_downtime_vs_best_s = {};  ///< difference per year in priced hours only
  Estimate cost_vs_best = {};               ///< difference over the asset lifetime
  /// The price of an hour of downtime at which this design costs as much as the best design.
  /// Nullopt if there is no such price, or if the difference in downtime is not significant.
  std::optional<Estimate> break_even_downtime_price = {};
  std::vector<YearForecast> year_forecasts =
      {};  ///< only for the best design and close alternatives
  std::optional<LongestOutages> longest_outages = {};  ///< unset unless `is_leading`

  bool has_estimates() const { return compiled != nullptr; }
  Verdict verdict() const { return assessment.verdict; }
  /// True if it is met, or if the plan dropped it for its cost and all that was tried is met.
  bool is_alternative() const;
  /// Returns the sum over all groups; nullopt if no replicated group has a write rate.
  std::optional<Estimate> lost_writes_per_year() const {
    return total_lost_writes(assessment.estimates);
  }
};

/// The result of repeating the design selection with one input scaled by `input_multiplier`.
struct SensitivityTrial {
  double input_multiplier = 1.0;
  std::string input_value_text;  ///< the perturbed input, as a topology would write it
  std::optional<std::size_t> chosen_index;
  bool is_conclusive = false;
  /// The best design's downtime in this trial; nullopt if that design had no runs.
  std::optional<Estimate> downtime_per_year_s = {};
  /// If the choice differs: about the value at which it changes. Empty if that was not searched.
  std::string threshold_text = {};
  std::optional<std::size_t> chosen_at_threshold = {};
};

struct InputAssumption {
  enum class Kind : unsigned char { load, failure, other };
  NumericModelInput input;
  Kind kind = Kind::other;
  bool has_uncertainty_range = false;
  bool varies_by_design = false;  ///< designs have different values for this input
  bool was_sensitivity_tested = false;
  std::vector<SensitivityTrial> sensitivity_trials = {};  ///< by increasing multiplier
  /// The largest change of the logarithm of a leading design's downtime; nullopt if unknown.
  std::optional<double> influence = {};
  bool is_negligible = false;  ///< its influence shows that it cannot change the choice

  /// True if the input was not tested, although it might change the choice.
  bool is_open() const { return is_uncertain() && !was_sensitivity_tested && !is_negligible; }
  bool is_uncertain() const { return kind != Kind::other || has_uncertainty_range; }
};

/// The probability of at least one outage that is longer than `threshold_s`.
struct LongOutageRisk {
  double threshold_s = 0.0;
  std::optional<Estimate> probability_per_year;  ///< nullopt if the risk varies by year
  std::optional<Estimate> probability_per_lifetime;
};

/// What typical values in place of ideal defaults do to the choice of a plan.
struct TypicalChoice {
  Assessment estimates;       ///< of the chosen design, with its assumptions checked
  bool is_different = false;  ///< that design then misses an objective, or costs more than another
  std::optional<std::size_t> chosen_index = {};  ///< if `is_different`; nullopt: none is feasible
};

struct PurchaseAnalysis {
  std::string topology_title;
  std::string study_title;
  std::string reported_service_name;  ///< the service with the most downtime relative to its budget
  std::string currency;               ///< empty if nothing has a price
  bool has_placeholder_prices = false;
  double asset_lifetime_s = 0.0;
  double horizon_s = 0.0;  ///< length of each run
  bool varies_by_year = false;
  std::optional<double> yearly_downtime_budget_s;  ///< the reported service's error budget
  /// Set if the budget applies to service hours only. Downtime is then counted in those hours.
  std::optional<double> service_time_per_year_s;
  /// Downtime price of the reported service; 0 if none. Nullopt if another service has a price.
  std::optional<double> downtime_cost_per_h;
  bool prices_service_hours_only = false;
  std::uint64_t seed = 1;
  PlanSettings plan_settings;
  double cost_tolerance_per_year = 0.0;  ///< yearly costs that differ by less count as equal

  std::vector<CandidateDesign> designs;
  std::optional<std::size_t> chosen_index;
  bool is_conclusive = false;
  /// The chosen design, or else the one closest to feasible. Nullopt if no design has estimates.
  std::optional<std::size_t> chosen_or_closest_design_index;
  std::optional<std::size_t>
      runner_up_index;  ///< the cheapest other design that meets the objectives
  /// The first design to become the cheapest as the price of downtime falls, and as it rises.
  std::optional<std::size_t> cheapest_if_downtime_price_falls;
  std::optional<std::size_t> cheapest_if_downtime_price_rises;
  std::optional<LongOutageRisk> long_outage_risk;  ///< computed for the best design only
  std::vector<InputAssumption> assumptions;
  std::optional<TypicalChoice> typical_choice;  ///< nullopt unless a design was chosen
  std::optional<SearchSummary> search;          ///< set if a search found the designs
  OrderMargins margins;                         ///< of the best design
  std::optional<BudgetChanges> budget_changes;  ///< if only the budget rules out every order
  std::vector<std::string> spofs;               ///< of the chosen design

  std::uint64_t plan_run_count = 0;
  double plan_cpu_time_s = 0.0;

  /// Returns the assessment of the best design that knows the most about its assumptions.
  const Assessment& checked_assessment() const;
  std::optional<std::size_t> cheapest_without_spof() const;
  /// True if arithmetic has found the orders of the best design, which then has `margins`.
  bool has_orders_by_arithmetic() const;
  /// True for the chosen design, and for any other that a search found with the same order.
  bool is_as_chosen(std::optional<std::size_t> design) const;
  /// Returns the trial with the smallest input change that conclusively alters the choice, or
  /// null.
  const SensitivityTrial* find_tipping_point(const InputAssumption& assumption) const;
};

/// Returns a service that exceeds its downtime budget while the reported service does not, or null.
const ServiceEstimates* other_service_over_budget(const PurchaseAnalysis& purchase,
                                                  const CandidateDesign& design);
/// Returns the index of the service that the report is about, or else 0.
std::size_t reported_service_index(const PurchaseAnalysis& purchase, const Estimates& estimates);
/// Returns the yearly downtime of the reported service in the hours to which its budget applies.
Estimate reported_downtime_s(const PurchaseAnalysis& purchase, const Estimates& estimates);

struct PurchaseAnalysisOptions {
  enum class Stage : unsigned char { plan, yearly_forecast, sensitivity };
  Workers workers = {};  ///< if interrupted, the result is partial
  /// Receives the completed share of a stage. Called by one thread at a time, but by any thread.
  std::function<void(Stage, double share)> progress = {};
  /// Receives the analysis so far, on the calling thread: as soon as the plan has chosen, and
  /// again after each later step before the sensitivity analysis, which takes longest.
  std::function<void(const PurchaseAnalysis&)> on_preliminary_result = {};
  /// Orders that follow from a demand have margins, which say more than the follow-up analyses.
  bool follows_up_on_orders = true;
};

/// Selects the cheapest feasible design, then runs the follow-up analyses. Throws as the
/// `PlanScheduler` constructor does. The result holds no reference to `loaded`.
PurchaseAnalysis analyse_purchase(const LoadedStudy& loaded,
                                  const PurchaseAnalysisOptions& options);

// The steps of `analyse_purchase`. Each leaves a usable result. Work is limited by estimated CPU
// time, not by the clock, so that results are the same on every machine.

/// Builds the analysis from the runs of the design selection alone, without simulating more.
PurchaseAnalysis make_analysis_from_plan(DesignCache& designs, const PlanResult& result);
/// Pairs the runs of the best design with those of its closest alternatives.
void compare_leading_designs(PurchaseAnalysis& purchase);
/// Builds the analysis of a single design that was simulated without a plan.
PurchaseAnalysis make_single_design_analysis(std::shared_ptr<const CompiledDesign> design,
                                             Assessment estimates, const RunsSummary& summary);
/// Finds the margins. Repeats the design selection with typical values, if they harm the chosen
/// design.
void check_choice(PurchaseAnalysis& purchase, const LoadedStudy& loaded,
                  const PurchaseAnalysisOptions& options);
/// Returns the run limit per design of a repeated selection, which nearly tied designs will reach.
std::uint64_t max_runs_per_trial(const PurchaseAnalysis& purchase);
/// Runs the yearly forecast and the sensitivity analysis.
void run_follow_up_analyses(PurchaseAnalysis& purchase, const LoadedStudy& loaded,
                            const PurchaseAnalysisOptions& options);
/// Estimates the downtime of each year for the best design and its closest alternatives.
void simulate_year_forecasts(PurchaseAnalysis& purchase, const PurchaseAnalysisOptions& options);
/// Repeats the design selection with one input perturbed at a time: loads first, then by influence.
/// For the first three inputs that change the choice, also finds the value at which it changes.
void analyse_choice_sensitivity(PurchaseAnalysis& purchase, const LoadedStudy& loaded,
                                const PurchaseAnalysisOptions& options);

}  // namespace nines
