// Simulates runs in numbered blocks on all cores, and merges their summaries in block order.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>

namespace nines {

/// Block b holds runs 64 b to 64 b + 63. Work is scheduled, stored and distributed by block.
/// A block's result depends only on its design and number, not on threads or interruptions.
inline constexpr std::uint32_t kRunsPerBlock = 64;

/// The results of one block. The caller of `run_blocks` downcasts it to the worker's own type.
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

struct RunBlocksOptions {
  std::uint64_t max_runs = 0;
  std::uint64_t first_run = 0;
  unsigned threads = 0;                            ///< 0: all usable cores
  const std::atomic<bool>* interrupted = nullptr;  ///< set by Ctrl-C; may be null
  std::optional<double> time_limit_s;
  /// Must divide `kRunsPerBlock`. With a lower value, several threads share a block: workers
  /// simulate, and `merge` receives, parts of this size.
  std::uint32_t runs_per_task = kRunsPerBlock;
};

enum class StopReason : std::uint8_t { run_limit, precision, time_limit, interrupt };

struct RunBlocksResult {
  std::uint64_t finished_run_count = 0;
  StopReason stop_reason = StopReason::run_limit;
};

/// Simulates blocks in parallel. Calls `merge` in block order, from one thread at a time. Calls
/// `is_precise_enough` whenever the block count has grown by a quarter; if it returns true, later
/// blocks are discarded, so the result does not depend on the number of threads. A time limit or
/// interrupt keeps the longest unbroken sequence of finished runs.
RunBlocksResult run_blocks(
    const RunBlocksOptions& options,
    const std::function<std::unique_ptr<BlockWorker>()>& make_worker,
    const std::function<void(const BlockSummary&, std::uint32_t runs)>& merge,
    const std::function<bool(std::uint64_t runs)>& is_precise_enough);

/// Returns the block count of the next precision check after `blocks`: 1, 2, 3, 4, 5, 7, 9, 12, …
std::uint64_t next_precision_check_block(std::uint64_t blocks);

}  // namespace nines
