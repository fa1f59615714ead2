// Who hears of a failure, who comes, and what one person can do.
#include <fmt/format.h>

#include "studies/exact/exact.hpp"
#include "tests/models/runs.hpp"

namespace nines::test::on_call_test {
namespace {

/// Nodes of which each needs the crew, as a service that needs them all.
std::string topology(const std::string& nodes, const std::string& crew,
                     const std::string& more = {}) {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n  " + nodes +
         "\ngroups: {g: {policy: active_active, members: n*}}\n"
         "services: {s: {from: users, through: g}}\n"
         "crews: {ops: {" +
         crew + "}}\n" + more;
}

Answer ask_for(const std::string& text, double years, std::uint64_t runs) {
  return ask(text, runs_of(years * kYear_s, runs));
}

double share_of(const ServiceEstimates& service, const std::string& work) {
  for (const BlameShare& share : service.by_work) {
    if (share.names.front() == work) return share.share.value;
  }
  return 0.0;
}

/// One failure in 100 h; 5 min until somebody answers, 10 min to find out, 15 min of work.
TEST(OnCall, TellsTheOutageInItsParts) {
  const Answer answer = ask_for(
      topology("n: {kind: node, failures: {f: {mttf: 100h, time_to_repair: by(ops 15min)}}}",
               "size: 1, response: 5min, diagnosis: 10min"),
      1.0, 400);
  const ServiceEstimates& service = answer.service();
  expect_agrees(service.unavailability, 0.5 / 100.5, "answer, diagnosis and repair");
  EXPECT_NEAR(share_of(service, "unanswered"), 1.0 / 6, 1e-3);
  EXPECT_NEAR(share_of(service, "diagnosis"), 1.0 / 3, 1e-3);
  EXPECT_NEAR(share_of(service, "repair"), 1.0 / 2, 1e-3);
  EXPECT_EQ(share_of(service, "unnoticed"), 0.0);
}

/// A primary dies at 1 h, and one person must find out why, take over and repair it: 10 min once,
/// then 5 min, then an hour, whenever the takeover is asked for.
TEST(OnCall, FindsOutOnceWhatIsWrong) {
  for (const char* noticed : {"0s", "3min", "12min"}) {
    const std::string text =
        "nines: 1\ncomponents:\n  users: {kind: client}\n  db-[1..2]: {kind: node, failures: {f: "
        "{time_to_failure: never, time_to_repair: by(ops 1h)}}}\ngroups: {db: {policy: "
        "active_standby, members: db-*, detection: {delay: {down: " +
        std::string(noticed) +
        "}}, automatic: 0 %, otherwise: by(ops 5min)}}\nservices: {s: {from: users, through: "
        "db}}\ncrews: {ops: {size: 1, diagnosis: 10min}}\nfaults: [{at: 1h, component: db-1, mode: "
        "f}]\n";
    const auto system = compile(topology_of(text));
    const auto stands = [&](std::size_t which, double minutes) {
      Simulator simulator(*system->model, {}, {});
      simulator.begin(0);
      simulator.advance(60.0 * minutes);
      return simulator.value(which == 0 ? system->services[0].available
                                        : system->components[which].usable);
    };
    const double begun = 60.0 + (noticed == std::string("12min") ? 12.0 : 10.0);
    EXPECT_FALSE(stands(0, begun + 4.9)) << noticed;
    EXPECT_TRUE(stands(0, begun + 5.1)) << noticed;
    EXPECT_FALSE(stands(1, 60.0 + 74.9)) << noticed;
    EXPECT_TRUE(stands(1, 60.0 + 75.1)) << noticed;
  }
}

/// The chain of two machines and one person who sleeps, is called, and goes on to the next machine
/// without a call. By how many are down: 1 called, 1 at work, 2 called, 2 at work.
TEST(OnCall, WakesAPersonOnce) {
  const double fails = 1.0 / 50;
  const double answers = 2.0;
  const double mends = 0.5;
  // Balance, with the state "none down" as 1: what leaves "1 called" comes from there.
  const double one_called = 2 * fails / (answers + fails);
  const double two_called = fails * one_called / answers;
  // one_working: gains answers*one_called + mends*two_working; loses (mends + fails).
  // none: 2*fails = mends*one_working.
  const double one_working = 2 * fails / mends;
  const double two_working = (answers * two_called + fails * one_working) / mends;
  const double sum = 1 + one_called + two_called + one_working + two_working;
  const std::string text = topology(
      "n-[1..2]: {kind: node, failures: {f: {mttf: 50h, time_to_repair: by(ops "
      "exponential(mean=2h))}}}",
      "size: 1, response: exponential(mean=30min)");
  const auto system = compile(topology_of(text));
  const Exact exact = solve(*system, {});
  EXPECT_NEAR(exact.services[0].unavailability, (two_called + two_working) / sum, 1e-12);
  expect_agrees(ask_for(text, 1.0, 400).service().unavailability, (two_called + two_working) / sum,
                "two machines and one person");
}

TEST(Alerts, WatchDomainsByAPatternUnlessItFitsComponents) {
  const auto watched = [](const std::string& name) {
    const Topology topology = topology_of(
        "nines: 1\ndomains: {rack-a: {failures: {f: {mttf: 9h, mttr: 1h}}}, rack-b: {}}\n"
        "components:\n  users: {kind: client}\n"
        "  web-1: {kind: node, domain: rack-a, failures: {f: {mttf: 9h, time_to_repair: by(ops "
        "1h)}}}\n  web-2: {kind: node, domain: rack-b}\n"
        "groups: {web: {policy: active_active, members: web-*}}\n"
        "services: {s: {from: users, through: web}}\ncrews: {ops: {size: 1}}\n"
        "alerts: {down: {watches: \"" +
        name + "\", calls: ops}}\n");
    std::vector<std::string> names;
    for (const Ref ref : topology.alerts[0].watches) {
      names.push_back(topology.components[ref.index].name);
    }
    return names;
  };
  EXPECT_EQ(watched("rack-*"), (std::vector<std::string>{"domain:rack-a", "domain:rack-b"}));
  EXPECT_EQ(watched("*"), (std::vector<std::string>{"users", "web-1", "web-2"}));
}

/// Defaults of Prometheus and Alertmanager, `for: 5min`: a notice after 5.5 to 7.5 min, 6.5 on
/// average. While monitoring is down there is none.
TEST(Alerts, TellTheCrew) {
  const std::string node =
      "n: {kind: node, failures: {f: {mttf: 100h, time_to_repair: by(ops 10min)}}}";
  const std::string alert = "alerts: {down: {watches: n, for: 5min, calls: ops";
  const Answer answer = ask_for(topology(node, "size: 1", alert + "}}\n"), 1.0, 400);
  const double down_h = (6.5 + 10) / 60;
  expect_agrees(answer.service().unavailability, down_h / (100 + down_h), "noticed by an alert");
  EXPECT_NEAR(share_of(answer.service(), "unnoticed"), 6.5 / 16.5, 5e-3);

  // Monitoring is down half of the time, and for two days more when it is down at a failure. The
  // last repair began while it was up: so is the chance that it is down again by the next failure.
  const std::string monitored = node + "\n  m: {kind: node, failures: {f: {mttf: 2d, mttr: 2d}}}";
  const Estimate blind =
      ask_for(topology(monitored, "size: 1", alert + ", needs: m}}\n"), 1.0, 1600)
          .service()
          .unavailability;
  const double changes = 2.0 / 48;
  const double late_h = 0.5 * changes / (changes + 0.01) * 48 + down_h;
  EXPECT_NEAR(blind.value, late_h / (100 + late_h), 0.01);
  const Estimate found =
      ask_for(topology(monitored, "size: 1, notices_after: 1h", alert + ", needs: m}}\n"), 1.0,
              1600)
          .service()
          .unavailability;
  const double later_h = (0.5 * 60 + 0.5 * 6.5 + 10) / 60;
  EXPECT_NEAR(found.value, later_h / (100 + later_h), 5e-4);
}

/// Each notice is ignored with chance q, and comes again after t: t q / (1 - q) more, on average.
TEST(Alerts, ComeAgainIfNobodyActs) {
  const Estimate ignored =
      ask_for(
          topology("n: {kind: node, failures: {f: {mttf: 1000h, time_to_repair: by(ops 10min)}}}",
                   "size: 1",
                   "alerts: {down: {watches: n, calls: ops, ignored: 20 %, group_interval: 10min, "
                   "repeat_interval: 1h}}\n"),
          10.0, 800)
          .service()
          .unavailability;
  const double down_h = (1.5 + 60 * 0.2 / 0.8 + 10) / 60;
  expect_agrees(ignored, down_h / (1000 + down_h), "one notice in five is ignored");
}

/// Who looks into a false alarm is busy: of alarms each a hours, of b hours, for a share b / (a +
/// b) of the time, and for b more hours on average.
TEST(Alerts, WithoutACauseCostTime) {
  const Estimate busy =
      ask_for(
          topology("n: {kind: node, failures: {f: {mttf: 500h, time_to_repair: by(ops 10min)}}}",
                   "size: 1, diagnosis: exponential(mean=2h)",
                   "alerts: {down: {watches: n, calls: ops, group_wait: 0s, scrape: 1s, timeout: "
                   "500ms, evaluation: 1s, false_alarms: exponential(mean=3h)}}\n"),
          10.0, 192)
          .service()
          .unavailability;
  const double down_h = 2 * 0.4 + 2 + 10 / 60.0;
  // An alarm counts while the last one is looked into: then it is one more to do.
  EXPECT_GT(busy.value, (2 + 10 / 60.0) / 502.2);
  expect_agrees(busy, down_h / (500 + down_h), "false alarms");
}

/// Three members, each lost once in 30 d, of which two can do the work. Whoever hears of the first
/// loss has it repaired before the next; else requests fail for an hour or more each 25 d.
TEST(Alerts, WatchLoadAndLatency) {
  const auto figures = [](const std::string& rule) {
    const Answer answer =
        ask("nines: 1\ncomponents:\n  users: {kind: client}\n"
            "  n-[1..3]: {kind: node, capacity: 100/s, failures: {f: {mttf: 30d, time_to_repair: "
            "by(ops "
            "1h)}}}\n"
            "groups: {g: {policy: active_active, members: n*}}\n"
            "services: {s: {from: users, through: g, workload: {reads: 150/s}}}\n"
            "crews: {ops: {size: 1}}\nalerts: {a: {calls: ops, " +
                rule + "}}\n",
            runs_of(kYear_s, 200));
    return std::pair(answer.service().failed_requests_per_year->value,
                     answer.service().unavailability.value);
  };
  const double hour = 50 * 3600;  // requests that one alone does not serve
  const double late = 365.25 / 25 * hour;
  // On two each is used to 75 %, on three to 50 %.
  EXPECT_LT(figures("watches: g, utilisation_above: 60 %").first, 0.05 * late);
  EXPECT_GT(figures("watches: g, utilisation_above: 80 %").first, late);
  // M/M/1: 20 ms at 50/s of 100/s, 40 ms at 75/s.
  EXPECT_LT(figures("watches: s, latency_above: 30ms").first, 0.05 * late);
  EXPECT_GT(figures("watches: s, latency_above: 50ms").first, late);
  // One alone fails a third of the requests: else nobody comes before all are lost, each 55 d.
  EXPECT_LT(figures("watches: s, failing_above: 30 %").second, 5e-5);
  EXPECT_NEAR(figures("watches: s, failing_above: 40 %").second, 1.0 / (24 * 55), 2e-4);
}

/// A copy that is cut off lags ever further behind: the alert comes once it is more than allowed.
TEST(Alerts, WatchLag) {
  const auto lost = [](const std::string& more) {
    return ask("nines: 1\ncomponents:\n  users: {kind: client}\n"
               "  db-[1..2]: {kind: node, failures: {crash: {mttf: 20d, mttr: 2h}}}\n"
               "links: {cable: {between: [db-1, db-2], failures: {cut: {mttf: 10d, time_to_repair: "
               "by(ops 1h)}}}, to-db: {between: [users, 'db-*']}}\n"
               "groups: {db: {policy: primary_replica, members: db-*, replication: {lag: 100ms}, "
               "detection: perfect}}\n"
               "services: {s: {from: users, through: db, workload: {writes: 10/s}}}\n"
               "crews: {ops: {size: 1" +
                   more,
               runs_of(kYear_s, 400))
        .estimates.groups[0]
        .losses->lost_writes_per_year.value;
  };
  // Cut off for as long as the alert takes, and an hour more.
  const double at_once = lost("}}\n");
  const double hour_late = lost("}}\nalerts: {lag: {watches: db, lag_above: 1h, calls: ops}}\n");
  EXPECT_GT(at_once, 0);
  EXPECT_NEAR(hour_late / at_once, 4.0, 0.8);  // twice as long, twice as much each time
}

/// A takeover waits for the person who would else begin with the repair.
TEST(OnCall, TakesOverBeforeItRepairs) {
  const Answer answer = ask_for(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  db-[1..2]: {kind: node, failures: {disk: {mttf: 60d, time_to_repair: by(ops 8h)}}}\n"
      "groups: {db: {policy: active_standby, members: db-*, detection: {delay: {down: 0s}}, "
      "automatic: 0 %, otherwise: by(ops 30min)}}\n"
      "services: {s: {from: users, through: db}}\ncrews: {ops: {size: 1}}\n",
      1.0, 1600);
  EXPECT_NEAR(answer.service().by_work.front().share.value, 1.0, 0.06);
  EXPECT_LT(answer.service().by_work.size(), 3U);
  const double half_hours = 365.25 / 60;  // a year, if nothing else fails meanwhile
  EXPECT_NEAR(answer.service().downtime_per_year_s.value, half_hours * 1800,
              0.15 * half_hours * 1800);
}

/// What takes over may fail as it does, at the very instant at which a repair ends.
TEST(OnCall, HearsOfAFailureAtTheEndOfARepair) {
  for (const char* discipline : {"fcfs", "random", "shared"}) {
    const auto unavailable = [&](const std::string& repair) {
      return ask("nines: 1\ncomponents:\n  users: {kind: client}\n"
                 "  db-[1..2]: {kind: node, failures: {disk: {mttf: 3d, time_to_repair: 20min" +
                     repair +
                     "}}}\ngroups: {data: {policy: active_standby, members: db-*, "
                     "fails_on_demand: 10 %}}\nservices: {s: {from: users, through: data}}\n" +
                     (repair.empty() ? std::string()
                                     : fmt::format("crews: {{ops: {{size: 2, discipline: {}}}}}\n",
                                                   discipline)),
                 runs_of(kYear_s, 400))
          .service()
          .unavailability.value;
    };
    const double alone = unavailable("");
    EXPECT_NEAR(unavailable(", repair: {crew: ops}"), alone, 0.05 * alone) << discipline;
  }
}

/// A restore from backup is work of the crew, too: 10 h until somebody answers, and 2 h of work.
TEST(OnCall, RestoresBackups) {
  const Answer answer = ask(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  db-[1..2]: {kind: node, failures: {disk: {mttf: 1000y, mttr: 30min, destroys_data: "
      "true}}}\n"
      "groups: {db: {policy: primary_replica, members: db-*, replication: {mode: asynchronous}, "
      "backup: {every: 1d, restore: by(ops 2h)}}}\n"
      "services: {s: {from: users, through: db, workload: {writes: 10/s}}}\n"
      "crews: {ops: {size: 1, response: 10h}}\nfaults:\n"
      "  - {at: 30h, component: db-1, mode: disk, for: 1h}\n"
      "  - {at: 30h, component: db-2, mode: disk, for: 1h}\n",
      runs_of(kYear_s, 64));
  EXPECT_NEAR(answer.service().downtime_per_year_s.value, 13 * kHour_s, 60);
}

}  // namespace
}  // namespace nines::test::on_call_test
