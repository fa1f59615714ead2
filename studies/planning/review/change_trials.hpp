// Loads a configuration with different sets of changes, and decides how much to
// simulate each: enough for whole minutes or a few percent, as far as a budget allows.
#pragma once

#include <map>
#include <set>

#include "studies/planning/review/review.hpp"

namespace nines {

using ChangeIds = std::vector<std::string>;
using VariantId = std::size_t;
inline constexpr VariantId kOriginalVariant = 0;  ///< the files as they are

/// Two variants whose difference is to be estimated.
struct VariantPair {
  VariantId before = kOriginalVariant;
  VariantId after = kOriginalVariant;
  auto operator<=>(const VariantPair&) const = default;
};

/// What the second variant of a pair saves a year, from equally many runs of both.
struct Savings {
  std::vector<Estimate> failed_s = {};  ///< by entry; empty if not measured
  Estimate lost_writes = {0.0, 0.0, 0.0};
};

enum class RefinementGoal : unsigned char { savings, totals };

class ChangeTrials {
 public:
  /// Throws std::invalid_argument if the original is invalid. The arguments must outlive this
  /// object.
  ChangeTrials(const ImportResult& imported, const ReviewOptions& options,
               const OnReviewProgress& on_progress);

  /// Loads, in parallel, the variants that are new. Returns one id for each set of changes.
  std::vector<VariantId> load(const std::vector<ChangeIds>& change_sets);
  /// Measures the valid pairs, and refines them until each is precise, `total_cpu_s` reaches
  /// `cpu_limit_s`, or the review is interrupted.
  void measure(std::vector<VariantPair> pairs, RefinementGoal goal, double cpu_limit_s);

  bool is_interrupted() const { return options_.workers.is_interrupted(); }
  const std::vector<std::string>& entry_names() const { return entry_names_; }
  /// Returns why the variant is invalid, or an empty string.
  const std::string& error(VariantId id) const { return variants_[id].error; }
  const ChangeIds& change_ids(VariantId id) const { return variants_[id].change_ids; }
  const LazilyCompiledTopology& topology(VariantId id) const { return *variants_[id].topology; }
  LazilyCompiledTopologyPtr shared_topology(VariantId id) const { return variants_[id].topology; }
  std::uint64_t runs(VariantId id) const {
    return variants_[id].topology ? outcome(id).summary.runs : 0;
  }
  bool is_measured(VariantId id) const { return runs(id) >= 2; }
  Savings savings(VariantPair pair) const {
    return savings_.contains(pair) ? savings_.at(pair) : Savings{};
  }

  // These need a variant that is measured.
  const Assessment& assessment(VariantId id) const;
  Assessment assess_original_with_typical_values();
  const ServiceEstimates& service(VariantId id, std::size_t entry) const;
  Estimate failed_s(VariantId id, std::size_t entry) const;
  std::optional<Estimate> lost_writes(VariantId id) const {
    return total_lost_writes(assessment(id));
  }

  /// CPU times are estimated from event counts, so they are the same on every machine.
  double total_cpu_s() const;
  double budget_s() const { return budget_s_; }

 private:
  struct Variant {
    ChangeIds change_ids = {};
    LazilyCompiledTopologyPtr topology = {};  ///< null if invalid, or if loading was interrupted
    std::string error = {};
    std::unique_ptr<DesignDriver> driver = {};            ///< null without a topology
    mutable std::unique_ptr<Assessment> assessment = {};  ///< of all blocks so far, once needed
  };

  const CampaignOutcome& outcome(VariantId id) const { return variants_[id].driver->outcome(); }
  void load_variant(Variant& variant) const;
  void add_driver(Variant& variant) const;
  void simulate(const std::set<VariantId>& ids);
  void extend(const std::set<VariantId>& ids, std::uint64_t total_runs);
  bool refine(const std::set<VariantId>& ids, double cpu_left_s);
  Savings estimate_savings(VariantPair pair) const;
  bool is_precise(VariantPair pair, RefinementGoal goal) const;

  const ImportResult& imported_;
  const ReviewOptions& options_;
  std::vector<std::string> entry_names_;
  std::vector<Variant> variants_;
  const OnReviewProgress& on_progress_;
  Campaign campaign_;
  std::uint32_t runs_per_block_ = kRunsPerBlock;
  std::map<VariantPair, Savings> savings_;
  double budget_s_ = 0.0;
  double cpu_to_plan_s_ = 0.0;  ///< the rare-event sampling of one variant
  std::uint64_t first_runs_ = 0;
};

}  // namespace nines
