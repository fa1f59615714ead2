// Runs are simulated in numbered blocks, whose summaries are merged in block order.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <memory>

namespace nines {

/// Block b holds runs 64 b to 64 b + 63. Work is scheduled, stored and distributed by block.
/// A block's result depends only on its design and number, not on threads or interruptions.
inline constexpr std::uint32_t kRunsPerBlock = 64;

/// The results of one block. Its user downcasts it to the worker's own type.
class BlockSummary {
 public:
  virtual ~BlockSummary() = default;
};

/// A simulated block. If it was cancelled, it covers only the runs that had finished.
struct SimulatedBlock {
  std::unique_ptr<BlockSummary> summary;  ///< null if no run finished
  std::uint32_t finished_run_count = 0;
};

/// Simulates blocks. Each thread has its own worker.
class BlockWorker {
 public:
  virtual ~BlockWorker() = default;
  /// Simulates `count` runs starting at `first_run`. Stops early if `cancelled` becomes true, and
  /// the worker must not be used again after that.
  virtual SimulatedBlock simulate_block(std::uint32_t first_run, std::uint32_t count,
                                        const std::atomic<bool>& cancelled) = 0;
};

enum class StopReason : std::uint8_t { run_limit, precision, time_limit, interrupt };

/// Returns the block count of the next precision check after `blocks`: 1, 2, 3, 4, 5, 7, 9, 12, …
constexpr std::uint64_t next_precision_check_block(std::uint64_t blocks) {
  return std::max(blocks + 1, (blocks * 5 + 3) / 4);
}

}  // namespace nines
