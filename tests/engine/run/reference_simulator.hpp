// A deliberately slow and simple simulator, which the fast one must match event for event. It uses
// a `std::priority_queue`, draws one random number at a time, and recomputes every gate from its
// definition after each change.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <queue>
#include <vector>

#include "engine/contract/model.hpp"
#include "engine/run/addresses.hpp"
#include "engine/run/simulator.hpp"
#include "engine/statistics/observer.hpp"

namespace nines {

class ReferenceSimulator final : public Context {
 public:
  ReferenceSimulator(const Model& model, std::uint64_t seed, StartCondition start,
                     std::vector<Observer*> observers = {}, EventObserver* events = nullptr);

  /// Simulates one run from time 0 to `horizon_s`, or until an observer asks to stop.
  void run(std::uint32_t run_number, double horizon_s);
  const State& current_state() const { return state_; }
  Snapshot snapshot() {
    return {state_.now_s, *this, control_, causal_chain_.root_cause,
            simultaneous_failures_.at(state_.now_s)};
  }

  double number(EvaluationId id, std::size_t i) const override {
    return compute_numbers(index(id))[i];
  }
  void start(TimerId, DistributionId) override;
  void start_in_phase(TimerId, DistributionId, TimerId since, double cycle_s) override;
  void cancel(TimerId) override;
  void set_speed(TimerId, double speed) override;
  void start_repair(ModeId) override;
  void set_repair_speed(ModeId, double speed) override;
  void fail(ModeId) override;
  void renew(ModeId) override;
  void set_operating_speed(ComponentId, double speed) override;
  void restart(ComponentId) override;
  void set(CellId, int value) override;
  std::size_t choose(std::span<const double> weights) override;
  void add_reward(MeasureId, RewardAmount) override;
  void set_flow(FluidId, double slope_per_s) override;
  void relax_towards(FluidId, double target, double rate_per_s) override;
  void set_level(FluidId, double value) override;
  void scale_level(FluidId, double factor) override;
  void raise_level(FluidId, FluidId source, FluidId cap) override;
  void lower_level(FluidId, FluidId source, bool is_always_enough) override;
  void start_at_level(FluidId, double level, TimerId) override;

 private:
  struct QueueEntry {
    double time_s;
    std::size_t slot;
    std::uint64_t version;  ///< the entry is stale if the slot has a newer version
    bool operator>(const QueueEntry& other) const {
      return time_s != other.time_s ? time_s > other.time_s : slot > other.slot;
    }
  };
  struct QueuedWake {
    ReactionId reaction;
    Wake wake;
  };

  const State& state() const override { return state_; }
  bool read_signal(SignalId) const override;
  void schedule(std::size_t slot);
  void start_timer(TimerId timer, DistributionId distribution, std::optional<double> uniform);
  void start_lifetime_or_repair(std::size_t mode);
  void update_ageing_speeds(ComponentId);
  void fire(std::size_t slot);
  void apply_failure(std::size_t mode);
  void apply_repair(std::size_t mode);
  void queue_change_wakes();
  void queue_mode_wakes(std::size_t mode);
  void run_reactions();
  double next_uniform();
  void notify_observers();
  std::vector<double> compute_numbers(std::size_t evaluation) const;
  void start_restart(ComponentId);
  void update_level(FluidId);
  double fluid_content(FluidId);
  void reschedule_crossings(FluidId);

  const Model& model_;
  std::uint64_t seed_;
  StartCondition start_condition_;
  std::vector<Observer*> observers_;
  EventObserver* event_observer_;
  State state_;
  RunControl control_;
  SimultaneousFailures simultaneous_failures_;
  std::priority_queue<QueueEntry, std::vector<QueueEntry>, std::greater<>> queue_;
  std::vector<std::uint64_t> slot_versions_;
  std::deque<QueuedWake> wakes_;
  std::vector<bool> last_signals_;                 ///< signal values after the last change
  std::vector<std::vector<double>> last_numbers_;  ///< by watched evaluation, after the last change
  std::vector<bool> reported_signals_;             ///< signal values at the end of the last instant
  std::vector<SlotId> last_change_causes_;
  /// By evaluation, at the end of the last instant.
  std::vector<std::vector<double>> reported_numbers_;
  CausalChain causal_chain_;
  std::vector<std::uint32_t> draws_in_event_;  ///< by reaction: random numbers used in this event
  ReactionId current_reaction_ = kNone<ReactionId>;
};

}  // namespace nines
