// Runs numbered tasks on several threads, and collects them in the order of their numbers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>

#include "engine/base/deadline.hpp"

namespace nines {

struct OrderedTasks {
  std::uint64_t count = 0;
  unsigned threads = 1;           ///< including the calling thread
  std::size_t max_in_flight = 1;  ///< tasks that have started and are not yet collected
  std::function<void(std::uint64_t task, unsigned thread)> run;
  std::function<void(std::uint64_t task)> collect;  ///< called from one thread at a time
};

/// Starts no more tasks after a cancellation, but collects those that have started. If `run` or
/// `collect` throws, cancels the rest and rethrows the first exception.
void run_ordered_tasks(const OrderedTasks& tasks, CancellationWatchdog& cancellation);

}  // namespace nines
