// Finds the hosted components that hand over a role before a drain evicts them.
//
// Only a member that runs directly on the drained host hands over its role. A member on an evicted
// VM, in a nested group, or that is preempted counts as failed.
#pragma once

#include <cstddef>
#include <vector>

#include "topologies/document/topology.hpp"
#include "topologies/features/system.hpp"

namespace nines {

class GracefulEvictions {
 public:
  /// Returns the `EvictionStage` variable of hosted component `c`, or kNone if it has no role to
  /// hand over or no drain can evict it. Its hosts must be wired.
  VariableId prepare(const Topology& topology, std::size_t c, CompiledComponent& component,
                     ModelBuilder& model);
  /// Adds the reactions. Those of the groups must exist.
  void finish(const System& system, ModelBuilder& model) const;

 private:
  struct Guest {
    const CompiledComponent* component = nullptr;
    VariableId stage{};
    std::vector<std::size_t> groups{};
  };
  std::vector<Guest> guests_;
};

}  // namespace nines
