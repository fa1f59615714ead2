// Runs independent tasks on the threads that also simulate blocks of runs.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <utility>

#include "engine/run/blocks.hpp"

namespace nines {

/// Returns a count of 1 if it has finished, and 0 if it was cancelled.
using ParallelTask =
    std::function<SimulatedBlock(std::size_t task, const std::atomic<bool>& cancelled)>;

/// Runs tasks in parallel and merges their results in order. Each thread has its own copy of
/// `task`. Returns false if interrupted.
inline bool run_parallel_tasks(std::size_t count, unsigned threads,
                               const std::atomic<bool>* interrupted, const ParallelTask& task,
                               const std::function<void(const BlockSummary&)>& merge = {}) {
  class Worker final : public BlockWorker {
   public:
    explicit Worker(ParallelTask own_task) : task_(std::move(own_task)) {}
    SimulatedBlock simulate_block(std::uint32_t first_run, std::uint32_t /*count*/,
                                  const std::atomic<bool>& cancelled) override {
      return task_(first_run, cancelled);
    }

   private:
    ParallelTask task_;
  };
  const RunBlocksOptions options{.max_runs = count,
                                 .threads = threads,
                                 .interrupted = interrupted,
                                 .time_limit_s = std::nullopt,
                                 .runs_per_task = 1};
  return run_blocks(
             options, [&] { return std::make_unique<Worker>(task); },
             [&](const BlockSummary& summary, std::uint32_t) {
               if (merge) merge(summary);
             },
             [](std::uint64_t) { return false; })
             .stop_reason == StopReason::run_limit;
}

}  // namespace nines
