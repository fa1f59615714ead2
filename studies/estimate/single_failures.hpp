// Single points of failure and pauses. Every output takes them from here.
//
// A single point of failure is a part whose failure alone keeps a service down until that part is
// repaired. If the service returns without the repair, the failure causes a pause. Both are found
// by simulation: each part fails for good in each of its modes, while nothing else fails.
#pragma once

#include <atomic>
#include <string>
#include <vector>

#include "topologies/loading/prepared.hpp"
#include "topologies/structure/structure.hpp"

namespace nines {

struct Pause {
  enum class Until : unsigned char { failover, election, restart, timeout, detection, recovery };
  std::string part;
  /// Of the part's worst failure mode, with each delay at its mean and each chance going the more
  /// likely way.
  double length_s = 0.0;
  Until until = Until::recovery;
};
/// Returns "failover", "election", "restart", "timeout", "detection" or "recovery".
const char* name_of(Pause::Until until);

/// What the failure of one part does to a service.
struct SingleFailures {
  std::vector<ProvenPoint> single_points;  ///< in the order of their names
  std::vector<Pause> pauses;               ///< longest first
};

/// Returns one entry for each service of the topology. Failures start from the initial roles, both
/// at the start of a week and at each service's peak load. Throws Interrupted.
std::vector<SingleFailures> simulate_single_failures(
    const Prepared& topology, const std::atomic<bool>* interrupted = nullptr);

/// Returns the structure of a service, with the simulated single points of failure.
Structure structure_of(const Topology& topology, std::size_t service, StructureQuestion question,
                       const SingleFailures& simulated);

}  // namespace nines
