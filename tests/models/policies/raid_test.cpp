// Tests RAID and erasure-coded groups against birth-death chains from the literature.
#include <cmath>
#include <limits>
#include <set>

#include <fmt/format.h>

#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"
#include "topologies/compiling/symmetry.hpp"
#include "topologies/structure/structural_analysis.hpp"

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
  EXPECT_EQ(keys_of(result.service().downtime_by_cut_set[0].causes),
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
  EXPECT_NEAR(run_topology(yaml_with("122h"), campaign).service().unavailability.value * 199,
              20 + 57, 1);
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

ExactSolution solve_lumped(const std::string& yaml) {
  const Topology topology = topology_from_yaml(yaml);
  const auto system = compile(topology, DistributionForm::memoryless);
  ExactSolverOptions options;
  options.interchangeable_sets = find_interchangeable_components(topology, *system);
  return solve_exact(*system, options);
}

double data_losses_per_h(const std::string& yaml) {
  return *solve_lumped(yaml).groups.at(0).data_losses_per_s * kHour_s;
}

TEST(StripedRaid, DataLossRateIsTheSumOverItsSets) {
  // Rebuilds are short, so that the sets are almost always healthy and lose data independently.
  const auto rate = [](int disks, const std::string& level) {
    return data_losses_per_h(
        disk_array_yaml(disks, level + ", rebuild: exponential(mean=1h), restore: 1min"));
  };
  EXPECT_NEAR(rate(8, "level: 10") * mttdl_h(2, 1, 1000, 1, 2), 4.0, 1e-3);
  EXPECT_NEAR(rate(6, "level: 10, set_size: 3") * mttdl_h(3, 2, 1000, 1, 3), 2.0, 1e-3);
  EXPECT_NEAR(rate(9, "level: 50, set_size: 3") * mttdl_h(3, 1, 1000, 1, 3), 3.0, 1e-3);
  EXPECT_NEAR(rate(10, "level: 60, set_size: 5") * mttdl_h(5, 2, 1000, 1, 5), 2.0, 1e-3);
}

TEST(StripedRaid, RebuildReadsOnlyTheDisksOfItsOwnSet) {
  const std::string keys =
      ", rebuild: exponential(mean=1s), restore: 1s, disk_size: 16TB, read_errors: 1e-15";
  const double errors_per_disk = 16e12 * 8 * 1e-15;
  EXPECT_NEAR(data_losses_per_h(disk_array_yaml(6, "level: 10" + keys)),
              6 / 1000.0 * -std::expm1(-errors_per_disk), 1e-7);
  EXPECT_NEAR(data_losses_per_h(disk_array_yaml(6, "level: 50, set_size: 3" + keys)),
              6 / 1000.0 * -std::expm1(-2 * errors_per_disk), 1e-7);
}

TEST(StripedRaid, SimulationMatchesTheExactSolutionWithACrewAndSerialRebuilds) {
  const std::string yaml =
      disk_array_yaml(4,
                      "level: 10, rebuilds: one_at_a_time, rebuild: exponential(mean=80h), "
                      "restore: exponential(mean=20h)",
                      "mttf: 1000h", "mttr: 30h, repair: {crew: ops}") +
      "crews: {ops: {size: 1}}\n";
  expect_agrees(run_topology(yaml, one_year_steady_state_campaign(4000)).service().unavailability,
                solve_lumped(yaml).services[0].unavailability, "unavailability");
}

TEST(StripedRaid, RareEventSamplingFindsReadErrorLossesQuickly) {
  const std::string yaml = disk_array_yaml(
      12, "level: 10, rebuild: 36h, restore: 1h, disk_size: 16TB, read_errors: 1e-15", "mttf: 50y",
      "time_to_repair: 24h");
  Campaign campaign = fixed_runs(kYear_s, 10'000);
  campaign.effort = Effort::thorough;
  const SimulatedTopology result = run_topology(yaml, campaign);
  const double expected_per_year = 12 / 50.0 * -std::expm1(-16e12 * 8 * 1e-15);
  EXPECT_NEAR(result.service().outages_per_year.value, expected_per_year, 0.15 * expected_per_year);
  ASSERT_TRUE(result.outcome.rare_event_summary);
  EXPECT_LT(result.outcome.rare_event_summary->runs, 60'000U);
}

/// Six disks that are each unreachable or unplugged for about 1 % of the time, and never erased.
std::string unplugged_mirrors_yaml(const std::string& disk_failure, const std::string& service_keys,
                                   const std::string& links) {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  d-[1..6]: {{kind: volume, failures: "
      "{{{}f: {{time_to_failure: never, mttr: 1h, destroys_data: true}}}}}}\n"
      "groups: {{array: {{policy: raid, level: 10, members: d-*, rebuild: 1h, restore: 1h}}}}\n"
      "services: {{data: {{from: users, through: array{}}}}}\n{}",
      disk_failure, service_keys, links);
}

TEST(StripedRaid, IsDownExactlyWhenBothDisksOfOneMirrorAreUnavailable) {
  const std::string mode = "cable: {mttf: 99h, mttr: 1h}";
  const std::string links = "links: {sas: {between: [users, d-*], failures: {" + mode + "}}}\n";
  const double expected = 1 - std::pow(1 - 0.01 * 0.01, 3);
  const char* const reads = ", workload: {reads: 10/s}";  // so no disk misses a write
  for (const std::string& yaml :
       {unplugged_mirrors_yaml(mode + ", ", reads, ""), unplugged_mirrors_yaml("", reads, links),
        unplugged_mirrors_yaml("", "", links)})
    EXPECT_NEAR(solve_lumped(yaml).services[0].unavailability, expected, 1e-10) << yaml;
}

TEST(RaidMirror, WaitsForTheDiskThatTookTheLatestWrites) {
  const std::string yaml = R"(nines: 1
components:
  d-[1..2]:
    failures: {cable: {mttf: 99h, mttr: 1h}, f: {mttf: never, mttr: 1h, destroys_data: true}}
groups: {array: {policy: raid, level: 1, members: d-*, rebuild: 1h, restore: 1h}}
services: {data: {through: array}}
)";
  // Only the failure of the one current disk begins an outage, which ends with its repair. The
  // other disk is then still away with the probability `away`, which solves a two-state chain.
  const double rate = 1.0 / 99;
  const double away = (1.0 + rate) / (2.0 + rate);
  const double down = 1.0;
  const double one_up = down / rate;
  const double both_up = (one_up + (1.0 - away) * down) / (2.0 * rate);
  EXPECT_NEAR(solve_lumped(yaml).services[0].unavailability, down / (down + one_up + both_up),
              1e-10);
}

TEST(StripedRaid, CutSetsAreTheMirrors) {
  const StructuralAnalysis analysis =
      analyse_structure(topology_from_yaml(disk_array_yaml(6, "level: 10, rebuild: 1h, restore: 1h",
                                                           "mttf: 99h", "mttr: 1h")),
                        0, {});
  std::set<std::string> cuts;
  for (const auto& cut : analysis.cut_sets.sets) {
    std::string names;
    for (const auto event : cut) names += analysis.basic_events[event].name + " ";
    cuts.insert(names);
  }
  EXPECT_EQ(cuts, (std::set<std::string>{"d-1 d-2 ", "d-3 d-4 ", "d-5 d-6 "}));
}

TEST(StripedRaid, RejectsIncompleteSets) {
  const auto error_for = [](int disks, const std::string& level) {
    const LoadResult loaded = load_topology(
        "test.yaml", disk_array_yaml(disks, level + ", rebuild: 1h, restore: 1h"), "");
    return loaded.errors.size() == 1 ? loaded.errors[0].message : "not exactly one error";
  };
  EXPECT_EQ(error_for(7, "level: 10"), "RAID-10 needs a multiple of 2 disks; group 'array' has 7");
  EXPECT_EQ(error_for(2, "level: 10"), "RAID-10 needs at least 4 disks; group 'array' has 2");
  EXPECT_EQ(error_for(8, "level: 50"),
            "RAID-50 needs 'set_size', the number of disks in each parity set");
  EXPECT_EQ(error_for(9, "level: 60, set_size: 3"), "'set_size' is 3; expected 4 or more");
  EXPECT_EQ(error_for(8, "level: 10, min_healthy: 3"),
            "'min_healthy' is 3, but it applies to each set of 2 disks");
  EXPECT_EQ(error_for(8, "level: 6, set_size: 4"),
            "'set_size' has no effect: only levels 10, 50 and 60 have several sets");
}

}  // namespace
}  // namespace nines::test::raid_test
