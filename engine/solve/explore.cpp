#include "engine/solve/explore.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/run/simulator.hpp"
#include "engine/solve/explorer.hpp"

namespace nines {

/// Fails the components one after another, and returns 1 for each that could still fail. Any subset
/// of these can be down together, assuming that no failure resumes aging that another one paused.
std::vector<std::uint8_t> StateSpaceExplorer::components_that_can_fail_together() {
  std::vector<std::uint8_t> failed(model_.components.size(), 0);
  const std::vector<std::uint8_t> key(state_table_->key(0),
                                      state_table_->key(0) + state_key_.size());
  decode_state(key.data());
  for (std::size_t i = modes_.size(); i-- > 0;) {
    const std::uint32_t m = modes_[i];
    const std::size_t c = index(model_.failure_modes[m].component);
    const DistributionId distribution = state_.scheduled_events[m].distribution;
    if (failed[c] != 0 || model_.failure_modes[m].effect != FailureEffect::down ||
        distribution == kNone<DistributionId> || state_.clock_speeds[m] == 0.0 ||
        ctmc_delay(distribution, m).kind != CtmcDelay::Kind::phase_type) {
      continue;
    }
    std::vector<std::uint8_t> key_after;
    for_each_random_outcome(
        [&] { key_after.empty() ? fire_event(m) : decode_state(key_after.data()); },
        [&](double probability) {
          if (!key_after.empty() || probability == 0) return;
          encode_state();
          key_after = state_key_;
        });
    decode_state(key_after.data());
    failed[c] = 1;
  }
  return failed;
}

/// Returns a lower bound on the number of states, from the components that can be down together.
/// For interchangeable units, only the number of units in each state counts.
double StateSpaceExplorer::state_count_lower_bound() {
  const std::vector<std::uint8_t> can_fail = components_that_can_fail_together();
  const auto count_states = [&](std::size_t c) {
    if (can_fail[c] == 0) return 1.0;
    const Component& component = model_.components[c];
    double states = component.restart_time == kNone<DistributionId> ? 1.0 : 2.0;
    for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
         ++m) {
      const FailureMode& mode = model_.failure_modes[m];
      const bool has_downtime = std::isfinite(model_.distribution(mode.lifetime).mean()) &&
                                model_.distribution(mode.repair_time).mean() > 0;
      if (has_downtime && mode.effect == FailureEffect::down) states += 1.0;
    }
    return states;
  };
  double states = 1.0;
  std::vector<std::uint8_t> counted(model_.components.size(), 0);
  for (const InterchangeableUnitSet& set : options_.interchangeable_sets) {
    const ComponentId first = set.units.front().components.front();
    if (modules_.module_of(modules_.element_of(first)) != module_id_) continue;
    double states_per_unit = 1.0;
    for (const ComponentId c : set.units.front().components)
      states_per_unit *= count_states(index(c));
    for (const InterchangeableUnitSet::SymmetricUnit& unit : set.units) {
      for (const ComponentId c : unit.components) counted[index(c)] = 1;
    }
    // Count multisets: C(unit_count + states_per_unit - 1, unit_count).
    const auto unit_count = static_cast<double>(set.units.size());
    for (double i = 1.0; i <= unit_count; ++i) states *= (states_per_unit - 1.0 + i) / i;
  }
  for (const std::uint32_t c : components_) {
    if (counted[c] == 0) states *= count_states(c);
  }
  return states;
}

// ---- Workspace and module ----

ExplorerWorkspace::ExplorerWorkspace(const Model& m, ModulePartition& partition,
                                     const ExploreOptions& o)
    : model(m),
      modules(partition),
      options(o),
      state(m.initial_state),
      phase_by_event_source(m.event_source_count(), 0),
      delay_by_distribution(m.distributions.size()),
      is_element_in_module(partition.element_count(), 0),
      is_signal_in_module(m.signals.size(), 0),
      event_key_interners(m.event_source_count()),
      aging_speed_interners(m.components.size()),
      flow_interners(m.fluids.size()),
      is_function_stale(m.signal_functions.size(), 0),
      event_level_factor_by_fluid(m.fluids.size(), 1.0),
      amount_added_by_event_to_fluid(m.fluids.size(), 0.0),
      fluid_transfers(m.fluids.size()) {
  share_interners_among_symmetric_units();
  for (std::uint32_t e = 0; e < m.signal_functions.size(); ++e) {
    function_caches.emplace_back(m.signal_functions[e]);
    function_caches.back().set_input_bits(
        pack_input_bits(m.signal_functions[e],
                        [this](SignalId id) { return state.signal_values[index(id)] != 0; }));
    if (m.numeric_output_watchers[e].empty()) continue;
    watched_numeric_outputs.emplace_back(
        e, std::vector<double>(m.signal_functions[e].numeric_output_count));
  }
}

