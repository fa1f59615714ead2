// Accumulates the simulated blocks of one design, and decides when the design has enough.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "studies/incidents/single_events.hpp"
#include "studies/run/compare.hpp"
#include "studies/study/block_scheduler.hpp"
#include "studies/study/design_cache.hpp"

namespace nines {

/// The results of one design so far. Blocks may arrive in any order, but are merged in index order.
class DesignResultAccumulator {
 public:
  explicit DesignResultAccumulator(std::shared_ptr<const CompiledDesign> compiled_design);
  /// Creates a result with no stopping rule; the caller requests the blocks that it needs.
  DesignResultAccumulator(std::shared_ptr<const CompiledDesign> compiled_design,
                          std::uint64_t max_runs);

  /// Buffers `block`, and merges all requested blocks that are now next in order.
  void add_block(const SerializedBlockResult& block);

  void add_stored_blocks(const Store& store, std::uint32_t design);

  const CompiledDesign& compiled_design() const { return *compiled_design_; }
  std::shared_ptr<const CompiledDesign> compiled_design_ptr() const { return compiled_design_; }
  /// Returns the number of plain Monte Carlo blocks merged so far.
  std::uint32_t merged_block_count() const { return monte_carlo_blocks_.merged; }
  const CampaignOutcome& outcome() const { return outcome_; }
  const RunsSummary& summary() const { return outcome_.summary; }
  const BlockMeanSeries& per_block_means() const { return per_block_means_; }
  bool has_figures() const { return summary().runs > 0 || solution_block_.merged > 0; }
  /// Throws `InvalidDesignError` for a design that could not be solved.
  Assessment assessment(EstimateDetail detail = EstimateDetail::all,
                        std::optional<CampaignOutcome> rare_cause_check = {}) const;
  /// See `interim_estimates`.
  Estimates estimates(EstimateDetail detail = EstimateDetail::all) const;
  /// True once the stopping rule is met. The rule is checked only at certain block counts.
  bool is_done() const { return is_done_; }
  StopReason stop_reason() const { return is_done_ ? outcome_.stop_reason : StopReason::interrupt; }
  std::uint32_t max_blocks() const;

  /// Returns up to `block_limit` requested blocks that no worker has been assigned yet, or nullopt.
  std::optional<BlockAssignment> next_assignment(std::uint32_t design, std::uint32_t block_limit);
  bool has_pending_blocks() const {
    return monte_carlo_blocks_.merged < monte_carlo_blocks_.requested ||
           rare_event_blocks_.merged < rare_event_blocks_.requested ||
           typical_blocks_.merged < typical_blocks_.requested ||
           event_trial_block_.merged < event_trial_block_.requested;
  }
  /// Raises the requested Monte Carlo blocks, and rare-event blocks if used, to `total_blocks`.
  void request_blocks_up_to(std::uint32_t total_blocks);
  /// Requests enough rare-event blocks to tell whether rare failures affect the estimates.
  void request_rare_event_check(std::uint32_t min_blocks = 1);
  bool has_started_rare_event_check() const { return has_started_rare_event_check_; }
  /// Requests plain runs while fewer could be repeated with typical values than a default run
  /// repeats. Returns true if it did.
  bool request_runs_to_pair();
  /// Requests the first plain blocks again with typical values, if the design has any.
  void request_typical_runs();
  void request_event_trials() { event_trial_block_.requested = 1; }
  const std::optional<SingleEvents>& single_events() const { return single_events_; }
  /// Requests as many rare-event blocks as Monte Carlo blocks, and uses them in `per_block_means`.
  void use_rare_event_sampling();
  bool uses_rare_event_sampling() const { return uses_rare_event_sampling_; }

 private:
  /// Counts the blocks of one kind, numbered from `first_block`.
  struct BlockCounters {
    std::uint32_t first_block = 0;
    std::uint32_t merged = 0;
    std::uint32_t assigned = 0;
    std::uint32_t requested = 0;
  };
  std::shared_ptr<const RunsSummary> pop_next_block(BlockCounters& sequence);
  void add_rare_event_block(const RunsSummary& block);
  void merge_ready_blocks();
  void merge_all_blocks_of(const StoredDesignMetadata& stored, bool has_rare_event_blocks);
  void apply_stopping_rule();
  void apply_monte_carlo_stopping_rule();

  std::shared_ptr<const CompiledDesign> compiled_design_;
  std::uint64_t max_runs_;
  bool applies_stopping_rule_ = false;
  CampaignOutcome outcome_;
  BlockMeanSeries per_block_means_;
  BlockCounters monte_carlo_blocks_;
  BlockCounters rare_event_blocks_{.first_block = kFirstRareEventBlock};
  BlockCounters typical_blocks_{.first_block = kFirstTypicalBlock};
  BlockCounters event_trial_block_{.first_block = kEventTrialBlock};
  BlockCounters solution_block_{.first_block = kSolutionBlock};
  std::optional<SingleEvents> single_events_;
  std::optional<RunsSummary> paired_runs_;  ///< the plain runs that `typical_runs_` repeats
  std::optional<RunsSummary> typical_runs_;
  std::map<std::uint32_t, SerializedBlockResult> unmerged_blocks_;
  bool has_started_rare_event_check_ = false;
  bool uses_rare_event_sampling_ = false;
  bool is_done_ = false;
};

}  // namespace nines
