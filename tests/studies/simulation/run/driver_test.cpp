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
