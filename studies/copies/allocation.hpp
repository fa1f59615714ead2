// Allocation: how many copies each onset gets, from trial runs.
#pragma once

#include <cstdint>
#include <vector>

#include "studies/copies/failure_sets.hpp"

namespace nines {

/// Most copies go where they find most with little effort (Neyman's allocation; Cochran, "Sampling
/// Techniques", 1977, section 5.5).
class CopyTrials {
 public:
  explicit CopyTrials(const System& system);

  /// One copy at an onset that has so many on average. The ledger's amounts before and after it.
  void add_copy(std::uint32_t onset, double copies, const std::vector<double>& before,
                const std::vector<double>& after, double effort_us);
  /// A run has ended with these amounts. The effort is without that of its copies.
  void add_run(const std::vector<double>& amounts, double effort_us);

  /// By onset: mean number of copies, never 0. Before any trial, as the sets let expect.
  std::vector<double> copies(const FailureSets& sets) const;
  /// Lessens the attention for harm of which the runs count most by themselves.
  void attend(FailureSets& sets) const;

 private:
  /// As if each onset had had one copy.
  struct Onset {
    double count = 0.0;
    double effort_us = 0.0;
    std::vector<double> sum, squares;  ///< by harm; empty: no copy was made
  };
  std::vector<Onset> onsets_;
  std::vector<double> of_copies_;  ///< by harm, in the run that is under way
  std::vector<PairSums> runs_;     ///< by harm; x: what runs count themselves; y: with their copies
  double effort_us_ = 0.0;
};

}  // namespace nines
