// Tests groups that fail open, and members that work but fail their health checks.
#include <cmath>
#include <string>

#include <fmt/format.h>

#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"
#include "topologies/compiling/symmetry.hpp"

namespace nines::test::fail_open_test {
namespace {

constexpr const char* kChecks = "detection: {delay: {down: 10s, up: 20s}}, ";

/// A pool of eight members that gets 80 requests/s. Each field is a piece of YAML.
struct Pool {
  std::string group = {};
  std::string faults = {};
  std::string member = {};
  std::string service = {};
  std::string components = {};
  std::string groups = {};
  std::string sections = {};
  std::string workload = "reads: 80/s";

  std::string yaml() const {
    return fmt::format(
        "nines: 1\ncomponents: {{users: {{kind: client}}, \"n-[1..8]\": {{kind: node, {}}}, {}}}\n"
        "groups: {{g: {{policy: active_active, members: n-*, {}}}, {}}}\n"
        "services: {{s: {{from: users, through: g, workload: {{{}}}, {}}}}}\n{}{}",
        member, components, group, groups, workload, service,
        faults.empty() ? "" : "faults: [" + faults + "]\n", sections);
  }
  SimulatedTopology run() const { return run_topology(yaml(), fixed_runs(kHour_s, 2)); }
  double failed_requests() const { return per_run(*run().service().failed_requests_per_year); }
  double downtime_s() const { return per_run(run().service().downtime_per_year_s); }
  static double per_run(const Estimate& yearly) { return yearly.value * kHour_s / kYear_s; }
};

/// Returns a fault of the members `first` to `last`, from 100 s to 700 s.
std::string fault(int first, int last, const std::string& effect) {
  std::string names;
  for (int i = first; i <= last; ++i) names += fmt::format("n-{}, ", i);
  return fmt::format("{{of: [{}], at: 100s, effect: {}, for: 600s}}, ", names, effect);
}

std::string checks_and(const std::string& keys) { return kChecks + keys; }

double fail_opens(const SimulatedTopology& result) {
  return Pool::per_run(result.estimates.groups.front().extra_measures.at(0).estimate);
}

std::string main_cut_set(const SimulatedTopology& result) {
  return key_of(result.service().downtime_by_cut_set.at(0).causes.at(0));
}

/// Envoy panics strictly below its threshold.
TEST(FailOpen, SendsRequestsToFailedMembersOnlyBelowTheThreshold) {
  const auto failed = [](const char* threshold, int down) {
    return Pool{checks_and(fmt::format("fail_open_below: {}", threshold)), fault(1, down, "errors")}
        .failed_requests();
  };
  EXPECT_NEAR(failed("50 %", 4), 40 * 10, 1e-6);
  EXPECT_NEAR(failed("50 %", 5), 50 * 600, 1e-6);
  EXPECT_NEAR(failed("4", 5), 50 * 600, 1e-6);
  EXPECT_NEAR(failed("3", 5), 50 * 10, 1e-6);
  EXPECT_NEAR(failed("51 %", 4), 40 * 600, 1e-6);
  EXPECT_NEAR(failed("0 %", 7), 70 * 10, 1e-6);
}

TEST(FailOpen, IsCountedAndNamedAsTheCauseOfAnOutage) {
  const SimulatedTopology result = Pool{.group = checks_and("fail_open_below: 50 %"),
                                        .faults = fault(1, 5, "crash"),
                                        .service = "serves_at_least: 90 %"}
                                       .run();
  EXPECT_NEAR(Pool::per_run(result.service().downtime_per_year_s), 600, 1e-6);
  EXPECT_NEAR(fail_opens(result), 1, 1e-9);
  EXPECT_EQ(main_cut_set(result), "g: fail-open");
}

TEST(FailOpen, UsesARepairedMemberBeforeItsChecksPass) {
  EXPECT_NEAR((Pool{kChecks, fault(1, 8, "crash")}.downtime_s()), 620, 1e-6);
  EXPECT_NEAR((Pool{checks_and("fail_open_below: 1"), fault(1, 8, "crash")}.downtime_s()), 600,
              1e-6);
}

TEST(FailOpen, KeepsServingWhileABrokenCheckFailsOnAllMembers) {
  const SimulatedTopology closed = Pool{kChecks, fault(1, 8, "mute")}.run();
  EXPECT_NEAR(Pool::per_run(closed.service().downtime_per_year_s), 600 - 10 + 20, 1e-6);
  EXPECT_EQ(main_cut_set(closed), "g: failed checks");
  EXPECT_EQ((Pool{checks_and("fail_open_below: 1"), fault(1, 8, "mute")}.failed_requests()), 0);
}

TEST(FailOpen, SpreadsTheLoadThatWouldOverloadTheFewMembersThatPass) {
  const auto failed = [](const std::string& keys) {
    return Pool{checks_and(keys), fault(1, 7, "mute"), "capacity: 20/s"}.failed_requests();
  };
  // An ALB with its default settings sends everything to the one target that passes.
  EXPECT_NEAR(failed("fail_open_below: 1"), 60 * 610, 1e-6);
  EXPECT_EQ(failed("fail_open_below: 50 %"), 0);
  // The queue of that member grows by 3 s a second, so requests time out after 1 s. When the others
  // return, the 1830 s of delay are shared by eight members and shrink by 0.5 s a second.
  EXPECT_NEAR(failed("overload: {gives_up_after: 3s}"), 80 * (609 + (1830.0 / 8 - 3) / 0.5), 1e-6);
  EXPECT_EQ(failed("overload: {gives_up_after: 3s}, fail_open_below: 50 %"), 0);
}

TEST(DeepHealthCheck, TakesAllMembersOutUnlessTheGroupFailsOpen) {
  const auto run = [](const std::string& keys, const std::string& target) {
    return Pool{.group = checks_and(fmt::format("check_depends_on: {}, {}", target, keys)),
                .faults = "{of: db, at: 100s, for: 600s}",
                .components = "db: {kind: node}",
                .groups = target == "db" ? "" : "store: {policy: active_active, members: db}"};
  };
  for (const char* target : {"db", "store"}) {
    EXPECT_NEAR(run("", target).downtime_s(), 610, 1e-6);
    EXPECT_EQ(run("fail_open_below: 1", target).failed_requests(), 0);
  }
  EXPECT_EQ(key_of(run("", "db").run().service().downtime_by_cause.at(0).causes.at(0)),
            "db/scripted begins");
  EXPECT_EQ(main_cut_set(run("", "db").run()), "db");
}

TEST(DeepHealthCheck, FailsOnAMemberThatCannotReachItsTarget) {
  const auto failed = [](const char* keys) {
    return Pool::per_run(
        *run_topology(
             fmt::format("nines: 1\ncomponents: {{users: {{kind: client}}, db: {{kind: node}},\n"
                         "  \"n-[1..2]\": {{kind: node, capacity: 50/s}}}}\n"
                         "links: {{front: {{between: [users, n-*]}}, one: {{between: [n-1, db]}},\n"
                         "  two: {{between: [n-2, db]}}}}\n"
                         "groups: {{g: {{policy: active_active, members: n-*, {}"
                         "check_depends_on: db, {}}}}}\n"
                         "services: {{s: {{from: users, through: g, workload: {{reads: 80/s}}}}}}\n"
                         "faults: [{{of: one, at: 100s, for: 600s}}]\n",
                         kChecks, keys),
             fixed_runs(kHour_s, 2))
             .service()
             .failed_requests_per_year);
  };
  EXPECT_NEAR(failed(""), 30 * 610, 1e-6);
  EXPECT_EQ(failed("fail_open_below: 2"), 0);
}

TEST(FailOpen, FollowsTheWeights) {
  EXPECT_NEAR((Pool{checks_and("fail_open_below: 50 %, balance: weighted, "
                               "weights: [1, 1, 1, 1, 1, 5, 5, 5]"),
                    fault(1, 5, "errors")}
                   .failed_requests()),
              80 * 0.25 * 600, 1e-6);
}

TEST(FailOpen, FailsTheRequestsWhoseRetriesAllHitFailedMembers) {
  const auto failed = [](const char* keys) {
    return Pool{fmt::format("fail_open_below: 50 %, {}", keys), fault(1, 5, "crash")}
        .failed_requests();
  };
  EXPECT_NEAR(failed("redispatch: last"), 80 * 600 * (5.0 / 8 * 4 / 7), 1e-6);
  EXPECT_NEAR(failed("redispatch: each, retries: 2"), 80 * 600 * (5.0 / 8 * 4 / 7 * 3 / 6), 1e-6);
  EXPECT_NEAR(failed("redispatch: each, retries: 5"), 0, 1e-6);
  // Retries on the same member save only the requests of the last three seconds.
  EXPECT_NEAR(failed("retries: 3"), 50 * 597, 1e-6);
}

TEST(FailOpen, StartsWhenPassiveChecksHaveEjectedAllMembers) {
  const auto downtime_s = [](const char* keys) {
    return Pool{fmt::format("detection: {{passive: {{for: 1000s}}}}, redispatch: each, {}", keys),
                fault(1, 8, "crash")}
        .downtime_s();
  };
  EXPECT_GT(downtime_s(""), 1000);
  EXPECT_NEAR(downtime_s("fail_open_below: 1"), 600, 1e-6);
}

/// Route 53 answers with a healthy secondary record, and with the primary if neither is healthy.
TEST(FailOpen, PrefersAHealthyBackupAndOtherwiseUsesTheRegularMembers) {
  const std::string group = checks_and("backup: n-8, fail_open_below: 50 %");
  EXPECT_NEAR((Pool{group, fault(1, 7, "crash")}.failed_requests()), 80 * 10, 1e-6);
  EXPECT_EQ((Pool{group, fault(1, 7, "mute") + fault(8, 8, "crash")}.failed_requests()), 0);
  EXPECT_NEAR((Pool{group, fault(1, 7, "crash") + fault(8, 8, "mute")}.downtime_s()), 600, 1e-6);
}

TEST(FailOpen, IgnoresMembersWhoseDrainWasAnnounced) {
  const auto failed = [](const char* announced) {
    return Pool{.group = checks_and("fail_open_below: 50 %"),
                .sections = fmt::format("maintenance: {{m: {{of: g, when: {{at: 100s}}, takes: "
                                        "600s, at_a_time: 5, announced: {}}}}}\n",
                                        announced)}
        .failed_requests();
  };
  EXPECT_EQ(failed("true"), 0);
  // Five members fail for 600 s. The other three then fail until they are marked down.
  EXPECT_NEAR(failed("false"), 50 * 600 + 30 * 10, 1e-6);
}

TEST(FailOpen, SendsRequestsToInterruptedMembersUnlessTheyWereDeregistered) {
  const auto failed = [](const char* announced) {
    return Pool{
        .group = checks_and("fail_open_below: 50 %"),
        .sections = fmt::format("maintenance: {{m: {{of: g, when: {{at: 100s}}, members: 5, "
                                "takes: 600s, deadline: {{notice: 120s}}, announced: {}}}}}\n",
                                announced)}
        .failed_requests();
  };
  EXPECT_EQ(failed("true"), 0);
  EXPECT_NEAR(failed("false"), 50 * 480, 1e-6);
}

TEST(DeepHealthCheck, DefeatsRideThroughUnlessTheGroupFailsOpen) {
  const auto downtime_s = [](const std::string& keys) {
    return Pool{
        .group = checks_and("depends_on: db, ride_through: 250s, check_depends_on: db, " + keys),
        .faults = "{of: db, at: 100s, for: 600s}",
        .components = "db: {kind: node}"}
        .downtime_s();
  };
  EXPECT_NEAR(downtime_s(""), 610, 1e-6);
  EXPECT_NEAR(downtime_s("fail_open_below: 1"), 350, 1e-6);
}

TEST(FailOpen, CountsOnlyTheMembersThatAutoscalingRuns) {
  const auto run = [](int down) {
    return Pool{checks_and("fail_open_below: 50 %, scaling: {min: 3, max: 3, start: 1min}"),
                fault(1, down, "errors"), "capacity: 1000/s"};
  };
  EXPECT_NEAR(run(1).failed_requests(), 80.0 / 3 * 10, 1e-6);
  EXPECT_EQ(fail_opens(run(1).run()), 0);
  EXPECT_NEAR(run(2).failed_requests(), 80.0 * 2 / 3 * 600, 1e-6);
}

TEST(FailOpen, KeepsTheSessionsOfMembersThatOnlyFailTheirChecks) {
  const auto lost = [](const std::string& keys) {
    return Pool::per_run(*Pool{.group = checks_and("sessions: sticky, " + keys),
                               .faults = fault(1, 8, "mute"),
                               .workload = "reads: 80/s, sessions: 800"}
                              .run()
                              .service()
                              .lost_sessions_per_year);
  };
  EXPECT_NEAR(lost(""), 800, 1e-6);
  EXPECT_EQ(lost("fail_open_below: 1"), 0);
}

TEST(FailOpen, CountsMembersThatServeTowardsMinHealthy) {
  const std::string group = checks_and("min_healthy: 4, fail_open_below: 50 %");
  EXPECT_EQ((Pool{group, fault(1, 5, "mute")}.downtime_s()), 0);
  EXPECT_NEAR((Pool{group, fault(1, 5, "crash")}.downtime_s()), 600, 1e-6);
}

TEST(FailOpen, SendsRequestsToAZoneThatIsDown) {
  const SimulatedTopology result = run_topology(
      fmt::format(
          "nines: 1\ndomains: {{a: {{}}, b: {{}}}}\ncomponents: {{users: {{kind: client}},\n"
          "  \"a-[1..2]\": {{kind: node, domain: a}}, b-1: {{kind: node, domain: b}}}}\n"
          "groups: {{in-a: {{policy: active_active, members: a-*}},\n"
          "  in-b: {{policy: active_active, members: b-1}},\n"
          "  g: {{policy: active_active, members: [in-a, in-b], {}fail_open_below: 2}}}}\n"
          "services: {{s: {{from: users, through: g, workload: {{reads: 80/s}}}}}}\n"
          "faults: [{{of: a, at: 100s, for: 600s}}]\n",
          kChecks),
      fixed_runs(kHour_s, 2));
  EXPECT_NEAR(Pool::per_run(*result.service().failed_requests_per_year), 40 * 600, 1e-6);
}

/// With k of 8 independent members down, k / 8 of the requests fail if k > 4.
TEST(FailOpen, MatchesTheBinomialDistributionInSimulationAndInTheExactSolution) {
  const Pool pool{.group = "fail_open_below: 50 %",
                  .member = "failures: {crash: {mttf: 30d, mttr: 10d}}"};
  double failed_share = 0.0;
  double entries_per_s = 0.0;
  double ways = 1.0;
  for (int k = 0; k <= 8; ways *= (8.0 - k) / (k + 1), ++k) {
    const double probability = ways * std::pow(0.25, k) * std::pow(0.75, 8 - k);
    if (k > 4) failed_share += probability * k / 8;
    if (k == 4) entries_per_s = probability * 4 / (30 * 24 * kHour_s);
  }
  const Topology topology = topology_from_yaml(pool.yaml());
  const auto system = compile(topology);
  ExactSolverOptions options;
  options.interchangeable_sets = find_interchangeable_components(topology, *system);
  const ExactSolution exact = solve_exact(*system, options);
  EXPECT_NEAR(exact.services[0].load->failed_requests_per_s, 80 * failed_share, 1e-7);
  const SimulatedTopology result = run_topology(pool.yaml(), one_year_steady_state_campaign(2000));
  expect_agrees(*result.service().failed_requests_per_year, 80 * failed_share * kYear_s, "failed");
  expect_agrees(result.estimates.groups[0].extra_measures.at(0).estimate, entries_per_s * kYear_s,
                "fail-opens");
}

}  // namespace
}  // namespace nines::test::fail_open_test
