// Finds single points of failure (SPOFs) and pauses, for all outputs.
//
// A SPOF is a component whose failure alone keeps a service down until it is repaired. If the
// service recovers without the repair, the failure causes a pause. Both are found by simulation:
// each component fails permanently in each of its modes, while nothing else fails.
#pragma once

#include <atomic>
#include <string>
#include <vector>

#include "topologies/loading/prepared.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines {

struct ServicePause {
  enum class EndedBy : unsigned char { failover, election, restart, timeout, detection, recovery };
  std::string component_name;
  /// For the worst failure mode, with mean delays and the most likely outcome of each choice.
  double duration_s = 0.0;
  EndedBy ended_by = EndedBy::recovery;
};
/// Returns "failover", "election", "restart", "timeout", "detection" or "recovery".
const char* name_of(ServicePause::EndedBy ended_by);

/// The effects of single failures on one service.
struct SingleFailures {
  std::vector<SimulatedSpof> spofs;  ///< sorted by name
  std::vector<ServicePause> pauses;  ///< longest first
};

/// Returns one entry for each service of the topology. Failures are injected with the initial
/// roles, both at the start of a week and at each service's peak load. Throws `Interrupted`.
std::vector<SingleFailures> simulate_single_failures(
    const PreparedTopology& topology, const std::atomic<bool>* interrupted = nullptr);

/// Runs the structural analysis of a service, using the SPOFs in `simulated`.
StructuralAnalysis structure_with_spofs(const Topology& topology, std::size_t service,
                                        StructureOptions options, const SingleFailures& simulated);

}  // namespace nines
