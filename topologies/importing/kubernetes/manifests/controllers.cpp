#include "topologies/importing/kubernetes/manifests/controllers.hpp"

#include <algorithm>
#include <limits>
#include <optional>
#include <tuple>

#include "topologies/importing/kubernetes/manifests/pod_spec.hpp"
#include "topologies/importing/kubernetes/manifests/stores.hpp"

namespace nines::kubernetes::manifests {
namespace {

constexpr int kMaxReplicas = 10'000;

struct ControllerId {
  std::string namespace_name = {};
  std::string name = {};
  std::string kind = {};
  bool operator<(const ControllerId& other) const {
    return std::tie(namespace_name, name, kind) <
           std::tie(other.namespace_name, other.name, other.kind);
  }
};

ControllerId id_of(const Object& object) {
  return {object.namespace_name, object.name, object.kind};
}

std::optional<ControllerId> owner_of(const Object& object) {
  const std::vector<Field> owners = object.root["metadata"]["ownerReferences"].items();
  if (owners.empty()) return std::nullopt;
  const auto controller = std::ranges::find_if(
      owners, [](const Field& owner) { return owner["controller"].is_true(); });
  const Field& owner = controller == owners.end() ? owners.front() : *controller;
  return ControllerId{object.namespace_name, owner["name"].name(), owner["kind"].name()};
}

/// An operator may lack leader election, `Recreate` keeps two pods from running together, and
/// Grafana needs a shared database first ("Set up Grafana for high availability").
bool may_run_once(const Controller& controller) {
  const Workload& workload = controller.workload;
  return workload.replicas == 1 &&
         (controller.spec["strategy"]["type"].text() == "Recreate" ||
          has_any_text(workload.name + ":", {"operator:", "controller-manager:"}) ||
          runs_image(workload,
                     {"operator:", "/grafana:", "/grafana-oss:", "/grafana-enterprise:"}));
}

/// Of a hook, keeps only how long it sleeps, because a command may hold a password.
Labels read_release_settings(const Field& spec) {
  Labels settings;
  if (!spec) return settings;
  bool follows_sleep = false;
  for_each_scalar(spec.value(), {}, [&](const std::string& path, const std::string& text) {
    const std::string key = path.substr(path.rfind('.') + 1);
    if (has_text(path, ".preStop.")) {
      std::string& hook = settings.try_emplace("preStop", "set").first->second;
      std::vector<std::string> words = split_list(text);
      if (key == "seconds" || std::exchange(follows_sleep, text.ends_with("sleep")))
        words.insert(words.begin(), "sleep");
      for (std::size_t i = 1; i < words.size(); ++i) {
        const std::string seconds = words[i].substr(0, words[i].find_first_not_of("0123456789"));
        if (words[i - 1].ends_with("sleep") && !seconds.empty()) hook = seconds + " s";
      }
    } else if (is_one_of(key, {"terminationGracePeriodSeconds", "minReadySeconds", "maxSurge",
                               "maxUnavailable"}) &&
               text.find_first_not_of("0123456789%") == std::string::npos) {
      settings[key] = text;
    }
  });
  return settings;
}

class ControllerReader {
 public:
  ControllerReader(const Objects& objects, Messages& messages)
      : objects_(objects), messages_(messages) {}

  std::vector<Controller> read() {
    read_templates();
    read_pods();
    for (const Object* autoscaler : objects_.with_role(Role::autoscaler)) apply(*autoscaler);
    std::vector<Controller> sorted;
    for (auto& [id, controller] : controllers_) {
      std::ranges::sort(controller.workload.pod_node_names);
      list_missing_claims(controller);
      controller.workload.volumes =
          describe_persistent_volumes(controller.spec, controller.pod_spec);
      read_store(objects_, controller);
      controller.workload.may_run_once = may_run_once(controller);
      controller.workload.release_settings = read_release_settings(controller.spec);
      sorted.push_back(std::move(controller));
    }
    return sorted;
  }

 private:
  /// `pod` is a Pod or a pod template.
  Controller& add(const ControllerId& id, const Origin& origin, const Field& pod) {
    Controller& controller = controllers_[id];
    controller.workload = {id.kind, id.name, id.namespace_name, origin,
                           pod["metadata"]["labels"].labels()};
    controller.pod_spec = pod["spec"];
    read_pod_spec(controller.pod_spec, objects_, controller.workload, messages_);
    read_corrections(pod, id.name, controller.workload.corrections, messages_);
    return controller;
  }

  void list_missing_claims(const Controller& controller) {
    // StatefulSetSpec: a claim template takes precedence over a volume of the same name.
    Names templates;
    for (const Field& claim : controller.spec["volumeClaimTemplates"].items())
      templates.insert(claim["metadata"]["name"].text());
    for (const Field& volume : controller.pod_spec["volumes"].items()) {
      const std::string name = volume["persistentVolumeClaim"]["claimName"].name();
      if (name.empty() || templates.contains(volume["name"].text()) ||
          objects_.find(Role::volume_claim, controller.workload.namespace_name, name) != nullptr)
        continue;
      messages_.not_read(name,
                         Message("volume claim, not in the files; taken as a disk in one zone"));
    }
  }

