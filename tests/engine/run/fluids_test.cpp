// Tests fluids with an inflow window, adding one fluid to another, and how reactions read the
// numeric outputs of signal functions.
#include <cmath>

#include <gtest/gtest.h>

#include "engine/contract/builder.hpp"
#include "engine/run/simulator.hpp"
#include "engine/solve/explore.hpp"
#include "engine/solve/fluid_levels.hpp"
#include "engine/solve/steady_state.hpp"
#include "tests/engine/run/reference_simulator.hpp"

namespace nines::fluids_test {
namespace {

template <class Function>
class LambdaReaction final : public Reaction {
 public:
  explicit LambdaReaction(Function function) : function_(std::move(function)) {}
  void wake(ReactionContext& context, WakeReason why) const override { function_(context, why); }

 private:
  Function function_;
};
template <class Function>
std::unique_ptr<const Reaction> make_reaction(Function function) {
  return std::make_unique<LambdaReaction<Function>>(std::move(function));
}

class RewardLog final : public Observer {
 public:
  std::vector<double> amounts;
  void on_reward(const ObserverRunView&, MeasureId, double amount) override {
    amounts.push_back(amount);
  }
};

/// Returns the rewards of one run, and expects both simulators to give bit-identical values.
std::vector<double> simulate_rewards(const Model& model, double horizon_s, std::uint32_t run = 0) {
  RewardLog fast;
  Simulator simulator(model, {3}, {&fast});
  simulator.begin_run(run);
  simulator.advance(horizon_s);
  simulator.end_run();
  RewardLog slow;
  ReferenceSimulator(model, 3, StartCondition::all_components_new, {&slow}).run(run, horizon_s);
  EXPECT_EQ(fast.amounts, slow.amounts);
  return fast.amounts;
}

/// Builds the model with a reaction that calls `on_tick(context, n)` at t = 10 n seconds.
template <class OnTick>
std::shared_ptr<const Model> build_model_with_periodic_reaction(ModelBuilder& b, OnTick on_tick) {
  const TimerId tick = b.add_timer("tick");
  const DistributionId ten = b.add_distribution(deterministic(10));
  const VariableId count = b.add_variable({"count", 0, 100, 0});
  b.add_reaction("r", make_reaction([=](ReactionContext& c, WakeReason why) {
                   on_tick(c, c.variable(count));
                   c.set(count, c.variable(count) + 1);
                   c.start(tick, ten);
                   (void)why;
                 }),
                 {});
  return b.build();
}

TEST(FluidWindow, HoldsOnlyTheRecentInflow) {
  ModelBuilder b;
  const FluidId fluid = b.add_fluid({"f", 0.0, 1e9, 0.0, b.add_distribution(deterministic(15))});
  const MeasureId content = b.add_measure("held");
  // The inflow is 3/s for 20 s, zero for 10 s, then 7/s.
  const auto model = build_model_with_periodic_reaction(b, [=](ReactionContext& c, int n) {
    if (n > 0) c.add_reward(content, {1.0, kNone<DistributionId>, fluid});
    if (n == 0) c.set_flow_rate(fluid, 3.0);
    if (n == 2) c.set_flow_rate(fluid, 0.0);
    if (n == 3) c.set_flow_rate(fluid, 7.0);
    if (n == 6) c.set_level(fluid, 0.0);
  });
  const std::vector<double> expected{30.0, 45.0, 15.0, 70.0, 105.0, 105.0, 70.0, 105.0};
  EXPECT_EQ(simulate_rewards(*model, 85.0), expected);
}

TEST(FluidWindow, LengthIsDrawnAtEachRead) {
  ModelBuilder b;
  const FluidId fluid = b.add_fluid({"f", 0.0, 1e9, 0.0, b.add_distribution(exponential(5))});
  const MeasureId content = b.add_measure("held");
  const auto model = build_model_with_periodic_reaction(b, [=](ReactionContext& c, int n) {
    if (n == 0) c.set_flow_rate(fluid, 2.0);
    if (n == 1) c.add_reward(content, {1.0, kNone<DistributionId>, fluid});
  });
  double sum = 0.0;
  constexpr int kRuns = 20'000;
  for (std::uint32_t run = 0; run < kRuns; ++run)
    sum += simulate_rewards(*model, 15.0, run).front();
  const double mean = 2.0 * 5.0 * (1.0 - std::exp(-10.0 / 5.0));
  EXPECT_NEAR(sum / kRuns, mean, 5.0 * 10.0 / std::sqrt(kRuns));
}

TEST(FluidLevel, IsRaisedAndLoweredByAnotherFluid) {
  ModelBuilder b;
  const FluidId a = b.add_fluid({"a", 0.0, 1e9, 5.0});
  const FluidId f = b.add_fluid({"f", 0.0, 1e9, 1.0});
  const FluidId cap = b.add_fluid({"cap", 0.0, 1e9, 30.0});
  const MeasureId level = b.add_measure("level");
  const auto model = build_model_with_periodic_reaction(b, [=](ReactionContext& c, int n) {
    if (n == 0) c.set_flow_rate(a, 2.0);    // a = 25 at 10 s, 45 at 20 s
    if (n == 1) c.raise_level(f, a);        // f = 1 + 25
    if (n == 2) c.raise_level(f, a, cap);   // f = min(26 + 45, 30)
    if (n == 3) c.lower_level(f, a, true);  // f = max(30 - 65, 0)
    c.add_reward(level, {1.0, kNone<DistributionId>, f});
  });
  const std::vector<double> expected{1.0, 26.0, 30.0, 0.0};
  EXPECT_EQ(simulate_rewards(*model, 35.0), expected);
}

/// At each failure of the component, the windowed fluid `in` is added to `sum`, which is then paid
/// out as a reward and halved. During the repair, `sum` grows at 1/s.
TEST(FluidLevel, ExactMeanMatchesClosedFormAndSimulation) {
  ModelBuilder b;
  const ComponentId component = b.add_component("part", {{"m", exponential(10), exponential(4)}});
  const FailureModeId mode = b.failure_mode(component, 0);
  const FluidId in = b.add_fluid({"in", 0.0, INFINITY, 0.0, b.add_distribution(exponential(2))});
  const FluidId sum = b.add_fluid({"sum", 0.0, INFINITY, 0.0});
  const MeasureId reward = b.add_measure("got");
  b.add_reaction("r", make_reaction([=](ReactionContext& c, WakeReason) {
                   if (!c.has_failed(mode)) {
                     c.set_level(in, 0.0);
                     c.set_flow_rate(in, 3.0);
                     c.set_flow_rate(sum, 0.0);
                   } else {
                     c.raise_level(sum, in);
                     c.set_flow_rate(in, 0.0);
                     c.set_flow_rate(sum, 1.0);
                     c.add_reward(reward, {1.0, kNone<DistributionId>, sum});
                     c.scale_level(sum, 0.5);
                   }
                 }),
                 {{}, {mode}});
  const auto model = b.build();
  ModulePartition modules(*model);
  modules.merge_all();
  class NullVisitor final : public StateVisitor {
    void visit(StateId, const StateView&,
               const std::function<std::span<const double>(SignalFunctionId)>&) override {}
  } visitor;
  const auto explored =
      explore_module(*model, modules, modules.modules_with_events().front(), {}, visitor);
  ASSERT_TRUE(explored);
  const MarkovChain& chain = explored->chain;
  const Vector p =
      solve_steady_state(chain, std::vector<std::uint8_t>(chain.size(), 1)).probability;
  const std::vector<Vector> levels = solve_mean_levels(explored->chain, p, explored->fluids);
  double reward_per_s = 0.0;
  for (const auto& reward_rate : explored->reward_rates) {
    for (std::size_t f = 0; f < explored->fluids.size(); ++f) {
      if (explored->fluids[f].fluid == reward_rate.fluid) {
        reward_per_s += levels[f][reward_rate.state] * reward_rate.amount_per_s;
      }
    }
  }
  // A cycle lasts 14 s on average. The window holds 3 E[min(window, uptime)] = 3 / (1/2 + 1/10) = 5
  // and the repair adds 4, so the mean level at a failure solves x = x / 2 + 4 + 5.
  const double at_failure = 5.0 + (0.5 * 5.0 + 4.0) / 0.5;
  EXPECT_NEAR(reward_per_s, at_failure / 14.0, 1e-9);
  double mean = 0.0;
  double count = 0.0;
  for (const double amount : simulate_rewards(*model, 300'000.0)) {
    mean += amount;
    count += 1.0;
  }
  EXPECT_NEAR(mean / count, at_failure, 0.02 * at_failure);
}

TEST(SignalFunction, ChangedNumericOutputsWakeWatchingReactions) {
  ModelBuilder b;
  const ComponentId component =
      b.add_component("part", {{"m", deterministic(10), deterministic(5)}});
  SignalFunctionSpec spec;
  spec.name = "rate";
  spec.inputs = {b.up_signal(component)};
  spec.output_names = {"any"};
  spec.numeric_output_count = 1;
  spec.compute = [](const std::uint64_t* input_bits, std::uint8_t* outputs, double* numbers) {
    outputs[0] = 1;
    numbers[0] = (input_bits[0] & 1U) != 0 ? 4.0 : 1.5;
  };
  b.add_signal_function(std::move(spec));
  const SignalFunctionId rate = b.last_added_signal_function();
  const MeasureId reported_rate = b.add_measure("told");
  WatchList watches;
  watches.signal_functions = {rate};
  b.add_reaction("r", make_reaction([=](ReactionContext& c, WakeReason why) {
                   if (why.kind == WakeReason::Kind::run_start) return;
                   EXPECT_EQ(why.kind, WakeReason::Kind::signal_function);
                   c.add_reward(reported_rate, {c.numeric_output(rate, 0)});
                 }),
                 std::move(watches));
  const auto model = b.build();
  EXPECT_EQ(simulate_rewards(*model, 31.0), (std::vector<double>{1.5, 4.0, 1.5, 4.0}));
}

}  // namespace
}  // namespace nines::fluids_test
