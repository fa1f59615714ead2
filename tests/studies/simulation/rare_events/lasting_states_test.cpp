// Tests rare events that leave a weaker state behind. tests/coverage has many generated cases.
#include "tests/support/program_json.hpp"

namespace nines::test::lasting_states_test {
namespace {

/// After both large servers have been down, the small one stays active. It never fails.
std::string small_standby(const std::string& load) {
  return R"(components:
  users: {kind: client}
  big-[1..2]: {kind: node, failures: {hardware: {mttf: 4y, mttr: 6h}}}
  small: {kind: node, capacity: 110/s}
groups: {g: {policy: active_standby, members: [big-*, small], detection: {delay: {down: 0s}}}}
services:
  s: {from: users, through: g, workload: {reads: 100/s}, serves_at_least: 95 %, )" +
         load + "}\n";
}
constexpr const char* kDailyPeak = "profile: {peak: {hours: 10:00-16:00, load: 150 %}}";

void expect_estimate(const nlohmann::json& service, double exact) {
  const nlohmann::json& estimate = service.at("unavailability");
  const double width = estimate.at("high").get<double>() - estimate.at("low").get<double>();
  EXPECT_NEAR(estimate.at("value").get<double>(), exact, width);
  EXPECT_LT(width, 0.3 * exact);
  EXPECT_FALSE(service.contains("seldom_seen"));
}

TEST(LastingState, IsFollowedToTheEndOfTheRun) {
  const double double_failures_per_year = 2 * 0.25 * 0.25 * 6 / 8760;
  // The small server then serves for half a year on average, and fails a quarter of each day.
  expect_estimate(services_in_result("run", small_standby(kDailyPeak)).at("s"),
                  double_failures_per_year * 0.5 * 0.25);
}

TEST(LastingState, IsFollowedForDecadesInSteadyState) {
  const std::string yaml = R"(components:
  users: {kind: client}
  host-[1..3]: {kind: node, failures: {hardware: {mttf: 15y, mttr: 8h}}}
  pod-[1..2]: {kind: node, runs_on: {hosts: host-*, evicted_after: exponential(mean=1min),
               start: exponential(mean=2min), anti_affinity: preferred}}
groups: {g: {policy: active_active, members: pod-*}}
services: {s: {from: users, through: g}}
)";
  expect_estimate(services_in_result("run", yaml, "--steady-state").at("s"),
                  services_in_result("solve", yaml).at("s").at("unavailability").at("value"));
}

TEST(LastingState, ThatNeverEndsRaisesTheUpperLimitInSteadyState) {
  const std::string yaml =
      small_standby("surges: {batch: {when: {mean: 100d}, load: 150 %, lasts: 1d}}");
  const nlohmann::json service = services_in_result("run", yaml, "--steady-state").at("s");
  EXPECT_GT(service.at("unavailability").at("high").get<double>(), 0.0099);
  EXPECT_EQ(service.at("seldom_seen").at(0).at("reason"), "cut_short");
}

TEST(LastingState, GivesTheSameResultOnAnyNumberOfThreads) {
  const std::string yaml =
      small_standby("surges: {batch: {when: {mean: 100d}, load: 150 %, lasts: 1d}}");
  EXPECT_EQ(services_in_result("run", yaml, "--threads 1"),
            services_in_result("run", yaml, "--threads 3"));
}

TEST(LastingState, IsWaitedForByTheWarmUpWithAnySeed) {
  const std::string yaml = R"(components:
  users: {kind: client}
  main: {kind: node, failures: {wear: {mttf: 30y, mttr: 38h}}}
  spare: {kind: node, capacity: 150/s,
          failures: {wear: {mttf: 11y, mttr: 8h}, hot: {mttf: 237d, mttr: 8h, degraded: 50 %}}}
groups: {r: {policy: primary_replica, members: [main, spare], replication: {lag: 1s}}}
services: {s: {from: users, through: r, workload: {reads: 100/s}, serves_at_least: 95 %}}
)";
  const double time_constant_s = 365 * 86400.0 / (1.0 / 30 + 1.0 / 11);
  for (int seed = 1; seed <= 20; ++seed) {
    const CommandResult result =
        run_on_topology("run", yaml, fmt::format("--steady-state --runs 1 --json --seed {}", seed));
    const nlohmann::json json = nlohmann::json::parse(result.stdout_text);
    EXPECT_GT(json.at("steady_state").at("warm_up_s").get<double>(), 4.0 * time_constant_s) << seed;
  }
}

