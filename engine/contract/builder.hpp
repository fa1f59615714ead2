// ModelBuilder: assembles a `Model`, and rejects dangling ids, duplicate names and cycles.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "engine/contract/model.hpp"

namespace nines {

struct ModeSpec {
  std::string name;  ///< "disk"; the mode and its random stream are named "component/disk"
  DistributionPtr lifetime;
  DistributionPtr repair_time;
  FailureEffect effect = FailureEffect::down;
  RepairStart repair_start = RepairStart::immediate;
  double initial_age_s = 0.0;
  std::string cause_category = {};  ///< empty: use `name`
  bool is_root_cause = false;
  bool keeps_age = false;
};

struct CellSpec {
  std::string name;
  int min = 0;
  int max = 1;
  int initial_value = 0;
  std::vector<ModeId> mode_by_value = {};
};

struct FluidSpec {
  std::string name;
  double min_level = 0.0;
  double max_level = 0.0;
  double initial_level = 0.0;
  DistributionId window = kNone<DistributionId>;
};

/// Describes an `Evaluation`. Each name in `output_names` becomes a signal.
struct EvaluationSpec {
  std::string name;
  std::vector<SignalId> inputs;
  std::vector<std::string> output_names;
  std::uint32_t number_count = 0;
  Evaluation::Function function;
};

/// The inputs whose changes wake a reaction. A reaction also wakes when one of its timers fires.
struct WatchList {
  std::vector<SignalId> signals;
  std::vector<ModeId> modes;
  std::vector<CellId> cells = {};
  std::vector<EvaluationId> evaluations = {};  ///< wakes when their numeric outputs change
  /// Merges simultaneous changes into one wake. Set it only if the reaction ignores which input
  /// changed, and a second wake without a further change would do nothing.
  bool coalesce_wakes = false;

  /// Adds `signal` unless it is kNone or already listed.
  void add_signal(SignalId signal);
};

/// Names of modes, timers and reactions seed their random streams, so `build` rejects duplicates.
class ModelBuilder {
 public:
  /// Replaces every distribution added from now on with `filter(distribution)`.
  void set_distribution_filter(std::function<DistributionPtr(DistributionPtr)> filter) {
    distribution_filter_ = std::move(filter);
  }
  DistributionId add_distribution(DistributionPtr distribution);
  const Distribution& distribution(DistributionId id) const {
    return *model_.distributions[index(id)];
  }
  const Timer& timer(TimerId id) const { return model_.timers[index(id)]; }
  /// Makes timers started with `distribution` wait until `dispatcher` sets their speed.
  void set_dispatcher(DistributionId distribution, ReactionId dispatcher);

  /// Adds a component. If `restart_time` is null, it is up as soon as it is repaired.
  ComponentId add_component(std::string name, std::vector<ModeSpec> modes,
                            DistributionPtr restart_time = nullptr);
  SignalId up_signal(ComponentId) const;
  ModeId mode(ComponentId, std::size_t i) const;
  SignalId working_signal(ModeId);  ///< true while the mode has not failed

  SignalId add_gate(std::string name, std::int32_t threshold, std::vector<Gate::Input> inputs);
  SignalId add_gate(std::string name, std::int32_t threshold, const std::vector<SignalId>& inputs);
  /// `all_of` adds an AND gate and `any_of` an OR gate. Given one input, they return that input.
  SignalId all_of(std::string name, const std::vector<SignalId>& inputs);
  SignalId any_of(std::string name, const std::vector<SignalId>& inputs);
  CellId add_cell(CellSpec spec);
  SignalId nonzero_signal(CellId);            ///< true while the cell is not 0
  SignalId equals_signal(CellId, int value);  ///< true while the cell is `value`
  CellId cell_of_flag(SignalId flag) const;
  /// Adds an evaluation and returns its output signals, in order.
  std::vector<SignalId> add_evaluation(EvaluationSpec spec);
  EvaluationId last_evaluation() const;
  FluidId add_fluid(FluidSpec spec);
  MeasureId add_measure(std::string name);
  void observe(SignalId);  ///< reports the signal's changes to observers

  /// Adds a timer that belongs to the next reaction added. `description` tells users what its
  /// firing means: "disk-1 of array is rebuilt".
  TimerId add_timer(std::string name, std::string description = {});
  /// Makes the timer's firing a root cause of the given category, whatever started the timer.
  void mark_spontaneous(TimerId, const std::string& category);
  /// Sets the cause category of a timer that is started at the beginning of a run.
  void set_cause_category(TimerId, std::uint32_t category);
  /// Returns the index of the cause category `name`, adding it if it is new.
  std::uint32_t add_cause_category(const std::string& name);
  std::uint32_t cause_category_of(ModeId mode) const {
    return model_.modes[index(mode)].cause_category;
  }
  /// Adds a reaction, which owns all timers added since the previous reaction.
  ReactionId add_reaction(std::string name, std::unique_ptr<const Reaction>, WatchList watches,
                          bool follows_calendar = false);
  /// Allows reactions to call `fail`, `renew` and `set_operating_speed` on the component.
  void mark_controlled(ComponentId);

  /// Returns the finished model. Throws std::invalid_argument if it is inconsistent.
  std::shared_ptr<const Model> build();

 private:
  SignalId add_signal(Signal::Kind kind, std::size_t source_index, std::string name,
                      std::size_t sub_index = 0);
  SignalId find_or_add_flag(CellId, std::optional<int> required_value, std::string name);
  Model model_;
  std::function<DistributionPtr(DistributionPtr)> distribution_filter_;
  std::vector<WatchList> reaction_watches_;
  std::vector<double> initial_levels_;
  std::size_t owned_timer_count_ = 0;
};

}  // namespace nines
