#include "topologies/layout/network_path.hpp"

#include <algorithm>
#include <map>

#include "engine/base/lists.hpp"
#include "topologies/features/services/parts_in_use.hpp"

namespace nines {

NetworkPath find_network_path(const Topology& topology, const RequestHop& hop) {
  if (hop.from.is_group) return {};
  const ComponentOrGroupRef target{true, hop.to_group};
  if (std::ranges::all_of(topology.leaf_components(target), [&](std::size_t c) {
        return topology.components[c].candidate_hosts.empty();
      }))
    return {};
  std::map<std::size_t, std::vector<std::size_t>> neighbours = neighbours_by_component(topology);
  const std::vector<std::size_t> hosts = machines_of(topology, target);
  const auto has_link_to_a_host = [&](std::size_t c) {
    return std::ranges::find_first_of(neighbours[c], hosts) != neighbours[c].end();
  };
  std::vector<std::set<std::size_t>> levels{{hop.from.index}};
  std::set<std::size_t> reached;
  while (std::ranges::none_of(levels.back(), has_link_to_a_host)) {
    std::set<std::size_t> next;
    for (const std::size_t c : levels.back()) {
      for (const std::size_t other : neighbours[c]) {
        if (topology.components[other].forwards_traffic && reached.insert(other).second)
          next.insert(other);
      }
    }
    if (next.empty()) return {};
    levels.push_back(std::move(next));
  }
  if (levels.size() == 1) return {};
  std::erase_if(levels.back(), [&](std::size_t c) { return !has_link_to_a_host(c); });
  NetworkPath path{{}, levels.back()};
  for (std::size_t level = levels.size() - 1; level > 0; --level) {
    std::set<std::size_t> on_path;
    for (const std::size_t c : levels[level]) {
      for (const std::size_t before : neighbours[c]) {
        if (!levels[level - 1].contains(before)) continue;
        on_path.insert(before);
        path.hops.emplace(before, c);
      }
    }
    levels[level - 1] = std::move(on_path);
  }
  return path;
}

}  // namespace nines
