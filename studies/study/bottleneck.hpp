// Bottleneck: the group whose load is largest against what its members can serve.
#pragma once

#include <optional>
#include <string>

#include "topologies/document/topology.hpp"

namespace nines {

struct Bottleneck {
  std::string group;
  double load_per_s = 0.0;  ///< at the busiest hour of the last month, without surges
  double capacity_per_s = 0.0;
  std::string unit = {};  ///< what the load counts; empty: requests
  /// "290/s against 90/s in 'web'"
  std::string text() const;
};

/// With everything up that is there at the end of a run of that length. Only groups count whose
/// members all serve and all have a capacity; nothing if there is none with a load.
std::optional<Bottleneck> bottleneck_of(const Topology& topology, double horizon_s);

/// A group that is too small for its load.
struct Shortfall {
  Bottleneck left;
  std::string without;  ///< the domain or member that is lost; empty: with everything up
};
/// The group that serves the smallest share of its load with everything up. If all groups are large
/// enough: the same after the loss of one domain or member. A loss of all capacity does not count.
std::optional<Shortfall> shortfall_of(const Topology& topology, double horizon_s);

/// A queue into which more comes than drains, on average over the last month: it only grows, and
/// no member in front of it is ever full. The load is the mean one.
std::optional<Bottleneck> growing_queue(const Topology& topology, double horizon_s);

}  // namespace nines
