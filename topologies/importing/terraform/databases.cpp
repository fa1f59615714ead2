// Reads RDS instances, RDS Multi-AZ clusters, Aurora clusters and ElastiCache.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/terraform/reading.hpp"

namespace nines::terraform {
namespace {

/// Returns the zones in which AWS may place the instances of a database: at least `min_count`.
std::vector<std::string> subnet_group_zones(Reading& reading, const Resource& database,
                                            std::size_t min_count) {
  const Links group =
      database.type.starts_with("aws_elasticache")
          ? reading.references.one(database, "subnet_group_name", "aws_elasticache_subnet_group")
          : reading.references.one(database, "db_subnet_group_name", "aws_db_subnet_group");
  Links subnets;
  if (!group.resources.empty())
    subnets = reading.references.all(*group.resources.front(), "subnet_ids", "aws_subnet");
  std::vector<std::string> zones = reading.zones.place_in_subnets(subnets).zones;
  add_unique(zones,
             zones.size() == 1 ? reading.zones.zone_other_than(zones.front()) : zones.front());
  for (std::size_t i = 0; i < min_count && zones.size() < min_count; ++i)
    add_unique(zones, reading.zones.assumed_zone(i));
  return zones;
}

/// Places instances in their zones. One whose zone is "" goes to the allowed zone with the fewest.
Placement place_instances(const Reading& reading, std::vector<std::string> zones,
                          std::vector<std::string> allowed) {
  // The allowed zones may be assumed ones of another region.
  const std::string_view region = region_prefix(zones.front());
  if (!region.empty() && reading.infrastructure.region_of(allowed.front()) != region)
    allowed = {zones.front(), reading.zones.zone_other_than(zones.front())};
  std::map<std::string, int> counts;
  for (const std::string& zone : zones) ++counts[zone];
  const auto emptiest = [&] {
    return *std::ranges::min_element(allowed, {},
                                     [&](const std::string& it) { return counts[it]; });
  };
  Placement placement;
  for (std::string& zone : zones) {
    if (!zone.empty()) continue;
    zone = emptiest();
    ++counts[zone];
    placement.is_assumed = true;
  }
  placement.zones = std::move(zones);
  placement.other_zone = emptiest();
  return placement;
}

std::string zone_or_empty(const Resource& instance) { return join(stated_zones(instance), ""); }

Database new_database(Reading& reading, const Resource& resource, DatabaseKind kind) {
  Database database;
  database.address = resource.address;
  database.kind = kind;
  const char* const groups = database.is_cache() ? "security_group_ids" : "vpc_security_group_ids";
  database.security_groups =
      reading.references.all(resource, groups, "aws_security_group").identities();
  database.has_backups = !database.is_cache() && backup_days(resource) > 0;
  return database;
}

bool is_set(Reading& reading, const Resource& resource, const char* path) {
  return !resource.text(path).empty() ||
         (resource.is_unknown(path) && reading.references.is_configured(resource, path));
}

void read_rds_instance(Reading& reading, const Resource& instance) {
  Database database = new_database(reading, instance, DatabaseKind::rds_instance);
  // The default is false (Amazon RDS API Reference, CreateDBInstance).
  reading.warn_if_unknown(instance, "multi_az");
  std::vector<std::string> zones{zone_or_empty(instance)};
  const bool is_zone_assumed = zones.front().empty();
  if (instance.flag("multi_az").value_or(false)) zones.emplace_back();
  database.placement = place_instances(reading, zones, subnet_group_zones(reading, instance, 2));
  database.placement.is_assumed = is_zone_assumed;  // a standby is always in another zone
  reading.infrastructure.databases.push_back(std::move(database));
}

void read_cluster(Reading& reading, const Resource& cluster,
                  const std::vector<const Resource*>& instances) {
  if (is_set(reading, cluster, "replication_source_identifier")) {
    reading.read_replicas.push_back(cluster.address);
    return;
  }
  Database database = new_database(reading, cluster, DatabaseKind::aurora);
  std::vector<std::string> zones;
  for (const Resource* instance : instances) {
    zones.push_back(zone_or_empty(*instance));
    database.last_instance = instance->address;
  }
  // A Multi-AZ DB cluster has a writer and two readers in three zones (Amazon RDS User Guide).
  if (instances.empty() && is_set(reading, cluster, "db_cluster_instance_class")) {
    database.kind = DatabaseKind::rds_cluster;
    zones.resize(3);
  }
  if (zones.empty()) {
    reading.warn(
        "no instance of {} is in the plan, as with Aurora Serverless v1, so the cluster is left "
        "out",
        cluster.address, "its outages are missing, so the result may be too good");
    return;
  }
  const std::size_t min_zones = database.kind == DatabaseKind::rds_cluster ? 3 : 2;
  database.placement =
      place_instances(reading, zones, subnet_group_zones(reading, cluster, min_zones));
  reading.infrastructure.databases.push_back(std::move(database));
}

void read_replica(Reading& reading, const Resource& replica) {
  const Links links = reading.references.one(replica, "replicate_source_db", "aws_db_instance");
  std::vector<Database>& databases = reading.infrastructure.databases;
  const auto source =
      links.resources.empty()
          ? databases.end()
          : std::ranges::find(databases, links.resources.front()->address, &Database::address);
  if (source == databases.end() || source->placement.zones.size() > 1)
    return reading.read_replicas.push_back(replica.address);
  const std::string zone = zone_or_empty(replica);
  source->replica_zones.push_back(zone.empty() ? source->placement.other_zone : zone);
  source->replica_addresses.push_back(replica.address);
}

// Defaults: the AWS provider's manual, aws_elasticache_replication_group and
// aws_elasticache_cluster.
void read_cache(Reading& reading, const Resource& cache) {
  constexpr int kMaxNodes = 500;
  const bool is_group = cache.type == "aws_elasticache_replication_group";
  if (!is_group && is_set(reading, cache, "replication_group_id"))
    return reading.read_replicas.push_back(cache.address);
  Database database =
      new_database(reading, cache, is_group ? DatabaseKind::elasticache : DatabaseKind::memcached);
  const auto count = [&](const char* path) { return cache.number(path, 0, kMaxNodes).value_or(0); };
  const int shards = std::max(count("num_node_groups"), 1);
  const int nodes = std::clamp(
      std::max({count("num_cache_clusters"), count("number_cache_clusters"),
                count("num_cache_nodes"), shards * (1 + count("replicas_per_node_group"))}),
      1, kMaxNodes);
  database.settings.read(fmt::format("num_node_groups {} automatic_failover_enabled {}", shards,
                                     cache.flag("automatic_failover_enabled").value_or(false)),
                         split_list(find_data_store("elasticache")->settings));
  std::vector<std::string> zones = cache.texts("preferred_cache_cluster_azs");
  std::erase_if(zones, [](const std::string& zone) { return region_prefix(zone).empty(); });
  if (zones.empty()) zones = {zone_or_empty(cache)};
  zones.resize(static_cast<std::size_t>(nodes));
  database.placement = place_instances(reading, zones, subnet_group_zones(reading, cache, 2));
  reading.infrastructure.databases.push_back(std::move(database));
}

}  // namespace

int backup_days(const Resource& resource) {
  constexpr int kMaxDays = 100'000;
  // AWS keeps the backups of a new database for a day, unless the request says otherwise.
  int days = resource.type == "aws_db_instance" || resource.type == "aws_rds_cluster" ? 1 : 0;
  for (const char* path : {"backup_retention_period", "snapshot_retention_limit",
                           "automated_snapshot_retention_period"})
    days = resource.number(path, 0, kMaxDays).value_or(days);
  return resource.flag("point_in_time_recovery.enabled").value_or(false) ? 1 : days;
}

DraftSettings redundancy_settings(const Resource& resource) {
  DraftSettings settings;
  for (const char* path :
       {"multi_az", "multi_az_enabled", "automatic_failover_enabled", "num_cache_clusters",
        "num_cache_nodes", "replicas_per_node_group", "num_replicas_per_shard",
        "number_of_broker_nodes", "number_of_nodes", "scaling_config.min_size",
        "scaling_config.desired_size", "cluster_config.instance_count",
        "cluster_config.zone_awareness_enabled"}) {
    for (const Json* value : values_at(*resource.values, path)) {
      if (value->is_number()) settings.emplace_back(path, fmt::format("{}", value->get<double>()));
      if (const std::optional<bool> flag = flag_of(*value))
        settings.emplace_back(path, fmt::format("{}", *flag));
    }
  }
  if (const std::string mode = resource.text("deployment_mode"); !mode.empty())
    settings.emplace_back("deployment_mode", mode == "SINGLE_INSTANCE" ? "single" : "replicated");
  return settings;
}

void read_databases(Reading& reading) {
  for (const bool is_replica : {false, true}) {
    for (const Resource* instance : reading.resources.managed("aws_db_instance")) {
      if (is_set(reading, *instance, "replicate_source_db") != is_replica) continue;
      is_replica ? read_replica(reading, *instance) : read_rds_instance(reading, *instance);
    }
  }
  for (const char* type : {"aws_elasticache_replication_group", "aws_elasticache_cluster"}) {
    for (const Resource* cache : reading.resources.managed(type)) read_cache(reading, *cache);
  }
  const auto clusters = reading.resources.managed("aws_rds_cluster");
  std::map<const Resource*, std::vector<const Resource*>> instances_by_cluster;
  for (const Resource* instance : reading.resources.managed("aws_rds_cluster_instance")) {
    Links cluster = reading.references.one(*instance, "cluster_identifier", "aws_rds_cluster");
    if (cluster.identities().empty() && clusters.size() == 1)
      cluster.resources = {clusters.front()};
    if (cluster.resources.empty() || cluster.resources.front()->is_data) {
      reading.warn("the cluster of {} was not found, so the instance is left out",
                   instance->address);
    } else {
      instances_by_cluster[cluster.resources.front()].push_back(instance);
    }
  }
  for (const Resource* cluster : clusters)
    read_cluster(reading, *cluster, instances_by_cluster[cluster]);
}

}  // namespace nines::terraform
