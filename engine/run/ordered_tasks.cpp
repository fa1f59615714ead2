#include "engine/run/ordered_tasks.hpp"

#include <condition_variable>
#include <exception>
#include <mutex>
#include <system_error>
#include <thread>
#include <vector>

namespace nines {
namespace {

class OrderedTaskQueue {
 public:
  OrderedTaskQueue(const OrderedTasks& tasks, CancellationWatchdog& cancellation)
      : tasks_(tasks), cancellation_(cancellation), is_ready_(tasks.max_in_flight) {}

  void work(unsigned thread) {
    try {
      run_until_done(thread);
    } catch (...) {
      const std::lock_guard lock(mutex_);
      if (!failure_) failure_ = std::current_exception();
      cancellation_.cancel();
      has_room_.notify_all();
    }
  }

  void rethrow_failure() const {
    if (failure_) std::rethrow_exception(failure_);
  }

 private:
  void run_until_done(unsigned thread) {
    std::unique_lock lock(mutex_);
    while (true) {
      has_room_.wait(lock, [&] { return failure_ || started_ - collected_ < is_ready_.size(); });
      if (failure_ || started_ == tasks_.count || cancellation_.cancelled()) return;
      const std::uint64_t task = started_++;
      lock.unlock();
      tasks_.run(task, thread);
      lock.lock();
      is_ready_[task % is_ready_.size()] = true;
      collect_ready_tasks(lock);
    }
  }

  void collect_ready_tasks(std::unique_lock<std::mutex>& lock) {
    while (!failure_ && is_ready_[collected_ % is_ready_.size()]) {
      const std::uint64_t task = collected_;
      is_ready_[task % is_ready_.size()] = false;  // keeps other threads out of this loop
      lock.unlock();
      tasks_.collect(task);
      lock.lock();
      ++collected_;
      has_room_.notify_all();
    }
  }

  const OrderedTasks& tasks_;
  CancellationWatchdog& cancellation_;
  std::mutex mutex_;  ///< guards the members below
  std::condition_variable has_room_;
  std::vector<bool> is_ready_;  ///< a ring buffer over the tasks in flight
  std::uint64_t started_ = 0;
  std::uint64_t collected_ = 0;
  std::exception_ptr failure_;
};

}  // namespace

void run_ordered_tasks(const OrderedTasks& tasks, CancellationWatchdog& cancellation) {
  OrderedTaskQueue queue(tasks, cancellation);
  std::vector<std::jthread> other_threads;
  for (unsigned thread = 1; thread < tasks.threads && thread < tasks.count; ++thread) {
    try {
      other_threads.emplace_back([&queue, thread] { queue.work(thread); });
    } catch (const std::system_error&) {
      break;  // the system allows no more threads; fewer give the same results
    }
  }
  queue.work(0);
  other_threads.clear();  // joins them
  queue.rethrow_failure();
}

}  // namespace nines
