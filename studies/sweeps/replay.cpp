#include "studies/sweeps/replay.hpp"

#include <algorithm>
#include <future>
#include <map>
#include <mutex>
#include <stdexcept>

#include "engine/platform/resources.hpp"
#include "models/measures/summary_bytes.hpp"
#include "studies/simulation/version/version.hpp"

namespace nines {
namespace {

/// Number of Monte Carlo blocks to compare between two builds. One is not enough, because a changed
/// rate of a rare failure leaves many blocks unchanged.
constexpr std::size_t kBlocksComparedAcrossBuilds = 8;

std::vector<BlockResult> blocks_to_replay(const StoredDesignLocation& results,
                                          const StoredDesignMetadata& design) {
  std::vector<StoredBlockMetadata> stored = results.store.list_blocks(design.index);
  std::ranges::sort(stored, std::greater{},
                    [](const StoredBlockMetadata& b) { return std::pair(b.size_bytes, b.index); });
  const bool is_this_build = design.last_build_id == build_id();
  // By the first index of each kind of block: how many more to replay.
  std::map<std::uint32_t, std::size_t, std::greater<>> left_by_kind{
      {0, is_this_build ? 1 : kBlocksComparedAcrossBuilds},
      {kFirstRareEventBlock, 1},
      {kFirstTypicalBlock, 1},
      {kEventTrialBlock, is_this_build ? 0 : 1}};
  std::vector<BlockResult> blocks;
  for (const StoredBlockMetadata& info : stored) {
    std::size_t& left = left_by_kind.lower_bound(info.index)->second;
    if (left == 0 || (results.block_filter && !results.block_filter(info))) continue;
    --left;
    blocks.push_back(results.store.find_block(design.index, info.index).value());
  }
  return blocks;
}

std::optional<RunsSummary> summary_unless_corrupt(const BlockResult& block) {
  try {
    return deserialize_summary(block.serialized_summary);
  } catch (const std::runtime_error&) {
    return std::nullopt;
  }
}

bool replay_matches_stored_block(DesignCache& designs, std::uint32_t design,
                                 const BlockResult& stored, const std::atomic<bool>& interrupted) {
  try {
    const std::vector<BlockResult> replayed = LocalSimulator().simulate(
        {designs.get(design), design, stored.block_index, 1}, interrupted);
    if (interrupted || replayed.front().runs != stored.runs) return false;
    if (stored.block_index == kSolutionBlock || stored.block_index == kEventTrialBlock)
      return replayed.front().serialized_summary == stored.serialized_summary;
    RunsSummary summary = deserialize_summary(replayed.front().serialized_summary);
    const std::optional<RunsSummary> old = summary_unless_corrupt(stored);
    if (!old) return false;
    // Another build may need more or fewer events for the same results, or add in another order.
    summary.event_count = old->event_count;
    return are_equal_but_for_rounding(summary, *old);
  } catch (const InvalidDesignError&) {
    return false;
  }
}

}  // namespace

std::vector<bool> verify_by_replay(DesignCache& designs,
                                   const std::vector<StoredDesignLocation>& results,
                                   const ReplayVerificationOptions& options) {
  const std::atomic<bool> never_interrupted = false;
  const std::atomic<bool>& interrupted =
      options.interrupted != nullptr ? *options.interrupted : never_interrupted;
  std::vector<bool> reproduced(results.size());
  std::mutex mutex;  // guards the stores, `reproduced`, `next` and `done`
  std::size_t next = 0;
  std::size_t done = 0;
  const auto work = [&] {
    for (std::unique_lock lock(mutex); next < results.size() && !interrupted;) {
      const std::size_t i = next++;
      const StoredDesignMetadata design =
          results[i].store.find_design(results[i].stored_design_index).value();
      const std::vector<BlockResult> blocks = blocks_to_replay(results[i], design);
      lock.unlock();
      const bool is_equal =
          design.is_of_this_release() && std::ranges::all_of(blocks, [&](const BlockResult& block) {
            return replay_matches_stored_block(designs, results[i].current_design_index, block,
                                               interrupted);
          });
      lock.lock();
      reproduced[i] = is_equal;
      const double share = static_cast<double>(++done) / static_cast<double>(results.size());
      if (options.progress) options.progress(share);
    }
  };
  std::vector<std::future<void>> workers(std::min<std::size_t>(
      options.threads == 0 ? platform::usable_cores() : options.threads, results.size()));
  for (std::future<void>& worker : workers) worker = std::async(std::launch::async, work);
  for (std::future<void>& worker : workers) worker.get();
  if (interrupted && !results.empty()) throw ReplayInterrupted();
  return reproduced;
}

}  // namespace nines
