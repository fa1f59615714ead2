// Tests fence devices (`fenced_by`): no standby takes over until the active member is fenced.
#include <string>

#include <fmt/format.h>

#include "studies/simulation/estimate/single_failures.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/mechanisms/failover/failover_scenario.hpp"

namespace nines::test::fence_devices_test {
namespace {

/// Detection takes 2 to 3 s, and the failover another 10 s.
std::string pair_with_devices(const std::string& fenced_by, const std::string& faults,
                              const std::string& group_keys = "") {
  return fmt::format(
      "nines: 1\ndomains: {{\"feed-[1..2]\": {{}}}}\ncomponents:\n  users: {{kind: client}}\n"
      "  n-[1..2]: {{kind: node, domain: {{spread: feed-*}}, fenced_by: {}}}\n"
      "  pdu-[1..2]: {{kind: node}}\n"
      "groups: {{g: {{policy: active_standby, members: n-*, detection: {{heartbeat: {{misses: "
      "3}}}}, "
      "fencing: true, failover: 10s{}}}}}\nservices: {{s: {{from: users, through: g}}}}\n"
      "faults: [{}]\n",
      fenced_by, group_keys, faults);
}
std::string down(const char* target, int at_s, int for_s) {
  return fmt::format("{{of: {}, when: {{at: {}s}}, for: {}s}}, ", target, at_s, for_s);
}

TEST(FenceDevice, ThatSharesTheHostsPowerBlocksTheFailoverUntilThePowerReturns) {
  FailoverScenario run(pair_with_devices("{spread: feed-*}", down("feed-1", 100, 900)));
  EXPECT_EQ(run.at(999).phase(), "fencing");
  EXPECT_FALSE(run.is_up());
  EXPECT_EQ(run.at(1001).active(), "n-1");
  EXPECT_TRUE(run.is_up());
  // The device does its job if only the host fails, or only the standby's device is dead.
  FailoverScenario crash(
      pair_with_devices("{spread: pdu-*}", down("n-1", 100, 900) + down("pdu-2", 50, 900)));
  EXPECT_EQ(crash.at(114).active(), "n-2");
}

TEST(FenceDevice, CompletesTheFailoverWhenItReturns) {
  FailoverScenario run(pair_with_devices("pdu-1", down("pdu-1", 50, 450) + down("n-1", 100, 900)));
  EXPECT_FALSE(run.at(509).is_up());
  EXPECT_EQ(run.at(511).active(), "n-2");
}

TEST(FenceDevice, EachDeadLevelCostsTheFenceTimeout) {
  const std::string levels = "[{spread: feed-*}, pdu-1, pdu-2]";
  FailoverScenario second(pair_with_devices(levels, down("feed-1", 100, 900)));
  EXPECT_FALSE(second.at(171).is_up());
  EXPECT_TRUE(second.at(174).is_up());
  FailoverScenario third(pair_with_devices(
      levels, down("feed-1", 100, 900) + down("pdu-1", 50, 900), ", fence_timeout: 20s"));
  EXPECT_FALSE(third.at(151).is_up());
  EXPECT_TRUE(third.at(154).is_up());
}

TEST(FenceDevice, ALevelMayNeedSeveralDevices) {
  FailoverScenario run(
      pair_with_devices("{all: pdu-*}", down("pdu-2", 50, 900) + down("n-1", 100, 900)));
  EXPECT_FALSE(run.at(900).is_up());
}

TEST(FenceDevice, IsReplacedByAnOperatorsConfirmation) {
  for (const char* keys :
       {", manual_failover: 300s", ", manual_failover: 300s, failover_to: {manual: n-2}"}) {
    FailoverScenario run(pair_with_devices("{spread: feed-*}", down("feed-1", 100, 900), keys));
    EXPECT_FALSE(run.at(411).is_up()) << keys;
    EXPECT_EQ(run.at(414).active(), "n-2") << keys;
  }
}

TEST(FenceDevice, IsNotNeededIfOnlyTheProcessExits) {
  std::string text = pair_with_devices(
      "pdu-1", down("pdu-1", 50, 900) + "{of: n-1, effect: crash, when: {at: 100s}, for: 900s}");
  text.replace(text.find("misses: 3"), 9, "process_ends: 5s");
  EXPECT_EQ(FailoverScenario(text).at(116).active(), "n-2");
}

TEST(FenceDevice, MayBeTheHostOfAVirtualMachine) {
  const auto after = [](const std::string& fault) {
    return FailoverScenario(
               "nines: 1\ncomponents:\n  users: {kind: client}\n  h-[1..2]: {kind: node}\n"
               "  vm-[1..2]: {kind: node, runs_on: {hosts: h-*, moves: false}, "
               "fenced_by: {spread: h-*}}\n"
               "groups: {g: {policy: active_standby, members: vm-*, detection: heartbeat, "
               "fencing: true}}\nservices: {s: {from: users, through: g}}\nfaults: [" +
               fault + "]\n")
        .at(500)
        .is_up();
  };
  EXPECT_TRUE(after(down("vm-1", 100, 900)));
  EXPECT_FALSE(after(down("h-1", 100, 900)));
}

/// Each site has one member and its fence device. The users reach both sites.
std::string stretched_pair(const std::string& faults) {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n  sw-[1..2]: {kind: switch}\n"
         "  n-[1..2]: {kind: node, restart: 30s, fenced_by: {spread: bmc-*}}\n"
         "  bmc-[1..2]: {kind: node}\n"
         "links:\n  up: {between: [users, sw-*]}\n  trunk: {between: [sw-1, sw-2]}\n"
         "  l-1: {between: [sw-1, n-1]}\n  l-2: {between: [sw-2, n-2]}\n"
         "  m-1: {between: [sw-1, bmc-1]}\n  m-2: {between: [sw-2, bmc-2]}\n"
         "groups: {g: {policy: active_standby, members: n-*, detection: heartbeat, fencing: true, "
         "manual_failover: 300s}}\nservices: {s: {from: users, through: g}}\nfaults: [" +
         faults + "]\n";
}

TEST(FenceDevice, MustBeWithinReachOfTheStandby) {
  FailoverScenario partition(stretched_pair(down("trunk", 100, 900)));
  EXPECT_EQ(partition.at(900).active(), "n-1");  // neither side can fence; no operator is needed
  EXPECT_TRUE(partition.is_up());
  EXPECT_EQ(partition.at(1001).phase(), "");
  FailoverScenario cable(stretched_pair(down("l-1", 100, 900)));
  EXPECT_EQ(cable.at(110).active(), "n-2");
  FailoverScenario site(stretched_pair(down("sw-1", 100, 900)));
  EXPECT_FALSE(site.at(400).is_up());
  EXPECT_EQ(site.at(410).active(), "n-2");
}

std::string failing_members(const std::string& member_keys, const std::string& device) {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n"
         "  n-[1..2]: {kind: node, failures: {f: {mttf: 100h, mttr: 4h}}" +
         member_keys + "}\n" + device +
         "groups: {g: {policy: active_standby, members: n-*, detection: heartbeat, fencing: "
         "true}}\n"
         "services: {s: {from: users, through: g}}\n";
}

TEST(FenceDevice, ThatNeverFailsChangesNothing) {
  EXPECT_NEAR(markov_unavailability(failing_members(", fenced_by: pdu", "  pdu: {kind: node}\n")),
              markov_unavailability(failing_members("", "")), 1e-12);
}

TEST(FenceDevice, AddsTheDowntimeOfTheClosedForm) {
  // Only n-1 fails. With probability 0.1 its device is down too, and the outage lasts until the
  // first of the two repairs: 2 h on average, once in a cycle of 104 h. Detection takes 6.35 s.
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-2: {kind: node}\n"
      "  n-1: {kind: node, fenced_by: pdu, failures: {f: {mttf: 100h, mttr: 4h}}}\n"
      "  pdu: {kind: node, failures: {f: {mttf: 36h, mttr: 4h}}}\n"
      "groups: {g: {policy: active_standby, members: [n-1, n-2], detection: heartbeat, "
      "fencing: true, failback: automatic}}\nservices: {s: {from: users, through: g}}\n";
  const double expected = (0.1 * 2.0 + 6.35 / kHour_s) / 104;
  EXPECT_NEAR(markov_unavailability(text), expected, 1e-3 * expected);
  expect_agrees(run_topology(text, one_year_steady_state_campaign(quick_or_long(400U, 1600U)))
                    .service()
                    .downtime_per_year_s,
                expected * kYear_s, "simulation");
}

TEST(FenceDevice, MakesTheSharedPowerFeedASinglePointOfFailure) {
  std::string text = pair_with_devices("{spread: feed-*}", down("feed-1", 100, 900));
  text.replace(text.find("{}"), 2, "{failures: {cut: {mttf: 2y, mttr: 1h}}}");
  const LazilyCompiledTopology topology(topology_from_yaml(text));
  const SingleFailureEffects effects = simulate_single_failures(topology).front();
  ASSERT_EQ(effects.spofs.size(), 1U);
  EXPECT_TRUE(effects.spofs.front().name.ends_with("feed-1"));
}

}  // namespace
}  // namespace nines::test::fence_devices_test
