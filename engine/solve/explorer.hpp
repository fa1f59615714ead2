// The internals of state space exploration. explore.cpp builds the CTMC, explorer_state.cpp encodes
// and lumps states, and explorer_events.cpp runs events and implements `Context`.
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
struct ModulesMerged {};

/// Assigns small integer codes to distinct values, in order of first use from 0.
template <class T>
class Codebook {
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

/// A slot's contribution to the state key. A mode that has not failed stores only `phase`, because
/// the rest of the state implies its distribution and speed.
struct SlotValue {
  DistributionId distribution = kNone<DistributionId>;
  double speed = 0.0;
  std::uint8_t phase = 0;
  auto operator<=>(const SlotValue&) const = default;
};
/// How the CTMC represents a distribution: as no delay, as never firing, or as exponential phases.
struct PhaseModel {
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
  std::vector<std::uint8_t> phase;  ///< current phase of each slot
  std::vector<PhaseModel> phase_models;
  /// Maps each distribution to the first one with the same definition and attendant.
  std::vector<DistributionId> canonical_distribution;

  std::vector<std::uint8_t> atom_in_module;    ///< 1 for atoms of the module being explored
  std::vector<std::uint8_t> signal_in_module;  ///< 1 once a signal is known to be in that module

  // Interchangeable units share their first unit's codebooks, so equal states get equal codes.
  std::vector<std::uint32_t> slot_codebook_index, component_codebook_index, fluid_codebook_index;
  std::vector<Codebook<SlotValue>> slot_codebooks;
  std::vector<Codebook<double>> speed_codebooks;
  std::vector<Codebook<StateSpace::FlowParameters>> flow_codebooks;

  std::vector<EvaluationCache> memos;  ///< cached results of each evaluation
  std::vector<std::uint8_t> is_evaluation_dirty;
  /// Each evaluation whose numeric outputs are watched, with the values its watchers last saw.
  std::vector<std::pair<std::uint32_t, std::vector<double>>> watched_numbers;

  /// By fluid: the current event sets level = level_factor * old level + level_offset.
  std::vector<double> level_factor;
  std::vector<double> level_offset;
  /// By fluid: the fractions of other fluids' old levels that the current event also adds.
  std::vector<std::vector<std::pair<FluidId, double>>> level_transfers;

 private:
  void share_codebooks();
};

/// Explores the state space of one module. Acts as the `Context` of its reactions.
class Explorer final : public Context {
 public:
  Explorer(ExplorerWorkspace& workspace, const std::vector<std::size_t>& atoms,
           StateVisitor& visitor);

  /// Explores the module breadth-first. Restores the workspace unless it throws.
  StateSpace run();

  // Overrides of `StateView` and `Context`.
  double number(EvaluationId, std::size_t i) const override;
  void start(TimerId, DistributionId) override;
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
  void raise_level(FluidId, FluidId source_fluid, FluidId cap) override;
  void lower_level(FluidId, FluidId source_fluid, bool is_sufficient) override;
  void start_at_level(FluidId, double level, TimerId) override;

 private:
  const State& state() const override { return state_; }
  bool read_signal(SignalId) const override;
  bool read_is_up(ComponentId id) const override {
    check_access(modules_.atom_of(id));
    return state_.down_counts[index(id)] == 0;
  }
  bool read_has_failed(ModeId id) const override {
    check_access(modules_.atom_of(model_.modes[index(id)].component));
    return state_.mode_failed[index(id)] != 0;
  }
  bool read_is_restarting(ComponentId id) const override {
    check_access(modules_.atom_of(id));
    return state_.is_restarting[index(id)] != 0;
  }
  int read_cell(CellId id) const override {
    check_access(modules_.atom_of(id));
    return state_.cells[index(id)];
  }
  bool read_is_pending(TimerId id) const override {
    check_access(modules_.atom_of(id));
    return state_.slots[index(model_.slot(id))].is_pending();
  }
  void reset_module();
  void release_workspace();
  void check_access(std::size_t atom) const;
  const PhaseModel& phase_model(DistributionId distribution, std::size_t slot);

  void locate_units();
  std::vector<std::uint8_t> find_concurrent_failures();
  double state_count_lower_bound();
  void canonicalise_key();
  std::size_t global_unit_index(std::int32_t set, std::uint32_t unit) const {
    return set_layouts_[static_cast<std::size_t>(set)].first_unit + unit;
  }
  void compute_signatures();
  bool break_signature_tie();
  void count_equivalent_units(const std::vector<std::uint8_t>& key);
  void permute_units(const std::vector<std::size_t>& destination, std::size_t set_index);
  void verify_symmetry(StateId from, std::size_t set_index);
  void encode_state();
  void decode_state(const std::uint8_t* key);
  /// Whether the events of units in equal states are followed once for all, or for each unit.
  enum class UnitHandling : std::uint8_t { lumped, separate };
  void follow_events(const std::vector<std::uint8_t>& key, UnitHandling handling);
  bool is_running(std::size_t slot) const;

  void propagate_signal(std::size_t signal, bool value);
  void settle_signals(bool wake_watchers);
  void set_down_count(std::size_t component, std::uint16_t down_count);
  void update_ageing_speeds(std::size_t component);
  void set_cell(std::size_t cell, int value);
  void start_slot(std::size_t slot, DistributionId distribution);
  void clear_slot(std::size_t slot);
  void on_mode_failure(std::size_t mode);
  void on_mode_repair(std::size_t mode);
  void fire_slot(std::size_t slot);
  void run_reactions();
  /// Queues a wake for the attendant of `distribution`. Returns false if it has none.
  bool notify_attendant(DistributionId distribution, Wake::By reason, TimerId timer);
  /// Runs `event` and its immediate consequences once for each sequence of random choices, and
  /// calls `on_outcome` with the probability of that sequence.
  template <class Event, class OnOutcome>
  void for_each_branch(const Event& event, const OnOutcome& on_outcome);
  std::size_t take_branch(std::span<const double> weights);
  void explore_state(StateId from);
  void record_transition(double rate);
  void emit_row(StateId from);

