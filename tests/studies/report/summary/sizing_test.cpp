// Tests what the commands say about purchases of hosts for virtual machines, and of disks.
#include <cmath>
#include <string>

#include "tests/support/program_json.hpp"
#include "tests/support/test_size.hpp"

namespace nines::test::sizing_test {
namespace {

nlohmann::json result_of(const char* command, const std::string& yaml, const char* options = "") {
  const CommandResult result = run_on_topology(command, yaml, std::string(options) + " --json");
  EXPECT_EQ(result.exit_code, 0) << result.stderr_text;
  return nlohmann::json::parse(result.stdout_text);
}

void expect_output(const CommandResult& result, const char* text) {
  const std::string output = result.stdout_text + result.stderr_text;
  EXPECT_NE(output.find(text), std::string::npos) << text << " in\n" << output;
}

/// Expects the interval to be within ±20 %, and `exact` within two of its half-widths.
void expect_rate(const nlohmann::json& estimate, double exact) {
  const double value = estimate["value"].get<double>();
  const double half_width = (estimate["high"].get<double>() - estimate["low"].get<double>()) / 2;
  EXPECT_NEAR(value, exact, 2.0 * half_width + 0.02 * exact);
  EXPECT_LT(half_width, 0.2 * value);
}

constexpr const char* kProxmox = R"(components:
  staff: {kind: client}
  sw-[1..2]: {part: switch-tor}
  pve-[1..4]: {part: server-x86, restart: 5min, room: {memory: 224GB, cpu: 96}}
  osd-[1..4]: {part: ssd, runs_on: {hosts: pve-*, moves: false}}
  vm:
    count: 40
    data_on: ceph
    runs_on:
      {hosts: pve-*, memory: 16GB, cpu: 4, evicted_after: 2min, start: 1min, scheduler: corosync}
links:
  access: {between: [staff, sw-*]}
  uplink-1: {between: [sw-1, pve-*]}
  uplink-2: {between: [sw-2, pve-*]}
groups:
  corosync: {policy: quorum, members: pve-*, election: none}
  ceph: {policy: pool, members: osd-*, replicas: 3, rebuild: 2h}
services: {office: {through: vm, downtime_cost: 2000 EUR/h}}
)";

TEST(VirtualMachines, TheSummarySaysHowFullTheHostsAreAndHowManyMachinesAHostTakesDown) {
  const CommandResult run = run_on_topology("run", kProxmox, "--runs 500");
  expect_output(run, "memory of pve-*: 71 % (95 % without pve-1)");
  expect_output(run, "for each guest");
  const nlohmann::json spof = result_of("spof", kProxmox)["services"]["office"];
  EXPECT_TRUE(spof.at("single_points").empty()) << spof;
  ASSERT_EQ(spof["pauses"].size(), 4U);
  EXPECT_EQ(spof["pauses"][0]["guests_down"], 10);
  EXPECT_NEAR(spof["pauses"][0]["length_s"].get<double>(), 180.0, 1e-6);
}

constexpr const char* kFullHosts = R"(components:
  h-[1..4]: {mttf: 1y, time_to_repair: 10h, room: {components: 12}}
  vm: {count: 40, runs_on: {hosts: h-*, evicted_after: 2min, start: 1min}}
services: {s: {through: vm}}
objectives: {rto: 1h}
)";

