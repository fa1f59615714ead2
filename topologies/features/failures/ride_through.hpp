// Validates and wires `ride_through`: a dependency counts as met while its reserve lasts.
#pragma once

#include <cstddef>
#include <deque>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "models/mechanisms/failures/reserve.hpp"
#include "models/serving/reachability.hpp"
#include "topologies/document/topology.hpp"
#include "topologies/features/system.hpp"

namespace nines {

/// Reports a `ride_through` or `recharge` that has no effect or cannot be simulated.
void check_ride_through_keys(const Topology& topology, Diagnostics& diagnostics);
/// Warns about a UPS that is an alternative to another power source, but never runs out.
void warn_about_endless_batteries(const Topology& topology, Diagnostics& diagnostics);

/// The reserves of one component, group or service. A group that reaches its dependencies over
/// links has a reserve for each member, because a partition can cut off some members only.
class RideThrough {
 public:
  /// Returns a signal that is true while `is_up` is, or while a reserve lasts.
  SignalId cover(SignalId is_up, ModelBuilder& model);
  /// Adds the reserves as alternatives to a dependency that needs a network path.
  void cover(CompiledAnyOf& routed_dependency);

 private:
  friend class RideThroughCompiler;
  /// A reserve as the network sees it: an end point that is usable while the reserve lasts, and
  /// that only its holder is linked to.
  struct EndPoint {
    CompiledComponent vertex;
    CompiledComponent link;
  };
  struct Reserve {
    ReserveWiring wiring;
    std::size_t holder = 0;  ///< the component that must reach `routed_dependencies_`
    std::shared_ptr<EndPoint> end_point;
  };

  std::string name_;
  const DependencySpec* spec_ = nullptr;
  std::vector<FailureModeId> draining_modes_;
  std::vector<Reserve> reserves_;
  std::vector<SignalId> up_signals_;
  std::vector<CompiledAnyOf> routed_dependencies_;
};

/// Creates the reserves while dependencies are wired, and their reactions once the network exists.
class RideThroughCompiler {
 public:
  RideThroughCompiler(const Topology& topology, System& system, ModelBuilder& model)
      : topology_(topology), system_(system), model_(model) {}

  // Each returns null if the entry has no `ride_through`. Call each only once for an entry.
  RideThrough* add_for_component(std::size_t component);
  RideThrough* add_for_group(std::size_t group);
  RideThrough* add_for_service(const TopologyService& service);

  /// Adds the reserves to `graph`, and their reactions to the model. Call it after all dependencies
  /// are wired, and before the services are compiled.
  void finish(NetworkGraph& graph);

 private:
  RideThrough& add(std::string name, const DependencySpec& spec,
                   const std::vector<AnyOfDependency>& dependencies);
  ReserveWiring& add_reserve(RideThrough& ride_through, std::string name, std::string owner_name,
                             std::size_t holder);
  void link_reserves_to_holders(NetworkGraph& graph) const;
  bool watches_network(const RideThrough& ride_through, std::size_t holder) const;
  std::vector<SignalId> compile_reached_signals(const NetworkGraph& graph);

  const Topology& topology_;
  System& system_;
  ModelBuilder& model_;
  std::deque<RideThrough> ride_throughs_;
  std::set<std::size_t> linked_components_;
};

}  // namespace nines
