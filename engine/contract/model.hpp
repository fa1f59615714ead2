// The contract between the engine, which knows nothing of high availability, and the models. Start
// here; builder.hpp builds a Model, state.hpp holds a run, docs/internals/contract.md has more.
//
// A Model is a fixed set of components, whose failure modes (Mode) fail and get repaired, plus:
//  - Signal: a boolean, such as "db-1 is up". Components, modes, cells, gates and evaluations all
//    produce signals.
//  - Gate: a signal that is true while enough of its input signals are true (weighted k-out-of-n).
//  - Evaluation: a pure function from signals to more signals and numbers, such as reachability.
//  - Cell: a small integer variable, such as a role. A flag is a signal that tests a cell.
//  - Fluid: a quantity that changes continuously between events, such as a replication backlog.
//  - Reaction: a stateless event handler. It wakes when an input that it watches changes or one of
//    its timers fires, and acts through a Context.
//  - Slot: holds the one pending event of a failure mode, a component's restart or a Timer.
//  - Measure: a named total to which reactions add rewards, such as lost writes.
//
// The simulator and the exact (Markov) solver run the same reactions: the simulator draws random
// times where the solver records transition rates.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/base/ids.hpp"
#include "engine/contract/random_sources.hpp"
#include "engine/contract/state.hpp"
#include "engine/random/distribution.hpp"

namespace nines {

/// Read access to the discrete state, for reactions and observers. Time, ages, drawn values and
/// fluid levels are hidden because the states of the Markov chain do not include them.
class StateView {
 public:
  virtual ~StateView() = default;
  StateView(const StateView&) = delete;
  StateView& operator=(const StateView&) = delete;

  /// Returns the current value of a signal.
  bool value(SignalId id) const {
    return direct_state_ != nullptr ? direct_state_->signal_values[index(id)] != 0
                                    : read_signal(id);
  }
  /// Returns the i-th numeric output of an evaluation.
  virtual double number(EvaluationId, std::size_t i) const = 0;
  /// Returns the rate last set for a fluid. Unlike the level, it is part of the discrete state.
  double inflow_per_s(FluidId id) const {
    const FluidState& fluid = state().fluids[index(id)];
    return fluid.flow == FluidState::Flow::linear ? fluid.slope_per_s
                                                  : fluid.target * fluid.rate_per_s;
  }

  bool is_up(ComponentId id) const {
    return direct_state_ != nullptr ? direct_state_->down_counts[index(id)] == 0 : read_is_up(id);
  }
  /// Appends to `down` the index of each of the `candidates` that is down.
  virtual void collect_down(const std::vector<ComponentId>& candidates,
                            std::vector<std::uint32_t>& down) const {
    for (const ComponentId id : candidates) {
      if (!is_up(id)) down.push_back(static_cast<std::uint32_t>(id));
    }
  }
  bool has_failed(ModeId id) const {
    return direct_state_ != nullptr ? direct_state_->mode_failed[index(id)] != 0
                                    : read_has_failed(id);
  }
  bool is_restarting(ComponentId id) const {
    return direct_state_ != nullptr ? direct_state_->is_restarting[index(id)] != 0
                                    : read_is_restarting(id);
  }
  int cell(CellId id) const {
    return direct_state_ != nullptr ? direct_state_->cells[index(id)] : read_cell(id);
  }
  bool is_pending(TimerId id) const {
    return direct_state_ != nullptr
               ? direct_state_->slots[first_timer_slot_ + index(id)].is_pending()
               : read_is_pending(id);
  }

 protected:
  /// If `direct_state` is not null, it must always be up to date: the getters then read it inline,
  /// since a virtual call would cost more than most reactions do. Otherwise they call `read_*`.
  explicit StateView(const Model& model, const State* direct_state = nullptr);
  virtual const State& state() const = 0;
  virtual bool read_signal(SignalId id) const { return state().signal_values[index(id)] != 0; }
  virtual bool read_is_up(ComponentId id) const { return state().down_counts[index(id)] == 0; }
  virtual bool read_has_failed(ModeId id) const { return state().mode_failed[index(id)] != 0; }
  virtual bool read_is_restarting(ComponentId id) const {
    return state().is_restarting[index(id)] != 0;
  }
  virtual int read_cell(CellId id) const { return state().cells[index(id)]; }
  virtual bool read_is_pending(TimerId id) const {
    return state().slots[first_timer_slot_ + index(id)].is_pending();
  }

