// Tests the default `nines run` on mechanisms whose right figure follows from a short calculation.
#include "models/declarations/units.hpp"
#include "tests/support/program_json.hpp"

namespace nines::test::default_run_test {
namespace {

double downtime_s(const std::string& command, const std::string& yaml,
                  const std::string& options = "") {
  return services_in_result(command, yaml, options)["s"]["downtime_per_year_s"]["value"];
}

TEST(DefaultRun, SamplesTheRepairsOfAPreemptiveCrew) {
  const std::string yaml = R"(crews: {ops: {size: 1, discipline: preemptive}}
components:
  users: {kind: client}
  a: {kind: node, failures: {f: {mttf: 60d, mttr: 2d, repair: {crew: ops, priority: 1}}}}
  b: {kind: node, failures: {f: {mttf: 90d, mttr: 1d, repair: {crew: ops, priority: 2}}}}
  c: {kind: node, failures: {f: {mttf: 120d, mttr: 12h, repair: {crew: ops, priority: 3}}}}
groups: {g: {policy: active_active, members: [a, b, c], min_healthy: 2}}
services: {s: {from: users, through: g}}
)";
  EXPECT_NEAR(downtime_s("run", yaml) / downtime_s("solve", yaml), 1.0, 0.08);
}

/// The spare, too small for a surge, takes over only if main-2 fails soon after it has woken.
TEST(DefaultRun, SLOW_ForcesAStandbyThatWasDormantAtTheFirstFailure) {
  const std::string yaml = R"(components:
  main-[1..2]: {kind: node, failures: {wear: {mttf: 7y, mttr: 2h}}}
  spare: {kind: node, capacity: 130/s, failures: {wear: {mttf: 8y, mttr: 19h}}}
  users: {kind: client}
groups:
  r: {policy: active_standby, members: [main-*, spare], failover: exponential(mean=20s),
      dormancy: 30 %, detection: {delay: {down: exponential(mean=13s)}}}
services:
  s: {from: users, through: r, workload: {reads: 100/s, writes: 10/s}, serves_at_least: 95 %,
      surges: {sale: {when: {mean: 21d}, load: 200 %, lasts: exponential(mean=11h)}}}
)";
  EXPECT_NEAR(downtime_s("run", yaml, "--steady-state --seed 272") / downtime_s("solve", yaml), 1.0,
              0.25);
}

/// r-3, too small for a surge, takes over mostly because r-2 fails to start.
TEST(DefaultRun, ForcesAStandbyThatFailsOnDemand) {
  const std::string yaml = R"(components:
  r-[1..2]: {kind: node, failures: {hardware: {mttf: 8y, mttr: 3h}}}
  r-3: {kind: node, capacity: 120/s, failures: {hardware: {mttf: 7y, mttr: 4h}}}
  users: {kind: client}
groups:
  r: {policy: active_standby, members: r-*, detection: {delay: {down: exponential(mean=4s)}},
      fails_on_demand: 0.05 %}
services:
  s: {from: users, through: r, workload: {reads: 100/s, writes: 10/s}, serves_at_least: 95 %,
      surges: {batch: {when: {mean: 19d}, load: 150 %, lasts: exponential(mean=2h)}}}
)";
  const auto first_year = services_in_result("solve", yaml, "--horizon 1y")["s"]["horizon"];
  const double exact_s = kYear_s * first_year["unavailability"]["value"].get<double>();
  EXPECT_NEAR(downtime_s("run", yaml) / exact_s, 1.0, 0.2);
}

/// In the steady state, only the mean lifetime matters, so the exact value is a binomial sum.
TEST(DefaultRun, ForcesAPoolWhoseMembersCannotFailWhileNew) {
  const std::string yaml = R"(components:
  users: {kind: client}
  n-[1..40]: {kind: node, failures: {wear: {time_to_failure: uniform(1y 5y), mttr: 1d}}}
groups: {g: {policy: active_active, members: n-*, min_healthy: 36, detection: perfect}}
services: {s: {from: users, through: g}}
)";
  EXPECT_NEAR(downtime_s("run", yaml, "--steady-state") / 0.01274, 1.0, 0.25);
}

