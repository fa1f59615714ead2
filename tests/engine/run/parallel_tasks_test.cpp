// Tests that parallel tasks are reported in order, and stop cleanly.
#include "engine/run/parallel_tasks.hpp"

#include <ranges>
#include <stdexcept>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

namespace nines::parallel_tasks_test {
namespace {

std::vector<std::size_t> first_numbers(std::size_t count) {
  return std::views::iota(std::size_t{0}, count) | std::ranges::to<std::vector>();
}

void wait_for(const std::atomic<bool>& flag) {
  while (!flag) std::this_thread::yield();
}

TEST(ParallelTasks, AreReportedInOrderForAnyThreadCount) {
  constexpr std::size_t kCount = 100;
  for (const unsigned threads : {1U, 2U, 7U}) {
    std::atomic<bool> has_last_run = false;
    std::vector<std::size_t> reported;
    const auto run = [&](std::size_t task, const std::atomic<bool>&) {
      if (task == 0 && threads > 1) wait_for(has_last_run);
      if (task == kCount - 1) has_last_run = true;
    };
    EXPECT_TRUE(run_parallel_tasks(kCount, threads, nullptr, run,
                                   [&](std::size_t task) { reported.push_back(task); }));
    EXPECT_EQ(reported, first_numbers(kCount));
  }
}

TEST(ParallelTasks, ReportNoTaskThatWasInterrupted) {
  std::atomic<bool> interrupted = false;
  std::vector<std::size_t> reported;
  const auto run = [&](std::size_t task, const std::atomic<bool>& cancelled) {
    if (task < 3) return;
    interrupted = true;
    wait_for(cancelled);
  };
  EXPECT_FALSE(run_parallel_tasks(100, 1, &interrupted, run,
                                  [&](std::size_t task) { reported.push_back(task); }));
  EXPECT_EQ(reported, first_numbers(3));
}

TEST(ParallelTasks, CancelTheOthersAndRethrowAnException) {
  const auto run = [](std::size_t task, const std::atomic<bool>& cancelled) {
    if (task == 1) throw std::runtime_error("broken");
    wait_for(cancelled);
  };
  EXPECT_THROW(run_parallel_tasks(100, 2, nullptr, run), std::runtime_error);
}

}  // namespace
}  // namespace nines::parallel_tasks_test
