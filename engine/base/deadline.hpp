// Deadline: cancels long-running work on an interrupt or at a time limit.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>

namespace nines {

/// Polls the interrupt flag and the time limit every 10 ms on its own thread; sets `cancelled()`.
class CancellationWatchdog {
 public:
  /// `interrupted` may be null, and `limit_s` may be empty.
  CancellationWatchdog(const std::atomic<bool>* interrupted, std::optional<double> limit_s);
  ~CancellationWatchdog();
  CancellationWatchdog(const CancellationWatchdog&) = delete;
  CancellationWatchdog& operator=(const CancellationWatchdog&) = delete;

  const std::atomic<bool>& cancelled() const { return cancelled_; }
  void cancel() { cancelled_ = true; }

 private:
  void poll();

  const std::atomic<bool>* interrupt_flag_;
  std::optional<std::chrono::steady_clock::time_point> expiry_;
  std::atomic<bool> cancelled_ = false;
  std::mutex mutex_;
  std::condition_variable shutdown_cv_;
  bool is_shutting_down_ = false;
  std::thread poll_thread_;
};

}  // namespace nines
