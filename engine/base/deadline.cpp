#include "engine/base/deadline.hpp"

#include <algorithm>

namespace nines {

CancellationWatchdog::CancellationWatchdog(const std::atomic<bool>* interrupted,
                                           std::optional<double> limit_s)
    : interrupt_flag_(interrupted) {
  using Clock = std::chrono::steady_clock;
  constexpr double kMaxLimit_s = 1e9;  // avoids overflowing the clock's 64-bit nanoseconds
  if (limit_s) {
    expiry_ = Clock::now() + std::chrono::duration_cast<Clock::duration>(
                                 std::chrono::duration<double>(std::min(*limit_s, kMaxLimit_s)));
  }
  poll_thread_ = std::thread([this] {
    std::unique_lock lock(mutex_);
    while (!cancelled_ && !shutdown_cv_.wait_for(lock, std::chrono::milliseconds(10),
                                                 [this] { return is_shutting_down_; })) {
      poll();
    }
  });
}

CancellationWatchdog::~CancellationWatchdog() {
  {
    const std::lock_guard lock(mutex_);
    is_shutting_down_ = true;
  }
  shutdown_cv_.notify_one();
  poll_thread_.join();
}

void CancellationWatchdog::poll() {
  if ((interrupt_flag_ != nullptr && *interrupt_flag_) ||
      (expiry_ && std::chrono::steady_clock::now() >= *expiry_))
    cancel();
}

}  // namespace nines