TEST(VirtualMachines, TheRtoAndTheIncidentsAreThoseOfTheMachineThatIsHitWorst) {
  const nlohmann::json result = result_of("run", kFullHosts);
  const nlohmann::json& service = result["services"]["s"];
  // Six machines are down for 3 min, and four for the repair and a start.
  const double downtime_s = 4 * (6 * 180.0 + 4 * 36'060.0) / 40;
  EXPECT_NEAR(service["downtime_per_year_s"]["value"].get<double>(), downtime_s, 0.03 * downtime_s);
  for (const nlohmann::json& incident : service["incidents"]) {
    if (incident["events"][0]["count"] != 1) continue;
    EXPECT_NEAR(incident["outage_s"]["p50"].get<double>(), 36'060.0, 1'500.0);
    EXPECT_NEAR(incident["guests_down"].get<double>(), 10.0, 0.3);
  }
  expect_output(run_on_topology("run", kFullHosts), "MISSED on h-*");
  expect_output(run_on_topology("spof", kFullHosts), "4 of 40 guests find no room");
  expect_output(run_on_topology("solve", kFullHosts, "--memoryless"), "only nines run follows");
}

TEST(Terabytes, ACephClusterSaysWhatItHoldsAndWhetherItCanRebuild) {
  const auto cluster = [](int nodes) {
    return fmt::format(R"(domains: {{"rack-[1..3]": {{part: rack}}}}
components:
  osd-[1..{}]: {{part: server-x86, disk_size: 40TB, domain: {{spread: rack-*}}}}
groups: {{ceph: {{policy: pool, members: osd-*, replicas: 3, data: 72TB, rebuild: 8h}}}}
services: {{volumes: {{through: ceph, workload: {{reads: 10500/s, writes: 4500/s}}}}}}
)",
                       nodes);
  };
  expect_output(
      run_on_topology("run", cluster(9), "--runs 100"),
      "ceph: 60 % of 120 TB usable (90 % without osd-1); fullest disk then up to 104 %; no\n"
      "                rebuild without rack-1");
  expect_output(run_on_topology("validate", cluster(3)),
                "'ceph' holds 72 TB, but stops at 95 % of its usable 40 TB");
}

TEST(Terabytes, AFileServerRebuildsAtItsRate) {
  const auto server = [](const char* rebuild) {
    return fmt::format(R"(components:
  disk-[1..12]:
    disk_size: 18TB
    failures: {{dead: {{afr: 1.4 %, mttr: 24h, destroys_data: true}}}}
  server: {{part: server-x86, data: 100TB, data_on: tank}}
groups:
  tank: {{policy: raid, parity: 2, set_size: 6, members: disk-*, rebuild: {}, restore: 5d}}
services: {{share: {{through: server}}}}
)",
                       rebuild);
  };
  const nlohmann::json by_rate = result_of("run", server("100MB/s"));
  EXPECT_EQ(by_rate["groups"], result_of("run", server("50h"))["groups"]);
  EXPECT_DOUBLE_EQ(by_rate["fill"][0]["today"]["all_working"]["share"].get<double>(), 100.0 / 144);
}

constexpr const char* kHyperConverged = R"(domains:
  site: {failures: {fire: {mttf: 50y, mttr: 3d, destroys_data: true}}}
components:
  h-[1..4]: {domain: site, mttf: 1y, mttr: 8h, room: {memory: 256GB}}
  osd-[1..12]: {part: ssd, disk_size: 8TB, runs_on: {hosts: h-*, moves: false, start: 30s}}
  vm: {count: 40, data: 250GB, data_on: ceph, runs_on: {hosts: h-*, memory: 16GB, start: 1min}}
  db-[1..2]: {data: 2TB, data_on: ceph, runs_on: {hosts: h-*}}
  vault: {kind: storage}
groups:
  ceph: {policy: pool, members: osd-*, replicas: 3, rebuild: 100MB/s}
  db:
    {policy: primary_replica, members: db-*, replication: {mode: synchronous},
     backup: {every: 1d, restore: 4h, by: vault}}
services: {office: {through: vm}, shop: {through: db, workload: {writes: 5/s}}}
costs: {lifetime: 5y}
)";

TEST(HyperConverged, ADatabaseWithABackupDoesNotShareTheLossOfTheGuestsOnItsPool) {
  const nlohmann::json services = result_of("run", kHyperConverged, "--runs 200")["services"];
  EXPECT_EQ(services["shop"]["data_groups"], nlohmann::json({"db"}));
  EXPECT_EQ(services["office"]["data_groups"], nlohmann::json({"ceph"}));
}

TEST(HyperConverged, AHostIsRemovedWithItsDisks) {
  const CommandResult run =
      run_on_topology("run", kHyperConverged, "--runs 10 --without h-4 --details");
  expect_output(run, "ceph: 58 % of 24 TB usable");
  expect_output(run, "memory of h-*: 83 %");
}