StateSpaceExplorer::StateSpaceExplorer(ExplorerWorkspace& workspace,
                                       const std::vector<std::size_t>& elements,
                                       StateVisitor& visitor)
    : ReactionContext(workspace.model),
      model_(workspace.model),
      modules_(workspace.modules),
      options_(workspace.options),
      visitor_(visitor),
      workspace_(workspace),
      state_(workspace.state),
      phase_by_event_source_(workspace.phase_by_event_source),
      is_element_in_module_(workspace.is_element_in_module),
      is_signal_in_module_(workspace.is_signal_in_module),
      interner_by_event_source_(workspace.interner_by_event_source),
      interner_by_component_(workspace.interner_by_component),
      interner_by_fluid_(workspace.interner_by_fluid),
      event_key_interners_(workspace.event_key_interners),
      aging_speed_interners_(workspace.aging_speed_interners),
      flow_interners_(workspace.flow_interners),
      function_caches_(workspace.function_caches),
      is_function_stale_(workspace.is_function_stale),
      module_id_(modules_.module_of(elements.front())),
      module_elements_(elements),
      event_level_factor_by_fluid_(workspace.event_level_factor_by_fluid),
      amount_added_by_event_to_fluid_(workspace.amount_added_by_event_to_fluid),
      fluid_transfers_(workspace.fluid_transfers) {
  for (const std::size_t element : elements) is_element_in_module_[element] = 1;
  const auto select_elements = [&](std::size_t first, std::size_t count,
                                   std::vector<std::uint32_t>& indices) {
    for (const std::size_t element : elements) {
      if (element >= first && element - first < count) {
        indices.push_back(static_cast<std::uint32_t>(element - first));
      }
    }
  };
  select_elements(modules_.element_of(ComponentId(0)), model_.components.size(), components_);
  select_elements(modules_.element_of(VariableId(0)), model_.variables.size(), variables_);
  select_elements(modules_.element_of(TimerId(0)), model_.timers.size(), timers_);
  select_elements(modules_.element_of(FluidId(0)), model_.fluids.size(), fluids_);
  select_elements(modules_.element_of(ReactionId(0)), model_.reactions.size(), reactions_);
  for (const std::uint32_t c : components_) {
    const Component& component = model_.components[c];
    for (std::uint32_t m = 0; m < component.mode_count; ++m) {
      modes_.push_back(component.first_mode + m);
      event_sources_.push_back(component.first_mode + m);
    }
  }
  for (const std::uint32_t c : components_) {
    if (model_.components[c].restart_time == kNone<DistributionId>) continue;
    restartable_components_.push_back(c);
    event_sources_.push_back(static_cast<std::uint32_t>(model_.components[c].restart_source));
  }
  for (const std::uint32_t t : timers_) {
    event_sources_.push_back(static_cast<std::uint32_t>(model_.event_source(TimerId(t))));
  }
  std::sort(event_sources_.begin(),
            event_sources_.end());  // simultaneous events fire in this order
  for (const std::uint32_t source : event_sources_)
    event_key_interners_[interner_by_event_source_[source]].find_or_add({}, 0);
  state_key_.resize(2 * modes_.size() + 2 * restartable_components_.size() + 2 * timers_.size() +
                    components_.size() + 2 * variables_.size() + fluids_.size());
  state_table_.emplace(state_key_.size());
  locate_units_in_state_key();
}

/// Resets the module's elements, and the signals that depend on them, to the initial state.
void StateSpaceExplorer::reset_module() {
  const State& start = model_.initial_state;
  for (const std::uint32_t source : event_sources_) {
    state_.scheduled_events[source] = start.scheduled_events[source];
    state_.clock_speeds[source] = start.clock_speeds[source];
    phase_by_event_source_[source] = 0;
  }
  for (const std::uint32_t m : modes_) {
    if (state_.mode_failed[m] == start.mode_failed[m]) continue;
    state_.mode_failed[m] = start.mode_failed[m];
    if (model_.failure_modes[m].not_failed_signal != kNone<SignalId>) {
      propagate_signal(index(model_.failure_modes[m].not_failed_signal), start.mode_failed[m] == 0);
    }
  }
  for (const std::uint32_t c : components_) {
    state_.is_restarting[c] = start.is_restarting[c];
    state_.aging_speeds[c] = start.aging_speeds[c];
    set_down_reason_count(c, start.down_reason_counts[c]);
  }
  for (const std::uint32_t k : variables_) set_variable(k, start.variables[k]);
  for (const std::uint32_t f : fluids_) state_.fluids[f] = start.fluids[f];
  finish_signal_propagation(false);
}

