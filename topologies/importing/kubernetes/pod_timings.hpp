// The start, restart and eviction times of a pod, from its probes and tolerations.
//
// The main container is the first that has a port or probe and is not a known sidecar. The slowest
// container sets the start time.
#pragma once

#include <optional>

#include "topologies/importing/kubernetes/manifests/cluster.hpp"

namespace nines::kubernetes {

// Our guesses, because no manifest says how long a process or an operator takes.
inline constexpr int kProcessStartS = 10;
inline constexpr int kPodStartS = 20;  ///< on a new node, including the process
inline constexpr int kOperatorEndsHangS = 1800;

/// DefaultTolerationSeconds admission plugin, `--default-unreachable-toleration-seconds`.
inline constexpr int kDefaultTolerationS = 300;
inline constexpr const char* kUnreachableTaint = "node.kubernetes.io/unreachable";

struct PodTimings {
  int start_s = kPodStartS;         ///< from scheduling until the first readiness probe
  int crash_s = kProcessStartS;     ///< from a crash until the first readiness probe
  int hang_s = kOperatorEndsHangS;  ///< likewise from the start of a hang
  std::optional<int> toleration_s = kDefaultTolerationS;  ///< of a lost node; nullopt: for ever
};

/// A crash or hang is assumed to hit the main container.
PodTimings pod_timings(const Workload& workload);

/// True if the probe needs an answer from the process. The kernel accepts a TCP connection anyway.
bool detects_hangs(const std::optional<Probe>& probe);

/// Returns the time between failing probes, which the kubelet never overlaps.
int failing_period_s(const Probe& probe);

bool tolerates(const Toleration& toleration, const Taint& taint);

}  // namespace nines::kubernetes
