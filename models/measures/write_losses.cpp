#include "models/measures/write_losses.hpp"

#include <algorithm>
#include <set>
#include <tuple>

namespace nines {

std::vector<WriteLoss> incidents_across_groups(
    const std::vector<std::vector<WriteLoss>>& by_group) {
  constexpr double kLongestIncident_s = 86400.0;
  std::vector<std::pair<const WriteLoss*, std::size_t>> all;
  for (std::size_t group = 0; group < by_group.size(); ++group) {
    for (const WriteLoss& loss : by_group[group]) all.emplace_back(&loss, group);
  }
  std::ranges::sort(all, {}, [](const auto& one) {
    return std::tuple(one.first->origin, one.first->t_s, one.second);
  });
  std::vector<WriteLoss> incidents;
  std::set<std::size_t> groups;  // of the last incident
  for (const auto& [loss, group] : all) {
    if (!incidents.empty() && incidents.back().origin == loss->origin &&
        loss->t_s <= incidents.back().t_s + kLongestIncident_s && groups.insert(group).second) {
      incidents.back().amount += loss->amount;
      incidents.back().reach_s = std::max(incidents.back().reach_s, loss->reach_s);
    } else {
      incidents.push_back(*loss);
      groups = {group};
    }
  }
  return incidents;
}

}  // namespace nines
