#include "studies/study/study_leader.hpp"

#include <algorithm>

#include "engine/base/check.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kStretch = 16;  // blocks that a shard has one after the other

}  // namespace

StudyLeader::StudyLeader(CompiledDesigns& designs, Store* store, const Shard& shard,
                         std::function<void(const StudyProgress&)> progress,
                         std::function<void(std::size_t, std::unique_ptr<DesignResult>)> done)
    : designs_(designs), store_(store), shard_(shard), done_(std::move(done)) {
  const Campaign& campaign = designs_.study().campaign;
  states_.resize(designs_.size());
  blocks_of_design_ =
      static_cast<std::uint32_t>((campaign.runs + kRunsPerBlock - 1) / kRunsPerBlock);
  // Where the number of runs hangs on what they say, a design is whole or not there at all.
  by_block_ = shard_.of > 1 && !campaign.precision && !samples_rare_events(campaign.sampling);
  std::uint64_t at_most = 0;
  for (std::uint32_t d = 0; d < states_.size(); ++d) {
    for (std::uint32_t b = 0; by_block_ && b < blocks_of_design_; ++b) {
      states_[d].left += ours(d, b) ? 1 : 0;
    }
    if (by_block_) at_most += states_[d].left;
    states_[d].done = by_block_ ? states_[d].left == 0 : !ours(d, 0);
    progress_.designs += states_[d].done ? 0 : 1;
  }
  if (!by_block_) at_most = std::uint64_t{blocks_of_design_} * progress_.designs;
  if (!campaign.precision) progress_.blocks_at_most = at_most;
  // What is there already counts at once, so that who has only to look need not wait.
  for (const StoredDesign& stored :
       store_ != nullptr ? store_->designs() : std::vector<StoredDesign>()) {
    if (stored.number >= states_.size() || states_[stored.number].done) continue;
    if (stored.stopped_by) {
      count_finished(stored.number);
    } else if (!stored.simulator.empty()) {
      begin(stored.number);
    }
  }
  // The first progress that is told has all stored blocks: the time that is left is reckoned from
  // there.
  tell_ = std::move(progress);
  if (tell_ && progress_.blocks_done > 0) tell_(progress_);
}

/// A study with a fixed number of runs is parted by stretches of blocks, so that many shards share
/// few designs; else by designs.
bool StudyLeader::ours(std::uint32_t design, std::uint32_t block) const {
  const std::uint32_t number = by_block_ ? design + block / kStretch : design;
  return number % shard_.of == shard_.i - 1;
}

void StudyLeader::begin(std::uint32_t d) {
  Design& design = states_[d];
  design.begun = true;
  try {
    auto compiled = designs_.get(d);
    if (!by_block_) design.result = std::make_unique<DesignResult>(std::move(compiled));
  } catch (const BadDesign&) {
    leave_out(d);
    return;
  }
  if (store_ == nullptr) return;
  if (design.result) design.result->add_all(*store_, d);
  store_->blocks_of(d, [&](const StoredBlock& block) {
    if (block.block >= blocks_of_design_) return;
    design.there.resize(std::max<std::size_t>(design.there.size(), block.block + 1));
    design.there[block.block] = true;
    ++progress_.blocks_done;
    progress_.runs_done += block.runs;
    if (by_block_) design.left -= ours(d, block.block) ? 1 : 0;
  });
  if (design.result ? design.result->done() : design.left == 0) finish(d);
}

/// A design that the store has as finished stays so, even if this release would stop it later.
void StudyLeader::count_finished(std::uint32_t d) {
  const std::vector<BlockInfo> blocks = store_->list_blocks(d);
  if (blocks.empty()) return leave_out(d);
  for (const BlockInfo& block : blocks) {
    if (block.block >= blocks_of_design_) continue;
    ++progress_.blocks_done;
    progress_.runs_done += block.runs;
  }
  finish(d);
}

/// A design that does not work has no runs. The others go on.
void StudyLeader::leave_out(std::uint32_t d) {
  if (progress_.blocks_at_most) {
    *progress_.blocks_at_most -= by_block_ ? states_[d].left : blocks_of_design_;
  }
  if (store_ != nullptr && store_->is_writable()) store_->finish(d, "does not work", {});
  finish(d);
}

void StudyLeader::finish(std::uint32_t d) {
  Design& design = states_[d];
  design.done = true;
  ++progress_.designs_done;
  if (design.result && store_ != nullptr && store_->is_writable()) {
    const char* why = design.result->stopped_by() == StoppedBy::precision ? "precision" : "runs";
    store_->finish(d, why, figures_of(design.result->estimates()));
  }
  if (design.result && done_) done_(d, std::move(design.result));
  design.result.reset();
  design.there.clear();
  while (first_open_ < states_.size() && states_[first_open_].done) ++first_open_;
  if (tell_) tell_(progress_);
}

std::optional<Assignment> StudyLeader::assign(std::uint32_t at_most) {
  for (std::uint32_t d = static_cast<std::uint32_t>(first_open_); d < states_.size(); ++d) {
    Design& design = states_[d];
    if (!design.begun && !design.done) begin(d);
    if (design.done) continue;
    if (design.result) {
      if (const auto assignment = design.result->assign(d, at_most)) return assignment;
      continue;
    }
    const std::uint32_t limit = blocks_of_design_;
    const auto to_do = [&](std::uint32_t block) {
      const bool there = block < design.there.size() && design.there[block];
      return !there && ours(d, block);
    };
    while (design.next < limit && !to_do(design.next)) ++design.next;
    if (design.next >= limit) continue;
    Assignment assignment{d, design.next, 0};
    while (design.next < limit && assignment.blocks < at_most && to_do(design.next)) {
      ++design.next;
      ++assignment.blocks;
    }
    return assignment;
  }
  return std::nullopt;
}

void StudyLeader::take(std::vector<StoredBlock> blocks) {
  if (blocks.empty()) return;
  if (store_ != nullptr) store_->add(blocks);
  const std::uint32_t d = blocks.front().design;
  Design& design = states_[d];
  CHECK(design.begun && !design.done, "block of design {}", d);
  for (const StoredBlock& block : blocks) {
    progress_.blocks_done += block.block < kFirstBranchBlock ? 1 : 0;
    progress_.runs_done += block.runs;
    if (design.result) {
      design.result->add(block);
    } else {
      --design.left;
    }
  }
  if (design.result ? design.result->done() : design.left == 0) {
    finish(d);
  } else if (tell_) {
    tell_(progress_);
  }
}

}  // namespace nines
