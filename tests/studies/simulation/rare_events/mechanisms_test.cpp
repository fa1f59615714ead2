// Tests that rare-event sampling finds the same downtime and losses as plain Monte Carlo, for every
// mechanism. Failures are frequent in the snapshot topologies, so plain runs are accurate.
#include <cmath>

#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/rare_events/estimates/branch_summary.hpp"
#include "studies/simulation/rare_events/sampling/branches.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "studies/simulation/run/stopping.hpp"
#include "tests/studies/recorded_topologies.hpp"
#include "tests/support/support.hpp"

namespace nines::test::mechanisms_test {
namespace {

BivariateRunSums sums_of_ones(std::uint64_t count) {
  BivariateRunSums sums;
  sums.x = sums.xx = static_cast<double>(count);
  return sums;
}

/// Compares two summaries with the same number of runs, skipping totals with too few effective
/// samples. Adds the number of totals to `compared`, and returns those that differ.
std::string differing_totals(const RunsSummary& plain, RunsSummary branches, int& compared) {
  std::string differences;
  const auto runs = static_cast<double>(plain.runs);
  const auto expect_close = [&](const BivariateRunSums& a, const BivariateRunSums& b,
                                const std::string& label, double extra_tolerance = 0.0) {
    if (std::max(effective_sample_size(a), effective_sample_size(b)) < 50 ||
        effective_sample_size(a) < 20)
      return;
    ++compared;
    const double variance = std::max(0.0, a.xx + b.xx - (a.x * a.x + b.x * b.x) / runs);
    // The sample variance of nearly identical runs misses a rare outlier, so allow one run's mean.
    if (!(std::abs(a.x - b.x) <= 5.0 * std::sqrt(variance) + a.x / runs + extra_tolerance))
      differences += fmt::format("{} in {} runs: {} and {}\n", label, runs, a.x, b.x);
  };
  for (std::size_t s = 0; s < plain.services.size(); ++s) {
    const ServiceSummary& a = plain.services[s];
    ServiceSummary& b = branches.services[s];
    expect_close(a.downtime_and_outage_sums, b.downtime_and_outage_sums, "downtime");
    expect_close(a.outage_counts, b.outage_counts, "outages");
    expect_close(a.failed_requests, b.failed_requests, "failed requests");
    expect_close(sums_of_ones(a.runs_with_outage), b.extra_measure_sums[kFirstOutagesKey][0],
                 "runs with an outage");
    for (const auto& [cause_id, sums] : a.downtime_by_cause) {
      // Plain runs may have observed only the short outages of a cause.
      expect_close(sums, b.downtime_by_cause[cause_id],
                   fmt::format("downtime of cause {} of service {}", cause_id, s),
                   sums.x < b.downtime_by_cause[cause_id].x ? 3 * kHour_s : 0.0);
    }
    const std::string service_hours_key(kAvailabilityInServiceHours.key);
    if (a.extra_measure_sums.contains(service_hours_key)) {
      expect_close(a.extra_measure_sums.at(service_hours_key).at(0),
                   b.extra_measure_sums[service_hours_key][0], "in hours");
    }
  }
  for (std::size_t g = 0; g < plain.groups.size(); ++g) {
    expect_close(plain.groups[g].lost_writes, branches.groups[g].lost_writes, "lost writes");
    expect_close(plain.groups[g].write_loss_events, branches.groups[g].write_loss_events, "losses");
    expect_close(plain.groups[g].total_data_losses, branches.groups[g].total_data_losses,
                 "data losses");
  }
  auto& violations = branches.services.front().extra_measure_sums[kFirstViolationsKey];
  expect_close(sums_of_ones(plain.runs_missing_availability_slo), violations[0],
               "missed availability");
  expect_close(sums_of_ones(plain.runs_missing_rto), violations[1], "missed rto");
  expect_close(sums_of_ones(plain.runs_missing_rpo_writes), violations[2], "missed rpo");
  expect_close(sums_of_ones(plain.runs_missing_rpo_time), violations[3], "missed rpo_time");
  return differences;
}

TEST(RareEventSampling, SLOW_MatchesPlainRunsForEveryMechanism) {
  const std::vector<std::string> texts = regression_topology_yamls();
  const std::atomic<bool> not_cancelled{false};
  int compared = 0;
  for (std::size_t i = 0; i < texts.size(); i += quick_or_long(5U, 1U)) {
    SCOPED_TRACE(texts[i].substr(0, texts[i].find('\n')));
    const Topology topology = topology_from_yaml(texts[i]);
    const auto system = compile(topology);
    Campaign campaign = default_campaign(topology);
    campaign.horizon_s = 8 * 24 * kHour_s;
    campaign.measure_options.objectives.defaults.availability = 0.995;
    campaign.measure_options.objectives.defaults.rto_s = kHour_s;
    campaign.measure_options.objectives.rpo_writes = 100.0;
    campaign.measure_options.objectives.rpo_s = 60.0;
    const auto plan = plan_branches(*system, campaign, {}, &topology, not_cancelled);
    if (!plan) continue;
    const auto worker = make_branch_worker(*system, campaign, {}, plan);
    RunsSummary branches;
    // One run can have a weight of several hundred, so fewer runs would understate the variance.
    const auto has_enough_runs = [&] {
      return branches.event_count >=
             (branches.runs < 640 ? 1'000'000U : quick_or_long(100'000U, 1'000'000U));
    };
    const auto compare_after = [&](const auto& is_done) {
      while (!is_done()) {
        const auto run = static_cast<std::uint32_t>(branches.runs);
        branches.merge(static_cast<RunsSummary&>(
            *worker->simulate_block(run, kRunsPerBlock, not_cancelled).summary));
      }
      Campaign plain = campaign;
      plain.runs = branches.runs;
      plain.seed = 2;
      return differing_totals(run_campaign(*system, plain).summary, branches, compared);
    };
    if (compare_after(has_enough_runs).empty()) continue;
    // A small sample can miss the runs with large weights. A real bias grows clearer with more
    // runs.
    const std::uint64_t many_runs = 160 * branches.runs;
    EXPECT_EQ(compare_after([&] { return branches.runs >= many_runs; }), "");
  }
  EXPECT_GT(compared, 500);
}

}  // namespace
}  // namespace nines::test::mechanisms_test
