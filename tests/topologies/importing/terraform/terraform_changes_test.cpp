// Tests the two sides of a Terraform plan, and the candidate changes that `nines review` measures.
#include <map>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "tests/topologies/importing/terraform/terraform_helpers.hpp"

namespace nines::terraform_test {
namespace {

constexpr const char* kWebGroup = "aws_autoscaling_group.web";
const ImportOptions kBeforeSide{.plan_side = PlanSide::before};

/// Lists the settings that both sides of a plan have, and that differ.
std::string changed_settings(const Json& plan) {
  std::map<std::string, std::string> before;
  for (const ConfigSetting& setting : import_json(plan, kBeforeSide).settings)
    before[setting.object + setting.key] = setting.value;
  std::string out;
  for (const ConfigSetting& setting : import_json(plan).settings) {
    const auto old = before.find(setting.object + setting.key);
    if (old != before.end() && old->second != setting.value)
      out += fmt::format("{} {} {} → {};", setting.object, setting.key, old->second, setting.value);
  }
  return out;
}

std::string change_ids(const TestPlan& plan) {
  return join(import_json(plan.first_plan()).candidate_changes, " ", &CandidateChange::id);
}

/// Expects that the change `id` of `plan` gives the topology of `edited`, and is then not proposed.
void expect_same_as_by_hand(const TestPlan& plan, const std::string& id, const TestPlan& edited) {
  SCOPED_TRACE(id);
  const ImportResult result = import_json(plan.first_plan());
  ASSERT_TRUE(has(change_ids(plan), id));
  EXPECT_EQ(flattened(result.topology_yaml_with({id})), topology_of(edited.first_plan()));
  EXPECT_NE(result.topology_yaml_with({id}), result.topology_yaml);
  EXPECT_FALSE(has(change_ids(edited), id));
}

TEST(TerraformPlanSides, NamesTheAttributeThatChanges) {
  const TestPlan before = running_shop().set("aws_db_instance.orders", R"({"multi_az": true})");
  const Json plan = running_shop().plan_from(before);
  EXPECT_TRUE(import_json(plan).has_before_and_after);
  EXPECT_EQ(topology_of(plan, kBeforeSide), topology_of(before.state()));
  EXPECT_EQ(topology_of(plan), topology_of(running_shop().state()));
  EXPECT_EQ(changed_settings(plan), "`aws_db_instance.orders` multi_az true → false;");
}

TEST(TerraformPlanSides, HasASettingForEachEditThatChangesTheTopology) {
  const std::vector<std::pair<std::string, std::string>> edits{
      {kWebGroup, R"({"desired_capacity": 1})"},
      {kWebGroup, R"({"health_check_type": "EC2"})"},
      {kWebGroup,
       R"({"vpc_zone_identifier": ["subnet-a"], "availability_zones": ["eu-north-1a",
           "eu-north-1b"]})"},
      {"aws_lb.shop", R"({"subnets": ["subnet-a"]})"},
      {"aws_lb_target_group.web", R"({"health_check": [{"interval": 60}]})"},
      {"aws_lb_target_group.web", R"({"stickiness": [{"enabled": true}]})"},
      {"aws_db_instance.orders", R"({"availability_zone": "eu-north-1b"})"}};
  for (const auto& [address, values] : edits) {
    const Json plan = running_shop().set(address, values).plan_from(running_shop());
    EXPECT_NE(topology_of(plan), topology_of(plan, kBeforeSide)) << values;
    EXPECT_TRUE(has(changed_settings(plan), address)) << values;
  }
}