/// A cut outlasts the battery with probability 0.88 %, by 3.4 min on average, and the server then
/// restarts for 20 min: 365 / 90 × 0.88 % × 23.4 min = 50 s.
TEST(DefaultRun, CountsTheRestartAfterAnEmptyBatteryOnce) {
  const std::string yaml = R"(domains:
  mains: {failures: {cut: {mttf: 90d, time_to_repair: lognormal(median=4min p95=10min)}}}
  ups: {depends_on: mains, ride_through: 15min, recharge: 12h}
components: {users: {kind: client}, a: {kind: node, domain: ups, restart: 20min, failures: {}}}
groups: {g: {policy: active_active, members: a}}
services: {s: {from: users, through: g}}
)";
  double sum_s = 0.0;
  for (const char* seed : {"1", "2", "3", "4"})
    sum_s += downtime_s("run", yaml, std::string("--seed ") + seed);
  EXPECT_NEAR(sum_s / 4, 50.5, 4.0);
}

/// The classes of requests of `first` come between the two services in the compiled system.
TEST(DefaultRun, FindsTheLargeCutSetOfASecondService) {
  const std::string yaml = R"(components:
  users: {kind: client}
  a: {kind: node, failures: {f: {mttf: 1y, mttr: 1h}}}
  b-[1..5]: {kind: node, failures: {f: {mttf: 99h, mttr: 1h}}}
groups: {a-tier: {policy: active_active, members: a}, b: {policy: active_active, members: b-*}}
services:
  first: {from: users, through: a-tier, writes: b, workload: {reads: 9/s, writes: 1/s}}
  s: {from: users, through: b}
)";
  EXPECT_NEAR(downtime_s("run", yaml) / (365 * 86400.0), 1e-10, 0.3e-10);
}

/// One consumer is down 20/121 of the time, and the full queue then rejects writes for a quarter of
/// it. Both are down 1/121 of the time.
TEST(DefaultRun, SimulatesFewYearsOfAQueueThatFlaps) {
  const CommandResult result = run_on_topology("run --json", R"(components:
  users: {kind: client}
  q: {kind: node, failures: {}}
  db-[1..2]: {kind: node, capacity: 15/s, failures: {f: {mttf: 10d, mttr: 1d}}}
groups:
  queue: {policy: queue, members: q, drains: 30/s, size: 4000 writes}
  db: {policy: active_active, members: db-*, detection: perfect}
services: {s: {from: users, through: [queue, db], workload: {writes: 20/s}}}
objectives: {availability: 80 %}
)");
  const auto json = nlohmann::json::parse(result.stdout_text);
  EXPECT_LT(json["runs"], 64);
  EXPECT_EQ(json["objectives"]["availability"]["verdict"], "not_shown");
  EXPECT_NEAR(json["services"]["s"]["downtime_per_year_s"]["value"].get<double>() / 86400.0,
              365 * 6.0 / 121, 5.0);
}

/// The witness stops with the primary, so nothing fails over: about 365 d / 201 = 1.8 d.
TEST(DefaultRun, AcceptsAWitnessThatNeedsItsOwnGroup) {
  const std::string yaml = R"(components:
  users: {kind: client}
  w: {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}, depends_on: c}
  c-[1..2]: {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}
groups:
  c: {policy: active_standby, members: c-*, witness: w, quorum: true, detection: heartbeat,
      failover: 10s}
services: {s: {from: users, through: c}}
)";
  EXPECT_NEAR(downtime_s("run", yaml) / 86400.0, 1.82, 0.1);
}

/// The search for lasting states meets an outage during a surge.
TEST(DefaultRun, CombinesSurgesWithLastingStates) {
  const std::string yaml = R"(components:
  users: {kind: client}
  a-[1..2]:
    kind: node
    failures: {f: {mttf: 100h, mttr: 2h, effect: hang},
               g: {mttf: 150h, time_to_repair: 30min, effect: errors, renews: false}}
    capacity: 40/s
    runs_on: {hosts: [w-3, w-1], evicted_after: weibull(shape=1.5 mean=300h), cpu: 1}
  w-[1..3]: {kind: node, failures: {f: {mttf: 200h, mttr: 1h}}}
groups:
  a: {policy: quorum, members: a-*, election: {raft: {timeout: 1s}}, failover_to: {never: a-2}}
services:
  s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s}, writes: a,
      profile: {day: {hours: 08:00-20:00, load: 250 %}}}
  t: {from: users, through: a, workload: {reads: 5/s}, serves_at_least: 50 %,
      profile: {day: {hours: 08:00-20:00, load: 250 %}},
      surges: {x: {when: {every: 30h}, load: 150 %,
                   lasts: hours(mon-fri@08:00-18:00=15min else=1h)}}}
maintenance:
  release: {of: a, when: {every: 5d}, takes: 20min,
            bad: {share: 30 %, noticed: 20min, rollback: 5min}}
)";
  EXPECT_NEAR(downtime_s("run", yaml) / downtime_s("run", yaml, "--no-rare-events --runs 64"), 1.0,
              0.05);
}

