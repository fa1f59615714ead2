// A deliberately slow and simple simulator, which the fast one must match event for event. It uses
// a `std::priority_queue`, draws one random number at a time, and recomputes every gate from its
// definition after each change. The two share the reactions, and the arithmetic of timers and
// fluids.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <queue>
#include <vector>

#include "engine/contract/model.hpp"
#include "engine/run/draw_addresses.hpp"
#include "engine/run/simulator.hpp"
#include "engine/statistics/observer.hpp"

namespace nines {

class ReferenceSimulator final : public ReactionContext {
 public:
  ReferenceSimulator(const Model& model, std::uint64_t seed, StartCondition start,
                     std::vector<Observer*> observers = {}, EventObserver* events = nullptr);

  /// Simulates one run from time 0 to `horizon_s`, or until an observer asks to stop.
  void run(std::uint32_t run_number, double horizon_s);
  /// Calls a reaction although none of its inputs has changed, and finishes the instant.
  void wake_again(ReactionId reaction, WakeReason why);
  const State& current_state() const { return state_; }
  ObserverRunView snapshot() {
    return {state_.now_s, *this, run_control_, causal_chain_.root_cause,
            simultaneous_failures_.at(state_.now_s)};
  }

  double numeric_output(SignalFunctionId id, std::size_t i) const override {
    return compute_numeric_outputs(index(id))[i];
  }
  void start(TimerId, DistributionId) override;
  void start_aligned_to_cycle(TimerId, DistributionId, TimerId cycle_timer,
                              double cycle_s) override;
  void cancel_timer(TimerId) override;
  void set_speed(TimerId, double speed) override;
  void start_repair(FailureModeId) override;
  void set_repair_speed(FailureModeId, double speed) override;
  void fail(FailureModeId) override;
  void reset_age(FailureModeId) override;
  void set_aging_speed(ComponentId, double speed) override;
  void restart(ComponentId) override;
  void write_variable(VariableId, int value) override;
  void set_together(std::span<const Assignment>) override;
  std::size_t choose(std::span<const double> weights) override;
  void add_reward(MeasureId, RewardAmount) override;
  void set_flow_rate(FluidId, double slope_per_s) override;
  void relax_towards(FluidId, double target, double rate_per_s) override;
  void set_level(FluidId, double value) override;
  void scale_level(FluidId, double factor) override;
  void raise_level(FluidId, FluidId source, FluidId cap) override;
  void lower_level(FluidId, FluidId source, bool never_goes_negative) override;
  double level_of(FluidId) override;
  void fire_timer_at_level(FluidId, double level, TimerId) override;

 private:
  struct QueueEntry {
    double time_s;
    std::size_t source;
    std::uint64_t version;  ///< the entry is stale if its source has a newer version
    bool operator>(const QueueEntry& other) const {
      return time_s != other.time_s ? time_s > other.time_s : source > other.source;
    }
  };
  struct QueuedWake {
    ReactionId reaction;
    WakeReason wake;
  };

  const State& state() const override { return state_; }
  bool read_signal(SignalId) const override;
  void schedule(std::size_t source);
  void start_timer(TimerId timer, DistributionId distribution, std::optional<double> uniform);
  void start_lifetime_or_repair(std::size_t mode);
  void apply_aging_speed(ComponentId);
  bool fire_due_events();  ///< returns false if there was none
  void fire_event(std::size_t source);
  void apply_failure(std::size_t mode);
  void apply_repair(std::size_t mode);
  void wake_watchers_of_changes();
  void wake_mode_watchers(std::size_t mode);
  void run_reactions();
  double next_uniform();
  void notify_observers();
  std::vector<double> compute_numeric_outputs(std::size_t function) const;
  void start_restart(ComponentId);
  void advance_fluid_to_now(FluidId);
  double read_level_or_windowed_inflow(FluidId);
  void reschedule_level_crossings(FluidId);

  const Model& model_;
  std::uint64_t seed_;
  StartCondition start_condition_;
  std::vector<Observer*> observers_;
  EventObserver* event_observer_;
  State state_;
  ObserverRequests run_control_;
  SimultaneousFailures simultaneous_failures_;
  std::priority_queue<QueueEntry, std::vector<QueueEntry>, std::greater<>> queue_;
  std::vector<std::uint64_t> version_by_event_source_;
  std::deque<QueuedWake> wake_queue_;
  std::vector<bool> last_signal_values_;                   ///< after the last change
  std::vector<std::vector<double>> last_numeric_outputs_;  ///< by watched signal function
  std::vector<bool> reported_signal_values_;               ///< at the end of the last instant
  std::vector<EventSourceId> last_flip_cause_by_signal_;
  /// By signal function: its numeric outputs at the end of the last instant.
  std::vector<std::vector<double>> reported_numeric_outputs_;
  CausalChain causal_chain_;
  std::vector<std::uint32_t> draws_in_event_by_reaction_;
  ReactionId current_reaction_ = kNone<ReactionId>;
};

}  // namespace nines
