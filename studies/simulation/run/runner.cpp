#include "studies/simulation/run/runner.hpp"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <exception>
#include <mutex>

#include "engine/base/deadline.hpp"
#include "engine/platform/resources.hpp"
#include "engine/run/parallel_tasks.hpp"

namespace nines {
namespace {

/// Returns how many plain blocks take about 50 ms, at the speed of the last ones.
std::uint32_t next_batch_size(std::uint32_t block_count, double elapsed_s) {
  constexpr double kTargetBatchTime_s = 0.05;
  const double ideal_size = kTargetBatchTime_s * block_count / std::max(1e-9, elapsed_s);
  return static_cast<std::uint32_t>(std::clamp(ideal_size, 1.0, 256.0));
}

class SchedulerRun {
 public:
  SchedulerRun(RunBlockScheduler& scheduler, const Workers& workers)
      : scheduler_(scheduler),
        workers_(workers),
        watchdog_(workers.interrupted, workers.time_limit_s) {}

  void run() {
    run_on_threads(workers_.thread_count(), [this] { work(); });
    if (failure_) std::rethrow_exception(failure_);
  }

 private:
  void work() {
    std::unique_lock lock(mutex_);
    try {
      simulate_assignments(lock);
    } catch (...) {
      if (!lock) lock.lock();
      if (!failure_) failure_ = std::current_exception();
    }
    // What the other threads still simulate is no longer needed.
    if (failure_ || scheduler_.is_done()) watchdog_.cancel();
    has_ended_ = true;
    state_changed_.notify_all();
  }

  void simulate_assignments(std::unique_lock<std::mutex>& lock) {
    const std::unique_ptr<BlockSimulator> simulator =
        workers_.source != nullptr ? workers_.source->make_simulator()
                                   : std::make_unique<LocalSimulator>(scheduler_.block_bytes());
    std::uint32_t batch_size = 1;
    while (!has_ended_ && !watchdog_.cancelled() && !workers_.is_interrupted() &&
           !scheduler_.is_done()) {
      const std::optional<BlockAssignment> next = scheduler_.next_assignment(batch_size);
      if (!next) {
        if (!scheduler_.is_done()) state_changed_.wait(lock);
        continue;
      }
      lock.unlock();
      const auto start = std::chrono::steady_clock::now();
      std::vector<BlockResult> blocks = simulator->simulate(*next, watchdog_.cancelled());
      const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - start;
      if (next->first_block < kFirstRareEventBlock)
        batch_size = next_batch_size(next->block_count, elapsed.count());
      lock.lock();
      if (failure_ || scheduler_.is_done()) return;
      const bool is_whole = blocks.size() == next->block_count && !blocks.back().is_cut_short;
      hand_over(std::move(blocks));
      if (!is_whole)
        return;  // a source may stop by itself, as when one of its ranks is interrupted
      state_changed_.notify_all();
    }
  }

  void hand_over(std::vector<BlockResult> blocks) {
    std::optional<BlockResult> partial;
    if (!blocks.empty() && blocks.back().is_cut_short) {
      partial = std::move(blocks.back());
      blocks.pop_back();
    }
    if (!blocks.empty()) scheduler_.accept_simulated_blocks(std::move(blocks));
    if (partial) scheduler_.accept_partial_block(*partial);
  }

  RunBlockScheduler& scheduler_;
  const Workers& workers_;
  CancellationWatchdog watchdog_;
  std::mutex mutex_;  ///< guards the scheduler and the members below
  std::condition_variable state_changed_;
  std::exception_ptr failure_;
  bool has_ended_ = false;
};

/// Takes the drivers in turn, so that all have results if the work is stopped.
class RoundRobinScheduler final : public RunBlockScheduler {
 public:
  RoundRobinScheduler(const std::vector<DesignDriver*>& drivers, unsigned thread_count,
                      const std::function<void()>& on_blocks)
      : drivers_(drivers), thread_count_(thread_count), on_blocks_(on_blocks) {}

  std::optional<BlockAssignment> next_assignment(std::uint32_t max_blocks) override {
    // Stopping rules look often, and a larger batch would leave the other threads idle until then.
    constexpr std::uint32_t kMaxBatch = 8;
    constexpr std::uint32_t kBlocksAheadPerThread = 2;
    const auto early = [](DesignDriver& driver, std::uint32_t d) {
      return driver.early_assignment(d);
    };
    const auto requested = [&](DesignDriver& driver, std::uint32_t d) {
      return driver.next_assignment(d, std::min(max_blocks, kMaxBatch));
    };
    const auto speculative = [&](DesignDriver& driver, std::uint32_t d) {
      return driver.speculative_assignment(d, kBlocksAheadPerThread * thread_count_);
    };
    if (thread_count_ == 1) return first_assignment(requested);
    // One thread always stays with the plain runs, which give the first figures.
    if (early_count_ + 1 < thread_count_) {
      if (auto next = first_assignment(early)) {
        ++early_count_;
        return next;
      }
    }
    if (auto next = first_assignment(requested)) return next;
    return first_assignment(speculative);
  }
  void accept_simulated_blocks(std::vector<BlockResult> blocks) override {
    if (blocks.front().block_index == kFirstRareEventBlock && early_count_ > 0) --early_count_;
    for (const BlockResult& block : blocks) drivers_[block.design_index]->add_block(block);
    if (on_blocks_) on_blocks_();
  }
  void accept_partial_block(const BlockResult& block) override {
    drivers_[block.design_index]->add_block(block);
  }
  bool is_done() const override {
    return std::ranges::none_of(drivers_, &DesignDriver::has_pending_blocks);
  }
  BlockBytes block_bytes() const override { return BlockBytes::not_needed; }

 private:
  template <class Assign>
  std::optional<BlockAssignment> first_assignment(const Assign& assign) {
    for (std::size_t tried = 0; tried < drivers_.size(); ++tried) {
      const std::uint32_t d = next_driver_;
      next_driver_ = static_cast<std::uint32_t>((d + 1) % drivers_.size());
      if (auto next = assign(*drivers_[d], d)) return next;
    }
    return std::nullopt;
  }

  const std::vector<DesignDriver*>& drivers_;
  unsigned thread_count_;
  const std::function<void()>& on_blocks_;
  std::uint32_t next_driver_ = 0;
  unsigned early_count_ = 0;  ///< threads that have an early assignment
};

}  // namespace

unsigned Workers::thread_count() const {
  return threads != 0        ? threads
         : source != nullptr ? source->worker_count()
                             : platform::usable_cores();
}

bool run_scheduler(RunBlockScheduler& scheduler, const Workers& workers) {
  if (!scheduler.is_done()) SchedulerRun(scheduler, workers).run();
  return scheduler.is_done();
}

bool run_drivers(const std::vector<DesignDriver*>& drivers, const Workers& workers,
                 const std::function<void()>& on_blocks) {
  RoundRobinScheduler scheduler(drivers, workers.thread_count(), on_blocks);
  const bool is_done = run_scheduler(scheduler, workers);
  const bool is_timed_out = workers.time_limit_s && !workers.is_interrupted();
  for (DesignDriver* const driver : drivers)
    driver->stop(is_timed_out ? StopReason::time_limit : StopReason::interrupt);
  return is_done;
}

}  // namespace nines
