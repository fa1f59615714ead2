// Decides which branches continue through their excursion, which may take as long as a whole run.
//
// The mean number of copies that continue is in proportion to the branch's weight, which is divided
// by that number (Russian roulette and splitting). Each kind of deviation gets about equally many
// excursions, and more if they turn out to matter. The number depends only on earlier branches of
// the same block and of the pilot, so estimates stay unbiased and do not depend on the threads.
#pragma once

#include <map>
#include <span>
#include <vector>

#include "studies/simulation/rare_events/attribution/ledger.hpp"

namespace nines {

class ExcursionBudget {
 public:
  /// The deviations with which an excursion begins: the kind of each counter, and its count.
  using Deviations = std::vector<std::pair<std::uint32_t, int>>;

  /// `run_cpu_us` is the estimated CPU time of a run without branches.
  ExcursionBudget(std::size_t impact_count, double run_cpu_us)
      : impact_totals_(impact_count),
        excursion_impact_totals_(impact_count),
        other_cpu_us_(run_cpu_us) {}

  /// Records a branch that begins an excursion, and returns the mean number of copies to follow.
  double offer(const Deviations& deviations, double weight);
  /// Returns the share of its branches that an excursion simulates: few, if it is harmful by
  /// itself.
  double branch_share(const Deviations& deviations) const;
  /// Records a followed excursion, without the excursions within it. `impacts` include those of its
  /// branches.
  void add_excursion(const Deviations& deviations, std::span<const BranchImpact> impacts,
                     std::span<const BranchImpact> branch_impacts, double cpu_us);
  /// Records a finished run, with its branches and excursions.
  void add_run(std::span<const double> impact_totals, double cpu_us);
  /// True if `impacts`, counted over a weighted time of `runs`, exceed twice those of usual states.
  bool is_harmful(std::span<const BranchImpact> impacts, double runs) const;
  bool has_seen_deviations() const { return !strata_.empty(); }

 private:
  struct Stratum {
    double offered_weight = 0.0;
    double followed = 0.0;
    double mean_cpu_us = 0.0;
    /// The same, divided among the deviations that occur together.
    double mean_shared_cpu_us = 0.0;
    std::vector<BranchImpact> impacts;
    std::vector<BranchImpact> branch_impacts;
  };
  void update_mean_cpu(Stratum& stratum, double cpu_us, std::size_t deviation_count);
  double largest_share_of_total(std::span<const BranchImpact> impacts) const;
  double target_count(const Stratum& stratum) const;

  std::map<Deviations::value_type, Stratum> strata_;
  std::vector<double> impact_totals_;
  std::vector<double> excursion_impact_totals_;
  double runs_ = 1.0;  ///< includes the run in progress
  double other_cpu_us_;
  double excursion_cpu_us_ = 0.0;
  double excursion_cpu_before_run_us_ = 0.0;
  double one_of_each_cpu_us_ = 0.0;  ///< sum of `mean_shared_cpu_us`
};

}  // namespace nines
