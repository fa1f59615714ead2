// The internals of state space exploration. explore.cpp builds the CTMC, explorer_state.cpp encodes
// and lumps states, and explorer_events.cpp runs events and implements `ReactionContext`.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/solve/explore.hpp"
#include "engine/solve/key_table.hpp"

namespace nines {

/// Thrown to abandon an exploration after a reaction has accessed another module.
struct ModulesMergedException {};

/// Assigns small integer codes to distinct values, in order of first use from 0.
template <class T>
class ValueInterner {
 public:
  std::size_t find_or_add(const T& value, std::size_t max_code) {
    constexpr std::size_t kLinearSearchLimit = 8;
    for (std::size_t i = 0; i < std::min(kLinearSearchLimit, values_.size()); ++i) {
      if (values_[i] == value) return i;
    }
    const auto [it, inserted] = code_by_value_.emplace(value, values_.size());
    if (inserted) {
      CHECK(values_.size() <= max_code, "more than {} values of one field of the state", max_code);
      values_.push_back(value);
    }
    return it->second;
  }
  const T& operator[](std::size_t code) const { return values_[code]; }
  const std::vector<T>& values() const { return values_; }

 private:
  std::vector<T> values_;
  std::map<T, std::size_t> code_by_value_;
};

/// A scheduled event's part of the state key. A mode that has not failed stores only `phase`,
/// because the rest of the state implies its distribution and speed.
struct ScheduledEventKey {
  DistributionId distribution = kNone<DistributionId>;
  double speed = 0.0;
  std::uint8_t phase = 0;
  auto operator<=>(const ScheduledEventKey&) const = default;
};
/// How the CTMC represents a distribution: as no delay, as never firing, or as exponential phases.
struct CtmcDelay {
  enum class Kind : std::uint8_t { not_computed, immediate, never, phase_type };
  Kind kind = Kind::not_computed;
  PhaseType phase_type;
};

/// Model-sized arrays that successive explorers reuse, so that each costs only the size of its
/// module. Between explorations, `state` equals the model's initial state.
struct ExplorerWorkspace {
  ExplorerWorkspace(const Model& model, ModulePartition& modules, const ExploreOptions& options);

  const Model& model;
  ModulePartition& modules;
  const ExploreOptions& options;
  State state;
  std::vector<std::uint8_t>
      phase_by_event_source;  ///< current phase of its phase-type distribution
  std::vector<CtmcDelay> delay_by_distribution;
  /// Maps each distribution to the first one with the same definition and timer dispatcher.
  std::vector<DistributionId> canonical_distribution;

  std::vector<std::uint8_t> is_element_in_module;  ///< for the module being explored
  std::vector<std::uint8_t> is_signal_in_module;   ///< 0: not in it, or not yet checked

  // Interner indices. Symmetric units share an interner, so their equal states get equal codes.
  std::vector<std::uint32_t> interner_by_event_source, interner_by_component, interner_by_fluid;
  std::vector<ValueInterner<ScheduledEventKey>> event_key_interners;
  std::vector<ValueInterner<double>> aging_speed_interners;
  std::vector<ValueInterner<StateSpace::FlowParameters>> flow_interners;

  std::vector<SignalFunctionCache> function_caches;  ///< by signal function
  std::vector<std::uint8_t> is_function_stale;
  /// Each signal function whose numeric outputs are watched, with the values its watchers last saw.
  std::vector<std::pair<std::uint32_t, std::vector<double>>> watched_numeric_outputs;

  /// By fluid: the current event multiplies the level by this factor, then adds the amount below.
  std::vector<double> event_level_factor_by_fluid;
  std::vector<double> amount_added_by_event_to_fluid;
  /// By fluid: the fractions of other fluids' old levels that the current event also adds.
  std::vector<std::vector<std::pair<FluidId, double>>> fluid_transfers;

 private:
  void share_interners_among_symmetric_units();
};

/// Explores the state space of one module. Acts as the `ReactionContext` of its reactions.
class StateSpaceExplorer final : public ReactionContext {
 public:
  StateSpaceExplorer(ExplorerWorkspace& workspace, const std::vector<std::size_t>& elements,
                     StateVisitor& visitor);

  /// Explores the module breadth-first. Restores the workspace unless it throws.
  StateSpace run();

  // Overrides of `StateView` and `ReactionContext`.
  double numeric_output(SignalFunctionId, std::size_t i) const override;
  void start(TimerId, DistributionId) override;
  void cancel_timer(TimerId) override;
  void set_speed(TimerId, double speed) override;
  void start_repair(FailureModeId) override;
  void set_repair_speed(FailureModeId, double speed) override;
  void fail(FailureModeId) override;
  void reset_age(FailureModeId) override;
  void set_aging_speed(ComponentId, double speed) override;
  void restart(ComponentId) override;
  void write_variable(VariableId, int value) override;
  std::size_t choose(std::span<const double> weights) override;
  void add_reward(MeasureId, RewardAmount) override;
  void set_flow_rate(FluidId, double slope_per_s) override;
  void relax_towards(FluidId, double target, double rate_per_s) override;
  void set_level(FluidId, double value) override;
  void scale_level(FluidId, double factor) override;
  void raise_level(FluidId, FluidId source_fluid, FluidId cap) override;
  void lower_level(FluidId, FluidId source_fluid, bool never_goes_negative) override;
  double level_of(FluidId) override;
  void fire_timer_at_level(FluidId, double level, TimerId) override;