/// Most downtime needs four failures before the first of four deliveries.
TEST(LastingState, OfAnEmptyStockIsFollowedUntilAllServersWait) {
  const std::string yaml = R"(crews: {ops: {size: 1, spares: 1, resupply: exponential(mean=27d)}}
components:
  users: {kind: client}
  r-[1..3]: {kind: node, failures: {crash: {mttf: 36d, mttr: 75s},
                                    board: {mttf: 3y, mttr: 4h, repair: {crew: ops}}}}
groups: {r: {policy: active_active, members: r-*}}
services: {s: {from: users, through: r}}
)";
  expect_estimate(services_in_result("run", yaml, "--steady-state").at("s"),
                  services_in_result("solve", yaml).at("s").at("unavailability").at("value"));
}

/// Most losses begin after the first failure is repaired, while its replica still lacks the data.
TEST(LastingState, OfAnErasedReplicaBelongsToWhatErasedIt) {
  const auto expect_exact = [](const std::string& replicas_and_groups) {
    const std::string yaml = R"(services: {s: {from: users, through: [f, r]}}
components:
  users: {kind: client}
  f-[1..2]: {kind: node, failures: {crash: {mttf: 80d, mttr: 72s}}}
)" + replicas_and_groups + R"(
  f: {policy: active_standby, members: f-*, detection: {delay: {down: 4s}}}
  r: {policy: primary_replica, members: r-*, detection: perfect,
      replication: {data: 2TB, resync: 50MB/s}, backup: {every: 5d, restore: 32h}}
)";
    SCOPED_TRACE(yaml);
    const nlohmann::json solved = services_in_result("solve", yaml, "--memoryless").at("s");
    for (const std::string start : {"", " --steady-state"}) {
      expect_estimate(
          services_in_result("run", yaml, "--memoryless --precision 10%" + start).at("s"),
          solved.at("unavailability").at("value"));
    }
  };
  expect_exact(R"(  r-1: {kind: node, data_on: disk-1}
  r-2: {kind: node, data_on: disk-2}
  disk-[1..2]: {kind: volume, failures: {dead: {mttf: 2y, mttr: 8h, destroys_data: true}}}
groups:)");
  expect_exact(R"(  r-1: {kind: node, domain: site-1}
  r-2: {kind: node, domain: site-2}
domains:
  site-[1..2]: {failures: {fire: {mttf: 2y, mttr: 8h, destroys_data: true}}}
groups:)");
  expect_exact(R"(  r-1: {kind: node, data_on: a}
  r-2: {kind: node, data_on: b}
  disk-[1..4]: {kind: volume, failures: {dead: {mttf: 4y, mttr: 8h, destroys_data: true}}}
groups:
  a: {policy: raid, level: 1, members: [disk-1, disk-2], rebuild: 2h, disk_size: 10TB,
      read_errors: 1e-14, restore: 1h}
  b: {policy: raid, level: 1, members: [disk-3, disk-4], rebuild: 2h, disk_size: 10TB,
      read_errors: 1e-14, restore: 1h})");
}

/// A read error during the rebuild loses the array, which begins an outage and a lasting state.
TEST(LastingState, ThatBeginsWithAnOutageCountsItOnce) {
  const std::string yaml = R"(components:
  users: {kind: client}
  disk-[1..2]: {kind: volume, failures: {failed: {afr: 3 %, mttr: 8h, destroys_data: true}}}
groups:
  array: {policy: raid, level: 1, members: disk-*, rebuild: 12h, disk_size: 4TB,
          read_errors: 1e-15, restore: 36h}
services: {s: {from: users, through: array}}
)";
  const double failures_per_year = -2 * std::log1p(-0.03);
  const double read_error_probability = -std::expm1(-8 * 4e12 * 1e-15);
  const nlohmann::json outages = services_in_result("run", yaml).at("s").at("outages_per_year");
  EXPECT_NEAR(outages.at("value").get<double>() / failures_per_year, read_error_probability,
              0.1 * read_error_probability);
}

}  // namespace
}  // namespace nines::test::lasting_states_test
