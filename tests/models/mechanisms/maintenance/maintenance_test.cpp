// Tests planned maintenance: rolling updates, switchovers, host drains, and overlap with failures.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "models/mechanisms/maintenance/maintenance.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/replica_fixtures.hpp"
#include "tests/models/usable.hpp"

namespace nines::test::maintenance_test {
namespace {

std::string patched_servers_yaml(int members, const std::string& group_keys,
                                 const std::string& maintenance_keys,
                                 const std::string& failures = "{}",
                                 const std::string& faults = {}) {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  w-[1..{}]: {{kind: node, failures: "
      "{}}}\n"
      "groups: {{g: {{policy: active_active, members: w-*, {}}}}}\n"
      "services: {{s: {{from: users, through: g, workload: {{reads: 100/s}}}}}}\n"
      "work: {{patches: {{of: g, {}}}}}\n{}",
      members, failures, group_keys, maintenance_keys, faults);
}

/// Five members, two at a time, ten minutes each: ⌈5/2⌉ rounds on Sunday at 02:00, and again a week
/// later.
TEST(Maintenance, UpdatesAGroupInBatches) {
  const std::string yaml = patched_servers_yaml(
      5, "detection: perfect",
      "when: {every: 7d, day: sun, hours: 02:00-06:00}, at_a_time: 2, takes: 10min");
  constexpr double kSunday_s = 6 * 86400.0 + 2 * 3600.0;
  const auto time_at_minute_s = [](double m) { return kSunday_s + 60.0 * m; };
  EXPECT_EQ(
      usable_count_at(yaml, {time_at_minute_s(-1), time_at_minute_s(1), time_at_minute_s(11),
                             time_at_minute_s(21), time_at_minute_s(31),
                             time_at_minute_s(7 * 1440 + 1), time_at_minute_s(7 * 1440 + 31)}),
      (std::vector<int>{5, 3, 3, 4, 5, 3, 5}));
}

/// The window closes before the third member starts, so that member goes first the next day.
TEST(Maintenance, PostponesRemainingMembersWhenTheWindowCloses) {
  const std::string yaml = patched_servers_yaml(
      3, "detection: perfect", "when: {every: 1d, hours: 00:00-01:00}, takes: 50min");
  EXPECT_EQ(usable_count_at(
                yaml, {0.5 * kHour_s, 1.2 * kHour_s, 2 * kHour_s, 24.5 * kHour_s, 26 * kHour_s}),
            (std::vector<int>{2, 2, 3, 2, 3}));
}

/// With 25 min per member and a one-hour weekly window, three members start: at 02:00, 02:25 and
/// 02:50. A week later the fourth goes first, followed by the others in declared order.
TEST(Maintenance, UpdatesOverdueMembersFirstAndThenTheOthers) {
  const std::string yaml =
      patched_servers_yaml(4, "detection: perfect, need: 4",
                           "when: {every: 7d, day: sun, hours: 02:00-03:00}, takes: 25min");
  constexpr double kDay_s = 86400.0;
  std::vector<double> times_s;
  for (const double week : {0.0, 1.0, 2.0}) {
    for (const double minute : {10.0, 35.0, 60.0, 80.0}) {
      times_s.push_back((7 * week + 6) * kDay_s + 2 * kHour_s + 60 * minute);
    }
  }
  EXPECT_EQ(usable_flags_at(yaml, {"w-1", "w-2", "w-3", "w-4"}, times_s),
            "0111 1011 1101 1111 "   // 1, 2, 3
            "1110 0111 1011 1111 "   // 4, then 1 and 2
            "1101 0111 1011 1111");  // 3, then 1 and 2; 4 is postponed
  // The service needs all four members, so it is down 75 min a week (65 h a year).
  const SimulatedTopology result = run_topology(yaml, fixed_runs(28 * kDay_s, 1));
  EXPECT_NEAR(result.service().downtime_per_year_s.value * 28 * kDay_s / kYear_s, 4 * 75 * 60,
              1e-6);
}

/// A member left over from the previous window counts towards the `members: 2` of the next one.
TEST(Maintenance, CountsOverdueMembersTowardsThePerRolloutLimit) {
  const std::string yaml = patched_servers_yaml(
      3, "detection: perfect", "when: {every: 1d, hours: 00:00-01:00}, takes: 2h, members: 2");
  constexpr double kDay_s = 86400.0;
  EXPECT_EQ(usable_flags_at(yaml, {"w-1", "w-2", "w-3"},
                            {kHour_s, 3 * kHour_s, kDay_s + kHour_s, kDay_s + 3 * kHour_s}),
            "011 111 101 111");
}

/// One-off or recurring maintenance that waits forever for a failed member counts as unfinished.
TEST(Maintenance, ReportsARolloutThatNeverFinishes) {
  for (const char* when : {"at: 1h", "every: 10d"}) {
    const SimulatedTopology result = run_topology(
        patched_servers_yaml(3, "detection: perfect", fmt::format("when: {{{}}}, takes: 1h", when),
                             "{gone: {time_to_failure: never, time_to_repair: never}}",
                             "faults: [{at: 10min, component: w-2, mode: gone}]\n"),
        fixed_runs(15 * 86400.0, 64));
    double unfinished_rollouts = 0.0;
    for (const MeasureEstimate& extra : result.estimates.groups[0].extra_measures) {
      if (extra.measure == &kUnfinishedRollouts) unfinished_rollouts = extra.estimate.value;
    }
    EXPECT_NEAR(unfinished_rollouts * 15 / 365, 1.0, 1e-9) << when;
  }
}

/// A disk fails 1 h before the maintenance, is replaced in 10 min and resyncs for 3 h. Maintenance
/// waits for the resync. With `waits: false` it stops the only complete replica for 12 min.
struct ReplicatedGroupCase {
  const char* name;
  const char* group_yaml;
};
class MaintenanceOfReplicas : public testing::TestWithParam<ReplicatedGroupCase> {};
TEST_P(MaintenanceOfReplicas, WaitsForAResyncToFinish) {
  const auto down_s = [&](const std::string& extra_keys) {
    const std::string yaml = fmt::format(
        "nines: 1\ncomponents:\n  users: {{kind: client}}\n  db-[1..2]: {{kind: node, failures: "
        "{{disk: {{time_to_failure: never, time_to_repair: 10min, destroys_data: true}}}}}}\n"
        "groups: {{db: {{{}, members: db-*}}}}\n"
        "services: {{s: {{from: users, through: db, workload: {{reads: 9/s, writes: 1/s}}}}}}\n"
        "faults: [{{at: 119h, component: db-1, mode: disk}}]\n"
        "work: {{upgrade: {{of: db, when: {{every: 1week, day: sat, hours: 00:00-04:00}}, takes: "
        "12min{}}}}}\n",
        GetParam().group_yaml, extra_keys);
    const SimulatedTopology result = run_topology(yaml, fixed_runs(7 * 86400.0, 1));
    return result.service().downtime_per_year_s.value * 7 / 365;
  };
  EXPECT_NEAR(down_s(""), 0.0, 1e-6);
  EXPECT_NEAR(down_s(", waits: false"), 720.0, 1e-6);
}
INSTANTIATE_TEST_SUITE_P(
    Policies, MaintenanceOfReplicas,
    testing::Values(
        ReplicatedGroupCase{
            "without_a_leader",
            "policy: quorum, election: none, write_quorum: 1, read_quorum: 1, replication: "
            "{data: 10800GB, resync: 1GB/s}, backup: {every: 1d, restore: 1h}"},
        ReplicatedGroupCase{"primary",
                            "policy: primary_replica, replication: {data: 10800GB, resync: 1GB/s}, "
                            "detection: perfect, backup: {every: 1d, restore: 1h}"},
        ReplicatedGroupCase{"mirror", "policy: raid, level: 1, rebuild: 3h, restore: 1h"}),
    [](const auto& test) { return std::string(test.param.name); });

TEST(Maintenance, PartialRolloutsRotateThroughTheMembers) {
  const std::string yaml =
      patched_servers_yaml(3, "detection: perfect", "when: {every: 1d}, takes: 1h, members: 1");
  EXPECT_EQ(usable_flags_at(yaml, {"w-1", "w-2", "w-3"}, {60, 86460, 2 * 86460, 3 * 86460}),
            "011 101 110 011");
}

/// Two maintenance jobs on one group together take only one member out of service at a time.
TEST(Maintenance, WaitsForOtherMaintenanceOnTheSameGroup) {
  const std::string yaml =
      patched_servers_yaml(3, "detection: perfect, need: 2",
                           "when: {every: 1d}, takes: 10min}, "
                           "upgrade: {of: g, when: {every: 1d, hours: 00:05-12:00}, takes: 20min");
  EXPECT_EQ(usable_count_at(yaml, {60, 600 + 60, 1800 + 60, 1800 + 3600 - 60, 1800 + 3600 + 60}),
            (std::vector<int>{2, 2, 2, 2, 3}));
  EXPECT_EQ(run_topology(yaml, fixed_runs(86400.0, 1)).service().downtime_per_year_s.value, 0.0);
}

/// Three shards on six machines are patched in turn. A primary switches over before it stops, and
/// no member stops while a replica catches up. Each shard switches over once a day, so a third of
/// the keys is unavailable for 3 × 10 s.
TEST(Maintenance, SwitchesOverEachShardOnce) {
  const std::string yaml =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..6]: {kind: node}\n"
      "groups: {g: {policy: primary_replica, members: n-*, shards: 3, copies: 2, detection: "
      "perfect, "
      "takeover: 10s, replication: {lag: 0s}}}\n"
      "services: {s: {from: users, through: g, workload: {writes: 30/s}}}\n"
      "work: {patch: {of: g, when: {every: 1d}, takes: 10min}}\n";
  const SimulatedTopology result = run_topology(yaml, fixed_runs(86400.0, 1));
  EXPECT_EQ(usable_count_at(yaml, {60, 3 * kHour_s}), (std::vector<int>{5, 6}));
  EXPECT_NEAR(result.service().failed_requests_per_year->value * 86400.0 / kYear_s, 3 * 10 * 10,
              1e-6);
}

/// Argo Rollouts 1.9, utils/replicaset/canary_test.go: round to the nearest count, with ties going
/// up, but never to zero, and not to all members before 100 %.
TEST(Maintenance, RoundsCanaryStepsLikeArgoRollouts) {
  for (const auto& [members, percent, expected] : {std::tuple{10, 1, 1},
                                                   {10, 14, 1},
                                                   {10, 15, 2},
                                                   {10, 41, 4},
                                                   {10, 99, 9},
                                                   {10, 100, 10},
                                                   {3, 10, 1},
                                                   {3, 49, 1},
                                                   {3, 50, 2},
                                                   {2, 1, 1},
                                                   {2, 99, 1},
                                                   {1, 50, 1}}) {
    const auto step_size = parse_count_or_share(fmt::format("{} %", percent));
    EXPECT_EQ(canary_step_member_count(*step_size, static_cast<std::size_t>(members)), expected)
        << percent << " % of " << members;
  }
}

/// An announced restart fails no requests. An unannounced one fails the member's share until health
/// checks detect it (HAProxy, `fall 2`, a check every 15 s: 22.5 s on average), unless the member
/// keeps serving for that long in its grace period.
TEST(Maintenance, FailsRequestsOnlyIfTheyAreRoutedToAStoppedMember) {
  const auto failed_requests = [](const std::string& extra_keys) {
    const SimulatedTopology result =
        run_topology(patched_servers_yaml(
                         4,
                         "detection: {health_check: {interval: 15s, timeout: 5s, fall: 2, rise: 2, "
                         "paced: start}}",
                         "when: {every: 30d}, takes: 1min, " + extra_keys),
                     fixed_runs(kHour_s, 6'400));
    return rescale_to_one_run(*result.service().failed_requests_per_year, kHour_s);
  };
  EXPECT_EQ(failed_requests("announced: true").value, 0.0);
  expect_agrees(failed_requests("announced: false"), 4 * 25.0 * 22.5, "requests of four restarts");
  EXPECT_EQ(failed_requests("announced: false, grace: 30s").value, 0.0);
  // Kubernetes notifies the proxies only when the pod is told to stop, so each pod's share fails
  // for 2 s, even if its replacement is already ready.
  for (const char* rolling : {"", ", rolling: {max_surge: 1, max_unavailable: 0}"}) {
    EXPECT_NEAR(failed_requests(std::string("clients_follow: 2s") + rolling).value, 4 * 25.0 * 2,
                1e-6);
    EXPECT_EQ(failed_requests(std::string("clients_follow: 2s, grace: 5s") + rolling).value, 0.0);
  }
}

/// The leader is updated last and steps down first, so updating three members costs one election,
/// or only a leadership transfer where that is supported, as in Raft.
TEST(Maintenance, OfAQuorumGroupCausesOneLeaderChange) {
  const auto down_s = [](const std::string& election, const std::string& section) {
    const std::string yaml =
        "nines: 1\ncomponents: {users: {kind: client}, \"n-[1..3]\": {kind: node}}\n"
        "groups: {g: {policy: quorum, members: n-*, election: " +
        election +
        "}}\n"
        "services: {s: {from: users, through: g, workload: {writes: 100/s}}}\n" +
        section;
    const SimulatedTopology result = run_topology(yaml, fixed_runs(2 * kHour_s, 1));
    return result.service().downtime_per_year_s.value * 2 * kHour_s / kYear_s;
  };
  const std::string maintenance = "work: {patches: {of: g, when: {at: 1h}, takes: 10min}}\n";
  EXPECT_NEAR(down_s("{delay: {takes: 10s}}", maintenance), 10.0, 1e-9);
  EXPECT_NEAR(down_s("{delay: {takes: 10s, handover: 2s}}", maintenance), 2.0, 1e-9);
  EXPECT_EQ(down_s("{raft: {timeout: 5s}}", maintenance), 0.0);
  EXPECT_NEAR(down_s("{raft: {timeout: 5s, handover: 1s}}", maintenance), 1.0, 1e-9);
  const std::string fault = "faults: [{at: 1h, component: n-1, for: 10min}]\n";
  EXPECT_NEAR(down_s("{delay: {takes: 10s, handover: 2s}}", fault), 10.0, 1e-9);
}

/// Of 100 requests/s, 50 fail in the hour before the resize, all during it (10 min), none after.
TEST(Maintenance, ResizesAMember) {
  const std::string yaml =
      "nines: 1\ncomponents: {users: {kind: client}, m: {kind: node, capacity: 50/s}}\n"
      "groups: {g: {policy: active_active, members: m, detection: perfect}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 100/s}}}\n"
      "work: {resize: {of: g, when: {at: 1h}, takes: 10min, resizes_to: 200 %}}\n";
  Estimate failed =
      *run_topology(yaml, fixed_runs(2 * kHour_s, 1)).service().failed_requests_per_year;
  EXPECT_NEAR(failed.value * 2 * kHour_s / kYear_s, 50 * 3600 + 100 * 600, 1e-6);
}

/// Returns the fraction of time that both machines are down, if they are maintained in turn with
/// `waits: false`. They fail independently. Maintenance suspends failures but not repairs.
double expected_both_down_fraction(double mttf_h, double mttr_h, double interval_h,
                                   double duration_h, double horizon_h) {
  constexpr double kStep_h = 0.01;
  double p_failed[] = {0.0, 0.0};
  double both_down_h = 0.0;
  for (double t_h = 0.5 * kStep_h; t_h < horizon_h; t_h += kStep_h) {
    const double in_cycle_h = std::fmod(t_h, interval_h);
    double p_down[2];
    for (int m = 0; m < 2; ++m) {
      const bool in_maintenance = in_cycle_h >= m * duration_h && in_cycle_h < (m + 1) * duration_h;
      const double failures_per_h = in_maintenance ? 0.0 : (1.0 - p_failed[m]) / mttf_h;
      p_down[m] = in_maintenance ? 1.0 : p_failed[m];
      p_failed[m] += (failures_per_h - p_failed[m] / mttr_h) * kStep_h;
    }
    both_down_h += p_down[0] * p_down[1] * kStep_h;
  }
  return both_down_h / horizon_h;
}

/// While one member of a pair is in maintenance, the other is a single point of failure. With
/// `waits: true`, maintenance does not start on a member while the other is down.
TEST(Maintenance, OfAPairCausesAnOutageIfTheOtherMemberFails) {
  const auto unavailability = [&](const char* waits) {
    const SimulatedTopology result = run_topology(
        patched_servers_yaml(2, "detection: perfect",
                             fmt::format("when: {{every: 40h}}, takes: 2h, waits: {}", waits),
                             "{crash: {mttf: 240h, mttr: 10h}}"),
        fixed_runs(kYear_s, 3'200));
    return result.service().unavailability;
  };
  const Estimate without_waiting = unavailability("false");
  expect_agrees(without_waiting, expected_both_down_fraction(240, 10, 40, 2, 8760), "by the clock");
  EXPECT_LT(unavailability("true").high, 0.6 * without_waiting.low);
}

/// A draining member gets no new sessions. Its sessions end at the usual rate during the grace
/// period, and the remaining ones are lost.
TEST(Maintenance, DrainsSessionsDuringTheGracePeriod) {
  const auto lost_sessions = [](const std::string& grace) {
    const SimulatedTopology result = run_topology(
        "nines: 1\ncomponents: {u: {kind: client}, \"w-[1..2]\": {kind: node}}\n"
        "groups: {g: {policy: active_active, members: w-*, sessions: sticky, balance: sticky, "
        "detection: {health_check: {interval: 2s}}}}\n"
        "services: {s: {from: u, through: g, workload: {reads: 100/s, sessions: 1000, "
        "session_length: 10min}}}\n"
        "work: {patch: {of: g, when: {every: 30d, hours: 02:00-04:00}, takes: 15min, members: 1" +
            grace + "}}\n",
        fixed_runs(6 * kHour_s, 64));
    return result.service().lost_sessions_per_year->value / (kYear_s / (6 * kHour_s));
  };
  EXPECT_NEAR(lost_sessions(""), 500.0, 1e-6);
  EXPECT_NEAR(lost_sessions(", grace: 10min"), 500.0 * std::exp(-1.0), 1e-6);
  EXPECT_NEAR(lost_sessions(", grace: 1h"), 500.0 * std::exp(-6.0), 1e-6);
}

/// The standby is updated first, so there is one switchover, with no detection delay.
TEST(Maintenance, SwitchesOverInsteadOfFailingOver) {
  const std::string yaml =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..2]: {kind: node}\n"
      "groups: {g: {policy: active_standby, members: n-*, detection: {heartbeat: {interval: 1s, "
      "misses: 30}}, takeover: 10s}}\n"
      "services: {s: {from: users, through: g}}\n"
      "work: {patches: {of: g, when: {every: 30d}, takes: 15min}}\n";
  const SimulatedTopology result = run_topology(yaml, fixed_runs(kHour_s, 64));
  const double runs_per_year = kYear_s / kHour_s;
  EXPECT_NEAR(result.service().downtime_per_year_s.value / runs_per_year, 10.0, 1e-6);
  EXPECT_NEAR(result.service().outages_per_year.value / runs_per_year, 1.0, 1e-9);
  const auto& measures = result.estimates.groups[0].extra_measures;
  ASSERT_FALSE(measures.empty());
  EXPECT_EQ(measures[0].measure->key, "switchovers_per_year");
  EXPECT_NEAR(measures[0].estimate.value / runs_per_year, 1.0, 1e-9);
  EXPECT_EQ(result.estimates.groups[0].failovers_per_year.value, 0.0);
}

/// The standby fails during the switchover. The old active member resumes, and maintenance waits.
TEST(Maintenance, RevertsASwitchoverIfTheStandbyFails) {
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..2]: {kind: node}\n"
      "groups: {g: {policy: active_standby, members: n-*, detection: perfect, takeover: 60s}}\n"
      "services: {s: {from: users, through: g}}\n"
      "work: {up: {of: g, members: 1, when: {every: 30d, hours: 01:00-05:00}, takes: 10min}}\n"
      "faults: [{at: 3630s, component: n-2, for: 2h}]\n",
      fixed_runs(12 * kHour_s, 64));
  // Downtime: 30 s of the aborted switchover, 60 s to switch back, and 60 s for the later retry.
  EXPECT_NEAR(result.service().downtime_per_year_s.value / (kYear_s / (12 * kHour_s)), 30 + 60 + 60,
              1e-6);
}

/// A member that returns from maintenance as a cold standby (`dormancy: 0 %`) does not fail.
TEST(Maintenance, LeavesAColdStandbyDormant) {
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  a: {kind: node, failures: {wear: {mttf: 30d, mttr: 1min}}}\n  b: {kind: node}\n"
      "groups: {g: {policy: active_standby, members: [a, b], dormancy: 0 %, detection: perfect, "
      "takeover: 1s}}\n"
      "services: {s: {from: users, through: g}}\n"
      "work: {up: {of: g, members: 1, when: {every: 520week}, takes: 1min}}\n",
      fixed_runs(300 * 86400.0, 64));
  EXPECT_NEAR(result.service().outages_per_year.value * 300 / 365, 1.0, 1e-9);  // the switchover
}

/// If the old primary fails while clients still write to it, the new primary takes the writes.
TEST(Maintenance, SurvivesAnOldPrimaryFailingBeforeClientsSwitch) {
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  db-[1..3]: {kind: node, failures: {hardware: {mttf: 6h, mttr: 20min}}}\n"
      "groups: {db: {policy: primary_replica, members: db-*, replication: {lag: 100ms}, detection: "
      "heartbeat, takeover: 2min}}\n"
      "services: {s: {from: users, through: db, workload: {writes: 10/s}}}\n"
      "work: {os: {of: db, when: {mean: 1d}, takes: 5min, clients_follow: 10s}}\n",
      fixed_runs(kYear_s, 64));
  EXPECT_GT(result.service().availability.value, 0.9);
}

/// A planned switchover loses no writes, unless clients keep writing to the old primary.
TEST(Maintenance, LosesWritesOnlyIfClientsSwitchLate) {
  const auto lost_writes = [](const std::string& extra_keys) {
    const SimulatedTopology result = run_topology(
        "nines: 1\ncomponents:\n  script: {kind: client}\n  n-[1..3]: {kind: node}\n"
        "groups: {g: {policy: primary_replica, members: n-*, replication: {lag: 0s}, detection: "
        "{heartbeat: {interval: 1s, misses: 5}}}}\n"
        "services: {s: {from: script, through: g, workload: {writes: 1/s}}}\n"
        "work: {switchover: {of: g, when: {every: 30d, hours: 00:30-01:00}, takes: 1min, "
        "members: 1" +
            extra_keys + "}}\n",
        fixed_runs(kHour_s, 64));
    return result.estimates.groups[0].losses->lost_writes_per_year.value / (kYear_s / kHour_s);
  };
  EXPECT_EQ(lost_writes(""), 0.0);
  EXPECT_NEAR(lost_writes(", clients_follow: 10s"), 10.0, 1e-6);
}

/// Returns a topology of pods on workers that are drained one at a time, for a minute each.
std::string drained_workers_yaml(int workers, int pods, const std::string& budget) {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  worker-[1..{}]: {{kind: node}}\n"
      "  pod-[1..{}]: {{kind: node, runs_on: {{hosts: worker-*, start: 20s}}}}\n"
      "groups:\n  workers: {{policy: active_active, members: worker-*}}\n"
      "  app: {{policy: active_active, members: pod-*{}}}\n"
      "services: {{s: {{from: users, through: app}}}}\n"
      "work: {{drain: {{of: workers, when: {{every: 30d}}, takes: 1min}}}}\n",
      workers, pods, budget);
}

