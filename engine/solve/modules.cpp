#include <algorithm>
#include <numeric>
#include <utility>

#include "engine/solve/explore.hpp"

namespace nines {

ModulePartition::ModulePartition(const Model& model)
    : model_(model),
      component_count_(model.components.size()),
      cell_count_(model.cells.size()),
      timer_count_(model.timers.size()),
      fluid_count_(model.fluids.size()),
      parent_(component_count_ + cell_count_ + timer_count_ + fluid_count_ +
              model.reactions.size()) {
  std::iota(parent_.begin(), parent_.end(), std::size_t{0});
  for (std::size_t t = 0; t < model.timers.size(); ++t) {
    merge(atom_of(TimerId(static_cast<std::uint32_t>(t))), atom_of(model.timers[t].owner));
  }
  const auto merge_watchers = [&](const JaggedArray<ReactionId>& watchers, auto merge_with) {
    for (std::size_t i = 0; i + 1 < watchers.offsets.size(); ++i) {
      for (const ReactionId reaction : watchers[i]) {
        merge_with(atom_of(reaction), static_cast<std::uint32_t>(i));
      }
    }
  };
  merge_watchers(model.signal_watchers,
                 [&](std::size_t a, std::uint32_t i) { merge(a, SignalId(i)); });
  merge_watchers(model.mode_watchers, [&](std::size_t a, std::uint32_t i) {
    merge(a, atom_of(model.modes[i].component));
  });
  merge_watchers(model.cell_watchers,
                 [&](std::size_t a, std::uint32_t i) { merge(a, atom_of(CellId(i))); });
  merge_watchers(model.number_watchers, [&](std::size_t a, std::uint32_t i) {
    for (const SignalId input : model.evaluations[i].inputs) merge(a, input);
  });
}

std::size_t ModulePartition::module_of(std::size_t atom) const {
  while (parent_[atom] != atom) {
    parent_[atom] = parent_[parent_[atom]];
    atom = parent_[atom];
  }
  return atom;
}

void ModulePartition::merge(std::size_t a, std::size_t b) {
  a = module_of(a);
  b = module_of(b);
  if (a != b) parent_[std::max(a, b)] = std::min(a, b);
}

void ModulePartition::for_each_leaf_atom(SignalId id,
                                         const std::function<void(std::size_t)>& callback) const {
  last_walk_.resize(model_.signals.size(), 0);
  ++current_walk_;
  std::vector<SignalId> stack{id};
  while (!stack.empty()) {
    const SignalId current = stack.back();
    stack.pop_back();
    if (std::exchange(last_walk_[index(current)], current_walk_) == current_walk_) continue;
    const Signal& signal = model_.signals[index(current)];
    switch (signal.kind) {
      case Signal::Kind::component:
        callback(atom_of(ComponentId(signal.source_index)));
        break;
      case Signal::Kind::mode:
        callback(atom_of(model_.modes[signal.source_index].component));
        break;
      case Signal::Kind::flag:
        callback(atom_of(CellId(signal.source_index)));
        break;
      case Signal::Kind::gate:
        for (const Gate::Input& input : model_.gates[signal.source_index].inputs) {
          stack.push_back(input.signal);
        }
        break;
      case Signal::Kind::evaluation: {
        const std::vector<SignalId>& inputs = model_.evaluations[signal.source_index].inputs;
        stack.insert(stack.end(), inputs.begin(), inputs.end());
        break;
      }
    }
  }
}

void ModulePartition::merge(std::size_t atom, SignalId signal) {
  for_each_leaf_atom(signal, [&](std::size_t other) { merge(atom, other); });
}

bool ModulePartition::depends_on_other_module(std::size_t atom, SignalId signal) const {
  bool is_separate = false;
  for_each_leaf_atom(signal, [&](std::size_t other) {
    is_separate = is_separate || module_of(atom) != module_of(other);
  });
  return is_separate;
}

std::vector<std::vector<std::size_t>> ModulePartition::active_modules() const {
  std::vector<std::vector<std::size_t>> by_root(parent_.size());
  for (std::size_t i = 0; i < parent_.size(); ++i) by_root[module_of(i)].push_back(i);
  std::vector<std::vector<std::size_t>> result;
  for (std::vector<std::size_t>& atoms : by_root) {
    const bool is_active = std::any_of(atoms.begin(), atoms.end(), [&](std::size_t a) {
      return (a < component_count_ && model_.components[a].mode_count > 0) ||
             a >= component_count_ + cell_count_ + timer_count_ + fluid_count_;
    });
    if (is_active) result.push_back(std::move(atoms));
  }
  return result;
}

void ModulePartition::merge_all() {
  for (std::size_t i = 1; i < parent_.size(); ++i) merge(0, i);
}

}  // namespace nines
