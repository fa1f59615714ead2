// Divides the hosts and hosted components of a topology into independent clusters, and resolves the
// names in their placement rules.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "models/mechanisms/hosting/placement.hpp"
#include "topologies/document/topology.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

/// Hosts and guests that share no host, rule or autoscaler with any others.
struct TopologyHostCluster {
  PlacementProblem problem = {};
  // Component indices in name order, so that nothing depends on the order of the file.
  std::vector<std::size_t> hosts = {};
  std::vector<std::size_t> guests = {};
  struct FleetEntry {
    std::size_t component = 0;
    PlacementProblem::Guest guest = {};
  };
  std::vector<FleetEntry> fleets = {};  ///< by falling priority; not among `guests`
  bool has_rules = false;               ///< a guest has a placement rule or preferred hosts
  /// True if the guests need more than to take the emptiest host, each when it is evicted.
  bool needs_queue = false;
};

/// Reports invalid names in placement rules to `diagnostics`, if it is not null, and omits them.
std::vector<TopologyHostCluster> find_host_clusters(const Topology& topology,
                                                    Diagnostics* diagnostics = nullptr);

/// Returns, by component, a text that differs if placement treats two components differently.
std::vector<std::string> placement_signatures(const Topology& topology);

/// Compares names alphabetically, but their numbers by value: web-2 comes before web-10.
bool is_before_in_name_order(std::string_view a, std::string_view b);
/// Sorts component indices by `is_before_in_name_order`.
std::vector<std::size_t> in_name_order(const Topology& topology,
                                       std::vector<std::size_t> components);

}  // namespace nines
