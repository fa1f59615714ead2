// Planned work: members that leave in turn and come back, and what it costs against failures.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "models/mechanisms/work.hpp"
#include "studies/exact/exact.hpp"
#include "tests/models/copies.hpp"
#include "tests/models/runs.hpp"
#include "tests/models/usable.hpp"

namespace nines::test::work_test {
namespace {

std::string servers(int members, const std::string& group, const std::string& work,
                    const std::string& failures = "{}", const std::string& faults = {}) {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  w-[1..{}]: {{kind: node, failures: "
      "{}}}\n"
      "groups: {{g: {{policy: active_active, members: w-*, {}}}}}\n"
      "services: {{s: {{from: users, through: g, workload: {{reads: 100/s}}}}}}\n"
      "work: {{patches: {{of: g, {}}}}}\n{}",
      members, failures, group, work, faults);
}

/// Five members, two at a time, ten minutes each: ⌈5/2⌉ rounds, on Sunday at 02:00, and again a
/// week later.
TEST(Work, GoesThroughAGroupInRounds) {
  const std::string text =
      servers(5, "detection: perfect",
              "when: {every: 7d, day: sun, hours: 02:00-06:00}, at_a_time: 2, takes: 10min");
  constexpr double kSunday_s = 6 * 86400.0 + 2 * 3600.0;
  const auto minutes = [](double m) { return kSunday_s + 60.0 * m; };
  EXPECT_EQ(usable_at(text, {minutes(-1), minutes(1), minutes(11), minutes(21), minutes(31),
                             minutes(7 * 1440 + 1), minutes(7 * 1440 + 31)}),
            (std::vector<int>{5, 3, 3, 4, 5, 3, 5}));
}

/// The hours are over after one of three; the other two come first at the next time.
TEST(Work, LeavesTheRestForTheNextTimeWhenItsHoursEnd) {
  const std::string text =
      servers(3, "detection: perfect", "when: {every: 1d, hours: 00:00-01:00}, takes: 50min");
  constexpr double kHour = 3600.0;
  EXPECT_EQ(usable_at(text, {0.5 * kHour, 1.2 * kHour, 2 * kHour, 24.5 * kHour, 26 * kHour}),
            (std::vector<int>{2, 2, 3, 2, 3}));
}

/// 25 min each, in an hour a week: members leave at 02:00, 02:25 and 02:50, so that three are done.
/// The fourth comes first a week later, and then the others as they stand.
TEST(Work, UsesTheRestOfItsHoursForThoseThatWereDoneLastTime) {
  const std::string text = servers(4, "detection: perfect, need: 4",
                                   "when: {every: 7d, day: sun, hours: 02:00-03:00}, takes: 25min");
  constexpr double kDay = 86400.0;
  std::vector<double> times_s;
  for (const double week : {0.0, 1.0, 2.0}) {
    for (const double minute : {10.0, 35.0, 60.0, 80.0}) {
      times_s.push_back((7 * week + 6) * kDay + 2 * kHour_s + 60 * minute);
    }
  }
  EXPECT_EQ(seen_at(text, {"w-1", "w-2", "w-3", "w-4"}, times_s),
            "0111 1011 1101 1111 "   // 1, 2, 3
            "1110 0111 1011 1111 "   // 4, then 1 and 2
            "1101 0111 1011 1111");  // 3, then 1 and 2: 4 waits
  // 75 min a week: 65 h a year.
  const Answer a = ask(text, runs_of(28 * kDay, 1));
  EXPECT_NEAR(a.service().downtime_per_year_s.value * 28 * kDay / kYear_s, 4 * 75 * 60, 1e-6);
}

/// Members that were not reached are part of those that are worked on each time: two of three.
TEST(Work, CountsWhatIsLeftOverAmongItsMembers) {
  const std::string text = servers(3, "detection: perfect",
                                   "when: {every: 1d, hours: 00:00-01:00}, takes: 2h, members: 2");
  constexpr double kDay = 86400.0;
  EXPECT_EQ(seen_at(text, {"w-1", "w-2", "w-3"},
                    {kHour_s, 3 * kHour_s, kDay + kHour_s, kDay + 3 * kHour_s}),
            "011 111 101 111");
}

/// Work that waits for somebody who never comes back is told, also where it comes only once.
TEST(Work, IsToldWhenItNeverEnds) {
  for (const char* when : {"at: 1h", "every: 10d"}) {
    const Answer a =
        ask(servers(3, "detection: perfect", fmt::format("when: {{{}}}, takes: 1h", when),
                    "{gone: {time_to_failure: never, time_to_repair: never}}",
                    "faults: [{at: 10min, component: w-2, mode: gone}]\n"),
            runs_of(15 * 86400.0, 64));
    double left_over = 0.0;
    for (const FigureEstimate& figure : a.estimates.groups[0].figures) {
      if (figure.measure == &kWorkLeftOver) left_over = figure.estimate.value;
    }
    EXPECT_NEAR(left_over * 15 / 365, 1.0, 1e-9) << when;
  }
}

/// A disk is replaced after ten minutes and filled for three hours, an hour before the work begins:
/// that waits for it. By the clock alone it takes the only copy away, for twelve minutes.
struct Copying {
  const char* name;
  const char* group;
};
class WorkOnCopies : public testing::TestWithParam<Copying> {};
TEST_P(WorkOnCopies, WaitsUntilTheirDataAreBack) {
  const auto down_s = [&](const std::string& work) {
    const std::string text = fmt::format(
        "nines: 1\ncomponents:\n  users: {{kind: client}}\n  db-[1..2]: {{kind: node, failures: "
        "{{disk: {{time_to_failure: never, time_to_repair: 10min, destroys_data: true}}}}}}\n"
        "groups: {{db: {{{}, members: db-*}}}}\n"
        "services: {{s: {{from: users, through: db, workload: {{reads: 9/s, writes: 1/s}}}}}}\n"
        "faults: [{{at: 119h, component: db-1, mode: disk}}]\n"
        "work: {{upgrade: {{of: db, when: {{every: 1week, day: sat, hours: 00:00-04:00}}, takes: "
        "12min{}}}}}\n",
        GetParam().group, work);
    const Answer a = ask(text, runs_of(7 * 86400.0, 1));
    return a.service().downtime_per_year_s.value * 7 / 365;
  };
  EXPECT_NEAR(down_s(""), 0.0, 1e-6);
  EXPECT_NEAR(down_s(", waits: false"), 720.0, 1e-6);
}
INSTANTIATE_TEST_SUITE_P(
    Policies, WorkOnCopies,
    testing::Values(
        Copying{"without_a_leader",
                "policy: quorum, election: none, write_quorum: 1, read_quorum: 1, replication: "
                "{data: 10800GB, resync: 1GB/s}, backup: {every: 1d, restore: 1h}"},
        Copying{"primary",
                "policy: primary_replica, replication: {data: 10800GB, resync: 1GB/s}, "
                "detection: perfect, backup: {every: 1d, restore: 1h}"},
        Copying{"mirror", "policy: raid, level: 1, rebuild: 3h, restore: 1h"}),
    [](const auto& test) { return std::string(test.param.name); });

/// One machine a day, in turn.
TEST(Work, TakesTheNextOnesTheNextTime) {
  const std::string text =
      servers(3, "detection: perfect", "when: {every: 1d}, takes: 1h, members: 1");
  EXPECT_EQ(seen_at(text, {"w-1", "w-2", "w-3"}, {60, 86460, 2 * 86460, 3 * 86460}),
            "011 101 110 011");
}

/// Two works on one group: together they take one member at a time.
TEST(Work, WaitsForOtherWorkOnItsGroup) {
  const std::string text =
      servers(3, "detection: perfect, need: 2",
              "when: {every: 1d}, takes: 10min}, "
              "upgrade: {of: g, when: {every: 1d, hours: 00:05-12:00}, takes: 20min");
  EXPECT_EQ(usable_at(text, {60, 600 + 60, 1800 + 60, 1800 + 3600 - 60, 1800 + 3600 + 60}),
            (std::vector<int>{2, 2, 2, 2, 3}));
  EXPECT_EQ(ask(text, runs_of(86400.0, 1)).service().downtime_per_year_s.value, 0.0);
}

/// Three shards on six machines, patched in turn: each hands its shard over first, and nobody
/// leaves while a copy catches up. Each shard's role goes over once a day: 3 × 10 s for a third of
/// the keys.
TEST(Work, TakesMembersOfShardsInTurn) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..6]: {kind: node}\n"
      "groups: {g: {policy: primary_replica, members: n-*, shards: 3, copies: 2, detection: "
      "perfect, "
      "takeover: 10s, replication: {lag: 0s}}}\n"
      "services: {s: {from: users, through: g, workload: {writes: 30/s}}}\n"
      "work: {patch: {of: g, when: {every: 1d}, takes: 10min}}\n";
  const Answer a = ask(text, runs_of(86400.0, 1));
  EXPECT_EQ(usable_at(text, {60, 3 * kHour_s}), (std::vector<int>{5, 6}));
  EXPECT_NEAR(a.service().failed_requests_per_year->value * 86400.0 / kYear_s, 3 * 10 * 10, 1e-6);
}

/// Argo Rollouts 1.9, utils/replicaset/canary_test.go: the nearest number, of two as near the
/// greater one; never none, and not all before 100 %.
TEST(Work, RoundsItsStepsAsArgoRollouts) {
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
    const auto part = how_many_of(fmt::format("{} %", percent));
    EXPECT_EQ(members_of_step(*part, static_cast<std::size_t>(members)), expected)
        << percent << " % of " << members;
  }
}

