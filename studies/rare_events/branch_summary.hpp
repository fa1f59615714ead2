// The summary of a block of rare-event sampling. It is a `RunsSummary` in which a trunk and all its
// branches form one independent sample, and `events` holds the estimated CPU time in microseconds.
#pragma once

#include "studies/rare_events/attribution/account.hpp"

namespace nines {

// Keys that rare-event sampling adds to the `keyed_sums` of a service or a group. The strings are
// written to result stores, so they must not change.

/// Weighted count of each run's first outage. Its mean is the probability of at least one outage.
inline constexpr const char* kFirstOutages = "first_outages";
/// Weighted count of each run's first violation, by `Objective`. Stored under service 0.
inline constexpr const char* kFirstViolations = "first_misses";
/// Keys of the weighted histograms; see histogram.hpp.
inline constexpr const char* kOutageDurations = "weighted_lengths";
inline constexpr const char* kLossSizes = "weighted_loss_sizes";
inline constexpr const char* kRecoveryPoints = "weighted_recovery_points";
/// Downtime from failure sets that are not in the plan (x), and total downtime (y).
inline constexpr const char* kUnlistedDowntime = "unlisted";
/// Number of runs with an outage (index 0) or lost writes (index 1) that needed no second failure.
/// Stored under service 0.
inline constexpr const char* kRunsWithSingleFailureHarm = "unforced";
/// Estimated share of multi-failure outages whose failure sets `search_for_sets` may have missed.
inline constexpr const char* kUndiscoveredShare = "still_missing";
/// Harm (x) and its frequency (y), by the size class of the amount that one trunk or branch
/// counted; see `harm_size_key`. Stored under service 0.
inline constexpr const char* kHarmBySize = "harm_by_size";
/// Number of runs after which every source has been forced often enough. Stored under service 0.
inline constexpr const char* kRunsUntilChecked = "runs_to_check";

/// Amounts of harm are grouped into size classes, one per power of two.
inline constexpr std::uint32_t kSizeClassCount = 256;
std::uint32_t size_class_of(double amount);
enum class CountedBy : std::uint8_t { branch, trunk };
inline std::uint32_t harm_size_key(std::size_t harm, CountedBy counted_by,
                                   std::uint32_t size_class) {
  return (2 * static_cast<std::uint32_t>(harm) + static_cast<std::uint32_t>(counted_by)) *
             kSizeClassCount +
         size_class;
}

/// Returns `keyed_sums[key][sub_key]`, or zeros if there is no such entry.
PairSums sums_for_key(const KeyedSums& keyed_sums, std::string_view key, std::uint32_t sub_key = 0);

/// Turns the ledger of each run (a trunk and its branches) into one sample of a `RunsSummary`.
class BranchSummarizer {
 public:
  explicit BranchSummarizer(const HarmLedger& ledger);
  /// Records the harm of the branch that has just ended.
  void add_branch();
  /// Adds the finished run to `summary`, or discards it if `summary` is null.
  void end_run(std::uint32_t run, RunsSummary* summary);

 private:
  void add_size_classes(RunsSummary& summary);

  const HarmLedger& ledger_;
  std::vector<double> branch_harm_;  ///< by kind of harm: total of the current run's branches
  struct SizeClassTotal {
    std::uint32_t key = 0;
    double harm = 0.0;
    double frequency = 0.0;
  };
  std::vector<SizeClassTotal> size_totals_;  ///< of the current run, sorted by key
};

/// Returns whether `block` was stored by an older release, which did not force rare draws.
bool is_legacy_block(const RunsSummary& block);

/// Merges a block into `outcome.branches`, separately from the plain runs.
void merge_branch_block(CampaignOutcome& outcome, const RunsSummary& block);

/// Returns whether the outcome's branches have forced every random source often enough.
bool are_rare_causes_checked(const CampaignOutcome& outcome);

}  // namespace nines
