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

/// Records which event source fired at what time.
struct EventLog final : EventObserver {
  struct Event {
    double t_s;
    EventSourceId source;
    bool operator==(const Event&) const = default;
  };
  std::vector<Event> events;
  void on_event(double t_s, EventSourceId source, const StateView&) override {
    events.push_back({t_s, source});
  }
  std::vector<double> firing_times_of(EventSourceId source) const {
    std::vector<double> out;
    for (const Event& event : events) {
      if (event.source == source) out.push_back(event.t_s);
    }
    return out;
  }
};

/// Records rewards, changes of observed signals, and the numeric outputs of signal functions.
struct ObserverCallLog final : Observer {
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
    EventSourceId root_cause;
    bool operator==(const SignalChange&) const = default;
  };
  std::vector<Reward> rewards;
  std::vector<double> numeric_output_0_history;  ///< numeric output 0, at each change
  void on_numeric_outputs_change(const ObserverRunView&, SignalFunctionId,
                                 std::span<const double> now) override {
    numeric_output_0_history.push_back(now[0]);
  }
  std::vector<SignalChange> signal_changes;
  void on_reward(const ObserverRunView& m, MeasureId measure, double amount) override {
    rewards.push_back({m.time_s, measure, amount});
  }
  void on_signal_change(const ObserverRunView& m, SignalId signal, bool value,
                        EventSourceId root_cause) override {
    signal_changes.push_back({m.time_s, signal, value, root_cause});
  }
};

/// Adapts a function to `Reaction`. Like every reaction, the function must be stateless.
class LambdaReaction final : public Reaction {
 public:
  using Function = std::function<void(ReactionContext&, WakeReason)>;
  explicit LambdaReaction(Function function) : function_(std::move(function)) {}
  void wake(ReactionContext& context, WakeReason why) const override { function_(context, why); }

 private:
  Function function_;
};

inline std::unique_ptr<const Reaction> make_reaction(LambdaReaction::Function function) {
  return std::make_unique<LambdaReaction>(std::move(function));
}

struct RunLog {
  EventLog trace;
  ObserverCallLog outputs;
};

/// Simulates one run in both simulators, expects identical logs, and returns the log.
inline RunLog run_both_simulators(const Model& model, double horizon_s, std::uint32_t run = 0,
                                  std::uint64_t seed = 1) {
  RunLog fast;
  RunLog slow;
  Simulator simulator(model,
                      {seed, StartCondition::all_components_new, SimdWidth::automatic, horizon_s},
                      {&fast.outputs}, &fast.trace);
  simulator.begin_run(run);
  simulator.advance(horizon_s);
  simulator.end_run();
  ReferenceSimulator reference(model, seed, StartCondition::all_components_new, {&slow.outputs},
                               &slow.trace);
  reference.run(run, horizon_s);
  EXPECT_EQ(fast.trace.events, slow.trace.events);
  EXPECT_EQ(fast.outputs.rewards, slow.outputs.rewards);
  EXPECT_EQ(fast.outputs.signal_changes, slow.outputs.signal_changes);
  EXPECT_EQ(fast.outputs.numeric_output_0_history, slow.outputs.numeric_output_0_history);
  return fast;
}

using Times = std::vector<double>;

}  // namespace nines::contract_test
