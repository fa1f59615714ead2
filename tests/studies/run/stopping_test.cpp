// What is stopped keeps what it has, and stops soon.
#include <atomic>
#include <chrono>
#include <ctime>
#include <thread>

#include <gtest/gtest.h>

#include "engine/base/interrupted.hpp"
#include "engine/solve/interval_laws.hpp"
#include "models/measures/summary_bytes.hpp"
#include "studies/estimate/campaign.hpp"
#include "studies/exact/exact.hpp"
#include "studies/run/run_campaign.hpp"
#include "tests/support.hpp"

namespace nines::test::stopping_test {
namespace {

/// A run of a year has some 3,000 failures, takeovers and returns.
constexpr const char* kBusyPair =
    "nines: 1\ncomponents:\n  users: {kind: client}\n"
    "  a-[1..2]: {kind: node, failures: {f: {mttf: 5h, mttr: 1h}}}\n"
    "groups: {g: {policy: active_standby, members: a-*, detection: perfect, takeover: 5s}}\n"
    "services: {s: {from: users, through: g}}\n";

/// Of a block that was cancelled the runs that had ended count: as if no more had been asked for.
TEST(Stopping, KeepsTheRunsOfABlockThatIsBrokenOff) {
  const auto system = compile(topology_of(kBusyPair));
  Campaign campaign;
  const WarmUp none = prepare(*system, campaign);
  std::atomic<bool> cancelled = false;
  std::thread later([&] {
    std::this_thread::sleep_for(std::chrono::milliseconds(250));
    cancelled = true;
  });
  const SimulatedBlock broken_off =
      make_worker(*system, campaign, none)->block(0, 1'000'000, cancelled);
  later.join();
  ASSERT_NE(broken_off.summary, nullptr);
  ASSERT_GT(broken_off.runs, 0u);
  ASSERT_LT(broken_off.runs, 1'000'000u);
  const std::atomic<bool> never = false;
  const SimulatedBlock whole =
      make_worker(*system, campaign, none)->block(0, broken_off.runs, never);
  EXPECT_EQ(to_bytes(static_cast<const RunsSummary&>(*broken_off.summary)),
            to_bytes(static_cast<const RunsSummary&>(*whole.summary)));
}

/// The search for the end of the transient takes part of the time, not thirty times as much.
TEST(Stopping, CountsTheSearchForTheSteadyState) {
  const auto system =
      compile(*load_topology_file(library_path("weekly-releases")).topology, Laws::memoryless);
  Campaign campaign;
  campaign.runs = kMostRuns;
  campaign.threads = 1;
  campaign.steady_state = true;
  campaign.time_limit_s = 0.4;
  const std::clock_t begun = std::clock();  // of this process: a busy machine does not matter
  const Outcome outcome = run_campaign(*system, campaign);
  const double spent_s = static_cast<double>(std::clock() - begun) / CLOCKS_PER_SEC;
  EXPECT_EQ(outcome.stopped_by, StoppedBy::time);
  EXPECT_GT(outcome.summary.runs, 0u);
  EXPECT_LT(spent_s, 0.8);
}

TEST(Stopping, KeepsTheLongRunOfAChain) {
  const auto system = compile(topology_of(kBusyPair), Laws::memoryless);
  std::atomic<bool> stopped = false;
  ExactQuestion question;
  question.horizon_s = kYear_s;
  question.interrupted = &stopped;
  question.progress = [&](const std::string& what, std::optional<double>) {
    stopped = stopped || what == "the horizon";
  };
  const Exact exact = solve(*system, question);
  EXPECT_TRUE(exact.stopped);
  EXPECT_GT(exact.services[0].unavailability, 0.0);
  EXPECT_FALSE(exact.services[0].horizon);
}

TEST(Stopping, EndsLawsOverAnInterval) {
  MarkovChain chain;
  chain.out.begin = {0, 1, 2};
  chain.out.other = {1, 0};
  chain.out.rate = {1.0, 1.0};
  chain.initial = {{0, 1.0}};
  const std::atomic<bool> stopped = true;
  EXPECT_THROW(law_of_entries(chain, {0, 1}, 100.0, 5, &stopped), Interrupted);
  EXPECT_THROW(law_of_time(chain, {0, 1}, 100.0, {1.0}, &stopped), Interrupted);
}

}  // namespace
}  // namespace nines::test::stopping_test
