// State space exploration: turns a model into a CTMC by running the simulator's own event handlers.
// Where the simulator draws a random number, the explorer records a rate or follows every outcome.
// It fires each pending timer in turn; a timer of zero length fires within the same transition.
//
// This folder is the numerical solver; start here. chain.hpp defines the CTMC, steady_state.hpp and
// transient.hpp solve it, and combine.hpp combines independent modules. studies/simulation/exact
// drives them.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "engine/base/interrupted.hpp"
#include "engine/contract/model.hpp"
#include "engine/run/signal_function_cache.hpp"
#include "engine/solve/chain.hpp"
#include "engine/solve/phase_type.hpp"

namespace nines {

/// Thrown when a model cannot be expressed as a CTMC. Lists the causes.
class NotMarkovian : public std::runtime_error {
 public:
  struct Reason {
    std::string source_name;   ///< a failure mode such as "db-1/disk", a timer or a fluid
    std::string distribution;  ///< the unsupported distribution; empty for other problems
    std::string problem = "is not exponential";
    bool operator==(const Reason&) const = default;
  };
  explicit NotMarkovian(std::vector<Reason> reasons);
  const std::vector<Reason>& reasons() const { return reasons_; }

 private:
  std::vector<Reason> reasons_;
};

/// Thrown when the state space exceeds its size limit.
class TooManyStates : public std::runtime_error {
 public:
  explicit TooManyStates(std::size_t max_states);
  std::size_t max_states = 0;
};

/// A union-find partition of a model into modules. No reaction of one module reads or changes
/// another, so each is an independent CTMC. Modules may still feed one gate or signal function.
///
/// The partition starts from the inputs that reactions declare they watch. The explorer merges
/// modules further when a reaction accesses an element outside its own module.
/// Policies do not declare independence, because a wrong declaration would give wrong results.
class ModulePartition {
 public:
  explicit ModulePartition(const Model& model);

  /// Returns the union-find index of an element: a component with its failure modes, a state
  /// variable, a timer, a fluid or a reaction.
  std::size_t element_of(ComponentId id) const { return index(id); }
  std::size_t element_of(VariableId id) const { return component_count_ + index(id); }
  std::size_t element_of(TimerId id) const {
    return component_count_ + variable_count_ + index(id);
  }
  std::size_t element_of(FluidId id) const {
    return component_count_ + variable_count_ + timer_count_ + index(id);
  }
  std::size_t element_of(ReactionId id) const {
    return component_count_ + variable_count_ + timer_count_ + fluid_count_ + index(id);
  }
  std::size_t element_count() const { return union_find_parent_.size(); }

  std::size_t module_of(std::size_t element) const;  ///< a module's id is its lowest element
  void merge(std::size_t a, std::size_t b);
  /// Merges the module of `element` with the modules of everything on which `signal` depends.
  void merge(std::size_t element, SignalId signal);
  bool are_separate(std::size_t a, std::size_t b) const { return module_of(a) != module_of(b); }
  bool depends_on_other_module(std::size_t element, SignalId signal) const;

  /// Returns the elements of each module that has a failure mode or a reaction, by first element.
  std::vector<std::vector<std::size_t>> modules_with_events() const;
  void merge_all();

 private:
  void for_each_leaf_element(SignalId signal,
                             const std::function<void(std::size_t)>& callback) const;

