// Reads EC2 instances, Auto Scaling groups and ECS services.
#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "engine/base/lists.hpp"
#include "topologies/importing/terraform/reading.hpp"

namespace nines::terraform {
namespace {

constexpr int kMaxServers = 10'000;
constexpr int kMaxGroupSize = 1'000'000;  // `max_size` is only a bound, so it may be generous

/// Returns the address without the keys of `count`, which only number identical instances.
std::string address_without_counts(const std::string& address) {
  std::vector<AddressStep> steps = split_address(address);
  std::erase_if(steps, [](const AddressStep& it) { return it.is_key && count_index(it.text); });
  return join_address(steps);
}

class ServerReader {
 public:
  ServerReader(Reading& reading, const TargetGroupsOfServers& target_groups)
      : reading_(reading), references_(reading.references), target_groups_(target_groups) {}

  void read_all() {
    find_autoscalers();
    read_instances();
    for (const Resource* group : reading_.resources.managed("aws_autoscaling_group"))
      read_auto_scaling_group(*group);
    find_ecs_capacity();
    for (const Resource* definition : reading_.resources.managed("aws_ecs_task_definition"))
      task_definitions_.emplace(definition->text("family"), definition);
    for (const Resource* service : reading_.resources.managed("aws_ecs_service"))
      read_ecs_service(*service);
    std::int64_t total = 0;
    for (const ServerSet& set : sets()) total += set.count;
    if (total > kMaxServers)
      throw PlanError(Message("there are {} servers; the limit is {}", total, kMaxServers));
  }

 private:
  std::vector<ServerSet>& sets() { return reading_.infrastructure.server_sets; }

  ServerSet new_set(const Resource& resource, ServerKind kind) const {
    ServerSet set;
    set.address = resource.address;
    set.kind = kind;
    set.is_replaced_at_once = resource.replacement == Replacement::delete_first;
    if (const auto found = target_groups_.find(&resource); found != target_groups_.end())
      set.target_groups = found->second;
    return set;
  }

  void warn_of_spot(const Resource& resource) {
    reading_.warn("Spot interruptions of {} are not simulated", resource.address,
                  "give these components 'part: spot-instance' in the topology");
  }

  /// Adds the security groups of an instance, launch template, launch configuration or interface.
  void add_security_groups(const Resource& resource, ServerSet& set) {
    for (const char* path :
         {"vpc_security_group_ids", "security_groups", "security_group_names",
          "network_interfaces.security_groups", "network_configuration.security_groups"}) {
      for (const std::string& group :
           references_.all(resource, path, "aws_security_group").identities())
        add_unique(set.security_groups, group);
    }
  }

  void read_launch_settings(const Resource& resource, ServerSet& set) {
    const std::string mixed =
        "mixed_instances_policy.launch_template.launch_template_specification.";
    std::vector<const Resource*> sources{&resource};
    for (const std::string& path :
         {std::string("launch_template.id"), std::string("launch_template.name"),
          mixed + "launch_template_id", mixed + "launch_template_name"})
      append(sources, references_.one(resource, path, "aws_launch_template").resources);
    append(sources,
           references_.one(resource, "launch_configuration", "aws_launch_configuration").resources);
    append(sources, network_interfaces(resource));
    for (const Resource* source : sources) {
      add_security_groups(*source, set);
      if (source->text("instance_market_options.market_type") == "spot" ||
          !source->text("spot_price").empty())
        warn_of_spot(resource);
    }
  }

  std::vector<const Resource*> network_interfaces(const Resource& instance) {
    return references_
        .one(instance, "network_interface.network_interface_id", "aws_network_interface")
        .resources;
  }

  void read_instances() {
    std::map<std::string, std::size_t> set_by_address;
    for (const Resource* instance : reading_.resources.managed("aws_instance")) {
      if (instance->text("instance_state") == "stopped") {
        reading_.warn("{} is stopped, and is left out", instance->address);
        continue;
      }
      ServerSet single = new_set(*instance, ServerKind::instances);
      single.count_attribute = "count";
      single.address = address_without_counts(instance->address);
      const auto sibling = set_by_address.find(single.address);
      if (sibling != set_by_address.end() &&
          sets()[sibling->second].target_groups != single.target_groups)
        single.address = instance->address;
      const auto [entry, is_new] = set_by_address.emplace(single.address, sets().size());
      if (is_new) sets().push_back(single);
      ServerSet& set = sets()[entry->second];
      set.is_replaced_at_once = set.is_replaced_at_once && single.is_replaced_at_once;
      ++set.count;
      read_launch_settings(*instance, set);
      place_instance(*instance, set);
    }
  }

