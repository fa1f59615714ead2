// Tests that `compare --check --strict` and `review` see what a change does to data.
#include <regex>

#include "tests/studies/planning/review/config_commands.hpp"
#include "tests/topologies/importing/terraform/terraform_plans.hpp"

namespace nines::test::config_commands {
namespace {

constexpr const char* kClaim = "volumeClaimTemplates: [{metadata: {name: data}}]";
constexpr const char* kAddress = "{name: DB_URL, value: 'postgres://app:hunter2@db:80/shop'}";

struct Store {
  std::string image = "postgres:17";
  int replicas = 1;
  std::string env = {};
  std::string claims = kClaim;
  std::string annotations = {};

  std::string yaml() const {
    return fmt::format(R"(---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{name: db, annotations: {{{}}}}}
spec:
  replicas: {}
  {}
  template:
    metadata: {{labels: {{app: db}}}}
    spec:
      volumes: [{{name: data, emptyDir: {{}}}}]
      containers:
      - {{name: db, image: '{}', env: [{}], volumeMounts: [{{name: data, mountPath: /data}}],
         livenessProbe: {{exec: {{command: [check]}}}}}}
)",
                       annotations, replicas, claims, image, env) +
           service("db");
  }
};

std::string web(int replicas = 2, const std::string& env = kAddress) {
  return workload("web", replicas, env) + service("web", "LoadBalancer");
}

std::string resource(const char* api_version, const char* kind, const char* name,
                     const std::string& spec) {
  return fmt::format("---\napiVersion: {}\nkind: {}\nmetadata: {{name: {}}}\nspec: {{{}}}\n",
                     api_version, kind, name, spec);
}

class DataCheck : public ConfigCommandTest {
 protected:
  std::string check(const std::string& before, const std::string& after, int exit_code,
                    const std::string& options = "--check --strict") const {
    write("before.yaml", before);
    write("after.yaml", after);
    return output_of("nines compare before.yaml after.yaml --runs 1280 " + options, exit_code);
  }
  std::string check_plan(const terraform_test::TestPlan& before,
                         const terraform_test::TestPlan& after, int exit_code,
                         const std::string& options = "--check --strict") const {
    write("plan.json", after.plan_from(before).dump());
    return output_of("nines compare plan.json " + options, exit_code);
  }
};

TEST_F(DataCheck, SLOW_ALostVolumeLosesEveryWrite) {
  const std::string output = check(web() + Store().yaml(), web() + Store{.claims = ""}.yaml(), 1);
  EXPECT_TRUE(std::regex_search(output, std::regex("after .* 3\\d\\d,\\d\\d\\d,\\d\\d\\d( !)?\n")))
      << output;
  EXPECT_TRUE(has_text(output, "`--accept volume:db`"));
  const Store cache{.claims = "", .annotations = "nines/store: cache"};
  check(web() + Store().yaml(), web() + cache.yaml(), 0);
}

TEST_F(DataCheck, SLOW_ANewSinglePointOfFailureNeedsADecision) {
  const std::string before = web(3) + Store().yaml();
  const std::string after = web(1) + Store().yaml();
  EXPECT_TRUE(has_text(check(before, after, 0, "--check 100%"),
                       "warning: `web` becomes a single point of failure"));
  check(before, after, 1, "--check 100% --strict");
  check(before, after, 0, "--check 100% --strict --accept spof:web");
  check(before, web(1) + Store{.annotations = "nines/accept: 'spof:web'"}.yaml(), 0,
        "--check 100% --strict");
}

TEST_F(DataCheck, SLOW_ReplicationSettingsAreRead) {
  const auto patroni = [](const char* mode) {
    return web() + Store{"spilo-17", 3,
                         fmt::format("{{name: SPILO_CONFIGURATION, value: "
                                     "'{{synchronous_mode: {}}}'}}",
                                     mode)}
                       .yaml();
  };
  EXPECT_TRUE(
      has_text(check(patroni("true"), patroni("false"), 1), "`synchronous_mode` true → false"));
  const auto kafka = [](int copies) {
    return web() + Store{"apache/kafka", 3,
                         fmt::format("{{name: KAFKA_DEFAULT_REPLICATION_FACTOR, "
                                     "value: '{}'}}",
                                     copies)}
                       .yaml();
  };
  EXPECT_TRUE(has_text(check(kafka(3), kafka(1), 1), "`db` becomes a single point of failure"));
}

TEST_F(DataCheck, SLOW_AnOperatorsClusterIsSimulatedAndKeepsItsBackups) {
  const std::string caller =
      web(2, "{name: URI, valueFrom: {secretKeyRef: {name: pg-app, key: uri}}}");
  const auto cluster = [&](const char* spec) {
    return caller + resource("postgresql.cnpg.io/v1", "Cluster", "pg", spec);
  };
  EXPECT_TRUE(
      has_text(check(cluster("instances: 3"), cluster("instances: 1"), 1), "`replicas` 3 → 1"));
  EXPECT_TRUE(
      has_text(check(cluster("instances: 3, backup: {barmanObjectStore: {destinationPath: x}}"),
                     cluster("instances: 3"), 1),
               "`pg` loses its backups"));
}

TEST_F(DataCheck, SLOW_WhatIsNotSimulatedIsNotPassed) {
  const auto search = [](int count) {
    return web(2, "") + resource("elasticsearch.k8s.elastic.co/v1", "Elasticsearch", "logs",
                                 fmt::format("nodeSets: [{{count: {}}}, {{count: 5}}]", count));
  };
  EXPECT_TRUE(has_text(check(search(3), search(1), 1), "`nodeSets.0.count` 3 → 1"));
  check(search(3), search(1), 0, "--check");
  EXPECT_TRUE(
      has_text(check(web() + Store{"cassandra", 3}.yaml(), web() + Store{"cassandra", 2}.yaml(), 1),
               "--accept data:db"));
  const std::string job = resource("batch/v1", "CronJob", "db-backup", "schedule: '0 3 * * *'");
  EXPECT_TRUE(has_text(check(web() + Store().yaml() + job, web() + Store().yaml(), 1),
                       "`db-backup` no longer takes backups"));
}

TEST_F(DataCheck, SettingsThatNoRunShowsNeedADecision) {
  const auto client = [](const char* concern) {
    return web(2, fmt::format("{{name: URI, value: 'mongodb://a:hunter2@db/x?w={}'}}", concern)) +
           Store{"mongo"}.yaml();
  };
  EXPECT_TRUE(has_text(check(client("majority"), client("0"), 1), "`w` majority → 0"));
  EXPECT_TRUE(has_text(check(web() + Store{"spilo", 3}.yaml(),
                             web() + Store{"spilo", 3, "{name: PG_FSYNC, value: 'off'}"}.yaml(), 1),
                       "`fsync` not set → false"));
  const auto queue = [](const char* policy) {
    const std::string flag = fmt::format("{{name: FLAGS, value: '--maxmemory-policy {}'}}", policy);
    return web() + Store{"redis", 1, flag}.yaml();
  };
  EXPECT_TRUE(has_text(check(queue("noeviction"), queue("allkeys-lru"), 1),
                       "`maxmemory_policy` noeviction → allkeys"));
  const auto rabbitmq = [](const char* handling) {
    return web() + resource("rabbitmq.com/v1beta1", "RabbitmqCluster", "db",
                            fmt::format("replicas: 3, rabbitmq: {{additionalConfig: "
                                        "'cluster_partition_handling = {}'}}",
                                        handling));
  };
  EXPECT_TRUE(has_text(check(rabbitmq("pause_minority"), rabbitmq("ignore"), 1),
                       "`partition_handling` pause_minority → ignore"));
  EXPECT_TRUE(has_text(check(web(),
                             std::regex_replace(web(), std::regex("  replicas:"),
                                                "  strategy: {type: Recreate}\n$&"),
                             1),
                       "--accept outage:web"));
}

TEST_F(DataCheck, HarmlessChangesPass) {
  const std::string before = web() + Store().yaml();
  check(before, web() + Store{"postgres:17.2"}.yaml(), 0);
  check(
      before,
      web(2, "{name: DB_URL, valueFrom: {secretKeyRef: {name: keys, key: url}}}") + Store().yaml(),
      0);
  const std::string collector = Store{"otel/opentelemetry-collector", 1, "", ""}.yaml();
  check(web(2, ""),
        web(2, "{name: OTEL_ENDPOINT, value: 'http://db:80'}") +
            std::regex_replace(collector, std::regex("StatefulSet"), "Deployment"),
        0);
}

TEST_F(DataCheck, SLOW_APlanMustNotReplaceADatabaseOrDropItsBackupsOrItsFailover) {
  using terraform_test::TestPlan;
  TestPlan before;
  before.add("aws_db_instance.main", R"({"multi_az": true, "backup_retention_period": 7})")
      .add("aws_elasticache_replication_group.keys",
           R"({"num_cache_clusters": 2, "automatic_failover_enabled": true})");
  TestPlan replaced = TestPlan(before).mark_replaced("aws_db_instance.main");
  EXPECT_TRUE(
      has_text(check_plan(before, replaced, 1), "the plan replaces `aws_db_instance.main`"));
  check_plan(before, replaced, 1, "--check");
  check_plan(before, replaced, 0, "--check --accept replaced:aws_db_instance.main");
  EXPECT_TRUE(has_text(check_plan(before, replaced, 0, ""), "warning: the plan replaces"));
  check_plan(before,
             replaced.set("aws_db_instance.main", R"({"tags": {"nines/accept": "replaced"}})"), 0);
  EXPECT_TRUE(has_text(
      check_plan(before,
                 TestPlan(before).set("aws_db_instance.main", R"({"backup_retention_period": 0})"),
                 1),
      "loses its backups"));
  check_plan(
      before,
      TestPlan(before).set("aws_elasticache_replication_group.keys",
                           R"({"num_cache_clusters": 1, "automatic_failover_enabled": false})"),
      1, "--check");
}

TEST_F(DataCheck, AnnotationsCorrectTheImport) {
  const auto imported = [&](const std::string& manifests) {
    write("app.yaml", manifests);
    return output_of("nines import app.yaml");
  };
  const auto annotated = [](const std::string& yaml, const std::string& annotations) {
    return std::regex_replace(yaml, std::regex("metadata: \\{name: web"),
                              "$&, annotations: {" + annotations + "}");
  };
  EXPECT_TRUE(has_text(imported(annotated(web(2, ""), "nines/depends-on: db") + Store().yaml()),
                       "1 dependency"));
  EXPECT_TRUE(has_text(imported(annotated(web(), "nines/optional: db") + Store().yaml()),
                       "0 dependencies"));
  EXPECT_TRUE(
      has_text(imported(web() + Store{.annotations = "nines/entry: 'true'"}.yaml()), "entry: db"));
  EXPECT_TRUE(
      has_text(imported(web() + Store{"example/sql", 3, "", kClaim, "nines/store: galera"}.yaml()),
               "dynamic_quorum"));
  write("app.yaml", Store{.annotations = "nines/store: oracle"}.yaml());
  EXPECT_TRUE(
      has_text(output_of("nines import app.yaml", 3), "app.yaml:4: error: 'nines/store' must be"));
}

TEST_F(DataCheck, SLOW_AReviewPricesAVolumeSynchronousReplicationAndABackup) {
  write("app.yaml", web() + Store{.claims = ""}.yaml());
  EXPECT_TRUE(has_text(output_of("nines review app.yaml --markdown"),
                       "With a persistent volume, 0 writes"));
  write("app.yaml", web() + Store{"spilo-17", 3}.yaml());
  const std::string review = output_of("nines review app.yaml --markdown");
  EXPECT_TRUE(has_text(review, "**Lost writes**"));
  EXPECT_TRUE(has_text(review, "With synchronous replication, 0 writes"));
  EXPECT_TRUE(has_text(review, "With a daily backup"));
}

}  // namespace
}  // namespace nines::test::config_commands
