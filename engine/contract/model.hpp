// The contract between the engine, which knows nothing of high availability, and the models. Start
// here; builder.hpp builds a Model, and state.hpp holds a run. docs/internals/architecture.md has
// the rules for writing a reaction.
//
// A Model is a fixed set of components, whose failure modes fail and get repaired, plus:
//  - Signal: a boolean, such as "db-1 is up". Components, failure modes, state variables, gates and
//    signal functions all produce signals.
//  - Gate: a signal that is true while enough of its input signals are true (weighted k-out-of-n).
//  - SignalFunction: a pure function from signals to signals and numbers, such as reachability.
//  - StateVariable: a small integer, such as a role. A flag is a signal that tests its value.
//  - Fluid: a quantity that changes continuously between events, such as a replication backlog.
//  - Reaction: a stateless event handler. It wakes when an input that it watches changes or one of
//    its timers fires, and acts through a Context.
//  - Event source: a failure mode, a component's restart or a Timer. Each has one ScheduledEvent.
//  - Measure: a named total to which reactions add rewards, such as lost writes.
//
// The simulator and the exact (Markov) solver run the same reactions: the simulator draws random
// times where the solver records transition rates.
//
// Gates and signal functions read only signals created before them, so there are no cycles, and no
// reaction has to keep them up to date.
//
// Simultaneous events fire in the order of their sources. After each, reactions run first in, first
// out, until nothing changes. All signals settle before a reaction wakes, so a signal that flips
// and flips back wakes none. Observers see only the state after all simultaneous events.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/base/ids.hpp"
#include "engine/base/message.hpp"
#include "engine/contract/incremental_evaluator.hpp"
#include "engine/contract/random_sources.hpp"
#include "engine/contract/state.hpp"
#include "engine/random/distribution.hpp"

namespace nines {

class SignalFlipLog;

/// Read access to the discrete state, for reactions and observers. Time, ages, drawn values and
/// fluid levels are hidden because the states of the Markov chain do not include them.
class StateView {
 public:
  virtual ~StateView() = default;
  StateView(const StateView&) = delete;
  StateView& operator=(const StateView&) = delete;

  [[gnu::always_inline]] bool value(SignalId id) const {
    return inline_read_state_ != nullptr ? inline_read_state_->signal_values[index(id)] != 0
                                         : read_signal(id);
  }
  /// Returns the total weight of the true inputs of the gate whose output is `gate`.
  int gate_sum(SignalId gate) const;
  /// Returns the latest signal flips, for observers; null if they are not logged.
  virtual const SignalFlipLog* signal_flip_log() const { return nullptr; }
  /// Returns the i-th numeric output of a signal function, such as the served load.
  virtual double numeric_output(SignalFunctionId, std::size_t i) const = 0;
  /// Returns the rate last set for a fluid. Unlike the level, it is part of the discrete state.
  double inflow_per_s(FluidId id) const { return state().fluids[index(id)].inflow_per_s(); }
  /// Returns the level at `time_s` of a fluid that only rises linearly. Only for observers.
  double observed_level(FluidId id, double time_s) const {
    const FluidState& fluid = state().fluids[index(id)];
    return fluid.level + fluid.slope_per_s * (time_s - fluid.updated_at_s);
  }

  [[gnu::always_inline]] bool is_up(ComponentId id) const {
    return inline_read_state_ != nullptr ? inline_read_state_->down_reason_counts[index(id)] == 0
                                         : read_is_up(id);
  }
  [[gnu::always_inline]] bool has_failed(FailureModeId id) const {
    return inline_read_state_ != nullptr ? inline_read_state_->mode_failed[index(id)] != 0
                                         : read_has_failed(id);
  }
  [[gnu::always_inline]] bool is_restarting(ComponentId id) const {
    return inline_read_state_ != nullptr ? inline_read_state_->is_restarting[index(id)] != 0
                                         : read_is_restarting(id);
  }
  [[gnu::always_inline]] int variable(VariableId id) const {
    return inline_read_state_ != nullptr ? inline_read_state_->variables[index(id)]
                                         : read_variable(id);
  }
  [[gnu::always_inline]] bool is_pending(TimerId id) const {
    return inline_read_state_ != nullptr
               ? inline_read_state_->scheduled_events[first_timer_source_ + index(id)].is_pending()
               : read_is_pending(id);
  }