  void place_instance(const Resource& instance, ServerSet& set) {
    const std::vector<const Resource*> interfaces = network_interfaces(instance);
    const Links subnet =
        references_.one(interfaces.empty() ? instance : *interfaces[0], "subnet_id", "aws_subnet");
    std::vector<std::string> zone;
    if (!subnet.resources.empty()) zone = stated_zones(*subnet.resources.front());
    const std::vector<std::string> stated = stated_zones(instance);
    if (!stated.empty() && (zone.empty() || subnet.is_guess || instance.has("availability_zone"))) {
      zone = stated;
    } else if (subnet.is_guess) {
      set.placement.is_assumed = true;
      if (reading_.options.zone_count > 0) zone.clear();
    }
    if (zone.empty()) {
      zone = {assume_instance_zone(instance, subnet, set)};
      set.placement.is_assumed = true;
    }
    set.placement.zones.push_back(zone.front());
    if (set.count == 1) set.placement.other_zone = reading_.zones.zone_other_than(zone.front());
  }

  /// Puts instances that share requests in different zones if they are in different subnets. If
  /// their subnets are unknown too, they share one zone, unless `--zones` says otherwise.
  std::string assume_instance_zone(const Resource& instance, const Links& subnet,
                                   const ServerSet& set) {
    std::string identity = join(subnet.identities(), " ");
    if ((identity.empty() || subnet.is_guess) && reading_.options.zone_count > 0)
      identity = instance.address;
    auto& seen =
        assumed_zone_indices_[set.target_groups.empty() ? set.address : set.target_groups[0]];
    return reading_.zones.assumed_zone(seen.emplace(identity, seen.size()).first->second);
  }

  void find_autoscalers() {
    for (const char* type : {"aws_autoscaling_policy", "aws_autoscaling_schedule"}) {
      for (const Resource* policy : reading_.resources.managed(type)) {
        const Links groups =
            references_.one(*policy, "autoscaling_group_name", "aws_autoscaling_group");
        scaled_groups_.insert(groups.resources.begin(), groups.resources.end());
      }
    }
    for (const Resource* target : reading_.resources.managed("aws_appautoscaling_target")) {
      // The id of an ECS service is "service/CLUSTER/NAME".
      const std::string id = target->text("resource_id");
      if (id.starts_with("service/"))
        ecs_autoscalers_.emplace(id.substr(id.rfind('/') + 1), target);
      for (const Resource* service :
           references_.one(*target, "resource_id", "aws_ecs_service").resources)
        ecs_autoscalers_.emplace(service->address, target);
    }
  }

  void read_auto_scaling_group(const Resource& group) {
    ServerSet set = new_set(group, ServerKind::auto_scaling_group);
    const std::optional<int> min = group.number("min_size", 0, kMaxServers);
    const std::optional<int> desired = group.number("desired_capacity", 0, kMaxServers);
    const int max = group.number("max_size", 0, kMaxGroupSize).value_or(kMaxGroupSize);
    // A scaling policy can shrink the group to its minimum, but not to zero while requests arrive.
    const bool is_scaled = scaled_groups_.contains(&group);
    const bool is_at_minimum = is_scaled || !desired || *desired < min.value_or(0);
    set.count =
        std::min(is_at_minimum ? std::max(min.value_or(1), is_scaled ? 1 : 0) : *desired, max);
    set.count_attribute = is_at_minimum ? "min_size" : "desired_capacity";
    for (const char* path : {"min_size", "desired_capacity", "health_check_type"})
      reading_.warn_if_unknown(group, path);
    // The default is EC2 (Amazon EC2 Auto Scaling User Guide, "Health checks").
    set.obeys_load_balancer = group.text("health_check_type").contains("ELB");
    set.placement =
        reading_.zones.place_in_subnets(references_.all(group, "vpc_zone_identifier", "aws_subnet"),
                                        stated_zones(group, "availability_zones"));
    read_launch_settings(group, set);
    const char* on_demand =
        "mixed_instances_policy.instances_distribution.on_demand_percentage_above_base_capacity";
    if (group.number(on_demand, 0, 100).value_or(100) < 100) warn_of_spot(group);
    for (const std::string& process : group.texts("suspended_processes")) {
      if (process != "Launch" && process != "Terminate" && process != "HealthCheck" &&
          process != "ReplaceUnhealthy")
        continue;
      reading_.warn(
          "'suspended_processes' of {} is not simulated: failed instances are still replaced",
          group.address);
    }
    group_sets_.emplace(&group, sets().size());
    sets().push_back(std::move(set));
  }

  /// Finds the Auto Scaling groups that run ECS tasks: those of capacity providers, or else the
  /// only group that is in no target group.
  void find_ecs_capacity() {
    for (const Resource* provider : reading_.resources.managed("aws_ecs_capacity_provider")) {
      const Links groups = references_.one(
          *provider, "auto_scaling_group_provider.auto_scaling_group_arn", "aws_autoscaling_group");
      for (const Resource* group : groups.resources) {
        if (!group->is_data) ecs_capacity_.push_back(group_sets_.at(group));
      }
    }
    if (!ecs_capacity_.empty()) return;
    for (const auto& [group, set] : group_sets_) {
      if (sets()[set].target_groups.empty()) ecs_capacity_.push_back(set);
    }
    if (ecs_capacity_.size() > 1) ecs_capacity_.clear();
  }

