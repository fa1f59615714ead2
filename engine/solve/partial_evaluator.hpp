// Evaluates gates and signal functions while only some leaf signals are known; see combine.hpp.
#pragma once

#include <algorithm>
#include <cstring>
#include <map>
#include <optional>
#include <string>

#include <fmt/format.h>

#include "engine/run/signal_function_cache.hpp"
#include "engine/solve/combine.hpp"

namespace nines {

enum class TargetTruthValue : char { unknown = 0, no = 1, yes = 2 };

/// The packed state after some leaf signals have been assigned. Byte 0 is the `TargetTruthValue`.
/// Each gate then has the weights of its true and of its undecided inputs; each signal function has
/// the number of its undecided inputs and a bit for each true one. A decided or irrelevant gate
/// holds (kDecided, 0), and such a function holds zeros, so that equivalent states compare equal.
using PartialState = std::string;

inline TargetTruthValue target_value(const PartialState& state) {
  return static_cast<TargetTruthValue>(state[0]);
}

inline void check_state_limit(std::size_t size, std::size_t max_states) {
  if (size <= max_states) return;
  throw TooManyCombinations(fmt::format(
      "the independent subsystems have more than {} combinations of states", max_states));
}

/// Propagates leaf signals through gates and signal functions to one target signal or function.
class PartialSignalEvaluator {
 public:
  struct TargetSignalOrFunction {
    SignalId signal = kNone<SignalId>;  ///< kNone if the target is a function
    SignalFunctionId signal_function =
        kNone<SignalFunctionId>;  ///< kNone if the target is a signal
  };

  PartialSignalEvaluator(const Model& model, TargetSignalOrFunction target)
      : model_(model), target_(target) {
    gate_byte_offset_.assign(model.gates.size(), kNoOffset);
    function_byte_offset_.assign(model.signal_functions.size(), kNoOffset);
    is_leaf_.assign(model.signals.size(), 0);
    can_affect_target_.assign(model.signals.size(), 0);
    if (target.signal != kNone<SignalId>) {
      collect_inputs(target.signal);
    } else {
      collect_function_inputs(index(target.signal_function));
    }
    state_size_bytes_ = 1;
    for (const std::size_t g : gates_) {
      gate_byte_offset_[g] = state_size_bytes_;
      state_size_bytes_ += 2 * sizeof(std::int32_t);
    }
    for (const std::size_t e : signal_functions_) {
      function_byte_offset_[e] = state_size_bytes_;
      state_size_bytes_ += sizeof(std::int32_t) +
                           model.signal_functions[e].input_word_count() * sizeof(std::uint64_t);
      function_caches_.emplace(e, SignalFunctionCache(model.signal_functions[e]));
    }
    top_down_nodes_ = sort_nodes_top_down();
  }

  const std::vector<SignalId>& leaf_signals() const { return leaf_signals_; }
  bool has_signal_functions() const { return !signal_functions_.empty(); }

  PartialState initial_state() {
    PartialState state(state_size_bytes_, 0);
    for (const std::size_t g : gates_) {
      std::int32_t undecided_weight = 0;
      for (const Gate::Input& input : model_.gates[g].inputs) undecided_weight += input.weight;
      store(state, gate_byte_offset_[g] + sizeof undecided_weight, undecided_weight);
    }
    for (const std::size_t e : signal_functions_) {
      store(state, function_byte_offset_[e],
            static_cast<std::int32_t>(model_.signal_functions[e].inputs.size()));
    }
    // Decide the gates whose threshold is 0 or exceeds their total input weight.
    for (const std::size_t g : gates_) try_decide_gate(state, g);
    for (const std::size_t e : signal_functions_) {
      if (model_.signal_functions[e].inputs.empty()) evaluate_function(state, e);
    }
    return state;
  }

  void assign_signal(PartialState& state, SignalId signal, bool value) {
    if (target_.signal == signal)
      state[0] = static_cast<char>(value ? TargetTruthValue::yes : TargetTruthValue::no);
    for (const Signal::GateLink parent : model_.reader_gates_by_signal[index(signal)]) {
      const std::size_t offset = gate_byte_offset_[parent.gate];
      if (offset == kNoOffset) continue;
      const auto undecided = load<std::int32_t>(state, offset + sizeof(std::int32_t));
      if (undecided == 0) continue;  // the gate is decided or irrelevant
      store(state, offset + sizeof(std::int32_t), undecided - parent.weight);
      if (value) store(state, offset, load<std::int32_t>(state, offset) + parent.weight);
      try_decide_gate(state, parent.gate);
    }
    for (const Signal::FunctionLink bit : model_.reader_functions_by_signal[index(signal)]) {
      const std::size_t offset = function_byte_offset_[bit.function];
      if (offset == kNoOffset) continue;
      const auto missing = load<std::int32_t>(state, offset);
      if (missing == 0) continue;
      if (value) {
        const std::size_t word = offset + sizeof missing + bit.bit / 64 * sizeof(std::uint64_t);
        store(state, word, load<std::uint64_t>(state, word) | std::uint64_t{1} << (bit.bit % 64));
      }
      store(state, offset, missing - 1);
      if (missing == 1) evaluate_function(state, bit.function);
    }
  }

