// Branch allocation: decides from pilot runs how many branches to start in each stratum. The strata
// are the onsets (ways for a part to become impaired), followed by the sources of rare draws.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "studies/rare_events/failure_sets.hpp"

namespace nines {

struct BranchAllocation {
  /// By stratum: the mean number of branches at each onset, at each draw, or (for arrivals) in each
  /// run. It is never 0, because a stratum that was harmless in the pilot may still matter.
  std::vector<double> mean_branches;
  double runs_until_checked = 0.0;  ///< runs needed to force every source often enough
};

/// Applies optimum allocation (Cochran, "Sampling Techniques", 3rd ed., 1977, section 5.5): a
/// stratum gets branches in proportion to the root mean square of the harm that one branch finds,
/// divided by the square root of that branch's CPU cost. Each kind of harm is measured relative to
/// its pilot total and scaled by its priority. A further third of the CPU time is shared evenly
/// among the peer groups of sources, whatever the pilot found.
///
/// A poor allocation widens the confidence intervals but does not bias the estimates.
class BranchAllocator {
 public:
  /// `sources` and `rules` must outlive the allocator.
  BranchAllocator(const System& system, const RandomSourceList& sources, const EpisodeRules& rules);

  /// Records one pilot branch. `mean_branches` is the allocation that the pilot used for `stratum`.
  void add_branch(std::uint32_t stratum, double mean_branches, std::span<const BranchHarm> harms,
                  double cost_us);
  /// Records a finished pilot run. `harm_totals` includes its branches; `trunk_cost_us` does not.
  void add_run(const std::vector<double>& harm_totals, double trunk_cost_us);

  /// Returns an allocation without pilot data, based on the harm that `sets` predicts.
  BranchAllocation initial_allocation(const FailureSets& sets, double trunk_cost_us) const;
  BranchAllocation allocate(const FailureSets& sets, std::uint32_t runs_per_block) const;
  /// Lowers the priority of the kinds of harm that the trunks already observe without forcing. Call
  /// `sets.update_importance()` afterwards.
  void adjust_priorities(FailureSets& sets) const;

 private:
  /// Pilot totals of one stratum, scaled to one branch per occurrence.
  struct Stratum {
    double occurrences = 0.0;
    double cost_us = 0.0;
    std::vector<double> sum, sum_of_squares;  ///< by kind of harm; empty until the first branch
  };
  /// Variances measured in the pilot, each relative to the squared total of its kind of harm.
  struct Variances {
    std::vector<double> by_stratum;  ///< assuming one branch per occurrence
    double trunk_variance = 0.0;     ///< the part that more branches cannot reduce
  };
  Variances compute_variances(const FailureSets& sets) const;
  double allocate_onsets(const FailureSets& sets, Variances& variances,
                         std::vector<double>& mean_branches) const;
  void allocate_rare_draws(const FailureSets& sets, const Variances& variances,
                           double other_cost_us, std::vector<double>& mean_branches) const;
  std::vector<std::vector<std::uint32_t>> peer_groups(const FailureSets& sets) const;
  double add_minimum_branches(const FailureSets& sets, std::uint32_t runs_per_block,
                              std::vector<double>& mean_branches) const;
  bool is_arrival(std::uint32_t stratum) const;
  double occurrences_per_run(std::uint32_t stratum) const;
  double branch_cost_us(std::uint32_t stratum) const;

  const RandomSourceList& sources_;
  const EpisodeRules& rules_;
  std::uint32_t onset_count_;
  double guessed_branch_cost_us_;
  std::vector<Stratum> strata_;
  std::vector<double> branch_harm_;  ///< by kind of harm: total of the current run's branches
  std::vector<PairSums> run_harm_;   ///< by kind of harm: trunk alone (x), with branches (y)
  double trunk_cost_us_ = 0.0;
  double run_count_ = 0.0;
};

}  // namespace nines
