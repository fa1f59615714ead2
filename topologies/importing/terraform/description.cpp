#include "topologies/importing/terraform/description.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/common/wording.hpp"

namespace nines::terraform {
namespace {

/// Resources that requests may depend on, but that nines does not simulate.
bool is_unsupported(const Resource& resource) {
  static const std::set<std::string_view> types{"aws_api_gateway_rest_api",
                                                "aws_apigatewayv2_api",
                                                "aws_apprunner_service",
                                                "aws_appsync_graphql_api",
                                                "aws_bedrockagent_agent",
                                                "aws_cloudformation_stack",
                                                "aws_cloudformation_stack_set",
                                                "aws_cloudfront_distribution",
                                                "aws_cognito_user_pool",
                                                "aws_dax_cluster",
                                                "aws_db_proxy",
                                                "aws_docdb_cluster",
                                                "aws_docdbelastic_cluster",
                                                "aws_dsql_cluster",
                                                "aws_dx_connection",
                                                "aws_dynamodb_table",
                                                "aws_ec2_fleet",
                                                "aws_ecs_task_set",
                                                "aws_efs_file_system",
                                                "aws_eks_cluster",
                                                "aws_eks_node_group",
                                                "aws_elastic_beanstalk_environment",

                                                "aws_elasticache_serverless_cache",
                                                "aws_elasticsearch_domain",
                                                "aws_globalaccelerator_accelerator",
                                                "aws_keyspaces_table",
                                                "aws_kinesis_stream",
                                                "aws_lambda_function",
                                                "aws_lightsail_container_service",
                                                "aws_lightsail_database",
                                                "aws_lightsail_instance",
                                                "aws_memorydb_cluster",
                                                "aws_mq_broker",
                                                "aws_msk_cluster",
                                                "aws_msk_serverless_cluster",
                                                "aws_nat_gateway",
                                                "aws_neptune_cluster",
                                                "aws_networkfirewall_firewall",
                                                "aws_opensearch_domain",
                                                "aws_opensearchserverless_collection",
                                                "aws_rds_global_cluster",
                                                "aws_redshift_cluster",
                                                "aws_redshiftserverless_workgroup",
                                                "aws_route53_health_check",
                                                "aws_sagemaker_endpoint",
                                                "aws_sfn_state_machine",
                                                "aws_spot_fleet_request",
                                                "aws_spot_instance_request",
                                                "aws_sqs_queue",
                                                "aws_timestreamwrite_database",
                                                "aws_vpn_connection",
                                                "helm_release"};
  const std::string& type = resource.type;
  return !resource.is_data &&
         (types.contains(type) || type.starts_with("google_") || type.starts_with("azurerm_") ||
          (type.starts_with("aws_fsx_") && type.ends_with("_file_system")) ||
          type.starts_with("kubernetes_deployment") || type.starts_with("kubernetes_stateful_set"));
}

using CountPattern = Message::Pattern<std::size_t>;

/// Returns "3 tasks", or "2 to 5 tasks" if the `sizes` differ.
Message describe_sizes(const std::vector<std::size_t>& sizes, bool are_tasks) {
  const auto [min, max] = std::ranges::minmax(sizes);
  const Message largest = are_tasks
                              ? counted(max, "{} task", "{} tasks").in_context("size")
                              : counted(max, "{} instance", "{} instances").in_context("size");
  return min == max ? largest : Message("{} to {}", min, largest).in_context("size");
}

Message describe_contents(const Infrastructure& in) {
  std::map<ServerKind, std::vector<std::size_t>> servers;
  std::map<DatabaseKind, std::vector<std::size_t>> databases;
  std::set<std::string> zones;
  std::size_t instances = 0;
  for (const ServerSet& set : in.server_sets) {
    if (!set.is_simulated) continue;
    servers[set.kind].push_back(static_cast<std::size_t>(set.count));
    if (set.kind == ServerKind::instances) instances += static_cast<std::size_t>(set.count);
    zones.insert(set.placement.zones.begin(), set.placement.zones.end());
  }
  for (const Database& database : in.databases) {
    if (!database.is_simulated) continue;
    databases[database.kind].push_back(database.placement.zones.size());
    zones.insert(database.placement.zones.begin(), database.placement.zones.end());
  }
  std::vector<Message> parts;
  const auto add_count = [&](auto count, CountPattern one, CountPattern several) {
    if (count > 0) parts.push_back(counted(static_cast<std::size_t>(count), one, several));
  };
  const auto add_sizes = [&](const std::vector<std::size_t>& sizes, CountPattern one,
                             CountPattern several, bool are_tasks = false) {
    if (sizes.empty()) return;
    parts.push_back(
        Message("{} of {}", counted(sizes.size(), one, several), describe_sizes(sizes, are_tasks))
            .in_context("size"));
  };
  add_count(std::ranges::count_if(
                in.balancers, [](const Balancer& it) { return it.is_simulated && !it.is_outside; }),
            "{} load balancer", "{} load balancers");
  add_count(instances, "{} instance", "{} instances");
  add_sizes(servers[ServerKind::auto_scaling_group], "{} Auto Scaling group",
            "{} Auto Scaling groups");
  add_sizes(servers[ServerKind::ecs_service], "{} ECS service", "{} ECS services", true);
  add_count(std::ranges::count(databases[DatabaseKind::rds_instance], 1U), "{} RDS instance",
            "{} RDS instances");
  add_count(std::ranges::count(databases[DatabaseKind::rds_instance], 2U),
            "{} Multi-AZ RDS instance", "{} Multi-AZ RDS instances");
  add_sizes(databases[DatabaseKind::rds_cluster], "{} RDS cluster", "{} RDS clusters");
  add_sizes(databases[DatabaseKind::aurora], "{} Aurora cluster", "{} Aurora clusters");
  append(databases[DatabaseKind::elasticache], databases[DatabaseKind::memcached]);
  add_sizes(databases[DatabaseKind::elasticache], "{} ElastiCache cluster",
            "{} ElastiCache clusters");

  return Message("{}; {}", join_messages(parts, ", "),
                 counted(zones.size(), "{} zone", "{} zones"));
}

/// Returns the names of the simulated objects for which `test` is true.
template <class Object, class Test>
std::vector<std::string> simulated_names(const std::vector<Object>& objects, const Test& test) {
  std::vector<std::string> names;
  for (const Object& object : objects) {
    if (object.is_simulated && test(object)) names.push_back(object.name);
  }
  return names;
}

template <class Object>
std::vector<std::string> assumed_placements(const std::vector<Object>& objects) {
  std::vector<std::string> texts;
  for (const Object& object : objects) {
    if (object.is_simulated && object.placement.is_assumed) {
      texts.push_back(
          fmt::format("{} ({})", object.name, join(object.placement.distinct_zones(), ", ")));
    }
  }
  return texts;
}

/// Adds a line about `names`, which replace the "{}", unless there are none.
void add_line(std::vector<Message>& lines, const std::vector<std::string>& names,
              Message::Pattern<Message> pattern) {
  if (!names.empty()) lines.emplace_back(pattern, short_name_list(names));
}

std::vector<Message> list_assumptions(const Reading& reading) {
  const Infrastructure& in = reading.infrastructure;
  std::vector<Message> lines;
  const auto is_balanced = [](const Service& it) { return it.balancer.has_value(); };
  const bool has_balancer = std::ranges::any_of(in.services, is_balanced);
  if (!has_balancer && reading.options.entries.empty()) {
    lines.push_back(Message(
        "No load balancer with servers was found, so requests go directly to each entry: --entry "
        "NAME to choose"));
  }
  std::set<std::size_t> needed_backends;
  std::vector<std::string> needed;
  for (const Backend& backend : in.backends) {
    if (!backend.is_simulated) continue;
    for (const std::size_t index : backend.needed_backends) {
      if (needed_backends.insert(index).second) needed.push_back(in.backends[index].name);
    }
  }
  if (!in.services.front().backends.empty()) {
    append(needed,
           simulated_names(in.databases, [](const Database& it) { return !it.is_need_assumed; }));
  }
  add_line(lines, needed,
           "Servers need what security groups let them reach ({}): --without NAME if optional");
  add_line(lines,
           simulated_names(in.databases, [](const Database& it) { return it.is_need_assumed; }),
           "Requests need {}, although no security group says so: --without NAME if not");
  const auto is_at_minimum = [](const ServerSet& it) {
    return it.count_attribute.starts_with("min_");
  };
  add_line(lines, simulated_names(in.server_sets, is_at_minimum),
           "Autoscaling stays at its minimum: {}");
  add_line(lines, assumed_placements(in.server_sets),
           "Zones that the file does not give: {}: --zones N, or import the state");
  add_line(
      lines,
      simulated_names(in.databases, [](const Database& it) { return !it.replica_zones.empty(); }),
      "An operator promotes a read replica: {}");
  add_line(lines, assumed_placements(in.databases), "Zones that AWS chooses: {}");
  add_line(lines, simulated_names(in.balancers, [](const Balancer& it) { return it.is_outside; }),
           "Load balancers that the file does not link to these servers: {}");
  if (has_balancer) {
    lines.push_back(Message("A load balancer in several zones fails only with its region"));
  }
  if (in.region == "us-east-1") {
    lines.push_back(
        Message("us-east-1 fails as rarely as other regions; for its own record: --set "
                "domains.us-east-1.part=us-east-1"));
  }
  return lines;
}

std::vector<Message> list_not_read(const Reading& reading) {
  const Infrastructure& in = reading.infrastructure;
  std::vector<std::string> empty;
  std::vector<std::string> ecs_capacity;
  std::vector<std::string> unneeded;
  for (const ServerSet& set : in.server_sets) {
    if (set.is_simulated) continue;
    (set.is_ecs_capacity ? ecs_capacity : set.count == 0 ? empty : unneeded).push_back(set.address);
  }
  for (const Database& database : in.databases) {
    if (!database.is_simulated) unneeded.push_back(database.address);
  }
  for (const Balancer& balancer : in.balancers) {
    if (!balancer.is_simulated && !balancer.is_outside) unneeded.push_back(balancer.address);
  }
  std::vector<Message> items;
  add_line(items, unneeded, "{} (no entry needs it)");
  add_line(items, empty, "{} (no servers)");
  add_line(items, ecs_capacity, "{} (hosts of ECS tasks)");
  add_line(items, reading.read_replicas, "{} (read replica: not promoted automatically)");
  for (const std::string& type : unsupported_types(reading.resources)) {
    const auto resources = reading.resources.managed(type);
    items.push_back(resources.size() == 1 ? Message("{}", resources.front()->address)
                                          : Message("{1} × {0}", type, resources.size()));
  }
  return items;
}

class SettingList {
 public:
  template <class Value>
  void add(const NamedObject& object, std::string key, const Value& value) {
    settings_.push_back({fmt::format("`{}`", object.address), std::move(key),
                         fmt::format("{}", value), object.is_simulated});
  }
  void add_list(const NamedObject& object, std::string key,
                const std::vector<std::string>& values) {
    add(object, std::move(key), values.empty() ? "none" : join(values, ", "));
  }
  std::vector<ConfigSetting> take() { return std::move(settings_); }

