#include <algorithm>
#include <numeric>
#include <utility>

#include "engine/solve/explore.hpp"

namespace nines {

ModulePartition::ModulePartition(const Model& model)
    : model_(model),
      component_count_(model.components.size()),
      variable_count_(model.variables.size()),
      timer_count_(model.timers.size()),
      fluid_count_(model.fluids.size()),
      union_find_parent_(component_count_ + variable_count_ + timer_count_ + fluid_count_ +
                         model.reactions.size()) {
  std::iota(union_find_parent_.begin(), union_find_parent_.end(), std::size_t{0});
  for (std::size_t t = 0; t < model.timers.size(); ++t) {
    merge(element_of(TimerId(static_cast<std::uint32_t>(t))), element_of(model.timers[t].owner));
  }
  const auto merge_watchers = [&](const JaggedArray<ReactionId>& watchers, auto merge_with) {
    for (std::size_t i = 0; i + 1 < watchers.offsets.size(); ++i) {
      for (const ReactionId reaction : watchers[i]) {
        merge_with(element_of(reaction), static_cast<std::uint32_t>(i));
      }
    }
  };
  merge_watchers(model.signal_watchers,
                 [&](std::size_t a, std::uint32_t i) { merge(a, SignalId(i)); });
  merge_watchers(model.mode_watchers, [&](std::size_t a, std::uint32_t i) {
    merge(a, element_of(model.failure_modes[i].component));
  });
  merge_watchers(model.variable_watchers,
                 [&](std::size_t a, std::uint32_t i) { merge(a, element_of(VariableId(i))); });
  merge_watchers(model.numeric_output_watchers, [&](std::size_t a, std::uint32_t i) {
    for (const SignalId input : model.signal_functions[i].inputs) merge(a, input);
  });
}

std::size_t ModulePartition::module_of(std::size_t element) const {
  while (union_find_parent_[element] != element) {
    union_find_parent_[element] = union_find_parent_[union_find_parent_[element]];
    element = union_find_parent_[element];
  }
  return element;
}

void ModulePartition::merge(std::size_t a, std::size_t b) {
  a = module_of(a);
  b = module_of(b);
  if (a != b) union_find_parent_[std::max(a, b)] = std::min(a, b);
}

void ModulePartition::for_each_leaf_element(
    SignalId id, const std::function<void(std::size_t)>& callback) const {
  last_traversal_by_signal_.resize(model_.signals.size(), 0);
  ++current_traversal_;
  std::vector<SignalId> stack{id};
  while (!stack.empty()) {
    const SignalId current = stack.back();
    stack.pop_back();
    if (std::exchange(last_traversal_by_signal_[index(current)], current_traversal_) ==
        current_traversal_)
      continue;
    const Signal& signal = model_.signals[index(current)];
    switch (signal.kind) {
      case Signal::Kind::component:
        callback(element_of(ComponentId(signal.producer_index)));
        break;
      case Signal::Kind::mode:
        callback(element_of(model_.failure_modes[signal.producer_index].component));
        break;
      case Signal::Kind::flag:
        callback(element_of(VariableId(signal.producer_index)));
        break;
      case Signal::Kind::gate:
        for (const Gate::Input& input : model_.gates[signal.producer_index].inputs) {
          stack.push_back(input.signal);
        }
        break;
      case Signal::Kind::signal_function: {
        const std::vector<SignalId>& inputs = model_.signal_functions[signal.producer_index].inputs;
        stack.insert(stack.end(), inputs.begin(), inputs.end());
        break;
      }
    }
  }
}

void ModulePartition::merge(std::size_t element, SignalId signal) {
  for_each_leaf_element(signal, [&](std::size_t other) { merge(element, other); });
}

bool ModulePartition::depends_on_other_module(std::size_t element, SignalId signal) const {
  bool is_separate = false;
  for_each_leaf_element(signal, [&](std::size_t other) {
    is_separate = is_separate || module_of(element) != module_of(other);
  });
  return is_separate;
}

std::vector<std::vector<std::size_t>> ModulePartition::modules_with_events() const {
  std::vector<std::vector<std::size_t>> by_root(union_find_parent_.size());
  for (std::size_t i = 0; i < union_find_parent_.size(); ++i) by_root[module_of(i)].push_back(i);
  std::vector<std::vector<std::size_t>> result;
  for (std::vector<std::size_t>& elements : by_root) {
    const bool is_active = std::any_of(elements.begin(), elements.end(), [&](std::size_t a) {
      return (a < component_count_ && model_.components[a].mode_count > 0) ||
             a >= component_count_ + variable_count_ + timer_count_ + fluid_count_;
    });
    if (is_active) result.push_back(std::move(elements));
  }
  return result;
}

void ModulePartition::merge_all() {
  for (std::size_t i = 1; i < union_find_parent_.size(); ++i) merge(0, i);
}

}  // namespace nines
