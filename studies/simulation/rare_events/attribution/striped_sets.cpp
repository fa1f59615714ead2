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
  const StoragePool& pool = *group.pool;
  PoolLayout::DiskList moved;
  PoolLayout::DiskList impaired;
  for (std::uint32_t d = 0; d < pool.disks.size(); ++d) {
    if (state != nullptr && state->variable(pool.disks[d].stage) == StoragePool::kMoved &&
        state->variable(pool.disks[d].was_in_loss) == 0)
      moved.push_back(d);
    if (contains(elements, element_of(d))) impaired.push_back(d);
  }
  PoolLayout::Pieces kept;
  const auto keep = [&](const PoolLayout::Pieces& pieces) {
    kept = pieces;
    return true;
  };
  for (int count = std::min(pool.layout->count_domains(impaired), pool.layout->scheme().width());
       count > 0 && kept.empty(); --count)
    pool.layout->any_group_lacking(count, impaired, impaired, moved, keep);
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
