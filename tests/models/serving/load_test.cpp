// Tests the load model: response times against closed forms, throughput and downtime attribution.
#include <cmath>
#include <limits>
#include <map>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/random/response.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/support/enumeration.hpp"

namespace nines::test::load_test {
namespace {

// ---- Queues ----------------------------------------------------------------------------------

/// Returns Erlang's C formula, computed in its textbook form as sums of powers over factorials.
double erlang_c(int servers, double load) {
  double sum = 0.0;
  double term = 1.0;
  for (int n = 0; n < servers; ++n) {
    sum += term;
    term *= load / (n + 1);
  }
  const double last = term * servers / (servers - load);
  return last / (sum + last);
}

/// Returns P(response time > t) for a first-come, first-served M/M/c queue (Gross, Harris,
/// "Fundamentals of Queueing Theory", 1998, section 2.3).
double mmc_response_survival(int servers, double arrivals, double rate, double t) {
  const double load = arrivals / rate;
  const double c = erlang_c(servers, load);
  const double gap = servers - 1 - load;
  const double more = std::fabs(gap) < 1e-9 ? rate * t : -std::expm1(-rate * gap * t) / gap;
  return std::exp(-rate * t) * (1.0 + c * more);
}

TEST(MmcQueues, ResponseTimesMatchClosedForms) {
  for (const int servers : {1, 2, 4, 16, 50}) {
    for (const double utilisation : {0.05, 0.3, 0.6, 0.8, 0.9, 0.99}) {
      const double rate = 20.0;  // requests/s of one server
      const double capacity = rate * servers;
      const MmcQueue queue(utilisation * capacity, capacity, servers);
      const double c = erlang_c(servers, utilisation * servers);
      EXPECT_NEAR(queue.wait_probability, c, 1e-12 + 1e-10 * c) << servers << " " << utilisation;
      const double mean_s = c / (capacity * (1 - utilisation)) + 1 / rate;
      EXPECT_NEAR(queue.mean_response_s(), mean_s, 1e-12 * mean_s);
      ResponseTimeDistribution distribution;
      distribution.stages.push_back({{{1.0, true, queue}}});
      for (const double multiple : {0.1, 0.5, 1.0, 2.0, 5.0}) {
        const double t = multiple * mean_s;
        EXPECT_NEAR(distribution.survival(t),
                    mmc_response_survival(servers, queue.arrivals_per_s, rate, t), 2e-7)
            << servers << " servers at " << utilisation << ", t " << t;
      }
    }
  }
}

TEST(MmcQueues, InSeriesHaveTheDistributionOfTheSum) {
  // Two M/M/1 queues: hypoexponential with rates 10 and 4.
  ResponseTimeDistribution distribution;
  distribution.stages.push_back({{{1.0, true, MmcQueue(90.0, 100.0, 1)}}});
  distribution.stages.push_back({{{1.0, true, MmcQueue(46.0, 50.0, 1)}}});
  distribution.network_latency_s = 0.02;
  EXPECT_NEAR(distribution.mean_s(), 0.1 + 0.25 + 0.02, 1e-12);
  for (const double t : {0.05, 0.2, 0.5, 1.0, 2.0}) {
    const double exact = (10 * std::exp(-4 * t) - 4 * std::exp(-10 * t)) / 6;
    EXPECT_NEAR(distribution.survival(t + 0.02), exact, 2e-7) << t;
  }
  EXPECT_EQ(distribution.survival(0.01), 1.0);
}

TEST(MmcQueues, StageWithoutServiceTimeAddsNoDelay) {
  ResponseTimeDistribution distribution;
  distribution.stages.push_back({{{1.0, false, {}}}});
  distribution.network_latency_s = 0.004;
  EXPECT_EQ(distribution.mean_s(), 0.004);
  EXPECT_EQ(distribution.survival(0.003), 1.0);
  EXPECT_EQ(distribution.survival(0.005), 0.0);
}

std::string single_server_yaml(double load, int maxconn) {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n"
         "  n: {kind: node, capacity: 200/s, maxconn: " +
         std::to_string(maxconn) +
         "}\ngroups: {g: {policy: active_active, members: n}}\n"
         "services: {s: {from: users, through: g, workload: {reads: " +
         std::to_string(load) + "/s}}}\n";
}

TEST(ResponseTime, OfASingleServerMatchesItsMmcQueue) {
  for (const int maxconn : {1, 8}) {
    for (const double load : {20.0, 100.0, 180.0, 198.0}) {
      const SimulatedTopology result =
          run_topology(single_server_yaml(load, maxconn), fixed_runs(1e5, 20));
      const double rate = 200.0 / maxconn;
      const double c = erlang_c(maxconn, load / rate);
      const double mean_s = c / (200.0 - load) + 1 / rate;
      EXPECT_NEAR(result.service().response_time_s->value, mean_s, 1e-9 * mean_s);
      for (const auto& [p, quantile] :
           {std::pair{0.5, result.service().response_quantiles_s->p50},
            std::pair{0.95, result.service().response_quantiles_s->p95},
            std::pair{0.99, result.service().response_quantiles_s->p99}}) {
        EXPECT_NEAR(mmc_response_survival(maxconn, load, rate, quantile.value), 1 - p, 1e-6);
      }
      EXPECT_EQ(result.service().saturated_per_year_s->value, 0.0);
    }
  }
}

TEST(ResponseTime, IsReportedAsSaturationUnderOverload) {
  for (const double load : {200.0, 300.0}) {
    const SimulatedTopology result = run_topology(single_server_yaml(load, 1), fixed_runs(1e5, 20));
    EXPECT_FALSE(result.service().response_time_s);
    EXPECT_NEAR(result.service().saturated_per_year_s->value, kYear_s, 1e-3);
    EXPECT_NEAR(result.service().request_availability->value, 200.0 / load, 1e-9);
  }
}

TEST(ResponseTime, IsAMixtureOverSystemStates) {
  // Two servers of 100/s share 60 requests/s, and each is down 10 % of the time. The response time
  // is a mixture of the state with both up and the states with one up.
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n-[1..2]: {kind: node, capacity: 100/s, failures: {f: {mttf: 9d, mttr: 1d}}}\n"
      "groups: {g: {policy: active_active, members: n-*}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 60/s}}}\n",
      one_year_steady_state_campaign(3000));
  // Weights: 0.81 with both up (30/s each), and 0.18 with one up (60/s).
  const double both_up_share = 0.81 / 0.99;
  const double mean_s = both_up_share / 70 + (1 - both_up_share) / 40;
  expect_agrees(*result.service().response_time_s, mean_s, "mean response");
  const double p95_s = result.service().response_quantiles_s->p95.value;
  const double half_width_s = 0.5 * (result.service().response_quantiles_s->p95.high -
                                     result.service().response_quantiles_s->p95.low);
  EXPECT_LT(half_width_s, 0.02 * p95_s);
  // Find the 95th percentile of the mixture of two exponentials by bisection.
  double low = 0.0;
  double high = 1.0;
  for (int i = 0; i < 100; ++i) {
    const double t = 0.5 * (low + high);
    (both_up_share * std::exp(-70 * t) + (1 - both_up_share) * std::exp(-40 * t) > 0.05 ? low
                                                                                        : high) = t;
  }
  EXPECT_NEAR(p95_s, low, 2.5 * half_width_s);
}

// ---- Throughput ---------------------------------------------------------------------------------

struct HealthySystem {
  std::unique_ptr<System> system;
  /// Returns the throughput and response time of `service` with all components up.
  ServiceStateMetrics service_metrics(const std::string& service) const {
    const WhatIfState state(*system->model);
    for (const CompiledService& s : system->services) {
      if (s.name != service) continue;
      return ServiceStateMetrics::read(state.numeric_outputs(s.metrics_source).data() +
                                       s.metrics_offset);
    }
    return {};
  }
};

HealthySystem healthy_system(const std::string& components, const std::string& groups,
                             const std::string& services, const std::string& links = "") {
  return {
      compile(topology_from_yaml("nines: 1\ncomponents:\n  users: {kind: client}\n" + components +
                                 links + "groups:\n" + groups + "services:\n" + services))};
}

TEST(Throughput, CapsEachMembersShareAtItsCapacity) {
  // Each of three members gets 100/s, and they serve 40, 100 and 100; not min(300, 340) in total.
  const HealthySystem healthy = healthy_system(
      "  a: {kind: node, capacity: 40/s}\n  b: {kind: node, capacity: 100/s}\n"
      "  c: {kind: node, capacity: 200/s}\n",
      "  g: {policy: active_active, members: [a, b, c]}\n",
      "  s: {from: users, through: g, workload: {reads: 300/s}}\n");
  EXPECT_DOUBLE_EQ(healthy.service_metrics("s").served_per_s, 240.0);
  EXPECT_TRUE(
      std::isinf(healthy.service_metrics("s").mean_response_s));  // a's queue grows without bound
}

TEST(Throughput, OfASharedMemberIsSplitInProportionToLoad) {
  const HealthySystem healthy = healthy_system(
      "  a: {kind: node, capacity: 90/s}\n",
      "  g: {policy: active_active, members: a}\n  h: {policy: active_active, members: a}\n",
      "  s: {from: users, through: g, workload: {reads: 60/s}}\n"
      "  t: {from: users, through: h, workload: {reads: 120/s}}\n");
  EXPECT_DOUBLE_EQ(healthy.service_metrics("s").served_per_s, 30.0);
  EXPECT_DOUBLE_EQ(healthy.service_metrics("t").served_per_s, 60.0);
}

TEST(Throughput, ConvergesWhenChainsShareMembersInOppositeOrder) {
  // s passes a then b; t passes b then a. Node a gets 80/s from s plus what b lets through from t.
  // By symmetry each node's load is x = 80 + 80 r, with served fraction r = min(1, 100 / x).
  const HealthySystem healthy = healthy_system(
      "  a: {kind: node, capacity: 100/s}\n  b: {kind: node, capacity: 100/s}\n",
      "  g: {policy: active_active, members: a}\n  h: {policy: active_active, members: b}\n",
      "  s: {from: users, through: [g, h], workload: {reads: 80/s}}\n"
      "  t: {from: users, through: [h, g], workload: {reads: 80/s}}\n");
  // x² = 80 x + 8000, so x = 40 + sqrt(1600 + 8000). Each service's throughput is 80 r².
  const double x = 40.0 + std::sqrt(9600.0);
  const double r = 100.0 / x;
  EXPECT_NEAR(healthy.service_metrics("s").served_per_s, 80.0 * r * r, 1e-6);
  EXPECT_NEAR(healthy.service_metrics("t").served_per_s, 80.0 * r * r, 1e-6);
}

TEST(Throughput, MultipliesOverAllBranchesAndSplitsOverAnyBranches) {
  // `all`: a request must pass both branches, which serve 80 % and 50 % of the 100/s.
  const std::string nodes =
      "  w: {kind: node}\n  a: {kind: node, capacity: 80/s}\n  b: {kind: node, capacity: 50/s}\n";
  const std::string groups =
      "  g: {policy: active_active, members: w}\n  a-tier: {policy: active_active, members: a}\n"
      "  b-tier: {policy: active_active, members: b}\n";
  const HealthySystem all =
      healthy_system(nodes, groups,
                     "  s: {from: users, through: [g, {all: [a-tier, b-tier]}], "
                     "workload: {reads: 100/s}}\n");
  EXPECT_DOUBLE_EQ(all.service_metrics("s").served_per_s, 40.0);
  // `any`: each branch gets half of the load, which is within its capacity.
  const HealthySystem any =
      healthy_system(nodes, groups,
                     "  s: {from: users, through: [g, {any: [a-tier, b-tier]}], "
                     "workload: {reads: 100/s}}\n");
  EXPECT_DOUBLE_EQ(any.service_metrics("s").served_per_s, 100.0);
}

TEST(Throughput, NestedGroupsSplitLoadAmongSubgroupsFirst) {
  // Each subgroup gets 60/s: 60 on the single member (which serves 50), and 30 + 30 on the pair.
  const HealthySystem healthy = healthy_system(
      "  a: {kind: node, capacity: 50/s}\n  b-[1..2]: {kind: node, capacity: 50/s}\n",
      "  one: {policy: active_active, members: a}\n  two: {policy: active_active, members: b-*}\n"
      "  both: {policy: active_active, members: [one, two]}\n",
      "  s: {from: users, through: both, workload: {reads: 120/s}}\n");
  EXPECT_DOUBLE_EQ(healthy.service_metrics("s").served_per_s, 110.0);
}

TEST(RequestClasses, ReadsAndWritesHaveSeparatePathsAndResults) {
  // Writes need the primary alone; reads may go to either. Both load the primary.
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  db-1: {kind: node, capacity: 100/s, failures: {f: {mttf: 9d, mttr: 1d}}}\n"
      "  db-2: {kind: node, capacity: 100/s, failures: {f: {mttf: 9d, mttr: 1d}}}\n"
      "groups:\n  any-db: {policy: active_active, members: db-*}\n"
      "  primary: {policy: active_active, members: db-1}\n"
      "services:\n  s: {from: users, reads: any-db, writes: primary, "
      "workload: {reads: 60/s, writes: 20/s}}\n";
  const SimulatedTopology result = run_topology(text, one_year_steady_state_campaign(5000));
  ASSERT_EQ(result.estimates.services.size(), 3u);
  EXPECT_EQ(result.estimates.services[1].name, "s/reads");
  EXPECT_EQ(result.estimates.services[2].name, "s/writes");
  expect_agrees(result.service(0).availability, 0.9, "whole: writes fail first", true);
  expect_agrees(result.service(1).availability, 0.99, "reads", true);
  expect_agrees(result.service(2).availability, 0.9, "writes", true);
  // With both up, the primary gets 30 reads/s and 20 writes/s.
  const HealthySystem healthy{compile(topology_from_yaml(text))};
  EXPECT_NEAR(healthy.service_metrics("s/writes").mean_response_s, 1.0 / 50, 1e-12);
  EXPECT_NEAR(healthy.service_metrics("s/reads").mean_response_s, 0.5 / 50 + 0.5 / 70, 1e-12);
}

TEST(Latency, IsTheRoundTripOnTheShortestPath) {
  const HealthySystem healthy = healthy_system(
      "  sw: {kind: switch, latency: 1ms}\n  far: {kind: wan, latency: 40ms}\n  w: {kind: node}\n"
      "  d: {kind: node}\n",
      "  g: {policy: active_active, members: w}\n  h: {policy: active_active, members: d}\n",
      "  s: {from: users, through: [g, h], workload: {reads: 1/s}}\n",
      "links:\n  u: {between: [users, sw], latency: 2ms}\n  l-w: {between: [sw, w], latency: 3ms}\n"
      "  l-d: {between: [sw, d], latency: 4ms}\n  x: {between: [w, far]}\n"
      "  y: {between: [far, d]}\n");
  // One way: 2 + 1 + 3 ms to the web server, then 3 + 1 + 4 ms to the database.
  EXPECT_NEAR(healthy.service_metrics("s").mean_response_s, 2 * 0.014, 1e-12);
}

TEST(RequestClasses, ReadsCountAsServedWhileWritesAreDown) {
  // All reads and 90 % of writes are served: 99 % of requests, although availability is 90 %.
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  web: {kind: node}\n"
      "  db: {kind: node, failures: {f: {mttf: 9d, mttr: 1d}}}\n"
      "groups:\n  g: {policy: active_active, members: web}\n"
      "  d: {policy: active_active, members: db}\n"
      "services: {s: {from: users, reads: g, writes: d, workload: {reads: 90/s, writes: 10/s}}}\n",
      one_year_steady_state_campaign(4000));
  expect_agrees(result.service().availability, 0.9, "available", true);
  expect_agrees(*result.service().request_availability, 0.99, "requests", true);
}

