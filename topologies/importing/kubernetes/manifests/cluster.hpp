// The Kubernetes objects that matter for availability, with the API's defaults filled in. This
// folder reads them; cluster.cpp calls its steps in order.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "topologies/importing/common/corrections.hpp"
#include "topologies/importing/common/import_result.hpp"

namespace nines::kubernetes {

using Labels = std::map<std::string, std::string>;

/// The keys of two `ConfigSetting`s: the Services that select a workload, and each Service that
/// requests need but that selects no pod.
inline constexpr const char* kServicesKey = "Services";
inline constexpr const char* kServicesWithoutPodsKey = "Services without pods";

/// Where an object or one of its fields is written.
struct Origin {
  std::size_t file = 0;  ///< index into `ImportResult::sources`
  SourceSpan span = {};
};

/// One condition on labels. `matchLabels` and `nodeSelector` become conditions with "In".
struct LabelRequirement {
  std::string key = {};
  std::string op = "In";  ///< In, NotIn, Exists, DoesNotExist, Gt or Lt
  std::vector<std::string> values = {};
};

struct LabelSelector {
  std::vector<LabelRequirement> requirements = {};  ///< all must hold; none: matches everything
  bool matches(const Labels& labels) const;
};

/// Defaults: Probe in k8s.io/api/core/v1/types.go.
struct Probe {
  enum class Kind : unsigned char { http, grpc, exec, tcp };
  Kind kind = Kind::http;  ///< `tcp` also for a command that only connects or finds a process
  int initial_delay_s = 0;
  int period_s = 10;
  int timeout_s = 1;
  int failure_threshold = 3;
  int success_threshold = 1;
  Origin origin = {};
};

struct Container {
  std::string name = {};
  std::string image = {};    ///< the repository, without tag or digest
  std::string program = {};  ///< the base name of the first word of `command`; may be empty
  std::vector<int> ports = {};
  std::optional<Probe> readiness = {};
  std::optional<Probe> liveness = {};
  std::optional<Probe> startup = {};
};

/// A pod affinity or anti-affinity term, or a topology spread constraint.
struct PlacementRule {
  enum class Kind : unsigned char { affinity, anti_affinity, spread };
  Kind kind = Kind::anti_affinity;
  bool is_required = false;
  std::string topology_key = {};
  LabelSelector pods = {};
  int max_skew = 1;                 ///< spread only
  bool honors_node_taints = false;  ///< spread only: `nodeTaintsPolicy: Honor`
  Origin origin = {};
};

struct Taint {
  std::string key = {};
  std::string value = {};
  std::string effect = {};
};

struct Toleration {
  Taint taint = {};                 ///< an empty key or effect matches all
  bool matches_any_value = false;   ///< `operator: Exists`
  std::optional<int> seconds = {};  ///< nullopt: for ever
};

enum class StoreRole : unsigned char { member, replica, arbiter };

/// A Deployment, StatefulSet, DaemonSet, or another controller of pods that keep running.
struct Workload {
  std::string kind = {};
  std::string name = {};
  std::string namespace_name = {};
  Origin origin = {};
  Labels pod_labels = {};
  int replicas = 1;  ///< `minReplicas` if an autoscaler targets the workload
  std::optional<Origin> autoscaler = {};
  std::optional<int> max_replicas = {};  ///< of the autoscaler, if it states one
  /// Ends with the init containers that have `restartPolicy: Always`.
  std::vector<Container> containers = {};
  std::vector<PlacementRule> placement_rules = {};
  /// `nodeSelector` and required node affinity: a node must match one of these. Empty: any node.
  std::vector<LabelSelector> node_selectors = {};
  std::vector<Toleration> tolerations = {};
  bool has_persistent_volume = false;  ///< a claim or cloud disk that attaches to one node
  bool has_shared_volume = false;      ///< a volume that many nodes mount, such as NFS
  bool has_host_data = false;          ///< it writes data to a `hostPath`
  bool has_own_volumes = false;        ///< each pod has its own claim
  bool has_empty_dir = false;
  std::set<std::string> volumes = {};  ///< the persistent ones: "claim at path"
  Corrections corrections = {};
  const DataStore* store = nullptr;  ///< null: any one replica can serve
  StoreSettings store_settings = {};
  StoreRole store_role = StoreRole::member;
  std::optional<std::size_t> follows = {};  ///< of a replica or arbiter: the store's main workload
  bool has_backups = false;
  bool only_routes = false;      ///< a pod of a store that keeps none of its data, such as mongos
  bool may_run_once = false;     ///< its only pod may be all that the program allows
  Labels release_settings = {};  ///< how its pods stop and are replaced, which is not simulated
  bool is_called_as_store = false;               ///< through a variable such as DB_HOST
  bool risks_deletion = false;                   ///< only in the scenario of a review
  std::vector<std::string> pod_node_names = {};  ///< sorted `spec.nodeName` of its listed Pods
};

struct Service {
  std::string name = {};
  std::string namespace_name = {};
  Origin origin = {};
  std::string type = "ClusterIP";
  std::vector<std::size_t> workloads = {};  ///< the workloads whose pods it selects
};

struct DisruptionBudget {
  std::string name = {};
  Origin origin = {};
  std::vector<std::size_t> workloads = {};
  std::string min_available = {};    ///< "2" or "50%"; empty if not set
  std::string max_unavailable = {};  ///< likewise
};

struct Node {
  std::string name = {};
  Origin origin = {};
  Labels labels = {};
  std::vector<Taint> taints = {};
  bool is_unschedulable = false;
  int kubelet_minor_version = 0;  ///< 31 for v1.31.2; 0 if unknown
};

/// A workload calls a Service.
struct Dependency {
  std::size_t workload = 0;
  std::size_t service = 0;
  bool is_certain = true;
  std::string evidence = {};  ///< the name, never the value, of its source: "env CART_ADDR"
};

/// A place where requests come in. It becomes a service of the topology.
struct Entry {
  std::string name = {};
  /// Every request needs one workload out of each list: a list holds the workloads of one Service.
  std::vector<std::vector<std::size_t>> needs = {};
};

/// Each list is sorted by namespace and name, so the order of the documents does not matter.
struct Cluster {
  /// Excludes workloads of 0 replicas, and DaemonSets that no Service selects.
  std::vector<Workload> workloads = {};
  std::vector<Service> services = {};
  std::vector<DisruptionBudget> budgets = {};
  std::vector<Node> nodes = {};
  /// Those that an entry reaches, without the optional ones. They may form cycles.
  std::vector<Dependency> dependencies = {};
  std::vector<Entry> entries = {};
};

/// Reads `result.sources`. Adds to `result` the diagnostics, the removed dependencies, and what was
/// assumed or not read about entries, dependencies and unknown objects. Returns nullopt on an
/// error.
std::optional<Cluster> read_cluster(const ImportOptions& options, ImportResult& result);

}  // namespace nines::kubernetes
