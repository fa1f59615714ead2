#include "studies/sweeps/study_scheduler.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "studies/sweeps/stored_design.hpp"
#include "studies/sweeps/study_estimates.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kBlocksPerStripe = 16;  // consecutive blocks that go to the same shard

}  // namespace

StudyScheduler::StudyScheduler(
    DesignCache& designs, Store* store, const StoreShard& shard,
    std::function<void(const StudyProgress&)> on_progress,
    std::function<void(std::size_t, std::unique_ptr<DesignDriver>)> on_design_done)
    : designs_(designs), store_(store), shard_(shard), on_design_done_(std::move(on_design_done)) {
  const Campaign& campaign = designs_.study().campaign;
  design_states_.resize(designs_.size());
  max_blocks_per_design_ = campaign.effort == Effort::standard
                               ? kFirstRareEventBlock
                               : RunLayout{campaign.runs}.blocks_before(campaign.runs);
  // If the number of runs depends on their results, one shard must simulate the whole design.
  const bool has_run_count =
      campaign.effort == Effort::fixed_runs && !campaign.precision && !designs_.study().solved_form;
  is_sharded_by_block_ = shard_.count > 1 && has_run_count;
  std::uint64_t total_blocks = 0;
  for (std::uint32_t d = 0; d < design_states_.size(); ++d) {
    for (std::uint32_t b = 0; is_sharded_by_block_ && b < max_blocks_per_design_; ++b) {
      design_states_[d].blocks_left += is_in_shard(d, b) ? 1 : 0;
    }
    if (is_sharded_by_block_) total_blocks += design_states_[d].blocks_left;
    design_states_[d].is_done =
        is_sharded_by_block_ ? design_states_[d].blocks_left == 0 : !is_in_shard(d, 0);
    progress_.total_designs += design_states_[d].is_done ? 0 : 1;
  }
  if (!is_sharded_by_block_)
    total_blocks = std::uint64_t{max_blocks_per_design_} * progress_.total_designs;
  if (has_run_count) progress_.total_blocks = total_blocks;
  // Count the stored results now, so that a status query needs no simulation.
  for (const StoredDesignMetadata& stored :
       store_ != nullptr ? store_->designs() : std::vector<StoredDesignMetadata>()) {
    if (stored.index >= design_states_.size() || design_states_[stored.index].is_done) continue;
    if (stored.stop_reason) {
      add_finished_design_to_progress(stored.index);
    } else if (!stored.simulator_versions.empty()) {
      start_design(stored.index);
    }
  }
  // Set the callback last, so that the ETA does not count stored blocks as just simulated.
  on_progress_ = std::move(on_progress);
  if (on_progress_ && progress_.blocks_done > 0) on_progress_(progress_);
}

/// Assigns stripes of blocks round-robin if the number of runs is fixed, so that many shards can
/// share few designs. Otherwise assigns whole designs.
bool StudyScheduler::is_in_shard(std::uint32_t design, std::uint32_t block) const {
  const std::uint32_t stripe = is_sharded_by_block_ ? design + block / kBlocksPerStripe : design;
  return stripe % shard_.count == shard_.number - 1;
}

void StudyScheduler::start_design(std::uint32_t d) {
  DesignProgress& design = design_states_[d];
  design.is_started = true;
  try {
    const DesignPtr& compiled = design.compiled = designs_.get(d);
    if (!is_sharded_by_block_) {
      design.result = std::make_unique<DesignDriver>(compiled);
    } else if (is_in_shard(d, 0) && wants_event_trials(compiled->campaign) &&
               (store_ == nullptr || !store_->find_block(d, kEventTrialBlock))) {
      design.must_assign_event_trials = true;
      ++design.blocks_left;
    }
  } catch (const InvalidDesignError&) {
    skip_invalid_design(d);
    return;
  }
  if (design.result && store_ == nullptr) start_study_design(*design.result);
  if (store_ == nullptr) return;
  if (design.result) resume_study_design(*design.result, *store_, d);
  store_->for_each_block(d, [&](const BlockResult& block) {
    if (block.block_index >= max_blocks_per_design_) return;
    design.is_block_stored.resize(
        std::max<std::size_t>(design.is_block_stored.size(), block.block_index + 1));
    design.is_block_stored[block.block_index] = true;
    if (!is_in_shard(d, block.block_index)) return;  // kept from before the study was edited
    ++progress_.blocks_done;
    progress_.runs_done += block.runs;
    if (is_sharded_by_block_) --design.blocks_left;
  });
  if (design.result ? !design.result->has_pending_blocks() : design.blocks_left == 0)
    finish_design(d);
}

