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

#include "studies/plan/plan.hpp"

namespace nines {

/// The costs of a design over the asset lifetime, in the plan's currency.
struct LifetimeCosts {
  double upfront = 0.0;  ///< the part of `capital` that is paid on the first day
  double capital = 0.0;
  double running = 0.0;
  Estimate repairs{0.0, 0.0, 0.0};
  Estimate downtime{0.0, 0.0, 0.0};
  Estimate failed_requests{0.0, 0.0, 0.0};
  Estimate lost_data{0.0, 0.0, 0.0};
  Estimate total{0.0, 0.0, 0.0};

  double spending() const { return capital + running + repairs.value; }
  double losses() const { return downtime.value + failed_requests.value + lost_data.value; }
};

/// A year with at most this much downtime counts as quiet.
inline constexpr double kQuietYearDowntime_s = 300.0;

/// Probabilities that a year's downtime falls into each of three classes. They sum to 1.
struct YearProbabilities {
  Estimate quiet;
  Estimate within_budget;  ///< not quiet, but within the downtime budget (if there is one)
  Estimate over_budget;
};

struct PurchaseYear {
  double spending = 0.0;
  double losses = 0.0;
  Estimate downtime_s;
  std::optional<YearProbabilities> probabilities = {};  ///< nullopt unless `simulate_years` has run
};

/// The level of one factor in a design.
struct FactorSetting {
  enum class Kind : unsigned char { count, other };
  std::string factor;
  std::string level_label;
  Kind kind = Kind::other;
};

std::vector<FactorSetting> factor_settings_of(const Study& study, std::size_t design);

/// Whether the estimates show that a design meets the objectives.
enum class Compliance : unsigned char { meets, misses, inconclusive };

struct CandidateDesign {
  DesignAssessment assessment;  ///< has the comparison's estimates if `is_in_comparison`
  std::vector<FactorSetting> factor_settings = {};
  std::shared_ptr<const CompiledDesign> compiled = {};  ///< null if the design has no runs
  bool is_in_comparison = false;                        ///< simulated again by `compare_candidates`
  Compliance compliance = Compliance::inconclusive;
  Estimate downtime_per_year_s = {};  ///< mean downtime of `PurchaseAnalysis::service`
  LifetimeCosts costs = {};
  // The next three are this design's value minus the best design's.
  Estimate extra_downtime_s = {};         ///< difference per year
  Estimate extra_priced_downtime_s = {};  ///< difference per year, in priced downtime only
  Estimate extra_cost = {};               ///< difference over the asset lifetime
  /// The price of an hour of downtime at which this design costs as much as the best design.
  /// Nullopt if there is no such price, or if the difference in downtime is not significant.
  std::optional<Estimate> break_even_price = {};
  std::vector<PurchaseYear> years = {};  ///< only for the best design and its closest rivals

  bool has_estimates() const { return compiled != nullptr; }
};

/// The result of repeating the plan with one input multiplied by `multiplier`.
struct SensitivityTrial {
  double multiplier = 1.0;
  std::string value_text;  ///< the perturbed input, as a topology would write it
  std::optional<std::size_t> chosen;
  bool is_conclusive = false;
  /// The best design's downtime in this trial; nullopt if that design had no runs.
  std::optional<Estimate> downtime_per_year_s = {};
};

struct InputAssumption {
  enum class Kind : unsigned char { load, failure, other };
  InputValue input;
  Kind kind = Kind::other;
  bool has_range = false;
  bool varies_by_design = false;  ///< designs have different values for this input
  bool is_tested = false;
  std::vector<SensitivityTrial> trials = {};  ///< by increasing multiplier