 private:
  const State* direct_state_;
  std::size_t first_timer_slot_;
};

/// A reward: `factor`, times a draw from `distribution` if set, times the current content of
/// `fluid` if set. The exact solver uses the distribution's mean.
struct RewardAmount {
  double factor = 1.0;
  DistributionId distribution = kNone<DistributionId>;
  FluidId fluid = kNone<FluidId>;
};

/// The actions available to a reaction. The random numbers that they use are keyed by the root
/// cause of the current event, so one component's failure never shifts the draws of another.
class Context : public StateView {
 public:
  // Timers. Each belongs to one reaction.
  virtual void start(TimerId, DistributionId) = 0;  ///< the timer must not be pending
  /// Starts a timer in phase with a periodic activity that has no events, such as health checks of
  /// a down member. During the first cycle after the timer `since` fired or was due, the elapsed
  /// fraction of the cycle replaces the random number. Real cycles drift, so later ones are drawn.
  /// The exact solver treats the phase as uniform.
  virtual void start_in_phase(TimerId timer, DistributionId distribution, TimerId /*since*/,
                              double /*cycle_s*/) {
    start(timer, distribution);
  }
  virtual void cancel(TimerId) = 0;  ///< does nothing if the timer is not pending
  /// Sets the rate at which a timer runs: 1 is real time, 0 pauses it.
  virtual void set_speed(TimerId, double speed) = 0;

  // Failure modes and components. `fail`, `renew` and `set_operating_speed` require
  // `Component::is_controlled`.
  virtual void start_repair(ModeId) = 0;  ///< for a failed mode with RepairStart::by_reaction
  /// Sets the speed of a repair that a reaction started: 0 if pre-empted, 1/n for a shared crew.
  virtual void set_repair_speed(ModeId, double speed) = 0;
  /// Makes the mode fail now. Does nothing if it has already failed.
  virtual void fail(ModeId) = 0;
  /// Resets the mode's age and draws a new time to failure. Does nothing if the mode has failed.
  virtual void renew(ModeId) = 0;
  /// Sets how fast the component ages while up: 1 in service, the dormancy factor in standby.
  virtual void set_operating_speed(ComponentId, double speed) = 0;
  /// Starts the component's restart from the beginning, for example when power returns. Does
  /// nothing while a failure keeps the component down, since it restarts after the repair anyway.
  virtual void restart(ComponentId) = 0;

  // Cells, random choices and rewards.
  virtual void set(CellId, int value) = 0;
  /// Returns a random index into `weights`, with probability proportional to its weight.
  virtual std::size_t choose(std::span<const double> weights) = 0;
  virtual void add_reward(MeasureId, RewardAmount) = 0;

  // Fluids.
  virtual void set_flow(FluidId, double slope_per_s) = 0;
  virtual void relax_towards(FluidId, double target, double rate_per_s) = 0;
  virtual void set_level(FluidId, double value) = 0;
  virtual void scale_level(FluidId, double factor) = 0;
  /// Adds the current content of the fluid `amount`, up to the level of `cap`. The exact solver
  /// assumes that the cap is never reached.
  virtual void raise_level(FluidId, FluidId amount, FluidId cap = kNone<FluidId>) = 0;
  /// Subtracts the level of the fluid `amount`. The exact solver rejects the model unless
  /// `is_always_enough` promises that the result is never negative.
  virtual void lower_level(FluidId, FluidId amount, bool is_always_enough) = 0;
  /// Starts a timer that fires when the fluid reaches `level`: at once if it is already there,
  /// never if it does not get there. The time is recomputed whenever the flow changes.
  virtual void start_at_level(FluidId, double level, TimerId) = 0;

 protected:
  using StateView::StateView;
};

/// The reason for waking a reaction; `id` indexes the signal, mode, timer, cell or evaluation.
/// `timer_started` and `timer_ended` (fired or cancelled) go to the timer's dispatcher.
struct Wake {
  enum class By : std::uint8_t {
    begin,
    signal,
    mode,
    timer,
    cell,
    evaluation,
    timer_started,
    timer_ended
  };
  By by = By::begin;
  std::uint32_t id = 0;

