#include "topologies/structure/maintenance_windows.hpp"

#include <algorithm>
#include <numeric>

#include "engine/solve/critical_elements.hpp"
#include "models/mechanisms/maintenance/maintenance.hpp"
#include "topologies/structure/interchangeable.hpp"
#include "topologies/structure/shard_quorum.hpp"

namespace nines {
namespace {

/// The search for risky windows stops after testing about this many components.
constexpr std::size_t kMaxTestedComponents = 5'000;

/// Returns, for each component, the first component that is interchangeable with it.
std::vector<std::size_t> find_symmetry_representatives(const StructureFunction& function,
                                                       const std::set<std::size_t>& relevant) {
  std::vector<std::size_t> representative(function.topology().components.size());
  std::iota(representative.begin(), representative.end(), std::size_t{0});
  ElementByComponent identity;
  for (const std::size_t c : relevant) identity.emplace(c, static_cast<std::uint32_t>(c));
  for (const SymmetricBlocks& blocks : find_interchangeable_blocks(function, identity)) {
    for (const ElementSet& block : blocks) representative[block.front()] = blocks.front().front();
  }
  return representative;
}

/// Returns, for each component, its position in its last group. The first members of all groups can
/// usually fail together, so in this order a few large batches clear all candidates.
std::vector<std::size_t> positions_in_groups(const Topology& topology) {
  std::vector<std::size_t> positions(topology.components.size());
  for (const TopologyGroup& group : topology.groups) {
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      if (!group.members[m].is_group) positions[group.members[m].index] = m + 1;
    }
  }
  return positions;
}

}  // namespace

std::vector<MaintenanceImpact> find_risky_maintenance_windows(
    const StructureFunction& function, const std::set<std::size_t>& relevant) {
  const Topology& topology = function.topology();
  std::vector<MaintenanceImpact> windows;
  if (topology.planned_work.empty()) return windows;
  const std::vector<std::size_t> representative = find_symmetry_representatives(function, relevant);
  ComponentStates up(topology.components.size(), 1);
  const ShardPrimaryMajorityChecker quorum(function);
  const std::vector<std::size_t> positions = positions_in_groups(topology);
  const auto spofs_among = [&](std::vector<std::size_t> candidates) {
    const ComponentStates before = up;
    std::ranges::stable_sort(candidates, {}, [&](std::size_t c) { return positions[c]; });
    std::vector<std::size_t> spofs = find_critical_elements(candidates, up, [&] {
      return function.is_available(up) && quorum.explain_quorum_loss(before, up).empty();
    });
    std::ranges::sort(spofs);
    return spofs;
  };
  std::vector<std::size_t> candidates(relevant.begin(), relevant.end());
  std::erase_if(candidates, [&](std::size_t c) { return representative[c] != c; });
  const std::vector<std::size_t> permanent_spofs = spofs_among(candidates);  // without maintenance
  std::size_t evaluations = 0;
  for (const PlannedWork& maintenance : topology.planned_work) {
    const std::vector<std::vector<std::size_t>>& members = maintenance.components_by_target;
    const auto max_unavailable =
        static_cast<std::size_t>(max_unavailable_members(maintenance.spec, members.size()));
    const std::size_t batch_size = std::min(max_unavailable, members.size());
    std::set<std::vector<std::size_t>> harmless_batches;  // to skip batches symmetric to these
    for (std::size_t first = 0; batch_size > 0 && first < members.size(); first += batch_size) {
      if (evaluations > kMaxTestedComponents) return windows;
      MaintenanceImpact window{maintenance.name, {}, true, {}};
      const std::size_t end = std::min(first + batch_size, members.size());
      std::vector<std::size_t> batch_signature;
      for (std::size_t m = first; m < end; ++m)
        batch_signature.push_back(representative[members[m][0]]);
      if (harmless_batches.count(batch_signature) > 0) continue;
      for (std::size_t m = first; m < end; ++m) {
        up[members[m][0]] = 0;
        window.out_of_service.push_back(topology.components[members[m][0]].name);
      }
      window.is_service_available = function.is_available(up);
      candidates.assign(relevant.begin(), relevant.end());
      std::erase_if(candidates, [&](std::size_t c) {
        return !window.is_service_available || up[c] == 0 ||
               std::ranges::binary_search(permanent_spofs, representative[c]);
      });
      evaluations += candidates.size();
      for (const std::size_t c : spofs_among(candidates))
        window.new_spofs.push_back(topology.components[c].name);
      for (std::size_t m = first; m < end; ++m) up[members[m][0]] = 1;
      if (window.is_service_available && window.new_spofs.empty()) {
        harmless_batches.insert(std::move(batch_signature));
      } else {
        windows.push_back(std::move(window));
      }
    }
  }
  return windows;
}

}  // namespace nines
