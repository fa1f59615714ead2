#include "topologies/importing/kubernetes/manifests/operators.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "topologies/language/reader.hpp"

namespace nines::kubernetes::manifests {
namespace {

constexpr int kMaxMembers = 1'000;

/// Pods of one kind. The YAML fields are items of flow maps.
struct OperatedPods {
  const char* kind = "StatefulSet";
  std::string name = {};
  int replicas = 1;
  const char* store = "";
  std::string labels = {};
  std::string container = {};
  bool is_persistent = true;
  std::string pod_spec = {};
  /// Fields of the resource that the operator copies into the spec of the pods.
  std::vector<std::pair<const char*, Field>> copied = {};
  std::vector<Field> configuration = {};
  bool has_backups = false;
  bool has_budget = true;
};

std::string label(const char* key, const std::string& value) {
  return fmt::format("{}: {}", key, double_quoted(value));
}

std::string anti_affinity(const std::string& labels, const std::string& topology_key) {
  return fmt::format(
      "affinity: {{podAntiAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: "
      "[{{labelSelector: {{matchLabels: {{{}}}}}, topologyKey: {}}}]}}}}",
      labels, double_quoted(topology_key));
}

void move_to(YamlValue& value, SourceSpan span) {
  value.span = span;
  for (YamlValue& item : value.items) move_to(item, span);
  for (MapEntry& entry : value.entries) {
    move_to(entry.key, span);
    move_to(entry.value, span);
  }
}

/// Returns the value of `key`, after adding it if the map lacks it.
YamlValue& child_of(YamlValue& map, const char* key) {
  for (MapEntry& entry : map.entries) {
    if (entry.key.text == key) return entry.value;
  }
  map.entries.push_back({{.kind = YamlValue::Kind::scalar, .text = key, .span = map.span}, {}});
  return map.entries.back().value;
}

class OperatorExpander {
 public:
  OperatorExpander(const std::vector<const Object*>& resources, std::deque<YamlValue>& documents,
                   Messages& messages)
      : resources_(resources), documents_(documents), messages_(messages) {}

  std::vector<Object> expand() && {
    for (const Object* const resource : resources_) {
      resource_ = resource;
      if (resource->kind == "Cluster") expand_cloudnativepg();
      if (resource->kind == "Pooler") expand_pooler();
      if (resource->kind == "postgresql") expand_zalando();
      if (resource->kind == "Kafka") expand_strimzi();
      if (resource->kind == "RabbitmqCluster") expand_rabbitmq();
    }
    return std::move(objects_);
  }

 private:
  YamlValue& add_object(Role role, const char* kind, const std::string& name,
                        const std::string& spec) {
    Diagnostics errors;
    YamlValue& root = documents_.emplace_back(
        parse_yaml(SourceText("", fmt::format("{{metadata: {{}}, spec: {{{}}}}}", spec)), errors));
    const Origin& origin = resource_->root.origin();
    move_to(root, origin.span);
    objects_.push_back({role, "v1", kind, name, resource_->namespace_name,
                        resource_->has_own_namespace, Field(root, origin.file, messages_)});
    return root;
  }

  void add_services(std::initializer_list<const char*> suffixes, const std::string& selector,
                    int port) {
    for (const char* const suffix : suffixes) {
      add_object(Role::service, "Service", resource_->name + suffix,
                 fmt::format("selector: {{{}}}, ports: [{{port: {}}}]", selector, port));
    }
  }

  void add_pods(OperatedPods pods) {
    YamlValue& root = add_object(
        Role::controller, pods.kind, pods.name,
        fmt::format("replicas: {}, volumeClaimTemplates: [{}], template: {{metadata: {{labels: "
                    "{{{}}}}}, spec: {{containers: [{{name: main, volumeMounts: [{{name: data}}], "
                    "{}}}], volumes: [{{name: data, emptyDir: {{}}}}], {}}}}}",
                    pods.replicas, pods.is_persistent ? "{metadata: {name: data}}" : "",
                    pods.labels, pods.container, pods.pod_spec));
    YamlValue& pod_spec = child_of(child_of(child_of(root, "spec"), "template"), "spec");
    for (const auto& [key, field] : pods.copied) {
      if (field) child_of(pod_spec, key) = field.value();
    }
    objects_.back().operated = {find_data_store(pods.store), resource_->root,
                                std::move(pods.configuration), pods.has_backups, pods.has_budget};
  }

