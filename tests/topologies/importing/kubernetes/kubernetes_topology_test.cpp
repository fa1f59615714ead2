// Tests the topology, summary and settings that the Kubernetes importer derives from manifests.
#include <algorithm>
#include <map>
#include <random>
#include <sstream>
#include <string>
#include <vector>

#include "engine/base/lists.hpp"
#include "tests/topologies/importing/kubernetes/workload_manifests.hpp"
#include "topologies/importing/kubernetes/kubernetes.hpp"

namespace nines::test::workload_manifests {
namespace {

/// Returns the topology without comments, on one line.
std::string flattened(const std::string& yaml) {
  std::istringstream lines(yaml);
  std::string out;
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line.substr(0, line.find('#')));
    for (std::string word; words >> word;) out.append(word).append(" ");
  }
  return out;
}

void expect_topology_has(const ImportResult& result, const std::vector<std::string>& phrases) {
  const std::string text = flattened(result.topology_yaml);
  for (const std::string& phrase : phrases) {
    EXPECT_NE(text.find(phrase), std::string::npos) << phrase << " is not in\n"
                                                    << result.topology_yaml;
  }
}

void expect_topology_lacks(const ImportResult& result, const std::string& phrase) {
  EXPECT_EQ(flattened(result.topology_yaml).find(phrase), std::string::npos)
      << result.topology_yaml;
}

void expect_import_warns(const ImportResult& result, const std::string& phrase) {
  EXPECT_NE(format_diagnostics(result).find(phrase), std::string::npos)
      << format_diagnostics(result);
}

