// Tests how Kubernetes files become workloads: syntax, duplicates, namespaces, controllers.
#include <string>
#include <utility>
#include <vector>

#include "tests/topologies/importing/kubernetes/manifest_helpers.hpp"
#include "topologies/importing/kubernetes/manifests/known_images.hpp"

namespace nines::test::manifests {
namespace {

const std::string kJsonSpec = R"("metadata":{"name":"api"},"spec":{"replicas":2,"template":)"
                              R"({"spec":{"containers":[{"name":"c","image":"a\/b"}]}}})";
const std::string kJsonDeployment =
    R"({"apiVersion":"apps/v1","kind":"Deployment",)" + kJsonSpec + "}";

std::string running_pod(const std::string& name, const std::string& owner,
                        const std::string& node) {
  return object("v1", "Pod",
                fmt::format("{}, labels: {{app: web, pod-template-hash: x7}}, ownerReferences: "
                            "[{{kind: ReplicaSet, name: {}}}]",
                            name, owner),
                fmt::format("spec: {{nodeName: {}, containers: [{{name: c, image: i}}]}}", node));
}

TEST(ManifestSyntax, ReadsJsonAloneInListsAndConcatenated) {
  const std::string account = R"({"apiVersion":"v1","kind":"ServiceAccount"})";
  const std::vector<std::string> texts{
      kJsonDeployment,
      account + kJsonDeployment,
      account + "\n" + kJsonDeployment + "\n",
      "[" + kJsonDeployment + "]",
      R"({"items":[)" + kJsonDeployment + R"(],"kind":"List"})",
      R"({"kind":"DeploymentList","apiVersion":"apps/v1","items":[{)" + kJsonSpec + "}]}"};
  for (const std::string& text : texts) {
    const Reading reading = read(text);
    EXPECT_EQ(reading.workloads(), "api*2") << text << reading.told();
  }
}

TEST(ManifestSyntax, TakesMergesTagsAndTheLastOfEqualKeys) {
  EXPECT_EQ(read(web({.spec = "replicas: 2, replicas: !!int 4"})).workloads(), "web*4");
  EXPECT_EQ(read(web({.spec = "x: &a {replicas: 3}, <<: [*a, {replicas: 5}]"})).workloads(),
            "web*3");
  EXPECT_EQ(read(web({.spec = "replicas: 2, <<: {replicas: 5}"})).workloads(), "web*2");
}

TEST(ManifestSyntax, SkipsWhatHelmPrintsAroundTheObjects) {
  const Reading reading = read(
      "Release \"shop\" has been upgraded. Happy Helming!\nNAME: shop\nHOOKS:\n---\n# empty\n" +
      object("v1", "Pod", "check, annotations: {helm.sh/hook: test}", "spec: {}") + "MANIFEST:\n" +
      web() + "...\n---\nNOTES:\n1. Run: this: {\n---\nkind: Example\n");
  EXPECT_EQ(reading.workloads(), "web*1");
  EXPECT_EQ(format_diagnostics(reading.result), "");
}

TEST(ManifestSyntax, TellsATemplateFromBracesInARenderedChart) {
  for (const std::string& text :
       {"{{- if .Values.enabled }}\n" + web(), web({.spec = "replicas: {{ .Values.n }}"}),
        web({.spec = "replicas: '{{ .Values.n }}'"}), controller("'{{ .Release.Name }}'"),
        std::string("apiVersion: v2\nname: shop\nversion: 1.0.0\n")})
    EXPECT_TRUE(tells(read(text), "run `helm template`")) << text;
  const std::string rules =
      object("v1", "ConfigMap", "rules", "data:\n  a: '{{ $value }}'\n  b: |\n    {{ if .X }}");
  EXPECT_EQ(read(rules + web()).workloads(), "web*1");
}

TEST(ManifestSyntax, ReportsEveryTruncationOfJson) {
  for (std::size_t size = 1; size < kJsonDeployment.size(); ++size)
    EXPECT_TRUE(tells(read(kJsonDeployment.substr(0, size)), "error: ")) << size;
}

TEST(ManifestSyntax, NamesTheCauseOfADamagedFileWithoutQuotingIt) {
  const std::string head = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a}\n";
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"apiVersion: v1\nitems:\n- kind: Pod\n", "an object has no 'kind'"},
      {"apiVersion: apps/v1\nkind: Deplo", "an object has no 'metadata'"},
      {web() + "---\napiVer", "the file may be truncated"},
      {head + "spec:\n  replicas: 2\n", "Deployment 'a' has no 'template'"},
      {head + "spec:\n  template:\n    spec:\n", "Deployment 'a' has no 'containers'"},
      {head + "x: \"hunter2\n", "a quoted string is not closed"},
      {head + "x: *hunter2\n", "an alias has no anchor"},
      {head + "x: &hunter2 [*hunter2]\n", "a value that contains it"},
      {head + "x: \"\\hunter2\"\n", "an unknown escape"},
      {"  kind: Service\nhunter2: 1\n", "wrong indentation"},
      {kJsonDeployment + ",", "invalid YAML"},
      {head + "x: " + std::string(300, '[') + std::string(300, ']'), "nested deeper"},
      {web({.spec = "replicas: hunter2"}), "'replicas' is not a whole number from 0 to 10000"},
      {web({.spec = "replicas: 1e9"}), "'replicas' is not a whole number"},
      {web({.spec = "replicas: -1"}), "'replicas' is not a whole number"},
      {web({.container = "env: hunter2"}), "'env' is not a list"},
      {web({.pod = "affinity: [hunter2]"}), "'affinity' is not a map"},
      {object("v1", "Node", "'hunter2 `x`'", ""), "'name' is not a valid name"},
      {service("db"), "the files have no workload"}};
  for (const auto& [text, message] : cases) {
    const Reading reading = read(text);
    EXPECT_TRUE(tells(reading, message)) << text;
    EXPECT_FALSE(tells(reading, "hunter2"));
    EXPECT_EQ(reading.workloads(), "");
  }
}

