// The driver of one design. It asks for blocks, accepts them from threads, MPI ranks or a store,
// and assesses what it has. Every command simulates through it: `run` with one driver, and a study,
// comparison, review or plan with several. runner.hpp gets the blocks that drivers ask for.
//
// Invariants:
//  - Blocks may arrive in any order, but each kind is merged in order, and only once requested.
//  - It decides only when all requested plain and rare-event blocks are merged. So its results
//    depend neither on the number of workers nor on blocks that were simulated ahead of need.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>

#include "studies/simulation/run/block_simulator.hpp"
#include "studies/simulation/run/compare.hpp"

namespace nines {

class DesignDriver {
 public:
  /// What one value of `block_means` averages.
  enum class Replication : std::uint8_t {
    none,
    of_64_runs,  ///< `kRunsPerBlock`
    of_block,    ///< fewer runs, if the design's layout says so
  };
  /// Requests nothing yet.
  explicit DesignDriver(DesignPtr design, Replication replication = Replication::of_64_runs);

  /// `on_progress` is called after every `kRunsPerBlock` plain runs and every rare-event block.
  void set_progress_callback(std::function<void(const Progress&)> on_progress) {
    on_progress_ = std::move(on_progress);
  }

  // ---- Requests. A request for less than there is does nothing.

  /// Requests plain runs and rare-event sampling until the rules of stopping.hpp are met.
  void follow_stopping_rules();
  /// Requests the trials of events and the runs with typical values that the campaign calls for.
  void request_caveats();
  /// If the campaign has no rare-event sampling, requests a short round of it after the plain runs.
  /// It shows what they missed, and changes no estimate. See `should_check_for_rare_causes`.
  void request_rare_cause_check();
  /// Requests the plain runs whose numbers are below `end`; see `RunLayout`.
  void request_plain_runs(std::uint64_t end);
  /// Requests `total` blocks, and further ones for up to `coverage_cpu_s` until every rare cause
  /// has been tried. In that case, implies `allow_for_rare_causes`.
  void request_rare_event_blocks(std::uint64_t total, double coverage_cpu_s = 0.0);
  /// Makes upper confidence limits allow for the rare causes that have not been tried.
  void allow_for_rare_causes() { outcome_.needs_rare_cause_check = true; }
  /// Requests the first plain runs again with typical values, if the design has any.
  void request_typical_runs();
  void request_event_trials();
  /// See `simulate_earlier_stages`.
  void set_earlier_stages(std::vector<StageFigures> stages) { earlier_stages_ = std::move(stages); }
  bool lacks_earlier_stages() const {
    return !earlier_stages_ && design_->topology && !design_->topology->earlier_stages.empty();
  }

  // ---- Blocks

  bool has_pending_blocks() const;
  /// Returns up to `max_blocks` requested blocks that no worker has yet, or nullopt.
  std::optional<BlockAssignment> next_assignment(std::uint32_t design_index,
                                                 std::uint32_t max_blocks);
  /// Returns the first rare-event block, if it is likely to be requested later. It takes long,
  /// because its worker plans the sampling, so it should start early.
  std::optional<BlockAssignment> early_assignment(std::uint32_t design_index);
  /// Returns a block for an idle worker: a rare-event block that may have to wait for the plan of
  /// the sampling, or one of the `depth` blocks that follow the requested ones.
  std::optional<BlockAssignment> speculative_assignment(std::uint32_t design_index,
                                                        std::uint32_t depth);
  void add_block(const BlockResult& block);
  /// Withdraws all requests and assignments. `reason` counts only if sampling was not finished.
  void stop(StopReason reason);
  /// Calls `add_blocks`, and merges every block in order, requested or not: another version chose
  /// them by its own rules. Then stops.
  void adopt_blocks(const std::function<void()>& add_blocks, StopReason reason);

  // ---- Results so far

  const CompiledDesign& design() const { return *design_; }
  const DesignPtr& design_ptr() const { return design_; }
  const CampaignOutcome& outcome() const { return outcome_; }
  const RunsSummary& summary() const { return outcome_.summary; }
  const BlockMeanSeries& block_means() const { return block_means_; }
  /// Makes `block_means` give those of rare-event sampling once there are any.
  void prefer_rare_event_blocks() { block_means_.prefer_rare_event_blocks(); }
  bool has_requested_rare_events() const;
  bool has_figures() const { return summary().runs > 0 || solution_.has_value(); }
  const std::optional<SingleEvents>& single_events() const { return single_events_; }
  /// The plain runs that typical values repeat; nullopt until there are enough, or they are needed.
  const std::optional<RunsSummary>& paired_runs() const { return paired_runs_; }
  /// Null until all of `paired_runs` have been repeated.
  const RunsSummary* typical_runs() const;
  /// If no check for rare causes has run, uses `assumed_check` as its result. Throws
  /// `InvalidDesignError` for a design that could not be solved.
  Assessment assessment(EstimateDetail detail = EstimateDetail::all,
                        const std::optional<CampaignOutcome>& assumed_check = {}) const;

 private:
  /// Counts the blocks of one kind, which are numbered from `first_block`.
  struct BlockSequence {
    std::uint32_t first_block = 0;
    std::uint32_t merged = 0;
    std::uint32_t assigned = 0;
    std::uint32_t requested = 0;

    bool is_pending() const { return merged < requested; }
  };
  std::optional<BlockAssignment> assign(BlockSequence& sequence, std::uint32_t end,
                                        std::uint32_t design_index, std::uint32_t max_blocks);
  std::optional<BlockResult> pop_next_block(BlockSequence& sequence);
  void merge_ready_blocks();
  bool merge_next_block();
  void add_plain_block(const RunsSummary& block);
  void merge_runs(const RunsSummary& runs);
  void add_rare_event_block(const RunsSummary& block);
  void keep_paired_runs(RunsSummary runs);
  void pair_runs();
  void report_progress(std::optional<std::uint64_t> rare_event_runs) const;
  void request_next_blocks();
  void take_next_step();
  CampaignOutcome& sampled_outcome() { return check_ ? *check_ : outcome_; }

  DesignPtr design_;
  Replication replication_;
  std::function<void(const Progress&)> on_progress_;
  bool follows_stopping_rules_ = false;
  bool wants_check_ = false;
  bool wants_typical_runs_ = false;  ///< as soon as the paired runs are known
  bool is_cut_short_ = false;        ///< the last plain block lacks some of its runs
  double coverage_cpu_s_ = 0.0;

  BlockSequence plain_;
  BlockSequence rare_events_{.first_block = kFirstRareEventBlock};
  BlockSequence typical_{.first_block = kFirstTypicalBlock};
  BlockSequence single_block_;  ///< the trials of events, or the solution
  std::map<std::uint32_t, BlockResult> unmerged_blocks_;

  CampaignOutcome outcome_;
  std::optional<RunsSummary> latest_runs_;  ///< of short blocks, until they fill `kRunsPerBlock`
  std::optional<CampaignOutcome> check_;    ///< `outcome_`, with the check for rare causes
  BlockMeanSeries block_means_;
  std::optional<RunsSummary> paired_runs_;
  std::uint32_t paired_block_count_ = 0;
  std::optional<RunsSummary> typical_runs_;
  std::optional<SingleEvents> single_events_;
  std::optional<std::string> solution_;
  std::optional<std::vector<StageFigures>> earlier_stages_;
};

}  // namespace nines