  bool is(SignalId signal) const { return by == By::signal && id == index(signal); }
  bool is(ModeId mode) const { return by == By::mode && id == index(mode); }
  bool is(CellId cell) const { return by == By::cell && id == index(cell); }
  bool is(TimerId timer) const { return by == By::timer && id == index(timer); }
};

/// An event handler. It must keep all its state in cells and timers, so that a copied `State` has
/// the same future and the exact solver can enumerate the Markov chain.
class Reaction {
 public:
  virtual ~Reaction() = default;
  /// Called with `Wake::By::begin` at the start of a run, then whenever a watched input changes or
  /// an owned timer fires. Wakes at one instant are handled first in, first out.
  virtual void wake(Context&, Wake) const = 0;
  /// Lists every random time, choice and trigger that `wake` uses. A test checks the list.
  virtual void declare_randomness(RandomSources&) const {}
};

enum class FailureEffect : std::uint8_t { down, degraded };
/// Whether a repair starts at the failure, or when a reaction calls `Context::start_repair`.
enum class RepairStart : std::uint8_t { immediate, by_reaction };

/// A failure mode of a component: lifetimes alternate with repairs. Lifetimes count operating time,
/// so they pause while the component is down or restarting.
struct Mode {
  DistributionId lifetime{};
  DistributionId repair_time{};
  ComponentId component{};
  SignalId signal = kNone<SignalId>;  ///< true while the mode has not failed; kNone: unused
  FailureEffect effect = FailureEffect::down;
  RepairStart repair_start = RepairStart::immediate;
  double initial_age_s = 0.0;
  /// Hash of `name`; selects the mode's random numbers.
  std::uint64_t random_stream = 0;
  std::uint32_t cause_category = 0;  ///< index into Model::cause_categories
  bool is_root_cause = false;        ///< counts as the root cause even if a reaction made it fail
  bool keeps_age = false;            ///< minimal repair: a repair does not reset the age
  std::string name;                  ///< "component/mode", such as "db-1/disk"
};

struct Component {
  std::string name;
  std::uint32_t first_mode = 0;
  std::uint32_t mode_count = 0;
  SignalId signal{};                                    ///< true while the component is up
  DistributionId restart_time = kNone<DistributionId>;  ///< delay after a repair; kNone: none
  SlotId restart_slot = kNone<SlotId>;
  /// True if a reaction may fail or renew the component, or change its operating speed.
  bool is_controlled = false;
};

/// A signal that is true while the weights of its true inputs sum to at least `threshold`.
struct Gate {
  std::int32_t threshold = 0;
  SignalId signal{};
  struct Input {
    SignalId signal{};
    std::int32_t weight = 1;
  };
  std::vector<Input> inputs;
};

/// A small integer variable of the discrete state, in the range `min` to `max` inclusive.
struct Cell {
  std::string name;
  int min = 0;
  int max = 0;
  int initial_value = 0;
  /// A signal that is true while the cell equals `required_value` or, without one, is not 0.
  struct Flag {
    SignalId signal{};
    std::optional<int> required_value;
    bool is_true_for(int value) const {
      return required_value ? value == *required_value : value != 0;
    }
  };
  std::vector<Flag> flags;
  /// For a cell that refers to a failure mode: value i means `mode_by_value[i - 1]`, 0 means none.
  std::vector<ModeId> mode_by_value;
};

/// Derives signals and numbers that a gate cannot express, such as reachability or served load. The
/// function must depend only on its pattern (the bit vector of inputs): results are cached.
struct Evaluation {
  /// Reads input i from bit i % 64 of `pattern[i / 64]`. Writes 0 or 1 to each of `outputs`, and
  /// sets each of `numbers`.
  using Function =
      std::function<void(const std::uint64_t* pattern, std::uint8_t* outputs, double* numbers)>;
  std::string name;
  std::vector<SignalId> inputs;
  std::vector<SignalId> outputs;
  std::uint32_t number_count = 0;  ///< how many numeric outputs it has
  Function function;