TEST(TerraformPlanSides, ANewImageChangesNothingButWarnsOfTheReplacement) {
  TestPlan before;
  before.add("aws_instance.app",
             R"({"ami": "ami-1", "subnet_id": "subnet-9", "availability_zone": "eu-north-1c"})");
  TestPlan after;
  after
      .add("aws_instance.app",
           R"({"ami": "ami-2", "subnet_id": "subnet-9", "tags": {"team": "a"}})",
           {{"availability_zone", {}}})
      .mark_replaced("aws_instance.app");
  const Json plan = after.plan_from(before);
  EXPECT_EQ(import_json(plan).topology_yaml, import_json(plan, kBeforeSide).topology_yaml);
  EXPECT_EQ(changed_settings(plan), "");
  EXPECT_TRUE(has(messages_of(plan), "warning: the plan replaces 'aws_instance.app'"));
}

TEST(TerraformPlanSides, WarnsOfADeletedDatabase) {
  const Json plan = running_shop().remove("aws_db_instance.orders").plan_from(running_shop());
  EXPECT_TRUE(
      has(messages_of(plan), "warning: the plan deletes or stops 'aws_db_instance.orders'"));
}

TEST(TerraformPlanSides, KeepsTheNameOfAServiceWhenASecondBackendIsAdded) {
  TestPlan after = running_shop();
  after.add("aws_lb_target_group.api")
      .add("aws_autoscaling_group.api", R"({"min_size": 2})",
           {{"target_group_arns", {"aws_lb_target_group.api.arn"}}});
  const Json plan = after.plan_from(running_shop());
  EXPECT_TRUE(has(topology_of(plan), "web: from: users"));
  EXPECT_TRUE(has(topology_of(plan, kBeforeSide), "web: from: users"));
}

TEST(TerraformPlanSides, FollowsAMovedResource) {
  TestPlan before;
  before.add("aws_instance.old");
  Json plan = TestPlan().add("aws_instance.app").plan_from(before);
  plan["resource_changes"].erase(plan["resource_changes"].size() - 1);
  plan["resource_changes"].front()["previous_address"] = "aws_instance.old";
  EXPECT_EQ(topology_of(plan), topology_of(plan, kBeforeSide));
  EXPECT_EQ(format_diagnostics(import_json(plan)), "");
}

TEST(TerraformPlanSides, KeepsWhatATargetedPlanLeavesOut) {
  Json plan = running_shop().remove("aws_db_instance.orders").plan_from(running_shop());
  plan["resource_changes"].erase(plan["resource_changes"].size() - 1);
  EXPECT_TRUE(has(messages_of(plan), "make the plan without -target"));
  plan["complete"] = false;
  EXPECT_EQ(topology_of(plan), topology_of(running_shop().state()));
}

TEST(TerraformSummary, NamesAModelEndpointAndAGroupAtItsMinimum) {
  const std::string messages = messages_of(
      new_shop()
          .add("aws_sagemaker_endpoint.speech")
          .add("aws_autoscaling_policy.cpu", "{}", {{"autoscaling_group_name", {kWebGroup}}})
          .first_plan());
  EXPECT_TRUE(has(messages, "Not read aws_sagemaker_endpoint.speech"));
  EXPECT_TRUE(has(messages, "Assumed Autoscaling stays at its minimum: web"));
}

TEST(TerraformChanges, DatabaseChangesEqualTheSameEditsByHand) {
  expect_same_as_by_hand(new_shop(), "multi-az",
                         new_shop().set("aws_db_instance.orders", R"({"multi_az": true})"));
  const auto with_instance = [](TestPlan plan, int index, char zone) {
    plan.add(fmt::format("aws_rds_cluster_instance.orders[{}]", index),
             fmt::format(R"({{"availability_zone": "eu-north-1{}"}})", zone),
             {{"cluster_identifier", {"aws_rds_cluster.orders.id"}}});
    return plan;
  };
  const TestPlan aurora = with_aurora(new_shop());
  expect_same_as_by_hand(aurora, "second-aurora-instance", with_instance(aurora, 1, 'b'));
  const TestPlan one_zone = with_instance(with_instance(aurora, 0, 'a'), 1, 'a');
  expect_same_as_by_hand(one_zone, "aurora-instance-in-another-zone",
                         with_instance(one_zone, 2, 'b'));
  const CandidateChange change = import_json(aurora.first_plan()).candidate_changes.front();
  EXPECT_EQ(change.locations.front().name, "aws_rds_cluster_instance.orders[0]");
  EXPECT_TRUE(has(change.finding.english(), "2 servers in 2 zones depend on one zone"));
}

