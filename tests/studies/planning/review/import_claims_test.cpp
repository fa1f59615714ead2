// Tests that the check and the review of manifests claim no more than the manifests show.
#include <regex>

#include "tests/studies/planning/review/config_commands.hpp"

namespace nines::test::config_commands::claims {
namespace {

constexpr const char* kClaim = "volumeClaimTemplates: [{metadata: {name: data}}]";

/// `container` and `spec` are further keys in YAML's flow style.
std::string pods(const std::string& name, int replicas, const std::string& container,
                 const std::string& spec = kClaim, const std::string& kind = "StatefulSet") {
  return fmt::format(R"(---
apiVersion: apps/v1
kind: {4}
metadata: {{name: {0}}}
spec: {{replicas: {1}, template: {{metadata: {{labels: {{app: {0}}}}}, spec: {{
  volumes: [{{name: data, emptyDir: {{}}}}],
  containers: [{{name: main, livenessProbe: {{exec: {{command: [check]}}}}, {2},
                volumeMounts: [{{name: data, mountPath: /data}}]}}]}}}}, {3}}}
)",
                     name, replicas, container, spec, kind);
}

std::string caller_of_db(int replicas = 2) {
  return workload("web", replicas, "{name: DB_HOST, value: 'db:80'}") +
         service("web", "LoadBalancer");
}

class ImportClaims : public ConfigCommandTest {
 protected:
  std::string check(const std::string& before, const std::string& after, int exit_code,
                    const std::string& options = "") const {
    write("before.yaml", before);
    write("after.yaml", after);
    return output_of("nines compare before.yaml after.yaml --runs 1280 --check --strict " + options,
                     exit_code);
  }
  std::string answer(const std::string& command, const std::string& text, int exit_code = 0) const {
    write("input.yaml", text);
    return std::regex_replace(output_of("nines " + command + " input.yaml", exit_code),
                              std::regex("\\s+"), " ");
  }
  std::string imported_store(int replicas, const std::string& container) const {
    return answer("import", pods("db", replicas, container));
  }
};

TEST_F(ImportClaims, SLOW_GainingAVolumePassesAndHidesNothingElse) {
  const std::string before =
      caller_of_db() + pods("db", 1, "image: postgres", "", "Deployment") + service("db");
  const std::string store = pods("db", 1, "image: postgres") + service("db");
  const std::string output = check(before, caller_of_db() + store, 0);
  EXPECT_TRUE(has_text(output, "only because it waits for a new volume"));
  EXPECT_TRUE(std::regex_search(output, std::regex("lost writes a year +−3\\d\\d,"))) << output;
  EXPECT_TRUE(has_text(check(before, caller_of_db(1) + store, 1), "`--accept downtime:web`"));
}

TEST_F(ImportClaims, SLOW_EveryReasonToFailHasANameThatIsAccepted) {
  const std::string without_cart =
      workload("web", 2) + service("web", "LoadBalancer") + workload("cart", 2) + service("cart");
  const std::string other_entry = workload("api", 2) + service("api", "LoadBalancer");
  const auto patroni = [](const char* mode) {
    return pods("db", 3,
                fmt::format("image: spilo, env: [{{name: SYNCHRONOUS_MODE, value: '{}'}}]", mode));
  };
  const std::vector<std::array<std::string, 3>> cases{
      {shop(), shop(1), "downtime:web"},
      {shop(), without_cart, "dropped:cart"},
      {shop() + other_entry, shop(), "dropped:api"},
      {shop(), storefront() + service("cart"), "outage:cart"},
      {patroni("true"), patroni("false"), "lost-writes"}};
  for (const auto& [before, after, name] : cases) {
    EXPECT_TRUE(has_text(check(before, after, 1, "--horizon 30d"), "`--accept " + name + "`"));
    // So few runs leave the downtime undecided.
    const std::string options =
        " --accept " + name + " --accept downtime:web --accept downtime:db --accept spof:cart";
    EXPECT_TRUE(
        has_text(check(before, after, 0, "--horizon 30d --markdown" + options), "**Accepted**"))
        << name;
  }
}

TEST_F(ImportClaims, AnAnnotationAcceptsARegression) {
  std::string after = shop(1);
  after.replace(after.find("{name: web}"), 11,
                "{name: web, annotations: {nines/accept: 'downtime spof:cart'}}");
  EXPECT_TRUE(has_text(check(shop(), after, 0), "accepted: `after` is worse"));
}

TEST_F(ImportClaims, SLOW_SecondsAYearAreARegressionOnlyBesideAnObjective) {
  const auto web = [](int replicas) {
    return workload("web", replicas) + service("web", "LoadBalancer");
  };
  write("six.yaml", web(6));
  write("three.yaml", web(3));
  const std::string command = "nines compare six.yaml three.yaml --runs 1280 --check 0% --strict";
  output_of(command);
  output_of(command + " --set 'objectives={availability: 99.9999 %}'", 1);
}

TEST_F(ImportClaims, AReplicaThatNothingPromotesLeavesThePrimaryASinglePoint) {
  for (const char* image : {"mysql", "postgresql", "redis"}) {
    const auto member = [&](const char* name, const char* mode) {
      return pods(name, 1,
                  fmt::format("image: bitnami/{}, env: [{{name: REPLICATION_MODE, value: {}}}]",
                              image, mode));
    };
    const std::string output = answer(
        "spof --check", member("db", "master") + member("db-copy", "slave") + service("db"), 1);
    EXPECT_TRUE(has_text(output, "nothing promotes a replica"));
    EXPECT_TRUE(has_text(output, "db-0"));
  }
}

TEST_F(ImportClaims, SentinelsOfTheirOwnPromoteAReplica) {
  const std::string redis = pods("db", 3, "image: redis, args: [--replicaof, db-0]");
  EXPECT_TRUE(has_text(
      answer("import", redis + pods("watch", 3, "image: redis, command: [redis-sentinel]")),
      "db: Redis Sentinel"));
}

TEST_F(ImportClaims, AWorkerIsTheEntryIfOnlyItsStoreHasAPort) {
  const std::string worker =
      pods("worker", 1, "image: app, env: [{name: DB_HOST, value: 'db:80'}]", "", "Deployment");
  EXPECT_TRUE(has_text(answer("import", worker + pods("db", 1, "image: postgres") + service("db")),
                       "entry: worker"));
}

TEST_F(ImportClaims, ProgramsThatMayRunOnlyOnceGetNoSecondReplica) {
  const std::string worker = pods("migrator", 1, "image: migrator", "", "Deployment");
  for (const auto& [container, spec] : {std::pair("image: grafana/grafana", ""),
                                        {"image: acme/db-operator", ""},
                                        {"image: acme/app", "strategy: {type: Recreate}"}}) {
    const std::string output =
        answer("review", pods("app", 1, container, spec, "Deployment") + service("app") + worker);
    EXPECT_TRUE(has_text(output, "entry: app Assumed"));
    EXPECT_TRUE(has_text(output, "More replicas help only if the program supports them"));
    EXPECT_FALSE(has_text(output, "replicas: 2"));
  }
}

TEST_F(ImportClaims, OnlyPodsWithDataLoseWrites) {
  const auto search = [&](const char* roles) {
    return answer(
        "import",
        pods("es", 1,
             fmt::format("image: elasticsearch, env: [{{name: node.roles, value: '{}'}}]", roles),
             ""));
  };
  EXPECT_FALSE(has_text(search(""), "destroys_data"));
  EXPECT_FALSE(has_text(search("master,ingest"), "destroys_data"));
  EXPECT_TRUE(has_text(search("master,data_hot"), "destroys_data"));
}

TEST_F(ImportClaims, ARedisThatSavesNothingLosesEverything) {
  const std::string output = check(pods("jobs", 1, "image: redis, args: [--save, '60 1']"),
                                   pods("jobs", 1, "image: redis, args: [--save, '']"), 1);
  EXPECT_TRUE(has_text(output, "`--accept data:jobs`"));
  EXPECT_TRUE(std::regex_search(output, std::regex("lost writes a year +\\+3\\d\\d,"))) << output;
  EXPECT_FALSE(has_text(imported_store(1, "image: redis, args: [--save, '', --appendonly, 'yes']"),
                        "destroys_data"));
  EXPECT_TRUE(has_text(
      answer("run --runs 64", pods("jobs", 3, "image: redis, args: [--save, '', --replicaof, x]")),
      "Lost writes"));
}

TEST_F(ImportClaims, ABackupIsAdvisedForEveryVolumeWithoutGuessedFigures) {
  const std::string output =
      answer("review", pods("files", 1, "image: files, env: [{name: DB_HOST, value: 'db:80'}]") +
                           service("files", "LoadBalancer") + pods("db", 1, "image: redis") +
                           service("db"));
  EXPECT_TRUE(has_text(output, "2 StatefulSets have no backup"));
  EXPECT_TRUE(has_text(output, "a deletion loses a day of writes, not all of them"));
}

TEST_F(ImportClaims, StoresGetTheirOwnValues) {
  EXPECT_TRUE(has_text(imported_store(3,
                                      "image: spilo, args: [synchronous_mode=on, "
                                      "synchronous_mode_strict=on, synchronous_node_count=2]"),
                       "min_replicas: 1"));
  const std::string cluster = "image: redis, args: [--cluster-enabled, 'yes'";
  EXPECT_TRUE(has_text(imported_store(6, cluster + "]"), "disk_lag: uniform(0s 300s)"));
  EXPECT_TRUE(
      has_text(imported_store(6, cluster + ", --save, '900 1 60 1000']"), "uniform(0s 100s)"));
  EXPECT_TRUE(has_text(imported_store(6, cluster + ", --cluster-node-timeout, '2000']"),
                       "process_ends: uniform(2s 3s)"));
  EXPECT_TRUE(has_text(
      imported_store(3, "image: mariadb-galera, args: [--innodb-flush-log-at-trx-commit=0]"),
      "disk_lag: uniform(0s 1s)"));
  EXPECT_TRUE(has_text(imported_store(3, "image: zookeeper"), "takes: 10s"));
  EXPECT_TRUE(
      has_text(imported_store(3, "image: zookeeper, env: [{name: ZOO_SYNC_LIMIT, value: '2'}]"),
               "takes: 4s"));
  EXPECT_TRUE(
      has_text(imported_store(3, "image: kafka, args: [process.roles=controller]"), "timeout: 2s"));
  EXPECT_TRUE(
      has_text(imported_store(3, "image: etcd, args: [--election-timeout=5000]"), "timeout: 5s"));
  EXPECT_FALSE(has_text(imported_store(3, "image: minio"), "nines/store"));
}

TEST_F(ImportClaims, AHookThatIsRemovedIsNamed) {
  const std::string hook = ", lifecycle: {preStop: {exec: {command: [sh, -c, sleep 15]}}}";
  EXPECT_TRUE(has_text(check(pods("web", 2, "image: web" + hook, "", "Deployment"),
                             pods("web", 2, "image: web", "", "Deployment"), 0),
                       "Not simulated  Deployment `web`: `preStop` 15 s → not set"));
}

TEST_F(ImportClaims, ADirectoryOfAddressesShowsOnlyCallsToStores) {
  std::string text =
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: all}\n"
      "data: {DB_HOST: 'db:80', A_URL: 'http://app-1', B_URL: 'http://app-2',\n"
      "  C_URL: 'http://app-3', D_URL: 'http://app-4'}\n" +
      pods("db", 1, "image: redis") + service("db", "NodePort");
  for (int i = 0; i < 11; ++i) {
    const std::string name = fmt::format("app-{}", i);
    text += pods(name, 2, "image: app, envFrom: [{configMapRef: {name: all}}]", "", "Deployment") +
            service(name, i == 0 ? "LoadBalancer" : "ClusterIP");
  }
  const std::string output = answer("import", text);
  EXPECT_TRUE(has_text(output, "1 dependency; entry: app-0 Assumed"));
  EXPECT_TRUE(has_text(output, "shared by over 10 workloads"));
}

TEST_F(ImportClaims, OptionalWinsOverDependsOn) {
  std::string text = shop();
  text.replace(text.find("{name: web}"), 11,
               "{name: web, annotations: {nines/depends-on: cart, nines/optional: cart}}");
  EXPECT_TRUE(has_text(answer("import", text), "0 dependencies"));
}

TEST_F(ImportClaims, AnRdsInstanceHasATypeOfItsOwn) {
  write("plan.json", plan("", database_state(false)));
  const auto figures = [&](const std::string& option) {
    return shell("nines run plan.json --runs 640 --csv " + option).stdout_text;
  };
  const std::string slower = figures("--set types.rds-instance.failures.outage.mttr=9h");
  EXPECT_NE(slower, "");
  EXPECT_NE(slower, figures(""));
}

}  // namespace
}  // namespace nines::test::config_commands::claims
