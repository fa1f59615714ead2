// Tests RAID and erasure-coded groups against birth-death chains from the literature.
#include <cmath>
#include <limits>

#include "studies/exact/exact.hpp"
#include "tests/models/campaigns.hpp"

namespace nines::test::raid_test {
namespace {

std::string disk_array_yaml(int disks, const std::string& keys,
                            const std::string& mode = "mttf: 1000h",
                            const std::string& repair = "time_to_repair: 0s") {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n  d-[1.." + std::to_string(disks) +
         "]: {kind: volume, failures: {f: {" + mode + ", " + repair +
         ", destroys_data: true}}}\n"
         "groups: {array: {policy: raid, members: d-*, " +
         keys + "}}\nservices: {data: {from: users, through: array}}\n";
}

/// Returns the mean time from all disks healthy to more than `tolerated` lost. With j lost, disks
/// fail at rate l_j and are rebuilt at rate m_j, and the mean time to reach j + 1 is T_j = (1 + m_j
/// T_(j-1)) / l_j (birth-death chain: Trivedi 2002, section 8.4).
double mttdl_h(int n, int tolerated, double mttf_h, double rebuild_h, int parallel_rebuilds) {
  double total_h = 0.0;
  double step_h = 0.0;
  for (int j = 0; j <= tolerated; ++j) {
    const double failure_rate = (n - j) / mttf_h;
    const double rebuild_rate = std::min(j, parallel_rebuilds) / rebuild_h;
    step_h = (1.0 + rebuild_rate * step_h) / failure_rate;
    total_h += step_h;
  }
  return total_h;
}

Campaign campaign_until_first_outage(std::uint64_t runs) {
  Campaign campaign = fixed_runs(std::numeric_limits<double>::infinity(), runs);
  campaign.measure_options.until_first_outage = true;
  return campaign;
}

TEST(Raid6, MeanTimeToDataLossMatchesBirthDeathChain) {
  // As reference case G06, but rebuilds take MTTF / 10, so that data loss is frequent.
  const std::string keys = "level: 6, rebuild: exponential(mean=100h), restore: 1h";
  const SimulatedTopology parallel =
      run_topology(disk_array_yaml(8, keys), campaign_until_first_outage(6000));
  expect_agrees(*parallel.service().time_to_first_outage_s, mttdl_h(8, 2, 1000, 100, 8) * kHour_s,
                "parallel");
  const SimulatedTopology serial = run_topology(
      disk_array_yaml(8, keys + ", rebuilds: one_at_a_time"), campaign_until_first_outage(6000));
  expect_agrees(*serial.service().time_to_first_outage_s, mttdl_h(8, 2, 1000, 100, 1) * kHour_s,
                "one at a time");
}

TEST(Raid1, ThreeWayMirrorToleratesTwoFailures) {
  const SimulatedTopology result =
      run_topology(disk_array_yaml(3, "level: 1, rebuild: exponential(mean=100h), restore: 1h"),
                   campaign_until_first_outage(6000));
  expect_agrees(*result.service().time_to_first_outage_s, mttdl_h(3, 2, 1000, 100, 3) * kHour_s,
                "three mirrors");
}

TEST(Raid, OutageLastsUntilTheRestoreCompletes) {
  // The mirror loses its data once per MTTDL. Disks are replaced instantly; a restore takes 50 h.
  const SimulatedTopology result =
      run_topology(disk_array_yaml(2, "level: 1, rebuild: exponential(mean=50h), restore: 50h"),
                   fixed_runs(20 * kYear_s, 4000));
  // A disk failure restarts the restore. At 2/1000 failures per hour, the mean time to complete 50
  // h without a failure is (exp(0.1) - 1) / 0.002 hours.
  expect_agrees(*result.service().outage_duration_s, (std::exp(0.1) - 1) / 0.002 * kHour_s,
                "length of a restore");
  ASSERT_FALSE(result.service().downtime_by_cut_set.empty());
  EXPECT_EQ(result.service().downtime_by_cut_set[0].names,
            std::vector<std::string>{"array: restore"});
}

TEST(Raid, PowerLossDoesNotDestroyData) {
  // Both disks lose power together every ten days: the array is down for an hour each time, and no
  // data is lost.
  const SimulatedTopology result = run_topology(
      "nines: 1\ndomains: {shelf: {failures: {power: {time_to_failure: 10d, time_to_repair: "
      "1h}}}}\n"
      "components:\n  users: {kind: client}\n"
      "  d-[1..2]: {kind: volume, domain: shelf, failures: {f: {time_to_failure: never, mttr: 1h, "
      "destroys_data: true}}}\n"
      "groups: {array: {policy: raid, level: 1, members: d-*, rebuild: 1d, restore: 9d}}\n"
      "services: {data: {from: users, through: array}}\n",
      fixed_runs(kYear_s, 200));
  EXPECT_NEAR(result.service().outage_duration_s->value, 3600.0, 1e-6);
  EXPECT_NEAR(result.service().outages_per_year.value, 36.0, 1e-9);
}

TEST(Raid, RebuildPausesWhileItsSourceDiskIsUnavailable) {
  // Disk 1 fails at 100 h and is replaced instantly. Disk 2 is unplugged from 110 h to 130 h, which
  // pauses the 24 h rebuild. The array therefore survives the loss of disk 2 only after 144 h.
  const auto yaml_with = [](const std::string& second_loss) {
    return "nines: 1\ncomponents:\n  users: {kind: client}\n"
           "  d-1: {kind: volume, failures: {f: {time_to_failure: 100h, time_to_repair: 0s, "
           "destroys_data: true}}}\n"
           "  d-2: {kind: volume, failures: {cable: {time_to_failure: 110h, time_to_repair: 20h}, "
           "f: {time_to_failure: " +
           second_loss +
           ", time_to_repair: 0s, destroys_data: true}}}\n"
           "groups: {array: {policy: raid, level: 1, members: [d-1, d-2], rebuild: 24h, restore: "
           "100h}}\nservices: {data: {from: users, through: array}}\n";
  };
  const Campaign campaign = fixed_runs(199 * kHour_s, 2);
  // Disk 2 does not age while it is unplugged, so 122 h of operation end at 142 h.
  EXPECT_NEAR(
      run_topology(yaml_with("122h"), campaign).service().outage_duration_s->value / kHour_s,
      (20 + 57) / 2.0, 1);
  EXPECT_NEAR(
      run_topology(yaml_with("125h"), campaign).service().outage_duration_s->value / kHour_s, 20.0,
      1e-6);
}

TEST(ErasureCode, DataLossRateMatchesBirthDeathChain) {
  // Six data fragments and three parity fragments, rebuilt in parallel.
  const std::string keys = "parity: 3, rebuild: exponential(mean=100h), restore: 1h";
  const auto solve_with = [](const std::string& array_keys) {
    return solve_exact(
        *compile(topology_from_yaml(disk_array_yaml(9, array_keys)), DistributionForm::memoryless),
        {});
  };
  const double expected_mttdl_h = mttdl_h(9, 3, 1000, 100, 9);
  const ExactSolution solution = solve_with(keys);
  EXPECT_NEAR(1.0 / *solution.groups.at(0).data_losses_per_s / kHour_s, expected_mttdl_h + 1.0,
              1e-6 * expected_mttdl_h);
  EXPECT_FALSE(solution.groups[0].lost_writes_per_s.has_value());
  // An erasure code with two parity fragments is equivalent to RAID-6.
  const std::string other_keys = ", rebuild: exponential(mean=100h), restore: 1h";
  EXPECT_EQ(solve_with("parity: 2" + other_keys).services[0].unavailability,
            solve_with("level: 6" + other_keys).services[0].unavailability);
}

}  // namespace
}  // namespace nines::test::raid_test