 private:
  const State& state() const override { return state_; }
  bool read_signal(SignalId) const override;
  bool read_is_up(ComponentId id) const override {
    require_in_module(modules_.element_of(id));
    return state_.down_reason_counts[index(id)] == 0;
  }
  bool read_has_failed(FailureModeId id) const override {
    require_in_module(modules_.element_of(model_.failure_modes[index(id)].component));
    return state_.mode_failed[index(id)] != 0;
  }
  bool read_is_restarting(ComponentId id) const override {
    require_in_module(modules_.element_of(id));
    return state_.is_restarting[index(id)] != 0;
  }
  int read_variable(VariableId id) const override {
    require_in_module(modules_.element_of(id));
    return state_.variables[index(id)];
  }
  bool read_is_pending(TimerId id) const override {
    require_in_module(modules_.element_of(id));
    return state_.scheduled_events[index(model_.event_source(id))].is_pending();
  }
  void reset_module();
  void restore_workspace();
  void require_in_module(std::size_t element) const;
  const CtmcDelay& ctmc_delay(DistributionId distribution, std::size_t source);

  struct SymmetricSetLayout;
  void locate_units_in_state_key();
  void add_symmetric_set(SymmetricSetLayout layout);
  std::vector<std::uint8_t> components_that_can_fail_together();
  double state_count_lower_bound();
  void canonicalise_state_key();
  std::size_t global_unit_index(std::int32_t set, std::uint32_t unit) const {
    return symmetric_set_layouts_[static_cast<std::size_t>(set)].first_unit + unit;
  }
  void compute_unit_signatures();
  bool break_signature_tie();
  void count_equivalent_units(const std::vector<std::uint8_t>& key);
  void permute_units(const std::vector<std::size_t>& destination, std::size_t set_index);
  void verify_symmetry(StateId from, std::size_t set_index);
  void encode_state();
  void decode_state(const std::uint8_t* key);
  /// Whether the events of symmetric units in equal states are explored once, or once per unit.
  enum class SymmetricUnitHandling : std::uint8_t { lumped, separate };
  void record_outgoing_transitions(const std::vector<std::uint8_t>& key,
                                   SymmetricUnitHandling handling);
  bool is_clock_running(std::size_t source) const;

  void propagate_signal(std::size_t signal, bool value);
  void finish_signal_propagation(bool wake_watchers);
  void set_down_reason_count(std::size_t component, std::uint16_t down_count);
  void apply_aging_speed(std::size_t component);
  void set_variable(std::size_t variable, int value);
  void schedule_event(std::size_t source, DistributionId distribution);
  void cancel_event(std::size_t source);
  void on_mode_failure(std::size_t mode);
  void on_mode_repair(std::size_t mode);
  void fire_event(std::size_t source);
  void run_reactions();
  /// Wakes the reaction that paces timers of this distribution. Returns false if there is none.
  bool wake_timer_dispatcher(DistributionId distribution, WakeReason::Kind reason, TimerId timer);
  /// Runs `event` and its immediate consequences once for each sequence of random choices, and
  /// calls `on_outcome` with the probability of that sequence.
  template <class Event, class OnOutcome>
  void for_each_random_outcome(const Event& event, const OnOutcome& on_outcome);
  std::size_t next_choice_outcome(std::span<const double> weights);
  void explore_state(StateId from);
  void record_transition(double rate);
  void emit_rate_matrix_row(StateId from);

  const Model& model_;
  ModulePartition& modules_;
  const ExploreOptions& options_;
  StateVisitor& visitor_;
  std::vector<NotMarkovian::Reason> rejection_reasons_;

  // References into the workspace; see `ExplorerWorkspace`.
  ExplorerWorkspace& workspace_;
  State& state_;
  std::vector<std::uint8_t>& phase_by_event_source_;
  std::vector<std::uint8_t>& is_element_in_module_;
  std::vector<std::uint8_t>& is_signal_in_module_;
  const std::vector<std::uint32_t>&interner_by_event_source_, &interner_by_component_,
      &interner_by_fluid_;
  std::vector<ValueInterner<ScheduledEventKey>>& event_key_interners_;
  std::vector<ValueInterner<double>>& aging_speed_interners_;
  std::vector<ValueInterner<StateSpace::FlowParameters>>& flow_interners_;
  std::vector<SignalFunctionCache>& function_caches_;
  std::vector<std::uint8_t>& is_function_stale_;