 protected:
  /// If not null, `inline_read_state` must always be up to date: the getters then read it inline,
  /// since a virtual call would cost more than most reactions do. Otherwise they call `read_*`.
  explicit StateView(const Model& model, const State* inline_read_state = nullptr);
  bool reads_inline() const { return inline_read_state_ != nullptr; }
  virtual const State& state() const = 0;
  virtual bool read_signal(SignalId id) const { return state().signal_values[index(id)] != 0; }
  virtual bool read_is_up(ComponentId id) const {
    return state().down_reason_counts[index(id)] == 0;
  }
  virtual bool read_has_failed(FailureModeId id) const {
    return state().mode_failed[index(id)] != 0;
  }
  virtual bool read_is_restarting(ComponentId id) const {
    return state().is_restarting[index(id)] != 0;
  }
  virtual int read_variable(VariableId id) const { return state().variables[index(id)]; }
  virtual bool read_is_pending(TimerId id) const {
    return state().scheduled_events[first_timer_source_ + index(id)].is_pending();
  }

 private:
  const Model& viewed_model_;
  const State* inline_read_state_;
  std::size_t first_timer_source_;
};

/// An amount to add to a measure, such as lost writes: `factor`, times a draw from `distribution`
/// if set, times the content of `fluid` if set. The exact solver uses the distribution's mean.
struct RewardAmount {
  double factor = 1.0;
  DistributionId distribution = kNone<DistributionId>;
  FluidId fluid = kNone<FluidId>;
};

/// The actions available to a reaction. The random numbers that they use are keyed by the root
/// cause of the current event, so one component's failure never shifts the draws of another.
class ReactionContext : public StateView {
 public:
  // Timers. Each belongs to one reaction.
  virtual void start(TimerId, DistributionId) = 0;  ///< the timer must not be pending
  /// Starts a timer aligned to a periodic activity that is not simulated, such as health checks of
  /// a down server. For `cycle_s` after `cycle_timer` expires, the timer's duration is drawn with
  /// the elapsed fraction of that cycle in place of a random number. After that the draw is random,
  /// because real cycles drift. The exact solver always treats the fraction as uniformly random.
  virtual void start_aligned_to_cycle(TimerId timer, DistributionId distribution,
                                      TimerId /*cycle_timer*/, double /*cycle_s*/) {
    start(timer, distribution);
  }
  /// Does nothing if the timer is not pending.
  void cancel(TimerId timer) {
    if (!reads_inline() || is_pending(timer)) cancel_timer(timer);
  }
  /// Sets the rate at which a timer runs: 1 is real time, 0 pauses it.
  virtual void set_speed(TimerId, double speed) = 0;

  // Failure modes and components. `fail`, `reset_age` and `set_aging_speed` require
  // `Component::allows_reaction_control`.
  virtual void start_repair(
      FailureModeId) = 0;  ///< for a failed mode with RepairStart::by_reaction
  /// Sets the speed of a repair that a reaction started: 0 if pre-empted, 1/n for a shared crew.
  virtual void set_repair_speed(FailureModeId, double speed) = 0;
  /// Makes the mode fail now. Does nothing if it has already failed.
  virtual void fail(FailureModeId) = 0;
  /// Resets the mode's age and draws a new time to failure. Does nothing if the mode has failed.
  virtual void reset_age(FailureModeId) = 0;
  /// Sets how fast the component ages while up: 1 in service, the dormancy factor in standby.
  virtual void set_aging_speed(ComponentId, double speed) = 0;
  /// Starts the component's restart from the beginning, for example when power returns. Does
  /// nothing while a failure keeps the component down, since it restarts after the repair anyway.
  virtual void restart(ComponentId) = 0;

