// Tests delays before a repair: alerting, missed pages, time of day, inspections and spare parts.
#include <cmath>

#include <fmt/format.h>

#include "tests/models/campaigns.hpp"
#include "topologies/language/distribution_parser.hpp"

namespace nines::test::repair_delays_test {
namespace {

DistributionPtr distribution_from(const std::string& text) {
  const ParsedDistribution result = parse_distribution(text, {});
  EXPECT_TRUE(result.distribution) << result.error.message.english();
  return result.distribution;
}

/// Uses the documented Prometheus defaults: one scrape and one evaluation per minute, and 30 s
/// until a new alert group is sent.
TEST(AlertDelay, SumsScrapeRuleEvaluationPendingAndGroupWaitTimes) {
  const DistributionPtr with_defaults = distribution_from("alert(for=5min)");
  EXPECT_NEAR(with_defaults->mean(), 6.5 * 60, 1e-9);
  EXPECT_NEAR(with_defaults->quantile(0.0001), 5.5 * 60, 2.0);
  EXPECT_NEAR(with_defaults->quantile(0.9999), 7.5 * 60, 2.0);
  const DistributionPtr short_intervals =
      distribution_from("alert(for=5min scrape=15s evaluation=15s)");
  EXPECT_NEAR(short_intervals->mean(), 345, 1e-9);
  // `for` is rounded up to whole evaluation intervals: 5 s becomes two intervals of 3 s.
  EXPECT_NEAR(distribution_from("alert(for=5s scrape=2s evaluation=3s group_wait=1s)")->mean(), 9.5,
              1e-9);
}

/// A page is missed with probability q and escalated after t. The mean extra delay is t q/(1 - q).
TEST(OnCall, EscalatesMissedPages) {
  const DistributionPtr twenty_levels =
      distribution_from("on_call(answers=5min misses=20% after=30min levels=20 else=30min)");
  EXPECT_NEAR(twenty_levels->mean(), 5 * 60 + 30 * 60 * 0.2 / 0.8, 1e-3);
  // One time in 25 both levels miss the page, and the failure is found 8 h later.
  const DistributionPtr two_levels =
      distribution_from("on_call(answers=5min misses=20% after=30min levels=2 else=8h)");
  EXPECT_NEAR(two_levels->survival(8 * 3600.0), 0.04, 1e-12);
  EXPECT_EQ(distribution_from("on_call(answers=5min)")->mean(), 300);
}

/// The sum of two uniform durations has a triangular distribution.
TEST(SumDistribution, AddsIndependentDurations) {
  const DistributionPtr sum = distribution_from("sum(uniform(0s 60s) uniform(0s 60s))");
  const DistributionPtr exact = triangular(0, 60, 120);
  EXPECT_NEAR(sum->mean(), 60, 1e-12);
  EXPECT_NEAR(sum->cv(), exact->cv(), 1e-12);
  double max_cdf_error = 0.0;
  for (double t_s = 5; t_s < 120; t_s += 5) {
    max_cdf_error = std::max(max_cdf_error, std::fabs(sum->cdf(t_s) - exact->cdf(t_s)));
  }
  EXPECT_LT(max_cdf_error, 1.63 / std::sqrt(20'000.0));  // Kolmogorov-Smirnov test, p = 0.01
}

/// Manual failover takes 15 min by day and 65 min from 22:00 to 06:00, when the write rate is a
/// tenth. The expected number of failed writes is averaged over every start minute of a week.
TEST(TimeOfDay, SlowNightFailoversCoincideWithLowTraffic) {
  const std::string yaml =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  pg-[1..2]: {kind: node}\n"
      "groups: {pg: {policy: primary_replica, members: pg-*, replication: {lag: 0s}, detection: "
      "perfect, automatic: 0 %, otherwise: hours(22:00-06:00=65min else=15min)}}\n"
      "services: {shop: {from: users, through: pg, workload: {writes: 10/s}, profile: {night: "
      "{hours: 22:00-06:00, load: 10 %}}}}\n"
      "faults: [{at: 0s, phase: 7d, component: pg-1, for: 8d}]\n";
  const auto is_night = [](int minute) { return minute % 1440 < 360 || minute % 1440 >= 1320; };
  double expected_failed_writes = 0.0;
  for (int start_minute = 0; start_minute < 7 * 1440; ++start_minute) {
    for (int m = 0; m < (is_night(start_minute) ? 65 : 15); ++m) {
      expected_failed_writes += 60 * (is_night(start_minute + m) ? 1.0 : 10.0) / (7 * 1440);
    }
  }
  const SimulatedTopology result = run_topology(yaml, fixed_runs(8 * 86400.0, 6'400));
  expect_agrees(rescale_to_one_run(*result.service().failed_requests_per_year, 8 * 86400.0),
                expected_failed_writes, "writes until somebody promotes");
}

/// A repair takes 2 h if the failure occurs on a weekday from 08:00 to 18:00, and otherwise 20 h.
TEST(TimeOfDay, RepairTimeDependsOnWhenTheFailureOccurs) {
  const std::string yaml =
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n: {kind: node, failures: {f: {mttf: 50d, time_to_repair: hours(mon-fri@08:00-18:00=2h "
      "else=20h)}}}\n"
      "groups: {g: {policy: active_active, members: n}}\n"
      "services: {s: {from: users, through: g}}\n";
  const double mean_repair_h = (50 * 2 + 118 * 20) / 168.0;  // failures are uniform over the week
  expect_agrees(run_topology(yaml, fixed_runs(kYear_s, 3'200)).service().unavailability,
                mean_repair_h / (50 * 24 + mean_repair_h), "repairs by the hour");
}

Estimate simulate_unavailability(const std::string& component, double horizon_s, std::uint64_t runs,
                                 const std::string& extra_yaml = {}, int min_healthy = 1) {
  return run_topology("nines: 1\ncomponents:\n  users: {kind: client}\n  " + component +
                          "\ngroups: {g: {policy: active_active, members: n*, need: " +
                          std::to_string(min_healthy) +
                          "}}\n"
                          "services: {s: {from: users, through: g}}\n" +
                          extra_yaml,
                      fixed_runs(horizon_s, runs))
      .service()
      .unavailability;
}

/// With hidden failures at rate a and an inspection every T, unavailability is 1 - (1 - exp(-aT)) /
/// (aT) (Barlow and Proschan, "Mathematical Theory of Reliability", 1965).
TEST(Inspection, HiddenFailureLastsUntilTheNextInspection) {
  const auto expected_unavailability = [](double rate_times_period) {
    return 1.0 + std::expm1(-rate_times_period) / rate_times_period;
  };
  EXPECT_NEAR(expected_unavailability(0.03), 0.01485, 1e-5);
  expect_agrees(
      simulate_unavailability("n: {kind: node, failures: {hidden: {mttf: 1000d, time_to_repair: "
                              "inspection(every=30d)}}}",
                              3000 * 86400.0, 3'200),
      expected_unavailability(0.03), "tested every 30 d");
}

/// A repair of duration r starts at the next inspection (every T). At failure rate a, an inspection
/// finds a failure with probability 1 - exp(-aT), or 1 - exp(-a(T - r)) if the previous one did.
TEST(Inspection, StartsARepairThatHasNoOtherTrigger) {
  const auto expected_availability = [](double years, double failures_per_year,
                                        double repair_years) {
    double p_found = 0.0;  // probability that the previous inspection found a failure
    double years_up = 0.0;
    for (int year = 0; year < static_cast<int>(years); ++year) {
      const double p_fail_in_year = -std::expm1(-failures_per_year);
      const double p_fail_after_repair = -std::expm1(-failures_per_year * (1.0 - repair_years));
      years_up +=
          ((1.0 - p_found) * p_fail_in_year + p_found * p_fail_after_repair) / failures_per_year;
      p_found = (1.0 - p_found) * p_fail_in_year + p_found * p_fail_after_repair;
    }
    return years_up / years;
  };
  EXPECT_NEAR(expected_availability(50, 0.5, 0.0), 0.787, 1e-3);
  for (const auto& [repair, repair_years] :
       {std::pair{"0s", 0.0}, {"1d", 1.0 / 365.0}, {"90d", 90.0 / 365.0}}) {
    const Estimate simulated = simulate_unavailability(
        fmt::format(
            "n: {{kind: node, failures: {{broken: {{time_to_failure: exponential(mean=730d), "
            "time_to_repair: {}, repair_starts: {{or_after: inspection(every=365d)}}}}}}}}",
            repair),
        50 * 365 * 86400.0, 800);
    expect_agrees(simulated, 1.0 - expected_availability(50, 0.5, repair_years), repair);
  }
}

/// Twelve disks have an MTTF of 5 years, and resupply takes 30 d, so the number of parts on order
/// is Poisson. With S spares, a repair is waiting whenever more than S parts are on order.
TEST(Spares, StockOutProbabilityMatchesThePoissonFormula) {
  const double mean_on_order = 12 * 30 / (5 * 365.25);
  const double p_none_on_order = std::exp(-mean_on_order);
  EXPECT_NEAR(1 - p_none_on_order, 0.179, 5e-4);  // P(out of stock) with one spare
  EXPECT_NEAR(1 - p_none_on_order * (1 + mean_on_order), 0.017,
              5e-4);  // P(out of stock) with two spares
  const Estimate simulated = simulate_unavailability(
      "n-[1..12]: {kind: node, failures: {disk: {mttf: 5y, time_to_repair: 0s, repair: {crew: "
      "shelf}}}}",
      5 * kYear_s, 12'800, "crews: {shelf: {size: 12, spares: 1, resupply: 30d}}\n", 12);
  expect_agrees(simulated, 1 - p_none_on_order * (1 + mean_on_order), "disks that wait for a part");
}

}  // namespace
}  // namespace nines::test::repair_delays_test