/// Restores the workspace for the next explorer.
void StateSpaceExplorer::restore_workspace() {
  reset_module();
  for (const std::uint32_t source : event_sources_)
    event_key_interners_[interner_by_event_source_[source]] = {};
  for (const std::uint32_t c : components_) aging_speed_interners_[interner_by_component_[c]] = {};
  for (const std::uint32_t f : fluids_) flow_interners_[interner_by_fluid_[f]] = {};
  for (const std::size_t element : module_elements_) is_element_in_module_[element] = 0;
  for (const SignalId id : signals_known_in_module_) is_signal_in_module_[index(id)] = 0;
}

/// If the running reaction accesses an `element` of another module, merges the modules and throws.
void StateSpaceExplorer::require_in_module(std::size_t element) const {
  if (!in_reaction_ || is_element_in_module_[element] != 0) return;
  // Merge the running reaction too, so that every retry has fewer modules.
  modules_.merge(module_id_, running_reaction_element_);
  modules_.merge(module_id_, element);
  throw ModulesMergedException{};
}

bool StateSpaceExplorer::read_signal(SignalId id) const {
  if (in_reaction_ && is_signal_in_module_[index(id)] == 0) {
    if (modules_.depends_on_other_module(running_reaction_element_, id)) {
      modules_.merge(running_reaction_element_, id);
      throw ModulesMergedException{};
    }
    is_signal_in_module_[index(id)] = 1;
    signals_known_in_module_.push_back(id);
  }
  return state_.signal_values[index(id)] != 0;
}

double StateSpaceExplorer::numeric_output(SignalFunctionId id, std::size_t i) const {
  // Read an output signal, to check that the function's inputs are all in this module.
  value(model_.signal_functions[index(id)].outputs.front());
  return function_caches_[index(id)].look_up().numeric_outputs[i];
}

void StateSpaceExplorer::reset_fluid_level_changes() {
  for (const std::uint32_t f : fluids_) {
    event_level_factor_by_fluid_[f] = 1.0;
    amount_added_by_event_to_fluid_[f] = 0.0;
    fluid_transfers_[f].clear();
  }
}

const CtmcDelay& StateSpaceExplorer::ctmc_delay(DistributionId id, std::size_t source) {
  CtmcDelay& result = workspace_.delay_by_distribution[index(id)];
  if (result.kind != CtmcDelay::Kind::not_computed) return result;
  const Distribution& distribution = model_.distribution(id);
  const double mean_s = distribution.mean();
  if (mean_s == 0.0) {
    result.kind = CtmcDelay::Kind::immediate;
  } else if (const std::optional<double> rate = distribution.memoryless_rate()) {
    result.kind = *rate > 0 ? CtmcDelay::Kind::phase_type : CtmcDelay::Kind::never;
    if (*rate > 0) result.phase_type.phases.push_back({1.0, *rate, 0.0});
  } else if (const std::optional<PhaseType> exact_phases = exact_phase_type(distribution)) {
    result.kind = CtmcDelay::Kind::phase_type;
    result.phase_type = *exact_phases;
  } else if (options_.max_fitted_phases > 0 && std::isfinite(mean_s)) {
    result.kind = CtmcDelay::Kind::phase_type;
    result.phase_type = fit_phase_type(distribution, options_.max_fitted_phases);
  } else {
    // Record the rejection, then continue with an exponential to find any further ones.
    rejection_reasons_.push_back(
        {model_.event_source_name(EventSourceId(static_cast<std::uint32_t>(source))),
         distribution.to_string()});
    result.kind = CtmcDelay::Kind::phase_type;
    result.phase_type.phases.push_back({1.0, std::isfinite(mean_s) ? 1.0 / mean_s : 1.0, 0.0});
  }
  return result;
}

// ---- Building the CTMC ----

bool StateSpaceExplorer::is_clock_running(std::size_t source) const {
  return state_.scheduled_events[source].is_pending() && state_.clock_speeds[source] > 0;
}

