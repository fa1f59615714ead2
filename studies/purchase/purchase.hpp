// Purchase: the answer of a plan with all that defends it. Costs over the lifetime, the years one
// by one, prices at which another design wins, and the doubts that were tried.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "studies/plan/plan.hpp"

namespace nines {

/// What a design costs over the lifetime, in the currency of the plan.
struct LifetimeCosts {
  double now = 0.0;  ///< the part of `buy` that is paid on the first day
  double buy = 0.0;
  double run = 0.0;
  Estimate repairs{0.0, 0.0, 0.0};
  Estimate downtime{0.0, 0.0, 0.0};
  Estimate failed_requests{0.0, 0.0, 0.0};
  Estimate lost_data{0.0, 0.0, 0.0};
  Estimate all{0.0, 0.0, 0.0};

  double paid() const { return buy + run + repairs.value; }
  double lost() const { return downtime.value + failed_requests.value + lost_data.value; }
};

/// A year with at most this downtime is calm.
inline constexpr double kCalmYear_s = 300.0;

/// How one year turns out: shares of the simulated years, which add up to 1.
struct YearOdds {
  Estimate calm;
  Estimate within;  ///< the allowance; without an allowance all other years
  Estimate above;
};

struct PurchaseYear {
  double paid = 0.0;
  double lost = 0.0;
  Estimate down_s;
  std::optional<YearOdds> odds = {};  ///< none: the years were not followed
};

/// The level of one factor in a design.
struct DesignOption {
  enum class Kind : unsigned char { count, other };
  std::string factor;
  std::string label;
  Kind kind = Kind::other;
};

std::vector<DesignOption> options_of_design(const Study& study, std::size_t design);

/// What the runs say of a design and the objectives.
enum class Fitness : unsigned char { meets, misses, unclear };

struct Candidate {
  PlannedDesign planned;  ///< its estimates are those of the comparison if it `is_compared`
  std::vector<DesignOption> options = {};
  std::shared_ptr<const CompiledDesign> compiled = {};  ///< null: the design has no figures
  bool is_compared = false;  ///< it was simulated again, with the failures of the lead
  Fitness fitness = Fitness::unclear;
  Estimate down_s = {};  ///< of the service of the purchase, in an average year
  LifetimeCosts costs = {};
  // Against the lead.
  Estimate more_down_s = {};    ///< a year
  Estimate more_priced_s = {};  ///< a year, of the downtime that has a price
  Estimate more_cost = {};      ///< over the lifetime
  /// Price of an hour of downtime at which the design costs as much as the lead. None: there is no
  /// such price, or the runs do not tell.
  std::optional<Estimate> break_even = {};
  std::vector<PurchaseYear> years = {};  ///< of the lead and its nearest rivals, or empty

  bool has_figures() const { return compiled != nullptr; }
};

/// The plan again, with one input shifted.
struct DoubtTrial {
  double factor = 1.0;
  std::string text;  ///< of the shifted input
  std::optional<std::size_t> chosen;
  bool sure = false;
  std::optional<Estimate> down_s = {};  ///< of the lead; none: the lead does not work then
};

struct Assumption {
  enum class Kind : unsigned char { load, failure, other };
  Input input;
  Kind kind = Kind::other;
  bool has_range = false;
  bool differs = false;  ///< other designs have another value, which is shifted by the same factor
  bool is_tried = false;
  std::vector<DoubtTrial> trials = {};  ///< by rising factor

  bool is_doubted() const { return kind != Kind::other || has_range; }
};

/// Share of the runs with an outage that is longer than `limit_s`.
struct LongOutages {
  double limit_s = 0.0;
  std::optional<Estimate> in_a_year;  ///< none: the years differ
  std::optional<Estimate> in_the_lifetime;
};

struct Purchase {
  std::string subject;   ///< title of the topology
  std::string question;  ///< title of the study
  std::string service;   ///< the service that is nearest to its objective, or furthest beyond it
  std::string currency;  ///< empty: nothing has a price
  double lifetime_s = 0.0;
  double horizon_s = 0.0;  ///< of each run
  bool years_differ = false;
  std::optional<double> allowance_s;  ///< downtime a year that the objective allows the service
  /// Of the service; 0: downtime has no price. None: other services have prices, too.
  std::optional<double> price_of_hour;
  bool is_priced_in_hours = false;  ///< downtime outside the service hours costs nothing
  std::uint64_t seed = 1;
  PlanQuestion asked;
  double cost_tolerance = 0.0;  ///< a year

  std::vector<Candidate> designs;
  std::optional<std::size_t> chosen;
  bool sure = false;  ///< the plan has its confidence, and no later runs contradict it
  /// The chosen design or, without one, the nearest miss. None: no design has figures.
  std::optional<std::size_t> lead;
  std::optional<std::size_t> runner_up;  ///< the cheapest other design that meets the objectives
  /// Designs that become the cheapest first as the price of downtime falls, and as it rises.
  std::optional<std::size_t> wins_below;
  std::optional<std::size_t> wins_above;
  /// The choice if the first year were all. Empty: it is the same, or not known, or no load grows.
  std::vector<DesignOption> of_first_year;
  std::optional<LongOutages> long_outages;  ///< of the lead
  std::vector<Assumption> assumptions;

  std::uint64_t runs_of_plan = 0;
  std::uint64_t runs_compared = 0;  ///< of each design that `is_compared`
  double effort_of_plan_s = 0.0;

  /// The trial of an assumption with the smallest shift that surely changes the choice; else null.
  const DoubtTrial* first_change(const Assumption& assumption) const;
};

struct PurchaseWork {
  enum class Stage : unsigned char { plan, comparison, years, doubts };
  unsigned threads = 0;                            ///< 0: as many as there are usable cores
  const std::atomic<bool>* interrupted = nullptr;  ///< true: what is known so far is the answer
  /// Told the share of the stage that is done. Called by one thread at a time, not always the same.
  std::function<void(Stage, double share)> progress = {};
};

/// Plans a study and defends the answer. Throws as PlanLeader does. The purchase does not refer to
/// the study afterwards.
Purchase plan_purchase(const LoadedStudy& loaded, const PurchaseWork& work);

// The same in steps. Each step leaves a whole purchase; its work is bounded by effort, not by the
// clock, so that the figures are the same on every machine.

/// From the runs of a plan alone.
Purchase purchase_of(CompiledDesigns& designs, const PlanResult& result);
/// Of one design that was simulated without a plan.
Purchase purchase_of_run(std::shared_ptr<const CompiledDesign> design, Estimates estimates,
                         std::uint64_t runs);
/// All steps below.
void defend(Purchase& purchase, const LoadedStudy& loaded, const PurchaseWork& work);
/// Simulates the lead and the designs nearest to it again, all with the same failures.
void compare_candidates(Purchase& purchase, const PurchaseWork& work);
/// Finds how each year of the lead and the runner-up turns out.
void follow_years(Purchase& purchase, const PurchaseWork& work);
void plan_first_year(Purchase& purchase, const LoadedStudy& loaded, const PurchaseWork& work);
/// Plans again with one input shifted at a time, loads first and inputs with a source last.
void try_doubts(Purchase& purchase, const LoadedStudy& loaded, const PurchaseWork& work);

}  // namespace nines