/// The crew never catches up, so some excursions last for centuries.
TEST(DefaultRun, SLOW_FallsBackOnPlainRunsIfExcursionsDoNotEnd) {
  const CommandResult result = run_on_topology("run --steady-state", R"(components:
  users: {kind: client}
  a-[1..4]:
    kind: node
    failures: {f: {mttr: 2h, availability: 90 %, effect: hang, repair: {crew: ops, priority: 2}},
               urgent: {mttf: 60h, mttr: 3h, repair: {crew: ops, priority: 1}}}
    capacity: 40/s
groups: {a: {policy: quorum, members: a-*, depends_on: mains, ride_through: exponential(mean=9h)}}
services:
  s: {from: users, through: a, workload: {writes: 20/s, reads: 60/s},
      profile: {day: {hours: 08:00-20:00, load: 150 %}}}
maintenance: {spot: {of: a, when: {every: 5d}, takes: 20min, members: 1, deadline: {notice: 2min}}}
crews: {ops: {discipline: priority, diagnosis: 1h}}
domains: {mains: {failures: {cut: {mttf: 100h, mttr: 1h}, fire: {mttf: 300y, mttr: 200d}}}}
alerts: {down: {watches: a-*, calls: ops, lookback: 15min}}
)");
  EXPECT_EQ(result.exit_code, 0);
  for (const char* text : {"simulated years, with", "(mains fire) may be missing", "--precision"})
    EXPECT_NE(result.stdout_text.find(text), std::string::npos) << result.stdout_text;
}

TEST(DefaultRun, MarksDowntimeAndLossesIfRunsAreTooSlowToSampleRareCauses) {
  const auto result = nlohmann::json::parse(run_on_topology("run --json", R"(components:
  users: {kind: client}
  flapping: {kind: node, failures: {f: {mttf: 20s, mttr: 1s}}}
  disk-[1..2]: {kind: volume, failures: {f: {mttf: 50y, mttr: 1d, destroys_data: true}}}
groups: {g: {policy: raid, level: 1, members: disk-*, rebuild: 1h, restore: 1d}}
services: {s: {from: users, through: g}}
objectives: {availability: 99.9999 %}
)")
                                                .stdout_text);
  for (const nlohmann::json& subject : {result.at("services").at("s"), result.at("groups").at("g")})
    EXPECT_NE(subject.at("seldom_seen").dump().find("not_estimated"), std::string::npos);
  EXPECT_EQ(result.at("objectives").at("availability").at("verdict"), "not_shown");
}

/// Each order of the repair queue is a state: there are about ten million.
TEST(DefaultSolve, RefusesAChainThatWouldTakeMinutes) {
  const CommandResult result = run_on_topology("solve --lump never", R"(components:
  users: {kind: client}
  a-[1..10]: {kind: node, failures: {f: {mttf: 1y, mttr: 1d, repair: {crew: ops}}}}
crews: {ops: {size: 1}}
groups: {g: {policy: active_active, members: a-*, min_healthy: 8}}
services: {s: {from: users, through: g}}
)");
  EXPECT_NE(result.stderr_text.find("(--max-states). Use: nines run"), std::string::npos)
      << result.stderr_text;
}

TEST(DefaultRun, RefusesTheSteadyStateOfARecoveryThatNeverEnds) {
  constexpr const char* kYaml = R"(components:
  users: {{kind: client}}
  a: {{kind: node, restart: {},
      failures: {{f: {{mttf: 60h, mttr: 6h, repair_starts: {{or_after: {}}}}},
                 g: {{mttf: 60h, mttr: 6h, repair: {{crew: ops}}}}}}}}
crews: {{ops: {{response: {}}}}}
groups: {{g: {{policy: active_active, members: a}}}}
services: {{s: {{from: users, through: g}}}}
)";
  for (const std::string& yaml :
       {fmt::format(kYaml, "never", "1h", "1h"), fmt::format(kYaml, "1h", "never", "1h"),
        fmt::format(kYaml, "1h", "1h", "never")}) {
    const CommandResult result = run_on_topology("run --steady-state", yaml);
    EXPECT_NE(result.stderr_text.find("no steady state"), std::string::npos) << result.stderr_text;
  }
}

