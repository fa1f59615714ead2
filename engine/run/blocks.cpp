#include "engine/run/blocks.hpp"

#include <algorithm>
#include <exception>
#include <vector>

#include <oneapi/tbb/enumerable_thread_specific.h>
#include <oneapi/tbb/global_control.h>
#include <oneapi/tbb/parallel_pipeline.h>
#include <oneapi/tbb/task_arena.h>

#include "engine/base/check.hpp"
#include "engine/base/cores.hpp"
#include "engine/base/deadline.hpp"

#ifdef __SANITIZE_THREAD__
#include <sanitizer/tsan_interface.h>
#endif

namespace nines {
namespace {

/// Tells ThreadSanitizer about TBB's synchronisation, which it cannot see because the library is
/// not instrumented. A pipeline stage happens after all stages that ended before it began.
/// Concurrent stages stay unordered, so races between them are still found.
class TsanSync {
 public:
  TsanSync() { acquire(); }
  ~TsanSync() { release(); }
  TsanSync(const TsanSync&) = delete;
  TsanSync& operator=(const TsanSync&) = delete;

  static void acquire() {
#ifdef __SANITIZE_THREAD__
    __tsan_acquire(&sync_tag);
#endif
  }
  static void release() {
#ifdef __SANITIZE_THREAD__
    __tsan_release(&sync_tag);
#endif
  }

 private:
  [[maybe_unused]] static inline char sync_tag = 0;  ///< only its address is used
};

/// After resuming, precision is checked at the same block counts as in an uninterrupted simulation.
class PrecisionCheckSchedule {
 public:
  explicit PrecisionCheckSchedule(std::uint64_t earlier_blocks) : blocks_(earlier_blocks) {
    while (next_check_ <= blocks_) next_check_ = next_precision_check_block(next_check_);
  }
  /// Returns true if a check is due.
  bool add_block() {
    if (++blocks_ != next_check_) return false;
    next_check_ = next_precision_check_block(next_check_);
    return true;
  }

 private:
  std::uint64_t blocks_;
  std::uint64_t next_check_ = 0;
};

void run_pipeline(unsigned threads, std::size_t max_in_flight,
                  const tbb::filter<void, void>& stages) {
  std::exception_ptr failure;
  TsanSync::release();
  try {
    const tbb::global_control thread_limit(tbb::global_control::max_allowed_parallelism, threads);
    tbb::task_arena arena(static_cast<int>(threads));
    arena.execute([&] { tbb::parallel_pipeline(max_in_flight, stages); });
  } catch (...) {
    failure = std::current_exception();
  }
  TsanSync::acquire();
  if (failure) std::rethrow_exception(failure);
}

}  // namespace

std::uint64_t next_precision_check_block(std::uint64_t blocks) {
  return std::max(blocks + 1, (blocks * 5 + 3) / 4);
}

RunBlocksResult run_blocks(const RunBlocksOptions& options,
                           const std::function<std::unique_ptr<BlockWorker>()>& make_worker,
                           const std::function<void(const BlockSummary&, std::uint32_t)>& merge,
                           const std::function<bool(std::uint64_t)>& is_precise_enough) {
  const std::uint64_t task_size = options.runs_per_task;
  CHECK(task_size > 0 && kRunsPerBlock % task_size == 0, "{} runs per task", task_size);
  const std::uint64_t tasks = (options.max_runs + task_size - 1) / task_size;
  const unsigned threads = options.threads == 0 ? usable_cores() : options.threads;

  // Cancellation also aborts the blocks that are in progress.
  CancellationWatchdog deadline(options.interrupted, options.time_limit_s);
  tbb::enumerable_thread_specific<std::unique_ptr<BlockWorker>> workers;
  std::uint64_t next_task = 0;  // used only by the serial input stage
  // These are used only by the serial output stage.
  PrecisionCheckSchedule precision_checks(options.first_run / kRunsPerBlock);
  bool prefix_ended = false;
  bool is_precise = false;
  RunBlocksResult outcome;

  // A ring buffer: the tasks in flight are consecutive, and never more than its size.
  std::vector<SimulatedBlock> in_flight(static_cast<std::size_t>(threads) * 4);
  const auto produce = [&](tbb::flow_control& control) -> std::uint64_t {
    const TsanSync tsan_sync;
    if (next_task == tasks || deadline.cancelled()) control.stop();
    return next_task++;
  };
  const auto simulate = [&](std::uint64_t task) -> std::uint64_t {
    const TsanSync tsan_sync;
    auto& worker = workers.local();
    if (!worker) worker = make_worker();
    const std::uint64_t first = task * task_size;
    const auto count = static_cast<std::uint32_t>(std::min(task_size, options.max_runs - first));
    in_flight[task % in_flight.size()] = worker->simulate_block(
        static_cast<std::uint32_t>(options.first_run + first), count, deadline.cancelled());
    return task;
  };
  const auto collect = [&](std::uint64_t task) {
    const TsanSync tsan_sync;
    const SimulatedBlock finished = std::move(in_flight[task % in_flight.size()]);
    if (prefix_ended) return;
    DCHECK(outcome.finished_run_count == task * task_size, "task {} is out of order", task);
    if (finished.summary) merge(*finished.summary, finished.finished_run_count);
    outcome.finished_run_count += finished.finished_run_count;
    if (outcome.finished_run_count < std::min((task + 1) * task_size, options.max_runs)) {
      prefix_ended = true;
      return;
    }
    if (outcome.finished_run_count % kRunsPerBlock != 0 && task + 1 < tasks) return;
    if (precision_checks.add_block() && is_precise_enough(outcome.finished_run_count)) {
      prefix_ended = is_precise = true;
      deadline.cancel();
    }
  };
  run_pipeline(
      threads, in_flight.size(),
      tbb::make_filter<void, std::uint64_t>(tbb::filter_mode::serial_in_order, produce) &
          tbb::make_filter<std::uint64_t, std::uint64_t>(tbb::filter_mode::parallel, simulate) &
          tbb::make_filter<std::uint64_t, void>(tbb::filter_mode::serial_in_order, collect));
  // A time limit or interrupt that came after the last block was merged does not count.
  outcome.stop_reason = is_precise                                       ? StopReason::precision
                        : outcome.finished_run_count == options.max_runs ? StopReason::run_limit
                        : deadline.reason() == CancellationWatchdog::Reason::time_limit
                            ? StopReason::time_limit
                            : StopReason::interrupt;
  return outcome;
}

}  // namespace nines
