// Runs work on several threads.
#pragma once

#include <atomic>
#include <cstddef>
#include <functional>

namespace nines {

/// Calls `work` on the calling thread and on `count` - 1 others, or as many as the system allows,
/// and waits for all. `work` must not throw.
void run_on_threads(unsigned count, const std::function<void()>& work);

/// Runs the tasks from 0 to `count` - 1, and calls `on_done` in their order, from one thread at a
/// time, until an interrupt. Returns false if interrupted. If a call throws, cancels the other
/// tasks and rethrows the first exception. A `threads` of 0 means all usable cores.
bool run_parallel_tasks(
    std::size_t count, unsigned threads, const std::atomic<bool>* interrupted,
    const std::function<void(std::size_t task, const std::atomic<bool>& cancelled)>& run,
    const std::function<void(std::size_t task)>& on_done = {});

}  // namespace nines
