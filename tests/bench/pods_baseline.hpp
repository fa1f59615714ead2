// The baseline loop for autoscaled_pods.yaml: pods that crash, behind health checks and a
// Horizontal Pod Autoscaler, under a daily load with surges.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <cstdlib>
#include <utility>

#include "engine/random/distribution.hpp"
#include "tests/bench/baselines.hpp"

namespace nines::bench {

/// Up to 64 timers in a sorted array, the earliest last. Few are pending, and most new ones are
/// soon.
class TimerSet {
 public:
  struct Entry {
    int timer = 0;
    double at_s = 0.0;
  };
  void start(int timer, double at_s) {
    cancel(timer);
    pending_ |= std::uint64_t{1} << timer;
    std::size_t i = size_++;
    for (; i > 0 && entries_[i - 1].at_s < at_s; --i) entries_[i] = entries_[i - 1];
    entries_[i] = {timer, at_s};
  }
  void cancel(int timer) {
    if (!is_pending(timer)) return;
    pending_ ^= std::uint64_t{1} << timer;
    std::size_t i = --size_;
    for (Entry moved = entries_[i]; moved.timer != timer;) std::swap(moved, entries_[--i]);
  }
  bool is_pending(int timer) const { return ((pending_ >> timer) & 1U) != 0; }
  Entry pop() {
    const Entry earliest = entries_[--size_];
    pending_ ^= std::uint64_t{1} << earliest.timer;
    return earliest;
  }

 private:
  std::array<Entry, 64> entries_;
  std::size_t size_ = 0;
  std::uint64_t pending_ = 0;
};

class PodsBaselineSimulator {
 public:
  void run(double horizon_s, RunTotals& totals) {
    begin_run();
    while (true) {
      const auto [timer, at_s] = timers_.pop();
      totals.failed_requests += failed_per_s_ * (std::min(at_s, horizon_s) - now_s_);
      if (at_s >= horizon_s) return;
      now_s_ = at_s;
      fire(timer);
      resize();
      update_served_load();
      update_scaling_timers();
    }
  }

 private:
  using PodSet = std::uint32_t;
  static constexpr int kMinPods = 3;
  static constexpr int kMaxPods = 30;
  static constexpr double kPodCapacityPerS = 50.0;
  static constexpr int kTargetPercent = 70;
  static constexpr int kTolerancePercent = 7;  ///< a tenth of the target
  /// Pod p has two timers: kLife + p for its crash or repair, and kTransition + p for its start or
  /// for the health check that changes its rotation. kScaling scales out or in.
  enum Timer : int {
    kLife = 0,
    kTransition = kMaxPods,
    kProfile = 2 * kMaxPods,
    kSurgeStart,
    kSurgeEnd,
    kScaling,
  };

  void begin_run() {
    timers_ = {};
    now_s_ = 0.0;
    is_night_ = true;
    size_ = desired_ = 4;  // enough for the load at night
    scale_in_target_ = 0;
    present_ = in_rotation_ = (PodSet{1} << desired_) - 1;
    starting_ = failed_ = 0;
    for (int pod = 0; pod < desired_; ++pod) timers_.start(kLife + pod, lifetime_.draw());
    timers_.start(kProfile, 8 * kHour_s);
    timers_.start(kSurgeStart, surge_interval_.draw());
    update_served_load();
  }

  void fire(int timer) {
    if (timer < kTransition) {
      crash_or_repair(timer);
    } else if (timer < kProfile) {
      finish_transition(timer - kTransition);
    } else if (timer == kProfile) {
      is_night_ = !is_night_;
      timers_.start(kProfile, now_s_ + 12 * kHour_s);
    } else if (timer == kSurgeStart) {
      timers_.start(kSurgeStart, now_s_ + surge_interval_.draw());
      timers_.start(kSurgeEnd, now_s_ + kHour_s);
    } else if (timer == kScaling && scale_in_target_ > 0) {
      desired_ = std::exchange(scale_in_target_, 0);
    } else if (timer == kScaling) {
      desired_ = std::min(recommended_size(), 2 * desired_);
      if (recommended_size() > desired_) timers_.start(kScaling, now_s_ + 15.0);
    }
  }

