#include "topologies/importing/kubernetes/manifests/services.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "topologies/importing/kubernetes/manifests/pod_spec.hpp"
#include "topologies/importing/kubernetes/manifests/stores.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::kubernetes::manifests {
namespace {

/// Removes the labels that controllers add to their pods (Well-Known Labels, Annotations and
/// Taints), and returns the name of the one pod that they select, if any.
std::string remove_generated_labels(LabelSelector& selector) {
  std::string pod;
  std::erase_if(selector.requirements, [&](const LabelRequirement& requirement) {
    const bool is_of_one_pod = is_one_of(
        requirement.key, {"statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index"});
    if (is_of_one_pod) pod = requirement.values[0];
    return is_of_one_pod || requirement.key == "rollouts-pod-template-hash";
  });
  return pod;
}

/// A pod that lacks a named `targetPort` gets no endpoint for it (Service, "Port definitions").
void drop_pods_without_port(const Object& object, const std::vector<Controller>& controllers,
                            std::vector<std::size_t>& selected) {
  Names port_names;
  for (const Field& port : object.spec()["ports"].items()) {
    const std::string name = port["targetPort"].text();
    if (name.empty() || parse_digits(name)) return;
    port_names.insert(name);
  }
  const auto lacks_port = [&](std::size_t i) {
    for (const Field& container : all_containers(controllers[i].pod_spec)) {
      for (const Field& port : container["ports"].items()) {
        if (port_names.contains(port["name"].text())) return false;
      }
    }
    return true;
  };
  if (!std::ranges::all_of(selected, lacks_port)) std::erase_if(selected, lacks_port);
}

void select_workloads(const Object& object, const std::vector<Controller>& controllers,
                      const PodIndex& pods, ServiceDetails& details) {
  std::vector<std::size_t>& selected = details.service.workloads;
  const auto select_stateful_sets = [&](const LabelSelector& selector, const auto& is_wanted) {
    selected = pods.select(object.namespace_name, selector);
    std::erase_if(selected, [&](std::size_t i) {
      return !controllers[i].workload.has_own_volumes || !is_wanted(controllers[i]);
    });
  };
  LabelSelector selector = object.spec()["selector"].label_map_selector();
  details.has_selector = !selector.requirements.empty();
  if (!details.has_selector) {  // Patroni, for example, writes the endpoints itself
    select_stateful_sets(selector, [&](const Controller& controller) {
      return controller.spec["serviceName"].text() == object.name;
    });
    details.is_matched_by_guess = !selected.empty();
    return;
  }
  details.only_pod = remove_generated_labels(selector);
  if (has_text(details.only_pod, "-")) {
    const std::string owner = details.only_pod.substr(0, details.only_pod.rfind('-'));
    return select_stateful_sets(
        selector, [&](const Controller& controller) { return controller.workload.name == owner; });
  }
  selected = pods.select(object.namespace_name, selector);
  if (!selected.empty()) return drop_pods_without_port(object, controllers, selected);
  // Patroni, Vault and others label the current leader at run time.
  const auto role = std::ranges::find_if(selector.requirements, [](const LabelRequirement& label) {
    return has_any_text(fold_text(label.key), {"role", "active", "leader", "master", "primary"});
  });
  if (role == selector.requirements.end() || selector.requirements.size() == 1) return;
  const std::string role_key = role->key;
  selector.requirements.erase(role);
  select_stateful_sets(selector, [&](const Controller& controller) {
    return !controller.workload.pod_labels.contains(role_key);
  });
  details.is_matched_by_guess = !selected.empty();
}

ServiceDetails read_service(const Object& object) {
  const Field spec = object.spec();
  ServiceDetails details{.service = {object.name, object.namespace_name, object.root.origin(),
                                     spec["type"].text("ClusterIP")},
                         .has_own_namespace = object.has_own_namespace,
                         .is_headless = spec["clusterIP"].text() == "None",
                         .external_name = fold_text(spec["externalName"].text())};
  // The clients of a headless Service choose a pod themselves.
  if (spec["publishNotReadyAddresses"].is_true() && !details.is_headless)
    details.ignored_setting = "publishNotReadyAddresses";
  if (spec["internalTrafficPolicy"].text() == "Local")
    details.ignored_setting = "internalTrafficPolicy";
  if (details.service.type.empty()) details.service.type = "ClusterIP";
  if (!is_one_of(details.service.type, {"ClusterIP", "NodePort", "LoadBalancer", "ExternalName"}))
    spec["type"].reject("ClusterIP, NodePort, LoadBalancer or ExternalName");
  for (const Field& port : spec["ports"].items()) {
    if (const auto target = parse_digits(port[port["targetPort"] ? "targetPort" : "port"].text()))
      details.target_ports.push_back(*target);
    for (const char* key : {"port", "targetPort"}) {
      if (const std::optional<int> number = parse_digits(port[key].text()))
        details.ports.push_back(*number);
    }
  }
  return details;
}

std::vector<std::string> split_dns_labels(const std::string& host) {
  std::vector<std::string> labels(1);
  for (const char c : host) {
    if (c == '.') {
      labels.emplace_back();
    } else {
      labels.back() += c;
    }
  }
  return labels;
}

/// True if the second label of a host name is more likely a domain than a namespace.
bool is_top_level_domain(const std::string& label) {
  return label.size() <= 2 || is_one_of(label, {"com", "org", "net", "edu", "gov", "info", "local",
                                                "internal", "example", "test", "localhost", "lan"});
}

}  // namespace

