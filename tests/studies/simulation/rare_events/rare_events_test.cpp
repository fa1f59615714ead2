// Tests rare-event sampling against the exact solver and closed forms.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "models/measures/summary_bytes.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/rare_events/estimates/branch_summary.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/rare_events/sampling/branches.hpp"
#include "studies/simulation/rare_events/sampling/search.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/studies/simulation/rare_events/branches_only.hpp"
#include "tests/support/support.hpp"

namespace nines::test::rare_events_test {
namespace {

Topology load_library_topology(const std::string& name) {
  return *load_topology_file(library_topology_path(name)).topology;
}

class RareEventSampling : public testing::TestWithParam<const char*> {};

/// The topologies cover cut sets of two and three, a failure during resynchronisation, and
/// failovers that may or may not finish before the next failure.
TEST_P(RareEventSampling, MatchesTheExactMarkovSolution) {
  const Topology topology = load_library_topology(GetParam());
  const auto system = compile(topology, DistributionForm::memoryless);
  ExactSolverOptions request;
  // First-year values differ from the steady state by 0.1 %, and are slow to solve. So only the
  // long test mode computes them.
  if (quick_or_long(false, true)) request.horizon_s = kYear_s;
  const ExactSolution exact = solve_exact(*system, request);
  for (int seed = 1; seed <= quick_or_long(1, 20); ++seed) {
    Campaign campaign;
    campaign.seed = static_cast<std::uint64_t>(seed);
    const Estimates estimates = estimate_from_branches_only(topology, *system, campaign);
    for (std::size_t s = 0; s < exact.services.size(); ++s) {
      const Estimate& u = estimates.services[s].unavailability;
      const ExactService& exact_service = exact.services[s];
      const double exact_unavailability = exact_service.horizon
                                              ? exact_service.horizon->unavailability
                                              : exact_service.unavailability;
      const double error = (u.high - u.low) / (2.0 * 1.96);
      EXPECT_LT(std::fabs(u.value - exact_unavailability), 4.0 * error) << exact.services[s].name;
      EXPECT_LT(error, 0.1 * exact_unavailability) << exact.services[s].name;
      const Estimate& outages = estimates.services[s].outages_per_year;
      const double exact_outages = exact_service.horizon ? exact_service.horizon->expected_outages
                                                         : exact_service.outages_per_s * kYear_s;
      EXPECT_LT(std::fabs(outages.value - exact_outages), (outages.high - outages.low) / 0.98);
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Library, RareEventSampling,
                         testing::Values("three-of-everything", "active-active",
                                         "haproxy-keepalived", "glusterfs-replica",
                                         "n-plus-one-standby", "two-and-two", "mongodb-arbiter"),
                         [](const auto& test) {
                           std::string name = test.param;
                           std::replace(name.begin(), name.end(), '-', '_');
                           return name;
                         });

/// Returns a topology of `count` identical nodes, of which `min_healthy` must be up.
std::string k_of_n_yaml(int count, int min_healthy, const std::string& node_keys,
                        const std::string& service_keys = "",
                        const std::string& extra_sections = "") {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  n-[1..{}]: {{kind: node, {}}}\n"
      "groups: {{g: {{policy: active_active, members: n-*, need: {}}}}}\n"
      "services: {{s: {{from: users, through: g{}}}}}\n{}",
      count, node_keys, min_healthy, service_keys, extra_sections);
}

/// Simulates 640 plain runs, followed by rare-event sampling.
SimulatedTopology simulate_with_rare_event_sampling(
    const Topology& topology, DistributionForm form = DistributionForm::as_written,
    Campaign campaign = {}) {
  SimulatedTopology result;
  result.system = compile(topology, form);
  campaign.measure_options = default_campaign(topology).measure_options;
  campaign.runs = 640;
  campaign.effort = Effort::thorough;
  result.outcome = run_campaign(*result.system, campaign, {}, &topology);
  result.estimates = estimate(*result.system, campaign, result.outcome);
  return result;
}

void expect_accurate(const Estimate& e, double exact, const std::string& label) {
  EXPECT_NEAR(e.value, exact, 4.0 * standard_error(e)) << label;
  EXPECT_LT(e.high - e.low, 0.25 * exact) << label;
}

Estimate complement(const Estimate& e) {
  return map_decreasing(e, [](double p) { return 1.0 - p; });
}

/// An outage needs three of five nodes down. CPU time must not grow from 8 to 14 nines.
TEST(RareEventSampling, EstimatesFourteenNinesAsCheaplyAsEight) {
  for (const double mttf_h : {1e4, 1e5, 1e6}) {
    const SimulatedTopology a = simulate_with_rare_event_sampling(topology_from_yaml(
        k_of_n_yaml(5, 3, fmt::format("failures: {{f: {{mttf: {}h, mttr: 10h}}}}", mttf_h))));
    // The steady-state value. Starting with new nodes changes the first year by about 0.1 %.
    const double node_unavailability = 10.0 / (mttf_h + 10.0);
    const double exact =
        10 * std::pow(node_unavailability, 3) * std::pow(1 - node_unavailability, 2) +
        5 * std::pow(node_unavailability, 4) * (1 - node_unavailability) +
        std::pow(node_unavailability, 5);
    expect_accurate(a.service().unavailability, exact, std::to_string(mttf_h));
    EXPECT_LT(a.outcome.rare_event_summary->event_count, 200'000U) << mttf_h;
  }
}

/// A pair has outages at the rate 2 λ² / μ. Their duration is exponential with mean 1 / 2μ = 1 h.
TEST(RareEventSampling, EstimatesEveryMetricOfAReliablePair) {
  Campaign campaign;
  campaign.precision = 0.02;
  campaign.measure_options.point_availability_times_s = {kHour_s};
  const Topology topology =
      topology_from_yaml(k_of_n_yaml(2, 1, "failures: {f: {mttf: 10y, mttr: 2h}}",
                                     ", workload: {reads: 50/s}, downtime_cost: 1000 USD/h",
                                     "objectives: {availability: 99.99 %, rto: 2h}\n"));
  const auto system = compile(topology);
  campaign.measure_options.objectives.defaults.availability = 0.9999;
  campaign.measure_options.objectives.defaults.rto_s = 2 * kHour_s;
  campaign.runs = kMaxRuns;
  campaign.effort = Effort::thorough;
  const CampaignOutcome outcome = run_campaign(*system, campaign, {}, &topology);
  EXPECT_EQ(outcome.stop_reason, StopReason::precision);
  const Estimates estimates = estimate(*system, campaign, outcome);
  const ServiceEstimates& s = estimates.services[0];
  const double outages = 2 * 0.1 * 0.1 * 2 / 8760;
  EXPECT_LE(s.unavailability.high - s.unavailability.low, 0.04 * s.unavailability.value);
  expect_accurate(s.downtime_per_year_s, outages * kHour_s, "downtime");
  expect_accurate(s.outages_per_year, outages, "outages");
  expect_accurate(complement(s.no_outage_probability), outages, "years with an outage");
  EXPECT_NEAR(*runs_per_outage(s) * outages, 1.0, 0.05);
  expect_accurate(s.outage_duration_quantiles_s->p50, std::log(2.0) * kHour_s, "median");
  expect_accurate(s.outage_duration_quantiles_s->p95, std::log(20.0) * kHour_s, "p95");
  expect_accurate(s.outage_duration_quantiles_s->p99, std::log(100.0) * kHour_s, "p99");
  expect_accurate(*s.failed_requests_per_year, 50 * outages * kHour_s, "failed requests");
  expect_accurate(complement(*s.request_availability), outages / 8760, "their share");
  expect_accurate(estimates.costs->total, 1000 * outages, "cost");
  expect_accurate(complement(estimates.objectives[0].met_probability), outages * std::exp(-0.876),
                  "availability missed");
  expect_accurate(complement(estimates.objectives[1].met_probability), outages * std::exp(-2.0),
                  "rto missed");
  EXPECT_EQ(s.unforeseen_cut_set_downtime_share.value, 0.0);
  EXPECT_LT(s.unforeseen_cut_set_downtime_share.high, 0.02);
}

/// The horizon truncates one outage in five. The estimated durations must still be exponential.
TEST(RareEventSampling, EstimatesDurationsOfOutagesThatCrossTheHorizon) {
  Campaign campaign;
  campaign.horizon_s = 6 * kHour_s;
  const SimulatedTopology a = simulate_with_rare_event_sampling(
      topology_from_yaml(k_of_n_yaml(2, 1, "failures: {f: {mttf: 10y, mttr: 2h}}")),
      DistributionForm::as_written, campaign);
  expect_accurate(a.service().outage_duration_quantiles_s->p50, std::log(2.0) * kHour_s, "median");
  // A node is down with probability q (1 - exp(-μ t)). Average (1 - exp(-μ t))² over three MTTRs.
  const double transient_factor = 1.0 + (2.0 * std::expm1(-3.0) - 0.5 * std::expm1(-6.0)) / 3.0;
  expect_accurate(a.service().unavailability, std::pow(2.0 / 87600, 2) * transient_factor,
                  "from new");
}

/// In steady state, the unavailability of independent components depends only on the means.
TEST(RareEventSampling, EstimatesTheSteadyStateForNonExponentialTimes) {
  Campaign campaign;
  campaign.steady_state = true;
  const SimulatedTopology a = simulate_with_rare_event_sampling(
      topology_from_yaml(k_of_n_yaml(3, 1,
                                     "failures: {f: {time_to_failure: weibull(shape=2 "
                                     "mean=2y), time_to_repair: lognormal(mean=8h cv=1.5)}}",
                                     "",
                                     "objectives: {availability: 99.9 %, service_hours: "
                                     "{days: mon-fri, hours: 08:00-18:00}}\n")),
      DistributionForm::as_written, campaign);
  const double exact = std::pow(8.0 / (17520 + 8), 3);
  expect_accurate(a.service().unavailability, exact, "all hours");
  expect_accurate(complement(a.service().extra_measures.back().estimate), exact, "service hours");
}

/// With a one-hour horizon, most outages involve a failure from before the run began.
TEST(RareEventSampling, EstimatesTheSteadyStateFromShortRuns) {
  Campaign campaign;
  campaign.steady_state = true;
  campaign.horizon_s = kHour_s;
  const SimulatedTopology a = simulate_with_rare_event_sampling(
      topology_from_yaml(k_of_n_yaml(2, 1, "failures: {f: {mttf: 10y, mttr: 2h}}")),
      DistributionForm::as_written, campaign);
  expect_accurate(a.service().unavailability, std::pow(2.0 / 87600, 2), "");
}

/// Replaces the group policy of a `k_of_n_yaml` topology. `policy` may include further keys.
std::string with_policy(std::string text, const std::string& policy) {
  const std::size_t at = text.find("active_active");
  return text.replace(at, text.find('}', at) - at, policy + ", members: n-*");
}

/// One failover in 100,000 needs an operator, and these cause half of the downtime.
TEST(RareEventSampling, CapturesRarelyFailingFailovers) {
  const SimulatedTopology a = simulate_with_rare_event_sampling(
      topology_from_yaml(with_policy(k_of_n_yaml(2, 1, "failures: {f: {mttf: 100y, mttr: 4h}}"),
                                     "active_standby, automatic: 99.999 %, otherwise: 4h")),
      DistributionForm::memoryless);
  expect_accurate(a.service().unavailability, solve_exact(*a.system, {}).services[0].unavailability,
                  "");
}

/// A cold or warm standby ages at the full rate only after the active member's failure is detected.
TEST(RareEventSampling, ForcesAStandbyToFailAfterActivation) {
  for (const std::string dormancy : {"0 %", "10 %"}) {
    const SimulatedTopology a = simulate_with_rare_event_sampling(
        topology_from_yaml(with_policy(
            k_of_n_yaml(2, 1, "failures: {f: {mttf: 5y, mttr: 2h}}"),
            "active_standby, detection: {delay: {down: 0.05s}}, dormancy: " + dormancy)),
        DistributionForm::memoryless);
    expect_accurate(a.service().unavailability,
                    solve_exact(*a.system, {}).services[0].unavailability, dormancy);
  }
}

/// With two of four nodes down, the backlog grows by 20 requests/s. After 20 s it holds 2 s of
/// work, and retries then keep the service down for the rest of the year. No cut set predicts this.
TEST(RareEventSampling, CapturesOverloadThatPersistsAfterRepair) {
  const SimulatedTopology a = simulate_with_rare_event_sampling(topology_from_yaml(
      with_policy(k_of_n_yaml(4, 1, "capacity: 100/s, failures: {f: {mttf: 2y, mttr: 2min}}",
                              ", workload: {reads: 220/s}"),
                  "active_active, overload: {gives_up_after: 2s, tries_again: 1}")));
  const double double_failures_per_year = 4 * 3 * 0.5 * 0.5 * 120 / kYear_s;
  expect_accurate(a.service().outages_per_year, double_failures_per_year * std::exp(-20.0 / 60),
                  "");
}

/// Replication lag loses 1 write a year on average. Rare failures of both disks lose 12 h of writes
/// each (since the last backup), which averages 20 a year.
TEST(RareEventSampling, FindsRareLargeWriteLossesBehindFrequentSmallOnes) {
  const Topology topology = topology_from_yaml(
      with_policy(k_of_n_yaml(2, 1, "failures: {f: {mttf: 5y, mttr: 1h, destroys_data: true}}",
                              ", workload: {writes: 50/s}"),
                  "primary_replica, detection: perfect, takeover: 10min, replication: {lag: "
                  "100ms}, backup: {every: "
                  "1d, restore: 1h}"));
  const auto system = compile(topology);
  Campaign campaign;
  campaign.runs = kMaxRuns;
  campaign.effort = Effort::thorough;
  campaign.precision = 0.05;
  campaign.precision_measure = "lost_writes_per_year";
  const Estimates estimates =
      estimate(*system, campaign, run_campaign(*system, campaign, {}, &topology));
  expect_accurate(estimates.groups[0].losses->lost_writes_per_year,
                  1 + 2 * 0.2 * 0.2 / 8760 * 50 * 43200, "");
}

/// One failover in 160,000 exceeds the RTO, which is 12 times its mean. No run observes one.
TEST(RareEventSampling, BoundsTheProbabilityOfUnobservedRtoViolations) {
  const SimulatedTopology a = simulate_with_rare_event_sampling(topology_from_yaml(with_policy(
      k_of_n_yaml(2, 1, "failures: {f: {mttf: 10y, mttr: 4min}}", "", "objectives: {rto: 12min}\n"),
      "active_standby, detection: perfect, takeover: exponential(mean=1min)")));
  ASSERT_TRUE(a.outcome.rare_event_summary);
  EXPECT_GT(1.0 - a.estimates.objectives[0].met_probability.low, 0.1 * std::exp(-12.0));
}

/// With two of three nodes down a third of the requests fail, far more in total than in outages.
TEST(RareEventSampling, CountsRequestsThatFailWithoutAnOutage) {
  const SimulatedTopology a = simulate_with_rare_event_sampling(
      topology_from_yaml(k_of_n_yaml(3, 1, "capacity: 100/s, failures: {f: {mttf: 10y, mttr: 2h}}",
                                     ", workload: {reads: 150/s}")));
  expect_accurate(*a.service().failed_requests_per_year,
                  50 * 3 * std::pow(2.0 / 87600, 2) * kYear_s, "");
}

/// With a single repair crew, the birth–death chain gives P(three nodes down) = 60 (λ / μ)³.
TEST(RareEventSampling, AccountsForASharedRepairCrew) {
  const SimulatedTopology a = simulate_with_rare_event_sampling(topology_from_yaml(
      k_of_n_yaml(5, 3, "failures: {f: {mttf: 100000h, mttr: 10h, repair: {crew: ops}}}", "",
                  "crews: {ops: {size: 1}}\n")));
  expect_accurate(a.service().unavailability, 6e-11, "");
}

/// A building fire once in a million years causes half of the downtime.
TEST(RareEventSampling, CapturesARareSpofAmongFrequentFailures) {
  const SimulatedTopology a = simulate_with_rare_event_sampling(topology_from_yaml(
      k_of_n_yaml(2, 1, "domain: hall, failures: {f: {mttf: 1000h, mttr: 6min}}", "",
                  "domains: {hall: {failures: {fire: {mttf: 1000000y, mttr: 87.6h}}}}\n")));
  expect_accurate(a.service().unavailability, 1e-8 + 0.99e-8, "");
}

/// Each node is in maintenance for 1 h a week. Outages are 1 min failures of the other node then.
TEST(RareEventSampling, CapturesFailuresDuringMaintenance) {
  const SimulatedTopology a = simulate_with_rare_event_sampling(topology_from_yaml(
      k_of_n_yaml(2, 1, "failures: {f: {mttf: 100y, time_to_repair: 1min}}", "",
                  "work: {patches: {of: g, when: {every: 1week, day: wed}, takes: 1h}}\n")));
  const double outages = 52 * 2 / (100.0 * 8760);
  expect_accurate(a.service().outages_per_year, outages, "outages");
  expect_accurate(a.service().downtime_per_year_s, 59.5 * outages, "downtime");
}

TEST(RareEventSampling, MatchesTheExactRateOfDataLoss) {
  for (const char* name : {"raid-6", "glusterfs-replica"}) {
    const SimulatedTopology a = simulate_with_rare_event_sampling(load_library_topology(name),
                                                                  DistributionForm::memoryless);
    const ExactGroup exact = solve_exact(*a.system, {}).groups.front();
    expect_accurate(a.estimates.groups.front().losses->data_losses_per_year,
                    *exact.data_losses_per_s * kYear_s, name);
  }
}

/// Most downtime occurs when earlier evictions, days before, have put all pods on one worker.
TEST(RareEventSampling, CapturesPodsConcentratedOnOneHost) {
  Campaign campaign;
  campaign.horizon_s = 20 * 24 * kHour_s;
  const SimulatedTopology a = simulate_with_rare_event_sampling(
      topology_from_yaml("nines: 1\ncomponents:\n  users: {kind: client}\n"
                         "  w-[1..3]: {kind: node, failures: {f: {mttf: 1y, mttr: 2h}}}\n"
                         "  p-[1..3]: {kind: node, runs_on: {hosts: w-*, start: 5min}}\n"
                         "groups: {g: {policy: active_active, members: p-*}}\nservices: {s: {from: "
                         "users, through: g}}\n"),
      DistributionForm::memoryless, campaign);
  ExactSolverOptions request;
  request.horizon_s = campaign.horizon_s;
  expect_accurate(a.service().unavailability,
                  solve_exact(*a.system, request).services[0].horizon->unavailability, "");
}

/// One machine in 100 has a defect with a mean time to failure of 10 years. The rest never fail.
TEST(RareEventSampling, HandlesLifetimesThatMayBeInfinite) {
  const SimulatedTopology a = simulate_with_rare_event_sampling(topology_from_yaml(
      k_of_n_yaml(2, 1, "domain: a, failures: {f: {mttf: 1000y, mttr: 5h}}", "",
                  "domains: {a: {failures: {f: {time_to_failure: mixture(99%=never "
                  "1%=exponential(mean=10y)), mttr: 5h}}}}\n")));
  expect_accurate(a.service().unavailability, 0.01 * -std::expm1(-0.1) * 5.0 / 8760.0, "");
}

/// Two repairs in three take no time. The third must still get its correct weight.
TEST(RareEventSampling, HandlesZeroRepairTimes) {
  const SimulatedTopology a = simulate_with_rare_event_sampling(topology_from_yaml(
      k_of_n_yaml(2, 1, "failures: {f: {mttf: 1000h, time_to_repair: empirical(0s 0s 1h)}}")));
  expect_accurate(a.service().unavailability, std::pow(1.0 / 3001.0, 2), "");
}

/// The most probable cut set of the web shop is removed from the sets that sampling forces.
TEST(RareEventSampling, WarnsOfACutSetMissingFromThePlanWhichSearchFinds) {
  const Topology topology = load_library_topology("web-shop");
  const auto system = compile(topology);
  const std::atomic<bool> not_cancelled{false};
  const RareEventSourceList sources(*system);
  FailureSets all_sets(*system, sources);
  add_structural_cut_sets(topology, *system, Campaign{}, std::atomic<bool>(false), all_sets);
  const CutSet withheld_set = std::max_element(all_sets.all().begin(), all_sets.all().end(),
                                               [&](const auto& a, const auto& b) {
                                                 return all_sets.failure_set_probability(a) <
                                                        all_sets.failure_set_probability(b);
                                               })
                                  ->elements;
  for (std::uint64_t seed = 1; seed <= quick_or_long(2U, 100U); ++seed) {
    FailureSets sets(*system, sources);
    for (const FailureSets::Set& set : all_sets.all()) {
      if (set.elements != withheld_set) sets.add(ImpactIndexer::downtime_index(0), set.elements);
    }
    Campaign campaign;
    campaign.seed = seed;
    const auto worker =
        make_branch_worker(*system, campaign, {}, plan_branches(*system, campaign, sets));
    CampaignOutcome outcome;
    merge_branch_block(outcome, static_cast<RunsSummary&>(
                                    *worker->simulate_block(0, 2000, not_cancelled).summary));
    EXPECT_TRUE(has_unforeseen_cut_sets(estimate(*system, campaign, outcome).services[0])) << seed;
    search_for_failure_sets(*system, sources, seed, not_cancelled, sets);
    EXPECT_TRUE(sets.is_known_set(withheld_set)) << seed;
  }
}

TEST(RareEventSampling, SLOW_IsTheSameOnAnyNumberOfThreads) {
  for (const char* name : {"web-shop", "raid-6"}) {
    const auto summary_bytes = [&](unsigned threads) {
      Campaign campaign;
      campaign.threads = threads;
      return serialize_summary(*simulate_with_rare_event_sampling(load_library_topology(name),
                                                                  DistributionForm::as_written,
                                                                  campaign)
                                    .outcome.rare_event_summary);
    };
    const std::string single_threaded = summary_bytes(1);
    EXPECT_TRUE(single_threaded == summary_bytes(2) && single_threaded == summary_bytes(7)) << name;
  }
}

/// The design has more than nine nines, so plain runs observe no downtime.
TEST(RareEventSampling, EstimatesDowntimeThatPlainRunsMiss) {
  const Topology topology = load_library_topology("three-of-everything");
  const auto system = compile(topology);
  Campaign campaign = default_campaign(topology);
  campaign.effort = Effort::standard;
  const CampaignOutcome outcome = run_campaign(*system, campaign, {}, &topology);
  const ServiceEstimates s = estimate(*system, campaign, outcome).services[0];
  EXPECT_GT(s.rare_event_runs, 0U);
  EXPECT_LT(s.nines.high - s.nines.low, 0.1);
  EXPECT_EQ(s.downtime_by_cut_set.front().causes.size(), 3U);
  campaign.effort = Effort::plain_runs;
  EXPECT_TRUE(estimate(*system, campaign, run_campaign(*system, campaign, {}, &topology))
                  .services[0]
                  .no_downtime_seen);
}

}  // namespace
}  // namespace nines::test::rare_events_test