  /// Returns the resources of `kind` in the same namespace that `owner_of` links to this one.
  template <class OwnerOf>
  std::vector<const Object*> parts(const char* kind, const OwnerOf& owner_of) const {
    std::vector<const Object*> found = resources_;
    std::erase_if(found, [&](const Object* it) {
      return it->kind != kind || it->namespace_name != resource_->namespace_name ||
             owner_of(*it).text() != resource_->name;
    });
    return found;
  }

  // CloudNativePG 1.25: API Reference, and Service Management.
  void expand_cloudnativepg() {
    const Field spec = resource_->spec();
    const Field affinity = spec["affinity"];
    const std::string selector = label("cnpg.io/cluster", resource_->name);
    const auto is_archiver = [](const Field& plugin) {
      return plugin["enabled"].text() != "false" && has_text(plugin["name"].text(), "barman");
    };
    const bool must_spread = affinity["podAntiAffinityType"].text() == "required" &&
                             affinity["enablePodAntiAffinity"].text() != "false";
    add_pods({.kind = "Cluster",
              .name = resource_->name,
              .replicas = spec["instances"].integer(0, kMaxMembers).value_or(1),
              .store = "cloudnativepg",
              .labels = selector + ", cnpg.io/podRole: instance",
              .container = "image: postgresql, readinessProbe: {httpGet: {port: 8000}}, "
                           "livenessProbe: {httpGet: {port: 8000}}",
              .pod_spec = must_spread ? anti_affinity(selector, affinity["topologyKey"].text(
                                                                    "kubernetes.io/hostname"))
                                      : "",
              .copied = {{"nodeSelector", affinity["nodeSelector"]},
                         {"tolerations", affinity["tolerations"]},
                         {"topologySpreadConstraints", spec["topologySpreadConstraints"]}},
              .configuration = {spec},
              .has_backups = spec["backup"]["barmanObjectStore"] ||
                             spec["backup"]["volumeSnapshot"] ||
                             std::ranges::any_of(spec["plugins"].items(), is_archiver),
              .has_budget = spec["enablePDB"].text() != "false"});
    add_services({"-rw", "-ro", "-r"}, selector, 5432);
  }

  void expand_pooler() {
    add_services({""}, label("cnpg.io/cluster", resource_->spec()["cluster"]["name"].name()), 5432);
    messages_.not_read(resource_->name, Message("the pods of a connection pooler"));
  }

  // Zalando's Postgres Operator 1.14: Cluster manifest reference.
  void expand_zalando() {
    const Field spec = resource_->spec();
    const std::string selector = label("cluster-name", resource_->name) + ", application: spilo";
    add_pods({.name = resource_->name,
              .replicas = spec["numberOfInstances"].integer(0, kMaxMembers).value_or(1),
              .store = "patroni",
              .labels = selector,
              .container = "image: spilo",
              .copied = {{"tolerations", spec["tolerations"]}},
              .configuration = {spec},
              .has_backups = spec["enableLogicalBackup"].is_true()});
    add_services({"", "-repl", "-pooler", "-pooler-repl"}, selector, 5432);
  }

  /// `pool` is a KafkaNodePool's spec, or the `kafka` or `zookeeper` part of a Kafka.
  void add_strimzi_pods(const std::string& name, const Field& pool, const Field& fallback,
                        const char* store, std::vector<Field> configuration) {
    const std::string& cluster = resource_->name;
    const bool is_broker = std::string_view(store) == "kafka";
    const Field storage = pool["storage"];
    const auto is_ephemeral = [](const Field& it) { return it["type"].text() == "ephemeral"; };
    OperatedPods pods{
        .kind = "StrimziPodSet",
        .name = fmt::format("{}-{}", cluster, name),
        .replicas = pool["replicas"].integer(0, kMaxMembers).value_or(1),
        .store = store,
        .labels = fmt::format("{}, {}, strimzi.io/kind: Kafka, strimzi.io/broker-role: \"{}\"",
                              label("strimzi.io/cluster", cluster),
                              label("strimzi.io/name", cluster + "-kafka"), is_broker),
        .container = fmt::format(
            "image: kafka, readinessProbe: {0}, livenessProbe: {0}, env: [{{name: QUORUM_ADDR, "
            "value: {1}}}]",
            "{exec: {command: [check]}, initialDelaySeconds: 15}",
            double_quoted(has_quorum_pods_ && is_broker ? cluster + "-quorum:9090" : "")),
        .is_persistent = !is_ephemeral(storage) &&
                         std::ranges::none_of(storage["volumes"].items(), is_ephemeral),
        .configuration = std::move(configuration)};
    const Field pod = (pool["template"] ? pool : fallback)["template"]["pod"];
    for (const char* key : {"affinity", "tolerations", "topologySpreadConstraints"})
      pods.copied.emplace_back(key, pod[key]);
    add_pods(std::move(pods));
  }

