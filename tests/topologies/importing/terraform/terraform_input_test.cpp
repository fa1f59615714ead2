// Tests the Terraform importer on other formats, damaged files and secrets.
#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/topologies/importing/terraform/terraform_helpers.hpp"
#include "topologies/importing/terraform/terraform.hpp"

namespace nines::terraform_test {
namespace {

std::string error_of(const std::string& text) {
  EXPECT_TRUE(is_terraform_config(text));
  const ImportResult result = import_terraform({SourceText("plan.json", text)}, {});
  EXPECT_EQ(result.topology_yaml, "");
  return format_diagnostics(result);
}

std::string all_output_of(const ImportResult& result) {
  std::string out = messages_of(result) + result.topology_yaml;
  for (const ConfigSetting& setting : result.settings)
    out.append(setting.object).append(setting.value);
  for (const CandidateChange& change : result.candidate_changes)
    out.append(change.locations.front().name);
  return out;
}

/// Calls `visit` for each value in `value`, children first.
void for_each_value(Json& value, const std::function<void(Json&)>& visit) {
  if (value.is_structured()) {
    for (Json& child : value) for_each_value(child, visit);
  }
  visit(value);
}

TEST(TerraformInput, RefusesTerraformsOtherFormatsWithTheCommandToRun) {
  EXPECT_TRUE(has(
      error_of(R"({"version": 4, "terraform_version": "1.9.0", "lineage": "x", "resources": []})"),
      "own state file, which has an internal format\nhint: run 'terraform show -json"));
  EXPECT_TRUE(
      has(error_of("{\"@level\":\"info\",\"@module\":\"tofu.ui\"}\n{\"@level\":\"info\"}\n"),
          "the log of 'terraform plan -json'"));
  EXPECT_TRUE(has(error_of("PK\x03\x04 tfplan"), "binary Terraform plan"));
  EXPECT_TRUE(
      has(error_of("Terraform will perform the following actions:\nPlan: 1 to add"), "as text"));
  EXPECT_TRUE(has(error_of(R"({"format_version": "2.0"})"), "'format_version' is not supported"));
  EXPECT_TRUE(
      has(error_of(R"({"format_version": "1.2", "errored": true})"), "'terraform plan' failed"));
}

TEST(TerraformInput, DoesNotClaimOtherJson) {
  EXPECT_FALSE(is_terraform_config(R"({"kind": "ConfigMap", "data": {"format_version": "1.0"}})"));
  EXPECT_FALSE(is_terraform_config(R"({"nines": 1, "title": "planned_values"})"));
  EXPECT_FALSE(is_terraform_config(""));
}

TEST(TerraformInput, SaysWhyThereIsNothingToSimulate) {
  const auto error_with = [](const char* address) {
    return error_of(TestPlan().add(address).first_plan().dump());
  };
  EXPECT_TRUE(has(error_with("google_compute_instance.a"), "resources of Google Cloud are not"));
  EXPECT_TRUE(has(error_with("azurerm_lb.a"), "resources of Azure are not"));
  EXPECT_TRUE(has(error_with("aws_s3_bucket.a"), "nothing to simulate: no running EC2 instance"));
  EXPECT_TRUE(has(error_with("aws_eks_cluster.a"), "not supported: aws_eks_cluster"));
  EXPECT_TRUE(has(error_of(TestPlan().plan_from(running_shop()).dump()), "the plan destroys all"));
  EXPECT_TRUE(has(messages_of(new_shop().first_plan(), {.plan_side = PlanSide::before}),
                  "exists before this plan"));
}

TEST(TerraformInput, LocatesDamageWithoutQuotingIt) {
  const std::string plan = new_shop().first_plan().dump(1);
  const std::string cut = error_of(plan.substr(0, plan.find("s3cr3t") + 5));
  EXPECT_TRUE(has(cut, "the JSON is cut off at line"));
  EXPECT_FALSE(has(cut, "s3cr3"));
  const std::string invalid = error_of("{\"format_version\": \"1.0\",\n \"password\": s3cr3t}");
  EXPECT_TRUE(has(invalid, "invalid JSON at line 2, column 14"));
  EXPECT_FALSE(has(invalid, "s3cr3t"));
  const std::string deep = R"({"format_version": )" + std::string(100'000, '[');
  EXPECT_TRUE(has(error_of(deep), "cut off"));
  EXPECT_TRUE(has(error_of(deep + std::string(100'000, ']') + "}"), "nested too deeply"));
}

TEST(TerraformInput, RejectsAbsurdValues) {
  for (const char* value : {"1e9", "-1", "2.5", "true", "\"many\""}) {
    const TestPlan plan = new_shop().set("aws_autoscaling_group.web",
                                         fmt::format("{{\"desired_capacity\": {}}}", value));
    EXPECT_TRUE(has(error_of(plan.first_plan().dump()),
                    "'desired_capacity' of 'aws_autoscaling_group.web' must be a whole number"));
  }
  const TestPlan plan =
      new_shop().set("aws_lb_target_group.web", R"({"health_check": [{"interval": 0}]})");
  EXPECT_TRUE(has(error_of(plan.first_plan().dump()), "from 1 to 300"));
}

TEST(TerraformInput, GivesTheSameTopologyInAnyOrderAndEncoding) {
  Json plan = with_aurora(new_shop()).first_plan();
  const std::string expected = import_json(plan).topology_yaml;
  for_each_value(plan, [](Json& value) {
    if (value.is_object()) {
      const auto& members = value.get_ref<const Json::object_t&>();
      Json reversed = Json::object();
      for (auto member = members.rbegin(); member != members.rend(); ++member)
        reversed[member->first] = member->second;
      value = std::move(reversed);
    }
    if (value.is_array() && !value.empty() && value.front().is_object())
      std::reverse(value.begin(), value.end());
  });
  std::string utf16 = "\xFF\xFE";
  for (const char c : plan.dump(2)) {
    if (c == '\n') utf16.append("\r\0", 2);
    utf16.append({c, '\0'});
  }
  EXPECT_EQ(import_configuration("plan.json", utf16).topology_yaml, expected);
  EXPECT_EQ(import_configuration(
                "plan.json", "[command]terraform show\n" + plan.dump() + "\n::debug::exitcode: 0\n")
                .topology_yaml,
            expected);
}

TEST(TerraformInput, ReadsTheShortAddressesOfOldStates) {
  const Json state =
      Json::parse(R"({"format_version": "0.1", "values": {"root_module": {"child_modules": [
      {"address": "module.app", "resources": [{"address": "aws_instance.this", "index": 0,
          "values": {}},
                                              {"address": "aws_instance.this", "index": 1,
                                                  "values": {}}]}]}}})");
  EXPECT_TRUE(has(topology_of(state), "app-[1..2]"));
}

TEST(TerraformInput, NeverPrintsAValueAndSurvivesAnyWrongType) {
  for (Json document : {with_aurora(new_shop()).first_plan(), running_shop().state()}) {
    const Json replacements[] = {"postgres://admin:s3cr3t@db/orders", -7, Json::object()};
    std::size_t turn = 0;
    for_each_value(document, [&](Json& value) {
      const Json original = value;
      value = original.is_string() ? replacements[0] : replacements[turn++ % 3];
      const ImportResult result = import_terraform({SourceText("plan.json", document.dump())}, {});
      EXPECT_FALSE(has(all_output_of(result), "s3cr3t"));
      EXPECT_TRUE(!result.topology_yaml.empty() || !result.diagnostics.empty());
      value = original;
    });
  }
  const Json keyed = TestPlan().add("aws_instance.app[\"redis://:s3cr3t@cache\"]").state();
  EXPECT_FALSE(has(all_output_of(import_json(keyed)), "s3cr3t"));
}

TEST(TerraformInput, EndsACycleOfReferences) {
  TestPlan plan;
  plan.add_module("a", {{"in", {"module.a.out"}}}, {{"out", {"var.in"}}})
      .add("aws_instance.app", "{}", {{"subnet_id", {"module.a.out"}}});
  EXPECT_TRUE(has(messages_of(plan.first_plan()), "does not give: app"));
}

}  // namespace
}  // namespace nines::terraform_test
