#include "topologies/importing/kubernetes/topology_names.hpp"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/features/hosting/host_clusters.hpp"
#include "topologies/importing/common/draft.hpp"

namespace nines::kubernetes {
namespace {

/// Returns "web" for "web-12", and "" for a name that does not end in a hyphen and a number.
std::string stem_of_numbered_name(const std::string& name) {
  const std::size_t last = name.find_last_not_of("0123456789");
  return last != std::string::npos && last + 1 < name.size() && name[last] == '-'
             ? name.substr(0, last)
             : "";
}

}  // namespace

TopologyNames::TopologyNames(const SystemModel& model) {
  for (const PoolNode& node : model.pool.nodes) nodes_.push_back(claim(node.name, "node"));
  for (std::size_t z = 0; model.pool.has_spares && z < model.pool.zones.size(); ++z)
    nodes_.push_back(claim(fmt::format("node-spare-{}", z + 1), "node"));
  for (const std::string& name : model.pool.zones) zones_.push_back(claim(name, "zone"));
  for (const std::string& name : qualified_workload_names(*model.cluster))
    workloads_.push_back(claim(name, "pods"));
  components_.insert(nodes_.begin(), nodes_.end());
  for (const auto& [w, scheduled] : model.schedule) {
    const std::size_t first = model.workload(w).kind == "StatefulSet" ? 0 : 1;
    for (std::size_t pod = 0; pod < scheduled.pod_nodes.size(); ++pod)
      pods_[w].push_back(fmt::format("{}-{}", workloads_[w], first + pod));
    components_.insert(pods_[w].begin(), pods_[w].end());
  }
  // A store keeps the name of its main workload, with or without replicas and arbiters.
  for (const PodGroup& group : model.paths.groups) {
    for (const std::size_t w : group.workloads) {
      const std::optional<std::size_t> leader = model.workload(w).follows;
      if (group.store == nullptr || !leader || !contains(group.workloads, *leader) ||
          !leaders_.insert(*leader).second)
        continue;
      groups_.try_emplace(group.workloads, workloads_[*leader]);
    }
  }
  for (const PodGroup& group : model.paths.groups) name_group(group.workloads, group.service_name);
  for (const PodBudget& budget : model.budgets) {
    const WorkloadSet& pods = budget.workloads;
    const bool is_taken = groups_.contains(pods) || leaders_.contains(pods.front());
    if (!is_taken) name_group(pods, budget.name);
    budget_groups_[pods] = is_taken ? claim(workloads_[pods.front()], "budget") : group(pods);
  }
}

/// Any name may become the stem of numbered pods, so "web" and "web-1" exclude each other.
std::string TopologyNames::claim(const std::string& preferred, const char* suffix) {
  const std::string base = sanitize_name(preferred);
  std::string name = base;
  for (int attempt = 1; taken_.contains(name) || numbered_stems_.contains(name) ||
                        taken_.contains(stem_of_numbered_name(name));
       ++attempt) {
    name = fmt::format("{}.{}{}", base, suffix, attempt == 1 ? "" : std::to_string(attempt));
  }
  taken_.insert(name);
  numbered_stems_.insert(stem_of_numbered_name(name));
  return name;
}

void TopologyNames::name_group(const WorkloadSet& workloads, const std::string& preferred) {
  if (groups_.contains(workloads)) return;
  const std::string& first = workloads_[workloads.front()];
  groups_[workloads] =
      workloads.size() == 1 ? first : claim(preferred.empty() ? first : preferred, "all");
}

std::vector<std::string> TopologyNames::pods(const WorkloadSet& workloads) const {
  std::vector<std::string> names;
  for (const std::size_t w : workloads) append(names, pods(w));
  return names;
}

std::string TopologyNames::group(const WorkloadSet& workloads) const {
  const auto found = groups_.find(workloads);
  return found == groups_.end() ? "" : found->second;
}

std::string TopologyNames::format_components(const std::vector<std::string>& names) const {
  const std::string& first = names.front();
  std::size_t shared = first.size();
  for (const std::string& name : names) {
    shared = std::min(
        shared, static_cast<std::size_t>(std::ranges::mismatch(first, name).in1 - first.begin()));
  }
  const std::size_t hyphen = first.substr(0, shared).rfind('-');
  const auto is_not_before = [](const std::string& a, const std::string& b) {
    return !is_before_in_name_order(a, b);
  };
  if (names.size() == 1 || hyphen == std::string::npos ||
      std::ranges::adjacent_find(names, is_not_before) != names.end())
    return format_flow_names(names);
  const std::string stem = first.substr(0, hyphen);
  // A dot follows the hyphen in ASCII, so these two bounds enclose the names with the prefix.
  const auto matches =
      std::distance(components_.lower_bound(stem + "-"), components_.lower_bound(stem + "."));
  return matches == std::ssize(names) ? stem + "-*" : format_flow_names(names);
}

std::string TopologyNames::format_nodes(const std::vector<std::size_t>& nodes) const {
  std::vector<std::string> names;
  names.reserve(nodes.size());
  for (const std::size_t n : nodes) names.push_back(nodes_[n]);
  return format_components(names);
}

std::vector<std::string> qualified_workload_names(const Cluster& cluster) {
  std::map<std::string, std::set<std::string>> namespaces;
  for (const Workload& workload : cluster.workloads)
    namespaces[workload.name].insert(workload.namespace_name);
  std::vector<std::string> names;
  for (const Workload& workload : cluster.workloads) {
    names.push_back(namespaces[workload.name].size() > 1
                        ? fmt::format("{}.{}", workload.name, workload.namespace_name)
                        : workload.name);
  }
  return names;
}

}  // namespace nines::kubernetes