  const Model& model_;
  ModulePartition& modules_;
  const ExploreOptions& options_;
  StateVisitor& visitor_;
  std::vector<NotMarkovian::Reason> rejection_reasons_;

  // References into the workspace; see `ExplorerWorkspace`.
  ExplorerWorkspace& workspace_;
  State& state_;
  std::vector<std::uint8_t>& phase_;
  std::vector<std::uint8_t>& atom_in_module_;
  std::vector<std::uint8_t>& signal_in_module_;
  const std::vector<std::uint32_t>&slot_codebook_index_, &component_codebook_index_,
      &fluid_codebook_index_;
  std::vector<Codebook<SlotValue>>& slot_codebooks_;
  std::vector<Codebook<double>>& speed_codebooks_;
  std::vector<Codebook<StateSpace::FlowParameters>>& flow_codebooks_;
  std::vector<EvaluationCache>& memos_;
  std::vector<std::uint8_t>& is_evaluation_dirty_;

  // The contents of the module, as indices into the model's tables.
  std::size_t module_id_ = 0;
  const std::vector<std::size_t>& atoms_;
  std::vector<std::uint32_t> components_, modes_, restarts_, cells_, timers_, fluids_, reactions_;
  std::vector<std::uint32_t> slots_;  ///< slots of the module's modes, restarts and timers; sorted
  std::vector<std::uint8_t> state_key_;
  std::optional<KeyTable> state_table_;
  /// Where the units of one `InterchangeableSet` are stored in the state key.
  struct SetLayout {
    std::size_t index_in_options = 0;
    /// By unit: the offsets of its bytes in the key, in corresponding order.
    std::vector<std::vector<std::uint32_t>> key_offsets;
    std::vector<std::vector<ModeId>> modes;  ///< failure modes of each unit, in corresponding order
    std::size_t first_unit = 0;  ///< index of the set's first unit among the units of all sets
  };
  std::vector<SetLayout> set_layouts_;
  /// A cell whose value identifies a failure mode, and so must change when units are permuted.
  struct ModeReference {
    std::uint32_t key_offset;
    std::uint32_t cell;
    std::int32_t set = -1;  ///< the set whose unit contains the cell; -1 if none
    std::uint32_t unit = 0;
    std::uint32_t position = 0;
  };
  std::vector<ModeReference> mode_references_;
  /// 1 for each key byte that belongs to a `ModeReference`.
  std::vector<std::uint8_t> is_reference_byte_;
  /// The set, the unit and the position within that unit of a mode. `set` is -1 if it is in none.
  struct UnitPosition {
    std::int32_t set = -1;
    std::uint32_t unit = 0;
    std::uint32_t position = 0;
  };
  std::vector<UnitPosition> mode_positions_;
  /// A cell of unit `from` refers to a mode of unit `to`. `label` hashes their two positions.
  struct UnitLink {
    std::size_t from;
    std::size_t to;
    std::uint64_t label;
  };
  std::vector<UnitLink> unit_links_;
  /// Indexed by `global_unit_index`; see `compute_signatures`.
  std::vector<std::uint64_t> signatures_, refined_signatures_, sorted_signatures_;
  static constexpr std::uint32_t kNoUnit = ~std::uint32_t{0};
  std::vector<std::uint32_t> unit_of_slot_;  ///< by slot: global unit index, or kNoUnit
  /// By global unit index: how many units in the same state this unit represents. The first such
  /// unit holds the count, and the others hold 0.
  std::vector<std::uint32_t> unit_multiplicity_;

  mutable std::vector<SignalId> checked_signals_;  ///< the signals flagged in `signal_in_module_`
  std::vector<std::uint32_t> dirty_evaluations_;
  std::vector<std::uint32_t> changed_signals_;

  // Scratch data of the event being run.
  struct QueuedWake {
    ReactionId reaction;
    Wake wake;
  };
  std::vector<QueuedWake> wakes_;
  std::size_t next_wake_ = 0;
  std::size_t running_reaction_atom_ = 0;
  bool in_reaction_ = false;
  std::vector<std::size_t> immediate_slots_;  ///< zero-delay slots that fire in this instant
  int steps_this_instant_ = 0;
  struct ChoicePoint {
    struct Alternative {
      std::size_t weight_index;
      double probability;
    };
    std::vector<Alternative> alternatives = {};
    std::size_t current_alternative = 0;
  };
  std::vector<ChoicePoint> choice_stack_;
  std::size_t next_choice_ = 0;
  double branch_probability_ = 1.0;
  struct EventReward {
    MeasureId measure;
    FluidId fluid;
    double amount;
  };
  std::vector<EventReward> event_rewards_;
  std::vector<double>& level_factor_;
  std::vector<double>& level_offset_;
  std::vector<std::vector<std::pair<FluidId, double>>>& level_transfers_;
  void reset_level_changes();
  void add_fluid_fraction(FluidId id, FluidId source_fluid, double fraction);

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
  std::vector<std::int32_t> successor_index_;  ///< by state: index into `successors_`, or -1
  std::map<std::pair<MeasureId, FluidId>, double> state_reward_rates_;
  bool has_fluid_rewards_ = false;
  StateSpace result_;
};

}  // namespace nines