TEST(KubernetesFormat, IsRecognisedInYamlAndJsonButNotInTopologiesOrPlans) {
  EXPECT_TRUE(is_kubernetes_config(App{"web"}.yaml()));
  EXPECT_TRUE(is_kubernetes_config(R"({"kind":"List","apiVersion":"v1","items":[{"ki)"));
  EXPECT_TRUE(is_kubernetes_config("apiVersion: {{ .Values.api }}\r\nkind: Deployment\r\n"));
  EXPECT_TRUE(
      is_kubernetes_config("apiVersion: v1\nkind: ConfigMap\ndata:\n  a: |\n    nines: 1\n"));
  EXPECT_FALSE(is_kubernetes_config("# apiVersion: v1\ncomponents: {users: {kind: client}}\n"));
  EXPECT_FALSE(is_kubernetes_config("nines: 1\ncomponents:\n  apiVersion: {kind: node}\n"));
  EXPECT_FALSE(is_kubernetes_config("apiVersion: v2\nname: chart\n"));
  EXPECT_FALSE(is_kubernetes_config(
      R"({"terraform_version":"1.9.0","manifest":{"apiVersion":"v1","kind":"Service"}})"));
}

TEST(KubernetesProbes, SetTheCheckAndTheRestartTimes) {
  const ImportResult result = import_manifests(
      App{.name = "web",
          .probes = "readinessProbe: {grpc: {port: 80}, initialDelaySeconds: 7, periodSeconds: 4, "
                    "timeoutSeconds: 6, failureThreshold: 2, successThreshold: 5}, "
                    "livenessProbe: {httpGet: {port: 80}, periodSeconds: 20}"}
          .yaml());
  expect_topology_has(result, {"crash: {mttr: 17s}, hang: {mttr: 77s}", "start: 27s",
                               "interval: 6s, timeout: 6s, fall: 2, rise: 5, layer: 7"});
  EXPECT_EQ(format_diagnostics(result), "");
}

TEST(KubernetesProbes, MissAHangIfTheyOnlyConnectOrWatchASidecar) {
  for (const App& app :
       {App{.name = "web", .probes = ""},
        App{.name = "web",
        .probes =
                "livenessProbe: {tcpSocket: {port: 80}}, readinessProbe: {tcpSocket: {port: 80}}"},
        App{.name = "web",
        .probes = "",
        .sidecars = fmt::format("{{name: mesh, image: envoy, {}}}", kHttpProbes)}}) {
    expect_topology_has(import_manifests(app.yaml()),
                        {"hang: {mttr: 30min}", "layer: 4", "process_ends: uniform(0s 2s)",
                         "host_is_lost: uniform(50s 55s)"});
  }
}

TEST(KubernetesProbes, OfTheSlowestContainerDelayTheStart) {
  const App app{.name = "web",
                .sidecars =
                    "{name: mesh, image: envoy, startupProbe: {httpGet: {port: 1}, "
                    "initialDelaySeconds: 30}}"};
  const ImportResult result = import_manifests(app.yaml());
  expect_topology_has(result, {"start: 55s"});
  expect_topology_lacks(result, "crash: {mttr");
}

TEST(KubernetesEviction, FollowsTolerationsVolumesAndTheKind) {
  const auto expect_eviction = [](const App& app, const std::string& time) {
    expect_topology_has(import_manifests(app.yaml(), {.node_count = 6}),
                        {"evicted_after: " + time});
  };
  expect_eviction({.name = "a", .pod = "tolerations: [{operator: Exists}]"}, "never");
  expect_eviction({.name = "a",
                   .pod = "tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, "
                          "effect: NoExecute, tolerationSeconds: 20}]"},
                  "70s");
  expect_eviction({.name = "a", .pod = kVolumeClaim}, "710s, reattach: 15s");
  expect_eviction({.name = "a", .kind = "StatefulSet"}, "lognormal(");
}

TEST(KubernetesBudgets, RoundPercentagesUpAndWarnIfTheyBlockDrains) {
  const auto import_with = [](const std::string& limit) {
    return import_manifests(App{"web", 3}.yaml() + budget("keep", "app: web", limit));
  };
  const ImportResult two_of_three = import_with("minAvailable: 66%");
  expect_topology_has(two_of_three, {"budget: {min_available: 66 %}"});
  EXPECT_EQ(format_diagnostics(two_of_three), "");
  expect_topology_has(import_with("maxUnavailable: 1%"), {"budget: {max_unavailable: 1 %}"});
  expect_topology_lacks(import_with("maxUnavailable: 67%"), "budget:");
  for (const char* limit : {"minAvailable: 67%", "maxUnavailable: 0", "minAvailable: 9"}) {
    const ImportResult blocked = import_with(limit);
    expect_topology_has(blocked, {"budget: {min_available: all}", "force_after: 1h"});
    expect_import_warns(blocked, "'keep' allows no eviction");
  }
}

TEST(KubernetesBudgets, CoverSeveralWorkloadsAndCountThoseThatAreNotSimulated) {
  const std::string text = App{.name = "web", .replicas = 2, .calls = {"api"}}.yaml() +
                           App{"api", 2}.yaml() + App{"idle", 3}.yaml() +
                           budget("keep", "tier: any", "maxUnavailable: 1");
  expect_topology_has(import_manifests(text, {.entries = {"web"}}),
                      {R"(members: ["api-[1..2]", "web-[1..2]"])", "budget: {min_available: 3}"});
  expect_import_warns(import_manifests(text + budget("too", "app: api", "minAvailable: 1")),
                      "several PodDisruptionBudgets select the pods of 'api'");
}

TEST(KubernetesPlacement, SpreadsReplicasByDefaultAndStartsSinglePodsOnDifferentNodes) {
  const std::string text = App{"a"}.yaml() + App{"b"}.yaml() + App{"c", 2}.yaml();
  expect_topology_has(import_manifests(text),
                      {"a-1: {kind: node, type: pod, runs_on: {first_host: node-1}}",
                       "b-1: {kind: node, type: pod, runs_on: {first_host: node-2}}",
                       "c-[1..2]: {kind: node, type: pod, runs_on: {spread: preferred}}"});
  expect_topology_has(import_manifests(text + App{"d", 3}.yaml(), {.node_count = 6}),
                      {"runs_on: {spread: {preferred: {across: zone-*}}, anti_affinity: preferred}",
                       "d-[1..3]: {kind: node, type: replica}"});
}

TEST(KubernetesPlacement, LeavesPodsPendingIfTheNodesCannotSatisfyTheRules) {
  const App app{
      .name = "web", .replicas = 5, .pod = required_term("podAntiAffinity", "app: web", kByZone)};
  const ImportResult few = import_manifests(app.yaml(), {.node_count = 6});
  expect_topology_has(few, {"web-[1..3]:", "anti_affinity: {required: {across: zone-*}}"});
  expect_import_warns(few, "some pods of 'web' stay Pending");
  const ImportResult enough = import_manifests(app.yaml(), {.zone_count = 5});
  expect_topology_has(enough,
                      {"web-[1..5]: {kind: node, type: pod, runs_on: {anti_affinity: required}}"});
  EXPECT_EQ(format_diagnostics(enough), "");
}

TEST(KubernetesPlacement, WarnsAboutRulesThatItCannotSimulate) {
  const auto import_with = [](const std::string& pod) {
    return import_manifests(App{.name = "web", .replicas = 2, .pod = pod}.yaml(),
                            {.node_count = 6});
  };
  expect_import_warns(import_with(required_term("podAntiAffinity", "app: web", "rack")),
                      "topologyKey");
  expect_import_warns(import_with(required_term("podAffinity", "app: gone", kByNode)),
                      "no simulated pod");
  expect_import_warns(import_with("nodeSelector: {pool: fast}"), "without a node list");
  const ImportResult both =
      import_with(fmt::format("topologySpreadConstraints: [{}, {}]",
                              spread_constraint("app: web", kByNode, "DoNotSchedule"),
                              spread_constraint("app: web", kByZone, "DoNotSchedule")));
  expect_topology_has(both, {"spread: {required: {across: zone-*}}, anti_affinity: preferred"});
  expect_import_warns(both, "can be combined");
}

TEST(KubernetesPlacement, KeepsAPodWithAVolumeInItsZone) {
  const App db{.name = "db", .replicas = 2, .kind = "StatefulSet", .pod = kVolumeClaim};
  expect_topology_has(import_manifests(db.yaml(), {.node_count = 6}),
                      {"hosts: [node-1, node-4, node-spare-1], first_host: node-1",
                       "hosts: [node-2, node-5, node-spare-2], first_host: node-2"});
  expect_topology_has(
      import_manifests(db.yaml() + node("w1", in_zone("a")) + node("w2", in_zone("b"))),
      {"db-[0..1]: {kind: node, type: pinned-pod}"});
}

TEST(KubernetesPlacement, KeepsListedPodsWithTheirOwnClaimsOnTheirNodes) {
  std::string text;
  for (const int n : {1, 2}) {
    text += node(fmt::format("w{}", n), in_zone(fmt::format("z{}", n)));
    text += fmt::format(R"(---
apiVersion: v1
kind: Pod
metadata: {{name: pg-{0}, ownerReferences: [{{kind: Cluster, name: pg}}]}}
spec:
  nodeName: w{0}
  containers: [{{name: main, image: ghcr.io/cloudnative-pg/postgresql}}]
  volumes: [{{name: data, persistentVolumeClaim: {{claimName: pg-{0}}}}}]
)",
                        n);
  }
  expect_topology_has(import_manifests(text), {"hosts: w1", "hosts: w2", "primary_replica"});
}

