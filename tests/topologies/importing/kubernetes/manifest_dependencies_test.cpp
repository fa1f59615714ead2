// Tests which entries and dependencies Kubernetes files give, and that no password is printed.
#include <string>
#include <utility>
#include <vector>

#include "tests/topologies/importing/kubernetes/manifest_helpers.hpp"
#include "topologies/importing/import.hpp"
#include "topologies/importing/kubernetes/kubernetes.hpp"

namespace nines::test::manifests {
namespace {

using VariableList = std::vector<std::pair<std::string, std::string>>;

const Fields kMountsSettings{"volumeMounts: [{name: v, mountPath: /etc/app}]",
                             "volumes: [{name: v, configMap: {name: settings}}]"};

std::string settings(const std::string& data) {
  return object("v1", "ConfigMap", "settings", "data: " + data);
}

std::string ingress_to(const std::string& backend) {
  return object("networking.k8s.io/v1", "Ingress", "shop",
                fmt::format("spec: {{rules: [{{http: {{paths: [{{backend: {}}}]}}}}]}}", backend));
}

std::string policy(const std::string& target, const std::string& peer) {
  return object(
      "networking.k8s.io/v1", "NetworkPolicy", target,
      fmt::format("spec: {{podSelector: {{matchLabels: {{app: {}}}}}, ingress: [{{from: [{}]}}]}}",
                  target, peer));
}

TEST(ManifestDependencies, FindsAServiceInEachFormOfAddress) {
  for (const auto& [name, value] : VariableList{{"STORE", "db:5432"},
                                                {"STORE", "db.default"},
                                                {"STORE", "db.default.svc.cluster.local."},
                                                {"STORE", "postgres://app:p@ss/w0rd@db/shop?ssl=1"},
                                                {"STORE", "jdbc:postgresql://db:5432/shop"},
                                                {"STORE", "mongodb://other:1,db:2/shop"},
                                                {"STORE", "http://other/a,http://db/b"},
                                                {"STORE", "app:pw@tcp(db:5432)/shop"},
                                                {"STORE", "Server=db;User Id=sa;Password=p@ss"},
                                                {"STORE", "host=db dbname=shop"},
                                                {"STORE", "dns:///db:5432"},
                                                {"STORE", "db-0.db:5432"},
                                                {"STORE", "_sql._tcp.db.default.svc"},
                                                {"STORE", "postgresql+asyncpg://app:pw@db/shop"},
                                                {"JAVA_OPTS", "-Xmx1g -Dstore.host=db"},
                                                {"DB_HOST", "db"},
                                                {"PGHOST", "DB"},
                                                {"VALKEY", "db:5432"},
                                                {"SERVERS", "other, db"},
                                                {"DB_HOST", "$(DB_SERVICE_HOST)"},
                                                {"TOKEN_URL", "http://db/token"}})
    EXPECT_EQ(read(web({env(name, value)}) + app("db")).dependencies(), "web>db") << value;
}

TEST(ManifestDependencies, IgnoresWhatOnlyLooksLikeAService) {
  for (const auto& [name, value] : VariableList{{"DB_NAME", "db"},
                                                {"DB_USER", "db"},
                                                {"QUEUE_VHOST", "db"},
                                                {"DB_PASSWORD", "db:5432"},
                                                {"HELPER", "db:16"},
                                                {"FILE", "db.conf"},
                                                {"DATA_URL", "/var/db"},
                                                {"NO_PROXY", "db.default.svc"},
                                                {"SITE_URL", "https://db.com"},
                                                {"STORE", "postgres://db:db@other/db"},
                                                {"SELF_URL", "http://web"},
                                                {"RESULT_URL", "db+mysql://other/shop"},
                                                {"STORE", "file://db/x"}})
    EXPECT_EQ(read(web({env(name, value)}) + app("db")).dependencies(), "") << name << " " << value;
}

TEST(ManifestDependencies, ReadsCommandLinesAndExpandsVariables) {
  for (const char* container :
       {"args: [--store=db:5432]", "args: [--db-host, db]", "command: [psql, -h, db]",
        "args: [--endpoint=dnssrv+_sql._tcp.db.default:5432]", "args: [--store-address=dns+db]",
        "env: [{name: A, value: db}], args: ['--store=$(A):5432']",
        "env: [{name: N, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}, {name: B, value: "
        "'db.$(N)'}]"})
    EXPECT_EQ(read(web({container}) + app("db")).dependencies(), "web>db") << container;
  EXPECT_EQ(
      read(
          web({.pod = "initContainers: [{command: [sh, -c, 'until nc -z db 5432; do :; done']}]"}) +
          app("db"))
          .dependencies(),
      "web>db?");
}

TEST(ManifestDependencies, ASharedOrMountedConfigMapIsUncertain) {
  const std::string rest = settings("{DB_HOST: db}") + app("db");
  const Fields imports{"envFrom: [{configMapRef: {name: settings}}]"};
  EXPECT_EQ(read(web({"env: [{name: A_HOST, valueFrom: {configMapKeyRef: {name: settings, key: "
                      "DB_HOST}}}]"}) +
                 rest)
                .dependencies(),
            "web>db");
  EXPECT_EQ(read(web(imports) + rest).dependencies(), "web>db");
  const Reading shared = read(web(imports) + app("db", imports) + settings("{DB_HOST: db}"));
  EXPECT_EQ(shared.dependencies(), "web>db?");
  EXPECT_TRUE(tells(shared, "Uncertain, as only a shared ConfigMap shows them: calls to db"));
  EXPECT_TRUE(tells(read(web(imports)), "settings (ConfigMap, not in the files)"));

  for (const char* file : {"proxy_pass http://db;", "store:\\n  host: ${STORE:db}", "hosts:\\n- db",
                           "upstream db {\\n  server db:5432;\\n}"}) {
    EXPECT_EQ(
        read(web(kMountsSettings) + app("db") + settings(fmt::format("{{a.conf: \"{}\"}}", file)))
            .dependencies(),
        "web>db?")
        << file;
  }
  const Reading prose =
      read(web(kMountsSettings) + app("db") +
           settings(R"({a: "# http://db\nurl text,\nThe URL: is https://example.org/help"})"));
  EXPECT_EQ(prose.dependencies(), "");
  EXPECT_TRUE(prose.result.summary.not_read.empty()) << prose.told();
}

TEST(ManifestDependencies, ANetworkPolicyCountsOnlyIfItNamesPods) {
  const std::string from_web = "{podSelector: {matchLabels: {app: web}}}";
  EXPECT_EQ(read(web() + app("db") + policy("db", from_web)).dependencies(), "web>db?");
  EXPECT_EQ(read(web() + app("db") + policy("db", "{podSelector: {}}")).dependencies(), "");
  const Reading login = read(web() + app("dex") + policy("dex", from_web));
  EXPECT_EQ(login.dependencies(), "");
  EXPECT_TRUE(tells(login, "dex (only a NetworkPolicy names it"));
}

TEST(ManifestDependencies, KeepsNamespacesApart) {
  const std::string db = app("db, namespace: data");
  const auto caller = [](const char* address) {
    return controller("web, namespace: shop", {env("A", address)});
  };
  EXPECT_EQ(read(db + caller("db.data:5432")).dependencies(), "web>db");
  EXPECT_EQ(read(db + caller("db:5432")).dependencies(), "");
  EXPECT_EQ(read(web({env("A", "db.prod.svc")}) + app("db")).dependencies(), "web>db?");
}

TEST(ManifestDependencies, FollowsAnExternalNameOnlyToAService) {
  const auto alias = [](const char* host) {
    return read(web({env("A", "alias:5432")}) + app("db") +
                object("v1", "Service", "alias",
                       fmt::format("spec: {{type: ExternalName, externalName: {}}}", host)));
  };
  EXPECT_EQ(alias("db.default.svc.cluster.local").dependencies(), "web>db");
  EXPECT_TRUE(tells(alias("db.example.org"), "alias (ExternalName, outside the files)"));
  EXPECT_EQ(alias("alias.default.svc").dependencies(), "");
}

TEST(ManifestDependencies, WarnsIfACallerNamesOnePodOfSeveral) {
  const std::string db = app("db", {.spec = "replicas: 2", .kind = "StatefulSet"});
  EXPECT_TRUE(tells(read(web({env("A", "db-0.db:1")}) + db), "a single pod of 'db'"));
  const Reading both = read(web({env("A", "db-0.db:1,db-1.db:1")}) + db);
  EXPECT_FALSE(tells(both, "a single pod"));
  EXPECT_EQ(both.dependencies(), "web>db");
}

TEST(ManifestDependencies, TakesALeaderLabelAsSetAtRunTime) {
  const Reading reading =
      read(web({env("DB_HOST", "db")}) + controller("db", {.kind = "StatefulSet"}) +
           service("db", "selector: {app: db, role: primary}"));
  EXPECT_EQ(reading.dependencies(), "web>db");
  EXPECT_TRUE(tells(reading, "chosen at run time"));
}

TEST(ManifestDependencies, ScalingANeededWorkloadToZeroIsAnError) {
  const std::string text = web({env("DB_HOST", "db")}) + app("db", {.spec = "replicas: 0"});
  EXPECT_TRUE(tells(read(text), "error: 'web' calls 'db', which has 0 replicas"));
  EXPECT_EQ(read(text, {.optional_dependencies = {"db"}}).workloads(), "web*1");
  EXPECT_TRUE(
      tells(read(web({.spec = "replicas: 0"}) + app("db")), "error: the entry 'web' has 0"));
}

TEST(ManifestDependencies, FindsTheNeededServicesThatLostTheirPods) {
  const auto shop = [](const std::string& services) {
    return import_configuration(
        "app.yaml", controller("web", {env("HOSTS", "api, reports")}) + app("api") + services);
  };
  const auto selecting = [](const char* name, const char* label, const char* type = "ClusterIP") {
    return object("v1", "Service", name,
                  fmt::format("spec: {{type: {}, selector: {{app: {}}}}}", type, label));
  };
  const std::string front = selecting("web", "web", "NodePort");
  const std::string reports = selecting("reports", "api");
  const ImportResult good = shop(front + reports + selecting("metrics", "api"));
  const auto lost = [](const ImportResult& before, const ImportResult& after) {
    return join(find_services_that_lost_pods(before, after), " ");
  };
  const ImportResult no_reports = shop(front + selecting("reports", "apj"));
  const ImportResult no_entry = shop(selecting("web", "wbe", "NodePort") + reports);
  EXPECT_EQ(lost(good, no_reports), "reports");
  EXPECT_EQ(lost(good, no_entry), "web");
  EXPECT_EQ(lost(good, shop(front + reports + selecting("metrics", "apj"))), "");
  EXPECT_EQ(lost(no_reports, no_reports), "");
  EXPECT_EQ(lost(shop(front), no_reports), "");  // a new Service, perhaps of an operator's pods
  EXPECT_TRUE(tells({no_entry}, "Service 'web' selects no pod, not even those of the workload"));
  EXPECT_FALSE(tells({no_reports}, "not even those"));
}

TEST(ManifestDependencies, LeavesOutAMetricsProxyAndSaysSo) {
  EXPECT_TRUE(tells(read(web({env("METRICS_HOST", "telegraf")}) + app("telegraf")),
                    "do not need monitoring (telegraf)"));
}

TEST(ManifestDependencies, WithoutRemovesADependencyAndWhatOnlyItNeeds) {
  const std::string text = app("web", {env("ADS_HOST", "banner")}) +
                           controller("ads", {env("DB_HOST", "db")}) +
                           service("banner", "selector: {app: ads}") + app("db");
  EXPECT_EQ(read(text).dependencies(), "ads>db web>banner");
  for (const char* name : {"ads", "banner"}) {
    const Reading reading = read(text, {.optional_dependencies = {name, "unknown"}});
    EXPECT_EQ(reading.dependencies(), "");
    EXPECT_EQ(reading.entries(), "web");
    EXPECT_EQ(join(reading.result.removed_dependencies, " "), name);
    EXPECT_FALSE(tells(reading, "No dependency was found"));
  }
}

TEST(ManifestDependencies, SaysThatTheAnswerIsTooGoodIfNoneIsFound) {
  EXPECT_TRUE(tells(read(web() + app("db")), "No dependency was found, so the answer is too good"));
  EXPECT_TRUE(tells(read(web({env("DB_HOST", "db")}) + app("db") + app("cache")),
                    "No request needs cache"));
}

TEST(ManifestDependencies, ListsAnUnknownAddressByItsHostAlone) {
  EXPECT_TRUE(tells(read(web({env("STORE", "mysql://app:hunter2@rds.example.org:3306/a?b=c")})),
                    "\nrds.example.org (named by web, not in the files)"));
  EXPECT_TRUE(tells(read(web({"envFrom: [{secretRef: {name: s}}]"})), "Secrets (never opened"));
  for (const auto& [name, value] : VariableList{{"DB_PASSWORD", "hunter2:5432"},
                                                {"SECRET_URL", "https://hunter2"},
                                                {"LOGIN", "hunter2:1234"},
                                                {"DB_URL", "redis://hunter2:12 34@cache"},
                                                {"DB_URL", "redis://hunter2/x@cache"},
                                                {"DB_URL", "redis://a:b,hunter2@cache"},
                                                {"DB_URL", "redis://a:b;hunter2://c@cache"},
                                                {"DB_URL", "https://cache/?mail=a@hunter2"},
                                                {"DB_URL", "https://cache/?a=b,hunter2"},
                                                {"DB_URL", "https://cache/?a=b,http://hunter2"},
                                                {"DB_URL", "app:hunter2@cache"},
                                                {"DB_URL", "redis+tls://hunter2@cache"},
                                                {"DB_URL", "host=cache password=a hunter2"},
                                                {"DB_URL", "cache:1,password=a,hunter2"},
                                                {"DB_URL", "redis://hunter2:pw"},
                                                {"DB_URL", "cache:6379:hunter2"},
                                                {"DB_URL", "cache:6379,hunter2"},
                                                {"DB_URL", "cache;app;hunter2"},
                                                {"DB_URL", "cache|hunter2"},
                                                {"PUSH_URL", "push://hunter2abc0123456789abc/1"},
                                                {"DB_URL", "Hunter2AsBase64"},
                                                {"DB_HOST", "use hunter2"}}) {
    const Reading reading = read(web({env(name, value)}));
    EXPECT_EQ(reading.workloads(), "web*1");
    EXPECT_FALSE(tells(reading, "hunter2")) << value;
  }
}

TEST(ManifestDependencies, TheTopologyHasNoPasswordAndIgnoresTheOrderOfDocuments) {
  const std::string front = web({env("DB_URL", "postgres://app:hunter2@db/shop")});
  const std::string rest = app("db", {"args: [--password, hunter2]"}) +
                           object("v1", "Secret", "s", "stringData: {a: hunter2}");
  const std::string topology = import_configuration("app.yaml", front + rest).topology_yaml;
  EXPECT_NE(topology.find("DB_URL"), std::string::npos) << topology;
  EXPECT_EQ(topology.find("hunter2"), std::string::npos);
  EXPECT_EQ(import_configuration("app.yaml", rest + front).topology_yaml, topology);
}

TEST(ManifestEntries, EachKindOfRouteGivesOne) {
  const std::string gateway_api = "gateway.networking.k8s.io/v1";
  for (const std::string& route :
       {ingress_to("{service: {name: api}}"), ingress_to("{serviceName: api}"),
        object("extensions/v1beta1", "Ingress", "a", "spec: {backend: {serviceName: api}}"),
        object(gateway_api, "GRPCRoute", "a",
               "spec: {rules: [{backendRefs: [{name: api}, {name: db, weight: 0}]}]}"),
        object("route.openshift.io/v1", "Route", "a", "spec: {to: {kind: Service, name: api}}"),
        object("traefik.io/v1alpha1", "IngressRoute", "a",
               "spec: {routes: [{services: [{name: api}]}]}"),
        object(
            "networking.istio.io/v1", "VirtualService", "a",
            "spec: {gateways: [g], http: [{route: [{destination: {host: api.default.svc}}]}]}")}) {
    const Reading reading = read(route + app("api") + app("db"));
    EXPECT_EQ(reading.entries(), "api") << route;
    EXPECT_TRUE(tells(reading, "The ingress controller or gateway never fails"));
  }
  EXPECT_TRUE(
      tells(read(web() + object("networking.istio.io/v1", "VirtualService", "a", "spec: {}")),
            "a (VirtualService inside a mesh)"));
}

TEST(ManifestEntries, RequestsPassAnIngressControllerInTheFiles) {
  const Reading reading = read(ingress_to("{service: {name: api}}") + app("api") +
                               controller("traefik") + service("traefik", "type: LoadBalancer"));
  ASSERT_EQ(reading.entries(), "api");
  EXPECT_EQ(reading.cluster.entries[0].needs, (std::vector<std::vector<std::size_t>>{{1}, {0}}));
}

TEST(ManifestEntries, WithoutOneTakesWhatNothingCalls) {
  const Reading reading =
      read(app("a", {env("B_HOST", "b")}) + app("b") + controller("worker") +
           controller("loadgenerator", {env("A_HOST", "a")}) +
           app("ping", {env("P_HOST", "pong")}) + app("pong", {env("P_HOST", "ping")}));
  EXPECT_EQ(reading.entries(), "a ping");  // the worker has no port
  EXPECT_TRUE(tells(reading, "--entry NAME"));
}

TEST(ManifestEntries, ABotActsAsAUserUnlessItOnlyCallsADatabase) {
  EXPECT_EQ(read(controller("order-bot", {env("A_HOST", "a")}) + app("a")).entries(), "a");
  EXPECT_EQ(read(controller("chat-bot", {env("A_HOST", "redis")}) + app("redis")).entries(),
            "chat-bot");
  EXPECT_EQ(read(app("chat-bot", {env("A_HOST", "a")}) + app("a")).entries(), "chat-bot");
}

TEST(ManifestEntries, TheOptionNamesARouteAServiceOrAWorkload) {
  const std::string text =
      web() + ingress_to("{service: {name: api}}") + app("api") + controller("worker");
  EXPECT_EQ(read(text).entries(), "api web");
  EXPECT_EQ(read(text, {.entries = {"shop", "default/worker"}}).entries(), "api worker");
  EXPECT_EQ(read(text, {.entries = {"web"}}).entries(), "web");
  EXPECT_TRUE(tells(read(text, {.entries = {"wroker"}}), "did you mean 'worker'?"));
}

TEST(ManifestEntries, APodOfToolsActsAsAUserIfItsServiceHasNoPort) {
  const std::string tools = controller("shop-toolbox", {env("A_HOST", "a")}) +
                            object("v1", "Service", "shop-toolbox",
                                   "spec: {clusterIP: None, selector: {app: shop-toolbox}}");
  EXPECT_EQ(read(tools + app("a")).entries(), "a");
}

TEST(ManifestEntries, ABotThatOnlyCallsItselfOrAnotherBotIsTheEntry) {
  const auto bot = [](const std::string& name, const std::string& target) {
    return controller(name, {env("PEER_HOST", target)}) +
           object("v1", "Service", name, "spec: {clusterIP: None, selector: {app: " + name + "}}");
  };
  EXPECT_EQ(read(bot("a-bot", "a-bot")).entries(), "a-bot");
  EXPECT_EQ(read(bot("a-bot", "b-bot") + bot("b-bot", "a-bot")).entries(), "a-bot");
}

TEST(ManifestDependencies, DoesNotListThePodsOfTheCallerAsUnknownHosts) {
  const Reading reading =
      read(web({.container = env("PEER_HOSTS", "web-0,web-old"), .kind = "StatefulSet"}));
  EXPECT_FALSE(tells(reading, "web-0"));
  EXPECT_TRUE(tells(reading, "web-old"));
}

}  // namespace
}  // namespace nines::test::manifests
