// Simulator: executes one run of a model, event by event. It is optimised for speed;
// tests/engine/run/reference_simulator.hpp is the simple version that it must agree with.
//
// In this folder, start here, then read blocks.hpp, which spreads many runs over threads.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <new>
#include <optional>
#include <stdexcept>
#include <vector>

#include "engine/contract/model.hpp"
#include "engine/random/simd_kernels.hpp"
#include "engine/run/addresses.hpp"
#include "engine/run/draw_hook.hpp"
#include "engine/run/evaluation_cache.hpp"
#include "engine/run/event_queue.hpp"
#include "engine/statistics/observer.hpp"

namespace nines {

enum class StartCondition : std::uint8_t {
  all_new,      ///< all components up, each mode at its `initial_age_s`
  equilibrium,  ///< independent renewals start in their steady state
};

struct SimulatorOptions {
  std::uint64_t seed = 1;
  StartCondition start = StartCondition::all_new;
  SimdWidth simd_width = SimdWidth::automatic;
  /// The expected length of a run. It sizes the batches of draws, and never affects results.
  double typical_horizon_s = 3.15e7;
  double failure_acceleration = 1.0;  ///< times to failure are divided by this factor
};

/// Thrown when events keep triggering each other without time advancing. Names one participant.
class EndlessLoop : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// More events and wakes than this at one instant throw `EndlessLoop`.
inline constexpr int kMaxEventsPerInstant = 1'000'000;

/// Returns a copy of `state` with an independent future: later draws use other random streams, and
/// every pending slot redraws its remaining time, given its age.
State make_branch(const Model& model, const State& state, std::uint64_t seed,
                  std::uint64_t branch_number);

class Simulator final : public Context {
 public:
  Simulator(const Model& model, SimulatorOptions options, std::vector<Observer*> observers = {},
            EventObserver* event_observer = nullptr);

  void begin_run(std::uint32_t run);
  /// Continues from `state`. Observers receive `on_run_begin`.
  void load(State state);
  /// Continues from the current state of `other`, which must run the same model. Pending events
  /// keep their times, and later draws use the random streams of `branch`. Cheap enough for many
  /// short branches.
  void copy_from(const Simulator& other, std::uint64_t branch);
  /// Switches later draws to the random streams of `branch`. Valid only after `copy_from`.
  void set_branch(std::uint64_t branch) { state_.branch = branch; }
  /// Makes a pending lifetime, repair or timer end after `remaining_s`, measured at speed 1.
  void set_remaining(SlotId slot, double remaining_s);
  /// Installs a hook for random draws; null removes it.
  void set_hook(DrawHook* hook) { hook_ = hook; }
  /// Processes all events before `until_s` and moves the clock there. Returns false, with the clock
  /// at the last event, if an observer requested a stop or `cancelled` became true.
  bool advance(double until_s, const std::atomic<bool>* cancelled = nullptr);
  /// Processes all events of the next instant. Returns false if none comes before `until_s`.
  bool step(double until_s);
  /// Ends the run at the current time. Observers receive `on_run_end`.
  void end_run();
  /// Makes a mode fail now, from outside the model. Does nothing if it has already failed.
  void inject_failure(ModeId mode);
  /// Completes a mode's repair now. Does nothing unless a repair is in progress.
  void finish_repair(ModeId mode);
  /// Returns the time of the next scheduled event; infinity if there is none.
  double next_event_s() { return event_queue_.next_time_s(); }

  const State& current_state() const { return state_; }
  Snapshot snapshot() {
    return {state_.now_s, *this, control_, chain_.root_cause, failures_.at(state_.now_s)};
  }
  std::uint64_t event_count() const { return event_count_; }
  /// Returns the number of events plus wakes, as a rough measure of CPU work.
  std::uint64_t work_count() const { return event_count_ + wake_count_; }

