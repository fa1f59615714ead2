// Accumulates the simulated blocks of one design, and decides when the design has enough.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "studies/run/compare.hpp"
#include "studies/study/block_scheduler.hpp"
#include "studies/study/compiled.hpp"

namespace nines {

/// The results of one design so far. Blocks may arrive in any order, but are merged in index order.
class DesignResult {
 public:
  explicit DesignResult(std::shared_ptr<const CompiledDesign> compiled);
  /// Creates a result with no stopping rule; the caller requests the blocks that it needs.
  DesignResult(std::shared_ptr<const CompiledDesign> compiled, std::uint64_t max_runs);

  /// Buffers `block`, and merges all requested blocks that are now next in order.
  void add_block(const StoredBlock& block);

  void add_stored_blocks(const Store& store, std::uint32_t design);

  const CompiledDesign& compiled() const { return *compiled_; }
  std::shared_ptr<const CompiledDesign> compiled_shared() const { return compiled_; }
  /// Returns the number of plain blocks merged so far.
  std::uint32_t merged_blocks() const { return plain_blocks_.merged; }
  const CampaignOutcome& outcome() const { return outcome_; }
  const RunsSummary& summary() const { return outcome_.summary; }
  const BlockSeries& series() const { return series_; }
  Estimates estimates(Detail detail = Detail::all) const;
  /// True once the stopping rule is met. It is checked at the counts of `next_precision_check`.
  bool is_done() const { return is_done_; }
  StopReason stop_reason() const { return is_done_ ? outcome_.stop_reason : StopReason::interrupt; }
  std::uint32_t max_blocks() const;

  /// Returns up to `block_limit` requested blocks that no worker has been assigned yet, or nullopt.
  std::optional<Assignment> next_assignment(std::uint32_t design, std::uint32_t block_limit);
  bool has_pending_blocks() const {
    return plain_blocks_.merged < plain_blocks_.requested ||
           branch_blocks_.merged < branch_blocks_.requested;
  }
  /// Raises the target to `total_blocks` plain blocks and, after `follow_branches`, branch blocks.
  void request_blocks(std::uint32_t total_blocks);
  /// Requests branch blocks until rare-event sampling has checked the rare causes of harm.
  void check_rare_causes();
  bool has_started_rare_check() const { return has_started_rare_check_; }
  /// Makes `series()` use the branch blocks, whose number then keeps up with the plain blocks.
  void follow_branches();
  bool follows_branches() const { return follows_branches_; }

 private:
  /// Block counts of one kind (plain or branch). Its blocks are numbered from `first_block`.
  struct BlockSequence {
    std::uint32_t first_block = 0;
    std::uint32_t merged = 0;
    std::uint32_t assigned = 0;
    std::uint32_t requested = 0;
  };
  std::shared_ptr<const RunsSummary> pop_next_block(BlockSequence& sequence);
  void add_branch_block(const RunsSummary& block);
  void merge_ready_blocks();
  void apply_stopping_rule();
  void apply_plain_stopping_rule();

  std::shared_ptr<const CompiledDesign> compiled_;
  std::uint64_t max_runs_;
  bool applies_stopping_rule_ = false;
  CampaignOutcome outcome_;
  BlockSeries series_;
  BlockSequence plain_blocks_;
  BlockSequence branch_blocks_{.first_block = kFirstBranchBlock};
  std::map<std::uint32_t, StoredBlock> unmerged_blocks_;
  bool has_started_rare_check_ = false;
  bool follows_branches_ = false;
  bool is_done_ = false;
};

}  // namespace nines
