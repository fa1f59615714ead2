#include "engine/run/parallel_tasks.hpp"

#include <algorithm>
#include <exception>
#include <mutex>
#include <system_error>
#include <thread>
#include <vector>

#include "engine/base/deadline.hpp"
#include "engine/platform/resources.hpp"

namespace nines {

void run_on_threads(unsigned count, const std::function<void()>& work) {
  std::vector<std::jthread> other_threads;
  for (unsigned thread = 1; thread < count; ++thread) {
    try {
      other_threads.emplace_back(work);
    } catch (const std::system_error&) {
      break;  // fewer threads give the same results
    }
  }
  work();
}

bool run_parallel_tasks(
    std::size_t count, unsigned threads, const std::atomic<bool>* interrupted,
    const std::function<void(std::size_t task, const std::atomic<bool>& cancelled)>& run,
    const std::function<void(std::size_t task)>& on_done) {
  CancellationWatchdog watchdog(interrupted, std::nullopt);
  const std::atomic<bool>& cancelled = watchdog.cancelled();
  std::atomic<std::size_t> next_task = 0;
  std::mutex mutex;  // guards the variables below
  std::vector<bool> is_done(count);
  std::size_t next_to_report = 0;
  std::exception_ptr failure;
  const auto work = [&] {
    std::unique_lock lock(mutex, std::defer_lock);
    try {
      for (std::size_t task = next_task++; task < count && !cancelled; task = next_task++) {
        run(task, cancelled);
        lock.lock();
        is_done[task] = true;
        while (on_done && next_to_report < count && is_done[next_to_report] && !cancelled)
          on_done(next_to_report++);
        lock.unlock();
      }
    } catch (...) {
      if (!lock) lock.lock();
      if (!failure) failure = std::current_exception();
      watchdog.cancel();
    }
  };
  const std::size_t wanted = threads == 0 ? platform::usable_cores() : threads;
  run_on_threads(static_cast<unsigned>(std::min(wanted, count)), work);
  if (failure) std::rethrow_exception(failure);
  return !cancelled;
}

}  // namespace nines