/// A drain first evicts the host's pods, within their disruption budget. It never finishes if the
/// budget does not allow the only pod to be evicted.
TEST(Maintenance, DrainsHostsWithinTheDisruptionBudget) {
  const auto down_s = [](const std::string& yaml) {
    return run_topology(yaml, fixed_runs(kHour_s, 64)).service().downtime_per_year_s.value /
           (kYear_s / kHour_s);
  };
  // The pod restarts twice, 20 s each: on the other worker, and back when that worker is drained.
  EXPECT_NEAR(down_s(drained_workers_yaml(2, 1, "")), 40.0, 1e-6);
  EXPECT_EQ(down_s(drained_workers_yaml(2, 1, ", budget: {min_available: 1}")), 0.0);
  EXPECT_EQ(down_s(drained_workers_yaml(2, 1, ", budget: {max_unavailable: 0}")), 0.0);
  EXPECT_EQ(down_s(drained_workers_yaml(3, 2, ", budget: {min_available: 1}")), 0.0);
  const auto unfinished_rollouts = [](const std::string& yaml) {
    const SimulatedTopology result =
        run_topology(yaml, fixed_runs(100 * 86400.0, 64));  // the monthly drain recurs three times
    for (const MeasureEstimate& extra : result.estimates.groups.at(0).extra_measures) {
      if (extra.measure == &kUnfinishedRollouts) return extra.estimate.value * 100 / 365;
    }
    return -1.0;
  };
  EXPECT_EQ(unfinished_rollouts(drained_workers_yaml(2, 1, "")), 0.0);
  EXPECT_NEAR(unfinished_rollouts(drained_workers_yaml(2, 1, ", budget: {min_available: 1}")), 3.0,
              1e-9);
  const auto usable_workers_at = [](const std::string& yaml, double t_s) {
    return std::ranges::count(usable_flags_at(yaml, {"worker-1", "worker-2"}, {t_s}), '1');
  };
  EXPECT_EQ(usable_workers_at(drained_workers_yaml(2, 1, ""), 30.0), 1);
  EXPECT_EQ(usable_workers_at(drained_workers_yaml(2, 1, ", budget: {min_available: 1}"), 30.0), 2);
  EXPECT_EQ(usable_workers_at(drained_workers_yaml(2, 1, ", budget: {min_available: 1}"), 3000.0),
            2);
}

