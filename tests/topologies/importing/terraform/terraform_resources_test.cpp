// Tests how the resources of a Terraform plan or state are linked and turned into a topology.
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/topologies/importing/terraform/terraform_helpers.hpp"

namespace nines::terraform_test {
namespace {

constexpr const char* kBothZones = "{spread: [eu-north-1a, eu-north-1b]}";

/// Replaces the Auto Scaling group of the shop with instances that are attached one by one.
TestPlan shop_with_instances(int count, const Unknowns& unknowns) {
  TestPlan plan = new_shop().remove("aws_autoscaling_group.web");
  for (int i = 0; i < count; ++i) {
    plan.add(fmt::format("aws_instance.web[{}]", i), "{}", unknowns)
        .add(fmt::format("aws_lb_target_group_attachment.web[{}]", i), "{}",
             {{"target_id", {"aws_instance.web", "count.index"}},
              {"target_group_arn", {"aws_lb_target_group.web.arn"}}});
  }
  return plan;
}

/// Adds an ECS service behind an internal load balancer that allows the shop's servers in.
TestPlan shop_with_internal_api() {
  TestPlan plan = new_shop();
  plan.add("aws_security_group.inner", R"({"ingress": [{"from_port": 80, "to_port": 80}]})",
           {{"ingress", {"aws_security_group.web.id"}}})
      .add("aws_alb.inner", R"({"internal": true})",
           {{"security_groups", {"aws_security_group.inner.id"}}})
      .add("aws_alb_target_group.api")
      .add("aws_alb_listener.api", R"({"default_action": [{}]})",
           {{"load_balancer_arn", {"aws_alb.inner.arn"}},
            {"default_action.target_group_arn", {"aws_alb_target_group.api.arn"}}})
      .add("aws_ecs_service.api",
           R"({"name": "api", "desired_count": 3, "launch_type": "FARGATE",
              "load_balancer": [{}], "network_configuration": [{}]})",
           {{"load_balancer.target_group_arn", {"aws_alb_target_group.api.arn"}},
            {"network_configuration.subnets", {"aws_subnet.net"}}});
  return plan;
}

TEST(TerraformResources, FollowsTheReferencesOfAFirstPlan) {
  const std::string topology = topology_of(new_shop().first_plan());
  EXPECT_TRUE(
      has(topology, fmt::format("web-[1..2]: kind: node type: server domain: {}", kBothZones)));
  EXPECT_TRUE(
      has(topology,
          "{interval: 15s, timeout: 4s, fall: 3, rise: 2, paced: start}} fail_open_below: 1"));
  EXPECT_TRUE(has(topology, "shop: from: users through: - shop-lb - web - orders-db"));
  const ImportResult result = import_json(new_shop().first_plan());
  EXPECT_EQ(format_diagnostics(result), "");
  EXPECT_EQ(result.summary.read.english(),
            "Terraform plan: 1 load balancer, 1 Auto Scaling group of 2 instances, 1 RDS instance; "
            "2 zones; "
            "entry: shop");
  EXPECT_TRUE(has(messages_of(result), "security groups let them reach (orders-db)"));
  EXPECT_FALSE(result.has_before_and_after);
}

TEST(TerraformResources, GivesTheSameTopologyForTheStateAfterTheApply) {
  EXPECT_EQ(topology_of(running_shop().state()), topology_of(new_shop().first_plan()));
}

