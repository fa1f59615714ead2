#include "models/services/shared_capacity.hpp"

#include <map>

#include <boost/pending/disjoint_sets.hpp>

namespace nines {

std::vector<std::size_t> shared_capacity_set_ids(const std::vector<ServiceWiring>& specs) {
  std::vector<std::size_t> rank(specs.size());
  std::vector<std::size_t> parent(specs.size());
  boost::disjoint_sets<std::size_t*, std::size_t*> sets(rank.data(), parent.data());
  std::map<const CompiledComponent*, std::size_t> first_user;
  for (std::size_t i = 0; i < specs.size(); ++i) {
    sets.make_set(i);
    if (specs[i].parent_service_index) sets.union_set(*specs[i].parent_service_index, i);
    if (!specs[i].has_load) continue;
    for (const ServiceWiring::Path& path : specs[i].paths) {
      for (const ServiceWiring::Step& step : path.steps) {
        for (const CompiledGroup* group : step.groups) {
          for (const CompiledComponent* leaf : leaf_components({nullptr, group, {}, {}, {}})) {
            if (!leaf->capacity_per_s) continue;
            const auto [it, inserted] = first_user.emplace(leaf, i);
            if (!inserted) sets.union_set(it->second, i);
          }
        }
      }
    }
  }
  std::vector<std::size_t> set_of;
  for (std::size_t i = 0; i < specs.size(); ++i) set_of.push_back(sets.find_set(i));
  return set_of;
}

}  // namespace nines