/// What leaves on purpose costs no request; what is only found by checks costs its share until
/// then, unless it goes on answering for as long (HAProxy, `fall 2`, a check each 15 s: 22.5 s on
/// average).
TEST(Work, CostsRequestsOnlyWhereNobodyIsTold) {
  const auto failed = [](const std::string& more) {
    const Answer a =
        ask(servers(4,
                    "detection: {health_check: {interval: 15s, timeout: 5s, fall: 2, rise: 2, "
                    "paced: start}}",
                    "when: {every: 30d}, takes: 1min, " + more),
            runs_of(kHour_s, 6'400));
    return in_a_run(*a.service().failed_requests_per_year, kHour_s);
  };
  EXPECT_EQ(failed("announced: true").value, 0.0);
  expect_agrees(failed("announced: false"), 4 * 25.0 * 22.5, "requests of four restarts");
  EXPECT_EQ(failed("announced: false, grace: 30s").value, 0.0);
  // Kubernetes tells all proxies only when the pod is to stop: two seconds of each one's share,
  // also where a new one is ready before.
  for (const char* rolling : {"", ", rolling: {max_surge: 1, max_unavailable: 0}"}) {
    EXPECT_NEAR(failed(std::string("clients_follow: 2s") + rolling).value, 4 * 25.0 * 2, 1e-6);
    EXPECT_EQ(failed(std::string("clients_follow: 2s, grace: 5s") + rolling).value, 0.0);
  }
}

/// A leader goes last, and steps down before it leaves: one election for three members, unless it
/// hands its role over, as in Raft.
TEST(Work, OfAQuorumCostsOneHandover) {
  const auto down_s = [](const std::string& election, const std::string& more) {
    const std::string text =
        "nines: 1\ncomponents: {users: {kind: client}, \"n-[1..3]\": {kind: node}}\n"
        "groups: {g: {policy: quorum, members: n-*, election: " +
        election +
        "}}\n"
        "services: {s: {from: users, through: g, workload: {writes: 100/s}}}\n" +
        more;
    const Answer a = ask(text, runs_of(2 * kHour_s, 1));
    return a.service().downtime_per_year_s.value * 2 * kHour_s / kYear_s;
  };
  const std::string work = "work: {patches: {of: g, when: {at: 1h}, takes: 10min}}\n";
  EXPECT_NEAR(down_s("{delay: {takes: 10s}}", work), 10.0, 1e-9);
  EXPECT_NEAR(down_s("{delay: {takes: 10s, handover: 2s}}", work), 2.0, 1e-9);
  EXPECT_EQ(down_s("{raft: {timeout: 5s}}", work), 0.0);
  EXPECT_NEAR(down_s("{raft: {timeout: 5s, handover: 1s}}", work), 1.0, 1e-9);
  const std::string fault = "faults: [{at: 1h, component: n-1, for: 10min}]\n";
  EXPECT_NEAR(down_s("{delay: {takes: 10s, handover: 2s}}", fault), 10.0, 1e-9);
}

/// A larger machine is an outage first: 50/s are missing for ten minutes, and no longer after it.
TEST(Work, GivesAMemberAnotherSize) {
  const std::string text =
      "nines: 1\ncomponents: {users: {kind: client}, m: {kind: node, capacity: 50/s}}\n"
      "groups: {g: {policy: active_active, members: m, detection: perfect}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 100/s}}}\n"
      "work: {resize: {of: g, when: {at: 1h}, takes: 10min, resizes_to: 200 %}}\n";
  Estimate failed = *ask(text, runs_of(2 * kHour_s, 1)).service().failed_requests_per_year;
  EXPECT_NEAR(failed.value * 2 * kHour_s / kYear_s, 50 * 3600 + 100 * 600, 1e-6);
}

/// Of two machines that are worked on in turn, by the clock alone: how much of the time both are
/// out. Each fails and is repaired by itself; away it has no failures, but a repair goes on.
double both_out(double mttf_h, double mttr_h, double every_h, double takes_h, double horizon_h) {
  constexpr double kStep_h = 0.01;
  double failed[] = {0.0, 0.0};
  double both_h = 0.0;
  for (double t_h = 0.5 * kStep_h; t_h < horizon_h; t_h += kStep_h) {
    const double in_cycle_h = std::fmod(t_h, every_h);
    double out[2];
    for (int m = 0; m < 2; ++m) {
      const bool away = in_cycle_h >= m * takes_h && in_cycle_h < (m + 1) * takes_h;
      const double fails = away ? 0.0 : (1.0 - failed[m]) / mttf_h;
      out[m] = away ? 1.0 : failed[m];
      failed[m] += (fails - failed[m] / mttr_h) * kStep_h;
    }
    both_h += out[0] * out[1] * kStep_h;
  }
  return both_h / horizon_h;
}

/// While one of a pair is away the other is a single point of failure; with `waits` nobody leaves
/// while the other is down.
TEST(Work, OfAPairMeetsTheFailureOfTheOther) {
  const auto down = [&](const char* waits) {
    const Answer a = ask(servers(2, "detection: perfect",
                                 fmt::format("when: {{every: 40h}}, takes: 2h, waits: {}", waits),
                                 "{crash: {mttf: 240h, mttr: 10h}}"),
                         runs_of(kYear_s, 3'200));
    return a.service().unavailability;
  };
  const Estimate by_the_clock = down("false");
  expect_agrees(by_the_clock, both_out(240, 10, 40, 2, 8760), "by the clock");
  EXPECT_LT(down("true").high, 0.6 * by_the_clock.low);
}

/// A member that leaves keeps its sessions for its grace and gets no new ones: they end as always,
/// and who is left is lost.
TEST(Work, LetsSessionsEndFirst) {
  const auto lost = [](const std::string& grace) {
    const Answer a = ask(
        "nines: 1\ncomponents: {u: {kind: client}, \"w-[1..2]\": {kind: node}}\n"
        "groups: {g: {policy: active_active, members: w-*, sessions: sticky, balance: sticky, "
        "detection: {health_check: {interval: 2s}}}}\n"
        "services: {s: {from: u, through: g, workload: {reads: 100/s, sessions: 1000, "
        "session_length: 10min}}}\n"
        "work: {patch: {of: g, when: {every: 30d, hours: 02:00-04:00}, takes: 15min, members: 1" +
            grace + "}}\n",
        runs_of(6 * kHour_s, 64));
    return a.service().lost_sessions_per_year->value / (kYear_s / (6 * kHour_s));
  };
  EXPECT_NEAR(lost(""), 500.0, 1e-6);
  EXPECT_NEAR(lost(", grace: 10min"), 500.0 * std::exp(-1.0), 1e-6);
  EXPECT_NEAR(lost(", grace: 1h"), 500.0 * std::exp(-6.0), 1e-6);
}

/// A pair of which one serves, worked on in turn, the standby first: the role is handed over once,
/// without a wait for detection.
TEST(Work, HandsRolesOver) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..2]: {kind: node}\n"
      "groups: {g: {policy: active_standby, members: n-*, detection: {heartbeat: {interval: 1s, "
      "misses: 30}}, takeover: 10s}}\n"
      "services: {s: {from: users, through: g}}\n"
      "work: {patches: {of: g, when: {every: 30d}, takes: 15min}}\n";
  const Answer a = ask(text, runs_of(kHour_s, 64));
  const double runs = kYear_s / kHour_s;
  EXPECT_NEAR(a.service().downtime_per_year_s.value / runs, 10.0, 1e-6);
  EXPECT_NEAR(a.service().outages_per_year.value / runs, 1.0, 1e-9);
  const auto& figures = a.estimates.groups[0].figures;
  ASSERT_FALSE(figures.empty());
  EXPECT_EQ(figures[0].measure->key, "switchovers_per_year");
  EXPECT_NEAR(figures[0].estimate.value / runs, 1.0, 1e-9);
  EXPECT_EQ(a.estimates.groups[0].failovers_per_year.value, 0.0);
}

/// The successor fails in the middle of the switchover: the other takes its role back, and waits.
TEST(Work, TakesTheRoleBackWhenTheSuccessorFails) {
  const Answer a =
      ask("nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..2]: {kind: node}\n"
          "groups: {g: {policy: active_standby, members: n-*, detection: perfect, takeover: 60s}}\n"
          "services: {s: {from: users, through: g}}\n"
          "work: {up: {of: g, members: 1, when: {every: 30d, hours: 01:00-05:00}, takes: 10min}}\n"
          "faults: [{at: 3630s, component: n-2, for: 2h}]\n",
          runs_of(12 * kHour_s, 64));
  // Half of a takeover, a whole one back, and one when the successor is there again.
  EXPECT_NEAR(a.service().downtime_per_year_s.value / (kYear_s / (12 * kHour_s)), 30 + 60 + 60,
              1e-6);
}

/// A standby without dormant failures has none after its work either.
TEST(Work, LeavesADormantMemberDormant) {
  const Answer a = ask(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  a: {kind: node, failures: {wear: {mttf: 30d, mttr: 1min}}}\n  b: {kind: node}\n"
      "groups: {g: {policy: active_standby, members: [a, b], dormancy: 0 %, detection: perfect, "
      "takeover: 1s}}\n"
      "services: {s: {from: users, through: g}}\n"
      "work: {up: {of: g, members: 1, when: {every: 520week}, takes: 1min}}\n",
      runs_of(300 * 86400.0, 64));
  EXPECT_NEAR(a.service().outages_per_year.value * 300 / 365, 1.0, 1e-9);  // the switchover
}

/// Clients still write to a primary that dies while they do: its successor takes the place.
TEST(Work, SurvivesAPrimaryThatDiesBeforeItsClientsFollow) {
  const Answer a = ask(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  db-[1..3]: {kind: node, failures: {hardware: {mttf: 6h, mttr: 20min}}}\n"
      "groups: {db: {policy: primary_replica, members: db-*, replication: {lag: 100ms}, detection: "
      "heartbeat, takeover: 2min}}\n"
      "services: {s: {from: users, through: db, workload: {writes: 10/s}}}\n"
      "work: {os: {of: db, when: {mean: 1d}, takes: 5min, clients_follow: 10s}}\n",
      runs_of(kYear_s, 64));
  EXPECT_GT(a.service().availability.value, 0.9);
}

/// A planned switchover of a primary loses nothing, unless its clients go on writing to it.
TEST(Work, LosesWritesOnlyWhereClientsFollowLate) {
  const auto lost = [](const std::string& more) {
    const Answer a = ask(
        "nines: 1\ncomponents:\n  script: {kind: client}\n  n-[1..3]: {kind: node}\n"
        "groups: {g: {policy: primary_replica, members: n-*, replication: {lag: 0s}, detection: "
        "{heartbeat: {interval: 1s, misses: 5}}}}\n"
        "services: {s: {from: script, through: g, workload: {writes: 1/s}}}\n"
        "work: {switchover: {of: g, when: {every: 30d, hours: 00:30-01:00}, takes: 1min, "
        "members: 1" +
            more + "}}\n",
        runs_of(kHour_s, 64));
    return a.estimates.groups[0].losses->lost_writes_per_year.value / (kYear_s / kHour_s);
  };
  EXPECT_EQ(lost(""), 0.0);
  EXPECT_NEAR(lost(", clients_follow: 10s"), 10.0, 1e-6);
}

/// Pods on workers that are drained, one after the other, a minute each.
std::string drained(int workers, int pods, const std::string& budget) {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  worker-[1..{}]: {{kind: node}}\n"
      "  pod-[1..{}]: {{kind: node, runs_on: {{hosts: worker-*, start: 20s}}}}\n"
      "groups:\n  workers: {{policy: active_active, members: worker-*}}\n"
      "  app: {{policy: active_active, members: pod-*{}}}\n"
      "services: {{s: {{from: users, through: app}}}}\n"
      "work: {{drain: {{of: workers, when: {{every: 30d}}, takes: 1min}}}}\n",
      workers, pods, budget);
}

/// A drain evicts what runs on the host first, and respects the budget. Of one pod that must stay
/// it never ends.
TEST(Work, DrainsHostsWithinTheBudget) {
  const auto down_s = [](const std::string& text) {
    return ask(text, runs_of(kHour_s, 64)).service().downtime_per_year_s.value /
           (kYear_s / kHour_s);
  };
  // It starts on the other worker, and back when that is drained.
  EXPECT_NEAR(down_s(drained(2, 1, "")), 40.0, 1e-6);
  EXPECT_EQ(down_s(drained(2, 1, ", budget: {min_available: 1}")), 0.0);
  EXPECT_EQ(down_s(drained(2, 1, ", budget: {max_unavailable: 0}")), 0.0);
  EXPECT_EQ(down_s(drained(3, 2, ", budget: {min_available: 1}")), 0.0);
  const auto left_over = [](const std::string& text) {
    const Answer a = ask(text, runs_of(100 * 86400.0, 64));  // it begins anew three times
    for (const FigureEstimate& figure : a.estimates.groups.at(0).figures) {
      if (figure.measure == &kWorkLeftOver) return figure.estimate.value * 100 / 365;
    }
    return -1.0;
  };
  EXPECT_EQ(left_over(drained(2, 1, "")), 0.0);
  EXPECT_NEAR(left_over(drained(2, 1, ", budget: {min_available: 1}")), 3.0, 1e-9);
  const auto workers_at = [](const std::string& text, double t_s) {
    return std::ranges::count(seen_at(text, {"worker-1", "worker-2"}, {t_s}), '1');
  };
  EXPECT_EQ(workers_at(drained(2, 1, ""), 30.0), 1);
  EXPECT_EQ(workers_at(drained(2, 1, ", budget: {min_available: 1}"), 30.0), 2);
  EXPECT_EQ(workers_at(drained(2, 1, ", budget: {min_available: 1}"), 3000.0), 2);
}

/// A budget holds the drain back until 09:00, and its hours end at 04:00: the worker stays, and is
/// the first a day later.
TEST(Work, TakesNobodyOutAfterItsHours) {
  std::string text = drained(2, 2, ", budget: {min_available: 1}");
  text.replace(text.find("every: 30d"), 10, "every: 1d, hours: 02:00-04:00");
  text += "faults: [{at: 1h, component: pod-2, for: 8h}]\n";
  constexpr double kMinute_s = 60.0;
  EXPECT_EQ(seen_at(text, {"worker-1", "worker-2"},
                    {3 * kHour_s, 9 * kHour_s + 0.5 * kMinute_s, 9 * kHour_s + 5 * kMinute_s,
                     26 * kHour_s + 0.9 * kMinute_s, 27 * kHour_s}),
            "11 11 11 01 11");
}

/// The hours end while clients turn to the successor: the primary leaves all the same, five seconds
/// late, and there is one primary at any time.
TEST(Work, FinishesAHandoverThatItsHoursInterrupt) {
  const std::string text =
      "nines: 1\ncomponents: {users: {kind: client}, \"db-[1..2]\": {kind: node}}\n"
      "groups: {db: {policy: primary_replica, members: db-*, replication: {lag: 10ms}, detection: "
      "{heartbeat: {interval: 1s, misses: 5}}, takeover: 5s}}\n"
      "services: {s: {from: users, through: db, workload: {writes: 100/s}}}\n"
      "work: {p: {of: db, when: {every: 1d, hours: 02:00-02:10}, takes: 595s, clients_follow: "
      "10s}}\n";
  EXPECT_EQ(seen_at(text, {"db-1", "db-2"},
                    {2 * kHour_s + 60.0, 2 * kHour_s + 598.0, 2 * kHour_s + 620.0, 3 * kHour_s}),
            "10 11 01 11");
}

/// Who has failed is not missed: the budget is kept by the other one.
TEST(Work, EvictsWhoIsBrokenAtOnce) {
  std::string text = drained(2, 2, ", budget: {min_available: 1}");
  text.replace(text.find("every: 30d"), 10, "every: 30d, hours: 02:00-06:00");
  text += "faults: [{at: 1h, component: pod-1, for: 20h}]\n";
  const std::string seen = seen_at(text, {"worker-1", "worker-2"}, {2 * kHour_s + 30.0});
  EXPECT_EQ(std::ranges::count(seen, '1'), 1);
}

TEST(Work, GoesInARandomOrder) {
  const auto system = compile(topology_of(
      servers(5, "detection: perfect", "when: {every: 30d}, takes: 1min, order: random")));
  Simulator simulator(*system->model, {}, {});
  std::vector<int> first(5, 0);
  for (std::uint32_t run = 0; run < 1000; ++run) {
    simulator.begin(run);
    simulator.advance(30.0);
    for (std::size_t m = 0; m < 5; ++m) {
      first[m] += simulator.value(system->components[m + 1].usable) ? 0 : 1;
    }
  }
  for (const int times : first) EXPECT_NEAR(times, 200, 5 * std::sqrt(160));
}

/// Users reach n-1 alone, which is patched first when it returns after 40 min. Until then the other
/// members, all cut off, do not pass the role on to one another without end.
TEST(Work, KeepsNoMemberThatIsCutOffBusyWithRoles) {
  const Answer a = ask(
      "nines: 1\ncomponents: {users: {kind: client}, \"sw-[1..2]\": {kind: switch}, \"n-[1..3]\": "
      "{kind: node}}\n"
      "links: {up: {between: [users, sw-*]}, l-1: {between: [sw-2, n-1]}, l-2: {between: [sw-1, "
      "n-2]}, l-3: {between: [sw-1, n-3]}}\n"
      "groups: {g: {policy: active_standby, members: n-*}}\n"
      "services: {s: {from: users, through: g}}\n"
      "work: {patches: {of: g, when: {at: 24h}, takes: 20min}}\n"
      "faults: [{at: 23h, component: sw-1, for: 5h}, {at: 24h, component: n-1, for: 40min}]\n",
      runs_of(48 * 3600.0, 1));
  EXPECT_DOUBLE_EQ(a.summary().downtime_s.largest(), 3600.0);
}

/// Hosts fail, too: while one is lost, and while it is drained.
TEST(Work, DrainsHostsThatFail) {
  std::string text = drained(3, 4, ", budget: {min_available: 2}");
  text.replace(text.find("{kind: node}"), 12, "{kind: node, failures: {f: {mttf: 20h, mttr: 2h}}}");
  text.replace(text.find("every: 30d"), 10, "every: 5h");
  const Answer a = ask(text, runs_of(0.2 * kYear_s, 640));
  EXPECT_GT(a.service().availability.value, 0.9);
  EXPECT_LT(a.service().availability.value, 1.0);
}

/// Kubernetes, disruptions: of seven pods with 50 % four must stay, so three may go at once.
TEST(Work, RoundsABudgetUp) {
  EXPECT_EQ(how_many_of("50 %")->of(7, Rounding::up), 4);
  const auto system = compile(topology_of(drained(8, 7, ", budget: {min_available: 50 %}")));
  Simulator simulator(*system->model, {}, {});
  simulator.begin(0);
  int least = 7;
  while (simulator.step(kHour_s)) {
    const auto pods = std::count_if(
        system->components.begin(), system->components.end(),
        [&](const auto& c) { return c.name.starts_with("pod") && simulator.value(c.usable); });
    least = std::min(least, static_cast<int>(pods));
  }
  EXPECT_GE(least, 4);
  EXPECT_LT(least, 7);
}

/// Servers that are alike may be patched in any order.
TEST(Work, InARandomOrderCostsAsMuchAsInTheirOwn) {
  const auto exact = [](const char* order) {
    const std::string text =
        servers(3, "detection: perfect, need: 2",
                std::string("when: {mean: 20h}, takes: exponential(mean=1h), order: ") + order,
                "{crash: {mttf: 100h, mttr: 5h}}");
    return solve(*compile(topology_of(text)), {}).services[0].unavailability;
  };
  EXPECT_NEAR(exact("random"), exact("declared"), 1e-9);
}

/// A new roll may begin while the last one is under way.
TEST(Work, OfRollingReleasesIsSolvedByTheSameHandlers) {
  for (const char* rolling : {"{max_surge: 1, max_unavailable: 1}", "{max_surge: 0}"}) {
    const std::string text = servers(
        5, "detection: perfect, need: 3",
        fmt::format("when: {{mean: 10h}}, takes: exponential(mean=1h), rolling: {}, bad: {{share: "
                    "10 %, noticed: exponential(mean=2h), undone: exponential(mean=10min)}}",
                    rolling),
        "{crash: {mttf: 100h, mttr: 5h}}");
    const Answer a = ask(text, runs_of(effort(4, 10) * kYear_s, 128));
    const Exact exact = solve(*a.system, {});
    expect_agrees(a.service().unavailability, exact.services[0].unavailability, rolling);
    expect_agrees(a.service().outages_per_year, exact.services[0].outages_per_s * kYear_s, rolling);
  }
}

}  // namespace
}  // namespace nines::test::work_test