TEST(TerraformChanges, ServerChangesEqualTheSameEditsByHand) {
  expect_same_as_by_hand(new_shop().set(kWebGroup, R"({"desired_capacity": 1})"), "second-server",
                         new_shop());
  expect_same_as_by_hand(new_shop().set(kWebGroup, R"({"health_check_type": "EC2"})"),
                         "elb-health-check-type", new_shop());
  const TestPlan one_zone = running_shop()
                                .set(kWebGroup, R"({"vpc_zone_identifier": ["subnet-a"]})")
                                .set("aws_lb.shop", R"({"subnets": ["subnet-a"]})");
  expect_same_as_by_hand(one_zone, "second-zone", running_shop());

  const auto with_instances = [](const std::string& zones) {
    TestPlan plan = running_shop().remove(kWebGroup);
    for (std::size_t i = 0; i < zones.size(); ++i) {
      plan.add(fmt::format("aws_instance.web[{}]", i),
               fmt::format(R"({{"id": "i-{}", "subnet_id": "subnet-{}"}})", i, zones[i]))
          .add(fmt::format("aws_lb_target_group_attachment.web[{}]", i),
               fmt::format(R"({{"target_id": "i-{}", "target_group_arn": "arn:web"}})", i));
    }
    return plan;
  };
  expect_same_as_by_hand(with_instances("a"), "second-server", with_instances("ab"));
  expect_same_as_by_hand(with_instances("aaa"), "second-zone", with_instances("aba"));
}

TEST(TerraformChanges, HealthCheckChangesEqualTheSameEditsByHand) {
  const auto with_check = [](const char* protocol, int interval_s, int threshold) {
    return new_shop().set(
        "aws_lb_target_group.web",
        fmt::format(
            R"({{"health_check": [{{"protocol": "{}", "interval": {}, "timeout": 5,
                "unhealthy_threshold": {}}}]}})",
            protocol, interval_s, threshold));
  };
  expect_same_as_by_hand(with_check("HTTP", 30, 3), "faster-health-checks",
                         with_check("HTTP", 10, 2));
  expect_same_as_by_hand(with_check("TCP", 30, 3), "http-health-check", with_check("HTTP", 30, 3));
}

TEST(TerraformChanges, AllChangesTogetherLoadInAnyOrder) {
  const TestPlan plan =
      running_shop()
          .set(kWebGroup,
               R"({"desired_capacity": 1, "health_check_type": "EC2",
                  "vpc_zone_identifier": ["subnet-a"]})")
          .set("aws_lb_target_group.web", R"({"health_check": [{"protocol": "TCP"}]})");
  const ImportResult result = import_json(plan.state());
  std::vector<std::string> ids;
  for (const CandidateChange& change : result.candidate_changes) {
    ids.push_back(change.id);
    EXPECT_NE(flattened(result.topology_yaml_with({change.id})), flattened(result.topology_yaml));
  }
  EXPECT_EQ(ids.size(), 6U);
  EXPECT_EQ(flattened(result.topology_yaml_with(ids)),
            flattened(result.topology_yaml_with({ids.rbegin(), ids.rend()})));
}

TEST(TerraformChanges, NeverAddsAServerThatNoLoadBalancerWouldUse) {
  const ImportResult result = import_json(TestPlan().add("aws_instance.mongo").first_plan());
  EXPECT_TRUE(result.candidate_changes.empty());
  EXPECT_TRUE(has(result.remaining_risks.front().english(), "aws_instance.mongo is one server"));
}

}  // namespace
}  // namespace nines::terraform_test