TEST(TerraformResources, FollowsVariablesAndOutputsOfModules) {
  TestPlan plan;
  plan.add_module("net", {},
                  {{"private", {"aws_subnet.private"}}, {"public", {"aws_subnet.public"}}})
      .add("module.net.aws_subnet.private[0]", R"({"availability_zone": "eu-north-1a"})")
      .add("module.net.aws_subnet.private[1]", R"({"availability_zone": "eu-north-1b"})")
      .add("module.net.aws_subnet.public[0]", R"({"availability_zone": "eu-north-1c"})")
      .add_module("edge", {}, {{"groups", {"aws_lb_target_group.this"}}})
      .add("module.edge.aws_lb.this[0]")
      .add("module.edge.aws_lb_listener.this[0]", R"({"default_action": [{}]})",
           {{"load_balancer_arn", {"aws_lb.this[0].arn", "aws_lb.this[0]", "aws_lb.this"}},
            {"default_action.target_group_arn", {}}})
      .add("module.edge.aws_lb_target_group.this[\"a\"]", R"({"health_check": [{"interval": 11}]})")
      .add("module.edge.aws_lb_target_group.this[\"b\"]", R"({"health_check": [{"interval": 12}]})")
      .add_module("app",
                  {{"subnets", {"module.net.private", "module.net"}},
                   {"group",
                    {"module.edge.groups[\"b\"].arn", "module.edge.groups[\"b\"]",
                     "module.edge.groups", "module.edge"}}},
                  {})
      .add("module.app.aws_autoscaling_group.this[0]", R"({"min_size": 4})",
           {{"vpc_zone_identifier", {"var.subnets"}}, {"target_group_arns", {"local.groups"}}});
  const std::string topology = topology_of(plan.first_plan());
  EXPECT_TRUE(has(topology,
                  fmt::format("app-[1..4]: {{kind: node, type: server, domain: {}}}", kBothZones)));
  EXPECT_TRUE(has(topology, "interval: 12s"));
  EXPECT_TRUE(has(topology, "through: - edge-lb - app workload"));
}

TEST(TerraformResources, PlacesCountedInstancesByTheirSubnets) {
  const Json plan =
      shop_with_instances(3, {{"subnet_id", {"aws_subnet.net", "count.index"}}}).first_plan();
  EXPECT_TRUE(has(topology_of(plan),
                  fmt::format("web-[1..3]: {{kind: node, type: server, domain: {}}}", kBothZones)));
  EXPECT_FALSE(has(messages_of(plan), "does not give"));
  const Json one_subnet =
      shop_with_instances(
          2, {{"subnet_id", {"aws_subnet.net[1].id", "aws_subnet.net[1]", "aws_subnet.net"}}})
          .first_plan();
  EXPECT_TRUE(has(topology_of(one_subnet), "type: server, domain: eu-north-1b}"));
}

TEST(TerraformResources, MatchesForEachKeysAcrossBlocks) {
  TestPlan plan;
  plan.add("aws_subnet.net[\"x\"]", R"({"availability_zone": "eu-north-1c"})")
      .add("aws_subnet.net[\"y\"]", R"({"availability_zone": "eu-north-1a"})")
      .add("aws_instance.app[\"y\"]", "{}", {{"subnet_id", {"aws_subnet.net", "each.key"}}});
  EXPECT_TRUE(has(topology_of(plan.first_plan()),
                  "app-y-1: {kind: node, type: server, domain: eu-north-1a}"));
}

TEST(TerraformResources, SaysWhenZonesAreAssumedAndLetsTheUserSetTheirNumber) {
  const Json instances = shop_with_instances(2, {}).first_plan();
  EXPECT_TRUE(has(messages_of(instances), "does not give: web (eu-north-1a): --zones N"));
  EXPECT_TRUE(has(topology_of(instances, {.zone_count = 2}), kBothZones));
  TestPlan outside;
  outside.add("aws_autoscaling_group.web",
              R"({"min_size": 3, "vpc_zone_identifier": ["subnet-1", "subnet-2", "subnet-3"]})");
  EXPECT_TRUE(has(messages_of(outside.state()), "web (zone-1, zone-2, zone-3)"));
  EXPECT_TRUE(has(topology_of(outside.state(), {.zone_count = 1}), "domain: zone-1}"));
}

