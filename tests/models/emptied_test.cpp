// A primary that is back before anyone has missed it, and has lost its data.
#include "studies/exact/exact.hpp"
#include "tests/models/copies.hpp"

namespace nines::test::emptied_test {
namespace {

/// The data of the first of two databases are destroyed at 100 s, with 200 writes a second since
/// the start; `away_s` later it runs again. A silence is noticed after 19 to 20 s.
Story emptied(double away_s, const std::string& replication,
              const std::string& detection = "heartbeat: {interval: 1s, misses: 20}") {
  return story(fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n"
      "  db-[1..2]: {{kind: node, failures: {{disk: {{time_to_failure: never, time_to_repair: 1h, "
      "destroys_data: true}}}}}}\n"
      "groups:\n  db: {{policy: primary_replica, members: db-*, replication: {{{}}}, detection: "
      "{{{}}}, takeover: 1s, backup: {{every: 1d, restore: 60s}}}}\n"
      "services: {{s: {{from: users, through: db, workload: {{writes: 200/s}}}}}}\n"
      "faults:\n{}",
      replication, detection, fault("db-1", 100, away_s, ", mode: disk")));
}

/// Redis documentation, "Replication": a master without persistence that restarts by itself is
/// empty, and its replicas follow it.
TEST(EmptyPrimary, IsFollowedByItsCopies) {
  for (const char* detection : {"heartbeat: {interval: 1s, misses: 20}", "delay: {down: 20s}",
                                "health_check: {interval: 10s, timeout: 1s, fall: 3}"}) {
    const Story seen = emptied(14, "lag: 10ms", detection);
    EXPECT_EQ(seen.data_losses, 1);
    ASSERT_EQ(seen.amounts.size(), 1U);
    EXPECT_NEAR(seen.amounts[0], 200.0 * 100.0, 1e-6);
    EXPECT_NEAR(seen.down_s, 14.0 + 60.0, 1e-9);  // until the backup is there
  }
}

TEST(EmptyPrimary, IsReplacedOnceItIsMissed) {
  const Story late = emptied(30, "lag: 10ms");
  EXPECT_EQ(late.data_losses, 0);
  ASSERT_EQ(late.amounts.size(), 1U);
  EXPECT_NEAR(late.amounts[0], 2.0, 1e-6);
  EXPECT_NEAR(late.down_s, 20.5, 0.5);
}

/// PostgreSQL does not start without its data; and what copies have acknowledged they keep.
TEST(EmptyPrimary, IsReplacedWhereItCannotLead) {
  const Story postgres = emptied(14, "lag: 10ms, empty_primary: replaced");
  EXPECT_EQ(postgres.data_losses, 0);
  EXPECT_NEAR(postgres.amounts.at(0), 2.0, 1e-6);
  EXPECT_NEAR(postgres.down_s, 20.5, 0.5);
  const Story synchronous = emptied(14, "mode: synchronous, degrade_after: 0s");
  EXPECT_EQ(synchronous.data_losses, 0);
  EXPECT_TRUE(synchronous.amounts.empty());
}

/// A disk takes hours: nobody waits for its database to come back empty within seconds.
TEST(EmptyPrimary, IsReplacedByDefaultWhereRepairsTakeLong) {
  std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  db-[1..2]: {kind: node, failures: {disk: "
      "{mttf: 30d, mttr: 12h, destroys_data: true}}}\ngroups:\n  db: {policy: primary_replica, "
      "members: db-*, replication: {lag: 10ms}, detection: {heartbeat: {interval: 10s, misses: "
      "30}}, backup: {every: 1d, restore: 1h}}\n"
      "services: {s: {from: users, through: db, workload: {writes: 1/s}}}\n";
  const auto losses = [](const std::string& of) {
    return solve(*compile(topology_of(of), Laws::memoryless), {})
        .groups[0]
        .data_losses_per_s.value();
  };
  const double by_default = losses(text);
  text.replace(text.find("lag: 10ms"), 9, "lag: 10ms, empty_primary: replaced");
  EXPECT_DOUBLE_EQ(by_default, losses(text));
}

/// The copies of a shard hear a primary that is empty, and it is missed all the same.
TEST(EmptyPrimary, OfAShardIsReplaced) {
  for (const char* rest : {"mode: semi_synchronous", "lag: 10ms, empty_primary: replaced"}) {
    const Story seen = story(fmt::format(
        "nines: 1\ncomponents:\n  users: {{kind: client}}\n  r-[1..6]: {{kind: node, failures: "
        "{{disk: {{time_to_failure: never, time_to_repair: 1h, destroys_data: true}}}}}}\n"
        "groups:\n  g: {{policy: primary_replica, members: r-*, shards: 3, copies: 2, voters: "
        "primaries, replication: {{{}}}, detection: {{heartbeat: {{interval: 1s, misses: 20}}}}, "
        "takeover: 1s, backup: {{every: 1d, restore: 60s}}}}\n"
        "services: {{s: {{from: users, through: g, workload: {{writes: 30/s}}}}}}\nfaults:\n{}",
        rest, fault("r-1", 100, 5, ", mode: disk")));
    EXPECT_EQ(seen.data_losses, 0) << rest;
    EXPECT_NEAR(seen.down_s, 20.5, 0.5) << rest;
  }
}

/// A quorum elects a member whose log is complete.
TEST(EmptyPrimary, OfAQuorumLosesNothing) {
  const Story seen = story(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n-[1..3]: {kind: node, failures: {disk: {time_to_failure: never, time_to_repair: 1h, "
      "destroys_data: true}}}\n"
      "groups:\n  g: {policy: quorum, members: n-*, election: {delay: {takes: 12s}}, recovery: "
      "1h}\n"
      "services: {s: {from: users, through: g, workload: {writes: 200/s}}}\n"
      "faults:\n" +
      fault("n-1", 100, 5, ", mode: disk"));
  EXPECT_EQ(seen.data_losses, 0);
  EXPECT_TRUE(seen.amounts.empty());
  EXPECT_NEAR(seen.down_s, 12.0, 1e-9);
}

}  // namespace
}  // namespace nines::test::emptied_test