  void read_templates() {
    std::map<ControllerId, const Object*> listed;
    for (const Object* object : objects_.with_role(Role::controller))
      listed[id_of(*object)] = object;
    std::vector<ControllerId> replaced;
    for (const auto& [id, object] : listed) {
      if (const auto owner = owner_of(*object); owner && listed.contains(*owner)) {
        owners_[id] = *owner;
        continue;
      }
      Field pod_template = object->spec()["template"];
      if (const Field reference = object->spec()["workloadRef"]) {
        // An Argo Rollout takes over the template, and the place, of a Deployment.
        const auto source = listed.find(
            {id.namespace_name, reference["name"].name(), reference["kind"].text("Deployment")});
        if (source == listed.end() || source->second->spec()["workloadRef"]) {
          messages_.not_read(id.name, Message("its workloadRef is not in the files"));
          continue;
        }
        pod_template = source->second->spec()["template"];
        replaced.push_back(source->first);
      }
      read_replicas(*object, add(id, object->root.origin(), pod_template));
    }
    for (const ControllerId& id : replaced) controllers_.erase(id);
  }

  void read_replicas(const Object& object, Controller& controller) {
    Workload& workload = controller.workload;
    controller.spec = object.spec();
    // DeploymentSpec and StatefulSetSpec in k8s.io/api/apps/v1/types.go: "Defaults to 1".
    workload.replicas = controller.spec["replicas"].integer(0, kMaxReplicas).value_or(1);
    for (const Field& claim : controller.spec["volumeClaimTemplates"].items())
      add_volume_claim(claim["spec"], workload, messages_);
    controller.operated = object.operated;
    workload.has_own_volumes = object.kind == "StatefulSet" || object.operated;
    workload.has_backups = object.operated && object.operated->has_backups;
    read_corrections(object.operated ? object.operated->resource : object.root, object.name,
                     workload.corrections, messages_);
    if (object.kind == "DeploymentConfig")
      workload.pod_labels.emplace("deploymentconfig", object.name);
    const Field status = object.root["status"];
    const Field ready = status[status["readyReplicas"] ? "readyReplicas" : "availableReplicas"];
    if (status["replicas"].integer().value_or(0) > 0 &&
        ready.integer().value_or(0) < workload.replicas) {
      messages_.warn(status.origin(), "not all pods of {} were ready; nines takes them as healthy",
                     object.name);
    }
  }

  /// Follows the owner of a pod to the top, also if its ReplicaSet is not listed.
  ControllerId top_owner(const ControllerId& owner, const Field& labels) const {
    if (const auto above = owners_.find(owner); above != owners_.end()) return above->second;
    if (owner.kind != "ReplicaSet" || controllers_.contains(owner)) return owner;
    const std::string name = owner.name.substr(0, owner.name.rfind('-'));
    if (labels["rollouts-pod-template-hash"]) return {owner.namespace_name, name, "Rollout"};
    ControllerId deployment{owner.namespace_name, name, "Deployment"};
    return labels["pod-template-hash"] || controllers_.contains(deployment) ? deployment : owner;
  }

  /// Returns the controller of a running pod whose `ownerReferences` were left out, by its name.
  std::optional<ControllerId> owner_by_name(const Object& pod, const Labels& labels) const {
    if (!pod.spec()["nodeName"]) return std::nullopt;
    for (std::string name = pod.name; has_text(name, "-");) {
      name.erase(name.rfind('-'));
      const auto found = controllers_.lower_bound({pod.namespace_name, name, {}});
      if (found != controllers_.end() && found->first.name == name && found->second.spec &&
          found->first.namespace_name == pod.namespace_name &&
          std::ranges::includes(labels, found->second.workload.pod_labels))
        return found->first;
    }
    return std::nullopt;
  }

  void read_pods() {
    for (const Object* pod : objects_.with_role(Role::pod)) {
      const Field metadata = pod->root["metadata"];
      if (is_one_of(pod->root["status"]["phase"].text(), {"Succeeded", "Failed"}) ||
          metadata["deletionTimestamp"] || metadata["annotations"]["helm.sh/hook"])
        continue;
      Labels labels = metadata["labels"].labels();
      std::optional<ControllerId> owner = owner_of(*pod);
      if (owner && is_one_of(owner->kind, {"Job", "Node", "Workflow"})) continue;
      owner = owner ? top_owner(*owner, metadata["labels"]) : owner_by_name(*pod, labels);
      const ControllerId id = owner.value_or(id_of(*pod));
      if (!controllers_.contains(id)) {
        Workload& workload = add(id, pod->root.origin(), pod->root).workload;
        if (workload.containers.empty())
          messages_.error(workload.origin, Message("Pod '{}' has no 'containers'", pod->name));
        // The scheduler wrote this pod's `nodeName`, and the other pods have theirs.
        if (owner) forget_node_of_pod(workload);
        // Only the pods of these kinds come from one template, and so share their claims.
        workload.has_own_volumes =
            owner && !is_one_of(id.kind, {"Deployment", "ReplicaSet", "ReplicationController",
                                          "Rollout", "DaemonSet"});
      }
      Controller& controller = controllers_[id];
      controller.listed_pod_labels.push_back(std::move(labels));
      if (!controller.spec)
        controller.workload.replicas = static_cast<int>(controller.listed_pod_labels.size());
      if (const Field node = pod->spec()["nodeName"])
        controller.workload.pod_node_names.push_back(node.name());
    }
  }