TEST(TerraformResources, TakesTheMinimumSizeOfAGroupThatHasAScalingPolicy) {
  TestPlan plan =
      new_shop().set("aws_autoscaling_group.web", R"({"min_size": 3, "desired_capacity": 4})");
  EXPECT_TRUE(has(topology_of(plan.first_plan()), "web-[1..4]"));
  plan.add("aws_autoscaling_policy.cpu", "{}",
           {{"autoscaling_group_name", {"aws_autoscaling_group.web.name"}}});
  EXPECT_TRUE(has(topology_of(plan.first_plan()), "web-[1..3]"));
  TestPlan tasks = shop_with_internal_api();
  tasks.add("aws_appautoscaling_target.api",
            R"({"resource_id": "service/c/api", "min_capacity": 2})");
  EXPECT_TRUE(has(topology_of(tasks.first_plan()), "api-[1..2]"));
}

TEST(TerraformResources, UsesTheHealthCheckDefaultsOfEachKindOfLoadBalancer) {
  TestPlan plan = new_shop().add("aws_lb_target_group.web", R"({"protocol": "HTTP"})");
  EXPECT_TRUE(
      has(topology_of(plan.first_plan()), "interval: 30s, timeout: 6s, fall: 2, rise: 5, paced"));
  plan.add("aws_lb_target_group.web", R"({"protocol": "TCP"})")
      .set("aws_lb.shop", R"({"load_balancer_type": "network"})");
  EXPECT_TRUE(has(topology_of(plan.first_plan()), "timeout: 10s, fall: 2, rise: 5, layer: 4"));
  EXPECT_TRUE(
      has(messages_of(plan.first_plan()), "cross-zone load balancing is off for 'aws_lb.shop'"));
  TestPlan classic;
  classic
      .add("aws_elb.old", R"({"availability_zones": ["eu-north-1a"]})",
           {{"instances", {"aws_instance.web"}}})
      .add("aws_instance.web", R"({"availability_zone": "eu-north-1a"})");
  const std::string topology = topology_of(classic.first_plan());
  EXPECT_TRUE(has(topology, "timeout: 5s, fall: 2, rise: 10, layer: 4"));
  EXPECT_TRUE(has(topology, "kind: load_balancer, domain: eu-north-1a"));
  EXPECT_FALSE(has(topology, "fail_open_below"));
}

TEST(TerraformResources, LinksAGroupThroughAnAttachmentAndAListenerRule) {
  TestPlan plan = running_shop();
  plan.set("aws_lb_listener.https", R"({"arn": "arn:https"})")
      .add("aws_lb_target_group.admin", R"({"arn": "arn:admin"})")
      .add("aws_autoscaling_group.admin",
           R"({"name": "admins", "min_size": 1, "vpc_zone_identifier": ["subnet-a"],
              "launch_template": [{"id": "lt-admin"}]})")
      .add("aws_launch_template.admin",
           R"({"id": "lt-admin", "vpc_security_group_ids": ["sg-admin"]})")
      .add("aws_autoscaling_attachment.admin",
           R"({"autoscaling_group_name": "admins", "lb_target_group_arn": "arn:admin"})");
  EXPECT_TRUE(has(messages_of(plan.state()),
                  "no listener forwards requests to 'aws_lb_target_group.admin'"));
  plan.add("aws_lb_listener_rule.admin",
           R"({"listener_arn": "arn:https",
          "action": [{"forward": [{"target_group": [{"arn": "arn:admin"}]}]}]})");
  const std::string topology = topology_of(plan.state());
  EXPECT_TRUE(
      has(topology, "admin: from: users through: - shop-lb - admin - admin-process workload"));
  EXPECT_TRUE(has(topology, "web: from: users through: - shop-lb - web - orders-db"));
}

