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
#include "engine/run/draw_addresses.hpp"
#include "engine/run/draw_hook.hpp"
#include "engine/run/event_queue.hpp"
#include "engine/run/signal_function_cache.hpp"
#include "engine/statistics/observer.hpp"

namespace nines {

enum class StartCondition : std::uint8_t {
  all_components_new,  ///< all components up, each mode at its `initial_age_s`
  equilibrium,         ///< independently failing components start in their steady state
};

struct SimulatorOptions {
  std::uint64_t seed = 1;
  StartCondition start_condition = StartCondition::all_components_new;
  SimdWidth simd_width = SimdWidth::automatic;
  /// The expected length of a run. It sizes the batches of draws, and never affects results.
  double typical_horizon_s = 3.15e7;
  double failure_acceleration = 1.0;  ///< times to failure are divided by this factor
};

/// Thrown when events keep triggering each other without time advancing. Names one participant.
class EndlessEventLoop : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// More events and reaction calls than this at one instant throw `EndlessEventLoop`.
inline constexpr int kMaxEventsPerInstant = 1'000'000;

/// Returns a copy of `state` with an independent future: later draws use other random streams, and
/// every pending event redraws its remaining time, given its age.
State make_branch(const Model& model, const State& state, std::uint64_t seed,
                  std::uint64_t branch_number);

class Simulator final : public ReactionContext {
 public:
  Simulator(const Model& model, SimulatorOptions options, std::vector<Observer*> observers = {},
            EventObserver* event_observer = nullptr);

  void begin_run(std::uint32_t run);
  /// Continues from `state`. Observers receive `on_run_begin`.
  void load(State state);
  /// Continues from the current state of `other`, which must run the same model. Pending events
  /// keep their times, and later draws use the random streams of `branch`. Cheap enough for many
  /// short branches.
  void fork_from(const Simulator& other, std::uint64_t branch);
  /// Switches later draws to the random streams of `branch`. Valid only after `copy_from`.
  void set_branch(std::uint64_t branch) { state_.branch_id = branch; }
  /// Makes a pending lifetime, repair or timer end after `remaining_s`, measured at speed 1.
  void set_remaining_time(EventSourceId source, double remaining_s);
  /// Installs a hook for random draws; null removes it.
  void set_draw_hook(DrawHook* hook) { draw_hook_ = hook; }
  /// Processes all events before `until_s` and moves the clock there. Returns false, with the clock
  /// at the last event, if an observer requested a stop or `cancelled` became true.
  bool advance(double until_s, const std::atomic<bool>* cancelled = nullptr);
  /// Processes all events of the next instant. Returns false if none comes before `until_s`.
  bool process_next_instant(double until_s);
  /// Ends the run at the current time. Observers receive `on_run_end`.
  void end_run();
  /// Makes a mode fail now, from outside the model. Does nothing if it has already failed.
  void inject_failure(FailureModeId mode);
  /// Completes a mode's repair now. Does nothing unless a repair is in progress.
  void finish_repair(FailureModeId mode);
  /// Returns the time of the next scheduled event; infinity if there is none.
  double next_event_time_s() { return event_queue_.next_time_s(); }

  const State& current_state() const { return state_; }
  ObserverRunView snapshot() {
    return {state_.now_s, *this, run_control_, causal_chain_.root_cause,
            failures_this_instant_.at(state_.now_s)};
  }
  std::uint64_t event_count() const { return event_count_; }
  /// Returns the number of events plus reaction calls, as a rough measure of CPU work.
  std::uint64_t event_and_wake_count() const { return event_count_ + wake_count_; }

