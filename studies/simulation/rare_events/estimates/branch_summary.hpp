// The summary of a block of rare-event sampling. It is a `RunsSummary` in which a trunk and all its
// branches form one independent sample, and `events` holds the estimated CPU time in microseconds.
#pragma once

#include "studies/simulation/rare_events/attribution/ledger.hpp"
#include "studies/simulation/rare_events/estimates/equal_parts.hpp"

namespace nines {

// Keys that rare-event sampling adds to the `keyed_sums` of a service or a group. The strings are
// written to result stores, so they must not change.

/// Weighted count of each run's first outage. Its mean is the probability of at least one outage.
inline constexpr const char* kFirstOutagesKey = "first_outages";
/// Weighted count of each run's first violation, by `ObjectiveKind`. Stored under service 0.
inline constexpr const char* kFirstViolationsKey = "first_misses";
/// Keys of the weighted histograms; see histogram.hpp.
inline constexpr const char* kOutageDurationsKey = "weighted_lengths";
inline constexpr const char* kWritesPerLossKey = "weighted_loss_sizes";
inline constexpr const char* kRecoveryPointsKey = "weighted_recovery_points";
/// Key for the downtime from cut sets that the search did not find (x), and all downtime (y).
inline constexpr const char* kUnforeseenCutSetDowntimeKey = "unlisted";
/// Number of runs with an outage (index 0) or lost writes (index 1) that needed no second failure.
/// Stored under service 0.
inline constexpr const char* kRunsWithSingleFailureImpactKey = "unforced";
/// Estimated share of multi-failure outages whose cut sets the search may have missed.
inline constexpr const char* kUndiscoveredOutageShareKey = "still_missing";
/// Key for downtime or loss (x) and its frequency (y), by the size class of the amount that one run
/// or branch counted; see `impact_size_key`. Stored under service 0.
inline constexpr const char* kImpactBySizeKey = "harm_by_size";
/// Runs after which every random source has been forced often enough. Stored under service 0.
inline constexpr const char* kRunsToCoverAllSourcesKey = "runs_to_check";
// The next four keys are stored under service 0; all but the second only in steady state.
/// Weighted time in followed excursions (y), and that minus the trunk's own time in excursions (x).
inline constexpr const char* kExcursionTimeKey = "excursion_time";
/// By impact index: what excursions and their branches counted.
inline constexpr const char* kAllExcursionsKey = "excursion_impact";
/// By impact index: the impact (x) and the length in runs (y) of the excursions that reached the
/// limit of their length, and of those that reached half of it.
inline constexpr const char* kCutShortExcursionsKey = "cut_short";
inline constexpr const char* kHalfFollowedExcursionsKey = "half_followed";

/// Amounts of downtime or loss are grouped into size classes, one per power of two.
inline constexpr std::uint32_t kImpactSizeClassCount = 256;
std::uint32_t impact_size_class_of(double amount);
enum class CountedBy : std::uint8_t { branch, trunk };
inline std::uint32_t impact_size_key(std::size_t impact_index, CountedBy counted_by,
                                     std::uint32_t size_class) {
  return (2 * static_cast<std::uint32_t>(impact_index) + static_cast<std::uint32_t>(counted_by)) *
             kImpactSizeClassCount +
         size_class;
}

struct ImpactSizeClass {
  double upper_bound = 0.0;
  BivariateRunSums sums;  ///< x: weighted downtime or loss; y: weighted number of events
};

/// Returns the non-empty size classes of one kind of downtime or loss, largest first.
std::vector<ImpactSizeClass> impact_size_classes(const RunsSummary& branches,
                                                 std::size_t impact_index, CountedBy counted_by);

/// Turns the totals of each run and its branches into one sample of a `RunsSummary`.
class BranchSummarizer {
 public:
  BranchSummarizer(DowntimeAndLossLedger& ledger, const EqualParts& equal_parts);
  /// Records the downtime and losses of the branch that has just ended.
  void add_branch(std::span<const BranchImpact> impacts);
  /// Records the weighted time that is added to the run's length, and that spent in excursions.
  void add_excursion_time(double added_s, double in_excursion_s) {
    added_time_s_ += added_s;
    excursion_time_s_ += in_excursion_s;
  }
  /// Records an excursion of `weighted_runs` under `key`, with its impacts multiplied by `scale`.
  void add_excursion(const char* key, std::span<const BranchImpact> impacts, double scale,
                     double weighted_runs);
  /// Adds the finished run to `summary`, or discards it if `summary` is null.
  void end_run(std::uint32_t run, RunsSummary* summary);

 private:
  void add_to_size_class(const BranchImpact& impact);
  void add_impact_by_size_class(RunsSummary& summary);

  DowntimeAndLossLedger& ledger_;
  const EqualParts& equal_parts_;
  /// By `ImpactIndexer` index: total of the current run's branches.
  std::vector<double> branch_impact_totals_;
  struct SizeClassTotal {
    std::uint32_t key = 0;
    double weighted_impact = 0.0;
    double frequency = 0.0;
  };
  std::vector<SizeClassTotal> size_class_totals_;  ///< totals of the current run, sorted by key
  double added_time_s_ = 0.0;
  double excursion_time_s_ = 0.0;
  KeyedSums excursions_;
};

/// Merges a block of rare-event sampling into `outcome`, separately from the plain runs.
void merge_branch_block(CampaignOutcome& outcome, const RunsSummary& block);

/// Returns after how many runs rare-event sampling has forced every random source often enough.
double runs_to_cover_rare_causes(const CampaignOutcome& outcome);
bool are_all_rare_causes_covered(const CampaignOutcome& outcome);

}  // namespace nines