  // State variables, random choices and rewards.
  [[gnu::always_inline]] void set(VariableId id, int value) {
    if (!reads_inline() || variable(id) != value) write_variable(id, value);
  }
  struct Assignment {
    VariableId variable{};
    int value = 0;
  };
  /// Sets several variables, without evaluating signal functions for the states in between. The
  /// exact solver does evaluate them, so no watcher may depend on seeing those states.
  virtual void set_together(std::span<const Assignment> assignments) {
    for (const Assignment& assignment : assignments) set(assignment.variable, assignment.value);
  }
  /// Returns a random index into `weights`, with probability proportional to its weight.
  virtual std::size_t choose(std::span<const double> weights) = 0;
  virtual void add_reward(MeasureId, RewardAmount) = 0;

  // Fluids.
  virtual void set_flow_rate(FluidId, double slope_per_s) = 0;
  virtual void relax_towards(FluidId, double target, double rate_per_s) = 0;
  virtual void set_level(FluidId, double value) = 0;
  virtual void scale_level(FluidId, double factor) = 0;
  /// Adds the current content of the fluid `amount`, up to the level of `cap`. The exact solver
  /// assumes that the cap is never reached.
  virtual void raise_level(FluidId, FluidId amount, FluidId cap = kNone<FluidId>) = 0;
  /// Subtracts the level of the fluid `amount`. The exact solver rejects the model unless
  /// `never_goes_negative` is true.
  virtual void lower_level(FluidId, FluidId amount, bool never_goes_negative) = 0;
  /// Starts a timer that fires when the fluid reaches `level`: at once if it is already there,
  /// never if it does not get there. The time is recomputed whenever the flow changes.
  virtual void fire_timer_at_level(FluidId, double level, TimerId) = 0;

  /// Returns the level of a fluid without a window. The exact solver rejects a model that calls it,
  /// and the event is not cached, so use it only for rare decisions.
  virtual double level_of(FluidId) = 0;

  // Periodic events that change no discrete state are computed instead of simulated. A backup only
  // empties a fluid. Periodic replication stops its timers after one undisturbed cycle; at the next
  // event it sets the fluids, and restarts the timers with `skip_ahead`. The exact solver, the
  // reference simulator and a trace refuse both, and the reaction then uses ordinary timers. Such
  // an event must therefore draw nothing, or a trace would show another run than the one counted.
  /// Empties a linear fluid at every multiple of `period_s` from now on, after the events of that
  /// instant, without an event of its own; 0 stops that. Returns false if the caller must use a
  /// timer instead. No timer may wait for a level of the fluid.
  virtual bool try_reset_periodically(FluidId, double /*period_s*/) { return false; }
  /// Returns the time, or nullopt if every event must happen.
  virtual std::optional<double> time_for_skipping_s() const { return std::nullopt; }
  /// True if a timer of this reaction that was due now would have fired before the current event.
  virtual bool follows_own_timers() const { return false; }
  /// Moves a pending timer closer to its end. Valid only if `time_for_skipping_s` has a value.
  virtual void skip_ahead(TimerId, double /*elapsed_s*/) {}

 protected:
  using StateView::StateView;
  // Most calls of `cancel` and `set` change nothing, so those check first if that is cheap.
  virtual void cancel_timer(TimerId) = 0;
  virtual void write_variable(VariableId, int value) = 0;
};

/// Why a reaction is called; `source_index` is the signal, mode, timer, variable or function.
/// `timer_started` and `timer_ended` (fired or cancelled) go to the timer's dispatcher.
struct WakeReason {
  enum class Kind : std::uint8_t {
    run_start,
    signal,
    mode,
    timer,
    variable,
    signal_function,
    timer_started,
    timer_ended
  };
  Kind kind = Kind::run_start;
  std::uint32_t source_index = 0;