  bool is_uncertain() const { return kind != Kind::other || has_range; }
};

/// The probability of at least one outage that is longer than `threshold_s`.
struct LongOutageRisk {
  double threshold_s = 0.0;
  std::optional<Estimate> probability_per_year;  ///< nullopt if the years differ
  std::optional<Estimate> probability_per_lifetime;
};

struct PurchaseAnalysis {
  std::string topology_title;
  std::string study_title;
  std::string service;   ///< the service with the most downtime relative to its budget
  std::string currency;  ///< empty if nothing has a price
  double lifetime_s = 0.0;
  double horizon_s = 0.0;  ///< length of each run
  bool years_differ = false;
  std::optional<double> downtime_budget_s;  ///< yearly downtime that the objectives allow `service`
  /// Downtime price of `service`; 0 if it has none. Nullopt if another service has a price.
  std::optional<double> downtime_cost_per_h;
  bool prices_service_hours_only = false;
  std::uint64_t seed = 1;
  PlanSettings plan_settings;
  double cost_tolerance = 0.0;  ///< yearly costs that differ by less count as equal

  std::vector<CandidateDesign> designs;
  std::optional<std::size_t> chosen;
  bool is_conclusive = false;  ///< the plan was conclusive, and no later runs contradict it
  /// The chosen design or, if there is none, the nearest miss. Nullopt if no design has estimates.
  std::optional<std::size_t> best_design;
  std::optional<std::size_t> runner_up;  ///< the cheapest other design that meets the objectives
  /// The first design to become the cheapest as the price of downtime falls, and as it rises.
  std::optional<std::size_t> winner_at_lower_price;
  std::optional<std::size_t> winner_at_higher_price;
  /// The choice for a one-year horizon. Empty if it is the same or unknown, or if no load grows.
  std::vector<FactorSetting> first_year_choice;
  std::optional<LongOutageRisk> long_outage_risk;  ///< computed for the best design only
  std::vector<InputAssumption> assumptions;

  std::uint64_t plan_runs = 0;
  std::uint64_t comparison_runs = 0;  ///< runs of each design in the comparison
  double plan_effort_s = 0.0;

  /// Returns the trial with the smallest input change that conclusively alters the choice, or null.
  const SensitivityTrial* find_tipping_point(const InputAssumption& assumption) const;
};

struct PurchaseOptions {
  enum class Stage : unsigned char { plan, comparison, years, sensitivity };
  unsigned threads = 0;                            ///< 0: one for each usable core
  const std::atomic<bool>* interrupted = nullptr;  ///< set to true to stop with a partial result
  /// Receives the completed share of a stage. Called by one thread at a time, but by any thread.
  std::function<void(Stage, double share)> progress = {};
};

/// Runs the plan of a study, then `add_all_evidence`. Throws as the `PlanScheduler` constructor
/// does. The result holds no reference to `loaded`.
PurchaseAnalysis analyse_purchase(const LoadedStudy& loaded, const PurchaseOptions& options);

// The steps of `analyse_purchase`. Each leaves a usable result. Work is limited by estimated CPU
// time, not by the clock, so that results are the same on every machine.

/// Builds the analysis from the runs of a plan, with no further evidence.
PurchaseAnalysis purchase_from_plan(DesignCache& designs, const PlanResult& result);
/// Builds the analysis of a single design that was simulated without a plan.
PurchaseAnalysis purchase_from_run(std::shared_ptr<const CompiledDesign> design,
                                   Estimates estimates, std::uint64_t runs);
/// Runs the four steps below, in order.
void add_all_evidence(PurchaseAnalysis& purchase, const LoadedStudy& loaded,
                      const PurchaseOptions& options);
/// Simulates the best design and its closest rivals again, under common random numbers.
void compare_candidates(PurchaseAnalysis& purchase, const PurchaseOptions& options);
/// Estimates the downtime of each year for the best design and its closest rivals.
void simulate_years(PurchaseAnalysis& purchase, const PurchaseOptions& options);
void plan_first_year(PurchaseAnalysis& purchase, const LoadedStudy& loaded,
                     const PurchaseOptions& options);
/// Repeats the plan with one input perturbed at a time: loads first, inputs with a source last.
void test_sensitivity(PurchaseAnalysis& purchase, const LoadedStudy& loaded,
                      const PurchaseOptions& options);

}  // namespace nines