std::string five_listed_nodes() {
  return node("boss", in_zone("east") + ", node-role.kubernetes.io/control-plane: ''",
              "taints: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]") +
         node("w1", in_zone("east") + ", disk: ssd") + node("w2", in_zone("west") + ", disk: ssd") +
         node("w3", in_zone("west") + ", karpenter.sh/capacity-type: spot") +
         node("w4", in_zone("west"), "unschedulable: true");
}

TEST(KubernetesNodeList, GivesHostsZonesAndTheControlPlane) {
  const auto import_with = [](const App& app) {
    return import_manifests(five_listed_nodes() + app.yaml());
  };
  expect_topology_has(
      import_with({"web", 2}),
      {"hosts: \"w[1..3]\"", "scheduler: control-plane", "members: boss, min_healthy: 1",
       "w2: {kind: node, part: cloud-instance, domain: west}",
       "w3: {kind: node, part: spot-instance"});
  expect_topology_has(import_with({.name = "web", .pod = "nodeSelector: {disk: ssd}"}),
                      {"hosts: \"w[1..2]\""});
  expect_topology_has(import_with({.name = "web", .pod = "tolerations: [{operator: Exists}]"}),
                      {"hosts: [boss, \"w[1..3]\"]"});
  expect_topology_has(import_with({.name = "web", .kind = "DaemonSet"}),
                      {"web-[1..4]: {kind: node, type: pinned-pod}"});
  expect_import_warns(import_with({.name = "web", .pod = "nodeSelector: {disk: tape}"}),
                      "would stay Pending");
}

