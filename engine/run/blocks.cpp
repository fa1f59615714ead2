#include "engine/run/blocks.hpp"

#include <algorithm>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/base/cores.hpp"
#include "engine/base/deadline.hpp"
#include "engine/run/ordered_tasks.hpp"

namespace nines {
namespace {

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
  std::vector<std::unique_ptr<BlockWorker>> workers(threads);
  // These are used only by `collect`.
  PrecisionCheckSchedule precision_checks(options.first_run / kRunsPerBlock);
  bool prefix_ended = false;
  bool is_precise = false;
  RunBlocksResult outcome;

  // A ring buffer: the tasks in flight are consecutive, and never more than its size.
  std::vector<SimulatedBlock> in_flight(static_cast<std::size_t>(threads) * 4);
  const auto simulate = [&](std::uint64_t task, unsigned thread) {
    std::unique_ptr<BlockWorker>& worker = workers[thread];
    if (!worker) worker = make_worker();
    const std::uint64_t first = task * task_size;
    const auto count = static_cast<std::uint32_t>(std::min(task_size, options.max_runs - first));
    in_flight[task % in_flight.size()] = worker->simulate_block(
        static_cast<std::uint32_t>(options.first_run + first), count, deadline.cancelled());
  };
  const auto collect = [&](std::uint64_t task) {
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
  run_ordered_tasks({.count = tasks,
                     .threads = threads,
                     .max_in_flight = in_flight.size(),
                     .run = simulate,
                     .collect = collect},
                    deadline);
  // A time limit or interrupt that came after the last block was merged does not count.
  outcome.stop_reason = is_precise                                       ? StopReason::precision
                        : outcome.finished_run_count == options.max_runs ? StopReason::run_limit
                        : deadline.reason() == CancellationWatchdog::Reason::time_limit
                            ? StopReason::time_limit
                            : StopReason::interrupt;
  return outcome;
}

}  // namespace nines
