// The names of nodes, zones, pods and groups in the topology. They do not depend on the number of
// replicas, so that two versions of the manifests get the same random failures.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "topologies/importing/kubernetes/system_model.hpp"

namespace nines::kubernetes {

inline constexpr const char* kNodeGroupName = "nodes";
inline constexpr const char* kControlPlaneGroupName = "control-plane";
inline constexpr const char* kBudgetsGroupName = "budgets";

class TopologyNames {
 public:
  explicit TopologyNames(const SystemModel& model);

  const std::string& node(std::size_t n) const { return nodes_[n]; }
  const std::string& zone(std::size_t z) const { return zones_[z]; }
  const std::string& workload(std::size_t w) const { return workloads_[w]; }
  const std::vector<std::string>& pods(std::size_t w) const { return pods_.at(w); }
  std::vector<std::string> pods(const WorkloadSet& workloads) const;
  /// Returns the name of the group of exactly these workloads, or "" if there is none.
  std::string group(const WorkloadSet& workloads) const;
  /// Returns the name for a group that only holds the budget of these workloads.
  const std::string& budget_group(const WorkloadSet& workloads) const {
    return budget_groups_.at(workloads);
  }

  /// Formats components as a pattern if one selects exactly these in this order, else as a list.
  std::string format_components(const std::vector<std::string>& names) const;
  std::string format_nodes(const std::vector<std::size_t>& nodes) const;

 private:
  std::string claim(const std::string& preferred, const char* suffix);
  void name_group(const WorkloadSet& workloads, const std::string& preferred);

  std::set<std::string> taken_{"users",           "none",
                               kNodeGroupName,    kControlPlaneGroupName,
                               kBudgetsGroupName, accidental_deletion_domain().name};
  std::set<std::string> numbered_stems_;  ///< "web" if "web-1" is taken
  std::set<std::string> components_;
  std::set<std::size_t> leaders_;  ///< workloads whose name a larger group has
  std::vector<std::string> nodes_;
  std::vector<std::string> zones_;
  std::vector<std::string> workloads_;
  std::map<std::size_t, std::vector<std::string>> pods_;
  std::map<WorkloadSet, std::string> groups_;
  std::map<WorkloadSet, std::string> budget_groups_;
};

/// Returns each workload's name, followed by ".namespace" if another namespace has that name too.
std::vector<std::string> qualified_workload_names(const Cluster& cluster);

}  // namespace nines::kubernetes
