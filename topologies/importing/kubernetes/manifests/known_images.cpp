#include "topologies/importing/kubernetes/manifests/known_images.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <vector>

#include "engine/base/lists.hpp"

namespace nines::kubernetes {
namespace {

using Word = std::string_view;

struct KnownDataStore {
  Word word;
  Word probe_command = {};
};
constexpr auto kQueueWords =
    std::to_array<Word>({"activemq", "artemis", "emqx", "kafka", "mosquitto", "nats", "pulsar",
                         "rabbitmq", "redpanda"});
constexpr auto kRedisWords = std::to_array<Word>({"dragonfly", "keydb", "redis", "valkey"});

// The commands are the health checks that each product's manual or Helm chart uses.
constexpr auto kKnownDataStores = std::to_array<KnownDataStore>({
    {"redis", "[redis-cli, ping]"},
    {"valkey", "[valkey-cli, ping]"},
    {"postgres", "[pg_isready, -U, postgres]"},
    {"postgresql", "[pg_isready, -U, postgres]"},
    {"postgis", "[pg_isready, -U, postgres]"},
    {"mysql", "[mysqladmin, ping]"},
    {"mariadb", "[mariadb-admin, ping]"},
    {"mongo", "[mongosh, --eval, \"db.adminCommand('ping')\"]"},
    {"mongodb", "[mongosh, --eval, \"db.adminCommand('ping')\"]"},
    {"rabbitmq", "[rabbitmq-diagnostics, -q, ping]"},
    {"activemq"},
    {"arangodb"},
    {"artemis"},
    {"cassandra"},
    {"clickhouse"},
    {"cockroach"},
    {"consul"},
    {"couchbase"},
    {"couchdb"},
    {"database"},
    {"db"},
    {"dragonfly"},
    {"elasticsearch"},
    {"emqx"},
    {"etcd"},
    {"influxdb"},
    {"k8szk"},
    {"kafka"},
    {"keydb"},
    {"meilisearch"},
    {"memcached"},
    {"minio"},
    {"mosquitto"},
    {"mssql"},
    {"nats"},
    {"neo4j"},
    {"openbao"},
    {"opensearch"},
    {"patroni"},
    {"percona"},
    {"pgvector"},
    {"prometheus"},
    {"pulsar"},
    {"qdrant"},
    {"questdb"},
    {"redpanda"},
    {"rethinkdb"},
    {"scylla"},
    {"solr"},
    {"spilo"},
    {"surrealdb"},
    {"timescaledb"},
    {"vault"},
    {"weaviate"},
    {"xtradb"},
    {"zookeeper"},
});

/// Default ports of ZooKeeper, etcd, SQL Server, Oracle, MySQL, NATS, PostgreSQL, AMQP, Redis,
/// Cassandra, Kafka, Elasticsearch, memcached, CockroachDB and MongoDB.
constexpr std::array kDataStorePorts{2181, 2379, 1433, 1521, 3306,  4222,  5432, 5672,
                                     6379, 9042, 9092, 9200, 11211, 26257, 27017};
constexpr int kZooKeeperPort = 2181;
constexpr int kRedisPort = 6379;
constexpr int kSentinelPort = 26379;

/// Words that follow the product in the name of its image, as in "redis-stack-server".
constexpr auto kEditionWords = std::to_array<Word>(
    {"alpine",  "amd64",   "arm64",     "c8s",        "c9s",    "cdc",      "ce",     "centos7",
     "centos8", "cluster", "community", "enterprise", "galera", "ha",       "linux",  "management",
     "oss",     "photon",  "repmgr",    "rhel7",      "rhel8",  "sentinel", "server", "stack"});
constexpr auto kProxyWords = std::to_array<Word>(
    {"envoy", "haproxy", "pgbouncer", "pgpool", "proxy", "proxysql", "proxyv2", "twemproxy"});
constexpr auto kSidecarWords = std::to_array<Word>(
    {"agent", "cloudsql", "collector", "daprd", "envoy", "exporter", "filebeat", "fluent",
     "fluentd", "metrics", "promtail", "proxy", "proxyv2", "reload", "reloader", "sidecar"});

/// Splits the last part of an image name at hyphens, underscores and dots.
std::vector<Word> words_of_name(Word name) {
  name.remove_prefix(name.rfind('/') + 1);  // npos wraps around to 0
  std::vector<Word> words;
  while (!name.empty()) {
    const std::size_t end = std::min(name.find_first_of("-_."), name.size());
    if (end > 0) words.push_back(name.substr(0, end));
    name.remove_prefix(std::min(end + 1, name.size()));
  }
  return words;
}

template <class Words>
bool name_has_any(Word name, const Words& words) {
  return std::ranges::any_of(words_of_name(name), [&](Word word) { return contains(words, word); });
}

/// Returns "kafka" for "confluentinc/cp-kafka", but "exporter" for "kafka-exporter".
Word product_word(const Container& container) {
  if (container.image.ends_with("mssql/server")) return "mssql";
  std::vector<Word> words = words_of_name(container.image);
  while (words.size() > 1 && (contains(kEditionWords, words.back()) ||
                              words.back().find_first_not_of("0123456789") == Word::npos))
    words.pop_back();
  return words.empty() ? Word() : words.back();
}

const KnownDataStore* find_known_product(const Container& container) {
  const auto* const found =
      std::ranges::find(kKnownDataStores, product_word(container), &KnownDataStore::word);
  return found == kKnownDataStores.end() ? nullptr : found;
}

bool is_sentinel(const Container& container) {
  const std::array sentinel{Word("sentinel")};
  return name_has_any(container.program, sentinel) || name_has_any(container.name, sentinel) ||
         name_has_any(container.image, sentinel) ||
         (contains(container.ports, kSentinelPort) && container.ports.size() == 1);
}

}  // namespace

const Container& main_container(const Workload& workload) {
  static const Container none;
  const auto rank = [&](const Container& container) {
    const bool has_sidecar_name =
        container.name != workload.name && (name_has_any(container.image, kSidecarWords) ||
                                            name_has_any(container.name, kSidecarWords));
    const bool is_sidecar = has_sidecar_name || is_sentinel(container);
    const bool serves = !container.ports.empty() || container.readiness || container.liveness;
    return (is_sidecar ? 2 : 0) + (serves ? 0 : 1);
  };
  return workload.containers.empty() ? none
                                     : *std::ranges::min_element(workload.containers, {}, rank);
}

std::string product_of(const Workload& workload) {
  const Container& container = main_container(workload);
  const Word word = product_word(container);
  if (container.program == "etcd" || container.program == "patroni") return container.program;
  // The images of Kafka and Pulsar also contain ZooKeeper.
  const bool is_named_zookeeper = container.name.ends_with("zookeeper") &&
                                  (word == "kafka" || contains(container.ports, kZooKeeperPort));
  if (container.program.starts_with("zookeeper") || is_named_zookeeper) return "zookeeper";
  return is_sentinel(container) ? "sentinel" : std::string(word);
}

std::vector<std::string> image_words(const Workload& workload) {
  std::vector<std::string> words;
  for (const Container& container : workload.containers) {
    const Word image = container.image;
    for (const Word part : {image, image.substr(0, image.rfind('/'))}) {
      for (const Word word : words_of_name(part)) words.emplace_back(word);
    }
    if (is_sentinel(container)) words.emplace_back("sentinel");
  }
  return words;
}

bool runs_data_store(const Workload& workload) {
  if (const auto& use = workload.corrections.data_use) return use != DataUse::none;
  const Container& container = main_container(workload);
  if (workload.store != nullptr || find_known_product(container) != nullptr) return true;
  const auto is_data_port = [](int port) { return contains(kDataStorePorts, port); };
  return std::ranges::any_of(container.ports, is_data_port) &&
         !name_has_any(container.image, kProxyWords);
}

bool is_cache(const Workload& workload) {
  if (const auto& use = workload.corrections.data_use) return use == DataUse::cache;
  return product_of(workload) == "memcached" || workload.name.contains("cache");
}

bool has_ephemeral_data(const Workload& workload) {
  const Container& container = main_container(workload);
  const bool is_redis = name_has_any(container.image, kRedisWords) ||
                        contains(container.ports, kRedisPort) || is_sentinel(container);
  return runs_data_store(workload) && !is_cache(workload) &&
         (workload.corrections.data_use || !is_redis) &&
         workload.store_role != StoreRole::arbiter && !workload.only_routes &&
         !workload.has_persistent_volume && !workload.has_shared_volume && !workload.has_host_data;
}

bool never_writes_its_volume(const Workload& workload) {
  const StoreSettings& settings = workload.store_settings;
  // In Bitnami's image, REDIS_AOF_ENABLED defaults to yes.
  const bool is_on_by_default = contains(image_words(workload), "bitnami") &&
                                !settings.is_off("appendonly") && !settings.is_off("aof_enabled");
  return workload.has_persistent_volume && !is_cache(workload) && settings.is_off("save") &&
         !settings.is_on("appendonly") && !settings.is_on("aof_enabled") && !is_on_by_default;
}

bool runs_queue(const Workload& workload) { return contains(kQueueWords, product_of(workload)); }

bool runs_haproxy(const Workload& workload) {
  return product_word(main_container(workload)) == "haproxy";
}

bool holds_data(const Workload& workload) {
  if (const auto& use = workload.corrections.data_use) return use != DataUse::none;
  const std::vector<Word> words = words_of_name(workload.name);
  const bool has_telling_name =
      (workload.is_called_as_store || (!words.empty() && is_data_store_word(words.back()))) &&
      !name_has_any(main_container(workload).image, kProxyWords);
  return workload.kind == "StatefulSet" || workload.has_persistent_volume ||
         workload.has_shared_volume || workload.has_host_data || runs_data_store(workload) ||
         has_telling_name || std::ranges::any_of(workload.containers, [](const Container& it) {
           return find_known_product(it) != nullptr;
         });
}

bool names_a_data_store(std::string_view text) {
  return std::ranges::any_of(kKnownDataStores, [&](const KnownDataStore& store) {
    return store.word.size() > 2 && text.find(store.word) != Word::npos;
  });
}

bool is_data_store_word(std::string_view word) {
  return contains(std::to_array<Word>({"datasource", "datastore", "jdbc", "pg", "pghost", "sql"}),
                  word) ||
         std::ranges::count(kKnownDataStores, word, &KnownDataStore::word) > 0;
}

std::string probe_command_for(const Container& container) {
  const KnownDataStore* const store = find_known_product(container);
  return store == nullptr || is_sentinel(container) ? "" : std::string(store->probe_command);
}

}  // namespace nines::kubernetes
