#include <algorithm>
#include <functional>
#include <map>
#include <numeric>
#include <string>

#include "engine/solve/explorer.hpp"

namespace nines {
namespace {

/// Mixes two values into one hash, with the SplitMix64 finaliser (Steele, Lea and Flood, OOPSLA
/// 2014).
std::uint64_t mix_hash(std::uint64_t a, std::uint64_t b) {
  std::uint64_t z = a * 0x9e3779b97f4a7c15U + b + 0x632be59bd9b4e019U;
  z = (z ^ (z >> 30U)) * 0xbf58476d1ce4e5b9U;
  z = (z ^ (z >> 27U)) * 0x94d049bb133111ebU;
  return z ^ (z >> 31U);
}

}  // namespace

// ---- State keys ----

void Explorer::encode_state() {
  std::uint8_t* cursor = state_key_.data();
  const auto code_of = [&](std::size_t slot, bool is_phase_only, std::size_t max_code) {
    SlotValue code;
    const Slot& s = state_.slots[slot];
    if (is_phase_only) {
      code.phase = phase_[slot];
    } else if (s.is_pending()) {
      code = {workspace_.canonical_distribution[index(s.distribution)], state_.slot_speeds[slot],
              phase_[slot]};
    }
    return slot_codebooks_[slot_codebook_index_[slot]].find_or_add(code, max_code);
  };
  const auto write_u16 = [&](std::size_t value) {
    *cursor++ = static_cast<std::uint8_t>(value & 255);
    *cursor++ = static_cast<std::uint8_t>(value >> 8);
  };
  for (const std::uint32_t m : modes_) {
    // The low bit distinguishes a failed mode awaiting repair from a working mode.
    write_u16(2 * code_of(m, state_.mode_failed[m] == 0, 32767) + state_.mode_failed[m]);
  }
  for (const std::uint32_t c : restarts_) {
    write_u16(code_of(index(model_.components[c].restart_slot), false, 65535));
  }
  for (const std::uint32_t t : timers_)
    write_u16(code_of(index(model_.slot(TimerId(t))), false, 65535));
  for (const std::uint32_t c : components_) {
    *cursor++ =
        static_cast<std::uint8_t>(speed_codebooks_[component_codebook_index_[c]].find_or_add(
            state_.operating_speeds[c], 255));
  }
  for (const std::uint32_t k : cells_) {
    const int value = state_.cells[k] - model_.cells[k].min;
    CHECK(value < 65536, "cell {} has too many values for a chain", model_.cells[k].name);
    write_u16(static_cast<std::size_t>(value));
  }
  for (const std::uint32_t f : fluids_) {
    const FluidState& fluid = state_.fluids[f];
    const bool is_linear = fluid.flow == FluidState::Flow::linear;
    *cursor++ = static_cast<std::uint8_t>(flow_codebooks_[fluid_codebook_index_[f]].find_or_add(
        is_linear ? StateSpace::FlowParameters{fluid.flow, fluid.slope_per_s, 0.0, 0.0}
                  : StateSpace::FlowParameters{fluid.flow, 0.0, fluid.target, fluid.rate_per_s},
        255));
  }
}

void Explorer::decode_state(const std::uint8_t* cursor) {
  const auto decode_slot = [&](std::size_t slot, std::size_t code) {
    const SlotValue& value = slot_codebooks_[slot_codebook_index_[slot]][code];
    state_.slots[slot].distribution = value.distribution;
    state_.slot_speeds[slot] = value.speed;
    phase_[slot] = value.phase;
  };
  const auto read_u16 = [&cursor] {
    const std::size_t value = cursor[0] + 256U * cursor[1];
    cursor += 2;
    return value;
  };
  const std::uint8_t* mode_cursor = cursor;
  cursor += 2 * modes_.size();
  for (const std::uint32_t c : restarts_) {
    const std::size_t slot = index(model_.components[c].restart_slot);
    decode_slot(slot, read_u16());
    state_.is_restarting[c] = state_.slots[slot].is_pending() ? 1 : 0;
  }
  for (const std::uint32_t t : timers_) {
    decode_slot(index(model_.slot(TimerId(t))), read_u16());
  }
  std::size_t m = 0;
  for (const std::uint32_t c : components_) {
    const Component& component = model_.components[c];
    std::uint16_t down_count = state_.is_restarting[c];
    for (std::uint32_t k = 0; k < component.mode_count; ++k, ++m) {
      const std::uint32_t mode = modes_[m];
      const std::size_t code = mode_cursor[0] + 256U * mode_cursor[1];
      mode_cursor += 2;
      decode_slot(mode, code >> 1U);
      const auto failed = static_cast<std::uint8_t>(code & 1U);
      if (failed == 0) state_.slots[mode].distribution = model_.modes[mode].lifetime;
      if (failed != state_.mode_failed[mode]) {
        state_.mode_failed[mode] = failed;
        const SignalId mode_signal = model_.modes[mode].signal;
        if (mode_signal != kNone<SignalId>) propagate_signal(index(mode_signal), failed == 0);
      }
      if (failed != 0 && model_.modes[mode].effect == FailureEffect::down) ++down_count;
    }
    state_.operating_speeds[c] = speed_codebooks_[component_codebook_index_[c]][*cursor++];
    set_down_count(c, down_count);
    update_ageing_speeds(c);
  }
  for (const std::uint32_t k : cells_) {
    set_cell(k, model_.cells[k].min + static_cast<int>(read_u16()));
  }
  for (const std::uint32_t f : fluids_) {
    const StateSpace::FlowParameters& flow = flow_codebooks_[fluid_codebook_index_[f]][*cursor++];
    FluidState& fluid = state_.fluids[f];
    fluid.flow = flow.kind;
    fluid.slope_per_s = flow.slope;
    fluid.target = flow.target;
    fluid.rate_per_s = flow.rate;
  }
  settle_signals(false);
}

// ---- Lumping of interchangeable units ----

void ExplorerWorkspace::share_codebooks() {
  const auto fill_identity = [](std::size_t count, std::vector<std::uint32_t>& indices) {
    indices.resize(count);
    for (std::uint32_t i = 0; i < count; ++i) indices[i] = i;
  };
  fill_identity(model.slot_count(), slot_codebook_index);
  fill_identity(model.components.size(), component_codebook_index);
  fill_identity(model.fluids.size(), fluid_codebook_index);
  std::map<std::pair<std::string, ReactionId>, DistributionId> first_by_kind;
  for (std::uint32_t i = 0; i < model.distributions.size(); ++i) {
    // Equal distributions with different attendants behave differently, so keep them distinct.
    const std::pair kind{model.distributions[i]->to_string(),
                         model.dispatcher_of(DistributionId(i))};
    canonical_distribution.push_back(first_by_kind.emplace(kind, DistributionId(i)).first->second);
  }
  for (const InterchangeableSet& set : options.interchangeable_sets) {
    const InterchangeableSet::SymmetricUnit& first_unit = set.units.front();
    for (const InterchangeableSet::SymmetricUnit& unit : set.units) {
      for (std::size_t i = 0; i < unit.components.size(); ++i) {
        const Component& a = model.components[index(first_unit.components[i])];
        const Component& b = model.components[index(unit.components[i])];
        CHECK(a.mode_count == b.mode_count, "{} is not like {}", b.name, a.name);
        component_codebook_index[index(unit.components[i])] =
            static_cast<std::uint32_t>(first_unit.components[i]);
        for (std::uint32_t m = 0; m < a.mode_count; ++m) {
          slot_codebook_index[b.first_mode + m] = a.first_mode + m;
        }
        if (a.restart_slot != kNone<SlotId>) {
          slot_codebook_index[index(b.restart_slot)] = static_cast<std::uint32_t>(a.restart_slot);
        }
      }
      for (std::size_t i = 0; i < unit.timers.size(); ++i) {
        slot_codebook_index[index(model.slot(unit.timers[i]))] =
            static_cast<std::uint32_t>(model.slot(first_unit.timers[i]));
      }
      for (std::size_t i = 0; i < unit.fluids.size(); ++i) {
        fluid_codebook_index[index(unit.fluids[i])] =
            static_cast<std::uint32_t>(first_unit.fluids[i]);
      }
    }
  }
}

/// Finds the key offsets of each interchangeable unit. Must match the layout of `encode_state`.
void Explorer::locate_units() {
  std::uint32_t offset = 0;
  std::map<std::uint32_t, std::uint32_t> mode_offsets, restart_offsets, timer_offsets,
      component_offsets, cell_offsets, fluid_offsets;
  const auto assign_offsets = [&](const std::vector<std::uint32_t>& indices,
                                  std::map<std::uint32_t, std::uint32_t>& offsets) {
    for (const std::uint32_t i : indices) {
      offsets[i] = offset;
      offset += 2;
    }
  };
  assign_offsets(modes_, mode_offsets);
  assign_offsets(restarts_, restart_offsets);
  assign_offsets(timers_, timer_offsets);
  for (const std::uint32_t c : components_) component_offsets[c] = offset++;
  for (const std::uint32_t k : cells_) {
    cell_offsets[k] = offset;
    if (!model_.cells[k].mode_by_value.empty()) mode_references_.push_back({offset, k});
    offset += 2;
  }
  for (const std::uint32_t f : fluids_) fluid_offsets[f] = offset++;
  if (!options_.interchangeable_sets.empty()) {
    mode_positions_.assign(model_.modes.size(), {});
    unit_of_slot_.assign(model_.slot_count(), kNoUnit);
  }
  for (std::size_t set_index = 0; set_index < options_.interchangeable_sets.size(); ++set_index) {
    const InterchangeableSet& set = options_.interchangeable_sets[set_index];
    if (component_offsets.count(static_cast<std::uint32_t>(set.units.front().components.front())) ==
        0) {
      continue;  // the set belongs to another module
    }
    SetLayout layout;
    layout.index_in_options = set_index;
    for (const InterchangeableSet::SymmetricUnit& unit : set.units) {
      std::vector<std::uint32_t> unit_offsets;
      std::vector<ModeId> modes;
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
          modes.push_back(ModeId(component.first_mode + m));
        }
        if (component.restart_time != kNone<DistributionId>)
          add(restart_offsets, static_cast<std::uint32_t>(id), 2);
        add(component_offsets, static_cast<std::uint32_t>(id), 1);
      }
      for (const TimerId id : unit.timers) add(timer_offsets, static_cast<std::uint32_t>(id), 2);
      for (const CellId id : unit.cells) add(cell_offsets, static_cast<std::uint32_t>(id), 2);
      for (const FluidId id : unit.fluids) add(fluid_offsets, static_cast<std::uint32_t>(id), 1);
      if (!is_in_module) break;  // part of this unit is in another module
      layout.key_offsets.push_back(std::move(unit_offsets));
      layout.modes.push_back(std::move(modes));
    }
    if (layout.key_offsets.size() != set.units.size()) continue;
    for (std::uint32_t r = 0; r < layout.modes.size(); ++r) {
      for (std::uint32_t p = 0; p < layout.modes[r].size(); ++p) {
        mode_positions_[index(layout.modes[r][p])] = {
            static_cast<std::int32_t>(set_layouts_.size()), r, p};
      }
    }
    for (ModeReference& reference : mode_references_) {
      for (std::uint32_t r = 0; r < layout.key_offsets.size(); ++r) {
        const auto& unit_offsets = layout.key_offsets[r];
        const auto it = std::find(unit_offsets.begin(), unit_offsets.end(), reference.key_offset);
        if (it == unit_offsets.end()) continue;
        reference.set = static_cast<std::int32_t>(set_layouts_.size());
        reference.unit = r;
        reference.position = static_cast<std::uint32_t>(it - unit_offsets.begin());
      }
    }
    layout.first_unit = set_layouts_.empty() ? 0
                                             : set_layouts_.back().first_unit +
                                                   set_layouts_.back().key_offsets.size();
    for (std::uint32_t r = 0; r < set.units.size(); ++r) {
      const auto unit = static_cast<std::uint32_t>(layout.first_unit) + r;
      for (const ModeId id : layout.modes[r]) unit_of_slot_[index(id)] = unit;
      for (const ComponentId id : set.units[r].components) {
        const SlotId restart = model_.components[index(id)].restart_slot;
        if (restart != kNone<SlotId>) unit_of_slot_[index(restart)] = unit;
      }
      for (const TimerId id : set.units[r].timers) unit_of_slot_[index(model_.slot(id))] = unit;
    }
    set_layouts_.push_back(std::move(layout));
  }
  is_reference_byte_.assign(state_key_.size(), 0);
  for (const ModeReference& reference : mode_references_) {
    is_reference_byte_[reference.key_offset] = is_reference_byte_[reference.key_offset + 1] = 1;
  }
}

