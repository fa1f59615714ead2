// Tests that cancelled or time-limited computations stop promptly and keep their partial results.
#include <atomic>
#include <chrono>
#include <ctime>
#include <thread>

#include <gtest/gtest.h>

#include "engine/base/interrupted.hpp"
#include "engine/solve/interval_distributions.hpp"
#include "models/measures/summary_bytes.hpp"
#include "studies/simulation/estimate/campaign.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/support/support.hpp"

namespace nines::test::stopping_test {
namespace {

/// A one-year run of this topology has about 3,000 failures, with their failovers and repairs.
constexpr const char* kFrequentlyFailingPairYaml =
    "nines: 1\ncomponents:\n  users: {kind: client}\n"
    "  a-[1..2]: {kind: node, failures: {f: {mttf: 5h, mttr: 1h}}}\n"
    "groups: {g: {policy: active_standby, members: a-*, detection: perfect, takeover: 5s}}\n"
    "services: {s: {from: users, through: g}}\n";

/// A block of runs that is cancelled after n runs has the same summary as a complete block of n.
TEST(Stopping, CancelledBlockKeepsItsFinishedRuns) {
  const auto system = compile(topology_from_yaml(kFrequentlyFailingPairYaml));
  Campaign campaign;
  const WarmUp no_warm_up = check_campaign_and_find_warm_up(*system, campaign);
  std::atomic<bool> cancelled = false;
  std::thread canceller([&] {
    for (const std::clock_t start = std::clock(); std::clock() - start < CLOCKS_PER_SEC / 4;)
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    cancelled = true;
  });
  const SimulatedBlock partial =
      make_plain_run_worker(*system, campaign, no_warm_up)->simulate_block(0, 1'000'000, cancelled);
  canceller.join();
  ASSERT_NE(partial.summary, nullptr);
  ASSERT_GT(partial.finished_run_count, 0u);
  ASSERT_LT(partial.finished_run_count, 1'000'000u);
  const std::atomic<bool> not_cancelled = false;
  const SimulatedBlock complete =
      make_plain_run_worker(*system, campaign, no_warm_up)
          ->simulate_block(0, partial.finished_run_count, not_cancelled);
  EXPECT_EQ(serialize_summary(static_cast<const RunsSummary&>(*partial.summary)),
            serialize_summary(static_cast<const RunsSummary&>(*complete.summary)));
}

/// The search for the end of the warm-up period must respect the time limit.
TEST(Stopping, CLOCK_TimeLimitAppliesToWarmUpDetection) {
  const auto system =
      compile(*load_topology_file(library_topology_path("weekly-releases")).topology,
              DistributionForm::memoryless);
  Campaign campaign;
  campaign.runs = kMaxRuns;
  campaign.threads = 1;
  campaign.steady_state = true;
  campaign.time_limit_s = 0.4;
  const std::clock_t start = std::clock();  // CPU time, so machine load does not matter
  const CampaignOutcome outcome = run_campaign(*system, campaign);
  const double spent_s = static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
  EXPECT_EQ(outcome.stop_reason, StopReason::time_limit);
  EXPECT_GT(outcome.summary.runs, 0u);
  EXPECT_LT(spent_s, 0.8);
}

TEST(Stopping, InterruptedSolverKeepsTheSteadyState) {
  const auto system =
      compile(topology_from_yaml(kFrequentlyFailingPairYaml), DistributionForm::memoryless);
  std::atomic<bool> interrupted = false;
  ExactSolverOptions request;
  request.horizon_s = kYear_s;
  request.interrupted = &interrupted;
  request.on_progress = [&](const std::string& stage, std::optional<double>) {
    interrupted = interrupted || stage == "solving over the horizon";
  };
  const ExactSolution exact = solve_exact(*system, request);
  EXPECT_TRUE(exact.was_interrupted);
  EXPECT_GT(exact.services[0].unavailability, 0.0);
  EXPECT_FALSE(exact.services[0].horizon);
}

TEST(Stopping, MarkovOutageCountAndDowntimeDistributionsCanBeInterrupted) {
  MarkovChain chain;
  chain.outgoing_rates.row_start = {0, 1, 2};
  chain.outgoing_rates.column = {1, 0};
  chain.outgoing_rates.rate = {1.0, 1.0};
  chain.initial_probabilities = {{0, 1.0}};
  const std::atomic<bool> interrupted = true;
  EXPECT_THROW(entry_count_distribution(chain, {0, 1}, 100.0, 5, &interrupted), Interrupted);
  EXPECT_THROW(occupation_time_cdf(chain, {0, 1}, 100.0, {1.0}, &interrupted), Interrupted);
}

}  // namespace
}  // namespace nines::test::stopping_test
