// Checks the library's examples of products against hand calculations: the outage that one failure
// causes, and the downtime per year.
#include <cmath>
#include <regex>
#include <string>

#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/support/files.hpp"
#include "topologies/document/library.hpp"

namespace nines::test::product_examples_test {
namespace {

constexpr double kYear_h = kYear_s / kHour_s;

std::string example_text(const std::string& name) {
  return file_contents(library_topology_path(name));
}

/// Simulates `faults` for three days, without the example's random failures and maintenance.
SimulatedTopology run_with_faults(const std::string& text, const std::string& faults) {
  static const std::regex kRate("(mttf: [0-9.]+[a-z]+|afr: [0-9.]+ %)");
  static const std::regex kUnwanted("maintenance:\n.*\n|fails_on_demand: 0.*");
  const std::string quiet =
      std::regex_replace(std::regex_replace(text, kRate, "mttf: 1e9y"), kUnwanted, "");
  return run_topology(quiet + "faults: [" + faults + "]\n", fixed_runs(72 * kHour_s, 128));
}

double downtime_s(const std::string& name, const std::string& faults) {
  return run_with_faults(example_text(name), faults).service().unavailability.value * 72 * kHour_s;
}

/// Expects the first service to be down for `expected_s` a year.
void expect_yearly_downtime(const std::string& text, double expected_s, const Campaign& campaign) {
  expect_agrees(run_topology(text, campaign).service().unavailability, expected_s / kYear_s,
                "unavailability");
}

TEST(UpsExample, BridgesTheGeneratorStartAndStopsWhenFuelAndBatteryAreEmpty) {
  const std::string name = "ups-and-generator";
  EXPECT_EQ(downtime_s(name, "{of: mains, when: {at: 1h}, for: 47h}"), 0.0);
  // The server is down for 2 h, minus 10 min of battery, plus the transfer and 5 min to boot.
  EXPECT_NEAR(downtime_s(name, "{of: mains, when: {at: 1h}, for: 50h}"), 115 * 60.0 + 15, 1.0);
}

TEST(UpsExample, MatchesTheHandCalculation) {
  const double cuts_per_year = kYear_h / (270 * 24 + 4.5);
  const double generator_fails = 0.0094 + 4.5 / 1100;   // to start, or while it runs
  const double both_down_h = 1 / (1 / 4.5 + 1 / 18.0);  // until either is repaired
  const double outlasts_battery = std::exp(-(10 / 60.0) / both_down_h);
  const double boot_h = 5 / 60.0;
  const double downtime_h =
      cuts_per_year * generator_fails * outlasts_battery * (both_down_h + boot_h) +
      (2 + boot_h) / 107;
  expect_yearly_downtime(example_text("ups-and-generator"), downtime_h * kHour_s,
                         fixed_runs(100 * kYear_s, quick_or_long(1280U, 5120U)));
}

TEST(VsphereExample, RestartsTheDatabaseOnAnotherHost) {
  double total_s = 0.0;
  for (const std::string host : {"esx-1", "esx-2", "esx-3"})
    total_s += downtime_s("vsphere-ha", "{of: " + host + ", when: {at: 1h}, for: 8h}");
  EXPECT_NEAR(total_s, 15 + 120, 0.01);  // only one of the hosts runs the database
}

TEST(VsphereExample, MatchesTheHandCalculation) {
  // With quick repairs, two hosts are almost never down together.
  const std::string text =
      std::regex_replace(example_text("vsphere-ha"), std::regex("mttr: 8h"), "time_to_repair: 1h");
  expect_yearly_downtime(text, (15 + 120) / 2.0, fixed_runs(10 * kYear_s, 640));
}

TEST(RdsExample, FailsOverInOneToTwoMinutesAndPausesWritesForALostStandby) {
  EXPECT_NEAR(downtime_s("rds-multi-az", "{of: az-1, when: {at: 1h}, for: 3h}"), 90, 8);
  EXPECT_NEAR(downtime_s("rds-multi-az", "{of: az-2, when: {at: 1h}, for: 3h}"), 10, 0.01);
}

TEST(RdsExample, MatchesTheHandCalculation) {
  const double failures_per_instance = 1 / 4.0 + 1 / 6.4;
  const double patches = 365 / 91.0;
  expect_yearly_downtime(example_text("rds-multi-az"),
                         4 * kHour_s / 35 + failures_per_instance * (90 + 10) + patches * 90,
                         fixed_runs(50 * kYear_s, quick_or_long(384U, 1536U)));
}

TEST(SqlServerExample, FailsOverAutomaticallyWithinTheSiteAndManuallyToTheOther) {
  const auto downtime_without_s = [](const std::string& target) {
    return downtime_s("sql-server-always-on", "{of: " + target + ", when: {at: 1h}, for: 5h}");
  };
  EXPECT_NEAR(downtime_without_s("sql-1"), 9.5 + 15, 0.2);
  EXPECT_NEAR(downtime_without_s("sql-2"), 10, 0.01);
  EXPECT_EQ(downtime_without_s("dr"), 0.0);
  EXPECT_NEAR(downtime_without_s("main-site"), 9.5 + kHour_s, 0.2);
}

TEST(SqlServerExample, MatchesTheHandCalculation) {
  // Without a failback, only the first loss of the main site needs a manual failover.
  const double site_is_lost = 1 - std::exp(-0.1);
  const double outage_s = 24 * kHour_s * (1 - std::exp(-1 / 24.0));
  expect_yearly_downtime(example_text("sql-server-always-on"),
                         site_is_lost * outage_s + (9.5 + 15) + 10,
                         fixed_runs(kYear_s, quick_or_long(12'800U, 51'200U)));
}

TEST(PacemakerExample, WaitsForTheFenceTimeoutIfTheIpmiBoardHasNoPower) {
  const std::string name = "pacemaker-drbd";
  const double failover_s = 3 + 3.6 + 20;  // token timeout, consensus, start
  EXPECT_NEAR(downtime_s(name, "{of: node-1, when: {at: 1h}, for: 5h}"), failover_s, 0.5);
  EXPECT_NEAR(downtime_s(name, "{of: supply-1, when: {at: 1h}, for: 5h}"), failover_s + 60, 0.5);
  EXPECT_NEAR(downtime_s(name, "{of: node-2, when: {at: 1h}, for: 5h}"), 6, 0.01);
}

TEST(PacemakerExample, MatchesTheHandCalculation) {
  const double server_down = (4.05 + 8.05 / 5) / kYear_h;
  // If the only up-to-date server fails too, the outage lasts for its whole repair.
  const double expected_s = 26.6 + 86.6 / 5 + 1.2 * 6 + 2 * server_down * server_down * kYear_s;
  const auto system =
      compile(topology_from_yaml(example_text("pacemaker-drbd")), DistributionForm::memoryless);
  EXPECT_NEAR(solve_exact(*system, {}).services[0].unavailability * kYear_s, expected_s,
              0.03 * expected_s);
}

TEST(GaleraExample, PausesAtTheFirstCrashAndStopsAtTheSecond) {
  const std::string first = "{of: db-1, when: {at: 1h}, for: 5h}";
  EXPECT_NEAR(downtime_s("galera-cluster", first), 6.2, 0.01);
  EXPECT_NEAR(downtime_s("galera-cluster", first + ", {of: db-2, when: {at: 2h}, for: 2h}"),
              6.2 + 30 * 60, 6.3);
}

TEST(GaleraExample, MatchesTheHandCalculation) {
  const double crashes = 365 / 120.0;
  const double node_down = (crashes * 5 / 60 + 8 / 4.0) / kYear_h;
  const double second_failures_s = 3 * node_down * 2 * (crashes * 300 + 1800 / 4.0);
  expect_yearly_downtime(example_text("galera-cluster"),
                         3 * (crashes + 0.25) * 6.2 + second_failures_s,
                         fixed_runs(kYear_s, quick_or_long(1280U, 5120U)));
}

TEST(ZfsExample, SurvivesTwoDisksOfEachVdevButNotThreeOfOne) {
  EXPECT_EQ(downtime_s("zfs-raidz2",
                       "{of: [disk-1, disk-2, disk-7, disk-8], mode: dead, when: {at: 1h}}"),
            0.0);
  EXPECT_NEAR(
      downtime_s("zfs-raidz2", "{of: [disk-1, disk-2, disk-3], mode: dead, when: {at: 1h}}"),
      71 * kHour_s, 1.0);
}

TEST(SpanningTreeExample, ReconvergesAfterTheFailureAndAfterTheRepair) {
  const auto downtime_without_s = [](const std::string& target) {
    return downtime_s("spanning-tree", "{of: " + target + ", when: {at: 1h}, for: 30min}");
  };
  EXPECT_NEAR(downtime_without_s("up-1"), 30 + 30, 0.01);
  EXPECT_NEAR(downtime_without_s("core-1"), 30 + 30, 0.01);
  EXPECT_EQ(downtime_without_s("up-2"), 0.0);
  EXPECT_EQ(downtime_without_s("core-2"), 0.0);
}

TEST(SpanningTreeExample, MatchesTheHandCalculation) {
  const double failures = 1 / 5.0 + 1 / 10.0;  // of the first uplink and its switch
  const double path_down = failures * 4 / kYear_h;
  expect_yearly_downtime(example_text("spanning-tree"),
                         failures * 60 + path_down * path_down * kYear_s,
                         fixed_runs(100 * kYear_s, quick_or_long(1280U, 5120U)));
}

}  // namespace
}  // namespace nines::test::product_examples_test