/// Moves unit i of a set to position destination[i] in the key, and updates references to its
/// modes.
void Explorer::permute_units(const std::vector<std::size_t>& destination, std::size_t set_index) {
  const SetLayout& layout = set_layouts_[set_index];
  const std::vector<std::uint8_t> old_key = state_key_;
  for (std::size_t r = 0; r < destination.size(); ++r) {
    for (std::size_t i = 0; i < layout.key_offsets[r].size(); ++i) {
      state_key_[layout.key_offsets[destination[r]][i]] = old_key[layout.key_offsets[r][i]];
    }
  }
  for (const ModeReference& reference : mode_references_) {
    const Cell& cell = model_.cells[reference.cell];
    const std::size_t value =
        state_key_[reference.key_offset] + 256U * state_key_[reference.key_offset + 1];
    if (value == 0) continue;
    const UnitPosition referenced = mode_positions_[index(cell.mode_by_value[value - 1])];
    if (referenced.set != static_cast<std::int32_t>(set_index)) continue;
    const ModeId new_mode = layout.modes[destination[referenced.unit]][referenced.position];
    const auto found = std::find(cell.mode_by_value.begin(), cell.mode_by_value.end(), new_mode);
    CHECK(found != cell.mode_by_value.end(), "{} has no name for a mode", cell.name);
    const auto new_value = static_cast<std::size_t>(found - cell.mode_by_value.begin()) + 1;
    state_key_[reference.key_offset] = static_cast<std::uint8_t>(new_value & 255);
    state_key_[reference.key_offset + 1] = static_cast<std::uint8_t>(new_value >> 8);
  }
}

