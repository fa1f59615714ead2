// Tests that `compare --check` reaches the right verdict, or says that it has reached none.
#include "tests/support/program_json.hpp"

namespace nines::test::regression_check_test {
namespace {

/// The failovers cause 122 s of downtime a year, and the load balancer 1,800 s.
constexpr const char* kShop = R"(components:
  users: {kind: client}
  lb: {kind: load_balancer, failures: {hardware: {mttf: 4y, mttr: 2h}}}
  db-[1..2]: {kind: node, failures: {crash: {mttf: 180d, mttr: 2h}}}
groups:
  edge: {policy: active_active, members: lb}
  db: {policy: active_standby, members: db-*, detection: {delay: {down: 0s}}, failover: 60s}
services: {s: {from: users, through: [edge, db]}}
)";

TEST(RegressionCheck, TellsTwelvePercentFromEightBesideALargerRareCause) {
  EXPECT_EQ(run_on_topology("compare", kShop, "--set db.failover=175s --check").exit_code, 1);
  const CommandResult within = run_on_topology("compare", kShop, "--set db.failover=135s --check");
  EXPECT_EQ(within.exit_code, 0);
  EXPECT_EQ(within.stderr_text, "");
}

TEST(RegressionCheck, SaysIfTooFewRunsLeaveItUndecided) {
  const CommandResult result =
      run_on_topology("compare", kShop, "--set lb.failures.hardware.mttf=3.6y --runs 1280 --check");
  EXPECT_EQ(result.exit_code, 0);
  EXPECT_NE(result.stderr_text.find("undecided"), std::string::npos) << result.stderr_text;
}

TEST(RegressionCheck, FailsTheLossOfRedundancyEvenIfTheBaselineIsUndersampled) {
  constexpr const char* kPair = R"(components:
  users: {kind: client}
  n-[1..2]: {kind: node, failures: {hw: {mttf: 1y, mttr: 4h}}}
groups: {g: {policy: active_active, members: n-*}}
services: {s: {from: users, through: g}}
)";
  for (int seed = 1; seed <= 10; ++seed) {
    const std::string options = fmt::format("--without n-2 --runs 12800 --seed {} --check", seed);
    EXPECT_EQ(run_on_topology("compare", kPair, options).exit_code, 1) << seed;
  }
}

}  // namespace
}  // namespace nines::test::regression_check_test
