#include "studies/rare_events/attribution/striped_sets.hpp"

#include <algorithm>
#include <cstdint>
#include <vector>

#include "engine/base/lists.hpp"

namespace nines {

void keep_most_impaired_set(const System& system, CutSet& elements) {
  for (const CompiledGroup& group : system.groups) {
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