/// Hashes each unit's state and links into a signature that does not depend on its position.
/// Barring collisions, equal signatures mean the units can be swapped. Uses colour refinement: when
/// the classes stop splitting, one linked unit is individualised and refinement resumes.
void Explorer::compute_signatures() {
  signatures_.clear();
  for (const SetLayout& layout : set_layouts_) {
    for (const std::vector<std::uint32_t>& unit_offsets : layout.key_offsets) {
      std::uint64_t signature = unit_offsets.size();
      for (const std::uint32_t offset : unit_offsets) {
        if (is_reference_byte_[offset] == 0) signature = mix_hash(signature, state_key_[offset]);
      }
      signatures_.push_back(signature);
    }
  }
  unit_links_.clear();
  for (const ModeReference& reference : mode_references_) {
    const std::size_t value =
        state_key_[reference.key_offset] + 256U * state_key_[reference.key_offset + 1];
    if (value == 0) continue;
    const UnitPosition referenced =
        mode_positions_[index(model_.cells[reference.cell].mode_by_value[value - 1])];
    if (reference.set >= 0 && referenced.set >= 0) {
      unit_links_.push_back({global_unit_index(reference.set, reference.unit),
                             global_unit_index(referenced.set, referenced.unit),
                             mix_hash(reference.position, referenced.position)});
    } else if (reference.set >= 0) {
      signatures_[global_unit_index(reference.set, reference.unit)] +=
          mix_hash(reference.position, value);
    } else if (referenced.set >= 0) {
      signatures_[global_unit_index(referenced.set, referenced.unit)] +=
          mix_hash(mix_hash(reference.key_offset, referenced.position), 1);
    }
  }
  if (unit_links_.empty()) return;
  std::size_t previous_classes = 0;
  for (;;) {
    sorted_signatures_ = signatures_;
    std::sort(sorted_signatures_.begin(), sorted_signatures_.end());
    const auto classes = static_cast<std::size_t>(
        1 + std::inner_product(sorted_signatures_.begin() + 1, sorted_signatures_.end(),
                               sorted_signatures_.begin(), 0, std::plus<>(),
                               std::not_equal_to<>()));
    if (classes == signatures_.size()) return;
    if (classes == previous_classes && !break_signature_tie()) return;
    previous_classes = classes;
    refined_signatures_ = signatures_;
    for (const UnitLink& link : unit_links_) {
      refined_signatures_[link.from] += mix_hash(signatures_[link.to], link.label);
      refined_signatures_[link.to] += mix_hash(~signatures_[link.from], link.label);
    }
    for (std::size_t i = 0; i < signatures_.size(); ++i)
      signatures_[i] = mix_hash(refined_signatures_[i], 2);
  }
}

