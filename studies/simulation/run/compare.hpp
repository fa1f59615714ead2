// Compares designs under common random numbers. Gives a confidence interval for how much each
// measure (such as unavailability or cost) differs between a design and the baseline.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "studies/simulation/assessment/assessment.hpp"
#include "studies/simulation/incidents/changes.hpp"

namespace nines {

enum class ComparedMeasure : unsigned char {
  unavailability,
  outages_per_year,
  lost_writes_per_year,
  failed_requests_per_year,
  cost_per_year
};
inline constexpr std::size_t kComparedMeasureCount = 5;
const char* name_of(ComparedMeasure measure);

/// A paired confidence interval needs at least this many blocks in which the designs differ.
inline constexpr std::size_t kMinBlocksForPairedInterval = 20;

/// Returns the yearly capital and running costs, which do not depend on failures.
double fixed_cost_per_year(const System& system);

/// Returns the factor by which common random numbers reduce the variance of the difference of two
/// series of block means (Law, "Simulation Modeling and Analysis", 2015, section 11.2). Returns
/// nullopt if the difference is the same in all blocks.
std::optional<double> variance_reduction(const std::vector<double>& baseline,
                                         const std::vector<double>& alternative);

/// The mean of each compared measure in each block of runs. Costs exclude the fixed costs.
class BlockMeanSeries {
 public:
  void add_plain_block(const System& system, const RunsSummary& block);
  /// Adds a block of rare-event sampling, whose runs repeat the plain block with the same number.
  void add_rare_event_block(const System& system, const RunsSummary& block);
  void drop_rare_event_blocks() { rare_event_means_.clear(); }
  /// Makes `rare_event_or_plain_means` return the blocks of rare-event sampling once there are any.
  void prefer_rare_event_blocks() { prefers_rare_event_blocks_ = true; }
  bool uses_rare_event_blocks() const {
    return prefers_rare_event_blocks_ && !rare_event_means_.empty();
  }
  /// Returns the block means of rare-event sampling if it is used, otherwise those of plain runs.
  const std::vector<double>& rare_event_or_plain_means(std::size_t service,
                                                       ComparedMeasure measure) const;
  const std::vector<double>& plain_means(std::size_t service, ComparedMeasure measure) const;

 private:
  void update_rare_event_costs();

