#include "topologies/importing/kubernetes/manifests/pod_spec.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/lists.hpp"

namespace nines::kubernetes::manifests {
namespace {

constexpr int kMaxPort = 65'535;

/// True for the command of a probe that only connects, or only looks for a process.
bool passes_during_hang(std::vector<std::string> command) {
  if (command.size() == 3 && command[0].ends_with("sh")) command = {command[2]};
  std::string line = join(command, " ");
  line.erase(line.find_last_not_of(" \n") + 1);
  if (has_any_text(line, {"|", "&&", ";", "\n"})) return false;
  const std::string path = line.substr(0, line.find(' '));
  const std::string program = path.substr(path.rfind('/') + 1);
  return is_one_of(program, {"pgrep", "pidof", "true"}) ||
         (program == "nc" && has_any_text(line, {" -z", " -vz"}));
}

std::optional<Probe> read_probe(const Field& field, const std::string& workload,
                                Messages& messages) {
  if (field.entries().empty()) return std::nullopt;
  Probe probe{.origin = field.origin()};
  if (field["tcpSocket"] || passes_during_hang(field["exec"]["command"].texts())) {
    probe.kind = Probe::Kind::tcp;
  } else if (field["exec"]) {
    probe.kind = Probe::Kind::exec;
  } else if (field["grpc"]) {
    probe.kind = Probe::Kind::grpc;
  } else if (!field["httpGet"]) {
    messages.warn(field.origin(), "a probe of {} has no httpGet, grpc, exec or tcpSocket", workload,
                  "Kubernetes rejects such a probe; nines ignores it");
    return std::nullopt;
  }
  probe.initial_delay_s = field["initialDelaySeconds"].integer().value_or(0);
  for (const auto& [key, target] : {std::pair{"periodSeconds", &probe.period_s},
                                    {"timeoutSeconds", &probe.timeout_s},
                                    {"failureThreshold", &probe.failure_threshold},
                                    {"successThreshold", &probe.success_threshold}}) {
    const int value = field[key].integer().value_or(*target);
    if (value > 0) {
      *target = value;
    } else {  // SetDefaults_Probe in kubernetes/pkg/apis/core/v1/defaults.go
      messages.warn(field[key].origin(),
                    "a probe of {} has a setting of 0, which Kubernetes replaces with the default",
                    workload);
    }
  }
  return probe;
}

std::string image_repository(const std::string& image) {
  const std::string name = image.substr(0, image.find('@'));
  return name.substr(0, name.find(':', name.rfind('/') + 1));
}

Container read_container(const Field& field, const Workload& workload, Messages& messages) {
  Container container{.name = field["name"].name()};
  container.image = image_repository(field["image"].text());
  if (has_text(container.image, "{{")) messages.template_error(field["image"].origin());
  // OpenShift fills in the image of a DeploymentConfig from a trigger.
  if (!field["image"] && workload.kind != "DeploymentConfig") {
    messages.warn(field.origin(), "a container of {} has no image", workload.name,
                  "the file may be truncated");
  }
  if (const std::vector<std::string> command = field["command"].texts(); !command.empty()) {
    const std::string path = command[0].substr(0, command[0].find_first_of(" \t\r\n"));
    container.program = path.substr(path.rfind('/') + 1);
    if (!is_printable_name(container.program)) container.program.clear();
  }
  for (const Field& port : field["ports"].items()) {
    const std::optional<int> number = parse_digits(port["containerPort"].text());
    if (number && *number <= kMaxPort) container.ports.push_back(*number);
  }
  container.readiness = read_probe(field["readinessProbe"], workload.name, messages);
  container.liveness = read_probe(field["livenessProbe"], workload.name, messages);
  container.startup = read_probe(field["startupProbe"], workload.name, messages);
  return container;
}

/// Adds a rule, unless it has no `labelSelector` and therefore matches no pod.
void add_placement_rule(const Field& term, PlacementRule rule, Workload& workload) {
  if (!term["labelSelector"]) return;
  rule.topology_key = term["topologyKey"].text();
  rule.pods = term["labelSelector"].selector();
  rule.origin = term.origin();
  for (const std::string& key : term["matchLabelKeys"].texts()) {
    if (const auto label = workload.pod_labels.find(key); label != workload.pod_labels.end())
      rule.pods.requirements.push_back({key, "In", {label->second}});
  }
  workload.placement_rules.push_back(std::move(rule));
}

void read_placement_rules(const Field& spec, Workload& workload, Messages& messages) {
  using Kind = PlacementRule::Kind;
  for (const auto& [key, kind] :
       {std::pair{"podAffinity", Kind::affinity}, {"podAntiAffinity", Kind::anti_affinity}}) {
    const Field rules = spec["affinity"][key];
    for (const Field& term : rules["requiredDuringSchedulingIgnoredDuringExecution"].items()) {
      add_placement_rule(term, {.kind = kind, .is_required = true}, workload);
      const auto is_other = [&](const std::string& name) {
        return name != workload.namespace_name;
      };
      if (term["namespaceSelector"] || std::ranges::any_of(term["namespaces"].texts(), is_other)) {
        messages.warn(term.origin(), "the affinity of {} to pods of other namespaces is ignored",
                      workload.name);
      }
    }
    for (const Field& term : rules["preferredDuringSchedulingIgnoredDuringExecution"].items())
      add_placement_rule(term["podAffinityTerm"], {.kind = kind}, workload);
  }
  // Defaults: TopologySpreadConstraint in k8s.io/api/core/v1/types.go.
  for (const Field& spread : spec["topologySpreadConstraints"].items()) {
    if (spread["minDomains"].integer(1).value_or(1) > 1)
      messages.warn(spread["minDomains"].origin(), "'minDomains' of {} is ignored", workload.name);
    add_placement_rule(spread,
                       {.kind = Kind::spread,
                        .is_required = spread["whenUnsatisfiable"].text() != "ScheduleAnyway",
                        .max_skew = spread["maxSkew"].integer(1).value_or(1),
                        .honors_node_taints = spread["nodeTaintsPolicy"].text() == "Honor"},
                       workload);
  }
}

std::vector<LabelSelector> read_node_selectors(const Field& spec) {
  const std::string hostname = "kubernetes.io/hostname";  // stands in for the name of the node
  LabelSelector common = spec["nodeSelector"].label_map_selector();
  if (const std::string node = spec["nodeName"].text(); !node.empty())
    common.requirements.push_back({hostname, "In", {node}});
  std::vector<LabelSelector> selectors;
  const Field required =
      spec["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"];
  for (const Field& term : required["nodeSelectorTerms"].items()) {
    LabelSelector& selector = selectors.emplace_back(term.selector());
    for (const Field& match : term["matchFields"].items()) {
      selector.requirements.push_back(
          {hostname, match["operator"].text(), match["values"].texts()});
    }
    append(selector.requirements, common.requirements);
  }
  if (selectors.empty() && !common.requirements.empty()) selectors.push_back(std::move(common));
  return selectors;
}

/// False for the files, sockets, devices, logs and system folders of a node.
bool may_hold_data(const Field& host_path) {
  const std::string type = host_path["type"].text();
  if (!type.empty() && !type.starts_with("Directory")) return false;
  const std::string path = host_path["path"].text() + "/";
  constexpr std::array kSystemFolders{"//",
                                      "/dev/",
                                      "/etc/",
                                      "/lib/",
                                      "/proc/",
                                      "/run/",
                                      "/sys/",
                                      "/tmp/",
                                      "/usr/",
                                      "/var/log/",
                                      "/var/run/",
                                      "/var/lib/docker/",
                                      "/var/lib/kubelet/"};
  return std::ranges::none_of(kSystemFolders,
                              [&](const char* folder) { return path.starts_with(folder); });
}

bool stays_on_one_node(const Workload& workload) {
  const auto names_one_node = [](const LabelRequirement& requirement) {
    return requirement.key == "kubernetes.io/hostname" && requirement.op == "In" &&
           requirement.values.size() == 1;
  };
  return workload.kind == "DaemonSet" ||
         (workload.node_selectors.size() == 1 &&
          std::ranges::any_of(workload.node_selectors[0].requirements, names_one_node));
}

void warn_about_local_volume(const Field& field, const Workload& workload, Messages& messages) {
  if (stays_on_one_node(workload)) return;
  messages.warn(field.origin(),
                "the volume of {} seems to be local to a node, but nines lets its pod move",
                workload.name, "the answer is too good if a node stays down for long");
}

bool is_bound_to_local_volume(const Object& claim, const Objects& objects) {
  const Object* volume = objects.find(Role::volume, {}, claim.spec()["volumeName"].text());
  return volume != nullptr && (volume->spec()["hostPath"] || volume->spec()["local"]);
}

void read_volumes(const Field& spec, const Objects& objects, Workload& workload,
                  Messages& messages) {
  Names written;
  for (const Field& container : spec["containers"].items()) {
    for (const Field& mount : container["volumeMounts"].items()) {
      if (!mount["readOnly"].is_true()) written.insert(mount["name"].text());
    }
  }
  for (const Field& volume : spec["volumes"].items()) {
    for (const auto& [source, settings] : volume.entries()) {
      if (source == "persistentVolumeClaim") {
        const Object* claim =
            objects.find(Role::volume_claim, workload.namespace_name, settings["claimName"].text());
        add_volume_claim(claim == nullptr ? Field{} : claim->spec(), workload, messages);
        if (claim != nullptr && is_bound_to_local_volume(*claim, objects))
          warn_about_local_volume(claim->spec()["volumeName"], workload, messages);
      }
      if (source == "emptyDir" && written.contains(volume["name"].text()))
        workload.has_empty_dir = true;
      if (is_one_of(source, {"nfs", "cephfs", "azureFile", "glusterfs"}))
        workload.has_shared_volume = true;
      if (is_one_of(source, {"awsElasticBlockStore", "gcePersistentDisk", "azureDisk", "cinder",
                             "vsphereVolume", "rbd", "iscsi"}))
        workload.has_persistent_volume = true;
      if (source == "hostPath" && written.contains(volume["name"].text()) &&
          may_hold_data(settings)) {
        workload.has_host_data = true;
        warn_about_local_volume(settings, workload, messages);
      }
    }
  }
}

}  // namespace

Names describe_persistent_volumes(const Field& spec, const Field& pod_spec) {
  Labels claims;  // by the name of the volume
  for (const Field& volume : pod_spec["volumes"].items()) {
    for (const auto& [source, settings] : volume.entries()) {
      if (source == "persistentVolumeClaim") {
        claims[volume["name"].text()] = settings["claimName"].text();
      } else if (source == "hostPath" ? may_hold_data(settings)
                                      : has_any_text(source, {"nfs", "Disk", "BlockStore"})) {
        claims[volume["name"].text()] = source;
      }
    }
  }
  for (const Field& claim : spec["volumeClaimTemplates"].items())
    claims[claim["metadata"]["name"].text()] = claim["metadata"]["name"].text();
  Names volumes;
  for (const Field& container : pod_spec["containers"].items()) {
    for (const Field& mount : container["volumeMounts"].items()) {
      const auto claim = claims.find(mount["name"].text());
      if (claim == claims.end() || mount["readOnly"].is_true()) continue;
      volumes.insert(fmt::format("{} at {}", claim->second, mount["mountPath"].text()));
    }
  }
  return volumes;
}

std::vector<Mount> mounted_config_maps(const Field& pod_spec) {
  std::map<std::string, Names> sub_paths;  // by volume; "" if a container mounts all of it
  for (const Field& container : all_containers(pod_spec)) {
    for (const Field& mount : container["volumeMounts"].items())
      sub_paths[mount["name"].text()].insert(mount["subPath"].text());
  }
  std::vector<Mount> mounts;
  for (const Field& volume : pod_spec["volumes"].items()) {
    std::vector<Field> sources = volume["projected"]["sources"].items();
    sources.push_back(volume);
    for (const Field& source : sources) {
      if (!source["configMap"]) continue;
      Mount& mount = mounts.emplace_back(Mount{source["configMap"]});
      for (const Field& item : mount.reference["items"].items())
        mount.keys.insert(item["key"].text());
      const Names& paths = sub_paths[volume["name"].text()];
      if (mount.keys.empty() && !paths.contains("")) mount.keys = paths;
    }
  }
  return mounts;
}

Taint read_taint(const Field& taint) {
  return {taint["key"].text(), taint["value"].text(), taint["effect"].text()};
}

std::vector<Field> all_containers(const Field& pod_spec) {
  std::vector<Field> containers = pod_spec["containers"].items();
  append(containers, pod_spec["initContainers"].items());
  return containers;
}

bool is_sidecar(const Field& init_container) {
  return init_container["restartPolicy"].text() == "Always";
}

void add_volume_claim(const Field& claim_spec, Workload& workload, Messages& messages) {
  if (const Field storage = claim_spec["storageClassName"];
      has_any_text(storage.text(), {"local", "hostpath", "topolvm"}))
    warn_about_local_volume(storage, workload, messages);
  const bool is_shared = has_text(join(claim_spec["accessModes"].texts(), " "), "Many");
  (is_shared ? workload.has_shared_volume : workload.has_persistent_volume) = true;
}

void read_pod_spec(const Field& spec, const Objects& objects, Workload& workload,
                   Messages& messages) {
  for (const Field& container : spec["containers"].items())
    workload.containers.push_back(read_container(container, workload, messages));
  for (const Field& container : spec["initContainers"].items()) {
    if (is_sidecar(container))
      workload.containers.push_back(read_container(container, workload, messages));
  }
  constexpr int kLongGracePeriodS = 300;
  const Field grace_period = spec["terminationGracePeriodSeconds"];
  if (grace_period.integer(INT_MIN) > kLongGracePeriodS &&
      std::ranges::any_of(workload.containers,
                          [](const Container& c) { return c.liveness.has_value(); })) {
    messages.warn(grace_period.origin(), "'terminationGracePeriodSeconds' of {} is ignored",
                  workload.name, "a hung pod that ignores SIGTERM is restarted that much later");
  }
  read_placement_rules(spec, workload, messages);
  workload.node_selectors = read_node_selectors(spec);
  for (const Field& field : spec["tolerations"].items()) {
    // Toleration in k8s.io/api/core/v1/types.go: negative seconds mean 0.
    std::optional<int> seconds = field["tolerationSeconds"].integer(INT_MIN);
    if (seconds) seconds = std::max(*seconds, 0);
    workload.tolerations.push_back(
        {read_taint(field), field["operator"].text() == "Exists", seconds});
  }
  read_volumes(spec, objects, workload, messages);
}

}  // namespace nines::kubernetes::manifests
