#include "topologies/importing/kubernetes/request_paths.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "engine/base/lists.hpp"

namespace nines::kubernetes {
namespace {

class RequestPathFinder {
 public:
  explicit RequestPathFinder(const Cluster& cluster)
      : cluster_(cluster), calls_(cluster.workloads.size()) {
    for (const Dependency& call : cluster.dependencies)
      calls_[call.workload].push_back(call.service);
    for (const Service& service : cluster.services) {
      const WorkloadSet selected = as_set(service.workloads);
      service_names_.try_emplace(selected, service.name);
      if (common_store(selected) == nullptr) continue;
      for (const std::size_t w : selected) {
        if (selected.size() > whole_clusters_[w].size()) whole_clusters_[w] = selected;
      }
    }
    for (std::size_t w = 0; w < cluster.workloads.size(); ++w) {
      const std::optional<std::size_t> leader = cluster.workloads[w].follows;
      if (!leader) continue;
      WorkloadSet all = whole_clusters_[*leader];
      add_unique(all, w);
      add_unique(all, *leader);
      for (const std::size_t member : all) whole_clusters_[member] = as_set(all);
    }
  }

  RequestPaths find() && {
    for (const Entry& entry : cluster_.entries) paths_.entries.push_back(follow(entry));
    std::set<std::size_t> workloads;
    for (const PodGroup& group : paths_.groups)
      workloads.insert(group.workloads.begin(), group.workloads.end());
    paths_.workloads.assign(workloads.begin(), workloads.end());
    return std::move(paths_);
  }

 private:
  static WorkloadSet as_set(WorkloadSet workloads) {
    std::ranges::sort(workloads);
    return workloads;
  }

  const DataStore* common_store(const WorkloadSet& workloads) const {
    const auto store_of = [&](std::size_t w) { return cluster_.workloads[w].store; };
    const bool is_common =
        !workloads.empty() &&
        std::ranges::count(workloads, store_of(workloads[0]), store_of) == std::ssize(workloads);
    return is_common ? store_of(workloads[0]) : nullptr;
  }

  std::size_t group_of(WorkloadSet workloads) {
    // A quorum may span several StatefulSets. The Service that selects most of them shows it.
    const DataStore* const store = common_store(workloads);
    if (store != nullptr && whole_clusters_.contains(workloads.front()))
      workloads = whole_clusters_.at(workloads.front());
    const auto [found, is_new] = group_indices_.try_emplace(workloads, paths_.groups.size());
    if (is_new) paths_.groups.push_back({workloads, service_names_[workloads], store});
    return found->second;
  }

  EntryPath follow(const Entry& entry) {
    EntryPath path{entry.name};
    std::set<std::size_t> reached;
    std::vector<std::size_t> step;
    const auto reach = [&](const WorkloadSet& workloads) {
      const std::size_t group = group_of(as_set(workloads));
      if (reached.insert(group).second) step.push_back(group);
    };
    for (const WorkloadSet& workloads : entry.needs) reach(workloads);
    while (!step.empty()) {
      path.steps.push_back(std::exchange(step, {}));
      WorkloadSet callers;
      for (const std::size_t g : path.steps.back()) append(callers, paths_.groups[g].workloads);
      for (const std::size_t caller : callers) {
        for (const std::size_t s : calls_[caller]) reach(cluster_.services[s].workloads);
      }
    }
    return path;
  }

  const Cluster& cluster_;
  std::vector<std::vector<std::size_t>> calls_;  ///< by workload: the Services that it calls

  std::map<WorkloadSet, std::string> service_names_;
  std::map<std::size_t, WorkloadSet> whole_clusters_;  ///< by workload
  std::map<WorkloadSet, std::size_t> group_indices_;
  RequestPaths paths_;
};

}  // namespace

RequestPaths find_request_paths(const Cluster& cluster) {
  return RequestPathFinder(cluster).find();
}

}  // namespace nines::kubernetes
