// Finds single points of failure (SPOFs), and outages that end without a repair.
//
// A SPOF is a component whose failure alone keeps a service down until it is repaired. An outage
// that ends earlier, as by a failover, is self-recovering. Both are found by simulation: each
// component fails permanently in each of its modes, while nothing else fails.
#pragma once

#include <atomic>
#include <string>
#include <vector>

#include "topologies/loading/lazily_compiled.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines {

struct SelfRecoveringOutage {
  enum class EndedBy : unsigned char { failover, election, restart, timeout, detection, recovery };
  std::string component_name;
  /// Outage length for the worst failure mode, with mean delays and the likeliest random outcomes.
  double duration_s = 0.0;
  EndedBy ended_by = EndedBy::recovery;
  bool waits_for_stale_promotion = false;  ///< only replicas with missing writes are left
  int guests_down = 0;                     ///< of a fleet: the most at once
};
const char* name_of(SelfRecoveringOutage::EndedBy ended_by);

struct SingleFailureEffects {
  std::vector<SimulatedSpof> spofs;  ///< sorted by name
  std::vector<SelfRecoveringOutage>
      self_recovering_outages;  ///< longest first; one for each component and way of ending
};

/// Returns one entry for each service of the topology. Failures are injected with the initial
/// roles, at the times of `trial_times_by_year`. Throws `Interrupted`.
std::vector<SingleFailureEffects> simulate_single_failures(
    const LazilyCompiledTopology& topology, const std::atomic<bool>* interrupted = nullptr);

/// Returns the names of the single points of failure of all services.
std::vector<std::string> simulated_spof_names(const Topology& topology);

/// Runs the structural analysis of a service, using the SPOFs in `simulated`.
StructuralAnalysis analyse_structure_with_spofs(const Topology& topology, std::size_t service,
                                                StructuralAnalysisOptions options,
                                                const SingleFailureEffects& simulated);

}  // namespace nines
