// Tracks which components can reach each other, in the part of a network that one service uses.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "topologies/structure/structure_function.hpp"

namespace nines {

/// Two components reach each other if a working link joins them directly, or if both have a working
/// link into the same connected set of working forwarders.
///
/// Dead-end forwarders and links to unrelated endpoints are pruned, because a service in one rack
/// uses little of a large network.
class ServiceConnectivity {
 public:
  explicit ServiceConnectivity(const StructureFunction& function);

  /// Returns the forwarders and links that remain after pruning.
  const std::vector<std::size_t>& carriers() const { return carriers_; }
  bool is_carrier(std::size_t component) const { return is_carrier_[component] != 0; }
  /// Sets the component states. Re-evaluates only the carriers affected since the previous call.
  void update(const ComponentStates& up);
  /// True if the endpoints `a` and `b` can reach each other.
  bool operator()(std::size_t a, std::size_t b) const;

 private:
  struct Edge {
    std::size_t link;
    std::size_t neighbour;
  };
  void find_carriers();
  void refresh_carrier(std::size_t carrier);
  void rebuild_sets();
  std::size_t find_root(std::size_t forwarder) const;
  bool is_attached_to(std::size_t set_root, std::size_t component) const;

  const StructureFunction& function_;
  std::vector<std::size_t> carriers_;
  std::vector<std::uint8_t> is_carrier_;
  std::vector<std::vector<Edge>> edges_;                      ///< adjacency lists, by component
  std::vector<std::vector<std::size_t>> dependent_carriers_;  ///< indexed by component
  ComponentStates up_;                       ///< the states passed to the last `update`
  std::vector<std::uint8_t> is_working_;     ///< by component; set only for carriers
  mutable std::vector<std::size_t> parent_;  ///< union-find forest of the working forwarders
};

}  // namespace nines
