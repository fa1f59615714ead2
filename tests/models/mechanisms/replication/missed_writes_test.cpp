// Tests stale reads from members of a leaderless group that missed writes while down or cut off.
#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/replica_fixtures.hpp"

namespace nines::test::missed_writes_test {
namespace {

/// Returns the YAML of a leaderless quorum group that serves 300 reads/s and 10 writes/s.
std::string leaderless_yaml(int members, const std::string& group_keys, const std::string& faults) {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  users: {{kind: client}}\n"
      "  n-[1..{}]: {{kind: node}}\n"
      "groups: {{g: {{policy: quorum, members: n-*, election: none, {}}}}}\n"
      "services: {{s: {{from: users, through: g, workload: {{reads: 300/s, writes: 10/s}}}}}}\n"
      "faults:\n{}",
      members, group_keys, faults);
}

double simulate_stale_read_count(const std::string& yaml) {
  return rescale_to_one_run(
             *run_topology(yaml, fixed_runs(1'000.0, 1)).service().stale_reads_per_year, 1'000.0)
      .value;
}

TEST(MissedWrites, ReadsAreStaleUntilTheMemberCatchesUp) {
  const std::string quorum_of_one = "write_quorum: 1, read_quorum: 1, replication: {catch_up: 20s}";
  // A third of the reads go to the member that has just returned.
  EXPECT_NEAR(simulate_stale_read_count(
                  leaderless_yaml(3, quorum_of_one, scripted_fault_yaml("n-2", 100, 50))),
              300 * 20 / 3.0, 1e-6);
  // If the member goes down again before it has caught up, the catch-up starts over.
  EXPECT_NEAR(simulate_stale_read_count(leaderless_yaml(
                  3, quorum_of_one,
                  scripted_fault_yaml("n-2", 100, 50) + scripted_fault_yaml("n-2", 160, 10))),
              300 * (10 + 20) / 3.0, 1e-6);
  // No writes are accepted while both members are down, so n-1 returns with none missing.
  EXPECT_NEAR(simulate_stale_read_count(leaderless_yaml(
                  2, quorum_of_one,
                  scripted_fault_yaml("n-2", 90, 70) + scripted_fault_yaml("n-1", 100, 50))),
              300 * 20 / 2.0, 1e-6);
}

TEST(MissedWrites, CatchUpWaitsForAntiEntropyRepairOnceHintsExpire) {
  const std::string quorum_of_one =
      "write_quorum: 1, read_quorum: 1, replication: {catch_up: 20s, hint_window: 40s, repair: "
      "100s}";
  EXPECT_NEAR(simulate_stale_read_count(
                  leaderless_yaml(3, quorum_of_one, scripted_fault_yaml("n-2", 100, 30))),
              300 * 20 / 3.0, 1e-6);
  EXPECT_NEAR(simulate_stale_read_count(
                  leaderless_yaml(3, quorum_of_one, scripted_fault_yaml("n-2", 100, 50))),
              300 * 100 / 3.0, 1e-6);
  // A later absence within the hint window needs only the normal catch-up again.
  EXPECT_NEAR(simulate_stale_read_count(leaderless_yaml(
                  3, quorum_of_one,
                  scripted_fault_yaml("n-2", 100, 50) + scripted_fault_yaml("n-2", 400, 30))),
              300 * (100 + 20) / 3.0, 1e-6);
}

TEST(MissedWrites, ReadIsStaleOnlyIfTheWholeReadQuorumIsStale) {
  // Two of four members are stale. Only one of the six possible read quorums consists of those two.
  const std::string quorum_of_two = "write_quorum: 2, read_quorum: 2, replication: {catch_up: 20s}";
  EXPECT_NEAR(simulate_stale_read_count(leaderless_yaml(
                  4, quorum_of_two,
                  scripted_fault_yaml("n-1", 100, 50) + scripted_fault_yaml("n-2", 100, 50))),
              300 * 20 / 6.0, 1e-6);
  EXPECT_NEAR(simulate_stale_read_count(
                  leaderless_yaml(4, quorum_of_two, scripted_fault_yaml("n-1", 100, 50))),
              0.0, 1e-6);
}

TEST(MissedWrites, EachSideOfAPartitionMissesTheOtherSidesWrites) {
  // Both sides accept writes, so all reads are stale for the 50 s partition and the 20 s catch-up.
  const std::string yaml =
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  sw-[1..2]: {kind: switch}\n"
      "  n-[1..2]: {kind: node}\n"
      "links:\n"
      "  u: {between: [users, sw-1]}\n  v: {between: [users, sw-2]}\n"
      "  a: {between: [sw-1, n-1]}\n  b: {between: [sw-2, n-2]}\n"
      "  trunk: {between: [sw-1, sw-2]}\n"
      "groups: {g: {policy: quorum, members: n-*, election: none, write_quorum: 1, read_quorum: 1, "
      "replication: {catch_up: 20s}}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 300/s, writes: 10/s}}}\n"
      "faults:\n" +
      scripted_fault_yaml("trunk", 100, 50);
  EXPECT_NEAR(simulate_stale_read_count(yaml), 300 * 70, 1e-6);
}

TEST(MissedWrites, IsolatedMemberDoesNotMakeItsPeersStale) {
  // A member cut off from clients and peers accepts no writes, so the other members miss none.
  const std::string yaml =
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  sw: {kind: switch}\n"
      "  n-[1..3]: {kind: node}\n"
      "links:\n"
      "  u: {between: [users, sw]}\n  a: {between: [sw, n-1]}\n  b: {between: [sw, n-2]}\n"
      "  c: {between: [sw, n-3]}\n"
      "groups: {g: {policy: quorum, members: n-*, election: none, write_quorum: 1, read_quorum: 1, "
      "replication: {catch_up: 20s}}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 300/s, writes: 10/s}}}\n"
      "faults:\n" +
      scripted_fault_yaml("c", 100, 50);
  EXPECT_NEAR(simulate_stale_read_count(yaml), 300 * 20 / 3.0, 1e-6);
}

TEST(MissedWrites, CatchUpNeedsARunningPeerThatHasTheWrites) {
  // n-1 goes down 1 s after n-2 returns, so n-2 cannot catch up until n-1 is back. Then each
  // catches up from the other, because each has accepted writes alone.
  const std::string quorum_of_one = "write_quorum: 1, read_quorum: 1, replication: {catch_up: 20s}";
  EXPECT_NEAR(simulate_stale_read_count(leaderless_yaml(
                  2, quorum_of_one,
                  scripted_fault_yaml("n-2", 100, 50) + scripted_fault_yaml("n-1", 151, 349))),
              300 * (1 / 2.0 + 349 + 20), 1e-6);
  // With three members, n-3 has all writes, and n-2 catches up from it.
  EXPECT_NEAR(simulate_stale_read_count(leaderless_yaml(
                  3, quorum_of_one,
                  scripted_fault_yaml("n-2", 100, 50) + scripted_fault_yaml("n-1", 151, 349))),
              300 * (1 / 3.0 + 19 / 2.0 + 20 / 3.0), 1e-6);
}

TEST(MissedWrites, StaleReadsAreCountedWhenRequestsGoToAllOrAnyOfTwoGroups) {
  const auto two_groups_yaml = [](const char* step, int quorum) {
    return fmt::format(
        "nines: 1\n"
        "components:\n  users: {{kind: client}}\n  a-[1..4]: {{kind: node}}\n"
        "  b-[1..4]: {{kind: node}}\n"
        "groups:\n"
        "  g: {{policy: quorum, members: a-*, election: none, write_quorum: {1}, read_quorum: {1}, "
        "replication: {{catch_up: 20s}}}}\n"
        "  h: {{policy: quorum, members: b-*, election: none, write_quorum: {1}, read_quorum: {1}, "
        "replication: {{catch_up: 20s}}}}\n"
        "services: {{s: {{from: users, through: [{{{0}: [g, h]}}], workload: {{reads: 300/s, "
        "writes: "
        "10/s}}}}}}\n"
        "faults:\n{2}",
        step, quorum, scripted_fault_yaml("a-1", 100, 50));
  };
  EXPECT_NEAR(simulate_stale_read_count(two_groups_yaml("all", 2)), 0.0, 1e-6);
  EXPECT_NEAR(simulate_stale_read_count(two_groups_yaml("any", 2)), 0.0, 1e-6);
  EXPECT_NEAR(simulate_stale_read_count(two_groups_yaml("all", 1)), 300 * 20 / 4.0, 1e-6);
  EXPECT_NEAR(simulate_stale_read_count(two_groups_yaml("any", 1)), 300 * 20 / 8.0, 1e-6);
}

TEST(MissedWrites, ExactStaleReadRateMatchesTheClosedForm) {
  // Two members fail at rate l and catch up at rate v. The third never fails, so a member that is
  // down always misses writes. A member returns stale and stays so until it catches up or fails
  // again, so a running member is stale with probability l / (l + v).
  const ExactSolution exact = solve_exact(
      *compile(topology_from_yaml(
          "nines: 1\n"
          "components:\n"
          "  users: {kind: client}\n"
          "  n-[1..2]: {kind: node, failures: {f: {mttf: 100h, mttr: 10h}}}\n"
          "  n-3: {kind: node}\n"
          "groups: {g: {policy: quorum, members: n-*, election: none, write_quorum: 1, "
          "read_quorum: "
          "1, replication: {catch_up: exponential(mean=5h)}}}\n"
          "services: {s: {from: users, through: g, workload: {reads: 300/s, writes: 10/s}}}\n")),
      {});
  const double p_up = 100.0 / 110.0;
  const double p_stale = (1 / 100.0) / (1 / 100.0 + 1 / 5.0);
  const double stale_fraction = p_up * p_up * 2 * p_stale / 3 + 2 * p_up * (1 - p_up) * p_stale / 2;
  EXPECT_NEAR(exact.services.at(0).load->stale_reads_per_s / (300 * stale_fraction), 1.0, 1e-9);
}

TEST(MissedWrites, WritesAreLostIfTheirOnlyReplicaIsDestroyedDuringCatchUp) {
  // n-2 is 10 s into its 20 s catch-up when the only other replica is destroyed. The writes that it
  // missed in 50 s of downtime are lost, but those that it has received since returning are not.
  const auto lost_writes = [](double destroyed_at_s) {
    const std::vector<ReplicationRunResult> runs = simulate_replica_runs(
        fmt::format(
            "nines: 1\n"
            "components:\n"
            "  users: {{kind: client}}\n"
            "  n-[1..2]: {{kind: node, failures: {{disk: {{mttf: 1e9h, mttr: 1h, destroys_data: "
            "true}}}}}}\n"
            "groups: {{g: {{policy: quorum, members: n-*, election: none, write_quorum: 1, "
            "read_quorum: 1, replication: {{catch_up: 20s}}}}}}\n"
            "services: {{s: {{from: users, through: g, workload: {{writes: 10/s}}}}}}\n"
            "faults:\n{}  - {{at: {}s, component: n-1, mode: disk, for: 5s}}\n",
            scripted_fault_yaml("n-2", 100, 50), destroyed_at_s),
        1);
    return runs[0].writes_per_loss.empty() ? 0.0 : runs[0].writes_per_loss[0];
  };
  EXPECT_NEAR(lost_writes(160), 500.0, 1e-9);
  EXPECT_NEAR(lost_writes(171), 0.0, 1e-9);
}

}  // namespace
}  // namespace nines::test::missed_writes_test
