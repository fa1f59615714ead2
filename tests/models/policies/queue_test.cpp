// Tests the queue policy, which buffers writes while the store behind the queue is down.
#include "tests/models/campaigns.hpp"
#include "tests/models/replica_fixtures.hpp"

namespace nines::test::queue_test {
namespace {

/// Returns a queue on `brokers` nodes in front of a database, with scripted faults only. Writes
/// arrive at 20/s, and the queue drains at up to 100/s.
std::string queue_yaml(const std::string& keys, const std::string& faults, int brokers = 1) {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  users: {{kind: client}}\n"
      "  mq-[1..{}]: {{kind: node, failures: {{disk: {{mttf: 1e9h, mttr: 1h, destroys_data: "
      "true}}}}}}\n"
      "  store: {{kind: node}}\n"
      "groups:\n"
      "  orders: {{policy: queue, members: mq-*, drains: 100/s{}}}\n"
      "  db: {{policy: active_active, members: store}}\n"
      "services: {{s: {{from: users, through: [orders, db], workload: {{writes: 20/s}}}}}}\n"
      "faults:\n{}",
      brokers, keys, faults);
}

GroupEstimates estimate_queue_group(const std::string& text, double horizon_s,
                                    std::uint64_t runs = 1) {
  Campaign campaign = fixed_runs(horizon_s, runs);
  campaign.confidence = 0.9999;
  return run_topology(text, campaign).estimates.groups.at(0);
}

const std::string kStoreOutage = scripted_fault_yaml("store", 100, 100);  // from 100 s to 200 s

TEST(WriteQueues, FillDuringAnOutageAndDrainAfterIt) {
  // The backlog is a triangle: it peaks at 2,000 at 200 s, and drains at a net 80/s in 25 s.
  const GroupEstimates estimates = estimate_queue_group(queue_yaml("", kStoreOutage), 1000);
  EXPECT_NEAR(estimates.queue->max_backlog, 2000.0, 1e-6);
  EXPECT_NEAR(estimate_queue_group(queue_yaml("", kStoreOutage), 1000, 256).queue->max_backlog,
              2000.0, 1e-6);
  EXPECT_NEAR(estimates.queue->mean_backlog.value, 0.5 * 2000 * 125 / 1000, 1e-9);
  EXPECT_NEAR(estimates.queue->mean_wait_s.value, 0.5 * 2000 * 125 / 20000, 1e-9);
  const ReplicationRunResult run = simulate_replica_runs(queue_yaml("", kStoreOutage), 1)[0];
  EXPECT_EQ(run.rejected_requests, 0.0);
  EXPECT_TRUE(run.writes_per_loss.empty());
}

TEST(WriteQueues, RejectWritesWhileFull) {
  // The queue is full after 50 s. It accepts again once 1 % (10 writes) has drained, in 0.1 s.
  const std::string text = queue_yaml(", size: 1000 writes", kStoreOutage);
  const ReplicationRunResult run = simulate_replica_runs(text, 1)[0];
  EXPECT_NEAR(run.rejected_requests, 20 * 50.1, 1e-6);
  EXPECT_NEAR(run.down_s, 50.1, 1e-9);
  EXPECT_NEAR(estimate_queue_group(text, 1000).queue->max_backlog, 1000.0, 1e-6);
}

TEST(WriteQueues, LoseTheBacklogWhenItsLastReplicaIsDestroyed) {
  const auto disk_failure = [](const std::string& broker, double at_s) {
    return fmt::format("  - {{at: {}s, component: {}, mode: disk, for: 5s}}\n", at_s, broker);
  };
  // The only broker is destroyed with a backlog of 1,000 writes.
  const ReplicationRunResult single_broker =
      simulate_replica_runs(queue_yaml("", kStoreOutage + disk_failure("mq-1", 150)), 1)[0];
  ASSERT_EQ(single_broker.writes_per_loss.size(), 1U);
  EXPECT_NEAR(single_broker.writes_per_loss[0], 1000.0, 1e-6);
  EXPECT_NEAR(single_broker.rejected_requests, 100.0, 1e-9);
  // The queue then refills from empty for only 45 s, so the maximum stays at 1,000.
  EXPECT_NEAR(estimate_queue_group(queue_yaml("", kStoreOutage + disk_failure("mq-1", 150)), 1000)
                  .queue->max_backlog,
              1000.0, 1e-6);
  // The broker is destroyed at the instant when the queue becomes full.
  const ReplicationRunResult full = simulate_replica_runs(
      queue_yaml(", size: 1000 writes", kStoreOutage + disk_failure("mq-1", 150)), 1)[0];
  ASSERT_EQ(full.writes_per_loss.size(), 1U);
  EXPECT_NEAR(full.writes_per_loss[0], 1000.0, 1e-6);
  EXPECT_NEAR(full.down_s, 5.0, 1e-6);
  // With two brokers, the second one still has the backlog.
  EXPECT_TRUE(
      simulate_replica_runs(queue_yaml("", kStoreOutage + disk_failure("mq-1", 150), 2), 1)[0]
          .writes_per_loss.empty());
  // The second broker was down while the whole backlog arrived.
  const ReplicationRunResult peer_was_down = simulate_replica_runs(
      queue_yaml(
          "", kStoreOutage + scripted_fault_yaml("mq-2", 90, 100) + disk_failure("mq-1", 150), 2),
      1)[0];
  ASSERT_EQ(peer_was_down.writes_per_loss.size(), 1U);
  EXPECT_NEAR(peer_was_down.writes_per_loss[0], 1000.0, 1e-6);
  // The second broker returned and caught up before the first was destroyed.
  EXPECT_TRUE(simulate_replica_runs(queue_yaml("",
                                               kStoreOutage + scripted_fault_yaml("mq-2", 90, 50) +
                                                   disk_failure("mq-1", 150),
                                               2),
                                    1)[0]
                  .writes_per_loss.empty());
}

TEST(WriteQueues, StayDownUntilABrokerWithTheBacklogReturns) {
  // mq-2 lacks the writes that arrived while it was down, so it cannot serve until mq-1 is back.
  const ReplicationRunResult run =
      simulate_replica_runs(queue_yaml("",
                                       kStoreOutage + scripted_fault_yaml("mq-2", 110, 40) +
                                           scripted_fault_yaml("mq-1", 140, 30),
                                       2),
                            1)[0];
  EXPECT_NEAR(run.down_s, 30.0, 1e-9);
  EXPECT_TRUE(run.writes_per_loss.empty());
}

TEST(WriteQueues, StaleBrokerServesImmediatelyOnceTheBacklogHasDrained) {
  // There is no backlog for mq-1 to miss, so it accepts writes as soon as it is back.
  const ReplicationRunResult run = simulate_replica_runs(
      queue_yaml("", scripted_fault_yaml("mq-1", 500, 50) + scripted_fault_yaml("mq-2", 540, 100),
                 2),
      1)[0];
  EXPECT_NEAR(run.down_s, 10.0, 1e-9);
  // The same holds after a store outage, whose backlog has drained 25 s after the store is back.
  const ReplicationRunResult after_outage =
      simulate_replica_runs(queue_yaml("",
                                       kStoreOutage + scripted_fault_yaml("mq-1", 150, 90) +
                                           scripted_fault_yaml("mq-2", 230, 100),
                                       2),
                            1)[0];
  EXPECT_NEAR(after_outage.down_s, 10.0, 1e-9);
}

TEST(WriteQueues, BufferADailyPeakAboveTheStoreCapacity) {
  // By day 20 writes/s arrive and 15/s drain, so the backlog is 216,000 after twelve hours. By
  // night it shrinks by 13/s.
  const std::string text =
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  mq: {kind: node}\n"
      "  store: {kind: node, capacity: 15/s}\n"
      "groups:\n"
      "  orders: {policy: queue, members: mq, drains: 15/s}\n"
      "  db: {policy: active_active, members: store}\n"
      "services: {s: {from: users, through: [orders, db], workload: {writes: 20/s}, profile: "
      "{night: "
      "{hours: 20:00-08:00, load: 10 %}}}}\n";
  const GroupEstimates estimates = estimate_queue_group(text, 28 * 24 * kHour_s);
  const double peak_backlog = 5.0 * 12 * kHour_s;
  EXPECT_NEAR(estimates.queue->max_backlog / peak_backlog, 1.0, 1e-9);
  const double daily_area =
      0.5 * peak_backlog * (12 * kHour_s + peak_backlog / 13.0);  // backlog integral
  // The run ends four hours into the last night, before the backlog has drained.
  const double final_backlog = peak_backlog - 13.0 * 4 * kHour_s;
  const double total_area = 28 * daily_area - 0.5 * final_backlog * final_backlog / 13.0;
  EXPECT_NEAR(estimates.queue->mean_backlog.value * 28 * 24 * kHour_s / total_area, 1.0, 1e-9);
}

TEST(WriteQueues, AcceptWritesDuringADatabaseFailover) {
  const std::string text =
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  mq: {kind: node}\n"
      "  db-[1..2]: {kind: node}\n"
      "groups:\n"
      "  db: {policy: primary_replica, members: db-*, replication: {lag: 2s}, detection: {delay: "
      "{down: 10s}}}\n"
      "  orders: {policy: queue, members: mq, drains: 100/s}\n"
      "services: {s: {from: users, through: [orders, db], workload: {reads: 5/s, writes: 20/s}}}\n"
      "faults:\n" +
      scripted_fault_yaml("db-1", 100, 500);
  const ReplicationRunResult run =
      simulate_replica_runs(text, 1, 1000, 2)[0];  // service 2: the writes
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], 40.0, 1e-9);  // 2 s of replication lag at 20 writes/s
  EXPECT_EQ(run.rejected_requests, 0.0);            // the queue covers the failover
}

