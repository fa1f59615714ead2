// Reads the workloads from their controllers, their listed Pods and their autoscalers.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "topologies/importing/kubernetes/manifests/objects.hpp"

namespace nines::kubernetes::manifests {

/// A workload, with the fields that the later steps read.
struct Controller {
  Workload workload = {};
  Field spec = {};  ///< missing if only its Pods are listed
  Field pod_spec = {};
  std::vector<Labels> listed_pod_labels = {};
  std::optional<Operated> operated = {};
};

/// Returns the controllers sorted by namespace, name and kind, including those of 0 replicas.
std::vector<Controller> read_controllers(const Objects& objects, Messages& messages);

/// Finds the workloads that a selector matches, without trying each of them.
class PodIndex {
 public:
  /// Keeps a reference to `controllers`.
  explicit PodIndex(const std::vector<Controller>& controllers);
  /// Returns indices in ascending order. An empty `namespace_name` stands for all namespaces.
  std::vector<std::size_t> select(const std::string& namespace_name,
                                  const LabelSelector& selector) const;

 private:
  const std::vector<Controller>& controllers_;
  std::vector<std::size_t> all_;
  std::map<std::pair<std::string, std::string>, std::vector<std::size_t>> by_label_;
};

/// True if "/IMAGE:" contains one of `parts` for an image of `workload`.
bool runs_image(const Workload& workload, std::initializer_list<std::string_view> parts);

/// True for products that collect or show metrics and traces, which requests rarely need.
bool is_monitoring(const Workload& workload);

/// True if the command-line argument `word` is `name` or `namespace/name` of the object.
template <class Named>
bool is_named(const Named& object, const std::string& word) {
  return word == object.name || word == object.namespace_name + "/" + object.name;
}

}  // namespace nines::kubernetes::manifests