Network::Network(const Objects& objects, const ImportOptions& options, Messages& messages)
    : controllers_(read_controllers(objects, messages)) {
  const PodIndex pods(controllers_);
  std::set<std::pair<std::string, std::string>> workload_names;
  for (const Controller& controller : controllers_)
    workload_names.emplace(controller.workload.name, controller.workload.namespace_name);
  for (const Object* object : objects.with_role(Role::service)) {
    by_name_[{fold_text(object->name), fold_text(object->namespace_name)}] = services_.size();
    if (!object->has_own_namespace) inferred_namespace_ = object->namespace_name;
    ServiceDetails& details = services_.emplace_back(read_service(*object));
    read_corrections(object->root, object->name, details.corrections, messages);
    if (details.service.type == "ExternalName") continue;
    select_workloads(*object, controllers_, pods, details);
    details.has_namesake = workload_names.contains({object->name, object->namespace_name});
    if (!details.has_selector && !details.is_headless && !object->spec()["ports"]) {
      messages.warn(details.service.origin, "Service {} has neither ports nor a selector",
                    object->name, "the file may be truncated");
    }
  }
  drop_idle_controllers(options, messages);
  services_of_.resize(controllers_.size());
  for (std::size_t i = 0; i < services_.size(); ++i) {
    for (const std::size_t selected : services_[i].service.workloads)
      services_of_[selected].push_back(i);
  }
}

void Network::drop_idle_controllers(const ImportOptions& options, Messages& messages) {
  std::vector<bool> is_selected(controllers_.size());
  for (const ServiceDetails& details : services_) {
    for (const std::size_t i : details.service.workloads) is_selected[i] = true;
  }
  const bool has_only_daemons = std::ranges::all_of(
      controllers_, [](const Controller& c) { return c.workload.kind == "DaemonSet"; });
  std::vector<Controller> kept;
  std::vector<std::optional<std::size_t>> new_index(controllers_.size());
  for (std::size_t i = 0; i < controllers_.size(); ++i) {
    const Workload& candidate = workload(i);
    const auto names_it = [&](const std::string& word) { return is_named(candidate, word); };
    if (candidate.replicas == 0) {
      messages.not_read(candidate.name, Message("0 replicas"));
    } else if (candidate.kind != "DaemonSet" || is_selected[i] || has_only_daemons ||
               std::ranges::any_of(options.entries, names_it)) {
      new_index[i] = kept.size();
      kept.push_back(std::move(controllers_[i]));
    }
  }
  for (ServiceDetails& details : services_) {
    for (const std::size_t i : std::exchange(details.service.workloads, {})) {
      if (const std::optional<std::size_t> index = new_index[i]) {
        details.service.workloads.push_back(*index);
      } else {
        details.stopped_workload = workload(i).name;
      }
    }
  }
  controllers_ = std::move(kept);
}

std::optional<std::size_t> Network::find(const std::string& name,
                                         const std::string& namespace_name) const {
  const auto found = by_name_.find({name, fold_text(namespace_name)});
  return found == by_name_.end() ? std::nullopt : std::optional(found->second);
}

