#include "topologies/importing/kubernetes/manifests/objects.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "engine/base/lists.hpp"
#include "topologies/importing/kubernetes/manifests/documents.hpp"
#include "topologies/importing/kubernetes/manifests/operators.hpp"

namespace nines::kubernetes::manifests {
namespace {

constexpr const char* kKustomizeHint = "run `kubectl kustomize`, and give its output to nines";
constexpr const char* kIncompleteHint =
    "the file may be truncated; if it is a patch, give nines the output of `kubectl kustomize`";

struct KnownKind {
  std::string_view kind;
  std::string_view group;  ///< a part of the API group; empty for the groups built into Kubernetes
  Role role;
};

constexpr auto kKnownKinds = std::to_array<KnownKind>({
    {"Deployment", "", Role::controller},
    {"StatefulSet", "", Role::controller},
    {"DaemonSet", "", Role::controller},
    {"ReplicaSet", "", Role::controller},
    {"ReplicationController", "", Role::controller},
    {"Rollout", "argoproj.io", Role::controller},
    {"DeploymentConfig", "", Role::controller},
    {"DeploymentConfig", "openshift.io", Role::controller},
    {"CloneSet", "kruise.io", Role::controller},
    {"StatefulSet", "kruise.io", Role::controller},
    {"Pod", "", Role::pod},
    {"Service", "", Role::service},
    {"Ingress", "", Role::route},
    {"HTTPRoute", "", Role::route},
    {"GRPCRoute", "", Role::route},
    {"TCPRoute", "", Role::route},
    {"TLSRoute", "", Role::route},
    {"UDPRoute", "", Role::route},
    {"Route", "", Role::route},
    {"Route", "openshift.io", Role::route},
    {"VirtualService", "istio.io", Role::route},
    {"IngressRoute", "traefik", Role::route},
    {"IngressRouteTCP", "traefik", Role::route},
    {"HTTPProxy", "projectcontour.io", Role::route},
    {"ConfigMap", "", Role::config_map},
    {"PersistentVolumeClaim", "", Role::volume_claim},
    {"PersistentVolume", "", Role::volume},
    {"NetworkPolicy", "", Role::network_policy},
    {"PodDisruptionBudget", "", Role::budget},
    {"HorizontalPodAutoscaler", "", Role::autoscaler},
    {"ScaledObject", "keda", Role::autoscaler},
    {"Node", "", Role::node},
});

std::string group_of(const std::string& api_version) {
  return has_text(api_version, "/") ? api_version.substr(0, api_version.find('/')) : "";
}

std::optional<Role> role_of(const std::string& kind, const std::string& group) {
  const bool is_built_in = !has_text(group, ".") || group.ends_with("networking.k8s.io");
  for (const KnownKind& known : kKnownKinds) {
    if (known.kind == kind && (known.group.empty() ? is_built_in : has_text(group, known.group)))
      return known.role;
  }
  return is_operator_kind(kind, group) ? std::optional(Role::operator_resource) : std::nullopt;
}

/// True for objects that neither run pods that serve requests nor change their path.
bool is_harmless(const std::string& kind, const std::string& group) {
  constexpr std::string_view kKinds =
      " AuthorizationPolicy BackendConfig BuildConfig ClusterRole ClusterRoleBinding"
      " ControllerRevision CronJob Endpoints EndpointSlice Event FrontendConfig Gateway"
      " GatewayClass ImageStream IngressClass Job LimitRange ManagedCertificate Namespace"
      " PeerAuthentication PodMonitor PodMonitoring"
      " PodSecurityPolicy PrometheusRule ReferenceGrant ResourceQuota Role RoleBinding SealedSecret"
      " Secret SecretProviderClass SecurityContextConstraints ServiceAccount ServiceMonitor"
      " TriggerAuthentication ";
  return has_text(kKinds, " " + kind + " ") ||
         has_any_text(group, {"cert-manager.io", "external-secrets.io"}) ||
         is_one_of(group, {"admissionregistration.k8s.io", "apiextensions.k8s.io",
                           "apiregistration.k8s.io", "certificates.k8s.io", "coordination.k8s.io",
                           "flowcontrol.apiserver.k8s.io", "node.k8s.io", "scheduling.k8s.io",
                           "snapshot.storage.k8s.io", "storage.k8s.io"});
}

/// True if a kustomization only lists files, so that reading its folder gives the same objects.
bool only_lists_files(const Field& kustomization) {
  const auto is_local_file = [](const std::string& path) {
    return !has_text(path, "/") && (path.ends_with(".yaml") || path.ends_with(".yml"));
  };
  return std::ranges::all_of(kustomization["resources"].texts(), is_local_file) &&
         std::ranges::all_of(kustomization.entries(), [](const auto& entry) {
           return is_one_of(entry.first, {"apiVersion", "kind", "metadata", "resources", "images"});
         });
}

void report_missing_kind(const Field& root, Messages& messages) {
  if (root["apiVersion"] && root["name"] && root["version"]) {  // Chart.yaml
    messages.template_error(root.origin());
  } else if (root["apiVersion"] || root["items"] || (root["metadata"] && root["spec"])) {
    messages.error(root.origin(), "an object has no 'kind'", kIncompleteHint);
  } else {
    messages.warn(root.origin(), "a document that is not a Kubernetes object is ignored", {});
  }
}

bool is_cluster_scoped(Role role) { return role == Role::node || role == Role::volume; }

/// Returns the required field that a truncated object or a patch lacks, or nullptr.
const char* missing_field(const Object& object) {
  if (object.role == Role::config_map || object.role == Role::volume_claim ||
      is_cluster_scoped(object.role))
    return nullptr;
  const Field spec = object.spec();
  if (!spec) return "spec";
  if (object.role == Role::autoscaler && !spec["scaleTargetRef"]) return "scaleTargetRef";
  if (object.role == Role::pod && !spec["containers"] && !spec["nodeName"]) return "containers";
  if (object.role != Role::controller || spec["workloadRef"]) return nullptr;
  if (!spec["template"]) return "template";
  return spec["template"]["spec"]["containers"].items().empty() ? "containers" : nullptr;
}

/// Ranks the definitions of one object, to tell a base from its patches.
int completeness(const Object& object) {
  if (missing_field(object) != nullptr) return 0;
  const Field spec = object.spec();
  if (object.role == Role::service) return spec["selector"] ? 2 : 1;
  if (object.role != Role::controller) return 1;
  return spec["selector"] || spec["template"]["metadata"]["labels"] ? 2 : 1;
}

auto identity_of(const Object& object) {
  return std::tie(object.role, object.namespace_name, object.name, object.kind);
}

}  // namespace

Objects::Objects(const std::vector<SourceText>& sources, Messages& messages) : messages_(messages) {
  for (std::size_t file = 0; file < sources.size(); ++file) {
    const std::string& path = sources[file].path();
    const bool is_kustomization =
        path.ends_with("kustomization.yaml") || path.ends_with("kustomization.yml");
    for (YamlValue& document : parse_documents(sources[file], file, messages)) {
      add(Field(documents_.emplace_back(std::move(document)), file, messages),
          is_kustomization ? "Kustomization" : "", {});
    }
  }
  fill_in_namespaces();
  drop_duplicates();
  add_objects_of_operators();
}

// A listing of a running cluster may have these objects already.
void Objects::add_objects_of_operators() {
  std::vector<Object> added =
      expand_operator_resources(with_role(Role::operator_resource), documents_, messages_);
  std::erase_if(added, [&](const Object& object) {
    const auto listed = std::ranges::lower_bound(objects_, identity_of(object), {}, identity_of);
    if (listed == objects_.end() || identity_of(*listed) != identity_of(object)) return false;
    listed->operated = object.operated;
    return true;
  });
  append(objects_, added);
  std::ranges::stable_sort(objects_, {}, identity_of);
}

void Objects::add(const Field& root, const std::string& list_kind,
                  const std::string& list_api_version) {
  if (root.is(YamlValue::Kind::sequence)) {  // such as the output of `jq .items`
    for (const Field& item : root.items()) add(item, list_kind, list_api_version);
    return;
  }
  if (!root.is(YamlValue::Kind::map)) {
    return messages_.error(root.origin(), "expected a Kubernetes object",
                           "the file may be truncated");
  }
  const std::string kind = root["kind"] ? root["kind"].name() : list_kind;
  if (kind.empty()) return report_missing_kind(root, messages_);
  const std::string api_version = root["apiVersion"].text(list_api_version);
  const std::string group = group_of(api_version);
  if (kind == "List" || (kind.ends_with("List") && root["items"])) {
    // The items of the API's own lists, such as a DeploymentList, have no kind.
    for (const Field& item : root["items"].items())
      add(item, kind.substr(0, kind.size() - std::string_view("List").size()), api_version);
    return;
  }
  if (group == "kustomize.config.k8s.io" || (kind == "Kustomization" && group.empty())) {
    if (!only_lists_files(root))
      messages_.warn(root.origin(), "a kustomization is not applied", {}, kKustomizeHint);
    unknown_kinds_.insert("Kustomization");
    return;
  }
  const std::optional<Role> role = role_of(kind, group);
  if (!role && is_harmless(kind, group) && kind != "CronJob") return;
  const Field metadata = root["metadata"];
  if (!metadata && !root["spec"] && (role || !has_text(group, "."))) {
    return messages_.error(root.origin(), "an object has no 'metadata'", kIncompleteHint);
  }
  if (!role) {
    std::string name = metadata["name"].text();
    if (name.empty() || !is_printable_name(name)) name = kind;
    others_.push_back({Role::other, api_version, kind, name, {}, false, root});
    if (kind == "CronJob") return;
    unknown_kinds_.insert(kind);
    return messages_.not_read(name, Message("kind {}", kind));
  }
  const std::string name = metadata[metadata["name"] ? "name" : "generateName"].name();
  if (name.empty())
    return messages_.error(root.origin(), "an object has no 'name'", kIncompleteHint);
  // Helm runs its test hooks only on `helm test`.
  if (metadata["annotations"]["helm.sh/hook"].text().starts_with("test")) return;
  const std::string namespace_name = metadata["namespace"].name();
  objects_.push_back(
      {*role, api_version, kind, name, namespace_name, !namespace_name.empty(), root});
}

// An object without a namespace is installed in the release's namespace. Charts print that name on
// only some of their objects, so assume that it is the most common namespace in the files.
void Objects::fill_in_namespaces() {
  std::map<std::string, int> counts;
  std::set<std::pair<std::string, std::string>> unplaced;
  for (const Object& object : objects_) {
    if (is_cluster_scoped(object.role)) continue;
    if (!object.has_own_namespace) unplaced.emplace(object.kind, object.name);
    if (object.has_own_namespace && object.namespace_name != "kube-system")
      ++counts[object.namespace_name];
  }
  for (const Object& object : objects_) {
    // A namesake in another namespace is a second installation.
    if (completeness(object) > 1 && unplaced.contains({object.kind, object.name}))
      counts.erase(object.namespace_name);
  }
  std::string chosen = "default";
  if (!counts.empty() && !counts.contains(chosen))
    chosen = std::ranges::max_element(counts, {}, [](const auto& c) { return c.second; })->first;
  if (!unplaced.empty() && counts.size() > 1) {
    messages_.assume(Message("Objects without a namespace are in {}", chosen));
  }
  for (Object& object : objects_) {
    if (!object.has_own_namespace && !is_cluster_scoped(object.role))
      object.namespace_name = chosen;
  }
}

void Objects::drop_duplicates() {
  std::ranges::stable_sort(objects_, {}, identity_of);
  std::vector<Object> kept;
  for (Object& object : objects_) {
    if (kept.empty() || identity_of(kept.back()) != identity_of(object)) {
      kept.push_back(std::move(object));
      continue;
    }
    Object& winner = kept.back();
    const bool is_patch = completeness(object) != completeness(winner);
    if (completeness(object) >= completeness(winner)) std::swap(winner, object);
    if (is_patch) {
      messages_.warn(object.root.origin(), "a patch of {} is not applied", object.name,
                     kKustomizeHint);
    } else if (!object.spec().has_same_value(winner.spec()) ||
               !object.root["data"].has_same_value(winner.root["data"])) {
      messages_.warn(winner.root.origin(), "different definitions of {}; only the last is read",
                     object.name, "give nines the files of one environment");
    }
  }
  objects_ = std::move(kept);
  for (const Object& object : objects_) {
    if (const char* field = missing_field(object)) {
      messages_.error(object.root.origin(),
                      Message("{} '{}' has no '{}'", object.kind, object.name, field),
                      kIncompleteHint);
    }
  }
}

std::vector<const Object*> Objects::with_role(Role role) const {
  std::vector<const Object*> found;
  for (const Object& object : objects_) {
    if (object.role == role) found.push_back(&object);
  }
  return found;
}

const Object* Objects::find(Role role, const std::string& namespace_name,
                            const std::string& name) const {
  const Object wanted{.role = role, .name = name, .namespace_name = namespace_name};
  const auto found = std::ranges::lower_bound(objects_, identity_of(wanted), {}, identity_of);
  const bool is_found = found != objects_.end() && found->role == role && found->name == name &&
                        found->namespace_name == namespace_name;
  return is_found ? &*found : nullptr;
}

}  // namespace nines::kubernetes::manifests