  /// Clears the gates and signal functions that can no longer affect the target.
  void drop_irrelevant_nodes(PartialState& state) {
    for (const SignalId signal : relevant_signals_) can_affect_target_[index(signal)] = 0;
    relevant_signals_.clear();
    const auto mark = [&](SignalId signal) {
      can_affect_target_[index(signal)] = 1;
      relevant_signals_.push_back(signal);
    };
    if (target_.signal != kNone<SignalId> && target_value(state) == TargetTruthValue::unknown)
      mark(target_.signal);
    for (const LogicNode& node : top_down_nodes_) {
      if (node.is_gate) {
        const std::size_t offset = gate_byte_offset_[node.table_index];
        if (load<std::int32_t>(state, offset + sizeof(std::int32_t)) == 0) continue;
        if (can_affect_target_[index(model_.gates[node.table_index].output_signal)] == 0) {
          store(state, offset, kDecided);
          store(state, offset + sizeof(std::int32_t), std::int32_t{0});
          continue;
        }
        for (const SignalId input : node.derived_inputs) mark(input);
      } else {
        const SignalFunction& function = model_.signal_functions[node.table_index];
        const std::size_t offset = function_byte_offset_[node.table_index];
        if (load<std::int32_t>(state, offset) == 0) continue;
        const bool is_needed =
            index(target_.signal_function) == node.table_index ||
            std::any_of(function.outputs.begin(), function.outputs.end(),
                        [&](SignalId s) { return can_affect_target_[index(s)] != 0; });
        if (is_needed) {
          for (const SignalId input : node.derived_inputs) mark(input);
          continue;
        }
        std::fill(state.begin() + static_cast<std::ptrdiff_t>(offset),
                  state.begin() + static_cast<std::ptrdiff_t>(offset + sizeof(std::int32_t) +
                                                              function.input_word_count() *
                                                                  sizeof(std::uint64_t)),
                  char{0});
      }
    }
  }

  /// True if `leaf` is a direct input of an undecided signal function, so `state` stores its value.
  bool is_input_of_undecided_function(const PartialState& state, SignalId leaf) const {
    const auto& bits = model_.reader_functions_by_signal[index(leaf)];
    return std::any_of(bits.begin(), bits.end(), [&](const Signal::FunctionLink& bit) {
      const std::size_t offset = function_byte_offset_[bit.function];
      return offset != kNoOffset && load<std::int32_t>(state, offset) > 0;
    });
  }

  /// Returns the numeric outputs of the target function if it was evaluated since the last call.
  std::optional<std::span<const double>> take_target_outputs() {
    if (!has_target_outputs_) return std::nullopt;
    has_target_outputs_ = false;
    return std::span<const double>(target_outputs_);
  }

 private:
  static constexpr std::int32_t kDecided = -1;
  static constexpr std::size_t kNoOffset = static_cast<std::size_t>(-1);
  struct LogicNode {
    bool is_gate;
    std::size_t table_index;
    std::size_t signal_index;                   ///< greater than the signal index of any input
    std::vector<SignalId> derived_inputs = {};  ///< inputs that are not leaves
  };

  template <class T>
  static T load(const PartialState& state, std::size_t offset) {
    T value;
    std::memcpy(&value, state.data() + offset, sizeof value);
    return value;
  }
  template <class T>
  static void store(PartialState& state, std::size_t offset, T value) {
    std::memcpy(state.data() + offset, &value, sizeof value);
  }

  void collect_inputs(SignalId id) {
    std::vector<SignalId> stack{id};
    while (!stack.empty()) {
      const SignalId current = stack.back();
      stack.pop_back();
      const Signal& signal = model_.signals[index(current)];
      if (signal.kind == Signal::Kind::gate) {
        if (gate_byte_offset_[signal.producer_index] != kNoOffset) continue;
        gate_byte_offset_[signal.producer_index] = 0;
        gates_.push_back(signal.producer_index);
        const auto& inputs = model_.gates[signal.producer_index].inputs;
        for (auto input = inputs.rbegin(); input != inputs.rend(); ++input) {
          stack.push_back(input->signal);
        }
      } else if (signal.kind == Signal::Kind::signal_function) {
        collect_function_inputs(signal.producer_index);
      } else if (is_leaf_[index(current)]++ == 0) {
        leaf_signals_.push_back(current);
      }
    }
  }

