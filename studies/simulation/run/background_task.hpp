// BackgroundTask: serial work that does not depend on a campaign's runs, and so can overlap them.
// The planning of rare-event sampling and the single-failure analysis run this way, so up to two
// more threads than requested are busy for that time.
#pragma once

#include <atomic>
#include <functional>
#include <future>
#include <optional>
#include <utility>

#include "engine/base/deadline.hpp"
#include "engine/platform/resources.hpp"
#include "studies/simulation/estimate/campaign.hpp"

namespace nines {

/// Does the work on a thread of its own or, if the campaign has only one thread, in `take_result`.
/// An interrupt, the time limit or destruction cancels the work.
template <class Result>
class BackgroundTask {
 public:
  BackgroundTask(const Campaign& campaign, std::optional<double> time_limit_s,
                 std::function<Result(const std::atomic<bool>& cancelled)> work)
      : watchdog_(campaign.interrupted, time_limit_s) {
    const unsigned threads = campaign.threads == 0 ? platform::usable_cores() : campaign.threads;
    result_ = std::async(threads > 1 ? std::launch::async : std::launch::deferred, std::move(work),
                         std::cref(watchdog_.cancelled()));
  }
  ~BackgroundTask() { watchdog_.cancel(); }
  BackgroundTask(const BackgroundTask&) = delete;
  BackgroundTask& operator=(const BackgroundTask&) = delete;

  /// Waits for the work, and returns its result or rethrows its exception. Call it at most once.
  Result take_result() { return result_.get(); }
  bool is_cancelled() const { return watchdog_.cancelled(); }

 private:
  CancellationWatchdog watchdog_;
  std::future<Result> result_;  ///< destroyed first, which waits for the thread
};

}  // namespace nines