template <class Event, class OnOutcome>
void StateSpaceExplorer::for_each_random_outcome(const Event& event, const OnOutcome& on_outcome) {
  choice_stack_.clear();
  for (;;) {
    next_choice_index_ = 0;
    outcome_probability_ = 1.0;
    events_and_wakes_this_instant_ = 0;
    zero_delay_events_.clear();
    event_rewards_.clear();
    reset_fluid_level_changes();
    event();
    // Fire the zero-delay events that this event scheduled, in order of their sources.
    for (;;) {
      std::size_t first_source = model_.event_source_count();
      for (const std::size_t source : zero_delay_events_) {
        if (is_clock_running(source)) first_source = std::min(first_source, source);
      }
      if (first_source == model_.event_source_count()) break;
      if (++events_and_wakes_this_instant_ > kMaxEventsPerInstant) {
        throw EndlessEventLoop(fmt::format(
            "endless loop: event '{}' keeps firing while simulated time stands still",
            model_.event_source_name(EventSourceId(static_cast<std::uint32_t>(first_source)))));
      }
      fire_event(first_source);
    }
    on_outcome(outcome_probability_);
    while (!choice_stack_.empty() && choice_stack_.back().current_alternative + 1 ==
                                         choice_stack_.back().alternatives.size()) {
      choice_stack_.pop_back();
    }
    if (choice_stack_.empty()) return;
    ++choice_stack_.back().current_alternative;
  }
}

void StateSpaceExplorer::record_transition(double rate) {
  for (const EventReward& reward : event_rewards_) {
    reward_rates_of_current_state_[{reward.measure, reward.fluid}] += rate * reward.amount;
  }
  encode_state();
  canonicalise_state_key();
  const StateId to = state_table_->find_or_add(state_key_.data());
  if (state_table_->size() > options_.max_states) throw TooManyStates(options_.max_states);
  if (successor_index_by_state_.size() <= to)
    successor_index_by_state_.resize(std::max<std::size_t>(2 * to, 1024), -1);
  if (successor_index_by_state_[to] < 0) {
    successor_index_by_state_[to] = static_cast<std::int32_t>(successors_.size());
    successors_.push_back({to, 0.0, {}, {}});
    successors_.back().level_changes.resize(fluids_.size());
  }
  Successor& successor = successors_[static_cast<std::size_t>(successor_index_by_state_[to])];
  successor.rate += rate;
  for (std::size_t f = 0; f < fluids_.size(); ++f) {
    successor.level_changes[f].first += rate * event_level_factor_by_fluid_[fluids_[f]];
    successor.level_changes[f].second += rate * amount_added_by_event_to_fluid_[fluids_[f]];
    for (const auto& [source, fraction] : fluid_transfers_[fluids_[f]]) {
      successor.transfers[{f, source}] += rate * fraction;
    }
  }
}

void StateSpaceExplorer::emit_rate_matrix_row(StateId from) {
  for (const Successor& successor : successors_) {
    successor_index_by_state_[successor.to] = -1;
    if (successor.to != from)
      result_.chain.outgoing_rates.append_to_current_row(successor.to, successor.rate);
    for (std::size_t f = 0; f < fluids_.size(); ++f) {
      const auto [retained, added] = successor.level_changes[f];
      if (retained != successor.rate || added != 0) {
        result_.fluids[f].jumps.push_back({from, successor.to, successor.rate, retained, added});
      }
    }
    for (const auto& [ids, per_s] : successor.transfers) {
      result_.fluids[ids.first].transfers.push_back({from, successor.to, ids.second, per_s});
    }
  }
  result_.chain.outgoing_rates.end_row();
  successors_.clear();
  for (const auto& [ids, per_s] : reward_rates_of_current_state_) {
    if (per_s != 0) result_.reward_rates.push_back({from, ids.first, ids.second, per_s});
  }
  reward_rates_of_current_state_.clear();
}