  // Strimzi 0.45: API Reference. Without node pools, a Kafka has the replicas and the storage.
  void expand_strimzi() {
    const Field kafka = resource_->spec()["kafka"];
    const Field zookeeper = resource_->spec()["zookeeper"];
    const auto pools = parts("KafkaNodePool", [](const Object& pool) {
      return pool.root["metadata"]["labels"]["strimzi.io/cluster"];
    });
    const auto has_brokers = [](const Object* pool) {
      return contains(pool->spec()["roles"].texts(), "broker");
    };
    has_quorum_pods_ = zookeeper || !std::ranges::all_of(pools, has_brokers);
    if (pools.empty() && !kafka["replicas"]) {
      return messages_.not_read(resource_->name,
                                Message("its KafkaNodePools are not in the files"));
    }
    if (pools.empty()) add_strimzi_pods("kafka", kafka, kafka, "kafka", {kafka["config"]});
    for (const Object* const pool : pools) {
      add_strimzi_pods(pool->name, pool->spec(), kafka,
                       has_brokers(pool) ? "kafka" : "kafka-controller", {kafka["config"]});
    }
    if (zookeeper) add_strimzi_pods("zookeeper", zookeeper, zookeeper, "zookeeper", {});
    const std::string cluster = label("strimzi.io/cluster", resource_->name);
    add_services({"-kafka-bootstrap", "-kafka-brokers", "-kafka-external-bootstrap"},
                 cluster + ", strimzi.io/broker-role: \"true\"", 9092);
    if (has_quorum_pods_)
      add_services({"-quorum"}, cluster + ", strimzi.io/broker-role: \"false\"", 9090);
  }

  // RabbitMQ Cluster Operator 2.11: Using the operator. A pod stops only once that leaves a quorum.
  void expand_rabbitmq() {
    const Field spec = resource_->spec();
    const std::string selector = label("app.kubernetes.io/name", resource_->name) +
                                 ", app.kubernetes.io/component: rabbitmq";
    const std::string storage = spec["persistence"]["storage"].text();
    add_pods({.name = resource_->name + "-server",
              .replicas = spec["replicas"].integer(0, kMaxMembers).value_or(1),
              .store = "rabbitmq",
              .labels = selector,
              .container = "image: rabbitmq, readinessProbe: {tcpSocket: {port: 5672}, "
                           "initialDelaySeconds: 10}",
              .is_persistent = storage != "0" && storage != "0Gi",
              .copied = {{"affinity", spec["affinity"]}, {"tolerations", spec["tolerations"]}},
              .configuration = {spec["rabbitmq"]["additionalConfig"]}});
    add_services({"", "-nodes"}, selector, 5672);
  }

  const std::vector<const Object*>& resources_;
  std::deque<YamlValue>& documents_;
  Messages& messages_;
  const Object* resource_ = nullptr;
  bool has_quorum_pods_ = false;  ///< the current Kafka has ZooKeeper or dedicated controllers
  std::vector<Object> objects_;
};

}  // namespace

bool is_operator_kind(const std::string& kind, const std::string& group) {
  const std::string resource = fmt::format("{}.{}", kind, group);
  return is_one_of(resource, {"KafkaNodePool.kafka.strimzi.io", "Pooler.postgresql.cnpg.io"}) ||
         std::ranges::count(all_data_stores(), resource, &DataStore::resource) > 0;
}

std::vector<Object> expand_operator_resources(const std::vector<const Object*>& resources,
                                              std::deque<YamlValue>& documents,
                                              Messages& messages) {
  return OperatorExpander(resources, documents, messages).expand();
}

std::string service_of_operator_secret(const std::string& secret) {
  for (const auto& [ending, replacement] : {std::pair<std::string_view, const char*>{"-app", "-rw"},
                                            {"-superuser", "-rw"},
                                            {"-default-user", ""}}) {
    if (secret.ends_with(ending))
      return secret.substr(0, secret.size() - ending.size()) + replacement;
  }
  // Zalando: USER.CLUSTER.credentials.postgresql.acid.zalan.do
  const std::size_t end = secret.find(".credentials");
  if (end == std::string::npos || end == 0) return {};
  const std::size_t begin = secret.rfind('.', end - 1) + 1;
  return secret.substr(begin, end - begin);
}

}  // namespace nines::kubernetes::manifests