  void read_ecs_service(const Resource& service) {
    ServerSet set = new_set(service, ServerKind::ecs_service);
    set.obeys_load_balancer = true;  // Amazon ECS Developer Guide, "Amazon ECS services"
    read_task_count(service, set);
    add_security_groups(service, set);
    set.placement = reading_.zones.place_in_subnets(
        references_.all(service, "network_configuration.subnets", "aws_subnet"));
    set.has_container_check = has_container_check(service);
    const std::vector<std::string> providers =
        service.texts("capacity_provider_strategy.capacity_provider");
    if (contains(providers, "FARGATE_SPOT")) warn_of_spot(service);
    // Without a launch type or strategy, the cluster's default applies, which may be either.
    const std::string launch_type = service.text("launch_type");
    const bool is_on_fargate =
        launch_type == "FARGATE" || (!providers.empty() && providers[0].starts_with("FARGATE")) ||
        (launch_type.empty() && ecs_capacity_.empty() && service.has("network_configuration"));
    if (!is_on_fargate) place_on_ecs_capacity(service, set);
    sets().push_back(std::move(set));
  }

  void read_task_count(const Resource& service, ServerSet& set) {
    // The default is 0 (Terraform AWS provider, aws_ecs_service).
    set.count = service.number("desired_count", 0, kMaxServers)
                    .value_or(service.is_unknown("desired_count") ? 1 : 0);
    set.count_attribute = "desired_count";
    reading_.warn_if_unknown(service, "desired_count");
    auto autoscaler = ecs_autoscalers_.find(service.address);
    if (autoscaler == ecs_autoscalers_.end())
      autoscaler = ecs_autoscalers_.find(service.text("name"));
    if (autoscaler == ecs_autoscalers_.end()) return;
    set.count = std::max(1, autoscaler->second->number("min_capacity", 0, kMaxServers).value_or(1));
    set.count_attribute = "min_capacity";
  }

  bool has_container_check(const Resource& service) {
    Links definitions = references_.one(service, "task_definition", "aws_ecs_task_definition");
    // A service may name "FAMILY:REVISION", or a revision that was deployed without Terraform.
    for (const std::string& id : definitions.outside_ids) {
      const std::string name = id.substr(id.rfind('/') + 1);
      const auto found = task_definitions_.find(name.substr(0, name.find(':')));
      if (found != task_definitions_.end()) definitions.resources.push_back(found->second);
    }
    if (definitions.resources.empty()) return false;
    const Resource& definition = *definitions.resources.front();
    const char* path = "container_definitions";
    const std::string containers =
        (definition.has(path) ? definition : definition.before()).text(path);
    // Behind a load balancer, its health check usually finds a hang anyway.
    if (containers.empty() && !service.has("load_balancer"))
      reading_.warn_if_unknown(definition, path);
    const Json parsed = Json::parse(containers, nullptr, false);  // a scalar if it is invalid
    return !is_nested_too_deeply(parsed) && !values_at(parsed, "healthCheck").empty();
  }

  void place_on_ecs_capacity(const Resource& service, ServerSet& set) {
    reading_.warn(
        "the tasks of {} run on EC2 instances; each is assumed to have an instance of its own",
        service.address,
        "tasks that share an instance fail together, so the result may be too good");
    Placement hosts;
    int host_count = 0;
    const bool has_own_network = service.has("network_configuration");
    for (const std::size_t index : ecs_capacity_) {
      ServerSet& group = sets()[index];
      group.is_ecs_capacity = true;
      host_count += group.count;
      append(hosts.zones, group.placement.zones);
      hosts.is_assumed = hosts.is_assumed || group.placement.is_assumed;
      if (!has_own_network) append(set.security_groups, group.security_groups);
    }
    if (service.text("scheduling_strategy") == "DAEMON")
      set.count = std::max(host_count, set.count);
    if (has_own_network || hosts.zones.empty()) return;
    hosts.zones = hosts.distinct_zones();
    hosts.other_zone = reading_.zones.zone_other_than(hosts.zones.front());
    set.placement = std::move(hosts);
  }

  Reading& reading_;
  References& references_;
  const TargetGroupsOfServers& target_groups_;
  std::set<const Resource*> scaled_groups_;
  std::map<std::string, const Resource*> ecs_autoscalers_;   ///< by the service's address or name
  std::map<const Resource*, std::size_t> group_sets_;        ///< the set of each Auto Scaling group
  std::map<std::string, const Resource*> task_definitions_;  ///< by family
  std::vector<std::size_t> ecs_capacity_;
  /// By target group, then by subnet.
  std::map<std::string, std::map<std::string, std::size_t>> assumed_zone_indices_;
};

}  // namespace

void Reading::warn_if_unknown(const Resource& resource, const std::string& path) {
  if (!resource.is_unknown(path) || !references.is_configured(resource, path)) return;
  warn(Message("'{}' of {{}} is known only after the apply, so a default is used", path),
       resource.address, "import the state after the apply");
}

void read_servers(Reading& reading, const TargetGroupsOfServers& target_groups) {
  ServerReader(reading, target_groups).read_all();
}

}  // namespace nines::terraform
