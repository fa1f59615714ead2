// Solves the Markov chains of the reference cases, and compares to a relative error of 1e-9.
#include <cmath>

#include <fmt/format.h>

#include "engine/solve/interval_distributions.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "tests/reference/case.hpp"
#include "tests/reference/topologies.hpp"
#include "topologies/compiling/symmetry.hpp"

namespace nines::test::exact_test {
namespace {

constexpr double kRelativeTolerance = 1e-9;

ExactSolution solve_yaml(const std::string& text, const ExactSolverOptions& request = {},
                         DistributionForm form = DistributionForm::as_written) {
  const auto system = compile(topology_from_yaml(text), form);
  return solve_exact(*system, request);
}

ExactSolverOptions exact_request_at_hours(const std::vector<double>& hours) {
  ExactSolverOptions request;
  for (const double h : hours) request.time_points_s.push_back(h * kHour_s);
  return request;
}

ExactSolverOptions exact_request_with_horizon(double hours) {
  ExactSolverOptions request;
  request.horizon_s = hours * kHour_s;
  return request;
}

/// Compares solver results with a reference case. `unit` converts the reference to our unit.
class ExactSolutionChecker : public ReferenceCaseValues {
 public:
  using ReferenceCaseValues::ReferenceCaseValues;
  void expect_value(double actual, const std::string& measure, double unit = 1.0,
                    double tolerance = kRelativeTolerance) const {
    const double expected = exact_value(measure) * unit;
    EXPECT_NEAR(actual, expected, tolerance * std::abs(expected)) << measure;
  }
  void expect_steady_state(const ExactService& s) const {
    expect_value(s.unavailability, "steady_unavailability");
    expect_value(1.0 - s.unavailability, "steady_availability");
  }
  void expect_outage_frequency(const ExactService& s) const {
    expect_value(s.outages_per_s * kYear_s, "outage_frequency_per_year");
  }
  void expect_time_to_first_outage(const ExactService& s) const {
    expect_value(*s.mean_time_to_first_outage_s, "MTTFF_h", kHour_s);
  }
};

double cut_set_unavailability(const ExactService& s, const std::vector<std::string>& names) {
  for (const ExactService::CutSetShare& share : s.downtime_by_cut_set) {
    if (keys_of(share.causes) == names) return share.downtime_fraction * s.unavailability;
  }
  return 0.0;
}

TEST(ProcessorSharingCrew, RepairsAsManyComponentsAsItHasMembers) {
  // Machine-repairman model with four machines and two repairers; the service is down once two
  // machines have failed (Kleinrock, "Queueing Systems", volume 1, 1975, section 3.8).
  const ExactService s =
      solve_yaml(
          "nines: 1\n"
          "crews: {night: {size: 2, discipline: shared}}\n"
          "components:\n"
          "  users: {kind: client}\n"
          "  n-[1..4]: {kind: node, failures: {f: {mttf: 100h, mttr: 10h, repair: {crew: "
          "night}}}}\n"
          "groups: {g: {policy: active_active, members: n-*, need: 3}}\n"
          "services: {s: {from: users, through: g}}\n")
          .services[0];
  double weight = 1.0;
  double total_weight = 0.0;
  double down_weight = 0.0;
  for (int failed = 0; failed <= 4; ++failed) {
    total_weight += weight;
    if (failed >= 2) down_weight += weight;
    weight *= (4 - failed) * 0.1 / std::min(failed + 1, 2);
  }
  EXPECT_NEAR(s.unavailability, down_weight / total_weight, kRelativeTolerance);
}

TEST(ExactCase, A01_SingleRepairableNode) {
  const ExactSolutionChecker c("A01");
  const std::string text = one_node_yaml("mttf: 1000h, mttr: 4h");
  const ExactService s = solve_yaml(text, exact_request_at_hours({10})).services[0];
  c.expect_steady_state(s);
  c.expect_outage_frequency(s);
  c.expect_value(-std::log10(s.unavailability), "nines");
  c.expect_value(s.unavailability * kYear_s, "downtime_min_per_year", 60.0);
  c.expect_value(1.0 - s.point_unavailability[0], "A(t=10h)");
  const ExactService day = solve_yaml(text, exact_request_with_horizon(24)).services[0];
  c.expect_value(1.0 - day.horizon->unavailability, "mean_interval_availability[0,24h]");
  const ExactService year = solve_yaml(text, exact_request_with_horizon(8760)).services[0];
  c.expect_value(1.0 - year.horizon->unavailability, "mean_interval_availability[0,8760h]");
  c.expect_value(1.0 - year.horizon->outage_probability, "P(no outage in [0,8760h])");
}

/// The Markov chain of a single-service topology, and the states in which the service is down.
struct MarkovChainWithDownStates final : StateVisitor {
  explicit MarkovChainWithDownStates(const std::string& text)
      : system(compile(topology_from_yaml(text))) {
    ModulePartition modules(*system->model);
    modules.merge_all();
    chain =
        explore_module(*system->model, modules, modules.modules_with_events().front(), {}, *this)
            ->chain;
  }
  void visit(StateId, const StateView& state,
             const std::function<std::span<const double>(SignalFunctionId)>&) override {
    is_down.push_back(state.value(system->services[0].available) ? 0 : 1);
  }
  std::unique_ptr<System> system;
  std::vector<std::uint8_t> is_down;
  MarkovChain chain;
};

TEST(ExactCase, A03_DistributionOfTheOutageCount) {
  const ExactSolutionChecker c("A03");
  const MarkovChainWithDownStates down(one_node_yaml("mttf: 2190h, mttr: 24h"));
  const Vector distribution = entry_count_distribution(down.chain, down.is_down, kYear_s, 40);
  double up_to_4 = 0.0;
  double mean = 0.0;
  double squares = 0.0;
  for (std::size_t n = 0; n < distribution.size(); ++n) {
    const auto count = static_cast<double>(n);
    if (n <= 4) up_to_4 += distribution[n];
    mean += count * distribution[n];
    squares += count * count * distribution[n];
  }
  for (const int n : {0, 1, 2, 4, 8}) {
    c.expect_value(distribution[static_cast<std::size_t>(n)], "P(N=" + std::to_string(n) + ")");
  }
  c.expect_value(up_to_4, "P(N<=4)");
  c.expect_value(mean, "E[N]");
  c.expect_value(squares - mean * mean, "Var[N]");
}

TEST(ExactCase, A04_DistributionOfTheYearlyDowntime) {
  const ExactSolutionChecker c("A04");
  const MarkovChainWithDownStates down(one_node_yaml("mttf: 2190h, mttr: 2h"));
  const std::pair<const char*, double> quantiles[] = {{"downtime_quantile_0.5", 0.5},
                                                      {"downtime_quantile_0.9", 0.9},
                                                      {"downtime_quantile_0.95", 0.95},
                                                      {"downtime_quantile_0.99", 0.99}};
  std::vector<double> at_s{0.0, 4 * kHour_s, 8.76 * kHour_s, 20 * kHour_s};
  for (const auto& [name, p] : quantiles) at_s.push_back(c.exact_value(name) * kHour_s);
  const Vector distribution = occupation_time_cdf(down.chain, down.is_down, kYear_s, at_s);
  c.expect_value(distribution[0], "P(D=0)");
  c.expect_value(distribution[1], "P(D<=4 h)");
  c.expect_value(distribution[2], "P(D<=8.76 h)");
  c.expect_value(distribution[3], "P(D<=20 h)");
  for (std::size_t k = 0; k < 4; ++k) EXPECT_NEAR(distribution[4 + k], quantiles[k].second, 1e-9);
  ExactSolverOptions year = exact_request_with_horizon(8760);
  year.availability_objective = 0.999;
  const ExactService s = solve_yaml(one_node_yaml("mttf: 2190h, mttr: 2h"), year).services[0];
  c.expect_value(s.horizon->unavailability * kYear_s, "E[D]", kHour_s);
  c.expect_value(*s.horizon->objective_met_probability, "P(D<=8.76 h)");
}

TEST(ExactCase, B01_SeriesOfThreeNodes) {
  const ExactSolutionChecker c("B01");
  ExactSolverOptions request = exact_request_at_hours({2});
  request.horizon_s = kYear_s;
  const ExactService s = solve_yaml(b01_series(), request).services[0];
  c.expect_steady_state(s);
  c.expect_outage_frequency(s);
  c.expect_time_to_first_outage(s);
  c.expect_value(s.mean_uptime_s(), "mean_up_time_h", kHour_s);
  c.expect_value(s.mean_outage_s(), "mean_outage_duration_h", kHour_s);
  c.expect_value(1.0 - s.point_unavailability[0], "A(t=2h)");
  c.expect_value(1.0 - s.horizon->outage_probability, "P(no outage in [0,8760h])");
}

TEST(ExactCase, B02_TwoNodesInParallel) {
  const ExactSolutionChecker c("B02");
  const ExactService s =
      solve_yaml(b02_parallel_pair(), exact_request_with_horizon(8760)).services[0];
  c.expect_steady_state(s);
  c.expect_outage_frequency(s);
  c.expect_time_to_first_outage(s);
  c.expect_value(s.mean_uptime_s(), "mean_up_time_h", kHour_s);
  c.expect_value(s.mean_outage_s(), "mean_outage_duration_h", kHour_s);
  c.expect_value(1.0 - s.horizon->outage_probability, "P(no outage in [0,8760h])");
}

/// Checks the common measures of the cases with crews, spares, an imperfect switch and networks.
TEST(ExactCase, B03_B04_B08_B11_C01_C05_CommonMeasures) {
  for (const auto& [id, text] : {std::pair{"B03", b03_shared_crew()},
                                 {"B04", b04_cold_standby()},
                                 {"B08", b08_cold_spare()},
                                 {"B11", b11_imperfect_switchover()},
                                 {"C01", c01_bridge_network()},
                                 {"C05", c05_three_tier_network()}}) {
    SCOPED_TRACE(id);
    const ExactSolutionChecker c(id);
    const ReferenceCaseJson table(id);
    const ExactService s = solve_yaml(text).services[0];
    c.expect_steady_state(s);
    c.expect_outage_frequency(s);
    if (table.has_number("MTTFF_h")) c.expect_time_to_first_outage(s);
    if (table.has_number("mean_outage_duration_h")) {
      c.expect_value(s.mean_outage_s(), "mean_outage_duration_h", kHour_s);
    }
  }
}

/// Trivedi allows no failure or repair during a failover. Our model does, which changes the results
/// by up to 1.4e-4 (relative). published_chains_test.cpp checks his own chain to 1e-9.
TEST(ExactCase, B05_ActiveActiveWithImperfectCoverage) {
  const ExactSolutionChecker c("B05");
  const ExactService s = solve_yaml(b05_imperfect_coverage()).services[0];
  constexpr double kModelTolerance = 1.5e-4;
  c.expect_value(s.unavailability, "steady_unavailability", 1.0, kModelTolerance);
  c.expect_value(s.outages_per_s * kYear_s, "outage_frequency_per_year", 1.0, kModelTolerance);
  c.expect_value(s.unavailability * kYear_s, "downtime_min_per_year", 60.0, kModelTolerance);
  c.expect_value(cut_set_unavailability(s, {"g: takeover"}), "P(failover state)", 1.0,
                 kModelTolerance);
  c.expect_value(cut_set_unavailability(s, {"g: by hand"}), "P(reboot state)", 1.0,
                 kModelTolerance);
  c.expect_value(cut_set_unavailability(s, {"n-1", "n-2"}), "P(both down)", 1.0, kModelTolerance);
}

TEST(ExactCase, B07_FailbackCausesAnOutage) {
  const ExactSolutionChecker c("B07");
  const ExactService s = solve_yaml(b07_failback()).services[0];
  c.expect_steady_state(s);
  c.expect_outage_frequency(s);
  c.expect_value(cut_set_unavailability(s, {"g: failback"}), "P(failback in progress)");
  c.expect_value(cut_set_unavailability(s, {"g: takeover"}), "P(takeover in progress)");
  c.expect_value(cut_set_unavailability(s, {"p", "s"}), "P(both nodes down)");
}

TEST(ExactCase, B09_WorkstationsAndFileServer) {
  const ExactSolutionChecker c("B09");
  const ExactSolution exact = solve_yaml(b09_workstations());
  c.expect_steady_state(exact.services[0]);
  c.expect_time_to_first_outage(exact.services[0]);
  c.expect_value(exact.services[1].unavailability, "P(file server down)");
}

TEST(ExactCase, B10_OneCrewByOrderOfArrivalOrPriority) {
  const ExactSolutionChecker c("B10");
  const auto unavailability = [](const std::string& crew, const char* a, const char* b) {
    return solve_yaml(b10_crew_priority(crew, a, b)).services[0].unavailability;
  };
  c.expect_value(unavailability("discipline: fcfs", "", ""), "U_FCFS");
  c.expect_value(unavailability("discipline: preemptive", ", priority: 1", ", priority: 2"),
                 "U_priority_A");
  c.expect_value(unavailability("discipline: preemptive", ", priority: 2", ", priority: 1"),
                 "U_priority_B");
  c.expect_value(unavailability("size: 2", "", ""), "U_two_crews");
  c.expect_value(unavailability("", "", ""), "U_two_crews");
}

TEST(ExactCase, C02_CompleteGraphOfFour) {
  const ExactSolutionChecker c("C02");
  const ExactService s = solve_yaml(c02_complete_graph()).services[0];
  c.expect_value(s.unavailability, "two_terminal_unreliability");
  c.expect_value(1.0 - s.unavailability, "two_terminal_reliability");
}

TEST(ExactCase, C03_LadderNetwork) {
  const ExactSolutionChecker c("C03");
  for (const char* to : {"b4", "a4", "b0"}) {
    c.expect_value(solve_yaml(c03_ladder_network(to)).services[0].unavailability,
                   std::string("two_terminal_unreliability(a0,") + to + ")");
  }
}

/// The components are never repaired. The fault tree's unit of time is taken as one hour.
TEST(ExactCase, C06_PublishedFaultTree) {
  const ExactSolutionChecker c("C06");
  ExactSolverOptions request = exact_request_at_hours({1});
  const ExactService s = solve_yaml(c06_fault_tree(), request).services[0];
  c.expect_value(s.point_unavailability[0], "P(failed by t=1)");
  c.expect_value(*s.mean_time_to_first_outage_s, "MTTF", kHour_s);
  EXPECT_NEAR(s.unavailability, 1.0, 1e-12);
}

TEST(ExactCase, D01_BetaFactor) {
  const ExactSolutionChecker c("D01");
  const ExactSolution exact = solve_yaml(d01_beta_factor());
  c.expect_steady_state(exact.services[0]);
  c.expect_outage_frequency(exact.services[0]);
  c.expect_time_to_first_outage(exact.services[0]);
  c.expect_value(exact.services[1].unavailability, "node_unavailability");
}

TEST(ExactCase, D02_TwoRacks) {
  const ExactSolutionChecker c("D02");
  for (const int k : {1, 2, 3}) {
    const ExactService s = solve_yaml(d02_two_racks(k)).services[0];
    const std::string suffix = "(k=" + std::to_string(k) + ")";
    c.expect_value(s.unavailability, "steady_unavailability" + suffix);
    c.expect_value(s.outages_per_s * kYear_s, "outage_frequency_per_year" + suffix);
  }
}

TEST(ExactCase, D03_ZonesAndShocks) {
  const ExactSolutionChecker c("D03");
  const ExactSolution exact = solve_yaml(d03_three_zones());
  c.expect_steady_state(exact.services[0]);
  c.expect_outage_frequency(exact.services[0]);
  c.expect_time_to_first_outage(exact.services[0]);
  c.expect_value(exact.services[1].unavailability, "P(all three down)");
}

TEST(ExactCase, E01_CapacityOfFiveServers) {
  const ExactSolutionChecker c("E01");
  const auto service = [](const std::string& at_least) {
    return solve_yaml(std::string(kFiveServersYaml) +
                      "services:\n  s: {from: users, through: web, " +
                      "serves_at_least: " + at_least + ", workload: {reads: 1000/s}}\n")
        .services[0];
  };
  const ExactService half = service("50 %");
  c.expect_value(half.load->degraded_fraction, "P(degraded)");
  c.expect_value(half.unavailability, "P(down)");
  c.expect_value(1.0 - half.load->unserved_fraction, "expected_served_fraction");
  c.expect_value(half.load->failed_requests_per_s * kYear_s, "lost_requests_per_year");
  const ExactService strict = service("100 %");
  c.expect_value(strict.unavailability, "P(capacity<demand)");
  c.expect_value(1.0 - strict.unavailability, "P(full)");
  c.expect_value(strict.outages_per_s * kYear_s, "overload_frequency_per_year");
  c.expect_value(strict.mean_outage_s(), "mean_overload_duration_h", kHour_s);
}

/// The load profile is independent of the failures, so joint time fractions are products, whatever
/// the distribution of the step lengths. Exponential steps therefore give the exact result.
TEST(ExactCase, E02_DailyProfile) {
  const ExactSolutionChecker c("E02");
  const auto service = [](const std::string& extra_keys) {
    return solve_yaml(std::string(kFiveServersYaml) +
                          "services:\n  s: {from: users, through: web, workload: {reads: 1000/s},\n"
                          "      profile: {night: {hours: 20:00-08:00, load: 40 %}}" +
                          extra_keys + "}\n",
                      {}, DistributionForm::memoryless)
        .services[0];
  };
  const ExactService s = service("");
  c.expect_value(s.load->failed_requests_per_s * kYear_s, "lost_requests_per_year");
  c.expect_value(1.0 - s.load->unserved_fraction, "served_requests/offered_requests");
  const ExactService strict = service(", serves_at_least: 100 %");
  c.expect_value(strict.unavailability, "fraction_of_time_capacity<demand");
}

/// The tolerance is wider because, unlike the reference, our model allows events during a failover.
TEST(ExactCase, E03_ThreeTiersWithImperfectCoverage) {
  const ExactSolutionChecker c("E03");
  const ExactService s = solve_yaml(e03_three_tiers()).services[0];
  constexpr double kModelTolerance = 1.5e-4;
  c.expect_value(s.unavailability, "steady_unavailability", 1.0, kModelTolerance);
  c.expect_value(s.outages_per_s * kYear_s, "outage_frequency_per_year", 1.0, kModelTolerance);
  c.expect_value(s.mean_outage_s(), "mean_outage_duration_h", kHour_s, kModelTolerance);
  c.expect_value(*s.mean_time_to_first_outage_s, "MTTFF_h", kHour_s, kModelTolerance);
}

TEST(ExactCase, E04_PoolWithDetectionDelay) {
  const ExactSolutionChecker c("E04");
  const ExactService s = solve_yaml(e04_pool_with_detection_delay()).services[0];
  c.expect_value(s.load->unserved_fraction, "failed_request_fraction");
  c.expect_value(s.load->failed_requests_per_s * kYear_s, "failed_requests_per_year");
}

TEST(ExactCase, G05_Raid1Mirror) {
  const ExactSolutionChecker c("G05");
  const ExactService s =
      solve_yaml(raid_yaml(2, "1000000h", "level: 1, rebuild: exponential(mean=24h)"),
                 exact_request_with_horizon(87600))
          .services[0];
  c.expect_value(*s.mean_time_to_first_outage_s, "MTTDL_h", kHour_s);
  c.expect_value(s.horizon->outage_probability, "P(data loss in 10 years)");
}

TEST(ExactCase, G06_RaidSix) {
  const ExactSolutionChecker c("G06");
  for (const char* rebuild_order : {"serial", "parallel"}) {
    const std::string rebuilds =
        rebuild_order == std::string("serial") ? "one_at_a_time" : "parallel";
    const ExactService s =
        solve_yaml(raid_yaml(8, "500000h",
                             "level: 6, rebuild: exponential(mean=30h), rebuilds: " + rebuilds),
                   exact_request_with_horizon(43800))
            .services[0];
    c.expect_value(*s.mean_time_to_first_outage_s, std::string("MTTDL_h(") + rebuild_order + ")",
                   kHour_s);
    c.expect_value(s.horizon->outage_probability,
                   std::string("P(data loss in 5 years)(") + rebuild_order + ")");
  }
}

TEST(ExactCase, G07_ReadErrorsWhileRebuilding) {
  const ExactSolutionChecker c("G07");
  const std::string keys = "level: 5, rebuilds: one_at_a_time, rebuild: exponential(mean=24h)";
  const ExactService s =
      solve_yaml(raid_yaml(8, "1000000h", keys + ", read_errors: 1e-15, disk_size: 4TB"),
                 exact_request_with_horizon(43800))
          .services[0];
  c.expect_value(*s.mean_time_to_first_outage_s, "MTTDL_h", kHour_s);
  c.expect_value(s.horizon->outage_probability, "P(data loss in 5 years)");
  const ExactService without_errors = solve_yaml(raid_yaml(8, "1000000h", keys)).services[0];
  c.expect_value(*without_errors.mean_time_to_first_outage_s, "MTTDL_without_UER_h", kHour_s);
}

TEST(ExactCase, G03_SynchronousPairStrictAndDegrading) {
  const ExactSolutionChecker c("G03");
  const auto pair = [](const char* keys) {
    return solve_yaml(
        replica_pair_yaml("mttf: 1000h, mttr: 4h",
                          fmt::format("reads: any, replication: {{mode: synchronous{}", keys),
                          "reads: 100/s, writes: 100/s"));
  };
  const ExactSolution strict = pair("}");
  c.expect_value(1.0 - strict.services[1].unavailability, "read_availability_any_node");
  c.expect_value(1.0 - strict.services[2].unavailability, "write_availability_strict");
  EXPECT_EQ(*strict.groups[0].lost_writes_per_s, 0.0);
  const ExactSolution degrading = pair(", degrade_after: 0s}, stale_promotion: at_once");
  c.expect_value(1.0 - degrading.services[2].unavailability, "write_availability_degrade");
  c.expect_value(*degrading.groups[0].lost_writes_per_s * kYear_s, "lost_writes_per_year");
}

/// Case G01 with an exponential lag of the same mean. At write rate w, a failure loses at most the
/// writes since the last promotion: w E[min(lag, uptime)] = w / (1/lag + 1/MTTF).
TEST(ExactCase, G01_AsynchronousReplicaWithAnExponentialLag) {
  const ExactSolution exact =
      solve_yaml(replica_pair_yaml("mttf: 1000h, mttr: 1s",
                                   "replication: {lag: exponential(mean=5s)}, "
                                   "detection: perfect",
                                   "writes: 200/s"));
  const double per_failure = *exact.groups[0].lost_writes_per_s / exact.groups[0].failovers_per_s;
  EXPECT_GT(exact.groups[0].failovers_per_s * kYear_s, 8.0);
  EXPECT_NEAR(per_failure, 200.0 / (1.0 / 5.0 + 1.0 / 3.6e6), 1e-3);
}

TEST(ExactCase, G04_QuorumsOfReadsAndWrites) {
  const ExactSolutionChecker c("G04");
  struct QuorumSizes {
    int nodes, write_quorum, read_quorum;
  };
  for (const QuorumSizes& row : {QuorumSizes{3, 2, 2}, {5, 3, 3}, {5, 4, 2}, {3, 3, 1}}) {
    const ExactSolution exact =
        solve_yaml(quorum_yaml(row.nodes, "mttf: 1000h, mttr: 10h",
                               fmt::format("election: none, write_quorum: {}, read_quorum: {}",
                                           row.write_quorum, row.read_quorum)));
    const auto check = [&](const ExactService& s, const char* operation, const std::string& key) {
      const std::string suffix = fmt::format("({}={},{})", "N", row.nodes, key);
      c.expect_value(s.unavailability, operation + std::string("_unavailability") + suffix);
      c.expect_value(s.outages_per_s * kYear_s,
                     operation + std::string("_outage_frequency_per_year") + suffix);
    };
    check(exact.services[1], "read", fmt::format("R={}", row.read_quorum));
    check(exact.services[2], "write", fmt::format("W={}", row.write_quorum));
  }
}

TEST(ExactCase, G08_ThreeRegions) {
  const ExactSolutionChecker c("G08");
  const ExactSolution exact = solve_yaml(kThreeRegionsYaml);
  c.expect_value(exact.services[1].unavailability, "read_unavailability");
  c.expect_value(exact.services[2].unavailability, "write_unavailability");
  c.expect_value(exact.services[2].outages_per_s * kYear_s, "write_outage_frequency_per_year");
  c.expect_value(exact.services[3].unavailability, "region_unavailability");
  c.expect_value(exact.services[3].outages_per_s * kYear_s, "region_outage_frequency_per_year");
}

TEST(ExactCase, G09_LeaderElection) {
  const ExactSolutionChecker c("G09");
  const ExactService s =
      solve_yaml(quorum_yaml(3, "mttf: 200h, mttr: 2h",
                             "election: {delay: {takes: exponential(mean=2s)}}", ""))
          .services[0];
  c.expect_value(s.unavailability, "steady_unavailability");
  c.expect_outage_frequency(s);
  c.expect_value(cut_set_unavailability(s, {"g: election"}), "P(election in progress)");
  c.expect_value(s.unavailability - cut_set_unavailability(s, {"g: election"}), "P(no majority)");
}

TEST(ExactCase, H01_FourReplicas) {
  const ExactSolutionChecker c("H01");
  const ExactService s =
      solve_yaml(h01_four_replicas(), exact_request_with_horizon(8760)).services[0];
  c.expect_value(s.unavailability, "steady_unavailability");
  c.expect_value(-std::log10(s.unavailability), "nines");
  c.expect_outage_frequency(s);
  c.expect_time_to_first_outage(s);
  c.expect_value(s.horizon->outage_probability, "P(outage in [0,8760h])");
  // Solving the four replicas as independent modules must give the same result.
  ExactSolverOptions split_request;
  split_request.max_single_chain_states = 1;
  const ExactSolution modules = solve_yaml(h01_four_replicas(), split_request);
  EXPECT_EQ(modules.module_count, 4U);
  EXPECT_FALSE(modules.is_single_chain);
  c.expect_value(modules.services[0].unavailability, "steady_unavailability");
  c.expect_outage_frequency(modules.services[0]);
}

TEST(ExactCase, H02_LargeHighlyReliableSystem) {
  const ExactSolutionChecker c("H02");
  for (const int s : {1, 100}) {
    const ExactSolution exact = solve_yaml(h02_large_system(s));
    EXPECT_EQ(exact.module_count, 32U);
    EXPECT_FALSE(exact.is_single_chain);
    const std::string suffix = "(s=" + std::to_string(s) + ")";
    c.expect_value(exact.services[0].unavailability, "steady_unavailability" + suffix);
    c.expect_value(exact.services[0].outages_per_s * kYear_s, "outage_frequency_per_year" + suffix);
  }
}

TEST(ExactCase, H03_OneSharedCrew) {
  const ExactSolutionChecker c("H03");
  const ExactService s = solve_yaml(h03_shared_crew(), exact_request_with_horizon(100)).services[0];
  c.expect_value(s.unavailability, "steady_unavailability");
  c.expect_outage_frequency(s);
  c.expect_time_to_first_outage(s);
  c.expect_value(s.horizon->outage_probability, "P(outage in [0,100h])");
}

TEST(ExactCase, J01_StickySessionsOfAConstantPopulation) {
  const ExactSolutionChecker c("J01");
  c.expect_value(*solve_yaml(j01_sticky_sessions()).services[0].lost_sessions_per_s * kYear_s,
                 "lost_sessions_per_year");
}

TEST(ExactCase, J02_SessionsPinnedToServers) {
  const ExactSolutionChecker c("J02");
  const ExactService s = solve_yaml(j02_expiring_sessions()).services[0];
  c.expect_value(*s.lost_sessions_per_s * kYear_s, "lost_sessions_per_year");
  c.expect_value(*s.session_loss_probability, "P(session lost)");
  // Sessions end normally at rate 1 / length, so mean open sessions = completion rate × length.
  const double started_per_s = *s.lost_sessions_per_s / *s.session_loss_probability;
  c.expect_value((started_per_s - *s.lost_sessions_per_s) * 1800.0, "mean_sessions_alive");
}

/// Closed form for a cold spare and one repairer. An outage is the rest of a repair when the other
/// node fails, so only the repair time's mean and Laplace transform at the failure rate matter.
double cold_standby_pair_unavailability(double failures_per_h, double repair_h,
                                        double laplace_transform) {
  const double outage_per_cycle_h = repair_h - (1.0 - laplace_transform) / failures_per_h;
  return outage_per_cycle_h / (repair_h + laplace_transform / failures_per_h);
}

std::string cold_standby_pair_yaml(const std::string& repair) {
  return "nines: 1\n"
         "components:\n"
         "  users: {kind: client}\n"
         "  n-[1..2]: {kind: node, failures: {f: {mttf: 1000h, time_to_repair: " +
         repair +
         ", repair: {crew: joe}}}}\n"
         "crews: {joe: {size: 1}}\n"
         "groups: {g: {policy: active_standby, members: n-*, dormancy: 0 %}}\n"
         "services: {s: {from: users, through: g}}\n";
}

TEST(Failbacks, AreCountedSeparatelyFromFailovers) {
  const std::string failure_keys = "failures: {f: {mttf: 1000h, mttr: 10h}}";
  const auto pair = [&](const std::string& standby, const std::string& keys) {
    return solve_yaml(
               fmt::format(
                   "nines: 1\n"
                   "components:\n"
                   "  users: {{kind: client}}\n"
                   "  n-1: {{kind: node, {}}}\n"
                   "  n-2: {{kind: node{}}}\n"
                   "groups: {{g: {{policy: active_standby, members: n-*, detection: perfect{}}}}}\n"
                   "services: {{s: {{from: users, through: g}}}}\n",
                   failure_keys, standby, keys))
        .groups.front();
  };
  // The standby never fails, so each failure leads to one failover and one failback.
  const ExactGroup with_failback = pair("", ", failback: automatic");
  EXPECT_NEAR(with_failback.failovers_per_s * 1010.0 * kHour_s, 1.0, 1e-9);
  EXPECT_NEAR(with_failback.failbacks_per_s * 1010.0 * kHour_s, 1.0, 1e-9);
  const ExactGroup without_failback = pair(", " + failure_keys, "");
  EXPECT_GT(without_failback.failovers_per_s, 0.0);
  EXPECT_EQ(without_failback.failbacks_per_s, 0.0);
}

TEST(IndependentModules, GiveTheSameResultsAsWhenSolvedAlone) {
  const auto solve_with = [](const std::string& groups, const std::string& services) {
    const Topology topology = topology_from_yaml(
        "nines: 1\ncomponents:\n  users: {kind: client}\n"
        "  a-[1..2]: {kind: node, failures: {crash: {mttf: 120d, mttr: 5min}}}\n"
        "  b-[1..2]: {kind: node, failures: {crash: {mttf: 120d, mttr: 5min}}}\n" +
        groups + services);
    return solve_exact(*compile(topology, DistributionForm::memoryless), ExactSolverOptions{});
  };
  const std::string keys =
      "{policy: primary_replica, detection: perfect, replication: {lag: 300ms}, members: ";
  const ExactSolution two =
      solve_with("groups:\n  a: " + keys + "a-*}\n  b: " + keys + "b-*}\n",
                 "services:\n  s: {from: users, through: a, workload: {writes: 10/s}}\n"
                 "  t: {from: users, through: b, workload: {writes: 10/s}}\n");
  const ExactSolution one =
      solve_with("groups:\n  a: " + keys + "a-*}\n",
                 "services:\n  s: {from: users, through: a, workload: {writes: 10/s}}\n");
  ASSERT_EQ(two.services.size(), 2U);
  for (const ExactService& service : two.services) {
    EXPECT_NEAR(service.unavailability, one.services[0].unavailability,
                1e-9 * one.services[0].unavailability);
  }
  EXPECT_NEAR(*two.groups[1].lost_writes_per_s, *one.groups[0].lost_writes_per_s,
              1e-9 * *one.groups[0].lost_writes_per_s);
}

TEST(IndependentModules, FiftyPairsInSeriesMatchTheProductForm) {
  std::string groups;
  std::string through;
  for (int i = 1; i <= 50; ++i) {
    groups += fmt::format("  g-{0}: {{policy: active_active, members: [a-{0}, b-{0}]}}\n", i);
    through += fmt::format("{}g-{}", i == 1 ? "" : ", ", i);
  }
  const Topology topology = topology_from_yaml(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  a-[1..50]: {kind: node, failures: {own: {mttf: 99999h, mttr: 1h}}}\n"
      "  b-[1..50]: {kind: node, failures: {own: {mttf: 99999h, mttr: 1h}}}\ngroups:\n" +
      groups + "services: {s: {from: users, through: [" + through + "]}}\n");
  const auto system = compile(topology);
  ExactSolverOptions request;
  request.interchangeable_sets = find_interchangeable_components(topology, *system);
  request.avoid_lumping_if_small = true;
  const double exact = -std::expm1(50 * std::log1p(-1e-10));
  EXPECT_NEAR(solve_exact(*system, request).services[0].unavailability, exact, 1e-9 * exact);
}

/// A lumped pool of n identical members has n + 1 states, with two transitions each. Each member is
/// down with probability 1 %, so the number down is binomial.
TEST(LumpedPool, MatchesTheBinomialDistribution) {
  const Topology topology = topology_from_yaml(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  a-[1..400]: {kind: node, failures: {own: {mttf: 99h, mttr: 1h}}}\n"
      "groups: {g: {policy: active_active, members: a-*, need: 390}}\n"
      "services: {s: {from: users, through: g}}\n");
  const auto system = compile(topology);
  ExactSolverOptions request;
  request.interchangeable_sets = find_interchangeable_components(topology, *system);
  const ExactSolution exact = solve_exact(*system, request);
  EXPECT_EQ(exact.state_count, 401U);
  // binomial probability that `down` members are down
  double term = std::exp(400 * std::log(0.99));
  double up = 0.0;
  for (int down = 0; down <= 10; ++down) {
    up += term;
    term *= (400.0 - down) / (down + 1) / 99.0;
  }
  EXPECT_NEAR(exact.services[0].unavailability, 1.0 - up, 1e-9 * (1.0 - up));
}

TEST(PhaseType, IsExactForErlangAndHyperexponential) {
  const auto unavailability_with = [](const std::string& repair) {
    return solve_exact(*compile(topology_from_yaml(cold_standby_pair_yaml(repair))), {})
        .services[0]
        .unavailability;
  };
  const double erlang =
      cold_standby_pair_unavailability(1e-3, 100.0, std::pow(1.0 + 0.1 / 3.0, -3));
  EXPECT_NEAR(unavailability_with("erlang(k=3 mean=100h)"), erlang, 1e-11 * erlang);
  const double mixed =
      cold_standby_pair_unavailability(1e-3, 0.9 * 20 + 0.1 * 820, 0.9 / 1.02 + 0.1 / 1.82);
  EXPECT_NEAR(unavailability_with("hyperexponential(90%=20h 10%=820h)"), mixed, 1e-11 * mixed);
}

TEST(PhaseType, ApproximationImprovesWithMorePhases) {
  const auto relative_error = [](const std::string& repair, double mean_h, double laplace_transform,
                                 int phases) {
    ExactSolverOptions request;
    request.max_fitted_phases = phases;
    const double u =
        solve_exact(*compile(topology_from_yaml(cold_standby_pair_yaml(repair))), request)
            .services[0]
            .unavailability;
    return std::abs(u / cold_standby_pair_unavailability(1e-3, mean_h, laplace_transform) - 1.0);
  };
  // Laplace transform of the lognormal distribution, by numerical integration.
  const double sigma = std::sqrt(std::log(1.0 + 1.2 * 1.2));
  const double median_h = 100.0 / std::sqrt(1.0 + 1.2 * 1.2);
  double lognormal = 0.0;
  for (double z = -9.0; z <= 9.0; z += 1e-3) {
    lognormal += std::exp(-0.5 * z * z - 1e-3 * median_h * std::exp(sigma * z)) * 1e-3;
  }
  lognormal /= std::sqrt(2.0 * std::acos(-1.0));
  EXPECT_LT(relative_error("lognormal(mean=100h cv=1.2)", 100.0, lognormal, 10), 0.01);
  EXPECT_LT(relative_error("lognormal(mean=100h cv=1.2)", 100.0, lognormal, 30), 0.002);
  const double gamma = std::pow(1.0 + 0.4, -0.25);
  EXPECT_LT(relative_error("gamma(mean=100h cv=2)", 100.0, gamma, 10), 0.02);
  EXPECT_LT(relative_error("gamma(mean=100h cv=2)", 100.0, gamma, 20), 0.001);
  const double uniform = (std::exp(-0.01) - std::exp(-0.19)) / 0.18;
  EXPECT_LT(relative_error("uniform(10h 190h)", 100.0, uniform, 20), 0.002);
  const double fixed = std::exp(-0.1);
  EXPECT_LT(relative_error("100h", 100.0, fixed, 60), 0.02);
}

}  // namespace
}  // namespace nines::test::exact_test
