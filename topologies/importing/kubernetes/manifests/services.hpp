// Reads the Services, finds the workloads behind them, and resolves their DNS names.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "topologies/importing/kubernetes/manifests/controllers.hpp"

namespace nines::kubernetes::manifests {

/// A Service, with the fields that the later steps read.
struct ServiceDetails {
  Service service = {};
  bool has_own_namespace = false;
  bool is_headless = false;
  bool has_selector = false;
  bool has_namesake = false;          ///< a workload has its name and namespace
  bool is_matched_by_guess = false;   ///< its pods get their label or endpoints at run time
  std::string stopped_workload = {};  ///< a workload of 0 replicas that it selects
  std::string only_pod = {};          ///< set if it selects one pod of a StatefulSet
  std::string external_name = {};
  const char* ignored_setting = nullptr;  ///< changes which pods get requests, but is not modelled
  std::vector<int> target_ports = {};     ///< those that are given as numbers
  std::vector<int> ports = {};            ///< of the Service and of its pods
  Corrections corrections = {};
};

/// The running workloads and the Services in front of them.
class Network {
 public:
  /// Drops the controllers of 0 replicas, and the DaemonSets that neither a Service nor `--entry`
  /// selects.
  Network(const Objects& objects, const ImportOptions& options, Messages& messages);

  const std::vector<Controller>& controllers() const { return controllers_; }
  const Workload& workload(std::size_t index) const { return controllers_[index].workload; }
  const std::vector<ServiceDetails>& services() const { return services_; }
  /// Returns the indices of the Services that select a workload.
  const std::vector<std::size_t>& services_of(std::size_t workload) const {
    return services_of_[workload];
  }

  struct Target {
    std::size_t service = 0;
    std::string pod = {};               ///< set if the name is that of one pod
    bool is_namespace_guessed = false;  ///< the Service has none, and the name has one
  };
  /// Resolves `host`, in lower case, as a pod in `namespace_name` would. Follows an ExternalName
  /// that leads to another Service.
  std::optional<Target> resolve(const std::string& host, const std::string& namespace_name) const;

  /// Tells the user if the pods of a Service that requests need are unknown or guessed.
  void report_on_pods_of(std::size_t service, Messages& messages) const;

 private:
  void drop_idle_controllers(const ImportOptions& options, Messages& messages);
  std::optional<std::size_t> find(const std::string& name, const std::string& namespace_name) const;
  std::optional<Target> look_up(const std::string& host, const std::string& namespace_name) const;

  std::vector<Controller> controllers_;
  std::vector<ServiceDetails> services_;
  std::vector<std::vector<std::size_t>> services_of_;
  std::map<std::pair<std::string, std::string>, std::size_t> by_name_;  ///< lower case
  std::string inferred_namespace_;  ///< of the Services that have none
};

}  // namespace nines::kubernetes::manifests