  // Overrides of StateView and Context.
  double numeric_output(SignalFunctionId id, std::size_t i) const override {
    return function_caches_[index(id)].look_up().numeric_outputs[i];
  }
  void start(TimerId, DistributionId) override;
  void start_aligned_to_cycle(TimerId, DistributionId, TimerId cycle_timer,
                              double cycle_s) override;
  void cancel(TimerId) override;
  void set_speed(TimerId, double speed) override;
  void start_repair(FailureModeId) override;
  void set_repair_speed(FailureModeId, double speed) override;
  void fail(FailureModeId) override;
  void reset_age(FailureModeId) override;
  void set_aging_speed(ComponentId, double speed) override;
  void restart(ComponentId) override;
  void set(VariableId, int value) override;
  std::size_t choose(std::span<const double> weights) override;
  void add_reward(MeasureId, RewardAmount) override;
  void set_flow_rate(FluidId, double slope_per_s) override;
  void relax_towards(FluidId, double target, double rate_per_s) override;
  void set_level(FluidId, double value) override;
  void scale_level(FluidId, double factor) override;
  void raise_level(FluidId, FluidId amount_source, FluidId cap) override;
  void lower_level(FluidId, FluidId amount_source, bool never_goes_negative) override;
  void fire_timer_at_level(FluidId, double level, TimerId) override;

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
  /// a signal function. `other` means that the general path is needed.
  struct SoleSignalReader {
    enum class Kind : std::uint8_t { none, gate, signal_function, other };
    Kind kind = Kind::other;
    std::uint32_t reader_index = 0;  ///< index of the gate or signal function
    std::uint32_t bit = 0;           ///< position among the function's inputs
  };
  /// What `run_fast_path` reads at every event of a failure mode that is independent of the rest of
  /// the model and has no listeners. Kept small, and stored next to its predrawn durations.
  struct alignas(8) FastPathMode {
    static constexpr std::uint32_t kNotOnFastPath = 0xFFFFFFFFU;
    static constexpr std::uint32_t kNoGate = 0xFFFFFFFFU;
    std::uint32_t component = kNotOnFastPath;
    std::uint32_t signal = 0;
    std::uint32_t sole_gate = kNoGate;   ///< the gate that is the only reader of `signal`
    std::uint32_t distribution_xor = 0;  ///< lifetime id XOR repair id, to toggle between them
  };
  struct alignas(64) CacheLine {
    std::byte bytes[64];
  };
  struct SignalInfo {
    std::uint32_t gate_links_begin = 0;
    std::uint32_t gate_links_end = 0;
    std::uint32_t function_links_begin = 0;
    std::uint32_t function_links_end = 0;
    bool has_listeners = false;  ///< watched by a reaction, or observed
  };
  struct GateInfo {
    std::int32_t threshold = 0;
    std::uint32_t signal = 0;
  };
  /// A failure mode's random durations for `count` periods from `first_period`. Period 2i is
  /// lifetime i, and period 2i + 1 is the repair that follows it.
  struct BufferedDurations {
    const double* durations_s = nullptr;
    std::uint32_t first_period = 0;
    std::uint32_t count = 0;
  };
  static constexpr std::uint32_t kMinPredrawnDurations = 4;
  static constexpr std::uint32_t kMaxPredrawnDurations = 32;
  static constexpr std::uint32_t kLifetimesPerDrawBatch = 8;  ///< a batch has as many repairs
  struct DrawBatch {
    double durations_s[2 * kLifetimesPerDrawBatch];
  };

  const State& state() const override { return state_; }
  void append_indices_of_down(const std::vector<ComponentId>& candidates,
                              std::vector<std::uint32_t>& down) const override {
    for (const ComponentId id : candidates) {
      if (state_.down_reason_counts[index(id)] != 0) down.push_back(static_cast<std::uint32_t>(id));
    }
  }

  TimerProvenance& timer_state(EventSourceId source) {
    return state_.timers[index(source) - failure_modes_.size()];
  }

  void build_failure_mode_table();
  void allocate_draw_buffers();
  void build_signal_tables();
  void select_fast_path_modes();