void StateSpaceExplorer::explore_state(StateId from) {
  // Check the size bound late, so that the more informative `NotMarkovian` can be thrown first.
  // A state of a large model has many successors, so fewer states come first.
  const std::size_t states_before_check =
      std::clamp<std::size_t>(20'000 / (1 + event_sources_.size()), 1, 512);
  if (from == states_before_check &&
      state_count_lower_bound() > static_cast<double>(options_.max_states)) {
    throw TooManyStates(options_.max_states);
  }
  const std::vector<std::uint8_t> key(state_table_->key(from),
                                      state_table_->key(from) + state_key_.size());
  decode_state(key.data());
  visitor_.visit(from, *this, [this](SignalFunctionId id) -> std::span<const double> {
    return {function_caches_[index(id)].look_up().numeric_outputs,
            model_.signal_functions[index(id)].numeric_output_count};
  });
  for (std::size_t f = 0; f < fluids_.size(); ++f) {
    result_.fluids[f].flow_of_state.push_back(key[key.size() - fluids_.size() + f]);
  }
  record_outgoing_transitions(key, SymmetricUnitHandling::lumped);
  for (std::size_t set_index = 0; set_index < symmetric_set_layouts_.size(); ++set_index) {
    // Verifying n units costs O(n^2), so large sets are verified in fewer states.
    constexpr std::size_t kVerifiedStates = 4096;
    const std::size_t n = symmetric_set_layouts_[set_index].key_offsets.size();
    const std::size_t cost = 1 + n * n / kVerifiedStates;
    if (from < kVerifiedStates / cost || from % (64 * cost) == set_index % 64)
      verify_symmetry(from, set_index);
  }
  emit_rate_matrix_row(from);
}

/// Records the transitions of every event and phase change that is enabled in the state `key`.
void StateSpaceExplorer::record_outgoing_transitions(const std::vector<std::uint8_t>& key,
                                                     SymmetricUnitHandling handling) {
  const bool lumps_units =
      handling == SymmetricUnitHandling::lumped && !symmetric_set_layouts_.empty();
  if (lumps_units) count_equivalent_units(key);
  decode_state(key.data());
  for (const std::uint32_t source : event_sources_) {
    const bool in_unit = lumps_units && unit_by_event_source_[source] != kNoUnit;
    const std::uint32_t multiplicity =
        in_unit ? equivalent_unit_counts_[unit_by_event_source_[source]] : 1;
    if (multiplicity == 0) continue;
    const DistributionId distribution = state_.scheduled_events[source].distribution;
    const double speed = state_.clock_speeds[source];
    if (distribution == kNone<DistributionId> || speed == 0.0) continue;
    const CtmcDelay& representation = ctmc_delay(distribution, source);
    if (representation.kind != CtmcDelay::Kind::phase_type) continue;
    const PhaseType::Phase& phase =
        representation.phase_type.phases[phase_by_event_source_[source]];
    const double rate = multiplicity * phase.rate_per_s * speed;
    if (phase.continue_probability > 0) {
      event_rewards_.clear();
      reset_fluid_level_changes();
      ++phase_by_event_source_[source];
      record_transition(rate * phase.continue_probability);
      --phase_by_event_source_[source];
    }
    if (phase.continue_probability >= 1.0) continue;
    bool is_decoded = true;
    for_each_random_outcome(
        [&] {
          if (!is_decoded) decode_state(key.data());
          is_decoded = false;
          fire_event(source);
        },
        [&](double probability) {
          if (probability > 0) {
            record_transition(rate * (1.0 - phase.continue_probability) * probability);
          }
        });
    decode_state(key.data());
  }
}

StateSpace StateSpaceExplorer::run() {
  for (const std::uint32_t f : fluids_) {
    StateSpace::FluidDynamics dynamics;
    dynamics.fluid = FluidId(f);
    dynamics.initial_level = model_.initial_state.fluids[f].level;
    result_.fluids.push_back(std::move(dynamics));
  }
  // Find the initial distribution: start every time to failure, then wake every reaction.
  bool has_initial_levels = false;
  for_each_random_outcome(
      [&] {
        reset_module();
        for (const std::uint32_t m : modes_) {
          schedule_event(m, model_.failure_modes[m].lifetime);
          const bool has_phases =
              ctmc_delay(model_.failure_modes[m].lifetime, m).phase_type.phases.size() > 1;
          if (has_phases && model_.failure_modes[m].initial_age_s > 0) {
            throw NotMarkovian(
                {{model_.failure_modes[m].name, "",
                  "an initial age cannot be combined with a phase-type distribution"}});
          }
        }
        for (const std::uint32_t r : reactions_) {
          wake_queue_.push_back({ReactionId(r), {WakeReason::Kind::run_start, 0}});
        }
        run_reactions();
      },
      [&](double probability) {
        if (probability == 0) return;
        encode_state();
        canonicalise_state_key();
        const StateId state = state_table_->find_or_add(state_key_.data());
        auto& starts = result_.chain.initial_probabilities;
        const auto existing = std::find_if(starts.begin(), starts.end(),
                                           [&](const auto& start) { return start.first == state; });
        existing == starts.end() ? starts.emplace_back(state, probability)
                                 : * existing = {state, existing->second + probability};
        for (std::size_t f = 0; !has_initial_levels && f < fluids_.size(); ++f) {
          const std::size_t fluid_index = fluids_[f];
          result_.fluids[f].initial_level =
              event_level_factor_by_fluid_[fluid_index] * result_.fluids[f].initial_level +
              amount_added_by_event_to_fluid_[fluid_index];
        }
        has_initial_levels = true;
      });
  for (StateId state = 0; state < state_table_->size(); ++state) {
    if (state % 4096 == 0) {
      throw_if_interrupted(options_.interrupted);
      if (options_.on_progress) options_.on_progress(state_table_->size(), state);
      if (state > 0 && !rejection_reasons_.empty()) break;
    }
    explore_state(state);
  }
  if (!rejection_reasons_.empty()) throw NotMarkovian(std::move(rejection_reasons_));
  for (std::size_t f = 0; f < fluids_.size(); ++f) {
    result_.fluids[f].distinct_flows = flow_interners_[interner_by_fluid_[fluids_[f]]].values();
  }
  if (!has_fluid_rewards_) result_.fluids.clear();
  restore_workspace();
  return std::move(result_);
}

namespace {

std::string format_reasons(const std::vector<NotMarkovian::Reason>& reasons) {
  std::string text;
  for (const NotMarkovian::Reason& reason : reasons) {
    text +=
        fmt::format("{}{}: {}{}{}", text.empty() ? "" : "; ", reason.source_name,
                    reason.distribution, reason.distribution.empty() ? "" : " ", reason.problem);
  }
  return text;
}

}  // namespace

NotMarkovian::NotMarkovian(std::vector<Reason> all_reasons)
    : std::runtime_error(format_reasons(all_reasons)), reasons_(std::move(all_reasons)) {
  std::vector<Reason> unique_reasons;
  for (Reason& reason : reasons_) {
    if (std::none_of(unique_reasons.begin(), unique_reasons.end(),
                     [&](const Reason& other) { return other == reason; })) {
      unique_reasons.push_back(std::move(reason));
    }
  }
  reasons_ = std::move(unique_reasons);
}

TooManyStates::TooManyStates(std::size_t limit)
    : std::runtime_error(fmt::format("more than {} states", limit)), max_states(limit) {}

ModuleExplorer::ModuleExplorer(const Model& model, ModulePartition& modules,
                               const ExploreOptions& options)
    : model_(model), modules_(modules), options_(options) {}

ModuleExplorer::~ModuleExplorer() = default;

std::optional<StateSpace> ModuleExplorer::explore(const std::vector<std::size_t>& elements,
                                                  StateVisitor& visitor) {
  // An explorer that throws leaves the workspace dirty, so keep it only after a success.
  auto workspace = workspace_ ? std::move(workspace_)
                              : std::make_unique<ExplorerWorkspace>(model_, modules_, options_);
  try {
    StateSpace space = StateSpaceExplorer(*workspace, elements, visitor).run();
    workspace_ = std::move(workspace);
    return space;
  } catch (const ModulesMergedException&) {
    return std::nullopt;
  }
}

std::optional<StateSpace> explore_module(const Model& model, ModulePartition& modules,
                                         const std::vector<std::size_t>& elements,
                                         const ExploreOptions& options, StateVisitor& visitor) {
  return ModuleExplorer(model, modules, options).explore(elements, visitor);
}

std::vector<NotMarkovian::Reason> find_non_markovian(const Model& model) {
  std::vector<NotMarkovian::Reason> reasons;
  const auto check_distribution = [&](DistributionId id, const std::string& source_name) {
    const Distribution& distribution = model.distribution(id);
    if (distribution.mean() > 0 && !distribution.memoryless_rate() &&
        !exact_phase_type(distribution))
      reasons.push_back({source_name, distribution.to_string()});
  };
  for (const FailureMode& mode : model.failure_modes) {
    check_distribution(mode.lifetime, mode.name);
    check_distribution(mode.repair_time, mode.name);
    if (mode.keeps_age_after_repair && !model.distribution(mode.lifetime).memoryless_rate()) {
      reasons.push_back({mode.name, "", "repairs do not reset the component's age"});
    }
  }
  for (const ComponentId id : model.restartable_components) {
    const Component& component = model.components[index(id)];
    check_distribution(component.restart_time, component.name + "#restart");
  }
  return reasons;
}

}  // namespace nines
