#include "studies/study/replay.hpp"

#include <algorithm>
#include <future>
#include <mutex>

#include <fmt/format.h>

#include "engine/base/cores.hpp"
#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "studies/version/version.hpp"

namespace nines {
namespace {

/// Blocks of plain runs that are compared between different builds. A changed rate of a rare
/// failure leaves many blocks as they were, so one would not be enough.
constexpr std::size_t kBlocksBetweenBuilds = 8;

std::vector<StoredBlock> blocks_to_replay(const StoredResults& results) {
  std::vector<BlockInfo> all = results.store.list_blocks(results.number);
  std::ranges::sort(all, std::greater{},
                    [](const BlockInfo& b) { return std::pair(b.bytes, b.block); });
  const bool is_this_build = results.store.design(results.number).value().build == build_id();
  std::size_t plain_left = is_this_build ? 1 : kBlocksBetweenBuilds;
  std::size_t rare_left = 1;
  std::vector<StoredBlock> blocks;
  for (const BlockInfo& info : all) {
    std::size_t& left = info.block >= kFirstOlderBranchBlock ? rare_left : plain_left;
    if (left == 0 || (results.filter && !results.filter(info))) continue;
    --left;
    blocks.push_back(results.store.block(results.number, info.block).value());
  }
  return blocks;
}

bool is_reproduced(CompiledDesigns& designs, std::uint32_t design, const StoredBlock& stored,
                   const std::atomic<bool>& interrupted) {
  const bool is_of_older_method =
      stored.block >= kFirstOlderBranchBlock && stored.block < kFirstBranchBlock;
  if (is_of_older_method) return false;
  try {
    const std::vector<StoredBlock> now =
        StudyWorker(designs).work(design, stored.block, 1, interrupted);
    return !now.empty() && now.front().runs == stored.runs && now.front().summary == stored.summary;
  } catch (const BadDesign&) {
    return false;
  }
}

// Values of `fingerprint` that are no hashes.
constexpr std::uint64_t kWasInterrupted = 0;
constexpr std::uint64_t kDoesNotWork = 1;

/// Returns a hash of a design's first block or, between builds, of several.
std::uint64_t fingerprint(CompiledDesigns& designs, std::uint32_t design, bool between_builds,
                          const std::atomic<bool>& interrupted) {
  try {
    const auto compiled = designs.get(design);
    std::vector<std::uint32_t> blocks{0};
    while (between_builds && blocks.size() < kBlocksBetweenBuilds &&
           blocks.size() * kRunsPerBlock < designs.runs_at_most()) {
      blocks.push_back(static_cast<std::uint32_t>(blocks.size()));
    }
    if (between_builds && samples_rare_events(compiled->campaign.sampling)) {
      blocks.push_back(kFirstBranchBlock);
    }
    StudyWorker worker(designs);
    std::string bytes;
    for (const std::uint32_t block : blocks) {
      for (const StoredBlock& done : worker.work(design, block, 1, interrupted)) {
        bytes += done.summary;
      }
    }
    return interrupted ? kWasInterrupted : stable_hash(bytes);
  } catch (const BadDesign&) {
    return kDoesNotWork;
  }
}

/// Returns the first rank whose value is not that of rank 0, or 0 if there is none.
std::size_t first_rank_that_differs(const std::vector<std::uint64_t>& values) {
  const auto at =
      std::ranges::find_if(values, [&](std::uint64_t v) { return v != values.front(); });
  return at == values.end() ? 0 : static_cast<std::size_t>(at - values.begin());
}

}  // namespace

std::vector<bool> replay(CompiledDesigns& designs, const std::vector<StoredResults>& results,
                         const ReplayOptions& options) {
  const std::atomic<bool> never = false;
  const std::atomic<bool>& interrupted =
      options.interrupted != nullptr ? *options.interrupted : never;
  std::vector<bool> reproduced(results.size());
  std::mutex mutex;  // for the stores, `reproduced` and the two counters
  std::size_t next = 0;
  std::size_t done = 0;
  const auto work = [&] {
    for (std::unique_lock lock(mutex); next < results.size() && !interrupted;) {
      const std::size_t i = next++;
      const std::vector<StoredBlock> blocks = blocks_to_replay(results[i]);
      lock.unlock();
      const bool is_equal = std::ranges::all_of(blocks, [&](const StoredBlock& block) {
        return is_reproduced(designs, results[i].design, block, interrupted);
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

RankCheck compare_ranks(CompiledDesigns& designs, const GatherFromRanks& gather,
                        const std::atomic<bool>& interrupted) {
  const std::uint64_t build = stable_hash(build_id() + designs.as_written().input_hash);
  const bool is_one_build = first_rank_that_differs(gather(build)) == 0;
  for (std::uint32_t d = 0; d < designs.size(); ++d) {
    const std::vector<std::uint64_t> all =
        gather(fingerprint(designs, d, !is_one_build, interrupted));
    if (contains(all, kWasInterrupted)) return {.difference = {}, .was_interrupted = true};
    if (const std::size_t rank = first_rank_that_differs(all); rank != 0) {
      return {
          fmt::format("rank {} simulates design {} ({}) differently from rank 0\n"
                      "hint: install the same build of nines on all nodes",
                      rank, d + 1, designs.study().label(d))};
    }
    if (is_one_build && all.front() != kDoesNotWork) break;
  }
  return {};
}

}  // namespace nines
