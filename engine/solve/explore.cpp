#include "engine/solve/explore.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/run/simulator.hpp"
#include "engine/solve/explorer.hpp"

namespace nines {

/// Fails the components one after another, and returns 1 for each that could still fail. Any subset
/// of these can be down together, assuming that no failure restarts a clock that another stopped.
std::vector<std::uint8_t> Explorer::find_concurrent_failures() {
  std::vector<std::uint8_t> failed(model_.components.size(), 0);
  const std::vector<std::uint8_t> key(state_table_->key(0),
                                      state_table_->key(0) + state_key_.size());
  decode_state(key.data());
  for (std::size_t i = modes_.size(); i-- > 0;) {
    const std::uint32_t m = modes_[i];
    const std::size_t c = index(model_.modes[m].component);
    const DistributionId distribution = state_.slots[m].distribution;
    if (failed[c] != 0 || model_.modes[m].effect != FailureEffect::down ||
        distribution == kNone<DistributionId> || state_.slot_speeds[m] == 0.0 ||
        phase_model(distribution, m).kind != PhaseModel::Kind::phase_type) {
      continue;
    }
    std::vector<std::uint8_t> key_after;
    for_each_branch([&] { key_after.empty() ? fire_slot(m) : decode_state(key_after.data()); },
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
double Explorer::state_count_lower_bound() {
  const std::vector<std::uint8_t> can_fail = find_concurrent_failures();
  const auto count_states = [&](std::size_t c) {
    if (can_fail[c] == 0) return 1.0;
    const Component& component = model_.components[c];
    double states = component.restart_time == kNone<DistributionId> ? 1.0 : 2.0;
    for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
         ++m) {
      const Mode& mode = model_.modes[m];
      const bool has_downtime = std::isfinite(model_.distribution(mode.lifetime).mean()) &&
                                model_.distribution(mode.repair_time).mean() > 0;
      if (has_downtime && mode.effect == FailureEffect::down) states += 1.0;
    }
    return states;
  };
  double states = 1.0;
  std::vector<std::uint8_t> counted(model_.components.size(), 0);
  for (const InterchangeableSet& set : options_.interchangeable_sets) {
    const ComponentId first = set.units.front().components.front();
    if (modules_.module_of(modules_.atom_of(first)) != module_id_) continue;
    double states_per_unit = 1.0;
    for (const ComponentId c : set.units.front().components)
      states_per_unit *= count_states(index(c));
    for (const InterchangeableSet::SymmetricUnit& unit : set.units) {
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
      phase(m.slot_count(), 0),
      phase_models(m.distributions.size()),
      atom_in_module(partition.atom_count(), 0),
      signal_in_module(m.signals.size(), 0),
      slot_codebooks(m.slot_count()),
      speed_codebooks(m.components.size()),
      flow_codebooks(m.fluids.size()),
      is_evaluation_dirty(m.evaluations.size(), 0),
      level_factor(m.fluids.size(), 1.0),
      level_offset(m.fluids.size(), 0.0),
      level_transfers(m.fluids.size()) {
  share_codebooks();
  for (std::uint32_t e = 0; e < m.evaluations.size(); ++e) {
    memos.emplace_back(m.evaluations[e]);
    memos.back().set_pattern(input_pattern(
        m.evaluations[e], [this](SignalId id) { return state.signal_values[index(id)] != 0; }));
    if (m.number_watchers[e].empty()) continue;
    watched_numbers.emplace_back(e, std::vector<double>(m.evaluations[e].number_count));
  }
}

Explorer::Explorer(ExplorerWorkspace& workspace, const std::vector<std::size_t>& atoms,
                   StateVisitor& visitor)
    : Context(workspace.model),
      model_(workspace.model),
      modules_(workspace.modules),
      options_(workspace.options),
      visitor_(visitor),
      workspace_(workspace),
      state_(workspace.state),
      phase_(workspace.phase),
      atom_in_module_(workspace.atom_in_module),
      signal_in_module_(workspace.signal_in_module),
      slot_codebook_index_(workspace.slot_codebook_index),
      component_codebook_index_(workspace.component_codebook_index),
      fluid_codebook_index_(workspace.fluid_codebook_index),
      slot_codebooks_(workspace.slot_codebooks),
      speed_codebooks_(workspace.speed_codebooks),
      flow_codebooks_(workspace.flow_codebooks),
      memos_(workspace.memos),
      is_evaluation_dirty_(workspace.is_evaluation_dirty),
      module_id_(modules_.module_of(atoms.front())),
      atoms_(atoms),
      level_factor_(workspace.level_factor),
      level_offset_(workspace.level_offset),
      level_transfers_(workspace.level_transfers) {
  for (const std::size_t atom : atoms) atom_in_module_[atom] = 1;
  const auto select_atoms = [&](std::size_t first, std::size_t count,
                                std::vector<std::uint32_t>& indices) {
    for (const std::size_t atom : atoms) {
      if (atom >= first && atom - first < count) {
        indices.push_back(static_cast<std::uint32_t>(atom - first));
      }
    }
  };
  select_atoms(modules_.atom_of(ComponentId(0)), model_.components.size(), components_);
  select_atoms(modules_.atom_of(CellId(0)), model_.cells.size(), cells_);
  select_atoms(modules_.atom_of(TimerId(0)), model_.timers.size(), timers_);
  select_atoms(modules_.atom_of(FluidId(0)), model_.fluids.size(), fluids_);
  select_atoms(modules_.atom_of(ReactionId(0)), model_.reactions.size(), reactions_);
  for (const std::uint32_t c : components_) {
    const Component& component = model_.components[c];
    for (std::uint32_t m = 0; m < component.mode_count; ++m) {
      modes_.push_back(component.first_mode + m);
      slots_.push_back(component.first_mode + m);
    }
  }
  for (const std::uint32_t c : components_) {
    if (model_.components[c].restart_time == kNone<DistributionId>) continue;
    restarts_.push_back(c);
    slots_.push_back(static_cast<std::uint32_t>(model_.components[c].restart_slot));
  }
  for (const std::uint32_t t : timers_) {
    slots_.push_back(static_cast<std::uint32_t>(model_.slot(TimerId(t))));
  }
  std::sort(slots_.begin(), slots_.end());  // simultaneous events fire in slot order
  for (const std::uint32_t slot : slots_)
    slot_codebooks_[slot_codebook_index_[slot]].find_or_add({}, 0);
  state_key_.resize(2 * modes_.size() + 2 * restarts_.size() + 2 * timers_.size() +
                    components_.size() + 2 * cells_.size() + fluids_.size());
  state_table_.emplace(state_key_.size());
  locate_units();
}

/// Resets the module's atoms, and the signals that depend on them, to the initial state.
void Explorer::reset_module() {
  const State& start = model_.initial_state;
  for (const std::uint32_t slot : slots_) {
    state_.slots[slot] = start.slots[slot];
    state_.slot_speeds[slot] = start.slot_speeds[slot];
    phase_[slot] = 0;
  }
  for (const std::uint32_t m : modes_) {
    if (state_.mode_failed[m] == start.mode_failed[m]) continue;
    state_.mode_failed[m] = start.mode_failed[m];
    if (model_.modes[m].signal != kNone<SignalId>) {
      propagate_signal(index(model_.modes[m].signal), start.mode_failed[m] == 0);
    }
  }
  for (const std::uint32_t c : components_) {
    state_.is_restarting[c] = start.is_restarting[c];
    state_.operating_speeds[c] = start.operating_speeds[c];
    set_down_count(c, start.down_counts[c]);
  }
  for (const std::uint32_t k : cells_) set_cell(k, start.cells[k]);
  for (const std::uint32_t f : fluids_) state_.fluids[f] = start.fluids[f];
  settle_signals(false);
}

/// Restores the workspace for the next explorer.
void Explorer::release_workspace() {
  reset_module();
  for (const std::uint32_t slot : slots_) slot_codebooks_[slot_codebook_index_[slot]] = {};
  for (const std::uint32_t c : components_) speed_codebooks_[component_codebook_index_[c]] = {};
  for (const std::uint32_t f : fluids_) flow_codebooks_[fluid_codebook_index_[f]] = {};
  for (const std::size_t atom : atoms_) atom_in_module_[atom] = 0;
  for (const SignalId id : checked_signals_) signal_in_module_[index(id)] = 0;
}

/// If the running reaction accesses an `atom` of another module, merges the modules and throws.
void Explorer::check_access(std::size_t atom) const {
  if (!in_reaction_ || atom_in_module_[atom] != 0) return;
  // Merge the running reaction too, so that every retry has fewer modules.
  modules_.merge(module_id_, running_reaction_atom_);
  modules_.merge(module_id_, atom);
  throw ModulesMerged{};
}

bool Explorer::read_signal(SignalId id) const {
  if (in_reaction_ && signal_in_module_[index(id)] == 0) {
    if (modules_.depends_on_other_module(running_reaction_atom_, id)) {
      modules_.merge(running_reaction_atom_, id);
      throw ModulesMerged{};
    }
    signal_in_module_[index(id)] = 1;
    checked_signals_.push_back(id);
  }
  return state_.signal_values[index(id)] != 0;
}

double Explorer::number(EvaluationId id, std::size_t i) const {
  // Read an output, to check that the evaluation's inputs are all in this module.
  value(model_.evaluations[index(id)].outputs.front());
  return memos_[index(id)].look_up().numbers[i];
}

void Explorer::reset_level_changes() {
  for (const std::uint32_t f : fluids_) {
    level_factor_[f] = 1.0;
    level_offset_[f] = 0.0;
    level_transfers_[f].clear();
  }
}

const PhaseModel& Explorer::phase_model(DistributionId id, std::size_t slot) {
  PhaseModel& result = workspace_.phase_models[index(id)];
  if (result.kind != PhaseModel::Kind::not_computed) return result;
  const Distribution& distribution = model_.distribution(id);
  const double mean_s = distribution.mean();
  if (mean_s == 0.0) {
    result.kind = PhaseModel::Kind::immediate;
  } else if (const std::optional<double> rate = distribution.memoryless_rate()) {
    result.kind = *rate > 0 ? PhaseModel::Kind::phase_type : PhaseModel::Kind::never;
    if (*rate > 0) result.phase_type.phases.push_back({1.0, *rate, 0.0});
  } else if (const std::optional<PhaseType> exact_phases = exact_phase_type(distribution)) {
    result.kind = PhaseModel::Kind::phase_type;
    result.phase_type = *exact_phases;
  } else if (options_.max_phases > 0 && std::isfinite(mean_s)) {
    result.kind = PhaseModel::Kind::phase_type;
    result.phase_type = fit_phase_type(distribution, options_.max_phases);
  } else {
    // Record the rejection, then continue with an exponential to find any further ones.
    rejection_reasons_.push_back(
        {model_.slot_name(SlotId(static_cast<std::uint32_t>(slot))), distribution.to_string()});
    result.kind = PhaseModel::Kind::phase_type;
    result.phase_type.phases.push_back({1.0, std::isfinite(mean_s) ? 1.0 / mean_s : 1.0, 0.0});
  }
  return result;
}

// ---- Building the CTMC ----

bool Explorer::is_running(std::size_t slot) const {
  return state_.slots[slot].is_pending() && state_.slot_speeds[slot] > 0;
}

template <class Event, class OnOutcome>
void Explorer::for_each_branch(const Event& event, const OnOutcome& on_outcome) {
  choice_stack_.clear();
  for (;;) {
    next_choice_ = 0;
    branch_probability_ = 1.0;
    steps_this_instant_ = 0;
    immediate_slots_.clear();
    event_rewards_.clear();
    reset_level_changes();
    event();
    // Fire the zero-delay slots that the event started, in slot order.
    for (;;) {
      std::size_t first_slot = model_.slot_count();
      for (const std::size_t slot : immediate_slots_) {
        if (is_running(slot)) first_slot = std::min(first_slot, slot);
      }
      if (first_slot == model_.slot_count()) break;
      if (++steps_this_instant_ > kMaxEventsPerInstant) {
        throw EndlessLoop(
            fmt::format("an endless loop at one instant: '{}' comes again and again",
                        model_.slot_name(SlotId(static_cast<std::uint32_t>(first_slot)))));
      }
      fire_slot(first_slot);
    }
    on_outcome(branch_probability_);
    while (!choice_stack_.empty() && choice_stack_.back().current_alternative + 1 ==
                                         choice_stack_.back().alternatives.size()) {
      choice_stack_.pop_back();
    }
    if (choice_stack_.empty()) return;
    ++choice_stack_.back().current_alternative;
  }
}

void Explorer::record_transition(double rate) {
  for (const EventReward& reward : event_rewards_) {
    state_reward_rates_[{reward.measure, reward.fluid}] += rate * reward.amount;
  }
  encode_state();
  canonicalise_key();
  const StateId to = state_table_->find_or_add(state_key_.data());
  if (state_table_->size() > options_.max_states) throw TooManyStates(options_.max_states);
  if (successor_index_.size() <= to)
    successor_index_.resize(std::max<std::size_t>(2 * to, 1024), -1);
  if (successor_index_[to] < 0) {
    successor_index_[to] = static_cast<std::int32_t>(successors_.size());
    successors_.push_back({to, 0.0, {}, {}});
    successors_.back().level_changes.resize(fluids_.size());
  }
  Successor& successor = successors_[static_cast<std::size_t>(successor_index_[to])];
  successor.rate += rate;
  for (std::size_t f = 0; f < fluids_.size(); ++f) {
    successor.level_changes[f].first += rate * level_factor_[fluids_[f]];
    successor.level_changes[f].second += rate * level_offset_[fluids_[f]];
    for (const auto& [source, fraction] : level_transfers_[fluids_[f]]) {
      successor.transfers[{f, source}] += rate * fraction;
    }
  }
}

void Explorer::emit_row(StateId from) {
  for (const Successor& successor : successors_) {
    successor_index_[successor.to] = -1;
    if (successor.to != from) result_.chain.outgoing.add(successor.to, successor.rate);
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
  result_.chain.outgoing.end_row();
  successors_.clear();
  for (const auto& [ids, per_s] : state_reward_rates_) {
    if (per_s != 0) result_.reward_rates.push_back({from, ids.first, ids.second, per_s});
  }
  state_reward_rates_.clear();
}

void Explorer::explore_state(StateId from) {
  // Delay the size check: `NotMarkovian` shows up in the first states and is more informative.
  constexpr StateId kBoundCheckState = 512;
  if (from == kBoundCheckState &&
      state_count_lower_bound() > static_cast<double>(options_.max_states)) {
    throw TooManyStates(options_.max_states);
  }
  const std::vector<std::uint8_t> key(state_table_->key(from),
                                      state_table_->key(from) + state_key_.size());
  decode_state(key.data());
  visitor_.visit(from, *this, [this](EvaluationId id) -> std::span<const double> {
    return {memos_[index(id)].look_up().numbers, model_.evaluations[index(id)].number_count};
  });
  for (std::size_t f = 0; f < fluids_.size(); ++f) {
    result_.fluids[f].flow_of_state.push_back(key[key.size() - fluids_.size() + f]);
  }
  follow_events(key, UnitHandling::lumped);
  for (std::size_t set_index = 0; set_index < set_layouts_.size(); ++set_index) {
    // Verifying n units costs O(n^2), so large sets are verified in fewer states.
    constexpr std::size_t kVerifiedStates = 4096;
    const std::size_t n = set_layouts_[set_index].key_offsets.size();
    const std::size_t cost = 1 + n * n / kVerifiedStates;
    if (from < kVerifiedStates / cost || from % (64 * cost) == set_index % 64)
      verify_symmetry(from, set_index);
  }
  emit_row(from);
}

/// Records the transitions of every event and phase change that is enabled in the state `key`.
void Explorer::follow_events(const std::vector<std::uint8_t>& key, UnitHandling handling) {
  const bool lumps_units = handling == UnitHandling::lumped && !set_layouts_.empty();
  if (lumps_units) count_equivalent_units(key);
  decode_state(key.data());
  for (const std::uint32_t slot : slots_) {
    const bool in_unit = lumps_units && unit_of_slot_[slot] != kNoUnit;
    const std::uint32_t multiplicity = in_unit ? unit_multiplicity_[unit_of_slot_[slot]] : 1;
    if (multiplicity == 0) continue;
    const DistributionId distribution = state_.slots[slot].distribution;
    const double speed = state_.slot_speeds[slot];
    if (distribution == kNone<DistributionId> || speed == 0.0) continue;
    const PhaseModel& representation = phase_model(distribution, slot);
    if (representation.kind != PhaseModel::Kind::phase_type) continue;
    const PhaseType::Phase& phase = representation.phase_type.phases[phase_[slot]];
    const double rate = multiplicity * phase.rate_per_s * speed;
    if (phase.continue_probability > 0) {
      event_rewards_.clear();
      reset_level_changes();
      ++phase_[slot];
      record_transition(rate * phase.continue_probability);
      --phase_[slot];
    }
    if (phase.continue_probability >= 1.0) continue;
    bool is_decoded = true;
    for_each_branch(
        [&] {
          if (!is_decoded) decode_state(key.data());
          is_decoded = false;
          fire_slot(slot);
        },
        [&](double probability) {
          if (probability > 0) {
            record_transition(rate * (1.0 - phase.continue_probability) * probability);
          }
        });
    decode_state(key.data());
  }
}

StateSpace Explorer::run() {
  for (const std::uint32_t f : fluids_) {
    StateSpace::FluidDynamics dynamics;
    dynamics.fluid = FluidId(f);
    dynamics.initial_level = model_.initial_state.fluids[f].level;
    result_.fluids.push_back(std::move(dynamics));
  }
  // Find the initial distribution: start every time to failure, then wake every reaction.
  bool has_initial_levels = false;
  for_each_branch(
      [&] {
        reset_module();
        for (const std::uint32_t m : modes_) {
          start_slot(m, model_.modes[m].lifetime);
          const bool has_phases =
              phase_model(model_.modes[m].lifetime, m).phase_type.phases.size() > 1;
          if (has_phases && model_.modes[m].initial_age_s > 0) {
            throw NotMarkovian(
                {{model_.modes[m].name, "", "phases do not know an age at the start"}});
          }
        }
        for (const std::uint32_t r : reactions_) {
          wakes_.push_back({ReactionId(r), {Wake::By::begin, 0}});
        }
        run_reactions();
      },
      [&](double probability) {
        if (probability == 0) return;
        encode_state();
        canonicalise_key();
        const StateId state = state_table_->find_or_add(state_key_.data());
        auto& starts = result_.chain.initial;
        const auto existing = std::find_if(starts.begin(), starts.end(),
                                           [&](const auto& start) { return start.first == state; });
        existing == starts.end() ? starts.emplace_back(state, probability)
                                 : * existing = {state, existing->second + probability};
        for (std::size_t f = 0; !has_initial_levels && f < fluids_.size(); ++f) {
          const std::size_t fluid_index = fluids_[f];
          result_.fluids[f].initial_level =
              level_factor_[fluid_index] * result_.fluids[f].initial_level +
              level_offset_[fluid_index];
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
    result_.fluids[f].distinct_flows = flow_codebooks_[fluid_codebook_index_[fluids_[f]]].values();
  }
  if (!has_fluid_rewards_) result_.fluids.clear();
  release_workspace();
  return std::move(result_);
}

namespace {

std::string format_reasons(const std::vector<NotMarkovian::Reason>& reasons) {
  std::string text;
  for (const NotMarkovian::Reason& reason : reasons) {
    text +=
        fmt::format("{}{}: {}{}{}", text.empty() ? "" : "; ", reason.slot_name, reason.distribution,
                    reason.distribution.empty() ? "" : " ", reason.problem);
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

std::optional<StateSpace> ModuleExplorer::explore(const std::vector<std::size_t>& atoms,
                                                  StateVisitor& visitor) {
  // An explorer that throws leaves the workspace dirty, so keep it only after a success.
  auto workspace = workspace_ ? std::move(workspace_)
                              : std::make_unique<ExplorerWorkspace>(model_, modules_, options_);
  try {
    StateSpace space = Explorer(*workspace, atoms, visitor).run();
    workspace_ = std::move(workspace);
    return space;
  } catch (const ModulesMerged&) {
    return std::nullopt;
  }
}

std::optional<StateSpace> explore_module(const Model& model, ModulePartition& modules,
                                         const std::vector<std::size_t>& atoms,
                                         const ExploreOptions& options, StateVisitor& visitor) {
  return ModuleExplorer(model, modules, options).explore(atoms, visitor);
}

std::vector<NotMarkovian::Reason> find_non_markovian(const Model& model) {
  std::vector<NotMarkovian::Reason> reasons;
  const auto check_distribution = [&](DistributionId id, const std::string& slot_name) {
    const Distribution& distribution = model.distribution(id);
    if (distribution.mean() > 0 && !distribution.memoryless_rate() &&
        !exact_phase_type(distribution))
      reasons.push_back({slot_name, distribution.to_string()});
  };
  for (const Mode& mode : model.modes) {
    check_distribution(mode.lifetime, mode.name);
    check_distribution(mode.repair_time, mode.name);
    if (mode.keeps_age && !model.distribution(mode.lifetime).memoryless_rate()) {
      reasons.push_back({mode.name, "", "a repair leaves the part as old as it was"});
    }
  }
  for (const ComponentId id : model.restartable_components) {
    const Component& component = model.components[index(id)];
    check_distribution(component.restart_time, component.name + "#restart");
  }
  return reasons;
}

}  // namespace nines