/// Changes the signature of one linked unit that shares it with another; returns false if none.
bool Explorer::break_signature_tie() {
  std::size_t chosen = signatures_.size();
  for (const UnitLink& link : unit_links_) {
    for (const std::size_t unit : {link.from, link.to}) {
      const std::uint64_t signature = signatures_[unit];
      if (chosen < signatures_.size() && signature >= signatures_[chosen]) continue;
      const auto first =
          std::lower_bound(sorted_signatures_.begin(), sorted_signatures_.end(), signature);
      if (first + 1 != sorted_signatures_.end() && first[1] == signature) chosen = unit;
    }
  }
  if (chosen == signatures_.size()) return false;
  signatures_[chosen] = mix_hash(signatures_[chosen], 3);
  return true;
}

/// Fills `unit_multiplicity_` for the state `key`. Units in equal states have the same lumped
/// transitions, so a pool of a thousand servers has two events to follow, not a thousand.
void Explorer::count_equivalent_units(const std::vector<std::uint8_t>& key) {
  state_key_ = key;
  compute_signatures();
  unit_multiplicity_.assign(signatures_.size(), 1);
  std::vector<std::size_t> order;
  for (const SetLayout& layout : set_layouts_) {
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
    const std::uint64_t* const signatures = signatures_.data() + layout.first_unit;
    std::stable_sort(order.begin(), order.end(),
                     [&](std::size_t a, std::size_t b) { return signatures[a] < signatures[b]; });
    std::size_t representative = order.front();
    for (std::size_t i = 1; i < order.size(); ++i) {
      const std::size_t unit = order[i];
      if (signatures[unit] != signatures[representative] ||
          !have_equal_state(unit, representative)) {
        representative = unit;
        continue;
      }
      ++unit_multiplicity_[layout.first_unit + representative];
      unit_multiplicity_[layout.first_unit + unit] = 0;
    }
  }
}