  void crash_or_repair(int pod) {
    const PodSet bit = PodSet{1} << pod;
    failed_ ^= bit;
    if ((present_ & bit) == 0) return;  // removed while it was down
    const bool has_failed = (failed_ & bit) != 0;
    timers_.start(kLife + pod, now_s_ + (has_failed ? repair_.draw() : lifetime_.draw()));
    if (has_failed == ((in_rotation_ & bit) != 0)) {
      timers_.start(kTransition + pod, now_s_ + (has_failed ? mark_down_.draw() : mark_up_.draw()));
    } else {
      timers_.cancel(kTransition + pod);
    }
  }

  void finish_transition(int pod) {
    const PodSet bit = PodSet{1} << pod;
    if ((starting_ & bit) == 0) {
      in_rotation_ ^= bit;
      return;
    }
    starting_ ^= bit;
    present_ |= bit;
    timers_.start(kLife + pod, now_s_ + lifetime_.draw());
    timers_.start(kTransition + pod, now_s_ + mark_up_.draw());
  }

  /// Starts or removes pods. Starting pods are removed first, then failed ones.
  void resize() {
    if (size_ == desired_) return;
    for (; size_ < desired_; ++size_) {
      const int pod = std::countr_one(present_ | starting_ | failed_);
      if (pod == kMaxPods) return;
      starting_ |= PodSet{1} << pod;
      timers_.start(kTransition + pod, now_s_ + 60.0);
    }
    for (; size_ > desired_; --size_) {
      const PodSet down = present_ & failed_;
      const int pod = 31 - std::countl_zero(starting_ != 0 ? starting_
                                            : down != 0    ? down
                                                           : present_);
      const PodSet others = ~(PodSet{1} << pod);
      starting_ &= others;
      present_ &= others;
      in_rotation_ &= others;
      timers_.cancel(kTransition + pod);
      if ((failed_ & ~others) == 0) timers_.cancel(kLife + pod);
    }
  }

  /// Divides the load among the pods in rotation, including those whose crash is undetected.
  void update_served_load() {
    const double load_per_s = (is_night_ ? 120.0 : 300.0) * (timers_.is_pending(kSurgeEnd) ? 3 : 1);
    const int in_rotation = std::popcount(in_rotation_);
    served_per_s_ = std::min(load_per_s, kPodCapacityPerS * in_rotation);
    if (const PodSet undetected = in_rotation_ & failed_; undetected != 0)
      served_per_s_ -= served_per_s_ * std::popcount(undetected) / in_rotation;
    failed_per_s_ = load_per_s - served_per_s_;
  }

  int recommended_size() const {
    if ((present_ & ~failed_) == 0) return desired_;
    const int percent =
        static_cast<int>(100.0 / kPodCapacityPerS * served_per_s_ / desired_ + 1e-9);
    if (std::abs(percent - kTargetPercent) <= kTolerancePercent) return desired_;
    return std::clamp((percent * desired_ + kTargetPercent - 1) / kTargetPercent, kMinPods,
                      kMaxPods);
  }

  void update_scaling_timers() {
    const int recommended = recommended_size();
    if (recommended < desired_) {
      if (scale_in_target_ == 0) timers_.start(kScaling, now_s_ + 300.0);
      scale_in_target_ = std::max(scale_in_target_, recommended);
      return;
    }
    if (std::exchange(scale_in_target_, 0) > 0 || recommended == desired_) timers_.cancel(kScaling);
    // The wait is for the next metric sample, and then for the autoscaler's next check.
    if (recommended > desired_ && !timers_.is_pending(kScaling))
      timers_.start(kScaling, now_s_ + period_wait_.draw() + period_wait_.draw());
  }

  DistributionSampler lifetime_{exponential(20 * 24 * kHour_s), 0};
  DistributionSampler repair_{exponential(120.0), 1};
  DistributionSampler mark_down_{uniform(20.0, 30.0), 2};
  DistributionSampler mark_up_{uniform(0.0, 10.0), 3};
  DistributionSampler period_wait_{uniform(0.0, 15.0), 4};
  DistributionSampler surge_interval_{exponential(30 * 24 * kHour_s), 5};
  TimerSet timers_;
  double now_s_ = 0.0;
  double served_per_s_ = 0.0;
  double failed_per_s_ = 0.0;
  bool is_night_ = true;
  int size_ = 0;  ///< pods that are present or starting
  int desired_ = 0;
  int scale_in_target_ = 0;  ///< highest recommendation in the stabilisation window; 0: no window
  PodSet present_ = 0;
  PodSet starting_ = 0;
  PodSet failed_ = 0;
  PodSet in_rotation_ = 0;
};

}  // namespace nines::bench