/// Each server is down 1 % of the time, and gets half of the requests until its record is removed.
TEST(DefaultRun, KeepsSendingRequestsIfTheDnsRecordNeverChanges) {
  const auto failed_share = [](const std::string& after) {
    const nlohmann::json services = services_in_result("run",
                                                       R"(components:
  users: {kind: client}
  a-[1..2]: {kind: node, failures: {f: {mttf: 990h, mttr: 10h}}}
services: {s: {from: users, through: g, workload: {reads: 10/s}}}
groups: {g: {policy: active_active, members: a-*, detection: {dns: {ttl: 1s, after: )" +
                                                           after + "}}}}\n",
                                                       "--runs 640 --no-rare-events");
    return 1.0 - services["s"]["request_availability"]["value"].get<double>();
  };
  EXPECT_NEAR(failed_share("never"), 0.01, 0.0005);
  EXPECT_NEAR(failed_share("mixture(50%=1s 50%=never)"), 0.005, 0.0004);
}

TEST(DefaultRun, WritesOnAMasterThatStaysAwayAreLost) {
  const CommandResult result = run_on_topology("run", R"(components:
  users: {kind: client}
  db-[1..2]: {kind: node, failures: {}}
groups:
  g: {policy: multi_primary, members: db-*, detection: health_check,
      replication: {conflicts: 2 %, lag: 2s}}
services: {s: {from: users, through: g, workload: {writes: 100/s}}}
faults: [{of: db-1, when: {at: 10d}, effect: silent, for: 2y}]
objectives: {rpo: 0 writes}
)",
                                               "--check --strict --json");
  EXPECT_EQ(result.exit_code, 1);
  const double lost =
      nlohmann::json::parse(result.stdout_text)["groups"]["g"]["lost_writes_per_year"]["value"];
  EXPECT_NEAR(lost, 2.0 * 50, 5.0);
}

TEST(DefaultRun, WritesOnAMasterThatIsOnlyBeingRepairedAreNotLost) {
  EXPECT_EQ(run_on_topology("run", R"(components:
  users: {kind: client}
  db-[1..2]: {kind: node, failures: {f: {mttf: 30d, time_to_repair: 1d}}}
groups:
  g: {policy: multi_primary, members: db-*, detection: perfect,
      replication: {conflicts: 0 %, lag: 2s}}
services: {s: {from: users, through: g, workload: {writes: 10/s}}}
objectives: {rpo: 0 writes}
)",
                            "--runs 1000 --check 99%")
                .exit_code,
            0);
}

TEST(DefaultRun, AStandbyThatReachesNobodyLeavesThePrimaryAlone) {
  EXPECT_LT(downtime_s("run", R"(components:
  users: {kind: client}
  sw-[1..2]: {kind: switch, failures: {}}
  db-[1..2]: {kind: node, failures: {}}
links:
  access: {between: [users, sw-*]}
  l-1: {between: [sw-1, db-1]}
  l-2: {between: [sw-2, db-2]}
  trunk: {between: [sw-1, sw-2]}
groups:
  g: {policy: primary_replica, members: db-*, detection: heartbeat, failover: 30s,
      replication: {mode: in_sync_set}}
services: {s: {from: users, through: g, workload: {writes: 200/s}}}
faults: [{of: sw-2, when: {at: 1h}, for: 2h}]
)"),
            30.0);
}

/// n-1 hangs for the last 14 s before n-3 loses its page cache, so it lacks only those writes.
TEST(DefaultRun, APausedVoterKeepsTheWritesThatItHad) {
  const CommandResult result = run_on_topology("run", R"(components:
  users: {kind: client}
  n-[1..3]: {kind: node}
groups: {g: {policy: quorum, members: n-*, replication: {disk_lag: 2min, buffered_in: page_cache}}}
services: {s: {from: users, through: g, workload: {writes: 100/s}}}
faults:
  - {of: n-1, effect: hang, when: {at: 130s}, for: 15s}
  - {of: n-3, effect: silent, when: {at: 144s}, for: 2s}
  - {of: n-2, effect: hang, when: {at: 144.5s}, for: 20s}
)",
                                               "--runs 64 --json");
  const double lost =
      nlohmann::json::parse(result.stdout_text)["groups"]["g"]["lost_writes_per_year"]["value"];
  EXPECT_GT(lost, 1'000);
  EXPECT_LE(lost, 1'400);
}

TEST(DefaultRun, ALeaderlessGroupDoesNotClaimToKeepEveryUpdate) {
  const CommandResult result = run_on_topology("run", R"(components:
  users: {kind: client}
  n-[1..3]: {kind: node, failures: {f: {mttf: 30d, mttr: 4h}}}
groups: {g: {policy: quorum, members: n-*, election: none}}
services: {s: {from: users, through: g, workload: {writes: 100/s}}}
)",
                                               "--runs 64");
  EXPECT_NE(result.stdout_text.find("overwr"), std::string::npos) << result.stdout_text;
}

}  // namespace
}  // namespace nines::test::default_run_test