  // The contents of the module, as indices into the model's tables.
  std::size_t module_id_ = 0;
  const std::vector<std::size_t>& module_elements_;
  std::vector<std::uint32_t> components_, modes_, restartable_components_, variables_, timers_,
      fluids_, reactions_;
  std::vector<std::uint32_t> event_sources_;  ///< the module's modes, restarts, timers; sorted
  std::vector<std::uint8_t> state_key_;
  std::optional<StateKeyInterner> state_table_;
  /// Where the units of one `InterchangeableUnitSet` are stored in the state key.
  struct SymmetricSetLayout {
    std::size_t index_in_options = 0;
    /// By unit: the offsets of its bytes in the key, in corresponding order.
    std::vector<std::vector<std::uint32_t>> key_offsets;
    std::vector<std::vector<FailureModeId>>
        modes;                   ///< failure modes of each unit, in corresponding order
    std::size_t first_unit = 0;  ///< index of the set's first unit among the units of all sets
  };
  std::vector<SymmetricSetLayout> symmetric_set_layouts_;
  /// A state variable that names a failure mode, and so must change when units are permuted.
  struct ModeValuedVariable {
    std::uint32_t key_offset;
    std::uint32_t variable;
    std::int32_t set = -1;  ///< the symmetric set that contains the variable; -1 if none
    std::uint32_t unit = 0;
    std::uint32_t position = 0;
  };
  std::vector<ModeValuedVariable> mode_valued_variables_;
  /// 1 for each byte of the state key that belongs to a `ModeValuedVariable`.
  std::vector<std::uint8_t> is_mode_valued_key_byte_;
  /// Locates a failure mode: its symmetric set (-1 if none), its unit, and its index in that unit.
  struct ModePositionInSymmetricSet {
    std::int32_t set = -1;
    std::uint32_t unit = 0;
    std::uint32_t position = 0;
  };
  std::vector<ModePositionInSymmetricSet> unit_position_by_mode_;
  /// A state variable of unit `from` names a mode of unit `to`. `label` hashes their two positions.
  struct CrossUnitModeReference {
    std::size_t from;
    std::size_t to;
    std::uint64_t label;
  };
  std::vector<CrossUnitModeReference> unit_links_;
  /// A hash of each symmetric unit's state, by `global_unit_index`; see `compute_unit_signatures`.
  std::vector<std::uint64_t> unit_signatures_, refined_signatures_, sorted_signatures_;
  static constexpr std::uint32_t kNoUnit = ~std::uint32_t{0};
  std::vector<std::uint32_t> unit_by_event_source_;  ///< global unit index, or kNoUnit
  /// By global unit index: how many units in the same state this unit represents. The first such
  /// unit holds the count, and the others hold 0.
  std::vector<std::uint32_t> equivalent_unit_counts_;

  mutable std::vector<SignalId> signals_known_in_module_;
  std::vector<std::uint32_t> stale_functions_;
  std::vector<std::uint32_t> changed_signals_;

  // Scratch data of the event being run.
  struct QueuedWake {
    ReactionId reaction;
    WakeReason wake;
  };
  std::vector<QueuedWake> wake_queue_;
  std::size_t next_wake_index_ = 0;
  std::size_t running_reaction_element_ = 0;
  bool in_reaction_ = false;
  std::vector<std::size_t> zero_delay_events_;  ///< event sources that fire in this instant
  int events_and_wakes_this_instant_ = 0;
  struct ChoicePoint {
    struct Alternative {
      std::size_t weight_index;
      double probability;
    };
    std::vector<Alternative> alternatives = {};
    std::size_t current_alternative = 0;
  };
  std::vector<ChoicePoint> choice_stack_;
  std::size_t next_choice_index_ = 0;
  double outcome_probability_ = 1.0;
  struct EventReward {
    MeasureId measure;
    FluidId fluid;
    double amount;
  };
  std::vector<EventReward> event_rewards_;
  std::vector<double>& event_level_factor_by_fluid_;
  std::vector<double>& amount_added_by_event_to_fluid_;
  std::vector<std::vector<std::pair<FluidId, double>>>& fluid_transfers_;
  void reset_fluid_level_changes();
  void add_fraction_of_source_level(FluidId id, FluidId source_fluid, double fraction);

  // The outgoing transitions and rewards of the state being explored.
  struct Successor {
    StateId to;
    double rate;
    /// By fluid: the sums of rate * level factor and of rate * level offset.
    std::vector<std::pair<double, double>> level_changes;
    /// By (fluid, source fluid): the sum of rate * transferred fraction.
    std::map<std::pair<std::size_t, FluidId>, double> transfers;
  };
  std::vector<Successor> successors_;
  std::vector<std::int32_t> successor_index_by_state_;  ///< index into `successors_`, or -1
  std::map<std::pair<MeasureId, FluidId>, double> reward_rates_of_current_state_;
  bool has_fluid_rewards_ = false;
  StateSpace result_;
};

}  // namespace nines
