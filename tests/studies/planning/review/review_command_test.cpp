// Tests the command `nines review`: its formats, exit codes and time limit.
#include <cstdlib>
#include <fstream>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/json.hpp"
#include "tests/support/program.hpp"

namespace nines::test::review_command_test {
namespace {

constexpr const char* kDeploymentWithoutProbes = R"(apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: example.org/web}]}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}
)";

/// The script is never run, because no instance tracks it.
constexpr const char* kUntrackedScript = R"(vrrp_script alive {
  script "pidof nginx"
}
vrrp_instance shop {
  interface eth0
  virtual_router_id 7
  priority 100
  virtual_ipaddress {
    192.0.2.1
  }
}
)";

TEST(ReviewCommand, JsonFollowsItsSchema) {
  const TempDir folder;
  std::ofstream(folder / "keepalived.conf") << kUntrackedScript;
  const CommandResult review = run_nines_cli("review --json " + folder / "keepalived.conf");
  ASSERT_EQ(review.exit_code, 0) << review.stderr_text;
  const Json json = Json::parse(review.stdout_text);
  EXPECT_EQ(json.at("changes").at(0).at("verdict").get<std::string>(), "advised");
  std::ofstream(folder / "review.json") << review.stdout_text;
  std::ofstream(folder / "schema.json") << run_nines_cli("schema --result review").stdout_text;
  const std::string check =
      fmt::format("python3 {} {} {}", source_path("tests/studies/follows_schema.py"),
                  folder / "schema.json", folder / "review.json");
  EXPECT_EQ(std::system(check.c_str()), 0);
}

TEST(ReviewCommand, WritesMarkdownInKorean) {
  const TempDir folder;
  std::ofstream(folder / "keepalived.conf") << kUntrackedScript;
  const CommandResult review =
      run_nines_cli("review --markdown --language ko " + folder / "keepalived.conf");
  EXPECT_EQ(review.exit_code, 0) << review.stderr_text;
  EXPECT_TRUE(review.stdout_text.starts_with("### nines review\n\n**shop의 중단 시간은"))
      << review.stdout_text;
}

TEST(ReviewCommand, AdvisesNothingForARedundantTopology) {
  const CommandResult review = run_nines_cli("review web-shop");
  EXPECT_EQ(review.exit_code, 0);
  EXPECT_NE(review.stdout_text.find("no change that nines tried"), std::string::npos)
      << review.stdout_text;
}

TEST(ReviewCommand, CLOCK_PrintsWhatIsKnownAtTheTimeLimit) {
  const TempDir folder;
  std::ofstream(folder / "web.yaml") << kDeploymentWithoutProbes;
  // At this confidence level, the precision is far out of reach.
  const CommandResult review =
      run_nines_cli("review --json --threads 1 --effort 1000 --confidence 99.9999% " +
                    folder / "web.yaml" + " --time-limit 1s");
  EXPECT_EQ(review.exit_code, 4) << review.stderr_text;
  const Json json = Json::parse(review.stdout_text);
  EXPECT_EQ(json.at("stopped_by").get<std::string>(), "time");
  EXPECT_GT(json.at("entries").at(0).at("failed_per_year_s").at("value").get<double>(), 0);
}

}  // namespace
}  // namespace nines::test::review_command_test