/// The disruption budget blocks the drain until 09:00, but the window closes at 04:00. The worker
/// stays in service, and is drained first the next day.
TEST(Maintenance, DrainsNoHostAfterTheWindowCloses) {
  std::string yaml = drained_workers_yaml(2, 2, ", budget: {min_available: 1}");
  yaml.replace(yaml.find("every: 30d"), 10, "every: 1d, hours: 02:00-04:00");
  yaml += "faults: [{at: 1h, component: pod-2, for: 8h}]\n";
  constexpr double kMinute_s = 60.0;
  EXPECT_EQ(
      usable_flags_at(yaml, {"worker-1", "worker-2"},
                      {3 * kHour_s, 9 * kHour_s + 0.5 * kMinute_s, 9 * kHour_s + 5 * kMinute_s,
                       26 * kHour_s + 0.9 * kMinute_s, 27 * kHour_s}),
      "11 11 11 01 11");
}

/// The window closes while clients are moving to the new primary. The old primary still stops, five
/// seconds late, and there is exactly one primary at any time.
TEST(Maintenance, FinishesASwitchoverAfterTheWindowCloses) {
  const std::string yaml =
      "nines: 1\ncomponents: {users: {kind: client}, \"db-[1..2]\": {kind: node}}\n"
      "groups: {db: {policy: primary_replica, members: db-*, replication: {lag: 10ms}, detection: "
      "{heartbeat: {interval: 1s, misses: 5}}, takeover: 5s}}\n"
      "services: {s: {from: users, through: db, workload: {writes: 100/s}}}\n"
      "work: {p: {of: db, when: {every: 1d, hours: 02:00-02:10}, takes: 595s, clients_follow: "
      "10s}}\n";
  EXPECT_EQ(
      usable_flags_at(yaml, {"db-1", "db-2"},
                      {2 * kHour_s + 60.0, 2 * kHour_s + 598.0, 2 * kHour_s + 620.0, 3 * kHour_s}),
      "10 11 01 11");
}

