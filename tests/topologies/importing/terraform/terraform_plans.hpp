// Builds the JSON of small Terraform plans and states for tests.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "engine/base/json.hpp"
#include "topologies/importing/import.hpp"

namespace nines::terraform_test {

/// The references of attributes that are unknown until the apply, by path: "launch_template.id".
/// An empty list stands for an attribute of a dynamic block, which has no expression.
using Unknowns = std::map<std::string, std::vector<std::string>>;

class TestPlan {
 public:
  /// Adds or replaces a resource of the root module, or of a module that the root module calls.
  TestPlan& add(const std::string& address, const std::string& values = "{}",
                Unknowns unknowns = {}) {
    resources_[address] = {Json::parse(values), std::move(unknowns)};
    return *this;
  }
  /// Sets values of a resource, and keeps the others.
  TestPlan& set(const std::string& address, const std::string& values) {
    const Json changed = Json::parse(values);
    for (const auto& [key, value] : changed.items()) resources_.at(address).values[key] = value;
    return *this;
  }
  TestPlan& remove(const std::string& address) {
    resources_.erase(address);
    return *this;
  }
  TestPlan& mark_replaced(const std::string& address) {
    resources_.at(address).is_replaced = true;
    return *this;
  }
  TestPlan& add_module(const std::string& name, const Unknowns& inputs, const Unknowns& outputs) {
    Json& call = calls_[name];
    for (const auto& [input, references] : inputs)
      call["expressions"][input]["references"] = references;
    for (const auto& [output, references] : outputs)
      call["module"]["outputs"][output]["expression"]["references"] = references;
    return *this;
  }

  Json state() const { return {{"format_version", "1.0"}, {"values", values()}}; }
  Json first_plan() const { return plan_from(TestPlan()); }
  /// Returns the plan that leads from `before` to this.
  Json plan_from(const TestPlan& before) const {
    Json plan{
        {"format_version", "1.2"}, {"planned_values", values()}, {"prior_state", before.state()}};
    Json& changes = plan["resource_changes"] = Json::array();
    for (const auto& [address, resource] : resources_) {
      Json change{{"after_unknown", Json::object()}, {"actions", Json::array({"create"})}};
      if (before.resources_.contains(address)) {
        change["before"] = before.resources_.at(address).values;
        change["actions"] =
            resource.is_replaced ? Json::array({"delete", "create"}) : Json::array({"update"});
      }
      for (const auto& unknown : resource.unknowns)
        at_path(change["after_unknown"], unknown.first) = true;
      changes.push_back({{"address", address}, {"change", change}});
    }
    for (const auto& entry : before.resources_) {
      if (resources_.contains(entry.first)) continue;
      Json change;
      change["actions"] = Json::array({"delete"});
      changes.push_back({{"address", entry.first}, {"change", change}});
    }
    plan["configuration"]["root_module"] = configuration();
    return plan;
  }

 private:
  struct Entry {
    Json values = {};
    Unknowns unknowns = {};
    bool is_replaced = false;
  };

  /// Returns the value at a path, in which each block is a list of one object.
  static Json& at_path(Json& object, const std::string& path) {
    const std::size_t dot = path.find('.');
    Json& member = object[path.substr(0, dot)];
    if (dot == std::string::npos) return member;
    if (member.is_null()) member.push_back(Json::object());
    return at_path(member.front(), path.substr(dot + 1));
  }
  static std::string module_of(const std::string& address) {
    return address.starts_with("module.") ? address.substr(0, address.find('.', 7)) : "";
  }

  Json values() const {
    std::map<std::string, Json> modules{{"", Json::object()}};
    for (const auto& [address, resource] : resources_) {
      modules[module_of(address)]["resources"].push_back(
          {{"address", address}, {"values", resource.values}});
    }
    Json values;
    values["root_module"] = modules[""];
    for (auto& [address, module] : modules) {
      if (address.empty()) continue;
      module["address"] = address;
      values["root_module"]["child_modules"].push_back(module);
    }
    return values;
  }

  Json configuration() const {
    Json root;
    root["module_calls"] = calls_;
    for (const auto& [address, resource] : resources_) {
      const std::string module = module_of(address);
      const std::string local = address.substr(module.empty() ? 0 : module.size() + 1);
      Json block;
      block["address"] = local.substr(0, local.find('['));
      for (const auto& [path, references] : resource.unknowns) {
        if (!references.empty()) at_path(block["expressions"], path)["references"] = references;
      }
      Json& code = module.empty()
                       ? root
                       : root["module_calls"][module.substr(7, module.find('[') - 7)]["module"];
      code["resources"].push_back(block);
    }
    return root;
  }