  // Overrides of StateView and Context.
  double number(EvaluationId id, std::size_t i) const override {
    return caches_[index(id)].look_up().numbers[i];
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
  void raise_level(FluidId, FluidId amount_source, FluidId cap) override;
  void lower_level(FluidId, FluidId amount_source, bool is_always_enough) override;
  void start_at_level(FluidId, double level, TimerId) override;

 private:
  struct ModeInfo {
    std::uint32_t component = 0;
    std::uint32_t signal = 0;
    DistributionId distributions[2]{};  ///< [0] lifetime, [1] repair time
    bool has_listeners = false;         ///< a reaction watches the mode, or it has a signal
    bool draws_in_batches = false;
    bool has_initial_age = false;
  };
  /// A shortcut for the common case of a signal with at most one reader: a gate (with weight 1) or
  /// an evaluation. `other` means that the general path is needed.
  struct SoleReader {
    enum class Kind : std::uint8_t { none, gate, pattern_bit, other };
    Kind kind = Kind::other;
    std::uint32_t target = 0;  ///< index of the gate or evaluation
    std::uint32_t bit = 0;     ///< position in the evaluation's pattern
  };
  /// The data that `run_fast_path` reads at every event of a mode. Fast modes are independent
  /// renewals without listeners. Kept small, and stored next to the mode's initial draws.
  struct alignas(8) FastMode {
    static constexpr std::uint32_t kNotFast = 0xFFFFFFFFU;
    static constexpr std::uint32_t kNoGate = 0xFFFFFFFFU;
    std::uint32_t component = kNotFast;
    std::uint32_t signal = 0;
    std::uint32_t sole_gate = kNoGate;   ///< the gate that is the only reader of `signal`
    std::uint32_t distribution_xor = 0;  ///< lifetime id XOR repair id, to toggle between them
  };
  struct alignas(64) CacheLine {
    std::byte bytes[64];
  };
  struct SignalInfo {
    std::uint32_t links_begin = 0;
    std::uint32_t links_end = 0;
    std::uint32_t bits_begin = 0;
    std::uint32_t bits_end = 0;
    bool has_listeners = false;  ///< watched by a reaction, or observed
  };
  struct GateInfo {
    std::int32_t threshold = 0;
    std::uint32_t signal = 0;
  };
  /// A mode's precomputed durations for `count` phases from `first_phase`. Phase 2i is lifetime i,
  /// and phase 2i + 1 is the repair that follows it.
  struct BufferedDraws {
    const double* durations_s = nullptr;
    std::uint32_t first_phase = 0;
    std::uint32_t count = 0;
  };
  static constexpr std::uint32_t kMinInitialDraws = 4;
  static constexpr std::uint32_t kMaxInitialDraws = 32;
  static constexpr std::uint32_t kBatchSize = 8;  ///< lifetimes per batch, and as many repairs
  struct DrawBatch {
    double durations_s[2 * kBatchSize];
  };

  const State& state() const override { return state_; }
  void collect_down(const std::vector<ComponentId>& candidates,
                    std::vector<std::uint32_t>& down) const override {
    for (const ComponentId id : candidates) {
      if (state_.down_counts[index(id)] != 0) down.push_back(static_cast<std::uint32_t>(id));
    }
  }

  TimerState& timer_state(SlotId slot) { return state_.timers[index(slot) - modes_.size()]; }

  void build_mode_table();
  void allocate_draw_buffers();
  void build_signal_tables();
  void select_fast_modes();

  // Random draws.
  double phase_duration_s(std::uint32_t mode, std::uint32_t phase);
  void refill_draws(std::uint32_t mode, std::uint32_t phase);
  void fill_initial_draws();
  double next_reaction_uniform();
  double draw_timer_s(SlotId slot);
  double draw_amount(DistributionId distribution);
  double apply_hook(SlotId slot, DistributionId distribution, double drawn_s) {
    if (hook_ == nullptr) [[likely]]
      return drawn_s;
    return hook_->override_duration_s({state_.now_s, chain_.root_cause, slot}, distribution,
                                      drawn_s);
  }
  void refill_single_draw(std::uint32_t mode, std::uint32_t phase);
  void start_timer(TimerId timer, DistributionId distribution, std::optional<double> uniform);
  double draw_repair_s(std::uint32_t mode);    ///< for a repair that begins now
  double draw_lifetime_s(std::uint32_t mode);  ///< for the lifetime that follows a repair

  // The event loop.
  bool run_fast_path(double until_s);
  void reset(std::uint32_t run);
  void initialize_run();
  void notify_run_begin();
  void reset_observer_baseline();
  void reload_patterns();
  void begin_chain(std::uint32_t mode, std::uint32_t draw_index, bool is_repair);
  void fire(SlotId slot);
  [[noreturn]] void throw_endless_loop(const std::string& culprit) const;
  void fire_mode(std::uint32_t mode);
  void on_mode_failure(std::uint32_t mode);
  void on_mode_repair(std::uint32_t mode);
  void on_component_up(std::uint32_t component);
  void update_aging_speeds(std::uint32_t component);
  void start_slot(SlotId slot, DistributionId distribution, double duration_s, double speed);
  /// Returns false if the distribution has no dispatcher.
  bool wake_dispatcher(DistributionId distribution, Wake::By why, TimerId timer);
  void change_speed(SlotId slot, double speed);
  bool try_flip_quietly(std::uint32_t signal, bool value);
  void flip_signal(std::uint32_t signal, bool value);
  void flip_and_settle(std::uint32_t signal, bool value);
  void settle_signals();
  void evaluate(std::uint32_t evaluation);
  void wake_mode_watchers(std::uint32_t mode);
  void run_reactions();
  void queue_wake(ReactionId reaction, Wake why);
  void clear_wakes();
  void notify_observers();
  void refresh_crossings(FluidId fluid);
  void update_level(FluidId fluid);
  double draw_fluid_content(FluidId fluid);

  const Model& model_;
  SimulatorOptions options_;
  const SimdKernels& kernels_;
  std::vector<Observer*> observers_;
  EventObserver* event_observer_;

  State state_;
  EventQueue event_queue_;
  RunControl control_;
  const std::atomic<bool>* cancelled_ = nullptr;  ///< null: cannot be cancelled
  bool is_cancelled() const {
    return cancelled_ != nullptr && cancelled_->load(std::memory_order_relaxed);
  }
  std::uint64_t event_count_ = 0;
  std::uint64_t wake_count_ = 0;
  int steps_this_instant_ = 0;
  DrawHook* hook_ = nullptr;

  // Lookup tables for the event loop, derived from the model.
  std::vector<ModeInfo> modes_;
  /// For each mode, its `FastMode` followed by its initial draws. An event then reads one place,
  /// which with six draws fits in a cache line.
  std::vector<CacheLine> hot_data_;
  std::size_t hot_stride_ = 0;  ///< bytes per mode in hot_data_
  std::byte* hot_data(std::size_t mode) {
    return reinterpret_cast<std::byte*>(hot_data_.data()) + hot_stride_ * mode;
  }
  double* initial_draws(std::size_t mode) {
    return reinterpret_cast<double*>(hot_data(mode) + sizeof(FastMode));
  }
  std::vector<SignalInfo> signals_;
  std::vector<Signal::GateLink> gate_links_;
  std::vector<Signal::PatternBit> pattern_bits_;
  std::vector<GateInfo> gates_;
  std::vector<SoleReader> sole_readers_;  ///< by signal
  std::vector<const Distribution*> distributions_;
  std::vector<std::uint64_t> streams_;  ///< by mode; padded to a multiple of 8
  std::uint64_t streams_branch_ = 0;    ///< the branch that streams_ was computed for

  // Buffers of random draws.
  bool draws_singly_ = false;                  ///< no batches: a branch lasts only a few events
  std::vector<BufferedDraws> buffered_draws_;  ///< by mode
  /// Number of phases drawn for every mode at the start of a run, about what a typical run needs. A
  /// vector of draws across modes costs little more than one draw, and most modes of a large model
  /// need only a lifetime, a repair and another lifetime.
  std::uint32_t initial_draw_count_ = 0;
  struct ModeRange {
    std::size_t begin;
    std::size_t end;
    const Distribution* distribution;
  };
  /// Ranges of adjacent modes that share a distribution: [0] of lifetimes, [1] of repair times.
  std::vector<ModeRange> same_distribution_ranges_[2];
  std::vector<DrawBatch> batches_;       ///< by mode
  std::vector<double> uniform_scratch_;  ///< two uniform numbers per mode

  // State of the current event.
  CausalChain chain_;
  std::uint64_t event_number_ = 0;
  ReactionId current_reaction_ = kNone<ReactionId>;
  struct DrawCount {
    std::uint64_t event = 0;
    std::uint32_t draws = 0;
  };
  std::vector<DrawCount> draw_counts_;  ///< by reaction

  struct QueuedWake {
    ReactionId reaction;
    Wake wake;
  };
  std::vector<QueuedWake> wakes_;
  std::size_t next_wake_ = 0;
  /// Whether a reaction has `coalesce_wakes` and, if so, whether a wake is already queued.
  enum class Coalescing : std::uint8_t { off, idle, queued };
  std::vector<Coalescing> coalescing_;

  // State for propagating signal changes.
  mutable std::vector<EvaluationCache> caches_;               ///< by evaluation
  std::vector<std::vector<std::uint64_t>> initial_patterns_;  ///< by evaluation
  std::vector<std::uint64_t> first_output_words_;  ///< by evaluation: its first 64 output bits
  std::vector<std::uint32_t> stale_evaluations_;   ///< Evaluations whose input pattern has changed.
  std::vector<std::uint8_t> is_stale_;
  std::vector<std::uint32_t> flipped_signals_;  ///< signals with listeners, once per flip
  /// By evaluation: its numeric outputs as last reported to observers.
  std::vector<std::vector<double>> reported_numbers_;
  /// By evaluation: its numbers as watching reactions last saw them; empty if it has no watchers.
  std::vector<std::vector<double>> watched_numbers_;
  /// Evaluations with watchers that were recomputed during the current change.
  std::vector<std::uint32_t> recomputed_watched_;
  void save_watched_numbers(std::uint32_t evaluation);

  // State of the current instant, for observers.
  SimultaneousFailures failures_;
  bool must_notify_ = false;
  std::vector<std::uint32_t> dirty_signals_;
  std::vector<std::uint8_t> reported_signals_;
  std::vector<SlotId> flip_causes_;
  std::vector<std::uint32_t> dirty_evaluations_;

  std::vector<std::vector<TimerId>> crossing_timers_;  ///< by fluid: timers waiting for a level
};

inline double Simulator::phase_duration_s(std::uint32_t mode, std::uint32_t phase) {
  const BufferedDraws& buffered = buffered_draws_[mode];
  if (phase - buffered.first_phase >= buffered.count) [[unlikely]]
    refill_draws(mode, phase);
  return buffered.durations_s[phase - buffered.first_phase];
}

}  // namespace nines