TEST(KubernetesNodeList, StartsPodsWhereTheyAreListed) {
  const std::string text = five_listed_nodes() + App{"web", 2}.yaml() +
                           running_pod("web", 1, "w3") + running_pod("web", 2, "w3");
  expect_topology_has(import_manifests(text),
                      {"web-[1..2]: kind: node type: pod runs_on: {first_host: w3"});
}

TEST(KubernetesPaths, FollowCyclesOnceAndJoinTheWorkloadsOfOneService) {
  const ImportResult result =
      import_manifests(App{.name = "web", .calls = {"api"}}.yaml() + tier_service("api") +
                           App{.name = "old", .calls = {"web", "db"}, .tier = "api"}.yaml() +
                           App{.name = "new", .tier = "api"}.yaml() + App{"db"}.yaml(),
                       {.entries = {"web"}});
  expect_topology_has(result, {"through: - web - api - db workload", "members: [new-1, old-1]"});
  EXPECT_EQ(result.summary.read.english(),
            "Kubernetes: 4 workloads, 4 pods, 3 dependencies; entry: web");
}

TEST(KubernetesClusters, AreRecognisedByTheirImage) {
  const auto import_with = [](const std::string& image, const std::string& sidecars = {}) {
    return import_manifests(App{
        .name = "db", .replicas = 3, .kind = "StatefulSet", .image = image, .sidecars = sidecars}
                                .yaml());
  };
  expect_topology_has(import_with("quay.io/coreos/etcd:v3.5.9"),
                      {"policy: quorum", "writes: 10/s"});
  expect_topology_has(import_with("confluentinc/cp-zookeeper:7"), {"policy: quorum"});
  expect_topology_has(import_with("bitnami/kafka:3"), {"shards: 3", "replicas: 1"});
  expect_topology_has(import_with("ghcr.io/zalando/spilo-16:3"), {"process_ends: 5min"});
  expect_topology_has(import_with("redis:7", "{name: sentinel, image: 'redis:7'}"),
                      {"misses: 31", "quorum: true"});
  const App redis{.name = "db",
                  .replicas = 3,
                  .kind = "StatefulSet",
                  .image = "redis:7",
                  .sidecars = "{name: sentinel, image: 'redis:7'}"};
  expect_topology_has(
      import_manifests(redis.yaml() +
                       App{.name = "lb", .image = "haproxy:3", .calls = {"db"}}.yaml()),
      {"failover: uniform(4.1s 4.3s)"});
  for (const char* image : {"redis:7", "example/kafka-exporter:1"})
    expect_import_warns(import_with(image), "a majority of the pods of 'db'");
}

TEST(KubernetesNames, NeverCollideOrMatchAnotherPattern) {
  const std::vector<std::string> names{
      "users",   "nodes", "node", "node-1", "node-red", "zone-1",  "web", "web-1",
      "web-api", "none",  "null", "true",   "all",      "budgets", "123", "1e3"};
  std::string text;
  for (const std::string& name : names) text += App{name, 2}.yaml();
  const LoadResult loaded = load_imported_topology(import_manifests(text));
  ASSERT_TRUE(loaded.topology);
  EXPECT_EQ(loaded.topology->services.size(), names.size());
  for (const TopologyGroup& group : loaded.topology->groups)
    EXPECT_EQ(group.members.size(), group.name == "nodes" ? 6U : 2U) << group.name;
}

TEST(KubernetesLimits, RejectTooManyPodsAndAcceptHugeProbeTimes) {
  const ImportResult large =
      import_configuration({SourceText("app.yaml", App{"web", 9000}.yaml())}, {.node_count = 900});
  EXPECT_EQ(large.topology_yaml, "");
  expect_import_warns(large, "error: 9000 pods on 900 nodes are too many");
  import_manifests(
      App{.name = "web",
          .probes = fmt::format(
              "readinessProbe: {0}, livenessProbe: {0}, startupProbe: {0}",
              "{httpGet: {port: 80}, periodSeconds: 2147483647, failureThreshold: 2147483647, "
              "initialDelaySeconds: 2147483647, timeoutSeconds: 2147483647}")}
          .yaml());
}

