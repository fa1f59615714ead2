// The summary of a block of rare-event sampling. It is a `RunsSummary` in which a trunk and all its
// branches form one independent sample, and `events` holds the estimated CPU time in microseconds.
#pragma once

#include "studies/rare_events/attribution/account.hpp"

namespace nines {

// Keys that rare-event sampling adds to the `figures` of a service or a group. The strings are
// written to result stores, so they must not change.

/// Weighted count of each run's first outage. Its mean is the probability of at least one outage.
inline constexpr const char* kFirstOutages = "first_outages";
/// Weighted count of each run's first violation, by `Objective`. Stored under service 0.
inline constexpr const char* kFirstViolations = "first_misses";
/// Weighted histograms; see histogram.hpp.
inline constexpr const char* kOutageDurations = "weighted_lengths";
inline constexpr const char* kLossSizes = "weighted_loss_sizes";
inline constexpr const char* kRecoveryPoints = "weighted_recovery_points";
/// Downtime from failure sets that are not in the plan (x), and total downtime (y).
inline constexpr const char* kUnlistedDowntime = "unlisted";
/// Number of runs with an outage (index 0) or lost writes (index 1) that took no second failure.
/// Stored under service 0.
inline constexpr const char* kUnforcedHarm = "unforced";
/// Estimated share of multi-failure outages whose sets `search_for_sets` may have missed.
inline constexpr const char* kUndiscoveredShare = "still_missing";
/// Harm (x) and its frequency (y), by the amount that one trunk or branch has counted; see
/// `size_key`. Stored under service 0.
inline constexpr const char* kHarmBySize = "harm_by_size";
/// Number of runs after which every source has been forced often enough. Stored under service 0.
inline constexpr const char* kRunsToCheck = "runs_to_check";

/// Sizes are classed by powers of two.
inline constexpr std::uint32_t kSizeClasses = 256;
std::uint32_t size_class_of(double amount);
enum class CountedBy : std::uint8_t { branch, trunk };
inline std::uint32_t size_key(std::size_t harm, CountedBy by, std::uint32_t size_class) {
  return (2 * static_cast<std::uint32_t>(harm) + static_cast<std::uint32_t>(by)) * kSizeClasses +
         size_class;
}

/// Returns the sums under a key, or zeros.
PairSums sums_called(const FigureSums& figures, std::string_view key, std::uint32_t part = 0);

/// Turns the ledger of each run into one sample of a summary.
class BranchSummarizer {
 public:
  explicit BranchSummarizer(const Ledger& ledger);
  /// Call after each branch.
  void add_branch();
  /// Call after each run. Without a summary the run is dropped.
  void end_run(std::uint32_t run, RunsSummary* summary);

 private:
  void add_sizes(RunsSummary& summary);

  const Ledger& ledger_;
  std::vector<double> of_branches_;  ///< by harm, in this run
  struct Size {
    std::uint32_t key = 0;
    double harm = 0.0;
    double frequency = 0.0;
  };
  std::vector<Size> sizes_;  ///< of this run, by ascending key
};

/// Whether a block was made by a release that did not force rare draws.
bool is_from_older_method(const RunsSummary& block);

/// Merges a block into `outcome.branches`, apart from the plain runs.
void merge_branch_block(Outcome& outcome, const RunsSummary& block);

/// Whether the branches of the outcome have forced every source often enough.
bool are_rare_causes_checked(const Outcome& outcome);

}  // namespace nines
