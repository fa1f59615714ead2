// ModelBuilder: assembles a `Model`, and rejects dangling ids, duplicate names and cycles.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "engine/contract/model.hpp"

namespace nines {

struct FailureModeSpec {
  std::string name;  ///< "disk"; the mode and its random stream are named "component/disk"
  DistributionPtr lifetime;
  DistributionPtr repair_time;
  FailureEffect effect = FailureEffect::down;
  RepairStart repair_start = RepairStart::immediate;
  double initial_age_s = 0.0;
  CauseCategory cause_category = {};  ///< without a name: use `name`
  bool is_root_cause = false;
  bool keeps_age_after_repair = false;
  double renewal_cycle_s = 0.0;
};

struct VariableSpec {
  std::string name;
  int min = 0;
  int max = 1;
  int initial_value = 0;
  std::vector<FailureModeId> failure_mode_by_value = {};
};

struct FluidSpec {
  std::string name;
  double min_level = 0.0;
  double max_level = 0.0;
  double initial_level = 0.0;
  DistributionId inflow_window = kNone<DistributionId>;
};

/// Describes a `SignalFunction`. Each name in `output_names` becomes a signal.
struct SignalFunctionSpec {
  std::string name;
  std::vector<SignalId> inputs;
  std::vector<std::string> output_names;
  std::uint32_t numeric_output_count = 0;
  SignalFunction::ComputeFn compute;
  SignalFunction::EvaluatorFactory make_incremental_evaluator = {};
};

struct NumericOutput {
  SignalFunctionId function{};
  std::size_t index = 0;
};

/// The inputs whose changes wake a reaction (event handler). Its own timers also wake it.
struct WatchList {
  std::vector<SignalId> signals;
  std::vector<FailureModeId> failure_modes;
  std::vector<VariableId> variables = {};
  std::vector<SignalFunctionId> signal_functions = {};  ///< wakes when their numeric outputs change
  /// Wakes the reaction only once for simultaneous changes. Set it only if the reaction ignores
  /// which input changed, and a second call without a further change would do nothing.
  bool coalesce_wakes = false;
  /// Like `signal_functions`, for single numbers. The exact solver wakes the reaction for any
  /// number of their functions, so a call without a change must do nothing.
  std::vector<NumericOutput> numeric_outputs = {};

  /// Adds `signal` unless it is kNone or already listed.
  void add_signal(SignalId signal);
  /// Adds `mode` unless it is already listed.
  void add_mode(FailureModeId mode);
};

/// Names of modes, timers and reactions seed their random streams, so `build` rejects duplicates.
class ModelBuilder {
 public:
  /// Replaces every distribution added from now on with `transform(distribution)`.
  void set_distribution_transform(std::function<DistributionPtr(DistributionPtr)> transform) {
    distribution_transform_ = std::move(transform);
  }
  DistributionId add_distribution(DistributionPtr distribution);
  const Distribution& distribution(DistributionId id) const {
    return *model_.distributions[index(id)];
  }
  const Timer& timer(TimerId id) const { return model_.timers[index(id)]; }
  /// Makes timers started with `distribution` start paused, until the reaction `dispatcher` (such
  /// as a repair crew) sets their speed.
  void set_timer_dispatcher(DistributionId distribution, ReactionId dispatcher);

  /// Adds a component. If `restart_time` is null, it is up as soon as it is repaired.
  ComponentId add_component(std::string name, std::vector<FailureModeSpec> modes,
                            DistributionPtr restart_time = nullptr);
  SignalId up_signal(ComponentId) const;
  FailureModeId failure_mode(ComponentId, std::size_t i) const;
  SignalId not_failed_signal(FailureModeId);

  SignalId add_gate(std::string name, std::int32_t threshold, std::vector<Gate::Input> inputs);
  SignalId add_gate(std::string name, std::int32_t threshold, const std::vector<SignalId>& inputs);
  /// `all_of` adds an AND gate and `any_of` an OR gate. Given one input, they return that input.
  SignalId all_of(std::string name, const std::vector<SignalId>& inputs);
  SignalId any_of(std::string name, const std::vector<SignalId>& inputs);
  VariableId add_variable(VariableSpec spec);
  VariableId add_bookkeeping_variable(VariableSpec spec);  ///< see `StateVariable`
  SignalId nonzero_signal(VariableId);
  SignalId equals_signal(VariableId, int value);
  VariableId variable_tested_by(SignalId flag) const;
  /// Adds a signal function and returns its output signals, in order.
  std::vector<SignalId> add_signal_function(SignalFunctionSpec spec);
  SignalFunctionId last_added_signal_function() const;
  FluidId add_fluid(FluidSpec spec);
  MeasureId add_measure(std::string name);
  void mark_observed(SignalId);  ///< reports the signal's changes to observers

  /// Adds a timer that belongs to the next reaction added. `description` tells users what its
  /// firing means: "disk-1 of array is rebuilt".
  TimerId add_timer(std::string name, Message description = {}, TimerRole role = {});
  /// Gives `role` to all timers that have been added for the next reaction.
  void set_role_of_new_timers(TimerRole role);
  /// Makes the timer's firing a root cause of the given category, whatever started the timer.
  void mark_as_root_cause(TimerId, const std::string& category);
  /// Sets the cause category of a timer that is started at the beginning of a run.
  void set_cause_category(TimerId, std::uint32_t category);
  /// Returns the index of `category`, adding it if it is new.
  std::uint32_t add_cause_category(const CauseCategory& category);
  std::uint32_t cause_category_of(FailureModeId mode) const {
    return model_.failure_modes[index(mode)].cause_category;
  }
  /// Adds a reaction, which owns all timers added since the previous reaction.
  ReactionId add_reaction(std::string name, std::unique_ptr<const Reaction>, WatchList watches,
                          bool follows_calendar = false);
  /// Allows reactions to call `fail`, `reset_age` and `set_aging_speed` on the component.
  void allow_reaction_control(ComponentId);

  /// Returns the finished model. Throws std::invalid_argument if it is inconsistent.
  std::shared_ptr<const Model> build();

 private:
  SignalId add_signal(Signal::Kind kind, std::size_t source_index, std::string name,
                      std::size_t sub_index = 0);
  SignalId find_or_add_flag_signal(VariableId, std::optional<int> required_value, std::string name);
  void link_watchers();
  void link_numeric_output_watchers();
  Model model_;
  std::function<DistributionPtr(DistributionPtr)> distribution_transform_;
  std::vector<WatchList> reaction_watches_;
  std::vector<double> initial_fluid_levels_;
  std::size_t owned_timer_count_ = 0;
};

}  // namespace nines
