// Branch allocation: decides from pilot runs how many branches to start in each stratum. The strata
// are the onsets of a `SourceList`, followed by its sources of rare draws.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "studies/rare_events/failure_sets.hpp"

namespace nines {

struct Allocation {
  /// By stratum: the mean number of branches at each onset, at each draw, or (for arrivals) in each
  /// run. It is never 0, because a stratum that was harmless in the pilot may still matter.
  std::vector<double> branches;
  double runs_to_check = 0.0;  ///< after so many runs every source has been forced often enough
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
  /// `sources` and `rules` must outlive it.
  BranchAllocator(const System& system, const SourceList& sources, const EpisodeRules& rules);

  /// Records one pilot branch. `mean_branches` is the allocation that the pilot used for `stratum`.
  void add_branch(std::uint32_t stratum, double mean_branches, std::span<const BranchHarm> harms,
                  double cost_us);
  /// Records a finished pilot run. `amounts` includes its branches; `trunk_cost_us` does not.
  void add_run(const std::vector<double>& amounts, double trunk_cost_us);

  /// Allocates without pilot data, by the harm that `sets` predicts.
  Allocation guess(const FailureSets& sets, double trunk_cost_us) const;
  Allocation allocate(const FailureSets& sets, std::uint32_t runs_per_block) const;
  /// Lowers the priority of the kinds of harm that the trunks already observe without forcing.
  /// Call `sets.weigh()` afterwards.
  void adjust_priorities(FailureSets& sets) const;

 private:
  /// Pilot totals, scaled to one branch per occurrence.
  struct Stratum {
    double occurrences = 0.0;
    double cost_us = 0.0;
    std::vector<double> sum, sum_of_squares;  ///< by kind of harm; empty until the first branch
  };
  /// Variances in the pilot, relative to the square of each harm.
  struct Variances {
    std::vector<double> by_stratum;  ///< with one branch per occurrence
    double of_trunks = 0.0;          ///< no number of branches lowers it
  };
  Variances variances(const FailureSets& sets) const;
  double allocate_onsets(const FailureSets& sets, Variances& variances,
                         std::vector<double>& branches) const;
  void allocate_rare_draws(const FailureSets& sets, const Variances& variances, double other_us,
                           std::vector<double>& branches) const;
  std::vector<std::vector<std::uint32_t>> peer_groups(const FailureSets& sets) const;
  double add_even_share(const FailureSets& sets, std::uint32_t runs_per_block,
                        std::vector<double>& branches) const;
  bool is_arrival(std::uint32_t stratum) const;
  double occurrences_per_run(std::uint32_t stratum) const;
  double branch_cost_us(std::uint32_t stratum) const;

  const SourceList& sources_;
  const EpisodeRules& rules_;
  std::uint32_t onsets_;
  double guessed_branch_us_;
  std::vector<Stratum> strata_;
  std::vector<double> branch_harm_;  ///< by kind of harm: total of the current run's branches
  std::vector<PairSums> run_harm_;   ///< by kind of harm: trunk alone (x), with branches (y)
  double trunk_cost_us_ = 0.0;
  double runs_ = 0.0;
};

}  // namespace nines
