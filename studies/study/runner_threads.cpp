#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <exception>
#include <mutex>
#include <thread>
#include <vector>

#include "engine/base/cores.hpp"
#include "studies/study/runner.hpp"

namespace nines {

void BlockBatchSizer::record_batch_duration(std::uint32_t block_count, double elapsed_s) {
  constexpr double kTargetBatchTime_s = 0.05;
  const double ideal_size = kTargetBatchTime_s * block_count / std::max(1e-9, elapsed_s);
  blocks_per_batch_ = static_cast<std::uint32_t>(std::clamp(ideal_size, 1.0, 256.0));
}

bool run_on_threads(RunBlockScheduler& scheduler, DesignCache& designs, unsigned threads,
                    const std::atomic<bool>& interrupted) {
  const unsigned thread_count = threads == 0 ? usable_cores() : threads;
  std::mutex mutex;
  std::condition_variable state_changed;
  std::exception_ptr failure;
  std::atomic<bool> stopped = false;

  const auto work = [&] {
    StudyWorker worker(designs);
    BlockBatchSizer sizer;
    std::unique_lock lock(mutex);
    try {
      while (!stopped && !interrupted && !scheduler.is_done()) {
        const std::optional<BlockAssignment> next =
            scheduler.next_assignment(sizer.blocks_per_batch());
        if (!next) {
          if (scheduler.is_done()) break;
          state_changed.wait(lock);
          continue;
        }
        lock.unlock();
        const auto start_time = std::chrono::steady_clock::now();
        std::vector<SerializedBlockResult> blocks = worker.simulate_blocks(
            next->design_index, next->first_block, next->block_count, stopped);
        const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - start_time;
        sizer.record_batch_duration(next->block_count, elapsed.count());
        lock.lock();
        if (failure) break;
        scheduler.accept_simulated_blocks(std::move(blocks));
        state_changed.notify_all();
      }
    } catch (...) {
      if (!lock.owns_lock()) lock.lock();
      if (!failure) failure = std::current_exception();
      stopped = true;
    }
    state_changed.notify_all();
  };

  // Poll `interrupted` on a separate thread, so that it also cancels a long block in progress.
  std::atomic<bool> finished = false;
  std::thread watcher([&] {
    while (!finished) {
      std::this_thread::sleep_for(std::chrono::milliseconds(5));
      if (!interrupted.load()) continue;
      stopped = true;
      const std::lock_guard lock(mutex);
      state_changed.notify_all();
    }
  });
  std::vector<std::thread> workers;
  for (unsigned i = 0; i < thread_count; ++i) workers.emplace_back(work);
  for (std::thread& thread : workers) thread.join();
  finished = true;
  watcher.join();
  if (failure) std::rethrow_exception(failure);
  return scheduler.is_done();
}

}  // namespace nines