 private:
  std::vector<ConfigSetting> settings_;
};

void add_server_settings(const ServerSet& set, SettingList& list) {
  list.add(set, set.count_attribute, set.count);
  list.add_list(
      set, "zones",
      set.kind == ServerKind::instances ? set.placement.zones : set.placement.distinct_zones());
  if (set.kind == ServerKind::auto_scaling_group)
    list.add(set, "health_check_type", set.obeys_load_balancer ? "ELB" : "EC2");
  if (set.kind == ServerKind::ecs_service) list.add(set, "healthCheck", set.has_container_check);
}

void add_backend_settings(const Infrastructure& in, const Backend& backend, SettingList& list) {
  std::vector<std::string> needed;
  for (const std::size_t index : backend.needed_backends) needed.push_back(in.backends[index].name);
  for (const std::size_t index : backend.needed_databases)
    needed.push_back(in.databases[index].name);
  list.add_list(backend, "dependencies", needed);
  if (!backend.health_check) return;
  std::vector<std::string> targets;
  for (const std::size_t set : backend.server_sets) targets.push_back(in.server_sets[set].name);
  list.add_list(backend, "targets", targets);
  std::vector<std::string> balancers;
  for (const Route& route : backend.routes) balancers.push_back(in.balancers[route.balancer].name);
  list.add_list(backend, "load balancers", balancers);
  const HealthCheck& check = *backend.health_check;
  list.add(backend, "health_check.interval", check.interval_s);
  list.add(backend, "health_check.timeout", check.timeout_s);
  list.add(backend, "health_check.unhealthy_threshold", check.unhealthy_threshold);
  list.add(backend, "health_check.healthy_threshold", check.healthy_threshold);
  list.add(backend, "health_check.protocol",
           check.layer == 4   ? "TCP"
           : check.layer == 6 ? "SSL"
                              : "HTTP");
  list.add(backend, "stickiness", !backend.balance.empty());
  if (!backend.fail_open_below.empty())
    list.add(backend, "unhealthy_state_routing", backend.fail_open_below);
}

/// Adds the redundancy settings of a resource that is not simulated, so that a change is reported.
void add_unsupported_settings(const Resource& resource, SettingList& list) {
  const NamedObject object{.address = resource.address};
  list.add(object, "type", resource.type);
  for (const auto& [path, value] : redundancy_settings(resource)) list.add(object, path, value);
}

}  // namespace

ImportSummary summarise(const Reading& reading, const Message& format) {
  std::vector<std::string> entries;
  for (const Service& service : reading.infrastructure.services) entries.push_back(service.name);
  return {.read = Message({entries.size() == 1, "{}: {}; entry: {}", "{}: {}; entries: {}"}, format,
                          describe_contents(reading.infrastructure), short_name_list(entries)),
          .assumed = list_assumptions(reading),
          .not_read = list_not_read(reading)};
}

std::vector<ConfigSetting> list_settings(const Reading& reading) {
  const Infrastructure& in = reading.infrastructure;
  SettingList list;
  for (const Balancer& balancer : in.balancers) {
    if (balancer.is_outside) continue;
    list.add(balancer, "internal", balancer.is_internal);
    list.add(balancer, "zones", balancer.zones.size() == 1 ? balancer.zones.front() : "several");
  }
  for (const ServerSet& set : in.server_sets) add_server_settings(set, list);
  for (const Backend& backend : in.backends) add_backend_settings(in, backend, list);
  for (const Database& database : in.databases) {
    const std::vector<std::string>& zones = database.placement.zones;
    if (database.kind == DatabaseKind::rds_instance) {
      list.add(database, "multi_az", zones.size() > 1);
      list.add(database, "availability_zone", zones.front());
      list.add(database, "read replicas", database.replica_zones.size());
      list.add(database, "backups", database.has_backups);
    } else {
      list.add(database, "instances", zones.size());
      list.add_list(database, "zones", zones);
      if (database.kind == DatabaseKind::elasticache) {
        list.add(database, "automatic_failover_enabled",
                 database.settings.is_on("automatic_failover_enabled"));
      }
    }
  }
  for (const Resource& resource : reading.resources.all()) {
    if (is_unsupported(resource)) add_unsupported_settings(resource, list);
  }
  for (const std::string& address : reading.read_replicas)
    add_unsupported_settings(*reading.resources.find(address), list);
  return list.take();
}

std::vector<std::string> unsupported_types(const ResourceList& resources) {
  std::set<std::string> types;
  for (const Resource& resource : resources.all()) {
    if (is_unsupported(resource)) types.insert(resource.type);
  }
  return {types.begin(), types.end()};
}

}  // namespace nines::terraform
