// Plan: the cheapest design that meets the objectives, found with few runs and a stated confidence.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "studies/estimate/objectives.hpp"
#include "studies/study/bottleneck.hpp"
#include "studies/study/leader.hpp"
#include "studies/study/results.hpp"

namespace nines {

/// What became of a design.
enum class Verdict : unsigned char {
  open,        ///< nothing was decided: it cannot be the answer any more, or runs gave out
  meets,       ///< it meets the objectives
  misses,      ///< it does not
  costs_more,  ///< than one that meets them
};

/// What the runs of a design say of one objective.
struct JudgedObjective {
  std::string measure;  ///< "unavailability", "rto_s"
  double limit = 0.0;
  bool at_least = false;              ///< the limit is the least, not the most
  std::optional<Estimate> mean;       ///< of the service that is worst; none: only years are judged
  std::optional<Estimate> years_met;  ///< share of the years that meet it, where that is known
  /// Of an RTO or RPO in a plan: the probability that a lifetime of the purchase has no violation.
  std::optional<Estimate> lifetimes_met = {};
  double required_share = kDefaultGate;  ///< the least `share_met` that meets the objective

  std::optional<Estimate> share_met() const { return lifetimes_met ? lifetimes_met : years_met; }
};

/// Why the load is too large for a design.
struct TooSmall {
  std::optional<Bottleneck> bottleneck;  ///< with everything up; none: it has no stated capacity
  std::size_t once_down = 0;  ///< only while so many components are down; 0: with everything up
};

struct PlannedDesign {
  std::size_t number = 0;
  std::string problem;  ///< why it does not work; empty: it does
  std::uint64_t runs = 0;
  Verdict verdict = Verdict::open;
  Estimates estimates;
  double cost_per_year = 0.0;
  double unavailability = 0.0;  ///< of its worst service, with the time in which it is overloaded
  std::vector<JudgedObjective> objectives;  ///< in the order of the study, then rto and rpo
  /// The share of runs that meet the availability objective: most may, though the mean does not.
  std::optional<double> runs_within;
  /// Of one that costs more than the chosen one: by how much a year, over the runs that both have.
  /// Its cost is then that of the chosen one and this.
  std::optional<double> dearer_by;
  std::optional<TooSmall> too_small;  ///< where overload makes most of the downtime
  std::string missed;     ///< the objective that it misses, "rto_s"; empty: none is known
  bool on_front = false;  ///< no design is both cheaper and more available, by the estimates
};

struct PlanResult {
  std::vector<PlannedDesign> designs;  ///< all of the study, in order
  std::optional<std::size_t> chosen;   ///< none: no design meets the objectives
  bool sure = false;  ///< with the confidence asked for; else runs gave out, or it was stopped
  std::uint64_t runs = 0;
  double effort_s = 0.0;        ///< of all runs: see effort.hpp
  PlanHorizon horizon;          ///< of each run
  double cost_tolerance = 0.0;  ///< a year; costs that differ by less are equal
};

/// Finds the cheapest feasible design in two steps. Screening: every design gets a few blocks, and
/// those whose interval lies on one side of the bounds are decided (as in Nelson, Swann, Goldsman,
/// Song, "Simple procedures for selecting the best simulated system when the number of alternatives
/// is large", Operations Research 49, 2001). Then a fully sequential procedure: the design that
/// seems cheapest of those in question goes on until it is decided, and so on up the costs.
///
/// Feasibility: the sum of a measure less its bound, block by block, leaves a triangular region
/// (procedure F of Andradóttir and Kim, "Fully sequential procedures for comparing constrained
/// systems via simulation", Naval Research Logistics 57, 2010). Costs: the sum of the differences
/// of two designs, block by block under common luck, leaves a region of the same form (Kim and
/// Nelson, "A fully sequential procedure for indifference-zone selection in simulation", ACM
/// TOMACS 11, 2001). Variances are those of all blocks so far (KN++: Goldsman, Kim, Marshall,
/// Nelson, "Ranking and selection for steady-state simulation", INFORMS Journal on Computing 14,
/// 2002), so that the confidence holds as blocks are many; since rare outages are far from normal
/// while they are few, a walk alone decides only after a hundred runs that had any of the measure
/// (of costs, twenty blocks that chance made different); until then the intervals must, which allow
/// for what was not seen. Errors are shared out evenly (Bonferroni).
///
/// Objectives of single outages and losses (`rto`, `rpo`) are met if enough lifetimes of the
/// purchase have no violation, by the interval of that share. Failed requests count against
/// availability. A service that is overloaded is down, unless its `serves_at_least` says what is
/// enough. Of designs that cost the same the one that is down less is taken. A design that does not
/// work is out, with its reason.
class PlanLeader final : public Leader {
 public:
  struct Progress {
    std::uint64_t runs = 0;
    std::size_t open = 0;  ///< designs in question
    std::size_t designs = 0;
  };
  /// Throws std::invalid_argument if no design works, nothing has a price, or there is neither an
  /// objective nor a price of losses.
  PlanLeader(CompiledDesigns& designs, std::function<void(const Progress&)> progress);
  ~PlanLeader() override;

  std::optional<Assignment> assign(std::uint32_t at_most) override;
  void take(std::vector<StoredBlock> blocks) override;
  bool over() const override { return over_; }

  PlanResult result() const;
  /// Of the unavailability of the first service, as the blocks so far show it.
  double variance_of_a_run(std::size_t design) const;

 private:
  struct Design;
  double checks_of(const DesignResult& result) const;
  /// Returns the number of its checks.
  double add_design(std::size_t number, std::string& currency);
  void judge();
  bool awaits_check(Design& design);
  bool turns_to_branches(Design& design);
  void judge_feasibility(Design& design);
  bool judge_odds(Design& design) const;
  void compare_costs();
  void next_round();
  std::optional<std::size_t> best_guess() const;
  bool may_be_cheaper(Design& a, Design& b);
  double dearer_by(const Design& a, const Design& b) const;
  PlannedDesign planned(const Design& design) const;
  const Estimate& strict_cost(Design& design) const;

  CompiledDesigns& designs_;
  std::function<void(const Progress&)> tell_;
  PlanQuestion question_;
  std::vector<std::unique_ptr<Design>> states_;
  std::string first_problem_;  ///< of a design that does not work, in full
  std::uint32_t screening_blocks_ = 0;
  double beta_screening_ = 0.0;  ///< errors of one decision
  double beta_feasible_ = 0.0;
  double beta_cheaper_ = 0.0;
  bool costs_vary_ = false;
  double cost_zone_ = 0.0;  ///< costs that differ by less are equal
  bool over_ = false;
  bool gave_out_ = false;
  std::optional<std::size_t> chosen_;
};

}  // namespace nines