/// Returns the keys of the settings that differ.
std::string changed_settings(const ImportResult& before, const ImportResult& after) {
  std::map<std::string, std::string> values;
  for (const ConfigSetting& setting : before.settings)
    values[setting.object + setting.key] = setting.value;
  std::vector<std::string> keys;
  for (const ConfigSetting& setting : after.settings) {
    if (values[setting.object + setting.key] != setting.value) keys.push_back(setting.key);
  }
  return join(keys, ", ");
}

TEST(KubernetesSettings, NameWhatChangesTheTopologyAndNothingElse) {
  const std::string api = App{"api"}.yaml();
  const auto import_with = [&](const App& app, int nodes = 0) {
    return import_manifests(app.yaml() + api, {.node_count = nodes, .entries = {"web"}});
  };
  const ImportResult base = import_with({"web", 2});
  const ImportResult relabelled =
      import_with({.name = "web", .replicas = 2, .image = "example/app:2", .tier = "new"});
  EXPECT_EQ(relabelled.topology_yaml, base.topology_yaml);
  EXPECT_EQ(changed_settings(base, relabelled), "");
  EXPECT_EQ(changed_settings(base, import_with({"web", 1})), "replicas");
  EXPECT_EQ(changed_settings(base, import_with({"web", 2}, 4)), "nodes");
  EXPECT_EQ(changed_settings(base, import_with({.name = "web", .replicas = 2, .probes = ""})),
            "readinessProbe, livenessProbe");
  EXPECT_EQ(changed_settings(base, import_with({.name = "web", .replicas = 2, .calls = {"api"}})),
            "dependencies");
  EXPECT_EQ(changed_settings(
                base, import_with({.name = "web",
                                   .replicas = 2,
                                   .pod = required_term("podAntiAffinity", "app: web", kByNode)})),
            "placement");
}

// Candidate changes

void expect_change_equals_edit(const std::string& id, const std::string& before,
                               const std::string& after, const ImportOptions& options = {}) {
  const ImportResult imported = import_manifests(before, options);
  ASSERT_EQ(std::ranges::count(imported.candidate_changes, id, &CandidateChange::id), 1) << id;
  const std::string changed = flattened(imported.topology_yaml_with({id}));
  EXPECT_EQ(changed, flattened(import_manifests(after, options).topology_yaml)) << id;
  EXPECT_NE(changed, flattened(imported.topology_yaml)) << id;
}

TEST(KubernetesCandidateChanges, GiveTheTopologyOfTheSameEditByHand) {
  const auto with_probes = [](const std::string& probes) {
    return App{.name = "web", .replicas = 2, .probes = probes}.yaml();
  };
  const std::string one = App{"web"}.yaml();
  const std::string two = App{"web", 2}.yaml();
  const std::string keep = budget("keep", "app: web", "maxUnavailable: 1");
  expect_change_equals_edit(
      "tcp-probes",
      with_probes(
          "readinessProbe: {tcpSocket: {port: 80}}, livenessProbe: {tcpSocket: {port: 80}}"),
      two);
  expect_change_equals_edit("liveness-probe", with_probes("readinessProbe: {httpGet: {port: 80}}"),
                            two);
  expect_change_equals_edit("readiness-probe", with_probes("livenessProbe: {httpGet: {port: 80}}"),
                            two);
  expect_change_equals_edit("second-replica", one, two + keep);
  expect_change_equals_edit("disruption-budget", two, two + keep);
  expect_change_equals_edit("third-replica", two, App{"web", 3}.yaml());
  const std::string etcd = App{"web", 3, "StatefulSet", "etcd:3"}.yaml();
  expect_change_equals_edit("cluster-budget", etcd, etcd + keep);
  const auto with_constraints = [](const std::string& constraints) {
    return App{
        .name = "web", .replicas = 2, .pod = "topologySpreadConstraints: [" + constraints + "]"}
        .yaml();
  };
  const std::string by_node = spread_constraint("app: web", kByNode, "ScheduleAnyway");
  const std::string by_zone = spread_constraint("app: web", kByZone, "ScheduleAnyway");
  expect_change_equals_edit("zone-spread", with_constraints(by_node),
                            with_constraints(by_node + ", " + by_zone), {.node_count = 6});
  expect_change_equals_edit(
      "toleration-seconds", one,
      App{.name = "web",
          .pod = "tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, "
                 "effect: NoExecute, tolerationSeconds: 30}]"}
          .yaml());
}