  // Random draws.
  double lifetime_or_repair_s(std::uint32_t mode, std::uint32_t period);
  void refill_duration_buffer(std::uint32_t mode, std::uint32_t period);
  void predraw_durations();
  double next_reaction_uniform();
  double draw_timer_s(EventSourceId source);
  double draw_reward_or_window_value(DistributionId distribution);
  double apply_draw_hook(EventSourceId source, DistributionId distribution, double drawn_s) {
    if (draw_hook_ == nullptr) [[likely]]
      return drawn_s;
    return draw_hook_->override_duration_s({state_.now_s, causal_chain_.root_cause, source},
                                           distribution, drawn_s);
  }
  void draw_period_duration_unbatched(std::uint32_t mode, std::uint32_t period);
  void start_timer(TimerId timer, DistributionId distribution, std::optional<double> uniform);
  double draw_repair_s(std::uint32_t mode);    ///< for a repair that begins now
  double draw_lifetime_s(std::uint32_t mode);  ///< for the lifetime that follows a repair

  // The event loop.
  bool run_fast_path(double until_s);
  void reset(std::uint32_t run);
  void initialize_run();
  void notify_run_begin();
  void resync_observers_with_state();
  void rebuild_function_inputs();
  void begin_causal_chain(std::uint32_t mode, std::uint32_t draw_index, bool is_repair);
  void fire_event(EventSourceId source);
  [[noreturn]] void throw_endless_loop(const std::string& culprit) const;
  void fail_or_repair(std::uint32_t mode);
  void on_mode_failure(std::uint32_t mode);
  void on_mode_repair(std::uint32_t mode);
  void on_component_up(std::uint32_t component);
  void apply_aging_speed(std::uint32_t component);
  void schedule_event(EventSourceId source, DistributionId distribution, double duration_s,
                      double speed);
  /// Wakes the reaction that paces timers of this distribution. Returns false if there is none.
  bool wake_timer_dispatcher(DistributionId distribution, WakeReason::Kind why, TimerId timer);
  void set_clock_speed(EventSourceId source, double speed);
  bool try_flip_without_propagation(std::uint32_t signal, bool value);
  void flip_signal(std::uint32_t signal, bool value);
  void flip_and_propagate(std::uint32_t signal, bool value);
  void finish_signal_propagation();
  void evaluate_function(std::uint32_t function);
  void wake_mode_watchers(std::uint32_t mode);
  void run_reactions();
  void queue_wake(ReactionId reaction, WakeReason why);
  void clear_wakes();
  void notify_observers();
  void reschedule_level_crossings(FluidId fluid);
  void advance_fluid_to_now(FluidId fluid);
  double read_level_or_windowed_inflow(FluidId fluid);

  const Model& model_;
  SimulatorOptions options_;
  const SimdKernels& simd_kernels_;
  std::vector<Observer*> observers_;
  EventObserver* event_observer_;

  State state_;
  EventQueue event_queue_;
  ObserverRequests run_control_;
  const std::atomic<bool>* cancelled_ = nullptr;  ///< null: cannot be cancelled
  bool is_cancelled() const {
    return cancelled_ != nullptr && cancelled_->load(std::memory_order_relaxed);
  }
  std::uint64_t event_count_ = 0;
  std::uint64_t wake_count_ = 0;
  int events_and_wakes_this_instant_ = 0;
  DrawHook* draw_hook_ = nullptr;

  // Lookup tables for the event loop, derived from the model.
  std::vector<ModeInfo> failure_modes_;
  /// For each failure mode, its `FastPathMode` followed by its predrawn durations. Stored together
  /// so that an event reads only one cache line, if the mode has at most six durations.
  std::vector<CacheLine> fast_path_data_;
  std::size_t fast_path_bytes_per_mode_ = 0;
  std::byte* fast_path_data(std::size_t mode) {
    return reinterpret_cast<std::byte*>(fast_path_data_.data()) + fast_path_bytes_per_mode_ * mode;
  }
  double* predrawn_durations(std::size_t mode) {
    return reinterpret_cast<double*>(fast_path_data(mode) + sizeof(FastPathMode));
  }
  std::vector<SignalInfo> signals_;
  std::vector<Signal::GateLink> gate_links_;
  std::vector<Signal::FunctionLink> function_links_;
  std::vector<GateInfo> gates_;
  std::vector<SoleSignalReader> sole_reader_by_signal_;
  std::vector<const Distribution*> distributions_;
  std::vector<std::uint64_t> random_stream_by_mode_;  ///< padded to a multiple of 8
  std::uint64_t branch_id_of_cached_streams_ = 0;