TEST(Quantiles, HaveAnUnboundedConfidenceIntervalAfterOneRun) {
  const SimulatedTopology result = run_topology(single_server_yaml(100, 1), fixed_runs(kYear_s, 1));
  EXPECT_EQ(result.service().response_quantiles_s->p95.low, 0.0);
  EXPECT_TRUE(std::isinf(result.service().response_quantiles_s->p95.high));
}

TEST(UntilFirstOutage, IsRejectedIfTheLoadProfileNeverCausesAnOutage) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n: {kind: node, capacity: 100/s}\n"
      "groups: {g: {policy: active_active, members: n}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 50/s}, serves_at_least: 90 %, "
      "profile: {noon: {hours: 12:00-13:00, load: ";
  Campaign campaign = fixed_runs(std::numeric_limits<double>::infinity(), 10);
  campaign.measure_options.until_first_outage = true;
  EXPECT_THROW(run_topology(text + "190 %}}}}\n", campaign), std::invalid_argument);
  const SimulatedTopology result = run_topology(text + "300 %}}}}\n", campaign);
  EXPECT_NEAR(result.service().time_to_first_outage_s->value, 12 * kHour_s, 1e-6);
}

TEST(MinServedShare, ServiceIsDownBelowTheThreshold) {
  // With one of four servers down 75 % is served: down at a threshold of 80 %, degraded at 70 %.
  const auto simulate_with = [](const std::string& threshold) {
    return run_topology(
        "nines: 1\ncomponents:\n  users: {kind: client}\n"
        "  n-[1..4]: {kind: node, capacity: 25/s, failures: {f: {mttf: 99h, mttr: 1h}}}\n"
        "groups: {g: {policy: active_active, members: n-*}}\n"
        "services: {s: {from: users, through: g, workload: {reads: 100/s}, serves_at_least: " +
            threshold + "}}\n",
        one_year_steady_state_campaign(4000));
  };
  const double all_up = std::pow(0.99, 4);
  expect_agrees(simulate_with("80 %").service().unavailability, 1 - all_up, "80 %");
  const double three_up = 4 * std::pow(0.99, 3) * 0.01;
  const SimulatedTopology low_threshold = simulate_with("70 %");
  expect_agrees(low_threshold.service().unavailability, 1 - all_up - three_up, "70 %");
  expect_agrees(*low_threshold.service().degraded_per_year_s, three_up * kYear_s, "degraded");
}