TEST(HyperConverged, APoolThatFillsUpIsAnnounced) {
  // 4 TB and 10 TB that double every year pass 95 % of 32 TB after 1.4 years.
  expect_output(run_on_topology("validate", kHyperConverged, "--set 'vm.growth=100 %/y'"),
                "'ceph' is full in month 17");
}

TEST(HyperConverged, ARollingRebootWaitsForTheDisksOfEachHost) {
  const nlohmann::json result = result_of("run", R"(components:
  h-[1..4]: {}
  osd-[1..12]: {runs_on: {hosts: h-*, moves: false, start: 30s}}
groups: {ceph: {policy: pool, members: osd-*, replicas: 3, rebuild: 1h}}
services: {s: {through: ceph}}
maintenance: {patch: {of: h-*, when: {every: 30d}, takes: 15min}}
)",
                                          "--runs 2");
  EXPECT_EQ(result["services"]["s"]["downtime_per_year_s"]["value"], 0.0);
}

TEST(VirtualMachines, AHigherPriorityTakesNoRoomFromGuestsThatRun) {
  expect_output(run_on_topology("validate", R"(components:
  h-[1..3]: {mttf: 1y, mttr: 8h, room: {components: 16}}
  prod: {count: 18, runs_on: {hosts: h-*, priority: 10}}
  dev: {count: 24, runs_on: {hosts: h-*}}
services: {p: {through: prod}, d: {through: dev}}
)"),
                "if 'h-1' fails, 2 of the 18 guests of 'prod' find no room");
}

TEST(Terabytes, AHostThatStopsAnArrayOnlyDuringARebuildIsNotBlamedAlone) {
  expect_output(run_on_topology("run", R"(components:
  host-[1..3]: {mttf: 30d, mttr: 1min}
  disk-[1..3]:
    failures: {dead: {mttf: 1y, mttr: 1min, destroys_data: true}}
    runs_on: {hosts: host-*, moves: false}
groups: {array: {policy: raid, parity: 1, members: disk-*, rebuild: 1d, restore: 1s}}
services: {s: {through: array}}
)",
                                "--runs 1000"),
                "any one of the 3 host-* while array rebuilds");
}

nlohmann::json losses_of_144_disks(const std::string& group, const char* repair) {
  return result_of("run", fmt::format(R"(domains: {{"host-[1..12]": {{}}}}
components:
  osd-[1..144]:
    domain: {{spread: host-*}}
    failures: {{dead: {{afr: 2 %, time_to_repair: {}, destroys_data: true}}}}
groups: {{store: {{members: osd-*, {}}}}}
services: {{s: {{through: store}}}}
)",
                                      repair, group))["groups"]["store"]["data_losses_per_year"];
}

// With m tolerated losses, each set of m + 1 disks that share data loses it at the rate
// (m + 1) λ^(m + 1) T^m, where T is the time without the pieces.
TEST(LargeClusters, LoseDataAsOftenAsTheirSetsOfDisksWithCommonDataSay) {
  const std::string pool = "policy: pool, evicted_after: 0s, rebuild: 24h, ";
  expect_rate(losses_of_144_disks(pool + "replicas: 3, shards: 4096", "3d"), 7.6e-7);
  if (!quick_or_long(false, true)) return;
  expect_rate(losses_of_144_disks(pool + "parity: 2, set_size: 6, shards: 2048", "3d"), 7.2e-6);
  expect_rate(losses_of_144_disks(pool + "parity: 3, set_size: 11, shards: 1024", "1h"), 4.6e-9);
  const double rate_per_year = -std::log(0.98);
  expect_rate(
      losses_of_144_disks("policy: raid, parity: 4, set_size: 12, rebuild: 2d, restore: 7d", "2d"),
      12 * 792 * 5 * std::pow(rate_per_year, 5) * std::pow(4.0 / 365, 4));
}

}  // namespace
}  // namespace nines::test::sizing_test