/// Evicting a failed pod does not violate the budget, because the other pod satisfies it.
TEST(Maintenance, EvictsAFailedPodImmediately) {
  std::string yaml = drained_workers_yaml(2, 2, ", budget: {min_available: 1}");
  yaml.replace(yaml.find("every: 30d"), 10, "every: 30d, hours: 02:00-06:00");
  yaml += "faults: [{at: 1h, component: pod-1, for: 20h}]\n";
  const std::string flags = usable_flags_at(yaml, {"worker-1", "worker-2"}, {2 * kHour_s + 30.0});
  EXPECT_EQ(std::ranges::count(flags, '1'), 1);
}

TEST(Maintenance, RandomOrderPicksTheFirstMemberUniformly) {
  const auto system = compile(topology_from_yaml(patched_servers_yaml(
      5, "detection: perfect", "when: {every: 30d}, takes: 1min, order: random")));
  Simulator simulator(*system->model, {}, {});
  std::vector<int> times_first(5, 0);
  for (std::uint32_t run = 0; run < 1000; ++run) {
    simulator.begin_run(run);
    simulator.advance(30.0);
    for (std::size_t m = 0; m < 5; ++m) {
      times_first[m] += simulator.value(system->components[m + 1].usable) ? 0 : 1;
    }
  }
  for (const int times : times_first) EXPECT_NEAR(times, 200, 5 * std::sqrt(160));
}