/// Sorts the units of each set by signature, so that symmetric states get the same key. A missed
/// symmetry only costs extra states.
void Explorer::canonicalise_key() {
  if (set_layouts_.empty()) return;
  compute_signatures();
  for (std::size_t set_index = 0; set_index < set_layouts_.size(); ++set_index) {
    const std::uint64_t* const signatures = signatures_.data() + set_layouts_[set_index].first_unit;
    const std::size_t n = set_layouts_[set_index].key_offsets.size();
    if (std::is_sorted(signatures, signatures + n)) continue;
    std::vector<std::size_t> sorted(n);
    std::iota(sorted.begin(), sorted.end(), std::size_t{0});
    std::stable_sort(sorted.begin(), sorted.end(),
                     [&](std::size_t a, std::size_t b) { return signatures[a] < signatures[b]; });
    std::vector<std::size_t> destination(n);
    for (std::size_t i = 0; i < n; ++i) destination[sorted[i]] = i;
    permute_units(destination, set_index);
  }
}

/// Explores `from` again with one set's units rotated; throws `NotInterchangeable` if rates differ.
void Explorer::verify_symmetry(StateId from, std::size_t set_index) {
  std::vector<std::pair<StateId, double>> expected;
  for (const Successor& successor : successors_)
    expected.emplace_back(successor.to, successor.rate);
  for (const Successor& successor : successors_) successor_index_[successor.to] = -1;
  const std::vector<Successor> saved_successors = successors_;
  const auto saved_reward_rates = state_reward_rates_;
  successors_.clear();
  state_reward_rates_.clear();
  state_key_.assign(state_table_->key(from), state_table_->key(from) + state_key_.size());
  std::vector<std::size_t> destination(set_layouts_[set_index].key_offsets.size());
  // 1..size-1, so never the identity
  const std::size_t shift = 1 + from % (destination.size() - 1);
  for (std::size_t i = 0; i < destination.size(); ++i)
    destination[i] = (i + shift) % destination.size();
  permute_units(destination, set_index);
  const std::vector<std::uint8_t> rotated_key = state_key_;
  follow_events(rotated_key, UnitHandling::separate);
  std::vector<std::pair<StateId, double>> actual;
  for (const Successor& successor : successors_) {
    actual.emplace_back(successor.to, successor.rate);
    successor_index_[successor.to] = -1;
  }
  std::sort(expected.begin(), expected.end());
  std::sort(actual.begin(), actual.end());
  bool matches = expected.size() == actual.size();
  for (std::size_t i = 0; matches && i < expected.size(); ++i) {
    matches = expected[i].first == actual[i].first &&
              std::abs(expected[i].second - actual[i].second) <= 1e-9 * expected[i].second;
  }
  if (!matches) throw NotInterchangeable(set_layouts_[set_index].index_in_options);
  successors_ = saved_successors;
  state_reward_rates_ = saved_reward_rates;
  for (std::size_t i = 0; i < successors_.size(); ++i) {
    successor_index_[successors_[i].to] = static_cast<std::int32_t>(i);
  }
}

}  // namespace nines
