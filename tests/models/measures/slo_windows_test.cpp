// Tests error budgets, and SLOs that are judged per window instead of per run.
#include <cmath>
#include <map>

#include "studies/simulation/estimate/objectives.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "tests/support/support.hpp"

namespace nines::test::slo_windows_test {
namespace {

constexpr double kDay_s = 24 * kHour_s;

std::vector<ObjectiveEstimate> simulate_objectives(const std::string& text, std::uint64_t runs,
                                                   double horizon_s = kYear_s) {
  const Topology topology = topology_from_yaml(text);
  const std::unique_ptr<System> system = compile(topology);
  Campaign campaign = default_campaign(topology);
  campaign.horizon_s = horizon_s;
  campaign.runs = runs;
  return estimate(*system, campaign, run_campaign(*system, campaign)).objectives;
}

std::string one_server(const std::string& failures, const std::string& other_sections) {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n  server: {kind: node, failures: " +
         failures +
         "}\ngroups: {site: {policy: active_active, members: server}}\n"
         "services: {s: {from: users, through: site}}\n" +
         other_sections;
}

/// The budget is 26 s and an outage lasts 60 s, so a window is breached if an outage begins in it.
/// Outages are practically a Poisson process, so that has probability 1 - exp(-30 d / 100 d).
TEST(SloWindows, BreachProbabilityMatchesThePoissonProcess) {
  const ObjectiveEstimate slo =
      simulate_objectives(one_server("{crash: {mttf: 100d, time_to_repair: 60s}}",
                                     "objectives: {availability: 99.999 %, window: 30d}\n"),
                          4'000)
          .at(0);
  expect_agrees(slo.met_probability, std::exp(-0.3), "windows that meet the SLO", true);
  ASSERT_TRUE(slo.error_budget);
  EXPECT_EQ(slo.error_budget->window_s, 30 * kDay_s);
  EXPECT_NEAR(slo.error_budget->allowed_downtime_s.value_or(0.0), 25.92, 1e-6);
  expect_agrees(*slo.share_used, 60.0 / (100 * kDay_s) / 1e-5, "share of the budget");
}

/// Of twelve windows with a budget of 43.2 min each, only those with more downtime count.
TEST(SloWindows, SplitAnOutageAtTheirBoundaryAndIgnoreTheLastPartialWindow) {
  const auto share_met = [](const std::string& at, const std::string& length) {
    return simulate_objectives(one_server("{}",
                                          "objectives: {availability: 99.9 %, window: 30d}\n"
                                          "faults: [{of: server, when: {at: " +
                                              at + "}, for: " + length + "}]\n"),
                               64)
        .at(0)
        .met_probability.value;
  };
  EXPECT_NEAR(share_met("10d", "1h"), 11.0 / 12.0, 1e-12);
  EXPECT_NEAR(share_met("719.5h", "1h"), 1.0, 1e-12);  // 30 min in each of two windows
  EXPECT_NEAR(share_met("719h", "2h"), 10.0 / 12.0, 1e-12);
  EXPECT_NEAR(share_met("362d", "1d"), 1.0, 1e-12);
}

TEST(SloWindows, CountOnlyDowntimeInServiceHours) {
  const auto slo_with_outage_at = [](const std::string& at) {
    return simulate_objectives(one_server("{}",
                                          "objectives: {availability: 99.9 %, window: 28d, "
                                          "service_hours: {hours: 08:00-20:00}}\n"
                                          "faults: [{of: server, when: {at: " +
                                              at + "}, for: 30min}]\n"),
                               64, 56 * kDay_s)
        .at(0);
  };
  EXPECT_EQ(slo_with_outage_at("2h").met_probability.value, 1.0);
  const ObjectiveEstimate by_day = slo_with_outage_at("10h");
  EXPECT_NEAR(by_day.met_probability.value, 0.5, 1e-12);
  ASSERT_TRUE(by_day.error_budget);
  const double budget_s = 0.001 * 28 * 12 * kHour_s;
  EXPECT_NEAR(by_day.error_budget->allowed_downtime_s.value_or(0.0), budget_s, 1e-6);
  EXPECT_NEAR(by_day.share_used->value, 1800.0 / (2 * budget_s), 1e-6);
}

/// `shop` loses half of its requests for 2 h in the first window, and `admin` is down in the third.
TEST(SloWindows, JudgeFailedRequestsAndEachService) {
  const std::vector<ObjectiveEstimate> objectives = simulate_objectives(R"(nines: 1
components:
  users: {kind: client}
  web-[1..2]: {kind: node, capacity: 50/s}
  back: {kind: node}
groups:
  web: {policy: active_active, members: web-*}
  office: {policy: active_active, members: back}
services:
  shop: {from: users, through: web, workload: {reads: 100/s}}
  admin: {from: users, through: office}
objectives: {availability: 99.9 %, requests: 99.9 %, window: 30d}
faults:
  - {of: web-1, when: {at: 5d}, for: 2h}
  - {of: back, when: {at: 65d}, for: 2h}
)",
                                                                        64, 120 * kDay_s);
  std::map<std::string, double> met;
  for (const ObjectiveEstimate& o : objectives)
    met[key_of(o.kind) + (":" + o.subject)] = o.met_probability.value;
  const std::map<std::string, double> expected{{"availability:", 0.5},
                                               {"availability:shop", 0.75},
                                               {"availability:admin", 0.75},
                                               {"requests:", 0.75},
                                               {"requests:shop", 0.75}};
  EXPECT_EQ(met, expected);
}

TEST(SloWindows, OneWindowPerRunGivesThePerRunProbability) {
  const std::string failures = "{crash: {mttf: 20d, mttr: 2h}}";
  const auto met = [&](const std::string& window) {
    return simulate_objectives(
               one_server(failures, "objectives: {availability: 99.5 %" + window + "}\n"), 512)
        .at(0)
        .met_probability.value;
  };
  EXPECT_NEAR(met(", window: 1y"), met(""), 1e-12);
}

TEST(SloWindows, RefuseARunShorterThanOneWindow) {
  EXPECT_THROW(
      simulate_objectives(one_server("{}", "objectives: {availability: 99.9 %, window: 90d}\n"), 64,
                          30 * kDay_s),
      std::invalid_argument);
}

}  // namespace
}  // namespace nines::test::slo_windows_test
