// Tests that invalid models and violations of the contract are rejected.
#include <stdexcept>

#include "tests/engine/contract/contract_fixtures.hpp"

namespace nines::contract_test {
namespace {

TEST(ModelBuilder, RejectsDuplicateRandomStreamNames) {
  ModelBuilder b;
  b.add_component("c", {{"f", exponential(1), exponential(1)}});
  b.add_component("c", {{"f", exponential(1), exponential(1)}});
  try {
    b.build();
    FAIL();
  } catch (const std::invalid_argument& error) {
    EXPECT_STREQ(error.what(), "two random streams are named 'c/f'");
  }
}

TEST(ModelBuilder, RejectsATimerWithoutAReaction) {
  ModelBuilder b;
  b.add_timer("lonely");
  EXPECT_THROW(b.build(), std::invalid_argument);
}

TEST(ModelBuilder, RejectsAGateThatReadsALaterSignal) {
  ModelBuilder b;
  b.add_gate("ahead", 1, {SignalId{0}});
  EXPECT_THROW(b.build(), std::invalid_argument);
}

using ContractDeathTest = testing::Test;

TEST(ContractDeathTest, StartingAPendingTimerIsAnError) {
  ModelBuilder b;
  const TimerId timer = b.add_timer("t");
  const DistributionId one = b.add_distribution(deterministic(1));
  b.add_reaction("r", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.kind != WakeReason::Kind::run_start) return;
                   context.start(timer, one);
                   context.start(timer, one);
                 }),
                 {});
  const auto model = b.build();
  Simulator simulator(*model, {1});
  EXPECT_DEATH(simulator.begin_run(0), "timer t is pending already");
}

TEST(ContractDeathTest, SettingTheSpeedOfAnUncontrolledComponentIsAnError) {
  ModelBuilder b;
  const ComponentId c = b.add_component("c", {{"f", exponential(1), exponential(1)}});
  const auto model = b.build();
  Simulator simulator(*model, {1});
  simulator.begin_run(0);
  EXPECT_DEATH(simulator.set_aging_speed(c, 0.5), "c is not declared as governed");
}

}  // namespace
}  // namespace nines::contract_test