TEST(TerraformResources, NeedsAnInternalLoadBalancerThatAllowsTheServersIn) {
  const Json plan = shop_with_internal_api().first_plan();
  EXPECT_TRUE(has(topology_of(plan), "- web - all: [inner-lb, api, orders-db]"));
  const ImportResult without =
      import_json(plan, {.optional_dependencies = {"api", "aws_db_instance.orders", "other"}});
  EXPECT_TRUE(has(flattened(without.topology_yaml), "through: - shop-lb - web workload"));
  EXPECT_EQ(without.removed_dependencies,
            (std::vector<std::string>{"api", "aws_db_instance.orders"}));
  EXPECT_TRUE(has(topology_of(plan, {.entries = {"aws_alb.inner"}}),
                  "inner: from: users through: - inner-lb - api"));
  EXPECT_TRUE(has(messages_of(plan, {.entries = {"apy"}}), "error: --entry 'apy' is not"));
}

TEST(TerraformResources, ReplacesAHungTaskOnlyIfAHealthCheckFindsIt) {
  const auto topology_with = [](const char* check) {
    TestPlan plan;
    plan.add("aws_ecs_service.jobs", R"({"desired_count": 1, "task_definition": "jobs:7"})")
        .add("aws_ecs_task_definition.jobs", fmt::format(R"({{"family": "jobs",
            "container_definitions": "[{{\"healthCheck\": {}}}]"}})",
                                                         check));
    return topology_of(plan.state());
  };
  EXPECT_TRUE(has(topology_with("null"), "through: - jobs - jobs-process"));
  EXPECT_TRUE(has(topology_with("{}"), "through: - jobs workload"));
}

TEST(TerraformResources, IgnoresRulesForSsh) {
  TestPlan plan = shop_with_internal_api();
  plan.set("aws_security_group.inner", R"({"ingress": [{"from_port": 22, "to_port": 22}]})");
  EXPECT_TRUE(has(messages_of(plan.first_plan()), "'aws_alb.inner', so it is an entry of its own"));
}

TEST(TerraformResources, LeavesOutADatabaseOnlyIfItsRulesNameOtherServers) {
  TestPlan plan = new_shop().remove("aws_security_group_rule.db");
  plan.add("aws_security_group.batch")
      .add("aws_instance.batch", "{}",
           {{"vpc_security_group_ids", {"aws_security_group.batch.id"}}})
      .add("aws_vpc_security_group_ingress_rule.batch", "{}",
           {{"security_group_id", {"aws_security_group.db.id"}},
            {"referenced_security_group_id", {"aws_security_group.batch.id"}}});
  EXPECT_TRUE(has(messages_of(plan.first_plan()),
                  "aws_instance.batch, aws_db_instance.orders (no entry needs it)"));
  plan.add("aws_vpc_security_group_ingress_rule.all", R"({"cidr_ipv4": "10.0.0.0/8"})",
           {{"security_group_id", {"aws_security_group.db.id"}}});
  EXPECT_TRUE(
      has(messages_of(plan.first_plan()), "Requests need orders-db, although no security group"));
}

TEST(TerraformResources, SimulatesEachKindOfDatabase) {
  TestPlan plan = new_shop().set("aws_db_instance.orders",
                                 R"({"multi_az": true, "availability_zone": "eu-north-1b"})");
  EXPECT_TRUE(has(topology_of(plan.first_plan()),
                  "type: rds-instance, domain: {spread: [eu-north-1b, eu-north-1a]}"));
  TestPlan aurora = with_aurora(new_shop());
  aurora.add("aws_rds_cluster_instance.orders[1]", "{}",
             {{"cluster_identifier", {"aws_rds_cluster.orders.id"}}});
  EXPECT_TRUE(has(topology_of(aurora.first_plan()), "orders-db: policy: active_standby"));
  aurora.remove("aws_rds_cluster_instance.orders[0]").remove("aws_rds_cluster_instance.orders[1]");
  EXPECT_TRUE(has(messages_of(aurora.first_plan()), "no instance of 'aws_rds_cluster.orders'"));
  aurora.set("aws_rds_cluster.orders", R"({"db_cluster_instance_class": "db.m6gd.large"})");
  EXPECT_TRUE(
      has(topology_of(aurora.first_plan()), "{spread: [eu-north-1a, eu-north-1b, zone-3]}"));
}