/// Users can reach only n-1, which is down for 40 min and then patched first. Meanwhile the two
/// unreachable members must not hand the active role back and forth forever.
TEST(Maintenance, DoesNotSwitchOverEndlesslyBetweenUnreachableMembers) {
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents: {users: {kind: client}, \"sw-[1..2]\": {kind: switch}, \"n-[1..3]\": "
      "{kind: node}}\n"
      "links: {up: {between: [users, sw-*]}, l-1: {between: [sw-2, n-1]}, l-2: {between: [sw-1, "
      "n-2]}, l-3: {between: [sw-1, n-3]}}\n"
      "groups: {g: {policy: active_standby, members: n-*}}\n"
      "services: {s: {from: users, through: g}}\n"
      "work: {patches: {of: g, when: {at: 24h}, takes: 20min}}\n"
      "faults: [{at: 23h, component: sw-1, for: 5h}, {at: 24h, component: n-1, for: 40min}]\n",
      fixed_runs(48 * 3600.0, 1));
  EXPECT_DOUBLE_EQ(result.summary().downtime_per_run_s.max_value(), 3600.0);
}

/// Hosts fail at random, including while another host is down or being drained.
TEST(Maintenance, DrainsHostsThatAlsoFailAtRandom) {
  std::string yaml = drained_workers_yaml(3, 4, ", budget: {min_available: 2}");
  yaml.replace(yaml.find("{kind: node}"), 12, "{kind: node, failures: {f: {mttf: 20h, mttr: 2h}}}");
  yaml.replace(yaml.find("every: 30d"), 10, "every: 5h");
  const SimulatedTopology result = run_topology(yaml, fixed_runs(0.2 * kYear_s, 640));
  EXPECT_GT(result.service().availability.value, 0.9);
  EXPECT_LT(result.service().availability.value, 1.0);
}

