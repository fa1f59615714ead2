#include <algorithm>
#include <functional>
#include <map>
#include <numeric>
#include <string>

#include "engine/solve/explorer.hpp"

namespace nines {
namespace {

/// Hashes two values with the SplitMix64 finaliser (Steele, Lea and Flood, OOPSLA 2014).
std::uint64_t mix_hash(std::uint64_t a, std::uint64_t b) {
  std::uint64_t z = a * 0x9e3779b97f4a7c15U + b + 0x632be59bd9b4e019U;
  z = (z ^ (z >> 30U)) * 0xbf58476d1ce4e5b9U;
  z = (z ^ (z >> 27U)) * 0x94d049bb133111ebU;
  return z ^ (z >> 31U);
}

}  // namespace

// ---- State keys ----

void StateSpaceExplorer::encode_state() {
  std::uint8_t* cursor = state_key_.data();
  const auto code_of = [&](std::size_t source, bool is_phase_only, std::size_t max_code) {
    ScheduledEventKey code;
    const ScheduledEvent& s = state_.scheduled_events[source];
    if (is_phase_only) {
      code.phase = phase_by_event_source_[source];
    } else if (s.is_pending()) {
      code = {workspace_.canonical_distribution[index(s.distribution)], state_.clock_speeds[source],
              phase_by_event_source_[source]};
    }
    return event_key_interners_[interner_by_event_source_[source]].find_or_add(code, max_code);
  };
  const auto write_u16 = [&](std::size_t value) {
    *cursor++ = static_cast<std::uint8_t>(value & 255);
    *cursor++ = static_cast<std::uint8_t>(value >> 8);
  };
  for (const std::uint32_t m : modes_) {
    // The low bit distinguishes a failed mode awaiting repair from a working mode.
    write_u16(2 * code_of(m, state_.mode_failed[m] == 0, 32767) + state_.mode_failed[m]);
  }
  for (const std::uint32_t c : restartable_components_) {
    write_u16(code_of(index(model_.components[c].restart_source), false, 65535));
  }
  for (const std::uint32_t t : timers_)
    write_u16(code_of(index(model_.event_source(TimerId(t))), false, 65535));
  for (const std::uint32_t c : components_) {
    *cursor++ = static_cast<std::uint8_t>(
        aging_speed_interners_[interner_by_component_[c]].find_or_add(state_.aging_speeds[c], 255));
  }
  for (const std::uint32_t k : variables_) {
    const int value = state_.variables[k] - model_.variables[k].min;
    CHECK(value < 65536, "cell {} has too many values for a chain", model_.variables[k].name);
    write_u16(static_cast<std::size_t>(value));
  }
  for (const std::uint32_t f : fluids_) {
    const FluidState& fluid = state_.fluids[f];
    const bool is_linear = fluid.flow == FluidState::Flow::linear;
    *cursor++ = static_cast<std::uint8_t>(flow_interners_[interner_by_fluid_[f]].find_or_add(
        is_linear ? StateSpace::FlowParameters{fluid.flow, fluid.slope_per_s, 0.0, 0.0}
                  : StateSpace::FlowParameters{fluid.flow, 0.0, fluid.target_level,
                                               fluid.relaxation_rate_per_s},
        255));
  }
}

void StateSpaceExplorer::decode_state(const std::uint8_t* cursor) {
  const auto decode_event = [&](std::size_t source, std::size_t code) {
    const ScheduledEventKey& value = event_key_interners_[interner_by_event_source_[source]][code];
    state_.scheduled_events[source].distribution = value.distribution;
    state_.clock_speeds[source] = value.speed;
    phase_by_event_source_[source] = value.phase;
  };
  const auto read_u16 = [&cursor] {
    const std::size_t value = cursor[0] + 256U * cursor[1];
    cursor += 2;
    return value;
  };
  const std::uint8_t* mode_cursor = cursor;
  cursor += 2 * modes_.size();
  for (const std::uint32_t c : restartable_components_) {
    const std::size_t source = index(model_.components[c].restart_source);
    decode_event(source, read_u16());
    state_.is_restarting[c] = state_.scheduled_events[source].is_pending() ? 1 : 0;
  }
  for (const std::uint32_t t : timers_) {
    decode_event(index(model_.event_source(TimerId(t))), read_u16());
  }
  std::size_t m = 0;
  for (const std::uint32_t c : components_) {
    const Component& component = model_.components[c];
    std::uint16_t down_count = state_.is_restarting[c];
    for (std::uint32_t k = 0; k < component.mode_count; ++k, ++m) {
      const std::uint32_t mode = modes_[m];
      const std::size_t code = mode_cursor[0] + 256U * mode_cursor[1];
      mode_cursor += 2;
      decode_event(mode, code >> 1U);
      const auto failed = static_cast<std::uint8_t>(code & 1U);
      if (failed == 0)
        state_.scheduled_events[mode].distribution = model_.failure_modes[mode].lifetime;
      if (failed != state_.mode_failed[mode]) {
        state_.mode_failed[mode] = failed;
        const SignalId mode_signal = model_.failure_modes[mode].not_failed_signal;
        if (mode_signal != kNone<SignalId>) propagate_signal(index(mode_signal), failed == 0);
      }
      if (failed != 0 && model_.failure_modes[mode].effect == FailureEffect::down) ++down_count;
    }
    state_.aging_speeds[c] = aging_speed_interners_[interner_by_component_[c]][*cursor++];
    set_down_reason_count(c, down_count);
    apply_aging_speed(c);
  }
  for (const std::uint32_t k : variables_) {
    set_variable(k, model_.variables[k].min + static_cast<int>(read_u16()));
  }
  for (const std::uint32_t f : fluids_) {
    const StateSpace::FlowParameters& flow = flow_interners_[interner_by_fluid_[f]][*cursor++];
    FluidState& fluid = state_.fluids[f];
    fluid.flow = flow.kind;
    fluid.slope_per_s = flow.slope;
    fluid.target_level = flow.target;
    fluid.relaxation_rate_per_s = flow.rate;
  }
  finish_signal_propagation(false);
}

// ---- Lumping of interchangeable units ----

void ExplorerWorkspace::share_interners_among_symmetric_units() {
  const auto fill_identity = [](std::size_t count, std::vector<std::uint32_t>& indices) {
    indices.resize(count);
    for (std::uint32_t i = 0; i < count; ++i) indices[i] = i;
  };
  fill_identity(model.event_source_count(), interner_by_event_source);
  fill_identity(model.components.size(), interner_by_component);
  fill_identity(model.fluids.size(), interner_by_fluid);
  std::map<std::pair<std::string, ReactionId>, DistributionId> first_by_kind;
  for (std::uint32_t i = 0; i < model.distributions.size(); ++i) {
    // Equal distributions with different timer dispatchers behave differently: keep them distinct.
    const std::pair kind{model.distributions[i]->to_string(),
                         model.timer_dispatcher_of(DistributionId(i))};
    canonical_distribution.push_back(first_by_kind.emplace(kind, DistributionId(i)).first->second);
  }
  for (const InterchangeableUnitSet& set : options.interchangeable_sets) {
    const InterchangeableUnitSet::SymmetricUnit& first_unit = set.units.front();
    for (const InterchangeableUnitSet::SymmetricUnit& unit : set.units) {
      for (std::size_t i = 0; i < unit.components.size(); ++i) {
        const Component& a = model.components[index(first_unit.components[i])];
        const Component& b = model.components[index(unit.components[i])];
        CHECK(a.mode_count == b.mode_count, "{} is not like {}", b.name, a.name);
        interner_by_component[index(unit.components[i])] =
            static_cast<std::uint32_t>(first_unit.components[i]);
        for (std::uint32_t m = 0; m < a.mode_count; ++m) {
          interner_by_event_source[b.first_mode + m] = a.first_mode + m;
        }
        if (a.restart_source != kNone<EventSourceId>) {
          interner_by_event_source[index(b.restart_source)] =
              static_cast<std::uint32_t>(a.restart_source);
        }
      }
      for (std::size_t i = 0; i < unit.timers.size(); ++i) {
        interner_by_event_source[index(model.event_source(unit.timers[i]))] =
            static_cast<std::uint32_t>(model.event_source(first_unit.timers[i]));
      }
      for (std::size_t i = 0; i < unit.fluids.size(); ++i) {
        interner_by_fluid[index(unit.fluids[i])] = static_cast<std::uint32_t>(first_unit.fluids[i]);
      }
    }
  }
}

/// Finds the key offsets of each interchangeable unit. Must match the layout of `encode_state`.
void StateSpaceExplorer::locate_units_in_state_key() {
  std::uint32_t offset = 0;
  std::map<std::uint32_t, std::uint32_t> mode_offsets, restart_offsets, timer_offsets,
      component_offsets, variable_offsets, fluid_offsets;
  const auto assign_offsets = [&](const std::vector<std::uint32_t>& indices,
                                  std::map<std::uint32_t, std::uint32_t>& offsets) {
    for (const std::uint32_t i : indices) {
      offsets[i] = offset;
      offset += 2;
    }
  };
  assign_offsets(modes_, mode_offsets);
  assign_offsets(restartable_components_, restart_offsets);
  assign_offsets(timers_, timer_offsets);
  for (const std::uint32_t c : components_) component_offsets[c] = offset++;
  is_mode_valued_key_byte_.assign(state_key_.size(), 0);
  for (const std::uint32_t k : variables_) {
    variable_offsets[k] = offset;
    if (!model_.variables[k].failure_mode_by_value.empty()) {
      mode_valued_variables_.push_back({offset, k});
      is_mode_valued_key_byte_[offset] = is_mode_valued_key_byte_[offset + 1] = 1;
    }
    offset += 2;
  }
  for (const std::uint32_t f : fluids_) fluid_offsets[f] = offset++;
  if (!options_.interchangeable_sets.empty()) {
    unit_position_by_mode_.assign(model_.failure_modes.size(), {});
    unit_by_event_source_.assign(model_.event_source_count(), kNoUnit);
  }
  for (std::size_t set_index = 0; set_index < options_.interchangeable_sets.size(); ++set_index) {
    const InterchangeableUnitSet& set = options_.interchangeable_sets[set_index];
    if (component_offsets.count(static_cast<std::uint32_t>(set.units.front().components.front())) ==
        0) {
      continue;  // the set belongs to another module
    }
    SymmetricSetLayout layout;
    layout.index_in_options = set_index;
    for (const InterchangeableUnitSet::SymmetricUnit& unit : set.units) {
      std::vector<std::uint32_t> unit_offsets;
      std::vector<FailureModeId> modes;
      bool is_in_module = true;
      const auto add = [&](const std::map<std::uint32_t, std::uint32_t>& offsets, std::uint32_t id,
                           std::uint32_t count) {
        const auto it = offsets.find(id);
        is_in_module = is_in_module && it != offsets.end();
        for (std::uint32_t i = 0; is_in_module && i < count; ++i)
          unit_offsets.push_back(it->second + i);
      };
      for (const ComponentId id : unit.components) {
        const Component& component = model_.components[index(id)];
        for (std::uint32_t m = 0; m < component.mode_count; ++m) {
          add(mode_offsets, component.first_mode + m, 2);
          modes.push_back(FailureModeId(component.first_mode + m));
        }
        if (component.restart_time != kNone<DistributionId>)
          add(restart_offsets, static_cast<std::uint32_t>(id), 2);
        add(component_offsets, static_cast<std::uint32_t>(id), 1);
      }
      for (const TimerId id : unit.timers) add(timer_offsets, static_cast<std::uint32_t>(id), 2);
      for (const VariableId id : unit.variables)
        add(variable_offsets, static_cast<std::uint32_t>(id), 2);
      for (const FluidId id : unit.fluids) add(fluid_offsets, static_cast<std::uint32_t>(id), 1);
      if (!is_in_module) break;  // part of this unit is in another module
      layout.key_offsets.push_back(std::move(unit_offsets));
      layout.modes.push_back(std::move(modes));
    }
    if (layout.key_offsets.size() == set.units.size()) add_symmetric_set(std::move(layout));
  }
}

/// Stores `layout`, and notes the unit of each of its modes, variables and event sources.
void StateSpaceExplorer::add_symmetric_set(SymmetricSetLayout layout) {
  const InterchangeableUnitSet& set = options_.interchangeable_sets[layout.index_in_options];
  for (std::uint32_t r = 0; r < layout.modes.size(); ++r) {
    for (std::uint32_t p = 0; p < layout.modes[r].size(); ++p) {
      unit_position_by_mode_[index(layout.modes[r][p])] = {
          static_cast<std::int32_t>(symmetric_set_layouts_.size()), r, p};
    }
  }
  for (ModeValuedVariable& reference : mode_valued_variables_) {
    for (std::uint32_t r = 0; r < layout.key_offsets.size(); ++r) {
      const auto& unit_offsets = layout.key_offsets[r];
      const auto it = std::find(unit_offsets.begin(), unit_offsets.end(), reference.key_offset);
      if (it == unit_offsets.end()) continue;
      reference.set = static_cast<std::int32_t>(symmetric_set_layouts_.size());
      reference.unit = r;
      reference.position = static_cast<std::uint32_t>(it - unit_offsets.begin());
    }
  }
  layout.first_unit = symmetric_set_layouts_.empty()
                          ? 0
                          : symmetric_set_layouts_.back().first_unit +
                                symmetric_set_layouts_.back().key_offsets.size();
  for (std::uint32_t r = 0; r < set.units.size(); ++r) {
    const auto unit = static_cast<std::uint32_t>(layout.first_unit) + r;
    for (const FailureModeId id : layout.modes[r]) unit_by_event_source_[index(id)] = unit;
    for (const ComponentId id : set.units[r].components) {
      const EventSourceId restart = model_.components[index(id)].restart_source;
      if (restart != kNone<EventSourceId>) unit_by_event_source_[index(restart)] = unit;
    }
    for (const TimerId id : set.units[r].timers)
      unit_by_event_source_[index(model_.event_source(id))] = unit;
  }
  symmetric_set_layouts_.push_back(std::move(layout));
}

/// Moves unit i to position destination[i] in the state key, and updates references to its modes.
void StateSpaceExplorer::permute_units(const std::vector<std::size_t>& destination,
                                       std::size_t set_index) {
  const SymmetricSetLayout& layout = symmetric_set_layouts_[set_index];
  const std::vector<std::uint8_t> old_key = state_key_;
  for (std::size_t r = 0; r < destination.size(); ++r) {
    for (std::size_t i = 0; i < layout.key_offsets[r].size(); ++i) {
      state_key_[layout.key_offsets[destination[r]][i]] = old_key[layout.key_offsets[r][i]];
    }
  }
  for (const ModeValuedVariable& reference : mode_valued_variables_) {
    const StateVariable& variable = model_.variables[reference.variable];
    const std::size_t value =
        state_key_[reference.key_offset] + 256U * state_key_[reference.key_offset + 1];
    if (value == 0) continue;
    const ModePositionInSymmetricSet referenced =
        unit_position_by_mode_[index(variable.failure_mode_by_value[value - 1])];
    if (referenced.set != static_cast<std::int32_t>(set_index)) continue;
    const FailureModeId new_mode = layout.modes[destination[referenced.unit]][referenced.position];
    const auto found = std::find(variable.failure_mode_by_value.begin(),
                                 variable.failure_mode_by_value.end(), new_mode);
    CHECK(found != variable.failure_mode_by_value.end(), "{} has no name for a mode",
          variable.name);
    const auto new_value =
        static_cast<std::size_t>(found - variable.failure_mode_by_value.begin()) + 1;
    state_key_[reference.key_offset] = static_cast<std::uint8_t>(new_value & 255);
    state_key_[reference.key_offset + 1] = static_cast<std::uint8_t>(new_value >> 8);
  }
}

/// Hashes each unit's state and links into a signature that does not depend on its position.
/// Barring collisions, equal signatures mean the units can be swapped. Uses colour refinement: when
/// the classes stop splitting, one linked unit is individualised and refinement resumes.
void StateSpaceExplorer::compute_unit_signatures() {
  unit_signatures_.clear();
  for (const SymmetricSetLayout& layout : symmetric_set_layouts_) {
    for (const std::vector<std::uint32_t>& unit_offsets : layout.key_offsets) {
      std::uint64_t signature = unit_offsets.size();
      for (const std::uint32_t offset : unit_offsets) {
        if (is_mode_valued_key_byte_[offset] == 0)
          signature = mix_hash(signature, state_key_[offset]);
      }
      unit_signatures_.push_back(signature);
    }
  }
  unit_links_.clear();
  for (const ModeValuedVariable& reference : mode_valued_variables_) {
    const std::size_t value =
        state_key_[reference.key_offset] + 256U * state_key_[reference.key_offset + 1];
    if (value == 0) continue;
    const ModePositionInSymmetricSet referenced = unit_position_by_mode_[index(
        model_.variables[reference.variable].failure_mode_by_value[value - 1])];
    if (reference.set >= 0 && referenced.set >= 0) {
      unit_links_.push_back({global_unit_index(reference.set, reference.unit),
                             global_unit_index(referenced.set, referenced.unit),
                             mix_hash(reference.position, referenced.position)});
    } else if (reference.set >= 0) {
      unit_signatures_[global_unit_index(reference.set, reference.unit)] +=
          mix_hash(reference.position, value);
    } else if (referenced.set >= 0) {
      unit_signatures_[global_unit_index(referenced.set, referenced.unit)] +=
          mix_hash(mix_hash(reference.key_offset, referenced.position), 1);
    }
  }
  if (unit_links_.empty()) return;
  std::size_t previous_classes = 0;
  for (;;) {
    sorted_signatures_ = unit_signatures_;
    std::sort(sorted_signatures_.begin(), sorted_signatures_.end());
    const auto classes = static_cast<std::size_t>(
        1 + std::inner_product(sorted_signatures_.begin() + 1, sorted_signatures_.end(),
                               sorted_signatures_.begin(), 0, std::plus<>(),
                               std::not_equal_to<>()));
    if (classes == unit_signatures_.size()) return;
    if (classes == previous_classes && !break_signature_tie()) return;
    previous_classes = classes;
    refined_signatures_ = unit_signatures_;
    for (const CrossUnitModeReference& link : unit_links_) {
      refined_signatures_[link.from] += mix_hash(unit_signatures_[link.to], link.label);
      refined_signatures_[link.to] += mix_hash(~unit_signatures_[link.from], link.label);
    }
    for (std::size_t i = 0; i < unit_signatures_.size(); ++i)
      unit_signatures_[i] = mix_hash(refined_signatures_[i], 2);
  }
}

/// Changes the signature of one linked unit that shares it with another; returns false if none.
bool StateSpaceExplorer::break_signature_tie() {
  std::size_t chosen = unit_signatures_.size();
  for (const CrossUnitModeReference& link : unit_links_) {
    for (const std::size_t unit : {link.from, link.to}) {
      const std::uint64_t signature = unit_signatures_[unit];
      if (chosen < unit_signatures_.size() && signature >= unit_signatures_[chosen]) continue;
      const auto first =
          std::lower_bound(sorted_signatures_.begin(), sorted_signatures_.end(), signature);
      if (first + 1 != sorted_signatures_.end() && first[1] == signature) chosen = unit;
    }
  }
  if (chosen == unit_signatures_.size()) return false;
  unit_signatures_[chosen] = mix_hash(unit_signatures_[chosen], 3);
  return true;
}

/// Fills `equivalent_unit_counts_` for the state `key`. Units in equal states have the same lumped
/// transitions, so a pool of a thousand servers has two events to explore, not a thousand.
void StateSpaceExplorer::count_equivalent_units(const std::vector<std::uint8_t>& key) {
  state_key_ = key;
  compute_unit_signatures();
  equivalent_unit_counts_.assign(unit_signatures_.size(), 1);
  std::vector<std::size_t> order;
  for (const SymmetricSetLayout& layout : symmetric_set_layouts_) {
    // Skip sets with fluids: levels are tracked per fluid and do not move with their units.
    if (!options_.interchangeable_sets[layout.index_in_options].units.front().fluids.empty())
      continue;
    const auto have_equal_state = [&](std::size_t a, std::size_t b) {
      return std::equal(layout.key_offsets[a].begin(), layout.key_offsets[a].end(),
                        layout.key_offsets[b].begin(),
                        [&](std::uint32_t x, std::uint32_t y) { return key[x] == key[y]; });
    };
    order.resize(layout.key_offsets.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    const std::uint64_t* const signatures = unit_signatures_.data() + layout.first_unit;
    std::ranges::stable_sort(
        order, [&](std::size_t a, std::size_t b) { return signatures[a] < signatures[b]; });
    std::size_t representative = order.front();
    for (std::size_t i = 1; i < order.size(); ++i) {
      const std::size_t unit = order[i];
      if (signatures[unit] != signatures[representative] ||
          !have_equal_state(unit, representative)) {
        representative = unit;
        continue;
      }
      ++equivalent_unit_counts_[layout.first_unit + representative];
      equivalent_unit_counts_[layout.first_unit + unit] = 0;
    }
  }
}

/// Sorts the units of each set by signature, so that symmetric states get the same key. A missed
/// symmetry only costs extra states.
void StateSpaceExplorer::canonicalise_state_key() {
  if (symmetric_set_layouts_.empty()) return;
  compute_unit_signatures();
  for (std::size_t set_index = 0; set_index < symmetric_set_layouts_.size(); ++set_index) {
    const std::uint64_t* const signatures =
        unit_signatures_.data() + symmetric_set_layouts_[set_index].first_unit;
    const std::size_t n = symmetric_set_layouts_[set_index].key_offsets.size();
    if (std::is_sorted(signatures, signatures + n)) continue;
    std::vector<std::size_t> sorted(n);
    std::iota(sorted.begin(), sorted.end(), std::size_t{0});
    std::ranges::stable_sort(
        sorted, [&](std::size_t a, std::size_t b) { return signatures[a] < signatures[b]; });
    std::vector<std::size_t> destination(n);
    for (std::size_t i = 0; i < n; ++i) destination[sorted[i]] = i;
    permute_units(destination, set_index);
  }
}

/// Explores `from` again with one set's units rotated; throws `NotInterchangeable` if rates differ.
void StateSpaceExplorer::verify_symmetry(StateId from, std::size_t set_index) {
  std::vector<std::pair<StateId, double>> expected;
  for (const Successor& successor : successors_)
    expected.emplace_back(successor.to, successor.rate);
  for (const Successor& successor : successors_) successor_index_by_state_[successor.to] = -1;
  const std::vector<Successor> saved_successors = successors_;
  const auto saved_reward_rates = reward_rates_of_current_state_;
  successors_.clear();
  reward_rates_of_current_state_.clear();
  state_key_.assign(state_table_->key(from), state_table_->key(from) + state_key_.size());
  std::vector<std::size_t> destination(symmetric_set_layouts_[set_index].key_offsets.size());
  // The shift is between 1 and size - 1, so the rotation is never the identity.
  const std::size_t shift = 1 + from % (destination.size() - 1);
  for (std::size_t i = 0; i < destination.size(); ++i)
    destination[i] = (i + shift) % destination.size();
  permute_units(destination, set_index);
  const std::vector<std::uint8_t> rotated_key = state_key_;
  record_outgoing_transitions(rotated_key, SymmetricUnitHandling::separate);
  std::vector<std::pair<StateId, double>> actual;
  for (const Successor& successor : successors_) {
    actual.emplace_back(successor.to, successor.rate);
    successor_index_by_state_[successor.to] = -1;
  }
  std::sort(expected.begin(), expected.end());
  std::sort(actual.begin(), actual.end());
  bool matches = expected.size() == actual.size();
  for (std::size_t i = 0; matches && i < expected.size(); ++i) {
    matches = expected[i].first == actual[i].first &&
              std::abs(expected[i].second - actual[i].second) <= 1e-9 * expected[i].second;
  }
  if (!matches) throw NotInterchangeable(symmetric_set_layouts_[set_index].index_in_options);
  successors_ = saved_successors;
  reward_rates_of_current_state_ = saved_reward_rates;
  for (std::size_t i = 0; i < successors_.size(); ++i) {
    successor_index_by_state_[successors_[i].to] = static_cast<std::int32_t>(i);
  }
}

}  // namespace nines