  std::map<std::string, Entry> resources_;
  Json calls_;
};

inline ImportResult import_json(const Json& document, const ImportOptions& options = {}) {
  return import_configuration({SourceText("plan.json", document.dump(1))}, options);
}

/// Returns a first plan: a load balancer, an Auto Scaling group of two in two zones, and an RDS
/// instance without a standby whose security group allows the group in.
inline TestPlan new_shop() {
  const std::vector<std::string> subnets{"aws_subnet.net"};
  TestPlan plan;
  plan.add("aws_subnet.net[0]", R"({"availability_zone": "eu-north-1a"})")
      .add("aws_subnet.net[1]", R"({"availability_zone": "eu-north-1b"})")
      .add("aws_lb.shop", R"({"internal": false})", {{"subnets", subnets}})
      .add("aws_lb_listener.https", R"({"default_action": [{"type": "forward"}]})",
           {{"load_balancer_arn", {"aws_lb.shop.arn", "aws_lb.shop"}},
            {"default_action.target_group_arn",
             {"aws_lb_target_group.web.arn", "aws_lb_target_group.web"}}})
      .add("aws_lb_target_group.web",
           R"({"protocol": "HTTP", "health_check": [{"interval": 15, "timeout": 4,
              "unhealthy_threshold": 3, "healthy_threshold": 2}]})")
      .add("aws_security_group.web")
      .add("aws_launch_template.web", "{}",
           {{"vpc_security_group_ids", {"aws_security_group.web.id"}}})
      .add("aws_autoscaling_group.web",
           R"({"min_size": 1, "max_size": 4, "desired_capacity": 2, "health_check_type": "ELB",
              "launch_template": [{}]})",
           {{"vpc_zone_identifier", subnets},
            {"launch_template.id", {"aws_launch_template.web.id"}},
            {"target_group_arns", {"aws_lb_target_group.web.arn"}}})
      .add("aws_security_group.db")
      .add("aws_security_group_rule.db",
           R"({"type": "ingress", "from_port": 5432, "to_port": 5432})",
           {{"security_group_id", {"aws_security_group.db.id"}},
            {"source_security_group_id", {"aws_security_group.web.id"}}})
      .add("aws_db_subnet_group.orders", R"({"name": "orders"})", {{"subnet_ids", subnets}})
      .add("aws_db_instance.orders",
           R"({"multi_az": false, "db_subnet_group_name": "orders", "password": "s3cr3t"})",
           {{"vpc_security_group_ids", {"aws_security_group.db.id"}}});
  return plan;
}

/// Returns the same shop after the apply, when all ids are known.
inline TestPlan running_shop() {
  TestPlan plan;
  plan.add("aws_subnet.net[0]", R"({"id": "subnet-a", "availability_zone": "eu-north-1a"})")
      .add("aws_subnet.net[1]", R"({"id": "subnet-b", "availability_zone": "eu-north-1b"})")
      .add("aws_lb.shop", R"({"arn": "arn:lb", "subnets": ["subnet-a", "subnet-b"]})")
      .add(
          "aws_lb_listener.https",
          R"({"load_balancer_arn": "arn:lb", "default_action": [{"target_group_arn": "arn:web"}]})")
      .add("aws_lb_target_group.web",
           R"({"arn": "arn:web", "protocol": "HTTP", "health_check": [{"interval": 15,
              "timeout": 4, "unhealthy_threshold": 3, "healthy_threshold": 2}]})")
      .add("aws_security_group.web", R"({"id": "sg-web"})")
      .add("aws_launch_template.web", R"({"id": "lt-web", "vpc_security_group_ids": ["sg-web"]})")
      .add("aws_autoscaling_group.web",
           R"({"min_size": 1, "max_size": 4, "desired_capacity": 2, "health_check_type": "ELB",
          "launch_template": [{"id": "lt-web"}], "target_group_arns": ["arn:web"],
          "vpc_zone_identifier": ["subnet-b", "subnet-a"]})")
      .add("aws_security_group.db",
           R"({"id": "sg-db", "ingress": [{"from_port": 5432, "to_port": 5432,
              "security_groups": ["sg-web"]}]})")
      .add("aws_db_subnet_group.orders",
           R"({"name": "orders", "subnet_ids": ["subnet-a", "subnet-b"]})")
      .add("aws_db_instance.orders",
           R"({"multi_az": false, "db_subnet_group_name": "orders", "password": "s3cr3t",
          "availability_zone": "eu-north-1a", "vpc_security_group_ids": ["sg-db"]})");
  return plan;
}

/// Replaces the RDS instance of the shop with an Aurora cluster of one instance.
inline TestPlan with_aurora(TestPlan plan) {
  plan.remove("aws_db_instance.orders")
      .add("aws_rds_cluster.orders",
           R"({"db_subnet_group_name": "orders", "master_password": "s3cr3t"})",
           {{"vpc_security_group_ids", {"aws_security_group.db.id"}}})
      .add("aws_rds_cluster_instance.orders[0]", "{}",
           {{"cluster_identifier", {"aws_rds_cluster.orders.id"}}});
  return plan;
}

}  // namespace nines::terraform_test