/// Kubernetes, "Disruptions": `min_available: 50 %` of seven pods is four, so three may be evicted.
TEST(Maintenance, RoundsAPercentageDisruptionBudgetUp) {
  EXPECT_EQ(parse_count_or_share("50 %")->to_count(7, Rounding::up), 4);
  const auto system =
      compile(topology_from_yaml(drained_workers_yaml(8, 7, ", budget: {min_available: 50 %}")));
  Simulator simulator(*system->model, {}, {});
  simulator.begin_run(0);
  int min_usable_pods = 7;
  while (simulator.process_next_instant(kHour_s)) {
    const auto pods = std::count_if(
        system->components.begin(), system->components.end(),
        [&](const auto& c) { return c.name.starts_with("pod") && simulator.value(c.usable); });
    min_usable_pods = std::min(min_usable_pods, static_cast<int>(pods));
  }
  EXPECT_GE(min_usable_pods, 4);
  EXPECT_LT(min_usable_pods, 7);
}

/// The servers are identical, so the patch order cannot affect the unavailability.
TEST(Maintenance, RandomAndDeclaredOrderGiveTheSameUnavailability) {
  const auto exact_unavailability = [](const char* order) {
    const std::string yaml = patched_servers_yaml(
        3, "detection: perfect, need: 2",
        std::string("when: {mean: 20h}, takes: exponential(mean=1h), order: ") + order,
        "{crash: {mttf: 100h, mttr: 5h}}");
    return solve_exact(*compile(topology_from_yaml(yaml)), {}).services[0].unavailability;
  };
  EXPECT_NEAR(exact_unavailability("random"), exact_unavailability("declared"), 1e-9);
}

/// A new rollout may start while the previous one is still in progress.
TEST(Maintenance, SimulatedRollingReleasesAgreeWithTheMarkovChain) {
  for (const char* rolling : {"{max_surge: 1, max_unavailable: 1}", "{max_surge: 0}"}) {
    const std::string yaml = patched_servers_yaml(
        5, "detection: perfect, need: 3",
        fmt::format("when: {{mean: 10h}}, takes: exponential(mean=1h), rolling: {}, bad: {{share: "
                    "10 %, noticed: exponential(mean=2h), undone: exponential(mean=10min)}}",
                    rolling),
        "{crash: {mttf: 100h, mttr: 5h}}");
    const SimulatedTopology result =
        run_topology(yaml, fixed_runs(quick_or_long(4, 10) * kYear_s, 128));
    const ExactSolution exact = solve_exact(*result.system, {});
    expect_agrees(result.service().unavailability, exact.services[0].unavailability, rolling);
    expect_agrees(result.service().outages_per_year, exact.services[0].outages_per_s * kYear_s,
                  rolling);
  }
}

}  // namespace
}  // namespace nines::test::maintenance_test