// The forms are [POD.]SERVICE[.NAMESPACE[.svc[.DOMAIN]]] (DNS for Services and Pods).
std::optional<Network::Target> Network::look_up(const std::string& host,
                                                const std::string& namespace_name) const {
  std::vector<std::string> labels = split_dns_labels(host);
  const auto svc = std::find(labels.begin() + 1, labels.end(), "svc");
  const bool is_qualified = svc != labels.end();
  labels.erase(svc, labels.end());
  const std::size_t count = labels.size();
  const auto target = [&](std::optional<std::size_t> service,
                          std::size_t position) -> std::optional<Target> {
    if (!service) return std::nullopt;
    if (position == 0) return Target{*service};
    const std::string& pod = labels[position - 1];
    const bool is_pod = parse_digits(pod.substr(pod.rfind('-') + 1)).has_value();
    if (!is_qualified && !is_pod && pod != "localhost") return std::nullopt;
    return Target{*service, is_pod ? pod : ""};
  };
  if (count == 1) return target(find(labels[0], namespace_name), 0);
  if (count > 3 && !is_qualified) return std::nullopt;
  if (auto found = target(find(labels[count - 2], labels.back()), count - 2)) return found;
  if (count == 2 && !is_qualified) {
    if (auto found = target(find(labels[1], namespace_name), 1)) return found;
  }
  // A Service without a namespace may be installed in the one that the address has.
  if (!is_qualified && is_top_level_domain(labels.back())) return std::nullopt;
  std::optional<Target> found = target(find(labels[count - 2], inferred_namespace_), count - 2);
  if (!found || services_[found->service].has_own_namespace) return std::nullopt;
  found->is_namespace_guessed = true;
  return found;
}

std::optional<Network::Target> Network::resolve(const std::string& host,
                                                const std::string& namespace_name) const {
  constexpr int kMaxAliases = 8;
  std::optional<Target> target = look_up(host, namespace_name);
  for (int i = 0; target && i < kMaxAliases; ++i) {
    const ServiceDetails& details = services_[target->service];
    if (!has_text(details.external_name, ".svc")) break;
    std::optional<Target> next = look_up(details.external_name, details.service.namespace_name);
    if (!next) break;
    target = std::move(next);
  }
  return target;
}

void Network::report_on_pods_of(std::size_t service, Messages& messages) const {
  const ServiceDetails& details = services_[service];
  const std::string& name = details.service.name;
  if (details.is_matched_by_guess && !details.service.workloads.empty() &&
      workload(details.service.workloads[0]).store == nullptr) {
    messages.warn(details.service.origin,
                  "the pods behind {} are chosen at run time; nines takes those of the StatefulSet",
                  name);
  }
  Names programs;  // the versions of one program differ in their tag, or in a "-v2"
  for (const std::size_t i : details.service.workloads) {
    const std::string& image = workload(i).containers.front().image;
    programs.insert(image.substr(0, image.find("-v", image.rfind('/') + 1)));
  }
  if (programs.size() > 1) {
    messages.warn(details.service.origin,
                  "the pods behind {} run different images, but nines lets any of them answer",
                  name, "check the selector of the Service");
  }
  if (details.ignored_setting != nullptr && details.only_pod.empty()) {
    messages.warn(details.service.origin,
                  Message("'{}' of {{}} is ignored", details.ignored_setting), name,
                  "the answer is too good: nines sends requests to any pod that is ready");
  }
  if (!details.service.workloads.empty()) return;
  if (!details.stopped_workload.empty()) {
    messages.warn(details.service.origin, "all requests to {} fail, as it has 0 replicas; left out",
                  name);
  } else if (details.service.type == "ExternalName") {
    messages.not_read(name, Message("ExternalName, outside the files"));
  } else if (!details.has_selector) {
    messages.not_read(name, Message("Service without a selector"));
  } else {
    messages.service_without_pods(name);
    if (details.has_namesake) {
      messages.warn(details.service.origin,
                    "Service {} selects no pod, not even those of the workload of the same name",
                    name, "check the selector of the Service");
    }
  }
}

}  // namespace nines::kubernetes::manifests