  static void forget_node_of_pod(Workload& workload) {
    for (LabelSelector& selector : workload.node_selectors) {
      std::erase_if(selector.requirements, [](const LabelRequirement& requirement) {
        return requirement.key == "kubernetes.io/hostname";
      });
    }
    if (std::ranges::any_of(workload.node_selectors,
                            [](const LabelSelector& s) { return s.requirements.empty(); }))
      workload.node_selectors.clear();
  }

  void apply(const Object& autoscaler) {
    const Field target = autoscaler.spec()["scaleTargetRef"];
    const std::string name = target[target["name"] ? "name" : "deploymentName"].name();
    std::string kind = target["kind"].text("Deployment");
    if (kind == "deployment") kind = "Deployment";  // as in the examples for KEDA on Azure
    const auto found = controllers_.find({autoscaler.namespace_name, name, kind});
    if (found == controllers_.end()) {
      return messages_.not_read(autoscaler.name, Message("autoscaler of nothing in the files"));
    }
    Workload& workload = found->second.workload;
    const bool is_keda = autoscaler.kind == "ScaledObject";
    // Horizontal Pod Autoscaling, "Implicit maintenance-mode deactivation".
    if (!is_keda && workload.replicas == 0) return;
    // Defaults: 1 in HorizontalPodAutoscalerSpec; 0 in KEDA's ScaledObject specification.
    const Field field = autoscaler.spec()[is_keda ? "minReplicaCount" : "minReplicas"];
    const int minimum = field.integer(0, kMaxReplicas).value_or(is_keda ? 0 : 1);
    if (minimum == 0 || autoscaler.spec()["idleReplicaCount"]) {
      messages_.warn(field.origin(), "the wait for a first pod after {} scaled to zero is left out",
                     name);
    }
    if (workload.autoscaler && workload.replicas >= minimum) return;
    workload.replicas = std::max(minimum, 1);
    workload.autoscaler = field.origin();
    workload.max_replicas = autoscaler.spec()[is_keda ? "maxReplicaCount" : "maxReplicas"].integer(
        0, std::numeric_limits<int>::max());
  }

  const Objects& objects_;
  Messages& messages_;
  std::map<ControllerId, Controller> controllers_;
  std::map<ControllerId, ControllerId> owners_;  ///< of ReplicaSets and ReplicationControllers
};

}  // namespace

std::vector<Controller> read_controllers(const Objects& objects, Messages& messages) {
  return ControllerReader(objects, messages).read();
}

PodIndex::PodIndex(const std::vector<Controller>& controllers) : controllers_(controllers) {
  for (std::size_t i = 0; i < controllers.size(); ++i) {
    all_.push_back(i);
    const auto add = [&](const Labels& labels) {
      for (const auto& label : labels) {
        std::vector<std::size_t>& list = by_label_[label];
        if (list.empty() || list.back() != i) list.push_back(i);
      }
    };
    add(controllers[i].workload.pod_labels);
    std::ranges::for_each(controllers[i].listed_pod_labels, add);
  }
}

std::vector<std::size_t> PodIndex::select(const std::string& namespace_name,
                                          const LabelSelector& selector) const {
  const std::vector<std::size_t>* candidates = &all_;
  for (const LabelRequirement& requirement : selector.requirements) {
    if (requirement.op != "In" || requirement.values.size() != 1) continue;
    const auto found = by_label_.find({requirement.key, requirement.values[0]});
    if (found == by_label_.end()) return {};
    if (found->second.size() < candidates->size()) candidates = &found->second;
  }
  const auto matches = [&](const Labels& labels) { return selector.matches(labels); };
  std::vector<std::size_t> selected;
  for (const std::size_t i : *candidates) {
    const Controller& controller = controllers_[i];
    if ((namespace_name.empty() || controller.workload.namespace_name == namespace_name) &&
        (matches(controller.workload.pod_labels) ||
         std::ranges::any_of(controller.listed_pod_labels, matches)))
      selected.push_back(i);
  }
  return selected;
}

bool is_monitoring(const Workload& workload) {
  // Only the first container counts, because an application can have a collector as a sidecar.
  return has_any_text(
      "/" + workload.containers.front().image + ":",
      {"/prometheus:", "/vmagent:", "/opentelemetry-collector", "/jaegertracing/",
       "/zipkin:", "/grafana/", "/wavefronthq/", "/datadog/", "/telegraf:", "/statsd"});
}

bool runs_image(const Workload& workload, std::initializer_list<std::string_view> parts) {
  return std::ranges::any_of(workload.containers, [&](const Container& container) {
    return has_any_text("/" + container.image + ":", parts);
  });
}

}  // namespace nines::kubernetes::manifests