TEST(DowntimeBreakdown, OutageTriggeredByLoadIsAttributedToTheProfile) {
  // One server of two is enough at night and not by day.
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n-[1..2]: {kind: node, capacity: 60/s, failures: {f: {mttf: 30d, mttr: 3d}}}\n"
      "groups: {g: {policy: active_active, members: n-*}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 100/s}, serves_at_least: 90 %, "
      "profile: {night: {hours: 20:00-08:00, load: 50 %}}}}\n",
      fixed_runs(kYear_s, 500));
  bool profile_is_a_cause = false;
  for (const CauseShare& share : result.service().downtime_by_cause) {
    profile_is_a_cause = profile_is_a_cause || key_of(share.causes[0]) == "s/load profile";
  }
  EXPECT_TRUE(profile_is_a_cause);
  // The cut set names a server, even if the load profile triggered the outage.
  ASSERT_FALSE(result.service().downtime_by_cut_set.empty());
  EXPECT_TRUE(key_of(result.service().downtime_by_cut_set[0].causes[0]).starts_with("n-"));
}

TEST(DowntimeBreakdown, CutSetsChangeWithTheLoadDuringAnOutage) {
  // Both servers are down from 06:00 to 18:00. Until noon one server suffices, so the cut set is
  // {a, b}. After noon both are needed, so the cut sets {a} and {b} share the downtime.
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  a: {kind: node, capacity: 100/s, failures: {f: {time_to_failure: 6h, time_to_repair: "
      "12h}}}\n"
      "  b: {kind: node, capacity: 100/s, failures: {f: {time_to_failure: 6h, time_to_repair: "
      "12h}}}\n"
      "groups: {g: {policy: active_active, members: [a, b]}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 100/s}, serves_at_least: 90 %, "
      "profile: {late: {hours: 12:00-24:00, load: 180 %}}}}\n",
      fixed_runs(86400, 2));
  std::map<std::vector<std::string>, double> by_cut_set;
  for (const CauseShare& share : result.service().downtime_by_cut_set)
    by_cut_set[keys_of(share.causes)] = share.share.value;
  ASSERT_EQ(by_cut_set.size(), 3u);
  EXPECT_NEAR((by_cut_set[{"a", "b"}]), 0.5, 1e-9);
  for (const char* const name : {"a", "b"}) EXPECT_NEAR(by_cut_set[{name}], 0.25, 1e-9);
}

TEST(DowntimeBreakdown, CutSetNamesTheRestoreOfAGroupOrServiceDependency) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  web: {kind: node}\n"
      "  disk-[1..2]: {kind: volume, failures: {f: {mttf: 20d, time_to_repair: 0s, destroys_data: "
      "true}}}\n"
      "groups:\n  g: {policy: active_active, members: web";
  const std::string rest =
      "  array: {policy: raid, level: 1, members: disk-*, rebuild: 2d, restore: 1d}\n"
      "services: {s: {from: users, through: g";
  for (const auto& [group_suffix, service_suffix] :
       {std::pair{", needs: array}\n", "}}\n"}, std::pair{"}\n", ", needs: array}}\n"}}) {
    const SimulatedTopology result =
        run_topology(fmt::format("{}{}{}{}", text, group_suffix, rest, service_suffix),
                     fixed_runs(kYear_s, 100));
    ASSERT_FALSE(result.service().downtime_by_cut_set.empty());
    EXPECT_EQ(keys_of(result.service().downtime_by_cut_set[0].causes),
              std::vector<std::string>{"array: restore"});
  }
}

}  // namespace
}  // namespace nines::test::load_test