TEST(ManifestSyntax, StopsAliasesThatMultiply) {
  std::string text = "kind: ConfigMap\na0: &a0 [x, x]\n";
  for (int i = 1; i < 40; ++i) text += fmt::format("a{0}: &a{0} [*a{1}, *a{1}]\n", i, i - 1);
  EXPECT_TRUE(tells(read(text), "aliases expand to too many values"));
}

TEST(ManifestObjects, WarnsOfAMissingSeparator) {
  const Reading reading = read(controller("a") + controller("b").substr(4));
  EXPECT_EQ(reading.workloads(), "b*1");
  EXPECT_TRUE(tells(reading, "has 'kind' twice"));
}

TEST(ManifestObjects, TakesTheLastOfTwoDefinitionsAndWarnsIfTheyDiffer) {
  EXPECT_EQ(format_diagnostics(read(web() + web()).result), "");
  const Reading reading = read(web() + web({.spec = "replicas: 3"}));
  EXPECT_EQ(reading.workloads(), "web*3");
  EXPECT_TRUE(tells(reading, "different definitions of 'web'"));
}

TEST(ManifestObjects, WarnsThatKustomizeIsNotApplied) {
  const std::string patch = object("apps/v1", "Deployment", "web", "spec: {replicas: 5}");
  for (const std::string& text : {patch + web(), web() + patch}) {
    EXPECT_EQ(read(text).workloads(), "web*1");
    EXPECT_TRUE(tells(read(text), "a patch of 'web' is not applied"));
  }
  const std::string kustomization = web() + "---\nkind: Kustomization\nresources: [app.yaml]\n";
  EXPECT_FALSE(tells(read(kustomization), "kustomiz"));
  EXPECT_TRUE(
      tells(read(kustomization + "replicas: [{name: web, count: 3}]"), "kubectl kustomize"));
}

TEST(ManifestObjects, PutsObjectsWithoutANamespaceBesideTheOthers) {
  EXPECT_EQ(read(web({env("DB", "db:5432")}) + controller("db, namespace: prod") + service("db"))
                .dependencies(),
            "web>db");
  EXPECT_EQ(read(app("db") + app("db, namespace: prod")).entries(), "db db-prod");
}

TEST(ManifestObjects, ListsObjectsOfOperatorsButNotHarmlessOnes) {
  const Reading reading = read(web() + object("example.org/v1", "Cluster", "pg", "spec: {}") +
                               object("serving.knative.dev/v1", "Service", "fn", "spec: {}") +
                               object("batch/v1", "Job", "migrate", "spec: {}") +
                               object("v1", "Secret", "keys", "data: {not even: yaml"));
  EXPECT_EQ(join(reading.result.summary.not_read, "; ", &Message::english),
            "pg (kind Cluster); fn (kind Service)");
}

TEST(ManifestWorkloads, CountsListedPodsOnce) {
  const std::string pods =
      running_pod("web-x7-b", "web-x7", "n2") + running_pod("web-x7-a", "web-x7", "n1");
  const std::string replica_set = controller(
      "web-x7, ownerReferences: [{kind: Deployment, name: web}]", {.kind = "ReplicaSet"});
  const std::vector<std::string> texts{pods + web({.spec = "replicas: 2"}) + replica_set,
                                       pods + web({.spec = "replicas: 2"}), pods};
  for (const std::string& text : texts) {
    const Reading reading = read(text);
    ASSERT_EQ(reading.workloads(), "web*2");
    EXPECT_EQ(join(reading.cluster.workloads[0].pod_node_names, " "), "n1 n2");
    EXPECT_TRUE(reading.cluster.workloads[0].node_selectors.empty());
  }
}