  const Model& model_;
  std::size_t component_count_, variable_count_, timer_count_, fluid_count_;
  mutable std::vector<std::size_t> union_find_parent_;
  mutable std::vector<std::uint32_t> last_traversal_by_signal_;
  mutable std::uint32_t current_traversal_ = 0;
};

/// Symmetric units, such as identical servers: swapping any two changes only names. States that
/// differ only by such swaps are lumped. All units list their contents in corresponding order.
struct InterchangeableUnitSet {
  struct SymmetricUnit {
    std::vector<ComponentId> components;  ///< including their failure modes and restarts
    std::vector<VariableId> variables;
    std::vector<TimerId> timers;
    std::vector<FluidId> fluids;
  };
  std::vector<SymmetricUnit> units;
};

/// Thrown when the units of an `InterchangeableUnitSet` turn out to behave differently.
class NotInterchangeable : public std::runtime_error {
 public:
  explicit NotInterchangeable(std::size_t index_in_options)
      : std::runtime_error("components that appear identical behave differently"),
        interchangeable_set_index(index_in_options) {}
  std::size_t interchangeable_set_index;
};

struct ExploreOptions {
  std::size_t max_states = 5'000'000;
  int max_fitted_phases = 0;  ///< per non-exponential time (phase-type fit); 0: no fitting
  /// Disjoint sets of units to lump. The symmetry is verified: the first few thousand states, and a
  /// sample of the rest, are explored a second time with the units permuted.
  std::vector<InterchangeableUnitSet> interchangeable_sets = {};
  /// Called every 4,096 states with the numbers of states found and explored so far.
  std::function<void(std::size_t found, std::size_t explored)> on_progress = {};
  const std::atomic<bool>* interrupted = nullptr;
};

/// The result of exploration: the CTMC, with the rewards and fluid dynamics of each state.
struct StateSpace {
  MarkovChain chain;
  /// The reward rate of a measure in a state: the sum over events of event rate * amount.
  struct RewardRate {
    StateId state;
    MeasureId measure;
    FluidId fluid;  ///< if not kNone, the amount is per unit of this fluid's level
    double amount_per_s;
  };
  std::vector<RewardRate> reward_rates;

  /// How a fluid's level changes within a state: at `slope`, or towards `target` at `rate`.
  struct FlowParameters {
    FluidState::Flow kind = FluidState::Flow::linear;
    double slope = 0.0;
    double target = 0.0;
    double rate = 0.0;
    auto operator<=>(const FlowParameters&) const = default;
  };
  struct FluidDynamics {
    FluidId fluid{};
    double initial_level = 0.0;
    std::vector<FlowParameters> distinct_flows;
    std::vector<std::uint8_t> flow_of_state;  ///< by state: index into `distinct_flows`
    /// A transition in which some event sets level = factor * level + amount. The three rates are
    /// sums over its events of rate, rate * factor and rate * amount.
    struct LevelJump {
      StateId from;
      StateId to;
      double rate_per_s;
      double retained_per_s;
      double added_per_s;
    };
    std::vector<LevelJump> jumps;  ///< transitions that are not listed keep the level
    /// A transition that adds part of fluid `source` to this one; sums its events' rate * fraction.
    struct LevelTransfer {
      StateId from;
      StateId to;
      FluidId source;
      double fraction_per_s;
    };
    std::vector<LevelTransfer> transfers;
  };
  std::vector<FluidDynamics> fluids;
};

/// Called once for each state, in order of state id, to read the model in that state.
class StateVisitor {
 public:
  virtual ~StateVisitor() = default;
  /// `numeric_outputs` returns the numbers that a signal function computes in this state.
  virtual void visit(
      StateId state, const StateView& view,
      const std::function<std::span<const double>(SignalFunctionId)>& numeric_outputs) = 0;
};

struct ExplorerWorkspace;

/// Explores modules one at a time. They share a workspace, so each costs only its own size.
class ModuleExplorer {
 public:
  ModuleExplorer(const Model& model, ModulePartition& modules, const ExploreOptions& options);
  ~ModuleExplorer();

  /// Explores the module made of `elements`, with the rest of the model in its initial state. If a
  /// reaction accesses another module, merges the two and returns nullopt; the caller must retry.
  /// Throws `NotMarkovian`, `TooManyStates`, `NotInterchangeable` or `Interrupted`.
  std::optional<StateSpace> explore(const std::vector<std::size_t>& elements,
                                    StateVisitor& visitor);

 private:
  const Model& model_;
  ModulePartition& modules_;
  const ExploreOptions& options_;
  std::unique_ptr<ExplorerWorkspace> workspace_;
};

/// Explores a single module with a temporary `ModuleExplorer`.
std::optional<StateSpace> explore_module(const Model& model, ModulePartition& modules,
                                         const std::vector<std::size_t>& elements,
                                         const ExploreOptions& options, StateVisitor& visitor);

/// Returns the failure, repair and restart times that are not phase-type, and the ageing modes that
/// keep their age across repairs. The distributions of timers are only known during exploration.
std::vector<NotMarkovian::Reason> find_non_markovian(const Model& model);

}  // namespace nines