TEST(WriteQueues, DrainWhileTheClientsAreDisconnected) {
  // The clients are disconnected at the instant when the store comes back.
  const std::string text =
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  mq: {kind: node}\n"
      "  store: {kind: node}\n"
      "  sw: {kind: switch}\n"
      "links:\n"
      "  u: {between: [users, sw]}\n  m: {between: [sw, mq]}\n  d: {between: [sw, store]}\n"
      "groups:\n"
      "  orders: {policy: queue, members: mq, drains: 100/s}\n"
      "  db: {policy: active_active, members: store}\n"
      "services: {s: {from: users, through: [orders, db], workload: {writes: 20/s}}}\n"
      "faults:\n" +
      kStoreOutage + scripted_fault_yaml("u", 200, 100);
  EXPECT_NEAR(estimate_queue_group(text, 1000).queue->mean_backlog.value, 0.5 * 2000 * 120 / 1000,
              1e-9);
}

TEST(WriteQueues, MeanBacklogMatchesClosedForm) {
  // With arrival rate a and drain rate d, an outage of length D gives a backlog triangle of height
  // a D and base D (1 + a / (d - a)). The mean backlog is the mean area divided by MTTF + MTTR
  // (renewal reward: Ross, "Stochastic Processes", 1996, theorem 3.6.1).
  const std::string text =
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  mq: {kind: node}\n"
      "  store: {kind: node, failures: {f: {mttf: 1000h, mttr: 2h}}}\n"
      "groups:\n"
      "  orders: {policy: queue, members: mq, drains: 100/s}\n"
      "  db: {policy: active_active, members: store}\n"
      "services: {s: {from: users, through: [orders, db], workload: {writes: 20/s}}}\n";
  const GroupEstimates estimates = estimate_queue_group(text, 20 * kYear_s, 400);
  const double mttr_s = 2 * kHour_s;
  const double expected_backlog =
      0.5 * 20.0 * (1.0 + 20.0 / 80.0) * 2.0 * mttr_s * mttr_s / (1002 * kHour_s);
  expect_interval_covers(estimates.queue->mean_backlog, expected_backlog, 0.1);
  // Little's law: mean backlog = arrival rate * mean wait.
  EXPECT_NEAR(estimates.queue->mean_wait_s.value * 20.0 / estimates.queue->mean_backlog.value, 1.0,
              1e-3);
}

}  // namespace
}  // namespace nines::test::queue_test