const CandidateChange* find_candidate(const ImportResult& result, const std::string& id) {
  const auto found = std::ranges::find(result.candidate_changes, id, &CandidateChange::id);
  return found == result.candidate_changes.end() ? nullptr : &*found;
}

TEST(KubernetesCandidateChanges, RaiseTheMinimumOfAnAutoscaler) {
  const auto with_minimum = [](int count) {
    return App{"web", 7}.yaml() + budget("keep", "app: web", "minAvailable: 1") +
           fmt::format(
               "---\napiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {{name: "
               "web}}\n"
               "spec: {{scaleTargetRef: {{kind: Deployment, name: web}}, minReplicas: {}, "
               "maxReplicas: 2}}\n",
               count);
  };
  expect_change_equals_edit("second-replica", with_minimum(1), with_minimum(2));
  const ImportResult result = import_manifests(with_minimum(1));
  EXPECT_EQ(find_candidate(result, "second-replica")->edit.english(),
            "`minReplicas: 2` in the autoscaler");
  EXPECT_EQ(find_candidate(result, "third-replica")->follows, "second-replica");
  EXPECT_EQ(find_candidate(result, "third-replica")->edit.english(),
            "`minReplicas: 3` and no lower `maxReplicas` in the autoscaler");
}

TEST(KubernetesCandidateChanges, NeverAddReplicasToAWorkloadThatHoldsData) {
  for (const App& app :
       {App{.name = "a", .kind = "StatefulSet"}, App{.name = "a", .pod = kVolumeClaim},
        App{.name = "a", .image = "redis:7-alpine"},
        App{.name = "a", .image = "example/orders-db:1"},
        App{.name = "a", .image = "mcr.microsoft.com/mssql/server:2022-latest"},
        App{.name = "a", .image = "centos/postgresql-96-centos7"},
        App{.name = "a", .probes = "ports: [{containerPort: 5432}]"},
        App{.name = "a", .sidecars = "{name: queue, image: 'rabbitmq:3'}"}}) {
    const ImportResult result = import_manifests(app.yaml(), {.node_count = 6});
    EXPECT_EQ(find_candidate(result, "second-replica"), nullptr) << app.yaml();
    EXPECT_EQ(find_candidate(result, "third-replica"), nullptr) << app.yaml();
    EXPECT_EQ(result.remaining_risks.size(), 1U) << app.yaml();
  }
}

TEST(KubernetesCandidateChanges, NameTheProbeCommandOfAKnownImage) {
  const ImportResult result = import_manifests(
      App{.name = "cache", .image = "redis:7", .probes = "livenessProbe: {tcpSocket: {port: 1}}"}
          .yaml());
  const CandidateChange* const change = find_candidate(result, "tcp-probes");
  ASSERT_NE(change, nullptr);
  EXPECT_TRUE(change->edit.english().starts_with("`exec: {command: [redis-cli, ping]}`"));
  EXPECT_EQ(change->locations.at(0).line, 10U);
}

// Random clusters

std::vector<std::string> random_documents(std::mt19937& random) {
  const auto pick = [&](const std::vector<std::string>& items) {
    return items[random() % items.size()];
  };
  const std::vector<std::string> names{"a", "b", "c", "d"};
  const auto labels = [&] { return pick({"app: a", "app: b", "app: c", "tier: x", "tier: y"}); };
  const auto key = [&] { return random() % 2 == 0 ? kByNode : kByZone; };
  std::vector<std::string> documents{tier_service("x"), tier_service("y")};
  for (const std::string& name : names) {
    App app{name, static_cast<int>(1 + random() % 4)};
    app.kind = pick({"Deployment", "Deployment", "StatefulSet", "StatefulSet", "DaemonSet"});
    app.image = pick({"app", "app", "etcd", "kafka", "patroni", "redis"});
    app.sidecars = pick({"", "{name: sentinel, image: redis}"});
    app.probes = pick({"", kHttpProbes});
    app.tier = pick({"x", "y", "z"});
    app.calls = {pick(names), pick({"x", "y", "d"})};
    std::vector<std::string> keys;
    if (random() % 4 == 0) keys.emplace_back(kVolumeClaim);
    if (random() % 2 == 0) {
      const char* const kind = random() % 3 == 0 ? "podAffinity" : "podAntiAffinity";
      const std::string peers = labels();
      keys.push_back(required_term(kind, peers, key()));
    }
    std::vector<std::string> constraints(random() % 3);
    for (std::string& constraint : constraints) {
      const std::string peers = labels();
      const std::string otherwise = pick({"DoNotSchedule", "ScheduleAnyway"});
      constraint = spread_constraint(peers, key(), otherwise.c_str());
    }
    keys.push_back(fmt::format("topologySpreadConstraints: [{}]", join(constraints, ", ")));
    app.pod = join(keys, ", ");
    documents.push_back(app.yaml());
    const std::string limit = pick({"maxUnavailable: 1", "minAvailable: 50%", "minAvailable: 2"});
    if (random() % 3 == 0) documents.push_back(budget(name, labels(), limit));
  }
  if (random() % 3 == 0) {
    documents.push_back(five_listed_nodes());
    documents.push_back(running_pod("a", 1, pick({"w1", "w3", "w4"})));
  }
  return documents;
}