  std::size_t pattern_words() const { return (inputs.size() + 63) / 64; }
};

struct Timer {
  std::string name;
  std::uint64_t random_stream = 0;
  ReactionId owner{};
  std::string description;  ///< what the firing means, shown to users
  /// True if the firing is a root cause itself (a false alarm), whatever started the timer.
  bool is_spontaneous = false;
  std::uint32_t cause_category = 0;  ///< index into Model::cause_categories
};

struct FluidDefinition {
  std::string name;
  double min_level = 0.0;
  double max_level = 0.0;
  /// If set, reading this linear fluid returns only the inflow of the last w seconds, capped by the
  /// level, with w drawn at each read. This models the writes that a lagging sender has not yet
  /// sent. The level of such a fluid may only be set to 0.
  DistributionId window = kNone<DistributionId>;
};

/// A boolean of the model, and the component, mode, cell, gate or evaluation that produces it.
struct Signal {
  enum class Kind : std::uint8_t { component, mode, flag, gate, evaluation };
  struct GateLink {
    std::uint32_t gate = 0;
    std::int32_t weight = 1;
  };
  /// The position of a signal in the input pattern of an evaluation.
  struct PatternBit {
    std::uint32_t evaluation = 0;
    std::uint32_t bit = 0;
  };
  Kind kind = Kind::component;
  std::uint32_t source_index = 0;  ///< index in the Model's table for `kind`; for a flag, its cell
  std::uint32_t sub_index = 0;     ///< which flag of the cell, or which output of the evaluation
  bool is_observed = false;
  std::string name;
};

/// Returns the evaluation's inputs as a bit vector, reading each with `value_of(SignalId)`.
template <class ValueOf>
std::vector<std::uint64_t> input_pattern(const Evaluation& evaluation, ValueOf value_of) {
  std::vector<std::uint64_t> pattern(evaluation.pattern_words());
  for (std::size_t i = 0; i < evaluation.inputs.size(); ++i) {
    if (value_of(evaluation.inputs[i])) pattern[i / 64] |= std::uint64_t{1} << (i % 64);
  }
  return pattern;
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
  std::vector<Mode> modes;
  std::vector<Gate> gates;
  std::vector<Cell> cells;
  std::vector<FluidDefinition> fluids;
  std::vector<Evaluation> evaluations;  ///< each reads only signals created before it
  std::vector<std::string> measure_names;
  /// Categories of root causes, such as "hardware" or "releases". Index 0 covers causes that
  /// precede the run.
  std::vector<std::string> cause_categories{"before the start"};
  std::vector<Timer> timers;
  std::vector<ComponentId> restartable_components;  ///< components that have a restart time
  std::vector<std::uint64_t> restart_streams;
  std::vector<Signal> signals;
  struct NamedReaction {
    std::string name;
    std::uint64_t random_stream = 0;
    std::unique_ptr<const Reaction> reaction;
    bool follows_calendar = false;  ///< driven only by the calendar, so it needs no warm-up
    bool coalesce_wakes = false;    ///< see WatchList::coalesce_wakes
  };
  std::vector<NamedReaction> reactions;
  /// By distribution: the reaction (a repair crew, say) that sets the speed of timers started with
  /// that distribution, which are paused until then. kNone or no entry: timers run at once.
  std::vector<ReactionId> dispatchers;

  JaggedArray<Signal::GateLink> gate_links;  ///< by signal: the gates that read it
  JaggedArray<ReactionId> signal_watchers;
  JaggedArray<ReactionId> mode_watchers;
  JaggedArray<ReactionId> cell_watchers;
  JaggedArray<ReactionId> number_watchers;       ///< by evaluation
  JaggedArray<Signal::PatternBit> pattern_bits;  ///< by signal: the evaluations that read it
  State initial_state;                           ///< all components up and new, no event pending

  const Distribution& distribution(DistributionId id) const { return *distributions[index(id)]; }
  ReactionId dispatcher_of(DistributionId id) const {
    return index(id) < dispatchers.size() ? dispatchers[index(id)] : kNone<ReactionId>;
  }
  std::size_t slot_count() const {
    return modes.size() + restartable_components.size() + timers.size();
  }
  /// Slots are numbered modes first, then restarts, then timers. Simultaneous events fire in the
  /// order of their slots.
  SlotId slot(ModeId mode) const { return SlotId(static_cast<std::uint32_t>(mode)); }
  SlotId slot(TimerId timer) const {
    return SlotId(
        static_cast<std::uint32_t>(modes.size() + restartable_components.size() + index(timer)));
  }
  std::string slot_name(SlotId slot) const;
  std::uint32_t cause_category_of(SlotId slot) const;
  /// True if the component alternates between up and down independently of the rest of the model
  /// (an alternating renewal process), so that its steady state is known in closed form.
  bool is_independent_renewal(const Component& component) const;
  /// Estimates the events per simulated second from the mean lifetimes and repair times.
  double events_per_s() const;
};

inline StateView::StateView(const Model& model, const State* direct_state)
    : direct_state_(direct_state),
      first_timer_slot_(model.modes.size() + model.restartable_components.size()) {}

}  // namespace nines