  bool is(SignalId signal) const { return kind == Kind::signal && source_index == index(signal); }
  bool is(FailureModeId mode) const { return kind == Kind::mode && source_index == index(mode); }
  bool is(VariableId variable) const {
    return kind == Kind::variable && source_index == index(variable);
  }
  bool is(TimerId timer) const { return kind == Kind::timer && source_index == index(timer); }
};

/// An event handler. It must keep all its state in state variables and timers, so that a copied
/// `State` has the same future and the exact solver can enumerate the Markov chain.
class Reaction {
 public:
  virtual ~Reaction() = default;
  /// Called with `WakeReason::Kind::run_start` first, then whenever a watched input changes or one
  /// of the reaction's timers fires. Calls at one instant are first in, first out.
  virtual void wake(ReactionContext&, WakeReason) const = 0;
  /// Declares each random time, choice and disruption timer of `wake`, for rare-event sampling.
  virtual void declare_randomness(DeclaredRandomness&) const {}
};

enum class FailureEffect : std::uint8_t { down, degraded };
/// Whether a repair starts at the failure, or when a reaction calls
/// `ReactionContext::start_repair`.
enum class RepairStart : std::uint8_t { immediate, by_reaction };

/// A failure mode of a component: lifetimes alternate with repairs. Lifetimes count operating time,
/// so they pause while the component is down or restarting.
struct FailureMode {
  DistributionId lifetime{};
  DistributionId repair_time{};
  ComponentId component{};
  SignalId not_failed_signal = kNone<SignalId>;  ///< kNone: no signal was requested
  FailureEffect effect = FailureEffect::down;
  RepairStart repair_start = RepairStart::immediate;
  double initial_age_s = 0.0;
  /// If not 0, the age at which the part is renewed. A start in equilibrium draws an age below it.
  double renewal_cycle_s = 0.0;
  /// Hash of `name`; selects the mode's random numbers.
  std::uint64_t random_stream = 0;
  std::uint32_t cause_category = 0;  ///< index into Model::cause_categories
  bool is_root_cause = false;        ///< counts as the root cause even if a reaction made it fail
  bool keeps_age_after_repair = false;  ///< minimal repair: a repair does not reset the age
  std::string name;                     ///< "component/mode", such as "db-1/disk"
};

struct Component {
  std::string name;
  std::uint32_t first_mode = 0;
  std::uint32_t mode_count = 0;
  SignalId up_signal{};
  DistributionId restart_time = kNone<DistributionId>;  ///< boot time after a repair; kNone: none
  EventSourceId restart_source = kNone<EventSourceId>;
  /// True if a reaction may fail the component, reset its age or change its aging speed.
  /// Such a component cannot start in the steady state.
  bool allows_reaction_control = false;
};

/// A signal that is true while the weights of its true inputs sum to at least `threshold`.
struct Gate {
  std::int32_t threshold = 0;
  SignalId output_signal{};
  struct Input {
    SignalId signal{};
    std::int32_t weight = 1;
  };
  std::vector<Input> inputs;
};

/// A small integer variable of the discrete state, in the range `min` to `max` inclusive.
struct StateVariable {
  std::string name;
  int min = 0;
  int max = 0;
  int initial_value = 0;
  /// A signal that is true while the variable equals `required_value` or, without one, is not 0.
  struct FlagSignal {
    SignalId signal{};
    std::optional<int> required_value;
    bool is_true_for(int value) const {
      return required_value ? value == *required_value : value != 0;
    }
  };
  std::vector<FlagSignal> flag_signals;
  // The same flags, for direct access; kNone: there is no such flag.
  SignalId nonzero_flag = kNone<SignalId>;
  std::vector<SignalId> flag_by_value = {};  ///< from `min` up to the last value that has a flag
  SignalId flag_for(int value) const {
    const auto i = static_cast<std::size_t>(value - min);
    return i < flag_by_value.size() ? flag_by_value[i] : kNone<SignalId>;
  }
  /// For a variable whose value identifies a failure mode: value i is entry i - 1 here; 0 is none.
  std::vector<FailureModeId> failure_mode_by_value;
  /// True if the value only repeats other variables, or is overwritten before it matters again.
  /// Rare-event sampling then ignores it when it compares states.
  bool is_bookkeeping = false;
};

/// Derives signals and numbers that a gate cannot express, such as reachability or served load.
/// `compute` must depend only on the values of the input signals, because results are cached.
struct SignalFunction {
  /// Reads input i from bit i % 64 of `input_bits[i / 64]`. Writes 0 or 1 to each of `outputs`, and
  /// sets each of `numeric_outputs`.
  using ComputeFn = std::function<void(const std::uint64_t* input_bits, std::uint8_t* outputs,
                                       double* numeric_outputs)>;
  using EvaluatorFactory = std::function<std::unique_ptr<IncrementalEvaluator>()>;
  std::string name;
  std::vector<SignalId> inputs;
  std::vector<SignalId> outputs;
  std::uint32_t numeric_output_count = 0;
  ComputeFn compute;
  /// Optional, for a function with too many combinations of inputs to cache: used in place of
  /// `compute` wherever the function is evaluated repeatedly.
  EvaluatorFactory make_incremental_evaluator = {};

