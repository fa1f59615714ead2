// VariantRuns: simulates variants of an imported configuration, each with a different set of
// changes, under common random numbers. Run i has the same failures in every variant, so savings
// are estimated from differences between paired runs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "studies/estimate/campaign.hpp"
#include "studies/review/review.hpp"
#include "studies/review/unseen_outages.hpp"

namespace nines {

/// Returns the mean of `before[i] - after[i]` over the runs that both series have, at least two.
/// The confidence interval allows for skew, and for rare outages that the runs have missed and that
/// add up to `unseen_s` to the mean of either series.
Estimate estimate_paired_saving(const std::vector<double>& before, const std::vector<double>& after,
                                double unseen_s, double confidence);

class VariantRuns {
 public:
  using ChangeIds = std::vector<std::string>;
  using VariantId = std::size_t;
  static constexpr VariantId kOriginal = 0;  ///< the files as they are

  /// Loads the original. Throws std::invalid_argument if it is invalid. `on_runs_merged` is called
  /// often during `extend`. The first two arguments must outlive this object.
  VariantRuns(const ImportResult& imported, const ReviewOptions& options,
              std::function<void()> on_runs_merged);

  /// Loads, in parallel, the variants that are new. Returns one id for each set of changes.
  std::vector<VariantId> load(const std::vector<ChangeIds>& change_sets);
  /// Simulates each valid variant until it has the given number of runs, or until interrupted.
  void extend(const std::map<VariantId, std::uint64_t>& run_counts);
  bool is_interrupted() const { return options_.interrupted != nullptr && *options_.interrupted; }

  const std::vector<std::string>& entry_names() const { return entry_names_; }
  /// Returns why the variant is invalid, or an empty string.
  const std::string& error(VariantId id) const { return variants_[id].error; }
  const LazilyCompiledTopology& topology(VariantId id) const { return *variants_[id].topology; }
  std::uint64_t runs(VariantId id) const { return variants_[id].summary.runs; }
  /// True if the variant has enough runs for the two estimates below.
  bool is_measured(VariantId id) const { return runs(id) >= 2; }
  Estimate failed_s(VariantId id, std::size_t entry) const { return variants_[id].failed_s[entry]; }
  std::optional<Estimate> lost_writes(VariantId id) const { return variants_[id].lost_writes; }
  Estimate saved_s(VariantId before, VariantId after, std::size_t entry) const;

  /// CPU times are estimated from event counts, so they are the same on every machine.
  double cpu_per_run_s(VariantId id) const;
  double total_cpu_s() const;

 private:
  struct Variant {
    ChangeIds change_ids = {};
    LazilyCompiledTopologyPtr topology = {};  ///< null if invalid, or if loading was interrupted
    std::string error = {};
    WarmUp warm_up = {};
    std::vector<std::size_t> service_of_entry = {};
    RunsSummary summary = {};
    std::vector<std::vector<double>> failed_s_by_run = {};  ///< by entry, then by run
    std::vector<Estimate> failed_s = {};                    ///< by entry
    std::optional<Estimate> lost_writes = {};
    UnseenOutageBound unseen_outages = {};
  };
  void load_variant(Variant& variant) const;
  void match_entries(Variant& variant) const;
  static void add_runs(const RunsSummary& block, Variant& variant);
  void update_estimates(Variant& variant) const;

  const ImportResult& imported_;
  const ReviewOptions& options_;
  std::function<void()> on_runs_merged_;
  Campaign campaign_;
  std::vector<std::string> entry_names_;
  std::deque<Variant> variants_;
};

}  // namespace nines
