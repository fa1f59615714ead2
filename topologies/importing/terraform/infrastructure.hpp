// What nines knows of the AWS resources in a plan: plain values, with no reference to the JSON. The
// topology is generated from these values alone, so a candidate change is an edit of a copy.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "topologies/importing/common/data_stores.hpp"
#include "topologies/importing/common/import_result.hpp"

namespace nines::terraform {

/// Something that has a Terraform address, and a name in the topology.
struct NamedObject {
  std::string address = {};
  std::string name = {};
  bool is_simulated = false;  ///< some service needs it
};

struct Placement {
  std::vector<std::string> zones = {};  ///< members are placed in these zones in turn
  std::string other_zone = {};          ///< where a member would go to be away from the first zone
  bool is_assumed = false;              ///< the plan does not give all the zones

  std::vector<std::string> distinct_zones() const;
};

enum class ServerKind : unsigned char { instances, auto_scaling_group, ecs_service };

/// Identical servers: an Auto Scaling group, an ECS service, or the instances of one block.
struct ServerSet : NamedObject {
  ServerKind kind = ServerKind::instances;
  int count = 0;
  std::string count_attribute = {};  ///< the attribute that gave `count`
  Placement placement = {};
  bool obeys_load_balancer = false;  ///< a member that fails the balancer's check is replaced
  bool has_container_check = false;  ///< the ECS task definition has a `healthCheck`
  bool is_ecs_capacity = false;      ///< an Auto Scaling group whose instances run ECS tasks
  bool is_replaced_at_once = false;  ///< the plan deletes all members before it creates new ones
  std::vector<std::string> target_groups = {};    ///< identities, as in `Links`
  std::vector<std::string> security_groups = {};  ///< identities, as in `Links`
};

struct Balancer : NamedObject {
  bool is_internal = false;
  bool is_outside = false;  ///< not in the plan; `address` is that of what it forwards to
  std::vector<std::string> zones = {};  ///< empty if the plan does not give them
  std::vector<std::string> security_groups = {};
};

struct HealthCheck {
  int interval_s = 0;
  int timeout_s = 0;
  int unhealthy_threshold = 0;
  int healthy_threshold = 0;
  int layer = 7;  ///< 4: TCP, 6: SSL, 7: HTTP or HTTPS

  bool finds_hangs() const { return layer > 4; }
  int detection_s() const { return interval_s * unhealthy_threshold; }
};

/// A load balancer in front of a backend.
struct Route {
  std::size_t balancer = 0;
  std::string service_name = {};
};

/// Servers that share requests: the members of a target group, or a `ServerSet` that is in none.
struct Backend : NamedObject {
  std::vector<std::size_t> server_sets = {};
  std::vector<Route> routes = {};
  std::optional<HealthCheck> health_check = {};  ///< nullopt without a load balancer
  std::string balance = {};                      ///< as in the topology; empty: round robin
  std::string fail_open_below = {};              ///< as in the topology; empty: never
  std::vector<std::size_t> needed_backends = {};
  std::vector<std::size_t> needed_databases = {};
  const DataStore* store = nullptr;  ///< from a tag on its servers
  bool holds_data = false;
};

enum class DatabaseKind : unsigned char {
  rds_instance,
  rds_cluster,
  aurora,
  elasticache,
  memcached
};

struct Database : NamedObject {
  DatabaseKind kind = DatabaseKind::rds_instance;
  Placement placement = {};        ///< one zone for each instance, including a Multi-AZ standby
  std::string last_instance = {};  ///< address of the last instance of an Aurora cluster
  std::vector<std::string> security_groups = {};
  bool is_need_assumed = false;  ///< no security group says which servers use it
  /// Read replicas. They are simulated only without a standby, which would take over before them.
  std::vector<std::string> replica_zones = {};
  std::vector<std::string> replica_addresses = {};
  StoreSettings settings = {};
  bool has_backups = false;
  bool risks_deletion = false;  ///< only in the scenario of a review

  bool is_cache() const { return kind >= DatabaseKind::elasticache; }
  /// Returns null if the instances do not replicate.
  const DataStore* store() const;
};

/// A place where requests come in, with all that they need.
struct Service {
  std::string name = {};
  std::optional<std::size_t> balancer = {};
  /// The first receives the requests. Empty if the entry is a database.
  std::vector<std::size_t> backends = {};
  std::vector<std::size_t> databases = {};
};

struct Infrastructure {
  std::string region = {};  ///< of zones whose names do not give one
  std::vector<ServerSet> server_sets = {};
  std::vector<Balancer> balancers = {};
  std::vector<Backend> backends = {};
  std::vector<Database> databases = {};
  std::vector<Service> services = {};

  int server_count(const Backend& backend) const;
  /// Returns the zones in which the backend has servers, or can start them.
  std::vector<std::string> zones_of(const Backend& backend) const;
  /// Returns the region in the name of a zone, such as eu-west-1 for eu-west-1a, or else `region`.
  std::string region_of(const std::string& zone) const;
};

/// Returns true if AWS replaces a server of `set` that hangs, without an operator.
bool replaces_hung_servers(const ServerSet& set, const Backend& backend);

}  // namespace nines::terraform
