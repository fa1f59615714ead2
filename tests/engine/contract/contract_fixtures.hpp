// Fixtures for tests of the engine-model contract. The fast and the reference simulator must agree.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include <gtest/gtest.h>

#include "engine/contract/builder.hpp"
#include "engine/run/simulator.hpp"
#include "tests/engine/run/reference_simulator.hpp"

namespace nines::contract_test {

/// Records which slot fired at what time.
struct EventLog final : EventObserver {
  struct Event {
    double t_s;
    SlotId slot;
    bool operator==(const Event&) const = default;
  };
  std::vector<Event> events;
  void on_event(double t_s, SlotId slot, const StateView&) override {
    events.push_back({t_s, slot});
  }
  std::vector<double> times(SlotId slot) const {
    std::vector<double> out;
    for (const Event& event : events) {
      if (event.slot == slot) out.push_back(event.t_s);
    }
    return out;
  }
};

/// Records rewards, changes of observed signals, and the numeric outputs of evaluations.
struct OutputLog final : Observer {
  struct Reward {
    double t_s;
    MeasureId measure;
    double amount;
    bool operator==(const Reward&) const = default;
  };
  struct SignalChange {
    double t_s;
    SignalId signal;
    bool value;
    SlotId root_cause;
    bool operator==(const SignalChange&) const = default;
  };
  std::vector<Reward> rewards;
  std::vector<double> first_numbers;  ///< an evaluation's first number, at each change
  void on_numbers_change(const Snapshot&, EvaluationId, std::span<const double> now) override {
    first_numbers.push_back(now[0]);
  }
  std::vector<SignalChange> changes;
  void on_reward(const Snapshot& m, MeasureId measure, double amount) override {
    rewards.push_back({m.time_s, measure, amount});
  }
  void on_signal_change(const Snapshot& m, SignalId signal, bool value,
                        SlotId root_cause) override {
    changes.push_back({m.time_s, signal, value, root_cause});
  }
};

/// Adapts a function to `Reaction`. Like every reaction, the function must be stateless.
class LambdaReaction final : public Reaction {
 public:
  using Function = std::function<void(Context&, Wake)>;
  explicit LambdaReaction(Function function) : function_(std::move(function)) {}
  void wake(Context& context, Wake why) const override { function_(context, why); }

 private:
  Function function_;
};

inline std::unique_ptr<const Reaction> make_reaction(LambdaReaction::Function function) {
  return std::make_unique<LambdaReaction>(std::move(function));
}

struct RunLog {
  EventLog trace;
  OutputLog outputs;
};

/// Simulates one run in both simulators, expects identical logs, and returns the log.
inline RunLog run_both(const Model& model, double horizon_s, std::uint32_t run = 0,
                       std::uint64_t seed = 1) {
  RunLog fast;
  RunLog slow;
  Simulator simulator(model, {seed, StartCondition::all_new, SimdWidth::automatic, horizon_s},
                      {&fast.outputs}, &fast.trace);
  simulator.begin_run(run);
  simulator.advance(horizon_s);
  simulator.end_run();
  ReferenceSimulator reference(model, seed, StartCondition::all_new, {&slow.outputs}, &slow.trace);
  reference.run(run, horizon_s);
  EXPECT_EQ(fast.trace.events, slow.trace.events);
  EXPECT_EQ(fast.outputs.rewards, slow.outputs.rewards);
  EXPECT_EQ(fast.outputs.changes, slow.outputs.changes);
  EXPECT_EQ(fast.outputs.first_numbers, slow.outputs.first_numbers);
  return fast;
}

using Times = std::vector<double>;

}  // namespace nines::contract_test
