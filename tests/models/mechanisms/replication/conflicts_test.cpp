// Tests how many writes a multi-primary group loses to conflicts after a network partition.
#include <cmath>

#include <fmt/format.h>

#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/replica_fixtures.hpp"

namespace nines::test::conflicts_test {
namespace {

/// Returns a topology of two sites, each with one primary, that are joined by the link `trunk`.
std::string two_sites_yaml(const std::string& faults, bool users_at_both_sites,
                           const std::string& failures = {}) {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  users: {{kind: client}}\n"
      "  r-[1..2]: {{kind: router}}\n"
      "  db-[1..2]: {{kind: node{}}}\n"
      "links:\n"
      "  u-1: {{between: [users, r-1]}}\n"
      "{}"
      "  trunk: {{between: [r-1, r-2]{}}}\n"
      "  l-1: {{between: [r-1, db-1]}}\n"
      "  l-2: {{between: [r-2, db-2]}}\n"
      "groups: {{db: {{policy: multi_primary, members: db-*, replication: {{conflicts: 5 %}}}}}}\n"
      "services: {{s: {{from: users, through: db, workload: {{reads: 90/s, writes: 10/s}}}}}}\n"
      "{}",
      failures, users_at_both_sites ? "  u-2: {between: [users, r-2]}\n" : "",
      failures.empty() ? "" : ", failures: {cut: {mttf: 100h, mttr: 3h}}",
      faults.empty() ? std::string() : "faults:\n" + faults);
}

TEST(MultiPrimary, LosesAShareOfTheWritesAcceptedDuringAPartition) {
  const ReplicationRunResult run =
      simulate_replica_run(two_sites_yaml(scripted_fault_yaml("trunk", 100, 200), true));
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_EQ(run.loss_times_s[0], 300.0);
  EXPECT_NEAR(run.writes_per_loss[0], 0.05 * 200.0 * 10.0, 1e-9);
}

TEST(MultiPrimary, HasNoConflictsIfOnlyOneSideAcceptsWrites) {
  EXPECT_TRUE(simulate_replica_run(two_sites_yaml(scripted_fault_yaml("trunk", 100, 200), false))
                  .writes_per_loss.empty());
  EXPECT_TRUE(simulate_replica_run(two_sites_yaml(scripted_fault_yaml("db-1", 100, 200), true))
                  .writes_per_loss.empty());
}

TEST(MultiPrimary, MemberOutOfRotationAcceptsNoWrites) {
  // When the partition starts, db-2 has recovered but has not been marked up yet.
  std::string text = two_sites_yaml(
      scripted_fault_yaml("db-2", 100, 50) + scripted_fault_yaml("trunk", 160, 100), true);
  text.replace(text.find("replication: {conflicts"), 0,
               "detection: {delay: {down: 1s, up: 200s}}, ");
  EXPECT_TRUE(simulate_replica_run(text).writes_per_loss.empty());
}

TEST(MultiPrimary, ConflictsAreCountedOnceBothMembersReconnect) {
  // db-2 fails during the partition. Its conflicts are counted only when it returns, at 550 s.
  const ReplicationRunResult run = simulate_replica_run(two_sites_yaml(
      scripted_fault_yaml("trunk", 100, 200) + scripted_fault_yaml("db-2", 150, 400), true));
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_EQ(run.loss_times_s[0], 550.0);
  EXPECT_NEAR(run.writes_per_loss[0], 0.05 * 50.0 * 10.0, 1e-9);
}

TEST(MultiPrimary, SimulationAgreesWithTheMarkovChain) {
  const std::string text = two_sites_yaml("", true, ", failures: {crash: {mttf: 80h, mttr: 4h}}");
  const auto system = compile(topology_from_yaml(text), DistributionForm::memoryless);
  const ExactSolution exact = solve_exact(*system, {});
  // 5 % of writes are lost while the trunk is cut and both members are up (independent events).
  const double partitioned_share = 3.0 / 103.0 * std::pow(80.0 / 84.0, 2);
  EXPECT_NEAR(*exact.groups[0].lost_writes_per_s / (0.05 * 10.0 * partitioned_share), 1.0, 1e-9);
  Campaign campaign = fixed_runs(20'000 * kHour_s, 300);
  campaign.confidence = 0.9999;
  const Estimates simulated = estimate(*system, campaign, run_campaign(*system, campaign));
  expect_interval_covers(simulated.groups[0].losses->lost_writes_per_year,
                         0.05 * 10.0 * partitioned_share * kYear_s, 0.1);
}

}  // namespace
}  // namespace nines::test::conflicts_test