TEST(KubernetesImport, OfRandomClustersLoadsWithAllChangesAndIgnoresTheOrderOfDocuments) {
  for (unsigned seed = 0; seed < 50 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    std::vector<std::string> documents = random_documents(random);
    const ImportOptions options{.node_count = static_cast<int>(seed % 7),
                                .zone_count = static_cast<int>(seed % 4),
                                .entries = {"a"}};
    const ImportResult result = import_manifests(join(documents, ""), options);
    std::vector<std::string> ids;
    for (const CandidateChange& change : result.candidate_changes) ids.push_back(change.id);
    const LoadResult changed = load_imported_topology(result, ids);
    EXPECT_TRUE(changed.topology) << format_diagnostics(changed.errors, changed.source);
    std::ranges::reverse(documents);
    EXPECT_EQ(
        import_configuration({SourceText("app.yaml", join(documents, ""))}, options).topology_yaml,
        result.topology_yaml);
  }
}

TEST(KubernetesRemainingRisks, NameAPodThatWaitsOutDrainsAndTheRemedy) {
  const auto risks = [](const std::string& text) {
    return join(import_manifests(text).remaining_risks, "\n", &Message::english);
  };
  const std::string store = App{.name = "store", .pod = kVolumeClaim}.yaml();
  const std::string listed = risks(store + node("w1", in_zone("a")) + node("w2", in_zone("b")));
  EXPECT_TRUE(listed.starts_with("store waits out every node drain"));
  EXPECT_NE(listed.find("second node"), std::string::npos);
  EXPECT_EQ(risks(store).find("drain"), std::string::npos);
  const App spread{.name = "store", .replicas = 3, .kind = "StatefulSet", .pod = kVolumeClaim};
  EXPECT_EQ(risks(spread.yaml()).find("drain"), std::string::npos);
}

TEST(KubernetesNodes, AreNotAssumedSilentlyIfTheListedPodsShareFewer) {
  const std::string first = App{"web", 2}.yaml() + running_pod("web", 1, "w1");
  expect_import_warns(import_manifests(first + running_pod("web", 2, "w1")),
                      "the listed Pods run only on 'w1'");
  EXPECT_EQ(format_diagnostics(import_manifests(first + running_pod("web", 2, "w2"))), "");
}

TEST(KubernetesImages, ShowZooKeeperInTheImageOfAnotherProductByItsNameAndPort) {
  std::string text = App{.name = "meta",
                         .replicas = 3,
                         .kind = "StatefulSet",
                         .probes = "ports: [{containerPort: 2181}]"}
                         .yaml();
  text.replace(text.find("name: main"), 10, "name: bus-zookeeper");
  expect_topology_has(import_manifests(text), {"policy: quorum"});
}

TEST(KubernetesImages, TakeNoContainerWithTheNameOfItsWorkloadAsASidecar) {
  const App app{.name = "disk-exporter",
                .image = "example/proxy:1",
                .sidecars = "{name: disk-exporter, image: 'example/disk-exporter:1'}"};
  EXPECT_NE(import_manifests(app.yaml()).topology_yaml.find("container disk-exporter"),
            std::string::npos);
}

}  // namespace
}  // namespace nines::test::workload_manifests
