// Reachability: compiles signals that are true while two components are connected in the network.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "models/compiled/compiled.hpp"

namespace nines {

/// Network sizes above which the compiler switches to methods that scale better.
struct LargeNetworkThresholds {
  /// In a larger network, end points with a single link get AND gates instead of a path search.
  std::size_t max_vertices_without_uplink_gates = 100;
  /// If services times vertices exceeds this, all services share one reachability computation.
  std::size_t max_services_times_vertices = 5'000'000;
  /// Services with more inputs or sub-services are evaluated by parts. 0: wherever that is exact.
  std::size_t max_size_without_parts = 40;
};

/// The components and links of a topology.
struct NetworkGraph {
  struct Link {
    const CompiledComponent* component = nullptr;
    std::size_t a = 0;  ///< `a` and `b` index `vertices`
    std::size_t b = 0;
  };
  bool has_network = false;  ///< false: no links, so all components reach each other
  LargeNetworkThresholds size_thresholds;
  std::vector<const CompiledComponent*> vertices;
  std::vector<Link> links;
};

/// Returns the signal that `component` is usable, or kNone if it always is.
SignalId usable_signal(const CompiledComponent& component);

/// Returns one signal per pair, true while the network connects the pair. With `within_segment`,
/// the path may pass only switches, as multicast requires.
std::vector<SignalId> compile_reachability(
    const std::string& name, const NetworkGraph& graph,
    const std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>>& pairs,
    ModelBuilder& model, bool within_segment = false);

/// Fills `inputs.peer_reachability` and `inputs.witness_reachable` for the members of `group`.
void compile_member_reachability(const CompiledGroup& group, const NetworkGraph& graph,
                                 PolicyInputs& inputs, ModelBuilder& model, bool within_segment);

}  // namespace nines