TEST(ManifestWorkloads, ReadsOtherControllersAndOnlyTheDaemonSetsOfAService) {
  const Reading reading =
      read(controller("a", {.kind = "ReplicationController", .api_version = "v1"}) +
           controller("b", {.kind = "DeploymentConfig", .api_version = "apps.openshift.io/v1"}) +
           app("c", {.kind = "DaemonSet"}) + controller("logs", {.kind = "DaemonSet"}) +
           object("v1", "Pod", "d", "spec: {containers: [{name: c, image: i}]}") +
           controller("old", {.spec = "replicas: 0"}) +
           object("argoproj.io/v1alpha1", "Rollout", "f",
                  "spec: {workloadRef: {kind: Rollout, name: e}}") +
           object("argoproj.io/v1alpha1", "Rollout", "e",
                  "spec: {replicas: 4, workloadRef: {name: old}}"));
  EXPECT_EQ(reading.workloads(), "a*1 b*1 c*1 d*1 e*4");
}

TEST(ManifestWorkloads, TakesTheMinimumOfAnAutoscaler) {
  const auto scaled = [](const char* api_version, const char* kind, const char* spec) {
    return read(web({.spec = "replicas: 7"}) + object(api_version, kind, "any", spec));
  };
  EXPECT_EQ(scaled("autoscaling/v2", "HorizontalPodAutoscaler",
                   "spec: {scaleTargetRef: {kind: Deployment, name: web}, minReplicas: 3}")
                .workloads(),
            "web*3");
  EXPECT_TRUE(tells(
      scaled("autoscaling/v2", "HorizontalPodAutoscaler", "spec: {scaleTargetRef: {name: x}}"),
      "any (autoscaler of nothing in the files)"));
  const Reading keda =
      scaled("keda.sh/v1alpha1", "ScaledObject", "spec: {scaleTargetRef: {name: web}}");
  EXPECT_EQ(keda.workloads(), "web*1");
  EXPECT_TRUE(tells(keda, "scaled to zero"));
}

TEST(ManifestWorkloads, WarnsIfPodsWereNotReady) {
  const std::string deployment = controller("web", {.spec = "replicas: 3"});
  EXPECT_TRUE(tells(read(deployment + "status: {replicas: 3, readyReplicas: 2}"), "were ready"));
  EXPECT_FALSE(tells(read(deployment + "status: {replicas: 3, readyReplicas: 3}"), "were ready"));
  EXPECT_FALSE(tells(read(deployment + "status: {}"), "were ready"));
}

TEST(ManifestWorkloads, FillsInTheDefaultsOfProbes) {
  const Reading reading =
      read(web({"readinessProbe: {grpc: {port: 1}, periodSeconds: 0, failureThreshold: 5}, "
                "livenessProbe: {exec: {command: [sh, -c, pgrep app]}}"}));
  const kubernetes::Container& container = reading.cluster.workloads.at(0).containers.at(0);
  const kubernetes::Probe readiness = container.readiness.value_or(kubernetes::Probe{});
  EXPECT_EQ(container.image, "acme/web");
  EXPECT_EQ(readiness.period_s, 10);
  EXPECT_EQ(readiness.failure_threshold, 5);
  EXPECT_EQ(container.liveness.value_or(readiness).kind, kubernetes::Probe::Kind::tcp);
  EXPECT_TRUE(tells(reading, "a setting of 0"));
}

TEST(ManifestWorkloads, TellsSharedVolumesFromThoseOfOneNode) {
  for (const bool is_shared : {false, true}) {
    const Reading reading = read(
        web({.pod = "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]"}) +
        object("v1", "PersistentVolumeClaim", "data",
               fmt::format("spec: {{accessModes: [ReadWrite{}]}}", is_shared ? "Many" : "Once")));
    EXPECT_EQ(reading.cluster.workloads.at(0).has_shared_volume, is_shared);
    EXPECT_EQ(reading.cluster.workloads.at(0).has_persistent_volume, !is_shared);
  }
}

TEST(ManifestWorkloads, ListsAClaimThatIsNotInTheFiles) {
  const std::string pod = "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]";
  const std::string item = "data (volume claim, not in the files; taken as a disk in one zone)";
  EXPECT_TRUE(tells(read(web({.pod = pod})), item));
  EXPECT_FALSE(tells(read(web({.pod = pod,
                               .spec = "volumeClaimTemplates: [{metadata: {name: v}}]",
                               .kind = "StatefulSet"})),
                     item));
}