  void collect_function_inputs(std::size_t table_index) {
    if (function_byte_offset_[table_index] != kNoOffset) return;
    function_byte_offset_[table_index] = 0;
    signal_functions_.push_back(table_index);
    for (const SignalId input : model_.signal_functions[table_index].inputs) collect_inputs(input);
  }

  std::vector<LogicNode> sort_nodes_top_down() const {
    std::vector<LogicNode> nodes;
    for (const std::size_t g : gates_)
      nodes.push_back({true, g, index(model_.gates[g].output_signal)});
    for (const std::size_t e : signal_functions_) {
      const auto& outputs = model_.signal_functions[e].outputs;
      nodes.push_back({false, e, outputs.empty() ? model_.signals.size() : index(outputs.front())});
    }
    std::sort(nodes.begin(), nodes.end(), [](const LogicNode& a, const LogicNode& b) {
      return a.signal_index > b.signal_index;
    });
    for (LogicNode& node : nodes) {
      const auto add = [&](SignalId input) {
        const Signal::Kind kind = model_.signals[index(input)].kind;
        if (kind == Signal::Kind::gate || kind == Signal::Kind::signal_function) {
          node.derived_inputs.push_back(input);
        }
      };
      if (node.is_gate) {
        for (const Gate::Input& input : model_.gates[node.table_index].inputs) add(input.signal);
      } else {
        for (const SignalId input : model_.signal_functions[node.table_index].inputs) add(input);
      }
    }
    return nodes;
  }

  void try_decide_gate(PartialState& state, std::size_t g) {
    const std::size_t offset = gate_byte_offset_[g];
    const auto true_weight = load<std::int32_t>(state, offset);
    const auto undecided_weight = load<std::int32_t>(state, offset + sizeof true_weight);
    if (true_weight == kDecided) return;
    const std::int32_t threshold = model_.gates[g].threshold;
    const bool is_met = true_weight >= threshold;
    if (!is_met && true_weight + undecided_weight >= threshold) return;
    store(state, offset, kDecided);
    store(state, offset + sizeof true_weight, std::int32_t{0});
    assign_signal(state, model_.gates[g].output_signal, is_met);
  }

  void evaluate_function(PartialState& state, std::size_t e) {
    const SignalFunction& function = model_.signal_functions[e];
    const std::size_t offset = function_byte_offset_[e] + sizeof(std::int32_t);
    SignalFunctionCache& cache = function_caches_.at(e);
    for (std::size_t w = 0; w < function.input_word_count(); ++w) {
      cache.input_bits()[w] = load<std::uint64_t>(state, offset + w * sizeof(std::uint64_t));
      store(state, offset + w * sizeof(std::uint64_t), std::uint64_t{0});
    }
    const SignalFunctionCache::Result outcome = cache.look_up();
    if (index(target_.signal_function) == e) {
      has_target_outputs_ = true;
      target_outputs_.assign(outcome.numeric_outputs,
                             outcome.numeric_outputs + function.numeric_output_count);
      return;
    }
    const std::vector<std::uint64_t> bits(outcome.output_bits,
                                          outcome.output_bits + function.outputs.size() / 64 + 1);
    for (std::size_t i = 0; i < function.outputs.size(); ++i) {
      assign_signal(state, function.outputs[i], ((bits[i / 64] >> (i % 64)) & 1U) != 0);
    }
  }

  const Model& model_;
  TargetSignalOrFunction target_;
  std::vector<std::size_t> gates_, signal_functions_;
  /// Offsets in a `PartialState`; kNoOffset if the target does not depend on the gate or function.
  std::vector<std::size_t> gate_byte_offset_, function_byte_offset_;
  std::vector<SignalId> leaf_signals_;  ///< in depth-first order from the target
  std::vector<std::uint8_t> is_leaf_;
  std::vector<LogicNode> top_down_nodes_;
  std::map<std::size_t, SignalFunctionCache> function_caches_;
  std::size_t state_size_bytes_ = 0;
  std::vector<std::uint8_t> can_affect_target_;  ///< by signal
  std::vector<SignalId> relevant_signals_;       ///< those flagged in `can_affect_target_`
  bool has_target_outputs_ = false;
  std::vector<double> target_outputs_;
};

}  // namespace nines