  // Buffers of random draws.
  bool is_draw_batching_off_ = false;                  ///< set for forked runs, which are short
  std::vector<BufferedDurations> buffered_durations_;  ///< by mode
  /// Number of lifetimes and repair times drawn per failure mode at the start of a run, about what
  /// a typical run needs. A SIMD draw across modes costs little more than one draw, and most modes
  /// of a large model need only a lifetime, a repair and another lifetime.
  std::uint32_t predrawn_durations_per_mode_ = 0;
  struct ModeRange {
    std::size_t begin;
    std::size_t end;
    const Distribution* distribution;
  };
  /// Ranges of adjacent modes that share a distribution: [0] of lifetimes, [1] of repair times.
  std::vector<ModeRange> same_distribution_ranges_[2];
  std::vector<DrawBatch> draw_batch_by_mode_;
  std::vector<double> uniform_scratch_;  ///< two uniform numbers per mode

  // State of the current event.
  CausalChain causal_chain_;
  std::uint64_t current_event_serial_ = 0;
  ReactionId current_reaction_ = kNone<ReactionId>;
  struct EventDrawCounter {
    std::uint64_t event = 0;
    std::uint32_t draws = 0;
  };
  std::vector<EventDrawCounter> draws_in_event_by_reaction_;

  struct QueuedWake {
    ReactionId reaction;
    WakeReason wake;
  };
  std::vector<QueuedWake> wake_queue_;
  std::size_t next_wake_index_ = 0;
  /// Whether a reaction has `coalesce_wakes` and, if so, whether a wake is already queued.
  enum class WakeCoalescing : std::uint8_t { off, idle, queued };
  std::vector<WakeCoalescing> wake_coalescing_by_reaction_;

  // State for propagating signal changes.
  mutable std::vector<SignalFunctionCache> function_caches_;         ///< by signal function
  std::vector<std::vector<std::uint64_t>> initial_function_inputs_;  ///< by signal function
  std::vector<std::uint64_t> first_64_outputs_by_function_;
  std::vector<std::uint32_t> stale_functions_;  ///< signal functions whose inputs have changed
  std::vector<std::uint8_t> is_function_stale_;
  std::vector<std::uint32_t>
      flipped_signals_with_listeners_;  ///< signals with listeners, once per flip
  /// By signal function: its numeric outputs as last reported to observers.
  std::vector<std::vector<double>> reported_numeric_outputs_;
  /// By signal function: the numeric outputs that watching reactions last saw; empty if unwatched.
  std::vector<std::vector<double>> numeric_outputs_seen_by_watchers_;
  /// Signal functions, watched by a reaction, that were re-evaluated during the current change.
  std::vector<std::uint32_t> recomputed_watched_functions_;
  void save_outputs_seen_by_watchers(std::uint32_t function);

  // State of the current instant, for observers.
  SimultaneousFailures failures_this_instant_;
  bool must_notify_observers_ = false;
  std::vector<std::uint32_t> unreported_signals_;
  std::vector<std::uint8_t> reported_signal_values_;
  std::vector<EventSourceId> last_flip_cause_by_signal_;
  std::vector<std::uint32_t> unreported_functions_;

  std::vector<std::vector<TimerId>> level_timers_by_fluid_;  ///< timers waiting for a level
};

inline double Simulator::lifetime_or_repair_s(std::uint32_t mode, std::uint32_t period) {
  const BufferedDurations& buffered = buffered_durations_[mode];
  if (period - buffered.first_period >= buffered.count) [[unlikely]]
    refill_duration_buffer(mode, period);
  return buffered.durations_s[period - buffered.first_period];
}

}  // namespace nines