  std::size_t input_word_count() const { return (inputs.size() + 63) / 64; }
};

/// What a timer stands for in reports. The models define the values; the engine ignores them.
enum class TimerRole : std::uint8_t;

/// A class of root causes, such as "hardware" or "releases".
struct CauseCategory {
  std::string name;
  /// True if `name` is only that of failure modes, and so has no meaning that reports could know.
  bool is_mode_name = false;
};

struct Timer {
  std::string name;
  std::uint64_t random_stream = 0;
  ReactionId owner{};
  Message description;  ///< shown to users when it fires: "disk-1 of array is rebuilt"
  /// True if the firing is a root cause itself (a false alarm), whatever started the timer.
  bool is_root_cause = false;
  TimerRole role{};
  std::uint32_t cause_category = 0;  ///< index into Model::cause_categories
};

struct FluidDefinition {
  std::string name;
  double min_level = 0.0;
  double max_level = 0.0;
  /// If set, reading this linear fluid returns only the inflow of the last w seconds, capped by the
  /// level, with w drawn at each read. This models the writes that a lagging sender has not yet
  /// sent. The level of such a fluid may only be set to 0.
  DistributionId inflow_window = kNone<DistributionId>;
};

/// A boolean of the model, and the component, mode, variable, gate or function that produces it.
struct Signal {
  enum class Kind : std::uint8_t { component, mode, flag, gate, signal_function };
  struct GateLink {
    std::uint32_t gate = 0;
    std::int32_t weight = 1;
  };
  /// A signal function that reads this signal, and the signal's position among its inputs.
  struct FunctionLink {
    std::uint32_t function = 0;
    std::uint32_t bit = 0;
  };
  Kind kind = Kind::component;
  /// Index of the component, mode, variable, gate or function (per `kind`) in the Model's list.
  std::uint32_t producer_index = 0;
  std::uint32_t output_index = 0;  ///< which flag of the variable, or output of the function
  bool is_observed = false;
  std::string name;
};

/// Returns the function's inputs as a bit vector, reading each with `value_of(SignalId)`.
template <class ValueOf>
std::vector<std::uint64_t> pack_input_bits(const SignalFunction& function, ValueOf value_of) {
  std::vector<std::uint64_t> input_bits(function.input_word_count());
  for (std::size_t i = 0; i < function.inputs.size(); ++i) {
    if (value_of(function.inputs[i])) input_bits[i / 64] |= std::uint64_t{1} << (i % 64);
  }
  return input_bits;
}

/// A list of lists stored in one array: list i is `items[offsets[i]]` up to `offsets[i + 1]`.
template <class T>
struct JaggedArray {
  std::vector<std::uint32_t> offsets;
  std::vector<T> items;
  std::span<const T> operator[](std::size_t i) const {
    return {items.data() + offsets[i], items.data() + offsets[i + 1]};
  }
};

/// A compiled model. Built by `ModelBuilder`, then immutable and shared by all threads.
struct Model {
  std::vector<DistributionPtr> distributions;
  std::vector<Component> components;
  std::vector<FailureMode> failure_modes;
  std::vector<Gate> gates;
  std::vector<StateVariable> variables;
  std::vector<FluidDefinition> fluids;
  std::vector<SignalFunction> signal_functions;  ///< each reads only signals created before it
  std::vector<std::string> measure_names;
  /// Index 0 covers causes that precede the run. Stores hold these indices.
  std::vector<CauseCategory> cause_categories{CauseCategory{"before the start"}};
  std::vector<Timer> timers;
  std::vector<ComponentId> restartable_components;  ///< components that have a restart time
  std::vector<std::uint64_t> restart_random_streams;
  std::vector<Signal> signals;
  struct NamedReaction {
    std::string name;
    std::uint64_t random_stream = 0;
    std::unique_ptr<const Reaction> reaction;
    bool follows_calendar = false;  ///< driven only by date and time, so it needs no warm-up
    bool coalesce_wakes = false;    ///< see WatchList::coalesce_wakes
  };
  std::vector<NamedReaction> reactions;
  /// The reaction (a repair crew, say) that sets the speed of timers started with each
  /// distribution; they are paused until then. kNone or no entry: timers run at once.
  std::vector<ReactionId> dispatcher_by_distribution;

