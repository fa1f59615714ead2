#include "studies/study/replay.hpp"

#include <algorithm>
#include <future>
#include <map>
#include <mutex>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/cores.hpp"
#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "models/measures/summary_bytes.hpp"
#include "studies/version/version.hpp"

namespace nines {
namespace {

/// Number of Monte Carlo blocks to compare between two builds. One is not enough, because a changed
/// rate of a rare failure leaves many blocks unchanged.
constexpr std::size_t kBlocksComparedAcrossBuilds = 8;

std::vector<SerializedBlockResult> blocks_to_replay(const StoredDesignLocation& results,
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
  std::vector<SerializedBlockResult> blocks;
  for (const StoredBlockMetadata& info : stored) {
    std::size_t& left = left_by_kind.lower_bound(info.index)->second;
    if (left == 0 || (results.block_filter && !results.block_filter(info))) continue;
    --left;
    blocks.push_back(results.store.find_block(design.index, info.index).value());
  }
  return blocks;
}

std::optional<RunsSummary> summary_unless_corrupt(const SerializedBlockResult& block) {
  try {
    return deserialize_summary(block.serialized_summary);
  } catch (const std::runtime_error&) {
    return std::nullopt;
  }
}

bool replay_matches_stored_block(DesignCache& designs, std::uint32_t design,
                                 const SerializedBlockResult& stored,
                                 const std::atomic<bool>& interrupted) {
  try {
    const std::vector<SerializedBlockResult> replayed =
        StudyWorker(designs).simulate_blocks(design, stored.block_index, 1, interrupted);
    if (replayed.empty() || replayed.front().runs != stored.runs) return false;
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

// Sentinels that `hash_simulated_blocks` returns instead of a hash.
constexpr std::uint64_t kInterruptedHash = 0;
constexpr std::uint64_t kInvalidDesignHash = 1;

/// Returns a hash of a design's first block or, if `across_builds`, of several blocks.
std::uint64_t hash_simulated_blocks(DesignCache& designs, std::uint32_t design, bool across_builds,
                                    const std::atomic<bool>& interrupted) {
  try {
    const auto compiled = designs.get(design);
    std::vector<std::uint32_t> blocks{0};
    while (across_builds && blocks.size() < kBlocksComparedAcrossBuilds &&
           blocks.size() * kRunsPerBlock < designs.max_runs()) {
      blocks.push_back(static_cast<std::uint32_t>(blocks.size()));
    }
    if (across_builds && samples_rare_events(compiled->campaign.sampling)) {
      blocks.push_back(kFirstRareEventBlock);
    }
    StudyWorker worker(designs);
    std::string bytes;
    for (const std::uint32_t block : blocks) {
      for (const SerializedBlockResult& simulated :
           worker.simulate_blocks(design, block, 1, interrupted)) {
        bytes += simulated.serialized_summary;
      }
    }
    return interrupted ? kInterruptedHash : stable_hash(bytes);
  } catch (const InvalidDesignError&) {
    return kInvalidDesignHash;
  }
}

/// Returns the first rank whose value differs from that of rank 0, or 0 if none does.
std::size_t first_rank_that_differs(const std::vector<std::uint64_t>& values) {
  const auto it =
      std::ranges::find_if(values, [&](std::uint64_t v) { return v != values.front(); });
  return it == values.end() ? 0 : static_cast<std::size_t>(it - values.begin());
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
      const std::vector<SerializedBlockResult> blocks = blocks_to_replay(results[i], design);
      lock.unlock();
      const bool is_equal = design.is_of_this_release() &&
                            std::ranges::all_of(blocks, [&](const SerializedBlockResult& block) {
                              return replay_matches_stored_block(
                                  designs, results[i].current_design_index, block, interrupted);
                            });
      lock.lock();
      reproduced[i] = is_equal;
      const double share = static_cast<double>(++done) / static_cast<double>(results.size());
      if (options.progress) options.progress(share);
    }
  };
  std::vector<std::future<void>> workers(std::min<std::size_t>(
      options.threads == 0 ? usable_cores() : options.threads, results.size()));
  for (std::future<void>& worker : workers) worker = std::async(std::launch::async, work);
  for (std::future<void>& worker : workers) worker.get();
  if (interrupted && !results.empty()) throw ReplayInterrupted();
  return reproduced;
}

MpiRankConsistencyResult check_mpi_ranks_agree(DesignCache& designs,
                                               const AllGatherFunction& gather,
                                               const std::atomic<bool>& interrupted) {
  const std::uint64_t build = stable_hash(build_id() + designs.base_topology().input_hash);
  const bool is_one_build = first_rank_that_differs(gather(build)) == 0;
  for (std::uint32_t d = 0; d < designs.size(); ++d) {
    const std::vector<std::uint64_t> fingerprints =
        gather(hash_simulated_blocks(designs, d, !is_one_build, interrupted));
    if (contains(fingerprints, kInterruptedHash))
      return {.mismatch_message = {}, .was_interrupted = true};
    if (const std::size_t rank = first_rank_that_differs(fingerprints); rank != 0) {
      return {
          fmt::format("rank {} simulates design {} ({}) differently from rank 0\n"
                      "hint: install the same build of nines on all nodes",
                      rank, d + 1, designs.study().design_label(d))};
    }
    if (is_one_build && fingerprints.front() != kInvalidDesignHash) break;
  }
  return {};
}

}  // namespace nines
