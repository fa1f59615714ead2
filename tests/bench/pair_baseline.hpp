// The baseline loop for pair.yaml: a primary, an asynchronous replica and failover between them.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>

#include "engine/random/distribution.hpp"
#include "engine/run/event_queue.hpp"
#include "tests/bench/baselines.hpp"

namespace nines::bench {

class PairBaselineSimulator {
 public:
  void run(double horizon_s, RunTotals& totals) {
    for (Node& node : nodes_) node = {.next_change_s = lifetime_.draw()};
    phase_ = Phase::serving;
    phase_end_s_ = kNever;
    is_replica_stale_ = false;
    while (true) {
      const std::size_t n = nodes_[1].next_change_s < nodes_[0].next_change_s ? 1 : 0;
      now_s_ = std::min(nodes_[n].next_change_s, phase_end_s_);
      if (now_s_ >= horizon_s) break;
      if (now_s_ < phase_end_s_) {
        fail_or_repair(n, totals);
      } else if (phase_ == Phase::detecting) {
        start_failover();
      } else {
        if (successor_ != primary_) totals.lost_writes += kWritesPerS * lag_.draw();
        primary_ = successor_;
        resume_service(totals);
      }
      if (phase_ == Phase::serving) is_replica_stale_ = !nodes_[1 - primary_].is_up;
    }
    if (phase_ != Phase::serving) totals.downtime_s += horizon_s - outage_start_s_;
  }

 private:
  static constexpr double kMarkUp_s = 5.0;
  static constexpr double kFailover_s = 30.0;
  static constexpr double kWritesPerS = 50.0;
  enum class Phase : unsigned char { serving, detecting, failing_over };
  struct Node {
    double next_change_s = 0.0;
    double marked_up_at_s = 0.0;  ///< kNever while the node is down
    bool is_up = true;
  };

  void fail_or_repair(std::size_t n, RunTotals& totals) {
    Node& node = nodes_[n];
    node.is_up = !node.is_up;
    node.next_change_s = now_s_ + (node.is_up ? lifetime_.draw() : repair_.draw());
    node.marked_up_at_s = node.is_up ? now_s_ + kMarkUp_s : kNever;
    if (phase_ == Phase::failing_over) {
      if (n == successor_ || phase_end_s_ == kNever) start_failover();
    } else if (n == primary_ && node.is_up) {
      resume_service(totals);
    } else if (n == primary_) {
      phase_ = Phase::detecting;
      phase_end_s_ = now_s_ + detection_.draw();
      outage_start_s_ = now_s_;
      ++totals.outages;
    }
  }

  /// Gives the role to the first node that is marked up, but never to a replica that missed writes.
  void start_failover() {
    const std::size_t replica = 1 - primary_;
    const bool is_replica_first = nodes_[replica].marked_up_at_s < nodes_[primary_].marked_up_at_s;
    successor_ = is_replica_first && !is_replica_stale_ ? replica : primary_;
    phase_ = Phase::failing_over;
    phase_end_s_ = std::max(now_s_, nodes_[successor_].marked_up_at_s) + kFailover_s;
  }

  void resume_service(RunTotals& totals) {
    phase_ = Phase::serving;
    phase_end_s_ = kNever;
    totals.downtime_s += now_s_ - outage_start_s_;
  }

  DistributionSampler lifetime_{exponential(30 * 24 * kHour_s), 0};
  DistributionSampler repair_{exponential(4 * kHour_s), 1};
  DistributionSampler detection_{uniform(10.0, 20.0), 2};
  DistributionSampler lag_{exponential(0.3), 3};
  std::array<Node, 2> nodes_;
  std::size_t primary_ = 0;
  std::size_t successor_ = 0;
  bool is_replica_stale_ = false;
  Phase phase_ = Phase::serving;
  double phase_end_s_ = kNever;
  double outage_start_s_ = 0.0;
  double now_s_ = 0.0;
};

}  // namespace nines::bench