TEST(ManifestWorkloads, WarnsThatDataInAHostPathDoesNotMoveWithItsPod) {
  const auto mounting = [](const char* host_path, const char* mount = "", const char* pod = "") {
    return read(web({fmt::format("volumeMounts: [{{name: v, mountPath: /v, {}}}]", mount),
                     fmt::format("volumes: [{{name: v, hostPath: {}}}], {}", host_path, pod)}));
  };
  const Reading moving = mounting("{path: /srv/orders}");
  EXPECT_TRUE(tells(moving, "the volume of 'web' seems to be local to a node"));
  EXPECT_TRUE(kubernetes::holds_data(moving.cluster.workloads.at(0)));
  for (const Reading& harmless : {mounting("{path: /etc/localtime}"), mounting("{path: /var/log}"),
                                  mounting("{path: /srv/agent.sock, type: Socket}"),
                                  mounting("{path: /srv/orders}", "readOnly: true"),
                                  mounting("{path: /srv/orders}", "", "nodeName: a")}) {
    EXPECT_EQ(harmless.workloads(), "web*1");
    EXPECT_FALSE(tells(harmless, "local to a node"));
  }
}

TEST(ManifestWorkloads, KnowsADataStoreBuiltOnPhotonOs) {
  EXPECT_EQ(kubernetes::probe_command_for({.image = "acme/redis-photon"}), "[redis-cli, ping]");
}

TEST(ManifestWorkloads, NamesSettingsThatAreNotSimulated) {
  EXPECT_TRUE(
      tells(read(web({"livenessProbe: {grpc: {port: 1}}", "terminationGracePeriodSeconds: 900"})),
            "ignores SIGTERM"));
  EXPECT_TRUE(tells(
      read(controller("web") + service("web", "type: NodePort, publishNotReadyAddresses: true")),
      "'publishNotReadyAddresses' of 'web' is ignored"));
  EXPECT_TRUE(tells(read(web() + object("v1", "Node", "n",
                                        "status: {conditions: [{type: Ready, status: Unknown}]}")),
                    "takes 'n' as healthy"));
  EXPECT_TRUE(
      tells(read(web({.spec = "volumeClaimTemplates: [{spec: {storageClassName: local-path}}]"})),
            "local to a node"));
  EXPECT_TRUE(tells(read(web({.pod = "topologySpreadConstraints: [{minDomains: 3}]"})),
                    "'minDomains' of 'web' is ignored"));
}

TEST(ManifestWorkloads, NamesTheStrategyRecreateOnlyIfRequestsNeedTheWorkload) {
  const Fields recreated{.spec = "strategy: {type: Recreate}"};
  EXPECT_TRUE(tells(read(web(recreated)), "web (strategy Recreate"));
  EXPECT_FALSE(tells(read(web() + app("mailer", recreated)), "Recreate"));
}

TEST(ManifestBudgets, AnEmptySelectorDependsOnTheApiVersion) {
  const auto budgets = [](const char* version) {
    return read(web() + object(version, "PodDisruptionBudget", "all",
                               "spec: {minAvailable: 50%, selector: {}}"))
        .cluster.budgets.size();
  };
  EXPECT_EQ(budgets("policy/v1"), 1U);
  EXPECT_EQ(budgets("policy/v1beta1"), 0U);
}

TEST(ManifestServices, SelectsOnlyPodsThatHaveTheNamedPort) {
  const std::string worker = object("apps/v1", "Deployment", "worker",
                                    "spec: {template: {metadata: {labels: {app: web}}, spec: "
                                    "{containers: [{name: c, image: w}]}}}");
  const std::string pods = controller("web", {"ports: [{name: http, containerPort: 80}]"}) + worker;
  const Reading named =
      read(pods + service("web", "type: NodePort, ports: [{port: 80, targetPort: http}]"));
  EXPECT_EQ(named.cluster.services.at(0).workloads.size(), 1U);
  EXPECT_TRUE(tells(read(pods + service("web", "type: NodePort")), "run different images"));
}

TEST(ManifestVolumes, WarnsOfAClaimThatIsBoundToAFolderOfANode) {
  const auto with_volume = [](const std::string& source) {
    return read(web({.pod = "volumes: [{name: d, persistentVolumeClaim: {claimName: d}}]"}) +
                object("v1", "PersistentVolumeClaim", "d", "spec: {volumeName: disk}") +
                object("v1", "PersistentVolume", "disk", "spec: {" + source + "}"));
  };
  EXPECT_TRUE(tells(with_volume("hostPath: {path: /srv}"), "'web' seems to be local to a node"));
  EXPECT_FALSE(tells(with_volume("csi: {driver: disks}"), "local to a node"));
}

TEST(ManifestDocuments, NamesACommandThatWasPastedWithItsOutput) {
  const Reading reading = read("$ kubectl get deploy -o yaml\napiVersion: v1\nkind: List\n");
  EXPECT_TRUE(tells(reading, "app.yaml:1: error: the first line is a shell command"));
}

}  // namespace
}  // namespace nines::test::manifests
