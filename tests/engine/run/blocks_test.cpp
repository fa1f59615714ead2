// Tests `run_blocks`: results do not depend on the thread count, and simulations stop cleanly.
#include <chrono>
#include <stdexcept>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include "engine/base/hash.hpp"
#include "engine/run/blocks.hpp"

namespace nines::blocks_test {
namespace {

struct RunIndexList final : BlockSummary {
  std::vector<std::uint32_t> runs;
};

class RunIndexWorker final : public BlockWorker {
 public:
  SimulatedBlock simulate_block(std::uint32_t first, std::uint32_t count,
                                const std::atomic<bool>& cancelled) override {
    // Sleep for a varying time, so that blocks finish out of order.
    std::this_thread::sleep_for(std::chrono::microseconds(hash_mix(first) % 800));
    if (cancelled.load()) return {};
    auto numbers = std::make_unique<RunIndexList>();
    for (std::uint32_t i = 0; i < count; ++i) numbers->runs.push_back(first + i);
    return {std::move(numbers), count};
  }
};

std::vector<std::uint32_t> collect_merged_run_indices(
    RunBlocksOptions options, RunBlocksResult& outcome,
    const std::function<bool(std::uint64_t)>& should_stop = {}) {
  std::vector<std::uint32_t> merged_runs;
  outcome = run_blocks(
      options, [] { return std::make_unique<RunIndexWorker>(); },
      [&](const BlockSummary& s, std::uint32_t) {
        const auto& numbers = static_cast<const RunIndexList&>(s).runs;
        merged_runs.insert(merged_runs.end(), numbers.begin(), numbers.end());
      },
      [&](std::uint64_t runs) { return should_stop && should_stop(runs); });
  return merged_runs;
}

std::vector<std::uint32_t> first_n_runs(std::uint32_t n) {
  std::vector<std::uint32_t> all;
  for (std::uint32_t i = 0; i < n; ++i) all.push_back(i);
  return all;
}

TEST(Blocks, AreMergedInOrderForAnyThreadCount) {
  for (const unsigned threads : {1U, 2U, 7U}) {
    RunBlocksOptions options;
    options.max_runs = 64 * 50 + 13;
    options.threads = threads;
    RunBlocksResult outcome;
    EXPECT_EQ(collect_merged_run_indices(options, outcome), first_n_runs(64 * 50 + 13)) << threads;
    EXPECT_EQ(outcome.stop_reason, StopReason::run_limit);
    EXPECT_EQ(outcome.finished_run_count, 64u * 50 + 13);
  }
}

TEST(Blocks, InPartsAreCheckedOnlyWhenWhole) {
  RunBlocksOptions options;
  options.max_runs = 64 * 3 + 13;
  options.threads = 7;
  options.runs_per_task = 8;
  RunBlocksResult outcome;
  std::vector<std::uint64_t> checked_at;
  const auto record_check = [&](std::uint64_t runs) {
    checked_at.push_back(runs);
    return false;
  };
  EXPECT_EQ(collect_merged_run_indices(options, outcome, record_check), first_n_runs(64 * 3 + 13));
  EXPECT_EQ(checked_at, (std::vector<std::uint64_t>{64, 128, 192, 205}));
  EXPECT_EQ(outcome.stop_reason, StopReason::run_limit);
}

TEST(Blocks, StopAtTheSameRunForAnyThreadCount) {
  for (const unsigned threads : {1U, 2U, 7U}) {
    RunBlocksOptions options;
    options.max_runs = 1'000'000;
    options.threads = threads;
    RunBlocksResult outcome;
    const auto merged_runs = collect_merged_run_indices(
        options, outcome, [](std::uint64_t runs) { return runs >= 1000; });
    // precision is checked after 1, 2, 3, 4, 5, 7, 9, 12, 15, 19 blocks
    EXPECT_EQ(merged_runs, first_n_runs(19 * 64)) << threads;
    EXPECT_EQ(outcome.stop_reason, StopReason::precision);
  }
}

TEST(Blocks, PrecisionChecksAreSpacedGeometrically) {
  std::vector<std::uint64_t> checkpoints;
  for (std::uint64_t n = next_precision_check_block(0); n < 30; n = next_precision_check_block(n))
    checkpoints.push_back(n);
  EXPECT_EQ(checkpoints, (std::vector<std::uint64_t>{1, 2, 3, 4, 5, 7, 9, 12, 15, 19, 24}));
}

TEST(Blocks, CLOCK_KeepAContiguousPrefixAtTheTimeLimit) {
  RunBlocksOptions options;
  options.max_runs = 1'000'000'000;
  options.threads = 2;
  options.time_limit_s = 0.1;
  RunBlocksResult outcome;
  const auto merged_runs = collect_merged_run_indices(options, outcome);
  EXPECT_EQ(outcome.stop_reason, StopReason::time_limit);
  EXPECT_EQ(merged_runs.size(), outcome.finished_run_count);
  EXPECT_EQ(merged_runs, first_n_runs(static_cast<std::uint32_t>(outcome.finished_run_count)));
  EXPECT_GT(outcome.finished_run_count, 64u);
}

TEST(Blocks, StopWhenInterrupted) {
  std::atomic<bool> interrupted = false;
  RunBlocksOptions options;
  options.max_runs = 1'000'000'000;
  options.threads = 2;
  options.interrupted = &interrupted;
  std::thread interrupter([&] {
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
    interrupted = true;
  });
  RunBlocksResult outcome;
  const auto merged_runs = collect_merged_run_indices(options, outcome);
  interrupter.join();
  EXPECT_EQ(outcome.stop_reason, StopReason::interrupt);
  EXPECT_EQ(merged_runs, first_n_runs(static_cast<std::uint32_t>(outcome.finished_run_count)));
}

/// Each run takes 30 ms, so the time limit cuts a block (2 s) short. Its finished runs still count.
TEST(Blocks, CLOCK_KeepTheFinishedRunsOfACancelledBlock) {
  struct SlowWorker final : BlockWorker {
    SimulatedBlock simulate_block(std::uint32_t first, std::uint32_t count,
                                  const std::atomic<bool>& cancelled) override {
      auto numbers = std::make_unique<RunIndexList>();
      for (std::uint32_t i = 0; i < count && !cancelled.load(); ++i) {
        std::this_thread::sleep_for(std::chrono::milliseconds(30));
        numbers->runs.push_back(first + i);
      }
      const auto runs = static_cast<std::uint32_t>(numbers->runs.size());
      return {std::move(numbers), runs};
    }
  };
  RunBlocksOptions options;
  options.max_runs = 1'000'000;
  options.threads = 2;
  options.time_limit_s = 0.2;
  std::vector<std::uint32_t> merged_runs;
  const RunBlocksResult outcome = run_blocks(
      options, [] { return std::make_unique<SlowWorker>(); },
      [&](const BlockSummary& s, std::uint32_t) {
        const auto& numbers = static_cast<const RunIndexList&>(s).runs;
        merged_runs.insert(merged_runs.end(), numbers.begin(), numbers.end());
      },
      [](std::uint64_t) { return false; });
  EXPECT_EQ(outcome.stop_reason, StopReason::time_limit);
  EXPECT_GT(outcome.finished_run_count, 0u);
  EXPECT_LT(outcome.finished_run_count, 64u);  // the second block is dropped: it would leave a gap
  EXPECT_EQ(merged_runs, first_n_runs(static_cast<std::uint32_t>(outcome.finished_run_count)));
}

TEST(Blocks, PropagateAWorkersException) {
  struct ThrowingWorker final : BlockWorker {
    SimulatedBlock simulate_block(std::uint32_t, std::uint32_t, const std::atomic<bool>&) override {
      throw std::runtime_error("broken");
    }
  };
  RunBlocksOptions options;
  options.max_runs = 1000;
  EXPECT_THROW(run_blocks(
                   options, [] { return std::make_unique<ThrowingWorker>(); },
                   [](const BlockSummary&, std::uint32_t) {}, [](std::uint64_t) { return false; }),
               std::runtime_error);
}

}  // namespace
}  // namespace nines::blocks_test
