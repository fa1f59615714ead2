// Decides from pilot runs how many branches (split-off copies of a run) to start in each stratum.
// The strata are the impairment types (see sources.hpp), followed by the sources of rare draws.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "studies/simulation/rare_events/sampling/failure_sets.hpp"

namespace nines {

/// A run that takes longer than this without branches has too many failures for a pilot to try all.
inline constexpr double kSlowRunCpu_us = 4e4;

/// Returns the number of disks in all pools. The work of a branch grows with it, because each of
/// its failures makes a pool check the placement of its pieces.
std::size_t pool_disk_count(const System& system);

struct BranchAllocation {
  /// By stratum: the mean number of branches per impairment, per draw, or (for forced failures) per
  /// run. It is never 0, because a stratum that had no impact in the pilot runs may still matter.
  std::vector<double> mean_branch_counts;
  /// Runs needed until every random source has been forced often enough.
  double runs_to_cover_all_sources = 0.0;
  double cpu_per_run_us = 0.0;  ///< predicted, with branches and without excursions
};

/// Applies optimum allocation (Cochran, "Sampling Techniques", 3rd ed., 1977, section 5.5): a
/// stratum gets branches in proportion to the root mean square of the impact (downtime or loss)
/// that one branch finds, over the square root of its CPU time. Each kind of impact is measured
/// relative to its pilot total and scaled by its priority. A further third of the CPU time is
/// shared evenly among the classes of similar random sources, whatever the pilot found.
///
/// A poor allocation widens the confidence intervals but does not bias the estimates.
class BranchBudgetAllocator {
 public:
  /// `sources` and `rules` must outlive the allocator.
  BranchBudgetAllocator(const System& system, const Campaign& campaign,
                        const RareEventSourceList& sources, const RarityAndBlameRules& rules);

  /// Records one pilot branch. `mean_branch_count` is the pilot's own allocation for `stratum`.
  void add_pilot_branch(std::uint32_t stratum, double mean_branch_count,
                        std::span<const BranchImpact> impacts, double cpu_us);
  /// Records a finished pilot run. `impact_totals` includes its branches; `trunk_cpu_us` does not.
  void add_pilot_run(const std::vector<double>& impact_totals, double trunk_cpu_us);

  /// Returns an allocation without pilot data, from the downtime and losses that `sets` predicts.
  BranchAllocation initial_allocation(const FailureSets& sets, double trunk_cpu_us) const;
  BranchAllocation allocate(const FailureSets& sets, std::uint32_t runs_per_block) const;
  /// Lowers the priority of the kinds of impact (downtime, losses) that unbiased runs already
  /// observe. Call `sets.update_importance()` afterwards.
  void adjust_impact_priorities(FailureSets& sets) const;

 private:
  /// Totals of one stratum over the pilot runs, scaled to one branch per split point.
  struct StratumPilotTotals {
    double occurrences = 0.0;
    double cpu_us = 0.0;
    /// By `ImpactIndexer` index; empty until the stratum's first branch.
    std::vector<double> impact_sum, impact_sum_of_squares;
  };
  /// Variances of the impact in the pilot runs, each divided by the squared total of its kind.
  struct PilotVariances {
    /// Variance that each stratum adds with one branch per split point.
    std::vector<double> by_stratum;
    /// Variance of the unbiased runs, which more branches cannot reduce.
    double trunk_variance = 0.0;
  };
  PilotVariances compute_variances(const FailureSets& sets) const;
  double allocate_impairment_branches(const FailureSets& sets, PilotVariances& variances,
                                      std::vector<double>& mean_branch_counts) const;
  void allocate_rare_draw_branches(const FailureSets& sets, const PilotVariances& variances,
                                   double other_cpu_us,
                                   std::vector<double>& mean_branch_counts) const;
  /// A single point of failure gets the branches of a whole class, unless that takes seconds.
  enum class SinglePoints : std::uint8_t { alone, with_their_class };
  std::vector<std::vector<std::uint32_t>> group_similar_strata(
      const FailureSets& sets, SinglePoints single_points = SinglePoints::alone) const;
  double cpu_of_one_branch_each_us(const std::vector<std::vector<std::uint32_t>>& groups) const;
  void cover_spare_stocks(BranchAllocation& allocation) const;
  double add_minimum_branches(const FailureSets& sets, std::uint32_t runs_per_block,
                              std::vector<double>& mean_branch_counts) const;
  bool is_arrival_stratum(std::uint32_t stratum) const;
  bool are_runs_slow() const { return total_trunk_cpu_us_ > kSlowRunCpu_us * pilot_run_count_; }
  bool is_frequent_failure_in_slow_run(std::uint32_t stratum) const;
  double occurrences_per_run(std::uint32_t stratum) const;
  double cpu_per_branch_us(std::uint32_t stratum) const;

  const RareEventSourceList& random_sources_;
  const RarityAndBlameRules& episode_rules_;
  std::uint32_t impairment_type_count_;
  double coverage_cpu_ratio_;
  double guessed_cpu_per_branch_us_;
  std::vector<StratumPilotTotals> strata_;
  std::vector<double> max_cpu_us_by_class_;  ///< of a branch at a rare arrival, by similarity class
  /// By `ImpactIndexer` index: total of the current run's branches.
  std::vector<double> branch_impact_totals_;
  /// By `ImpactIndexer` index: run totals without (x) and with branches (y).
  std::vector<BivariateRunSums> run_impact_sums_;
  double total_trunk_cpu_us_ = 0.0;
  double pilot_run_count_ = 0.0;
};

}  // namespace nines