  JaggedArray<Signal::GateLink> reader_gates_by_signal;  ///< by signal: the gates that read it
  JaggedArray<ReactionId> signal_watchers;
  JaggedArray<ReactionId> mode_watchers;
  JaggedArray<ReactionId> variable_watchers;
  JaggedArray<ReactionId> numeric_output_watchers;  ///< by signal function, for any of its numbers
  /// By signal function, then by number. An extra last list has the watchers of all its numbers.
  std::vector<JaggedArray<ReactionId>> watchers_by_numeric_output;
  JaggedArray<Signal::FunctionLink>
      reader_functions_by_signal;  ///< by signal: the functions that read it
  State initial_state;             ///< all components up and new, no event pending

  const Distribution& distribution(DistributionId id) const { return *distributions[index(id)]; }
  ReactionId timer_dispatcher_of(DistributionId id) const {
    return index(id) < dispatcher_by_distribution.size() ? dispatcher_by_distribution[index(id)]
                                                         : kNone<ReactionId>;
  }
  std::size_t event_source_count() const {
    return failure_modes.size() + restartable_components.size() + timers.size();
  }
  /// Event sources are numbered failure modes first, then restarts, then timers. Simultaneous
  /// events fire in that order.
  EventSourceId event_source(FailureModeId mode) const {
    return EventSourceId(static_cast<std::uint32_t>(mode));
  }
  EventSourceId event_source(TimerId timer) const {
    return EventSourceId(static_cast<std::uint32_t>(failure_modes.size() +
                                                    restartable_components.size() + index(timer)));
  }
  std::string event_source_name(EventSourceId source) const;
  std::uint32_t cause_category_of(EventSourceId source) const;
  /// True if the component alternates between up and down independently of the rest of the model
  /// (an alternating renewal process), so that its steady state is known in closed form.
  bool is_independent_renewal(const Component& component) const;
  /// Estimates the events per simulated second from the mean lifetimes and repair times.
  double expected_events_per_s() const;
};

inline StateView::StateView(const Model& model, const State* inline_read_state)
    : viewed_model_(model),
      inline_read_state_(inline_read_state),
      first_timer_source_(model.failure_modes.size() + model.restartable_components.size()) {}

inline int StateView::gate_sum(SignalId gate) const {
  const std::uint32_t g = viewed_model_.signals[index(gate)].producer_index;
  // A gate with two inputs may be guarded; see guarded_gate.hpp.
  if (inline_read_state_ != nullptr && viewed_model_.gates[g].inputs.size() != 2)
    return inline_read_state_->gate_input_sums[g];
  int sum = 0;
  for (const Gate::Input& input : viewed_model_.gates[g].inputs)
    sum += value(input.signal) ? input.weight : 0;
  return sum;
}

}  // namespace nines