  bool prefers_rare_event_blocks_ = false;
  // The block means are indexed by `series_index(service, measure)`, then by block.
  std::vector<std::vector<double>> plain_means_;
  std::vector<std::vector<double>> rare_event_means_;
  // Yearly costs, one value per block.
  std::vector<double> repair_and_autoscaling_costs_;  ///< from plain Monte Carlo runs
  std::vector<double> downtime_and_loss_costs_;       ///< from rare-event sampling
};

/// The difference in one measure between a design and the baseline, which is the first design.
struct DesignDifference {
  ComparedMeasure measure = ComparedMeasure::unavailability;
  std::string service;  ///< empty if the measure covers the whole topology
  Estimate baseline;
  Estimate alternative;
  Estimate difference;  ///< `alternative` - `baseline`
  /// The factor by which common random numbers reduced the variance of the difference; nullopt if
  /// the confidence interval is not a paired one.
  std::optional<double> variance_reduction;
  /// Too few blocks differed for a paired confidence interval, so a wider one was built from the
  /// intervals of the two designs.
  bool uses_separate_intervals = false;
  /// Growth up to this much is no regression, whatever its share of the baseline.
  double negligible_growth = 0.0;
  /// This much growth is no regression either; see `IncidentChanges::Restores`.
  double of_new_restores = 0.0;
  bool is_of_request_class = false;  ///< `service` is a part of a service, such as its writes
  bool is_significant() const { return difference.low > 0 || difference.high < 0; }
  bool is_of_whole_service() const { return !is_of_request_class; }
};

enum class RegressionVerdict : unsigned char { within_margin, undecided, worse };
/// Tells whether the downtime, failed requests or lost writes grow by more than `margin`, a share
/// of the baseline. Other measures, and request classes, are always `within_margin`.
RegressionVerdict judge_regression(const DesignDifference& d, double margin);
/// Returns the name under which a user accepts the regression: "downtime:shop", which covers the
/// failed requests too, or "lost-writes".
std::string regression_name(const DesignDifference& d);

struct ComparedDesign {
  std::string name;
  CampaignOutcome outcome;
  Assessment estimates;
  std::vector<DesignDifference> differences;  ///< from the baseline; empty for the baseline itself
  std::vector<IncidentChanges> incident_changes = {};  ///< likewise
  /// From each earlier design other than the baseline, by its name.
  std::map<std::string, std::vector<DesignDifference>> differences_from_earlier = {};
};

/// True if the difference `d` of `design` exceeds `margin` once both designs have typical values.
bool is_worse_with_typical_values(const ComparedDesign& baseline, const ComparedDesign& design,
                                  const DesignDifference& d, double margin);

struct Comparison {
  std::vector<ComparedDesign> designs;
};

/// An input of `compare_designs`. Services are matched between designs by name.
struct DesignToCompare {
  std::string name;
  const System* system = nullptr;
  const Topology* topology = nullptr;  ///< for checks against cut sets; may be null
  /// Between imports without objectives, less than a minute a year is no regression.
  bool is_imported = false;
  std::vector<std::string> accepted_findings = {};  ///< a check does not wait for these
  bool judges_own_objectives = false;  ///< those of `topology` replace those of the campaign
};

struct DesignResultView {
  const System& system;
  const Estimates& estimates;
  const BlockMeanSeries& blocks;
  /// Warnings about outages then widen only their part of the failed requests. Other designs keep
  /// the wider interval, which stored studies have exported.
  bool is_imported = false;
};
/// Returns the estimate of `measure` for a service, or nullopt if the design lacks the measure.
std::optional<Estimate> compared_estimate(const Estimates& estimates, std::size_t service,
                                          ComparedMeasure measure);
/// Returns the services of `baseline` that `alternative` lacks, and that cannot be compared.
std::vector<std::string> services_missing_from_alternative(const Topology& baseline,
                                                           const Topology& alternative);
/// Returns the difference in each compared measure between two designs, paired over the blocks that
/// both have. Confidence intervals are widened for downtime and losses that the runs missed, and
/// for sampling warnings.
/// With rare-event sampling, a difference is that of the paired plain runs plus the difference in
/// what they missed, unless the branches are more precise.
std::vector<DesignDifference> compute_measure_differences(const DesignResultView& baseline,
                                                          const DesignResultView& alternative,
                                                          double confidence);

struct CampaignResult;

/// A design that `simulate` has run with `Campaign::keeps_block_means`.
struct SimulatedVersion {
  std::string name;
  const System& system;
  const CampaignResult& result;
};
/// Compares two designs that were simulated separately, with the same seed.
Comparison compare_results(const SimulatedVersion& baseline, const SimulatedVersion& alternative);

/// Simulates each design as `simulate` does. All have the same seed, so components with the same
/// name get the same random numbers. Confidence intervals are paired-t intervals with blocks as
/// replications (Law, "Simulation Modeling and Analysis", 2015, section 10.2.1). So a fixed number
/// of runs is rounded up to whole blocks, and a slow design gets at least `kRunsPerBlock` runs.
/// After an interrupt, a design may have none.
///
/// `progress` receives the fraction of the plain runs that are done. With a `margin`, sampling
/// continues until `judge_regression` decides, for up to a minute of estimated CPU time.
Comparison compare_designs(const std::vector<DesignToCompare>& designs, const Campaign& campaign,
                           const std::function<void(double share)>& progress = {},
                           std::optional<double> margin = {});

}  // namespace nines