TEST(TerraformResources, TakesTheDatabaseAsTheEntryOfAPlanWithoutServers) {
  TestPlan plan;
  plan.add("aws_db_instance.orders").add("aws_instance.bastion");
  EXPECT_TRUE(has(topology_of(plan.first_plan()), "orders-db: from: users through: - orders-db"));
}

TEST(TerraformResources, ReportsWhatChangesTheAnswerButIsNotSimulated) {
  TestPlan plan = shop_with_internal_api();
  plan.add("aws_db_instance.reports", "{}",
           {{"replicate_source_db", {"aws_db_instance.orders.identifier"}}})
      .add("aws_nat_gateway.out[0]")
      .add("aws_nat_gateway.out[1]")
      .add("aws_elasticache_replication_group.cache")
      .add("aws_lb_target_group.functions")
      .set("aws_lb_listener.https", R"({"default_action": [{"forward": [{"target_group":
          [{"weight": 9}, {"weight": 1}]}]}]})")
      .add("aws_db_instance.orders", "{}", {{"multi_az", {"random_integer.coin.result"}}})
      .set("aws_ecs_service.api", R"({"launch_type": "EC2"})")
      .set("aws_launch_template.web", R"({"instance_market_options": [{"market_type": "spot"}]})")
      .add("aws_lb.shop", "{}", {{"subnets", {"aws_subnet.net[0].id"}}});
  const std::string messages = messages_of(plan.first_plan());
  for (const char* expected :
       {"An operator promotes a read replica: orders-db", "Not read 2 × aws_nat_gateway",
        "the weights of 'aws_lb_listener.https'", "1 ElastiCache cluster",
        "runs in 'aws_lb_target_group.functions'",
        "'multi_az' of 'aws_db_instance.orders' is known only after the apply",
        "the tasks of 'aws_ecs_service.api' run on EC2",
        "Spot interruptions of 'aws_autoscaling_group.web'",
        "the load balancer is not in all zones of 'aws_autoscaling_group.web'"})
    EXPECT_TRUE(has(messages, expected));
}

TEST(TerraformResources, WarnsOfALinkThatPassesThroughALocalValue) {
  TestPlan plan = new_shop().add("aws_lb_target_group.other");
  plan.add("aws_autoscaling_group.web", R"({"min_size": 2})",
           {{"target_group_arns", {"local.groups"}}});
  EXPECT_TRUE(
      has(messages_of(plan.first_plan()), "cannot tell which servers 'aws_autoscaling_group.web'"));
}

TEST(TerraformResources, KeepsOddNamesApart) {
  TestPlan plan;
  for (const char* name :
       {"users", "web", "web-1", "web_1", "web-process", "eu-north", "eu-north-1a", "all", "null",
        "true", "x[\"123\"]", "x[\"a b: #*\"]", "x[\"가\"]", "x[\"나\"]"}) {
    plan.add(fmt::format("aws_autoscaling_group.{}", name),
             R"({"min_size": 1, "availability_zones": ["eu-north-1a"]})");
  }
  const ImportResult result = import_json(plan.state());
  EXPECT_TRUE(has(result.summary.read.english(), "14 Auto Scaling groups"));
  EXPECT_TRUE(has(flattened(result.topology_yaml), "users_2-[1..2]"));
}

TEST(TerraformResources, TakesNoNatInstanceAsAnEntry) {
  TestPlan plan;
  plan.add("aws_instance.nat_a").add("aws_instance.donations");
  const std::string topology = topology_of(plan.first_plan());
  EXPECT_TRUE(has(topology, "donations: from: users"));
  EXPECT_FALSE(has(topology, "nat_a"));
}

}  // namespace
}  // namespace nines::terraform_test
