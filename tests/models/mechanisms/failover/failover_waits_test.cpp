// Tests what ends the wait for a failover: fencing with a quorum, and a dependency that returns.
#include <string>
#include <vector>

#include <fmt/format.h>

#include "studies/teaching/playback/tracer.hpp"
#include "tests/models/mechanisms/failover/failover_scenario.hpp"

namespace nines::test::failover_waits_test {
namespace {

/// From 100 s to 900 s, n-1 is cut off from its two peers. The users reach all three.
std::string cut_off_from_peers(const std::string& node_keys, const std::string& group_keys,
                               const std::string& more_groups = "") {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  n-[1..3]: {{kind: node{}}}\n"
      "  pdu-[1..2]: {{kind: node}}\n  sw-[1..2]: {{kind: switch}}\n"
      "links:\n  up: {{between: [users, sw-*]}}\n  trunk: {{between: [sw-1, sw-2]}}\n"
      "  l-1: {{between: [sw-1, n-1]}}\n  l-2: {{between: [sw-2, n-2]}}\n"
      "  l-3: {{between: [sw-2, n-3]}}\n"
      "groups:\n  g: {{policy: active_standby, members: n-*, fencing: true, failover: 30s, "
      "detection: {{heartbeat: {{misses: 3}}}}, {}}}\n{}"
      "services: {{s: {{from: users, through: g}}}}\n"
      "faults: [{{of: trunk, when: {{at: 100s}}, for: 800s}}, "
      "{{of: pdu-2, when: {{at: 10s}}, for: 1h}}]\n",
      node_keys, group_keys, more_groups);
}

TEST(FencingWithQuorum, TheMajorityFencesAnActiveMemberThatClientsStillReach) {
  for (const char* node_keys : {"", ", fenced_by: pdu-1"}) {
    FailoverScenario run(cut_off_from_peers(node_keys, "quorum: true"));
    EXPECT_FALSE(run.at(131).is_up()) << node_keys;
    EXPECT_EQ(run.at(134).active(), "n-2") << node_keys;
    EXPECT_TRUE(run.is_up()) << node_keys;
  }
}

TEST(FencingWithQuorum, AnOperatorConfirmsTheFencingOfAMemberThatHasSteppedDown) {
  FailoverScenario run(
      cut_off_from_peers(", fenced_by: pdu-2", "quorum: true, manual_failover: 100s"));
  EXPECT_FALSE(run.at(231).is_up());
  EXPECT_EQ(run.at(234).active(), "n-2");
}

TEST(FencingWithQuorum, AMemberThatGoesOnWithoutAQuorumStillFencesItsPeers) {
  FailoverScenario run(cut_off_from_peers("", "quorum: true, goes_on: true"));
  EXPECT_EQ(run.at(500).active(), "n-1");
  EXPECT_TRUE(run.is_up());
}

TEST(FencingWithQuorum, ARoleLeavesTheMinorityOfADynamicQuorum) {
  FailoverScenario run(cut_off_from_peers(
      "", "depends_on: cluster",
      "  cluster: {policy: quorum, members: n-*, election: none, dynamic_quorum: windows}\n"));
  EXPECT_EQ(run.at(134).active(), "n-2");
  EXPECT_TRUE(run.is_up());
}

TEST(FenceWaitTrace, ShowsTheDetectionBeforeTheWaitAndTheFencingAfterIt) {
  const auto system = compile(topology_from_yaml(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  pdu: {kind: node}\n"
      "  n-[1..2]: {kind: node, fenced_by: pdu}\n"
      "groups: {g: {policy: active_standby, members: n-*, detection: {heartbeat: {misses: 3}}, "
      "fencing: true}}\nservices: {s: {from: users, through: g}}\n"
      "faults: [{of: pdu, when: {at: 50s}, for: 450s}, {of: n-1, when: {at: 100s}, for: 1h}]\n"));
  std::vector<double> detected_at_s;
  std::vector<double> fenced_at_s;
  Tracer tracer(*system, [&](const TraceLine& line) {
    if (line.sentence.pattern().starts_with("{} detects")) detected_at_s.push_back(line.t_s);
    if (line.sentence.pattern().starts_with("{} is fenced")) fenced_at_s.push_back(line.t_s);
  });
  Simulator simulator(*system->model, {}, {&tracer}, &tracer);
  simulator.begin_run(0);
  simulator.advance(1000);
  ASSERT_EQ(detected_at_s.size(), 1U);
  EXPECT_NEAR(detected_at_s[0], 102.5, 0.5);
  EXPECT_EQ(fenced_at_s, std::vector{500.0});
}

/// n-1 fails at 100 s, while the orchestrator is down. The orchestrator returns at 600 s.
std::string orchestrated_pair(const char* automatic, int member_down_s) {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  n-[1..2]: {{kind: node}}\n"
      "  manager: {{kind: node}}\n"
      "groups: {{g: {{policy: active_standby, members: n-*, automatic: {}, "
      "manual_failover: 600s, failover_depends_on: manager}}}}\n"
      "services: {{s: {{from: users, through: g}}}}\n"
      "faults: [{{of: manager, when: {{at: 50s}}, for: 550s}}, "
      "{{of: n-1, when: {{at: 100s}}, for: {}s}}]\n",
      automatic, member_down_s);
}

TEST(FailoverDependencyReturns, WithoutRestartingAManualFailoverThatIsStillNeeded) {
  FailoverScenario run(orchestrated_pair("0 %", 5000));
  EXPECT_FALSE(run.at(699).is_up());
  EXPECT_EQ(run.at(701).active(), "n-2");
  EXPECT_EQ(FailoverScenario(orchestrated_pair("0 %", 550)).at(651).active(), "n-1");
}

TEST(FailoverDependencyReturns, AndTheFailoverIsAutomaticWithTheGivenProbability) {
  const auto system = compile(topology_from_yaml(orchestrated_pair("50 %", 5000)));
  Simulator simulator(*system->model, {});
  int automatic = 0;
  for (unsigned run = 0; run < 400; ++run) {
    simulator.begin_run(run);
    simulator.advance(601);
    automatic += simulator.value(system->services[0].available) ? 1 : 0;
  }
  EXPECT_NEAR(automatic, 200, 40);  // four standard deviations
}

}  // namespace
}  // namespace nines::test::failover_waits_test
