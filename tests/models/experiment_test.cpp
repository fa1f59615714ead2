// Faults on purpose, and plans that are only needed in a disaster.
#include <cmath>

#include "studies/exact/exact.hpp"
#include "tests/models/runs.hpp"

namespace nines::test::experiment_test {
namespace {

constexpr double kDay_s = 24 * kHour_s;

std::string ten(const std::string& victims, int need) {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n  pod-[1..10]: {kind: node}\ngroups: "
         "{pods: {policy: active_active, members: pod-*, need: " +
         std::to_string(need) +
         "}}\nservices: {s: {from: users, through: pods}}\nexperiments: {kill: {of: pods, when: "
         "{every: 1d}, victims: " +
         victims + ", for: 1h}}\n";
}

double figure(const Answer& answer, const std::string& key) {
  for (const FigureEstimate& figure : answer.estimates.groups[0].figures) {
    if (figure.measure->key == key) return figure.estimate.value;
  }
  return -1.0;
}

/// Chaos Mesh, `random-max-percent` 50 of 10 pods: each whole percentage from 0 to 50 is as likely,
/// and the number of pods is rounded up: 10 (1 + … + 5)/51 on average, none in one of 51, and five
/// in ten of 51.
TEST(Campaign, TakesAsManyAsChaosMesh) {
  const Campaign campaign = runs_of(1000 * kDay_s, 640);
  const Answer some = ask(ten("up to 50 %", 10), campaign);
  EXPECT_NEAR(figure(some, "victims_per_year") / figure(some, "experiments_per_year"), 150.0 / 51.0,
              0.01);
  // With all ten needed it holds only if nobody is taken; with six, unless there are five victims.
  EXPECT_NEAR(figure(some, "experiments_failed_per_year") / figure(some, "experiments_per_year"),
              50.0 / 51.0, 0.004);
  const Answer six = ask(ten("up to 50 %", 6), campaign);
  EXPECT_NEAR(figure(six, "experiments_failed_per_year") / figure(six, "experiments_per_year"),
              10.0 / 51.0, 0.004);
  // A fixed percentage is rounded up, too: 1 % of ten is one.
  const Answer one = ask(ten("1 %", 9), campaign);
  EXPECT_DOUBLE_EQ(figure(one, "victims_per_year"), figure(one, "experiments_per_year"));
  EXPECT_EQ(figure(one, "experiments_failed_per_year"), 0.0);
  EXPECT_EQ(one.estimates.objectives.front().met.value, 1.0);
}

/// The exact solution follows each set of victims: five of ten members are taken in ten of 51
/// experiments, and five are too few until the first is back, which is a fifth of its mean.
TEST(Campaign, IsSolvedExactly) {
  std::string seldom = ten("up to 50 %", 6);
  seldom.replace(seldom.find("every: 1d"), 9, "every: 1e6d");  // none meets the next
  const auto system = compile(topology_of(seldom), Laws::memoryless);
  const Exact exact = solve(*system, {});
  const double per_s = 10.0 / 51.0 / (1e6 * kDay_s);
  EXPECT_NEAR(exact.services[0].outages_per_s, per_s, 1e-6 * per_s);
  EXPECT_NEAR(exact.services[0].unavailability, per_s * kHour_s / 5.0, 1e-6 * per_s * kHour_s);
}

/// A plan breaks without a word at 0.98 a year, and is tried each eight months: 27 % of disasters
/// find it broken (Symantec, Disaster Recovery Research, 2007: 48 % of tests fail). The site that
/// stands by is of no use then, until the plan is mended.
TEST(Disaster, FindsThePlanBrokenAsOftenAsDrillsSay) {
  const std::string text = R"(
nines: 1
components:
  users: {kind: client}
  main: {kind: node, failures: {disaster: {mttf: 100y, time_to_repair: 2d}}}
  standby: {kind: node, needs: plan}
  plan:
    kind: node
    failures:
      outdated:
        mttf: 372.7d
        time_to_repair: 1d
        repair_starts: {once_down: main, or_after: inspection(every=243.5d)}
groups:
  sites: {policy: active_standby, members: [main, standby]}
services: {s: {from: users, through: sites}}
)";
  const Answer answer = ask(text, runs_of(10'000 * kYear_s, 640));
  const double t = 243.5 / 372.7;
  const double broken = 1.0 - (1.0 - std::exp(-t)) / t;
  EXPECT_NEAR(broken, 0.27, 0.005);
  // Or it breaks within the two days, or is being mended.
  const double outages = answer.service().outages_per_year.value * 100.0;
  EXPECT_NEAR(outages, broken + 2.0 / 372.7 + 1.0 / 500.0, 0.005);
}

/// Backups that nobody makes grow old: with a maker that is down for a quarter of the time, 10 days
/// each, the newest is as old as that lasts already, 10 days again.
TEST(Backup, GrowsOldWhileNothingMakesAny) {
  const std::string text = R"(
nines: 1
components:
  users: {kind: client}
  maker: {kind: node, failures: {f: {mttf: 30d, mttr: 10d}}}
  db-[1..2]:
    kind: node
    domain: room
    failures: {burns: {time_to_failure: never, time_to_repair: 1h, destroys_data: true}}
domains: {room: {failures: {fire: {mttf: 200d, strike: {mode: burns}}}}}
groups:
  db:
    policy: primary_replica
    members: db-*
    replication: {lag: 0s}
    detection: perfect
    backup: {every: 12h, restore: 1h, by: maker}
services: {s: {from: users, through: db, workload: {writes: 1/s}}}
)";
  const Answer answer = ask(text, runs_of(100 * kYear_s, 64));
  const auto& reach = answer.estimates.groups[0].losses->reach_s;
  ASSERT_TRUE(reach);
  expect_agrees(reach->mean_s, 6 * kHour_s + 0.25 * 10 * kDay_s, "age of the newest backup");
}

double down_min(const Answer& answer, double horizon_s) {
  return answer.service().downtime_per_year_s.value / (kYear_s / horizon_s) / 60.0;
}

/// Bonsai: three nodes, configured as if there were four, need three votes. Nothing shows it until
/// one of them is down. Each is down with 0.001.
TEST(PublishedOutage, OfAQuorumThatWasWrong) {
  const auto with = [](const std::string& configuration) {
    const std::string text =
        "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..3]: {kind: node, failures: {f: "
        "{mttf: 999h, mttr: 1h}}}\n  votes: {kind: node, failures: {wrong: " +
        configuration +
        "}}\ngroups:\n  most: {policy: active_active, members: n-*, need: 2, needs: votes}\n"
        "  all: {policy: active_active, members: n-*, need: 3}\nservices: {s: {from: users, "
        "through: [{any: [most, all]}]}}\n";
    return ask(text, runs_of(200 * kYear_s, 64)).service().unavailability;
  };
  expect_agrees(with("{time_to_failure: 0s, time_to_repair: never}"), 2.997e-3, "wrong quorum");
  expect_agrees(with("{mttf: 10d, mttr: 10d}"), 0.5 * (2.997e-3 + 2.998e-6), "half of the time");
}

/// GitLab, 31 January 2017: data removed on all copies, restored in 18 h. Of daily snapshots the
/// newest is half a day old, on average.
TEST(PublishedOutage, OfDataThatWereRemovedEverywhere) {
  const std::string text = R"(
nines: 1
components:
  users: {kind: client}
  db-[1..2]:
    kind: node
    domain: cluster
    failures: {removed: {time_to_failure: never, time_to_repair: 0s, destroys_data: true}}
domains: {cluster: {failures: {mistake: {mttf: 1y, strike: {mode: removed}}}}}
groups:
  db:
    policy: primary_replica
    members: db-*
    replication: {lag: 0s}
    detection: perfect
    backup: {every: 1d, restore: 18h}
services: {s: {from: users, through: db, workload: {writes: 1/s}}}
)";
  const Answer answer = ask(text, runs_of(100 * kYear_s, 64));
  expect_agrees(answer.estimates.groups[0].losses->reach_s->mean_s, 12 * kHour_s, "recovery point");
  EXPECT_NEAR(answer.service().outage_length_s->value, 18 * kHour_s, 0.03 * 18 * kHour_s);
}

/// Buildkite, 22 August 2016: the pager was silent, and the team woke up 219 min later. The repair
/// took 130 min.
TEST(PublishedOutage, ThatThePagerSlept) {
  const auto down = [](const std::string& pager) {
    const std::string text =
        "nines: 1\ncomponents:\n  users: {kind: client}\n  pager: {kind: node}\n  db: {kind: node, "
        "failures: {full: {mttf: 1e6d, time_to_repair: 130min, repair_starts: {needs: pager, "
        "or_after: 219min}}}}\ngroups: {g: {policy: active_active, members: db}}\nservices: {s: "
        "{from: users, through: g}}\nfaults: [{at: 1h, component: db, mode: full}" +
        pager + "]\n";
    return down_min(ask(text, runs_of(kDay_s, 64)), kDay_s);
  };
  EXPECT_NEAR(down(", {at: 1min, component: pager, for: 2d}"), 349, 1e-6);
  EXPECT_NEAR(down(""), 130, 1e-6);
}

/// DFDS, 31 March 2021: a certificate expired. 5, 10 and 4 min until the right team knew, 24 and 13
/// to find the cause, 16 and 12 to replace it: 84. With a runbook 37 fewer.
TEST(PublishedOutage, OfACertificateThatExpired) {
  const auto down = [](const std::string& steps) {
    const std::string text =
        "nines: 1\ncomponents:\n  users: {kind: client}\n  certificate: {kind: node}\n  "
        "web-[1..4]: "
        "{kind: node, needs: certificate}\ngroups: {web: {policy: active_active, members: web-*}}\n"
        "services: {s: {from: users, through: web}}\nfaults: [{at: 90d, component: certificate, "
        "for: sum(" +
        steps + ")}]\n";
    return down_min(ask(text, runs_of(100 * kDay_s, 64)), 100 * kDay_s);
  };
  EXPECT_NEAR(down("5min 10min 4min 24min 13min 16min 12min"), 84, 0.1);
  EXPECT_NEAR(down("5min 10min 4min 16min 12min"), 47, 0.1);
}

}  // namespace
}  // namespace nines::test::experiment_test
