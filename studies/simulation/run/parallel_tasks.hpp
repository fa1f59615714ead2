// Runs one task for each variant of a design, several at a time.
#pragma once

#include <functional>

#include "engine/base/cores.hpp"
#include "engine/base/deadline.hpp"
#include "engine/run/ordered_tasks.hpp"

namespace nines {

/// Calls `on_done` in the order of the tasks, from one thread at a time, until an interrupt.
/// Returns false if interrupted. A `threads` of 0 means all usable cores.
inline bool run_parallel_tasks(
    std::size_t count, unsigned threads, const std::atomic<bool>* interrupted,
    const std::function<void(std::size_t task, const std::atomic<bool>& cancelled)>& run,
    const std::function<void(std::size_t task)>& on_done = {}) {
  CancellationWatchdog watchdog(interrupted, std::nullopt);
  run_ordered_tasks({.count = count,
                     .threads = threads == 0 ? usable_cores() : threads,
                     .max_in_flight = count + 1,
                     .run = [&](std::uint64_t task, unsigned) { run(task, watchdog.cancelled()); },
                     .collect =
                         [&](std::uint64_t task) {
                           if (on_done && !watchdog.cancelled()) on_done(task);
                         }},
                    watchdog);
  return !watchdog.cancelled();
}

}  // namespace nines