/// Trusts the store's mark that a design is finished, even if this version would simulate more.
void StudyScheduler::add_finished_design_to_progress(std::uint32_t d) {
  const std::vector<StoredBlockMetadata> blocks = store_->list_blocks(d);
  if (blocks.empty()) return skip_invalid_design(d);
  for (const StoredBlockMetadata& block : blocks) {
    if (block.index >= max_blocks_per_design_) continue;
    ++progress_.blocks_done;
    progress_.runs_done += block.runs;
  }
  finish_design(d);
}

/// Finishes an invalid design with no runs. The other designs continue.
void StudyScheduler::skip_invalid_design(std::uint32_t d) {
  if (progress_.total_blocks) {
    *progress_.total_blocks -=
        is_sharded_by_block_ ? design_states_[d].blocks_left : max_blocks_per_design_;
  }
  if (store_ != nullptr && store_->is_writable()) store_->finish_design(d, "does not work", {});
  finish_design(d);
}

void StudyScheduler::finish_design(std::uint32_t d) {
  DesignProgress& design = design_states_[d];
  design.is_done = true;
  ++progress_.designs_done;
  if (design.result && store_ != nullptr && store_->is_writable()) {
    const char* reason = designs_.study().solved_form ? "solved"
                         : design.result->outcome().stop_reason == StopReason::precision
                             ? "precision"
                             : "runs";
    try {
      if (!designs_.study().solved_form)
        simulate_earlier_stages(*design.result, design.result->design().campaign);
      store_->finish_design(d, reason, rows_to_store(designs_, *design.result));
    } catch (const InvalidDesignError&) {
      store_->finish_design(d, "does not work", {});
    }
  }
  if (design.result && on_design_done_) on_design_done_(d, std::move(design.result));
  design.result.reset();
  design.compiled = nullptr;
  design.is_block_stored.clear();
  while (first_unfinished_design_ < design_states_.size() &&
         design_states_[first_unfinished_design_].is_done)
    ++first_unfinished_design_;
  if (on_progress_) on_progress_(progress_);
}

std::optional<BlockAssignment> StudyScheduler::next_assignment(std::uint32_t max_blocks) {
  for (std::uint32_t d = static_cast<std::uint32_t>(first_unfinished_design_);
       d < design_states_.size(); ++d) {
    DesignProgress& design = design_states_[d];
    if (!design.is_started && !design.is_done) start_design(d);
    if (design.is_done) continue;
    if (design.result) {
      if (const auto assignment = design.result->next_assignment(d, max_blocks)) return assignment;
      continue;
    }
    if (std::exchange(design.must_assign_event_trials, false))
      return BlockAssignment{design.compiled, d, kEventTrialBlock, 1};
    const std::uint32_t limit = max_blocks_per_design_;
    const auto is_needed = [&](std::uint32_t block) {
      const bool is_stored = block < design.is_block_stored.size() && design.is_block_stored[block];
      return !is_stored && is_in_shard(d, block);
    };
    while (design.next_block < limit && !is_needed(design.next_block)) ++design.next_block;
    if (design.next_block >= limit) continue;
    BlockAssignment assignment{design.compiled, d, design.next_block, 0};
    while (design.next_block < limit && assignment.block_count < max_blocks &&
           is_needed(design.next_block)) {
      ++design.next_block;
      ++assignment.block_count;
    }
    return assignment;
  }
  return std::nullopt;
}

void StudyScheduler::accept_simulated_blocks(std::vector<BlockResult> blocks) {
  if (store_ != nullptr) store_->add_blocks(blocks);
  const std::uint32_t d = blocks.front().design_index;
  DesignProgress& design = design_states_[d];
  CHECK(design.is_started && !design.is_done, "block of design {}", d);
  for (const BlockResult& block : blocks) {
    progress_.blocks_done += block.block_index < kFirstRareEventBlock ? 1 : 0;
    progress_.runs_done += block.runs;
    if (design.result) {
      design.result->add_block(block);
    } else {
      --design.blocks_left;
    }
  }
  if (design.result ? !design.result->has_pending_blocks() : design.blocks_left == 0) {
    finish_design(d);
  } else if (on_progress_) {
    on_progress_(progress_);
  }
}

}  // namespace nines
