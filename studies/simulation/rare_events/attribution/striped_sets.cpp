#include "studies/simulation/rare_events/attribution/striped_sets.hpp"

#include <algorithm>
#include <cstdint>
#include <vector>

#include "engine/base/lists.hpp"
#include "models/mechanisms/replication/storage_pool.hpp"

namespace nines {

namespace {

void keep_most_impaired_placement_group(const CompiledGroup& group, const StateView* state,
                                        CutSet& elements) {
  const auto element_of = [&](std::uint32_t disk) {
    return static_cast<std::uint32_t>(group.members[disk].component->id);
  };
  const auto is_impaired = [&](std::uint32_t disk) { return contains(elements, element_of(disk)); };
  PoolLayout::DiskList moved;
  for (const std::uint32_t disk : state != nullptr ? group.pool->moved_disks(*state) : moved) {
    if (state->variable(group.pool->disks[disk].was_in_loss) == 0) moved.push_back(disk);
  }
  PoolLayout::DiskList impaired;
  PoolLayout::Pieces kept;
  std::ptrdiff_t most = 0;
  for (std::uint32_t disk = 0; disk < group.members.size(); ++disk) {
    if (is_impaired(disk)) impaired.push_back(disk);
  }
  const auto keep_if_worse = [&](const PoolLayout::Pieces& pieces) {
    if (const auto count = std::ranges::count_if(pieces, is_impaired); count > most) {
      most = count;
      kept = pieces;
    }
  };
  group.pool->layout->for_each_group_on(impaired, impaired, moved, std::cref(keep_if_worse));
  for (const std::uint32_t disk : impaired) {
    if (!contains(kept, disk)) std::erase(elements, element_of(disk));
  }
}

}  // namespace

void keep_most_impaired_set(const System& system, const StateView* state, CutSet& elements) {
  for (const CompiledGroup& group : system.groups) {
    if (group.pool && elements.size() > 1)
      keep_most_impaired_placement_group(group, state, elements);
    if (group.members_per_set == 0 || elements.size() < 2) continue;
    std::vector<CutSet> impaired_by_set(group.members.size() / group.members_per_set);
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      const auto element = static_cast<std::uint32_t>(group.members[m].component->id);
      if (contains(elements, element))
        impaired_by_set[m / group.members_per_set].push_back(element);
    }
    const CutSet& kept = *std::ranges::max_element(impaired_by_set, {},
                                                   [](const CutSet& set) { return set.size(); });
    for (const CutSet& set : impaired_by_set) {
      if (&set == &kept) continue;
      std::erase_if(elements, [&](std::uint32_t element) { return contains(set, element); });
    }
  }
}

}  // namespace nines
