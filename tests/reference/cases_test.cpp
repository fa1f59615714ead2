// Compares simulations with the independently derived exact values in public.json, which records
// each derivation. Every listed measure that nines reports is compared.
#include <fmt/format.h>

#include "studies/simulation/run/run_campaign.hpp"
#include "tests/bench/large_model.hpp"
#include "tests/reference/case.hpp"
#include "tests/reference/topologies.hpp"
#include "tests/support/paths.hpp"

namespace nines::test::cases_test {
namespace {

TEST(ReferenceCase, A01_SingleRepairableNode) {
  const ReferenceCaseValues c("A01");
  const std::string text = one_node_yaml("mttf: 1000h, mttr: 4h");
  const SimulatedTopology a = run_topology(text, steady_state_campaign(1, 20'000));
  expect_steady_availability(c, a);
  expect_agrees(a.service().nines, c.exact_value("nines"), "nines");
  c.expect_estimate(a.service().downtime_per_year_s, "downtime_min_per_year", 60.0);
  c.expect_estimate(a.service().outages_per_year, "outage_frequency_per_year");
  const SimulatedTopology at_10h =
      run_topology(text, point_availability_campaign({10}, 24, 2'000'000));
  c.expect_probability(at_10h.service().point_availability[0].second, "A(t=10h)");
  c.expect_probability(at_10h.service().availability, "mean_interval_availability[0,24h]");
  const SimulatedTopology year = run_topology(text, campaign_of_years(1, 20'000));
  c.expect_probability(year.service().availability, "mean_interval_availability[0,8760h]");
  if (quick_or_long(true, false))
    return;  // too rare for quick mode: only one year in 6,400 has no outage
  const SimulatedTopology first_year =
      run_topology(text, bounded_first_outage_campaign(kYear_s, 20'000'000));
  c.expect_probability(first_year.service().no_outage_probability, "P(no outage in [0,8760h])");
}

TEST(ReferenceCase, A02_WeibullLifetimesLognormalRepairs) {
  const ReferenceCaseValues c("A02");
  const SimulatedTopology a =
      run_topology(one_node_yaml("time_to_failure: weibull(shape=0.7 scale=4000h), "
                                 "time_to_repair: lognormal(median=2h sigma=1.2)"),
                   steady_state_campaign(10, 20'000));
  expect_steady_availability(c, a);
  c.expect_estimate(a.service().outages_per_year, "outage_frequency_per_year");
  const Model& model = *a.system->model;
  EXPECT_NEAR(model.distribution(model.failure_modes[0].lifetime).mean() / kHour_s,
              c.exact_value("MTTF_h"), 1e-9 * 5063);
  EXPECT_NEAR(model.distribution(model.failure_modes[0].repair_time).mean() / kHour_s,
              c.exact_value("MTTR_h"), 1e-9 * 4.1);
}

TEST(ReferenceCase, A03_DistributionOfTheOutageCount) {
  const ReferenceCaseValues c("A03");
  const SimulatedTopology a =
      run_topology(one_node_yaml("mttf: 2190h, mttr: 24h"), campaign_of_years(1, 400'000));
  c.expect_probability(a.service().no_outage_probability, "P(N=0)");
  for (const int n : {1, 2, 4, 8}) {
    c.expect_probability(outage_count_probability(static_cast<std::uint64_t>(n), a),
                         "P(N=" + std::to_string(n) + ")");
  }
  double up_to_4 = static_cast<double>(a.outcome.summary.runs - a.summary().runs_with_outage);
  for (std::uint64_t n = 1; n <= 4; ++n) {
    up_to_4 += static_cast<double>(a.summary().runs_by_outage_count.at(n));
  }
  c.expect_probability(fraction_of_runs(up_to_4, a), "P(N<=4)");
  c.expect_estimate(a.service().outages_per_year, "E[N]");
  // The sample variance of near-normal data has a standard error of about variance * sqrt(2 / n).
  const auto runs = static_cast<double>(a.outcome.summary.runs);
  const double mean = a.summary().outage_counts.x / runs;
  const double variance = a.summary().outage_counts.xx / runs - mean * mean;
  const double standard_err = c.exact_value("Var[N]") * std::sqrt(2.5 / runs);
  EXPECT_NEAR(variance, c.exact_value("Var[N]"), 5.0 * standard_err);
  EXPECT_LE(standard_err, 0.02 * c.exact_value("Var[N]"));
}

TEST(ReferenceCase, A04_DistributionOfTheYearlyDowntime) {
  const ReferenceCaseValues c("A04");
  const SimulatedTopology a =
      run_topology(one_node_yaml("mttf: 2190h, mttr: 2h") + "objectives: {availability: 99.9 %}\n",
                   campaign_of_years(1, 400'000));
  c.expect_probability(a.service().no_outage_probability, "P(D=0)");
  c.expect_probability(downtime_cdf(4, a), "P(D<=4 h)");
  c.expect_probability(a.estimates.objectives.at(0).met_probability, "P(D<=8.76 h)");
  c.expect_probability(downtime_cdf(20, a), "P(D<=20 h)");
  c.expect_estimate(a.service().downtime_quantiles_s.p50, "downtime_quantile_0.5", kHour_s);
  c.expect_estimate(a.service().downtime_quantiles_s.p95, "downtime_quantile_0.95", kHour_s);
  c.expect_estimate(a.service().downtime_quantiles_s.p99, "downtime_quantile_0.99", kHour_s);
  // The 90 % quantile is checked through the CDF: P(downtime <= quantile) must be 0.9.
  expect_agrees(downtime_cdf(c.exact_value("downtime_quantile_0.9"), a), 0.9, "quantile 0.9", true);
  c.expect_estimate(a.service().downtime_per_year_s, "E[D]", kHour_s);
}

TEST(ReferenceCase, A05_WeibullNodeNewAgedAndStationary) {
  const ReferenceCaseValues c("A05");
  const std::string failure_keys =
      "time_to_failure: weibull(shape=2 scale=10000h), time_to_repair: 1ms";
  const auto with_age = [&](const std::string& age) {
    std::string text = one_node_yaml(failure_keys);
    return text.replace(text.find("kind: node"), 10, "kind: node, age: " + age);
  };
  const std::uint64_t runs = 200'000;
  c.expect_probability(run_topology(one_node_yaml(failure_keys), campaign_of_years(1, runs))
                           .service()
                           .no_outage_probability,
                       "P(no outage in T | new)");
  c.expect_probability(
      run_topology(with_age("5000h"), campaign_of_years(1, runs)).service().no_outage_probability,
      "P(no outage in T | age 5000, up)");
  c.expect_probability(run_topology(one_node_yaml(failure_keys), steady_state_campaign(1, runs))
                           .service()
                           .no_outage_probability,
                       "P(no outage in T | stationary, up)");
}

TEST(ReferenceCase, B01_SeriesOfThreeNodes) {
  // P(no outage in a year) is only 1.2e-4 and is left to the exact solver; A01 has the same form.
  const ReferenceCaseValues c("B01");
  const std::string text = b01_series();
  const SimulatedTopology a = run_topology(text, steady_state_campaign(1, 40'000));
  expect_steady_availability(c, a);
  c.expect_estimate(a.service().outages_per_year, "outage_frequency_per_year");
  c.expect_estimate(*a.service().time_between_outages_s, "mean_up_time_h", kHour_s);
  c.expect_estimate(*a.service().outage_duration_s, "mean_outage_duration_h", kHour_s);
  c.expect_estimate(
      *run_topology(text, first_outage_campaign(20'000)).service().time_to_first_outage_s,
      "MTTFF_h", kHour_s);
  c.expect_probability(run_topology(text, point_availability_campaign({2}, 3, 5'000'000))
                           .service()
                           .point_availability[0]
                           .second,
                       "A(t=2h)");
}

TEST(ReferenceCase, B02_TwoNodesInParallel) {
  const ReferenceCaseValues c("B02");
  const std::string text = b02_parallel_pair();
  const SimulatedTopology a = run_topology(text, steady_state_campaign(10, 20'000));
  expect_steady_availability(c, a);
  c.expect_estimate(a.service().outages_per_year, "outage_frequency_per_year");
  c.expect_estimate(*a.service().outage_duration_s, "mean_outage_duration_h", kHour_s);
  c.expect_estimate(*a.service().time_between_outages_s, "mean_up_time_h", kHour_s);
  c.expect_estimate(
      *run_topology(text, first_outage_campaign(20'000)).service().time_to_first_outage_s,
      "MTTFF_h", kHour_s);
  c.expect_probability(
      run_topology(text, campaign_of_years(1, 100'000)).service().no_outage_probability,
      "P(no outage in [0,8760h])");
  const auto outages = static_cast<double>(a.summary().outage_durations_s.count());
  const double fraction_longer = a.summary().outage_durations_s.survival(10 * kHour_s);
  expect_agrees(estimate_proportion(fraction_longer * outages, outages, 0.95),
                c.exact_value("P(outage lasts more than 10 h)"), "P(outage lasts more than 10 h)",
                true);
}

/// A single-service reference case, and how much to simulate it.
struct SingleServiceCase {
  std::string id, yaml;
  double horizon_years;
  std::uint64_t runs;
  std::uint64_t first_outage_runs;
};
class CommonMeasures : public testing::TestWithParam<SingleServiceCase> {};
TEST_P(CommonMeasures, MatchTheExactValues) {
  const auto& [id, text, years, runs, first_outage_runs] = GetParam();
  const ReferenceCaseValues c(id);
  const ReferenceCaseJson table(id);
  const SimulatedTopology a = run_topology(text, steady_state_campaign(years, runs));
  expect_steady_availability(c, a);
  c.expect_estimate(a.service().outages_per_year, "outage_frequency_per_year");
  if (table.has_number("mean_outage_duration_h")) {
    c.expect_estimate(*a.service().outage_duration_s, "mean_outage_duration_h", kHour_s);
  }
  if (!table.has_number("MTTFF_h")) return;
  c.expect_estimate(*run_topology(text, first_outage_campaign(first_outage_runs))
                         .service()
                         .time_to_first_outage_s,
                    "MTTFF_h", kHour_s);
}
/// Case K02: a parallel pair with fixed repair times and a single repairer.
const char* const kFixedRepairsYaml =
    "nines: 1\n"
    "crews: {ops: {size: 1}}\n"
    "components:\n"
    "  users: {kind: client}\n"
    "  n-[1..2]: {kind: node, failures: {f: {mttf: 100h, time_to_repair: 10h, repair: {crew: "
    "ops}}}}\n"
    "groups: {g: {policy: active_active, members: n-*}}\n"
    "services: {s: {from: users, through: g}}\n";
INSTANTIATE_TEST_SUITE_P(
    ReferenceCase, CommonMeasures,
    testing::Values(SingleServiceCase{"B03", b03_shared_crew(), 10, 10'000, 20'000},
                    SingleServiceCase{"B04", b04_cold_standby(), 20, 10'000, 20'000},
                    SingleServiceCase{"B08", b08_cold_spare(), 10, 10'000, 20'000},
                    SingleServiceCase{"C01", c01_bridge_network(), 10, 10'000, 10'000},
                    SingleServiceCase{"C05", c05_three_tier_network(), 10, 10'000, 0},
                    SingleServiceCase{"K02", kFixedRepairsYaml, 1, 20'000, 20'000}),
    [](const auto& test) { return test.param.id; });

TEST(ReferenceCase, B09_WorkstationsAndFileServer) {
  const ReferenceCaseValues c("B09");
  const std::string text = b09_workstations();
  const SimulatedTopology a = run_topology(text, steady_state_campaign(100, 20'000));
  expect_steady_availability(c, a);
  c.expect_estimate(a.service(1).unavailability, "P(file server down)");
  const std::string first_service_only = text.substr(0, text.find("  server: {from"));
  c.expect_estimate(*run_topology(first_service_only, first_outage_campaign(20'000))
                         .service()
                         .time_to_first_outage_s,
                    "MTTFF_h", kHour_s);
}

TEST(ReferenceCase, B10_OneCrewByOrderOfArrivalOrPriority) {
  const ReferenceCaseValues c("B10");
  const auto unavailability = [](const std::string& crew, const std::string& a_priority,
                                 const std::string& b_priority) {
    return run_topology(b10_crew_priority(crew, a_priority, b_priority),
                        steady_state_campaign(10, runs_for_low_variance_case(20'000)))
        .service()
        .unavailability;
  };
  c.expect_estimate(unavailability("discipline: fcfs", "", ""), "U_FCFS");
  c.expect_estimate(unavailability("discipline: preemptive", ", priority: 1", ", priority: 2"),
                    "U_priority_A");
  c.expect_estimate(unavailability("discipline: preemptive", ", priority: 2", ", priority: 1"),
                    "U_priority_B");
  c.expect_estimate(unavailability("size: 2", "", ""), "U_two_crews");
  c.expect_estimate(unavailability("", "", ""), "U_two_crews");
}

TEST(ReferenceCase, C02_CompleteGraphOfFour) {
  // The case's all-terminal reliability (all nodes connected) cannot be expressed as a service.
  const ReferenceCaseValues c("C02");
  const std::string text = c02_complete_graph();
  const SimulatedTopology a = run_topology(text, steady_state_campaign(10, 20'000));
  c.expect_estimate(a.service().unavailability, "two_terminal_unreliability");
  c.expect_probability(a.service().availability, "two_terminal_reliability");
}

TEST(ReferenceCase, C03_LadderNetwork) {
  const ReferenceCaseValues c("C03");
  for (const char* to : {"b4", "a4", "b0"}) {
    const std::string text = c03_ladder_network(to);
    const SimulatedTopology a = run_topology(text, steady_state_campaign(1, 4'000));
    c.expect_estimate(a.service().unavailability,
                      std::string("two_terminal_unreliability(a0,") + to + ")");
  }
}

TEST(ReferenceCase, C04_Dodecahedron) {
  // Lower link failure probabilities (results down to 2e-12) are left to the structural analysis.
  const SimulatedTopology a =
      run_topology(c04_dodecahedron_network("mttf: 9h, mttr: 1h"),
                   steady_state_campaign(1, runs_for_low_variance_case(1'500)));
  ReferenceCaseValues("C04").expect_estimate(a.service().unavailability,
                                             "two_terminal_unreliability(q=0.1)");
}

TEST(ReferenceCase, D01_BetaFactor) {
  const ReferenceCaseValues c("D01");
  const std::string text = d01_beta_factor();
  // A node that is down cannot fail in its other mode, which matches the reference model.
  const SimulatedTopology a = run_topology(text, steady_state_campaign(1000, 2'000));
  expect_steady_availability(c, a);
  c.expect_estimate(a.service().outages_per_year, "outage_frequency_per_year");
  c.expect_estimate(a.service(1).unavailability, "node_unavailability");
  const SimulatedTopology first = run_topology(text, first_outage_campaign(10'000));
  c.expect_estimate(*first.service().time_to_first_outage_s, "MTTFF_h", kHour_s);
}

TEST(ReferenceCase, D02_TwoRacks) {
  const ReferenceCaseValues c("D02");
  const auto answer = [&](int k, const Campaign& campaign) {
    return run_topology(d02_two_racks(k), campaign);
  };
  const SimulatedTopology one = answer(1, steady_state_campaign(1000, 8'000));
  c.expect_estimate(one.service().unavailability, "steady_unavailability(k=1)");
  c.expect_estimate(one.service().outages_per_year, "outage_frequency_per_year(k=1)");
  const SimulatedTopology two = answer(2, steady_state_campaign(1000, 1'000));
  c.expect_estimate(two.service().unavailability, "steady_unavailability(k=2)");
  c.expect_estimate(two.service().outages_per_year, "outage_frequency_per_year(k=2)");
  const SimulatedTopology three = answer(3, steady_state_campaign(100, 500));
  c.expect_estimate(three.service().unavailability, "steady_unavailability(k=3)");
  c.expect_estimate(three.service().outages_per_year, "outage_frequency_per_year(k=3)");
}

TEST(ReferenceCase, D03_ZonesAndShocks) {
  const ReferenceCaseValues c("D03");
  const std::string text = d03_three_zones();
  const SimulatedTopology a = run_topology(text, steady_state_campaign(100, 5'000));
  expect_steady_availability(c, a);
  c.expect_estimate(a.service().outages_per_year, "outage_frequency_per_year");
  c.expect_estimate(a.service(1).unavailability, "P(all three down)");
  const SimulatedTopology first = run_topology(text, first_outage_campaign(10'000));
  c.expect_estimate(*first.service().time_to_first_outage_s, "MTTFF_h", kHour_s);
}

/// Estimates the requests per year that the first service fails to serve.
Estimate lost_requests_per_year(const SimulatedTopology& a, double offered_per_year) {
  return map_decreasing(*a.service().request_availability,
                        [&](double served) { return (1.0 - served) * offered_per_year; });
}

TEST(ReferenceCase, E01_CapacityOfFiveServers) {
  // Serving less than half of the demand has probability 1.3e-8 and is left to the exact solver.
  const ReferenceCaseValues c("E01");
  const SimulatedTopology a =
      run_topology(std::string(kFiveServersYaml) +
                       "services:\n  s: {from: users, through: web, serves_at_least: 50 %, "
                       "workload: {reads: 1000/s}}\n",
                   steady_state_campaign(10, 10'000));
  const double year = c.exact_value("P(degraded)") * kYear_s;
  expect_agrees(*a.service().degraded_per_year_s, year, "degraded time");
  const double offered = 1000.0 * kYear_s;
  expect_agrees(lost_requests_per_year(a, offered), c.exact_value("lost_requests_per_year"),
                "lost requests");
  c.expect_probability(*a.service().request_availability, "expected_served_fraction");
  // With `serves_at_least: 100 %`, every overload counts as an outage.
  const SimulatedTopology strict =
      run_topology(std::string(kFiveServersYaml) +
                       "services:\n  s: {from: users, through: web, "
                       "serves_at_least: 100 %, workload: {reads: 1000/s}}\n",
                   steady_state_campaign(10, 10'000));
  c.expect_estimate(strict.service().unavailability, "P(capacity<demand)");
  c.expect_probability(strict.service().availability, "P(full)");
  c.expect_estimate(strict.service().outages_per_year, "overload_frequency_per_year");
  c.expect_estimate(*strict.service().outage_duration_s, "mean_overload_duration_h", kHour_s);
}

TEST(ReferenceCase, E02_DailyProfile) {
  const ReferenceCaseValues c("E02");
  const std::string service =
      "services:\n  s: {from: users, through: web, workload: {reads: 1000/s},\n"
      "      profile: {night: {hours: 20:00-08:00, load: 40 %}}";
  // Failures are in steady state, and the horizon covers whole days of the load profile.
  const SimulatedTopology a =
      run_topology(kFiveServersYaml + service + "}\n",
                   steady_state_campaign(10, runs_for_low_variance_case(8'000)));
  expect_agrees(lost_requests_per_year(a, 700.0 * kYear_s), c.exact_value("lost_requests_per_year"),
                "lost requests");
  c.expect_probability(*a.service().request_availability, "served_requests/offered_requests");
  const SimulatedTopology strict =
      run_topology(kFiveServersYaml + service + ", serves_at_least: 100 %}\n",
                   steady_state_campaign(10, runs_for_low_variance_case(8'000)));
  c.expect_estimate(strict.service().unavailability, "fraction_of_time_capacity<demand");
}

TEST(ReferenceCase, SLOW_G05_Raid1Mirror) {
  // P(data loss in 10 years) is only 4e-6 and is left to the exact solver.
  const ReferenceCaseValues c("G05");
  const SimulatedTopology a =
      run_topology(raid_yaml(2, "1000000h", "level: 1, rebuild: exponential(mean=24h)"),
                   first_outage_campaign(2'800));
  c.expect_estimate(*a.service().time_to_first_outage_s, "MTTDL_h", kHour_s);
}

TEST(ReferenceCase, G07_ReadErrorsWhileRebuilding) {
  // Case G06 (RAID-6, MTTDL of 47 million years) is too rare to simulate. The RAID tests compare a
  // scaled-down version with its closed form.
  const ReferenceCaseValues c("G07");
  const std::string keys = "level: 5, rebuilds: one_at_a_time, rebuild: exponential(mean=24h)";
  const std::string with_errors = keys + ", read_errors: 1e-15, disk_size: 4TB";
  const SimulatedTopology loss =
      run_topology(raid_yaml(8, "1000000h", with_errors), first_outage_campaign(10'000));
  c.expect_estimate(*loss.service().time_to_first_outage_s, "MTTDL_h", kHour_s);
  const SimulatedTopology five_years = run_topology(
      raid_yaml(8, "1000000h", with_errors), bounded_first_outage_campaign(5 * kYear_s, 200'000));
  const double lost = c.exact_value("P(data loss in 5 years)");
  expect_agrees(
      map_decreasing(five_years.service().no_outage_probability, [](double p) { return 1.0 - p; }),
      lost, "P(data loss in 5 years)");
  const SimulatedTopology without_errors =
      run_topology(raid_yaml(8, "1000000h", keys), first_outage_campaign(3'000));
  c.expect_estimate(*without_errors.service().time_to_first_outage_s, "MTTDL_without_UER_h",
                    kHour_s);
}

// ---- Database replication

const LossEstimates& write_loss_estimates(const SimulatedTopology& a) {
  return *a.estimates.groups[0].losses;
}

TEST(ReferenceCase, G01_AsynchronousReplicaWithAConstantLag) {
  // In the reference case the replica never fails. Here it fails for 1 s at a time, so it is down
  // at only 1 in 4e6 failures of the primary.
  const ReferenceCaseValues c("G01");
  const SimulatedTopology a = run_topology(
      replica_pair_yaml("mttf: 1000h, time_to_repair: 1s",
                        "replication: {lag: 5s}, detection: {delay: {down: 0s}}, takeover: "
                        "60s",
                        "writes: 200/s"),
      steady_state_campaign(1, 20'000));
  const LossEstimates& losses = write_loss_estimates(a);
  c.expect_estimate(a.service().unavailability, "steady_unavailability");
  c.expect_estimate(losses.lost_writes_per_year, "lost_writes_per_year");
  // Accepted writes per year.
  const double accepted = 200.0 * kYear_s * (1.0 - c.exact_value("steady_unavailability"));
  const Estimate& lost = losses.lost_writes_per_year;
  c.expect_estimate({lost.value / accepted, lost.low / accepted, lost.high / accepted},
                    "lost_fraction_of_accepted_writes");
  // Most failures lose w L = 1,000 writes (write rate w, lag L); those soon after a promotion lose
  // fewer. The standard deviation is w sqrt(E[(L - uptime)^2]) = w sqrt(L^3 / (3 MTTF)).
  const double standard_err = 200.0 * std::sqrt(125.0 / (3.0 * 1000.0 * kHour_s)) /
                              std::sqrt(losses.write_loss_events_per_year.value * 20'000);
  EXPECT_NEAR(losses.writes_per_loss->mean_s.value,
              c.exact_value("expected_lost_writes_per_failure"), 5.0 * standard_err);
  EXPECT_LE(losses.max_writes_per_loss, 1000.0 + 1e-6);
}

TEST(ReferenceCase, G02_SnapshotsShippedPeriodically) {
  const ReferenceCaseValues c("G02");
  const auto keys = [](const char* ship) {
    return fmt::format(
        "replication: {{mode: periodic, every: 15min, ship: {}}}, detection: {{delay: {{down: "
        "0s}}}}, takeover: 60s",
        ship);
  };
  // Each run has one failure, spread over 10 h so that it hits a random phase of the snapshots.
  const auto simulate_one_failure = [&](const char* ship) {
    return run_topology(
        replica_pair_yaml("time_to_failure: shifted(2h uniform(0h 10h)), time_to_repair: 20d",
                          keys(ship), "writes: 50/s"),
        campaign_of_years(1.0 / 365.0, 40'000));
  };
  const SimulatedTopology a = simulate_one_failure("2min");
  const LossEstimates& losses = write_loss_estimates(a);
  c.expect_estimate(losses.writes_per_loss->mean_s, "expected_lost_writes");
  c.expect_estimate(losses.recovery_point_s->mean_s, "mean_loss_window_min", 60.0);
  EXPECT_NEAR(losses.max_recovery_point_s, c.exact_value("max_loss_window_min") * 60.0, 1.0);
  const double runs = static_cast<double>(a.outcome.summary.runs);
  const double fraction_longer = a.outcome.summary.groups[0].recovery_points_s.survival(900.0);
  c.expect_estimate(estimate_proportion(fraction_longer * runs, runs, 0.95),
                    "P(loss window > 15 min)");
  c.expect_estimate(write_loss_estimates(simulate_one_failure("0s")).writes_per_loss->mean_s,
                    "expected_lost_writes_if_shipping_instant");
}

TEST(ReferenceCase, G03_SynchronousPairStrictAndDegrading) {
  const ReferenceCaseValues c("G03");
  const auto pair = [](const char* keys) {
    return replica_pair_yaml("mttf: 1000h, mttr: 4h",
                             fmt::format("reads: any, replication: {{mode: synchronous{}}}", keys),
                             "reads: 100/s, writes: 100/s");
  };
  const SimulatedTopology strict = run_topology(pair(""), steady_state_campaign(20, 6'000));
  c.expect_estimate(strict.service(2).availability, "write_availability_strict");
  expect_agrees(map_decreasing(strict.service(1).availability, [](double x) { return 1.0 - x; }),
                1.0 - c.exact_value("read_availability_any_node"), "reads");
  EXPECT_EQ(write_loss_estimates(strict).lost_writes_per_year.value, 0.0);
  const SimulatedTopology degrading = run_topology(
      pair(", degrade_after: 0s}, stale_promotion: at_once, failback: none, detection: "
           "{delay: {down: 0s}"),
      steady_state_campaign(50, 6'000));
  expect_agrees(map_decreasing(degrading.service(2).availability, [](double x) { return 1.0 - x; }),
                1.0 - c.exact_value("write_availability_degrade"), "writes");
  c.expect_estimate(write_loss_estimates(degrading).write_loss_events_per_year,
                    "loss_events_per_year");
  c.expect_estimate(write_loss_estimates(degrading).lost_writes_per_year, "lost_writes_per_year");
}

TEST(ReferenceCase, G04_QuorumsOfReadsAndWrites) {
  const ReferenceCaseValues c("G04");
  struct QuorumSizes {
    int nodes, write_quorum, read_quorum;
  };
  for (const QuorumSizes& row : {QuorumSizes{3, 2, 2}, {5, 3, 3}, {5, 4, 2}, {3, 3, 1}}) {
    const SimulatedTopology a =
        run_topology(quorum_yaml(row.nodes, "mttf: 1000h, mttr: 10h",
                                 fmt::format("election: none, write_quorum: {}, read_quorum: {}",
                                             row.write_quorum, row.read_quorum)),
                     steady_state_campaign(50, 6'000));
    const auto check = [&](std::size_t service, const char* operation, const std::string& key) {
      const std::string suffix = fmt::format("(N={},{})", row.nodes, key);
      const ServiceEstimates& s = a.service(service);
      // Read outages with R = 2 of 5 or R = 1 of 3 are too rare and are left to the exact solver.
      if (c.exact_value(operation + std::string("_outage_frequency_per_year") + suffix) < 0.01)
        return;
      c.expect_estimate(s.unavailability, operation + std::string("_unavailability") + suffix);
      c.expect_estimate(s.outages_per_year,
                        operation + std::string("_outage_frequency_per_year") + suffix);
    };
    check(1, "read", fmt::format("R={}", row.read_quorum));
    check(2, "write", fmt::format("W={}", row.write_quorum));
  }
}

TEST(ReferenceCase, G08_ThreeRegions) {
  // The read unavailability is only 5e-10 and is left to the exact solver.
  const ReferenceCaseValues c("G08");
  const SimulatedTopology a = run_topology(kThreeRegionsYaml, steady_state_campaign(200, 4'000));
  c.expect_estimate(a.service(2).unavailability, "write_unavailability");
  c.expect_estimate(a.service(2).outages_per_year, "write_outage_frequency_per_year");
  c.expect_estimate(a.service(3).unavailability, "region_unavailability");
  c.expect_estimate(a.service(3).outages_per_year, "region_outage_frequency_per_year");
}

TEST(ReferenceCase, G09_LeaderElection) {
  const ReferenceCaseValues c("G09");
  const SimulatedTopology a =
      run_topology(quorum_yaml(3, "mttf: 200h, mttr: 2h",
                               "election: {delay: {takes: exponential(mean=2s)}}", ""),
                   steady_state_campaign(10, 4'000));
  c.expect_estimate(a.service().unavailability, "steady_unavailability");
  c.expect_estimate(a.service().outages_per_year, "outage_frequency_per_year");
  for (const CauseShare& share : a.service().downtime_by_cut_set) {
    if (key_of(share.causes.front()) != "g: election") continue;
    const double u = c.exact_value("steady_unavailability");
    expect_agrees(share.share, c.exact_value("P(election in progress)") / u, "election");
  }
}

TEST(ReferenceCase, K05_MirrorWithAFixedRebuild) {
  const ReferenceCaseValues c("K05");
  const SimulatedTopology fixed =
      run_topology(raid_yaml(2, "50000h", "level: 1, rebuild: 100h"), first_outage_campaign(8'000));
  c.expect_estimate(*fixed.service().time_to_first_outage_s, "MTTDL_h", kHour_s);
  const SimulatedTopology exponential_rebuild =
      run_topology(raid_yaml(2, "50000h", "level: 1, rebuild: exponential(mean=100h)"),
                   first_outage_campaign(8'000));
  c.expect_estimate(*exponential_rebuild.service().time_to_first_outage_s,
                    "MTTDL_exponential_rebuild_h", kHour_s);
}

// The benchmark models consist of independent renewal processes, so their exact steady state
// depends only on the means of the distributions.

TEST(BenchmarkModel, MediumHasItsExactUnavailability) {
  std::ifstream file(source_path("tests/bench/medium.yaml"));
  const std::string text(std::istreambuf_iterator<char>(file), {});
  const SimulatedTopology a = run_topology(text, steady_state_campaign(10, 20'000));
  EXPECT_TRUE(a.outcome.warm_up.starts_in_equilibrium);
  expect_agrees(a.service().unavailability, 1.433518e-05, "medium");
  EXPECT_LE(a.service().unavailability.low, 1.433518e-05);
  EXPECT_GE(a.service().unavailability.high, 1.433518e-05);
}

TEST(BenchmarkModel, SLOW_LargeHasItsExactMeanUnavailability) {
  // The 1,000 services share racks and are correlated, so use batch means for the standard error.
  constexpr int kBatches = 16;
  const auto system = compile(topology_from_yaml(bench::large_model_yaml()));
  double sum = 0.0;
  double squares = 0.0;
  for (std::uint64_t seed = 1; seed <= kBatches; ++seed) {
    Campaign e = steady_state_campaign(1, 640);
    e.seed = seed;
    const CampaignOutcome outcome = run_campaign(*system, e);
    double down_s = 0.0;
    for (const ServiceSummary& service : outcome.summary.services)
      down_s += service.downtime_and_outage_sums.x;
    const double mean = down_s / outcome.summary.total_simulated_s / 1000.0;
    sum += mean;
    squares += mean * mean;
  }
  const double mean = sum / kBatches;
  const double standard_err = std::sqrt((squares / kBatches - mean * mean) / (kBatches - 1));
  const double half_width = t_critical_value(0.95, kBatches - 1) * standard_err;
  EXPECT_LE(std::fabs(mean - 8.120311e-08), half_width) << mean << " ± " << half_width;
  EXPECT_LE(standard_err, quick_or_long(0.1, 0.05) * mean);
}

TEST(ReferenceCase, K01_InfantMortalityInTheFirstYear) {
  const ReferenceCaseValues c("K01");
  const SimulatedTopology a =
      run_topology(one_node_yaml("time_to_failure: weibull(shape=0.6 scale=5000h), "
                                 "time_to_repair: 4h"),
                   campaign_of_years(1, 200'000));
  c.expect_estimate(a.service().outages_per_year, "E[N]");
  c.expect_estimate(a.service().downtime_per_year_s, "E[D]", kHour_s);
  c.expect_probability(a.service().availability, "mean_interval_availability[0,8760h]");
  c.expect_probability(a.service().no_outage_probability, "P(N=0)");
  c.expect_probability(outage_count_probability(1, a), "P(N=1)");
  double four_or_more = 0.0;
  for (const auto& [n, runs] : a.summary().runs_by_outage_count) {
    if (n >= 4) four_or_more += static_cast<double>(runs);
  }
  c.expect_probability(fraction_of_runs(four_or_more, a), "P(N>=4)");
  const Model& model = *a.system->model;
  EXPECT_NEAR(model.distribution(model.failure_modes[0].lifetime).mean() / kHour_s,
              c.exact_value("MTTF_h"), 1e-9 * 7523);
}

TEST(ReferenceCase, K04_DeterministicRepairPointAvailability) {
  const ReferenceCaseValues c("K04");
  const std::string text = one_node_yaml("mttf: 10h, time_to_repair: 5h");
  const SimulatedTopology a =
      run_topology(text, point_availability_campaign({4, 5, 7.5, 10, 15, 40}, 41, 1'000'000));
  const char* const names[] = {"A(t=4h)",  "A(t=5h)",  "A(t=7.5h)",
                               "A(t=10h)", "A(t=15h)", "A(t=40h)"};
  for (std::size_t i = 0; i < std::size(names); ++i) {
    c.expect_probability(a.service().point_availability[i].second, names[i]);
  }
  Campaign long_run = steady_state_campaign(1, 2'000);
  expect_agrees(run_topology(text, long_run).service().availability,
                c.exact_value("steady_availability"), "steady_availability", true);
}

}  // namespace
}  // namespace nines::test::cases_test
