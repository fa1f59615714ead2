#include "studies/review/check_findings.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "studies/estimate/single_failures.hpp"

namespace nines {
namespace {

struct SpofNames {
  std::set<std::string> all_groups;  ///< on a request path
  std::set<std::string> groups;      ///< those with a member that is a single point of failure
  std::set<std::string> others;
};

SpofNames find_spof_names(const LazilyCompiledTopology& topology) {
  SpofNames names;
  std::map<std::size_t, std::string> group_of_member;
  for (const TopologyService& service : topology.services) {
    for (const std::size_t g : service.groups()) {
      const TopologyGroup& group = topology.groups[g];
      names.all_groups.insert(group.declared_name());
      for (const std::size_t c : group.component_members())
        group_of_member[c] = group.declared_name();
    }
  }
  for (const SingleFailureEffects& service : simulate_single_failures(topology)) {
    for (const SimulatedSpof& spof : service.spofs) {
      if (const auto group = group_of_member.find(spof.component); group != group_of_member.end()) {
        names.groups.insert(group->second);
      } else {
        names.others.insert(topology.components[spof.component].name);
      }
    }
  }
  return names;
}

}  // namespace

std::vector<CheckFinding> find_new_spofs(const LazilyCompiledTopology& baseline,
                                         const LazilyCompiledTopology& design) {
  const SpofNames before = find_spof_names(baseline);
  const SpofNames after = find_spof_names(design);
  std::vector<CheckFinding> findings;
  const auto add = [&](const std::string& name) {
    findings.push_back(
        {"spof:" + name, fmt::format("`{}` becomes a single point of failure", name)});
  };
  // A new group that replaces a removed one is treated as a rename.
  auto renamed = std::ranges::count_if(
      before.groups, [&](const std::string& name) { return !after.all_groups.contains(name); });
  for (const std::string& name : after.groups) {
    if (!before.groups.contains(name) && (before.all_groups.contains(name) || renamed-- <= 0))
      add(name);
  }
  // A pod that starts in another zone only moves the weak point.
  if (!findings.empty() || after.others.size() <= before.others.size()) return findings;
  for (const std::string& name : after.others) {
    if (!before.others.contains(name)) add(name);
  }
  return findings;
}

}  // namespace nines
