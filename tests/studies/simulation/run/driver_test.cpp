// Tests that a design has the same figures whichever command, thread or rank simulates it.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/runner.hpp"
#include "studies/sweeps/design_description.hpp"
#include "tests/support/test_size.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test::driver_test {
namespace {

const std::atomic<bool> kNeverCancelled = false;

DesignPtr library_design(const std::string& name) {
  const LazilyCompiledTopologyPtr topology =
      load_topology_file(library_topology_path(name)).topology;
  Campaign campaign = default_campaign(*topology);
  campaign.effort = Effort::standard;
  campaign.checks_assumptions = true;
  return std::make_shared<const CompiledDesign>(compile_design(topology, campaign));
}

TEST(Stopping, ChecksThePrecisionAtGeometricIntervals) {
  std::vector<std::uint64_t> checks;
  for (std::uint64_t n = next_precision_check_block(0); n < 30; n = next_precision_check_block(n))
    checks.push_back(n);
  EXPECT_EQ(checks, (std::vector<std::uint64_t>{1, 2, 3, 4, 5, 7, 9, 12, 15, 19, 24}));
}

TEST(RunLayout, StartsFurtherRunsAtAWholeBlock) {
  for (const std::uint32_t runs_per_block : {1U, 16U, 64U}) {
    const RunLayout layout{100, runs_per_block};
    const std::uint32_t planned = layout.blocks_before(100);
    std::uint64_t runs = 0;
    for (std::uint32_t b = 0; b < planned; ++b) runs += layout.run_count_of(b);
    EXPECT_EQ(runs, 100U);
    EXPECT_EQ(layout.blocks_before(128), planned);
    EXPECT_EQ(layout.first_run_of(planned), 128U);
    EXPECT_EQ(layout.blocks_before(192), planned + 64 / runs_per_block);
  }
}

TEST(DesignDriver, GivesTheSameResultForBlocksInAnyOrder) {
  const DesignPtr design = library_design("active-standby");
  DesignDriver in_order(design), reversed(design);
  for (DesignDriver* const driver : {&in_order, &reversed}) {
    driver->follow_stopping_rules();
    driver->request_caveats();
  }
  ASSERT_TRUE(run_drivers({&in_order}, {.threads = 1}));
  while (reversed.has_pending_blocks()) {
    std::vector<BlockAssignment> round;
    while (const auto next = reversed.next_assignment(0, 3)) round.push_back(*next);
    while (const auto ahead = reversed.speculative_assignment(0, 5)) round.push_back(*ahead);
    ASSERT_FALSE(round.empty());
    for (auto next = round.rbegin(); next != round.rend(); ++next) {
      for (const BlockResult& block : LocalSimulator().simulate(*next, kNeverCancelled))
        reversed.add_block(block);
    }
  }
  EXPECT_EQ(serialize_summary(reversed.summary()), serialize_summary(in_order.summary()));
  EXPECT_EQ(reversed.outcome().rare_event_blocks, in_order.outcome().rare_event_blocks);
  EXPECT_EQ(reversed.assessment().services[0].unavailability.high,
            in_order.assessment().services[0].unavailability.high);
}

/// Gives every block the fate that a test chooses.
class ScriptedSource final : public BlockSource {
 public:
  using Script = std::function<void(BlockResult&)>;
  explicit ScriptedSource(Script script) : script_(std::move(script)) {}
  unsigned worker_count() const override { return 2; }
  std::unique_ptr<BlockSimulator> make_simulator() override {
    return std::make_unique<ScriptedSimulator>(script_);
  }

 private:
  class ScriptedSimulator final : public BlockSimulator {
   public:
    explicit ScriptedSimulator(const Script& script) : script_(script) {}

   private:
    std::vector<BlockResult> simulate_as_written(const BlockAssignment& assignment,
                                                 const std::atomic<bool>&) override {
      std::vector<BlockResult> blocks = LocalSimulator().simulate(assignment, kNeverCancelled);
      for (std::size_t b = 0; b < blocks.size(); ++b) {
        script_(blocks[b]);
        if (blocks[b].is_cut_short) blocks.resize(b + 1);
      }
      return blocks;
    }
    const Script& script_;
  };
  Script script_;
};

TEST(DesignDriver, KeepsACancelledBlockAndNoneAfterTheGap) {
  ScriptedSource source([](BlockResult& block) { block.is_cut_short = block.block_index == 2; });
  DesignDriver driver(library_design("active-standby"));
  driver.request_plain_runs(std::uint64_t{100} * kRunsPerBlock);
  EXPECT_FALSE(run_drivers({&driver}, {.source = &source}));
  EXPECT_EQ(driver.summary().runs, 3 * kRunsPerBlock);
  EXPECT_EQ(driver.outcome().stop_reason, StopReason::interrupt);
}

TEST(DesignDriver, PassesOnTheExceptionOfAWorker) {
  ScriptedSource source([](BlockResult&) { throw std::runtime_error("broken"); });
  DesignDriver driver(library_design("active-standby"));
  driver.request_plain_runs(1000);
  EXPECT_THROW(run_drivers({&driver}, {.source = &source}), std::runtime_error);
}

TEST(DesignDescription, GivesTheSameBlocksOfEveryKind) {
  const std::vector<std::string> names = library_topology_names();
  const auto step = static_cast<std::size_t>(quick_or_long(12, 1));
  for (std::size_t i = 0; i < names.size(); i += step) {
    const DesignPtr design = library_design(names[i]);
    const auto expect_same_block = [&](const DesignPtr& original, std::uint32_t block) {
      const auto bytes_of = [&](const DesignPtr& of) {
        return LocalSimulator()
            .simulate({of, 0, block, 1}, kNeverCancelled)
            .at(0)
            .serialized_summary;
      };
      EXPECT_TRUE(bytes_of(design_from_description(describe_design(*original))) ==
                  bytes_of(original))
          << fmt::format("{}, block {:x}", names[i], block);
    };
    for (const std::uint32_t block : {0U, kFirstRareEventBlock, kEventTrialBlock})
      expect_same_block(design, block);
    expect_same_block(with_typical_values(*design), 0);
  }
}

}  // namespace
}  // namespace nines::test::driver_test
